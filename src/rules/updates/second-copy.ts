import type { ServiceSpec } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { listSites } from '../../observation/sites';
import { shortList } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import { specInFiles } from '../../stack/change/file-values';
import { disagree, repositoryOf } from '../../stack/change/moved-services';
import { imageOf } from '../../stack/change/specs';
import { portsClash, toComposePort } from '../../stack/compose/port-clash';
import { shortName } from '../../stack/convert/namespace';
import { storedDataOf } from '../../stack/data/stored-data';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';

export const secondCopy: Cause = {
  code: 'second-copy',
  level: 'harm',
  provenBy: 'files',
  isInHeadline: true,
  clause: 'it is a second copy of a running stack',
  page: {
    title: 'A new name starts a second copy of a stack',
    what: 'The swarm runs these files under another name. Docker doesn’t rename a stack, so both copies run, and the new one starts without the data in the old one’s volumes.',
    details: ['It is harm if both copies would share a host name, a port or data. Otherwise it is only a note.'],
    fix: 'Deploy under the running name. If you want two copies, give each its own host names, ports and data.',
  },
  onCopy: findSecondCopies,
};

type Twins = readonly (readonly [ServiceSpec, ServiceSpec])[];

function* findSecondCopies({ givenCluster, state, isPresumedWorking, stack, loaded }: ChangeFacts): Generator<Problem> {
  if (!givenCluster?.services || state || isPresumedWorking || !loaded || !stack) return;

  const stacks = Map.groupBy(givenCluster.services, stackOf);
  if (stacks.has(stack)) return;

  const wanted = Object.keys(loaded.config.services).flatMap((key) => specInFiles(key, { loaded, stack }) ?? []);
  for (const [other, services] of stacks) {
    const running = services.map(({ Spec }) => Spec);
    const twins = other === undefined ? [] : findTwins(wanted, running);
    // An edit may add or remove a service, so half of them are enough.
    if (twins.length === 0 || 2 * twins.length < wanted.length + running.length - twins.length) continue;

    const shared = [...new Set(twins.flatMap(([own, theirs]) => listShared(own, theirs)))];
    const fix = say('To update that stack, deploy it as {0}.', other ?? '');
    if (shared.length > 0) {
      const message = say(
        '{0} would be a second copy of {1}, and both would use {2}.',
        stack,
        other ?? '',
        shortList(shared),
      );
      yield effectOf(secondCopy, [], message, fix);
    } else if (twins.every(([own, theirs]) => !disagree(own, theirs))) {
      const message = say('{0} would be a second copy of {1}, which goes on running.', stack, other ?? '');
      yield { ...effectOf(secondCopy, [], message, fix), level: 'note' };
    }
  }
}

/** Pairs the services that have the same key and the same image, apart from its tag. */
function findTwins(wanted: readonly ServiceSpec[], running: readonly ServiceSpec[]): Twins {
  const keyOf = (Spec: ServiceSpec) =>
    `${shortName(stackOf({ Spec }) ?? '', Spec.Name)} ${repositoryOf(imageOf(Spec.TaskTemplate))}`;
  const byKey = new Map(running.map((spec) => [keyOf(spec), spec]));

  return wanted.flatMap((spec) => {
    const twin = byKey.get(keyOf(spec));
    return twin ? [[spec, twin] as const] : [];
  });
}

function listShared(own: ServiceSpec, theirs: ServiceSpec): string[] {
  const inBoth = (list: (spec: ServiceSpec) => string[]) => list(own).filter((item) => list(theirs).includes(item));
  const portsOf = ({ EndpointSpec }: ServiceSpec) => (EndpointSpec?.Ports ?? []).map(toComposePort);
  const ports = portsOf(own).filter((port) => portsOf(theirs).some((other) => portsClash(port, other, true)));

  return [...inBoth(listSites), ...ports.map(({ published }) => `:${published}`), ...inBoth(listStorage)];
}

/** A volume on a file server is the same storage under any name. */
function listStorage({ TaskTemplate }: ServiceSpec): string[] {
  return storedDataOf(TaskTemplate.ContainerSpec).flatMap(({ mount }) => {
    const { device, o = '' } = mount.VolumeOptions?.DriverConfig?.Options ?? {};
    const server = o.split(',').find((option) => option.startsWith('addr='));
    return device ? [device, server].filter(Boolean).join(' ') : mount.Source || [];
  });
}
