// The connections that a swarm's services declare, and their results, as plain data.
import type { Message } from '../../formats/message';

export interface Connection {
  /** A published port, a route in Traefik's labels, an upstream of a proxy, or a name in a variable or command. */
  readonly kind: 'port' | 'route' | 'upstream' | 'reference';
  /** The full name of the service that declares the connection. */
  readonly service: string;
  /** The variable, label or file that declares the connection, or `command` or `ports`. */
  readonly declaredAt: string;
  /** The host name that the client connects to. For a published port or a route, this is the service's own name. */
  readonly host: string;
  /** The port that the client connects to, if it is declared. For a published port, this is the port on the nodes. */
  readonly port?: number | undefined;
  /** The target port in the container. Set only for a published port. */
  readonly targetPort?: number | undefined;
  /** The name of the Traefik router. Set only for a route. */
  readonly router?: string;
}

export type Result = 'works' | 'fails' | 'not checked';

/** A query that shows a connection in the DNS panel. `from` is a service's full name. */
export interface ConnectionQuestion {
  readonly from: string;
  readonly name: string;
  readonly port?: number | undefined;
}

export interface Outcome {
  readonly result: Result;
  /** The cause's code: a code of `lab trace` or `check`, or `no-task`, `no-way-out`, `stale-alias` or `proxy-error`. */
  readonly code?: string | undefined;
  /** The cause of a failure, the reason for "not checked", or a note about a working connection. */
  readonly cause?: Message;
  readonly fix?: Message | undefined;
  /** True if only the name and the network were tried, because the server's ports are unknown. */
  readonly isPartial?: boolean | undefined;
  /** The services that the connection reaches, or is meant to reach. */
  readonly leadsTo?: readonly string[] | undefined;
  /** The query for the DNS panel. Absent if a request from a container can't show the outcome. */
  readonly question?: ConnectionQuestion | undefined;
}

export interface TriedConnection extends Connection, Outcome {
  /** The result before a change. Absent if the connection is new, or if there was no change. */
  readonly before?: Result | undefined;
}

/**
 * Returns a key that identifies a connection before and after a change. It omits the place of declaration, because line
 * numbers shift.
 */
export const connectionKey = ({ kind, service, host, port, targetPort, router }: Connection): string =>
  [kind, service, host.toLowerCase(), port, targetPort, router].join(' ');
