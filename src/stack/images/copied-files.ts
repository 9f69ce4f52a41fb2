// Reads the files that a Dockerfile puts into the image of a known server, so that its settings count like mounted ones.
import { assumedText } from '../../api';
import { IgnoreList } from '../../formats/ignore-list';
import { isAtOrBelow, pathsOverlap, skippedFolders } from '../../formats/paths';
import { execForm } from '../../simulation/daemon/build/dockerfile';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import type { DockerfileFacts } from '../../simulation/daemon/images/records';
import { isRemovedBy } from '../../simulation/daemon/images/records';
import { expandHeredoc, parsePairs } from '../../simulation/daemon/images/words';
import { folderOf, toAbsolutePath } from '../compose/paths';
import { baseName, isInFolder, relativePath } from '../project/disk';
import type { BuildFiles } from './build';
import { readBuildFile } from './build';
import type { Step } from './stages';
import { commandsOf, unknownValue } from './stages';

/** The most files and folders that one source of a COPY has, and the most characters of an image's settings. */
export const copyLimits = { entries: 1_000, characters: 1024 ** 2 };

const settingsName = /\.(?:conf|cfg|cnf|ini|inc|toml|ya?ml|template|vcl|caddy|map|lst)$|(?:^|\/)Caddyfile[^/]*$/;
const certificateName = /\.(?:pem|crt|cer|key)$/;
/** The entrypoint of nginx runs the scripts in this folder before the server. */
const startScripts = '/docker-entrypoint.d';
/** Matches the commands that leave the text of the files that they name as it is. */
const harmlessCommand =
  /^(?:chown|chmod|chgrp|mkdir|touch|ls|cat|test|setcap|dos2unix|openssl|htpasswd|nginx -t|caddy (?:validate|fmt)|haproxy -c)\b[^>]*$/;
/** These flags of COPY and ADD don't change which files arrive where. */
const harmlessFlag = /^(?:chown|chmod|link)$/;
const wildcard = /[*?[]/;
const folderEnding = /(?:^|\/)\.?$/;

type Copied = Pick<DockerfileFacts, 'files' | 'removed' | 'hasUnreadSettings'>;

class ImageFiles {
  readonly files = new Map<string, string>();
  readonly removed: string[] = [];
  hasUnreadSettings = false;
  readonly #settingsPlaces: readonly string[];
  #workingDir: string;
  #entries = 0;
  #characters = 0;

  constructor(
    private readonly base: ImageDefinition,
    private readonly source: BuildFiles,
  ) {
    this.#settingsPlaces = base.software?.settingsFiles ?? [];
    this.#workingDir = base.workingDir || '/';
  }

  async apply(step: Step): Promise<void> {
    if (step.hasUnknownValue && step.name === 'WORKDIR') this.hasUnreadSettings = true;
    if (step.name === 'WORKDIR') this.#workingDir = this.#inImage(step.text);
    if (step.name === 'RUN') for (const words of commandsOf(step)) this.#run(words);
    if (step.name === 'COPY' || step.name === 'ADD') await this.#copy(step);
  }

  #inImage(path: string): string {
    return toAbsolutePath(path.startsWith('/') ? '/' : this.#workingDir, path.replace(/^\/+/, ''));
  }

  #isSetting(path: string): boolean {
    const isInPlace = this.#settingsPlaces.some((place) => isAtOrBelow(path, place));
    return !certificateName.test(path) && (isInPlace || settingsName.test(path));
  }

  #run(words: readonly string[]): void {
    const [program, ...rest] = words;
    const paths = rest.filter((word) => !word.startsWith('-')).map((word) => this.#inImage(word.replace(/^>+/, '')));

    if (program === 'rm' || program === 'unlink') {
      for (const path of paths) this.#remove(path.replace(/\*.*/, '*'));
      return;
    }

    for (const path of paths.filter((named) => certificateName.test(named))) this.files.set(path, assumedText);
    const runsScript = /^\.?\/|\.sh$|^(?:ba)?sh$/.test(program ?? '');
    const mayWrite = !harmlessCommand.test(words.join(' ')) && paths.some((path) => this.#isSetting(path));
    this.hasUnreadSettings ||= runsScript || mayWrite;
  }

  #remove(removed: string): void {
    this.removed.push(removed);
    for (const path of this.files.keys()) if (isRemovedBy(removed, path)) this.files.delete(path);
  }

  #isFolder(written: string): boolean {
    const folder = `${this.#inImage(written)}/`;
    const paths = [...Object.keys(this.base.files ?? {}), ...this.files.keys()];
    return folderEnding.test(written) || paths.some((path) => path.startsWith(folder));
  }

  async #copy({ text, flags, documents, variables, build }: Step): Promise<void> {
    const sources = [...(execForm(text) ?? [])];
    const written = sources.pop() ?? '.';
    const folder = this.#inImage(written);
    const isFolder = sources.length > 1 || this.#isFolder(written);
    const targetOf = (source: string) => (isFolder ? toAbsolutePath(folder, baseName(source)) : folder);

    for (const { name, text: content, expands } of documents)
      this.#write(targetOf(name), expands ? expandHeredoc(content, variables) : content);

    // A Dockerfile's own list replaces that of the context.
    const patterns =
      (await readBuildFile(`${build.dockerfile}.dockerignore`, this.source)) ??
      (await readBuildFile(toAbsolutePath(build.context, '.dockerignore'), this.source));
    const ignored = new IgnoreList(patterns ?? '');
    const isIgnored = (path: string) => ignored.ignores(relativePath(build.context, path));

    for (const source of sources.filter((path) => !path.startsWith('<<'))) {
      this.#entries = 0;
      const isReadable = flags.every(([flag]) => harmlessFlag.test(flag));
      const paths = isReadable ? await this.#matches(toAbsolutePath(build.context, `./${source}`)) : [];
      const found = paths.filter((path) => isInFolder(build.context, path));
      if (found.length === 0) this.#writeUnread(folderEnding.test(source) ? folder : targetOf(source));

      for (const path of found) {
        const holdsFiles = (await this.source.disk.stat(path))?.kind === 'folder';
        await this.#copyPath(path, holdsFiles ? folder : targetOf(path), isIgnored);
      }
    }
  }

  /** Returns the existing paths for a source, whose last part may have wildcards. */
  async #matches(source: string): Promise<string[]> {
    const { disk } = this.source;
    if (!wildcard.test(baseName(source))) return (await disk.stat(source)) ? [source] : [];

    // `.dockerignore` has the same wildcards.
    const pattern = new IgnoreList(baseName(source));
    const entries = await disk.list(folderOf(source)).catch(() => []);
    return entries
      .filter(({ name }) => pattern.ignores(name))
      .map(({ name }) => toAbsolutePath(folderOf(source), name));
  }

  async #copyPath(path: string, target: string, isIgnored: (path: string) => boolean): Promise<void> {
    if (++this.#entries > copyLimits.entries) return this.#writeUnread(target);

    const { disk } = this.source;
    if ((await disk.stat(path))?.kind !== 'folder') return isIgnored(path) ? undefined : this.#copyFile(path, target);

    const entries = await disk.list(path).catch(() => []);
    for (const { name, kind } of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      if (this.#entries > copyLimits.entries) return this.#writeUnread(target);
      if (kind === 'link') this.#writeUnread(toAbsolutePath(target, name));
      else if (!skippedFolders.has(name))
        await this.#copyPath(toAbsolutePath(path, name), toAbsolutePath(target, name), isIgnored);
    }
  }

  async #copyFile(path: string, target: string): Promise<void> {
    const isStartScript = isAtOrBelow(target, startScripts);
    if (!isStartScript && !this.#isSetting(target))
      return this.#write(target, certificateName.test(target) ? assumedText : '');

    const text = await readBuildFile(path, this.source);
    if (text === undefined) return this.#writeUnread(target);
    if (!isStartScript) return this.#write(target, text);

    // A script that doesn't name the settings only prepares pages, unless it sets the variables of templates.
    this.hasUnreadSettings ||= target.endsWith('.envsh') || this.#settingsPlaces.some((place) => text.includes(place));
  }

  #write(target: string, text: string): void {
    this.#characters += text.length;
    if (this.#characters > copyLimits.characters || (target + text).includes(unknownValue))
      this.hasUnreadSettings = true;
    else this.files.set(target, text);
  }

  /** Notes a file or folder that comes from another stage, from the network, or from an earlier step of a pipeline. */
  #writeUnread(target: string): void {
    if (certificateName.test(target)) {
      this.files.set(target, assumedText);
      return;
    }

    const places = [...this.#settingsPlaces, startScripts];
    this.hasUnreadSettings ||= this.#isSetting(target) || places.some((place) => pathsOverlap(target, place));
  }
}

/** True if a server may read a variable that has an unknown value. A proxy reads only those that its settings name. */
function readsUnknownVariable(
  steps: readonly Step[],
  { software }: ImageDefinition,
  texts: readonly string[],
): boolean {
  const names = steps
    .filter(({ name, hasUnknownValue }) => name === 'ENV' && hasUnknownValue)
    .flatMap(({ text, variables }) => [...parsePairs(text, variables)])
    .flatMap(([name, value]) => (value.includes(unknownValue) ? name : []));

  const isOfServer = (name: string) =>
    !software?.settingsFiles || software.role === 'database' || name.toLowerCase().startsWith(`${software.family}_`);
  return names.some((name) => isOfServer(name) || texts.some((text) => text.includes(name)));
}

export async function copiedFilesOf(
  steps: readonly Step[],
  base: ImageDefinition,
  source: BuildFiles,
): Promise<Copied> {
  const image = new ImageFiles(base, source);
  for (const step of steps) await image.apply(step);

  const { files, removed } = image;
  const hasUnreadSettings = image.hasUnreadSettings || readsUnknownVariable(steps, base, [...files.values()]);
  return { files: hasUnreadSettings ? {} : Object.fromEntries(files), removed, hasUnreadSettings };
}
