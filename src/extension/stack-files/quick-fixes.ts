// The one provider of quick fixes for stack files: the rules' fixes, the trial's repairs, silencing and explanations.
import * as vscode from 'vscode';
import type { Fix } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import { linesOf, silencingFixes } from '../../rules/check/silencing';
import { causeOf } from '../../rules/codes';
import { applyEdits } from '../../stack/fixes/text-edits';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { differenceOf } from '../repair/model/difference';
import { inSlices } from '../slices';
import { fileBeside, pathOfUri } from '../stacks/files';
import type { StackDiagnostics } from './diagnostics';
import { pageCommand } from './pages';
import type { UnderlinedProblem } from './underlines';
import { rangeOf } from './underlines';

const fixAllKind = () => vscode.CodeActionKind.SourceFixAll.append('swarmscope');

/** The editor shows no quick fix until it has all, so the search for repairs may take only so many milliseconds. */
const patience = 8_000;
/** The editor also asks after each keystroke, and no search may compete with the preview of that edit. */
const pauseAfterTyping = 500;

const pause = (milliseconds: number) =>
  new Promise<undefined>((done) => setTimeout(() => done(undefined), milliseconds));

export class StackQuickFixes implements vscode.CodeActionProvider {
  constructor(private readonly checks: StackDiagnostics) {}

  /** A connection may be declared in any file, such as a proxy's settings. */
  register(): vscode.Disposable {
    const providedCodeActionKinds = [vscode.CodeActionKind.QuickFix, vscode.CodeActionKind.SourceFixAll];
    return vscode.languages.registerCodeActionsProvider('*', this, { providedCodeActionKinds });
  }

  async provideCodeActions(
    document: vscode.TextDocument,
    range: vscode.Range,
    context?: vscode.CodeActionContext,
  ): Promise<vscode.CodeAction[]> {
    if (context?.only?.intersects(fixAllKind())) return this.#fixAll(document);

    const { version } = document;
    const problems = this.checks.underlines.problemsAt(document, range);
    const [first, repairs, silencing, second] = await Promise.all([
      offerFixes(document, problems, false),
      this.#offerRepairs(document, range, problems, context),
      offerSilencing(document, problems),
      offerFixes(document, problems, true),
    ]);
    if (document.version !== version) return [];
    if (problems.length === 0) return repairs;

    const isConvertible = problems.some(({ fileProblem }) => fileProblem && causeOf(fileProblem)?.isConvertible);
    const convert = offerCommand(t('Convert to a stack file'), 'swarmscope.convertComposeFile', document);
    const leave = offerCommand(t('This isn’t a stack file'), 'swarmscope.ignoreStackFile', document);
    const pages = offerPages(problems);
    return [
      ...first,
      ...repairs,
      ...(isConvertible ? [convert] : []),
      ...silencing,
      ...pages,
      ...second,
      ...(this.checks.underlines.isUnsure(document) ? [leave] : []),
    ];
  }

  async #fixAll(document: vscode.TextDocument): Promise<vscode.CodeAction[]> {
    const before = document.getText();
    const after = await this.checks.fixedText(document);
    const edit = after !== undefined && differenceOf({ before, after }, before);
    if (!edit) return [];

    const action = new vscode.CodeAction(t('Apply all safe fixes of Swarmscope'), fixAllKind());
    action.edit = new vscode.WorkspaceEdit();
    action.edit.replace(document.uri, rangeOf(document, edit), edit.text);
    return [action];
  }

  /** Offers the repairs that have worked on a copy, unless a rule's fix gives the same text. */
  async #offerRepairs(
    document: vscode.TextDocument,
    range: vscode.Range,
    problems: readonly UnderlinedProblem[],
    context: vscode.CodeActionContext | undefined,
  ): Promise<vscode.CodeAction[]> {
    const searches = this.checks.underlines.repairsAt(document.uri, range);
    if (searches.length === 0) return [];

    const { version } = document;
    if (context?.triggerKind === vscode.CodeActionTriggerKind.Automatic) await pause(pauseAfterTyping);
    if (document.version !== version) return [];

    const late = pause(patience);
    const found = await Promise.all(searches.map((search) => Promise.race([search(), late])));
    const distinct = new Map(found.flatMap((offer) => (offer ? [[offer.title, offer] as const] : [])));
    const ofRules = problems.flatMap(listFixedTexts);
    const actions: vscode.CodeAction[] = [];

    for (const offer of distinct.values()) {
      const edit = await offer.edit().catch(() => undefined);
      if (!edit || offer.changes.every(({ after }) => ofRules.includes(after))) continue;

      const action = new vscode.CodeAction(offer.title, vscode.CodeActionKind.QuickFix);
      action.diagnostics = context?.diagnostics.filter(({ source }) => source === 'swarmscope');
      action.isPreferred = true;
      action.edit = edit;
      actions.push(action);
    }
    return actions;
  }
}

function listFixedTexts({ fixes, texts }: UnderlinedProblem): string[] {
  const steps = fixes.flatMap((fix) => findFileStep(fix) ?? []);
  return steps.map(({ file, edits }) => applyEdits(texts.get(file) ?? '', edits));
}

async function offerFixes(
  document: vscode.TextDocument,
  problems: readonly UnderlinedProblem[],
  isSecondChoice: boolean,
): Promise<vscode.CodeAction[]> {
  const made = problems.flatMap((underlined) =>
    underlined.fixes
      .filter((fix) => (fix.isSecondChoice ?? false) === isSecondChoice)
      .map((fix, index) =>
        offerFix(document, underlined, fix, index === 0 && !isSecondChoice && underlined.fileProblem !== undefined),
      ),
  );
  return (await Promise.all(made)).flat();
}

/** Returns no action if the fix's file has changed since the check. */
async function offerFix(
  document: vscode.TextDocument,
  { diagnostic, fileProblem, texts }: UnderlinedProblem,
  fix: Fix,
  isPreferred = false,
): Promise<vscode.CodeAction[]> {
  const step = findFileStep(fix);
  if (!step) return [];

  const isOwn = step.file === pathOfUri(document.uri);
  const edited = isOwn ? document : await vscode.workspace.openTextDocument(fileBeside(document.uri, step.file));
  if (!(isOwn && fileProblem) && edited.getText() !== texts.get(step.file)) return [];

  const place = isOwn ? '' : ` (${vscode.workspace.asRelativePath(edited.uri)})`;
  const action = new vscode.CodeAction(editorText(fix.title) + place, vscode.CodeActionKind.QuickFix);
  action.diagnostics = [diagnostic];
  action.isPreferred = isPreferred;
  action.edit = new vscode.WorkspaceEdit();
  for (const edit of step.edits) action.edit.replace(edited.uri, rangeOf(edited, edit), edit.text);
  return [action];
}

const onePerCode = (problems: readonly UnderlinedProblem[]): UnderlinedProblem[] => [
  ...new Map(problems.map((one) => [one.fileProblem?.code, one])).values(),
];

/** Returns the actions that silence each code with a comment. */
async function offerSilencing(
  document: vscode.TextDocument,
  problems: readonly UnderlinedProblem[],
): Promise<vscode.CodeAction[]> {
  const silenceable = onePerCode(problems.filter(({ fileProblem }) => fileProblem && !fileProblem.isRefusal));
  if (silenceable.length === 0) return [];

  const { version } = document;
  const text = document.getText();
  const lines = await inSlices(linesOf(text), () => document.version === version);
  if (!lines) return [];

  const made = silenceable.flatMap((one) =>
    (one.fileProblem ? silencingFixes(text, lines, one.fileProblem) : []).map((fix) => offerFix(document, one, fix)),
  );
  return (await Promise.all(made)).flat();
}

function offerPages(problems: readonly UnderlinedProblem[]): vscode.CodeAction[] {
  const byCode = new Map(problems.flatMap(({ codes, diagnostic }) => codes.map((code) => [code, diagnostic] as const)));
  return [...byCode].map(([code, diagnostic]) => {
    const command = pageCommand(code);
    const action = new vscode.CodeAction(command.title, vscode.CodeActionKind.QuickFix);
    action.diagnostics = [diagnostic];
    action.command = command;
    return action;
  });
}

function offerCommand(title: string, command: string, { uri }: vscode.TextDocument): vscode.CodeAction {
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.command = { title, command, arguments: [uri] };
  return action;
}
