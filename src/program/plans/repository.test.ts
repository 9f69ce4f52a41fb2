// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables in this form
// Plans small repositories without a swarm, as their owners would.
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { plan } from '../plan';
import { catchOutput } from '../testing/testbed';

afterEach(() => vi.restoreAllMocks());

interface Route {
  readonly kind: string;
  readonly service: string;
  readonly result: string;
  readonly code?: string;
  readonly cause?: string;
}

/** Plans `names`, which are relative to a new repository with these files. */
async function planned(files: Record<string, string | object>, names = ['.'], ...options: string[]) {
  const top = folderWith({});
  for (const [name, contents] of Object.entries({ '.git/HEAD': '', ...files })) {
    fs.mkdirSync(path.dirname(path.join(top, name)), { recursive: true });
    fs.writeFileSync(path.join(top, name), typeof contents === 'string' ? contents : JSON.stringify(contents));
  }

  const printed: string[] = [];
  catchOutput(
    (text) => void printed.push(text),
    () => {},
  );
  const status = await plan(['--format=json', ...options, ...names.map((name) => path.join(top, name))]);

  const out = printed.join('');
  const report = JSON.parse(out);
  const connections: Route[] = (report.stacks ?? [report]).flatMap(
    (stack: { connections?: Route[] }) => stack.connections ?? [],
  );
  const routes = connections.filter(({ kind }) => kind === 'route');
  const results = routes.map(({ service, result, code }) => [service, code === 'unknown-setting' ? 'partly' : result]);
  return { status, out, routes, results: Object.fromEntries(results), assumed: report.assumed as string[] };
}

const networks = { edge: { external: true }, edeg: { external: true }, own: { attachable: true } };
const stackOf = (services: object) => ({ services, networks });
const web = (settings: object) => stackOf({ web: { image: 'nginx:1.27', ...settings } });

function site(name: string, more: readonly string[] = [], settings: object = {}) {
  const labels = [
    `routers.${name}.rule=Host(\`${name}.test\`)`,
    `services.${name}.loadbalancer.server.port=80`,
    ...more,
  ];
  const deploy = { labels: ['traefik.enable=true', ...labels.map((label) => `traefik.http.${label}`)] };
  return { image: 'nginx:1.27', networks: ['edge'], deploy, ...settings };
}

const traefik = (settings: object = {}, ...flags: string[]) =>
  stackOf({
    traefik: {
      image: 'traefik:v3.6',
      command: ['--providers.swarm.exposedbydefault=false', '--entrypoints.web.address=:80', ...flags],
      ports: ['80:80'],
      networks: ['edge'],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
      ...settings,
    },
  });

it('judges the labels with an ordinary Traefik, and says so once', async () => {
  const services = {
    secure: site('secure', ['routers.secure.entrypoints=https', 'routers.secure.tls.certresolver=le']),
    shared: site('shared', ['routers.shared.middlewares=login@swarm']),
    file: site('file', ['routers.file.middlewares=auth@file']),
    service: site('service', ['routers.service.service=servise']),
    provider: site('provider', ['middlewares.zip.compress=true', 'routers.provider.middlewares=zip@docker']),
    typo: site('typo', ['middlewares.squeeze.compress=true', 'routers.typo.middlewares=squeze']),
    apart: site('apart', [], { networks: ['default'] }),
    network: site('network', [], { networks: ['edeg'], ports: ['80:80'] }),
  };
  const { results, assumed } = await planned({ 's/stack.yml': stackOf(services) });

  expect(results).toEqual({
    ...Object.fromEntries(Object.keys(services).map((name) => [`s_${name}`, 'fails'])),
    s_secure: 'works',
    s_shared: 'works',
    s_file: 'partly',
  });
  expect(assumed.filter((line) => line.includes('Traefik'))).toEqual([expect.stringContaining('the middleware login')]);
});

it('takes the version of Traefik from the labels', async () => {
  const old = site('old', ['middlewares.zip.compress=true', 'routers.old.middlewares=zip@docker']);
  const { results, assumed } = await planned({ 's/stack.yml': stackOf({ old }) });

  expect(results).toEqual({ s_old: 'works' });
  expect(assumed[0]).toContain('Traefik 2');
});

const twoSites = stackOf({ good: site('good'), bad: site('bad', ['routers.bad.service=none']) });

it.each([
  ['is refused', traefik({ portz: [] })],
  ['crashes', traefik({ deploy: { restart_policy: { condition: 'none' } } }, '--providers.docker.swarmmode')],
])("still judges the routes if the repository's Traefik %s", async (_, proxy) => {
  const { status, results } = await planned({ 'proxy/stack.yml': proxy, 's/stack.yml': twoSites });
  expect([status, results]).toEqual([1, { s_good: 'works', s_bad: 'fails' }]);
});

it("assumes no proxy beside a working one, and doesn't invent a misspelt network", async () => {
  const proxy = traefik({ deploy: { placement: { constraints: ['node.role == ${ROLE}'] } } });
  const sites = stackOf({ good: site('good'), bad: site('bad', [], { networks: ['edeg', 'own'] }) });
  const { results, assumed, out } = await planned({ 'proxy/stack.yml': proxy, 's/stack.yml': sites });

  expect(results).toEqual({ s_good: 'works', s_bad: 'fails' });
  expect(assumed.join('\n')).not.toMatch(/ordinary|edeg/);
  expect(out).toContain('misspelt-network');
});

it('assumes required variables and ignored files, and prefers the sample', async () => {
  const stack = {
    ...web({ environment: ['A=${A:?}'], ports: ['${PORT:?}:80'], secrets: ['key'] }),
    secrets: { key: { file: 'key.txt' } },
  };
  const files = { 's/stack.yml': stack, '.env.example': 'A=hunter2\nPORT=8765\n' };

  const { status, out } = await planned({ ...files, '.gitignore': 'key.txt' });
  expect(status).toBe(0);
  expect(out).toContain('8765');
  expect(out).not.toContain('hunter2');
  expect((await planned(files)).status).toBe(1);
});

it.each([
  ['.env', 0],
  ['other', 1],
])('a missing env file passes the gate only if Git ignores it (%s)', async (ignored, status) => {
  const files = { 's/stack.yml': web({ env_file: '.env' }), '.gitignore': ignored };
  expect((await planned(files, ['s/stack.yml'], '--fail-on=harm')).status).toBe(status);
});

it('a connection that fails with a sample’s value in an env file is not checked', async () => {
  const services = { db: { image: 'redis:7' }, app: { image: 'acme/app', env_file: '.env' } };
  const files = { 's/stack.yml': { services }, '.gitignore': '.env' };
  const text = 'CACHE_URL=redis://db:6380\n';

  expect((await planned({ ...files, 's/.env': text }, undefined, '--fail-on=harm')).status).toBe(1);
  expect((await planned({ ...files, 's/.env.example': text }, undefined, '--fail-on=harm')).status).toBe(0);
});

it('plans separate files and folders as separate stacks, unless --stack joins them', async () => {
  const files = {
    'a/stack.yml': web({ command: 'ngnix' }),
    'b/stack.yml': web({ command: ['nginx', '-g', 'daemon off;'] }),
  };

  expect((await planned(files, Object.keys(files))).status).toBe(1);
  expect((await planned(files, ['a', 'b'])).status).toBe(1);
  expect((await planned(files, Object.keys(files), '--stack=one')).status).toBe(0);
});

it('doubts a mount above the limit and a wrong description, and blames Docker for neither', async () => {
  const stack = web({ volumes: ['./conf:/conf'], 'x-swarmscope': { startTime: 'soon' } });
  const { status, out } = await planned({ 's/stack.yml': stack, 's/conf/large': 'x'.repeat(5 * 2 ** 20) });

  expect(status).toBe(0);
  expect(out).toContain('above the limit of 500 files or 4 MB');
  expect(out).toContain('doesn’t use the description of s_web');
});
