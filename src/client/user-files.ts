import type { LabDiskMark, LabFile, LabFiles, Mount } from '../api';
import { grown, isLink, mountedFolder } from '../api';
import { isAtOrBelow, skippedFolders } from '../formats/paths';
import type { Files } from '../unix/files';
import { FileSystem, normalizePath } from '../unix/files/file-system';
import { DiskWatch, newName } from './disk-watch';

/** A file of the user's for a machine's disk. Only of programs the mode matters. `age`: seconds since its last change. */
export function fileOf(text: string, mode: number, age = 0): LabFile {
  const isProgram = (mode & 0o111) !== 0;
  return age > 0 ? { text, mode: isProgram ? mode : 0o644, age } : isProgram ? { text, mode } : text;
}

function isSame(one: LabFile | undefined, other: LabFile): boolean {
  const [first, next] = [one, other].map((file) => (typeof file === 'string' ? { text: file, mode: 0o644 } : file));
  if (typeof first !== 'object' || typeof next !== 'object') return first === next;
  if (isLink(first) || isLink(next)) return JSON.stringify(first) === JSON.stringify(next);
  return first.text === next.text && first.mode === next.mode;
}

const textOf = (file: LabFile | undefined): string | undefined =>
  typeof file === 'string' ? file : typeof file === 'object' && !isLink(file) ? file.text : undefined;

/** What one mount may bring: more is a mistake, and would be copied at each start. */
const mostFiles = 5_000;
const mostCharacters = 16 * 1024 ** 2;
/** The folder that all programs share. A mount of it brings the newest files, if they aren't large, and nothing from its folders. */
const shared = '/tmp';
const mostShared = 500;

/** Microseconds after which another change gives a file another time, on any disk. */
const settled = 2_000_000;

/** Without a clock, a file of more bytes is read again only when its size or time has changed. */
const large = 50_000;

/** Brings the changes of containers to the real files, where the user allows that. */
export interface WrittenBack {
  /** A container is about to get a source. Writes the changes so far, and notes them in `copied`, now and later. */
  mounts(source: string, copied: Map<string, LabFile>): Promise<void>;
  /** Whether the user allows that below a source. */
  allows(source: string): boolean;
  /** Whether containers change the real files below a source. */
  writes(source: string): boolean;
}

export interface UserFilesOptions {
  readonly writeBack?: WrittenBack | undefined;
  /** The machine that has the files. */
  readonly machine?: string;
  /** Microseconds by the clock that dates the files: then only those that have changed are read again. */
  readonly now?: () => number;
  /** Waited for between files, where others need their turn. */
  readonly rest?: () => Promise<void> | undefined;
}

/** A mount would bring more than it may. */
export class TooManyFiles extends Error {}

/** Asks the engine of the machine that has the user's files. */
export type Ask = (
  method: 'GET' | 'PUT' | 'POST',
  path: string,
  body?: unknown,
) => Promise<{ readonly status: number; readonly body: unknown }>;

interface Spec {
  readonly Binds?: unknown;
  readonly Mounts?: unknown;
}

/** The route of a request: its path without the API's version and the query. */
export const routeOf = (path: string): string => path.replace(/^\/v\d+\.\d+/, '').replace(/\?.*$/, '');

/** Whether requests of a route bring the specification of a service. */
export const bringsService = (route: string): boolean => /^\/services\/(create|[^/]+\/update)$/.test(route);

/** Whether requests of a route look into containers that run, or act on them: they show what the user has changed since they started. */
export const looksInside = (route: string): boolean =>
  /^\/(?:containers\/[^/]+\/(?:archive|exec|kill|logs|stop|wait)|lab\/http)$/.test(route);

/** The container that requests of a route start. */
export const startedBy = (route: string): string | undefined =>
  /^\/containers\/([^/]+)\/(?:re)?start$/.exec(route)?.[1];

/** Sources of bind mounts and of volumes that mount a folder, as `-v` and `--mount` give them. */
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
 * The user's folder on a simulated machine: what a container or service mounts from it is copied there before it is made or
 * started. What containers write stays in the simulation, where the shell finds it (`MachineDisk`), unless there is a `writeBack`.
 */
export class UserFiles {
  /** What was copied, so that only changes are copied again. */
  readonly #copied = new Map<string, LabFile>();
  /** Size, time and mode of files when they were read. */
  readonly #marks = new Map<string, string>();
  /** Folders and files that containers have mounted. */
  readonly #mounted = new Set<string>();
  /** Sources of mounts that aren't there yet. A service's tasks find them as soon as the user makes them. */
  readonly #missing = new Set<string>();
  /** Folders that volumes mount, by the volumes' names. */
  readonly #volumes = new Map<string, string>();
  /** Links that were put on the machine: a mount of one may lead to the user's files. */
  readonly #links = new FileSystem();
  /** The user's files that a login has removed from the machine. They aren't copied again. */
  readonly #removed = new Set<string>();
  readonly #disk = new DiskWatch();
  /** Paths that were copied to an earlier disk of the machine. The next new mount copies them again. */
  #doubted = new Set<string>();

  /** `folders`: only what is below them is copied. */
  constructor(
    protected readonly files: Files,
    protected readonly folders: readonly string[],
    private readonly ask: Ask,
    protected readonly options: UserFilesOptions = {},
  ) {}

  /** Copies what a request needs. Rejects when that is too much. */
  async before(method: string, path: string, body: unknown): Promise<void> {
    if (method === 'PUT' && routeOf(path) === this.route) {
      await this.#checkDisk();
      for (const [place, file] of Object.entries((parsed(body) ?? {}) as LabFiles)) {
        if (isLink(file)) this.#links.link(place, String(file.link));
        else if (file !== null && file !== true) this.#keep(place);
        // The machine loses its copies there.
        for (const copy of file === null ? this.#copied.keys() : [])
          if (isAtOrBelow(copy, place)) this.#copied.delete(copy);
      }
    }
    for (const source of this.#missing) if (this.files.exists(source)) await this.copy(source);
    // `docker run` waits with a condition, and its own mounts are copied already.
    const route = routeOf(path);
    if ((method !== 'POST' && !looksInside(route)) || path.includes('/wait?condition=')) return;
    const sources = (await this.#wanted(route, body)).map((source) => this.#links.resolve(source));
    if (sources.length > 0 && !looksInside(route)) await this.#forgetDoubted(sources);
    for (const source of sources)
      await this.copy(source).catch((error) => {
        // A folder that has grown doesn't hinder the end of a container, or a look at it.
        if (!(error instanceof TooManyFiles && /\/(?:archive|kill|logs|stop|wait)$/.test(route))) throw error;
      });
  }

  /** Copies the mounts in which a shell has changed files. `changes`: whether it has only appended at a path. */
  async bring(changes: ReadonlyMap<string, boolean>, removed: readonly string[] = []): Promise<void> {
    for (const path of changes.keys()) this.#removed.delete(path);
    for (const path of removed) this.#removed.add(path);
    for (const source of [...this.#mounted]) {
      const within = [...changes].filter(([path]) => isAtOrBelow(path, source));
      // A container can't write over a real file whose new text it doesn't have.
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
    const { status, body } = await this.ask('GET', `${this.route}/mark?offer=${newName()}`);
    if (status !== 200 || !this.#disk.isAnother(body as LabDiskMark)) return;
    this.#doubted = new Set(this.#copied.keys());
    this.#removed.clear();
  }

  async #forgetDoubted(sources: readonly string[]): Promise<void> {
    await this.#checkDisk();
    for (const path of this.#doubted)
      if (sources.some((source) => isAtOrBelow(path, source))) {
        this.#doubted.delete(path);
        this.#copied.delete(path);
      }
  }

  /** Copies some files of a mount, without a look at all its others. */
  async #copyAgain(source: string, paths: readonly string[], appended: ReadonlyMap<string, boolean>): Promise<void> {
    await this.options.writeBack?.mounts(source, this.#copied);
    const found = new Map<string, LabFile>();
    for (const path of paths) await this.#collect(path, found);
    await this.#putChanged(found, appended);
  }

  /** A shell has given the machine its own version of a file. The user's replaces it only after another change. */
  #keep(path: string): void {
    const stat = this.folders.some((folder) => isAtOrBelow(path, folder)) ? this.files.stat(path) : undefined;
    if (stat?.kind === 'folder') this.#copied.set(path, true);
    if (stat?.kind === 'file' && stat.size <= mostCharacters)
      this.#copied.set(path, fileOf(this.files.read(path) ?? '', stat.mode));
  }

  protected hasMounted(source: string): boolean {
    return this.#mounted.has(source);
  }

  protected get route(): string {
    return `/lab/nodes/${this.options.machine ?? 'swarm-1'}/files`;
  }

  async #wanted(route: string, body: unknown): Promise<readonly string[]> {
    // A container that runs keeps a source that was removed or renamed.
    if (looksInside(route)) return [...this.#mounted].filter((source) => this.files.exists(source));
    if (route === '/containers/create')
      return sourcesOf((parsed(body) as { HostConfig?: Spec })?.HostConfig ?? {}, this.#volumes);
    if (route === '/volumes/create') {
      const { Name = '', DriverOpts } = (parsed(body) ?? {}) as { Name?: string; DriverOpts?: Record<string, string> };
      const folder = mountedFolder(DriverOpts);
      if (folder) this.#volumes.set(Name, String(folder.path));
      return folder ? [normalizePath(String(folder.path))] : [];
    }
    if (bringsService(route)) {
      const spec = parsed(body) as { TaskTemplate?: { ContainerSpec?: Spec } } | undefined;
      return sourcesOf(spec?.TaskTemplate?.ContainerSpec ?? {}, this.#volumes);
    }
    const started = startedBy(route);
    if (started === undefined || this.#copied.size === 0) return [];
    const answer = await this.ask('GET', `/containers/${started}/json`);
    return answer.status === 200 ? sourcesOf(answer.body as Spec, this.#volumes) : [];
  }

  /** Copies the changes at and below a path. Rejects when that is too much. */
  async copy(source: string, appended?: ReadonlyMap<string, boolean>): Promise<void> {
    if (!this.folders.some((folder) => isAtOrBelow(source, folder))) return;
    await this.options.writeBack?.mounts(source, this.#copied);
    if (!this.files.exists(source) && this.files.readLink(source) === undefined) {
      this.#missing.add(source);
      // The user has removed it since it was copied.
      return this.#put(
        [...this.#copied.keys()].filter((path) => isAtOrBelow(path, source)).map((path) => [path, null]),
      );
    }
    this.#missing.delete(source);
    const found = new Map<string, LabFile>();
    // A folder that is too large doesn't hinder later requests.
    this.#mounted.delete(source);
    await this.#collect(source, found);
    this.#mounted.add(source);
    // Removals come first: the machine would follow a link that is there, or that has just come.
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
      file === true ? this.#folder(path) : file && this.#grown(path, file, appended?.get(path)),
    ]);
    await this.ask('PUT', this.route, Object.fromEntries(sent));
    for (const [path, file] of Object.entries(changes)) {
      if (file === null) this.#copied.delete(path);
      else this.#copied.set(path, file);
    }
  }

  /** Marks a file that got an append. Where that isn't known, new text behind whole lines counts as one. */
  #grown(path: string, file: LabFile, isAppended?: boolean): LabFiles[string] {
    const [old = '', text = ''] = [textOf(this.#copied.get(path)), textOf(file)];
    const hasGrown = (isAppended ?? old.endsWith('\n')) && text.length > old.length && text.startsWith(old);
    return hasGrown ? grown(file, old.length) : file;
  }

  /** A folder that everybody may write keeps its mode: servers with users of their own need that. */
  #folder(path: string): LabFiles[string] {
    const { mode = 0 } = this.files.stat(path) ?? {};
    return mode & 0o002 ? { facts: { mode, uid: 0, gid: 0, modified: 0 } } : true;
  }

  /** A file's age in seconds. It counts whole hours, so that two runs of a script give the same. */
  #ageOf(modified: number): number {
    return Math.floor(((this.options.now?.() ?? modified) - modified) / 3_600e6) * 3_600;
  }

  #sharedNames(): readonly string[] {
    return this.files
      .list(shared)
      .map((name) => ({ name, stat: this.files.stat(`${shared}/${name}`) }))
      .filter(({ stat }) => stat?.kind === 'file' && stat.size <= mostCharacters / mostShared)
      .sort((a, b) => b.stat!.modified - a.stat!.modified)
      .slice(0, mostShared)
      .map(({ name }) => name);
  }

  async #collect(source: string, found: Map<string, LabFile>): Promise<void> {
    let characters = 0;
    const tooMuch = () =>
      new TooManyFiles(
        `${source} has more than ${mostFiles} files or ${mostCharacters / 1024 ** 2} MB: mount a smaller folder into the simulated container`,
      );
    const sources = new Set([source]);
    for (let path of this.#mounted) for (; path !== ''; path = path.replace(/\/?[^/]*$/, '')) sources.add(path);
    const visit = async (path: string): Promise<void> => {
      const rest = this.options.rest?.();
      if (rest) await rest;
      // Links within a mount stay links, so they bring no real files from elsewhere, unless they lead to another mount.
      const isFollowed = sources.has(path);
      const { kind, mode = 0, size = 0, modified = 0 } = this.files.stat(path, !isFollowed) ?? {};
      if (kind === 'folder') {
        found.set(path, true);
        const names = path === shared ? this.#sharedNames() : this.files.list(path);
        for (const name of names) if (!skippedFolders.has(name)) await visit(`${path}/${name}`);
        // An empty folder shows that the packages are installed.
        if (names.includes('node_modules')) found.set(`${path}/node_modules`, true);
      } else if (kind === 'file') {
        const mark = `${size} ${modified} ${mode}`;
        const known = this.#marks.get(path) === mark ? this.#copied.get(path) : undefined;
        if (size > mostCharacters) throw tooMuch();
        const file = known ?? fileOf(this.files.read(path) ?? '', mode, this.#ageOf(modified));
        characters += typeof file === 'object' && !isLink(file) ? file.text.length : String(file).length;
        found.set(path, file);
        // A file that was just written may change again without another time.
        const { now } = this.options;
        if (now ? modified < now() - settled : size > large) this.#marks.set(path, mark);
      } else {
        // A source that leads nowhere here may lead to a folder of the machine.
        const link = this.files.readLink(path);
        if (link !== undefined) found.set(path, { link });
      }
      if (found.size > mostFiles || characters > mostCharacters) throw tooMuch();
    };
    await visit(source);
  }
}

function parsed(body: unknown): unknown {
  const text = body instanceof Uint8Array ? new TextDecoder().decode(body) : body;
  if (typeof text !== 'string') return text;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
