import type { Node } from '../../api';
import { formatCpus, formatSize } from '../../formats/size';
import type { Shortfall } from '../../observation/room';
import type { ClusterState } from './cluster-state';
import { t } from './l10n';

/** A node's reserved and total amount of a resource, in nano-CPUs or bytes. */
export type Share = readonly [reserved: number, total: number];

export function nodeReservations(objects: ClusterState, { ID, Description }: Node): { cpu: Share; memory: Share } {
  const { NanoCPUs = 0, MemoryBytes = 0 } = Description.Resources ?? {};
  const { nanoCPUs, memoryBytes } = objects.countOfNode(ID);
  return { cpu: [nanoCPUs, NanoCPUs], memory: [memoryBytes, MemoryBytes] };
}

/** Returns a node's reserved and total CPUs and memory as lines of a hover. */
export function resourceFacts(objects: ClusterState, node: Node): (readonly [string, string])[] {
  const { cpu, memory } = nodeReservations(objects, node);
  return [
    [t('CPUs'), t('{0} of {1} reserved', ...cpu.map(formatCpus))],
    [t('Memory'), t('{0} of {1} reserved', ...memory.map(formatSize))],
  ];
}

/** Describes the resources that a pending task lacks on its best node, as in `swarm-2 lacks 0.5 CPU + 2GiB`. */
export function shortfallText({ node, nanoCPUs, memoryBytes, generic }: Shortfall): string {
  const amounts = [
    nanoCPUs > 0 && `${formatCpus(nanoCPUs)} CPU`,
    memoryBytes > 0 && t('{0} of memory', formatSize(memoryBytes)),
    ...generic.map(({ kind, value }) => `${value} ${kind}`),
  ];
  return t('{0} lacks {1}', node.Description.Hostname || node.ID, amounts.filter(Boolean).join(' + '));
}
