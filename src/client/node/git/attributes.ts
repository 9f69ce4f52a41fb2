// Reads the attributes of files as the work tree sets them, and as a commit did.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Git } from './git';

export type Attributes = Readonly<Partial<Record<string, string>>>;

const attributeNames = ['filter', 'working-tree-encoding', 'ident', 'text', 'eol'];

/** Some file systems ignore case, so this does too. */
const setsAttributes = (name: string): boolean => path.posix.basename(name).toLowerCase() === '.gitattributes';

/** `changed` has the stored form of each changed file, or no value if the commit lacks it. */
export async function readAttributes(
  git: Git,
  names: readonly string[],
  changed: ReadonlyMap<string, Buffer | undefined>,
) {
  const now = await askGit(git, names);
  const edited = [...changed].filter(([name]) => setsAttributes(name));
  if (edited.length === 0) return { now, before: now };

  // Git before 2.40 can't read a commit's attributes, but it takes the files that a work tree lacks from the index.
  using workTree = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'swarmscope-'));
  for (const [name, bytes = ''] of edited) {
    const file = path.join(workTree.path, name);
    // A commit that was never checked out can have any path.
    if (!file.startsWith(workTree.path + path.sep)) continue;

    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.appendFileSync(file, bytes);
  }
  return { now, before: await askGit(git.withWorkTree(workTree.path), names) };
}

async function askGit(git: Git, names: readonly string[]): Promise<Map<string, Attributes>> {
  const input = names.map((name) => `${name}\0`).join('');
  const fields = String(await git.bytes(['check-attr', '-z', '--stdin', ...attributeNames], input)).split('\0');

  const attributes = new Map<string, Attributes>();
  for (let at = 0; at + 2 < fields.length; at += 3) {
    const [name = '', key = '', value] = fields.slice(at, at + 3);
    if (value !== 'unspecified') attributes.set(name, { ...attributes.get(name), [key]: value });
  }
  return attributes;
}
