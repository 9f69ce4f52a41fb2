import type { DnsHop } from './lab-dns';
import type { KeptConnection } from './lab-link';
import type { Trouble } from './lab-trouble';

/** The data that a client sends in its TLS handshake. */
export interface TlsOffer {
  /** The host name from the client's URL, or empty if the URL has an IP address. */
  readonly name: string;
  readonly hasHttp2?: boolean;
}

/** A server's handshake result: it accepts HTTP/2, or aborts with a TLS alert. */
export type TlsAnswer = 'h2' | 'internal error' | 'unrecognized name';

export const databaseProtocols = ['mongo', 'redis', 'sql'] as const;
export type DatabaseProtocol = (typeof databaseProtocols)[number];

/** Body of `POST /lab/http`: an HTTP request inside or into the cluster. */
export interface LabHttpRequest {
  /**
   * The sender: a container (ID, ID prefix or name), a task ID, or a node's name. If absent, the request comes from
   * outside the cluster.
   */
  readonly from?: string;
  /** The target, as `http://HOST[:PORT][/PATH]`. From outside the cluster, HOST is a node's name or address. */
  readonly url: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** A payload that isn't HTTP, for a listening program to read. */
  readonly raw?: string;
  /** If set, the body is a query for a simulated database, and the headers hold the login. */
  readonly protocol?: DatabaseProtocol;
  /** True if the client only checks the port, so servers don't log the request. */
  readonly isProbe?: boolean;
  /** True if the request reuses the previous request's connection, so a load balancer sends it to the same task. */
  readonly isSequel?: boolean;
  readonly kept?: KeptConnection;
  /** True if the client connects over IPv6. A URL with `[::1]` has the same effect. */
  readonly isOverIPv6?: boolean;
  /** True if the client doesn't use TLS, so nginx refuses it on a port with `ssl`. */
  readonly isPlain?: boolean;
  readonly tls?: TlsOffer;
  /** The sender's address, as seen by a server behind a port published in `host` mode. */
  readonly client?: string;
}

/**
 * The reason a request can't reach an address: it is `absent` from the client's own network, or `unrouted` if the
 * client has no route.
 */
export type UnreachableCause = 'absent' | 'unrouted';

/** The failure of an open connection: it is `stalled` and carries no response, or the peer has `reset` it. */
export type ConnectionFailure = 'stalled' | 'reset';

/** The container whose application delays its response. The client gets no response if that container ends first. */
export interface LabDelayingContainer {
  /** The host name of the container's machine. */
  readonly node: string;
  readonly container: string;
  /** The PID of the container's main process, which changes with each start. */
  readonly pid: number;
  /** True if a proxy forwarded the request. */
  readonly isPassed: boolean;
}

/** Names the objects at which a hop takes place. */
export interface HopPlace {
  readonly node?: string;
  /** A published port, such as `80/tcp`. */
  readonly port?: string;
  readonly network?: string;
  readonly container?: string;
  /** The address of a container, or a virtual IP. */
  readonly address?: string;
}

/** A step of a request. It is only a text if it stays at the place of the step before. */
export type HttpHop = string | (HopPlace & { readonly text: string });

export interface LabHttpResponse {
  /** The request's outcome. `unresolved` means that the host name has no address. */
  readonly outcome: 'answer' | 'refused' | 'unreachable' | 'unresolved';
  /** Status, headers and body are present only if the outcome is `answer`. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** Header names as the server spells them. The last spelling of a name wins. */
  readonly spellings?: readonly string[];
  readonly body?: string;
  /** The IP address to which the request was sent. */
  readonly address?: string;
  /** The trace of the host name's DNS lookup, if a container sent the request. */
  readonly dns?: readonly DnsHop[];
  /** The network hops of the request and its response, up to the point where packets were lost. */
  readonly hops: readonly string[];
  /** The place of each hop. */
  readonly places?: readonly HopPlace[];
  /** The causes of problems on the request's path, including those behind proxies. */
  readonly troubles?: readonly Trouble[];
  /** The response of a program that doesn't speak HTTP. */
  readonly raw?: string;
  /** Microseconds that the server's program would have waited before responding. */
  readonly took?: number;
  readonly held?: LabDelayingContainer;
  /**
   * Set if the request is addressed to a Docker engine: that engine's node. The client must forward the request there
   * itself.
   */
  readonly engine?: string;
  readonly secure?: boolean;
  readonly tls?: TlsAnswer;
  /** The reason the address was unreachable. Absent if packets are simply lost. */
  readonly cause?: UnreachableCause;
  readonly broken?: ConnectionFailure;
  /** The address of the task that the IPVS load balancer chose. */
  readonly backend?: string;
  /**
   * True if the connection was refused by a container behind a port that is published on its node, not in the routing
   * mesh.
   */
  readonly isProxied?: boolean;
  /** True if a node's load balancer refused the request, so it reached no container. */
  readonly isOfBalancer?: boolean;
}
