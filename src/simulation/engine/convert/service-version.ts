import type { Profile, ServiceSpec, TaskSpec } from '../../../api';

/**
 * Fields of a task's spec, with the minor API version that introduced each. They are ignored if an older client sends
 * them.
 */
const fieldVersions: readonly (readonly [
  since: number,
  part: 'container' | 'privileges' | 'limits' | 'resources',
  field: string,
])[] = [
  [40, 'container', 'Sysctls'],
  [41, 'container', 'CapabilityAdd'],
  [41, 'container', 'CapabilityDrop'],
  [41, 'container', 'Ulimits'],
  [41, 'limits', 'Pids'],
  [44, 'privileges', 'Seccomp'],
  [44, 'privileges', 'AppArmor'],
  [44, 'privileges', 'NoNewPrivileges'],
  [46, 'container', 'OomScoreAdj'],
  [52, 'resources', 'SwapBytes'],
  [52, 'resources', 'MemorySwappiness'],
];

function without<T extends object>(object: T | undefined, fields: readonly string[]): T | undefined {
  if (!object || !fields.some((field) => field in object)) return object;
  return Object.fromEntries(Object.entries(object).filter(([name]) => !fields.includes(name))) as T;
}

function taskForVersion(task: TaskSpec, minor: number): TaskSpec {
  const unknown = (part: string) =>
    fieldVersions.filter(([since, whose]) => whose === part && minor < since).map(([, , field]) => field);
  const container = without(task.ContainerSpec, unknown('container'));
  const privileges = without(container?.Privileges ?? undefined, unknown('privileges'));
  const resources = without(task.Resources, unknown('resources'));
  const limits = without(resources?.Limits, unknown('limits'));
  return {
    ...task,
    ...(container && { ContainerSpec: { ...container, ...(privileges && { Privileges: privileges }) } }),
    ...(resources && { Resources: { ...resources, ...(limits && { Limits: limits }) } }),
  };
}

/** Interprets a service spec according to the client's API version (API-26). */
export function serviceForVersion(
  given: ServiceSpec,
  [major, minor]: readonly [number, number],
  profile: Profile,
): ServiceSpec {
  const version = major > 1 ? Number.POSITIVE_INFINITY : minor;
  const task = taskForVersion(given.TaskTemplate ?? {}, version);
  if (!profile.movesServiceNetworks) return { ...given, TaskTemplate: task };
  // Service-level networks are read only from clients before API 1.44, and move to the task template.
  const { Networks: own, ...spec } = given;
  const moved = version < 44 && !task.Networks?.length && own?.length;
  return { ...spec, TaskTemplate: moved ? { ...task, Networks: own } : task };
}
