import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { pathsInIndex } from './git-index';
import { projectOfFile, projectOfFolder } from './project';
import { searchLimits } from './search';
import { memoryDisk } from './testing/memory-disk';

const stack = 'services:\n  web: {image: nginx, deploy: {replicas: 1}}\n';
const namesIn = async (disk: ReturnType<typeof memoryDisk>, folder = '/repo') =>
  (await projectOfFolder(folder, disk)).stacks.map(({ name }) => name);

/** Returns the index that Git writes for these files. */
function indexOf(names: readonly string[], version: number): Uint8Array {
  const cwd = folderWith({});
  const git = (...args: string[]) => execFileSync('git', args, { cwd, env: { PATH: process.env.PATH }, stdio: 'pipe' });

  git('init');
  for (const name of names) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    fs.writeFileSync(path.join(cwd, name), '');
  }
  // A file that is only announced has the longer entry of version 3.
  git('add', ...(version === 3 ? ['--intent-to-add'] : []), '.');
  git('update-index', `--index-version=${version}`);
  return fs.readFileSync(path.join(cwd, '.git/index'));
}

it.each([2, 3, 4])('reads version %i of the index, and survives a damaged one', (version) => {
  const names = [`a/${'long'.repeat(40)}.yml`, 'a/stack.yml', 'b.yml', '店/stack.yml'];
  const index = indexOf(names, version);

  expect(pathsInIndex(index)).toEqual(names);
  for (let end = 0; end < index.length; end += 7)
    expect(names).toEqual(expect.arrayContaining(pathsInIndex(index.subarray(0, end))));
});

it('finds a tracked stack in an ignored folder, but not its untracked neighbour', async () => {
  const disk = memoryDisk({ '.git/index': '', '.gitignore': 'prod/', 'prod/a.yml': stack, 'prod/b.yml': stack });
  const index = indexOf(['prod/a.yml'], 2);

  expect(await namesIn({ ...disk, read: async (file) => (file.endsWith('/index') ? index : disk.read(file)) })).toEqual(
    ['a'],
  );
});

it('follows Git where a nearer rule takes a folder back, and where a submodule begins', async () => {
  const files = {
    '.gitignore': 'out/\nb.yml',
    'x/.gitignore': '!out/',
    'x/out/a.yml': stack,
    'y/.git': '',
    'y/b.yml': stack,
    'out/c.yml': stack,
  };
  expect(await namesIn(memoryDisk(files))).toEqual(['a', 'b']);
});

it('finds stacks in flow style, and no other JSON', async () => {
  const services = { web: { image: 'nginx', deploy: { replicas: 2 } } };
  const files = {
    'a.yml': `# Generated\n${JSON.stringify({ version: '3.8', services })}`,
    'b.yml': JSON.stringify({ services }, undefined, 2),
    'stack.yml': JSON.stringify({ apiVersion: 'v1', services }),
    'swarm.yml': JSON.stringify({ spec: { services } }),
  };
  expect(await namesIn(memoryDisk(files))).toEqual(['a', 'b']);
});

it('a submodule belongs to the project around it', async () => {
  const files = { '.git/HEAD': '', 'swarmscope.yml': 'stacks: {news: in/a.yml}', 'in/a.yml': stack };
  const projectWith = (link: string) =>
    projectOfFile('/repo/in/a.yml', memoryDisk({ ...files, 'in/.git': `gitdir: ${link}\n` }));

  expect((await projectWith('../.git/modules/in'))?.stacks[0]?.name).toBe('news');
  expect(await projectWith('../.git/worktrees/in')).toBeUndefined();
});

it('a list of stacks, or a smaller folder, is enough in a repository above the limit', async () => {
  const withSettings = (text: string) => {
    const disk = memoryDisk({ 'swarmscope.yml': text, 'ops/a.yml': stack, 'ops/b.yml': stack, 'texts/x': '' });
    const many = Array(searchLimits.entries).fill({ name: 'x', kind: 'file' });
    return { ...disk, list: async (folder: string) => (folder.endsWith('texts') ? many : disk.list(folder)) };
  };

  expect(await namesIn(withSettings('stacks: {shop: ops/a.yml}'))).toEqual(['shop']);
  expect(await namesIn(withSettings('exclude: [ops/b.yml]'), '/repo/ops')).toEqual(['a']);
  await expect(namesIn(withSettings(''))).rejects.toThrow('the limit of the search');
});
