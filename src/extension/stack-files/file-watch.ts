import * as vscode from 'vscode';
import { placeOf } from '../stacks/files';

/** Calls back when one of some files is edited, saved, created or deleted, or when its unsaved edits are dropped. */
export class FileWatch implements vscode.Disposable {
  readonly #files = new Set<string>();
  readonly #folders = new Set<string>();
  readonly #subscriptions: vscode.Disposable[];
  #isDisposed = false;

  constructor(private readonly onChange: (file: vscode.Uri) => void) {
    this.#subscriptions = [
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#notice(document.uri)),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => this.#notice(uri)),
    ];
  }

  /** Watches a file, which needn't exist yet. */
  add(file: vscode.Uri): void {
    this.#files.add(file.toString());
    const folder = vscode.Uri.joinPath(placeOf(file), '..');
    if (this.#isDisposed || this.#folders.has(folder.toString())) return;
    this.#folders.add(folder.toString());
    const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(folder, '*'));
    for (const on of [watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete]) on((uri) => this.#notice(uri));
    this.#subscriptions.push(watcher);
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  #notice(file: vscode.Uri): void {
    if (this.#files.has(file.toString())) this.onChange(file);
  }
}
