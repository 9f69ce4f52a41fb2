import type { LabLogLine } from '../../../api';
import { timestamp } from '../../runtime';
import type { NodeEngine } from '../machines/node-engine';

/** Returns the lines that a real engine would have logged about its current gossip and address problems. */
export function engineLog(engine: NodeEngine): LabLogLine[] {
  if (engine.power === 'off' || !engine.membership) return [];
  return [...gossipLines(engine), ...allocatorLines(engine)].sort((a, b) => a.time.localeCompare(b.time, 'en'));
}

function* gossipLines({ cluster, name, membership }: NodeEngine): Generator<LabLogLine> {
  const { fabric, faults, sim, engines } = cluster;
  const failed = new Map(fabric.failed(name).map(({ node, since }) => [node, since]));
  for (const other of engines.filter((candidate) => candidate.membership?.swarm === membership!.swarm)) {
    const [since, peer, place] = [failed.get(other.name), fabric.gossipName(other.name), `${other.address}:7946`];
    const time = timestamp(since ?? sim.now);
    if (since !== undefined) {
      yield { time, level: 'info', text: `msg="memberlist: Suspect ${peer} has failed, no acks received"` };
      yield {
        time,
        level: 'info',
        text: `msg="memberlist: Marking ${peer} as failed, suspect timeout reached (0 peer confirmations)"`,
      };
    }
    if (faults.reaches(name, other.name, 'gossip')) continue;
    const why = `dial tcp ${place}: i/o timeout`;
    const message = other.isManager
      ? `Failed to join memberlist [${other.address}] on retry: 1 error occurred:\n\t* Failed to join ${place}: ${why}\n\n`
      : `memberlist: Push/Pull with ${peer} failed: ${why}`;
    yield { time, level: 'error', text: `msg=${JSON.stringify(message)}` };
  }
}

function* allocatorLines({ membership }: NodeEngine): Generator<LabLogLine> {
  const { swarm, nodeID } = membership!;
  if (swarm.raft.leader !== nodeID) return;
  const full = 'could not find an available IP';
  const seen = new Set<string>();
  for (const task of swarm.store.all('task')) {
    const network = swarm.fullNetworkOf(task);
    if (!network) continue;
    let fields = `msg="task allocation failure" error="failed to allocate network IP for task ${task.ID} network ${network.ID}: ${full}"`;
    if (task.Status.State !== 'new')
      fields = `msg="Failed to allocate network resources for node ${task.NodeID}" error="${full}"`;
    else if (task.ServiceID && !swarm.store.get('service', task.ServiceID)?.Allocated)
      fields = `msg="Failed allocation for service ${task.ServiceID}" error="${full} while allocating VIP"`;
    if (!seen.has(fields))
      yield { time: task.CreatedAt, level: 'error', text: `${fields} module=node node.id=${nodeID}` };
    seen.add(fields);
  }
}
