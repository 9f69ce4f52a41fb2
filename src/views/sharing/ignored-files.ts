// Finds the files of a swarm that Git ignores. It returns their contents, because a copy may have any name.
import { bytesOf, contentOf } from '../../formats/octets';
import { forEachConcurrently } from '../../observation/requests';
import type { JournalFile } from '../../simulation/engine/journal/sharing/files';
import { folderOf, toAbsolutePath } from '../../stack/compose/paths';
import type { ProjectDisk } from '../../stack/project/disk';
import { baseName, isInFolder, repositoryOf } from '../../stack/project/disk';
import type { IgnoreRules } from '../../stack/project/git-ignore';
import { gitRulesAbove, gitRulesIn, ignoreRules, isIgnoredBy, rulesInside } from '../../stack/project/git-ignore';

/** Applies the `.gitignore` files that a build context or an image has itself. */
export function* findIgnoredInJournal(groups: readonly (readonly JournalFile[])[]): Generator<void, string[]> {
  const ignored = new Set<string>();
  const open = new Set<string>();

  for (const group of groups) {
    const files = group.map(({ path, text }) => ({ path: toAbsolutePath('/', path), text }));
    const rules = files
      .filter(({ path }) => baseName(path) === '.gitignore')
      .sort((a, b) => b.path.length - a.path.length)
      .map(({ path, text }) => ignoreRules(folderOf(path), text));

    for (const { path, text } of rules.length > 0 ? files : []) {
      const above = rules.filter(({ folder }) => isInFolder(folder, path));
      if (above.length > 0) (isIgnoredBy(above, path) ? ignored : open).add(text);
      yield;
    }
  }
  return [...ignored].filter((text) => !open.has(text));
}

interface DiskFile {
  readonly path: string;
  readonly isIgnored: boolean;
}

/** These hold Git's own files and public packages, and most of a project's entries. */
const skippedFolders = ['.git', 'node_modules'];

async function listDisk(folder: string, outer: readonly IgnoreRules[], disk: ProjectDisk): Promise<DiskFile[]> {
  const rules = [...(await gitRulesIn(folder, disk)), ...outer];
  const files: DiskFile[][] = [];

  for (const { name, kind } of await disk.list(folder).catch(() => [])) {
    const path = toAbsolutePath(folder, name);
    const isIgnored = isIgnoredBy(rules, path, kind === 'folder');
    if (kind !== 'folder') files.push([{ path, isIgnored }]);
    else if (!skippedFolders.includes(name)) {
      const inside = await listDisk(path, isIgnored ? [] : rulesInside(rules, path), disk);
      files.push(isIgnored ? inside.map((file) => ({ ...file, isIgnored })) : inside);
    }
  }
  return files.flat();
}

/**
 * Looks the files up in a folder of the user, since an image rarely has the rules that apply to it. A file counts if it
 * has the contents of an ignored one. It may have been edited since, so a name that only ignored files have counts too.
 */
export async function findIgnoredOnDisk(
  files: readonly JournalFile[],
  folder: string,
  disk: ProjectDisk,
  readUserIgnores: (root: string) => Promise<string>,
): Promise<string[]> {
  if (files.length === 0) return [];

  const root = (await repositoryOf(folder, disk)) ?? folder;
  // In a linked work tree, `.git` is a file.
  const ofClone = await gitRulesIn(root, disk, '.git/info/exclude').catch(() => []);
  const ofUser = ignoreRules(root, await readUserIgnores(root));
  const onDisk = await listDisk(folder, [...(await gitRulesAbove(root, folder, disk)), ...ofClone, ofUser], disk);
  const sizes = new Set(files.map(({ text }) => bytesOf(text).length));
  const ignored = { names: new Set<string>(), texts: new Set<string>() };
  const open = { names: new Set<string>(), texts: new Set<string>() };

  await forEachConcurrently(onDisk, async ({ path, isIgnored }) => {
    const { names, texts } = isIgnored ? ignored : open;
    names.add(baseName(path));

    const found = await disk.stat(path).catch(() => undefined);
    if (found?.kind === 'file' && sizes.has(found.size)) texts.add(await disk.read(path).then(contentOf, () => ''));
  });

  const hasIgnoredName = (path: string) => ignored.names.has(baseName(path)) && !open.names.has(baseName(path));
  return files
    .filter(({ path, text }) => !open.texts.has(text) && (ignored.texts.has(text) || hasIgnoredName(path)))
    .map(({ text }) => text);
}
