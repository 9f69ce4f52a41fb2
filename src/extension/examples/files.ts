import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { examples } from './catalogue';

const SCHEME = 'swarmscope-example';

/** Returns the URI under which the editor opens an example's stack file. */
export const exampleUri = (id: string): vscode.Uri => vscode.Uri.from({ scheme: SCHEME, path: `/${id}-stack.yml` });

export const isExample = (uri: vscode.Uri): boolean => uri.scheme === SCHEME;

/** Serves the bundled stack files under a read-only URI scheme, so that the installed files can't be edited. */
export function registerExampleFiles(context: vscode.ExtensionContext): vscode.Disposable {
  const packaged = (uri: vscode.Uri): vscode.Uri => {
    const example = examples.find(({ id }) => exampleUri(id).path === uri.path);
    if (!example) throw vscode.FileSystemError.FileNotFound(uri);
    return vscode.Uri.joinPath(context.extensionUri, 'examples', example.file);
  };
  const refuse = (): never => {
    throw vscode.FileSystemError.NoPermissions();
  };
  const never = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  const note = new vscode.MarkdownString(
    `${t('This example is read-only.')} [${t('Save a copy of the file to edit it')}](command:workbench.action.files.saveAs)`,
  );
  note.isTrusted = { enabledCommands: ['workbench.action.files.saveAs'] };
  const files: vscode.FileSystemProvider = {
    onDidChangeFile: never.event,
    watch: () => new vscode.Disposable(() => {}),
    stat: async (uri) => vscode.workspace.fs.stat(packaged(uri)),
    readFile: async (uri) => vscode.workspace.fs.readFile(packaged(uri)),
    readDirectory: () => [],
    createDirectory: refuse,
    writeFile: refuse,
    delete: refuse,
    rename: refuse,
  };
  return vscode.Disposable.from(
    never,
    vscode.workspace.registerFileSystemProvider(SCHEME, files, { isReadonly: note, isCaseSensitive: true }),
  );
}
