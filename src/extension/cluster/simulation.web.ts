import { batched } from '../../views/batched';
import { notify } from '../ui/notify';
import '../../imitations/guests/install';
import { gunzipSync } from 'fflate';
import * as vscode from 'vscode';
import { browser } from '../../client/background/browser';
import type { HostedSimulation } from '../../client/hosted-simulation';
import { asHostedSimulation } from '../../client/hosted-simulation';
import type { OpenSimulation } from '../../client/make-simulation';
import { makeSimulation } from '../../client/make-simulation';
import { decodeTextFile } from '../../formats/text';
import { NamedBranches, saveAsBranch } from '../../simulation/engine/journal/branches';
import { ForeignJournal } from '../../simulation/engine/journal/foreign';
import type { Lines } from '../../simulation/engine/journal/lines';
import { withBlobs } from '../../simulation/engine/journal/with-blobs';
import type { FrozenModule } from '../../simulation/engine/listeners/former/frozen';
import { frozenModuleLoader } from '../../simulation/engine/listeners/former/frozen';
import { openFormer } from '../../simulation/engine/listeners/former/open-former';
import { nodeTimers, wallClock } from '../../simulation/engine/listeners/host-timers';
import type { LibraryFactory } from '../../simulation/unix/library/library';
import { provideShellLibrary } from '../../simulation/unix/library/library';
import { t } from '../../views/model/l10n';
import type { Opener } from '../../views/session';
import { openHosted } from './open-hosted';
import { fileErrorText, notifyDamaged } from './save-errors';
import { configFromSettings, setting } from './settings';
import type * as machine from './simulation';

export const timers = nodeTimers;

/** The delay between a change and saving the swarm, in wall-clock milliseconds. */
const saveDelay = 1_000;

let library: Promise<void> | undefined;

/**
 * Opens this workspace's simulated cluster in a browser. It runs in the extension host, a web worker, and its journal
 * is a file in the editor's storage.
 */
export const simulationOpener: typeof machine.simulationOpener = ({ context, log, lesson }): Opener => {
  const storage = context.storageUri ?? context.globalStorageUri;
  const folder = lesson ? vscode.Uri.joinPath(storage, 'lesson') : storage;
  const place = (name: string) => vscode.Uri.joinPath(folder, name);
  const journal = place('cluster.jsonl');
  const { fs } = vscode.workspace;
  const read = (file: vscode.Uri) => Promise.resolve(fs.readFile(file)).catch(() => undefined);
  frozenModuleLoader.load = () => loadFormer(context.extensionUri);
  browser.load = () => {
    library ??= loadLibrary(context.extensionUri);
    return library;
  };
  let isOwner: Promise<boolean> | undefined;
  let simulation: OpenSimulation | undefined;
  const branches = new NamedBranches({
    async names() {
      const all = await Promise.resolve(fs.readDirectory(place('histories'))).catch(() => []);
      return all.map(([name]) => name);
    },
    async read(name) {
      const bytes = await read(place(`histories/${name}`));
      return bytes && decodeTextFile(bytes);
    },
    write: async (name, lines) => fs.writeFile(place(`histories/${name}`), await bytesOf(lines, simulation)),
    remove: async (name) => fs.delete(place(`histories/${name}`)),
  });
  return async ({ fresh }) => {
    const began = performance.now();
    await browser.load!();
    const bytes = (setting('saveCluster') && (await read(journal))) || new Uint8Array();
    const saved = decodeTextFile(bytes)
      .split('\n')
      .filter((line) => line !== '');
    simulation = undefined;
    if (fresh) await saveAsBranch(saved, branches).catch((error) => log.warn(`not kept: ${error}`));
    let isSaving = setting('saveCluster');
    isOwner ??= lockFile(journal.toString());
    if (isSaving && !(await isOwner)) {
      isSaving = false;
      void notify(
        'warning',
        t(
          'This folder is already open in another tab. This tab shows a copy of the swarm, and changes to the copy aren’t saved.',
        ),
      );
    }
    const make = (lines: readonly string[]) =>
      makeSimulation({
        config: lesson?.() ?? configFromSettings(),
        host: nodeTimers,
        wallClock,
        remembers: true,
        branches,
        openFormer,
        ...(lines.length > 0 ? { journal: lines } : { speed: setting('speed') }),
        async damaged(_, whole) {
          const aside = `cluster.damaged-${Date.now()}.jsonl`;
          await fs.writeFile(place(aside), bytes);
          notifyDamaged(aside, whole);
        },
      });
    const made = await make(fresh ? [] : saved).catch((error: unknown) => {
      if (!(error instanceof ForeignJournal)) throw error;
      isSaving = false;
      void notify(
        'warning',
        t(
          'The saved swarm can’t be opened, and stays as it is: {0}. This window starts with a new swarm, which won’t be saved.',
          error.message,
        ),
      );
      return make([]);
    });
    simulation = made;
    log.info(
      `cluster ${saved.length > 0 && !fresh ? 'restored' : 'made'} in ${Math.round(performance.now() - began)} ms`,
    );

    let writing = Promise.resolve();
    const write = async (): Promise<void> => {
      if (!isSaving) return;
      try {
        await fs.writeFile(journal, await bytesOf(made.live.whole, made));
      } catch (error) {
        isSaving = false;
        log.error(`the journal cannot be written: ${error}`);
        const why = fileErrorText(error as Error);
        void notify('warning', t('Can’t save the swarm: {0}. The swarm will be lost when you close this window.', why));
      }
    };
    /** Queues the writes; each one saves the whole journal. */
    const save = () => {
      writing = writing.then(write);
      return writing;
    };
    const saveSoon = batched(save, saveDelay);
    const inner = asHostedSimulation(made);
    const request: typeof inner.request = async (node, asked) => {
      const answer = await inner.request(node, asked);
      if (asked.method !== 'GET') saveSoon();
      return answer;
    };
    saveSoon();
    const kept: HostedSimulation = {
      ...inner,
      get nodeNames() {
        return inner.nodeNames;
      },
      request,
      relay: request,
      checkpoint: save,
      async close() {
        saveSoon.cancel();
        await save();
        await inner.close();
      },
    };
    return openHosted(kept, async () => {});
  };
};

/** Locks a file for this tab until the tab closes. Returns false if another tab holds the lock. */
function lockFile(file: string): Promise<boolean> {
  const { locks } = (globalThis as { readonly navigator?: { readonly locks?: Locks } }).navigator ?? {};
  if (!locks) return Promise.resolve(true); // The Web Locks API is missing without HTTPS, so continue without a lock.
  return new Promise((resolve) => {
    void locks.request(`swarmscope ${file}`, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      return lock && new Promise(() => {});
    });
  });
}

interface Locks {
  request(name: string, options: { ifAvailable: true }, hold: (lock: object | null) => unknown): Promise<unknown>;
}

/** Does nothing: in a browser, the journal records the clock's speed. */
export const rememberPace: typeof machine.rememberPace = () => {};

/** Loads the shell interpreter for containers and terminals. A web extension can't `require` its own files. */
async function loadLibrary(extension: vscode.Uri): Promise<void> {
  const [shell, others] = await Promise.all(
    ['just-bash.js.gz', 'interpreters.js.gz'].map((name) =>
      vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', name)),
    ),
  );
  const module = { exports: {} as LibraryFactory };
  new Function('module', unpacked(shell!))(module);
  provideShellLibrary(() => Object.assign(module.exports, { interpreters: () => unpacked(others!) }));
}

const unpacked = (bytes: Uint8Array): string => new TextDecoder().decode(gunzipSync(bytes));

/** Loads the old, frozen version of the simulation that is needed to open files of early releases. */
async function loadFormer(extension: vscode.Uri): Promise<FrozenModule> {
  const bytes = await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', 'format-1.cjs.gz'));
  return new Function('module', 'exports', 'require', unpacked(bytes)) as FrozenModule;
}

/** Serializes a journal, including the blobs that its lines refer to. */
async function bytesOf(lines: Lines, simulation: OpenSimulation | undefined): Promise<Uint8Array> {
  const all = await Array.fromAsync(simulation ? withBlobs(lines, simulation.live.blobs) : lines);
  return new TextEncoder().encode(`${all.join('\n')}\n`);
}
