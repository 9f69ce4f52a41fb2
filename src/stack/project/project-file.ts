// Reads `swarmscope.yml`. It may come from a stranger, so it can't name an engine or a file outside its repository.
import { isRecord } from '../../formats/collections';
import { syntaxProblems } from '../checks/stray-characters';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { Place, ReadProblem } from '../yaml/reader';
import { DocumentReader, itemsAt } from '../yaml/reader';
import { SourceDocument } from '../yaml/source';
import type { Path } from '../yaml/values';
import type { ProjectDisk } from './disk';
import { foldersUpFrom, isInFolder, staysInRepository } from './disk';
import { ignoreRules, isIgnoredBy, isIgnoredByGit } from './git-ignore';
import type { StackEntry } from './project-schema';
import type { SwarmSettings } from './types';
import { mainSwarm, unknownSwarm } from './types';

export interface ListedStack {
  /** Only an unsure file may have none. */
  readonly name: string | undefined;
  readonly swarm: string | undefined;
  readonly place: Place;
  /** Empty if the search has to find the files. */
  readonly files: readonly string[];
  readonly variables: readonly string[];
}

export interface ProjectFile {
  readonly path: string;
  readonly document: SourceDocument;
  readonly stacks: readonly ListedStack[];
  readonly unsure: readonly ListedStack[];
  readonly swarms: ReadonlyMap<string, SwarmSettings>;
  readonly isOneNode: boolean | undefined;
  readonly variables: readonly string[];
  readonly cluster?: string;
  readonly images?: string;
  readonly copies: Readonly<Record<string, string>>;
  readonly exclude: readonly string[];
  /** Only the rules know which codes exist, so their places are kept for a later message. */
  readonly ignore: readonly { readonly code: string; readonly place: ReadProblem['place'] }[];
  /** The named files that are missing, which isn't a problem because `.gitignore` covers them. */
  readonly absent: ReadonlySet<string>;
  readonly problems: readonly ReadProblem[];
}

/** A file or folder that the project file names. */
interface NamedFile {
  readonly written: string;
  readonly file: string;
  readonly at: Path;
  readonly mayBeFolder: boolean;
}

const stackName = /^[a-z0-9][\w-]*$/i;

/** Parses a project file in the repository `root`. It never throws, and returns the problems with their places. */
export async function readProjectFile(
  path: string,
  text: string,
  root: string,
  disk: ProjectDisk,
): Promise<ProjectFile> {
  const { projectSchema } = await import('./project-schema');
  const document = new SourceDocument(text);
  const syntax = syntaxProblems(document);
  const reader = new DocumentReader(document);
  const isEmpty = syntax.length > 0 || reader.value === undefined || reader.value === null;
  const keys = isEmpty ? {} : reader.readSoundKeys(projectSchema);

  const named: NamedFile[] = [];
  const resolve = (written: string, at: Path, mayBeFolder = false) => {
    const file = toAbsolutePath(folderOf(path), written);
    named.push({ written, file, at, mayBeFolder });
    return file;
  };
  const resolveAll = (value: string | (string | null)[] | null | undefined, at: Path) =>
    itemsAt(value, at).map(([written, item]) => resolve(written, item));

  const readStack = (entry: StackEntry, at: Path, key?: string): ListedStack => {
    const { name = key, swarm, variables } = isRecord(entry) ? entry : {};
    if (name !== undefined && !stackName.test(name))
      reader.report(at, `"${name}" can't be a stack's name: use letters, digits, "-" and "_"`);

    const files = isRecord(entry) ? resolveAll(entry.files, [...at, 'files']) : resolveAll(entry, at);
    if (name === undefined && files.length === 0) reader.report(at, 'an unsure stack needs "files"');
    return {
      name,
      swarm: swarm === mainSwarm ? undefined : swarm,
      place: reader.placeOf(at),
      files,
      variables: resolveAll(variables, [...at, 'variables']),
    };
  };

  const copies = Object.entries(keys.copies ?? {}).map(([source, to]) => [
    source,
    resolve(to, ['copies', source], true),
  ]);
  const settings = {
    stacks: Object.entries(keys.stacks ?? {}).map(([key, entry]) => readStack(entry, ['stacks', key], key)),
    unsure: itemsAt<StackEntry | undefined>(keys.unsure, ['unsure']).map(([entry, at]) => readStack(entry, at)),
    swarms: new Map(
      Object.entries(keys.swarms ?? {}).map(([name, entry]) => [name, { ...entry, url: [entry?.url ?? []].flat() }]),
    ),
    isOneNode: keys.nodes === undefined ? undefined : keys.nodes === '1',
    copies: Object.fromEntries(copies),
    variables: resolveAll(keys.variables, ['variables']),
    cluster: resolveAll(keys.cluster, ['cluster'])[0],
    images: resolveAll(keys.images, ['images'])[0],
    exclude: itemsAt(keys.exclude, []).map(([pattern]) => pattern.replaceAll('\\', '/').replace(/^\.\//, '/')),
    ignore: itemsAt(keys.ignore, ['ignore']).map(([code, at]) => ({ code, place: reader.placeOf(at) })),
  };
  const absent = await checkFiles(named, root, disk, reader);

  const problems = [...syntax, ...reader.problems, ...findNamesakes(settings.stacks)];
  problems.sort((a, b) => a.place.start - b.place.start);
  return { path, document, ...settings, absent, problems };
}

/** Reports the named files that can't be used, and returns those that may be missing because Git ignores them. */
async function checkFiles(named: readonly NamedFile[], root: string, disk: ProjectDisk, reader: DocumentReader) {
  const absent = new Set<string>();
  for (const { written, file, at, mayBeFolder } of named) {
    const report = (what: string) => reader.report(at, `"${written}" ${what}`);
    if (!(await staysInRepository(root, file, disk))) {
      report('is outside the repository');
      continue;
    }

    const kind = (await disk.stat(file))?.kind;
    if (kind === undefined && (await isIgnoredByGit(root, file, disk))) absent.add(file);
    else if (kind === undefined) report("doesn't exist. Paths are relative to this file");
    else if (kind !== 'file' && !(mayBeFolder && kind === 'folder')) report("isn't a file");
  }
  return absent;
}

/** Divides the stated files of variables into those that the checkout has, and those that it lacks. */
export function divideVariableFiles(stated: readonly string[], absent: ProjectFile['absent'] = new Set()) {
  const missingVariables = stated.filter((path) => absent.has(path));
  const variables = stated.filter((path) => !absent.has(path));
  return { variables, ...(missingVariables.length > 0 && { missingVariables }) };
}

/** A swarm has one stack of each name. */
function findNamesakes(stacks: readonly ListedStack[]): ReadProblem[] {
  const placed = stacks.filter(({ swarm }) => swarm !== unknownSwarm);
  const repeated = [...Map.groupBy(placed, ({ name, swarm }) => `${name} ${swarm ?? ''}`).values()].flatMap((same) =>
    same.slice(1),
  );

  return repeated.map(({ name, place }) => ({
    place,
    message: `another stack of this swarm is called "${name}" too: change its "name" or its "swarm"`,
  }));
}

export function isExcluded({ files }: Pick<ListedStack, 'files'>, { path, exclude }: ProjectFile): boolean {
  if (exclude.length === 0) return false;

  const home = folderOf(path);
  const rules = [ignoreRules(home, exclude)];
  const isBelowHome = (one: string) => one !== home && isInFolder(home, one);
  return files.some((file) =>
    foldersUpFrom(file).some((part) => isBelowHome(part) && isIgnoredBy(rules, part, part !== file)),
  );
}

/** Returns a place in a project file as `FILE:LINE:COLUMN`. */
export function placeInProjectFile(
  { path, document }: Pick<ProjectFile, 'path' | 'document'>,
  { start }: ReadProblem['place'],
): string {
  const { line, column } = document.position(start);
  return `${path}:${line}:${column}`;
}

/** The problems of a project file. Each line of the message starts with `FILE:LINE:COLUMN`. */
export class ProjectFileError extends Error {
  constructor(readonly file: Pick<ProjectFile, 'path' | 'document' | 'problems' | 'images'>) {
    super(file.problems.map(({ place, message }) => `${placeInProjectFile(file, place)}: ${message}`).join('\n'));
  }
}
