import type { DnsHop } from './lab';
import type { KeptConnection } from './lab-link';
import type { Trouble } from './lab-trouble';

/** The data that a client gives a server when it starts TLS. */
export interface TlsOffer {
  /** The host of its URL; empty for an address. */
  readonly name: string;
  readonly hasHttp2?: boolean;
}

/** A server takes HTTP/2, or ends the handshake with one of these alerts. */
export type TlsAnswer = 'h2' | 'internal error' | 'unrecognized name';

export const databaseProtocols = ['mongo', 'redis', 'sql'] as const;
export type DatabaseProtocol = (typeof databaseProtocols)[number];

/** `POST /lab/http`: an HTTP request inside or into the cluster. */
export interface LabHttpRequest {
  /** A container (ID, ID prefix or name), a task ID, or a node's name; absent: from outside of the cluster. */
  readonly from?: string;
  /** `http://HOST[:PORT][/PATH]`. From outside, HOST is a node's name or address. */
  readonly url: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Text that isn't HTTP. A listening program may read it. */
  readonly raw?: string;
  /** The body is a query for a simulated database, and the headers are its login. */
  readonly protocol?: DatabaseProtocol;
  /** The client only checks the port, so servers don't log the request. */
  readonly isProbe?: boolean;
  /** The request uses the connection of the one before it, so a balancer leads it to the same task. */
  readonly isSequel?: boolean;
  readonly kept?: KeptConnection;
  /** The client connects by IPv6. A URL with `[::1]` says the same. */
  readonly isOverIPv6?: boolean;
  /** The client speaks no TLS, so nginx refuses it on a port with `ssl`. */
  readonly isPlain?: boolean;
  readonly tls?: TlsOffer;
  /** The sender's address, which a server behind a port of the mode `host` sees. */
  readonly client?: string;
}

/** A request fails because the address is `absent` from the client's own network, or `unrouted`: the client has no route to it. */
export type Unreached = 'absent' | 'unrouted';

/** An open connection fails: it is `stalled` and carries no answer, or the other side has `reset` it. */
export type Broken = 'stalled' | 'reset';

/** The container whose application waits before it answers. The client gets no answer when that container ends earlier. */
export interface LabHolder {
  /** Host name of its machine. */
  readonly node: string;
  /** Its ID. */
  readonly container: string;
  /** The number of its first process, which each start changes. */
  readonly pid: number;
  /** A proxy has passed the request on. */
  readonly isPassed: boolean;
}

export interface LabHttpResponse {
  /** `unresolved`: the host name has no address. */
  readonly outcome: 'answer' | 'refused' | 'unreachable' | 'unresolved';
  /** Only an answer has a status, headers and a body. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** Names of headers as the server spells them; the last one counts. */
  readonly spellings?: readonly string[];
  readonly body?: string;
  /** The address that was asked. */
  readonly address?: string;
  /** How the host name was resolved, when a container asked. */
  readonly dns?: readonly DnsHop[];
  /** The way there and back, as far as packets came. */
  readonly hops: readonly string[];
  /** Causes of troubles on that way, also behind proxies. */
  readonly troubles?: readonly Trouble[];
  /** The answer of a program that doesn't speak HTTP. */
  readonly raw?: string;
  /** Microseconds that the server's program would have waited before it answered. */
  readonly took?: number;
  readonly held?: LabHolder;
  /** The request is for this node's engine, and the client has to send it there. */
  readonly engine?: string;
  /** The port speaks TLS. */
  readonly secure?: boolean;
  readonly tls?: TlsAnswer;
  /** Absent where packets only get lost. */
  readonly cause?: Unreached;
  readonly broken?: Broken;
  /** The address of the task that a virtual server chose. */
  readonly backend?: string;
  /** A container refused at a port that it publishes on its node, outside the routing mesh. */
  readonly isProxied?: boolean;
  /** The balancer of a node refused, so no container was asked. */
  readonly isOfBalancer?: boolean;
}
