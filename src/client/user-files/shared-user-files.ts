import type { LabFiles, LabFingerprints } from '../../api';
import { isAtOrBelow } from '../../formats/paths';
import { fileFingerprint } from '../../simulation/daemon/copies';
import type { Files } from '../../simulation/unix/files';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { SendRequest, UserFilesOptions } from './user-files';
import { bareRoutePath, containerStartedBy, TooManyFiles, touchesRunningContainer, UserFiles } from './user-files';

type Entry = readonly [path: string, file: LabFiles[string]];

/**
 * Copies the user's files to a swarm that outlives its clients or has several clients. Changes in the first of
 * `folders` are also copied to the mounts that other clients created. Files that a container has changed are skipped,
 * because this client can't know which change is newer.
 */
export class SharedUserFiles extends UserFiles {
  readonly #ask: SendRequest;
  /** Reads the sources of other clients' mounts, and sends the copies through `#put`. */
  readonly #reader: UserFiles;
  /**
   * The fingerprints of the files that were copied to the machine. Each is dropped after its comparison with the real
   * file.
   */
  readonly #fingerprints = new Map<string, string>();
  readonly #knownSources = new Set<string>();
  readonly #tooLarge = new Set<string>();
  /** The paths that a shell has written, regardless of their modification times. */
  readonly #written = new Set<string>();
  readonly #startedAt: number;

  constructor(files: Files, folders: readonly string[], ask: SendRequest, options: UserFilesOptions = {}) {
    const noting: SendRequest = async (method, path, body) =>
      method === 'PUT'
        ? ask(method, `${path}?copies`, await this.#withoutOld(body as LabFiles))
        : ask(method, path, body);
    super(files, folders, noting, options);
    this.#ask = ask;
    this.#startedAt = options.now?.() ?? Number.NEGATIVE_INFINITY;
    const careful: SendRequest = async (_, __, body) => ({
      status: 204,
      body: await this.#put(Object.entries(body as LabFiles)),
    });
    this.#reader = new UserFiles(files, folders, careful, { ...options, writeBack: undefined });
  }

  override async before(method: string, path: string, body: unknown): Promise<void> {
    const route = bareRoutePath(path);
    // Syncs other clients' mounts first, because the new container may mount the same source and must not see deleted
    // files.
    if (route === '/containers/create') await this.#syncOtherMounts();
    await super.before(method, path, body);
    if (touchesRunningContainer(route) || containerStartedBy(route))
      await this.#syncOtherMounts(containerStartedBy(route));
  }

  override async bring(changes: ReadonlyMap<string, boolean>, removed?: readonly string[]): Promise<void> {
    for (const path of changes.keys()) this.#written.add(path);
    await super.bring(changes, removed);
    await this.#reader.bring(changes, removed);
    await this.#syncOtherMounts(undefined, (source) => !this.#knownSources.has(source));
  }

  /**
   * Omits the files that an earlier client copied and the user hasn't written since, because containers may have
   * changed the copies.
   */
  async #withoutOld(given: LabFiles): Promise<LabFiles> {
    const isOld = (path: string): boolean => {
      for (let above = path; above !== ''; above = above.replace(/\/?[^/]*$/, ''))
        if (this.#written.has(above)) return false;
      const stat = this.files.stat(path);
      return stat?.kind === 'file' && stat.modified < this.#startedAt && !this.options.writeBack?.allows(path);
    };
    let prints: LabFingerprints | undefined;
    const left: Entry[] = [];
    for (const [path, file] of Object.entries(given)) {
      const mayBeThere = file !== null && isOld(path);
      if (mayBeThere) prints ??= (await this.#read<LabFingerprints>('/copies')) ?? {};
      if (!mayBeThere || fileFingerprint(file) !== prints![path]) left.push([path, file]);
      await this.options.rest?.();
    }
    return Object.fromEntries(left);
  }

  async #syncOtherMounts(started?: string, isChosen = (_: string) => true): Promise<void> {
    // Syncs only sources in the first of `folders`, because a swarm from another person may mount any path. Sources
    // with write-back are skipped, because files that containers write back have no fingerprints.
    const isWanted = (source: string): boolean =>
      isAtOrBelow(normalizePath(source), this.folders[0]!) &&
      !this.options.writeBack?.allows(source) &&
      (this.#knownSources.has(source) || !this.hasMounted(source)) &&
      !this.#tooLarge.has(source) &&
      // A deleted source is skipped, because a container keeps its mount after the source is removed.
      this.files.exists(source);
    const sources = await this.#read<string[]>(started ? `/mounts?with=${started}` : '/mounts');
    for (const source of sources?.filter(isChosen).filter(isWanted) ?? []) {
      if (!this.#knownSources.has(source)) await this.#loadSource(source);
      await this.#reader.copy(source).catch((error) => {
        if (!(error instanceof TooManyFiles)) throw error;
        this.#tooLarge.add(source);
      });
    }
  }

  /** Fetches the fingerprints of a mount, and removes the files that the user has deleted. */
  async #loadSource(source: string): Promise<void> {
    this.#knownSources.add(source);
    const prints = await this.#read<LabFingerprints>(`/copies?path=${encodeURIComponent(source)}`);
    const gone: Entry[] = [];
    for (const [path, print] of Object.entries(prints ?? {})) {
      this.#fingerprints.set(path, print);
      if (!this.files.stat(path, true)) gone.push([path, null]);
      await this.options.rest?.();
    }
    await this.#put(gone);
  }

  async #put(entries: readonly Entry[]): Promise<void> {
    const changed: Entry[] = [];
    for (const [path, file] of entries) {
      if (file === null || fileFingerprint(file) !== this.#fingerprints.get(path)) changed.push([path, file]);
      this.#fingerprints.delete(path);
      await this.options.rest?.();
    }
    if (changed.every(([, file]) => file === null)) changed.sort(([a], [b]) => b.length - a.length);
    if (changed.length > 0) await this.#ask('PUT', `${this.route}?copies=untouched`, Object.fromEntries(changed));
  }

  async #read<Answer>(path: string): Promise<Answer | undefined> {
    const { status, body } = await this.#ask('GET', this.route + path);
    return status === 200 ? (body as Answer) : undefined;
  }
}
