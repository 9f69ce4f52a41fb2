import { batched } from '../../views/batched';
import * as vscode from 'vscode';
import { escapeMarkdown } from '../../views/model/markdown';
import type { App } from '../app';
import { isReadingPage, pageEditor } from '../ui/columns';

/** The time within which changes are batched into one refresh, in milliseconds. */
const RENDER_DELAY = 200;

/** Provides read-only Markdown pages under one URI scheme, as previews if the editor has them. */
export class MarkdownPages implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #app: App;
  readonly #scheme: string;
  readonly #render: (key: string) => Promise<string>;
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly onDidChange = this.#changed.event;

  /** `render` returns the page for a key. If it throws, the page shows the error. */
  constructor(app: App, scheme: string, render: (key: string) => Promise<string>) {
    this.#app = app;
    this.#scheme = scheme;
    this.#render = render;
    app.context.subscriptions.push(this, vscode.workspace.registerTextDocumentContentProvider(scheme, this));
  }

  async provideTextDocumentContent(uri: vscode.Uri): Promise<string> {
    try {
      await this.#app.start();
      return await this.#render(uri.query);
    } catch (error) {
      return `${escapeMarkdown(error instanceof Error ? error.message : String(error))}\n`;
    }
  }

  async show(title: string, key: string): Promise<void> {
    const uri = vscode.Uri.from({ scheme: this.#scheme, path: `/${title.replace(/[\\/]/g, '_')}.md`, query: key });
    await vscode.workspace.openTextDocument(uri);
    this.#changed.fire(uri);
    try {
      if (isReadingPage())
        await vscode.commands.executeCommand('vscode.openWith', uri, pageEditor, vscode.ViewColumn.Two);
      else await vscode.commands.executeCommand('markdown.showPreview', uri);
    } catch {
      await vscode.window.showTextDocument(uri, { preview: true });
    }
  }

  readonly refresh = batched(() => {
    for (const { uri } of vscode.workspace.textDocuments) if (uri.scheme === this.#scheme) this.#changed.fire(uri);
  }, RENDER_DELAY);

  dispose(): void {
    this.refresh.cancel();
    this.#changed.dispose();
  }
}
