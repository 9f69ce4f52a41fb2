// Every command and view finds each problem, with the same cause and at the same line, wherever its depth can see it.

import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadForDeployment } from '../src/deploy/load/load';
import { planForPage } from '../src/extension/analysis/model/plan';
import { requestFor } from '../src/extension/analysis/model/request';
import { rehearse } from '../src/extension/preview/model/rehearse';
import { tryPreview } from '../src/extension/preview/model/try-preview';
import { chaos } from '../src/program/chaos';
import { check } from '../src/program/check';
import { connections } from '../src/program/connections/command';
import { convert } from '../src/program/convert';
import { deploy } from '../src/program/deploy/command';
import { diff } from '../src/program/diff';
import { dockerPlan } from '../src/program/docker-plan';
import { plan } from '../src/program/plan';
import { projectDisk } from '../src/program/project';
import { stackFiles } from '../src/program/stack-files';
import { test } from '../src/program/test';
import { run } from '../src/program/testing/run';
import { servedSwarm } from '../src/program/testing/served-swarm';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import type { ClusterView } from '../src/stack/checks';
import { deployStack } from '../src/stack/deploy/deploy';
import { openProject } from '../src/stack/project/open';
import { readCluster } from '../src/stack/snapshot/read-swarm';
import { analyse } from '../src/trials/analysis/analyse';
import type { TrialCluster } from '../src/trials/copy/trial-cluster';
import { connectionsIn } from '../src/trials/doctor/examine';
import { listFileJudgements } from '../src/trials/judge/in-files';
import { isBrokenConnection } from '../src/trials/plan/connection-problem';
import { listedIn, planOf } from '../src/trials/plan/verdict';
import { planData } from '../src/trials/report/plan-json';
import { withLists } from '../src/trials/report/testing/planned';
import { folderWith } from './testing/folder';

const project = {
  '.git/HEAD': '',
  'edge/stack.yml': `services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm.network=edge, --entrypoints.web.address=:80, --providers.swarm.exposedbydefault=false]
    ports: ["80:80"]
    networks: [edge]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy: {placement: {constraints: [node.role==manager]}}
networks: {edge: {name: edge}}
`,
  'shop/stack.yml': `services:
  web:
    image: nginx:1.27
    networks: [edge, default]
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.shop.rule: Host(\`shop.test\`)
        traefik.http.routers.shop.entrypoints: web
        traefik.http.routers.shop.middlewares: squeeze
        traefik.http.routers.shop.service: store
        traefik.http.middlewares.squeeze.compress: "true"
        traefik.http.services.store.loadbalancer.server.port: "80"
  app:
    image: nginx:1.27
    ports: ["8000:80"]
    env_file: app.env
    environment:
      CACHE_URL: redis://cache:6379
      QUEUE_HOST: queue
      QUEUE_PORT: 6379
  gate:
    image: nginx:1.27
    ports: ["9000:80"]
    volumes: [./site.conf:/etc/nginx/conf.d/default.conf:ro] # swarmscope-ignore-line local-path
  cache: {image: "redis:7"}
  queue: {image: "redis:7"}
  search: {image: "nginx:1.27"}
networks: {edge: {external: true}, apart: {}}
`,
  'shop/app.env': 'SEARCH_URL=http://search:80\n',
  'shop/site.conf': 'server {\n  listen 80;\n  location / { proxy_pass http://app:80; }\n}\n',
};

/**
 * Each row replaces a text to cause a problem. The last columns have the failing connection's cause and line, and the
 * code of `check`.
 */
const fileProblems: [title: string, from: string, to: string, answer: string, ofCheck?: string][] = [
  ['a misspelt host', '//cache:', '//cahce:', 'unknown-name stack.yml:19', 'unknown-name'],
  ['a wrong port in a URL', 'cache:6379', 'cache:6380', 'port-not-served stack.yml:19', 'port-not-served'],
  [
    'a server that left its network',
    'queue: {',
    'queue: {networks: [edge], ',
    'no-shared-network stack.yml:20',
    'no-shared-network',
  ],
  [
    'a server on another network',
    'cache: {',
    'cache: {networks: [apart], ',
    'no-shared-network stack.yml:19',
    'no-shared-network',
  ],
  [
    'a container name as host',
    'cache: {',
    'redis: {container_name: cache, ',
    'unknown-name stack.yml:19',
    'ignored-name',
  ],
  [
    'a server on loopback',
    'cache: {',
    'cache: {command: redis-server --bind 127.0.0.1, ',
    'loopback-only stack.yml:19',
  ],
  [
    'a server that has moved its port',
    'cache: {',
    'cache: {command: redis-server --port 7000, ',
    'port-not-served stack.yml:19',
  ],
  ['a misspelt host variable', 'HOST: queue', 'HOST: qeue', 'unknown-name stack.yml:20', 'unknown-name'],
  ['a wrong port variable', 'PORT: 6379', 'PORT: 6380', 'port-not-served stack.yml:21'],
  ['a wrong host in an env file', '//search:', '//serach:', 'unknown-name stack.yml:17', 'unknown-name'],
  ['a wrong port in an env file', 'search:80', 'search:81', 'port-not-served stack.yml:17', 'port-not-served'],
  ['a wrong port in a bound file', 'app:80', 'app:81', 'port-not-served site.conf:3'],
  ['a wrong target port', '8000:80', '8000:8080', 'port-not-served stack.yml:16'],
  [
    'labels outside deploy',
    '    deploy:\n      labels:',
    '\n    labels:',
    'misplaced-labels stack.yml:6',
    'misplaced-labels',
  ],
  ['a route off the network of its proxy', '[edge, default]', '[default]', 'wrong-network stack.yml:8'],
  ['a route with a wrong port', 'port: "80"', 'port: "8080"', 'port-not-served stack.yml:13'],
  ['a route without traefik.enable', 'traefik.enable: "true"', '', 'proxy-error stack.yml:8', 'route-not-enabled'],
  ['a misspelt entry point', 'entrypoints: web', 'entrypoints: wbe', 'proxy-error stack.yml:9', 'unknown-entry-point'],
  ['a misspelt middleware', 'middlewares: squeeze', 'middlewares: sqeeze', 'proxy-error stack.yml:10', 'traefik-name'],
  ['a misspelt service of Traefik', 'service: store', 'service: stroe', 'proxy-error stack.yml:11', 'traefik-name'],
  ['a wrong rule', 'Host(', 'Hots(', 'proxy-error stack.yml:8', 'traefik-rule'],
];

interface Found {
  readonly code?: string | undefined;
  readonly result?: string;
  readonly place?: string;
}

const isFailing = ({ result }: Found) => result === 'fails';
/** On several nodes, the project's bound file gets a warning of its own. */
const isAboutConnection = ({ code }: Found) => code !== 'local-path';
const told = ({ code, place = '' }: Found) => `${code} ${path.basename(place)}`;
const jsonOf = async (command: typeof plan, ...args: string[]) =>
  JSON.parse((await run(command, '--format=json', ...args)).out);

/** Returns a plan's failing connections, each at the line of the problem that stops it. */
function ofPlan(report: { connections: Found[]; objections: (Found & { level: string })[] }) {
  const failing = report.connections.filter(isFailing);
  const harms = report.objections.filter(({ level }) => level !== 'doubt');
  return harms.map(({ place }, index) => told({ code: failing[index]?.code, place }));
}

const statusOf = async (...args: Parameters<typeof run>) => (await run(...args)).status;

/** Deploys the sound project, and gives the edited one to the commands that need a swarm. */
async function statusesOnSwarm(folder: string, from: string, to: string) {
  const { host, client } = await servedSwarm();
  const shop = path.join(folder, 'shop/stack.yml');
  const write = (edit: (text: string) => string) => {
    for (const [name, text] of Object.entries(project)) fs.writeFileSync(path.join(folder, name), edit(text));
  };

  write((text) => text);
  const site = { [path.join(folder, 'shop/site.conf')]: project['shop/site.conf'] };
  for (const { ID } of await client.nodes.list()) await client.lab.storeFiles(ID, site);
  for (const stack of ['edge', 'shop']) {
    const { loaded, read } = await loadForDeployment([`${stack}/stack.yml`], { ...stackFiles, folder, env: {} });
    await deployStack(client, loaded.config, { stack }, { read, out() {}, err() {} });
  }
  await client.lab.step({ milliseconds: 60_000 });

  write((text) => text.replace(from, to));
  return {
    diff: await statusOf(diff, '--host', host, '--stack=shop', shop),
    dockerPlan: await statusOf(dockerPlan, '--host', host, 'plan', '-c', shop, 'shop'),
    deploy: await statusOf(deploy, '--host', host, '--yes', '--detach', '-c', shop, 'shop'),
  };
}

async function answersFor(from: string, to: string) {
  const edited = Object.entries(project).map(([name, text]) => [name, text.replace(from, to)]);
  const folder = folderWith(Object.fromEntries(edited));
  const file = path.join(folder, 'shop/stack.yml');

  const { stacks, neighbours } = await openProject({ files: [file], workspace: [folder] }, projectDisk);
  const sources = [...stacks, ...neighbours].map(({ name = '', ...rest }) => ({ ...rest, stack: name, env: {} }));
  const editor = { sources, projectDisk, read: projectDisk.read, unsaved: new Map(), host: nodeTimers };

  let cluster: ClusterView = {};
  const afterTrial = async ({ client }: TrialCluster) => {
    cluster = await readCluster(client);
  };
  await tryPreview({ ...editor, sources: sources.slice(1), afterTrial });
  const page = await planForPage({ ...editor, sources: sources.slice(0, 1), cluster });
  const preview = (await tryPreview({ ...editor, afterTrial })).connections.filter(isFailing);

  const [opened, request] = requestFor(editor);
  const underlines = listFileJudgements((await analyse(opened, { ...request, trial: undefined })).stacks);
  const checked = async (target: string) =>
    ((await jsonOf(check, target)).diagnostics as { level: string; code: string; line: number }[])
      .filter(({ level }) => level !== 'note')
      .map(({ code, line }) => `${code} stack.yml:${line}`);

  return {
    trials: {
      folder: (await jsonOf(plan, folder)).stacks.flatMap(ofPlan),
      file: ofPlan(await jsonOf(plan, file)),
      connections: (await jsonOf(connections, path.dirname(file))).connections.filter(isFailing).map(told),
      preview: preview.map(({ code, declaration }) =>
        told({ code, place: `${declaration?.file}:${declaration?.line}` }),
      ),
      // On a running swarm, another machine may have a misspelt name. The rules still report it.
      planAndDeploy: planData(page).connections.some(isFailing)
        ? ofPlan(planData(page) as never)
        : withLists(page).flaws.filter(isAboutConnection).map(told),
    },
    rules: {
      folder: await checked(folder),
      file: await checked(file),
      underlines: underlines
        .filter(({ level }) => level !== 'note')
        .map(({ code, places }) => `${code} stack.yml:${places?.[0]?.line}`),
    },
    codes: (await analyse(opened, request)).stacks
      .flatMap((stack) => listedIn(planOf(stack)!).filter(({ problem }) => isBrokenConnection(problem)))
      .map(({ code }) => code),
    statuses: await statusesOnSwarm(folder, from, to),
    runAll: [...(await rehearse(editor)).faults.keys()],
    doctor: (await connectionsIn({ cluster, host: nodeTimers })).tried.filter(isFailing).map(({ code }) => code),
  };
}

const forAll = (answers: object, wanted: string[]) =>
  Object.fromEntries(Object.keys(answers).map((key) => [key, wanted]));

it('the sound project has no problem anywhere', async () => {
  const { trials, rules, statuses, ...others } = await answersFor('', '');
  expect(statuses).toEqual({ diff: 0, dockerPlan: 0, deploy: 0 });
  for (const answers of [trials, rules, others]) expect(answers).toEqual(forAll(answers, []));
});

it.each(fileProblems)('%s', async (_, from, to, answer, ofCheck) => {
  const { trials, rules, codes, runAll, doctor, statuses } = await answersFor(from, to);
  const [cause, place = ''] = answer.split(' ');

  expect(trials).toEqual(forAll(trials, [answer]));
  expect(rules).toEqual(forAll(rules, ofCheck ? [`${ofCheck} ${place}`] : []));
  if (ofCheck) expect(codes).toContain(ofCheck);
  expect(runAll).toHaveLength(1);
  // A deployment doesn't send a bound file.
  const status = place.startsWith('site.conf') ? 0 : 1;
  expect(statuses).toEqual({ diff: status, dockerPlan: status, deploy: status });
  // A running swarm doesn't show the files on its nodes, and its own network may have a host that no stack has.
  expect(doctor).toEqual(place.startsWith('site.conf') || cause === 'unknown-name' ? [] : [cause]);
});

describe('a failure that the plan proves from the specs is one for the doctor once they run', () => {
  const socket = '/var/run/docker.sock:/var/run/docker.sock';
  const onManager = { placement: { constraints: ['node.role==manager'] } };
  const gate = (provider: string) => ({
    image: 'traefik:v3.6',
    command: [`--providers.${provider}=true`, '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    volumes: [socket],
    deploy: onManager,
  });
  const rule = { 'traefik.http.routers.hello.rule': 'Host(`hello.test`)' };
  const portLabel = 'traefik.http.services.hello.loadbalancer.server.port';
  const port = { [portLabel]: '80' };
  const ofContainers = (labels: object, replicas: number) => ({
    gate: gate('docker'),
    hello: { image: 'traefik/whoami', labels, deploy: { ...onManager, replicas } },
  });
  const ofService = (labels: object) => ({
    gate: gate('swarm'),
    hello: { image: 'traefik/whoami', deploy: { labels, replicas: 2 } },
  });
  const calling = (environment: object) => ({
    app: { image: 'acme/app:1', environment },
    db: { image: 'postgres:17', environment: { POSTGRES_PASSWORD: 'quince' } },
  });

  it.each<[string, object, string[]]>([
    ['two containers that name their service', ofContainers({ ...rule, ...port }, 2), []],
    ['one container that doesn’t', ofContainers(rule, 1), []],
    ['two containers that don’t', ofContainers(rule, 2), ['proxy-error']],
    ['a container with a wrong port', ofContainers({ ...rule, [portLabel]: '81' }, 1), ['port-not-served']],
    ['a service without its port', ofService(rule), ['missing-port-label']],
    ['a wrong port', calling({ DB_URL: 'postgres://postgres:quince@db:5433' }), ['port-not-served']],
    ['a wrong password', calling({ DB_URL: 'postgres://postgres:pear@db:5432' }), ['other-password']],
  ])('%s', async (_, services, codes) => {
    const { host, client, write } = await servedSwarm();
    const file = write('stack.yml', JSON.stringify({ services }));
    const planned = await jsonOf(plan, '--host', host, '--stack=shop', file);

    const { loaded, read } = await loadForDeployment([file], { ...stackFiles, folder: '/', env: {} });
    await deployStack(client, loaded.config, { stack: 'shop' }, { read, out() {}, err() {} });
    await client.lab.step({ milliseconds: 60_000 });
    const { tried } = await connectionsIn({ cluster: await readCluster(client), host: nodeTimers });

    const failing = (all: readonly Found[]) => all.filter(isFailing).map(({ code }) => code);
    expect({ plan: failing(planned.connections), doctor: failing(tried) }).toEqual({ plan: codes, doctor: codes });
  });
});

describe('every command reads a stack alike', () => {
  const scenario = 'stacks: {shop: stack.yml}\ntests: {runs: {steps: [{deploy: shop}]}}';
  const lenient = ['--for=10s', '--allow-down=1h', '--allow-failed=1'];

  /** The swarm already has the objects that the stacks need, with their real contents. */
  async function statusesOf(folder: string) {
    const { host, client } = await servedSwarm();
    await client.configs.create({ Name: 'main', Data: btoa('events {}') });
    const file = path.join(folder, 'stack.yml');
    fs.writeFileSync(path.join(folder, 'a.swarmtest.yml'), scenario);

    return {
      check: await statusOf(check, file),
      plan: await statusOf(plan, '--stack=shop', file),
      connections: await statusOf(connections, '--stack=shop', file),
      chaos: await statusOf(chaos, '--stack=shop', ...lenient, file),
      test: await statusOf(test, path.join(folder, 'a.swarmtest.yml')),
      convert: await statusOf(convert, '-f', file, '-o', path.join(folder, 'converted.yml')),
      dockerPlan: await statusOf(dockerPlan, '--host', host, 'plan', '-c', file, 'shop'),
      deploy: await statusOf(deploy, '--host', host, '--yes', '--detach', '-c', file, 'shop'),
      diff: await statusOf(diff, '--host', host, '--stack=shop', file),
    };
  }

  const passing = {
    check: 0,
    plan: 0,
    connections: 0,
    chaos: 0,
    test: 0,
    convert: 0,
    dockerPlan: 0,
    deploy: 0,
    diff: 0,
  };
  const stackOf = (web: object, more = {}) => ({ 'stack.yml': JSON.stringify({ services: { web }, ...more }) });
  const withConfig = { image: 'nginx:1.27', configs: [{ source: 'main', target: '/etc/nginx/nginx.conf' }] };

  it.each<[string, Record<string, string>, Partial<typeof passing>]>([
    ['a plain stack', stackOf({ image: 'nginx:1.27' }), {}],
    [
      'a config whose contents a copy has to invent',
      stackOf(withConfig, { configs: { main: { external: true } } }),
      // The scenario passes only through a stand-in for the config.
      { test: 2 },
    ],
    [
      'a config whose real contents stop the service',
      { ...stackOf(withConfig, { configs: { main: { file: 'main.conf' } } }), 'main.conf': '# empty' },
      { plan: 1, chaos: 1, test: 1, convert: 1, dockerPlan: 1, deploy: 1, diff: 1 },
    ],
    [
      'a key that Docker refuses, and that convert leaves out',
      stackOf({ image: 'nginx:1.27', prots: [] }),
      { check: 1, plan: 1, test: 1, dockerPlan: 1, deploy: 1, connections: 2, chaos: 2, diff: 2 },
    ],
  ])('%s', async (_, files, failing) => {
    expect(await statusesOf(folderWith(files))).toEqual({ ...passing, ...failing });
  });

  it('a converted stack, whose variables only Swarmscope computes', async () => {
    const compose = 'services: {web: {image: "nginx:1.27", env_file: web.env, restart: always}}';
    const folder = folderWith({ 'compose.yml': compose, 'web.env': 'GREETING="hello world"\n' });
    await run(convert, '-f', path.join(folder, 'compose.yml'), '-o', path.join(folder, 'stack.yml'));

    // Docker and Compose don't get those variables.
    expect(await statusesOf(folder)).toEqual({ ...passing, dockerPlan: 1, convert: 2 });
  });
});
