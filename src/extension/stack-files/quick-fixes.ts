import * as vscode from 'vscode';
import type { Fix } from '../../stack/checks';
import { linesOf, silencingFixes } from '../../stack/checks/silencing';
import { t } from '../../views/model/l10n';
import { inSlices } from '../slices';
import type { FixOffer, StackDiagnostics } from './diagnostics';
import { rangeOf, say } from './diagnostics';
import { pageCommand } from './pages';

/** Offers the quick fixes for a stack file's diagnostics, and the pages that explain them. */
export class StackQuickFixes implements vscode.CodeActionProvider {
  static readonly kinds = [vscode.CodeActionKind.QuickFix];

  constructor(private readonly diagnostics: StackDiagnostics) {}

  async provideCodeActions(document: vscode.TextDocument, range: vscode.Range): Promise<vscode.CodeAction[]> {
    const offers = this.diagnostics.offersIn(document, range);
    if (offers.length === 0) return [];

    const actions = (isSecondChoice: boolean) =>
      offers.flatMap(({ diagnostic, finding }) =>
        finding.fixes
          .filter(({ file = finding.file }) => file === finding.file)
          .filter((fix) => (fix.isSecondChoice ?? false) === isSecondChoice)
          .map((fix, index) => actionOf(document, diagnostic, fix, index === 0 && !isSecondChoice)),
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

    const silencing = await silencingActions(document, offers);
    return silencing ? [...actions(false), ...silencing, ...pages, ...actions(true), leave] : [];
  }
}

function actionOf(
  document: vscode.TextDocument,
  diagnostic: vscode.Diagnostic,
  fix: Fix,
  isPreferred = false,
): vscode.CodeAction {
  const action = new vscode.CodeAction(say(fix.title), vscode.CodeActionKind.QuickFix);
  action.diagnostics = [diagnostic];
  action.isPreferred = isPreferred;
  action.edit = new vscode.WorkspaceEdit();
  for (const edit of fix.edits) action.edit.replace(document.uri, rangeOf(document, edit), edit.text);
  return action;
}

/** Returns the actions that silence each code with a comment, or undefined if the text has changed meanwhile. */
async function silencingActions(
  document: vscode.TextDocument,
  offers: readonly FixOffer[],
): Promise<vscode.CodeAction[] | undefined> {
  const byCode = new Map(
    offers.filter(({ finding }) => !finding.isRefusal).map((offer) => [offer.finding.code, offer]),
  );
  if (byCode.size === 0) return [];

  const { version } = document;
  const text = document.getText();
  const lines = await inSlices(linesOf(text), () => document.version === version);
  if (!lines) return undefined;

  return [...byCode.values()].flatMap(({ diagnostic, finding }) =>
    silencingFixes(text, lines, finding).map((fix) => actionOf(document, diagnostic, fix)),
  );
}

function codeOf({ code }: vscode.Diagnostic): string {
  return String(typeof code === 'object' ? code.value : code);
}
