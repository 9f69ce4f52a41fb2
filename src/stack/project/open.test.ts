import { describe, expect, it, vi } from 'vitest';
import type { OpenedStack, OpenRequest } from './open';
import { isUnsure, openProject } from './open';
import { memoryDisk } from './testing/memory-disk';

const stack = (name: string) =>
  `services: {${name}: {image: nginx, deploy: {placement: {constraints: [node.role==manager]}}}}`;
const plain = {
  'shop/stack.yml': stack('web'),
  'shop/prod.yml': 'services: {web: {deploy: {replicas: 2}}}',
  'edge/stack.yml': stack('proxy'),
  'deploy.sh': 'docker stack deploy -c shop/stack.yml -c shop/prod.yml store\n',
};
const repository = { ...plain, '.git/HEAD': '' };
const whole = 'store shop/stack.yml,shop/prod.yml';
const edge = 'edge edge/stack.yml';

async function open(request: OpenRequest, files: Record<string, string> = repository) {
  const { stacks, neighbours } = await openProject(request, memoryDisk(files));
  const shown = (all: readonly OpenedStack[]) =>
    all.map(({ name, files }) => `${name} ${files}`.replaceAll('/repo/', ''));
  return [shown(stacks), shown(neighbours)];
}

it.each<OpenRequest>([
  { files: ['/repo/shop/stack.yml'] },
  { files: ['/repo/shop/prod.yml'] },
  { files: ['/repo/shop/stack.yml', '/repo/shop/prod.yml'] },
  { files: ['/repo/shop/stack.yml', '/repo/shop/prod.yml'], mergesFiles: true },
  { folders: ['/repo/shop'] },
  { folders: ['/repo'], name: 'store' },
])('%j gives the same stack, name and neighbours', async (request) => {
  expect(await open(request)).toEqual([[whole], [edge]]);
});

it('exact files get no others, and a given name wins', async () => {
  expect(await open({ exactFiles: ['/repo/shop/stack.yml'] })).toEqual([['store shop/stack.yml'], [edge]]);
  expect(await open({ files: ['/repo/edge/stack.yml'], name: 'gate' })).toEqual([['gate edge/stack.yml'], [whole]]);
  expect(await open({ folders: ['/repo/edge'], name: 'gate' })).toEqual([['gate edge/stack.yml'], [whole]]);
});

it('outside a repository a file stands alone, unless the workspace has other folders', async () => {
  const files = ['/repo/edge/stack.yml'];
  expect(await open({ files }, plain)).toEqual([['undefined edge/stack.yml'], []]);
  expect(await open({ files, workspace: ['/repo/edge', '/repo/shop'] }, plain)).toEqual([
    [edge],
    [expect.stringContaining('shop/stack.yml')],
  ]);
});

it('complete files with one name are apart, and other stacks are together', async () => {
  const disk = memoryDisk({ ...plain, 'prod/stack.yml': stack('web'), 'staging/stack.yml': stack('web') });
  const files = ['prod', 'staging', 'edge'].map((folder) => `/repo/${folder}/stack.yml`);
  const { stacks } = await openProject({ files, mergesFiles: true }, disk);

  expect(stacks.map(({ swarm }) => swarm)).toEqual([undefined, 'staging', undefined]);
});

it('named versions share a swarm if the project file lists both for it', async () => {
  const versions = { 'prod/stack.yml': stack('web'), 'staging/stack.yml': stack('web') };
  const files = Object.keys(versions).map((name) => `/repo/${name}`);
  const disk = memoryDisk({ ...versions, 'swarmscope.yml': 'stacks: {a: prod/stack.yml, b: staging/stack.yml}' });
  const { stacks } = await openProject({ files, mergesFiles: true }, disk);

  expect(stacks.map(({ swarm }) => swarm)).toEqual([undefined, undefined]);
});

it('a name chooses among the stacks of one file, and the other stays a neighbour', async () => {
  const files = { 'a.yml': stack('web'), 'swarmscope.yml': 'stacks: {blue: a.yml, green: a.yml}' };
  const request = { files: ['/repo/a.yml'] };

  expect(await open({ ...request, name: 'green' }, files)).toEqual([['green a.yml'], ['blue a.yml']]);
  expect(await open(request, files)).toEqual([['blue a.yml', 'green a.yml'], []]);
});

it('the only sure stack of a folder takes a new name, whatever is unsure beside it', async () => {
  const files = { 'a.yml': stack('web'), 'b.yml': stack('db') };
  const request = { folders: ['/repo'], name: 'shop' };

  expect(await open(request, { ...files, 'swarmscope.yml': 'unsure: [a.yml]' })).toEqual([['shop b.yml'], ['a a.yml']]);
  expect((await open(request, files))[0]).toEqual([]);
});

it.each(['nodes: 1', 'stacks: {edge: edge/stack.yml}'])(
  'a file below the project file %j costs one search',
  async (text) => {
    const disk = memoryDisk({ ...repository, 'swarmscope.yml': text });
    const list = vi.spyOn(disk, 'list');
    await openProject({ files: ['/repo/edge/stack.yml'] }, disk);

    expect(list.mock.calls.filter(([folder]) => folder === '/repo/shop')).toHaveLength(1);
  },
);

it('a wrong project file stops only its own paths if the caller takes the errors', async () => {
  const files = { ...repository, 'shop/swarmscope.yml': 'stakcs: {}' };
  const request = { files: ['/repo/shop/stack.yml', '/repo/edge/stack.yml'] };
  const errors: unknown[] = [];

  await expect(open(request, files)).rejects.toThrow('stakcs');
  expect(await open({ ...request, onError: (error) => errors.push(error) }, files)).toEqual([[edge], []]);
  expect(errors).toHaveLength(1);
});

it('a name makes named files one stack, unless folders are named too', async () => {
  const request = { files: ['/repo/edge/stack.yml', '/repo/shop/stack.yml'], mergesFiles: true, name: 'all' };

  expect((await open(request))[0]).toEqual(['all edge/stack.yml,shop/stack.yml']);
  expect((await open({ ...request, folders: ['/repo'] }))[0]).toHaveLength(2);
  expect((await open({ ...request, name: undefined }))[0]).toEqual([edge, whole]);
  expect((await open({ folders: ['/repo'], mergesFiles: true }))[0]).toHaveLength(2);
});

it('a name chooses no stack among several others, and gives a listed stack other files', async () => {
  expect((await open({ folders: ['/repo'], name: 'other' }))[0]).toEqual([]);
  expect((await open({ files: ['/repo/edge/stack.yml'], name: 'store' }))[0]).toEqual(['store edge/stack.yml']);
});

it('a base is assumed only if no project file states it', async () => {
  const files = ['/repo/shop/prod.yml', '/repo/edge/stack.yml'];
  const stated = { 'swarmscope.yml': 'stacks: {a: {files: [shop/stack.yml, shop/prod.yml]}, b: edge/stack.yml}' };
  const [found] = (await openProject({ files }, memoryDisk(repository))).stacks;
  const [a, b] = (await openProject({ files }, memoryDisk({ ...repository, ...stated }))).stacks;

  expect([found?.isBaseAssumed, a?.isBaseAssumed, a?.name]).toEqual([true, undefined, 'a']);
  expect(a?.project).toBe(b?.project);
});

it('a name chooses the likeliest stack, and its other versions only on request', async () => {
  const files = {
    'shop/stack.prod.yml': stack('web'),
    'shop/stack.staging.yml': stack('web'),
    'db/stack.yml': stack('db'),
    'db/stack-migrate.yml': 'services: {migrate: {image: acme/db, deploy: {mode: replicated-job}}}',
    'other.yml': 'a: b',
  };
  const count = async (more: OpenRequest) => (await open({ folders: ['/repo'], ...more }, files))[0]?.length;

  expect(await count({})).toBe(4);
  expect((await open({ folders: ['/repo'], name: 'shop' }, files))[0]).toEqual(['shop shop/stack.prod.yml']);
  expect(await count({ includesNamesakes: true, name: 'shop' })).toBe(2);
  expect(await count({ includesNamesakes: true, name: 'db' })).toBe(1);
});

it('a stack that the user names is no guess', async () => {
  const text = 'services: {a: {image: x, container_name: a, deploy: {}}}\nnetworks: {default: {external: true}}';
  const disk = memoryDisk({ ...repository, 'a/compose.yml': text });
  const guesses = async (request: OpenRequest) => (await openProject(request, disk)).stacks.map(isUnsure);

  expect(await guesses({ folders: ['/repo/a'] })).toEqual([true]);
  expect(await guesses({ files: ['/repo/a/compose.yml'] })).toEqual([false]);
});

it('a wrong project file elsewhere in the repository stops no named file', async () => {
  const files = { '.git/HEAD': '', 'a.txt': stack('web'), 'b/swarmscope.yml': 'stakcs: {}' };
  expect(await open({ files: ['/repo/a.txt'] }, files)).toEqual([['undefined a.txt'], []]);
});

describe('a folder that Git ignores', () => {
  const files = { ...repository, '.gitignore': 'tmp/', 'tmp/demo/stack.yml': stack('demo') };
  const demo = 'demo tmp/demo/stack.yml';

  it.each<OpenRequest>([
    { folders: ['/repo/tmp/demo'] },
    { files: ['/repo/tmp/demo/stack.yml'], workspace: ['/repo/tmp/demo'] },
  ])('has no neighbours from the repository for %j', async (request) => {
    expect(await open(request, files)).toEqual([[demo], []]);
    expect((await open(request, { ...files, '.gitignore': 'other/' }))[1]).toHaveLength(2);
  });

  it('belongs to a project file above it only if that lists one of its stacks', async () => {
    const listing = (more: string) => ({ ...files, 'swarmscope.yml': `stacks: {edge: edge/stack.yml${more}}` });
    const request = { folders: ['/repo/tmp/demo'] };

    expect(await open(request, listing(''))).toEqual([[demo], []]);
    expect(await open(request, listing(', demo: tmp/demo/stack.yml'))).toEqual([[demo], [edge]]);
  });
});
