// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files have variables
// A conversion keeps what a project means, or says that it changes.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { convert, stack } from './testing/project';

describe('the files', () => {
  const files = { 'compose.override.yml': stack({ extra: '' }), 'b.yml': stack({ b: '' }) };

  it.each([
    [{}, '', ['web', 'extra']],
    [{ file: '/My Shop/compose.yaml' }, '', ['web', 'extra']],
    [{ file: '/My Shop/b.yml' }, '', ['b']],
    [{ files: ['/My Shop/compose.yaml'] }, 'COMPOSE_FILE=b.yml', ['web']],
    [{}, 'COMPOSE_FILE=compose.yaml:b.yml', ['web', 'b']],
    [{ env: { COMPOSE_FILE: 'b.yml' } }, 'COMPOSE_FILE=compose.yaml', ['b']],
  ])('of %j with the .env %j have %j', async (options, dotEnv, names) => {
    const { services } = await convert(stack({ web: '' }), { ...files, '.env': dotEnv }, options);
    expect(Object.keys(services)).toEqual(names);
  });

  it.each([
    ['ports: ["2:2", {published: "1", target: 1}]', 'ports: [{published: 1, target: 1}, "2:2"]'],
    ['ports: !override ["2:2"]', 'ports: ["2:2"]'],
    ['ports: !reset [], user: "!reset"', 'user: "!reset"'],
  ])('merge a port with {%s}', async (above, merged) => {
    const { services } = await convert(stack({ web: 'ports: ["1:1"]' }), {
      'compose.override.yml': stack({ web: above }),
    });
    expect(services).toEqual(parse(stack({ web: merged }, '', '')).services);
  });

  it.each([
    ['environment', '{A: dev, B: dev}', '[A]', { A: null, B: 'dev' }],
    ['environment', '[A=dev]', '{A: null}', { A: null }],
    ['environment', '{A: dev}', '{A: null}', { A: null }],
    ['environment', '{A: dev}', 'null', { A: 'dev' }],
    ['labels', '{a: dev}', '[a]', { a: null }],
    ['build', '{args: {A: dev}}', '{args: [A]}', { args: { A: null } }],
    ['logging', '{options: {a: dev}}', '{options: {a: null}}', { options: { a: 'dev' } }],
  ])('merge %s: %s with %s', async (key, below, above, merged) => {
    const { services } = await convert(stack({ web: `${key}: ${below}` }), {
      'compose.override.yml': stack({ web: `${key}: ${above}` }),
    });
    expect(services.web[key]).toEqual(merged);
  });
});

it.each([
  ['', 'on-failure'],
  ['restart: "no"', 'none'],
  ['depends_on: [db]', 'on-failure'],
  ['restart: "no", depends_on: [db]', 'on-failure'],
  ['restart: "no", ports: ["1:1"]', undefined],
  ['restart: "no", labels: [traefik.enable=true]', undefined],
  ['restart: "no", labels: [traefik.enable=false]', 'none'],
  ['restart: "no", expose: [1]', 'none'],
  ['restart: always, depends_on: [db]', undefined],
  ['ports: ["1:1"]', undefined],
  ['scale: 2', undefined],
  ['deploy: {replicas: 2}', undefined],
])('{%s} gets the restart policy %s', async (body, condition) => {
  const { services } = await convert(stack({ web: body, db: '' }, '', ''));
  expect(services.web.deploy?.restart_policy?.condition).toBe(condition);
});

it('a database without "restart" stays a server, unlike its client', async () => {
  const { services } = await convert(
    'services: {db: {image: "redis:7"}, fill: {image: "redis:7", command: redis-cli ping}}',
  );
  expect([services.db.deploy, services.fill.deploy]).toEqual([
    undefined,
    { restart_policy: { condition: 'on-failure' } },
  ]);
});

it.each([
  ['depends_on: [back]', '', undefined],
  ['depends_on: {back: {condition: service_started}}', '', undefined],
  ['links: [back]', '', undefined],
  ['environment: {API: "http://back/v1"}', '', undefined],
  ['environment: {API_HOST: shop-back}', 'container_name: shop-back', undefined],
  ['env_file: web.env', '', undefined],
  ['command: [get, "back:8000"]', 'restart: "no"', undefined],
  ['volumes: ["./app.ini:/etc/app.ini"]', 'restart: "on-failure:3"', undefined],
  ['depends_on: [back]', 'restart: "no", expose: [80]', undefined],
  ['depends_on: [back]', 'restart: "no"', 'on-failure'],
  ['command: manage.py back', '', 'on-failure'],
  ['', 'environment: {SELF: "http://back"}', 'on-failure'],
  ['depends_on: {back: {condition: service_completed_successfully}}', '', 'on-failure'],
  ['depends_on: [back]', 'deploy: {restart_policy: {condition: none}}', 'none'],
])('a client with {%s} gives a service with {%s} the restart policy %s', async (web, back, condition) => {
  const files = { 'web.env': 'export API="http://back"', 'app.ini': 'url = http://back:80' };
  const { services } = await convert(stack({ web, back }, '', ''), files);
  expect(services.back.deploy?.restart_policy?.condition).toBe(condition);
});

it.each([
  ['upstream a { server back; }', undefined],
  ['# server back;', 'on-failure'],
])('a proxy’s file with "%s" gives that service the restart policy %s', async (text, condition) => {
  const proxy = '  proxy: {image: nginx, volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]}';
  const { services } = await convert(stack({ back: '' }, proxy, ''), { 'a.conf': text });
  expect(services.back.deploy?.restart_policy?.condition).toBe(condition);
});

it('a name that a swarm refuses changes, and stays an alias', async () => {
  const web = 'networks: [in.side], labels: [traefik.docker.network=myshop_in.side]';
  const { file, services } = await convert(stack({ 'a.b': web, 'a-b': '' }, 'networks: {in.side: {}}'));

  expect(Object.keys(services)).toEqual(['a-b-2', 'a-b']);
  expect(services['a-b-2'].networks).toEqual({ 'in.side': { aliases: ['a.b'] } });
  expect(services['a-b-2'].deploy.labels).toEqual(['traefik.docker.network=myshop_in-side']);
  expect(file.networks['in.side']).toEqual({ name: 'myshop_in-side' });
});

it.each([
  ['entrypoint: []', 'entrypoint: [""]'],
  ['environment: {A: "{{.B}}"}, command: "{{.B}}"', 'environment: {A: "{{`{{`}}.B}}"}, command: "{{.B}}"'],
  ['healthcheck: {test: a}', 'healthcheck: {test: a, start_period: 5m}'],
  ['healthcheck: {test: a, start_period: 5s}', 'healthcheck: {test: a, start_period: 5s}'],
  ['healthcheck: {disable: true}', 'healthcheck: {disable: true}'],
])('{%s} becomes {%s}', async (before, after) => {
  expect((await convert(stack({ web: before }))).services).toEqual(parse(stack({ web: after }, '', '')).services);
});

it.each([
  ['curl -f http://db:80/db', 'curl -f http://localhost:80/db'],
  [
    ['CMD', 'pg_isready', '-U', 'db', '-h', 'db'],
    ['CMD', 'pg_isready', '-U', 'db', '-h', 'localhost'],
  ],
  ['nc -z db 5432', 'nc -z localhost 5432'],
  ['psql postgres://db:db@db/db', 'psql postgres://db:db@localhost/db'],
  ['curl http://db.test http://other', 'curl http://db.test http://other'],
])('the health check %j becomes %j', async (before, after) => {
  const { services } = await convert(stack({ db: `healthcheck: {test: ${JSON.stringify(before)}}` }));
  expect(services.db.healthcheck.test).toEqual(after);
});

it.each([
  [0o644, 'text', { configs: [{ source: 'a', target: '/a' }] }],
  [0o755, 'text', { configs: [{ source: 'a', target: '/a', mode: 755 }] }],
  [
    0o600,
    '-----BEGIN EC PRIVATE KEY-----',
    { secrets: [{ source: 'a', target: '/a', uid: '7', gid: '8', mode: 600 }] },
  ],
])('a mounted file keeps the mode %o', async (mode, text, expected) => {
  const accessOf = async () => ({ mode, uid: 7, gid: 8 });
  const { services } = await convert(stack({ web: 'volumes: ["./a:/a:ro"]' }), { a: text }, { accessOf });
  // This parser reads the octal mode as a decimal number.
  expect(services.web).toEqual({ image: 'acme/app', ...expected });
});

describe('a fixed address', () => {
  const withUser = (user: string) =>
    convert(stack({ db: 'networks: {default: {ipv4_address: "${NET:-10.1.0}.5"}}', user }), {
      'a.conf': 'to 10.1.0.5;',
    });

  it.each([
    ['environment: {DB_HOST: 10.1.0.5, B: 10.1.0.50}', { environment: { DB_HOST: 'db', B: '10.1.0.50' } }],
    ['command: "get http://${NET:-10.1.0}.5/a"', { command: 'get http://db/a' }],
    ['extra_hosts: ["store:10.1.0.5"]', {}],
  ])('becomes a name in {%s}', async (user, expected) => {
    const { services, obstacles } = await withUser(user);
    expect([services.user, obstacles]).toEqual([{ image: 'acme/app', ...expected }, '']);
  });

  it.each(['dns: 10.1.0.5', 'environment: {TRUSTED: 10.1.0.5}', 'volumes: ["./a.conf:/etc/a.conf"]'])(
    'is an obstacle in {%s}',
    async (user) => {
      expect((await withUser(user)).obstacles).toMatch(/^user: .*10\.1\.0\.5/);
    },
  );
});

it.each([
  ['volumes: ["/var/run/docker.sock:/s"], environment: [NET=myshop_default]', true],
  ['volumes: ["/var/run/docker.sock:/s"]', undefined],
  ['environment: [NET=myshop_default]', undefined],
])('{%s} makes the network attachable: %s', async (web, attachable) => {
  expect((await convert(stack({ web }))).file.networks?.default.attachable).toBe(attachable);
});

it('no service joins another network, whatever its settings mention', async () => {
  const edge = 'environment: {URL: "postgres://db:5432/a"}, networks: [front]';
  const { services } = await convert(stack({ edge, db: 'networks: [back]' }, 'networks: {front: {}, back: {}}'));
  expect([services.edge.networks, services.db.networks]).toEqual([['front'], ['back']]);
});
