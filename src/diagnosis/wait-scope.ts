// Decides which updates and dependencies belong to the deployment that is being awaited.

import type { Service, Task } from '../api';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { hasHealthCheck, minute } from '../observation/ends';
import type { Observation } from '../observation/observation';
import { byID, isRunning, isUpdating, stackOf, stateSince, tasksByService } from '../observation/observation';
import { isLive } from '../observation/slots';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { stateOf } from './state';

/**
 * The longest pause between two requests of one deployment, and the longest time from a deployment's end to its wait, in
 * milliseconds. `docker stack deploy` may ask a slow registry before each request.
 */
const limits = { pause: minute / 2, age: 60 * minute };

const requestTimeOf = ({ UpdateStatus, UpdatedAt }: Service): number =>
  Date.parse(UpdateStatus?.StartedAt ?? UpdatedAt);

/** A deployment creates a service or replaces tasks: a new label or a new number of replicas is none. */
function findDeploymentStart(services: readonly Service[]): number {
  const latest = services.reduce(
    (time, { UpdateStatus, CreatedAt }) => Math.max(time, Date.parse(UpdateStatus?.StartedAt ?? CreatedAt)),
    0,
  );
  const requests = [latest, ...services.map(requestTimeOf).filter((time) => time < latest)].sort((a, b) => b - a);
  return requests.find((time, index) => time - (requests[index + 1] ?? 0) > limits.pause) ?? 0;
}

/** Returns the start of the latest deployment, unless that is too long ago for a wait to follow it. */
export function findRecentDeployment(services: readonly Service[], now: number): number | undefined {
  const start = findDeploymentStart(services);
  return now - start <= limits.age ? start : undefined;
}

/** Returns the services whose last update ended long ago, or before the latest deployment began. */
export function updatedEarlier(
  services: readonly Service[],
  now: number,
  start = findDeploymentStart(services),
): Service[] {
  return services.filter((service) => {
    if (!service.UpdateStatus || isUpdating(service)) return false;
    const end = Date.parse(service.UpdateStatus.CompletedAt ?? service.UpdatedAt);
    return requestTimeOf(service) < start || now - end > limits.age;
  });
}

/** `unknown` means that newer tasks have pushed all earlier ones out of the history. */
export type EarlierState = 'failing' | 'unknown';

export const failedBefore = (service: string): Message =>
  say('{0} is unchanged, and was already failing before this deployment.', service);

const hasSameTasks = (one: Service['Spec'], other: Service['Spec']): boolean =>
  sameSpec(one.TaskTemplate, other.TaskTemplate) && sameSpec(one.Mode, other.Mode);

/** Does the work of `findEarlierFaults` without a guess, from a look at the stack right before the deployment. */
export function findFaultsSeenBefore(before: Observation, { services = [] }: Observation): Map<string, EarlierState> {
  const failing = services.filter(({ ID, Spec }) => {
    const earlier = byID(before.services, ID);
    if (!earlier || !hasSameTasks(earlier.Spec, Spec)) return false;
    return stateOf(earlier, tasksByService(before).get(ID) ?? [], before).kind === 'sick';
  });
  return new Map(failing.map(({ ID }) => [ID, 'failing']));
}

/** Returns the services that the latest deployment left unchanged, by ID, unless they ran before it. */
export function findEarlierFaults(swarm: Observation): Map<string, EarlierState> {
  const { services = [] } = swarm;
  const start = findDeploymentStart(services);
  const faults = new Map<string, EarlierState>();

  for (const { ID, Spec, PreviousSpec, UpdatedAt } of services) {
    // `docker stack deploy` also updates the services that stay the same.
    const isResent = PreviousSpec && hasSameTasks(PreviousSpec, Spec);
    if (!isResent && Date.parse(UpdatedAt) >= start) continue;

    const deployed = Math.max(start, Date.parse(UpdatedAt));
    const older =
      tasksByService(swarm)
        .get(ID)
        ?.filter(({ CreatedAt }) => Date.parse(CreatedAt) < deployed) ?? [];
    const isEarlier = (task: Task) => Date.parse(stateSince(task)) < deployed;
    const hadLasted = (task: Task) =>
      (isRunning(task) || !isEarlier(task)) && deployed - Date.parse(task.CreatedAt) > minute;

    if (older.some(hadLasted)) continue;
    if (older.some((task) => task.Status.Err && isEarlier(task))) faults.set(ID, 'failing');
    else if (older.length === 0) faults.set(ID, 'unknown');
  }

  return faults;
}

/** Returns the IDs of the tasks' networks from outside their stack, where a dependency may be starting. */
export function listForeignNetworks(service: Service, tasks: readonly Task[]): Set<string> {
  const networks = tasks.flatMap(({ NetworksAttachments = [] }) => NetworksAttachments.map(({ Network }) => Network));
  return new Set(
    networks.flatMap((network) => (network.Spec.Ingress || stackOf(network) === stackOf(service) ? [] : network.ID)),
  );
}

/** For so many milliseconds, a program without a health check may run before it serves. */
export const startGrace = 2 * minute;

/**
 * Returns the time, in milliseconds since 1970, by which all that a service may depend on serves or has done its work.
 * Returns nothing if it is alone. `neighbours` are the live tasks of the other stacks, if they are known.
 */
export function findReadyTime(
  service: Service,
  stack: readonly Service[],
  tasks: ReadonlyMap<string | undefined, readonly Task[]>,
  neighbours: readonly Task[] | undefined,
): number | undefined {
  const foreign = listForeignNetworks(service, tasks.get(service.ID) ?? []);
  if (foreign.size === 0 && stack.length === 1) return undefined;
  if (foreign.size > 0 && !neighbours) return Number.POSITIVE_INFINITY;

  const isNear = ({ NetworksAttachments = [] }: Task) =>
    NetworksAttachments.some(({ Network }) => foreign.has(Network.ID));
  const siblings = stack.flatMap(({ ID }) => (ID === service.ID ? [] : (tasks.get(ID) ?? [])));
  const others = [...siblings, ...(neighbours ?? []).filter(isNear)];
  return others.reduce((latest, task) => Math.max(latest, readyTimeOf(task)), 0);
}

export function readyTimeOf(task: Task): number {
  const since = Date.parse(stateSince(task));
  if (isRunning(task)) return since + (hasHealthCheck(task.Spec) ? 0 : startGrace);
  if (task.Status.State === 'complete') return since;
  return isLive(task) ? Number.POSITIVE_INFINITY : 0;
}
