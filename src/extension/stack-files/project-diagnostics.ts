import { debounce } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { faultOfCode } from '../../rules/codes';
import { repositoryOf } from '../../stack/project/disk';
import { readProjectFile } from '../../stack/project/project-file';
import { pathOfUri } from '../stacks/files';
import { folderOf } from './context';
import { projectDiskOf, projectFilePattern } from './projects';
import { rangeOf } from './underlines';

/** The milliseconds between a keystroke and the check. */
const typingDelay = 250;

const isProjectFile = (document: vscode.TextDocument): boolean =>
  vscode.languages.match({ pattern: projectFilePattern }, document) > 0 && document.uri.scheme !== 'git';

/** Marks the mistakes in open project files as the user types. */
export function checkProjectFiles(): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection('swarmscope-project');

  async function check(document: vscode.TextDocument): Promise<void> {
    const { uri, version } = document;
    const disk = projectDiskOf(uri);
    const root = (await repositoryOf(folderOf(document), disk)) ?? folderOf(document);
    const { problems, ignore } = await readProjectFile(pathOfUri(uri), document.getText(), root, disk);
    if (document.version !== version || document.isClosed) return;

    const wrongCodes = ignore.flatMap(({ code, place }) => {
      const message = faultOfCode(code);
      return message ? new vscode.Diagnostic(rangeOf(document, place), message, vscode.DiagnosticSeverity.Warning) : [];
    });
    const mistakes = problems.map(({ place, message }) => new vscode.Diagnostic(rangeOf(document, place), message));
    const diagnostics = [...mistakes, ...wrongCodes];
    for (const diagnostic of diagnostics) diagnostic.source = 'swarmscope';
    collection.set(uri, diagnostics);
  }

  const checkSoon = debounce(() => vscode.workspace.textDocuments.filter(isProjectFile).map(check), typingDelay);
  checkSoon();
  return vscode.Disposable.from(
    collection,
    { dispose: checkSoon.cancel },
    vscode.workspace.onDidOpenTextDocument(checkSoon),
    vscode.workspace.onDidChangeTextDocument(({ document }) => isProjectFile(document) && checkSoon()),
    vscode.workspace.onDidCloseTextDocument(({ uri }) => collection.delete(uri)),
  );
}
