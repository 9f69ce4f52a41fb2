// What a proxy tells the connection checks: the routes that it has, and what it did with a trial request.

import type { Trouble } from '../../api';
import type { Message } from '../../formats/message';
import type { Place } from '../../formats/place';
import type { HttpOutcome, Process } from '../unix';

/** One way through a proxy, such as a Traefik router, an nginx location or an HAProxy backend. */
export interface ProxyRoute {
  /** Identifies the route within its proxy. It has no line number, so it survives edits elsewhere. */
  readonly id: string;
  /** The name by which users know the route. */
  readonly name: string;
  /** The label that declares the route, or the file, with the line if it is known. */
  readonly declaredIn: Place;
  /** The swarm service whose labels declare the route. */
  readonly owner?: string | undefined;
  /** The swarm services that a route from labels is meant to reach. Other routes name theirs in `servers`. */
  readonly intended?: readonly string[] | undefined;
  /**
   * Requests that match the route. They are alternatives: the route is reachable if it takes one of them. The list is
   * empty if no request can be built, and `unknown` or `dropped` then says why.
   */
  readonly requests: readonly RouteRequest[];
  /** The servers behind the route. There are none if the proxy answers by itself. */
  readonly servers: readonly Backend[];
  /** Set if the settings give the route another priority than its default. */
  readonly priority?: 'lowered' | 'raised' | undefined;
  /** Set if the proxy certainly doesn't serve the route. */
  readonly dropped?: DroppedRoute | undefined;
  /** The settings that keep the simulation from building a request, or from knowing whether the route is served. */
  readonly unknown?: readonly string[] | undefined;
}

/** How a proxy finds the services that have its labels. */
export interface LabelReading {
  readonly readsServices: boolean;
  readonly readsContainers: boolean;
  /** True if it asks for those containers at an address, and not through its node's socket. */
  readonly hasRemoteContainers?: boolean;
  /** The network on which it reaches a service whose labels name none. */
  readonly network: string | undefined;
  /** The engine that it asks for them, unless it uses a socket. */
  readonly engine?: Backend | undefined;
  /** A file or folder with further routes, which the simulation can't read. */
  readonly unreadRoutes?: string | undefined;
}

/** Stands for any part of a host name or path. No other route is likely to ask for it. */
export const anyWord = 'swarmscope';

export interface RouteRequest {
  /** The port in the proxy's container. */
  readonly port: number;
  readonly isTls: boolean;
  readonly method: string;
  readonly host: string;
  readonly path: string;
  /** Further headers that the route asks for, by lower-case name. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export type DroppedRoute =
  /** The proxy logs this error. */
  | { readonly reason: 'error'; readonly error: string }
  /** The service's labels don't meet the proxy's constraints, so it may be meant for another proxy. */
  | { readonly reason: 'constraints'; readonly constraints: string }
  | { readonly reason: 'not enabled' | 'no access' };

export type ServerProtocol = 'http' | 'https' | 'h2c' | 'fastcgi' | 'uwsgi' | 'scgi' | 'tcp';

/** A server behind a proxy. */
export interface Backend {
  readonly host: string;
  readonly port?: number | undefined;
  /** The protocol that the proxy speaks to the server. The default is `http`. */
  readonly protocol?: ServerProtocol | undefined;
  /** True if the server gets requests only while the others are down. */
  readonly isBackup?: boolean | undefined;
  /** Set if the server gets only the requests for some of its route's host names. */
  readonly forHosts?: readonly string[] | undefined;
  /** The file that names the server, with the line if it is known. */
  readonly declaredIn?: Place;
  /**
   * The addresses that the proxy has cached for the host, and the proxy setting that would make it resolve the host
   * again.
   */
  readonly kept?: { readonly addresses: readonly string[]; readonly setting: string } | undefined;
  /** The reason why requests fail, if the cause is the address that the proxy itself chose. */
  readonly trouble?: Trouble | undefined;
  /** The error with which the proxy refuses to forward requests, and its fix. */
  readonly error?: string | undefined;
  readonly fix?: Message | undefined;
}

/** What one proxy or web server did with a trial request. The proxy fills it in while it handles the request. */
export interface ProxyVisit {
  readonly process: Process;
  /** The route that took the request, if any. */
  route?: Pick<ProxyRoute, 'id' | 'name' | 'owner'> | undefined;
  /** The other routes that match with the same priority. The real proxy may choose any of them. */
  tied?: readonly Pick<ProxyRoute, 'id' | 'name' | 'owner'>[];
  /**
   * How the request ended. `answered` means that the settings give the answer, as for a redirect. With `file`, the
   * answer depends on the files that the container has.
   */
  end: 'forwarded' | 'answered' | 'file' | 'no route' | 'no server';
  /** The settings on the request's way that aren't imitated and may affect it. These are names, never values. */
  readonly unknown: Set<string>;
  /** The settings with which a load balancer in front may get another answer. They put only a failure in doubt. */
  trustsFrontBy?: readonly string[];
  /** The guards on the request's way. A trial request passes them, as a permitted client would. */
  readonly guards: Set<'login' | 'allow list'>;
  readonly calls: ProxyCall[];
}

/** A request that a proxy sent because of a trial request. */
export interface ProxyCall {
  /**
   * A `login` call asks an authentication server. A `health` call is listed only if no server passed its check. The
   * trial request goes on after both, because their failure may rest on a gap of the simulation.
   */
  readonly purpose: 'forward' | 'login' | 'health';
  readonly server: Backend;
  /** The server's address, or undefined if its name doesn't resolve. */
  readonly address: string | undefined;
  readonly path: string;
  readonly outcome: HttpOutcome;
  /** What the server did with the request, if it is an imitated proxy too. */
  readonly visit: ProxyVisit | undefined;
}

/** Receives the visit of the next proxy on the way. It exists only during a trial request. */
let next: { visit?: ProxyVisit } | undefined;

/** Sends a trial request, and returns its result with what the first proxy on its way did. */
export function watchProxy<Result>(send: () => Result): readonly [Result, ProxyVisit | undefined] {
  const outer = next;
  const own: typeof next = {};
  next = own;
  try {
    return [send(), own.visit];
  } finally {
    next = outer;
  }
}

/** Starts the record of a proxy's visit. Returns undefined for any request but a trial request. */
export function beginVisit(process: Process): ProxyVisit | undefined {
  if (!next || next.visit) return undefined;

  next.visit = { process, end: 'answered', unknown: new Set(), guards: new Set(), calls: [] };
  return next.visit;
}

/** Sends a proxy's request to a server, and adds it to the visit if there is one. */
export function recordCall(
  visit: ProxyVisit | undefined,
  call: Omit<ProxyCall, 'outcome' | 'visit'>,
  send: (address: string) => HttpOutcome,
): HttpOutcome {
  const { address, purpose } = call;
  const sendIfResolved = (): HttpOutcome => (address ? send(address) : { kind: 'unreachable', hops: [] });
  if (!visit) return sendIfResolved();

  const [outcome, inner] = watchProxy(sendIfResolved);
  visit.calls.push({ ...call, outcome, visit: inner });
  if (purpose === 'forward') visit.end = 'forwarded';
  return outcome;
}
