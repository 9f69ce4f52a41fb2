// Everyday settings of HAProxy, and edits that break a route.
import { add, all, set } from './edits.mjs';

const healthCheck = (path) => all(add('backend', `option httpchk GET ${path}`), add('options', 'check inter 1s'));

export const haproxy = {
  name: 'haproxy',

  start: ({ pick }) => ({
    server: pick('server api', 'server-template api 2'),
    host: pick('api', 'tasks.api'),
    lookup: pick('', 'resolvers docker init-addr libc,none', 'resolvers docker init-addr none'),
    bind: pick(':80', '*:80'),
    target: 'api',
    global: [],
    defaults: ['mode http', 'timeout connect 2s', 'timeout client 30s', 'timeout server 30s'],
    frontend: [],
    backend: [],
    options: [],
  }),

  settings: {
    logs: all(add('global', 'log stdout format raw local0'), add('defaults', 'log global', 'option httplog')),
    'connection limits': all(add('global', 'maxconn 400'), add('options', 'maxconn 30')),
    'forwarded headers': add('backend', 'option forwardfor', 'http-request set-header X-Forwarded-Proto http'),
    'response headers': add('frontend', 'http-response set-header X-Frame-Options DENY'),
    retries: add('defaults', 'retries 2', 'option redispatch'),
    balance: add('backend', 'balance leastconn'),
    'health check': healthCheck('/health'),
    compression: add('backend', 'compression algo gzip', 'compression type text/html'),
    'sticky sessions': all(add('backend', 'cookie SERVER insert indirect nocache'), add('options', 'cookie a')),
    'stripped prefix': add('backend', String.raw`http-request replace-path /api(/)?(.*) /\2`),
    'reused connections': add('backend', 'http-reuse safe', 'option http-keep-alive'),
    statistics: add('frontend', 'stats enable', 'stats uri /stats'),
    'idle backup': add('backend', 'server spare web:81 backup'),
    'allowed addresses': add('backend', 'http-request deny unless { src 192.168.0.0/16 }'),
    'rate limit': add(
      'frontend',
      'stick-table type ip size 1k expire 30s store http_req_rate(10s)',
      'http-request track-sc0 src',
      'http-request deny deny_status 429 if { sc_http_req_rate(0) gt 200 }',
    ),
  },

  faults: {
    'misspelt name': set({ host: 'apii' }),
    'no resolvers': set({ lookup: 'init-addr none' }),
    'unknown resolvers': set({ lookup: 'resolvers dns' }),
    'unknown backend': set({ target: 'apis' }),
    'wrong health check': healthCheck('/healthz'),
    'wrong expected status': all(healthCheck('/health'), add('backend', 'http-check expect status 204')),
    'health check on another port': add('options', 'check inter 1s port 8081'),
    'TLS to a plain server': add('options', 'ssl verify none'),
    'PROXY protocol to a plain server': add('options', 'send-proxy'),
    'HTTP/2 to a plain server': add('options', 'proto h2'),
    'rule that hides another': add('frontend', 'use_backend web if { path_beg / }'),
    'redirect to an unserved port': add('frontend', 'http-request redirect scheme https unless { ssl_fc }'),
    'backend in TCP mode': add('backend', 'mode tcp'),
    'proxy on loopback': set({ bind: '127.0.0.1:80' }),
  },

  write({ proxy, api, isByPath, server, host, lookup, bind, target, global, defaults, frontend, backend, options }) {
    const sections = {
      global: ['maxconn 500', ...global],
      defaults,
      'resolvers docker': ['nameserver dns 127.0.0.11:53', 'hold valid 2s'],
      'frontend site': [
        `bind ${bind}`,
        `acl is_api ${isByPath ? 'path_beg /api' : 'hdr(host) -i api.test'}`,
        ...frontend,
        `use_backend ${target} if is_api`,
        'default_backend web',
      ],
      'backend web': ['server web web:80'],
      'backend api': [...backend, [server, `${host}:${api.port}`, lookup, ...options].join(' ')],
    };
    const texts = Object.entries(sections).map(([head, lines]) => [head, ...lines].join('\n  '));
    proxy.files['/usr/local/etc/haproxy/haproxy.cfg'] = texts.join('\n\n');
  },
};
