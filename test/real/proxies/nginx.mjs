// Everyday settings of nginx as a proxy, and edits that break a route.
import { add, all, block, login, set } from './edits.mjs';

const inUpstream = (...lines) => all(set({ form: 'upstream' }), add('upstream', ...lines));

export const nginx = {
  name: 'nginx',

  start: ({ pick }) => ({
    form: pick('direct', 'upstream', 'variable'),
    host: pick('api', 'tasks.api'),
    pass: 'proxy_pass http://',
    resolver: ['resolver 127.0.0.11 valid=5s;'],
    listen: '80',
    http: [],
    server: [],
    location: [],
    upstream: [],
  }),

  settings: {
    'forwarded headers': add(
      'location',
      'proxy_set_header Host $host;',
      'proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;',
    ),
    WebSockets: all(
      add('http', ...block('map $http_upgrade $connection_upgrade', ['default upgrade;', "'' close;"])),
      add(
        'location',
        'proxy_http_version 1.1;',
        'proxy_set_header Upgrade $http_upgrade;',
        'proxy_set_header Connection $connection_upgrade;',
      ),
    ),
    timeouts: add('location', 'proxy_connect_timeout 5s;', 'proxy_read_timeout 90s;'),
    buffers: add('location', 'proxy_buffers 16 4k;', 'proxy_buffer_size 2k;'),
    uploads: add('server', 'client_max_body_size 20m;', 'server_tokens off;'),
    compression: add('server', 'gzip on;', 'gzip_types application/json;'),
    headers: add('server', 'add_header X-Frame-Options DENY always;'),
    'stripped prefix': add('location', 'rewrite ^/api/(.*)$ /$1 break;'),
    'rate limit': all(
      add('http', 'limit_req_zone $binary_remote_addr zone=each:1m rate=50r/s;'),
      add('location', 'limit_req zone=each burst=20;'),
    ),
    cache: all(add('http', 'proxy_cache_path /var/pages keys_zone=pages:1m;'), add('location', 'proxy_cache pages;')),
    'real addresses': add('server', 'set_real_ip_from 10.0.0.0/8;', 'real_ip_header X-Forwarded-For;'),
    'replaced text': add('location', 'sub_filter http://api/ /api/;'),
    'kept connections': inUpstream('least_conn;', 'keepalive 16;'),
    'idle backup': inUpstream('server web:81 backup;'),
    'allowed addresses': add('location', 'allow 192.168.0.0/16;', 'deny all;'),
    login: all(add('location', 'auth_basic shop;', 'auth_basic_user_file /etc/nginx/htpasswd;'), ({ proxy }) =>
      Object.assign(proxy.files, { '/etc/nginx/htpasswd': login.entry }),
    ),
  },

  faults: {
    'misspelt name': set({ host: 'apii' }),
    'localhost as the server': (setup) =>
      Object.assign(setup, { host: '127.0.0.1', api: { ...setup.api, port: 3000 } }),
    'no resolver': set({ form: 'variable', resolver: [] }),
    'TLS to a plain server': set({ pass: 'proxy_pass https://' }),
    'FastCGI to an HTTP server': set({ pass: 'fastcgi_pass ' }),
    'misspelt directive': add('location', 'proxy_set_headers X-Real-IP $remote_addr;'),
    'unknown zone': add('location', 'limit_conn clients 10;'),
    'small busy buffers': add('location', 'proxy_busy_buffers_size 1k;'),
    'location that hides the others': add('server', 'location ~ ^/ { proxy_pass http://web; }'),
    'redirect to an unserved port': add('server', 'if ($scheme = http) { return 301 https://$host$request_uri; }'),
    'unreachable login server': all(
      add('location', 'auth_request /auth;'),
      add('server', 'location = /auth { internal; proxy_pass http://web:4180; }'),
    ),
    'proxy on loopback': set({ listen: '127.0.0.1:80' }),
  },

  write({ proxy, api, isByPath, form, host, pass, resolver, listen, http, server, location, upstream }) {
    const address = `${host}:${api.port}`;
    const lines = {
      direct: [...location, `${pass}${address};`],
      upstream: [...location, `${pass}backend;`],
      variable: [...resolver, `set $target ${address};`, ...location, `${pass}$target;`],
    }[form];
    if (form === 'upstream') http.push(...block('upstream backend', [`server ${address};`, ...upstream]));

    const site = (name, body) => block('server', [`listen ${listen};`, `server_name ${name};`, ...server, ...body]);
    const toWeb = block('location /', ['proxy_pass http://web;']);
    if (isByPath) http.push(...site('shop.test', [...toWeb, ...block('location /api/', lines)]));
    else http.push(...site('shop.test', toWeb), ...site('api.test', block('location /', lines)));
    proxy.files['/etc/nginx/conf.d/default.conf'] = http.join('\n');
  },
};
