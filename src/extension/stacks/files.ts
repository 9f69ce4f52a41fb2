import * as path from 'node:path';
import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import type { LoadedStack } from '../../stack';
import { beforeDeploy, checkStackName, readStack } from '../../stack';
import { variablesIn } from '../../stack/compose/template';
import { unsetVariables, variablesBehind } from '../../stack/plan/unset-variables';
import { t } from '../../views/model/l10n';
import type { StackDocuments } from '../stack-files/documents';
import type { StackCall } from './call';
import { stackNamePattern } from './run-form/protocol';

const fileName = /(stack|compose|swarm)[^/\\]*\.ya?ml$/i;

/**
 * Returns a command's stack file: its argument, the active editor's file, or the user's pick. If a page such as a plan
 * or the topology is in front, it takes the stack file beside that.
 */
export async function chooseFile(documents: StackDocuments, call: StackCall): Promise<vscode.Uri | undefined> {
  const known = call.file ?? (call.stack === undefined ? undefined : documents.names.fileOf(call.stack));
  if (known) return known;
  if (call.isProgram) throw new Error('"file" is missing: the path of a stack file');
  const { activeTextEditor, visibleTextEditors } = vscode.window;
  const shown = new Set((activeTextEditor ? [activeTextEditor] : visibleTextEditors).map(({ document }) => document));
  const [meant, another] = [...shown].filter((document) => documents.isStackDocument(document));
  if (call.stack === undefined && meant && !another) return meant.uri;
  const found = await vscode.workspace.findFiles('**/*.{yml,yaml}', '**/node_modules/**', 2_000);
  const items = found
    .filter((uri) => fileName.test(uri.path))
    .map((uri) => ({ label: path.posix.basename(uri.path), description: vscode.workspace.asRelativePath(uri), uri }))
    .sort((a, b) => (a.description < b.description ? -1 : 1));
  const browse = { label: `$(folder-opened) ${t('Another file…')}`, description: '', uri: undefined };
  const title = call.stack === undefined ? t('Choose a stack file') : t('Choose the file of the stack {0}', call.stack);
  const picked = items.length > 0 ? await vscode.window.showQuickPick([...items, browse], { title }) : browse;
  if (!picked || picked.uri) return picked?.uri;
  const opened = await vscode.window.showOpenDialog({ title, filters: { YAML: ['yml', 'yaml'] } });
  return opened?.[0];
}

/** Returns a file's stack name. Prompts the first time, then remembers it. */
export async function nameStack(
  documents: StackDocuments,
  file: vscode.Uri,
  options: { readonly again?: boolean } = {},
): Promise<string | undefined> {
  const { names } = documents;
  const known = names.known(file);
  if (known !== undefined && !options.again) return known;
  const stack = await vscode.window.showInputBox({
    title: t('Name of the stack'),
    prompt: t('All names in the stack start with this name. Swarmscope remembers it for {0}.', baseName(file)),
    value: names.of(file),
    validateInput: (value) => nameProblem(value),
  });
  if (stack !== undefined) await names.remember(file, stack);
  return stack;
}

function nameProblem(name: string): string | undefined {
  try {
    checkStackName(name);
  } catch (error) {
    return (error as Error).message;
  }
  return stackNamePattern.test(name)
    ? undefined
    : t('Use letters, digits, "-" and "_". Start and end with a letter or digit.');
}

export const baseName = (file: vscode.Uri): string => path.posix.basename(file.path);

/**
 * Returns a reader for the files beside a stack file, which prefers unsaved editor text. Its errors have Node's codes.
 */
export function readerFor(file: vscode.Uri): (path: string) => Promise<Uint8Array> {
  return async (name) => {
    const uri = file.scheme === 'file' ? vscode.Uri.file(name) : file.with({ path: name });
    const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
    if (open?.isDirty) return new TextEncoder().encode(open.getText());
    try {
      return await vscode.workspace.fs.readFile(uri);
    } catch (error) {
      throw Object.assign(new Error((error as Error).message), {
        code: codes[(error as { code?: string }).code ?? ''],
      });
    }
  };
}

const codes: Readonly<Record<string, string>> = {
  FileNotFound: 'ENOENT',
  NoPermissions: 'EACCES',
  FileIsADirectory: 'EISDIR',
};

export const nameOf = (file: vscode.Uri): string => (file.scheme === 'file' ? file.fsPath : file.path);

/** Reads a stack file as `docker stack deploy` does in this environment. */
export function loadFile(file: vscode.Uri, env: Readonly<Record<string, string>>): Promise<LoadedStack> {
  const name = nameOf(file);
  return readStack([name], { folder: path.dirname(name), env, read: readerFor(file) });
}

export const usesVariables = (loaded: LoadedStack): boolean =>
  unsetVariables(loaded, {}).length > 0 ||
  loaded.sources.some(({ templates }) => templates.some(({ text }) => variablesIn(text).length > 0));

/** If the `docker` command would refuse the stack, throws its error and names the unset variables that cause it. */
export async function throwRefusal(loaded: LoadedStack, env: Readonly<Record<string, string>>): Promise<void> {
  const { refusal } = beforeDeploy(loaded);
  if (refusal === undefined) return;
  const cause = await variablesBehind(refusal, loaded, env);
  throw new Error([refusal.trimEnd(), ...(cause ? [formatMessage(cause, t)] : [])].join('\n'));
}
