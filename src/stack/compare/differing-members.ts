import type { ServiceSpec } from '../../api';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';

/** Returns the paths at which two normalized specs differ, such as `Mode` or `TaskTemplate.ContainerSpec.Env`. */
export function differingMembers(a: ServiceSpec, b: ServiceSpec): string[] {
  const members = (left: object = {}, right: object = {}, path = ''): string[] =>
    [...new Set([...Object.keys(left), ...Object.keys(right)])].flatMap((key) => {
      const [first, other] = [left, right].map((side) => (side as Readonly<Record<string, object>>)[key]);
      if (key === 'TaskTemplate' || key === 'ContainerSpec') return members(first, other, `${path}${key}.`);
      return sameSpec({ [key]: first }, { [key]: other }) ? [] : [path + key];
    });
  return members(a, b);
}
