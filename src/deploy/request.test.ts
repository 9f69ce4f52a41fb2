import { describe, expect, it } from 'vitest';
import { memoryDisk } from '../stack/project/testing/memory-disk';
import { findStatedSwarm, isUnstated, readRequest } from './request';

const stackFile = 'services: {web: {image: nginx}}';
const misleading = {
  '.git/HEAD': '',
  '.env': 'STACK=other',
  'README.md': 'Never run `docker stack deploy --prune -c a.yml wrong`.',
  'deploy.sh': 'docker --context prod stack deploy --prune -c a.yml -c b.yml guessed',
  ...Object.fromEntries(['a.yml', 'b.yml', 'c.yml', 'sub/d.yml'].map((name) => [name, stackFile])),
  'prod.env': '',
  'all.env': '',
};

/** Reads a call such as `@prod shop= -a.yml b.yml sub/`: the context (`@` alone is an address), the name, -c, a file, a folder. */
function parse(call: string, project?: string, more = {}) {
  const words = call.split(' ').filter(Boolean);
  const paths = (pattern: RegExp) =>
    words.flatMap((word) => pattern.exec(word)?.[1] ?? []).map((path) => `/repo/${path}`);
  const context = words.find((word) => word.startsWith('@'))?.slice(1);
  const [exactFiles, files, folders] = [paths(/^-(.+)$/), paths(/^(\w.*\.yml)$/), paths(/^(.+)\/$/)];

  const args = {
    context: context === '' || context,
    name: words.find((word) => word.endsWith('='))?.slice(0, -1),
    exactFiles,
    files,
    folders: exactFiles.length + files.length + folders.length > 0 ? folders : ['/repo'],
  };
  const projectFile: Record<string, string> = project === undefined ? {} : { 'swarmscope.yml': project };
  return [args, memoryDisk({ ...misleading, ...projectFile, ...more })] as const;
}

const read = (call: string, project?: string, more = {}) => readRequest(...parse(call, project, more));

const describeCall = (call: string, project?: string, more = {}) =>
  read(call, project, more).then(
    ({ stacks }) =>
      stacks
        .map(({ name, files, variables }) => [`${name}:`, ...files, ...variables].join(' ').replaceAll('/repo/', ''))
        .join('; '),
    (error) => (isUnstated(error) ? `unstated ${error.missing}` : `error: ${error.message}`),
  );

function decides(project: string | undefined, calls: readonly (readonly [string, string | RegExp])[]) {
  it.each(calls)('%j gives %s', async (call, expected) => {
    const result = await describeCall(call, project);
    if (typeof expected === 'string') expect(result).toBe(expected);
    else expect(result).toMatch(expected);
  });

  it('a command that only reads gets the same stacks and settings, and has no error of its own', async () => {
    for (const [call] of calls) {
      const deployed = await read(call, project).catch((error: Error) => error);
      const found = await findStatedSwarm(...parse(call, project)).catch((error: Error) => error);

      if (found instanceof Error) expect(found.message, call).toBe((deployed as Error).message);
      else if (deployed instanceof Error) expect(found?.stacks ?? [], call).toEqual([]);
      else if (found) expect(deployed, call).toMatchObject({ stacks: found.stacks, settings: found.settings });
      else expect(deployed.settings.prune, call).toBeUndefined();
    }
  });
}

describe('without a project file, no script or note states anything', () => {
  decides(undefined, [
    ['@prod shop= -a.yml', 'shop: a.yml'],
    ['@ shop= a.yml b.yml', 'shop: a.yml b.yml'],
    ['shop= -a.yml', 'unstated swarm'],
    ['@prod -a.yml', 'unstated stacks'],
    ['@prod a.yml', 'unstated stacks'],
    ['@prod guessed=', 'unstated stacks'],
    ['@prod', 'unstated stacks'],
  ]);
});

describe('in a project with one swarm', () => {
  const project = `
variables: all.env
stacks:
  shop: {files: [a.yml, b.yml], variables: prod.env}
  base: a.yml
  mail: sub/d.yml`;
  const shop = 'shop: a.yml b.yml all.env prod.env';

  decides(project, [
    ['@any', `${shop}; base: a.yml all.env; mail: sub/d.yml all.env`],
    ['', 'unstated swarm'],
    ['@ sub/', 'mail: sub/d.yml all.env'],
    ['@any shop=', shop],
    ['@any b.yml', shop],
    ['@any shop= b.yml', shop],
    ['@any a.yml b.yml', shop],
    ['@any a.yml', 'base: a.yml all.env'],
    ['@any b.yml sub/d.yml', `${shop}; mail: sub/d.yml all.env`],
    ['@any -b.yml', 'shop: b.yml all.env prod.env'],
    ['@any shop= -b.yml', 'shop: b.yml all.env prod.env'],
    ['@any shop= b.yml a.yml', 'shop: b.yml a.yml all.env prod.env'],
    ['@any shop= c.yml', 'shop: c.yml all.env prod.env'],
    ['@any copy= a.yml b.yml', 'copy: a.yml b.yml all.env'],
    ['@any c.yml', 'unstated stacks'],
    ['@any copy=', 'unstated stacks'],
  ]);
});

describe('in a project with several swarms', () => {
  const project = `
swarms:
  prod: {context: live, url: "https://shop.example.com/", prune: true}
stacks:
  shop: {files: [a.yml, b.yml], variables: prod.env, swarm: prod}
  test: {name: shop, files: [a.yml, c.yml], swarm: staging}
  mail: {files: sub/d.yml, swarm: prod}`;

  decides(project, [
    ['@live', 'shop: a.yml b.yml prod.env; mail: sub/d.yml'],
    ['@staging', 'shop: a.yml c.yml'],
    ['@staging shop=', 'shop: a.yml c.yml'],
    ['@staging mail=', /has the stack mail only in the swarm prod/],
    ['@staging mail= c.yml', 'mail: c.yml'],
    ['@staging b.yml', 'unstated stacks'],
    ['@prod', /no swarm with the context prod, only live, staging/],
    ['', /several swarms\. Choose one with --context: live, staging/],
    ['@', /an address doesn't say which swarm/],
    ['@ shop=', /an address doesn't say which swarm/],
    ['@ shop= a.yml', /an address doesn't say which swarm/],
    ['@ shop= c.yml', 'shop: a.yml c.yml'],
    ['@ mail=', 'mail: sub/d.yml'],
    ['@ mail= c.yml', 'mail: c.yml'],
    ['@ other= c.yml', 'other: c.yml'],
  ]);

  it('the settings are those of the chosen swarm, and its site is asked only for a named context', async () => {
    const settingsOf = async (call: string) => (await read(call, project)).settings;

    expect(await settingsOf('@live')).toMatchObject({ prune: true, url: ['https://shop.example.com/'] });
    expect(await settingsOf('@ mail=')).toMatchObject({ prune: true, url: [] });
    expect((await settingsOf('@staging')).prune).toBeUndefined();
    expect((await settingsOf('@ other= c.yml')).prune).toBeUndefined();
  });

  it.each([
    ['@live shop= b.yml', true],
    ['@live shop= -a.yml -b.yml -c.yml', true],
    ['@live shop= -a.yml', undefined],
    ['@live -b.yml', undefined],
    ['@live other= -a.yml -b.yml', undefined],
  ])('prune is stated only for a listed stack with all its files: %j gives %s', async (call, prune) => {
    expect((await read(call, project)).settings.prune).toBe(prune);
  });
});

it.each([
  ['', 'swarms: {main: {context: live}}\nstacks: {shop: a.yml}', /^shop: a.yml$/],
  ['@other', 'swarms: {main: {context: live}}\nstacks: {shop: a.yml}', /no swarm with the context other/],
  ['@other', 'stacks: {shop: {files: a.yml, swarm: prod}}', /no swarm with the context other/],
  ['@other', 'stacks: {shop: a.yml, mail: {files: b.yml, swarm: prod}}', /no swarm with the context other/],
  ['@x', 'swarms: {a: {context: x}, b: {context: x}}', /a and b of the project both have the context x/],
  ['@x', 'swarms: {prod: {context: x}}', /^unstated stacks$/],
  ['', 'swarms: {prod: {context: x}, qa: {}}', /several swarms/],
  ['', 'swarms: {prod: {}, qa: {}}\nstacks: {shop: a.yml}', /several swarms/],
  ['', 'swarms: {qa: {}}\nstacks: {shop: {files: a.yml, swarm: prod}}', /several swarms/],
  ['@qa', 'swarms: {qa: {}}\nstacks: {shop: {files: a.yml, swarm: prod}}', /has no stack\. In/],
  ['@x', 'swarms: {main: {context: x}}\nstacks: {shop: {files: a.yml, swarm: prod}}', /^unstated stacks$/],
  ['@live other=', 'swarms: {prod: {context: live}}\nstacks: {shop: a.yml}', /has no stack/],
  [
    '@ maybe=',
    'stacks: {a: a.yml, b: {files: b.yml, swarm: qa}, maybe: {files: c.yml, swarm: unknown}}',
    /^maybe: c.yml$/,
  ],
  ['@x', 'stacks: {one: a.yml, two: a.yml}\nunsure: [{name: two, files: a.yml}]', /^one: a.yml$/],
  ['@x a.yml', 'stacks: {one: a.yml, two: a.yml}', /Choose one with --stack: one, two/],
  ['@x', 'stacks: {shop: a.yml, old: b.yml}\nexclude: [b.yml]', /^shop: a.yml$/],
  ['@x', 'stacks: {shop: a.yml, maybe: {files: b.yml, swarm: unknown}}', /^shop: a.yml$/],
  ['@x maybe=', 'stacks: {shop: a.yml, maybe: {files: b.yml, swarm: unknown}}', /^maybe: b.yml$/],
  ['@x', 'stacks: {shop: a.yml, maybe: b.yml}\nunsure: [b.yml]', /^shop: a.yml$/],
  ['@x', 'stacks: {maybe: b.yml}\nunsure: [b.yml]', /^unstated stacks$/],
])('%j with the project file %j gives %s', async (call, project, expected) => {
  expect(await describeCall(call, project)).toMatch(expected);
});

describe('settings for a swarm that has no stack', () => {
  const rename =
    /belong to the swarm main\. In .*, rename prod to main, as in "swarms: {main: {context: live}}", or add/;

  decides('swarms: {prod: {context: live}}\nstacks: {shop: a.yml}', [
    ['@live', rename],
    ['', rename],
    ['@live shop=', rename],
    ['@live a.yml', rename],
    ['@live other= b.yml', 'other: b.yml'],
  ]);
  decides('swarms: {main: {context: x}, qa: {}}\nstacks: {shop: a.yml}', [
    ['@qa', /^error: the swarm qa has no stack\. In .*, add "swarm: qa" to each/],
    ['@x', 'shop: a.yml'],
    ['', /several swarms/],
  ]);
});

it('a context that fits no swarm stops a reading command only if the file has the key swarms', async () => {
  const stacks = 'stacks: {shop: a.yml, test: {files: b.yml, swarm: qa}}';

  expect(await findStatedSwarm(...parse('@other', stacks))).toBeUndefined();
  await expect(findStatedSwarm(...parse('@other', `${stacks}\nswarms: {qa: {}}`))).rejects.toThrow('no swarm with');
});

it('files of two projects need a name, which makes them one stack', async () => {
  const inner = { 'sub/swarmscope.yml': 'stacks: {mail: d.yml}' };
  const call = (words: string) => describeCall(words, 'stacks: {shop: a.yml}', inner);

  expect(await call('@x a.yml sub/d.yml')).toMatch(/are two projects/);
  expect(await call('@x both= a.yml sub/d.yml')).toBe('both: a.yml sub/d.yml');
  expect(await describeCall('@x a.yml sub/d.yml', 'stacks: {shop: a.yml, mail: sub/d.yml}')).toBe(
    'shop: a.yml; mail: sub/d.yml',
  );
});
