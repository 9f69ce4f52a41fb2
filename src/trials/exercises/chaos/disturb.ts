import type { LabContainer, LabFaultRequest, LabNode, LabPlane } from '../../../api';
import type { Random } from '../../../simulation/runtime';

export interface FaultTargets {
  /** The machines that may get a fault: all except the first, whose manager the chaos run queries. */
  readonly nodes: readonly LabNode[];
  readonly containers: readonly LabContainer[];
  /** The nodes that already have a fault. A run with too many broken nodes would prove nothing. */
  readonly broken: ReadonlySet<string>;
}

/** The bounds of a fault's duration, in virtual milliseconds. */
const shortest = 15_000;
const longest = 180_000;

export interface Disturbance {
  readonly fault: LabFaultRequest;
  /** The fault's duration, in virtual milliseconds. */
  readonly lasts: number;
}

const planes: readonly (LabPlane | undefined)[] = [undefined, 'control', 'gossip', 'data'];

/** Picks the next random fault. */
export function nextDisturbance(random: Random, { nodes, containers, broken }: FaultTargets): Disturbance | undefined {
  const whole = nodes.filter(({ Hostname, power }) => power === 'on' && !broken.has(Hostname));
  const running = containers.filter(({ state }) => state === 'running');
  // At most half of the nodes are broken at a time.
  const node =
    whole.length > nodes.length / 2 || broken.size === 0
      ? whole[random.integer(0, Math.max(0, whole.length - 1))]
      : undefined;
  const faults: LabFaultRequest[] = [{ kind: 'registry down' }, { kind: 'slow pulls', factor: 20 }];
  if (running.length > 0) {
    const container = random.pick(running).id;
    faults.push({ kind: 'crash', container }, { kind: 'unhealthy', container });
  }
  if (node) {
    const { Hostname } = node;
    const plane = random.pick(planes);
    faults.push(
      { kind: 'node down', node: Hostname },
      { kind: 'node down', node: Hostname },
      { kind: 'cut', node: Hostname, ...(plane && { plane }) },
      { kind: 'cut', node: Hostname, ...(plane && { plane }) },
      { kind: 'packet loss', node: Hostname, percent: random.pick([10, 30, 60]) },
      { kind: 'slow node', node: Hostname, factor: random.pick([5, 20]) },
    );
  }
  return { fault: random.pick(faults), lasts: random.integer(shortest, longest) };
}

export function faultNodeOf(fault: LabFaultRequest): string | undefined {
  return 'node' in fault ? fault.node : undefined;
}
