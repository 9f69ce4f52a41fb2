import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { StackDiagnostics } from './diagnostics';
import { rangeOf, say } from './diagnostics';
import { pageCommand } from './pages';

/** Offers the quick fixes for a stack file's diagnostics, and the pages that explain them. */
export class StackQuickFixes implements vscode.CodeActionProvider {
  static readonly kinds = [vscode.CodeActionKind.QuickFix];

  constructor(private readonly diagnostics: StackDiagnostics) {}

  provideCodeActions(document: vscode.TextDocument, range: vscode.Range): vscode.CodeAction[] {
    const offers = this.diagnostics.offersIn(document, range);
    const actions = (isSecondChoice: boolean) =>
      offers.flatMap(({ diagnostic, fixes }) =>
        fixes
          .filter((fix) => (fix.isSecondChoice ?? false) === isSecondChoice)
          .map((fix, index) => {
            const action = new vscode.CodeAction(say(fix.title), vscode.CodeActionKind.QuickFix);
            action.diagnostics = [diagnostic];
            action.isPreferred = index === 0 && !isSecondChoice;
            action.edit = new vscode.WorkspaceEdit();
            for (const edit of fix.edits) action.edit.replace(document.uri, rangeOf(document, edit), edit.text);
            return action;
          }),
      );
    const codes = new Map(offers.map(({ diagnostic }) => [codeOf(diagnostic), diagnostic]));
    const pages = [...codes].map(([code, diagnostic]) => {
      const action = new vscode.CodeAction(t('Explain "{0}"', code), vscode.CodeActionKind.QuickFix);
      action.diagnostics = [diagnostic];
      action.command = pageCommand(code);
      return action;
    });
    const leave = new vscode.CodeAction(t('This isn’t a stack file'), vscode.CodeActionKind.QuickFix);
    leave.command = { title: leave.title, command: 'swarmscope.ignoreStackFile', arguments: [document.uri] };
    return offers.length > 0 ? [...actions(false), ...pages, ...actions(true), leave] : [];
  }
}

function codeOf({ code }: vscode.Diagnostic): string {
  return String(typeof code === 'object' ? code.value : code);
}
