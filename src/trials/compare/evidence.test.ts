// The base is the evidence: whatever it had, and the change still asks for, must still be there.

import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { judgementsIn, planAlone, planChange, stopping, swarmWith } from '../judge/testing/asking';

const stack = (services: object, more: object = {}) => [
  JSON.stringify(
    { services, networks: { edge: { external: true }, lonely: {} }, volumes: { rows: {} }, ...more },
    null,
    1,
  ),
];

const codesOf = async (before: readonly string[], after: readonly string[]) =>
  stopping(await planChange(before, after));

describe('a name', () => {
  const job = (host: string, more: object = {}, ofCache: object = {}) =>
    stack({
      cache: { image: 'redis:7', networks: ['edge'], ...ofCache },
      migrate: {
        image: 'acme/app:1',
        networks: ['edge'],
        environment: { CACHE_URL: `redis://${host}:6379` },
        deploy: { mode: 'replicated-job' },
        ...more,
      },
    });

  it.each([
    ['is misspelt', job('cachex'), ['lost-server:shop_migrate']],
    ['leaves the network', job('cache', {}, { networks: ['lonely'] }), ['lost-server:shop_migrate']],
    ['becomes a public one', job('cache.example.test'), []],
    ['moves into the hosts file', job('store', { extra_hosts: ['store:192.0.2.1'] }), []],
    ['becomes an alias', job('store', {}, { networks: { edge: { aliases: ['store'] } } }), []],
  ])('that a job has resolved %s', async (_, after, expected) => {
    expect(await codesOf(job('cache'), after)).toEqual(expected);
  });

  it('is missed in one of two variables, and an added one is new', async () => {
    const web = (environment: object) =>
      job('cache', { deploy: {}, environment: { CACHE_URL: 'redis://cache/0', ...environment } });
    const before = web({ QUEUE_URL: 'redis://cache/1' });

    expect(await codesOf(before, web({ QUEUE_URL: 'redis://cachex/1' }))).toEqual(['lost-server:shop_migrate']);
    expect(await codesOf(web({}), web({ QUEUE_URL: 'redis://store/1' }))).toEqual([]);
  });

  it('that stays in its variable isn’t replaced by a name beside it, or by one in another variable', async () => {
    const web = (environment: object) => job('cache', { deploy: {}, environment });
    const before = web({ CACHE_URL: 'redis://cache/0', QUEUE_URL: 'redis://cache/1' });

    const beside = web({ CACHE_URL: 'redis://cache/0', QUEUE_URL: 'redis://cache/1,redis://store/1' });
    const elsewhere = web({ CACHE_URL: 'redis://cache/0', MAIL_URL: 'redis://store/1' });
    expect([await codesOf(before, beside), await codesOf(before, elsewhere)]).toEqual([[], []]);
  });

  it('that no service had may be outside the swarm', async () => {
    expect(await codesOf(job('nas'), job('backup'))).toEqual([]);
  });
});

describe('a route', () => {
  const traefik = (more: object = {}) => ({
    image: 'traefik:v3.6',
    command: ['--providers.swarm', '--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    networks: ['edge'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
    deploy: { placement: { constraints: ['node.role == manager'] } },
    ...more,
  });
  const site = (networks: string[], labels: object = {}) => ({
    image: 'nginx:1.27',
    networks,
    deploy: {
      labels: {
        'traefik.enable': 'true',
        'traefik.http.routers.web.rule': 'Host(`shop.test`)',
        'traefik.http.services.web.loadbalancer.server.port': '80',
        ...labels,
      },
    },
  });

  it('that the copy can’t serve still needs its proxy’s network', async () => {
    const labels = { 'traefik.http.routers.web.middlewares': 'login@file' };
    const on = (...networks: string[]) => stack({ traefik: traefik(), web: site(networks, labels) });

    expect(await codesOf(on('edge'), on('lonely'))).toEqual(['lost-server:shop_web']);
    expect(await codesOf(on('edge', 'lonely'), on('edge'))).toEqual([]);
  });

  it('needs the network of a proxy that isn’t in view', async () => {
    const labels = { caddy: 'shop.test', 'caddy.reverse_proxy': '{{upstreams 80}}' };
    const on = (...networks: string[]) => stack({ web: { image: 'nginx:1.27', networks, deploy: { labels } } });

    expect(await codesOf(on('edge'), on('lonely'))).toEqual(['lost-server:shop_web']);
    expect(await codesOf(on('edge', 'lonely'), on('edge'))).toEqual([]);
  });

  const served = (more?: object) => stack({ traefik: traefik(more), web: site(['edge']) });
  const listFields = ({ stacks }: Awaited<ReturnType<typeof planChange>>) =>
    stacks.flatMap(({ plan }) => plan?.services ?? []).flatMap(({ fields }) => fields);

  it('isn’t kept by an assumed constraint, whose edits are listed as they are written', async () => {
    const removed = await planChange(served(), served({ deploy: {} }));
    const added = await planChange(served({ deploy: {} }), served());

    expect(stopping(removed).join()).toContain('needs-manager');
    expect(JSON.stringify(removed.difference.assumptions)).not.toContain('only on managers');
    expect(stopping(added)).toEqual([]);
    expect(listFields(added).map((field) => [field.old, String(field.new)])).toEqual([
      [undefined, 'node.role == manager'],
    ]);
  });

  it.each([
    ['its provider', { command: ['--entrypoints.web.address=:80'] }],
    ['its socket', { volumes: [] }],
  ])('isn’t kept by an assumed Traefik if the real one loses %s', async (_, more) => {
    expect(await codesOf(served(), served(more))).not.toEqual([]);
  });

  it.each([
    ['arrives', site(['edge']), ['lost-server:shop_web']],
    ['has a wrong port', site(['edge'], { 'traefik.http.services.web.loadbalancer.server.port': '81' }), []],
    ['has a wrong network', site(['lonely'], { 'traefik.swarm.network': 'edge' }), []],
    ['crashes', { ...site(['edge']), command: ['sh', '-c', 'exit 3'] }, []],
  ])('is lost with its proxy’s provider only if it arrived before: it %s', async (_, web, expected) => {
    const withoutProvider = traefik({ command: ['--entrypoints.web.address=:80'] });

    const stops = await codesOf(stack({ traefik: traefik(), web }), stack({ traefik: withoutProvider, web }));
    expect(stops).toEqual(expected);
  });
});

describe('a file', () => {
  const secrets = { token: { external: true }, next: { external: true } };
  const app = (more: object) => stack({ web: { image: 'acme/app:1', ...more } }, { secrets, configs: secrets });
  const environment = { TOKEN_PATH: '/run/secrets/token' };
  const command = (script: string) => ['sh', '-c', `${script}; exec serve`];
  const optional = command('[ -f /run/secrets/token ] && cat /run/secrets/token');

  it.each([
    ['a variable names', { environment }, {}, ['missing-secret:shop_web']],
    ['a flag names', { command: ['--token=/run/secrets/token'] }, {}, ['missing-secret:shop_web']],
    ['nothing names', {}, {}, []],
    ['a script tests first', { command: optional }, {}, []],
    ['another one replaces', { environment }, { secrets: [{ source: 'next', target: 'token' }] }, []],
  ])('is a secret that %s', async (_, settings, instead, expected) => {
    expect(await codesOf(app({ ...settings, secrets: ['token'] }), app({ ...settings, ...instead }))).toEqual(expected);
  });

  it.each([
    ['prom/prometheus:v3.5.0', 'prom/prometheus:v3.5.0', 'harm'],
    ['prom/prometheus:v3.5.0', 'prom/prometheus:v3.6.0', 'doubt'],
    ['acme/app:1', 'acme/app:1', 'doubt'],
  ])('is a config that %s lacks, and %s may have itself: %s', async (old, image, level) => {
    const environment = { RULES: '/etc/rules.yml' };
    const configs = [{ source: 'token', target: '/etc/rules.yml' }];
    const change = await planChange(app({ image: old, environment, configs }), app({ image, environment }));

    expect(judgementsIn(change).filter(({ problem }) => problem.code === 'lost-file')).toMatchObject([
      { level, isListed: true, outcome: level === 'harm' ? 'stops' : 'passes' },
    ]);
  });
});

describe('a database’s files', () => {
  const db = (more: object = {}) => ({
    image: 'postgres:17',
    environment: { POSTGRES_PASSWORD: 'x' },
    volumes: ['rows:/var/lib/postgresql/data'],
    deploy: { placement: { constraints: ['node.role == manager'] } },
    ...more,
  });
  const before = stack({ db: db() });
  const renamed = stack({ postgres: db() });

  it('stay open in a renamed service, in the base and in a swarm', async () => {
    const cluster = await swarmWith(before);
    const trial = { host: nodeTimers, prune: true };

    expect(await codesOf(before, renamed)).toEqual(['shared-data:shop_postgres']);
    expect(stopping(await planAlone(renamed, { cluster }))).toEqual(['shared-data:shop_postgres']);
    expect(stopping(await planChange(before, renamed, { trial }))).toEqual([]);
  });

  it('are reported once for a copied service', async () => {
    expect(await codesOf(before, stack({ db: db(), db2: db() }))).toEqual(['shared-data:shop_db2']);
  });
});
