import * as vscode from 'vscode';
import { applyEdits } from '../../stack/fixes/text-edits';
import type { RepairOffers } from '../../views/connections/repair-offers';
import type { FileOffer } from '../repair/file-offer';
import type { StackDiagnostics } from '../stack-files/diagnostics';
import type { ConnectionUnderlines } from './underlines';

/** The editor shows no quick fix until all providers have answered, so this one waits only so many milliseconds. */
const patience = 8_000;

/** Offers the repairs of the preview's connections as quick fixes of their underlines. */
export class RepairActions implements vscode.CodeActionProvider {
  constructor(
    private readonly underlines: ConnectionUnderlines,
    private readonly offers: RepairOffers<FileOffer>,
    private readonly checks: StackDiagnostics,
  ) {}

  /** A connection may be declared in any file, such as a proxy's settings. */
  register(): vscode.Disposable {
    const metadata = { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] };
    return vscode.languages.registerCodeActionsProvider('*', this, metadata);
  }

  async provideCodeActions(
    document: vscode.TextDocument,
    range: vscode.Range,
    { diagnostics, triggerKind }: vscode.CodeActionContext,
  ): Promise<vscode.CodeAction[]> {
    const connections = this.underlines.connectionsAt(document.uri, range);
    if (connections.length === 0) return [];

    // The editor also asks after each keystroke, and no search may compete with the preview of that edit.
    const { version } = document;
    if (triggerKind === vscode.CodeActionTriggerKind.Automatic) await pause(500);
    if (document.version !== version) return [];

    const late = pause(patience);
    const found = await Promise.all(connections.map((one) => Promise.race([this.offers.of(one), late])));
    const distinct = new Map(found.flatMap((offer) => (offer ? [[offer.title, offer] as const] : [])));

    const ofCheck = this.checks
      .offersIn(document, range)
      .flatMap(({ finding, texts }) =>
        finding.fixes.map(({ edits, file = finding.file }) => applyEdits(texts.get(file) ?? '', edits)),
      );
    const actions: vscode.CodeAction[] = [];

    for (const offer of distinct.values()) {
      const edit = await offer.edit().catch(() => undefined);
      if (!edit || offer.changes.every(({ after }) => ofCheck.includes(after))) continue;

      const action = new vscode.CodeAction(offer.title, vscode.CodeActionKind.QuickFix);
      action.diagnostics = diagnostics.filter(({ source }) => source === 'swarmscope');
      action.isPreferred = true;
      action.edit = edit;
      actions.push(action);
    }
    return actions;
  }
}

const pause = (milliseconds: number) =>
  new Promise<undefined>((done) => setTimeout(() => done(undefined), milliseconds));
