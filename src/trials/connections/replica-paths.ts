// Tries the paths between all replicas of a working connection, because a fault may cut off only some of them.
import { say } from '../../formats/message';
import { tooManyConnections } from '../../rules/connections/too-many';
import { traceConnection } from '../../simulation/engine/lab/http';
import { hostAddresses } from '../../simulation/unix';
import type { Connection, Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { partly } from './outcomes';
import { outcomeOfTrace } from './try-name';

/** The most paths that are tried for one connection. */
const maxPaths = 200;

/** Returns the outcome of one request, unless a fault breaks the path between two other replicas. */
export function confirmReplicaPaths(copy: CopyView, { kind, service }: Connection, outcome: Outcome): Outcome {
  const hasFaults = copy.trial.engines[0]?.cluster.faults.list().length;
  if (!hasFaults || outcome.result !== 'works' || kind === 'port') return outcome;

  let count = 0;
  for (const { client, host, server } of pathsOf(copy, outcome.proxy ?? service, outcome.leadsTo ?? [])) {
    if (++count > maxPaths) {
      const cause = say(
        'Swarmscope tested only {0} of the network paths between the replicas. A simulated fault may affect the other paths.',
        maxPaths,
      );
      return { ...outcome, ...partly(tooManyConnections.code, cause) };
    }

    const path = outcomeOfTrace(copy, traceConnection(client.engine, client.container, host, 0), server, 0);
    if (path.result === 'fails') return { ...outcome, ...path, isPartial: undefined };
  }

  return outcome;
}

/** Yields the paths from each node of a client to each server's virtual IP, and to the tasks that this node knows. */
function* pathsOf(copy: CopyView, from: string, servers: readonly string[]) {
  const byNode = Map.groupBy(copy.tasksOf(from), ({ engine }) => engine);
  const clients = [...byNode.values()].flatMap((tasks) => tasks.slice(0, 1));

  for (const server of servers.flatMap((name) => copy.tasksOf(name).slice(0, 1))) {
    for (const client of clients) {
      for (const host of [server.service, ...taskAddresses(client, server)]) yield { client, host, server };
    }
  }
}

function taskAddresses({ container }: RunningTask, server: RunningTask): readonly string[] {
  const process = container.serverProcess();
  return process ? hostAddresses(process, `tasks.${server.service}`) : [];
}
