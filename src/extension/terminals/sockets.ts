import { createHash } from 'node:crypto';
import * as fs from 'node:fs/promises';
import * as os from 'node:os';
import * as path from 'node:path';
import { longestSocketPath, parseListenAddress } from '../../simulation/engine/listeners/hosts';
import type { HttpListener, RequestHandler } from '../../simulation/engine/listeners/http-listener';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { lock } from '../../simulation/engine/listeners/lock';
import { makeFolder } from '../../simulation/engine/listeners/make-folder';
import { t } from '../../views/model/l10n';

/** The number of windows that may have the same workspace open at once. */
const maxWindows = 20;

const shortHash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 10);

/**
 * The sockets through which local programs reach simulated nodes, in a folder private to the user. A workspace gets the
 * same paths each time; a second concurrent window gets others.
 */
export class NodeSockets {
  readonly #key: string;
  readonly #handler: (node: string) => RequestHandler;
  readonly #open = new Map<string, Promise<HttpListener>>();
  #claim: Promise<{ readonly folder: string; release(): Promise<void> }> | undefined;

  /** `key` identifies the workspace, and `handler` returns a node's request handler. */
  constructor(key: string, handler: (node: string) => RequestHandler) {
    this.#key = shortHash(key);
    this.#handler = handler;
  }

  get nodes(): string[] {
    return [...this.#open.keys()];
  }

  /** Opens a node's socket if necessary, and returns its address for `DOCKER_HOST`. */
  async open(node: string): Promise<string> {
    let listener = this.#open.get(node);
    if (!listener) {
      listener = this.#listen(node);
      this.#open.set(node, listener);
      listener.catch(() => this.#open.delete(node));
    }
    return (await listener).address;
  }

  async close(keep: readonly string[] = []): Promise<void> {
    for (const [node, listener] of [...this.#open]) {
      if (keep.includes(node)) continue;
      this.#open.delete(node);
      await (await listener.catch(() => undefined))?.close();
    }
    if (this.#open.size > 0) return;
    const place = this.#claim;
    this.#claim = undefined;
    await (await place?.catch(() => undefined))?.release();
  }

  async #listen(node: string): Promise<HttpListener> {
    this.#claim ??= process.platform === 'win32' ? this.#pipes() : this.#folder();
    const place = this.#claim;
    place.catch(() => {
      if (this.#claim === place) this.#claim = undefined;
    });
    const { folder } = await place;
    const name = /^[\w.-]{1,20}$/.test(node) ? node : shortHash(node);
    const address =
      process.platform === 'win32' ? `npipe:////./pipe/${folder}-${name}` : `unix://${folder}/${name}.sock`;
    return listenHttp(parseListenAddress(address), this.#handler(node));
  }

  /** Locks the first socket folder that no other window holds. */
  async #folder(): Promise<{ folder: string; release(): Promise<void> }> {
    const base = await privateFolder();
    for (let window = 1; window <= maxWindows; window++) {
      const folder = path.join(base, window === 1 ? this.#key : `${this.#key}-${window}`);
      makeFolder(folder, 0o700);
      const release = await lock(path.join(folder, 'lock'));
      if (release) return { folder, release };
    }
    throw new Error(t('Too many windows have this workspace open. Close one of them.'));
  }

  async #pipes(): Promise<{ folder: string; release(): Promise<void> }> {
    for (let window = 1; window <= maxWindows; window++) {
      const name = `swarmscope-${this.#key}${window === 1 ? '' : `-${window}`}`;
      const release = await lock(path.join(os.tmpdir(), `${name}.lock`));
      if (release) return { folder: name, release };
    }
    throw new Error(t('Too many windows have this workspace open. Close one of them.'));
  }
}

/**
 * Returns a private folder whose path is short enough for sockets. Throws if there is none, such as when another user
 * owns it.
 */
async function privateFolder(): Promise<string> {
  const uid = process.getuid?.() ?? 0;
  const runtime = process.env.XDG_RUNTIME_DIR;
  const candidates = [
    ...(runtime ? [path.join(runtime, 'swarmscope')] : []),
    ...[os.tmpdir(), '/tmp'].map((folder) => path.join(folder, `swarmscope-${uid}`)),
  ];
  // Reserve 40 bytes of the socket's path for the workspace's ten-character key, the window's number and the node's
  // name.
  const fits = candidates.filter((folder) => Buffer.byteLength(folder) + 40 <= longestSocketPath);
  let refusal = new Error(
    t('Swarmscope can’t create a Docker socket, because the paths of all temporary folders are too long.'),
  );
  for (const folder of fits) {
    try {
      makeFolder(folder, 0o700);
      const state = await fs.lstat(folder);
      if (!state.isDirectory() || state.uid !== uid)
        throw new Error(t('The folder {0} belongs to another user.', folder));
      if (state.mode & 0o077) await fs.chmod(folder, 0o700);
      return folder;
    } catch (error) {
      refusal = error as Error;
    }
  }
  throw refusal;
}
