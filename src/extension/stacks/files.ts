import * as path from 'node:path';
import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import { decodeTextFile } from '../../formats/text';
import type { LoadedStack } from '../../stack';
import { beforeDeploy, checkStackName, readStack, SourceDocument } from '../../stack';
import { variablesIn } from '../../stack/compose/template';
import { unsetVariables, variablesCausingRefusal } from '../../trials/plan/unset-variables';
import { t } from '../../views/model/l10n';
import { inSlices } from '../slices';
import type { StackDocuments } from '../stack-files/documents';
import type { StackCall } from './call';
import { fileRating } from './model/own-file';
import { stackNamePattern } from './run-form/protocol';

const fileName = /(stack|compose|swarm)[^/\\]*\.ya?ml$/i;

/**
 * Returns a command's stack file: its argument, the active editor's file, or the user's pick. If the active tab isn't a
 * text editor, such as a plan or the topology, uses the only visible stack file.
 */
export async function chooseFile(documents: StackDocuments, call: StackCall): Promise<vscode.Uri | undefined> {
  if (call.file) return call.file;
  const known = call.stack === undefined ? undefined : documents.names.fileOf(call.stack);
  // Check that the remembered file still exists, because it may have been renamed.
  if (known && (call.isProgram || (await readerFor(known)(pathOfUri(known)).catch(() => undefined)))) return known;
  if (call.isProgram) throw new Error('"file" is missing: the path of a stack file');
  const { activeTextEditor, visibleTextEditors } = vscode.window;
  const shown = new Set((activeTextEditor ? [activeTextEditor] : visibleTextEditors).map(({ document }) => document));
  const [meant, another] = [...shown].filter((document) => documents.isStackDocument(document));
  if (call.stack === undefined && meant && !another) return meant.uri;
  const found = await vscode.workspace.findFiles('**/*.{yml,yaml}', '**/node_modules/**', 2_000);
  const item = (uri: vscode.Uri) => ({ label: baseName(uri), description: vscode.workspace.asRelativePath(uri), uri });
  const own = call.stack === undefined ? [] : await filesOfStack(documents, call.stack, found);
  const others = found
    .filter((uri) => !own.includes(uri) && (fileName.test(uri.path) || documents.names.known(uri) !== undefined))
    .map(item)
    .sort((a, b) => (a.description < b.description ? -1 : 1));
  const browse = { label: `$(folder-opened) ${t('Another file…')}`, description: '', uri: undefined };
  const title = call.stack === undefined ? t('Choose a stack file') : t('Choose the file of the stack {0}', call.stack);
  // Order the list so that pressing Enter alone never deploys another stack's file under this stack's name.
  const items = call.stack === undefined ? [...others, browse] : [...own.map(item), browse, ...others];
  const picked = items.length > 1 ? await vscode.window.showQuickPick(items, { title }) : browse;
  if (!picked || picked.uri) return picked?.uri;
  const opened = await vscode.window.showOpenDialog({ title, filters: { YAML: ['yml', 'yaml'] } });
  return opened?.[0];
}

/** Returns the files that a running stack may have come from, the most likely one first. */
async function filesOfStack(
  documents: StackDocuments,
  stack: string,
  files: readonly vscode.Uri[],
): Promise<vscode.Uri[]> {
  const ratingOf = fileRating(stack, documents.runningServices());
  const rate = async (file: vscode.Uri) => {
    if ((documents.names.known(file) ?? stack) !== stack) return 0;
    const text = await readerFor(file)(pathOfUri(file)).then(decodeTextFile, () => '');
    if (!/(?:^|[{,])\s{0,8}["']?services["']? *:/m.test(text)) return 0;
    const document = await inSlices(SourceDocument.parseInSteps(text), () => true);
    return ratingOf(file.path, document?.value);
  };
  const rated: { readonly file: vscode.Uri; readonly rating: number }[] = [];
  const waiting = files.values();
  const work = async () => {
    for (const file of waiting) rated.push({ file, rating: await rate(file) });
  };
  await Promise.all(Array.from({ length: 8 }, work));
  return rated
    .filter(({ rating }) => rating > 0)
    .sort((a, b) => b.rating - a.rating || (a.file.path < b.file.path ? -1 : 1))
    .map(({ file }) => file);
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

/** Returns the URI of a path on the file system of a stack file. */
export const fileBeside = (file: vscode.Uri, name: string): vscode.Uri =>
  file.scheme === 'file' ? vscode.Uri.file(name) : file.with({ path: name });

/**
 * Returns a reader for the files beside a stack file, which prefers unsaved editor text. Its errors have Node's codes.
 */
export function readerFor(file: vscode.Uri): (path: string) => Promise<Uint8Array> {
  return async (name) => {
    const uri = fileBeside(file, name);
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

export const pathOfUri = (file: vscode.Uri): string => (file.scheme === 'file' ? file.fsPath : file.path);

/** Reads a stack file as `docker stack deploy` does in this environment. */
export function loadFile(
  file: vscode.Uri,
  env: Readonly<Record<string, string>>,
  read = readerFor(file),
): Promise<LoadedStack> {
  const name = pathOfUri(file);
  return readStack([name], { folder: path.dirname(name), env, read });
}

export const usesVariables = (loaded: LoadedStack): boolean =>
  unsetVariables(loaded, {}).length > 0 ||
  loaded.sources.some(({ templates }) => templates.some(({ text }) => variablesIn(text).length > 0));

/** If the `docker` command would refuse the stack, throws its error and names the unset variables that cause it. */
export async function throwRefusal(loaded: LoadedStack, env: Readonly<Record<string, string>>): Promise<void> {
  const { refusal } = beforeDeploy(loaded);
  if (refusal === undefined) return;
  const cause = await variablesCausingRefusal(refusal, loaded, env);
  throw new Error([refusal.trimEnd(), ...(cause ? [formatMessage(cause, t)] : [])].join('\n'));
}
