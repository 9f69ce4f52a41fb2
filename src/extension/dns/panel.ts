import * as vscode from 'vscode';
import type { OpenTarget } from '../../views/dns/host';
import { DnsHost } from '../../views/dns/host';
import { dnsHtml } from '../../views/dns/html';
import type { ToPage } from '../../views/dns/protocol';
import { readFromPage } from '../../views/dns/protocol';
import type { RealSwarm } from '../../views/dns/real';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { hasMachine } from '../cluster/reach';
import { joinNetworks } from '../repair/apply-steps';
import { followOutage } from '../ui/outage';
import { showPage } from '../ui/webview-page';
import { realSwarm } from './real';

export class DnsPanel implements vscode.WebviewViewProvider {
  static readonly viewType = 'swarmscope.dns';
  readonly host: DnsHost;
  readonly #app: App;
  /** The view, once its page has sent a message. */
  #view: vscode.WebviewView | undefined;

  constructor(app: App) {
    this.#app = app;
    const isVisible = () => this.#view?.visible ?? false;
    const post = (message: ToPage) => void this.#view?.webview.postMessage(message);
    let real: RealSwarm | undefined;
    this.host = new DnsHost(app, {
      get visible() {
        return isVisible();
      },
      get readOnly() {
        return app.readOnly;
      },
      get isInLesson() {
        return app.session.isInLesson;
      },
      get opensResolvers() {
        return hasMachine && app.real === undefined;
      },
      get real() {
        if (real?.name !== app.real) real = app.real === undefined ? undefined : realSwarm(app, app.real);
        return real;
      },
      memory: app.context.workspaceState,
      start: () => app.start(),
      post,
      async copy(command) {
        await vscode.env.clipboard.writeText(command);
        post({ kind: 'told', message: t('Copied: {0}', command) });
      },
      connect: (steps) => joinNetworks(app, steps),
      repair: async (connection) => vscode.commands.executeCommand('swarmscope.repairConnection', { connection }),
      createService: () => vscode.commands.executeCommand('swarmscope.createService'),
      openTerminal: () => vscode.commands.executeCommand('swarmscope.openSwarmTerminal'),
      run: async (command, row) =>
        vscode.commands.executeCommand(`swarmscope.${command}`, { webview: DnsPanel.viewType, row }),
    });
    app.context.subscriptions.push(
      { dispose: () => this.host.leave() },
      // During an outage, don't report changes to `DnsHost`, so that a watched name causes no further requests.
      {
        dispose: app.model.onDidChange(
          () => (app.model.connection.outage && !app.model.survivors) || this.host.changed(),
        ),
      },
      { dispose: app.connections.onDidChange(() => this.host.connectionsChanged()) },
      app.onDidChangeLab((path) => this.host.changed(path)),
      app.onWillSwitch(() => {
        real = undefined;
        this.host.leave();
      }),
    );
  }

  resolveWebviewView(view: vscode.WebviewView): void {
    view.webview.onDidReceiveMessage((raw: unknown) => {
      this.#view = view;
      const message = readFromPage(raw);
      if (message) void this.host.receive(message);
    });
    view.onDidChangeVisibility(() => this.host.changed());
    const outage = followOutage(this.#app, view.webview);
    view.onDidDispose(() => {
      outage.dispose();
      this.#view = undefined;
    });
    void showPage(view.webview, this.#app.context.extensionUri, 'dns', dnsHtml);
  }

  /** Opens the panel and runs the query for a tree row or a connection. */
  async open(target: OpenTarget): Promise<void> {
    await vscode.commands.executeCommand(`${DnsPanel.viewType}.focus`);
    await this.host.open(target);
  }
}
