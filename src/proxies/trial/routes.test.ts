import { describe, expect, it } from 'vitest';
import { nginx, traefik, whoami } from '../../trials/connections/testing/stacks';
import { openProxy } from './testing/routes';

const socket = '/var/run/docker.sock:/var/run/docker.sock';
const on = (role: string) => ({ deploy: { placement: { constraints: [`node.role==${role}`] } } });
const site = (more = {}) => nginx('location = /up { return 200; } location / { return 404; }', more);

describe('Traefik', () => {
  const withFlags = (flags: readonly string[], more = {}) =>
    traefik({ command: [...traefik().command, ...flags], ...more });
  /** Returns the labels of a route. In `more`, `R.`, `S.` and `M.` stand for its router, service and middleware. */
  function route(name: string, ...more: string[]) {
    const labels = ['enable=true', `R.rule=Host(\`${name}.test\`)`, 'S.server.port=80', ...more];
    if (more.some((label) => label.startsWith('M.'))) labels.push(`R.middlewares=${name}`);
    const full = labels.map((label) =>
      `traefik.${label}`
        .replace('.R.', `.http.routers.${name}.`)
        .replace('.S.', `.http.services.${name}.loadbalancer.`)
        .replace('.M.', `.http.middlewares.${name}.`)
        .split(/=(.*)/, 2),
    );
    return { deploy: { labels: Object.fromEntries(full) } };
  }
  const routed = (routes: Record<string, string[]>) =>
    Object.fromEntries(Object.entries(routes).map(([name, more]) => [name, whoami(route(name, ...more))]));

  it('says what happens to the request of each route in labels', async () => {
    const proxy = await openProxy({
      proxy: withFlags([
        '--entrypoints.secure.address=:443',
        '--providers.swarm.constraints=!Label(`traefik.zone`,`in`)',
      ]),
      ...routed({
        web: ['R.priority=99'],
        hidden: ['R.rule=Host(`web.test`) && PathPrefix(`/api`)'],
        pattern: [
          'R.rule=HostRegexp(`^.+\\.shop\\.test$`) && PathPrefix(`/v1`) && Header(`X-A`, `b`)',
          'M.stripprefix.prefixes=/v1',
        ],
        login: ['M.basicauth.users=a:b'],
        office: ['M.ipallowlist.sourcerange=10.9.0.0/16'],
        gate: ['M.forwardauth.address=http://web:81/auth'],
        plugin: ['M.plugin.geo.key=hunter2'],
        secure: ['R.entrypoints=secure', 'R.tls=true'],
        plain: ['R.entrypoints=secure'],
        lost: ['R.middlewares=none'],
        carried: ['S.serverstransport=none@file'],
        typo: ['S.sticky.cookie.secure=yes'],
        inner: ['zone=in'],
        one: [],
        two: ['R.rule=Host(`one.test`)'],
      }),
      well: site(route('well', 'S.healthcheck.path=/up')),
      ill: site(route('ill', 'S.healthcheck.path=/healthz')),
    });

    expect(proxy.tryAll()).toEqual({
      web: 'forward s_web/ 200',
      hidden: 'taken by web, forward s_web/api 200',
      pattern: 'forward s_pattern/ 200',
      login: 'login, forward s_login/ 200',
      office: 'allow list, forward s_office/ 200',
      gate: 'login, login s_web/auth refused, forward s_gate/ 200',
      plugin: 'forward s_plugin/ 200, unknown middlewares.plugin.plugin.geo',
      secure: 'forward s_secure/ 200',
      plain: 'no route',
      lost: 'dropped: middleware "none@swarm" does not exist',
      carried: 'dropped: servers transport not found none@file',
      typo: 'forward s_typo/ 200, unknown services.typo.loadbalancer.sticky.cookie.secure',
      inner: 'dropped: constraints',
      one: expect.stringContaining('tied'),
      two: expect.stringContaining('tied'),
      well: 'forward s_well/ 404',
      ill: 'health s_ill/healthz 404, forward s_ill/ 404',
    });
    expect(['login', 'office', 'ill'].map((name) => proxy.statusOf(`${name}.test`))).toEqual([401, 403, 503]);
  });

  it('lists the routes of its files and its default rule, but none for a holder of middlewares', async () => {
    const http = {
      routers: { old: { rule: 'Path(`/old`)', service: 'old' } },
      services: { old: { loadBalancer: { servers: [{ url: 'http://web' }] } } },
    };
    const labelled = (name: string, ...more: string[]) =>
      whoami({
        deploy: {
          labels: ['traefik.enable=true', `traefik.http.services.${name}.loadbalancer.server.port=80`, ...more],
        },
      });
    const proxy = await openProxy({
      proxy: withFlags(['--providers.file.directory=/rules'], { files: { '/rules/a.yml': JSON.stringify({ http }) } }),
      web: labelled('web'),
      holder: labelled('holder', 'traefik.http.middlewares.zip.compress=true'),
    });

    expect(proxy.tryAll()).toEqual({ old: 'forward s_web/old 200', 's-web': 'forward s_web/ 200' });
  });

  it('passes a middleware that only the nodes have, and names it', async () => {
    const proxy = await openProxy({
      proxy: withFlags(['--providers.file.directory=/rules'], {
        volumes: [socket, { type: 'volume', source: 'v', target: '/rules' }],
      }),
      ...routed({ web: ['R.middlewares=safe@file'] }),
    });

    expect(proxy.tryAll()).toEqual({ web: 'forward s_web/ 200, unknown safe@file' });
  });

  it('has routes behind a socket proxy on a manager, and none behind one on a worker', async () => {
    const environment = { SERVICES: 1, TASKS: 1, NETWORKS: 1, NODES: 1 };
    const engine = (role: string) => ({
      image: 'tecnativa/docker-socket-proxy',
      environment,
      volumes: [socket],
      ...on(role),
    });
    const proxy = await openProxy({
      proxy: withFlags(['--providers.swarm.endpoint=tcp://engine:2375']),
      engine: engine('manager'),
      ...routed({ web: [] }),
    });
    expect(proxy.tryAll()).toEqual({ web: 'forward s_web/ 200' });

    await proxy.change({ engine: { ...engine('manager'), environment: { ...environment, NODES: 0 } } });
    expect(proxy.tryAll()).toEqual({ web: 'dropped: no access' });

    await proxy.change({ engine: engine('worker') });
    expect(proxy.tryAll()).toEqual({ web: 'dropped: no access' });
    expect(proxy.statusOf('web.test')).toBe(404);
  });

  it('reads its settings from one source, and exits on a file that it cannot parse', async () => {
    const environment = { TRAEFIK_PROVIDERS_SWARM: 'true' };
    const proxy = await openProxy({ proxy: traefik({ command: undefined, environment }), ...routed({ web: [] }) });
    expect(proxy.statusOf('web.test')).toBe(200);

    await proxy.change({ proxy: traefik({ command: ['--providers.docker'], environment }) });
    expect(proxy.statusOf('web.test')).toBe(404);

    const withFile = (text: string) => traefik({ command: '--configFile /a.yml', files: { '/a.yml': text } });
    await proxy.change({ proxy: withFile('providers:\n  swarm: {}\n') });
    expect(proxy.statusOf('web.test')).toBe(200);

    await proxy.change({ proxy: withFile('providers:\n\tswarm: {}\n') });
    expect(proxy.trial.all('task').map(({ Status }) => Status.Err)).toContain('task: non-zero exit (1)');
  });

  it.each([[[]], [['docker.network=s_back']]])(
    'names a network label that repairs the route, given %j',
    async (given) => {
      const web = (networks: string[], ...more: string[]) => whoami({ ...route('web', ...given, ...more), networks });
      const proxy = await openProxy({ proxy: traefik({ networks: ['closed', 'front'] }), web: web(['back']) });
      expect(proxy.statusOf('web.test')).toBe(504);

      const { setting } = proxy.routes()[0]!.servers[0]!.trouble as { setting: string };
      await proxy.change({ web: web(['back', setting.replace(/.*=s_/, '')], setting.replace('traefik.', '')) });
      expect(setting).toMatch(/=s_front$/);
      expect(proxy.statusOf('web.test')).toBe(200);
    },
  );
});

describe('nginx', () => {
  it('says what happens to the request of each location', async () => {
    const proxy = await openProxy({
      web: whoami(),
      proxy: nginx(`server_name a.test; gzip on;
        location / { try_files $uri @app; }
        location @app { proxy_pass http://web; }
        location /api/ { proxy_pass http://web/v1/; proxy_read_timeout 60s; }
        location /hidden/ { proxy_pass http://web; }
        location ~ ^/hid { return 403; }
        location /shut/ { proxy_pass http://web:81; error_page 502 =200 /api/; }
        location /office/ { allow 10.9.0.0/16; deny all; auth_request /auth; proxy_pass http://web; }
        location = /auth { internal; proxy_pass http://web; }
        location /odd/ { proxy_bind 10.1.1.1; proxy_pass http://web; }
        location /late/ { set $to web; proxy_pass http://$to:82; }
        location /far/ { resolver 192.0.2.1; set $to s_web; proxy_pass http://$to; }`),
    });

    expect(proxy.tryAll()).toEqual({
      'a.test:80 @app': 'forward s_web/ 200',
      'a.test:80 /api/': 'forward s_web/v1/ 200',
      'a.test:80 /hidden/': 'taken by a.test:80 ~ ^/hid, answered',
      'a.test:80 /shut/': 'forward s_web/shut/ refused',
      'a.test:80 /office/': 'login, allow list, login s_web/auth 200, forward s_web/office/ 200',
      'a.test:80 = /auth': 'no request: internal',
      'a.test:80 /odd/': 'forward s_web/odd/ 200, unknown proxy_bind',
      'a.test:80 /late/': 'no server',
      'a.test:80 /far/': 'forward s_web/far/ 200, unknown resolver',
    });
    expect(proxy.statusOf('a.test', '/office/')).toBe(403);
  });

  it.each([
    ['proxy_buffer_size 128k; proxy_buffers 4 256k; proxy_busy_buffers_size 256k;', ''],
    ['proxy_buffer_size 128k;', ', unknown proxy_buffer_size'],
    ['limit_req zone=none; gzip_comp_level 12;', ', unknown limit_req, unknown gzip_comp_level'],
  ])('names what may stop the real nginx in another location with "%s"', async (lines, named) => {
    const proxy = await openProxy({
      web: whoami(),
      proxy: nginx(`location / { proxy_pass http://web; } location /b { ${lines} }`),
    });

    expect(proxy.tryAll()).toEqual({ ':80 /': `forward s_web/ 200${named}` });
  });

  it.each([
    ['proxy_pass http://web/;', 'traefik/whoami'],
    ['fastcgi_pass web:9000;', 'php:8.3-fpm'],
  ])('gives advice for "%s" that keeps the route and follows new tasks', async (pass, image) => {
    const web = (release: number) => ({
      image,
      environment: { RELEASE: release },
      deploy: { endpoint_mode: 'dnsrr', update_config: { order: 'start-first' } },
    });
    const proxy = await openProxy({ web: web(1), proxy: nginx(`location /api/ { ${pass} }`) });
    const before = proxy.tryAll();
    await proxy.change({ web: web(2) });
    expect(proxy.statusOf('a.test', '/api/')).toBe(502);

    const { kept, protocol } = proxy.routes()[0]!.servers[0]!;
    const repaired = nginx(`location /api/ { ${kept!.setting.replace(/ \(likewise.*/, '')} }`);
    await proxy.change({ web: web(2), proxy: repaired });
    await proxy.change({ web: web(3), proxy: repaired });
    expect(proxy.tryAll()).toEqual(before);
    expect(proxy.routes()[0]!.servers[0]!.protocol).toBe(protocol);
  });
});

describe('HAProxy', () => {
  const haproxy = (text: string) => ({
    image: 'haproxy:3.0',
    files: {
      '/usr/local/etc/haproxy/haproxy.cfg': `defaults\nmode http\ntimeout server 30s\n${text.replaceAll(';', '\n')}\n`,
    },
  });

  it('says what happens to the request of each backend', async () => {
    const proxy = await openProxy({
      web: whoami(),
      site: site(),
      proxy: haproxy(`frontend in; bind :80; acl api path_beg /api
          use_backend api if api; use_backend hidden if { path_beg /api/v2 }
          use_backend office if { hdr_beg(host) -i office. }; use_backend ill if { path_end .php }
          use_backend odd if { path /odd }; default_backend web
        backend api; http-request replace-path /api(.*) /v1\\1; server a web:80 check; server b web:81 backup
        backend hidden; server a site:80
        backend office; http-request deny unless { src 10.9.0.0/16 }; server a web:80
        backend ill; option httpchk GET /healthz; server a site:80 check; server b web:80 backup
        backend odd; timeout connect 5; server a web:80 send-proxy
        backend web; option httpchk GET /up; server a site:80 check inter 2s`),
    });

    expect(proxy.tryAll()).toEqual({
      api: 'forward s_web/v1 200',
      hidden: 'taken by api, forward s_web/v1/v2 200',
      office: 'allow list, forward s_web/ 200',
      ill: 'health s_site/healthz 404, forward s_site/swarmscope.php 404',
      odd: 'forward s_web/odd 200, unknown timeout connect, unknown server send-proxy',
      web: 'forward s_site/ 404',
    });
  });

  it('checks health on another port, and names what may stop the real HAProxy', async () => {
    const proxy = await openProxy({
      web: whoami(),
      proxy: haproxy('listen in; bind :80; server a web:80 check port 81; backend other; stick on src'),
    });

    expect(proxy.tryAll()).toEqual({ in: 'health s_web/ refused, forward s_web/ 200, unknown stick' });
  });

  it.each([
    ['init-addr none', 503],
    ['init-addr last,libc,none', 503],
    ['init-addr none resolvers docker', 200],
  ])('with "%s" answers %i for a name that comes late', async (options, status) => {
    const proxy = await openProxy({
      proxy: haproxy(`resolvers docker; nameserver dns 127.0.0.11:53; listen in; bind :80; server a web:80 ${options}`),
    });

    await proxy.change({ web: whoami() });
    expect(proxy.statusOf('a.test')).toBe(status);
  });
});

describe('Caddy', () => {
  it('says what happens to the request of each reverse_proxy', async () => {
    const text = `a.example.com {; encode gzip; handle_path /api/* {; reverse_proxy web; }; handle {; reverse_proxy site; }; }
      http://hidden.test {; reverse_proxy /api/* web; respond "closed"; }
      http://office.test {; @far not remote_ip 10.9.0.0/16; abort @far; forward_auth web:81 {; uri /auth; }; reverse_proxy web; }
      http://ill.test {; reverse_proxy site {; health_uri /healthz; }; }
      http://odd.test {; reverse_proxy web {; transport http {; tls; }; }; }
      http://php.test {; php_fastcgi web:9000; }`;
    const proxy = await openProxy({
      web: whoami(),
      site: site(),
      proxy: { image: 'caddy:2', files: { '/etc/caddy/Caddyfile': text.replaceAll(';', '\n') } },
    });

    expect(proxy.tryAll()).toEqual({
      'a.example.com /api/*': 'forward s_web/ 200',
      'a.example.com': 'forward s_site/ 404',
      'hidden.test /api/*': 'answered',
      'office.test': 'allow list, login, login s_web/auth refused, forward s_web/ 200',
      'ill.test': 'health s_site/healthz 404, forward s_site/ 404',
      'odd.test': 'forward s_web/ 200, unknown reverse_proxy transport tls',
      'php.test': 'no request: php_fastcgi',
    });
  });

  it('lists the routes in labels, and drops them on a worker', async () => {
    const caddy = (role: string) => ({ image: 'lucaslorentz/caddy-docker-proxy:2.9', volumes: [socket], ...on(role) });
    const labels = (name: string) => ({
      caddy: `http://${name}.test`,
      'caddy.handle.reverse_proxy': '{{upstreams 80}}',
    });
    const proxy = await openProxy({
      proxy: caddy('manager'),
      web: whoami({ deploy: { labels: labels('web') } }),
      far: whoami({ deploy: { labels: labels('far') }, networks: ['back'] }),
    });
    expect(proxy.tryAll()).toEqual({ 'web.test': 'forward s_web/ 200', 'far.test': 'no server' });

    await proxy.change({ proxy: caddy('worker') });
    expect(proxy.tryAll()['web.test']).toBe('dropped: no access');
  });
});

it('Docker Flow Proxy lists the routes in labels', async () => {
  const routed = (path: string, ...more: string[]) =>
    whoami({ deploy: { labels: ['com.df.notify=true', 'com.df.port=80', `com.df.servicePath=${path}`, ...more] } });
  const proxy = await openProxy({
    proxy: { image: 'vfarcic/docker-flow-proxy', environment: { LISTENER_ADDRESS: 'listener', MODE: 'swarm' } },
    listener: { image: 'vfarcic/docker-flow-swarm-listener', volumes: [socket], ...on('manager') },
    api: routed('/api'),
    hidden: routed('/api/v2'),
    odd: routed('/odd', 'com.df.httpsOnly=true'),
  });

  expect(proxy.tryAll()).toEqual({
    s_api: 'forward s_api/api 200',
    s_hidden: 'taken by s_api, forward s_api/api/v2 200',
    s_odd: 'forward s_odd/odd 200, unknown com.df.httpsOnly',
  });
});
