// Finds out from a repository's own commands which files are which stack, and which are for Compose.
import { memoizeByObject } from '../../simulation/runtime/once';
import { folderOf, toAbsolutePath } from '../compose/paths';
import type { DeployCommand, WrittenPath } from './deploy-commands';
import {
  defaultComposeFile,
  findComposeFiles,
  findDeployCommands,
  mergesUnknownFiles,
  strongestRewrite,
} from './deploy-commands';
import type { ProjectDisk } from './disk';
import { baseName, isInFolder, pathParts, sharedEnd } from './disk';
import { isForTests, subjectOf } from './names';
import { joinOptions } from './script-options';
import { joinLines } from './scripts/dialects';
import { loadsDotEnv } from './scripts/dot-env';
import type { RepositoryScripts, Script } from './scripts/repository-scripts';
import { isManual } from './scripts/repository-scripts';
import { joinPath } from './scripts/shell';
import { anyText, fitsPattern } from './scripts/variables';
import { hasSwarmName } from './stack-file';
import type { ProjectStack, SwarmSettings } from './types';

export interface Deployment {
  readonly files: ProjectStack['files'];
  readonly name: string | undefined;
  /** The name if one variable completes both it and the file's, as in `shop-$STAGE` and `stack.$STAGE.yml`. */
  readonly likelyName?: string | undefined;
  /** The file with the command. */
  readonly script: string;
  /** False if the command's path only fits these files through an unknown variable, and may mean others. */
  readonly isCertain: boolean;
  /** True if a script gives Docker the repository's own files, so that nothing can fill in a placeholder. */
  readonly isVerbatim: boolean;
  readonly rewrite: WrittenPath['rewrite'];
  readonly prunes: boolean;
  /** Undefined for a command in a manual. */
  readonly options: SwarmSettings | undefined;
  /** True for `swarmscope deploy`. */
  readonly isOwn?: boolean | undefined;
  /** True if the script gives Docker the variables of `.env`. */
  readonly loadsDotEnv: boolean;
  /** True if the script has deployed these files under another name before. It may do so to another swarm. */
  readonly isRepeat?: boolean;
  /** The lowest rank is the most credible. */
  readonly rank: number;
}

/** What a repository's commands do with its files. */
export interface FileUses {
  /** The most credible come first. A list of files appears once, unless one script deploys it under several names. */
  readonly deployments: readonly Deployment[];
  /** The files that `docker compose up` starts. */
  readonly ofCompose: ReadonlySet<string>;
  /** The files that are deployed together with one that the repository lacks, or that a command may merge with others. */
  readonly parts: ReadonlySet<string>;
}

const mayDeploy =
  /\b(?:stack|swarmscope)\W+(?:deploy|up)\b|\buses:.{0,200}(?:stack|swarm)|compose\b[^#]{0,200}\s(?:up|config)\b/i;

/** A manual often mentions these commands, but only one with a file or a variable says what is deployed. */
const showsDeployment =
  /\bstack\W+(?:deploy|up)\b[^\n`]{0,400}\s(?:-\w*c|--compose-file|\$)|compose\b[^\n`#]{0,200}\sup\b/i;

export async function findFileUses(
  scripts: RepositoryScripts,
  stackFiles: readonly string[],
  disk: ProjectDisk,
): Promise<FileUses> {
  const found: Deployment[] = [];
  const ofCompose = new Set<string>();
  const parts = new Set<string>();
  const known = new Set(stackFiles);

  const isWanted = (text: string, path: string) =>
    !known.has(path) && mayDeploy.test(text) && (!isManual(path) || showsDeployment.test(joinLines(text)));

  for (const script of await scripts.find(isWanted)) {
    for (const command of findDeployCommands(script)) {
      const matches = await Promise.all(command.files.map((file) => matchPath(file, script, known, disk)));
      if (matches.every(({ files }) => files.length > 0)) found.push(...listDeployments(command, matches, script));
      else for (const file of matches.flatMap(({ files }) => files)) parts.add(file);
    }

    if (script.commands.some(mergesUnknownFiles))
      for (const file of stackFiles) if (script.folders.some((folder) => isInFolder(folder, file))) parts.add(file);

    for (const written of script.commands.flatMap((command) => findComposeFiles(command, 'up'))) {
      const { files, how } = await matchPath(written, script, known, disk);
      if (how !== 'pattern') for (const file of files) ofCompose.add(file);
    }
  }

  found.sort((a, b) => a.rank - b.rank);
  const deployments = [...Map.groupBy(found, ({ files }) => files.join('\n')).values()].flatMap(joinDeployments);
  return { deployments, ofCompose, parts };
}

/** Joins the commands that deploy the same files. The most credible comes first. */
function joinDeployments(same: readonly Deployment[]): Deployment[] {
  const [best] = same;
  const main = same.find(({ name, isCertain }) => name !== undefined && isCertain === best?.isCertain) ?? best;
  if (!main) return [];

  const rewrite = strongestRewrite(same.map((deployment) => deployment.rewrite));
  const joined = { rewrite, isVerbatim: main.isVerbatim && !rewrite, loadsDotEnv: same.some((one) => one.loadsDotEnv) };
  const peers = same.filter(({ rank }) => rank === main.rank);
  const namesakes = peers.filter((peer) => (peer.name ?? main.name) === main.name);
  const prunes = namesakes.some((peer) => peer.prunes);
  const options = main.options && joinOptions(namesakes.flatMap((peer) => peer.options ?? []));

  const isRepeat = ({ name, script, isCertain }: Deployment) =>
    name !== undefined && name !== main.name && script === main.script && isCertain && !isManual(script);
  const repeats = new Map(peers.filter(isRepeat).map((peer) => [peer.name, { ...peer, ...joined, isRepeat: true }]));
  return [{ ...main, ...joined, prunes, options, isOwn: peers.every((peer) => peer.isOwn) }, ...repeats.values()];
}

interface Match {
  readonly files: readonly string[];
  /** The written path leads to the file, ends like it, or fits it through a variable. */
  readonly how: 'path' | 'end' | 'pattern';
}

const scriptLoadsDotEnv = memoizeByObject(({ commands }: Script) => commands.some(loadsDotEnv));

/** Returns one deployment for each file that a variable may stand for. */
function listDeployments(command: DeployCommand, matches: readonly Match[], script: Script): Deployment[] {
  const choices = (matches.findLast(({ files }) => files.length > 1) ?? matches[0])?.files ?? [];
  const isCertain = matches.every(({ how }) => how !== 'pattern');
  const rewrite = strongestRewrite(command.files.map((file) => file.rewrite));
  const isVerbatim = !script.isManual && script.actions.length === 0 && matches.every(({ how }) => how === 'path');
  // One name can't be that of several applications.
  const isOneStack = new Set(choices.map(subjectOf)).size === 1 || new Set(choices.map(folderOf)).size === 1;
  const name = isOneStack ? command.name : undefined;
  const shared = {
    name,
    script: script.path,
    isCertain,
    isVerbatim,
    rewrite,
    prunes: command.prunes,
    options: script.isManual ? undefined : command.options,
    isOwn: command.isOwn,
  };
  const isLoaded = scriptLoadsDotEnv(script);

  return choices.flatMap((choice) => {
    const chosen = matches.flatMap(({ files }) => {
      if (files === choices) return choice;
      return files.length === 1 ? files : (files.find((file) => folderOf(file) === folderOf(choice)) ?? []);
    });
    const [first, ...overrides] = new Set(chosen);
    if (first === undefined || chosen.length < matches.length) return [];

    // A command for production counts more than one for a test, and one that runs counts more than one in a manual.
    const isTest = isForTests([name ?? '', ...chosen, script.path].map(baseName).join('/'));
    const rank = 4 * Number(!isCertain) + 2 * Number(isTest) + Number(script.isManual);
    const files = [first, ...overrides] as const;
    return { ...shared, files, likelyName: completeName(command, files), loadsDotEnv: isLoaded, rank };
  });
}

/** Fills the unknown part of a stack's name with the text that stands for the unknown part of a file's name. */
function completeName(
  { namePattern = '', files: written }: DeployCommand,
  files: readonly string[],
): string | undefined {
  const [pattern = '', ...others] = written.map(({ path }) => baseName(path)).filter((name) => name.includes(anyText));
  const [start = '', end, more] = pattern.split(anyText);
  const file = files.map(baseName).findLast((name) => fitsPattern(pattern, name));
  if (!file || end === undefined || more !== undefined || others.length > 0) return undefined;

  const name = namePattern.replace(anyText, file.slice(start.length, file.length - end.length));
  return namePattern.includes(anyText) && namePattern !== anyText && /^[a-z\d][\w-]*$/i.test(name) ? name : undefined;
}

const composeFiles = ['compose.yaml', 'compose.yml', 'docker-compose.yaml'];
const unknownStart = /^\*+\//;
const maxFolderDepth = 8;

/** Returns the files that a command may mean by a path. */
async function matchPath(
  written: WrittenPath,
  script: Script,
  known: ReadonlySet<string>,
  disk: ProjectDisk,
): Promise<Match> {
  const { path, folder } = written;
  const whole = joinPath(folder, path);

  // A script may have left a folder in a way that we don't see, so each end of that folder's path is tried.
  const steps = pathParts(folder ?? '').slice(-maxFolderDepth);
  const folders = [...steps.map((_, at) => steps.slice(at).join('/')), undefined];
  const names = path === defaultComposeFile ? [path, ...composeFiles] : [path];
  const ways = folders.flatMap((start) => names.map((name) => joinPath(start, name)));

  // A path that starts with a variable usually starts at the script or at the top.
  for (const way of ways.filter((one) => !one.startsWith('/'))) {
    for (const file of script.folders.map((start) => toAbsolutePath(start, way.replace(unknownStart, '')))) {
      if (known.has(file)) return { files: [file], how: way === whole && !way.includes(anyText) ? 'path' : 'end' };
      if (!way.includes(anyText) && (await disk.stat(file))) return { files: [], how: 'path' };
    }
  }

  const namesake = findNamesake(whole, script.folders, [...known]);
  if (namesake !== undefined) return { files: [namesake], how: 'end' };

  return { files: matchPattern(whole, script.folders, [...known]), how: 'pattern' };
}

/** Finds the file for the path of its copy on a server, which ends like the repository's. */
function findNamesake(path: string, folders: readonly string[], known: readonly string[]): string | undefined {
  const namesakes = known.filter((file) => baseName(file) === baseName(path));
  const longest = Math.max(...namesakes.map((file) => sharedEnd(file, path)));
  const [only, another] = namesakes.filter((file) => sharedEnd(file, path) === longest);
  if (only === undefined || another !== undefined) return undefined;

  // Many stacks have a file called `stack.yml`, so its name alone says little in a subfolder.
  const isOnlyStack = namesakes.length === 1 && hasSwarmName(baseName(only));
  const isDistinct = isOnlyStack || longest > 1 || subjectOf(baseName(only)) !== '' || folders.includes(folderOf(only));
  return isDistinct || pathParts(path).length === 1 ? only : undefined;
}

const knownText = /\w/;
const slashed = (path: string): string => `/${pathParts(path).join('/')}`;

/** Returns the files that fit a path with variables: from the script's folders, or else by the path's longest end. */
function matchPattern(path: string, folders: readonly string[], known: readonly string[]): string[] {
  const parts = pathParts(path).slice(-maxFolderDepth);
  const ends = parts
    .map((_, at) => parts.slice(at).join('/'))
    .filter((end) => end.includes(anyText) && knownText.test(end));
  if (ends.length === 0) return [];

  // An end such as `*.yml` would fit the files of any other folder too.
  const distinct = ends.filter((end) => !end.startsWith(anyText)).map((end) => `${anyText}/${end}`);
  for (const pattern of [...folders.map((folder) => slashed(toAbsolutePath(folder, path))), ...distinct]) {
    const files = known.filter((file) => fitsPattern(pattern, slashed(file)));
    if (files.length > 0) return files;
  }
  return [];
}
