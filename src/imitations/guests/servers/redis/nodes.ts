export const slotCount = 16_384;

/** Hash slots as sorted, inclusive ranges. */
export type Slots = readonly (readonly [first: number, last: number])[];

/** A cluster node, as described by a line of `CLUSTER NODES` or `nodes.conf`. */
export interface ClusterNode {
  id: string;
  host: string;
  port: number;
  /** The cluster bus port, which nodes use to talk to each other. */
  bus: number;
  isSelf: boolean;
  /** The ID of the node's master, if the node is a replica. */
  master: string | undefined;
  /** The time of the node's last response, in milliseconds. */
  seen: number;
  epoch: number;
  isLinked: boolean;
  slots: Slots;
}

export function readNodes(text: string): ClusterNode[] {
  const lines = text.matchAll(/^(\w{40}) (\S*?):(\d+)@(\d+)\S* (\S+) (\S+) \d+ (\d+) (\d+) (\w+)(.*)/gm);
  return [...lines].map(([, id = '', host = '', port, bus, flags = '', master, seen, epoch, link, slots = '']) => ({
    id,
    host,
    port: Number(port),
    bus: Number(bus),
    isSelf: flags.includes('myself'),
    master: master === '-' ? undefined : master,
    seen: Number(seen),
    epoch: Number(epoch),
    isLinked: link === 'connected',
    slots: [...slots.matchAll(/ (\d+)(?:-(\d+))?/g)].map(([, first, last = first]) => [Number(first), Number(last)]),
  }));
}

/** Formats a node as a line of `CLUSTER NODES`. `failure` is the flag for an unresponsive node, such as `fail`. */
export function nodeLine(node: ClusterNode, failure?: string): string {
  const flags = [node.isSelf && 'myself', node.master ? 'slave' : 'master', failure].filter(Boolean).join();
  const times = `${node.isLinked ? 0 : node.seen} ${node.seen}`;
  const link = [node.isLinked ? 'connected' : 'disconnected', ...slotTexts(node.slots)].join(' ');
  return `${node.id} ${clusterNodeAddress(node)}@${node.bus} ${flags} ${node.master ?? '-'} ${times} ${node.epoch} ${link}\n`;
}

export const clusterNodeAddress = ({ host, port }: Pick<ClusterNode, 'host' | 'port'>): string => `${host}:${port}`;

export const slotTexts = (slots: Slots): string[] =>
  slots.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`));

/** Counts the slots that these nodes serve. */
export const countSlots = (...nodes: readonly ClusterNode[]): number =>
  nodes.flatMap(({ slots }) => slots).reduce((sum, [first, last]) => sum + last - first + 1, 0);
