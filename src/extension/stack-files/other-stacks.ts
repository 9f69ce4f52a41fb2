// Reads the other stacks of a file's project, for checks, completion and snippets.

import { debounce } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { loadStack } from '../../stack';
import { StackView } from '../../stack/checks/stack-view';
import type { OpenedProject, OpenedStack } from '../../stack/project/open';
import { asChosen } from '../analysis/open';
import { fileBeside, pathOfUri, readerFor } from '../stacks/files';
import type { StackDocuments } from './documents';
import { openInWorkspace } from './projects';

/** The milliseconds for which the files must rest before the open ones are checked again. */
const settleTime = 500;

/** Caches the stacks of the workspace. */
export class OtherStacks implements vscode.Disposable {
  readonly #searches = new Map<string, Promise<OpenedProject>>();
  readonly #views = new Map<string, Promise<StackView | undefined>>();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #subscriptions: vscode.Disposable[];
  readonly #fireSoon = debounce(() => this.#changed.fire(), settleTime);

  constructor(private readonly documents: StackDocuments) {
    const watcher = vscode.workspace.createFileSystemWatcher('**/*.{yml,yaml,toml}');
    this.#subscriptions = [
      watcher,
      this.#changed,
      watcher.onDidCreate(() => this.#forget()),
      watcher.onDidDelete(() => this.#forget()),
      watcher.onDidChange(() => this.#forget()),
      documents.variables.onDidChange(() => this.#forget()),
    ];
  }

  #forget(): void {
    if (this.#searches.size === 0) return;

    this.#searches.clear();
    this.#views.clear();
    this.#fireSoon();
  }

  /** Returns the other stacks of a file's project whose text matches `mention`. It parses no others. */
  async beside(document: vscode.TextDocument, mention: RegExp): Promise<StackView[]> {
    const { uri } = document;
    const { neighbours } = await this.open(uri);

    const views: StackView[] = [];
    for (const stack of neighbours.filter(({ files }) => !files.includes(pathOfUri(uri)))) {
      const key = [mention, stack.name, ...stack.files].join('\n');
      const loading = this.#views.get(key) ?? this.#load(uri, stack, mention).catch(() => undefined);
      this.#views.set(key, loading);

      const view = await loading;
      if (view) views.push(view);
    }
    return views;
  }

  /** Opens a file's project. A mistake in the project file is underlined there, and the file then stands alone. */
  open(file: vscode.Uri): Promise<OpenedProject> {
    const files = [pathOfUri(file)] as const;
    const alone = { stacks: [{ files, variables: [], isUnlisted: true }], neighbours: [], folders: [] };

    const search = this.#searches.get(file.toString()) ?? openInWorkspace(file, { files }).catch(() => alone);
    this.#searches.set(file.toString(), search);
    return search;
  }

  async #load(near: vscode.Uri, stack: OpenedStack, mention: RegExp): Promise<StackView | undefined> {
    const read = readerFor(near);
    const files = [];
    for (const path of stack.files)
      files.push({ name: fileBeside(near, path).toString(), text: decodeTextFile(await read(path)) });
    if (!files.some(({ text }) => mention.test(text))) return undefined;

    const base = fileBeside(near, stack.files[0]);
    const { env } = await this.documents.variables.of(asChosen(this.documents, stack, base));
    const folder = pathOfUri(vscode.Uri.joinPath(base, '..'));
    return new StackView(loadStack({ files, folder, env, keepUnset: true }), stack.name);
  }

  dispose(): void {
    this.#fireSoon.cancel();
    for (const subscription of this.#subscriptions) subscription.dispose();
  }
}
