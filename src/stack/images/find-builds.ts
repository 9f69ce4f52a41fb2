// Finds the build with which a repository's scripts, workflows, manuals and Compose files make an image.
import type { Reference } from '../../formats/reference';
import { memoizeByObject } from '../../simulation/runtime/once';
import { folderOf, toAbsolutePath } from '../compose/paths';
import { baseName, isInFolder } from '../project/disk';
import { isForTests } from '../project/names';
import { findDockerArguments } from '../project/scripts/arguments';
import type { RepositoryScripts, Script } from '../project/scripts/repository-scripts';
import { scriptsAmong } from '../project/scripts/repository-scripts';
import { anyText, fitsPattern } from '../project/scripts/variables';
import type { Build, BuildFiles, WrittenBuild } from './build';
import { findBuildCommands } from './build-commands';
import { buildsOfComposeFile, findBuildActions } from './build-steps';

const buildStep = /\bbuild-push-action|\bbuild\b[^#]{0,1000}?\s(?:-t|--tag)\b/;
const buildKey = /\bbuild["']?\s*:/;
const servicesOrTag = /\bservices["']?\s*:|(?<![\w-])(?:-t|--tag)\b/;

/** A key `build` names an image only in a Compose file, or as a target whose command has a tag in a variable. */
const mayBuild = (text: string): boolean => buildStep.test(text) || (buildKey.test(text) && servicesOrTag.test(text));

/** A written build, with the folders in which its command may run. */
export interface FoundBuild extends WrittenBuild {
  readonly folders: readonly string[];
  /** The build with the lowest rank is the likeliest to make the image that a swarm runs. */
  readonly rank: number;
}

const shipsImages = ({ commands, actions }: Script): boolean =>
  actions.some(({ inputs }) => inputs.push !== undefined && inputs.push !== 'false') ||
  commands.some(
    (one) => one.words.includes('--push') || findDockerArguments(one, 'push', 'image push', 'stack deploy'),
  );

/** A script that pushes or deploys comes first, and a manual or a file for development last. */
function rankScript(script: Script): number {
  if (!script.isManual && shipsImages(script)) return 0;
  if (isForTests(baseName(script.path))) return 3;
  return script.isManual ? 2 : 1;
}

/** Each round of an analysis asks for the builds. */
const buildsIn = memoizeByObject(readBuilds);

export const findBuilds = (paths: readonly string[], { root, disk }: BuildFiles): Promise<readonly FoundBuild[]> =>
  buildsIn(scriptsAmong(root, paths, disk));

async function readBuilds(reader: RepositoryScripts): Promise<FoundBuild[]> {
  const scripts = await reader.find(mayBuild);

  return scripts.flatMap((script) => {
    const builds = [
      ...findBuildActions(script.actions),
      ...findBuildCommands(script.commands),
      ...buildsOfComposeFile(script),
    ];
    // A manual may start with `git clone` and `cd`.
    const folders = script.isManual ? [...script.folders, folderOf(reader.root)] : script.folders;
    const rank = rankScript(script);
    return builds.map((build) => ({ ...build, folders, rank }));
  });
}

/** Matches the tags of releases and commits, unlike `worker`, which may be another program under the same name. */
const releaseTag = /^(?:latest|v?\d[\d.]*|(?:sha-)?[\da-f]{7,40})$/;

/** Matches a tag such as `worker`, for which a variable in a build's tag may not stand. */
const wordTag = /^(?!latest$)[a-z]+$/;

/** Says how well a written name fits an image: 3 with the same tag, 2 with a variable, 1 with another release, else 0. */
function fitOf(written: string, { repository, tag = 'latest' }: Reference): number {
  const [, name = '', ownTag = 'latest'] = /^(?:docker\.io\/)?(.*?)(?::([^:/]*))?$/.exec(written) ?? [];
  // A name that ends in a variable could be anybody's image.
  const isDistinct = /[a-z]/i.test(name.split('/').at(-1) ?? '');
  if (!isDistinct || !fitsPattern(name.toLowerCase(), repository)) return 0;

  if (ownTag === tag) return 3;
  if (fitsPattern(ownTag, tag)) return 2;
  return Number(releaseTag.test(ownTag) && releaseTag.test(tag));
}

/** Finds a build's files. A path that starts with a variable usually starts at the script or at the top. */
async function resolveBuild(written: FoundBuild, { root, disk }: BuildFiles): Promise<Build | undefined> {
  const { context, dockerfile = `${context}/Dockerfile`, target, args, folder = '.', folders } = written;
  if (target?.includes(anyText)) return undefined;

  for (const start of folders) {
    const within = (base: string, path: string) =>
      path.startsWith(anyText) ? toAbsolutePath(start, `.${path.slice(1)}`) : toAbsolutePath(base, path);
    const current = within(start, folder);
    const build = { context: within(current, context), dockerfile: within(current, dockerfile), target, args };
    if (isInFolder(root, build.dockerfile) && (await disk.stat(build.dockerfile))?.kind === 'file') return build;
  }
  return undefined;
}

/**
 * Returns the build that fits an image best. Returns none if different Dockerfiles fit equally well. `isExact` asks for
 * the very name and tag.
 */
export async function buildOfImage(
  image: Reference,
  builds: readonly FoundBuild[],
  files: BuildFiles,
  isExact: boolean,
): Promise<Build | undefined> {
  const found: { readonly build: Build; readonly order: number }[] = [];
  for (const written of builds) {
    const names = written.names.filter((name) => !(isExact && name.includes(anyText)));
    const fit = Math.max(0, ...names.map((name) => fitOf(name, image)));
    const build = fit >= (isExact ? 3 : 1) && (await resolveBuild(written, files));
    const isReleased = fit < 3 && image.tag !== 'latest' && releaseTag.test(image.tag ?? '');
    const isPresumed = written.rank > 0 || (fit < 3 && wordTag.test(image.tag ?? ''));
    // The rank decides first, and then the fit.
    if (build) found.push({ build: { ...build, isReleased, isPresumed }, order: 3 * written.rank - fit });
  }

  found.sort((a, b) => a.order - b.order);
  const [first, ...others] = found.filter(({ order }) => order === found[0]?.order).map(({ build }) => build);
  const isUnique = others.every(
    ({ dockerfile, target }) => dockerfile === first?.dockerfile && target === first.target,
  );
  return isUnique ? first : undefined;
}
