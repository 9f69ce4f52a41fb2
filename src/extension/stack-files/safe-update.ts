// Offers a quick fix on a server's name that makes its updates safe. It has no underline, because nothing is wrong yet.
import * as vscode from 'vscode';
import { applySafeUpdate, findSafeUpdate } from '../../deploy/trial/safe-update';
import { StackView } from '../../stack/checks/stack-view';
import { YamlEditor } from '../../stack/fixes/yaml/editor';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import type { StackDocuments } from './documents';
import { rangeOf } from './underlines';

export async function offerSafeUpdate(
  documents: StackDocuments,
  document: vscode.TextDocument,
  range: vscode.Range,
): Promise<vscode.CodeAction[]> {
  const parsed = documents.isStackDocument(document) ? await documents.read(document) : undefined;
  if (!parsed?.isReadable) return [];

  const view = new StackView(parsed.stack, undefined);
  const isOnLine = (key: string) =>
    document.positionAt(view.keyRange(['services', key]).start).line === range.start.line;
  const [service] = view.services.find(([key]) => isOnLine(key)) ?? [];
  const update = service === undefined ? undefined : findSafeUpdate(view, service);
  if (!update) return [];

  const yaml = new YamlEditor(update.source.document);
  applySafeUpdate(yaml, update);
  const caveats = update.caveats.map((caveat) => editorText(caveat)).join('; ');
  const action = new vscode.CodeAction(
    t('Update {0} without an outage ({1})', update.service, caveats),
    vscode.CodeActionKind.QuickFix,
  );
  action.edit = new vscode.WorkspaceEdit();
  for (const edit of yaml.edits()) action.edit.replace(document.uri, rangeOf(document, edit), edit.text);
  return action.edit.size > 0 ? [action] : [];
}
