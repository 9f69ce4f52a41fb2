// Lists how a commit differs from the work tree, also inside submodules.
import fs from 'node:fs';
import path from 'node:path';
import { say } from '../../../formats/message';
import type { CommittedFile, Revision, UnreadChange } from '../../revision';
import { readBlobs } from './blobs';
import { Checkout } from './checkout';
import type { Git } from './git';
import { isRepository, openRepository } from './git';

type Differences = Pick<Revision, 'files' | 'unread' | 'committed'>;

interface Entry {
  readonly mode: number;
  readonly id: string;
  readonly path: string;
}

interface IndexEntry extends Entry {
  readonly isSkipped: boolean;
  /** True if Git doesn't look for edits of the file. */
  readonly isUnwatched: boolean;
}

const treeEntry = /^(\d+) \w+ (\w+)\t(.*)$/s;
/** `S` marks a file that Git skips, as in a sparse checkout, and a small letter one that it assumes to be unchanged. */
const indexEntry = /^(\S) (\d+) (\w+) \d\t(.*)$/s;
const yamlName = /\.ya?ml$/i;
const linkMode = 0o120000;
const submoduleMode = 0o160000;

const sparse: UnreadChange = {
  reason: say('the sparse checkout lacks it'),
  step: say('Add its folder with "git sparse-checkout add".'),
};
const absentSubmodule: UnreadChange = {
  reason: say('the submodule isn’t checked out'),
  step: say('Run "git submodule update --init".'),
  isFolder: true,
};
const shallowSubmodule: UnreadChange = {
  reason: say('the submodule lacks its earlier commit'),
  step: say('Run "git submodule foreach git fetch --unshallow".'),
  isFolder: true,
};
const removedSubmodule: UnreadChange = {
  reason: say('the submodule is removed, so its earlier files are unknown'),
  step: say('Remove its stacks from your swarm, if it had any.'),
  isFolder: true,
};

/** Throws RevisionError. */
export async function readDifferences(git: Git, commit: string, runsFilters: boolean): Promise<Differences> {
  const [tree, index, staged, edited] = await Promise.all([
    readTree(git, commit),
    readIndex(git),
    git.list('diff-index', '--cached', '--name-only', '--no-renames', '--ignore-submodules', commit, '--'),
    git.list('ls-files', '--modified', '--others', '--exclude-standard'),
  ]);
  const names = [...staged, ...edited, ...(await findHiddenEdits(git, index))];
  const files = new Map<string, CommittedFile | undefined>(names.map((name) => [name, undefined]));
  const unread = new Map<string, UnreadChange>();
  const committed = new Set(tree.map((entry) => entry.path));

  for (const entry of index) {
    if (!isOutsideCheckout(git, entry) || !files.delete(entry.path)) continue;

    const sides = yamlName.test(entry.path) ? [entry, ...tree.filter((old) => old.path === entry.path)] : [];
    unread.set(entry.path, { ...sparse, versions: await readTexts(git, sides) });
  }

  const changed = tree.filter((entry) => entry.mode !== submoduleMode && files.has(entry.path));
  for (const [name, file] of await readFiles(git, commit, changed, [...files.keys()], runsFilters)) {
    files.delete(name);
    if (file && 'reason' in file) unread.set(name, file);
    else if (file) files.set(name, file);
  }

  const before = listSubmodules(tree);
  const now = listSubmodules(index);
  for (const folder of now.keys()) {
    if (!files.get(folder)) files.delete(folder);

    const inner = await readSubmodule(git, folder, before.get(folder), runsFilters);
    if ('reason' in inner) {
      if (inner !== absentSubmodule || before.get(folder) !== now.get(folder)) unread.set(folder, inner);
      continue;
    }
    // The commit may have an ordinary folder here, whose files then count.
    for (const [name, file] of inner.files) files.set(`${folder}/${name}`, files.get(`${folder}/${name}`) ?? file);
    for (const [name, change] of inner.unread) unread.set(`${folder}/${name}`, change);
    for (const name of inner.committed) committed.add(`${folder}/${name}`);
  }
  for (const folder of before.keys()) if (!now.has(folder)) unread.set(folder, removedSubmodule);

  return { files, unread, committed };
}

async function readTree(git: Git, commit: string): Promise<Entry[]> {
  return (await git.list('ls-tree', '-r', commit)).map((line) => {
    const [, mode = '', id = '', name = ''] = treeEntry.exec(line) ?? [];
    return { mode: Number.parseInt(mode, 8), id, path: name };
  });
}

async function readIndex(git: Git): Promise<IndexEntry[]> {
  return (await git.list('ls-files', '-v', '--stage')).map((line) => {
    const [, tag = '', mode = '', id = '', name = ''] = indexEntry.exec(line) ?? [];
    const isSkipped = tag.toUpperCase() === 'S';
    const isUnwatched = isSkipped || tag !== tag.toUpperCase();
    return { mode: Number.parseInt(mode, 8), id, path: name, isSkipped, isUnwatched };
  });
}

const isOutsideCheckout = (git: Git, entry: IndexEntry): boolean =>
  entry.isSkipped && !fs.existsSync(path.join(git.folder, entry.path));

/** Compares the contents of the files whose edits Git doesn't report. A file that is too large counts by its size. */
async function findHiddenEdits(git: Git, index: readonly IndexEntry[]): Promise<string[]> {
  const unwatched = index.filter(
    (one) => one.isUnwatched && one.mode !== submoduleMode && !isOutsideCheckout(git, one),
  );
  if (unwatched.length === 0) return [];

  const blobs = await readBlobs(
    git,
    unwatched.map(({ id }) => id),
  );
  return unwatched.flatMap(({ id, mode, path: name }) => {
    const file = path.join(git.folder, name);
    const { bytes, size } = blobs.get(id) ?? {};
    const isSame = bytes ? isOnDisk(file, bytes, mode) : fs.lstatSync(file, { throwIfNoEntry: false })?.size === size;
    return isSame ? [] : name;
  });
}

/** A partial clone may lack the files outside its checkout, so their texts are then unknown. */
async function readTexts(git: Git, entries: readonly Entry[]): Promise<(string | undefined)[]> {
  const texts = [];
  for (const { id } of entries) texts.push(await git.line('cat-file', 'blob', id));
  return texts;
}

/** Maps the folder of each submodule to its commit. */
const listSubmodules = (entries: readonly Entry[]): Map<string, string> =>
  new Map(entries.filter(({ mode }) => mode === submoduleMode).map((entry) => [entry.path, entry.id]));

/** A new submodule has no earlier commit, so all its files are new. */
async function readSubmodule(
  outer: Git,
  name: string,
  commit: string | undefined,
  runsFilters: boolean,
): Promise<Differences | UnreadChange> {
  const folder = path.join(outer.folder, name);
  if (!fs.existsSync(path.join(folder, '.git')) || !(await isRepository(folder))) return absentSubmodule;

  const git = await openRepository(folder);
  const wanted = commit ?? (await git.line('hash-object', '-t', 'tree', '--stdin'));
  const tree = await git.line('rev-parse', '--verify', '--quiet', `${wanted}^{tree}`);
  return tree ? readDifferences(git, tree, runsFilters) : shallowSubmodule;
}

/**
 * Returns the files as Git would check them out. One that turns out to equal the work tree's has no value. `changed`
 * also names the new files.
 */
async function readFiles(
  git: Git,
  base: string,
  entries: readonly Entry[],
  changed: readonly string[],
  runsFilters: boolean,
) {
  const files = new Map<string, CommittedFile | UnreadChange | undefined>();
  if (entries.length === 0) return files;

  const blobs = await readBlobs(
    git,
    entries.map(({ id }) => id),
  );
  const earlier = new Map(entries.map((entry) => [entry.path, blobs.get(entry.id)?.bytes]));
  const change = { base, files: new Map(changed.map((name) => [name, earlier.get(name)])), runsFilters };
  await using checkout = await Checkout.open(git, [...earlier.keys()], change);

  for (const { mode, id, path: name } of entries) {
    const { size = 0, bytes: stored } = blobs.get(id) ?? {};
    const kind = mode === linkMode ? 'link' : 'file';
    const file = { kind, mode: mode & 0o777, size, bytes: stored } as const;

    const bytes = stored && kind === 'file' ? await checkout.convert(name, id, stored) : stored;
    if (!bytes || bytes === stored) files.set(name, file);
    else if ('reason' in bytes) files.set(name, bytes);
    else if (isOnDisk(path.join(git.folder, name), bytes, mode)) files.set(name, undefined);
    else files.set(name, { ...file, bytes, size: bytes.length });
  }
  return files;
}

const ownerMayRun = 0o100;

function isOnDisk(file: string, bytes: Buffer, mode: number): boolean {
  const stats = fs.lstatSync(file, { throwIfNoEntry: false });
  if (!stats?.isFile() || stats.size !== bytes.length) return false;

  const hasMode = process.platform === 'win32' || (stats.mode & ownerMayRun) === (mode & ownerMayRun);
  return hasMode && bytes.equals(fs.readFileSync(file));
}
