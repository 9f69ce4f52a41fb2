import * as vscode from 'vscode';
import { textOf } from '../formats/text';
import { namesDocker } from './scripts/context';
import { isKubernetes } from './stack-files/model/stack-file';

const most = { files: 2_000, bytes: 4_000_000 };

/** Lists the workspace's files whose text passes a test under a context key, and follows their changes. */
function listFiles(key: string, pattern: string, test: (text: string) => boolean): vscode.Disposable {
  const { fs } = vscode.workspace;
  const listed = new Map<string, vscode.Uri>();
  const due = new Map<string, vscode.Uri>();
  const passes = async (file: vscode.Uri) =>
    (await fs.stat(file)).size <= most.bytes && test(textOf(await fs.readFile(file)));
  let isReading = false;
  const read = async (...files: vscode.Uri[]): Promise<void> => {
    for (const file of files) if (!file.path.includes('/node_modules/')) due.set(file.toString(), file);
    if (isReading) return;
    isReading = true;
    for (const [name, file] of due) {
      due.delete(name);
      if (await passes(file).catch(() => false)) listed.set(name, file);
      else listed.delete(name);
    }
    isReading = false;
    await vscode.commands.executeCommand('setContext', key, [...listed.values()]);
  };
  const search = async () => read(...(await vscode.workspace.findFiles(pattern, '**/node_modules/**', most.files)));
  const watcher = vscode.workspace.createFileSystemWatcher(pattern);
  void search();
  return vscode.Disposable.from(
    watcher,
    ...[watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete].map((on) => on(read)),
    // The watcher doesn't report the files of a folder that moves.
    vscode.workspace.onDidRenameFiles(search),
    vscode.workspace.onDidChangeWorkspaceFolders(search),
  );
}

/** A menu of the Explorer knows only a file's name. These lists keep our entries away from other tools' files. */
export function registerExplorerMenus({ subscriptions }: vscode.ExtensionContext): void {
  subscriptions.push(
    listFiles('swarmscope.kubernetesFiles', '**/*{[Ss]tack,[Cc]ompose,[Ss]warm}*.{yml,yaml}', isKubernetes),
    listFiles('swarmscope.dockerScripts', '**/*.{sh,bash,zsh}', namesDocker),
  );
}
