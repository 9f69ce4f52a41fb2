// Everyday settings of Traefik, and edits that break a route.
import { stringify } from 'yaml';
import { all, login, set } from './edits.mjs';

const option = (options) => (setup) => Object.assign(setup.options, options);
const route = (entries) => (setup) => Object.assign(setup.routes.api, entries);
const balancer = (key, value) => route({ [`services.api.loadBalancer.${key}`]: value });

const uses =
  (name) =>
  ({ routes }) => {
    routes.api['routers.api.middlewares'] = [...(routes.api['routers.api.middlewares'] ?? []), name];
  };

function middleware(key, value, name = key.split('.')[0].toLowerCase()) {
  return all(route({ [`middlewares.${name}.${key}`]: value }), uses(name));
}

function secureEntryPoint({ options, routes }) {
  options['entryPoints.websecure.address'] = ':443';
  options['entryPoints.web.http.redirections.entryPoint.to'] = 'websecure';
  for (const [name, entries] of Object.entries(routes)) {
    entries[`routers.${name}.entryPoints`] = ['websecure'];
    entries[`routers.${name}.tls`] = {};
  }
}

const healthCheck = (path) => all(balancer('healthCheck.path', path), balancer('healthCheck.interval', '2s'));

export const traefik = {
  name: 'traefik',

  start({ pick, stack, isByPath }) {
    const router = (name, rule) => ({
      [`routers.${name}.rule`]: rule,
      [`routers.${name}.entryPoints`]: ['web'],
      [`routers.${name}.service`]: name,
    });
    return {
      source: pick('flags', 'flags', 'variables', 'file'),
      provider: pick('swarm', 'swarm', 'swarm', 'file'),
      scheme: 'http',
      options: {
        'entryPoints.web.address': ':80',
        'providers.swarm.exposedByDefault': false,
        'providers.swarm.network': `${stack}_edge`,
        'providers.swarm.refreshSeconds': 2,
      },
      routes: {
        web: router('web', 'Host(`shop.test`)'),
        api: router('api', isByPath ? 'Host(`shop.test`) && PathPrefix(`/api`)' : 'Host(`api.test`)'),
      },
    };
  },

  settings: {
    HTTPS: all(secureEntryPoint, ({ proxy }) => Object.assign(proxy.ports, { 443: 443 })),
    logs: option({ 'log.level': 'INFO', 'accessLog.format': 'json' }),
    metrics: option({ 'metrics.prometheus.addRoutersLabels': true, 'api.dashboard': true }),
    'fast proxy': option({ 'experimental.fastProxy.debug': true }),
    timeouts: option({ 'entryPoints.web.transport.respondingTimeouts.readTimeout': '120s' }),
    'trusted addresses': option({ 'entryPoints.web.forwardedHeaders.trustedIPs': ['10.0.0.0/8'] }),
    'health check': healthCheck('/health'),
    'sticky sessions': balancer('sticky.cookie.name', 'server'),
    'own host header': balancer('passHostHeader', false),
    priority: route({ 'routers.api.priority': 100 }),
    'stripped prefix': middleware('stripPrefix.prefixes', ['/api']),
    headers: middleware('headers.stsSeconds', 31_536_000),
    compression: middleware('compress', {}),
    'rate limit': all(middleware('rateLimit.average', 100), route({ 'middlewares.ratelimit.rateLimit.burst': 50 })),
    retries: middleware('retry.attempts', 3),
    buffering: middleware('buffering.maxRequestBodyBytes', 2_000_000),
    'circuit breaker': middleware('circuitBreaker.expression', 'NetworkErrorRatio() > 0.5'),
    'limit of open requests': middleware('inFlightReq.amount', 10),
    login: middleware('basicAuth.users', [login.entry]),
    'allowed addresses': middleware('ipAllowList.sourceRange', ['192.168.0.0/16']),
    forwardAuth: middleware('forwardAuth.address', 'http://web/health'),
  },

  faults: {
    'unpublished entry point': all(secureEntryPoint, ({ proxy }) => delete proxy.ports[443]),
    'unknown entry point': route({ 'routers.api.entryPoints': ['http'] }),
    'unknown middleware': uses('secure-headers'),
    'unknown service': route({ 'routers.api.service': 'backend' }),
    "another router's priority": ({ routes }) =>
      Object.assign(routes.web, { 'routers.web.rule': 'PathPrefix(`/`)', 'routers.web.priority': 1000 }),
    'rule of version 2': route({ 'routers.api.rule': 'Host(`api.test`, `www.api.test`)' }),
    'misspelt option': balancer('passHostHeaders', true),
    'wrong health check': healthCheck('/healthz'),
    'TLS to a plain server': set({ scheme: 'https' }),
    'HTTP/2 to a plain server': set({ scheme: 'h2c' }),
    'unknown transport': balancer('serversTransport', 'insecure@file'),
    'unreachable forwardAuth': middleware('forwardAuth.address', 'http://auth:4181', 'sso'),
    'endless redirect': all(
      middleware('redirectRegex.regex', '^(.*)$', 'slash'),
      route({ 'middlewares.slash.redirectRegex.replacement': '$1x' }),
    ),
    'small response buffer': middleware('buffering.maxResponseBodyBytes', 2, 'small'),
    'wrong breaker expression': middleware('circuitBreaker.expression', 'NetworkErrorRatio > 0.5', 'breaker'),
    'private network': (setup) => {
      setup.provider = 'swarm';
      setup.api.networks = ['edge', 'back'];
      setup.options['providers.swarm.network'] = `${setup.stack}_back`;
    },
  },

  write(setup) {
    setup.proxy.volumes = ['/var/run/docker.sock:/var/run/docker.sock:ro'];
    if (setup.provider === 'file') writeRoutesFile(setup);
    else writeLabels(setup);

    const { proxy, source, options } = setup;
    const pairs = Object.entries(options);
    const variable = (key) => `TRAEFIK_${key.toUpperCase().replaceAll('.', '_')}`;
    if (source === 'file') proxy.files['/etc/traefik/traefik.yml'] = stringify(nested(options));
    else if (source === 'flags') proxy.command = pairs.map(([key, value]) => `--${key}=${value}`);
    else proxy.environment = pairs.map(([key, value]) => `${variable(key)}=${value}`);
  },
};

function writeLabels(setup) {
  if (setup.scheme !== 'http') balancer('server.scheme', setup.scheme)(setup);

  // An empty section of a file is `true` in a label.
  const label = ([key, value]) => `traefik.http.${key.toLowerCase()}=${value.constructor === Object || value}`;
  for (const [name, entries] of Object.entries(setup.routes)) {
    entries[`services.${name}.loadBalancer.server.port`] = setup[name].port;
    setup[name].labels = ['traefik.enable=true', ...Object.entries(entries).map(label)];
  }
}

function writeRoutesFile({ proxy, options, routes, scheme, api }) {
  const http = nested({
    ...routes.web,
    ...routes.api,
    'services.web.loadBalancer.servers': [{ url: 'http://web' }],
    'services.api.loadBalancer.servers': [{ url: `${scheme}://api:${api.port}` }],
  });
  options['providers.file.filename'] = '/routes.yml';
  proxy.files['/routes.yml'] = stringify({ http });
}

/** Turns dotted keys into nested objects. */
export function nested(entries) {
  const top = {};
  for (const [path, value] of Object.entries(entries)) {
    const keys = path.split('.');
    let parent = top;
    for (const key of keys.slice(0, -1)) {
      parent[key] ??= {};
      parent = parent[key];
    }
    parent[keys.at(-1)] = value;
  }
  return top;
}
