import type {
  ConnectionFailure,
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

/** An HTTP request as a server inside a container gets it. */
export interface HttpRequest {
  /** Upper case. */
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** By lower-case name; `host` is what the client asked for. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Address of the client, as the server sees it. */
  readonly client?: string | undefined;
  /** A health check asks: servers leave it out of their logs, as checks that say nothing new aren't made one by one. */
  readonly isProbe?: boolean | undefined;
  /** True if the client only opens the connection, so that the server needn't work out an answer. */
  readonly isHandshake?: boolean;
  /** The container whose health check asks. Its own web server gives the lines about the request to `log`. */
  readonly check?: { readonly container: string; log(stream: 'stdout' | 'stderr', line: string): void } | undefined;
  /** It uses the connection that its client has just opened, so a balancer leads it to the same task. */
  readonly isSequel?: boolean | undefined;
  /** Its client is a session that doesn't connect again when the task of its connection has ended. */
  readonly isBound?: boolean | undefined;
  /** Its client probes a connection after so many seconds of silence. */
  readonly keepAlive?: number | undefined;
  /** The open connection that carries it. Its server doesn't get this. */
  readonly kept?: KeptConnection | undefined;
  /** Its client surely speaks no TLS. A proxy that opens its own connection doesn't pass this on. */
  readonly isPlain?: boolean | undefined;
  /** Its client starts TLS. Such a proxy doesn't pass this on either. */
  readonly tls?: TlsOffer | undefined;
  /** Its client connects to `::1`, and tries no other address. */
  readonly isOverIPv6?: boolean | undefined;
  /** It looks which ports are open: a closed one is no failure. */
  readonly isSurvey?: boolean;
  /** A proxy asks, whose settings name the port. */
  readonly isConfigured?: boolean;
  /** Seconds after which its client gives up. */
  readonly maxTime?: number;
  /** Only a request to a real server needs these. */
  readonly terms?: ClientTerms;
  /** Its client prints an engine's stream as it comes, so the answer has no body. */
  readonly isLive?: boolean;
  /** It comes by UDP. */
  readonly isUdp?: boolean;
  /** What a client wrote that isn't HTTP. */
  readonly raw?: string;
  /** It isn't HTTP but a `DatabaseQuery`, which takes the same way through networks and TCP proxies. */
  readonly protocol?: DatabaseProtocol;
}

/** A message to a database. `headers` has the login and the state of the connection; `path` names an action other than a statement. */
export type DatabaseQuery = Pick<HttpRequest, 'body' | 'client' | 'headers' | 'path' | 'protocol'>;

export const databaseQuery = (protocol: DatabaseProtocol, given: Partial<HttpRequest>): HttpRequest =>
  httpRequest(given.path ?? '/', { method: 'BAD', protocol, ...given });

/** A client's options for certificates, and its limits in seconds. */
export interface ClientTerms {
  readonly isInsecure?: boolean;
  /** The file of the authorities that it trusts. */
  readonly authorities?: string | undefined;
  readonly connectTime?: number | undefined;
  readonly idleTime?: number | undefined;
}

/** What a program answers that listens on a port. */
export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Names of headers as the server spells them; the last one counts. Other names have a capital letter in each word, as in Go. */
  readonly spellings?: readonly string[] | undefined;
  readonly body: string;
  /** What it wrote, where that isn't HTTP. */
  readonly raw?: string;
  /** Its client gave up before the end of the body. */
  readonly isCut?: boolean;
  /** The bytes of a live request's stream. */
  readonly printed?: number;
}

/** An application that works on a request while its client waits. */
export interface Holder extends LabDelayingContainer {
  /** Whether its container still runs. */
  runs(): Run<boolean>;
}

/** An HTTP answer as a client inside a container gets it. `hops` tell the way of the packets, as far as they came. */
export type HttpOutcome =
  | {
      readonly kind: 'answer';
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly spellings?: HttpAnswer['spellings'];
      readonly body: string;
      readonly hops: readonly string[];
      /** The server speaks TLS on this port to those who ask for it. */
      readonly secure?: boolean;
      readonly tls?: TlsAnswer | undefined;
      /** The exchange with a real server broke off, with curl's number and words. */
      readonly failure?: { readonly code: number; readonly text: string };
      /** The server's program waited so long before it answered; endless where the client has given up already. */
      readonly took?: Micros;
      readonly held?: Holder | undefined;
      /** The address of the task that a virtual server chose. */
      readonly backend?: string | undefined;
      readonly hasOthers?: boolean | undefined;
      /** A proxy has failed with a list of tasks that it renews soon. */
      readonly isOutdated?: boolean | undefined;
      /** Nobody described the server: that it answers is known, and not what. */
      readonly assumed?: boolean;
      /** The server is a proxy for an engine's socket. */
      readonly proxy?: SocketProxy;
      /** What the server wrote, where that isn't HTTP. */
      readonly raw?: string;
      readonly isCut?: boolean;
      readonly printed?: number;
    }
  | {
      readonly kind: 'refused' | 'unreachable';
      readonly hops: readonly string[];
      readonly cause?: UnreachableCause | undefined;
      readonly broken?: ConnectionFailure | undefined;
      /** The port is a container's published one. On loopback, docker-proxy accepts the connection before the container refuses it. */
      readonly isProxied?: boolean | undefined;
      readonly isOfBalancer?: boolean | undefined;
      /** The time after which the client learns of the failure, where that isn't the usual one. */
      readonly after?: Micros | undefined;
    };

/** The method of a request that stands for the start of TLS. The answer's body has the server's certificates, where they are known. */
export const tlsHello = 'HELLO';

/** This stands between the chains of a server that shows the first one for the client's name, or else the last. */
export const otherCertificates = '\nor\n';

/** A certificate that a server has made for itself. Without an `issuer` it is self-signed. */
export interface OwnCertificate {
  readonly name: string;
  readonly subject?: string;
  /** A common name, or a whole name as `/O=Shop/CN=Root`. */
  readonly issuer?: string;
  /** It stands for one that a public authority has given to the server. */
  readonly isPublic?: boolean;
  readonly kind: 'EC' | 'RSA';
  /** Milliseconds since the epoch. */
  readonly from: number;
  readonly hours: number;
}

/** The text that stands for such a certificate. */
export const ownCertificate = (terms: OwnCertificate): string => `own ${JSON.stringify(terms)}`;

/** A request with what is left out filled in: `GET /`. */
export function httpRequest(path: string, given: Partial<Omit<HttpRequest, 'path'>> = {}): HttpRequest {
  return { method: 'GET', headers: {}, body: '', ...given, path };
}

/** Shows a page's text, and says when it only stands for one of the world outside. */
export function showPage(process: Process, text: string): void {
  if (text.endsWith(`${assumedText}\n`)) process.stderr("# The simulation doesn't know the pages of this site\n");
  process.stdout(text);
}

/** The answer of servers in Go to a client that speaks no TLS. */
export const wantsTls = 'Client sent an HTTP request to an HTTPS server.\n';

/** The certificates in a file's text, which may hold the key, too. */
export const certificatesIn = (text = ''): string =>
  (text.match(/-+BEGIN CERTIFICATE-+[^-]*-+END CERTIFICATE-+/g) ?? []).join('\n');
