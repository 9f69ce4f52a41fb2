import { limitAsync } from 'es-toolkit/promise';
import type { LabDockerFolder } from '../../api';
import { isLink } from '../../api';
import { asText } from '../../formats/octets';
import { isAtOrBelow } from '../../formats/paths';
import type { Files } from '../../simulation/unix/files';
import { keepFacts } from '../../simulation/unix/files';
import { FileSystem, normalizePath } from '../../simulation/unix/files/file-system';
import type { LabClient } from '../lab-client';

/** The path of the settings folder in the private in-memory file system. */
const root = '/docker';

type Entry = LabDockerFolder[string];

const isSame = (entry: Entry | undefined, other: Entry | undefined): boolean =>
  entry === other || (!!entry && !!other && isLink(entry) && isLink(other) && entry.link === other.link);

export interface DockerFolderOptions {
  readonly files: Files;
  /** Converts a path to the shell's form; programs may pass it in the host's native form. */
  shown?(path: string): string;
  /**
   * The folders with Docker's settings on the user's machine, in the shell's form. A simulation replaces them all with
   * its own folder.
   */
  readonly places: readonly string[];
  /**
   * Returns the simulation's client, or undefined while the terminal is connected to a real engine, which uses the real
   * settings.
   */
  simulation(): LabClient | undefined;
  /** Returns the time in milliseconds since the epoch. */
  now(): number;
  /** The default files of `~/.docker` in every simulation: their texts by relative path. */
  readonly initial?: ReadonlyMap<string, string>;
}

/**
 * Redirects `~/.docker` to a folder that the simulation stores, so that `docker login` and `docker context use` don't
 * change the user's real settings.
 */
export class DockerFolder {
  readonly #options: DockerFolderOptions;
  readonly #own: FileSystem;
  /** The simulation's version of the folder at the last sync. */
  #synced: LabDockerFolder = {};
  /** The user's files, with the simulated folder mounted over the settings folders. */
  readonly files: Files;

  constructor(options: DockerFolderOptions) {
    this.#options = options;
    const base = new Map([...(options.initial ?? [])].map(([path, text]) => [`${root}/${path}`, text]));
    this.#own = new FileSystem({ base, now: () => options.now() * 1_000 });
    // A failed sync is retried by the next command, which reports the error.
    this.#own.onChange = () => void this.sync().catch(() => {});
    this.files = this.#overlay(options.files);
  }

  /**
   * Sends local changes to the simulation, and fetches other clients' changes. Rejects if the local changes can't be
   * stored.
   */
  readonly sync = limitAsync(() => this.#sync(), 1);

  async #sync(): Promise<void> {
    const simulation = this.#options.simulation();
    if (!simulation) return;
    const changes = this.#changes();
    const changed = Object.keys(changes).length > 0;
    const asked = changed ? simulation.changeDockerFolder(changes) : simulation.dockerFolder();
    // An unreachable engine is ignored here; the next command reports it.
    const there = changed ? await asked : await asked.catch(() => this.#synced);
    const before = this.#synced;
    this.#synced = there;
    const here = this.#entries();
    // Sorting the paths puts each folder before its files.
    for (const path of [...new Set([...Object.keys(before), ...Object.keys(there)])].sort()) {
      const [expected, file] = [path in changes ? changes[path] : before[path], there[path]];
      // Local changes made during the request are newer, so they take precedence.
      if (!isSame(here.get(path) ?? null, expected ?? null) || isSame(file, expected)) continue;
      this.#put(`${root}/${path}`, file ?? null);
    }
  }

  #put(path: string, file: Entry): void {
    const own = this.#own;
    const kind = typeof file === 'string' ? 'file' : file === true ? 'folder' : undefined;
    if (kind === undefined || own.stat(path, true)?.kind !== kind) own.remove(path);
    if (typeof file === 'string') own.write(path, file);
    else if (file === true) own.makeFolder(path);
    else if (file) own.link(path, file.link);
  }

  /** Returns the files, folders and links that were created locally; null marks a removed default file. */
  #entries(): ReadonlyMap<string, Entry> {
    const own = this.#own;
    const all = [
      ...[...own.written].map(([path, content]) => [path, content && asText(content)] as const),
      ...[...own.madeFolders].map((path) => [path, true] as const),
      ...own.madeLinks.map((path) => [path, { link: own.readLink(path)! }] as const),
    ];
    return new Map(
      all.flatMap(([path, file]) => (path.startsWith(`${root}/`) ? [[path.slice(root.length + 1), file]] : [])),
    );
  }

  #changes(): LabDockerFolder {
    const here = this.#entries();
    const gone = Object.entries(this.#synced).filter(([path, file]) => file !== null && !here.has(path));
    return Object.fromEntries([
      ...[...here].filter(([path, file]) => !isSame(this.#synced[path], file)),
      ...gone.map(([path]) => [path, null]),
    ]);
  }

  /**
   * Maps a path in Docker's settings folders to the simulated folder. Returns undefined for other paths, or if no
   * simulation is connected.
   */
  #inside(path: string): string | undefined {
    if (!this.#options.simulation()) return undefined;
    const shown = this.#options.shown?.(path) ?? path;
    const place = this.#options.places.find((folder) => shown === folder || shown.startsWith(`${folder}/`));
    return place === undefined ? undefined : root + shown.slice(place.length);
  }

  #overlay(files: Files): Files {
    const at = <Result>(path: string, look: (files: Files, path: string) => Result): Result => {
      const inside = this.#inside(path);
      return inside === undefined ? look(files, path) : look(this.#own, inside);
    };
    const change = <Result>(path: string, act: (files: Files, path: string) => Result): Result => {
      const parent = normalizePath(`${path}/..`);
      // Refuses a change that would reach the user's real Docker settings through a link outside the settings folder.
      if (this.#inside(path) === undefined && this.#isReal(files, `${files.resolve(parent)}/${path.split('/').pop()}`))
        throw new Error("Docker's settings of this machine can't be changed from a simulation");
      return at(path, act);
    };
    const overlay: Files = {
      read: (path) => at(path, (where, place) => where.read(place)),
      write: (path, content) => change(path, (where, place) => where.write(place, content)),
      append: (path, text) =>
        change(path, (where, place) =>
          where.append ? where.append(place, text) : where.write(place, (where.read(place) ?? '') + text),
        ),
      isWritten: (path) => at(path, (where, place) => where.isWritten(place)),
      stat: (path, link) => at(path, (where, place) => where.stat(place, link)),
      change: (path, facts) => change(path, (where, place) => where.change(place, facts)),
      link: (path, target) => change(path, (where, place) => where.link(place, target)),
      readLink: (path) => at(path, (where, place) => where.readLink(place)),
      resolve: (path) => (this.#inside(path) === undefined ? files.resolve(path) : path),
      remove: (path) => change(path, (where, place) => where.remove(place)),
      rename: (from, to) => {
        const apart = this.#inside(from) !== undefined || this.#inside(to) !== undefined;
        if (!apart && files.rename) change(to, () => change(from, () => files.rename?.(from, to)));
        else {
          copyFileTree(overlay, from, to);
          overlay.remove(from);
        }
      },
      makeFolder: (path) => change(path, (where, place) => where.makeFolder(place)),
      isFolder: (path) => at(path, (where, place) => where.isFolder(place)),
      exists: (path) => at(path, (where, place) => where.exists(place)),
      list: (path) => {
        const names = at(path, (where, place) => where.list(place));
        if (this.#inside(path) !== undefined) return names;
        const mine = this.#options.places.filter(
          (place) => normalizePath(`${place}/..`) === path && this.#inside(place),
        );
        if (mine.length === 0) return names;
        const folders = mine.map((place) => place.slice(place.lastIndexOf('/') + 1));
        const others = names.filter((name) => !folders.includes(name));
        return [...others, ...(this.#own.exists(root) ? folders : [])].sort();
      },
    };
    return overlay;
  }

  #isReal(files: Files, path: string): boolean {
    if (!this.#options.simulation()) return false;
    return this.#options.places.some((place) => isAtOrBelow(path, files.resolve(place)));
  }
}

export function copyFileTree(files: Files, from: string, to: string): void {
  const stat = files.stat(from, true);
  if (stat?.target !== undefined) {
    files.remove(to);
    files.link(to, stat.target);
    return;
  }
  if (files.isFolder(from)) {
    files.makeFolder(to);
    for (const name of files.list(from)) copyFileTree(files, `${from}/${name}`, `${to}/${name}`);
  } else files.write(to, files.read(from) ?? '');
  if (stat) keepFacts(files, to, stat);
}
