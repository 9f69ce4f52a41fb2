import fs from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { listUsualBases, readRevision } from './read-revision';
import { RevisionDisk } from './revision-disk';
import { makeRepository } from './testing/repository';

async function openDisk(root: string, name = 'HEAD') {
  const disk = new RevisionDisk(await readRevision(root, name), (file) => fs.promises.readFile(file));
  const text = (file: string) => disk.read(`${root}/${file}`).then(String, ({ code }) => code);
  return { disk, texts: (...files: string[]) => Promise.all(files.map(text)) };
}

describe('the disk of a commit', () => {
  it('has the committed and the ignored files, but no later ones', async () => {
    const { root, at, git, write } = makeRepository({ '.gitignore': '.env', same: 's', 'é d': '1\n', 'old/a/b': 'b' });
    write({ 'é d': '2\n', old: null, staged: 's', untracked: 'u', '.env': 'e' });
    git('add', 'staged');
    const { disk, texts } = await openDisk(root);

    expect(await texts('same', 'é d', 'old/a/b', '.env')).toEqual(['s', '1\n', 'b', 'e']);
    expect(await texts('staged', 'untracked')).toEqual(['ENOENT', 'ENOENT']);
    expect(await disk.list(at('old'))).toEqual([{ name: 'a', kind: 'folder' }]);
    expect(disk.mounts.list(root)).toEqual(['.env', '.git', '.gitignore', 'old', 'same', 'é d']);
    expect(['same', 'é d', 'staged'].map((name) => disk.mounts.read(at(name)))).toEqual(['s', '1\n', undefined]);
    expect(disk.mounts.stat(at('old/a/b'))).toMatchObject({ kind: 'file', size: 1, mode: 0o644 });
  });

  it('is that of the merge base, although the branch has moved on', async () => {
    const { root, git, commit } = makeRepository({ file: 'start' });
    commit({ file: 'theirs' });
    git('checkout', '-b', 'topic', 'HEAD^');
    commit({ file: 'ours' });

    expect(await (await openDisk(root, 'main')).texts('file')).toEqual(['start']);
  });

  it('follows the links of the commit, also out of the repository', async () => {
    const { root, at, write, commit } = makeRepository({ 'conf/a': 'old', '../outside': 'far' });
    for (const [link, target] of Object.entries({ kept: 'conf', gone: '../outside', loop: 'loop' }))
      fs.symlinkSync(target, at(link));
    commit();
    write({ 'conf/a': 'new', gone: null });
    const { disk, texts } = await openDisk(root);

    expect(await texts('kept/a', 'gone', 'loop')).toEqual(['old', 'far', 'ENOENT']);
    expect(await disk.realPath(at('gone'))).toBe(at('../outside'));
  });

  it('has the line ends of the checkout in an unchanged file', async () => {
    const { root } = makeRepository({ '.gitattributes': '* text eol=crlf', file: 'a\r\n' });
    expect(await (await openDisk(root)).texts('file')).toEqual(['a\r\n']);
  });
});

describe('reading a commit', () => {
  it('runs no filter or hook, and leaves the index alone', async () => {
    const { root, at, git } = makeRepository({ '.gitattributes': '* filter=mark', file: 'a' });
    for (const name of ['filter.mark.clean', 'core.fsmonitor']) git('config', name, 'touch ../ran; cat file #');
    git('config', 'filter.mark.required', 'true');
    fs.utimesSync(at('file'), 1, 1);
    const index = fs.readFileSync(at('.git/index'));

    expect((await readRevision(root, 'HEAD')).files.size).toBe(0);
    expect(fs.readFileSync(at('.git/index'))).toEqual(index);
    expect(fs.existsSync(at('../ran'))).toBe(false);
    git('status');
    expect(fs.existsSync(at('../ran'))).toBe(true);
  });

  it.each(['nowhere', '--all', ''])('refuses the revision "%s"', async (name) => {
    await expect(readRevision(makeRepository({}).root, name)).rejects.toThrow(`know the revision "${name}"`);
  });

  it.each([
    ['--depth=1', 'git fetch --unshallow'],
    ['--filter=blob:none', 'without --filter'],
  ])('fetches nothing into a clone with %s', async (option, remedy) => {
    const { root, at, git, commit } = makeRepository({ file: 'old' });
    commit({ file: 'new' });
    git('config', 'uploadpack.allowFilter', 'true');
    git('clone', option, `file://${root}`, '../clone');

    await expect(readRevision(at('../clone'), 'HEAD^')).rejects.toThrow(remedy);
  });

  it('needs a common commit, a repository and git', async () => {
    const { root, at, git, commit } = makeRepository({});
    git('checkout', '--orphan', 'other');
    commit({ file: 'a' });
    await expect(readRevision(root, 'main')).rejects.toThrow('no commit in common');
    await expect(readRevision(at('..'), 'main')).rejects.toThrow('needs a clone');

    vi.stubEnv('PATH', root);
    onTestFinished(() => void vi.unstubAllEnvs());
    await expect(readRevision(root, 'main')).rejects.toThrow('needs git. Install it');
  });
});

it('the usual bases are the last commit and the default branch', async () => {
  const { root, at, git } = makeRepository({});
  expect(await listUsualBases(root)).toEqual(['HEAD', 'main']);

  git('branch', '--move', 'trunk');
  git('clone', '.', '../clone');
  expect(await listUsualBases(root)).toEqual(['HEAD']);
  expect(await listUsualBases(at('../clone'))).toEqual(['HEAD', 'origin/trunk']);
  expect(await listUsualBases(at('..'))).toEqual([]);
});
