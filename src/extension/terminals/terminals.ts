import * as vscode from 'vscode';
import { contextOwner, ownContextHost } from '../../client/node/docker-contexts';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { sharedStorage } from '../cluster/storage';
import { notify } from '../ui/notify';
import { NodeSockets } from './sockets';

export const contextName = 'swarmscope';

const STATE = 'swarmscope.terminals';
const ASKED = 'swarmscope.terminals.asked';

/** The state that is saved with the workspace. */
interface State {
  /** The node that new terminals use; undefined unless the user chose one. */
  readonly node?: string;
  /** The nodes whose sockets may be in use by an open terminal or a Docker context. */
  readonly open: readonly string[];
}

/**
 * Exposes the simulated engines to local programs through sockets and `DOCKER_HOST` in terminals. No socket opens until
 * the user requests it; requested ones reopen with the window.
 */
export class Terminals implements vscode.Disposable {
  readonly #app: App;
  readonly #sockets: NodeSockets;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  #state: State;

  constructor(app: App) {
    this.#app = app;
    const { storageUri, globalStorageUri, workspaceState } = app.context;
    const key = storageUri ? sharedStorage(storageUri.fsPath) : globalStorageUri.fsPath;
    this.#sockets = new NodeSockets(key, (node) => async (request) => {
      await app.start();
      const response = await (await app.session.engine(node))(request);
      // Refresh everything after a write, because the model gets no events for other nodes' containers.
      if (request.method !== 'GET' && request.method !== 'HEAD' && !app.real) {
        app.model.touchAll();
        app.connections.labChanged(request.path);
      }
      return response;
    });
    this.#state = workspaceState.get<State>(STATE) ?? { open: [] };
  }

  get node(): string | undefined {
    return this.#state.node;
  }

  get nodes(): readonly string[] {
    return this.#state.open;
  }

  /** Reopens the last window's sockets, and sets `DOCKER_HOST` for terminals again. */
  async restore(): Promise<void> {
    const { node, open } = this.#state;
    for (const name of open) await this.#sockets.open(name);
    if (node === undefined) this.#app.context.environmentVariableCollection.clear();
    else this.#exportHost(node, await this.#sockets.open(node));
    this.#changed.fire();
  }

  /** Makes new terminals use a node, and returns its address. */
  async use(node: string): Promise<string> {
    const host = await this.open(node);
    await this.#set({ ...this.#state, node });
    this.#exportHost(node, host);
    this.markOffered();
    return host;
  }

  async open(node: string): Promise<string> {
    const host = await this.#sockets.open(node);
    if (!this.#state.open.includes(node)) await this.#set({ ...this.#state, open: [...this.#state.open, node] });
    return host;
  }

  /** Stops setting `DOCKER_HOST` in terminals, and closes all sockets except the one that our Docker context uses. */
  async stop(): Promise<void> {
    this.#app.context.environmentVariableCollection.clear();
    const host = await ownContextHost(contextName);
    const open: string[] = [];
    for (const node of this.#state.open) if (host && (await this.#sockets.open(node)) === host) open.push(node);
    await this.#set({ open });
    await this.#sockets.close(open);
  }

  /** Closes the sockets after our Docker context was removed, unless terminals still use a node. */
  async contextRemoved(): Promise<void> {
    if (this.#state.node === undefined) await this.stop();
  }

  /** Offers, only once, to use the simulated swarm in new terminals. */
  async offer(): Promise<void> {
    const { globalState } = this.#app.context;
    if (globalState.get(ASKED) || this.node !== undefined) return;
    this.markOffered();
    const use = t('Use in Terminals');
    const text = t('Use the simulated swarm with the docker command in new terminals?');
    if ((await notify('information', text, use, t('Not Now'))) === use) {
      await vscode.commands.executeCommand('swarmscope.useInTerminals');
    }
  }

  markOffered(): void {
    void this.#app.context.globalState.update(ASKED, true);
  }

  /** Returns true if another program created a Docker context with our name. */
  async contextTaken(): Promise<boolean> {
    return (await contextOwner(contextName)) === 'other';
  }

  async close(): Promise<void> {
    await this.#sockets.close();
  }

  dispose(): void {
    this.#changed.dispose();
  }

  #exportHost(node: string, host: string): void {
    const { environmentVariableCollection: collection } = this.#app.context;
    collection.persistent = true;
    collection.description = t('The docker command connects to the node {0} of the simulated swarm.', node);
    const everywhere = { applyAtProcessCreation: true, applyAtShellIntegration: true };
    collection.clear();
    collection.replace('DOCKER_HOST', host, everywhere);
    // Turn off TLS: the simulation doesn't support it, and the user's setting is for another engine.
    for (const name of ['DOCKER_TLS_VERIFY', 'DOCKER_TLS']) {
      if (process.env[name]) collection.replace(name, '', everywhere);
    }
  }

  async #set(state: State): Promise<void> {
    this.#state = state;
    await this.#app.context.workspaceState.update(STATE, state);
    this.#changed.fire();
  }
}
