import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { stops } from '../../problems/judgement';
import { byLevel } from '../../problems/level';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { OpenRequest } from '../../stack/project/open';
import { openProject } from '../../stack/project/open';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { listedIn, planOf } from '../plan/verdict';
import { withLists } from '../report/testing/planned';
import { compareWithBase } from './compare';

/** Null removes a file. */
type Files = Record<string, string | null>;

function filesOf(texts: Files) {
  const present = Object.entries(texts).flatMap(([name, text]) => (text === null ? [] : [[name, text]]));
  const disk = memoryDisk({ '.git/HEAD': '', ...Object.fromEntries(present) });
  return { disk, folder: '/repo', variablesOf: () => ({}) };
}

async function compare(before: Files, edits: Files, asked: OpenRequest = { folders: ['/repo'] }) {
  const files = filesOf({ ...before, ...edits });
  const request = { files, trial: { host: nodeTimers } };
  const changes = new Map(Object.keys(edits).map((name) => [`/repo/${name}`, undefined]));
  const base = { files: filesOf(before), history: { root: '/repo', changes, isCommitted: () => true } };
  const result = await compareWithBase(await openProject(asked, files.disk), request, base);

  const { olderCount, repaired, removed, assumptions, unchecked } = result.difference;
  const plans = result.stacks.flatMap((stack) => planOf(stack) ?? []);
  const problems = plans.flatMap((plan) => listedIn(plan).sort(byLevel));
  const codesAt = (...levels: unknown[]) =>
    problems.flatMap(({ level, problem }) => (levels.includes(level) ? problem.code : []));
  return {
    planned: plans.map(({ stack }) => stack),
    deployed: result.trial?.completed.map(({ stack }) => stack).sort(),
    stops: codesAt('failure', 'harm'),
    doubts: codesAt('doubt'),
    flaws: plans.flatMap((plan) => withLists(plan).flaws.map(({ code }) => code)),
    isUntried: plans.some(({ isUntried }) => isUntried),
    unchecked: unchecked.filter(stops).map(({ message }) => english(message)),
    olderCount,
    repaired: repaired.map(({ code }) => code),
    removed,
    assumed: assumptions.map(({ kind }) => kind),
  };
}

const service = (name: string, image: string, ...lines: string[]) =>
  `  ${name}:\n${[`image: ${image}`, ...lines].map((line) => `    ${line}\n`).join('')}`;
const web = (...lines: string[]) => `services:\n${service('web', 'nginx:1.27', ...lines)}`;
const shop = (text: string, more: Files = {}) => ({ 'shop/stack.yml': text, ...more });

const level = (name: string) => `labels: [level=${name}]`;
const crash = (code: number) => `command: [sh, -c, "exit ${code}"]`;
const cache = service('cache', 'redis:7', 'command: [redis-server, --save, ""]');
const calling = (port: number, ...lines: string[]) => web(`environment: [URL=redis://cache:${port}]`, ...lines) + cache;
const database = (tag: number, mount: string, ...lines: string[]) =>
  `services:\n${service('db', `postgres:${tag}`, 'environment: [POSTGRES_PASSWORD=x]', `volumes: ["${mount}"]`, ...lines)}volumes: {rows: {}, tables: {}}`;
const data = 'rows:/var/lib/postgresql/data';
const placed = (label: string) => `deploy: {placement: {constraints: [node.labels.${label}==yes]}}`;

it.each<[string, string, string, object]>([
  ['a comment', web('cpus: 1'), `# New\n${web('cpus: 1')}`, { planned: [], deployed: [], olderCount: 1 }],
  ['a new crash', web(), web(crash(3)), { stops: ['update-paused'] }],
  ['another crash', web(crash(3)), web(crash(4)), { stops: [expect.any(String)], repaired: [] }],
  ['an old crash', web(crash(3)), web(crash(3), level('a')), { stops: [], olderCount: 1 }],
  [
    'a crash beside the change',
    web(crash(3)),
    web(crash(3)) + service('site', 'nginx:1.27'),
    { stops: [], doubts: [], olderCount: 1 },
  ],
  ['a repaired crash', web(crash(3)), web(), { stops: [], olderCount: 0, repaired: ['crash-loop'] }],
  ['a new wrong port', calling(6379), calling(1), { stops: ['broken-connection'] }],
  ['an old wrong port', calling(1), calling(1, level('a')), { stops: [], flaws: [], olderCount: 1 }],
  ['a repaired port', calling(1), calling(6379), { olderCount: 0, repaired: ['port-not-served'] }],
  ['another wrong port', calling(1), calling(2), { repaired: [] }],
  ['a new refusal', web(), web('cpus: 1'), { stops: expect.arrayContaining(['refused']), isUntried: false }],
  ['an old refusal', web('cpus: 1'), web('cpus: 2'), { stops: [], isUntried: true, olderCount: 1 }],
  ['another refusal', web('cpus: 1'), web('scale: 2'), { isUntried: false, stops: ['refused'] }],
  ['a repaired refusal', web('cpus: 1'), web(), { isUntried: false, olderCount: 0, repaired: ['compose-only-key'] }],
  ['a repair that uncovers a refusal', `${web('cpus: 1')}  [`, web('cpus: 1'), { stops: [], olderCount: 1 }],
  ['a repaired top key', web('cpus: 1').replace('services', 'service'), web('cpus: 1'), { stops: [], olderCount: 1 }],
  ['a problem that covers a refusal', web('cpus: 1'), `${web('cpus: 1')}  [`, { repaired: [], isUntried: false }],
  ['quotes around a greeting', web() + cache, web(`environment: ['HELLO="you"']`) + cache, { stops: [] }],
  ['quotes around a host', web() + cache, web(`environment: ['A="cache"']`) + cache, { stops: ['kept-quotes'] }],
  [
    'two servers on one volume',
    database(17, data),
    database(17, data, 'command: [postgres]', 'deploy: {update_config: {order: start-first}}'),
    { stops: ['shared-data'] },
  ],
  ['a file of the checkout on one node', web(), web('volumes: [./a.txt:/etc/a.txt:ro]'), { stops: [] }],
  [
    'a file of the checkout, which several nodes may share',
    web(),
    web('volumes: [./a.txt:/etc/a.txt:ro]', 'deploy: {placement: {max_replicas_per_node: 1}}'),
    { stops: [] },
  ],
  [
    'a silenced problem',
    calling(1),
    `# swarmscope-ignore port-not-served\n${calling(1, level('a'))}`,
    { repaired: [] },
  ],
  ['a new note', web(), web('restart: always'), { stops: [], flaws: ['ignored-key'] }],
  ['another label of nodes', web(placed('a')), web(placed('b')), { assumed: ['node'] }],
  ['another volume', database(17, data), database(17, data.replace('rows', 'tables')), { stops: ['data-left-behind'] }],
  [
    'an update that may move data',
    database(17, data),
    database(17, data, level('a')),
    { stops: [], doubts: ['data-left-behind'] },
  ],
  [
    'a lost constraint',
    database(17, data, placed('a')),
    database(17, data, level('a')),
    { stops: ['data-left-behind'] },
  ],
  ['a mount that never worked', database(18, data), database(18, 'rows:/var/lib/postgresql'), { stops: [] }],
])('%s', async (_, before, after, wanted) => {
  expect(await compare(shop(before), shop(after))).toMatchObject(wanted);
});

it.each([
  ['site', 'new', ['refused']],
  ['site-$VERSION', 'new', []],
  ['site', 'old', []],
])('the config %s with the text "%s" stops with %j', async (name, text, stops) => {
  const file = (...lines: string[]) => `${web('configs: [a]', ...lines)}configs: {a: {name: ${name}, file: a.txt}}`;
  const result = await compare(shop(file(), { 'shop/a.txt': 'old' }), shop(file(level('a')), { 'shop/a.txt': text }));
  expect(result.stops).toEqual(stops);
});

it('an image that is built anew under its tag updates its service', async () => {
  const conf = (port: number) => ({
    'shop/a.conf': `server { listen 80; location / { proxy_pass http://web:${port}; } }`,
  });
  const Dockerfile = 'FROM nginx:1.27\nCOPY a.conf /etc/nginx/conf.d/default.conf\n';
  const before = shop(web() + service('front', 'acme/front:1', 'build: .'), {
    'shop/Dockerfile': Dockerfile,
    ...conf(80),
  });

  expect((await compare(before, conf(81))).stops).toEqual(['broken-connection']);
  expect((await compare(before, { 'shop/Dockerfile': `# New\n${Dockerfile}` })).planned).toEqual([]);
});

describe('the stacks of both sides', () => {
  const listing = (name: string) => ({ 'swarmscope.yml': `stacks: {${name}: shop/stack.yml}` });
  const other = { 'blog/stack.yml': `services:\n${cache}` };
  const global = web('deploy: {mode: global}');

  it.each<[string, Files, Files, string[], string[]]>([
    ['a moved file', {}, { 'shop/stack.yml': null, 'store/stack.yml': web(level('a')) }, ['shop'], []],
    ['a replaced stack', {}, { 'shop/stack.yml': null, ...other }, ['blog'], ['shop']],
    ['a new stated name', listing('a'), listing('b'), ['b'], ['a']],
    ['a first stated name', {}, listing('b'), [], []],
    ['a name that is no longer stated', listing('a'), { 'swarmscope.yml': null }, [], []],
    [
      'a typo that hides a stack',
      { 'mail.yml': global },
      { 'mail.yml': global.replace('services', 'service') },
      ['mail'],
      [],
    ],
  ])('%s', async (_, before, edits, planned, removed) => {
    expect(await compare(shop(web(), before), edits)).toMatchObject({ planned, removed });
  });

  it('a named file is compared with itself, and reports no other stack', async () => {
    const edits = shop(web(crash(3), level('a')), { 'blog/stack.yml': null });
    const result = await compare(shop(web(crash(3)), other), edits, { exactFiles: ['/repo/shop/stack.yml'] });
    expect(result).toMatchObject({ planned: ['shop'], stops: [], removed: [] });
  });
});

it('the trial has the stacks that call the changed one, and not all on its network', async () => {
  const joined = (services: string) => `${services}networks: {default: {external: true, name: shared}}`;
  const before = {
    'store/stack.yml': joined(`services:\n${cache}`),
    'shop/stack.yml': joined(web('environment: [URL=redis://cache:6379]')),
    'blog/stack.yml': joined(`services:\n${service('site', 'nginx:1.27')}`),
  };

  const result = await compare(before, { 'store/stack.yml': `services:\n${cache}` });
  expect(result).toMatchObject({ planned: ['store'], deployed: ['shop', 'store'], stops: ['broken-connection'] });
});

it('a base that Docker refuses only beside the other stacks leaves its change not checked', async () => {
  const site = (port: number, ...lines: string[]) => web(`ports: ["${port}:80"]`, ...lines);
  const before = (port: number) => ({
    'swarmscope.yml': 'stacks: {shop: shop/stack.yml, blog: blog/stack.yml}',
    ...shop(site(port)),
    'blog/stack.yml': site(80),
  });

  const refused = await compare(before(80), shop(site(82)));
  expect(refused.unchecked).toEqual([expect.stringMatching(/earlier version of the stack shop: .*already in use/)]);
  expect(await compare(before(81), shop(site(82)))).toMatchObject({ stops: [], unchecked: [] });
});

it('a variant is compared with its own override', async () => {
  const override = (line: string) => `services:\n  web:\n    ${line}\n`;
  const before = shop(web(), {
    'shop/stack.prod.yml': override(level('a')),
    'shop/stack.staging.yml': override('cpus: 1'),
  });

  const result = await compare(before, {});
  expect(result).toMatchObject({ planned: [], olderCount: 1 });
});

it.each([
  ['volumes: ["/srv/more:/etc/nginx/more"]', [expect.stringContaining('the routes of shop_web are unknown')]],
  ['volumes: []', []],
])('an edit of a proxy’s settings counts as checked only if its routes are known (%s)', async (mount, unchecked) => {
  const configs = 'configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]';
  const files = (version: number) =>
    shop(`${web('ports: ["80:80"]', configs, mount)}configs: {site: {name: site${version}, file: site.conf}}`, {
      'shop/site.conf': `server { listen 80; return 20${version}; }`,
    });

  expect(await compare(files(0), files(1))).toMatchObject({ unchecked });
});
