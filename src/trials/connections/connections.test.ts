import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { planStack } from '../report/testing/planned';
import '../../imitations/guests/install';
import { folderWith } from '../../../test/testing/folder';
import { disk } from '../../client/user-files/node/disk';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { readCluster, readSnapshot } from '../../stack/snapshot/read-swarm';
import { fullReport } from '../doctor/examine';
import { readForReport } from '../doctor/read-for-report';
import type { TriedConnection } from './connection';
import type { Services } from './testing/stacks';
import { client, nginx, openSwarm, postgres, routed, stackOf, traefik, traefikWith, whoami } from './testing/stacks';
import { compareAroundChange } from './try-all';
import { tryOnCopy } from './try-on-copy';
import { connectionCounts, connectionLine, distinctBrokenConnections, sharedNameConnections } from './words';

useShellLibrary();

const linesOf = (connections: readonly TriedConnection[]) =>
  distinctBrokenConnections(connections).map(connectionLine).map(english);
const resultsOf = (connections: readonly Pick<TriedConnection, 'result' | 'isPartial'>[]) =>
  connections.map(({ result, isPartial }) => (isPartial ? 'partly' : result));

const pass = (target: string) => `listen 80; location / { proxy_pass http://${target}; }`;
const haproxy = (server: string, more = {}) => ({
  image: 'haproxy:3.0',
  files: {
    '/usr/local/etc/haproxy/haproxy.cfg': `defaults\n  mode http\nfrontend in\n  bind :80\n  default_backend app\nbackend app\n  server one ${server}\n`,
  },
  ...more,
});
const caddy = (server: string) => ({
  image: 'caddy:2',
  files: { '/etc/caddy/Caddyfile': `:80 {\n  handle /api/* {\n    reverse_proxy ${server}\n  }\n}\n` },
});
const moved = whoami({ command: ['--port', '8080'] });
const aliased = (...aliases: string[]) => whoami({ networks: { default: { aliases } }, deploy: { replicas: 2 } });
const board = { 'traefik.enable': 'true', 'traefik.http.routers.board.service': 'api@internal' };
const databaseUrl = { DB_URL: 'postgres://shop:hunter2@db/shop' };

/**
 * Each case has a working stack, the changed services that break it, and the expected message about the broken
 * connection.
 */
const faults: Readonly<Record<string, readonly [Services, Services, RegExp]>> = {
  'a Traefik router without a port label': [
    { proxy: traefik({}, { ...board, 'traefik.http.services.board.loadbalancer.server.port': '9999' }) },
    { proxy: traefik({}, board) },
    /^Route board → s_proxy: The proxy s_proxy drops the route: .*port is missing/,
  ],
  'a published port on which nginx does not listen': [
    { site: nginx('listen 80;', { ports: ['8089:80'] }) },
    { site: nginx('listen 80;', { ports: ['8089:8080'] }) },
    /^Published port 8089 → s_site:8080: s_site refuses connections on port 8080. It listens on 80\.$/,
  ],
  'an internet host used from an internal network': [
    { app: client({ HOOK_URL: 'https://hooks.example.com/done' }, { networks: ['closed', 'back'] }) },
    { app: client({ HOOK_URL: 'https://hooks.example.com/done' }, { networks: ['closed'] }) },
    /^s_app → hooks.example.com:443 \(HOOK_URL\): .* all its networks are internal/,
  ],
  'a mail server outside an internal network': [
    { app: client({ SMTP_HOST: 'mail.example.com:587' }) },
    { app: client({ SMTP_HOST: 'mail.example.com', SMTP_PORT: '587' }, { networks: ['closed'] }) },
    /mail.example.com:587 .* all its networks are internal/,
  ],
  "a client that loses its database's network": [
    { app: client(databaseUrl, { networks: ['front', 'back'] }), db: postgres({ networks: ['back'] }) },
    { app: client(databaseUrl, { networks: ['front'] }) },
    /^s_app → db:5432 \(DB_URL\): db doesn't resolve, because s_app and s_db share no network/,
  ],
  'a database that changes its port': [
    { app: client({ DB_HOST: 'db', DB_PORT: '5432' }), db: postgres() },
    { db: postgres({ command: ['postgres', '-p', '5433'] }) },
    /refuses connections on port 5432. It listens on 5433/,
  ],
  'a cache that is scaled to zero': [
    { app: client({}, { command: ['--cache', 'redis://cache'] }), cache: { image: 'redis:7' } },
    { cache: { image: 'redis:7', deploy: { replicas: 0 } } },
    /cache:6379 \(command\): s_cache has no running task/,
  ],
  'an upstream of nginx that changes its port': [
    { proxy: nginx(pass('app')), app: whoami() },
    { app: moved },
    /^s_proxy → app:80 \(\/etc\/nginx\/conf.d\/default.conf:1\): .* It listens on 8080/,
  ],
  'an upstream whose own nginx changes its port': [
    { proxy: nginx(pass('app:8080')), app: nginx('listen 8080;') },
    { app: nginx('listen 9090;') },
    /port 8080. It listens on 9090/,
  ],
  'an upstream that leaves the network of a running nginx': [
    { proxy: nginx(pass('app')), app: whoami() },
    { app: whoami({ networks: ['back'] }) },
    /s_proxy and s_app share no network/,
  ],
  'a variable in nginx without a resolver': [
    { proxy: nginx(`resolver 127.0.0.11; set $to app; ${pass('$to:80')}`), app: whoami() },
    { proxy: nginx(`set $to app; ${pass('$to:80')}`) },
    /no resolver defined to resolve app/,
  ],
  'an HAProxy backend that changes its port': [
    { proxy: haproxy('app:80'), app: whoami() },
    { app: moved },
    /haproxy.cfg:7\): .* It listens on 8080/,
  ],
  'a published port that HAProxy does not bind': [
    { proxy: haproxy('app:80', { ports: ['80:80'] }), app: whoami() },
    { proxy: haproxy('app:80', { ports: ['80:80', '81:8080'] }) },
    /port 8080. It listens on 80/,
  ],
  'an upstream of Caddy that changes its port': [
    { proxy: caddy('app:80'), app: whoami() },
    { app: moved },
    /Caddyfile\): .* It listens on 8080/,
  ],
  'a BusyBox httpd that changes its port': [
    { proxy: caddy('app:80'), app: { image: 'busybox', command: 'httpd -f -p 80' } },
    { app: { image: 'busybox', command: 'httpd -f -p 8080' } },
    /It listens on 8080/,
  ],
  'a Python server that changes its port': [
    { proxy: caddy('app:8000'), app: { image: 'python:3.12-alpine', command: 'python -m http.server 8000' } },
    { app: { image: 'python:3.12-alpine', command: 'python -m http.server 9000' } },
    /It listens on 9000/,
  ],
  'a password-protected route to the wrong port': [
    { proxy: traefik(), app: whoami(routed(80)) },
    {
      app: whoami(
        routed(8080, {
          'traefik.http.routers.app.middlewares': 'auth',
          'traefik.http.middlewares.auth.basicauth.users': 'a:b',
        }),
      ),
    },
    /^Route app → s_app: s_app refuses connections on port 8080/,
  ],
  "a route on a network that Traefik isn't on": [
    { proxy: traefik(), app: { image: 'acme/app', ...routed(80) } },
    { app: { image: 'acme/app', networks: ['back'], ...routed(80) } },
    /s_app on the network s_back, but isn’t on that network/,
  ],
  'a Traefik route with a missing middleware': [
    { proxy: traefik(), app: whoami(routed(80)) },
    { app: whoami(routed(80, { 'traefik.http.routers.app.middlewares': 'auth' })) },
    /middleware "auth@swarm" does not exist/,
  ],
  "a Traefik route that isn't enabled": [
    { proxy: traefik(), app: whoami(routed(80)) },
    { app: whoami(routed(80, { 'traefik.enable': undefined })) },
    /isn't enabled/,
  ],
  'a Traefik that moves to a worker node': [
    { proxy: traefik(), app: whoami(routed(80)) },
    { proxy: traefik({ deploy: { placement: { constraints: ['node.role==worker'] } } }) },
    /doesn't read the labels/,
  ],
  'conflicting Traefik network labels for Docker and Swarm': [
    { proxy: traefik(), app: whoami(routed(80, { 'traefik.swarm.network': 's_default' })) },
    { app: whoami(routed(80, { 'traefik.swarm.network': 's_default', 'traefik.docker.network': 's_default' })) },
    /both Docker and Swarm labels are defined/,
  ],
  'an alias that moves to another service': [
    { app: client({ API_URL: 'http://api' }), blue: aliased('api'), green: aliased() },
    { blue: aliased(), api2: aliased('api') },
    /api resolves to s_api2, s_blue. The engine still keeps this alias for s_blue/,
  ],
};

it.each(Object.entries(faults))(
  'plan and doctor report a broken connection for %s, and none in the working stack',
  async (_, [sound, change, line]) => {
    const { trial, deploy } = await openSwarm();
    await deploy(sound);
    const cluster = await readCluster(trial.client);
    const before = await tryOnCopy({ cluster, host: nodeTimers });
    expect(new Set(before.map(({ result }) => result))).toEqual(new Set(['works']));

    const plan = await planStack({ ...stackOf({ ...sound, ...change }), stack: 's', cluster, host: nodeTimers });
    expect(plan.connectionChanges).toMatchObject([{ level: 'harm', message: expect.stringMatching(line) }]);

    await deploy({ ...sound, ...change });
    const { problems } = await fullReport({ swarm: await readForReport(trial.client), host: nodeTimers });
    const warnings = problems.filter(({ code }) => code === 'broken-connection').map(({ message }) => english(message));
    expect(warnings).toEqual([expect.stringContaining(plan.connectionChanges[0]!.message.split(': ').at(-1)!)]);
    expect(JSON.stringify([plan.connections, warnings])).not.toContain('hunter2');
  },
);

describe('connections in a plan for an empty swarm', () => {
  const plan = (services: Services, more = {}) =>
    planStack({ ...stackOf(services), stack: 's', host: nodeTimers, ...more });

  it.each([
    ['shop_default', 'not checked'],
    ['s_back', 'fails'],
  ])(
    'plan reports a route on the Traefik network %s as "%s", since the stack\'s name may be a guess',
    async (network, result) => {
      const app = whoami({ networks: ['default', 'back'], ...routed(80, { 'traefik.swarm.network': network }) });
      expect(resultsOf((await plan({ proxy: traefik({ ports: [] }), app })).connections!)).toEqual([result]);
    },
  );

  it('plan finds a wrong port in an nginx configuration that is bind-mounted from a local file', async () => {
    const folder = folderWith({});
    const source = path.join(folder, 'site.conf');
    fs.writeFileSync(source, 'server { listen 80; }');
    const volumes = [{ type: 'bind', source, target: '/etc/nginx/conf.d/default.conf' }];
    const services = { site: { image: 'nginx:1.27', ports: ['80:8080'], volumes } };
    expect(resultsOf((await plan(services, { disk })).connections!)).toEqual(['fails']);
    expect(resultsOf((await plan(services)).connections!)).toEqual(['partly', 'not checked']);
  });
});

/** Stacks with a connection that fails in the simulation, but may work in a real swarm. */
const doubts: Readonly<Record<string, readonly [Services, readonly string[]]>> = {
  'the ports of an unknown image': [
    { app: client({ API_URL: 'http://api:9999' }), api: { image: 'acme/api', ports: ['80:3000'] } },
    ['partly', 'partly'],
  ],
  'a name that a host outside the swarm may have': [{ app: client({ DB_HOST: 'nas' }) }, ['not checked']],
  'a value that only equals the name of a service': [
    { app: client({ FLAVOUR: 'db' }), db: postgres({ networks: ['back'] }) },
    ['not checked'],
  ],
  'an address that a command only prints': [
    { app: { image: 'alpine', command: ['sh', '-c', 'echo see https://example.com; sleep 1d'], networks: ['closed'] } },
    ['not checked'],
  ],
  'an internet host reached through a web proxy': [
    {
      app: client({ HOOK_URL: 'https://a.example.com', HTTPS_PROXY: 'http://10.9.9.9:3128' }, { networks: ['closed'] }),
    },
    ['not checked'],
  ],
  'an nginx whose configuration is in a volume': [
    {
      site: {
        image: 'nginx:1.27',
        ports: ['80:8080'],
        volumes: [{ type: 'volume', source: 'v', target: '/etc/nginx/conf.d' }],
      },
    },
    ['partly'],
  ],
  'a host variable that a database only inherits from a shared file': [
    {
      db: postgres({ environment: { POSTGRES_PASSWORD: 'x', REDIS_HOST: 'cache' } }),
      cache: { image: 'redis:7', networks: ['back'] },
    },
    ['not checked'],
  ],
  'a port that a plugin opens': [{ mq: { image: 'rabbitmq:4', ports: ['1883:1883'] } }, ['not checked']],
  'a container that serves no port yet': [
    { box: { image: 'alpine', command: 'sleep 1d', ports: ['80:80'] } },
    ['not checked'],
  ],
  'a UDP port': [{ site: { image: 'nginx:1.27', ports: ['53:53/udp'] } }, ['not checked']],
  'a route in a swarm without Traefik': [{ app: whoami(routed(undefined)) }, ['not checked']],
  'a Traefik middleware defined in a bind-mounted folder': [
    {
      proxy: traefik(
        {
          command: ['--providers.swarm', '--providers.file.directory=/routes'],
          volumes: ['/var/run/docker.sock:/var/run/docker.sock', '/tmp:/routes'],
        },
        { 'traefik.enable': 'false' },
      ),
      app: whoami(routed(80, { 'traefik.http.routers.app.middlewares': 'auth@file' })),
    },
    ['works', 'partly'],
  ],
  'the unused port of a router that only redirects': [
    {
      proxy: traefikWith(['--entrypoints.web.forwardedheaders.trustedips=192.0.2.1']),
      app: whoami(
        routed(9999, {
          'traefik.http.routers.app.middlewares': 'up',
          'traefik.http.middlewares.up.redirectscheme.scheme': 'https',
        }),
      ),
    },
    ['works', 'partly'],
  ],
};

describe('testing connections on a copy of a running swarm', () => {
  it.each(Object.entries(doubts))('the connection test reports no failure for %s', async (_, [services, results]) => {
    const { trial, deploy } = await openSwarm();
    await deploy(services);
    expect(resultsOf(await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers }))).toEqual(results);
  });

  it('the connection test reports no failure if a snapshot hides a config and a variable', async () => {
    const { trial, deploy } = await openSwarm();
    await deploy({ site: nginx('listen 8080;', { ports: ['80:8080'] }), app: client(databaseUrl), db: postgres() });
    const results = resultsOf(await tryOnCopy({ cluster: await readSnapshot(trial.client), host: nodeTimers }));
    expect(results).toEqual(['partly']);
  });

  it('the connection test also covers a client service that keeps crashing', async () => {
    const { trial, deploy } = await openSwarm();
    const app = { image: 'alpine', command: 'false', environment: databaseUrl };
    await deploy({ app, db: postgres({ networks: ['back'] }) });
    expect(await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers })).toMatchObject([
      {
        result: 'fails',
        code: 'no-shared-network',
        leadsTo: ['s_db'],
        question: { from: 's_app', name: 'db', port: 5432 },
      },
    ]);
  });

  it('the connection test copies services of other stacks that define parts of a Traefik route', async () => {
    const { trial, deploy } = await openSwarm();
    const shared = { 'traefik.http.middlewares.zip.compress': 'true', 'traefik.http.routers.app.rule': undefined };
    await deploy({ proxy: traefik(), parts: whoami(routed(80, shared)) });
    const labels = {
      'traefik.enable': 'true',
      'traefik.http.services.own.loadbalancer.server.port': '80',
      'traefik.http.routers.own.middlewares': 'zip',
      'traefik.http.routers.own.service': 'app',
    };
    await deploy({ web: whoami({ deploy: { labels } }) }, 'other');
    const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers, stack: 'other' });
    expect(resultsOf(tried)).toEqual(['works']);
  });

  it("the connection test doesn't report a moved alias once the client's node has left the network", async () => {
    const { trial, deploy } = await openSwarm();
    const [sound, change] = faults['an alias that moves to another service']!;
    await deploy(sound);
    await deploy({ ...sound, ...change });
    const cluster = await readCluster(trial.client);
    const tasks = cluster.tasks.map((task) => ({ ...task, CreatedAt: trial.timestamp }));
    expect(resultsOf(await tryOnCopy({ cluster: { ...cluster, tasks }, host: nodeTimers }))).toEqual(['not checked']);
  });

  it('the connection test names the services that share an alias, and counts the connection as working', async () => {
    const { trial, deploy } = await openSwarm();
    await deploy({ app: client({ API_URL: 'http://api' }), blue: aliased('api'), green: aliased('api') });
    const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers });
    expect(english(connectionLine(sharedNameConnections(tried)[0]!))).toContain('s_default: s_blue, s_green');
    expect(english(connectionCounts(tried)!)).toBe('1 connection works.');
  });

  it('the connection test skips services beyond its size limit, and still finds the broken connection', async () => {
    const { trial, deploy } = await openSwarm();
    const many = Array.from({ length: 10 }, (_, at) => [`a${at}`, client(databaseUrl)]);
    await deploy({ ...Object.fromEntries(many), db: postgres(), z: client(databaseUrl, { networks: ['back'] }) });
    const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers, maxServices: 5 });
    expect(linesOf(tried)).toEqual([expect.stringContaining('s_z')]);
    expect(english(connectionCounts(tried)!)).toBe('3 connections are partly checked, 7 not checked.');
  });
});

describe('testing connections before and after a deployment', () => {
  async function afterChange(before: Services, after: Services, profile?: '29') {
    const { trial, deploy } = await openSwarm(profile);
    await deploy(before);
    const tryAfter = await compareAroundChange(trial);
    await deploy(after);
    return (await tryAfter()).connections;
  }

  it('the connection test separates connections that a deployment breaks from those broken before', async () => {
    const app = client({ ...databaseUrl, CACHE_HOST: 'cache' });
    const db = postgres({ networks: ['back'] });
    const tried = await afterChange({ app, db, cache: { image: 'redis:7' } }, { app, db });
    expect(distinctBrokenConnections(tried)).toMatchObject([
      { host: 'cache', before: 'works', code: 'unknown-name' },
      { host: 'db', before: 'fails' },
    ]);
  });

  it('replacing tasks breaks the connection from an nginx that has cached their addresses', async () => {
    const proxy = nginx(pass('tasks.app'));
    const app = (NAME: string) => whoami({ environment: { NAME } });
    expect(
      distinctBrokenConnections(await afterChange({ proxy, app: app('a') }, { proxy, app: app('b') })),
    ).toMatchObject([{ code: 'cached-address', before: 'works' }]);
  });

  it('moving an alias to another service breaks no connection on engine 29', async () => {
    const [sound, change] = faults['an alias that moves to another service']!;
    expect(resultsOf(await afterChange(sound, { ...sound, ...change }, '29'))).toEqual(['works']);
  });
});
