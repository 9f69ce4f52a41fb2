// Offers a tested edit of the user's files.
import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import type { Fix } from '../../problems/fix';
import type { FileChange } from '../../trials/repair/file-steps';
import type { RepairOffer } from '../../views/connections/repair-offers';
import { t } from '../../views/model/l10n';
import type { FileRepair } from '../preview/model/repair-files';
import { fileBeside } from '../stacks/files';
import { openLine } from '../stacks/open-place';
import { differenceOf } from './model/difference';

export interface FileOffer extends RepairOffer {
  readonly changes: readonly FileChange[];
  /** Throws if a file has changed since the trial. */
  edit(): Promise<vscode.WorkspaceEdit>;
}

export const outcomeNote = ({ isPartial }: Fix): string =>
  isPartial
    ? t('On a copy, the connection then reaches its service. It is only partly checked.')
    : t('On a copy, the connection then works.');

/** `beside` is any file of the project. */
export function fileOffer(repair: FileRepair, beside: vscode.Uri): FileOffer {
  const { title, changes } = repair;
  const names = changes.map(({ file }) => vscode.workspace.asRelativePath(fileBeside(beside, file)));

  const editsOf = () => Promise.all(changes.map((change) => textEditOf(change, beside)));
  const joined = (edits: Awaited<ReturnType<typeof editsOf>>) => {
    const edit = new vscode.WorkspaceEdit();
    for (const { uri, range, text } of edits) edit.replace(uri, range, text);
    return edit;
  };

  return {
    title: formatMessage(title, t),
    note: `${t('Edits {0}.', names.join(', '))} ${outcomeNote(repair)}`,
    changes,
    edit: async () => joined(await editsOf()),
    async apply() {
      const edits = await editsOf();
      // The edited file gets the focus, so that Undo takes the edit back.
      for (const { uri, range } of edits)
        await openLine(uri, { line: range.start.line + 1, start: range.start.character, end: range.start.character });

      if (!(await vscode.workspace.applyEdit(joined(edits))))
        throw new Error(t('{0} can’t be edited.', names.join(', ')));
    },
  };
}

async function textEditOf(change: FileChange, beside: vscode.Uri) {
  const uri = fileBeside(beside, change.file);
  const document = await vscode.workspace.openTextDocument(uri);
  const difference = differenceOf(change, document.getText());
  if (!difference) {
    const name = vscode.workspace.asRelativePath(uri);
    throw new Error(t('{0} has changed since the fix was tested, so nothing was edited. Try again.', name));
  }

  const range = new vscode.Range(document.positionAt(difference.start), document.positionAt(difference.end));
  return { uri, range, text: difference.text };
}
