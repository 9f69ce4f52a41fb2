import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { skippedFolders } from '../../formats/paths';
import { decodeTextFile } from '../../formats/text';
import { toAbsolutePath } from '../compose/paths';
import type { FolderEntry, ProjectDisk } from './disk';
import { foldersUpFrom, isInFolder, relativePath, repositoryOf, staysInRepository } from './disk';
import type { IgnoreRules } from './git-ignore';
import { gitRulesAbove, gitRulesIn, ignoreRules, isIgnoredBy, rulesInside } from './git-ignore';
import { readTrackedNames } from './git-index';
import type { LeftOut } from './types';
import { projectFileNames } from './types';

/** The most files and folders that a search looks at, and the most YAML files among them. */
export const searchLimits = { entries: 100_000, yamlFiles: 5_000 };

export const yamlEnding = /\.ya?ml$/i;

export const templateEnding = /\.ya?ml\.(?:j2|jinja2?|te?mpl(?:ate)?|(?:tf)?tpl|erb)$/i;

export interface SearchScope {
  readonly root: string;
  readonly folder: string;
  readonly exclude: readonly string[];
  /** The folder that `exclude` is relative to, if it isn't `folder`. */
  readonly excludeFrom?: string;
}

export interface SearchResult {
  /** The YAML files, and the templates of such files. */
  readonly yamlFiles: readonly string[];
  /** All files that are neither ignored nor excluded. */
  readonly files: readonly string[];
  readonly leftOut: readonly LeftOut[];
}

export class SearchLimitError extends Error {
  constructor(folder: string, limit: number, what: string) {
    super(
      `${folder} has more than ${limit.toLocaleString('en')} ${what}, which is the limit of the search for stacks. Name a smaller folder, or list the stacks in swarmscope.yml`,
    );
  }
}

/** What Git knows in one folder. */
interface GitView {
  readonly rules: readonly IgnoreRules[];
  trackedIn(folder: string): ReadonlySet<string>;
}

const yamlOrTemplate = new RegExp(`${yamlEnding.source}|${templateEnding.source}`, 'i');
const unlistedNames = new Set([...skippedFolders, ...projectFileNames]);

/** Lists the files in and below a folder. Like Git, it follows no link to a folder. Throws above the limits. */
export async function searchFiles(
  { root, folder: start, exclude, excludeFrom = start }: SearchScope,
  disk: ProjectDisk,
): Promise<SearchResult> {
  const files: string[] = [];
  const yamlFiles: string[] = [];
  const leftOut: LeftOut[] = [];
  const excluded = exclude.length > 0 ? [ignoreRules(excludeFrom, exclude)] : [];
  const startPrefix = toAbsolutePath(start, '_').slice(0, -1);
  let seen = 0;

  async function visitFolder(folder: string, above: GitView): Promise<void> {
    const leave = (kind: LeftOut['kind'], reason: Message) => void leftOut.push({ path: folder, kind, reason });
    const entries = await disk.list(folder).catch(() => undefined);
    if (!entries) return leave('unread', say('the folder can’t be read'));

    const names = entries.map(({ name }) => name);
    const has = (wanted: string) => names.includes(wanted);
    const projectFile = folder === start ? undefined : projectFileNames.find(has);
    if (projectFile && !(await onlyNamesImages(toAbsolutePath(folder, projectFile), disk)))
      return leave('project', say('the folder has its own swarmscope.yml'));

    seen += entries.length;
    if (seen > searchLimits.entries) throw new SearchLimitError(start, searchLimits.entries, 'files and folders');

    // The rules of a repository end at a submodule.
    const outer = has('.git') && folder !== start ? await gitViewOf(folder, [], disk) : above;
    const git = has('.gitignore') ? { ...outer, rules: [...(await gitRulesIn(folder, disk)), ...outer.rules] } : outer;

    const prefix = folder === start ? startPrefix : folder + startPrefix.slice(-1);
    const tracked = git.trackedIn(folder);
    const listed: string[] = [];
    const visited: FolderEntry[] = [];
    for (const entry of entries) {
      if (unlistedNames.has(entry.name)) continue;

      // Most files are only listed, and one that Git tracks needs none of its rules.
      if (entry.kind !== 'file' || yamlOrTemplate.test(entry.name)) visited.push(entry);
      else if (tracked.has(entry.name) || !isIgnoredBy(git.rules, prefix + entry.name)) listed.push(entry.name);
    }

    for (const name of listed.sort()) if (!isIgnoredBy(excluded, prefix + name)) files.push(prefix + name);
    for (const entry of visited.sort((a, b) => compareNatural(a.name, b.name)))
      await visitEntry(prefix + entry.name, entry, git, tracked.has(entry.name));
  }

  async function visitEntry(path: string, entry: FolderEntry, git: GitView, isTracked: boolean): Promise<void> {
    const isLink = entry.kind === 'link';
    const kind = isLink ? (await disk.stat(path))?.kind : entry.kind;
    const isFolder = kind === 'folder';
    if (!isFolder && kind !== 'file') return;

    const isYaml = !isFolder && yamlEnding.test(entry.name);
    const leave = (kind: LeftOut['kind'], reason: Message) => {
      if (isFolder || isYaml) leftOut.push({ path, kind, reason });
    };

    // In a tracked folder, the rules matter only if one may overrule another.
    const isCovered = (!isTracked || git.rules.length > 1) && isIgnoredBy(git.rules, path, isFolder);
    if (isCovered && !isTracked) return leave('ignored', say('covered by .gitignore'));
    if (isIgnoredBy(excluded, path, isFolder)) return leave('excluded', say('excluded by swarmscope.yml'));
    if (isLink && isFolder) return leave('unread', say('a symbolic link to a folder'));
    if (isLink && !(await staysInRepository(root, path, disk)))
      return leave('unread', say('a symbolic link that leads out of the repository'));
    if (isFolder) return visitFolder(path, isCovered ? git : { ...git, rules: rulesInside(git.rules, path) });

    files.push(path);
    if (isYaml || templateEnding.test(entry.name)) yamlFiles.push(path);
    if (yamlFiles.length > searchLimits.yamlFiles)
      throw new SearchLimitError(start, searchLimits.yamlFiles, 'YAML files');
  }

  // A user who names an ignored folder wants it searched.
  const repository = (await repositoryOf(start, disk)) ?? root;
  const above = await gitRulesAbove(repository, start, disk);
  await visitFolder(
    start,
    await gitViewOf(repository, isIgnoredBy(above, start, true) ? [] : rulesInside(above, start), disk),
  );
  return { files, yamlFiles, leftOut };
}

const imagesEntry = /^images: \S+\s*$/;
const maxEntryBytes = 1_024;

/** True for the project file that `swarmscope images` writes. It says nothing about stacks, so it hides none. */
async function onlyNamesImages(file: string, disk: ProjectDisk): Promise<boolean> {
  const stat = await disk.stat(file);
  if (stat?.kind !== 'file' || stat.size > maxEntryBytes) return false;

  return imagesEntry.test(await disk.read(file).then(decodeTextFile, () => ''));
}

const usualScriptFolders = ['.github/workflows', 'scripts'];

/** Lists the files in the folders above a searched folder, and their usual scripts, which may deploy its stacks. */
export async function filesAbove({ root, folder }: SearchScope, disk: ProjectDisk): Promise<string[]> {
  const above = foldersUpFrom(folder).filter((path) => path !== folder && isInFolder(root, path));
  const usual = above.length > 0 ? usualScriptFolders.map((name) => toAbsolutePath(root, name)) : [];

  const files: string[] = [];
  for (const path of [...above, ...usual]) {
    if (!(await staysInRepository(root, path, disk))) continue;

    const entries = await disk.list(path).catch(() => []);
    files.push(...entries.filter(({ kind }) => kind === 'file').map(({ name }) => toAbsolutePath(path, name)));
  }
  return files;
}

async function gitViewOf(repository: string, rules: readonly IgnoreRules[], disk: ProjectDisk): Promise<GitView> {
  const tracked = await readTrackedNames(repository, disk);
  return { rules, trackedIn: (folder) => tracked.get(relativePath(repository, folder)) ?? new Set() };
}
