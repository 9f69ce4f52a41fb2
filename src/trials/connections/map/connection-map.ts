// Turns tried connections into boxes and arrows. It shows their results, and judges nothing itself.
import type { TriedConnection } from '../connection';

/** The results that an arrow can show, from the best to the worst. */
export const arrowStatuses = ['works', 'partly checked', 'not checked', 'fails'] as const;
export type ArrowStatus = (typeof arrowStatuses)[number];
export type ArrowChange = 'new' | 'lost' | 'broken';

/** The map reads no texts of a connection, so they may be messages or strings. */
export interface MapConnection extends Omit<TriedConnection, 'cause' | 'fix'> {
  readonly change?: ArrowChange | undefined;
  /** The service that the editor's first idea for a repair would change. */
  readonly toChange?: string | undefined;
}

export interface ServiceState {
  readonly running: number;
  readonly desired: number;
  /** True if the service's tasks have completed their work, so that none is missing. */
  readonly isCompleted?: boolean;
  /** True if the numbers come from a trial of files, and nothing really runs. */
  readonly isPlanned?: boolean;
  /** A short reason why the service doesn't run. */
  readonly sickness?: string | undefined;
  /** The service's files that the trial had to go without, each with the map's action that supplies it. */
  readonly unread?: readonly { readonly text: string; readonly action: string }[] | undefined;
}

export interface MapService {
  readonly name: string;
  readonly stack?: string | undefined;
  readonly state?: ServiceState | undefined;
  /** The full names of the service's networks, if the map shows them. */
  readonly networks?: readonly string[] | undefined;
}

export interface Box {
  readonly id: string;
  /** An `entrance` is a host name or published port for outside clients. A `host` is a name that no service has. */
  readonly kind: 'entrance' | 'proxy' | 'service' | 'host';
  /** The full name of a service, a host name, or a port such as `:80`. */
  readonly name: string;
  /** The name without the stack's prefix. */
  readonly label: string;
  readonly stack?: string | undefined;
}

export interface Arrow<C = MapConnection> {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** The name and the port, such as `db:5432`, or a route's host and path. */
  readonly label: string;
  readonly status: ArrowStatus;
  readonly change?: ArrowChange | undefined;
  /** The connections that take this step. The first one gives the arrow its status. */
  readonly connections: readonly C[];
}

/** Both lists are sorted by ID. An ID contains users' text, and no result. */
export interface ConnectionMap<C = MapConnection> {
  readonly boxes: readonly Box[];
  readonly arrows: readonly Arrow<C>[];
}

interface Step {
  readonly from: Box;
  readonly to: Box;
  /** Tells apart the arrows between the same two boxes. */
  readonly key: string;
  readonly label: string;
  /** True for the step from a host name to its proxy, which several routes may share. */
  readonly isApproach?: boolean;
}

export const statusOf = ({ result, isPartial }: MapConnection): ArrowStatus =>
  result === 'works' && isPartial ? 'partly checked' : result;

export const serviceBoxID = (name: string): string => `service ${name}`;
/** Returns the service that has to change so that a failing connection works. */
export const culpritOf = ({ toChange, fault, service }: MapConnection): string => toChange ?? fault?.service ?? service;
export const addressText = (host = '', port?: number): string => (port === undefined ? host : `${host}:${port}`);

/** Returns the map of some connections. Each of `services` gets a box, even if it has no connection. */
export function connectionMap<C extends MapConnection>(
  connections: readonly C[],
  services: readonly MapService[],
): ConnectionMap<C> {
  const ways = new Ways(connections, services);
  const steps = connections.flatMap((connection) => ways.stepsOf(connection).map((step) => ({ ...step, connection })));

  const named = [...services.map(({ name }) => ways.serviceBox(name)), ...steps.flatMap(({ from, to }) => [from, to])];
  const boxes = [...new Map(named.map((box) => [box.id, box])).values()];

  const byArrow = Map.groupBy(steps, ({ from, to, key }) => `${from.id} > ${to.id} > ${key}`);
  const arrows = [...byArrow].flatMap(([id, same]) => arrowOf(id, same) ?? []);

  return { boxes: boxes.sort(byID), arrows: arrows.sort(byID) };
}

const byID = (a: { id: string }, b: { id: string }): number => (a.id < b.id ? -1 : 1);

const changeOrder = [undefined, 'new', 'lost', 'broken'];
const severityOf = (connection: MapConnection): number =>
  arrowStatuses.indexOf(statusOf(connection)) * changeOrder.length + changeOrder.indexOf(connection.change);

function arrowOf<C extends MapConnection>(id: string, steps: (Step & { connection: C })[]): Arrow<C> | undefined {
  // One request that gets through proves the way to a proxy. The failures of other routes have arrows behind the proxy.
  const direction = steps.every(({ isApproach }) => isApproach) ? 1 : -1;
  const [first] = steps.sort((a, b) => direction * (severityOf(a.connection) - severityOf(b.connection)));
  if (!first) return undefined;

  return {
    id,
    from: first.from.id,
    to: first.to.id,
    label: first.label,
    status: statusOf(first.connection),
    change: first.connection.change,
    connections: steps.map(({ connection }) => connection),
  };
}

const plainBox = (kind: 'entrance' | 'host', name: string): Box => ({ id: `${kind} ${name}`, kind, name, label: name });
/** Matches the part of a host name that a trial has made up for a wildcard. */
export const madeUpPart = /\bswarmscope\.test$|^swarmscope(?=\.)/g;
const tasksPrefix = /^tasks\./;
const hostAndPath = /^\w+:\/\/([^/:]*)(?::\d+)?(\/[^?]*)?/;

/** Returns the host and path of a route's request. A route that got no request has only its name. */
export function routeLabel({
  url = '',
  service,
  router = service,
}: Pick<MapConnection, 'url' | 'service' | 'router'>): string {
  const [, asked, path = '/'] = hostAndPath.exec(url) ?? [];
  if (!asked) return router;

  const host = asked.replace(madeUpPart, '*');
  if (host === '*') return path;

  return path === '/' ? host : host + path;
}

/** Finds the boxes that a connection passes. */
class Ways {
  readonly #stacks: ReadonlyMap<string, string | undefined>;
  readonly #proxies: ReadonlySet<string | undefined>;
  readonly #published: ReadonlySet<string>;
  /** The first router of those that would draw the same arrow, as one for HTTP and one for HTTPS do. */
  readonly #twins = new Map<string, string>();

  constructor(connections: readonly MapConnection[], services: readonly MapService[]) {
    const ports = connections.filter(({ kind }) => kind === 'port');

    this.#stacks = new Map(services.map(({ name, stack }) => [name, stack]));
    this.#proxies = new Set(connections.map(({ proxy }) => proxy));
    this.#published = new Set(ports.map(({ service, port }) => addressText(service, port)));
  }

  serviceBox(name: string): Box {
    const stack = this.#stacks.get(name);
    const label = stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
    return { id: serviceBoxID(name), kind: this.#proxies.has(name) ? 'proxy' : 'service', name, label, stack };
  }

  stepsOf(connection: MapConnection): Step[] {
    const { kind, service, host, port, targetPort } = connection;
    const own = this.serviceBox(service);
    if (kind === 'route') return this.#routeSteps(connection);

    if (kind === 'port') {
      const label = addressText('', targetPort);
      return [{ from: plainBox('entrance', `:${port ?? '*'}`), to: own, key: label, label }];
    }

    const label = addressText(host, port);
    const steps = this.#serversOf(connection).map((to) => ({ from: own, to, key: label.toLowerCase(), label }));
    return [...this.#approachOf(connection), ...steps];
  }

  #routeSteps(connection: MapConnection): Step[] {
    const { service, proxy, router = service, result, leadsTo } = connection;
    const approach = this.#approachOf(connection);
    const label = routeLabel(connection);

    const looks = JSON.stringify([service, proxy, label, statusOf(connection), connection.change]);
    if (!this.#twins.has(looks)) this.#twins.set(looks, router);
    const key = `route ${this.#twins.get(looks)}`;

    // A broken route points at the service that declares it, even if another service answers.
    const servers = result === 'works' && leadsTo?.length ? leadsTo : [service];
    const behind = servers.filter((name) => name !== proxy).map((name) => this.serviceBox(name));
    if (proxy !== undefined && behind.length > 0) {
      return [...approach, ...behind.map((to) => ({ from: this.serviceBox(proxy), to, key, label }))];
    }

    // The route has no proxy, or it ends at the proxy itself, as a dashboard does.
    return [{ from: approach[0]?.from ?? plainBox('entrance', router), to: this.serviceBox(service), key, label }];
  }

  #approachOf({ kind, proxy, url, hops: [entry] = [] }: MapConnection): Step[] {
    if (proxy === undefined || url === undefined || !entry?.host) return [];

    // A route for every host is reached through the proxy's published port, which has its own arrow.
    const host = entry.host.replace(madeUpPart, '*');
    if (host === '*') return [];

    // An inner proxy gets its requests from another service, which has its own arrow.
    if (kind === 'upstream' && !this.#published.has(addressText(proxy, entry.port))) return [];

    const label = addressText('', entry.port);
    return [{ from: plainBox('entrance', host), to: this.serviceBox(proxy), key: label, label, isApproach: true }];
  }

  #serversOf({ service, host, leadsTo, hops }: MapConnection): Box[] {
    if (leadsTo?.length) return leadsTo.map((name) => this.serviceBox(name));

    // A connection that was never tried points at the service that has its name.
    const bare = host.replace(tasksPrefix, '');
    const namesake = [`${this.#stacks.get(service)}_${bare}`, bare].find((name) => this.#stacks.has(name));
    return [namesake && !hops ? this.serviceBox(namesake) : plainBox('host', host.toLowerCase())];
  }
}
