// Reads `swarmscope.yml`. It may come from a stranger, so it can't name an engine or a file outside its repository.
import { groupBy } from '../../formats/collections';
import { closestSpelling } from '../../formats/spelling';
import { strayProblem } from '../checks/stray-characters';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { Place, ReadProblem } from '../yaml/reader';
import { readOrReport, ValueReader } from '../yaml/reader';
import { SourceDocument } from '../yaml/source';
import type { ProjectDisk } from './disk';
import { staysInRepository } from './disk';
import { isIgnoredByGit } from './git-ignore';
import { unknownSwarm } from './types';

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
  readonly version: number;
  readonly stacks: readonly ListedStack[];
  readonly unsure: readonly ListedStack[];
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

export const projectVersion = 2;
export const projectKeys = [
  'version',
  'stacks',
  'unsure',
  'nodes',
  'variables',
  'cluster',
  'images',
  'copies',
  'exclude',
  'ignore',
];
export const stackKeys = ['files', 'variables', 'name', 'swarm'];
const engineKeys = ['host', 'context', 'engine'];

const stackName = /^[a-z0-9][\w-]*$/i;
const address = /^[a-z][\w+.-]+:\/\//i;
const notRelative = /^(?:[\\/~]|[a-z]:)/i;

/** Parses a project file in the repository `root`. It never throws, and returns the problems with their places. */
export async function readProjectFile(
  path: string,
  text: string,
  root: string,
  disk: ProjectDisk,
): Promise<ProjectFile> {
  const document = new SourceDocument(text);
  const problems = syntaxProblems(document);
  const top = new ValueReader(document, [], problems.length > 0 ? undefined : document.value);
  const named: { readonly file: string; readonly value: ValueReader; readonly mayBeFolder: boolean }[] = [];

  const optional = <T>(value: ValueReader, read: (value: ValueReader) => T) =>
    value.isPresent ? readOrReport(document, problems, () => read(value)) : undefined;
  const list = <Item>(value: ValueReader, read: (item: ValueReader) => Item) =>
    value.items().flatMap((item) => optional(item, read) ?? []);
  const checkKeys = (value: ValueReader, known: readonly string[]) => {
    for (const [key, entry] of optional(value, () => value.entries()) ?? [])
      if (!known.includes(key)) problems.push({ place: entry.place, message: unknownKeyText(key, known) });
  };
  const readPath = (value: ValueReader, mayBeFolder = false) => {
    const file = toAbsolutePath(folderOf(path), relativePathIn(value));
    named.push({ file, value, mayBeFolder });
    return file;
  };

  const readText = (value: ValueReader) => optional(value, () => value.text().trim());
  const readStack = (value: ValueReader, key?: string): ListedStack => {
    const { place } = value;
    const name = readText(value.at('name')) ?? key;
    if (name !== undefined && !stackName.test(name))
      problems.push({ place, message: `"${name}" can't be a stack's name: use letters, digits, "-" and "_"` });
    if (value.isMap) checkKeys(value, stackKeys);

    const files = list(value.isMap ? value.at('files') : value, readPath);
    if (name === undefined && files.length === 0) problems.push({ place, message: 'an unsure stack needs "files"' });
    return { name, swarm: readText(value.at('swarm')), place, files, variables: list(value.at('variables'), readPath) };
  };

  checkKeys(top, projectKeys);
  const stacks = (optional(top.at('stacks'), (value) => value.entries()) ?? []).map(([key, value]) =>
    readStack(value, key),
  );
  problems.push(...findNamesakes(stacks));
  const copies = (optional(top.at('copies'), (value) => value.entries()) ?? []).flatMap(([source, value]) => {
    const file = readOrReport(document, problems, () => readPath(value, true));
    return file === undefined ? [] : [[source, file] as const];
  });
  const settings = {
    version: optional(top.at('version'), readVersion) ?? 1,
    unsure: list(top.at('unsure'), (value) => readStack(value)),
    isOneNode: optional(top.at('nodes'), readIsOneNode),
    copies: Object.fromEntries(copies),
    variables: list(top.at('variables'), readPath),
    cluster: optional(top.at('cluster'), readPath),
    images: optional(top.at('images'), readPath),
    exclude: list(top.at('exclude'), (value) => value.text().trim().replaceAll('\\', '/').replace(/^\.\//, '/')),
    ignore: list(top.at('ignore'), (value) => ({ code: value.text().trim(), place: value.place })),
  };

  const absent = new Set<string>();
  for (const { file, value, mayBeFolder } of named) {
    const report = (what: string) => problems.push({ place: value.place, message: `"${value.text()}" ${what}` });
    if (!(await staysInRepository(root, file, disk))) {
      report('is outside the repository');
      continue;
    }

    const kind = (await disk.stat(file))?.kind;
    if (kind === undefined && (await isIgnoredByGit(root, file, disk))) absent.add(file);
    else if (kind === undefined) report("doesn't exist. Paths are relative to this file");
    else if (kind !== 'file' && !(mayBeFolder && kind === 'folder')) report("isn't a file");
  }

  problems.sort((a, b) => a.place.start - b.place.start);
  return { path, document, stacks, ...settings, absent, problems };
}

function readVersion(value: ValueReader): number {
  const version = Number(value.text());
  if (version !== 1 && version !== projectVersion)
    value.fail(`must be ${projectVersion}. A higher one needs a newer Swarmscope`);
  return version;
}

const nodeCount = /^(?:[1-9]\d*|several)$/;

function readIsOneNode(value: ValueReader): boolean {
  const text = value.text().trim();
  if (!nodeCount.test(text)) value.fail('must be a number of nodes, or "several"');
  return text === '1';
}

/** A swarm has one stack of each name. */
function findNamesakes(stacks: readonly ListedStack[]): ReadProblem[] {
  const placed = stacks.filter(({ swarm }) => swarm !== unknownSwarm);
  const repeated = [...groupBy(placed, ({ name, swarm }) => `${name} ${swarm ?? ''}`).values()].flatMap((same) =>
    same.slice(1),
  );

  return repeated.map(({ name, place }) => ({
    place,
    message: `another stack of this swarm is called "${name}" too: change its "name" or its "swarm"`,
  }));
}

function syntaxProblems(document: SourceDocument): ReadProblem[] {
  const stray = strayProblem(document);
  return (stray ? [stray] : document.problems).map(({ message, start, end }) => ({ message, place: { start, end } }));
}

const noEngine = "a project file can't name an engine, so give --context or --host to the command";

function unknownKeyText(key: string, known: readonly string[]): string {
  if (engineKeys.includes(key)) return `"${key}" is not allowed: ${noEngine}`;

  const meant = closestSpelling(key, known);
  return `"${key}" is not known here: ${meant ? `did you mean "${meant}"?` : `use ${known.join(', ')}`}`;
}

function relativePathIn(value: ValueReader): string {
  const text = value.text().trim();
  if (address.test(text)) value.fail(`must be a file: ${noEngine}`);
  if (notRelative.test(text)) value.fail("must be a relative path, and can't be outside the repository");
  return text;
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
