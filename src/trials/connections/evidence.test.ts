import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import { english, say } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { TriedConnection } from './connection';
import type { Services } from './testing/stacks';
import { client, nginx, openSwarm, postgres, routedSite, traefik, whoami } from './testing/stacks';
import { compareAroundChange } from './try-all';
import { tryOnCopy } from './try-on-copy';

useShellLibrary();

const volumes = [{ type: 'volume', source: 'v', target: '/var/lib/postgresql/data' }];

const summary = ({ result, isPartial, code }: TriedConnection) =>
  `${isPartial ? 'partly' : result} ${code ?? ''}`.trim();

/** Summarizes the connections of each service, other than its published ports. */
function byService(tried: readonly TriedConnection[]): Record<string, string> {
  const own = tried.filter(({ kind }) => kind !== 'port');
  const resultsOf = (name: string) => own.filter(({ service }) => service === name).map(summary);
  return Object.fromEntries(own.map(({ service }) => [service.replace('s_', ''), resultsOf(service).join(', ')]));
}

async function change(before: Services | undefined, after: Services, images?: string) {
  const { trial, deploy } = await openSwarm('28', images);
  if (before) await deploy(before);
  const compare = await compareAroundChange(trial);
  await deploy(after);
  return compare();
}

const resultsIn = async (services: Services, images?: string) =>
  byService((await change(undefined, services, images)).connections);

describe('the port of a known server', () => {
  it('comes from a sibling, a field, a flag or the server itself', async () => {
    expect(
      await resultsIn({
        db: postgres({
          files: { '/docker-entrypoint-initdb.d/1.sh': 'echo' },
          volumes,
        }),
        moved: { image: 'redis:7', command: 'redis-server --port 7000' },
        usual: client({ DB_HOST: 'db' }),
        guess: client({ CACHE_HOST: 'moved' }),
        sibling: client({ Db__Host: 'db', Db__Port: '5433' }),
        field: client({ MAIN: 'Host=db;Port=5433;Database=shop' }),
        right: client({ MAIN: 'host=db port=5432' }),
        flag: client({}, { command: '--host db --port 5433' }),
      }),
    ).toEqual({
      usual: 'works',
      guess: 'partly',
      sibling: 'fails port-not-served',
      field: 'fails port-not-served',
      right: 'works',
      flag: 'fails port-not-served',
    });
  });

  it('is hidden only by a file that can change it', async () => {
    const mysql = (settings: string) => ({
      image: 'mysql:8.4',
      environment: { MYSQL_ROOT_PASSWORD: 'x' },
      files: { '/etc/mysql/conf.d/my.cnf': `[mysqld]\n${settings}\n` },
    });
    const scrape = 'scrape_configs: [{job_name: a, dns_sd_configs: [{names: [a], type: A, port: 9100}]}]';

    expect(
      await resultsIn({
        meter: { image: 'prom/prometheus:v3.0.0', files: { '/etc/prometheus/prometheus.yml': scrape } },
        tuned: mysql('max_connections = 500\nbind-address = 0.0.0.0'),
        moved: mysql('port = 3307'),
        local: mysql('bind-address = 127.0.0.1'),
        a: client({ A_URL: 'http://meter:9090', B_URL: 'http://meter:9100' }),
        b: client({ DB_HOST: 'tuned' }),
        c: client({ DB_HOST: 'moved', CACHE_HOST: 'local' }),
      }),
    ).toEqual({ meter: 'partly', a: 'works, fails port-not-served', b: 'works', c: 'partly, partly' });
  });
});

describe('the port of an own image', () => {
  const images = `recorded:
  acme/web:1: {config: {ExposedPorts: {80/tcp: {}}}}
  acme/web:2: {config: {ExposedPorts: {8080/tcp: {}}}}`;
  const stack = (web: Services[string]) => ({ app: client({ WEB_URL: 'http://web' }), web });

  it.each([
    ['exposes another port', { image: 'acme/web:2' }, 'partly other-port', 'harm'],
    ['gets the port from a variable', { image: 'acme/web:2', environment: { PORT: '80' } }, 'works', undefined],
    ['may get the port from an argument', { image: 'acme/web:2', command: 'serve 80' }, 'partly', undefined],
    ['has an unknown tag', { image: 'acme/web:3' }, /^partly( unknown-port)?$/, undefined],
  ])('after an update to an image that %s', async (_, web, result, level) => {
    const { connections, changes } = await change(stack({ image: 'acme/web:1' }), stack(web), images);

    expect(connections.map(summary)).toEqual([result instanceof RegExp ? expect.stringMatching(result) : result]);
    expect(changes[0]?.level).toBe(level);
  });

  it('is only a doubt if it did not match before, and asks for the registry if nothing is known', async () => {
    const { changes } = await change(stack({ image: 'acme/other' }), stack({ image: 'acme/web:2' }), images);
    expect(changes.map(({ level }) => level)).toEqual(['doubt']);

    const { connections } = await change(undefined, stack({ image: 'acme/other' }), images);
    expect(connections).toMatchObject([{ isPartial: true, nextStep: 'read-images' }]);
  });
});

describe('a password', () => {
  const cache = { image: 'redis:7', command: ['redis-server', '--requirepass', 'fig-roll'] };
  const login = (DB_USER: string, DB_PASSWORD: string) => client({ DB_HOST: 'db', DB_USER, DB_PASSWORD });

  it("fails a connection only if it differs from the server's for that user", async () => {
    const { connections } = await change(undefined, {
      cache,
      db: postgres(),
      right: client({ REDIS_HOST: 'cache', REDIS_PASSWORD: 'fig-roll' }),
      wrong: client({ REDIS_HOST: 'cache', REDIS_PASSWORD: 'plum-jam' }),
      url: client({ QUEUE: 'redis://:plum-jam@cache' }),
      owner: login('postgres', 'plum-jam'),
      guest: login('guest', 'plum-jam'),
    });

    const refused = 'fails other-password';
    expect(byService(connections)).toEqual({
      right: 'works',
      wrong: refused,
      url: refused,
      owner: refused,
      guest: 'partly untried-login',
    });
    expect(JSON.stringify(connections)).not.toMatch(/plum-jam|fig-roll/);
  });

  it('may be the one with which a database created its data', async () => {
    const db = (POSTGRES_PASSWORD: string) => postgres({ environment: { POSTGRES_PASSWORD }, volumes });
    const { trial, deploy } = await openSwarm();
    await deploy({ db: db('old') });
    await deploy({ db: db('new'), kept: login('postgres', 'old'), wrong: login('postgres', 'other') });

    const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers });
    expect(byService(tried)).toEqual({ kept: 'works', wrong: 'fails other-password' });
  });

  it('and a host that come from example values fail nothing', async () => {
    const { trial, deploy } = await openSwarm();
    const examples = ['made-up', 'https://made.example.com'].map((value) => ({
      kind: 'value' as const,
      value,
      path: [],
      what: say('a variable'),
    }));
    const compare = await compareAroundChange(trial, undefined, undefined, () => examples);
    await deploy({
      cache,
      app: client({ REDIS_HOST: 'cache', REDIS_PASSWORD: 'made-up', HOOK_URL: 'https://made.example.com' }),
    });

    expect(byService((await compare()).connections)).toEqual({ app: 'not checked stand-in' });
  });
});

it("a service's name counts in any variable that isn't a list, and in Varnish's backends", async () => {
  const backends = `# backend old { .host = "tasks.gone"; }
backend a { .probe = { .url = "/"; } .host = "near"; }
backend b {
  .host = "tasks.wbe";
  .port = "80";
}`;
  const { connections } = await change(undefined, {
    near: whoami(),
    far: whoami({ networks: ['back'] }),
    base: client({ API_BASE_URL: 'http://far' }),
    issuer: client({ TOKEN_ISSUER: 'http://near/realm' }),
    browser: client({ PUBLIC_URL: 'http://far' }),
    list: client({ CORS_ORIGINS: 'http://far', NO_PROXY: 'far', DB_NAME: 'far' }),
    cache: { image: 'varnish:7.6', files: { '/etc/varnish/default.vcl': backends } },
  });

  expect(byService(connections)).toEqual({
    base: 'fails no-shared-network',
    issuer: 'works',
    browser: 'not checked',
    cache: 'works, fails unknown-name',
  });
  expect(connections.find(({ host }) => host === 'tasks.wbe')?.declaredIn).toMatchObject({ line: 4 });
});

describe('a route', () => {
  const proxy = traefik();
  const rule = 'Host(`web.test`)';
  const virtual = (endpoint_mode: string) => {
    const site = routedSite(endpoint_mode);
    return { ...site, deploy: { endpoint_mode, labels: [...site.deploy.labels, 'traefik.swarm.lbswarm=true'] } };
  };

  it('is a standby only if it takes the same requests with a chosen priority', async () => {
    expect(
      await resultsIn({
        proxy,
        web: routedSite('web'),
        closed: routedSite('closed', { rule, priority: 1 }),
        api: routedSite('api', { rule: `${rule} && PathPrefix(\`/api\`)`, priority: 2 }),
      }),
    ).toEqual({ web: 'works', closed: 'works standby', api: 'fails wrong-service' });
  });

  it("is judged beside Traefik's unread folder, but not beside its unread file of settings", async () => {
    const resultWith = async (target: string) => {
      const edge = traefik({ volumes: [...proxy.volumes, { type: 'volume', source: 'v', target }] });
      return (await resultsIn({ proxy: edge, web: routedSite('web') })).web;
    };

    expect(await resultWith('/etc/traefik')).toBe('works');
    expect(await resultWith('/etc/traefik/traefik.yml')).not.toBe('works');
  });

  it('with lbswarm needs a virtual IP', async () => {
    expect(await resultsIn({ proxy, vip: virtual('vip'), dnsrr: virtual('dnsrr') })).toEqual({
      vip: 'works',
      dnsrr: 'fails proxy-error',
    });
  });

  it('fails on a port that is published only for UDP', async () => {
    const edge = traefik({ ports: ['80:80/udp', '8080:8080'] });
    expect(await resultsIn({ proxy: edge, web: routedSite('web') })).toEqual({ web: 'fails unpublished-port' });
  });

  it('may have a tunnel in front that ends a loop of redirects, if its port is not published', async () => {
    const loop = (more = {}) =>
      nginx('listen 80; location / { return 301 /; } location /a { proxy_pass http://web; return 301 /a; }', more);
    const results = await resultsIn({ inside: loop(), outside: loop({ ports: ['80:80'] }), web: whoami() });

    expect(results.inside).toContain('not checked redirect-loop');
    expect(results.outside).toContain('fails redirect-loop');
  });

  it('does not fail by a health check that an unknown setting may change', async () => {
    const checked = (name: string, more = {}) =>
      routedSite(name, {}, { [`services.${name}.loadbalancer.healthcheck.path`]: '/gone', ...more });
    const unknown = { 'services.odd.loadbalancer.healthcheck.mode': 'grpc' };
    const results = await resultsIn({ proxy, web: checked('web'), odd: checked('odd', unknown) });

    expect(results).toEqual({ web: 'fails proxy-health-check', odd: expect.stringMatching(/^partly/) });
  });
});

it('the old tasks of a paused update are judged by their own networks', async () => {
  const { trial, deploy } = await openSwarm();
  const stack = (network: string) => ({
    app: client({ API_URL: 'http://api' }, { networks: [network], deploy: { replicas: 2 } }),
    api: whoami({ networks: [network] }),
  });
  const tried = async () => tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers });

  await deploy(stack('front'));
  trial.changePrecedents('s_app', () => [{ Kind: 'failed', Err: 'task: non-zero exit (1)', When: {} }]);
  await deploy(stack('back'));
  const [connection] = await tried();
  expect(summary(connection!)).toBe('fails no-shared-network');
  expect(english(connection!.cause!)).toMatch(/^The update of s_app has stopped/);

  trial.changePrecedents('s_app', () => []);
  await deploy(stack('back'));
  expect((await tried()).map(summary)).toEqual(['works']);
});

it('a task of a crash loop does not make a connection work while it runs', async () => {
  const images = 'images: [{name: acme/bad, ports: [80], behaviour: {listens: [80], runsFor: 3s, exitCode: 3}}]';
  const { trial, deploy } = await openSwarm('28', images);
  await deploy({
    app: client({ A_URL: 'http://bad', B_URL: 'http://good' }),
    bad: { image: 'acme/bad' },
    good: whoami(),
  });
  const runs = () =>
    trial
      .all('task')
      .some(({ Spec, Status }) => Status.State === 'running' && Spec.ContainerSpec?.Image?.includes('bad'));
  await trial.pass(60_000, runs);

  const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers });
  expect(tried.map(({ cause }) => cause && english(cause))).toEqual(['s_bad keeps crashing.', undefined]);
});

it('a published port is tested only for TCP', async () => {
  const { connections } = await change(undefined, { web: whoami({ ports: ['8080:80', '8081:80/udp'] }) });
  expect(connections.map(summary)).toEqual(['works', 'not checked']);
});

it("a dotted name that ends in another network is not mistaken for a server's missing alias", async () => {
  const app = client({ A_URL: 'http://api.s_back' }, { networks: ['front'] });
  expect(await resultsIn({ app, api: whoami({ networks: ['front', 'back'] }) })).toEqual({
    app: 'fails no-shared-network',
  });
});
