// Recognizes a service that a change moves to another stack. Its volumes keep the old stack's name, and so stay behind.

import type { Service, ServiceSpec } from '../../api';
import { parseReference } from '../../formats/reference';
import { stackOf } from '../../observation/observation';
import { lookupName } from '../../simulation/daemon/images/facts';
import { tagsNameOtherPrograms } from '../../simulation/daemon/images/same-program';
import type { ComposeConfig } from '../compose/types';
import { shortName } from '../convert/namespace';
import { imageOf } from './specs';

/** The stacks that are deployed together, by name. A stack that the change removes has no files. */
export type DeployedStacks = ReadonlyMap<
  string,
  (Pick<ComposeConfig, 'services'> & Partial<ComposeConfig>) | undefined
>;

/** Returns the running service of another stack whose place a new service takes. */
export function findMovedService(
  wanted: ServiceSpec,
  running: readonly Service[],
  stacks: DeployedStacks,
): Service | undefined {
  const candidates = running.filter((old) => {
    const stack = stackOf(old);
    if (stack === undefined || stack === stackOf({ Spec: wanted }) || !stacks.has(stack)) return false;

    const files = stacks.get(stack);
    if (files && Object.hasOwn(files.services, keyOf(old.Spec))) return false;

    const image = imageOf(old.Spec.TaskTemplate);
    const newImage = imageOf(wanted.TaskTemplate);
    const isSameProgram = repositoryOf(image) === repositoryOf(newImage) && !tagsNameOtherPrograms(image, newImage);
    // An application that replaces another one may well have a `db` too.
    return isSameProgram && (files !== undefined || !disagree(old.Spec, wanted));
  });

  const volumes = listVolumes(wanted);
  return (
    candidates.find(({ Spec }) => keyOf(Spec) === keyOf(wanted)) ??
    candidates.find(({ Spec }) => listVolumes(Spec).some((volume) => volumes.includes(volume)))
  );
}

const keyOf = (Spec: ServiceSpec, name = Spec.Name): string => shortName(stackOf({ Spec }) ?? '', name);

export function repositoryOf(image: string): string {
  const name = lookupName(image);
  return name === undefined ? image : parseReference(name).repository;
}

/** True if a service with a mount may have moved between two stacks. */
export const mayPassService = (from: ComposeConfig, to: ComposeConfig): boolean =>
  listStoringImages(from).some((repository) => listStoringImages(to).includes(repository));

const listStoringImages = ({ services }: ComposeConfig): string[] =>
  Object.values(services).flatMap(({ image, volumes }) => (image && volumes?.length ? repositoryOf(image) : []));

/** Returns each named volume as its file writes it, with its target. */
const listVolumes = (spec: ServiceSpec): string[] =>
  (spec.TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap(({ Type, Source, Target }) =>
    Type === 'volume' && Source ? `${keyOf(spec, Source)}:${Target}` : [],
  );

/** True if two services give a variable different values. */
export function disagree(one: ServiceSpec, other: ServiceSpec): boolean {
  const variablesOf = ({ TaskTemplate }: ServiceSpec) => TaskTemplate.ContainerSpec?.Env ?? [];
  const nameOf = (pair: string) => pair.split('=', 1)[0];

  const byName = new Map(variablesOf(one).map((pair) => [nameOf(pair), pair]));
  return variablesOf(other).some((pair) => (byName.get(nameOf(pair)) ?? pair) !== pair);
}
