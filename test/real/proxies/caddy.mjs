// Everyday settings of Caddy, and edits that break a route.
import { add, all, block, set } from './edits.mjs';

const healthCheck = (path) => set({ health: [`health_uri ${path}`, 'health_interval 2s'] });
const transport = (line) => set({ transport: block('transport http', [line]) });
const ownCertificates = all(set({ scheme: '' }), add('global', 'local_certs'));
const forwardAuth = (address) => add('site', ...block(`forward_auth ${address}`, ['uri /health']));

export const caddy = {
  name: 'caddy',

  start: ({ pick }) => ({
    scheme: 'http://',
    host: 'api',
    handler: pick('handle', 'handle_path'),
    global: [],
    site: [],
    options: [],
    health: [],
    transport: [],
  }),

  settings: {
    HTTPS: all(ownCertificates, ({ proxy }) => Object.assign(proxy.ports, { 443: 443 })),
    'no admin port': add('global', 'admin off'),
    compression: add('site', 'encode zstd gzip'),
    logs: add('site', ...block('log', ['output stdout'])),
    headers: add('site', 'header X-Frame-Options DENY'),
    uploads: add('site', ...block('request_body', ['max_size 10MB'])),
    redirect: add('site', 'redir /old /'),
    'error page': add('site', ...block('handle_errors', ['respond "Please try again" 503'])),
    'forwarded headers': add('options', 'header_up X-Real-IP {remote_host}'),
    balance: add('options', 'lb_policy round_robin', 'lb_try_duration 1s'),
    streaming: add('options', 'flush_interval -1'),
    timeouts: transport('dial_timeout 2s'),
    'health check': healthCheck('/health'),
    forward_auth: forwardAuth('web:80'),
  },

  faults: {
    'misspelt name': set({ host: 'apii' }),
    'unpublished HTTPS': all(ownCertificates, ({ proxy }) => delete proxy.ports[443]),
    'wrong health check': healthCheck('/healthz'),
    'TLS to a plain server': transport('tls_insecure_skip_verify'),
    'HTTP/2 to a plain server': transport('versions h2c'),
    'misspelt directive': add('site', 'encoding gzip'),
    'unknown policy': add('options', 'lb_policy roundrobin'),
    'unknown snippet': add('site', 'import common'),
    'unreachable forward_auth': forwardAuth('auth:9091'),
    'proxy on loopback': add('site', 'bind 127.0.0.1'),
  },

  write({ proxy, api, isByPath, scheme, host, handler, global, site, options, health, transport }) {
    const head = `reverse_proxy ${host}:${api.port}`;
    const details = [...options, ...health, ...transport];
    const toApi = details.length > 0 ? block(head, details) : [head];
    const toWeb = ['reverse_proxy web:80'];

    const lines = global.length > 0 ? block('', [...new Set(global)]) : [];
    const addSite = (name, body) => lines.push(...block(scheme + name, [...site, ...body]));
    if (isByPath) addSite('shop.test', [...block(`${handler} /api/*`, toApi), ...block('handle', toWeb)]);
    else {
      addSite('shop.test', toWeb);
      addSite('api.test', toApi);
    }
    proxy.files['/etc/caddy/Caddyfile'] = lines.join('\n');
  },
};
