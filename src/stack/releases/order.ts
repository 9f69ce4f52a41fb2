// The order in which `deploy` writes the services of a stack. Docker's own is random, and ignores `depends_on`.

import { difference } from 'es-toolkit/array';
import { memoize } from 'es-toolkit/function';
import type { ServiceSpec } from '../../api';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { portsClash, toComposePort } from '../compose/port-clash';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { runsOnce, toObservation } from './lifetime';
import type { StackState } from './state';
import { specsByName } from './state';

/** For each service, the services that have to run, or to complete, before it is written. */
export type Prerequisites = ReadonlyMap<string, readonly string[]>;

/** Returns what `depends_on` lists, with full names. */
export function listDependencies(config: ComposeConfig, stack: string, wanted: StackState): Prerequisites {
  const specs = specsByName(wanted);
  return new Map(
    Object.entries(config.services).map(([key, { depends_on = [] }]) => [
      scopedName(stack, key),
      depends_on.map((other) => scopedName(stack, other)).filter((name) => specs.has(name)),
    ]),
  );
}

/**
 * A service waits for the jobs that its `depends_on` leads to, also through other services. Such a job waits for all
 * that its own leads to. In a circle, only the waits for jobs stay.
 */
export function findPrerequisites(
  config: ComposeConfig,
  stack: string,
  wanted: StackState,
  cluster: ClusterView,
): Prerequisites {
  const dependencies = listDependencies(config, stack, wanted);
  const jobs = new Set(wanted.filter((spec) => runsOnce(spec, toObservation(cluster))).map(({ Name }) => Name));
  const listed = new Set([...dependencies.values()].flat());
  if (jobs.isDisjointFrom(listed)) return new Map();

  const listReached = memoize((name: string) => {
    const reached = new Set(dependencies.get(name));
    for (const other of reached) for (const next of dependencies.get(other) ?? []) reached.add(next);
    return reached;
  });

  function listAwaited(name: string): string[] {
    const reached = [...listReached(name)];
    if (!jobs.has(name) || !listed.has(name)) return reached.filter((other) => jobs.has(other));
    return reached.filter((other) => !listReached(other).has(name));
  }

  const found = wanted.map(({ Name }) => [Name, listAwaited(Name)] as const);
  return new Map(found.filter(([, own]) => own.length > 0));
}

export const reservesRoom = (spec: ServiceSpec | undefined): boolean =>
  Object.values(spec?.TaskTemplate.Resources?.Reservations ?? {}).some(Boolean);

const portsOf = ({ EndpointSpec }: ServiceSpec) => (EndpointSpec?.Ports ?? []).map(toComposePort);

const listWrittenSources = ({ TaskTemplate }: ServiceSpec): string[] =>
  (TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap(({ Source, ReadOnly }) => (Source && !ReadOnly ? Source : []));

/** True if a service takes over a port or the storage of one that goes, so that the two must never run together. */
export function takesOver(wanted: ServiceSpec, running: ServiceSpec | undefined, leaving: ServiceSpec): boolean {
  const sharesPort = portsOf(wanted).some((port) => portsOf(leaving).some((held) => portsClash(port, held)));
  const newSources = difference(listWrittenSources(wanted), running ? listWrittenSources(running) : []);
  return sharesPort || listWrittenSources(leaving).some((source) => newSources.includes(source));
}

/** Sorts the services so that each follows its prerequisites, and the services that give up its ports. */
export function inWritingOrder(wanted: StackState, running: StackState, prerequisites: Prerequisites): ServiceSpec[] {
  const specs = specsByName(wanted);
  const held = running.flatMap((spec) => portsOf(spec).map((port) => ({ holder: spec.Name, port })));
  const findHolders = (spec: ServiceSpec) =>
    portsOf(spec).flatMap((port) => held.filter((one) => portsClash(port, one.port)).map(({ holder }) => holder));

  const ordered: ServiceSpec[] = [];
  const seen = new Set<string>();
  function visit(name: string): void {
    const spec = specs.get(name);
    if (!spec || seen.has(name)) return;

    seen.add(name);
    [...(prerequisites.get(name) ?? []), ...findHolders(spec)].forEach(visit);
    ordered.push(spec);
  }

  // The services without prerequisites start at once, because a job may need one of them without saying so.
  const names = [...specs.keys()];
  names.sort((a, b) => Number(prerequisites.has(a)) - Number(prerequisites.has(b))).forEach(visit);
  return ordered;
}

/** Returns the files with their services in the order of these specs. */
export function withServiceOrder(config: ComposeConfig, stack: string, specs: StackState): ComposeConfig {
  const positions = new Map(specs.map(({ Name }, at) => [Name, at]));
  const positionOf = (key: string) => positions.get(scopedName(stack, key)) ?? 0;
  const services = Object.entries(config.services).sort(([a], [b]) => positionOf(a) - positionOf(b));
  return { ...config, services: Object.fromEntries(services) };
}
