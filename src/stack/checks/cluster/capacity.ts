import type { Node } from '../../../api';
import { formatSize, parseCpus } from '../../../formats/size';
import type { ConstrainedNode, Constraint } from '../../../simulation/swarm/constraint';
import {
  constrainedValue,
  constraintHolds,
  constraintText,
  parseConstraints,
} from '../../../simulation/swarm/constraint';
import type { ComposeService } from '../../compose/types';
import type { Message } from '../file-problem';
import { say } from '../file-problem';

/** The most tasks of a service that a node can run, or the reason why the node can run none. */
export interface NodeCapacity {
  readonly hostname: string;
  readonly tasks: number;
  readonly why?: Message;
}

export interface Demand {
  readonly constraints: readonly Constraint[];
  readonly nanoCpus: number;
  readonly memory: number;
  readonly maximum: number;
}

/** Returns a service's requirements for a node, or undefined if they are invalid, which another check reports. */
export function demandOf({ deploy, ports = [] }: ComposeService): Demand | undefined {
  const { constraints = [], max_replicas_per_node: most } = deploy?.placement ?? {};
  const { cpus, memory = 0 } = deploy?.resources?.reservations ?? {};
  const hasHostPort = ports.some((port) => port.mode === 'host' && port.published);
  try {
    return {
      constraints: parseConstraints(constraints),
      nanoCpus: cpus ? parseCpus(cpus) : 0,
      memory,
      maximum: Math.min(most || Number.POSITIVE_INFINITY, hasHostPort ? 1 : Number.POSITIVE_INFINITY),
    };
  } catch {
    return undefined;
  }
}

/** Returns true if the constraints match at most one node. */
export function isPinned({ constraints }: Demand): boolean {
  return constraints.some(({ key, operator }) => operator === '==' && /^node\.(id|hostname)$/i.test(key));
}

/** Returns how many tasks would fit on each node if nothing else ran there (SCHED-10 to SCHED-17). */
export function capacityFor(demand: Demand, nodes: readonly Node[]): NodeCapacity[] {
  return nodes.map((node) => {
    const hostname = node.Description?.Hostname ?? node.ID;
    const why = obstacle(demand, node, hostname);
    if (why) return { hostname, tasks: 0, why };
    const { NanoCPUs = 0, MemoryBytes = 0 } = node.Description?.Resources ?? {};
    // A handwritten description may omit a node's resources, which then count as unlimited.
    const share = (of: number, need: number) =>
      need === 0 || of === 0 ? Number.POSITIVE_INFINITY : Math.floor(of / need);
    const tasks = Math.min(share(NanoCPUs, demand.nanoCpus), share(MemoryBytes, demand.memory), demand.maximum);
    return { hostname, tasks };
  });
}

function obstacle(demand: Demand, node: Node, name: string): Message | undefined {
  if (node.Spec.Availability !== 'active') return say('the availability of {0} is {1}', name, node.Spec.Availability);
  if (node.Status?.State === 'down') return say('{0} is down', name);
  const asked = asConstrained(node);
  const failed = demand.constraints.find((constraint) => !constraintHolds(constraint, asked));
  if (failed) {
    const value = constrainedValue(failed.key, asked) ?? '';
    return say('{0} doesn’t meet the constraint {1}: the node’s value is "{2}"', name, constraintText(failed), value);
  }
  const { NanoCPUs = 0, MemoryBytes = 0 } = node.Description?.Resources ?? {};
  if (NanoCPUs > 0 && demand.nanoCpus > NanoCPUs) {
    return say('{0} has {1} CPUs, but a task reserves {2}', name, NanoCPUs / 1e9, demand.nanoCpus / 1e9);
  }
  if (MemoryBytes > 0 && demand.memory > MemoryBytes) {
    return say(
      '{0} has {1} of memory, but a task reserves {2}',
      name,
      formatSize(MemoryBytes),
      formatSize(demand.memory),
    );
  }
  return undefined;
}

function asConstrained(node: Node): ConstrainedNode {
  return {
    ID: node.ID,
    Role: node.Spec.Role,
    Spec: node.Spec,
    Description: node.Description,
    Status: node.Status ?? { State: 'ready' },
  };
}
