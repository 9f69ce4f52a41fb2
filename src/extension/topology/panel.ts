import * as vscode from 'vscode';
import { RepairOffers } from '../../views/connections/repair-offers';
import { t } from '../../views/model/l10n';
import { TreeElement } from '../../views/model/rows/row-tree';
import { viewTitleMarks } from '../../views/model/status';
import { dropCommands, emptyStateOf, TopologyHost } from '../../views/topology/host';
import { topologyHtml } from '../../views/topology/html';
import type { Action, FromPage, ToPage, View } from '../../views/topology/protocol';
import { readFromPage } from '../../views/topology/protocol';
import type { App } from '../app';
import { changesSwarm } from '../manifest/commands';
import { joinNetworks } from '../repair/apply-steps';
import { repairFinders } from '../repair/finder';
import { showError } from '../ui/errors';
import { showPage } from '../ui/webview-page';
import { savePicture } from './save';

const colorSchemesKey = 'swarmscope.topology.liveries';

/** The topology's editor tab. It follows the cluster, and runs the actions that the page requests. */
export class TopologyPanel implements vscode.Disposable {
  static readonly viewType = 'swarmscope.topology';
  readonly #app: App;
  readonly #panel: vscode.WebviewPanel;
  readonly #host: TopologyHost;
  readonly #disposables: vscode.Disposable[];
  readonly #loaded = Promise.withResolvers<void>();
  /** Resolves when the page has loaded. */
  readonly shown = this.#loaded.promise;
  /**
   * True if the cluster's data was sent before the page's `ready` message. VS Code queues messages until a new page has
   * loaded.
   */
  #isSent = true;

  constructor(app: App, panel: vscode.WebviewPanel) {
    this.#app = app;
    this.#panel = panel;
    const { workspaceState, extensionUri } = app.context;
    const findRepair = repairFinders.get(app);
    this.#host = new TopologyHost(app, {
      get visible() {
        return panel.visible;
      },
      post: (message) => this.post(message),
      offer: (actions) => this.#offer(actions),
      openDeclaration: (connection) => vscode.commands.executeCommand('swarmscope.openPlace', { connection }),
      repairs: findRepair && new RepairOffers(findRepair, (error) => app.log.warn(String(error))),
      colorSchemes: workspaceState.get(colorSchemesKey),
      saveColorSchemes: (colorSchemes) => void workspaceState.update(colorSchemesKey, colorSchemes),
    });
    const { webview } = panel;
    void showPage(webview, extensionUri, 'topology', topologyHtml);
    panel.iconPath = new vscode.ThemeIcon('map');
    this.#disposables = [
      this.#host,
      webview.onDidReceiveMessage((message) => this.#receive(message)),
      panel.onDidChangeViewState(() => this.#host.sendSoon()),
      panel.onDidDispose(() => this.dispose()),
      { dispose: app.model.onDidChange(() => this.#updateTitle()) },
    ];
    this.#host.begin();
  }

  onDispose = (): void => {};

  post(message: ToPage): void {
    void this.#panel.webview.postMessage(message);
  }

  /** Selects the object with this ID in the topology, as soon as the page has it. */
  select(id: string): void {
    this.#host.select(id);
  }

  showView(view: View): void {
    void this.shown.then(() => this.post({ kind: 'view', view }));
  }

  dispose(): void {
    for (const disposable of this.#disposables.splice(0)) disposable.dispose();
    this.onDispose();
  }

  /** Names the displayed swarm in the tab's title, which stays visible behind other tabs. */
  #updateTitle(): void {
    const title = [t('Map'), viewTitleMarks(this.#app)].filter(Boolean).join(' · ');
    if (this.#panel.title !== title) this.#panel.title = title;
  }

  /** Disables the actions that would change a read-only swarm. */
  #offer(actions: readonly Action[]): readonly Action[] {
    if (!this.#app.readOnly) return actions;
    return actions.map((action) => (changesSwarm(action.id) ? { ...action, disabled: true } : action));
  }

  #receive(raw: unknown): void {
    const message = readFromPage(raw);
    if (!message) return;
    this.#answer(message).catch((error: unknown) => showError(this.#app.log, error));
  }

  async #answer(message: FromPage): Promise<void> {
    switch (message.kind) {
      case 'ready':
        this.#loaded.resolve();
        this.#updateTitle();
        if (!this.#isSent) this.#host.begin();
        this.#isSent = false;
        await this.#app.start().catch(() => {}); // `start` reports its own failure.
        this.#host.sendSoon();
        break;
      case 'run': {
        const offered = this.#host.offered(message.key, message.action);
        if (offered) await this.#run(offered.id, message.key);
        break;
      }
      case 'empty': {
        const action = emptyStateOf(this.#app)?.action;
        if (action) await vscode.commands.executeCommand(`swarmscope.${action.id}`);
        break;
      }
      case 'switchSource':
        if (await vscode.commands.executeCommand('swarmscope.showConnections', { source: 'files' }))
          this.#panel.dispose();
        break;
      case 'diagnose':
        await vscode.commands.executeCommand('swarmscope.diagnose');
        break;
      case 'drop':
        await this.#run(dropCommands[message.on], message.key);
        break;
      case 'attach': {
        const [service, network] = [message.service, message.network].map((key) => this.#host.row(key)?.object);
        if (service?.type === 'service' && network?.type === 'network')
          await joinNetworks(this.#app, [{ kind: 'network', service: service.name, network: network.name }]);
        break;
      }
      case 'save':
        await savePicture(message.format, message.data);
        break;
      default:
        await this.#host.answer(message);
    }
  }

  /** Runs a command as the context menu of the object's row would. */
  async #run(command: string, key: number): Promise<void> {
    const row = this.#host.row(key);
    if (row) await vscode.commands.executeCommand(`swarmscope.${command}`, new TreeElement(row, undefined));
  }
}
