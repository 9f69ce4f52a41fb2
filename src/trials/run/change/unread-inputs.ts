// The user's inputs that a plan has to go without. Each of them is a doubt, and none is Docker's fault.

import { say } from '../../../formats/message';
import type { Problem } from '../../../problems/problem';
import { doubtOf } from '../../../rules/on-copy';
import { restsOnExample } from '../../../rules/unchecked/stand-in';
import type { LoadedStack } from '../../../stack/compose/load';
import { scopedName } from '../../../stack/convert/namespace';
import { descriptionFault, descriptionKey } from '../../../stack/deploy/describe';
import { maxBuildFileBytes } from '../../../stack/images/build';
import { maxInstructions } from '../../../stack/images/stages';
import { mountLimits, oversizedMounts } from '../../copy/mounted-files';
import type { StackContext } from '../../plan/context';
import type { StackInput } from '../../plan/inputs';

/** Removes the descriptions of images that have a mistake. */
export function withUsableDescriptions(options: StackInput): StackInput {
  const { loaded } = options;
  const faulty = faultyDescriptions(loaded);
  if (faulty.length === 0) return options;

  const services = { ...loaded.config.services };
  for (const { name, service } of faulty) {
    const { [descriptionKey]: _, ...extras } = service.extras ?? {};
    services[name] = { ...service, extras };
  }
  return { ...options, loaded: { ...loaded, config: { ...loaded.config, services } } };
}

const faultyDescriptions = ({ config }: LoadedStack) =>
  Object.entries(config.services).flatMap(([name, service]) => {
    const fault = descriptionFault(service, name);
    return fault === undefined ? [] : [{ name, service, fault }];
  });

export function unreadInputDoubts(options: StackContext): Problem[] {
  const ofDescriptions = faultyDescriptions(options.loaded).map(({ name, fault }) => {
    const service = scopedName(options.stack, name);
    const message = say('The plan doesn’t use the description of {0}, because it is invalid: {1}.', service, fault);
    return doubtOf(restsOnExample, [service], message);
  });
  return [
    ...ofDescriptions,
    ...oversizedMountDoubts(options),
    ...oversizedBuildDoubts(options),
    ...desktopDoubts(options),
  ];
}

function desktopDoubts({ stack, desktopServices = [] }: StackContext): Problem[] {
  return desktopServices.map((key) => {
    const service = scopedName(stack, key);
    const message = say(
      '{0} mounts a path of Windows. The plan assumes Docker Desktop, because a Linux node rejects such a task.',
      service,
    );
    return doubtOf(restsOnExample, [service], message);
  });
}

function oversizedBuildDoubts({ stack, loaded, oversizedBuilds = [] }: StackContext): Problem[] {
  return Object.entries(loaded.config.services).flatMap(([name, { image = '' }]) => {
    if (!oversizedBuilds.includes(image)) return [];

    const message = say(
      'Swarmscope didn’t read the Dockerfile of {0}, which is above the limit of {1} KB or {2} instructions.',
      image,
      maxBuildFileBytes / 1024,
      maxInstructions,
    );
    return doubtOf(restsOnExample, [scopedName(stack, name)], message);
  });
}

function oversizedMountDoubts({ stack, loaded: { config }, disk, state }: StackContext): Problem[] {
  // An exact copy has the files of the simulated swarm's own nodes.
  if (state) return [];

  return oversizedMounts(config, disk).map((path) => {
    const users = Object.entries(config.services).filter(([, { volumes = [] }]) =>
      volumes.some(({ source = '' }) => source === path || config.volumes[source]?.driver_opts?.device === path),
    );
    const message = say(
      'Swarmscope didn’t read {0}, which is above the limit of {1} files or {2} MB for a mount. Settings and routes in it weren’t checked.',
      path,
      mountLimits.files,
      mountLimits.bytes / 1024 ** 2,
    );
    return doubtOf(
      restsOnExample,
      users.map(([name]) => scopedName(stack, name)),
      message,
    );
  });
}
