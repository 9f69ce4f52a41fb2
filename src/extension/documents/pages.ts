import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { batched } from '../../views/batched';
import { escapeMarkdown } from '../../views/model/markdown';
import type { App } from '../app';
import { isReadingPage, pageEditor } from '../ui/columns';
import { VirtualDocuments } from './virtual-documents';

/** The time within which changes are batched into one refresh, in milliseconds. */
const RENDER_DELAY = 200;

/** Provides read-only Markdown pages under one URI scheme, as previews if the editor has them. */
export class MarkdownPages {
  readonly #scheme: string;
  readonly #documents: VirtualDocuments;

  /** `render` returns the page for a key. If it throws, the page shows the error. */
  constructor(app: App, scheme: string, render: (key: string) => Promise<string>) {
    this.#scheme = scheme;
    this.#documents = new VirtualDocuments(app.context, scheme, async ({ query }) => {
      try {
        await app.start();
        return await render(query);
      } catch (error) {
        return `${escapeMarkdown(messageOf(error))}\n`;
      }
    });
    app.context.subscriptions.push({ dispose: this.refresh.cancel });
  }

  async show(title: string, key: string): Promise<void> {
    const uri = vscode.Uri.from({ scheme: this.#scheme, path: `/${title.replace(/[\\/]/g, '_')}.md`, query: key });
    await vscode.workspace.openTextDocument(uri);
    this.#documents.reload(uri);
    try {
      if (isReadingPage())
        await vscode.commands.executeCommand('vscode.openWith', uri, pageEditor, vscode.ViewColumn.Two);
      else await vscode.commands.executeCommand('markdown.showPreview', uri);
    } catch {
      await vscode.window.showTextDocument(uri, { preview: true });
    }
  }

  readonly refresh = batched(() => this.#documents.reloadOpen(() => true), RENDER_DELAY);
}
