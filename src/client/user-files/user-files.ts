import { isEqual } from 'es-toolkit/predicate';
import type { LabDiskMark, LabFile, LabFiles, Mount } from '../../api';
import { asAppended, isLink, mountedFolder } from '../../api';
import { tryParseJson } from '../../formats/json';
import { isAtOrBelow, skippedFolders } from '../../formats/paths';
import type { Files } from '../../simulation/unix/files';
import { FileSystem, normalizePath } from '../../simulation/unix/files/file-system';
import { DiskWatch, randomName } from './disk-watch';

/**
 * Converts a user's file for a machine's disk. Only executables keep their mode. `age` is the seconds since the last
 * change.
 */
export function labFileFromText(text: string, mode: number, age = 0): LabFile {
  const isProgram = (mode & 0o111) !== 0;
  return age > 0 ? { text, mode: isProgram ? mode : 0o644, age } : isProgram ? { text, mode } : text;
}

function isSame(copied: LabFile | undefined, other: LabFile): boolean {
  const [first, next] = [copied, other].map((file) => (typeof file === 'string' ? { text: file, mode: 0o644 } : file));
  if (typeof first !== 'object' || typeof next !== 'object') return first === next;
  if (isLink(first) || isLink(next)) return isEqual(first, next);
  return first.text === next.text && first.mode === next.mode;
}

const textOf = (file: LabFile | undefined): string | undefined =>
  typeof file === 'string' ? file : typeof file === 'object' && !isLink(file) ? file.text : undefined;

/** The limits on the files of one mount. A larger mount is probably a mistake, and would be copied at each start. */
const maxFiles = 5_000;
const maxCharacters = 16 * 1024 ** 2;
/** The temporary folder that all programs share. A mount of it copies only the newest small files and no subfolders. */
const sharedFolder = '/tmp';
const maxSharedFiles = 500;

/** After this many microseconds, another change gives a file a new modification time on any file system. */
const timestampGranularity = 2_000_000;

/** Without the option `now`, a file above this many bytes is read again only if its size or time has changed. */
const largeFileSize = 50_000;

/** Writes containers' changes back to the real files, where the user allows it. */
export interface MountWriter {
  /**
   * Called before a container mounts `source`. Writes back the pending changes, and records all written changes in
   * `copied`, now and later.
   */
  mounts(source: string, copied: Map<string, LabFile>): Promise<void>;
  allows(source: string): boolean;
  /** Returns true if write-back is active for a source. */
  writes(source: string): boolean;
}

export interface UserFilesOptions {
  readonly writeBack?: MountWriter | undefined;
  readonly machine?: string;
  /** Returns the file system's current time in microseconds. If this is set, only changed files are read again. */
  readonly now?: () => number;
  /** A callback that is awaited between files, to yield to the event loop. */
  readonly rest?: () => Promise<void> | undefined;
}

export class TooManyFiles extends Error {}

/** Sends a request to the engine of the machine that has the user's files. */
export type SendRequest = (
  method: 'GET' | 'PUT' | 'POST',
  path: string,
  body?: unknown,
) => Promise<{ readonly status: number; readonly body: unknown }>;

interface Spec {
  readonly Binds?: unknown;
  readonly Mounts?: unknown;
}

export const bareRoutePath = (path: string): string => path.replace(/^\/v\d+\.\d+/, '').replace(/\?.*$/, '');

/** Returns true for the routes whose body is a service spec. */
export const hasServiceSpec = (route: string): boolean => /^\/services\/(create|[^/]+\/update)$/.test(route);

/**
 * Returns true for the routes that inspect or act on a running container, which must see the user's changes since its
 * start.
 */
export const touchesRunningContainer = (route: string): boolean =>
  /^\/(?:containers\/[^/]+\/(?:archive|exec|kill|logs|stop|wait)|lab\/http)$/.test(route);

export const containerStartedBy = (route: string): string | undefined =>
  /^\/containers\/([^/]+)\/(?:re)?start$/.exec(route)?.[1];

/** Returns the host paths of the bind mounts and folder-backed volumes from `-v` and `--mount`. */
function sourcesOf({ Binds, Mounts }: Spec, volumes: ReadonlyMap<string, string>): string[] {
  const binds = Array.isArray(Binds) ? Binds.map((bind) => String(bind).split(':')[0]!) : [];
  const mounts = Array.isArray(Mounts)
    ? (Mounts as readonly Mount[]).map(({ Type, Source, VolumeOptions }) =>
        String((Type === 'bind' ? undefined : mountedFolder(VolumeOptions?.DriverConfig?.Options)?.path) ?? Source),
      )
    : [];
  return [...binds, ...mounts]
    .map((source) => volumes.get(source) ?? source)
    .filter((source) => source.startsWith('/'))
    .map((source) => normalizePath(source));
}

/**
 * Copies the user's files to a simulated machine before a container or service that mounts them is created or started.
 * Without a `writeBack`, containers' writes stay in the simulation, where the shell sees them (`MachineDisk`).
 */
export class UserFiles {
  /** The files copied so far, so that only changes are copied again. */
  readonly #copied = new Map<string, LabFile>();
  /** The size, time and mode of each file when it was last read. */
  readonly #signatures = new Map<string, string>();
  readonly #mounted = new Set<string>();
  /** Mount sources that don't exist yet. A service's tasks see them as soon as the user creates them. */
  readonly #missing = new Set<string>();
  /** The host folders behind volumes, by volume name. */
  readonly #volumes = new Map<string, string>();
  /** The links created on the machine, since a mounted link may point to the user's files. */
  readonly #links = new FileSystem();
  /** The user's files that a login session removed from the machine. They aren't copied again. */
  readonly #removed = new Set<string>();
  readonly #disk = new DiskWatch();
  /** Paths that were copied to an earlier disk of the machine. The next new mount copies them again. */
  #stale = new Set<string>();

  /** Only files below `folders` are copied. */
  constructor(
    protected readonly files: Files,
    protected readonly folders: readonly string[],
    private readonly ask: SendRequest,
    protected readonly options: UserFilesOptions = {},
  ) {}

  /** Copies the files that a request needs. Rejects with TooManyFiles if a mount is too large. */
  async before(method: string, path: string, body: unknown): Promise<void> {
    if (method === 'PUT' && bareRoutePath(path) === this.route) {
      await this.#checkDisk();
      for (const [place, file] of Object.entries((parsed(body) ?? {}) as LabFiles)) {
        if (isLink(file)) this.#links.link(place, String(file.link));
        else if (file !== null && file !== true) this.#markAsCopied(place);
        // A removal also deletes the machine's copies below that path.
        for (const copy of file === null ? this.#copied.keys() : [])
          if (isAtOrBelow(copy, place)) this.#copied.delete(copy);
      }
    }
    for (const source of this.#missing) if (this.files.exists(source)) await this.copy(source);
    // Skips the wait request of `docker run`, recognized by its `condition`, because the mounts are already copied.
    const route = bareRoutePath(path);
    if ((method !== 'POST' && !touchesRunningContainer(route)) || path.includes('/wait?condition=')) return;
    const sources = (await this.#neededSources(route, body)).map((source) => this.#links.resolve(source));
    if (sources.length > 0 && !touchesRunningContainer(route)) await this.#forgetStale(sources);
    for (const source of sources)
      await this.copy(source).catch((error) => {
        // A mount that has grown too large must not prevent stopping or inspecting a container.
        if (!(error instanceof TooManyFiles && /\/(?:archive|kill|logs|stop|wait)$/.test(route))) throw error;
      });
  }

  /**
   * Copies the mounts in which a shell has changed files. In `changes`, true marks a file that was only appended to.
   */
  async bring(changes: ReadonlyMap<string, boolean>, removed: readonly string[] = []): Promise<void> {
    for (const path of changes.keys()) this.#removed.delete(path);
    for (const path of removed) this.#removed.add(path);
    for (const source of [...this.#mounted]) {
      const within = [...changes].filter(([path]) => isAtOrBelow(path, source));
      // With write-back, a rewritten file isn't copied, so that a container can't overwrite the shell's new version.
      const isGuarded = this.options.writeBack?.writes(source) && within.some(([, isAppended]) => !isAppended);
      if (within.length === 0 || isGuarded || !this.files.exists(source)) continue;
      const paths = within.map(([path]) => path);
      const areKnown = paths.every(
        (path) => textOf(this.#copied.get(path)) !== undefined && this.files.stat(path, true)?.kind === 'file',
      );
      await (areKnown ? this.#copyAgain(source, paths, changes) : this.copy(source, changes)).catch((error) => {
        if (!(error instanceof TooManyFiles)) throw error;
      });
    }
  }

  async #checkDisk(): Promise<void> {
    const { status, body } = await this.ask('GET', `${this.route}/mark?offer=${randomName()}`);
    if (status !== 200 || !this.#disk.hasChanged(body as LabDiskMark)) return;
    this.#stale = new Set(this.#copied.keys());
    this.#removed.clear();
  }

  async #forgetStale(sources: readonly string[]): Promise<void> {
    await this.#checkDisk();
    for (const path of this.#stale)
      if (sources.some((source) => isAtOrBelow(path, source))) {
        this.#stale.delete(path);
        this.#copied.delete(path);
      }
  }

  /** Copies some files of a mount without scanning the rest. */
  async #copyAgain(source: string, paths: readonly string[], appended: ReadonlyMap<string, boolean>): Promise<void> {
    await this.options.writeBack?.mounts(source, this.#copied);
    const found = new Map<string, LabFile>();
    for (const path of paths) await this.#collect(path, found);
    await this.#putChanged(found, appended);
  }

  /**
   * Records that a shell wrote the machine's own version of a file. The user's file replaces that version only after
   * the user's file changes again.
   */
  #markAsCopied(path: string): void {
    const stat = this.folders.some((folder) => isAtOrBelow(path, folder)) ? this.files.stat(path) : undefined;
    if (stat?.kind === 'folder') this.#copied.set(path, true);
    if (stat?.kind === 'file' && stat.size <= maxCharacters)
      this.#copied.set(path, labFileFromText(this.files.read(path) ?? '', stat.mode));
  }

  protected hasMounted(source: string): boolean {
    return this.#mounted.has(source);
  }

  protected get route(): string {
    return `/lab/nodes/${this.options.machine ?? 'swarm-1'}/files`;
  }

  async #neededSources(route: string, body: unknown): Promise<readonly string[]> {
    // Deleted sources are skipped, because a running container keeps its mount after the source is removed or renamed.
    if (touchesRunningContainer(route)) return [...this.#mounted].filter((source) => this.files.exists(source));
    if (route === '/containers/create')
      return sourcesOf((parsed(body) as { HostConfig?: Spec })?.HostConfig ?? {}, this.#volumes);
    if (route === '/volumes/create') {
      const { Name = '', DriverOpts } = (parsed(body) ?? {}) as { Name?: string; DriverOpts?: Record<string, string> };
      const folder = mountedFolder(DriverOpts);
      if (folder) this.#volumes.set(Name, String(folder.path));
      return folder ? [normalizePath(String(folder.path))] : [];
    }
    if (hasServiceSpec(route)) {
      const spec = parsed(body) as { TaskTemplate?: { ContainerSpec?: Spec } } | undefined;
      return sourcesOf(spec?.TaskTemplate?.ContainerSpec ?? {}, this.#volumes);
    }
    const started = containerStartedBy(route);
    if (started === undefined || this.#copied.size === 0) return [];
    const answer = await this.ask('GET', `/containers/${started}/json`);
    return answer.status === 200 ? sourcesOf(answer.body as Spec, this.#volumes) : [];
  }

  /** Copies the changes at and below a path. Rejects with TooManyFiles if the path is too large. */
  async copy(source: string, appended?: ReadonlyMap<string, boolean>): Promise<void> {
    if (!this.folders.some((folder) => isAtOrBelow(source, folder))) return;
    await this.options.writeBack?.mounts(source, this.#copied);
    if (!this.files.exists(source) && this.files.readLink(source) === undefined) {
      this.#missing.add(source);
      // Removes any copies of a source that the user has deleted.
      return this.#put(
        [...this.#copied.keys()].filter((path) => isAtOrBelow(path, source)).map((path) => [path, null]),
      );
    }
    this.#missing.delete(source);
    const found = new Map<string, LabFile>();
    // Unregisters the mount during the scan, so that a folder that is too large doesn't block later requests.
    this.#mounted.delete(source);
    await this.#collect(source, found);
    this.#mounted.add(source);
    // Removals are sent before new files, because the machine would otherwise follow a link that was replaced or newly
    // created.
    const isGone = ([path, old]: [string, LabFile]) =>
      isAtOrBelow(path, source) && (!found.has(path) || isLink(old) !== isLink(found.get(path)!));
    await this.#put([...this.#copied].filter(isGone).map(([path]) => [path, null]));
    await this.#putChanged(found, appended);
  }

  #putChanged(found: ReadonlyMap<string, LabFile>, appended?: ReadonlyMap<string, boolean>): Promise<void> {
    const isRemoved = (path: string): boolean =>
      this.#removed.has(path) || (path !== '/' && isRemoved(normalizePath('..', path)));
    return this.#put(
      [...found].filter(([path, file]) => !isSame(this.#copied.get(path), file) && !isRemoved(path)),
      appended,
    );
  }

  async #put(
    entries: readonly (readonly [string, LabFile | null])[],
    appended?: ReadonlyMap<string, boolean>,
  ): Promise<void> {
    const changes = Object.fromEntries(entries);
    if (Object.keys(changes).length === 0) return;
    const sent = entries.map(([path, file]) => [
      path,
      file === true ? this.#folder(path) : file && this.#markAppend(path, file, appended?.get(path)),
    ]);
    await this.ask('PUT', this.route, Object.fromEntries(sent));
    for (const [path, file] of Object.entries(changes)) {
      if (file === null) this.#copied.delete(path);
      else this.#copied.set(path, file);
    }
  }

  /**
   * Marks a file as appended to if it only grew. If `isAppended` is undefined, this requires that the old text ended in
   * a newline.
   */
  #markAppend(path: string, file: LabFile, isAppended?: boolean): LabFiles[string] {
    const [old = '', text = ''] = [textOf(this.#copied.get(path)), textOf(file)];
    const hasGrown = (isAppended ?? old.endsWith('\n')) && text.length > old.length && text.startsWith(old);
    return hasGrown ? asAppended(file, old.length) : file;
  }

  /**
   * Converts a folder for the machine. A world-writable folder keeps its mode, for servers that run as their own users.
   */
  #folder(path: string): LabFiles[string] {
    const { mode = 0 } = this.files.stat(path) ?? {};
    return mode & 0o002 ? { facts: { mode, uid: 0, gid: 0, modified: 0 } } : true;
  }

  /** Returns a file's age in seconds, rounded down to whole hours so that script runs are reproducible. */
  #ageOf(modified: number): number {
    return Math.floor(((this.options.now?.() ?? modified) - modified) / 3_600e6) * 3_600;
  }

  #sharedNames(): readonly string[] {
    return this.files
      .list(sharedFolder)
      .map((name) => ({ name, stat: this.files.stat(`${sharedFolder}/${name}`) }))
      .filter(({ stat }) => stat?.kind === 'file' && stat.size <= maxCharacters / maxSharedFiles)
      .sort((a, b) => b.stat!.modified - a.stat!.modified)
      .slice(0, maxSharedFiles)
      .map(({ name }) => name);
  }

  async #collect(source: string, found: Map<string, LabFile>): Promise<void> {
    let characters = 0;
    const tooMuch = () =>
      new TooManyFiles(
        `${source} has more than ${maxFiles} files or ${maxCharacters / 1024 ** 2} MB: mount a smaller folder into the simulated container`,
      );
    const sources = new Set([source]);
    for (let path of this.#mounted) for (; path !== ''; path = path.replace(/\/?[^/]*$/, '')) sources.add(path);
    const visit = async (path: string): Promise<void> => {
      const rest = this.options.rest?.();
      if (rest) await rest;
      // Links inside a mount are copied as links, so that they expose no outside files, unless they lead to another
      // mount.
      const isFollowed = sources.has(path);
      const { kind, mode = 0, size = 0, modified = 0 } = this.files.stat(path, !isFollowed) ?? {};
      if (kind === 'folder') {
        found.set(path, true);
        const names = path === sharedFolder ? this.#sharedNames() : this.files.list(path);
        for (const name of names) if (!skippedFolders.has(name)) await visit(`${path}/${name}`);
        // Copies `node_modules` as an empty folder, which tells the simulation that the packages are installed.
        if (names.includes('node_modules')) found.set(`${path}/node_modules`, true);
      } else if (kind === 'file') {
        const mark = `${size} ${modified} ${mode}`;
        const known = this.#signatures.get(path) === mark ? this.#copied.get(path) : undefined;
        if (size > maxCharacters) throw tooMuch();
        const file = known ?? labFileFromText(this.files.read(path) ?? '', mode, this.#ageOf(modified));
        characters += typeof file === 'object' && !isLink(file) ? file.text.length : String(file).length;
        found.set(path, file);
        // Remembers a file as unchanged only if it isn't very recent, because it may change again without a new
        // timestamp.
        const { now } = this.options;
        if (now ? modified < now() - timestampGranularity : size > largeFileSize) this.#signatures.set(path, mark);
      } else {
        // Copies even a dangling link, because its target may exist on the simulated machine.
        const link = this.files.readLink(path);
        if (link !== undefined) found.set(path, { link });
      }
      if (found.size > maxFiles || characters > maxCharacters) throw tooMuch();
    };
    await visit(source);
  }
}

function parsed(body: unknown): unknown {
  const text = body instanceof Uint8Array ? new TextDecoder().decode(body) : body;
  return typeof text === 'string' ? tryParseJson(text) : text;
}
