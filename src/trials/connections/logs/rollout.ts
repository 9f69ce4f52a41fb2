// Tells the answers of a route's new tasks from those of the old ones, while an update replaces them.
import ipaddr from 'ipaddr.js';
import { addressesOfTask } from '../../../observation/known';
import { stateSince } from '../../../observation/observation';
import type { LoggedSwarm } from './logged-swarm';
import type { TimedRequest } from './route-requests';

export interface Rollout {
  /** The start of the update, and the time from which new tasks could answer, in milliseconds since 1970. */
  readonly start: number;
  readonly from: number;
  /** The last start of the other services on the way. */
  readonly ready: number;
  /** Says which tasks have answered a request. Only Traefik logs that, and not if it asks a virtual IP. */
  authorOf(request: TimedRequest): 'new' | 'old' | 'either';
}

/**
 * Returns the last update of a route's servers, if it has started tasks. `ready` is the last start of the other
 * services on the way, and `since` the last change of any.
 */
export function findRollout(
  names: readonly string[],
  requests: readonly TimedRequest[],
  { ready, since }: { readonly ready: number; readonly since: number },
  logged: LoggedSwarm,
): Rollout | undefined {
  const startOf = (name: string) => Date.parse(logged.service(name)?.UpdateStatus?.StartedAt ?? '');
  const listNewTasks = (name: string) => {
    const start = startOf(name);
    return logged.keepsCrashing(name)
      ? []
      : logged.tasksOf(name).filter(({ CreatedAt }) => Date.parse(CreatedAt) >= start);
  };
  const servers = names.filter((name) => listNewTasks(name).length > 0);
  const tasks = servers.flatMap(listNewTasks);
  if (tasks.length === 0) return undefined;

  const starts = new Map(
    tasks.flatMap((task) => addressesOfTask(task).map((address) => [address, Date.parse(stateSince(task))] as const)),
  );
  const from = Math.max(ready, Math.min(...tasks.map((task) => Date.parse(stateSince(task)))));
  const present = new Set(names.flatMap((name) => logged.addressesOf(name)));
  const namesTasks = requests.some(({ traefik }) => starts.has(traefik?.server ?? ''));

  function authorOf({ time, traefik }: TimedRequest) {
    const { server = '' } = traefik ?? {};
    // A new task may get the address of an old one.
    const start = starts.get(server);
    if (time < from || (start !== undefined && time < start)) return 'old';
    if (start !== undefined) return 'new';
    if (namesTasks && ipaddr.isValid(server) && !present.has(server)) return 'old';
    return time > since ? 'new' : 'either';
  }
  return { start: Math.max(ready, Math.min(...servers.map(startOf))), from, ready, authorOf };
}
