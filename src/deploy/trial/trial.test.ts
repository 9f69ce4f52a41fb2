// Whole runs with trials, on a simulated swarm.
import { describe, expect, it } from 'vitest';
import type { ServiceSpec } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { Transport, TransportRequest } from '../../client/transport';
import { english } from '../../formats/message';
import { trialOfLabel } from '../../observation/temporary';
import type { Way } from '../testing/machine';
import { openSwarm } from '../testing/machine';

const { newStack, client, trial, clock } = await openSwarm(1);
let port = 8000;

/** A tool in a container answers only while the swarm's time passes. */
function watchWrites(onWrite: (request: TransportRequest) => unknown): EngineClient {
  const { transport } = client;
  const hijack: Transport['hijack'] = (request) => transport.hijack(request).finally(() => trial.pass(100));
  async function request(asked: TransportRequest) {
    if (asked.method !== 'GET' && asked.path.startsWith('/services')) await onWrite(asked);
    return transport.request(asked);
  }
  return new EngineClient({ label: 'watched', request, hijack, open: (asked) => transport.open(asked), close() {} });
}

const site = (text: string, listen = '80') => `server { listen ${listen}; location / { ${text} } }`;
const configs = { site: { file: 'site' } };
const server = (more: object = {}, deploy: object = {}) => ({
  image: 'nginx:1.27-alpine',
  configs: [{ source: 'site', target: '/etc/nginx/conf.d/default.conf' }],
  ports: [`${++port}:80`],
  stop_grace_period: '1s',
  ...more,
  deploy: { replicas: 2, ...deploy },
});
const listTrials = () => client.services.list({ filters: { label: [trialOfLabel] } });

/** Deploys `before`, and then the same services with the edits of `after`. */
async function release(before: Record<string, object>, after: Record<string, object>, way: Way = {}) {
  const stack = newStack();
  await stack.deploy({ services: before, configs }, { files: { site: site('return 200;') } });
  const listTasks = async () =>
    (await client.tasks.list({ label: [`com.docker.stack.namespace=${stack.name}`], 'desired-state': ['running'] }))
      .map(({ ID }) => ID)
      .sort();
  const [tasks, start] = [await listTasks(), clock.now()];

  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  const services = Object.fromEntries([...names].map((name) => [name, { ...before[name], ...after[name] }]));
  const [writes, specs, lines]: [string[], ServiceSpec[], string[]] = [[], [], []];
  const through = watchWrites(({ method, body }) => {
    const spec = body as ServiceSpec | undefined;
    if (spec?.Labels?.[trialOfLabel]) specs.push(spec);
    if (spec && method === 'POST') writes.push(spec.Name.replace(`${stack.name}_`, '').replace(/-\w{6}$/, ''));
  });
  const ending = await stack.deploy(
    { services, configs },
    {
      client: through,
      outcome: 'real',
      files: { site: site('return 200;') },
      on: { trial: ({ text }) => lines.push(english(text)) },
      ...way,
    },
  );

  const evidence = ending.judged?.findings.flatMap((one) => one.evidence ?? []).map(english) ?? [];
  const keepsTasks = `${await listTasks()}` === `${tasks}`;
  const result = { ...ending, writes, specs, keepsTasks, took: clock.now() - start, results: await stack.results() };
  return { ...result, text: [...lines, ...evidence].join('\n'), left: await listTrials(), stack };
}

const newTag = { image: 'nginx:1.28-alpine' };
const crash = (seconds: number) => ({
  entrypoint: ['sh', '-c', `nginx; sleep ${seconds}; echo Error: no key; exit 3`],
});

describe('a trial', () => {
  it.each([
    ['crashes at its start', crash(0), undefined, /exited with 3.*Error: no key/s],
    ['crashes after 20 seconds', crash(20), undefined, /exited with 3/],
    ['fails its health check', { healthcheck: { test: 'false', interval: '2s' } }, undefined, /health/],
    ['answers with errors', {}, site('return 500;'), /answers \/ with 500, where a running task gives 200/],
    ['refuses every page', {}, site('return 403;'), /answers \/ with 403/],
    ['listens on another port', {}, site('return 200;', '8080'), /listens on port 8080, but is called on port 80/],
  ])('keeps the running tasks, and leaves nothing behind, if the release %s', async (_, edit, text, cause) => {
    const ended = await release({ web: server() }, { web: edit }, text ? { files: { site: text } } : {});
    expect(ended).toMatchObject({ outcome: 'failed', keepsTasks: true, writes: ['web-trial'], left: [] });
    expect(ended.judged?.status).toBe(1);
    expect(ended.text).toMatch(cause);
    expect(ended.took).toBeLessThan(45_000);
  });

  it('lets a good release through, and its time counts toward the minimum uptime', async () => {
    const tried = await release({ web: server() }, { web: newTag });
    expect(tried).toMatchObject({ outcome: 'well', keepsTasks: false, writes: ['web-trial', 'web'], left: [] });
    expect(tried.text).toMatch(/Good answers: 1\./);

    const direct = await release({ web: server() }, { web: newTag }, { request: { trial: false } });
    expect(direct).toMatchObject({ outcome: 'well', writes: ['web'] });
    expect(tried.took / direct.took).toBeLessThanOrEqual(1.3);
  });

  it('waits for a slow start', async () => {
    const slow = { entrypoint: ['sh', '-c', 'sleep 100; exec nginx -g "daemon off;"'] };
    expect(await release({ web: server() }, { web: slow })).toMatchObject({ outcome: 'well' });
    expect(await release({ web: server() }, { web: slow }, { request: { timeout: 60_000 } })).toMatchObject({
      outcome: 'failed',
      text: expect.stringMatching(/hasn’t opened port 80/),
    });
  });

  it('has no port, route, alias or host name, and doesn’t restart', async () => {
    const labels = { 'traefik.enable': 'true', 'traefik.http.routers.a.rule': 'Host(`a.test`)' };
    const web = server({ labels, hostname: 'web', networks: { default: { aliases: ['www'] } } }, { labels });
    const { specs } = await release({ web }, { web: newTag });

    expect(JSON.stringify(specs)).not.toMatch(/a\.test|www|"web"|Ports|stack\.namespace|enable":"true/);
    expect(specs).toMatchObject([{ TaskTemplate: { RestartPolicy: { Condition: 'none' } } }]);
  });

  it('leaves no record if nothing has changed, and one if something has', async () => {
    const before = { web: server(), cache: { image: 'redis:7' } };
    expect((await release(before, { web: crash(0) })).results).toEqual(['1 succeeded']);

    const both = await release({ ...before, web: server() }, { web: crash(0), cache: { image: 'redis:7.4' } });
    expect(both.results).toEqual(['1 succeeded', '2 unfinished']);
  });

  it('says so and goes on if no node has room', async () => {
    const [node] = await client.nodes.list();
    const memory = `${Math.floor((Number(node?.Description?.Resources?.MemoryBytes) * 0.4) / 2 ** 20)}M`;
    const ended = await release({ web: server({}, { resources: { reservations: { memory } } }) }, { web: newTag });
    expect(ended).toMatchObject({
      outcome: 'well',
      text: expect.stringMatching(/without a trial: .*no room/),
      left: [],
    });
  });

  it.each([
    ['--detach', { outcome: 'abandoned' }, {}],
    ['the label', {}, { labels: { 'swarmscope.trial': 'false' } }],
  ] as const)('is turned off by %s', async (_, way, deploy) => {
    expect((await release({ web: server({}, deploy) }, { web: newTag }, way)).writes).toEqual(['web']);
  });

  it('doesn’t come before a rollback', async () => {
    const { stack } = await release({ web: server() }, { web: newTag });
    const names: unknown[] = [];
    await stack.rollBack('previous', { client: watchWrites(({ path }) => names.push(path)), outcome: 'real' });
    expect(names).not.toContain('/services/create');
    expect(await stack.describe()).toBe('nginx:1.27-alpine');
  });

  it('is removed after Cancel', async () => {
    const stop = new AbortController();
    const ended = await release(
      { web: server() },
      { web: newTag },
      { signal: stop.signal, on: { trial: () => stop.abort() } },
    );
    expect(ended).toMatchObject({ outcome: 'stopped', error: undefined, keepsTasks: true, left: [] });
  });
});

describe('the order', () => {
  const migrate = { image: 'alpine', command: 'sleep 20', deploy: { mode: 'replicated-job' } };

  it('tries servers side by side after the migration, and updates a caller after its callee', async () => {
    const before = { app: server({ depends_on: ['backend'] }), backend: server(), migrate };
    const ended = await release(before, { app: newTag, backend: newTag });
    expect(ended.writes).toEqual(['migrate', 'backend-trial', 'app-trial', 'backend', 'app']);
    expect(ended.outcome).toBe('well');
  });

  it('tries servers side by side also if only one of them lists an unchanged migration', async () => {
    const done = {
      image: 'alpine',
      command: 'true',
      depends_on: ['db'],
      deploy: { restart_policy: { condition: 'on-failure' } },
    };
    const before = {
      app: server(),
      backend: server({ depends_on: ['migrate'] }),
      migrate: done,
      db: { image: 'redis:7' },
    };
    const { writes } = await release(before, { app: newTag, backend: newTag });
    expect(writes).toEqual(['db', 'migrate', 'app-trial', 'backend-trial', 'app', 'backend']);
  });

  it('touches neither the failing service nor a later one', async () => {
    const before = { app: server({ depends_on: ['backend'] }, { replicas: 1 }), backend: server() };
    const ended = await release(before, { app: newTag, backend: crash(0) });
    expect(ended).toMatchObject({ outcome: 'failed', writes: ['backend-trial'], keepsTasks: true });
  });

  it('gives a trial a second chance if it has crashed before a new service of the release ran', async () => {
    const needsCache = { entrypoint: ['sh', '-c', 'nc -z cache 6379 && exec nginx -g "daemon off;"'] };
    const cache = { image: 'redis:7', healthcheck: { test: 'true', interval: '10s' } };
    const ended = await release({ web: server() }, { web: needsCache, cache });
    expect(ended).toMatchObject({ outcome: 'well', writes: ['cache', 'web-trial', 'web-trial', 'web'] });
  });
});
