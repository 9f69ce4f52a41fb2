import * as vscode from 'vscode';
import { messageOf } from '../../../api/errors';
import type { Edit, EditedFile } from '../../../terminal/shell/machine';
import { t } from '../../../views/model/l10n';

const SCHEME = 'swarmscope-edit';

/** The files that terminal commands are editing, with their last content, keyed by URI query. */
const edited = new Map<string, { readonly file: EditedFile; content: Uint8Array; mtime: number }>();
let count = 0;

function entryOf(uri: vscode.Uri) {
  const entry = edited.get(uri.query);
  if (entry?.file.path === uri.path) return entry;
  throw vscode.FileSystemError.FileNotFound(
    t('{0} is no longer open for editing. Run the edit command again in the Swarm terminal.', uri.path),
  );
}

const tabsOf = (uri: vscode.Uri): vscode.Tab[] =>
  vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .filter(({ input }) => input instanceof vscode.TabInputText && String(input.uri) === String(uri));

/**
 * Implements `nano` and `vi` with an editor tab. Saving goes through the shell, because the file may be on a simulated
 * machine.
 */
export const editInTab: Edit = async (file, signal) => {
  const uri = vscode.Uri.from({ scheme: SCHEME, path: file.path, query: `${Date.now()}-${++count}` });
  edited.set(uri.query, { file, content: file.content, mtime: Date.now() });
  let listening: vscode.Disposable | undefined;
  try {
    await vscode.window.showTextDocument(uri, { preview: false });
    file.say(
      `\x1b[2m${t('The file is open in the editor. Save it, and close its tab to let the command continue.')}\x1b[0m`,
    );
    await new Promise<void>((resolve) => {
      const check = (): void => {
        if (signal.aborted || tabsOf(uri).length === 0) resolve();
      };
      listening = vscode.window.tabGroups.onDidChangeTabs(check);
      signal.addEventListener('abort', check);
      if (signal.aborted) resolve();
    });
  } finally {
    listening?.dispose();
    // Stop tracking the file: the terminal may switch to a real swarm, where the same path is a real file.
    edited.delete(uri.query);
  }
  // Leave a tab with unsaved text open, so that the user can copy the text.
  await vscode.window.tabGroups.close(tabsOf(uri).filter(({ isDirty }) => !isDirty));
  if (!signal.aborted) await vscode.commands.executeCommand('workbench.action.terminal.focus');
};

export function registerEditedFiles(): vscode.Disposable {
  const never = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  const refuse = (): never => {
    throw vscode.FileSystemError.NoPermissions();
  };
  const files: vscode.FileSystemProvider = {
    onDidChangeFile: never.event,
    watch: () => new vscode.Disposable(() => {}),
    stat(uri) {
      const { content, mtime } = entryOf(uri);
      return { type: vscode.FileType.File, ctime: 0, mtime, size: content.length };
    },
    readFile: (uri) => entryOf(uri).content,
    async writeFile(uri, content) {
      const entry = entryOf(uri);
      await entry.file.save(content).catch((error: unknown) => {
        throw vscode.FileSystemError.Unavailable(messageOf(error));
      });
      Object.assign(entry, { content, mtime: Date.now() });
    },
    readDirectory: () => [],
    // Must not fail: the editor creates a file's folders before it writes a file that no longer exists.
    createDirectory: () => {},
    delete: refuse,
    rename: refuse,
  };
  return vscode.Disposable.from(
    never,
    vscode.workspace.registerFileSystemProvider(SCHEME, files, { isCaseSensitive: true }),
  );
}
