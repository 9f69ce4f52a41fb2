// Finds the build with which a repository's scripts, workflows and Compose files make an image.
import { isRecord } from '../../formats/collections';
import type { Reference } from '../../formats/reference';
import { decodeTextFile } from '../../formats/text';
import { folderOf, toAbsolutePath } from '../compose/paths';
import { baseName, pathParts, relativePath } from '../project/disk';
import { SourceDocument } from '../yaml/source';
import type { Build, BuildFiles, WrittenBuild } from './build';
import { anyText, readBuildFile } from './build';
import { buildCommandsIn } from './build-commands';
import { buildsOfComposeFile, buildsOfPipeline, buildsOfWorkflow } from './build-steps';

/** The most scripts and YAML files that are read, the nearest to the top first. */
export const maxBuildScripts = 1_000;

const script =
  /\.(?:sh|bash|zsh|ps1|mk|just)$|^(?:makefile|justfile|jenkinsfile|package\.json|build|deploy|release|publish)$/i;
const yamlFile = /\.ya?ml$/i;
const mayBuild = /\bbuild["']?\s*:|\bbuild-push-action|\s(?:buildx )?build\s/;

/** A written build, with the folders in which its command may run. */
export interface FoundBuild extends WrittenBuild {
  readonly folders: readonly string[];
}

const remoteName = /^\s*url\s*=.*[:/]([\w.-]+\/[\w.-]+?)(?:\.git)?\/?\s*$/m;

/** Returns the `owner/name` after which pipelines name their images. Only that is taken from Git's settings. */
async function repositoryNameOf({ root, disk }: BuildFiles): Promise<string> {
  const settings = await disk.read(toAbsolutePath(root, '.git/config')).then(decodeTextFile, () => '');
  return (remoteName.exec(settings)?.[1] ?? `${anyText}/${baseName(root)}`).toLowerCase();
}

async function buildsIn(path: string, files: BuildFiles): Promise<FoundBuild[]> {
  const text = (await readBuildFile(path, files)) ?? '';
  if (!mayBuild.test(text)) return [];

  const inFolders = (builds: readonly WrittenBuild[], ...folders: string[]) =>
    builds.map((build) => ({ ...build, folders }));
  const isStructured = yamlFile.test(path) || path.endsWith('.json');
  if (!isStructured) return inFolders(buildCommandsIn(text), folderOf(path), files.root);

  const { value } = new SourceDocument(text);
  if (!isRecord(value)) return [];
  if (isRecord(value.services)) return inFolders(buildsOfComposeFile(value), folderOf(path));

  const repository = await repositoryNameOf(files);
  if (isRecord(value.jobs) && 'on' in value) return inFolders(buildsOfWorkflow(value, repository), files.root);
  return inFolders(buildsOfPipeline(value, repository), folderOf(path), files.root);
}

export async function findBuilds(paths: readonly string[], files: BuildFiles): Promise<FoundBuild[]> {
  const depthOf = (path: string) => pathParts(relativePath(files.root, path)).length;
  const candidates = [...new Set(paths)]
    .filter((path) => script.test(baseName(path)) || yamlFile.test(path))
    .sort((a, b) => depthOf(a) - depthOf(b))
    .slice(0, maxBuildScripts);

  const builds: FoundBuild[] = [];
  for (const path of candidates) builds.push(...(await buildsIn(path, files)));
  return builds;
}

/** Matches a text against a pattern in which `anyText` stands for anything. */
function fitsPattern(pattern: string, text: string): boolean {
  const [first = '', ...parts] = pattern.split(anyText);
  const last = parts.pop();
  if (last === undefined) return text === first;

  let at = first.length;
  for (const part of parts) {
    at = text.indexOf(part, at);
    if (at < 0) return false;
    at += part.length;
  }
  return text.startsWith(first) && text.endsWith(last) && at <= text.length - last.length;
}

/** Matches the tags of releases and commits, unlike `worker`, which may be another program under the same name. */
const releaseTag = /^(?:latest|v?\d[\d.]*|(?:sha-)?[\da-f]{7,40})$/;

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
async function resolveBuild(written: FoundBuild, { disk }: BuildFiles): Promise<Build | undefined> {
  const { context, dockerfile = `${context}/Dockerfile`, target, args, folder = '.', folders } = written;
  if (target?.includes(anyText)) return undefined;

  for (const start of folders) {
    const within = (base: string, path: string) =>
      path.startsWith(anyText) ? toAbsolutePath(start, `.${path.slice(1)}`) : toAbsolutePath(base, path);
    const current = within(start, folder);
    const build = { context: within(current, context), dockerfile: within(current, dockerfile), target, args };
    if ((await disk.stat(build.dockerfile))?.kind === 'file') return build;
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
  for (const fit of isExact ? [3] : [3, 2, 1]) {
    const fits = (name: string) => fitOf(name, image) === fit && !(isExact && name.includes(anyText));
    const found: Build[] = [];
    for (const written of builds.filter(({ names }) => names.some(fits))) {
      const build = await resolveBuild(written, files);
      if (build) found.push(build);
    }

    const [first] = found;
    if (first)
      return found.every(({ dockerfile, target }) => dockerfile === first.dockerfile && target === first.target)
        ? first
        : undefined;
  }
  return undefined;
}
