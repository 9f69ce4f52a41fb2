// The nodes of a running swarm, as the input of a table.
import type { Node, SwarmInfo } from '../../../api';
import { at, serviceOf, taskOf } from '../../../diagnosis/testing/timeline';
import type { Observation } from '../../../observation/observation';
import type { Cause } from '../../cause';
import { describeSign, readyNode } from '../../tasks/testing/running-service';

export interface SwarmInput extends Omit<Observation, 'now' | 'self' | 'nodes'> {
  readonly self?: Partial<SwarmInfo>;
  /** The ways in which each node differs from a ready worker, by its ID. */
  readonly nodes?: Readonly<Record<string, Partial<Node>>>;
  /** The days until the root certificate expires. */
  readonly certificateDays?: number;
}

export const inSwarm =
  (cause: Cause) =>
  ({ self, nodes, certificateDays, ...more }: SwarmInput): string[] => {
    const now = Date.parse(at(1_000));
    const listed = nodes && Object.entries(nodes).map(([ID, node]) => readyNode(ID, node));
    const swarm = { ...more, now, self: self as SwarmInfo | undefined, nodes: listed };

    const rootExpiry = certificateDays && now + certificateDays * 86_400_000;
    return (cause.inSwarm?.(swarm, { services: more.services ?? [], rootExpiry }) ?? []).map(describeSign);
  };

export const manager = { ManagerStatus: { Reachability: 'reachable', Addr: '192.0.2.1:2377' } } as const;
export const unreachable = { ManagerStatus: { Reachability: 'unreachable', Addr: '192.0.2.2:2377' } } as const;
export const down = { Status: { State: 'down' } } as const;
export const labelled = { Spec: { Role: 'worker', Availability: 'active', Labels: { disk: 'ssd' } } } as const;

/** The new entry of the machine `b`, which has joined again. */
export const rejoined = { Description: { Hostname: 'b' } };

const app = serviceOf('app');

/** The service `app`, with one task on the node `b`. */
export const taskOnB = (state: 'running' | 'shutdown') => ({
  services: [app],
  tasks: [taskOf(app, state, 0, 1, { NodeID: 'b' })],
});
