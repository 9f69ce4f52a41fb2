import * as vscode from 'vscode';
import type { TaskExplanation } from '../../api';
import { messageOf } from '../../api/errors';
import { readObservation } from '../../diagnosis';
import { explainTask } from '../../diagnosis/explain';
import { explanationPage } from '../../views/model/explain';
import { escapeMarkdown } from '../../views/model/markdown';
import type { App } from '../app';
import { VirtualDocuments } from './virtual-documents';

const SCHEME = 'swarmscope-why';

/** Provides read-only Markdown pages that explain a task's placement, and refreshes them when the task changes. */
export class ExplanationDocuments {
  readonly #app: App;
  readonly #documents: VirtualDocuments;

  constructor(app: App) {
    this.#app = app;
    this.#documents = new VirtualDocuments(app.context, SCHEME, (uri) => this.#render(uri));
    const stop = app.model.onDidChange(({ tasks }) => this.#documents.reloadOpen(({ query }) => tasks.has(query)));
    app.context.subscriptions.push({ dispose: stop });
  }

  async #render(uri: vscode.Uri): Promise<string> {
    await this.#app.start();
    const name = uri.path.replace(/^\/|\.md$/g, '');
    try {
      return explanationPage(name, await this.explain(uri.query), this.#app.real !== undefined);
    } catch (error) {
      return `${escapeMarkdown(messageOf(error))}\n`;
    }
  }

  /**
   * Explains a task's placement. A simulation remembers its scheduler's decision; for a real swarm, the filters run
   * again.
   */
  async explain(id: string): Promise<TaskExplanation> {
    const { client, real } = this.#app;
    if (real === undefined) return client.lab.explain(id);
    return explainTask(await readObservation(client, { gossip: false, counts: () => false }), id);
  }

  /** Opens a task's page, as a Markdown preview if the editor has one. */
  async show(id: string, name: string): Promise<void> {
    const uri = vscode.Uri.from({ scheme: SCHEME, path: `/${name.replaceAll('/', '_')}.md`, query: id });
    this.#documents.reload(uri);
    await vscode.workspace.openTextDocument(uri);
    try {
      await vscode.commands.executeCommand('markdown.showPreview', uri);
    } catch {
      await vscode.window.showTextDocument(uri, { preview: true });
    }
  }
}
