import * as path from 'node:path';
import * as vscode from 'vscode';
import type { DeployableStack } from '../../deploy/load/load';
import { loadForDeployment } from '../../deploy/load/load';
import { formatMessage } from '../../formats/message';
import type { LoadedStack } from '../../stack';
import { beforeDeploy, readStack } from '../../stack';
import { variablesIn } from '../../stack/compose/template';
import { isInFolder } from '../../stack/project/disk';
import type { Project, ProjectStack } from '../../stack/project/types';
import { unsetVariables, variablesCausingRefusal } from '../../trials/plan/unset-variables';
import { t } from '../../views/model/l10n';

/** The files that make a stack, and those that its project has for it. */
export interface StackOrigin {
  /** The file that the user chose. */
  readonly file: vscode.Uri;
  /** The base file and its overrides. */
  readonly files: readonly [vscode.Uri, ...vscode.Uri[]];
  readonly project?: Project;
  /** The stack's entry in the project file. */
  readonly declared?: ProjectStack;
}

/** A plain URI stands for a stack of that one file, without a project. */
export type StackSource = StackOrigin | vscode.Uri;

export const originOf = (source: StackSource): StackOrigin =>
  'files' in source ? source : { file: source, files: [source] };

export const baseName = (file: vscode.Uri): string => path.posix.basename(file.path);

/**
 * Returns the place of a file on its file system. A new file without a folder counts as lying in the workspace's first
 * folder, so that it belongs to that project.
 */
export function placeOf(file: vscode.Uri): vscode.Uri {
  if (file.scheme !== 'untitled') return file;

  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file('/');
  return file.path.startsWith('/') ? folder.with({ path: file.path }) : vscode.Uri.joinPath(folder, file.path);
}

/** Returns the URI of a path on the file system of a stack file, or that of the new file which has this place. */
export function fileBeside(file: vscode.Uri, name: string): vscode.Uri {
  const unsaved = vscode.workspace.textDocuments.find(({ isUntitled, uri }) => isUntitled && pathOfUri(uri) === name);
  if (unsaved) return unsaved.uri;

  const place = placeOf(file);
  return place.scheme === 'file' ? vscode.Uri.file(name) : place.with({ path: name });
}

/**
 * Returns a reader for the files beside a stack file, which prefers unsaved editor text. Its errors have Node's codes.
 */
export function readerFor(file: vscode.Uri): (path: string) => Promise<Uint8Array> {
  return async (name) => {
    const uri = fileBeside(file, name);
    const open = vscode.workspace.textDocuments.find((document) => document.uri.toString() === uri.toString());
    if (open?.isDirty || open?.isUntitled) return new TextEncoder().encode(open.getText());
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

export function pathOfUri(file: vscode.Uri): string {
  const place = placeOf(file);
  return place.scheme === 'file' ? place.fsPath : place.path;
}

/** Reads a stack's files as `docker stack deploy` does in this environment. */
export function loadFile(
  source: StackSource,
  env: Readonly<Record<string, string>>,
  read = readerFor(originOf(source).file),
): Promise<LoadedStack> {
  const { files } = originOf(source);
  return readStack(files.map(pathOfUri), { folder: path.dirname(pathOfUri(files[0])), env, read });
}

/** Reads a stack as `swarmscope deploy` does, with the variables that a converted stack defines. */
export function loadDeployable(
  source: StackSource,
  env: Readonly<Record<string, string>>,
  read = readerFor(originOf(source).file),
): Promise<DeployableStack> {
  const { files } = originOf(source);
  const roots = vscode.workspace.workspaceFolders?.map(({ uri }) => pathOfUri(uri)) ?? [];
  const folder = roots.find((root) => isInFolder(root, pathOfUri(files[0]))) ?? path.dirname(pathOfUri(files[0]));

  return loadForDeployment(files.map(pathOfUri), { folder, env, read });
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
