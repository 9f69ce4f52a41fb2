// The one provider of quick fixes for stack files. What repairs a problem comes first, and what hides it comes last.

import { partition, uniqBy } from 'es-toolkit/array';
import { delay } from 'es-toolkit/promise';
import * as vscode from 'vscode';
import type { Fix } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import { breaks } from '../../problems/level';
import { linesOf, silencingFixes } from '../../rules/check/silencing';
import { causeOf } from '../../rules/codes';
import { onlyDeletes } from '../../stack/fixes/fix';
import { applyEdits } from '../../stack/fixes/text-edits';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { hasMachine } from '../cluster/reach';
import { differenceOf } from '../repair/model/difference';
import { inSlices } from '../slices';
import { fileBeside, pathOfUri } from '../stacks/files';
import { trials } from '../thread/trials';
import type { StackDiagnostics } from './diagnostics';
import type { StackDocuments } from './documents';
import { isAdaptation } from './model/fix-order';
import { pageCommand } from './pages';
import { offerSafeUpdate } from './safe-update';
import type { UnderlinedProblem } from './underlines';
import { rangeOf } from './underlines';

const fixAllKind = () => vscode.CodeActionKind.SourceFixAll.append('swarmscope');

/** The editor shows no quick fix until it has all, so the search for repairs may take only so many milliseconds. */
const patience = 8_000;
/** The editor also asks after each keystroke, and no search may compete with the preview of that edit. */
const pauseAfterTyping = 500;

export class StackQuickFixes implements vscode.CodeActionProvider {
  constructor(
    private readonly checks: StackDiagnostics,
    private readonly documents?: StackDocuments,
  ) {}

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
    const [ofRules, repairs, restoring, secondChoices, accepting, silencing, safeUpdates] = await Promise.all([
      offerFixes(document, problems, ({ fixes }) => fixes.filter(({ isSecondChoice }) => !isSecondChoice)),
      this.#offerRepairs(document, range, context),
      offerFixes(document, problems, (one) => one.restoring ?? restoreWithoutTrial(document, one, problems)),
      offerFixes(document, problems, ({ fixes }) => fixes.filter(({ isSecondChoice }) => isSecondChoice)),
      offerFixes(document, problems, ({ accepting = [] }) => accepting),
      offerSilencing(document, problems),
      this.documents ? offerSafeUpdate(this.documents, document, range) : [],
    ]);
    if (document.version !== version) return [];

    const [adaptations, corrections] = partition(ofRules, (offer) => adaptsRest(document, offer));
    // A setting that the last commit lacks is probably wanted, so adapting the rest to it is better than deleting it.
    const [deletions, oldValues] = partition(restoring, ({ fix }) => fix !== undefined && onlyDeletes(fix));
    const repairing = dropRepeats([...corrections, ...repairs, ...oldValues, ...adaptations, ...deletions]);
    if (repairing[0]) repairing[0].isPreferred = true;

    const isConvertible = problems.some(({ fileProblem }) => fileProblem && causeOf(fileProblem)?.isConvertible);
    const isUnsure = problems.length > 0 && this.checks.underlines.isUnsure(document);
    const actions = [
      ...repairing,
      ...(isConvertible ? [offerCommand(t('Convert to a stack file'), 'swarmscope.convertComposeFile', document)] : []),
      ...offerPages(problems),
      ...dropRepeats([...secondChoices, ...accepting, ...silencing]),
      ...(isUnsure ? [offerCommand(t('This isn’t a stack file'), 'swarmscope.ignoreStackFile', document)] : []),
      ...safeUpdates,
    ];

    // The editor moves an action without diagnostics behind those that have some.
    const diagnostics = [...new Set(problems.map(({ diagnostic }) => diagnostic))];
    for (const action of actions) action.diagnostics ??= diagnostics;

    // Nobody can choose between equal titles. The next problem's fix shows once the first has been applied.
    return uniqBy(actions, ({ title }) => title);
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

  /** Offers the repairs that have worked on a copy. */
  async #offerRepairs(
    document: vscode.TextDocument,
    range: vscode.Range,
    context: vscode.CodeActionContext | undefined,
  ): Promise<Offer[]> {
    const searches = this.checks.underlines.repairsAt(document.uri, range);
    if (searches.length === 0) return [];

    const { version } = document;
    if (context?.triggerKind === vscode.CodeActionTriggerKind.Automatic) await delay(pauseAfterTyping);
    if (document.version !== version) return [];

    const late = delay(patience);
    const found = await Promise.all(searches.map((search) => Promise.race([search(), late])));
    const distinct = new Map(found.flatMap((offer) => (offer ? [[offer.title, offer] as const] : [])));
    const offers: Offer[] = [];

    for (const offer of distinct.values()) {
      const edit = await offer.edit().catch(() => undefined);
      if (!edit) continue;

      const action = new vscode.CodeAction(offer.title, vscode.CodeActionKind.QuickFix);
      action.edit = edit;
      offers.push({ action, result: offer.changes.map(({ after }) => after).join() });
    }
    return offers;
  }
}

interface Offer {
  readonly action: vscode.CodeAction;
  readonly fix?: Fix;
  /** The texts of the files that it edits, after the edit. */
  readonly result: string;
}

function adaptsRest(document: vscode.TextDocument, { action, fix }: Offer): boolean {
  const underlined = action.diagnostics?.[0]?.range;
  if (!fix || !underlined) return false;

  const { start, end } = document.lineAt(Math.min(underlined.start.line, document.lineCount - 1)).range;
  return isAdaptation(fix, pathOfUri(document.uri), { start: document.offsetAt(start), end: document.offsetAt(end) });
}

const dropRepeats = (offers: readonly Offer[]): vscode.CodeAction[] =>
  uniqBy(offers, ({ result }) => result).map(({ action }) => action);

/** A trial knows which edits have caused a problem. A file that Docker refuses has none, so the commit is read here. */
async function restoreWithoutTrial(
  document: vscode.TextDocument,
  { fileProblem, diagnostic }: UnderlinedProblem,
  all: readonly UnderlinedProblem[],
): Promise<readonly Fix[]> {
  const { uri } = document;
  const isTried = all.some((other) => other.diagnostic === diagnostic && other.restoring);
  // Git may run the programs that a repository's settings name.
  const mayRunGit = hasMachine && uri.scheme === 'file' && vscode.workspace.isTrusted;
  if (!fileProblem || !breaks(fileProblem) || isTried || !mayRunGit) return [];

  const workspaceFolder = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath;
  const found = trials.run('restoreFromHead', fileProblem, document.getText(), workspaceFolder);
  return (await Promise.race([found.catch(() => undefined), delay(patience)])) ?? [];
}

async function offerFixes(
  document: vscode.TextDocument,
  problems: readonly UnderlinedProblem[],
  choose: (problem: UnderlinedProblem) => readonly Fix[] | Promise<readonly Fix[]>,
): Promise<Offer[]> {
  // The fixes of the worst problem come first.
  const sorted = problems.toSorted((a, b) => a.diagnostic.severity - b.diagnostic.severity);
  const made = sorted.map(async (one) => Promise.all((await choose(one)).map((fix) => offerFix(document, one, fix))));
  return (await Promise.all(made)).flat(2);
}

/** Returns no action if the fix's file has changed since the check. */
async function offerFix(
  document: vscode.TextDocument,
  { diagnostic, fileProblem, texts }: UnderlinedProblem,
  fix: Fix,
): Promise<Offer[]> {
  const step = findFileStep(fix);
  if (!step) return [];

  const isOwn = step.file === pathOfUri(document.uri);
  const edited = isOwn ? document : await vscode.workspace.openTextDocument(fileBeside(document.uri, step.file));
  if (!(isOwn && fileProblem) && edited.getText() !== texts.get(step.file)) return [];

  const place = isOwn ? '' : ` (${vscode.workspace.asRelativePath(edited.uri)})`;
  const action = new vscode.CodeAction(editorText(fix.title) + place, vscode.CodeActionKind.QuickFix);
  action.diagnostics = [diagnostic];
  action.edit = new vscode.WorkspaceEdit();
  for (const edit of step.edits) action.edit.replace(edited.uri, rangeOf(edited, edit), edit.text);
  return [{ action, fix, result: applyEdits(edited.getText(), step.edits) }];
}

const onePerCode = (problems: readonly UnderlinedProblem[]): UnderlinedProblem[] => [
  ...new Map(problems.map((one) => [one.fileProblem?.code, one])).values(),
];

/** Returns the actions that silence each code with a comment. */
async function offerSilencing(document: vscode.TextDocument, problems: readonly UnderlinedProblem[]): Promise<Offer[]> {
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
