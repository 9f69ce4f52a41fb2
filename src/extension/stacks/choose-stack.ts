// Finds out which stack a command means: its name and its files.

import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { checkStackName, SourceDocument } from '../../stack';
import { baseFileOf } from '../../stack/checks';
import type { OpenedStack } from '../../stack/project/open';
import { projectFileNames } from '../../stack/project/types';
import { t } from '../../views/model/l10n';
import { inSlices } from '../slices';
import type { StackDocuments } from '../stack-files/documents';
import {
  declaredStacks,
  openInWorkspace,
  originInProject,
  projectAbove,
  workspaceProjects,
} from '../stack-files/projects';
import { notify } from '../ui/notify';
import type { StackCall } from './call';
import type { StackOrigin } from './files';
import { baseName, fileBeside, loadFile, pathOfUri, readerFor } from './files';
import { fileRating } from './model/own-file';
import type { Connection } from './real/settings';
import { listStacksOfFile } from './real/settings';
import { stackNamePattern } from './run-form/protocol';

export interface ChosenStack extends StackOrigin {
  readonly stack: string;
}

/**
 * Returns a command's stack, or undefined if the user cancels. The project file supplies its name and files. Without
 * one, the user is asked for the name once for each swarm, unless `asksName` is false. Of the stacks that share
 * a file, those of the connected swarm come first.
 */
export async function chooseStack(
  documents: StackDocuments,
  call: StackCall,
  { asksName = !call.isProgram, connection }: { readonly asksName?: boolean; readonly connection?: Connection } = {},
): Promise<ChosenStack | undefined> {
  const file = await chooseFile(documents, call);
  if (!file) return undefined;

  const project = await projectAbove(file);
  const listed = await listStacksOfFile(project, file, connection);
  const declared = listed.map(({ name }) => name);
  let stack = call.stack;
  if (declared.length > 0) stack ??= await chooseDeclared(declared, file, call);

  const searched = declared.length > 0 ? undefined : await searchedStackOf(file);
  const deployed = searched?.isNameGuessed ? undefined : searched;
  const suggested = documents.names.known(file) ?? deployed?.name ?? documents.names.of(file, searched?.name);
  if (declared.length === 0) stack ??= asksName ? await nameStack(documents, file, suggested) : suggested;
  if (stack === undefined) return undefined;

  const origin = originInProject(
    project,
    file,
    stack,
    listed.find(({ name }) => name === stack),
  );
  if (origin.declared || (call.isProgram && call.file)) return { ...origin, stack };

  const last = documents.names.fileOf(stack);
  const lastFiles = last && (await withBase(last));
  const isPart = lastFiles?.some((part) => part.toString() === file.toString());
  // A base file keeps the override with which its stack runs on this swarm.
  if (lastFiles && isPart && lastFiles.length > 1) return { ...origin, stack, files: lastFiles };

  const files = deployed?.name === stack ? originInProject(deployed.project, file, stack).files : await withBase(file);
  return { ...origin, stack, files };
}

/** Returns a file's stack as the search finds it. One that a deploy command names comes first. */
async function searchedStackOf(file: vscode.Uri): Promise<OpenedStack | undefined> {
  const { stacks = [] } = (await openInWorkspace(file, { files: [pathOfUri(file)] }).catch(() => undefined)) ?? {};
  return stacks.find(({ isNameGuessed }) => !isNameGuessed) ?? stacks[0];
}

async function chooseDeclared(names: string[], file: vscode.Uri, call: StackCall): Promise<string | undefined> {
  if (names.length === 1) return names[0];
  if (call.isProgram) throw new Error(`"stack" is missing: the project uses this file for ${names.join(', ')}`);

  const items = names.map((label) => ({ label }));
  const title = t('Several stacks use the file {0}. Choose one of them', baseName(file));
  return (await vscode.window.showQuickPick(items, { title }))?.label;
}

/** Returns a file, after the base file beside it if it is an override. */
export async function withBase(file: vscode.Uri): Promise<StackOrigin['files']> {
  const beside = (name: string) => vscode.Uri.joinPath(file, '..', name);
  const read = (name: string) => readerFor(file)(pathOfUri(beside(name))).then(decodeTextFile);
  const loaded = await loadFile(file, {}).catch(() => undefined);
  const base = loaded && (await baseFileOf(loaded, baseName(file), read));
  return base ? [beside(base.name), file] : [file];
}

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

  const declared = call.stack === undefined ? undefined : await declaredFileOf(call.stack);
  if (declared) return declared;
  if (call.isProgram) throw new Error('"file" is missing: the path of a stack file');

  const { activeTextEditor, visibleTextEditors } = vscode.window;
  const shown = new Set((activeTextEditor ? [activeTextEditor] : visibleTextEditors).map(({ document }) => document));
  const [meant, another] = [...shown].filter((document) => documents.isStackDocument(document));
  if (call.stack === undefined && meant && !another) return meant.uri;

  const found = await vscode.workspace.findFiles('**/*.{yml,yaml}', '**/node_modules/**', 2_000);
  const item = (uri: vscode.Uri) => ({ label: baseName(uri), description: vscode.workspace.asRelativePath(uri), uri });
  const own = call.stack === undefined ? [] : await filesOfStack(documents, call.stack, found);
  const others = found
    .filter((uri) => !own.includes(uri) && (fileName.test(uri.path) || documents.names.suggested(uri) !== undefined))
    .filter((uri) => !projectFileNames.some((name) => name === baseName(uri)))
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

/** Returns a stack's first file, if exactly one project file of the workspace has a stack of that name. */
async function declaredFileOf(stack: string): Promise<vscode.Uri | undefined> {
  const found = (await workspaceProjects()).flatMap(({ uri, project }) =>
    project.stacks.filter(({ name }) => name === stack).map(({ files }) => fileBeside(uri, files[0])),
  );
  return found.length === 1 ? found[0] : undefined;
}

/** Returns the files that a running stack may have come from, the most likely one first. */
async function filesOfStack(
  documents: StackDocuments,
  stack: string,
  files: readonly vscode.Uri[],
): Promise<vscode.Uri[]> {
  const ratingOf = fileRating(stack, documents.runningServices());
  const ranElsewhere = (file: vscode.Uri) =>
    documents.names.known(file) === undefined && documents.names.suggested(file) === stack;
  const rate = async (file: vscode.Uri) => {
    if ((documents.names.known(file) ?? stack) !== stack) return 0;
    const text = await readerFor(file)(pathOfUri(file)).then(decodeTextFile, () => '');
    if (!/(?:^|[{,])\s{0,8}["']?services["']? *:/m.test(text)) return 0;
    const document = await inSlices(SourceDocument.parseInSteps(text), () => true);
    // A file that ran under this name elsewhere may be for practice, so only its services count, and not its path.
    return ratingOf(ranElsewhere(file) ? '' : file.path, document?.value);
  };
  const rated: { readonly file: vscode.Uri; readonly rating: number }[] = [];
  const waiting = files.values();
  const work = async () => {
    for (const file of waiting) rated.push({ file, rating: await rate(file) });
  };
  await Promise.all(Array.from({ length: 8 }, work));
  return rated
    .filter(({ rating }) => rating > 0)
    .sort(
      (a, b) =>
        b.rating - a.rating ||
        Number(ranElsewhere(a.file)) - Number(ranElsewhere(b.file)) ||
        (a.file.path < b.file.path ? -1 : 1),
    )
    .map(({ file }) => file);
}

/** Returns a file's stack name on the current swarm. Prompts the first time, then remembers it. */
export async function nameStack(
  { names }: StackDocuments,
  file: vscode.Uri,
  suggested = names.of(file),
): Promise<string | undefined> {
  const known = names.known(file);
  if (known !== undefined) return known;

  const stack = await askName(file, suggested);
  if (stack !== undefined) await names.rememberName(file, stack);
  return stack;
}

/** Prompts for the stack that a file belongs to on the current swarm, or opens the project file that names it. */
export async function renameStack({ names }: StackDocuments, file: vscode.Uri): Promise<string | undefined> {
  const project = await projectAbove(file);
  if (project?.file !== undefined && declaredStacks(project, file).length > 0) {
    await vscode.window.showTextDocument(fileBeside(file, project.file));
    void notify(
      'information',
      t('The stack name for {0} is set in swarmscope.yml. Change it there, under "stacks".', baseName(file)),
    );
    return undefined;
  }

  const stack = await askName(file, names.of(file));
  if (stack !== undefined) await names.remember(file, stack);
  return stack;
}

const askName = (file: vscode.Uri, value: string) =>
  vscode.window.showInputBox({
    title: t('Name of the stack'),
    prompt: t(
      'The stack’s name is the prefix of its services, networks and volumes. Swarmscope remembers the name for the file {0}.',
      baseName(file),
    ),
    value,
    validateInput: nameProblem,
  });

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
