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
  settings: {} as Record<string, unknown>,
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
  readonly scheme = 'file';
  readonly path: string;

  constructor(readonly fsPath: string) {
    this.path = fsPath;
  }

  static file = (file: string) => new Uri(file);
  static parse = (text: string) => new Uri(text);
  static joinPath = ({ fsPath }: Uri, ...parts: string[]) => new Uri(path.join(fsPath, ...parts));

  toString(): string {
    return this.fsPath;
  }
}

class Plain {}

export {
  Plain as MarkdownString,
  Plain as NotebookRange,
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
export const NotebookControllerAffinity = {};
export const ProgressLocation = {};
export const QuickPickItemKind = {};
export const StatusBarAlignment = {};
export const TreeItemCollapsibleState = {};
export const ViewColumn = {};
export const env = { language: 'en' };
export const languages = { registerInlayHintsProvider: () => nothing() };
export const extensions = { getExtension() {} };

const nothing = () => new Disposable(() => {});
const cancellation = { isCancellationRequested: false, onCancellationRequested: nothing };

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
  tabGroups: { all: [], onDidChangeTabs: nothing },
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

export const workspace = {
  isTrusted: true,
  workspaceFolders: [],
  textDocuments: [],
  get notebookDocuments() {
    return editor.notebooks;
  },
  fs: {
    readFile: ({ fsPath }: Uri) => fs.readFile(fsPath),
    readDirectory: async ({ fsPath }: Uri) => (await fs.readdir(fsPath)).map((name) => [name]),
    copy: (from: Uri, to: Uri) => fs.cp(from.fsPath, to.fsPath),
  },
  getConfiguration: () => ({ get: (name: string) => editor.settings[name], inspect() {} }),
  openNotebookDocument,
  registerNotebookSerializer(_: string, given: vscode.NotebookSerializer) {
    serializer = given;
    return nothing();
  },
  registerTextDocumentContentProvider: nothing,
  onDidChangeConfiguration: nothing,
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
