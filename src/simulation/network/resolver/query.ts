import type { DnsRcode, DnsRecord, Profile, Timestamp } from '../../../api';
import type { Micros } from '../../runtime';
import type { ServiceRecords } from '../records/service-records';
import type { PendingQueries } from './pending-queries';
import type { ResolvConf } from './resolv-conf';
import type { Trace } from './trace';
import type { Upstream } from './upstream';

/** One network of a sandbox, as its resolver sees it. Arrays of these are in DNS lookup order (DISC-38). */
export interface ResolverNetwork {
  readonly name: string;
  readonly ipv6: boolean;
  /** Maps each link alias to the real name (DISC-36). */
  readonly links: Readonly<Record<string, string>>;
  /** An explanation of the network's position in the lookup order (DISC-38). */
  readonly place: string;
  /** The node's current records. Undefined on ingress, which resolves no names (DISC-39). */
  readonly records: ServiceRecords | undefined;
}

export interface ResolverContext {
  readonly profile: Profile;
  readonly container: string;
  readonly node: string;
  readonly sandboxID: string;
  /**
   * True if the container has the embedded resolver. On the default bridge, host and none, queries go directly to the
   * node's servers (DISC-1).
   */
  readonly embedded: boolean;
  /** The ports on which the embedded resolver really listens, as in `127.0.0.11:48120`. */
  readonly socket: { readonly udp: number; readonly tcp: number };
  readonly networks: readonly ResolverNetwork[];
  readonly conf: ResolvConf;
  /** True if the container is on no network or only on internal networks (DISC-29). */
  readonly internalOnly: boolean;
  readonly upstream: Upstream;
  readonly now: () => Micros;
  /** The forwarded queries that wait for their answers (DISC-26). */
  readonly outstanding: PendingQueries;
  readonly nodeName: (node: number) => string;
  readonly timestamp: (time: Micros) => Timestamp;
  /** `shuffle` and `freshId` draw from a random stream reserved for DNS. */
  readonly shuffle: <T>(items: readonly T[]) => T[];
  readonly freshId: () => number;
}

/** A DNS query, as it passes through the chain of handlers. */
export interface Query {
  /** The queried name, with its final dot. */
  readonly question: string;
  /** The queried name, without its final dot (DISC-35). */
  readonly name: string;
  readonly type: string;
  readonly edns: boolean;
  readonly transport: 'udp' | 'tcp';
  readonly context: ResolverContext;
  /** The query's trace, or undefined if the caller needs none. */
  readonly trace: Trace | undefined;
}

export interface Outcome {
  readonly rcode: DnsRcode | 'silence';
  readonly answers: readonly DnsRecord[];
  readonly authority: readonly DnsRecord[];
  /** True if an upstream server answered. */
  readonly forwarded: boolean;
  /** The upstream server's AA flag. */
  readonly authoritative?: boolean;
  /** The virtual time that the client waits for the answer. */
  readonly took: Micros;
}

/** One step of the resolver chain. It returns an outcome, or undefined to pass the query on. */
export type QueryHandler = (query: Query) => Outcome | undefined;

/** The TTL of local answers, in seconds (DISC-11). */
export const localTtl = 600;

export function localOutcome(answers: readonly DnsRecord[]): Outcome {
  return { rcode: 'NOERROR', answers, authority: [], forwarded: false, took: 0 };
}

/** Builds the outcome of a query that the resolver itself fails or leaves unanswered. */
export function failedOutcome(rcode: DnsRcode | 'silence', took: Micros = 0): Outcome {
  return { rcode, answers: [], authority: [], forwarded: false, took };
}

/** Explains why the container can't reach external servers. */
export function noRouteReason({ networks }: ResolverContext): string {
  return networks.length === 0 ? 'the container is on no network' : 'the container has internal networks only';
}
