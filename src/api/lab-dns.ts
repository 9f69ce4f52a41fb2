/** Types of the `/lab` routes about the DNS: lookups, their traces, open resolvers and the upstream servers. */

import type { Timestamp } from './common';
import type { Trouble } from './lab-trouble';

export type DnsRcode = 'NOERROR' | 'FORMERR' | 'SERVFAIL' | 'NXDOMAIN' | 'NOTIMP' | 'REFUSED';

export interface DnsRecord {
  /** The DNS record's name with its trailing dot, in the query's letter case (DISC-11). */
  readonly name: string;
  readonly type: string;
  readonly ttl: number;
  /** The DNS record's data as text: an address, or a name with its trailing dot. */
  readonly data: string;
}

/** The embedded DNS server's reply. `silent` means that no reply arrives (DISC-20). */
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
  /** The OPT record of an upstream server's reply to an EDNS query. Local answers have none (DISC-18). */
  readonly edns?: { readonly udpSize: number };
}

/** One step of a DNS lookup's trace (TALK-8). Views turn it into text. */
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
      /** For each network, the reason for its position in the search order (DISC-38). */
      readonly places?: readonly string[];
      /** The upstream servers to which an unknown name would be forwarded, in order; may be empty (DISC-25). */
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
        /** The node whose gossip delivered the record, or the resolver's own node for a local record. */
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
      /** The upstream servers that were tried or skipped, in order. */
      readonly attempts?: readonly DnsForwardAttempt[];
      /** Virtual time until the answer, or until the resolver gave up. */
      readonly tookMilliseconds?: number;
    }
  /**
   * A lookup in the container's hosts file, which programs read before querying DNS. In swarm mode it is reported
   * only if the file has the name (TALK-3).
   */
  | {
      readonly hop: 'hosts-file';
      readonly name: string;
      readonly hit: boolean;
      /** The text and 1-based number of the matching line in the hosts file. */
      readonly line?: string;
      readonly lineNumber?: number;
      /**
       * The time at which the engine wrote the hosts file's line; `learnedFrom` is the node that the line refers to.
       * Both are absent for the container's own line.
       */
      readonly since?: Timestamp;
      readonly learnedFrom?: string;
      /** The container and network for which the hosts file's line was written. */
      readonly container?: string;
      readonly network?: string;
      /**
       * True if the hosts file's line is stale: its container is gone, but the engine ended before it could remove the
       * line.
       */
      readonly stale: boolean;
      /** The time at which the stale line's container ended. */
      readonly ended?: Timestamp;
      /** The emulated Docker version, which determines how the engine resolves names, such as `1.9`. */
      readonly era: string;
      readonly why: string;
    }
  /** The external key-value store that multi-host networks needed before swarm mode (TALK-4). */
  | {
      readonly hop: 'key-value store';
      /** The key-value store's URL, as `consul://ADDRESS:PORT`. */
      readonly store: string;
      readonly network: string;
      readonly name: string;
      readonly running: boolean;
      /** The time at which the key-value store last started or stopped. */
      readonly since: Timestamp;
      readonly reachable: boolean;
      readonly stored: boolean;
      /**
       * The node that owns the queried name but couldn't write it to the key-value store, and the time when it began to
       * wait.
       */
      readonly waiting?: { readonly node: string; readonly since: Timestamp };
      readonly why: string;
    }
  | { readonly hop: 'answer'; readonly rcode: DnsRcode | 'silence'; readonly addresses: readonly string[] };

/** One upstream server that a resolver tried or skipped when forwarding a query. */
export interface DnsForwardAttempt {
  readonly server: string;
  /** The network namespace from which the query was sent (DISC-30). */
  readonly from: 'host' | 'container';
  readonly outcome: DnsRcode | 'silent' | 'unreachable' | 'skipped';
  readonly why?: string;
  readonly tookMilliseconds: number;
}

/** Body of `POST /lab/dns`. */
export interface LabDnsRequest {
  /** The querying container's ID, ID prefix or name, or a task ID. */
  readonly from: string;
  readonly name: string;
  readonly type?: string;
  /** The default is `udp`, whose reply is cut off at 512 bytes. */
  readonly transport?: 'udp' | 'tcp';
  /** True to resolve the name as the container's C library does: in /etc/hosts first, then with its search domains. */
  readonly asProgram?: boolean;
}

/** The `server` of an answer that comes from the container's hosts file. */
export const hostsFilePath = '/etc/hosts';

export interface LabDnsResponse {
  readonly reply: DnsReply;
  /** With `asProgram`: the reply that `dig` gets, if the hosts file or a search domain gave the program another. */
  readonly digReply?: DnsReply;
  /** If the client has asked again over TCP: the number of records in the truncated reply. */
  readonly recordsOverUdp?: number;
  readonly trace: readonly DnsHop[];
  /** Causes of a wrong or missing answer, and of failing requests to the name. */
  readonly troubles?: readonly Trouble[];
}

/**
 * Response of `GET /lab/dns?from=&name=&type=`: the answer that a container would get. The lookup has no side effects:
 * it draws no random numbers and records nothing.
 */
export interface LabDnsLookup {
  readonly rcode: DnsRcode | 'silence';
  /** The answer's records, in no particular order. */
  readonly answers: readonly DnsRecord[];
  /** Set if the hosts file answered. */
  readonly server?: typeof hostsFilePath;
  readonly now: Timestamp;
  /**
   * The time until which the DNS answer stays the same, unless a request or fault changes it. While gossip is still
   * spreading, this is now or earlier. Absent if the answer won't change.
   */
  readonly steadyUntil?: Timestamp;
  /** The causes of a wrong or missing answer, if the request has `explain=true`. */
  readonly troubles?: readonly Trouble[];
}

/** Body of `POST /lab/resolvers`, which opens a container's resolver on a loopback port, for UDP and TCP. */
export interface LabOpenResolver {
  /**
   * The container whose resolver is opened: its ID, ID prefix or name, a task ID, `service.slot`, or a service (meaning
   * its first running task).
   */
  readonly container: string;
  /** Restricts lookups to this network of the container. */
  readonly network?: string;
  /** The listening address, `127.0.0.1:PORT`. The default is `127.0.0.1:0` (any port). */
  readonly address?: string;
}

/** An open resolver (`GET /lab/resolvers`); `DELETE /lab/resolvers/{id}` closes it. */
export interface LabResolver {
  readonly id: string;
  /** The container, as named in the request that opened the resolver. */
  readonly container: string;
  readonly network?: string;
  /** The listening address `127.0.0.1:PORT`, for UDP and TCP. */
  readonly address: string;
  /** The container that currently answers. Absent while no matching container runs. */
  readonly answering?: { readonly id: string; readonly name: string; readonly node: string };
}

/** `GET|PUT /lab/upstream`: the DNS servers outside of the cluster. */
export interface LabUpstream {
  /**
   * The upstream DNS servers' state. `on`: they answer. `off`: queries are refused at once. `silent`: queries are lost.
   */
  readonly mode: 'on' | 'off' | 'silent';
  readonly latencyMilliseconds: number;
  readonly servers: readonly string[];
  /** True if the upstream servers set the AA flag (DISC-27). */
  readonly authoritative: boolean;
  /** All records of the upstream servers. Other names get NXDOMAIN. */
  readonly records: readonly LabUpstreamRecord[];
  /** Names whose queries fail, each with its kind of failure. */
  readonly failures: Readonly<Record<string, 'SERVFAIL' | 'REFUSED' | 'silence'>>;
}

export interface LabUpstreamRecord {
  readonly name: string;
  readonly type: string;
  /** The record's time to live in seconds; the default is 300. */
  readonly ttl?: number;
  /** The DNS record's data in zone file syntax: `203.0.113.10`, `10 mail.example.test.`, `"text"`. */
  readonly data: string;
}
