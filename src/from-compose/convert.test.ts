// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files have variables
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { convert, stack } from './testing/project';

it('a converted file keeps its comments, anchors and variables', async () => {
  const { text, commands, losses } = await convert(`# The shop.
name: Kiosk
version: "2.4"
x-app: &app
  image: acme/app:\${TAG:-1} # from CI
  restart: always
  mem_limit: \${MEMORY:-1g} # measured
services:
  web:
    <<: *app
  job:
    <<: *app
    mem_limit: 2g
`);

  expect(text).toBe(`# The shop.
x-app: &app
  image: acme/app:\${TAG:-1} # from CI
  deploy:
    resources:
      limits:
        memory: \${MEMORY:-1g} # measured
services:
  web:
    <<: *app
  job:
    <<: *app
    deploy:
      resources:
        limits:
          memory: 2g
`);
  expect(commands).toEqual(['swarmscope deploy --context CONTEXT -c stack.yml kiosk']);
  expect(losses).toBe('');
});

it.each([
  ['restart: "no", scale: 2', 'deploy: {replicas: 2, restart_policy: {condition: none}}', ''],
  ['pids_limit: "${N:-5}"', 'deploy: {resources: {limits: {pids: 5}}}', 'has the present value'],
  ['scale: 2, deploy: {replicas: 3}', 'deploy: {replicas: 3}', 'says something else'],
  ['tmpfs: "/a:uid=1"', 'volumes: [{type: volume, source: web-a, target: /a, volume: {nocopy: true}}]', ''],
  ['tmpfs: "/a:uid=1", scale: 2', 'volumes: [{type: tmpfs, target: /a}], deploy: {replicas: 2}', 'tmpfs: uid=1'],
  ['privileged: true', '', '"privileged"'],
  ['cpu_shares: 2', '', '"cpu_shares"'],
  [
    'deploy: {resources: {reservations: {cpus: 1, devices: [a]}}}',
    'deploy: {resources: {reservations: {cpus: "1"}}}',
    'reservations.devices',
  ],
  ['environment: {A: true}, command: null, dns: [1.1.1.1, 1.1.1.1]', 'environment: {A: "true"}, dns: [1.1.1.1]', ''],
  ['init: "${I:-true}"', 'init: true', 'has the present value'],
  [
    'ports: ["127.0.0.1:1:1", "2:2", "0.0.0.0:3:3", "${P:-4}:4"]',
    'ports: ["2:2", "0.0.0.0:3:3", "${P:-4}:4"]',
    '127.0.0.1:1:1',
  ],
  ['ports: ["[::1]:1:1", "${AT:-10.0.0.1:2}:2", "${IP}:3:3", {host_ip: "::1", target: 4}]', '', '[::1]:1:1'],
  [
    'ports: [{host_ip: 0.0.0.0, published: "1", target: 1}, {published: 2-3, target: 2, protocol: udp}]',
    'ports: [{published: 1, target: 1}, "2-3:2/udp"]',
    '',
  ],
  ['network_mode: host, ports: ["1:1"]', 'networks: [host]', ''],
  ['network_mode: none', 'networks: [web-isolated]', ''],
  ['network_mode: bridge', '', '"network_mode"'],
  ['networks: {default: {ipv4_address: 10.0.0.2}}', 'networks: {default: {}}', 'ipv4_address'],
  ['container_name: unused', 'networks: {default: {aliases: [unused]}}', ''],
  ['container_name: web', '', ''],
  ['env_file: [{path: local.env, required: false}]', 'env_file: ["${ENV_FILE_LOCAL}"]', ''],
  ['volumes_from: ["container:old"]', '', '"volumes_from"'],
  ['volumes: ["/var/run/docker.sock:/s"]', 'volumes: ["/var/run/docker.sock:/s"]', 'one node'],
  ['user: "$A-b $C $$D 5$ ${E:?no-e}"', 'user: "${A}-b $C $$D 5$$ ${E:?no e}"', ''],
])('{%s} becomes {%s}', async (before, after, loss) => {
  const { services, losses, problems } = await convert(stack({ web: before }));

  expect(services).toEqual(parse(stack({ web: after }, '', '')).services);
  expect(losses).toEqual(loss ? expect.stringContaining(loss) : '');
  expect(problems).toEqual([]);
});

it('a borrowed network keeps its warning', async () => {
  const { summary } = await convert(stack({ vpn: '', web: 'network_mode: "service:vpn"' }));
  expect(summary).toMatch(/Problems that remain:\n.*VPN.*\[ignored-key\]/);
});

it('only a service that others wait to complete becomes a job', async () => {
  const web = 'depends_on: {setup: {condition: service_completed_successfully}, db: {condition: service_healthy}}';
  const { services, losses } = await convert(stack({ web, setup: 'restart: "no"', db: '' }));

  expect(services.setup.deploy).toEqual({ mode: 'replicated-job', restart_policy: { condition: 'none' } });
  expect([services.db, services.web]).toEqual([{ image: 'acme/app' }, { image: 'acme/app', depends_on: ['setup'] }]);
  expect(losses).not.toContain('depends_on');
});

const afterSetup = '{setup: {condition: service_completed_successfully}}';

it.each<[string, Record<string, string>, Record<string, string[]>]>([
  ['nothing without a job', { web: 'depends_on: [db]', db: '' }, {}],
  [
    'a job, and all that the job needs',
    { web: `depends_on: ${afterSetup}`, setup: 'depends_on: {db: {condition: service_healthy}}', db: '' },
    { web: ['setup'], setup: ['db'] },
  ],
  ['nothing of a job that nobody waits for', { setup: 'deploy: {mode: replicated-job}, depends_on: [db]', db: '' }, {}],
  [
    'no job that may fail',
    { web: 'depends_on: {setup: {condition: service_completed_successfully, required: false}}', setup: '' },
    {},
  ],
  [
    'a job for all that share an anchor',
    { web: `depends_on: &first ${afterSetup}`, api: 'depends_on: *first', setup: '' },
    { web: ['setup'], api: ['setup'] },
  ],
  [
    'for each sharer of an anchor what concerns it',
    { api: 'depends_on: &base [db]', setup: 'depends_on: *base', web: `depends_on: ${afterSetup}`, db: '' },
    { web: ['setup'], setup: ['db'] },
  ],
  [
    'for each sharer of an anchor what concerns it, if the job defines that',
    { setup: 'depends_on: &base [db]', api: 'depends_on: *base', web: `depends_on: ${afterSetup}`, db: '' },
    { web: ['setup'], setup: ['db'] },
  ],
  [
    'a job under its new name',
    { web: 'depends_on: {set.up: {condition: service_completed_successfully}}', 'set.up': '' },
    { web: ['set-up'] },
  ],
])('"depends_on" keeps %s', async (_, written, expected) => {
  const { services } = await convert(stack(written));
  const kept = Object.keys(services).filter((name) => services[name].depends_on);

  expect(Object.fromEntries(kept.map((name) => [name, services[name].depends_on]))).toEqual(expected);
});

it.each(['environment: [TO=store]', 'env_file: web.env', 'links: ["db:store"]', 'volumes: ["./site:/site"]'])(
  'a name becomes an alias for a client with {%s}',
  async (web) => {
    const { services } = await convert(stack({ web, db: 'container_name: store' }), {
      'web.env': 'TO=store:1',
      site: '',
    });
    expect(services.db).toEqual({ image: 'acme/app', networks: { default: { aliases: ['store'] } } });
  },
);

it('a bridge becomes an overlay, and a step creates an external network', async () => {
  const { file, commands } = await convert(
    stack({ web: 'networks: [a, b]' }, 'networks: {a: {driver: bridge}, b: {external: true, name: edge}}'),
  );

  expect(file.networks.a).toEqual({ driver: 'overlay' });
  expect(commands.slice(0, -1)).toEqual(['docker network create --driver overlay --attachable edge']);
});

describe('data', () => {
  const volumes = 'volumes: {one: {}, two: {}, cache: {}, nas: {driver_opts: {type: nfs, o: addr=nas, device: ":/a"}}}';
  const mounts = (...list: string[]) => `volumes: ${JSON.stringify(list)}`;

  it.each<[string, string[], (string | undefined)[]]>([
    ['own volumes', [mounts('one:/data'), mounts('two:/data'), ''], ['a', 'b', undefined]],
    [
      'a chain of shared volumes',
      [mounts('one:/data'), mounts('two:/data:ro'), mounts('one:/x', 'two:/y')],
      ['a', 'a', 'a'],
    ],
    ['nested folders', [mounts('./up/x:/data'), mounts('./up:/data'), mounts('./upper:/data')], ['a', 'a', 'c']],
    [
      'a cache of its own, or the node’s time',
      [mounts('cache:/cache'), mounts('/etc/localtime:/t')],
      [undefined, undefined],
    ],
    ['a shared cache', [mounts('cache:/cache'), mounts('cache:/cache')], ['a', 'a']],
    [
      'network storage',
      [mounts('nas:/data'), mounts('nas:/data'), mounts('/nfs/a:/data')],
      [undefined, undefined, undefined],
    ],
    ['an inherited anonymous volume', [mounts('/data'), 'volumes_from: ["a:ro"]'], ['a', 'a']],
    [
      'a chosen node',
      [
        mounts('one:/data'),
        `${mounts('one:/data')}, deploy: {placement: {constraints: [node.labels.myshop.own == true]}}`,
      ],
      ['own', 'own'],
    ],
    ['a task on each node', [`${mounts('one:/data')}, deploy: {mode: global}`], [undefined]],
  ])('pins services with %s', async (_, bodies, labels) => {
    const named = Object.fromEntries(bodies.map((body, index) => ['abc'[index], body]));
    const { services, problems } = await convert(stack(named, volumes));

    const constraints = Object.keys(named).map((name) => services[name].deploy?.placement?.constraints);
    expect(constraints).toEqual(labels.map((label) => label && [`node.labels.myshop.${label} == true`]));
    expect(problems).toEqual([]);
  });

  it('gets commands for the label and the missing folders', async () => {
    const { commands, summary } = await convert(stack({ web: mounts('./new:/a', './old:/b', './app.db:/c') }), {
      old: '',
    });

    expect(commands.slice(0, -1)).toEqual([
      expect.stringContaining('node update --label-add myshop.web=true'),
      "mkdir -p '/My Shop/new'",
    ]);
    expect(summary).toMatch(/Create the file \.\/app\.db.*\n.*copy \.\/old /);
  });

  it('in files that are only read goes to configs and secrets', async () => {
    const web = mounts('./a/run.sh:/run.sh', './b/run.sh:/b:ro', './tls.key:/etc/k', './state.json:/app/state.json');
    const { file, text } = await convert(stack({ web }), {
      'a/run.sh': '#!/bin/sh',
      'b/run.sh': 'x',
      'tls.key': 'x',
      'state.json': '{}',
    });

    expect(file.configs).toEqual({ 'run-sh': { file: './a/run.sh' }, 'run-sh-2': { file: './b/run.sh' } });
    expect(file.services.web).toMatchObject({
      volumes: ['./state.json:/app/state.json'],
      secrets: [{ source: 'tls-key', target: '/etc/k' }],
    });
    expect(text).toContain('{source: run-sh, target: /run.sh, mode: 0555}, {source: run-sh-2, target: /b}');
  });
});

it('steps create the configs and secrets that Compose had inline', async () => {
  const { file, commands } = await convert(
    stack({ web: '' }, 'configs: {a: {content: "on $(id)"}}\nsecrets: {b: {environment: B}}'),
  );

  expect(file.configs.a).toMatchObject({ external: true, name: 'myshop_a' });
  expect(file['x-variables']).toEqual({ SECRET_B: '$${B}', CONFIG_A: 'on $$(id)' });
  expect(commands.slice(0, -1)).toEqual([
    `swarmscope convert --run stack.yml -- sh -c 'printf %s "$SECRET_B" | docker secret create myshop_b -'`,
    `swarmscope convert --run stack.yml -- sh -c 'printf %s "$CONFIG_A" | docker config create myshop_a -'`,
  ]);
});

it('a built image gets a registry and a command that shows no credential', async () => {
  const { services, commands, summary } = await convert(`services:
  web: {image: site, build: {context: app, dockerfile: Prod, target: run, args: {V: 1}}}
  worker: {image: site}
  api: {image: acme/api, build: {args: [PASSWORD=Zx81kq7]}}
`);

  expect([services.worker.image, services.api.image]).toEqual(['${REGISTRY}/site', 'acme/api']);
  expect(commands.slice(1, -1)).toEqual(['docker compose -f stack.yml build --push']);
  expect(summary).not.toContain('Zx81kq7');
});

it.each([
  ['v3.6', ['--providers.swarm=true']],
  ['v2.11', ['--providers.docker=true', '--providers.docker.swarmmode=true']],
])('Traefik %s reads the labels of services on a manager', async (tag, command) => {
  const rule = 'traefik.http.routers.web.rule=Path(`/`)';
  const proxy = `  proxy: {image: "traefik:${tag}", command: [--providers.docker=true], volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}`;
  const { services, problems, losses } = await convert(stack({ web: `expose: [90, 81], labels: ["${rule}"]` }, proxy));

  expect(services.proxy).toMatchObject({ command, deploy: { placement: { constraints: ['node.role == manager'] } } });
  expect(services.web.deploy.labels).toEqual([rule, 'traefik.http.services.web.loadbalancer.server.port=81']);
  expect([...problems, ...losses]).toEqual([]);
});

describe('other files', () => {
  it('are copied in by Compose’s rules, with their paths', async () => {
    const base =
      'command: [a], environment: [A=1, B=1, C], env_file: a.env, volumes: ["./x:/x", "./y:/y"], dns: 1.1.1.1';
    const web =
      'extends: {file: lib/base.yml, service: base}, command: [b], environment: {B: 2}, volumes: ["./z:/y"], dns: [8.8.8.8]';
    const files = {
      'lib/base.yml': stack({ base }),
      'db/c.yml': stack({ db: '' }, 'configs: {c: {file: c.txt}}'),
    };
    const { file, services, summary } = await convert(stack({ web }, 'include: [db/c.yml]'), files);

    expect(Object.keys(services)).toEqual(['web', 'db']);
    expect(services.web).toMatchObject({
      command: ['b'],
      environment: { A: '1', B: 2, C: null },
      env_file: '${ENV_FILE_LIB_A:-lib/a.env}',
      volumes: ['./lib/x:/x', './z:/y'],
      dns: ['1.1.1.1', '8.8.8.8'],
    });
    expect(file.configs.c.file).toBe('./db/c.txt');
    expect(summary).toContain('Read compose.yaml, lib/base.yml, db/c.yml.');
  });

  it('are found from an output in another folder', async () => {
    const { services } = await convert(
      stack({ web: 'volumes: [".:/a", "/b:/b"], env_file: a.env' }),
      {},
      { output: '/My Shop/deploy/s.yml' },
    );
    expect(services.web).toMatchObject({ volumes: ['../:/a', '/b:/b'], env_file: '${ENV_FILE_A:-../a.env}' });
  });
});

it('a service with a profile stays only if that is chosen', async () => {
  const text = stack({ web: '', a: 'profiles: [one]', b: 'profiles: [two]' });

  expect((await convert(text)).losses).toMatch(/^a: .*"one".*\nb: /);
  expect(Object.keys((await convert(text, {}, { profiles: ['two'] })).services)).toEqual(['web', 'b']);
  expect(Object.keys((await convert(text, { '.env': 'COMPOSE_PROFILES=one' })).services)).toEqual(['web', 'a']);
});

it.each([
  ['services: [', 'yaml:'],
  ['- a', 'must be a mapping'],
  ['a: 1', 'has no service'],
  [stack({ a: 'extends: b', b: 'extends: a' }), 'extends itself'],
  [stack({ a: 'extends: b' }), "doesn't exist"],
  ['include: [compose.yaml]', 'includes itself'],
  ['include: [gone.yaml]', "can't be read"],
])('the file %j is refused', async (text, reason) => {
  await expect(convert(text)).rejects.toThrow(reason);
});
