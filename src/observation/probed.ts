// A network probe's objects in a swarm, and what it has found.

import type { NetworkResource, Node } from '../api';
import type { Message } from '../formats/message';
import type { Subject } from './swarm-problem';
/** The label of a probe's temporary objects. Its value is their name, which is new for each run. */
export const probeLabel = 'swarmscope.probe';

/** Seconds after which the probe's tasks end by themselves. */
export const probeLifetime = 180;

/**
 * The reasons why a path between two nodes fails: a failed probe step, wrong checksums if a ping gets through, the
 * nodes' advertised addresses, or, if only encrypted packets are lost, a firewall (`esp`) or incompatible engine
 * versions.
 */
export const pathFailures = ['name', 'small', 'address', 'checksum', 'esp', 'engines', 'large'] as const;

/** Paths that fail alike, and the node that they have in common. */
export interface BrokenPaths {
  readonly failure: (typeof pathFailures)[number];
  readonly node: Node;
  /** True if a ping has tried these paths too. */
  readonly isPinged: boolean;
  /** A phrase such as "between A and B". */
  readonly where: readonly Message[];
  /** The node, or the swarm if all paths fail. */
  readonly subject: Subject;
  readonly evidence: readonly Message[];
}

export interface ProbedNetwork {
  /** Absent if the probe created its own network. */
  readonly network?: NetworkResource | undefined;
  /** The UDP port of VXLAN. */
  readonly port: number;
  /** True if the swarm loses its quorum when a manager restarts. */
  readonly needsEveryManager: boolean;
  readonly paths: readonly BrokenPaths[];
  /** The largest MTU that has passed all measured paths that lose large packets. */
  readonly passingMtu?: number | undefined;
  /** The nodes whose requests to a virtual IP are refused. */
  readonly refusedAtVirtualIP: readonly Node[];
  /** The nodes whose requests to a virtual IP get lost, although no broken path explains it. */
  readonly lostAtVirtualIP: readonly Node[];
  /** The published port, and the nodes on which only the routing mesh fails. */
  readonly mesh?: { readonly port: number; readonly failing: readonly Node[] } | undefined;
}
