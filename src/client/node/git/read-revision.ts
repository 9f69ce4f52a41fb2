import { say } from '../../../formats/message';
import type { CommittedFile, Revision } from '../../revision';
import { RevisionError } from '../../revision';
import type { Git } from './git';
import { openRepository } from './git';

const megabyte = 2 ** 20;
/** A larger file keeps only its size. */
const maxMegabytes = { file: 16, total: 512 };

const treeEntry = /^(\d+) blob (\w+)\t(.*)$/s;
const linkMode = 0o120000;

/** Reads the merge base of `name` and `HEAD` in the repository of a folder. Throws RevisionError. */
export async function readRevision(folder: string, name: string): Promise<Revision> {
  const git = await openRepository(folder);
  const commit = await findMergeBase(git, name);

  const [tree, staged, edited] = await Promise.all([
    git.list('ls-tree', '-r', commit),
    git.list('diff-index', '--cached', '--name-only', '--no-renames', '--ignore-submodules', commit, '--'),
    git.list('ls-files', '--modified', '--others', '--exclude-standard'),
  ]);
  const files = new Map<string, CommittedFile | undefined>([...staged, ...edited].map((path) => [path, undefined]));

  const blobs = tree.flatMap((entry) => {
    const [, mode = '', id = '', path = ''] = treeEntry.exec(entry) ?? [];
    return files.has(path) ? { mode: Number.parseInt(mode, 8), id, path } : [];
  });
  const sizes = await readSizes(
    git,
    blobs.map(({ id }) => id),
  );
  const contents = await readContents(git, sizes);
  for (const { mode, id, path } of blobs) {
    const kind = mode === linkMode ? 'link' : 'file';
    files.set(path, { kind, mode: mode & 0o777, size: sizes.get(id) ?? 0, bytes: contents.get(id) });
  }

  return { name, commit: commit.slice(0, 7), root: git.folder, files };
}

const findCommit = async (git: Git, name: string) =>
  name.startsWith('-') ? undefined : git.line('rev-parse', '--verify', '--quiet', `${name}^{commit}`);

async function findMergeBase(git: Git, name: string): Promise<string> {
  const named = await findCommit(git, name);
  const base = named && (await git.line('merge-base', named, 'HEAD'));
  if (base) return base;

  if ((await git.line('rev-parse', '--is-shallow-repository')) === 'true')
    throw new RevisionError(
      say(
        'This shallow clone lacks the history of "{0}". Run "git fetch --unshallow", or set "fetch-depth: 0" on GitHub or "GIT_DEPTH: 0" on GitLab.',
        name,
      ),
    );
  throw new RevisionError(
    named
      ? say('"{0}" and HEAD have no commit in common. Name the branch that this one started from.', name)
      : say('Git doesn’t know the revision "{0}". Check the name, or get it with "git fetch".', name),
  );
}

const asLines = (ids: readonly string[]): string => ids.map((id) => `${id}\n`).join('');

async function readSizes(git: Git, ids: readonly string[]): Promise<Map<string, number>> {
  const lines = String(await git.bytes(['cat-file', '--batch-check=%(objectsize)'], asLines(ids))).split('\n');
  if (lines.map(Number).some(Number.isNaN))
    throw new RevisionError(say('This clone lacks files of the commit. Use a full clone, without --filter.'));

  return new Map(ids.map((id, index) => [id, Number(lines[index])]));
}

async function readContents(git: Git, sizes: ReadonlyMap<string, number>): Promise<Map<string, Uint8Array>> {
  const wanted = [...sizes].filter(([, size]) => size <= maxMegabytes.file * megabyte);
  if (wanted.reduce((total, [, size]) => total + size, 0) > maxMegabytes.total * megabyte)
    throw new RevisionError(
      say('The changed files are larger than the limit of {0} MB. Compare with a later commit.', maxMegabytes.total),
    );

  // Each object has a line of its own before it, and a line break after it.
  const out = await git.bytes(['cat-file', '--batch'], asLines(wanted.map(([id]) => id)));
  const contents = new Map<string, Uint8Array>();
  let at = 0;
  for (const [id, size] of wanted) {
    const start = out.indexOf('\n', at) + 1;
    contents.set(id, out.subarray(start, start + size));
    at = start + size + 1;
  }
  return contents;
}

/** Returns `HEAD` and the default branch, as far as the repository of a folder has them. */
export async function listUsualBases(folder: string): Promise<string[]> {
  const git = await openRepository(folder).catch(() => undefined);
  if (!git || !(await findCommit(git, 'HEAD'))) return [];

  const stated = await git.line('symbolic-ref', '--quiet', '--short', 'refs/remotes/origin/HEAD');
  for (const branch of [stated, 'origin/main', 'origin/master', 'main', 'master'])
    if (branch && (await findCommit(git, branch))) return ['HEAD', branch];
  return ['HEAD'];
}
