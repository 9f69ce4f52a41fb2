// Saves the files of a deployment. Otherwise the swarm would run a text that neither the disk nor a commit has.
import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { Variables } from '../stack-files/variables';
import type { StackOrigin } from './files';
import { baseName, fileBeside, loadDeployable, readerFor } from './files';

async function save(file: vscode.Uri): Promise<void> {
  const open = vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file.toString());
  // Saving a new file would close its tab.
  if (open?.isDirty && !open.isUntitled && !(await open.save()))
    throw new Error(t('Couldn’t save {0}.', baseName(file)));
}

/** Saves the stack files and the project file. Throws if one stays unsaved. */
export async function saveStackFiles({ file, files, project }: StackOrigin): Promise<void> {
  for (const part of files) await save(part);
  if (project?.file !== undefined) await save(fileBeside(file, project.file));
}

/** Saves the files of the variables, and each file that the stack reads with them. Throws if one stays unsaved. */
export async function saveUsedFiles(stack: StackOrigin, variables: Pick<Variables, 'env' | 'variableFiles'>) {
  if (!vscode.workspace.textDocuments.some(({ isDirty }) => isDirty)) return;

  const paths = new Set(variables.variableFiles);
  const read = (path: string) => {
    paths.add(path);
    return readerFor(stack.file)(path);
  };
  // The deployment itself reports the files that can't be read.
  const { loaded } = (await loadDeployable(stack, variables.env, read).catch(() => undefined)) ?? {};
  const { secrets = {}, configs = {} } = loaded?.config ?? {};
  for (const { file } of [...Object.values(secrets), ...Object.values(configs)]) if (file) paths.add(file);

  for (const path of paths) await save(fileBeside(stack.file, path));
}
