import * as vscode from 'vscode';
import { stackOf } from '../../observation/observation';
import type { LoadedStack } from '../../stack';
import { isSafeFix } from '../../stack/fixes/fix-all';
import type { OpenedStack } from '../../stack/project/open';
import type { Project } from '../../stack/project/types';
import { analyse } from '../../trials/analysis/analyse';
import type { Analysis } from '../../trials/analysis/analysis';
import { fixFiles } from '../../trials/repair/fix-files';
import { asChosen } from '../analysis/open';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import { inSlices } from '../slices';
import { fileBeside, pathOfUri, readerFor } from '../stacks/files';
import { activeClusterView } from './context';
import type { StackDocuments } from './documents';
import { FileWatch } from './file-watch';
import type { OtherStacks } from './other-stacks';
import { projectNodes } from './project-nodes';
import { projectDiskOf } from './projects';
import { StackUnderlines } from './underlines';

/** The debounce delays before a file is checked, after a keystroke and after a cluster change, in milliseconds. */
const typingDelay = 250;
const clusterChangeDelay = 1_500;

/** Checks open stack files as the user types, and reports what a swarm would refuse or ignore. */
export class StackDiagnostics implements vscode.Disposable {
  readonly underlines = new StackUnderlines();
  readonly #app: App;
  readonly #documents: StackDocuments;
  readonly #otherStacks: OtherStacks;
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
  /** The watchers of the other files that each document's checks read, such as its base file. */
  readonly #watches = new Map<string, FileWatch>();
  /**
   * A token for each document's newest check. Older checks are discarded, because they may have read files that have
   * changed since.
   */
  readonly #turns = new Map<string, symbol>();
  readonly #subscriptions: vscode.Disposable[];
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  #dataRevision = 0;

  constructor(app: App, documents: StackDocuments, otherStacks: OtherStacks) {
    this.#otherStacks = otherStacks;
    this.#app = app;
    this.#documents = documents;
    this.#subscriptions = [
      this.underlines,
      this.#changed,
      vscode.workspace.onDidOpenTextDocument((document) => this.#schedule(document, 0)),
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#schedule(document, typingDelay)),
      vscode.workspace.onDidCloseTextDocument((document) => this.#forget(document.uri)),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration('swarmscope.stackFiles')) this.#scheduleAll(0);
      }),
      vscode.extensions.onDidChange(() => this.#scheduleAll(typingDelay)),
      documents.names.onDidChange(() => this.#scheduleAll(typingDelay)),
      otherStacks.onDidChange(() => this.#scheduleAll(0)),
      documents.variables.onDidChange(() => this.#scheduleAll(0)),
      new vscode.Disposable(
        app.model.onDidChange(({ nodes, services, networks }) => {
          const hasNewData = this.#dataRevision !== app.model.data.revision;
          this.#dataRevision = app.model.data.revision;
          if (hasNewData || nodes.size + services.size + networks.size > 0) this.#scheduleAll(clusterChangeDelay);
        }),
      ),
    ];
    this.#scheduleAll(0);
  }

  dispose(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
    for (const subscription of [...this.#subscriptions, ...this.#watches.values()]) subscription.dispose();
  }

  #scheduleAll(delay: number): void {
    for (const document of vscode.workspace.textDocuments) this.#schedule(document, delay);
  }

  #schedule(document: vscode.TextDocument, delay: number): void {
    if (document.languageId !== 'yaml' && document.languageId !== 'dockercompose') return;
    const key = document.uri.toString();
    clearTimeout(this.#timers.get(key));
    const timer = setTimeout(() => {
      this.#timers.delete(key);
      void this.#check(document).catch((error: unknown) => this.#app.log.error(String(error)));
    }, delay);
    this.#timers.set(key, timer);
  }

  #forget(uri: vscode.Uri): void {
    clearTimeout(this.#timers.get(uri.toString()));
    this.#timers.delete(uri.toString());
    if (this.underlines.forgetProblems(uri)) this.#changed.fire();
    this.#watches.get(uri.toString())?.dispose();
    this.#watches.delete(uri.toString());
    this.#turns.delete(uri.toString());
  }

  /** Returns a reader of other files, whose changes make the document be checked again. */
  #readerFor(document: vscode.TextDocument): (path: string) => Promise<Uint8Array> {
    const key = document.uri.toString();
    const watch = this.#watches.get(key) ?? new FileWatch(() => this.#schedule(document, typingDelay));
    this.#watches.set(key, watch);
    return (path) => {
      watch.add(fileBeside(document.uri, path));
      return readerFor(document.uri)(path);
    };
  }

  async #check(document: vscode.TextDocument): Promise<void> {
    if (document.isClosed || !setting('stackFiles.check', document) || !this.#documents.isStackDocument(document)) {
      this.#forget(document.uri);
      return;
    }
    const { version } = document;
    const turn = Symbol();
    this.#turns.set(document.uri.toString(), turn);
    const isWanted = () => document.version === version && this.#turns.get(document.uri.toString()) === turn;

    const found = await this.#analyse(document, isWanted).catch((error: unknown) => {
      if (isWanted()) throw error;
    });
    if (!found || !isWanted() || !this.#documents.isStackDocument(document)) return;

    this.underlines.showProblems(document, found);
    this.#changed.fire();
  }

  /** Returns a document's text after all safe fixes, or undefined if there is none or the user has typed meanwhile. */
  async fixedText(document: vscode.TextDocument): Promise<string | undefined> {
    if (!setting('stackFiles.check', document) || !this.#documents.isStackDocument(document)) return undefined;

    const { version, uri } = document;
    const isWanted = () => document.version === version;
    try {
      const inputs = await this.#inputsOf(document, isWanted);
      const fixed = inputs && (await fixFiles(...inputs, (one) => isSafeFix(one) && one.file === pathOfUri(uri)));
      return isWanted() ? fixed?.[0]?.after : undefined;
    } catch (error) {
      if (isWanted()) throw error;
      return undefined;
    }
  }

  async #analyse(document: vscode.TextDocument, isWanted: () => boolean): Promise<Analysis | undefined> {
    const inputs = await this.#inputsOf(document, isWanted);
    const analysis = inputs && (await analyse(...inputs));

    for (const { error } of analysis?.unread ?? []) this.#app.log.error(error);
    return analysis;
  }

  async #inputsOf(
    document: vscode.TextDocument,
    isWanted: () => boolean,
  ): Promise<Parameters<typeof analyse> | undefined> {
    const { uri } = document;
    const opened = await this.#otherStacks.open(uri);
    const parsed = (await this.#documents.read(document))?.stack;
    const source = parsed?.sources[0]?.document;
    if (!parsed || !source || !isWanted()) return undefined;

    const readOther = this.#readerFor(document);
    const read = async (path: string) =>
      path === pathOfUri(uri) ? new TextEncoder().encode(source.text) : readOther(path);
    const chosenOf = (stack: OpenedStack) =>
      asChosen(this.#documents, stack, stack.isNamed ? uri : fileBeside(uri, stack.files[0]));
    const files = {
      disk: { ...projectDiskOf(uri), read },
      folder: parsed.folder,
      documents: new Map([[source.text, source]]),
      variablesOf: async (stack: OpenedStack) => (await this.#documents.variables.of(chosenOf(stack))).env,
    };

    // The project file's own checks report a mistake in its description of the swarm.
    const named = (stack: OpenedStack) => ({
      ...stack,
      name: stack.isUnlisted ? this.#documents.names.known(uri) : chosenOf(stack).stack,
      project: stack.project && { ...stack.project, cluster: undefined },
    });
    return [
      { ...opened, stacks: opened.stacks.map(named), neighbours: opened.neighbours.map(named) },
      {
        files,
        cluster: await this.#clusterFor(document, parsed, opened.stacks[0]?.project),
        isSimulated: this.#app.model.simulated,
        ignore: setting('stackFiles.ignore', document),
        runSteps: async (steps) =>
          (await inSlices(steps, isWanted)) ?? Promise.reject(new Error('the text has changed')),
      },
    ];
  }

  /** A real swarm says more than the project's description, and that says more than the simulation. */
  async #clusterFor(document: vscode.TextDocument, stack: LoadedStack, project: Project | undefined) {
    const compares = setting('stackFiles.compareWithCluster', document) && this.#isMeantForSwarm(document.uri);
    const active = compares ? await activeClusterView(this.#app, stack) : undefined;
    const isReal = active && !this.#app.model.simulated;

    const nodes = isReal ? undefined : await projectNodes(project, this.#readerFor(document));
    return nodes ? { ...active, nodes } : active;
  }

  /** A file may be meant for any swarm, so the simulated one counts only while it runs the file's stack. */
  #isMeantForSwarm(file: vscode.Uri): boolean {
    const { model } = this.#app;
    const stack = this.#documents.names.of(file);
    return !model.simulated || model.objects.services.values().some((service) => stackOf(service) === stack);
  }
}
