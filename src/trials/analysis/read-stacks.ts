// Reads the opened stacks as they are written, and settles their names.

import { uniqBy } from 'es-toolkit/array';
import { memoize } from 'es-toolkit/function';
import { messageOf } from '../../api/errors';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { decodeTextFile } from '../../formats/text';
import { definitionsKey } from '../../from-compose/definitions';
import { listCommentedCodes } from '../../rules/check/silencing';
import { faultOfCode } from '../../rules/codes';
import { baseFileOf } from '../../stack/checks';
import type { DotEnv } from '../../stack/compose/dotenv';
import { readDotEnv } from '../../stack/compose/dotenv';
import type { LoadedStack } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import { isUnreadTemplate } from '../../stack/compose/rendering';
import { lookupIn } from '../../stack/compose/template';
import { readProblem } from '../../stack/deploy/errors';
import type { StackFiles } from '../../stack/deploy/read';
import { readStack } from '../../stack/deploy/read';
import { OwnImages } from '../../stack/images/own-images';
import { baseName, relativePath } from '../../stack/project/disk';
import { leaveTemplateOut, unreadTemplate } from '../../stack/project/evidence';
import { nameFromPath } from '../../stack/project/names';
import type { OpenedProject, OpenedStack } from '../../stack/project/open';
import { isUnsure } from '../../stack/project/open';
import { joinProjects } from '../../stack/project/project';
import { guessName } from '../../stack/project/stated-names';
import { leftOutLines } from '../../stack/project/text';
import { readUsedTexts } from '../../stack/project/used-texts';
import type { Analysis, AnalysisFiles, AnalysisRequest } from './analysis';
import { isSameStack, takeRunningNames } from './names';
import { placeInRunningSwarm } from './running-swarm';

export interface ReadStack {
  readonly opened: OpenedStack;
  readonly stack: string;
  /** The name for the rules. Without a project, a trial or a swarm, any name may be the right one. */
  readonly knownName: string | undefined;
  readonly from: StackFiles;
  readonly written: LoadedStack;
  readonly ownImages: OwnImages;
  /** The stack in the base of a comparison. */
  readonly earlier?: ReadStack;
  readonly isBaseAssumed: boolean;
  /** True if a search has found the stack, so that the user hasn't said where its uncommitted inputs are. */
  readonly isSearched: boolean;
  /** The project says these two, unless a running swarm or the base of a comparison shows otherwise. */
  readonly isUnsure: boolean;
  readonly swarm: string | undefined;
  /** The texts of its configs and mounted files. Only a stack outside the main swarm has them, to find the stacks that it needs. */
  readonly usedTexts?: readonly string[] | undefined;
  /** If true, examples replace all of this stack's missing variables and files. */
  readonly assumesAll?: boolean;
  /** The example values that a trial must use, by variable. */
  readonly exampleValues?: ReadonlyMap<string, string>;
  /** The files from which a converted stack's own variables were computed. */
  readonly definingFiles?: readonly string[];
  /** Those of its own variables whose values lack a part. */
  readonly cutVariables?: readonly string[];
  readonly dotEnv?: DotEnv | undefined;
  /** The missing files about which the rules say nothing. */
  readonly assumedFiles?: readonly string[];
}

export interface ReadStacks extends Pick<Analysis, 'unread' | 'notices'> {
  readonly stacks: readonly ReadStack[];
  readonly neighbours: readonly ReadStack[];
  /** The reported stacks that only another tool can render. */
  readonly templates: readonly ReadStack[];
  /** The neighbours that can't be read. */
  readonly absent: Analysis['unread'];
}

const maxDotEnvMegabytes = 8;

export async function readStacks(project: OpenedProject, request: AnalysisRequest): Promise<ReadStacks> {
  const { files } = request;
  const {
    folder,
    shellFolder,
    stdin,
    loads = new Map(),
    documents = new Map(request.trial?.memory?.documents),
  } = files;
  // Every step gets the same bytes: a pipe can't be read twice, and a user may edit a file.
  const shared = { folder, shellFolder, stdin, documents, loads, read: memoize(files.read ?? files.disk.read) };
  const isSearched = project.folders.length > 0 || project.stacks.length > 1;
  const ownImages = new OwnImages({
    disk: files.disk,
    project: await joinProjects([...project.stacks, ...project.neighbours], files.disk),
    imagesFile: request.imagesFile,
    workspace: folder,
  });

  const readAll = async (all: readonly OpenedStack[]) => {
    const stacks: ReadStack[] = [];
    const unread = [];
    for (const opened of all) {
      try {
        // Standard input has a template's rendered form.
        const fillsPlaceholders = !opened.evidence?.isVerbatim && baseName(opened.files[0]) !== '-';
        const from = { ...shared, fillsPlaceholders, env: await files.variablesOf(opened) };
        const read = await readWithDefinitions(opened, from, request);
        if (opened.isNamed && isUnreadTemplate(read.written))
          throw new Error(`${relativePath(folder, opened.files[0])}: ${english(unreadTemplate)}`);
        stacks.push({ ...read, isSearched, ownImages });
      } catch (error) {
        unread.push({ opened, stack: opened.name ?? nameFromPath(opened.files[0]), error: messageOf(error) });
      }
    }
    const templates = stacks.filter(({ written }) => isUnreadTemplate(written));
    return { stacks: stacks.filter((read) => !templates.includes(read)), templates, unread };
  };
  const reported = await readAll(project.stacks);
  const others = await readAll(project.neighbours);

  const unlisted = reported.stacks.filter(({ opened }) => opened.isUnlisted);
  const neighbours = others.stacks.filter((other) => !unlisted.some((own) => isSameStack(own, other)));
  const named = takeRunningNames(reported.stacks, neighbours, request);

  const placed = placeInRunningSwarm(named.stacks, request);

  const leftOut = reported.templates.map(({ opened }) => leaveTemplateOut(opened.files[0]));
  const notices = [
    ...leftOutLines({ leftOut }, folder),
    ...listUnknownCodes(reported.stacks),
    ...named.notices,
    ...placed.notices,
  ];
  const stacks: ReadStack[] = [];
  for (const read of placed.stacks) stacks.push({ ...read, dotEnv: await dotEnvBeside(read, files, notices) });

  const unread = [...reported.unread, ...named.unread];
  return { stacks, neighbours, notices, unread, templates: reported.templates, absent: others.unread };
}

/** A file may be older than a change of a code, and must still open. */
function listUnknownCodes(stacks: readonly ReadStack[]): Message[] {
  const ignored = new Set(stacks.flatMap(({ opened }) => opened.project?.ignore ?? []));
  const sources = uniqBy(
    stacks.flatMap(({ written }) => written.sources),
    ({ name }) => name,
  );

  return [...ignored, ...sources.flatMap(listCommentedCodes)].flatMap(({ code, place }) => {
    const fault = faultOfCode(code);
    return fault ? say('{0}: {1}', place, fault) : [];
  });
}

/** A trial also computes the variables that a converted stack defines. Against a swarm, all of them must be known. */
async function readWithDefinitions(opened: OpenedStack, given: StackFiles, request: AnalysisRequest) {
  const { trial, cluster } = request;
  const read = await readOne(opened, given, request);
  const { sources } = read.written;
  if (!trial || trial.isForDocker || !sources.some(({ raw }) => Object.hasOwn(raw, definitionsKey))) return read;

  const { addConvertedVariables } = await import('./converted-files');
  const names = sources.map(({ name }) => name);
  const { from, ...defined } = await addConvertedVariables(names, given, !cluster || trial.assumesAll === true);
  return { ...(await readOne(opened, from, request)), ...defined };
}

async function readOne(opened: OpenedStack, from: StackFiles, { files, trial }: AnalysisRequest) {
  const { shownPath = String } = files;
  const names = opened.files.map((path) => shownPath(path));
  const alone = await readStack(names, from, { keepUnset: true });

  // A trial deploys what the user would, while the rules can also judge a part of it.
  const mayHaveBase = opened.isUnlisted && names.length === 1 && names[0] !== '-' && !(trial && opened.isExact);
  const readBeside = (name: string) => from.read(toAbsolutePath(alone.folder, name)).then(decodeTextFile);
  const base = mayHaveBase ? await baseFileOf(alone, baseName(opened.files[0]), readBeside) : undefined;
  const written = base
    ? await readStack([shownPath(toAbsolutePath(alone.folder, base.name)), ...names], from, { keepUnset: true })
    : alone;

  const disk = { ...files.disk, read: from.read };
  const stack = opened.name ?? (await guessName(written, opened, disk));
  const isApart = opened.swarm !== undefined || isUnsure(opened);
  const usedTexts = isApart
    ? await readUsedTexts(written.config, opened.project?.root ?? written.folder, disk)
    : undefined;

  return {
    opened,
    stack,
    knownName: opened.name ?? (trial && stack),
    from,
    written,
    isBaseAssumed: opened.isBaseAssumed ?? base !== undefined,
    isUnsure: isUnsure(opened),
    swarm: opened.swarm,
    usedTexts,
  };
}

/** Docker doesn't need a `.env`, so an unreadable one only gets a notice. */
async function dotEnvBeside({ written, from }: ReadStack, { disk }: AnalysisFiles, notices: Message[]) {
  const path = toAbsolutePath(written.folder, '.env');
  const stat = await disk.stat(path);
  if (!stat) return undefined;

  try {
    if (stat.size > maxDotEnvMegabytes * 2 ** 20)
      throw new Error(`the file is larger than the limit of ${maxDotEnvMegabytes} MB`);
    return readDotEnv(decodeTextFile(await disk.read(path)), lookupIn(from.env));
  } catch (error) {
    notices.push(say('{0}', readProblem(path, error)));
    return undefined;
  }
}
