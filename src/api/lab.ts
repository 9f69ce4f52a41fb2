/** Shapes of the `/lab` routes: what only a simulation has (time, faults, explanations). */

import type { Architecture } from './architecture';
import type { GenericResource, Labels, Timestamp } from './common';
import type { LabLink } from './lab-files';
import type { LabPacketLimit } from './lab-link';
import type { Trouble } from './lab-trouble';
import type { EnginePlugin } from './node';
import type { SocketProxy } from './socket-proxy';

/** On a container: what describes its image further, as JSON with the keys of `x-swarmscope`. Simulations alone read it. */
export const descriptionLabel = 'swarmscope.image';

/**
 * The simulation puts this text into files that it doesn't have. Scripts and most settings read it as a comment. A container whose
 * first process is such a file runs a working server.
 */
export const assumedText = '#assumed';

/** In place of contents of secrets and configs that a copy of a swarm doesn't know: whoever deploys there says them. In base64. */
export const unknownContents = btoa(assumedText);

/** `GET|PATCH /lab/clock`. */
export interface LabClock {
  readonly now: Timestamp;
  /** Virtual seconds a wall second; 0 stands for "as fast as it can". */
  readonly speed: number;
  readonly paused: boolean;
  /** Virtual time of the next event that is due, absent when nothing will happen by itself. */
  readonly next?: Timestamp;
  /** The cluster's present: there when this is an earlier moment, where nothing can be changed. */
  readonly present?: Timestamp;
}

/** What changed a moment ago, as `GET /lab/changes` tells it, a line each time. */
export interface LabChanges {
  /** Whether any node changed. */
  readonly nodes: boolean;
  /** IDs of services that changed themselves, or whose tasks did. */
  readonly services: readonly string[];
}

/** A `docker` command of a container. A shell outside of the simulation runs it; `GET /lab/errands` announces it. */
export interface LabRemoteCommand {
  readonly id: string;
  /** Name of the node whose engine the container reaches. */
  readonly node: string;
  readonly argv: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The result of the container's search for an engine at a TCP address. */
  readonly way?: EngineWay | undefined;
  /** The terminal that a person sees: its size, and whether input, output and errors lead to it. */
  readonly terminal?: { readonly rows: number; readonly columns: number; readonly has: readonly boolean[] } | undefined;
}

/** A container found a proxy, or another address, or no address for a host. */
export type EngineWay =
  | { readonly proxy: SocketProxy }
  | { readonly address: string }
  | { readonly host: string; readonly failure: string };

/** A line from the shell that runs the command: output, the exit code, or a question for the container's input or files. */
export type LabRemoteCommandWord =
  | { readonly out: string }
  | { readonly err: string }
  | { readonly exit: number }
  | { readonly ask: number; readonly of: string; readonly words?: readonly string[] };

/** A line to that shell: the answer to a question, or a signal. */
export type LabRemoteCommandAnswer =
  | { readonly to: number; readonly value?: unknown; readonly refusal?: string }
  | { readonly signal: number };

export type DnsRcode = 'NOERROR' | 'FORMERR' | 'SERVFAIL' | 'NXDOMAIN' | 'NOTIMP' | 'REFUSED';

export interface DnsRecord {
  /** With its final dot, in the case it was asked (DISC-11). */
  readonly name: string;
  readonly type: string;
  readonly ttl: number;
  /** Presentation form: an address, or a name with its final dot. */
  readonly data: string;
}

/** What the client gets from the embedded DNS; `silent` means that no reply comes at all (DISC-20). */
export interface DnsReply {
  readonly id: number;
  readonly silent: boolean;
  readonly rcode: DnsRcode;
  readonly flags: {
    readonly qr: boolean;
    readonly aa: boolean;
    readonly tc: boolean;
    readonly rd: boolean;
    readonly ra: boolean;
  };
  readonly question: { readonly name: string; readonly type: string };
  readonly answers: readonly DnsRecord[];
  readonly authority: readonly DnsRecord[];
  /** Size of the message on the wire in bytes; local answers are not compressed. */
  readonly size: number;
  readonly server: string;
  /** The OPT record of a reply that an upstream made to a question with EDNS; local answers have none (DISC-18). */
  readonly edns?: { readonly udpSize: number };
}

/** One hop of a lookup (TALK-8), in order; text is made by the faces. */
export type DnsHop =
  | {
      readonly hop: 'ask';
      readonly container: string;
      readonly node: string;
      readonly name: string;
      readonly type: string;
    }
  | {
      readonly hop: 'resolv.conf';
      readonly nameservers: readonly string[];
      readonly search: readonly string[];
      readonly options: readonly string[];
    }
  | { readonly hop: 'socket'; readonly address: string; readonly sandbox: string }
  | { readonly hop: 'redirect'; readonly from: string; readonly to: string; readonly how: 'iptables' }
  | {
      readonly hop: 'resolver';
      readonly node: string;
      readonly networks: readonly string[];
      /** Why each of the networks has its place in this order (DISC-38). */
      readonly places?: readonly string[];
      /** The servers to which a name that no network knows would be forwarded, in order; none: to nobody (DISC-25). */
      readonly forwarders?: readonly string[];
    }
  | { readonly hop: 'candidate'; readonly host: string; readonly network?: string }
  | {
      readonly hop: 'network';
      readonly network: string;
      readonly name: string;
      readonly hit: boolean;
      readonly why?: string;
    }
  | {
      readonly hop: 'record';
      readonly network: string;
      readonly name: string;
      readonly kind: 'service VIP' | 'service tasks' | 'container' | 'alias' | 'link' | 'pointer';
      readonly records: readonly {
        readonly address: string;
        readonly owner: string;
        /** Node whose gossip brought the record; the own node's for local ones. */
        readonly learnedFrom: string;
        readonly since: Timestamp;
      }[];
    }
  | {
      readonly hop: 'order';
      readonly how: 'single' | 'shuffled';
      readonly addresses: readonly string[];
      readonly why?: string;
    }
  | {
      readonly hop: 'forward';
      readonly servers: readonly string[];
      readonly outcome: DnsRcode | 'silence' | 'skipped';
      readonly why?: string;
      /** Each server that was tried or passed over, in order. */
      readonly attempts?: readonly DnsForwardAttempt[];
      /** Virtual time until the answer, or until the resolver gave up. */
      readonly tookMilliseconds?: number;
    }
  /** The container's hosts file, which programs read before they ask anybody; told in eras before swarm mode (TALK-3). */
  | {
      readonly hop: 'hosts-file';
      readonly name: string;
      readonly hit: boolean;
      /** Text and number, from 1, of the line that answered. */
      readonly line?: string;
      readonly lineNumber?: number;
      /** Since when the engine has the line there, and the node that it is about; absent for a line of the container itself. */
      readonly since?: Timestamp;
      readonly learnedFrom?: string;
      /** The container and the network that the line has been written for. */
      readonly container?: string;
      readonly network?: string;
      /** The container is no more: its engine ended before it could take the line out. */
      readonly stale: boolean;
      /** When that was. */
      readonly ended?: Timestamp;
      /** How the engine finds names: `1.9` or `1.10`. */
      readonly era: string;
      readonly why: string;
    }
  /** The external store that multi-host networks need before swarm mode (TALK-4). */
  | {
      readonly hop: 'key-value store';
      /** `consul://ADDRESS:PORT`. */
      readonly store: string;
      readonly network: string;
      readonly name: string;
      readonly running: boolean;
      /** Since when it runs, or does not. */
      readonly since: Timestamp;
      /** The node that asks can read and write it. */
      readonly reachable: boolean;
      /** The name is written down in it. */
      readonly stored: boolean;
      /** The node that has the name and could not write it down, since when. */
      readonly waiting?: { readonly node: string; readonly since: Timestamp };
      readonly why: string;
    }
  | { readonly hop: 'answer'; readonly rcode: DnsRcode | 'silence'; readonly addresses: readonly string[] };

/** One server that a resolver forwarded a question to, or did not. */
export interface DnsForwardAttempt {
  readonly server: string;
  /** Whose network the question left from (DISC-30). */
  readonly from: 'host' | 'container';
  readonly outcome: DnsRcode | 'silent' | 'unreachable' | 'skipped';
  readonly why?: string;
  readonly tookMilliseconds: number;
}

/** `POST /lab/dns` {from, name, type}. */
export interface LabDnsRequest {
  /** Container: ID, ID prefix or name; or a task ID. */
  readonly from: string;
  readonly name: string;
  readonly type?: string;
}

export interface LabDnsResponse {
  readonly reply: DnsReply;
  readonly trace: readonly DnsHop[];
  /** Causes of a wrong or missing answer, and of failing requests to the name. */
  readonly troubles?: readonly Trouble[];
}

/**
 * `GET /lab/dns?from=&name=&type=`: what a container would be answered, asked so that no mark is left: no chance is
 * drawn, and nothing is written down.
 */
export interface LabDnsLookup {
  readonly rcode: DnsRcode | 'silence';
  /** In no particular order. */
  readonly answers: readonly DnsRecord[];
  readonly now: Timestamp;
  /**
   * Until when the answer stays as it is, if nothing is done and nothing breaks; now or past while news is under way;
   * absent: for good.
   */
  readonly steadyUntil?: Timestamp;
  /** As in `LabDnsResponse`, with `explain=true`. */
  readonly troubles?: readonly Trouble[];
}

/** Body of `POST /lab/resolvers`: a container's resolver is opened on a loopback port, for UDP and TCP. */
export interface LabOpenResolver {
  /** Container: ID, ID prefix or name; a task ID; `service.slot`; or a service, for its first running task. */
  readonly container: string;
  /** Only this one of the container's networks is looked in. */
  readonly network?: string;
  /** `127.0.0.1:PORT` or `127.0.0.1:0` (any port); the latter when absent. */
  readonly address?: string;
}

/** An open resolver (`GET /lab/resolvers`); `DELETE /lab/resolvers/{id}` closes it. */
export interface LabResolver {
  readonly id: string;
  /** As it was asked for. */
  readonly container: string;
  readonly network?: string;
  /** `127.0.0.1:PORT`, UDP and TCP. */
  readonly address: string;
  /** Who answers now; absent while there is no such container that runs. */
  readonly answering?: { readonly id: string; readonly name: string; readonly node: string };
}

/** `GET|PUT /lab/upstream`: the DNS servers outside of the cluster. */
export interface LabUpstream {
  /** They answer; nobody listens there (clients are told at once); or what they are asked is lost. */
  readonly mode: 'on' | 'off' | 'silent';
  readonly latencyMilliseconds: number;
  /** Addresses at which they answer. */
  readonly servers: readonly string[];
  /** Whether they answer with the AA flag (DISC-27). */
  readonly authoritative: boolean;
  /** All names that exist; other names get NXDOMAIN. */
  readonly records: readonly LabUpstreamRecord[];
  /** Names that are answered otherwise. */
  readonly failures: Readonly<Record<string, 'SERVFAIL' | 'REFUSED' | 'silence'>>;
}

export interface LabUpstreamRecord {
  readonly name: string;
  readonly type: string;
  /** Seconds; 300 when absent. */
  readonly ttl?: number;
  /** As in a zone file: `203.0.113.10`, `10 mail.example.test.`, `"text"`. */
  readonly data: string;
}

export type FilterName =
  | 'Ready'
  | 'Resource'
  | 'Plugin'
  | 'Constraint'
  | 'Platform'
  | 'HostPort'
  | 'MaxReplicas'
  | 'Volumes';

/** One node against one filter: `value` is what was looked at, in words of the field ("availability drain", "1.5 of 2 CPUs free"). */
export interface FilterVerdict {
  readonly filter: FilterName;
  readonly enabled: boolean;
  readonly passed: boolean;
  readonly value?: string;
}

/** Where a node stood when the group was ranked (SCHED-40). */
export interface NodeRank {
  readonly recentFailures: number;
  readonly serviceTasks: number;
  readonly totalTasks: number;
}

/** `GET /lab/tasks/{id}/explain`: every node times every filter, and why the chosen one was chosen. */
export interface TaskExplanation {
  readonly taskID: string;
  readonly serviceID: string;
  readonly at: Timestamp;
  readonly outcome: 'assigned' | 'confirmed' | 'pending' | 'not scheduled';
  /** The engine's own text (`no suitable node (...)`), or what else holds the task. */
  readonly message: string;
  readonly nodes: readonly {
    readonly nodeID: string;
    readonly hostname: string;
    readonly verdicts: readonly FilterVerdict[];
    readonly eligible: boolean;
    readonly rank?: NodeRank;
    /** Branch of the spread preferences, outermost first. */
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
  /** What would change a pending task's fate. */
  readonly remedies: readonly string[];
}

/**
 * What goes over the cables between machines: the managers' orders and the nodes' heartbeats (port 2377), the gossip
 * (7946), packets between containers (VXLAN, 4789), and those of encrypted networks alone (ESP).
 */
export type LabPlane = 'control' | 'gossip' | 'data' | 'esp';

/** A machine runs, but doesn't reach the others: by its cable, or on one plane only. */
export interface LabCut {
  readonly kind: 'cut';
  readonly node: string;
  readonly plane?: LabPlane;
  /** It misses only these machines. The gossip finds a way around them. */
  readonly from?: readonly string[];
  /** The program on the machine that made the cut. Such a cut ends when the machine loses its power, unless it `lasts`. */
  readonly by?: string;
  readonly lasts?: boolean;
  /** It closes only this port of UDP, and doesn't harm a swarm with another `DataPathPort`. */
  readonly port?: number;
}

/** Whether a cut is between two machines. */
export const isBetween = ({ node, from }: Pick<LabCut, 'node' | 'from'>, a: string, b: string): boolean =>
  a !== b && (node === a || node === b) && (from?.includes(node === a ? b : a) ?? true);

/** A machine keeps the rules of `iptables` there, until it loses its power. */
export const filterFile = '/run/iptables/filter';

/** Body of `POST /lab/faults`: what is broken. Nodes are named by host name or node ID. */
export type LabFaultRequest =
  /**
   * The machine has no power. With `engine`, only its engine has ended, in good order or not: its containers are stopped
   * in good order, by then or when it comes back.
   */
  | { readonly kind: 'node down'; readonly node: string; readonly engine?: 'stopped' | 'killed' }
  | LabCut
  | LabPacketLimit
  /** The node's card computes wrong checksums for VXLAN, until `ethtool` takes that work from it. */
  | { readonly kind: 'checksum offload'; readonly node: string }
  /** The node's kernel lacks IPVS, until `modprobe` loads it. The node refuses virtual IPs and ports of the routing mesh. */
  | { readonly kind: 'no ipvs'; readonly node: string }
  /** A task's container ends, and a node keeps its records until its engine starts again. Without `node`, all nodes do. */
  | { readonly kind: 'stale record'; readonly container: string; readonly node?: string }
  /** The groups do not reach one another; nodes in no group stay with the first. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly string[])[]; readonly plane?: LabPlane }
  /** A share of the packets gets lost: on every way, or on those to and from one node. 1 to 99 percent. */
  | {
      readonly kind: 'packet loss';
      readonly percent: number;
      readonly node?: string;
      readonly plane?: 'gossip' | 'data';
    }
  /** The machine takes `factor` times as long to pull, make and start containers. 1 to 1000. */
  | { readonly kind: 'slow node'; readonly node: string; readonly factor: number }
  /** The registry answers `factor` times as slowly. 1 to 1000. */
  | { readonly kind: 'slow pulls'; readonly factor: number }
  /** Pulls of an image fail with a message: by default that it is not there. */
  | { readonly kind: 'failing pull'; readonly image: string; readonly message?: string }
  /** A container's first process ends, once; 1 when no exit code is given. It is over at once and not listed. */
  | { readonly kind: 'crash'; readonly container: string; readonly exitCode?: number }
  /** A container's health check fails. */
  | { readonly kind: 'unhealthy'; readonly container: string }
  /** No upstream DNS server answers. */
  | { readonly kind: 'upstream dns down' }
  /** No registry answers. */
  | { readonly kind: 'registry down' }
  /** The external key-value store of an era before swarm mode is stopped (TALK-4). */
  | { readonly kind: 'key-value store down' };

/** A fault that is there now; `DELETE /lab/faults/{id}` heals it. */
export type LabFault = LabFaultRequest & { readonly id: string; readonly since: Timestamp };

/** A container of any node, for choosing who asks (`GET /lab/containers`). */
export interface LabContainer {
  readonly id: string;
  readonly name: string;
  /** Host name of its node. */
  readonly node: string;
  readonly image: string;
  readonly state: string;
  readonly networks: readonly string[];
  /** When it began a program besides its image's own whose doings aren't simulated; absent where it publishes a port. */
  readonly unknownSince?: Timestamp;
  /** It runs, and its server doesn't listen yet. */
  readonly isStarting?: true;
  /** It runs, and seems to end by itself. */
  readonly isPassing?: true;
}

/** A machine of the simulation, in a swarm or not (`GET /lab/nodes`). */
export interface LabNode {
  /** The name that the machine was made with. Requests name it so. */
  readonly Hostname: string;
  /** The machine's new name, after a user renamed it. */
  readonly renamed?: string;
  readonly Address: string;
  /** A further address of its own, which it told its swarm. */
  readonly advertised?: string;
  /** The addresses that `netplan apply` gave it, as `10.0.0.2/24`. */
  readonly moreAddresses?: readonly string[];
  /** The text of `notesFile` on its disk. */
  readonly notes?: string;
  /** The text of `bootMark` on its disk, which changes with each start. */
  readonly booted?: string;
  /** The text of `vagrantNameFile` on its disk. */
  readonly vagrantName?: string;
  /** Its ID in the swarm, absent outside. */
  readonly ID?: string;
  readonly isManager?: boolean;
  /** The `DataPathPort` of its swarm, where that isn't the usual one. */
  readonly dataPathPort?: number;
  /** The simulation began with this machine, and with the swarm that it is in. */
  readonly isInitial?: boolean;
  /** See `LabAddNode`. */
  readonly hasNat?: boolean;
  readonly power: 'on' | 'off';
  /** Tells how its engine ended, if the machine runs without it. `power` is `off` then. */
  readonly engine?: 'stopped' | 'killed';
  /** Where programs of this machine reach its engine, as in DOCKER_HOST, if anything listens there. */
  readonly host?: string;
}

/** `GET /lab/images?name=...`: what the simulation knows of images, in the order of the names. */
export interface LabImage {
  readonly name: string;
  /** No one described it: it is assumed to work. */
  readonly assumed: boolean;
  /** It is a server, and its description has no lines of its log. */
  readonly lacksLog?: true;
}

/** `GET /lab/docker`: files of Docker's settings by their paths in the folder; true for a folder, null for one that was removed. */
export type LabDockerFolder = Readonly<Record<string, string | true | LabLink | null>>;

/** `GET /lab/nodes/{id}/raft`: the text that a backup of a running manager finds in its log of raft. Other machines have none. */
export interface LabRaftLog {
  readonly log: string;
}

/** `GET /lab/nodes/{id}/processes`: a process of a container, as its machine sees it. `POST …/{pid}` {signal} gives it a signal. */
export interface LabProcess {
  readonly pid: number;
  readonly parent: number;
  readonly user: string;
  readonly argv: readonly string[];
  /** Microseconds since the epoch. */
  readonly started: number;
  /** The processors that a busy process wants, and those that it gets. */
  readonly load?: { readonly wanted: number; readonly got: number };
}

/** A network card as Linux names it: a machine has whichever its script was written for. */
export const cardName = /^(?:lo|eth\d+|en[opsx]\w+|wl\w+|(?:bond|br|tailscale|tun|wg)\d+)$/;

/** Each machine of VirtualBox has this address for its way out. */
export const natAddress = '10.0.2.15';

/** Body of `POST /lab/nodes`. */
export interface LabAddNode {
  readonly name?: string;
  readonly role?: 'worker' | 'manager';
  /** False: it stays outside of the swarm, until somebody types `docker swarm join` there. */
  readonly join?: boolean;
  /** Drawn when absent, like the address. */
  readonly nodeID?: string;
  readonly address?: string;
  /** It is a machine of VirtualBox: `eth0` leads out with `natAddress`, and `eth1` has its own address. */
  readonly hasNat?: boolean;
  /** `amd64` when absent. */
  readonly architecture?: Architecture;
  readonly cpus?: number;
  readonly memoryBytes?: number;
  readonly labels?: Labels;
  readonly genericResources?: readonly GenericResource[];
  /** Volume and log drivers that the engine has besides its own. */
  readonly plugins?: readonly EnginePlugin[];
}
