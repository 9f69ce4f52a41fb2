// Judges connections by the tasks that a paused update has left running with their earlier settings.
import type { Service, Task } from '../../api';
import { say } from '../../formats/message';
import { loopbackOnly } from '../../rules/ports/loopback-only';
import { portNotServed } from '../../rules/ports/port-not-served';
import { otherPassword } from '../../rules/secrets/other-password';
import type { ClusterView } from '../../stack/checks';
import type { TriedConnection } from './connection';
import { connectionKey } from './connection';
import type { OriginalSwarm } from './original';

/** Tries the connections that start or end at some services of a swarm. */
type TryAround = (cluster: ClusterView, names: ReadonlySet<string>) => Promise<TriedConnection[]>;

interface Share {
  readonly outdated: readonly Task[];
  readonly running: number;
}

/** Adds the failures of outdated tasks to the results for the services' present specs. */
export async function withOutdatedTasks(
  swarm: OriginalSwarm,
  present: readonly TriedConnection[],
  tryAround: TryAround,
): Promise<TriedConnection[]> {
  const shares = new Map<string, Share>();
  const services = swarm.services.map((service): Service => {
    const outdated = swarm.outdatedTasksOf(service);
    const [task] = outdated;
    if (!task) return service;

    shares.set(service.Spec.Name, { outdated, running: swarm.tasksOf(service).length });
    return { ...service, Spec: { ...service.Spec, TaskTemplate: task.Spec }, PreviousSpec: undefined };
  });
  if (shares.size === 0) return [...present];

  const results = new Map(present.map((connection) => [connectionKey(connection), connection]));
  for (const connection of await tryAround({ ...swarm.cluster, services }, new Set(shares.keys()))) {
    const key = connectionKey(connection);
    const failure = results.get(key)?.result !== 'fails' && failureOfOutdated(connection, shares);
    if (failure) results.set(key, failure);
  }

  return [...results.values()];
}

/** The failures that a server's outdated tasks cause even beside updated ones, because they get some requests too. */
const failuresOfEachTask = new Set([portNotServed.code, loopbackOnly.code, otherPassword.code]);

function failureOfOutdated(tried: TriedConnection, shares: ReadonlyMap<string, Share>): TriedConnection | undefined {
  const { kind, result, code = '', cause, service, proxy, leadsTo = [] } = tried;
  if (result !== 'fails' || !cause) return undefined;

  const client = kind === 'port' ? undefined : (proxy ?? service);
  for (const name of [client ?? service, ...leadsTo]) {
    const share = shares.get(name);
    const isAffected = name === client || share?.outdated.length === share?.running || failuresOfEachTask.has(code);
    if (!share || !isAffected) continue;

    return {
      ...tried,
      cause: say(
        'The update of {0} has stopped, and {1} of its {2} running tasks still have the earlier settings. For those tasks: {3}',
        name,
        share.outdated.length,
        share.running,
        [cause],
      ),
      fix: say('Remove the cause that stopped the update of {0}, and deploy it again.', name),
      fault: { kind: 'tasks', service: name },
      question: undefined,
    };
  }

  return undefined;
}
