import { describe, expect, it } from 'vitest';
import type { FolderEntry, ProjectDisk } from './disk';
import { sharedEnd } from './disk';
import { pathsInIndex, readTrackedNames } from './git-index';
import { filesOfProject, projectOfFile, projectOfFolder } from './project';
import { filesAbove, searchFiles, searchLimits } from './search';
import { memoryDisk } from './testing/memory-disk';

const stack = 'services:\n  web: {image: nginx, deploy: {replicas: 1}}\n';
const scopeOf = (folder = '/repo', root = '/repo') => ({ root, folder, exclude: [] });
const listing = (disk: ProjectDisk, folder: string, entries: () => readonly FolderEntry[]): ProjectDisk => ({
  ...disk,
  list: async (path) => (path === folder ? entries() : disk.list(path)),
});
const refuse = (): never => {
  throw new Error('Permission denied');
};
const tooManyFiles = () => Array(searchLimits.entries + 1).fill({ name: 'x', kind: 'file' });

describe('the search of a folder', () => {
  const disk = memoryDisk({ 'a.yml': stack, 'in/b.yml': stack });

  it('goes on after a folder that it can’t read, and names that folder', async () => {
    expect(await searchFiles(scopeOf(), listing(disk, '/repo/in', refuse))).toMatchObject({
      files: ['/repo/a.yml'],
      leftOut: [{ path: '/repo/in', kind: 'unread' }],
    });
  });

  it('follows a link to a file, but none to a folder, and skips a pipe', async () => {
    const entries = (): FolderEntry[] => [
      { name: 'a.yml', kind: 'link' },
      { name: 'in', kind: 'link' },
      { name: 'pipe.yml', kind: 'other' },
    ];
    expect((await searchFiles(scopeOf(), listing(disk, '/repo', entries))).files).toEqual(['/repo/a.yml']);
  });

  it('refuses more YAML files than its limit', async () => {
    const entries = () => Array(searchLimits.yamlFiles + 1).fill({ name: 'a.yml', kind: 'file' });
    await expect(searchFiles(scopeOf(), listing(disk, '/repo', entries))).rejects.toThrow('5,000 YAML files');
  });

  it('looks into an ignored folder that the user names', async () => {
    const ignoring = memoryDisk({ '.gitignore': 'in/\n*.yml', 'in/b.yml': stack });
    expect((await searchFiles(scopeOf('/repo/in'), ignoring)).files).toEqual(['/repo/in/b.yml']);
  });

  it('reads the scripts above it, but none outside the repository', async () => {
    const scripts = memoryDisk({ 'outer.sh': '', 'a/go.sh': '', 'a/scripts/up.sh': '', 'a/b/stack.yml': '' });
    const linked = { ...scripts, realPath: async (path: string) => path.replace('/repo/a/scripts', '/elsewhere') };
    const scope = scopeOf('/repo/a/b', '/repo/a');

    expect(await filesAbove(scope, scripts)).toEqual(['/repo/a/go.sh', '/repo/a/scripts/up.sh']);
    expect(await filesAbove(scope, linked)).toEqual(['/repo/a/go.sh']);
  });
});

describe('a project file', () => {
  const diskWith = (settings: string) => memoryDisk({ 'swarmscope.yml': settings, 'in/a.yml': stack, 'big/x': '' });

  it('that lists its stacks’ files needs no search, until all files are asked for', async () => {
    const disk = diskWith('stacks: {shop: in/a.yml}');
    const project = await projectOfFile('/repo/in/a.yml', disk, true);

    expect(project?.files).toBeUndefined();
    expect(project && (await filesOfProject(project, disk))).toEqual(['/repo/big/x', '/repo/in/a.yml']);
  });

  it('that only names a stack has its files searched', async () => {
    const project = await projectOfFile('/repo/in/a.yml', diskWith('stacks: {a: {variables: []}}'));
    expect(project?.stacks).toMatchObject([{ name: 'a', files: ['/repo/in/a.yml'] }]);
  });

  it('gives no files in a folder above the limit', async () => {
    const disk = listing(diskWith('stacks: {shop: in/a.yml}'), '/repo/big', tooManyFiles);
    expect(await filesOfProject(await projectOfFolder('/repo', disk), disk)).toEqual([]);
  });

  it('may name a folder only as a copy', async () => {
    const open = (settings: string) => projectOfFolder('/repo', diskWith(settings));

    expect((await open('copies: {/srv/in: in}')).copies).toEqual({ '/srv/in': '/repo/in' });
    await expect(open('images: in')).rejects.toThrow('"in" isn\'t a file');
  });
});

it('the files of a project without a project file are those of its search', async () => {
  const disk = memoryDisk({ 'a.yml': stack });
  const project = await projectOfFolder('/repo', disk);

  expect(await filesOfProject(project, disk)).toEqual(['/repo/a.yml']);
  expect(await filesOfProject({ ...project, files: undefined }, disk)).toEqual([]);
});

it('two paths share the names at their ends', () => {
  expect([sharedEnd('/a/b/c', '/x/b/c'), sharedEnd('b/c', '/x/b/c'), sharedEnd('a', 'b')]).toEqual([2, 2, 0]);
});

describe('Git’s index', () => {
  /** Writes an index of version 4. Each entry drops some bytes of the name before it, and appends a text. */
  function indexOf(entries: readonly (readonly [number, string])[], hashSize = 20, signature = 'DIRC') {
    const header = `${signature}\0\0\0\x04\0\0\0${String.fromCharCode(entries.length)}`;
    const rows = entries.map(
      ([dropped, text]) => `${'\0'.repeat(42 + hashSize)}${String.fromCharCode(dropped)}${text}\0`,
    );
    return header + rows.join('');
  }
  const pathsIn = (...args: Parameters<typeof indexOf>) => pathsInIndex(new TextEncoder().encode(indexOf(...args)));
  const first = [0, 'in/a.yml'] as const;

  it('ends before an entry that drops too much or is too long', () => {
    expect(pathsIn([first, [5, 'b.yml']])).toEqual(['in/a.yml', 'in/b.yml']);
    expect(pathsIn([first, [9, 'b.yml']])).toEqual(['in/a.yml']);
    expect(pathsIn([first, [0, 'x'.repeat(5_000)]])).toEqual(['in/a.yml']);
  });

  it('may have many long names in one folder', async () => {
    const names = ['a', 'é', 'c'].map((letter) => letter.repeat(2_000));
    const entries = names.map((name, index) => [0, index === 0 ? `in/${name}` : name.slice(0, 500)] as const);
    const paths = entries.map((_, last) =>
      entries
        .slice(0, last + 1)
        .map(([, text]) => text)
        .join(''),
    );

    expect(pathsIn(entries)).toEqual(paths);
    expect((await readTrackedNames('/repo', memoryDisk({ '.git/index': indexOf(entries) }))).get('in')?.size).toBe(3);
  });

  it('needs its signature', () => {
    expect(pathsIn([first], 20, 'JUNK')).toEqual([]);
  });

  it('is only read if it is a plain file, because a pipe would never end', async () => {
    const disk = memoryDisk({ '.git/index': indexOf([first], 20) });
    const stat: ProjectDisk['stat'] = async (path) => (path.endsWith('/index') ? undefined : disk.stat(path));

    expect((await readTrackedNames('/repo', disk)).size).toBe(2);
    expect((await readTrackedNames('/repo', { ...disk, stat })).size).toBe(0);
  });

  it('has longer entries in a repository with SHA-256', async () => {
    const disk = memoryDisk({
      '.git/config': '[extensions]\n\tobjectformat = sha256',
      '.git/index': indexOf([first], 32),
    });
    expect([...(await readTrackedNames('/repo', disk))]).toEqual([
      ['in', new Set(['a.yml'])],
      ['', new Set(['in'])],
    ]);
  });
});
