// The shell's own machine holds copies of the synced folders, and shares them with the Vagrant machines.

import type { LabFiles, LabFingerprints } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { DiskWatch, randomName } from '../../../client/user-files/disk-watch';
import type { SendRequest } from '../../../client/user-files/user-files';
import { TooManyFiles, UserFiles } from '../../../client/user-files/user-files';
import { syncedFile } from '../../../formats/paths';
import { fileFingerprint, hasFingerprint } from '../../../simulation/daemon/copies';
import type { Process } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import type { Run } from '../../../simulation/unix/run-command';
import { diskOf } from '../../../terminal/shell/login-disks';
import { waitFor } from '../../../terminal/shell/wait-for';
import { storeWrittenFiles } from '../../shell-tools/login';
import { isShowingPast } from '../../shell-tools/own-login';
import { labOf, outsideOf } from '../../shell-tools/own-machine';

/** The number of characters after which a request is sent, so that none blocks the editor or the simulation. */
const mostAtOnce = 500_000;

const textOf = (file: LabFiles[string]): string | undefined =>
  typeof file === 'string' ? file : file !== null && file !== true && 'text' in file ? file.text : undefined;

/**
 * Returns true if the user, rather than a machine, has changed a file: its content in the shell matches the user's real
 * file and differs from the `last` copy.
 */
function isUsersChange(real: Files, path: string, file: LabFiles[string], last: string | undefined): boolean {
  if (file === null) return last !== undefined && !hasFingerprint(real, path, last);
  if (last !== undefined && fileFingerprint(file) === last) return false;
  const text = textOf(file);
  return text === undefined ? hasFingerprint(real, path, fileFingerprint(file)) : real.read(path) === text;
}

/** Copies the user's file changes to the host machine, for one shell. */
class Copier {
  readonly #disk = new DiskWatch();
  readonly #rest: (() => Promise<void>) | undefined;
  #files: UserFiles | undefined;
  /** The user's real files, if the folder being copied is among them. */
  #real: Files | undefined;

  constructor(
    private readonly process: Process,
    private readonly host: string,
  ) {
    const { turn, needsRests } = process;
    if (turn && !needsRests) this.#rest = () => new Promise((resolve) => void turn()(() => resolve()));
  }

  get #client(): EngineClient {
    return outsideOf(this.process).client(this.process);
  }

  async copy(source: string, real: Files | undefined): Promise<void> {
    if (this.#disk.hasChanged(await this.#client.lab.diskMark(this.host, randomName()))) this.#files = undefined;
    this.#real = real;
    this.#files ??= new UserFiles(this.process.fs, ['/'], this.#put, {
      machine: this.host,
      rest: () => this.#rest?.(),
    });
    await this.#files.copy(source);
  }

  /**
   * Sends only the files that the user has changed since they were last copied. The other copies stay, because machines
   * may have changed them, even before this shell started.
   */
  readonly #put: SendRequest = async (method, path, body) => {
    const [real, { transport }] = [this.#real, this.#client];
    if (!real) return transport.request({ method, path, body });
    const prints = (await transport.request({ method: 'GET', path: `${path}/copies` })).body as LabFingerprints;
    let [changes, size]: [[string, LabFiles[string]][], number] = [[], 0];
    const send = async (): Promise<void> => {
      if (changes.length === 0) return;
      const { status } = await transport.request({ method, path: `${path}?copies`, body: Object.fromEntries(changes) });
      // The simulation refuses changes while it shows a past time. Forgets what was copied, so that the next command
      // sends the files again.
      if (status >= 400) this.#files = undefined;
      [changes, size] = [[], 0];
    };
    for (const [place, file] of Object.entries(body as LabFiles)) {
      if (isUsersChange(real, place, file, prints[place])) {
        changes.push([place, file]);
        size += textOf(file)?.length ?? 0;
      }
      await (size > mostAtOnce ? send() : this.#rest?.());
    }
    await send();
    return { status: 204, body: undefined };
  };
}

const copiers = new WeakMap<Process['processes'], Map<string, Copier>>();

/** Copies the user's changes in the given folders to the machine `host`. */
export function* syncFolders(process: Process, host: string, sources: readonly string[]): Run<void> {
  // Stores the shell's pending writes first, so that it sees the latest changes that machines made.
  yield* storeWrittenFiles(process, process.hostname);
  const known = copiers.get(process.processes) ?? new Map<string, Copier>();
  const copier = known.get(host) ?? new Copier(process, host);
  copiers.set(process.processes, known.set(host, copier));
  const { files } = yield* diskOf(process, process.hostname);
  for (const source of sources) {
    // A folder that can't be copied is shared empty, since many projects use it only to pass on a join token.
    const isCopied = yield* waitFor(
      copier.copy(source, files.elsewhere?.exists(source) ? files.elsewhere : undefined).then(
        () => process.fs.exists(source),
        (error) => {
          if (!(error instanceof TooManyFiles)) throw error;
          process.stderr(`# ${source} is too large to copy: the machines share it without your files\n`);
          return false;
        },
      ),
    );
    if (!isCopied) yield* waitFor(labOf(process).storeFiles(host, { [source]: true }));
  }
  const listed = files.read(syncedFile) ?? '';
  const missing = sources.filter((source) => !listed.split('\n').includes(source));
  if (missing.length === 0 || (yield* isShowingPast(process))) return;
  files.write(syncedFile, `${listed}${missing.join('\n')}\n`);
  yield* storeWrittenFiles(process, process.hostname);
}
