// A window with the extension's features in the fake editor, on fake timers.
import { createHook } from 'node:async_hooks';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
import type * as vscode from 'vscode';
import { folderWith } from '../../../test/testing/folder';
import type { Cluster } from '../../simulation/engine/cluster';
import type { App, RowTexts, TreeName } from '../app';
import { registerCommands } from '../commands';
import { createApp } from '../create-app';
import { registerFaults } from '../faults';
import { registerLessons } from '../lessons';
import { registerServicePage } from '../service';
import type { StackDocuments } from '../stack-files/documents';
import { machineFor } from '../terminals/swarm/machine';
import { CellShell, loadShellLibrary } from '../terminals/swarm/shell-bundle';
import { registerTimeline } from '../timeline';
import { registerTrees } from '../trees';
import { notify } from '../ui/notify';
import { commands, EventEmitter, editor, Uri } from './fake-editor';
import { simulations } from './in-thread';
import { forms } from './typed-answers';

const { setImmediate: turn } = globalThis;
/** In milliseconds of the fake timers. */
const tick = 250;
const longestCommand = 120_000;

/** Node's list of active resources lacks the reads and writes of whole files. */
const fileRequests = new Set<number>();
const endRequest = (id: number) => void fileRequests.delete(id);
createHook({
  trackPromises: false,
  init: (id, type) => void (type === 'FSREQCALLBACK' && fileRequests.add(id)),
  before: endRequest,
  destroy: endRequest,
}).enable();

const isBusy = (): boolean =>
  fileRequests.size > 0 ||
  process.getActiveResourcesInfo().some((name) => /^(FSReq|FileHandle|CloseReq|Immediate)/.test(name));

/** Waits for the disk and for the simulation's slices, so that a seed's steps don't depend on the machine's speed. */
async function finishRealWork(): Promise<void> {
  for (let quiet = 0; quiet < 2; quiet = isBusy() ? 0 : quiet + 1) await new Promise((done) => turn(done));
}

export async function wait(milliseconds: number): Promise<void> {
  await finishRealWork();
  for (let left = milliseconds; left > 0; left -= tick) {
    vi.advanceTimersByTime(tick);
    await finishRealWork();
  }
}

/** Lets the time pass until `work` has ended. */
export async function finish<T>(work: PromiseLike<T>): Promise<T> {
  let isOver = false;
  void Promise.allSettled([work]).then(() => (isOver = true));

  await finishRealWork();
  for (let waited = 0; !isOver; waited += tick) {
    if (waited > longestCommand) throw new Error('The command never ends.');
    await wait(tick);
  }
  return work;
}

/** Waits until the editor has shown each notification. */
export async function waitForNotices(): Promise<void> {
  const last = 'The last notification';
  await finishRealWork();
  void notify('information', last);

  await finishRealWork();
  while (!editor.notices.some(({ text }) => text === last)) await wait(tick);
  editor.notices = editor.notices.filter(({ text }) => text !== last);
}

interface Answers {
  /** The labels that the user picks. */
  readonly picks?: readonly string[];
  /** The texts that the user types into the form. */
  readonly text?: string | readonly string[];
  /** What a row or a button passes to the command. */
  readonly argument?: unknown;
}

export class EditorWindow {
  app!: App;
  rows!: (view: TreeName) => RowTexts[];
  readonly storage = folderWith({});
  /** The workspace's state, which survives a reload. */
  readonly remembered = new Map<string, unknown>();

  async open(): Promise<void> {
    await loadShellLibrary();
    const workspaceState = {
      get: (key: string, otherwise?: unknown) => this.remembered.get(key) ?? otherwise,
      update: async (key: string, value: unknown) => void this.remembered.set(key, structuredClone(value)),
    };
    const context = {
      subscriptions: [],
      workspaceState,
      globalState: workspaceState,
      extensionUri: Uri.file(path.resolve(import.meta.dirname, '../../..')),
      storageUri: Uri.file(path.join(this.storage, 'workspace')),
      globalStorageUri: Uri.file(path.join(this.storage, 'global')),
    };
    const documents = { names: { fileOf() {}, onDidChange: new EventEmitter().event } } as unknown as StackDocuments;

    const app = createApp(context as unknown as vscode.ExtensionContext);
    this.app = app;
    this.rows = registerTrees(app, documents);
    registerCommands(app);
    registerServicePage(app, documents);
    registerFaults(app);
    registerLessons(app);
    registerTimeline(app);
    await finish(app.start());
  }

  async close(): Promise<void> {
    const { model, session, context } = this.app;
    model.stop();
    await finish(session.close());
    for (const subscription of context.subscriptions) subscription.dispose();
    // A notification that is on its way would appear in the next window.
    await waitForNotices();
    // Clearing the timers also turns the clock back.
    const now = Date.now();
    vi.clearAllTimers();
    vi.setSystemTime(now);
    editor.notices = [];
    editor.page = undefined;
  }

  async reload(): Promise<void> {
    await this.close();
    await this.open();
  }

  async remove(): Promise<void> {
    await this.close();
    editor.notebooks = [];
    editor.dialogs = [];
    editor.acceptsDialogs = true;
    editor.onNotice = undefined;
  }

  /** Returns the simulation that the window shows. */
  async cluster(): Promise<Cluster> {
    const { clock } = await this.app.session.simulation();
    const simulation = clock && simulations.get(clock);
    if (!simulation) throw new Error('The window shows no simulation.');
    return simulation.cluster;
  }

  /** Runs a command, by default as the palette does. */
  async run(command: string, { picks = [], text = [], argument }: Answers = {}): Promise<void> {
    editor.picks = [...picks];
    editor.offered = [];
    forms.typed = [text].flat();
    await finish(commands.executeCommand(`swarmscope.${command}`, argument));
    forms.typed = [];
  }

  /** Runs a line in a terminal's shell, and returns its output. */
  async type(line: string, node = 'swarm-1'): Promise<string> {
    let output = '';
    const shell = new CellShell(await finish(machineFor(this.app, node)));
    await finish(shell.run(line, (text) => (output += text)));
    shell.close();
    return output;
  }

  /** Runs a line in a cell of the lesson that was opened last. */
  async runCell(line: string): Promise<void> {
    const { kernel } = editor;
    const notebook = editor.notebooks.at(-1);
    if (!kernel || !notebook) return;

    const cell = { notebook, document: { getText: () => line } } as vscode.NotebookCell;
    await finish(Promise.resolve(kernel.executeHandler([cell], notebook, kernel)));
  }
}

let lastDay = 0;

/** Opens a window for one test. `day` must grow from test to test, because the last notification's time outlives a window. */
export async function openWindow(day = lastDay + 1): Promise<EditorWindow> {
  const toFake = ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] as const;
  lastDay = day;
  vi.useFakeTimers({ toFake: [...toFake], now: Date.UTC(2026, 0, day) });
  const window = new EditorWindow();
  onTestFinished(async () => {
    await window.remove();
    vi.useRealTimers();
  });

  await window.open();
  return window;
}
