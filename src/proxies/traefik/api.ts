import type { HttpReply } from '../../simulation/daemon/guest';
import { goError, json, parsePath } from '../../simulation/daemon/guests/http';
import { shownFields } from './fields';
import type { Router, Routes, Service } from './routes';
import { normalizeTraefikName } from './rule';
import type { Setup } from './setup';
import { hasTraefikOption } from './setup';

/** The Traefik state that the API shows in addition to the routes. */
export interface Overview {
  readonly setup: Setup;
  faultOf(router: Router, routes: Routes): string | undefined;
  isUp(service: Service, url: string): boolean;
}

const providerOf = (name: string) => name.slice(name.lastIndexOf('@') + 1);

type Entries = Readonly<Record<string, object>>;

/** Serves Traefik 1's `/api/providers` and its `docker` subpages. Returns undefined for other paths. */
export function providersPage(
  path: string,
  routes: Routes,
  usualEntryPoints: readonly string[],
): HttpReply | undefined {
  const [isOurs, provider, part] = /^\/api(?:\/providers(\/docker(?:\/(backends|frontends))?)?)?$/.exec(path) ?? [];
  if (!isOurs) return undefined;
  const backendOf = (service: string) => `backend-${service.replace(/@.*/, '')}`;
  const backends = [...routes.services].map(([service, { urls }]) => {
    const servers = urls.map((url, at) => [`server-${service.replace(/@.*/, '')}-${at + 1}`, { url, weight: 1 }]);
    return [backendOf(service), { servers: Object.fromEntries(servers), loadBalancer: { method: 'wrr' } }];
  });
  const frontends = routes.routers.map(({ entryPoints, options, firstRule, priority, rule: later, service }, at) => {
    const rule = firstRule ?? later.replace(/\(`(.*)`\)/, ':$1');
    const name = `frontend-${normalizeTraefikName(`${rule}-${at}`)}`;
    const frontend = {
      entryPoints: options.has('entrypoints') ? entryPoints : usualEntryPoints,
      backend: backendOf(service),
      routes: { [`route-${name}`]: { rule } },
      passHostHeader: true,
      priority: priority === later.length ? 0 : priority,
    };
    return [name, frontend];
  });
  const docker: Entries =
    backends.length > 0 ? { backends: Object.fromEntries(backends), frontends: Object.fromEntries(frontends) } : {};
  return json(200, part ? (docker[part] ?? null) : provider ? docker : { docker });
}

interface Listed {
  readonly name: string;
  readonly provider: string;
  readonly status: string;
  readonly rule?: string;
  readonly type?: string | undefined;
}

function shownRouter(router: Router, routes: Routes, { setup, faultOf }: Overview) {
  const { name, entryPoints, middlewares, options, rule, priority } = router;
  const using = entryPoints.filter((one) => setup.entryPoints.has(one) || !setup.isKnown).sort();
  const fault = using.length > 0 ? faultOf(router, routes) : 'no valid entryPoint for this router';
  const error = [
    ...entryPoints.flatMap((one) => (using.includes(one) ? [] : `entryPoint "${one}" doesn't exist`)),
    ...(fault ? [fault] : []),
  ];
  // Omits the priorities of Traefik's internal routers, which are too large for a JavaScript number.
  const hasPriority = priority < 2 ** 52 && (setup.version >= 300 || options.has('priority'));
  return {
    entryPoints,
    ...(middlewares.length > 0 && { middlewares }),
    service: options.get('service') ?? router.service.replace(/@.*/, ''),
    rule,
    ...(hasPriority && { priority }),
    ...(router.tls && {
      tls: {
        ...(routes.protocol === 'http' && { options: 'default' }),
        ...shownFields('routers.*.tls', options, 'tls.'),
      },
    }),
    ...(error.length > 0 && { error }),
    status: fault ? 'disabled' : error.length > 0 ? 'warning' : 'enabled',
    using: using.length > 0 ? using : entryPoints,
    name,
  };
}

/** Returns the routers, services and middlewares of one protocol, as the API lists them. */
function listsOf(routes: Routes, state: Overview) {
  const isHttp = routes.protocol === 'http';
  const { options: settings } = state.setup;
  const listed = (all: readonly Omit<Listed, 'provider'>[]): Listed[] =>
    all
      .map(({ type, ...item }) => ({ ...item, provider: providerOf(item.name), type }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  const usage = (uses: (router: Router) => boolean) => {
    const usedBy = routes.routers.filter(uses).map(({ name }) => name);
    return { status: 'enabled', ...(usedBy.length > 0 && { usedBy: usedBy.sort() }) };
  };
  const own = Object.entries({
    'acme-http': routes.routers.some(({ service }) => service === 'acme-http@internal'),
    api: true,
    dashboard: settings.get('api.dashboard') !== 'false',
    noop: true,
    ping: hasTraefikOption(settings, 'ping'),
    prometheus: hasTraefikOption(settings, 'metrics.prometheus'),
  }).flatMap(([name, isThere]) => (isHttp && isThere ? `${name}@internal` : []));
  const services = [...routes.services].map(([name, service]) => {
    const { sticky, server: _, ...rest } = shownFields('services.*.loadBalancer', service.options, 'loadbalancer.');
    const states = service.urls.map((url) => [url, !isHttp || state.isUp(service, url) ? 'UP' : 'DOWN']);
    return {
      loadBalancer: isHttp
        ? {
            sticky,
            servers: service.urls.map((url) => ({ url })),
            ...rest,
            passHostHeader: rest.passHostHeader ?? true,
          }
        : { servers: service.urls.map((address) => ({ address })) },
      ...usage((router) => router.service === name),
      ...(isHttp && { serverStatus: Object.fromEntries(states) }),
      name,
      type: 'loadbalancer',
    };
  });
  return {
    routers: listed(routes.routers.map((router) => shownRouter(router, routes, state))),
    services: listed([...own.map((name) => ({ ...usage((router) => router.service === name), name })), ...services]),
    middlewares: listed(
      [...routes.middlewares].map(([name, options]) => ({
        ...shownFields('middlewares.*', options),
        ...usage((router) => router.middlewares.includes(name)),
        name,
        type: [...options.keys()][0]!.split('.')[0],
      })),
    ),
  };
}

/** Serves the pages under `/api`. */
export function apiPage(url: string, routes: Routes, ofTcp: Routes, state: Overview): HttpReply {
  const { path, query } = parsePath(url);
  const { options, entryPoints } = state.setup;
  const [http, tcp] = [listsOf(routes, state), listsOf(ofTcp, state)];
  const each = (lists: typeof http, show: (list: Listed[]) => unknown) =>
    Object.fromEntries(Object.entries(lists).map(([kind, list]) => [kind, show(list)]));
  const [, protocol, kind, name] = /^\/api\/(http|tcp)\/(routers|services|middlewares)(?:\/(.+))?$/.exec(path) ?? [];
  if (kind) {
    const list = (protocol === 'tcp' ? tcp : http)[kind as keyof typeof http];
    const [word = '', status] = ['search', 'status'].map((key) => query.get(key)?.toLowerCase());
    const isWanted = (one: Listed) =>
      (!status || one.status === status) && `${one.name} ${one.rule ?? ''}`.toLowerCase().includes(word);
    const found = name ? list.find((one) => one.name === name) : list.filter(isWanted);
    return found
      ? json(200, found)
      : goError(404, JSON.stringify({ message: `${kind.slice(0, -1)} not found: ${name}` }));
  }
  if (path === '/api/rawdata') {
    const byName = (list: Listed[]) =>
      Object.fromEntries(list.map(({ name, provider: _, type: __, ...rest }) => [name, rest]));
    const all = Object.entries({
      ...{ routers: http.routers, middlewares: http.middlewares, services: http.services },
      ...{ tcpRouters: tcp.routers, tcpMiddlewares: tcp.middlewares, tcpServices: tcp.services },
    });
    return json(200, Object.fromEntries(all.flatMap(([key, list]) => (list.length > 0 ? [[key, byName(list)]] : []))));
  }
  if (path === '/api/entrypoints')
    return json(
      200,
      [...entryPoints].sort().map(([name, port]) => ({ address: `:${port}`, name })),
    );
  if (path === '/api/overview') {
    const counts = (lists: typeof http) =>
      each(lists, (list) => ({
        total: list.length,
        warnings: list.filter(({ status }) => status === 'warning').length,
        errors: list.filter(({ status }) => status === 'disabled').length,
      }));
    const metrics = hasTraefikOption(options, 'metrics.prometheus') ? 'Prometheus' : '';
    return json(200, {
      http: counts(http),
      tcp: counts(tcp),
      features: { tracing: '', metrics, accessLog: hasTraefikOption(options, 'accesslog') },
      providers: ['Docker', 'Swarm', 'File'].filter((one) =>
        hasTraefikOption(options, `providers.${one.toLowerCase()}`),
      ),
    });
  }
  return /^\/api\/(?:providers|udp)\b/.test(path)
    ? goError(501, "# The simulation doesn't know this page of Traefik")
    : goError(404, '404 page not found');
}
