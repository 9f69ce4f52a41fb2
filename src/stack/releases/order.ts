// The order in which `deploy` writes the services of a stack. Docker's own is random, and ignores `depends_on`.

import type { ServiceSpec } from '../../api';
import { isLabelledOneShot } from '../../observation/ends';
import { isJob } from '../../observation/observation';
import { portsClash, toComposePort } from '../compose/port-clash';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import type { StackState } from './state';
import { specsByName } from './state';

/** For each service, the services that have to run, or to complete, before it is written. */
export type Prerequisites = ReadonlyMap<string, readonly string[]>;

export const runsOnce = (Spec: ServiceSpec): boolean => isJob({ Spec }) || isLabelledOneShot({ Spec }) === true;

/** A service waits for the jobs in its `depends_on`, and such a job for all of its own. A circle is cut where it closes. */
export function findPrerequisites(config: ComposeConfig, stack: string, wanted: StackState): Prerequisites {
  const specs = specsByName(wanted);
  const dependencies = new Map(
    Object.entries(config.services).map(([key, { depends_on = [] }]) => [
      scopedName(stack, key),
      depends_on.map((other) => scopedName(stack, other)).filter((name) => specs.has(name)),
    ]),
  );
  const jobs = new Set(wanted.filter(runsOnce).map(({ Name }) => Name));
  const listed = new Set([...dependencies.values()].flat());

  const found = new Map<string, string[]>();
  const open = new Set<string>();
  function visit(name: string): void {
    if (found.has(name)) return;

    open.add(name);
    const isAwaitedJob = jobs.has(name) && listed.has(name);
    const own = (dependencies.get(name) ?? []).filter((other) => (isAwaitedJob || jobs.has(other)) && !open.has(other));
    own.forEach(visit);
    open.delete(name);
    found.set(name, own);
  }

  // A service that waits for a job comes first, so that a circle never cuts that wait.
  for (const name of [...specs.keys()].sort((a, b) => Number(jobs.has(a)) - Number(jobs.has(b)))) visit(name);
  return new Map([...found].filter(([, own]) => own.length > 0));
}

/** Sorts the services so that each follows its prerequisites, and the services that give up its ports. */
export function inWritingOrder(wanted: StackState, running: StackState, prerequisites: Prerequisites): ServiceSpec[] {
  const specs = specsByName(wanted);
  const portsOf = ({ EndpointSpec }: ServiceSpec) => (EndpointSpec?.Ports ?? []).map(toComposePort);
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
