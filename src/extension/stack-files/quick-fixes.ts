import * as vscode from 'vscode';
import { linesOf, silencingFixes } from '../../rules/check/silencing';
import type { Fix } from '../../stack/checks';
import { t } from '../../views/model/l10n';
import { differenceOf } from '../repair/model/difference';
import { inSlices } from '../slices';
import { fileBeside } from '../stacks/files';
import type { FixOffer, StackDiagnostics } from './diagnostics';
import { rangeOf, say } from './diagnostics';
import { pageCommand } from './pages';

const fixAllKind = () => vscode.CodeActionKind.SourceFixAll.append('swarmscope');

/** The codes of the keys that `convert` resolves. */
const composeCodes: readonly string[] = ['compose-only-key', 'refused-key'];

/** Offers the quick fixes for a stack file's diagnostics, and the pages that explain them. */
export class StackQuickFixes implements vscode.CodeActionProvider {
  static readonly kinds = [vscode.CodeActionKind.QuickFix, vscode.CodeActionKind.SourceFixAll];

  constructor(private readonly diagnostics: StackDiagnostics) {}

  async provideCodeActions(
    document: vscode.TextDocument,
    range: vscode.Range,
    context?: vscode.CodeActionContext,
  ): Promise<vscode.CodeAction[]> {
    if (context?.only?.intersects(fixAllKind())) return this.#fixAll(document);

    const offers = this.diagnostics.offersIn(document, range);
    if (offers.length === 0) return [];

    const actions = async (isSecondChoice: boolean) => {
      const made = offers.flatMap((offer) =>
        offer.finding.fixes
          .filter((fix) => (fix.isSecondChoice ?? false) === isSecondChoice)
          .map((fix, index) => actionInAnyFile(document, offer, fix, index === 0 && !isSecondChoice)),
      );
      return (await Promise.all(made)).flat();
    };
    const codes = new Map(offers.map(({ diagnostic }) => [codeOf(diagnostic), diagnostic]));
    const pages = [...codes].map(([code, diagnostic]) => {
      const action = new vscode.CodeAction(t('Explain "{0}"', code), vscode.CodeActionKind.QuickFix);
      action.diagnostics = [diagnostic];
      action.command = pageCommand(code);
      return action;
    });
    const leave = new vscode.CodeAction(t('This isn’t a stack file'), vscode.CodeActionKind.QuickFix);
    leave.command = { title: leave.title, command: 'swarmscope.ignoreStackFile', arguments: [document.uri] };

    const convert = new vscode.CodeAction(t('Convert to a stack file'), vscode.CodeActionKind.QuickFix);
    convert.command = { title: convert.title, command: 'swarmscope.convertComposeFile', arguments: [document.uri] };
    const converting = composeCodes.some((code) => codes.has(code)) ? [convert] : [];

    const [first, second, silencing] = await Promise.all([
      actions(false),
      actions(true),
      silencingActions(document, offers),
    ]);
    return silencing ? [...first, ...converting, ...silencing, ...pages, ...second, leave] : [];
  }

  async #fixAll(document: vscode.TextDocument): Promise<vscode.CodeAction[]> {
    const before = document.getText();
    const after = await this.diagnostics.fixedText(document);
    const edit = after !== undefined && differenceOf({ before, after }, before);
    if (!edit) return [];

    const action = new vscode.CodeAction(t('Apply all safe fixes of Swarmscope'), fixAllKind());
    action.edit = new vscode.WorkspaceEdit();
    action.edit.replace(document.uri, rangeOf(document, edit), edit.text);
    return [action];
  }
}

/** Returns no action if the fix is for another file, and that has changed since the check. */
async function actionInAnyFile(
  document: vscode.TextDocument,
  { diagnostic, finding, texts }: FixOffer,
  fix: Fix,
  isPreferred: boolean,
): Promise<vscode.CodeAction[]> {
  const { file = finding.file } = fix;
  if (file === finding.file) return [actionOf(document, diagnostic, fix, isPreferred)];

  const other = await vscode.workspace.openTextDocument(fileBeside(document.uri, file));
  if (other.getText() !== texts.get(file)) return [];

  const action = actionOf(other, diagnostic, fix, isPreferred);
  action.title += ` (${vscode.workspace.asRelativePath(other.uri)})`;
  return [action];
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
