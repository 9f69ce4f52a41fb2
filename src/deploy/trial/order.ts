// Orders the writes around the trials: a server goes after its migration and after the services that it calls.
import { runsOnce, toObservation } from '../../stack/releases/lifetime';
import type { Prerequisites } from '../../stack/releases/order';
import { inWritingOrder } from '../../stack/releases/order';
import { replacesTasks, specsByName } from '../../stack/releases/state';
import type { TriedConnection } from '../../trials/connections/connection';
import type { Step } from '../../trials/run/prepared/prepare';
import type { Release } from '../release';
import type { TrialChoice } from './choose';

const migrationName = /migrat/i;

/**
 * Returns the services that each one waits for, beside its prerequisites. A secret may hide whom a service calls, so a
 * tried one also waits for all untried ones that don't call it. In a circle, the service that comes last doesn't wait.
 */
export function findCallees(
  { history, state, prerequisites, dependencies }: Release,
  choices: readonly TrialChoice[],
  connections: readonly TriedConnection[],
): Prerequisites {
  const tried = new Set(choices.flatMap(({ service, whyNot }) => (whyNot ? [] : service)));
  const running = specsByName(history.state);
  const starting = state
    .filter((spec) => replacesTasks(running.get(spec.Name), spec))
    .filter((spec) => migrationName.test(spec.Name) || !runsOnce(spec, toObservation(history.cluster)))
    .map(({ Name }) => Name);

  const references = Map.groupBy(connections, ({ kind, service }) => (kind === 'reference' ? service : undefined));
  const listCalled = (name: string) => [
    ...(references.get(name) ?? []).flatMap(({ leadsTo = [] }) => leadsTo),
    ...(dependencies?.get(name) ?? []),
  ];

  const callees = new Map([...tried].map((name) => [name, new Set<string>()]));
  function add(caller: string, callee: string): void {
    const reached = new Set([callee]);
    for (const name of reached)
      for (const next of [...(prerequisites.get(name) ?? []), ...(callees.get(name) ?? [])]) reached.add(next);
    if (!reached.has(caller)) callees.set(caller, (callees.get(caller) ?? new Set<string>()).add(callee));
  }

  for (const { service } of choices.filter(({ service, ports }) => tried.has(service) || ports.length > 0))
    for (const callee of listCalled(service)) if (tried.has(callee)) add(service, callee);
  for (const service of tried)
    for (const other of starting)
      if (!tried.has(other) && (migrationName.test(other) || !listCalled(other).includes(service))) add(service, other);

  // All trials follow the same jobs, so that they can run side by side.
  const jobs = new Set([...tried].flatMap((service) => prerequisites.get(service) ?? []));
  for (const service of tried) for (const job of jobs) add(service, job);
  return new Map([...callees].map(([name, own]) => [name, [...own]]));
}

/** Moves the writes of services, so that each follows what it waits for. All other steps keep their places. */
export function withCalleesFirst(steps: readonly Step[], release: Release, callees: Prerequisites): readonly Step[] {
  if (callees.size === 0) return steps;

  const { state, history, prerequisites } = release;
  const awaited = new Map(prerequisites);
  for (const [name, own] of callees) awaited.set(name, [...(awaited.get(name) ?? []), ...own]);

  const isWrite = ({ kind, action }: Step) => kind === 'services' && action !== 'remove';
  const order = inWritingOrder(state, history.state, awaited).map(({ Name }) => Name);
  const writes = steps.filter(isWrite).sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
  return steps.map((step) => (isWrite(step) && writes.shift()) || step);
}
