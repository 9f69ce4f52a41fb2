import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { skippedFolders } from '../../formats/paths';
import { toAbsolutePath } from '../compose/paths';
import type { FolderEntry, ProjectDisk } from './disk';
import { staysInRepository } from './disk';
import type { IgnoreRules } from './git-ignore';
import { gitRulesAbove, gitRulesIn, ignoreRules, isIgnoredBy } from './git-ignore';
import type { LeftOut } from './types';
import { projectFileNames } from './types';

/** The most files and folders that a search looks at, and the most YAML files among them. */
export const searchLimits = { entries: 100_000, yamlFiles: 5_000 };

export const yamlEnding = /\.ya?ml$/i;
const traefikTomlName = /traefik.*\.toml$/i;

export interface SearchScope {
  readonly root: string;
  readonly folder: string;
  readonly exclude: readonly string[];
}

const isProjectFile = ({ name }: FolderEntry): boolean => projectFileNames.some((known) => known === name);

/** Lists the YAML files in and below a folder. Like Git, it follows no link to a folder. Throws above the limits. */
export async function searchYamlFiles(
  { root, folder: start, exclude }: SearchScope,
  disk: ProjectDisk,
): Promise<{ readonly files: string[]; readonly traefikToml: string[]; readonly leftOut: LeftOut[] }> {
  const files: string[] = [];
  const traefikToml: string[] = [];
  const leftOut: LeftOut[] = [];
  const excluded = [ignoreRules(start, exclude)];
  let seen = 0;

  function leave(path: string, kind: LeftOut['kind'], reason: Message): void {
    leftOut.push({ path, kind, reason });
  }

  async function visitFolder(folder: string, above: readonly IgnoreRules[]): Promise<void> {
    const entries = await disk.list(folder).catch(() => undefined);
    if (!entries) return leave(folder, 'unread', say('the folder can’t be read'));
    if (folder !== start && entries.some(isProjectFile))
      return leave(folder, 'project', say('the folder has its own swarmscope.yml'));

    seen += entries.length;
    if (seen > searchLimits.entries) throw tooMany(start, searchLimits.entries, 'files and folders');

    const own = entries.some(({ name }) => name === '.gitignore') ? await gitRulesIn(folder, disk) : [];
    for (const entry of [...entries].sort((a, b) => compareNatural(a.name, b.name))) {
      if (skippedFolders.has(entry.name) || isProjectFile(entry)) continue;
      await visitEntry(toAbsolutePath(folder, entry.name), entry, [...own, ...above]);
    }
  }

  async function visitEntry(path: string, entry: FolderEntry, rules: readonly IgnoreRules[]): Promise<void> {
    const isToml = entry.kind === 'file' && traefikTomlName.test(entry.name);
    if (isToml && !isIgnoredBy(rules, path, false) && !isIgnoredBy(excluded, path, false)) traefikToml.push(path);

    const isLink = entry.kind === 'link';
    const kind = isLink ? (await disk.stat(path))?.kind : entry.kind;
    const isFolder = kind === 'folder';
    if (!isFolder && !(kind === 'file' && yamlEnding.test(entry.name))) return;

    if (isIgnoredBy(rules, path, isFolder)) return leave(path, 'ignored', say('covered by .gitignore'));
    if (isIgnoredBy(excluded, path, isFolder)) return leave(path, 'excluded', say('excluded by swarmscope.yml'));
    if (isLink && isFolder) return leave(path, 'unread', say('a symbolic link to a folder'));
    if (isLink && !(await staysInRepository(root, path, disk)))
      return leave(path, 'unread', say('a symbolic link that leads out of the repository'));
    if (isFolder) return visitFolder(path, rules);

    files.push(path);
    if (files.length > searchLimits.yamlFiles) throw tooMany(start, searchLimits.yamlFiles, 'YAML files');
  }

  // A user who names an ignored folder wants it searched.
  const above = await gitRulesAbove(root, start, disk);
  await visitFolder(start, isIgnoredBy(above, start, true) ? [] : above);
  return { files, traefikToml, leftOut };
}

const tooMany = (folder: string, limit: number, what: string): Error =>
  new Error(
    `${folder} has more than ${limit.toLocaleString('en')} ${what}, which is the limit of the search for stacks. Name a smaller folder, or list folders under "exclude" in swarmscope.yml`,
  );
