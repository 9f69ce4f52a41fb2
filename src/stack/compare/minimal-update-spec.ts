import type { ServiceSpec } from '../../api';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { comparable, withoutFalseDifferences } from './comparable';
import type { NamesByID } from './predefined';

/**
 * Returns the wanted spec, but keeps the stored form of every equivalent field. A real swarm would see no change in
 * those fields, so a copy whose specs were read over the API must see none either.
 */
export function minimalUpdateSpec(stored: ServiceSpec, wanted: ServiceSpec, names: NamesByID): ServiceSpec {
  const after = comparable(wanted, names);
  const before = withoutFalseDifferences(comparable(stored, names), after);
  const [task, wantedTask] = [before.TaskTemplate, after.TaskTemplate];
  return {
    ...mergeChanged(stored, wanted, before, after),
    TaskTemplate: {
      ...mergeChanged(stored.TaskTemplate, wanted.TaskTemplate, task, wantedTask),
      ContainerSpec: mergeChanged(
        stored.TaskTemplate.ContainerSpec ?? {},
        wanted.TaskTemplate.ContainerSpec ?? {},
        task.ContainerSpec ?? {},
        wantedTask.ContainerSpec ?? {},
      ),
    },
  };
}

/** Takes each field from `stored` if `before` and `after` agree on it, otherwise from `wanted`. */
function mergeChanged<T extends object>(stored: T, wanted: T, before: T, after: T): T {
  const keys = new Set([...Object.keys(stored), ...Object.keys(wanted)]) as Set<keyof T>;
  const members = [...keys].flatMap((key) => {
    const member = sameSpec({ [key]: before[key] }, { [key]: after[key] }) ? stored[key] : wanted[key];
    return member === undefined ? [] : [[key, member]];
  });
  return Object.fromEntries(members) as T;
}
