// Stands in for the module `vscode`. `editor` has what the user sees, and the user's answers.
import fs from 'node:fs/promises';
import path from 'node:path';
import type * as vscode from 'vscode';

export interface Notice {
  readonly severity: string;
  readonly text: string;
  readonly buttons: readonly string[];
  press(button: string): void;
}

interface Item {
  readonly label: string;
  readonly description?: string;
}

type Handler = (...values: unknown[]) => unknown;

export const editor = {
  /** The values of the settings, and those of them that the user's own settings have. */
  settings: {} as Record<string, unknown>,
  userSettings: {} as Record<string, unknown>,
  /** Texts by path. They hide the files on the disk. */
  files: new Map<string, string>(),
  /** The last list that the extension has made for itself. */
  list: undefined as unknown as QuickPick,
  handlers: new Map<string, Handler>(),
  /** The notifications in the bell, oldest first. */
  notices: [] as Notice[],
  onNotice: undefined as ((notice: Notice) => void) | undefined,
  /** The question and the details of each dialog so far. */
  dialogs: [] as string[],
  acceptsDialogs: true,
  /** The labels that the user picks next. A picker without such a label is cancelled. */
  picks: [] as string[],
  /** The entries of the last picker. */
  offered: [] as readonly Item[],
  /** The last message of a service's page. */
  page: undefined as { readonly header: { readonly title: string; readonly state: string } } | undefined,
  notebooks: [] as vscode.NotebookDocument[],
  kernel: undefined as vscode.NotebookController | undefined,
  /** The output of the last cell, and whether it succeeded. */
  cell: { output: '', success: undefined as boolean | undefined },
};

export class Disposable {
  constructor(readonly dispose: () => unknown) {}

  static from(...parts: { dispose(): unknown }[]): Disposable {
    return new Disposable(() => parts.map((part) => part.dispose()));
  }
}

export class EventEmitter<T> {
  readonly #listeners = new Set<(value: T) => unknown>();
  readonly event = (listener: (value: T) => unknown) => {
    this.#listeners.add(listener);
    return new Disposable(() => this.#listeners.delete(listener));
  };

  fire(value: T): void {
    for (const listener of [...this.#listeners]) listener(value);
  }

  dispose(): void {
    this.#listeners.clear();
  }
}

export class Uri {
  readonly path: string;

  constructor(
    readonly fsPath: string,
    readonly scheme = 'file',
  ) {
    this.path = fsPath;
  }

  static file = (file: string) => new Uri(file);
  static from = (parts: { scheme: string; path: string }) => new Uri(parts.path, parts.scheme);
  static parse = (text: string) => new Uri(text.replace('file://', ''));
  static joinPath = ({ fsPath }: Uri, ...parts: string[]) => new Uri(path.join(fsPath, ...parts));

  toString(): string {
    return `${this.scheme}://${this.fsPath}`;
  }
}

export class Position {
  constructor(
    readonly line: number,
    readonly character: number,
  ) {}

  translate = (lines: number, characters: number) => new Position(this.line + lines, this.character + characters);
}

export class Range {
  constructor(
    readonly start: Position,
    readonly end: Position,
  ) {}
}

export class MarkdownString {
  constructor(public value = '') {}

  appendText = (text: string) => Object.assign(this, { value: this.value + text });
  appendCodeblock = (text: string) => this.appendText(`${text}\n`);
}

/** Returns a class that keeps its first argument under a name. */
const keeping = (name: string) =>
  class {
    constructor(value: unknown) {
      Object.assign(this, { [name]: value });
    }
  };

export const CodeAction = keeping('title');
export const CompletionItem = keeping('label');
export const Hover = keeping('contents');
export const TabInputText = keeping('uri');

export class WorkspaceEdit {
  replace(): void {}
}

/** A list that the extension fills. The test plays the user with `user`. */
class QuickPick {
  value = '';
  placeholder = '';
  prompt = '';
  items: readonly Item[] = [];
  activeItems: readonly Item[] = [];
  selectedItems: readonly Item[] = [];
  state: 'hidden' | 'shown' | 'disposed' = 'hidden';
  readonly user: Partial<Record<'highlight' | 'type' | 'accept' | 'press' | 'pressInRow' | 'hide', Handler>> = {};

  #on = (action: keyof QuickPick['user']) => (listener: Handler) => {
    this.user[action] = listener;
    return nothing();
  };
  onDidChangeActive = this.#on('highlight');
  onDidChangeValue = this.#on('type');
  onDidAccept = this.#on('accept');
  onDidTriggerButton = this.#on('press');
  onDidTriggerItemButton = this.#on('pressInRow');
  onDidHide = this.#on('hide');
  show = () => (this.state = 'shown');
  dispose = () => (this.state = 'disposed');
}

class Plain {}

export {
  Plain as NotebookRange,
  Plain as RelativePattern,
  Plain as TabInputNotebook,
  Plain as TabInputWebview,
  Plain as ThemeColor,
  Plain as ThemeIcon,
  Plain as TreeItem,
};

export class NotebookData {
  constructor(readonly cells: readonly NotebookCellData[]) {}
}

export class NotebookCellData {
  metadata = {};

  constructor(
    readonly kind: number,
    readonly value: string,
  ) {}
}

export class NotebookCellOutput {
  constructor(readonly items: readonly string[]) {}
}

export const NotebookCellOutputItem = { stdout: (text: string) => text, text: (text: string) => text };
export const NotebookCellKind = { Markup: 1, Code: 2 };
export const CodeActionKind = { SourceFixAll: { append() {} } };
export const FileSystemError = {
  FileNotFound: (text: string) => Object.assign(new Error(text), { code: 'FileNotFound' }),
};
export const FileType = { File: 1, Directory: 2, SymbolicLink: 64 };
export const CompletionItemKind = {};
export const ConfigurationTarget = {};
export const NotebookControllerAffinity = {};
export const ProgressLocation = {};
export const QuickPickItemKind = {};
export const StatusBarAlignment = {};
export const TreeItemCollapsibleState = {};
export const ViewColumn = {};
export const env = { language: 'en' };
export const l10n = {};
export const extensions = { getExtension() {} };

const nothing = () => new Disposable(() => {});
const cancellation = { isCancellationRequested: false, onCancellationRequested: nothing };

export const languages = {
  registerCompletionItemProvider: nothing,
  registerHoverProvider: nothing,
  registerInlayHintsProvider: nothing,
};

export const commands = {
  registerCommand(id: string, run: Handler) {
    editor.handlers.set(id, run);
    return new Disposable(() => editor.handlers.delete(id));
  },
  executeCommand: async (id: string, ...values: unknown[]) => editor.handlers.get(id)?.(...values),
};

const showMessage =
  (severity: string) =>
  (text: string, ...buttons: (string | object)[]) =>
    new Promise((press) => {
      const [options, accept] = buttons;
      if (typeof options === 'object') {
        editor.dialogs.push(`${text} ${(options as vscode.MessageOptions).detail ?? ''}`.trim());
        return press(editor.acceptsDialogs ? accept : undefined);
      }

      const notice = { severity, text, buttons: buttons.map(String), press };
      editor.notices.push(notice);
      editor.onNotice?.(notice);
    });

function createWebviewPanel() {
  const closed = new EventEmitter<void>();
  const postMessage = async (message: { kind: string }) => {
    if (message.kind === 'page') editor.page = message as unknown as typeof editor.page;
  };
  return {
    visible: true,
    webview: { postMessage, onDidReceiveMessage: nothing },
    reveal() {},
    onDidChangeViewState: nothing,
    onDidDispose: closed.event,
    dispose: () => closed.fire(),
  };
}

export const window = {
  showInformationMessage: showMessage('information'),
  showWarningMessage: showMessage('warning'),
  showErrorMessage: showMessage('error'),
  async showQuickPick(items: readonly Item[]) {
    const wanted = editor.picks.shift();
    editor.offered = items;
    return wanted === undefined ? undefined : items.find(({ label }) => label.includes(wanted));
  },
  createQuickPick: () => (editor.list = new QuickPick()),
  showInputBox: async ({ value }: vscode.InputBoxOptions) => value,
  showTextDocument: async () => {},
  withProgress: (_: unknown, work: Handler) => work({ report() {} }, cancellation),
  createOutputChannel: () => ({ info() {}, warn() {}, error() {}, dispose() {} }),
  createTreeView: () => ({
    visible: true,
    selection: [],
    onDidChangeVisibility: nothing,
    onDidChangeSelection: nothing,
    onDidExpandElement: nothing,
    onDidCollapseElement: nothing,
    dispose() {},
  }),
  createWebviewPanel,
  visibleTextEditors: [],
  showNotebookDocument: async () => {},
  setStatusBarMessage: nothing,
  registerWebviewViewProvider: nothing,
  registerWebviewPanelSerializer: nothing,
  onDidChangeWindowState: nothing,
  onDidChangeVisibleTextEditors: nothing,
  tabGroups: { all: [], onDidChangeTabs: nothing, close() {} },
};

let serializer: vscode.NotebookSerializer | undefined;

async function openNotebookDocument(uri: Uri) {
  const open = editor.notebooks.find((notebook) => notebook.uri.toString() === uri.toString());
  if (open) return open;

  const data = await serializer?.deserializeNotebook(await fs.readFile(uri.fsPath), cancellation);
  const cells = data?.cells.map(({ kind, value, metadata }) => ({
    kind,
    metadata,
    document: { getText: () => value },
  }));
  const notebook = { uri, notebookType: 'swarmscope.lesson', getCells: () => cells, save: async () => true };
  editor.notebooks.push(notebook as unknown as vscode.NotebookDocument);
  return notebook;
}

const typeOf = (entry: { isDirectory(): boolean }) => (entry.isDirectory() ? FileType.Directory : FileType.File);
const throwNotFound = (error: Error) => Promise.reject(FileSystemError.FileNotFound(error.message));

const fileSystem = {
  async readFile({ fsPath }: Uri) {
    const text = editor.files.get(fsPath);
    return text === undefined ? fs.readFile(fsPath).catch(throwNotFound) : Buffer.from(text);
  },
  async stat({ fsPath }: Uri) {
    const text = editor.files.get(fsPath);
    if (text !== undefined) return { type: FileType.File, size: text.length };

    const found = await fs.stat(fsPath).catch(throwNotFound);
    return { type: typeOf(found), size: found.size };
  },
  async readDirectory({ fsPath }: Uri) {
    const files = [...editor.files.keys()].filter((file) => path.dirname(file) === fsPath);
    if (files.length > 0) return files.map((file) => [path.basename(file), FileType.File]);

    const entries = await fs.readdir(fsPath, { withFileTypes: true });
    return entries.map((entry) => [entry.name, typeOf(entry)]);
  },
  copy: (from: Uri, to: Uri) => fs.cp(from.fsPath, to.fsPath),
  async writeFile({ fsPath }: Uri, content: Uint8Array) {
    await fs.mkdir(path.dirname(fsPath), { recursive: true });
    await fs.writeFile(fsPath, content);
  },
};

/** Every watcher of files hears these events. */
export const fileChanges = new EventEmitter<Uri>();

export const workspace = {
  isTrusted: true,
  workspaceFolders: [],
  textDocuments: [],
  get notebookDocuments() {
    return editor.notebooks;
  },
  fs: fileSystem,
  findFiles: async (pattern: string) =>
    [...editor.files.keys()].filter((file) => path.matchesGlob(file, pattern)).map(Uri.file),
  createFileSystemWatcher: () => ({
    onDidCreate: nothing,
    onDidChange: fileChanges.event,
    onDidDelete: nothing,
    dispose() {},
  }),
  asRelativePath: (file: Uri | string) => path.basename(String(file)),
  getWorkspaceFolder() {},
  getConfiguration: () => ({
    get: (name: string) => editor.settings[name],
    inspect: (name: string) => ({ globalValue: editor.userSettings[name] }),
    async update(name: string, value: unknown) {
      editor.settings[name] = value;
      editor.userSettings[name] = value;
    },
  }),
  openNotebookDocument,
  registerNotebookSerializer(_: string, given: vscode.NotebookSerializer) {
    serializer = given;
    return nothing();
  },
  registerTextDocumentContentProvider: nothing,
  registerFileSystemProvider: nothing,
  onDidChangeConfiguration: nothing,
  onDidChangeTextDocument: nothing,
  onDidCloseTextDocument: nothing,
  onDidOpenNotebookDocument: nothing,
  onDidChangeNotebookDocument: nothing,
  onDidCloseNotebookDocument: nothing,
};

const createNotebookCellExecution = (cell: unknown) => ({
  cell,
  token: cancellation,
  start() {},
  async replaceOutput(outputs: readonly NotebookCellOutput[]) {
    editor.cell.output = outputs.flatMap(({ items }) => items).join('');
  },
  end(success: boolean | undefined) {
    editor.cell.success = success;
  },
});

export const notebooks = {
  createNotebookController() {
    const kernel = { createNotebookCellExecution, updateNotebookAffinity() {}, dispose() {} };
    editor.kernel = kernel as unknown as vscode.NotebookController;
    return kernel;
  },
  registerNotebookCellStatusBarItemProvider: nothing,
};
