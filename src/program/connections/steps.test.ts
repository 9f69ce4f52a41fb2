// Takes the step that each kind of undecided connection names, and expects the connection to be decided.
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { routed, traefik, traefikWith } from '../../trials/connections/testing/stacks';
import { connections } from '../simulations';
import { run } from '../testing/run';

type Files = Readonly<Record<string, string | object>>;
type Shown = Readonly<Record<'status' | 'title' | 'cause' | 'fix' | 'code' | 'nextStep', string>>;

async function listIn(files: Files): Promise<Shown[]> {
  const texts = Object.entries(files).map(([name, file]) => [
    name,
    typeof file === 'string' ? file : JSON.stringify(file),
  ]);
  const { out } = await run(connections, folderWith(Object.fromEntries(texts)), '--format', 'json');
  return JSON.parse(out).connections;
}

/** Returns the route `app`, or else the connection of the client `app`. */
const findIn = async (files: Files) => (await listIn(files)).find(({ title }) => /^Route app|^\S+_app →/.test(title));

const edge = { networks: { edge: { external: true } } };
const onEdge = { networks: ['edge'] };
const stack = (services: object, more = {}) => ({ 'shop/stack.yml': { services, ...more } });
const calling = (url: string, more = {}) => ({ image: 'acme/app', environment: { API_URL: url }, ...more });
const api = (more: object, url = 'http://api:3000') =>
  stack({ app: calling(url), api: { image: 'acme/api', ...more } });
const site = (labels = {}) => ({ image: 'traefik/whoami', ...routed(80, labels) });
const guarded = (setting: string, value: string) =>
  site({ 'traefik.http.routers.app.middlewares': 'm', [`traefik.http.middlewares.m.${setting}`]: value });
const checked = { healthcheck: { test: 'curl -f http://localhost:3000' } };
const whoami = { image: 'traefik/whoami' };
const postgres = { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'x' } };
const socket = traefik().volumes;

const withRoutes = (folder: string) =>
  stack({
    proxy: traefikWith(['--providers.file.directory=/routes'], { volumes: [...socket, `${folder}:/routes`] }),
    app: site({ 'traefik.http.routers.app.middlewares': 'zip@file' }),
  });
const withStaticFile = (folder: string) =>
  stack(
    { proxy: traefikWith(['--configFile=/own/static.yml'], { volumes: [...socket, `${folder}:/own`] }), app: site() },
    { volumes: { unseen: {} } },
  );
const neighbour = (name: string, more = {}) => ({
  'other/stack.yml': { services: { [name]: { ...whoami, ...onEdge } }, ...edge, ...more },
});
const lonely = stack({ app: calling('http://api', onEdge) }, edge);
const scraping = (target: string) => ({
  ...stack(
    { app: { image: 'prom/prometheus:v3.5.0', configs: [{ source: 'jobs', target }] }, api: whoami },
    { configs: { jobs: { file: 'jobs.conf' } } },
  ),
  'shop/jobs.conf': 'scrape_configs:\n  - job_name: a\n    static_configs: [{targets: ["api:80"]}]\n',
});
const bound = (address: string) =>
  stack(
    {
      app: calling('redis://cache:6379', { networks: ['a'] }),
      cache: { image: 'redis:7', hostname: 'keeper', command: `redis-server --bind ${address}`, networks: ['a', 'b'] },
    },
    { networks: { a: {}, b: {} } },
  );
const withVariable = stack({ app: calling('http://api:$API_PORT'), api: { image: 'nginx:1.27' } });

// `images/plan.test.ts` takes the step read-images, and `logs/answers.test.ts` the step log-request.
it.each<[step: string, says: RegExp, open: Files, decided: Files]>([
  [
    'confirm-port',
    /nothing confirms.*health check/,
    api({ image: 'acme/api:$TAG' }),
    api({ image: 'acme/api:$TAG', ...checked }),
  ],
  [
    'confirm-port',
    /nothing confirms.*"expose"/,
    { ...api({ build: '.' }), 'shop/Dockerfile': 'FROM acme/base\n' },
    { ...api({ build: '.', expose: [3000] }), 'shop/Dockerfile': 'FROM acme/base\n' },
  ],
  ['name-port', /which port the client uses.*Add the port/, api(checked, 'tcp://api'), api(checked, 'tcp://api:3000')],
  [
    'show-file',
    /can’t read \/routes.*from the repository/,
    withRoutes('/srv/unseen'),
    { ...withRoutes('./routes'), 'shop/routes/zip.yml': 'http: {middlewares: {zip: {compress: {}}}}' },
  ],
  [
    'show-file',
    /can’t read the settings of \S+ in \/own/,
    withStaticFile('unseen'),
    {
      ...withStaticFile('./own'),
      'shop/own/static.yml': 'providers: {swarm: {}}\nentryPoints: {web: {address: ":80"}}',
    },
  ],
  ['add-stack', /No service has the name api.*together with/, lonely, { ...lonely, ...neighbour('api') }],
  [
    'set-variable',
    /value of API_PORT.*real value/,
    withVariable,
    { ...withVariable, 'values.env': 'API_PORT=80', 'swarmscope.yml': 'variables: values.env' },
  ],
  [
    'start-service',
    /no running task.*Scale \S+_app/,
    stack({ app: calling('http://api', { deploy: { replicas: 0 } }), api: whoami }),
    stack({ app: calling('http://api'), api: whoami }),
  ],
  [
    'start-service',
    /no running task.*Correct what keeps/,
    stack({ app: calling('postgres://api'), api: { image: 'postgres:17' } }),
    stack({ app: calling('postgres://api'), api: postgres }),
  ],
  [
    'repair',
    /has PORT=4000.*Use port 4000/,
    api({ environment: { PORT: 4000 } }),
    api({ environment: { PORT: 4000 } }, 'http://api:4000'),
  ],
  [
    'repair',
    /loopback.*0\.0\.0\.0/,
    api({ ...checked, environment: { HOST: '127.0.0.1' } }),
    api({ ...checked, environment: { HOST: '0.0.0.0' } }),
  ],
  [
    'repair',
    /doesn't publish port 80.*publish port 80/,
    stack({ proxy: traefik({ ports: [] }), app: site() }),
    stack({ proxy: traefik(), app: site() }),
  ],
  [
    'repair',
    /belongs to other_api, on other_edge.*same network/,
    { ...lonely, ...neighbour('api', { networks: { edge: {} } }) },
    { ...lonely, ...neighbour('api') },
  ],
  [
    'repair',
    /only such server there is shop_rows.*Use the name rows/,
    stack({ app: calling('postgres://postgres/a'), rows: postgres }),
    stack({ app: calling('postgres://rows/a'), rows: postgres }),
  ],
  ['repair', /never reads \/jobs.*target/, scraping('/jobs'), scraping('/etc/prometheus/prometheus.yml')],
  ['repair', /another of its networks.*0\.0\.0\.0/, bound('127.0.0.1 keeper'), bound('0.0.0.0')],
])('the step %s decides a connection that says %s', async (nextStep, says, open, decided) => {
  const before = await findIn(open);
  expect(before).toMatchObject({ nextStep, status: expect.stringMatching(/checked$/) });
  expect(`${before?.cause} ${before?.fix}`).toMatch(says);

  const after = await findIn(decided);
  expect(after?.status).toBe('works');
  expect(after?.nextStep).toBeUndefined();
});

it.each<[string, string, Files]>([
  ['an unknown image', 'read-images', api({})],
  ['an unknown image with a flag for another port', 'confirm-port', api({ command: 'serve --port 4000' })],
  ['a host outside the swarm', 'send-request', stack({ app: calling('https://api.example.com') })],
  ['a plugin', 'log-request', stack({ proxy: traefik(), app: guarded('plugin.rewrite.to', '/') })],
])('%s gets the step %s', async (_, nextStep, files) => {
  expect(await findIn(files)).toMatchObject({ nextStep });
});

describe('an unused server is offered', () => {
  const app = calling('postgres://postgres/a');

  it.each<[string, object]>([
    ['it has a client', { app, rows: postgres, job: calling('postgres://rows/a') }],
    ['it has a rival', { app, rows: postgres, more: postgres }],
    ['it speaks another protocol', { app, rows: { image: 'redis:7' } }],
    ['the name has a dot', { app: calling('postgres://pg.example.com/a'), rows: postgres }],
  ])('unless %s', async (_, services) => {
    const { cause, fix } = (await findIn(stack(services))) ?? {};
    expect(`${cause} ${fix}`).toMatch(/^(?!.*rows).*outside the swarm/);
  });
});

describe('a route', () => {
  it.each<[string, string, string[], object]>([
    ['works', 'fastProxy', ['--experimental.fastProxy'], site()],
    [
      'works behind-login',
      'a login outside the swarm',
      [],
      guarded('forwardauth.address', 'https://login.example.com'),
    ],
    ['works behind-login', 'accounts in an unset variable', [], guarded('basicauth.users', '$USERS')],
    ['partly checked unknown-setting', 'accounts that Traefik refuses', [], guarded('basicauth.users', 'admin')],
    [
      'partly checked unknown-setting',
      'accounts in a file that it lacks',
      [],
      guarded('basicauth.usersfile', '/users'),
    ],
    ['not checked unknown-name', 'a login that no service has', [], guarded('forwardauth.address', 'http://login')],
  ])('is "%s" with %s', async (expected, _, flags, app) => {
    const { status, code = '' } = (await findIn(stack({ proxy: traefikWith(flags), app }))) ?? {};
    expect(`${status} ${code}`.trim()).toBe(expected);
  });

  it.each([
    ['proxy_ignore_client_abort on', 'works'],
    ['merge_slashes off', 'partly checked'],
  ])('of nginx with the switch %s %s', async (line, status) => {
    const app = { image: 'nginx:1.27', configs: [{ source: 'site', target: '/etc/nginx/conf.d/default.conf' }] };
    const files = stack({ app, api: whoami }, { configs: { site: { file: 'site.conf' } } });
    const text = `server { listen 80; ${line}; location / { proxy_pass http://api; } }`;
    expect(await findIn({ ...files, 'shop/site.conf': text })).toMatchObject({ status });
  });

  it.each([
    [{}, 'fails own-localhost'],
    [{ entrypoint: ['/entrypoint.sh'] }, 'open'],
  ])('of a Traefik with %j that asks 127.0.0.1 for the labels: %s', async (more, expected) => {
    const proxy = traefikWith(['--providers.swarm.endpoint=tcp://127.0.0.1:2377'], more);
    const all = (await listIn(stack({ proxy, app: site() }))).filter(({ title }) => /^Route|:2377/.test(title));

    expect(all.map(({ status, code }) => (status.endsWith('checked') ? 'open' : `${status} ${code}`))).toEqual([
      expected,
      expected,
    ]);
  });
});

it.each([
  ['keeper', 'fails'],
  ['127.0.0.1 keeper', 'fails'],
  ['keeper 0.0.0.0', 'works'],
])('the published port of a Redis that binds %s %s', async (addresses, status) => {
  const command = `redis-server --bind ${addresses} --protected-mode no`;
  const cache = { image: 'redis:7', hostname: 'keeper', command, ports: ['6380:6379'] };
  expect(await listIn(stack({ cache }))).toMatchObject([{ status }]);
});
