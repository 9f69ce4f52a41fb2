import type {
  ConnectionFailure,
  HttpHop,
  KeptConnection,
  LabDelayingContainer,
  SocketProxy,
  TlsAnswer,
  TlsOffer,
  UnreachableCause,
} from '../../../../api';
import { assumedText } from '../../../../api';
import type { DatabaseProtocol } from '../../../../api/lab-http';
import type { Micros } from '../../../runtime';
import type { Process } from '../../process';
import type { Run } from '../../run-command';

/** An HTTP request as a server in a container receives it. */
export interface HttpRequest {
  /** The HTTP method, in upper case. */
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  /** The headers, by lower-case name. `host` is the host that the client requested. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The client's address, as the server sees it. */
  readonly client?: string | undefined;
  /**
   * True for a health check's request. Servers don't log such requests directly, because checks whose result can't
   * change are skipped.
   */
  readonly isProbe?: boolean | undefined;
  /** True if the client only opens the connection, so the server doesn't need to compute a response. */
  readonly isHandshake?: boolean;
  /**
   * The container whose health check sends the request. That container's own web server passes its log lines for the
   * request to `log`.
   */
  readonly check?: { readonly container: string; log(stream: 'stdout' | 'stderr', line: string): void } | undefined;
  /**
   * True if the request reuses the connection that the client just opened, so a load balancer sends it to the same
   * task.
   */
  readonly isSequel?: boolean | undefined;
  /** True if the client is a session that doesn't reconnect after the connection's task has ended. */
  readonly isBound?: boolean | undefined;
  /** The idle time in seconds after which the client sends a keep-alive probe. */
  readonly keepAlive?: number | undefined;
  /** The open connection that carries the request. The server doesn't see this field. */
  readonly kept?: KeptConnection | undefined;
  /**
   * True if the client definitely doesn't use TLS. A proxy that opens its own connection doesn't forward this field.
   */
  readonly isPlain?: boolean | undefined;
  /** The client's TLS offer, if it uses TLS. A proxy that opens its own connection doesn't forward this field. */
  readonly tls?: TlsOffer | undefined;
  /** True if the client connects to `::1` and tries no other address. */
  readonly isOverIPv6?: boolean | undefined;
  /** True if the client only scans for open ports, so a closed port doesn't count as a failure. */
  readonly isSurvey?: boolean;
  /** True if the client is a proxy whose configuration names the port. */
  readonly isConfigured?: boolean;
  /** The client's timeout, in seconds. */
  readonly maxTime?: number;
  /** The client's TLS options and timeouts. Only a request to a real server needs them. */
  readonly terms?: ClientTerms;
  /** True if the client prints an engine's stream as it arrives, so the response has no body. */
  readonly isLive?: boolean;
  /** True if the request is sent over UDP. */
  readonly isUdp?: boolean;
  /** The raw text that the client sent, if it isn't HTTP. */
  readonly raw?: string;
  /**
   * The database protocol, if this is a `DatabaseQuery` rather than HTTP. Such a query takes the same route through
   * networks and TCP proxies.
   */
  readonly protocol?: DatabaseProtocol;
}

/**
 * A message to a database. `headers` holds the login and the connection's state, and `path` names an action other than
 * a statement.
 */
export type DatabaseQuery = Pick<HttpRequest, 'body' | 'client' | 'headers' | 'path' | 'protocol'>;

export const databaseQuery = (protocol: DatabaseProtocol, given: Partial<HttpRequest>): HttpRequest =>
  httpRequest(given.path ?? '/', { method: 'BAD', protocol, ...given });

/** A client's certificate options, and its timeouts in seconds. */
export interface ClientTerms {
  readonly isInsecure?: boolean;
  /** The file of CA certificates that the client trusts. */
  readonly authorities?: string | undefined;
  readonly connectTime?: number | undefined;
  readonly idleTime?: number | undefined;
}

/** The response of a program that listens on a port. */
export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /**
   * Header names as the server spells them; the last spelling wins. Other names get a capital letter in each word, as
   * in Go.
   */
  readonly spellings?: readonly string[] | undefined;
  readonly body: string;
  /** The raw text that the server sent, if it isn't HTTP. */
  readonly raw?: string;
  /** True if the client gave up before the end of the body. */
  readonly isCut?: boolean;
  /** The number of bytes that a live request's stream has printed. */
  readonly printed?: number;
}

/** An application that is processing a request while the client waits. */
export interface Holder extends LabDelayingContainer {
  /** Returns true if the application's container is still running. */
  runs(): Run<boolean>;
}

/**
 * The result of an HTTP request, as a client in a container sees it. `hops` lists the route of the packets, as far as
 * they got.
 */
export type HttpOutcome =
  | {
      readonly kind: 'answer';
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly spellings?: HttpAnswer['spellings'];
      readonly body: string;
      readonly hops: readonly HttpHop[];
      /** True if the server offers TLS on this port. */
      readonly secure?: boolean;
      readonly tls?: TlsAnswer | undefined;
      /** curl's error code and message, if the exchange with a real server failed. */
      readonly failure?: { readonly code: number; readonly text: string };
      /** The time that the server took to respond. Infinite if the client has already given up. */
      readonly took?: Micros;
      readonly held?: Holder | undefined;
      /** The address of the task that the load balancer's virtual server chose. */
      readonly backend?: string | undefined;
      readonly hasOthers?: boolean | undefined;
      /** True if a proxy failed because of an outdated list of tasks, which it will soon refresh. */
      readonly isOutdated?: boolean | undefined;
      /**
       * True if the simulation has no description of the server: it knows that the server responds, but not with what.
       */
      readonly assumed?: boolean;
      /** The part of its API that the imitated server lacks for this request. */
      readonly gap?: string;
      /** Set if the server is a proxy for an engine's socket. */
      readonly proxy?: SocketProxy;
      /** The raw text that the server sent, if it isn't HTTP. */
      readonly raw?: string;
      readonly isCut?: boolean;
      readonly printed?: number;
    }
  | {
      readonly kind: 'refused' | 'unreachable';
      readonly hops: readonly HttpHop[];
      readonly cause?: UnreachableCause | undefined;
      readonly broken?: ConnectionFailure | undefined;
      /**
       * True if the port is a container's published port. On loopback, docker-proxy accepts the connection before the
       * container refuses it.
       */
      readonly isProxied?: boolean | undefined;
      readonly isOfBalancer?: boolean | undefined;
      /** The delay until the client sees the failure, if it differs from the default. */
      readonly after?: Micros | undefined;
    };

/**
 * The pseudo-method of a request that represents a TLS handshake. The response body holds the server's certificates, if
 * they are known.
 */
export const tlsHello = 'HELLO';

/**
 * Separates a server's certificate chains. The server presents the first chain that matches the requested name, or else
 * the last.
 */
export const certificateChainSeparator = '\nor\n';

/** A certificate that a server has generated for itself. Without an `issuer`, it is self-signed. */
export interface OwnCertificate {
  readonly name: string;
  readonly subject?: string;
  /** The issuer's common name, or a full distinguished name such as `/O=Shop/CN=Root`. */
  readonly issuer?: string;
  /** True if the certificate stands in for one issued by a public certificate authority. */
  readonly isPublic?: boolean;
  readonly kind: 'EC' | 'RSA';
  /** The start of the validity period, in milliseconds since the epoch. */
  readonly from: number;
  readonly hours: number;
}

/** Returns the placeholder text that represents a certificate generated by a server. */
export const ownCertificate = (terms: OwnCertificate): string => `own ${JSON.stringify(terms)}`;

/** Builds an HTTP request. By default it is a GET without headers or body. */
export function httpRequest(path: string, given: Partial<Omit<HttpRequest, 'path'>> = {}): HttpRequest {
  return { method: 'GET', headers: {}, body: '', ...given, path };
}

/** Prints a response body, with a notice if it is only a placeholder for a page on the internet. */
export function showPage(process: Process, text: string): void {
  if (text.endsWith(`${assumedText}\n`)) process.stderr("# The simulation doesn't know the pages of this site\n");
  process.stdout(text);
}

/** The response of a Go HTTPS server to a client that doesn't use TLS. */
export const goPlainHttpError = 'Client sent an HTTP request to an HTTPS server.\n';

/** Extracts the certificates from a PEM file's text, which may also contain the key. */
export const certificatesIn = (text = ''): string =>
  (text.match(/-+BEGIN CERTIFICATE-+[^-]*-+END CERTIFICATE-+/g) ?? []).join('\n');
