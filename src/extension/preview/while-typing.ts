import * as vscode from 'vscode';
import { setting } from '../cluster/settings';
import { placeOf } from '../stacks/files';
import type { SessionContext } from './session';
import { PreviewSession } from './session';

/** Underlines the problems of a trial while a stack file is visible and no preview does that already. */
export class UnderlinesWhileTyping implements vscode.Disposable {
  readonly #subscriptions: vscode.Disposable[];
  #session: PreviewSession | undefined;

  constructor(
    private readonly context: SessionContext,
    private readonly hasPreview: () => boolean,
  ) {
    // A file may become a stack file as the user types, and the checks notice that first.
    const events = [
      vscode.window.onDidChangeVisibleTextEditors,
      vscode.window.onDidChangeActiveTextEditor,
      vscode.workspace.onDidChangeConfiguration,
      context.checks.onDidChange,
    ];
    this.#subscriptions = events.map((on) => on(() => this.update()));
  }

  update(): void {
    const { activeTextEditor, visibleTextEditors } = vscode.window;
    const editors = this.hasPreview() ? [] : [...(activeTextEditor ? [activeTextEditor] : []), ...visibleTextEditors];
    const file = editors.find(({ document }) => this.#isWanted(document))?.document.uri;
    if (file?.toString() === this.#session?.subject.file.toString()) return;

    if (file) {
      this.#session ??= new PreviewSession(this.context, { file });
      this.#session.follow({ file });
    } else {
      this.#session?.dispose();
      this.#session = undefined;
    }
  }

  #isWanted(document: vscode.TextDocument): boolean {
    // A file that can't be edited is another version of one, as on the left side of a diff.
    return (
      this.context.documents.isStackDocument(document) &&
      vscode.workspace.fs.isWritableFileSystem(placeOf(document.uri).scheme) === true &&
      setting('stackFiles.check', document) &&
      setting('stackFiles.checkConnections', document)
    );
  }

  dispose(): void {
    this.#session?.dispose();
    for (const subscription of this.#subscriptions.splice(0)) subscription.dispose();
  }
}
