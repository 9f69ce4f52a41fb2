import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import { leftOutLines } from '../../stack/project/text';
import { t } from '../../views/model/l10n';
import type { StackDocuments } from '../stack-files/documents';
import { originInProject, projectDiskOf } from '../stack-files/projects';
import { trials } from '../thread/trials';
import type { ChosenStack } from './choose-stack';
import { fileBeside, pathOfUri } from './files';

/** Finds the stacks in all folders of the workspace, with a sentence for whatever it leaves out. */
export async function workspaceStacks(
  { names }: StackDocuments,
  signal: AbortSignal,
): Promise<{ readonly chosen: ChosenStack[]; readonly leftOut: string[] }> {
  const chosen = new Map<string, ChosenStack>();
  const leftOut: string[] = [];

  for (const { uri } of vscode.workspace.workspaceFolders ?? []) {
    const project = await trials.run('projectOfFolder', pathOfUri(uri), projectDiskOf(uri, signal));
    leftOut.push(...leftOutLines(project, pathOfUri(uri)).map((line) => formatMessage(line, t)));

    for (const { name, files } of project.stacks) {
      const file = fileBeside(uri, files[0]);
      const leave = (reason: string) =>
        leftOut.push(t('Left out {0}: {1}.', vscode.workspace.asRelativePath(file), reason));
      // A file that already runs under a name of the user's choice must not run twice.
      const stack = project.file === undefined ? (names.known(file) ?? name) : name;

      if (names.choiceFor(file) === false) leave(t('you chose "This Isn’t a Stack File" for it'));
      else if (chosen.has(stack)) leave(t('another stack has the name {0}', stack));
      else chosen.set(stack, { ...originInProject(project, file, name), stack });
    }
  }
  return { chosen: [...chosen.values()], leftOut };
}
