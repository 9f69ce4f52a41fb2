/** Types of the `/lab` routes, which only a simulation has: time, faults and explanations. */

import type { Architecture } from './architecture';
import type { GenericResource, Labels, Timestamp } from './common';
import type { LabLink } from './lab-files';
import type { LabPacketLimit } from './lab-link';
import type { EnginePlugin } from './node';
import type { SocketProxy } from './socket-proxy';

/**
 * The container label that describes its image to a simulation, as JSON with the keys of `x-swarmscope`. Real engines
 * ignore it.
 */
export const descriptionLabel = 'swarmscope.image';

/** The container label that gives a simulation the part of a project's images file that concerns its image. */
export const imagesLabel = 'swarmscope.images';

/**
 * The placeholder for files whose contents the simulation doesn't have. Scripts and most settings read it as a comment.
 * A container whose main process is such a file runs a working server.
 */
export const assumedText = '#assumed';

/**
 * The base64 placeholder for unknown contents of secrets and configs in a simulated copy of a swarm. A deployment to
 * the copy supplies the real contents.
 */
export const unknownContents = btoa(assumedText);

/** The virtual clock (`GET|PATCH /lab/clock`). */
export interface LabClock {
  readonly now: Timestamp;
  /** Virtual seconds per real second; 0 means as fast as possible. */
  readonly speed: number;
  readonly paused: boolean;
  /** The virtual time of the next scheduled event, if there is any. */
  readonly next?: Timestamp;
  /** The cluster's current time. Set only when viewing an earlier moment, which is read-only. */
  readonly present?: Timestamp;
}

/** A batch of recent changes: one line of the stream `GET /lab/changes`. */
export interface LabChanges {
  readonly nodes: boolean;
  /** IDs of the services that changed, or whose tasks changed. */
  readonly services: readonly string[];
}

/**
 * A `docker` command issued by a container. `GET /lab/errands` announces it, and a shell outside the simulation runs
 * it.
 */
export interface LabRemoteCommand {
  readonly id: string;
  /** Name of the node whose engine the container reaches. */
  readonly node: string;
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The result of the container's lookup of an engine at a TCP address. */
  readonly way?: EngineLookup | undefined;
  /** The user's terminal: its size, and whether stdin, stdout and stderr are attached to it. */
  readonly terminal?: { readonly rows: number; readonly columns: number; readonly has: readonly boolean[] } | undefined;
}

/** The result of a container's lookup of an engine's host: a socket proxy, another address, or a failure. */
export type EngineLookup =
  { readonly proxy: SocketProxy } | { readonly address: string } | { readonly host: string; readonly failure: string };

/**
 * A message from the shell that runs a container's `docker` command: output, the exit code, or a request for the
 * container's input or files.
 */
export type LabRemoteCommandMessage =
  | { readonly out: string }
  | { readonly err: string }
  | { readonly exit: number }
  | { readonly ask: number; readonly of: string; readonly words?: readonly string[] };

/** A message to the shell that runs a container's `docker` command: the reply to a request, or a signal. */
export type LabRemoteCommandAnswer =
  { readonly to: number; readonly value?: unknown; readonly refusal?: string } | { readonly signal: number };

export type FilterName =
  'Ready' | 'Resource' | 'Plugin' | 'Constraint' | 'Platform' | 'HostPort' | 'MaxReplicas' | 'Volumes';

/**
 * One scheduler filter's result for one node. `value` describes the checked property, such as "availability drain" or
 * "1.5 of 2 CPUs free".
 */
export interface FilterVerdict {
  readonly filter: FilterName;
  readonly enabled: boolean;
  readonly passed: boolean;
  readonly value?: string;
}

/** The counts by which the scheduler ranked a node for a task group (SCHED-40). */
export interface NodeRank {
  readonly recentFailures: number;
  readonly serviceTasks: number;
  readonly totalTasks: number;
}

/**
 * Response of `GET /lab/tasks/{id}/explain`: each filter's result for each node, and the reason for the scheduler's
 * choice.
 */
export interface TaskExplanation {
  readonly taskID: string;
  readonly serviceID: string;
  readonly at: Timestamp;
  readonly outcome: 'assigned' | 'confirmed' | 'pending' | 'not scheduled';
  /** The engine's own message (`no suitable node (...)`), or another reason why the task waits. */
  readonly message: string;
  readonly nodes: readonly {
    readonly nodeID: string;
    readonly hostname: string;
    readonly verdicts: readonly FilterVerdict[];
    readonly eligible: boolean;
    readonly rank?: NodeRank;
    /** The node's label values for the spread preferences, outermost first. */
    readonly branch?: readonly string[];
  }[];
  readonly chosen?: {
    readonly nodeID: string;
    readonly by:
      | 'only node'
      | 'recent failures'
      | 'service tasks'
      | 'total tasks'
      | 'tie'
      | 'spread preference'
      | 'preassigned';
  };
  /** Suggested changes that would let a pending task be scheduled. */
  readonly remedies: readonly string[];
}

/**
 * A kind of traffic between machines: managers' assignments and nodes' heartbeats (port 2377), gossip (7946),
 * containers' packets (VXLAN, 4789), or only the packets of encrypted networks (ESP).
 */
export type LabPlane = 'control' | 'gossip' | 'data' | 'esp';

/** A fault: a machine runs but can't reach the others, on all planes or only on `plane`. */
export interface LabCut {
  readonly kind: 'cut';
  readonly node: string;
  readonly plane?: LabPlane;
  /** Limits the network cut to traffic between the node and these machines. Gossip routes around such a cut. */
  readonly from?: readonly string[];
  /**
   * The program on the machine that made the network cut. Such a cut ends when the machine loses power, unless `lasts`
   * is set.
   */
  readonly by?: string;
  readonly lasts?: boolean;
  /** Limits the network cut to this UDP port, so a swarm with another `DataPathPort` is unaffected. */
  readonly port?: number;
}

/** Returns true if a network cut separates the two machines. */
export const cutSeparates = ({ node, from }: Pick<LabCut, 'node' | 'from'>, a: string, b: string): boolean =>
  a !== b && (node === a || node === b) && (from?.includes(node === a ? b : a) ?? true);

/** The file in which a machine keeps its `iptables` rules until it loses power. */
export const iptablesRulesFile = '/run/iptables/filter';

/** Where a wrongly advertised address is: on a router with NAT, on a VPN, or on the node's own bridge. */
export const addressPlaces = ['nat', 'vpn', 'docker0'] as const;
export type AddressPlace = (typeof addressPlaces)[number];

/** Body of `POST /lab/faults`: the fault to inject. Nodes are named by host name or node ID. */
export type LabFaultRequest =
  /**
   * A fault: the machine has no power. With `engine`, only its engine was stopped or killed, and its containers stop
   * gracefully, at once or when the engine restarts.
   */
  | { readonly kind: 'node down'; readonly node: string; readonly engine?: 'stopped' | 'killed' }
  | LabCut
  | LabPacketLimit
  /** A fault: the node advertises an address at which no overlay packet reaches it. */
  | { readonly kind: 'wrong address'; readonly node: string; readonly place: AddressPlace }
  /** A fault: the node's network card computes wrong checksums for VXLAN, until `ethtool` turns offloading off. */
  | { readonly kind: 'checksum offload'; readonly node: string }
  /**
   * A fault: the node's kernel lacks IPVS until `modprobe` loads it, so the node refuses connections to virtual IPs and
   * routing mesh ports.
   */
  | { readonly kind: 'no ipvs'; readonly node: string }
  /**
   * A fault: a task's container ends, but a node keeps its DNS records until the node's engine restarts. Without
   * `node`, all nodes keep them.
   */
  | { readonly kind: 'stale record'; readonly container: string; readonly node?: string }
  /** A fault: the groups of nodes can't reach one another. Unlisted nodes belong to the first group. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly string[])[]; readonly plane?: LabPlane }
  /** A fault: between 1 and 99 percent of packets are lost, on all paths or only to and from one node. */
  | {
      readonly kind: 'packet loss';
      readonly percent: number;
      readonly node?: string;
      readonly plane?: 'gossip' | 'data';
    }
  /**
   * A fault: the machine takes `factor` (1 to 1000) times as long to pull images and to create and start containers.
   */
  | { readonly kind: 'slow node'; readonly node: string; readonly factor: number }
  /** A fault: the registry takes `factor` (1 to 1000) times as long to respond. */
  | { readonly kind: 'slow pulls'; readonly factor: number }
  /** A fault: pulls of an image fail with `message`, by default with a "not found" error. */
  | { readonly kind: 'failing pull'; readonly image: string; readonly message?: string }
  /**
   * A fault: a container's main process exits once, by default with code 1. It isn't listed among the active faults.
   */
  | { readonly kind: 'crash'; readonly container: string; readonly exitCode?: number }
  /** A fault: a container's health check fails. */
  | { readonly kind: 'unhealthy'; readonly container: string }
  /** A fault: no upstream DNS server answers. */
  | { readonly kind: 'upstream dns down' }
  /** A fault: no registry answers. */
  | { readonly kind: 'registry down' }
  /** A fault: the external key-value store, which Docker used before swarm mode, is stopped (TALK-4). */
  | { readonly kind: 'key-value store down' };

/** An active fault. `DELETE /lab/faults/{id}` heals it. */
export type LabFault = LabFaultRequest & { readonly id: string; readonly since: Timestamp };

/** A container's address on a network, in CIDR notation. */
export interface LabAddress {
  readonly network: string;
  readonly address: string;
  readonly gateway: string;
}

/** A container on any node, listed by `GET /lab/containers` so that a user can choose the sender of a query. */
export interface LabContainer {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly image: string;
  readonly state: string;
  readonly networks: readonly string[];
  /** The addresses of a container without a service. The managers list those of tasks. */
  readonly addresses?: readonly LabAddress[];
  /**
   * The container's start time. Set only if it publishes no port and runs an unsimulated program other than its image's
   * own.
   */
  readonly unknownSince?: Timestamp;
  /** True if the container runs but its server doesn't listen yet. */
  readonly isStarting?: true;
  /** True if the container runs and is expected to exit by itself. */
  readonly isPassing?: true;
}

/** A machine of the simulation, in a swarm or not (`GET /lab/nodes`). */
export interface LabNode {
  /** The machine's original name, by which requests identify it. */
  readonly Hostname: string;
  /** The machine's new name, after a user renamed it. */
  readonly renamed?: string;
  readonly Address: string;
  /** An additional address of the machine, which it advertises to its swarm. */
  readonly advertised?: string;
  /** The addresses that `netplan apply` gave the machine, such as `10.0.0.2/24`. */
  readonly moreAddresses?: readonly string[];
  /** The notes of `docker-machine` and `multipass` about the machine: the contents of `notesFile` on its disk. */
  readonly notes?: string;
  /** The machine's last boot time: the contents of `bootMark` on its disk. */
  readonly booted?: string;
  /** The machine's name in its Vagrantfile: the contents of `vagrantNameFile` on its disk. */
  readonly vagrantName?: string;
  /** The machine's node ID. Absent if it isn't in a swarm. */
  readonly ID?: string;
  readonly isManager?: boolean;
  /** The `DataPathPort` of the machine's swarm, unless that is the default. */
  readonly dataPathPort?: number;
  /** True if this machine and its current swarm have existed since the simulation started. */
  readonly isInitial?: boolean;
  /** True for a VirtualBox machine with a NAT interface; see `LabAddNode`. */
  readonly hasNat?: boolean;
  readonly power: 'on' | 'off';
  /** Set if the machine runs but its engine was stopped or killed. `power` is then `off`. */
  readonly engine?: 'stopped' | 'killed';
  /** The DOCKER_HOST value by which the user's programs reach this node's engine, if a listener is open. */
  readonly host?: string;
}

/** The simulation's knowledge of an image. `GET /lab/images?name=...` returns one per name, in order. */
export interface LabImage {
  readonly name: string;
  /** True if the image has no description and is assumed to work. */
  readonly assumed: boolean;
  /** True if the image is a server whose description has no log lines. */
  readonly lacksLog?: true;
}

/**
 * Response of `GET /lab/docker`: Docker's configuration files by relative path; true for a folder, null for a removed
 * entry.
 */
export type LabDockerFolder = Readonly<Record<string, string | true | LabLink | null>>;

/** Response of `GET /lab/nodes/{id}/raft`: the raft log's text for a backup. Only a running manager has one. */
export interface LabRaftLog {
  readonly log: string;
}

/**
 * A container's process as its machine sees it (`GET /lab/nodes/{id}/processes`). `POST …/{pid}` {signal} sends it a
 * signal.
 */
export interface LabProcess {
  readonly pid: number;
  readonly parent: number;
  readonly user: string;
  readonly argv: readonly string[];
  /** The process's start time, in microseconds since the epoch. */
  readonly started: number;
  /** The CPUs that a busy process demands, and the CPUs that it gets. */
  readonly load?: { readonly wanted: number; readonly got: number };
}

/** Matches Linux names of network cards. A simulated machine accepts any such name that a script uses. */
export const cardName = /^(?:lo|eth\d+|en[opsx]\w+|wl\w+|(?:bond|br|tailscale|tun|wg)\d+)$/;

/** The address of every VirtualBox machine's outbound NAT interface. */
export const natAddress = '10.0.2.15';

/** Body of `POST /lab/nodes`. */
export interface LabAddNode {
  readonly name?: string;
  readonly role?: 'worker' | 'manager';
  /** If false, the machine stays outside the swarm until a user runs `docker swarm join` on it. */
  readonly join?: boolean;
  /** The new node's ID. If absent, it is generated, as is `address`. */
  readonly nodeID?: string;
  readonly address?: string;
  /**
   * True for a VirtualBox machine: `eth0` is the NAT interface with `natAddress`, and `eth1` has the machine's own
   * address.
   */
  readonly hasNat?: boolean;
  /** The machine's architecture; `amd64` by default. */
  readonly architecture?: Architecture;
  readonly cpus?: number;
  readonly memoryBytes?: number;
  readonly labels?: Labels;
  readonly genericResources?: readonly GenericResource[];
  /** The engine's volume and log drivers besides the built-in ones. */
  readonly plugins?: readonly EnginePlugin[];
}
