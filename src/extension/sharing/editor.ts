import * as path from 'node:path';
import * as vscode from 'vscode';
import { openInBackground } from '../../client/background/open';
import { EngineClient } from '../../client/engine-client';
import type { HostedSimulation } from '../../client/hosted-simulation';
import { t } from '../../views/model/l10n';
import { replicasOf } from '../../views/model/rows/service-rows';
import type { OpenCluster } from '../../views/session';
import type { SharedCluster } from '../../views/sharing/file';
import { fromFile, maxFileBytes } from '../../views/sharing/file';
import type { App } from '../app';
import { asReadOnlyCluster } from '../cluster/read-only';
import { notifyProgress } from '../ui/notify';
import { failurePage, summaryPage } from './page';

/** An open `.swarmscope` file: its cluster, or the error that prevented reading it. */
interface SharedDocument extends vscode.CustomDocument {
  readonly name: string;
  readonly file?: SharedCluster;
  readonly simulation?: HostedSimulation;
  readonly cluster?: OpenCluster;
  readonly failure?: string;
}

/**
 * The editor of `.swarmscope` files. It shows a summary, and the trees show the file's cluster while the editor is
 * open.
 */
export class SharedEditor implements vscode.CustomReadonlyEditorProvider<SharedDocument> {
  static readonly viewType = 'swarmscope.shared';
  readonly #app: App;
  readonly #open = new Map<string, SharedDocument>();

  constructor(app: App) {
    this.#app = app;
  }

  get(uri: string): SharedDocument | undefined {
    return this.#open.get(uri);
  }

  async openCustomDocument(
    uri: vscode.Uri,
    _context: vscode.CustomDocumentOpenContext,
    token: vscode.CancellationToken,
  ): Promise<SharedDocument> {
    const name = path.posix.basename(uri.path);
    const key = uri.toString();
    const document = { uri, name, dispose: () => this.#close(key), ...(await this.#read(uri, name, token)) };
    this.#open.set(key, document);
    return document;
  }

  async #read(uri: vscode.Uri, name: string, token: vscode.CancellationToken): Promise<Partial<SharedDocument>> {
    const abort = new AbortController();
    token.onCancellationRequested(() => abort.abort());
    try {
      const { size } = await vscode.workspace.fs.stat(uri);
      if (size > maxFileBytes) throw new Error(t('the file is longer than {0} MB', maxFileBytes / 2 ** 20));
      const file = fromFile(await vscode.workspace.fs.readFile(uri));
      const title = t('Reading {0}', name);
      const simulation = await notifyProgress({ title, cancellable: true }, (_, cancel) => {
        cancel.addEventListener('abort', () => abort.abort());
        return openInBackground({ paused: true, journal: file.lines }, { signal: abort.signal });
      });
      const why = t(
        'This swarm comes from the file {0}, and is read-only. Choose Open as My Swarm to change it.',
        name,
      );
      return { file, simulation, cluster: asReadOnlyCluster(simulation, why) };
    } catch (error) {
      return { failure: error instanceof Error ? error.message : String(error) };
    }
  }

  async resolveCustomEditor(document: SharedDocument, panel: vscode.WebviewPanel): Promise<void> {
    const { webview } = panel;
    const folder = vscode.Uri.joinPath(this.#app.context.extensionUri, 'media');
    webview.options = {
      enableScripts: false,
      localResourceRoots: [folder],
      enableCommandUris: ['openShared', 'showShared', 'hideShared', 'showTimeline'].map((id) => `swarmscope.${id}`),
    };
    const style = webview.asWebviewUri(vscode.Uri.joinPath(folder, 'shared.css')).toString();
    const { cspSource } = webview;
    const { name, file, cluster, failure } = document;
    if (!file || !cluster) {
      webview.html = failurePage(name, failure ?? '', { style, cspSource });
      return;
    }
    const client = new EngineClient(cluster.transportFor());
    const [nodes, listed, timeline] = await Promise.all([
      client.nodes.list().catch(() => []),
      client.services.list({ status: true }).catch(() => []),
      wholeTimeline(client),
    ]);
    await this.#app.showFile({ name, cluster });
    const services = listed.map((service) => ({ ...service, replicas: replicasOf(this.#app.model, service) }));
    const render = (): void => {
      const shown = this.#app.file === name;
      const options = { style, cspSource, argument: document.uri.toString(), shown };
      webview.html = summaryPage(name, { file, nodes, services, timeline }, options);
    };
    render();
    let shown = true;
    const stop = this.#app.model.onDidChange(() => {
      if (shown === (this.#app.file === name)) return;
      shown = !shown;
      render();
    });
    panel.onDidDispose(stop);
  }

  async #close(key: string): Promise<void> {
    const document = this.#open.get(key);
    this.#open.delete(key);
    if (document?.cluster && this.#app.file === document.name) await this.#app.showFile(undefined);
    await document?.simulation?.close();
  }
}

/** Returns the last events, once the simulation has read its whole history. */
async function wholeTimeline(client: EngineClient) {
  for (;;) {
    const timeline = await client.lab.timeline({ limit: 200 });
    if (timeline.read >= timeline.now) return timeline;
  }
}
