import * as vscode from 'vscode';
import { TimelineHost } from '../../views/timeline/host';
import { timelineHtml } from '../../views/timeline/html';
import type { FromPage } from '../../views/timeline/protocol';
import { readFromPage } from '../../views/timeline/protocol';
import type { App } from '../app';
import { showError } from '../ui/errors';
import { showPage } from '../ui/webview-page';

export class TimelinePanel implements vscode.WebviewViewProvider {
  static readonly viewType = 'swarmscope.timeline';
  readonly #app: App;
  readonly #host: TimelineHost;
  #view: vscode.WebviewView | undefined;

  constructor(app: App) {
    this.#app = app;
    const visible = (): boolean => this.#view?.visible === true;
    this.#host = new TimelineHost(app, {
      get visible() {
        return visible();
      },
      get guest() {
        return app.session.guest;
      },
      post: (message) => void this.#view?.webview.postMessage(message),
    });
    app.context.subscriptions.push(
      this.#host,
      app.onDidChangeLab(() => this.#host.refreshSoon()),
    );
  }

  resolveWebviewView(view: vscode.WebviewView): void {
    const { webview } = view;
    this.#view = view;
    this.#host.end();
    webview.onDidReceiveMessage((message: unknown) => {
      const read = readFromPage(message);
      if (read) void this.#receive(read).catch((error: unknown) => showError(this.#app.log, error));
    });
    view.onDidChangeVisibility(() => this.#host.refreshSoon(0));
    view.onDidDispose(() => {
      this.#view = undefined;
      this.#host.end();
    });
    void showPage(webview, this.#app.context.extensionUri, 'timeline', timelineHtml);
  }

  /** Opens the panel. With `only`, it lists just that object's events. */
  async open(only?: { readonly id: string; readonly name: string }): Promise<void> {
    this.#host.show(only);
    await vscode.commands.executeCommand(`${TimelinePanel.viewType}.focus`);
    this.#host.refreshSoon(0);
  }

  async #receive(message: FromPage): Promise<void> {
    const run = (command: string, ...values: object[]) =>
      vscode.commands.executeCommand(`swarmscope.${command}`, ...values);
    switch (message.kind) {
      case 'ready':
        this.#host.begin();
        await this.#app.start();
        break;
      case 'fork':
        await run('continueFromHere');
        break;
      case 'next':
        await run('stepTime', {});
        break;
      case 'show':
        await this.#show(message.id);
        break;
      case 'tidy':
        await run('removeHistories');
        break;
      case 'share':
        await run('exportCluster');
        break;
      default:
        await this.#host.answer(message);
        return;
    }
    this.#host.refreshSoon(0);
  }

  async #show(id: number): Promise<void> {
    const event = this.#host.event(id);
    if (!event?.object?.id) return;
    const { kind, id: object } = event.object;
    await this.#app.travel.goTo(event.moment);
    await vscode.commands.executeCommand('swarmscope.inspect', { type: kind, id: object });
  }
}
