// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { folderOf } from '../compose/paths';
import { relativePath } from './disk';
import { projectOfFolder } from './project';
import { memoryDisk } from './testing/memory-disk';
import { projectFileText } from './text';
import type { Project } from './types';

type Files = Record<string, string>;

const stack = (service: string, more: object = {}, rest: object = {}) =>
  JSON.stringify({ services: { [service]: { image: `acme/${service}`, deploy: { replicas: 1 }, ...more } }, ...rest });
const published = (service: string, port: number | string, rest = {}) =>
  stack(service, { ports: [`${port}:80`] }, rest);
const proxy = stack('traefik', { image: 'traefik:v3.6', ports: ['80:80'] });
const deployFile = (file: string, name: string) => `docker stack deploy -c ${file} ${name}\n`;
const deploy = (...names: string[]) => names.map((name) => deployFile(`${name}/stack.yml`, name)).join('');
const loop = 'for file in live/*.yml; do docker stack deploy -c "$file" "$(basename "$file" .yml)"; done\n';

const open = (files: Files) => projectOfFolder('/repo', memoryDisk(files));

/** Returns a line for each stack: its name, its last file, and its swarm or that it is unsure. */
const describeStacks = ({ stacks }: Project) =>
  stacks
    .map(({ name, files, swarm, evidence }) =>
      [name, relativePath('/repo', files.at(-1)!), swarm, evidence.level === 'guessed' && 'unsure']
        .filter(Boolean)
        .join(' '),
    )
    .sort();

describe('the swarms of a project', () => {
  const pair = { 'a/stack.yml': published('a', 90), 'b/stack.yml': published('b', 90) };
  const together = ['a a/stack.yml', 'b b/stack.yml'];
  const apart = ['a a/stack.yml', 'b b/stack.yml unknown'];
  const onHost = (service: string, deploy: object) =>
    stack(service, { ports: [{ published: 90, target: 80, mode: 'host' }], deploy });

  it.each<[string, Files, string[]]>([
    ['two stacks with one port are apart', pair, apart],
    ['another protocol is another port', { ...pair, 'b/stack.yml': stack('b', { ports: ['90:80/udp'] }) }, together],
    [
      'ports in host mode may go to two nodes',
      { 'a/stack.yml': onHost('a', {}), 'b/stack.yml': onHost('b', {}) },
      together,
    ],
    [
      'unless both are on every node',
      { 'a/stack.yml': onHost('a', { mode: 'global' }), 'b/stack.yml': onHost('b', { mode: 'global' }) },
      apart,
    ],
    ['a .env decides a port', { ...pair, 'b/stack.yml': published('b', '${PORT:-91}'), 'b/.env': 'PORT=90' }, apart],
    ['commands for both bind them', { ...pair, 'a.sh': deploy('a'), 'b.sh': deploy('b') }, together],
    ['the one with a command stays', { ...pair, 'b.sh': deploy('b') }, ['a a/stack.yml unknown', 'b b/stack.yml']],
    [
      'a network of the other binds them',
      { ...pair, 'b/stack.yml': published('b', 90, { networks: { default: { name: 'a_default', external: true } } }) },
      together,
    ],
    [
      'the one that a third needs stays',
      { ...pair, 'c/stack.yml': stack('c', {}, { networks: { default: { name: 'b_default', external: true } } }) },
      ['a a/stack.yml unknown', 'b b/stack.yml', 'c c/stack.yml'],
    ],
    [
      'a proxy keeps its port',
      { 'a/stack.yml': published('a', 80), 'b/stack.yml': proxy },
      ['a a/stack.yml unknown', 'b b/stack.yml'],
    ],
    [
      'only one script binds two proxies',
      { 'a/stack.yml': proxy, 'b/stack.yml': proxy, 'a.sh': deploy('a'), 'b.sh': deploy('b') },
      apart,
    ],
    ['and then they clash', { 'a/stack.yml': proxy, 'b/stack.yml': proxy, 'go.sh': deploy('a', 'b') }, together],
    [
      'staging has its own swarm and the same name',
      { 'shop/stack.prod.yml': stack('web'), 'shop/stack.staging.yml': stack('web') },
      ['shop shop/stack.prod.yml', 'shop shop/stack.staging.yml staging'],
    ],
    [
      'two versions for staging are apart too',
      { 'shop.yml': stack('web'), 'shop.staging.yml': stack('web'), 'staging/shop.yml': stack('web') },
      ['shop shop.staging.yml staging', 'shop shop.yml', 'shop staging/shop.yml unknown'],
    ],
    [
      'the smaller of two servers’ folders moves as a whole',
      {
        'east/gate.yml': proxy,
        'east/mail.yml': stack('mail'),
        'west/door.yml': proxy,
        'west/blog.yml': stack('blog'),
        'west/wiki.yml': stack('wiki'),
      },
      [
        'blog west/blog.yml',
        'door west/door.yml',
        'gate east/gate.yml east',
        'mail east/mail.yml east',
        'wiki west/wiki.yml',
      ],
    ],
    [
      'the folder for production stays, also if it is smaller',
      {
        'prod/db.yml': stack('db'),
        'prod/app.yml': stack('app'),
        'lab/db.yml': stack('db'),
        'lab/a.yml': stack('a'),
        'lab/b.yml': stack('b'),
      },
      ['a lab/a.yml lab', 'app prod/app.yml', 'b lab/b.yml lab', 'db lab/db.yml lab', 'db prod/db.yml'],
    ],
    [
      'a mere port moves no folder',
      { 'x/a.yml': published('a', 90), 'x/c.yml': stack('c'), 'y/b.yml': published('b', 90), 'y/d.yml': stack('d') },
      ['a x/a.yml', 'b y/b.yml unknown', 'c x/c.yml', 'd y/d.yml'],
    ],
    [
      'a network binds them also if its user has the better claim',
      {
        ...pair,
        'a/stack.yml': published('a', 90, { networks: { default: { name: 'b_default', external: true } } }),
        'a.sh': deploy('a'),
      },
      together,
    ],
    [
      'two scripts bind a proxy and another stack',
      { 'a/stack.yml': published('a', 80), 'b-v2/stack.yml': proxy, 'a.sh': deploy('a'), 'b.sh': deploy('b-v2') },
      ['a a/stack.yml', 'b-v2 b-v2/stack.yml'],
    ],
    [
      'a word for a stage names no swarm if only a port clashes',
      { 'a/stack.yml': published('a', 90), 'b/stack.staging.yml': published('b', 90) },
      ['a a/stack.yml', 'b b/stack.staging.yml unknown'],
    ],
    [
      'two proxies with their own ports move no folder',
      {
        'x/a.yml': proxy,
        'x/c.yml': stack('c'),
        'y/b.yml': proxy.replace('80:80', '81:80'),
        'y/d.yml': stack('d'),
      },
      ['a x/a.yml', 'b y/b.yml', 'c x/c.yml', 'd y/d.yml'],
    ],
    [
      'a proxy with the port of another kind of stack moves no folder',
      {
        'x/a.yml': published('a', 80),
        'x/c.yml': stack('c'),
        'y/b.yml': proxy,
        'y/d.yml': stack('d'),
        'a.sh': deployFile('x/a.yml', 'a'),
      },
      ['a x/a.yml', 'b y/b.yml unknown', 'c x/c.yml', 'd y/d.yml'],
    ],
  ])('%s', async (_, files, expected) => {
    expect(describeStacks(await open(files))).toEqual(expected);
  });

  it('two versions for staging are apart also under their own names', async () => {
    const { stacks } = await open({
      'shop.yml': published('web', 90),
      'shop.staging.yml': published('web', 90),
      'staging/shop.yml': published('web', 90),
      'a.sh': deployFile('shop.yml', 'shop'),
      'b.sh': deployFile('shop.staging.yml', 'one'),
      'c.sh': deployFile('staging/shop.yml', 'two'),
    });

    expect(stacks.map(({ swarm }) => swarm ?? 'main').sort()).toEqual(['main', 'staging', 'unknown']);
  });

  it('two versions that end with one override leave the other stacks in the main swarm', async () => {
    const { stacks } = await open({
      'a.yml': stack('web'),
      'b.yml': stack('web'),
      'common.yml': 'services: {web: {deploy: {replicas: 2}}}',
      'db.yml': stack('db'),
      'a.sh': deployFile('a.yml -c common.yml', 'shop'),
      'b.sh': deployFile('b.yml -c common.yml', 'shop'),
    });

    expect(stacks.map(({ name, swarm }) => [name, swarm])).toEqual([
      ['shop', undefined],
      ['db', undefined],
      ['shop', 'unknown'],
    ]);
  });

  it('a command for only one of two stacks with one port doesn’t bind them in another swarm either', async () => {
    const { stacks } = await open({
      'prod/shop.yml': published('web', 90),
      'staging/shop.yml': published('web', 90),
      'staging/blog.yml': published('blog', 91),
      'staging/wiki.yml': published('wiki', 90),
      'a.sh': deployFile('prod/shop.yml', 'shop'),
      'b.sh': deployFile('staging/shop.yml', 'shop'),
    });
    const rivals = stacks.filter(({ files }) =>
      ['/repo/staging/shop.yml', '/repo/staging/wiki.yml'].includes(files[0]),
    );

    expect(rivals.map(({ swarm }) => swarm).sort()).toEqual(['staging', 'unknown']);
  });
});

describe('the folders of servers', () => {
  const folder = (name: string, ...services: string[]) =>
    Object.fromEntries(services.map((service) => [`${name}/${service}.yml`, stack(service)]));
  const servers = {
    'east/gate.yml': proxy,
    ...folder('east', 'mail', 'news'),
    'west/door.yml': proxy,
    ...folder('west', 'blog', 'shop', 'wiki'),
  };

  async function listMovedFolders(files: Files) {
    const moved = (await open(files)).stacks.filter(({ swarm }) => swarm !== undefined);
    return [...new Set(moved.map(({ files }) => relativePath('/repo', folderOf(files[0]))))];
  }

  it.each([
    ['east', 'west'],
    ['west', 'east'],
  ])('the larger folder %s keeps the main swarm, and %s moves', async (larger, smaller) => {
    const files = { ...folder(larger, 'db', 'blog', 'wiki'), ...folder(smaller, 'db', 'mail') };
    expect(await listMovedFolders(files)).toEqual([smaller]);
  });

  it.each(['cloud', 'south'])('the folder %s stays if its only namesake has left the main swarm', async (name) => {
    expect(await listMovedFolders({ ...servers, ...folder(name, 'mail', 'chat') })).toEqual(['east']);
  });

  it('a third folder moves too if its namesake is in the main swarm', async () => {
    expect(await listMovedFolders({ ...servers, ...folder('south', 'blog', 'chat') })).toEqual(['east', 'south']);
  });
});

describe('unsure files', () => {
  const stacksIn = (...names: string[]) => Object.fromEntries(names.map((name) => [`${name}/stack.yml`, stack(name)]));
  const deployA = 'docker stack deploy -c a.yml a';
  const live = { 'live/a.yml': stack('a'), 'live/b.yml': stack('b') };
  const inManual = (file: string) => ({
    'a.yml': published('web', 80),
    'a.sh': deployA,
    [file]: published('web', 80),
    'README.md': deployFile(file, 'b'),
  });

  it.each<[string, Files, string[]]>([
    ['outside a deployed folder', { ...live, ...stacksIn('c', 'd', 'e'), 'up.sh': loop }, ['c', 'd', 'e']],
    ['outside a list of half the stacks', { ...stacksIn('a', 'b', 'c', 'd'), 'up.sh': deploy('a', 'b') }, ['c', 'd']],
    ['outside a shorter list', { ...stacksIn('a', 'b', 'c', 'd', 'e'), 'up.sh': deploy('a', 'b') }, []],
    ['beside a single command', { ...stacksIn('a', 'b'), 'up.sh': deploy('a') }, []],
    ['outside a manual’s list', { ...stacksIn('a', 'b', 'c'), 'a.md': `\`\`\`sh\n${deploy('a', 'b')}\`\`\`\n` }, []],
    ['with a command of its own', { ...live, ...stacksIn('c'), 'up.sh': loop, 'c.sh': deploy('c') }, []],
    ['for development', { 'shop.yml': stack('web'), 'shop.dev.yml': stack('web') }, ['shop']],
    [
      'for development, and deployed',
      { 'shop.yml': stack('web'), 'shop.dev.yml': stack('web'), 'a.sh': 'docker stack deploy -c shop.dev.yml shop' },
      [],
    ],
    ['whose twin a command deploys', { 'a.yml': stack('web'), 'a-eu.yml': stack('web'), 'a.sh': deployA }, ['a']],
    ['for staging beside such a twin', { 'a.yml': stack('web'), 'a-staging.yml': stack('web'), 'a.sh': deployA }, []],
    [
      'for development, and deployed like its twin',
      { 'a.yml': stack('web'), 'a.dev.yml': stack('web'), 'a.sh': deployA, 'b.sh': deployFile('a.dev.yml', 'a') },
      [],
    ],
    [
      'that a script deploys under a second name',
      { 'a.yml': stack('web'), 'a.sh': `${deployA}\n${deployFile('a.yml', 'b')}` },
      ['b'],
    ],
    [
      'for staging that, unlike its twin, doesn’t show a swarm',
      { 'a.yml': stack('web'), 'a-staging.yml': stack('web', { deploy: { resources: {} } }) },
      ['a'],
    ],
    ['that only a manual deploys, beside a script’s twin', inManual('a-prod.yml'), ['b']],
    ['for staging that only a manual deploys', inManual('a-staging.yml'), []],
    ['whose twin alone is named as a stack', { 'a/stack.yml': stack('web'), 'a/compose.yml': stack('web') }, ['a']],
    ['whose twin alone is named for a swarm', { 'a/swarm.yml': stack('web'), 'a/compose.yml': stack('web') }, ['a']],
    ['that is named for a swarm like its twin', { 'a/stack.yml': stack('web'), 'a/swarm.yml': stack('web') }, []],
    ['in the project file', { ...stacksIn('a', 'b'), 'swarmscope.yml': 'unsure: [b/stack.yml]' }, ['b']],
  ])('a file %s', async (_, files, expected) => {
    const { stacks } = await open(files);
    expect(stacks.flatMap(({ name, evidence }) => (evidence.level === 'guessed' ? name : []))).toEqual(expected);
  });

  it.each([
    ['a/stack.yml', ['a a/stack.yml unsure', 'b b/stack.yml']],
    ['{name: c, files: a/stack.yml}', ['a a/stack.yml', 'b b/stack.yml unknown', 'c a/stack.yml unsure']],
  ])('the entry %s frees the file’s port only if it has no name of its own', async (entry, expected) => {
    const files = { 'a/stack.yml': published('a', 90), 'b/stack.yml': published('b', 90) };
    expect(describeStacks(await open({ ...files, 'swarmscope.yml': `unsure: [${entry}]` }))).toEqual(expected);
  });
});

const someStack = fc
  .record({
    service: fc.constantFrom('web', 'db', 'traefik'),
    port: fc.constantFrom(undefined, 80, 81),
    isPinned: fc.boolean(),
    calls: fc.constantFrom('web', 'store_web'),
    network: fc.constantFrom(undefined, 'edge', 'shop_default'),
  })
  .map(({ service, port, isPinned, calls, network }) =>
    stack(
      service,
      {
        image: service === 'traefik' ? 'traefik:v3.6' : `acme/${service}`,
        ports: port && [`${port}:80`],
        environment: { URL: `http://${calls}` },
        deploy: { placement: { constraints: [isPinned ? 'node.hostname == a' : 'node.role == manager'] } },
      },
      network ? { networks: { default: { name: network, external: true } } } : {},
    ),
  );
const someFiles = (...folders: string[]) =>
  fc.dictionary(
    fc
      .tuple(
        fc.constantFrom(...folders),
        fc.constantFrom(
          'shop.yml',
          'shop.staging.yml',
          'shop.dev.yml',
          'blog.yml',
          'blog/stack.yml',
          'a/deploy/stack.yml',
        ),
      )
      .map((parts) => parts.join('')),
    someStack,
    { minKeys: 1, maxKeys: 7 },
  );
const runs = { seed: 146, numRuns: 60 };

describe('in any repository', () => {
  const anywhere = someFiles('', 'east/', 'west/', 'prod/', 'live/');
  const withScript = fc
    .tuple(anywhere, fc.constantFrom('', loop))
    .map(([files, text]) => ({ ...files, 'up.sh': text }));

  it('the file that init writes gives the project that the search has found', () =>
    fc.assert(
      fc.property(withScript, async (files) => {
        const searched = await open(files);
        const stated = await open({ ...files, 'swarmscope.yml': projectFileText(searched, '/repo') });

        expect(describeStacks(stated)).toEqual(describeStacks(searched));
        expect(stated.isOneNode).toBe(searched.isOneNode);
      }),
      runs,
    ));

  it('no swarm has two stacks with one name, and no name has a number that is in no file', () =>
    fc.assert(
      fc.property(withScript, async (files) => {
        const { stacks } = await open(files);
        const placed = stacks.filter(({ swarm, evidence }) => swarm !== 'unknown' && evidence.level !== 'guessed');

        expect(new Set(placed.map(({ name, swarm }) => `${name} ${swarm}`)).size).toBe(placed.length);
        expect(stacks.filter(({ name }) => /\d/.test(name))).toEqual([]);
      }),
      runs,
    ));

  it('files outside the deployed folder change nothing about the stacks in it', () =>
    fc.assert(
      fc.property(someStack, someStack, someFiles('', 'retired/', 'prod/'), async (shop, blog, others) => {
        const real = { 'live/shop.yml': shop, 'live/blog.yml': blog, 'up.sh': loop };
        const alone = await open(real);
        const among = await open({ ...others, ...real });

        expect(describeStacks(among).filter((line) => !line.endsWith('unsure'))).toEqual(describeStacks(alone));
        expect(among.isOneNode).toBe(alone.isOneNode);
      }),
      runs,
    ));
});

describe('after init', () => {
  const files = {
    'a/stack.yml': published('a', 90),
    'b/stack.yml': published('b', 90),
    'old/c.yml': stack('c'),
    'a/stack.dev.yml': stack('a'),
  };
  async function edit(change: (text: string) => string) {
    const text = projectFileText(await open(files), '/repo');
    return open({ ...files, 'swarmscope.yml': change(text) });
  }
  const all = ['a a/stack.dev.yml unsure', 'a a/stack.yml', 'b b/stack.yml unknown', 'c old/c.yml'];

  it.each<[string, (text: string) => string, string[]]>([
    ['nothing', (text) => text, all],
    ['exclude for a folder', (text) => `${text}exclude: [old]`, all.slice(0, 3)],
    ['exclude for its files', (text) => `${text}exclude: [old/**]`, all.slice(0, 3)],
    ['exclude for an unsure file', (text) => `${text}exclude: ["*.dev.yml"]`, all.slice(1)],
    ['swarm', (text) => text.replace('swarm: unknown', 'swarm: lab'), all.with(2, 'b b/stack.yml lab')],
    ['a name', (text) => text.replace('  c:', '  d:'), all.with(3, 'd old/c.yml')],
    ['unsure', (text) => text.replace('unsure:', 'unsure:\n  - old/c.yml'), all.with(3, 'c old/c.yml unsure')],
  ])('an edit of %s takes effect', async (_, change, expected) => {
    expect(describeStacks(await edit(change))).toEqual(expected);
  });

  it('nodes takes effect', async () => {
    const read = async (nodes: string) => (await edit((text) => text.replace('nodes: 1', `nodes: ${nodes}`))).isOneNode;
    expect([await read('1'), await read('3'), await read('several')]).toEqual([true, false, false]);
  });

  it.each(['', 'version: 1', 'version: 2'])('exclude removes a listed stack from a file with %j', async (version) => {
    const project = await edit((text) => `${text.replace('version: 2', version)}exclude: [old]`);

    expect(describeStacks(project)).toEqual(all.slice(0, 3));
  });

  it('a listed stack keeps what its deploy command says', async () => {
    const script = 'envsubst < a/stack.yml | sed s/a/b/ | docker stack deploy --prune -c - a';
    const { stacks } = await open({ ...files, 'up.sh': script, 'swarmscope.yml': 'stacks: {a: a/stack.yml}' });

    expect(stacks).toMatchObject([{ prunes: true, evidence: { level: 'stated', isRewritten: true } }]);
  });
});

describe('the name that a stack’s files state', () => {
  const conf = 'server { location / { proxy_pass http://shop_api; } }';
  const mounting = (source: string) => stack('api', { volumes: [`${source}:/etc/nginx`] });
  const crowd = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`w/conf/${index}.txt`, 'a']));

  it.each<[string, Files, string]>([
    ['a config', { 'w/stack.yml': stack('api', {}, { configs: { c: { file: 'a.conf' } } }), 'w/a.conf': conf }, 'shop'],
    ['a mounted folder', { 'w/stack.yml': mounting('./conf'), 'w/conf/sites/a.conf': conf }, 'shop'],
    ['a file that nothing uses', { 'w/stack.yml': stack('api'), 'w/a.conf': conf }, 'w'],
    ['a hidden file', { 'w/stack.yml': mounting('./conf'), 'w/conf/.a.conf': conf }, 'w'],
    ['a mount with data', { 'w/stack.yml': mounting('./conf'), 'w/conf/a.conf': conf, ...crowd }, 'w'],
    ['the folder of Git', { 'w/stack.yml': mounting('../.git/a'), '.git/a': conf }, 'w'],
  ])('in %s', async (_, files, name) => {
    expect((await open(files)).stacks.map((one) => one.name)).toEqual([name]);
  });

  it('doesn’t count if another stack has that name', async () => {
    const files = { 'w/stack.yml': mounting('./conf'), 'w/conf/a.conf': conf, 'shop/stack.yml': stack('db') };
    expect(describeStacks(await open(files))).toEqual(['shop shop/stack.yml', 'w w/stack.yml']);
  });
});
