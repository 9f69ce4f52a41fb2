import type { Node } from '../api';

export interface Quorum {
  readonly managers: number;
  /** The number of further managers that may fail. It is negative if the swarm has no quorum. */
  readonly spare: number;
}

export const isUnreachable = ({ ManagerStatus }: Node): boolean => ManagerStatus?.Reachability === 'unreachable';

/** Counts the managers and their votes. `isLost` selects additional nodes to count as lost. */
export function quorumOf(nodes: readonly Node[], isLost: (node: Node) => boolean = () => false): Quorum {
  const managers = nodes.filter(({ ManagerStatus }) => ManagerStatus);
  const voters = managers.filter((node) => !isUnreachable(node) && !isLost(node));
  return { managers: managers.length, spare: voters.length - Math.floor(managers.length / 2) - 1 };
}
