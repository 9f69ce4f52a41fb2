import * as vscode from 'vscode';
import { groupBy } from '../../formats/collections';
import { scopedName } from '../../stack/convert/namespace';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import type { Declaration } from '../../trials/analysis/declaration';
import { connectionLine } from '../../trials/connections/words';
import type { StackDiagnostics } from '../stack-files/diagnostics';
import { say } from '../stack-files/diagnostics';
import type { ChosenStack } from '../stacks/choose-stack';
import { fileBeside, pathOfUri } from '../stacks/files';
import { rangeOfPart } from '../stacks/open-place';
import type { CheckUnderline, Underline } from './model/underlined';
import { isSameProblem, underlinesFor } from './model/underlined';

/** Underlines the preview's broken connections. It follows `check`, whose findings may come earlier or later. */
export class ConnectionUnderlines implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection('swarmscope-connections');
  readonly #subscription: vscode.Disposable;
  #connections: readonly DeclaredConnection[] = [];
  #stacks: readonly ChosenStack[] = [];

  constructor(private readonly checks: StackDiagnostics) {
    this.#subscription = checks.onDidChange(() => this.#draw());
  }

  show(connections: readonly DeclaredConnection[], stacks: readonly ChosenStack[]): void {
    this.#connections = connections;
    this.#stacks = stacks;
    this.#draw();
  }

  /** Returns the connections that are declared in a range, or whose problem `check` underlines there. */
  connectionsAt(file: vscode.Uri, range: vscode.Range): DeclaredConnection[] {
    const isThere = (place: Declaration | undefined) =>
      place !== undefined &&
      fileBeside(file, place.file).toString() === file.toString() &&
      rangeOfPart(place).intersection(range) !== undefined;
    const checked = this.#stacks.flatMap(({ stack, files }) =>
      files.some((own) => own.toString() === file.toString()) ? this.#checkedIn(stack, file) : [],
    );
    const there = checked.filter(({ place }) => isThere(place));

    return this.#connections.filter(
      (one) => one.mayBeRepaired && (isThere(one.declaration) || there.some((other) => isSameProblem(other, one))),
    );
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#collection.dispose();
  }

  #draw(): void {
    this.#collection.clear();
    const [first] = this.#stacks;
    if (!first) return;

    const checked = this.#stacks.flatMap(({ stack, files }) => files.flatMap((file) => this.#checkedIn(stack, file)));
    for (const [path, own] of groupBy(underlinesFor(this.#connections, checked), ({ place }) => place.file))
      this.#collection.set(fileBeside(first.file, path), own.map(diagnosticOf));
  }

  #checkedIn(stack: string, file: vscode.Uri): CheckUnderline[] {
    return this.checks.underlinedIn(file).map(({ finding, range: { start, end } }) => ({
      finding,
      service: scopedName(stack, finding.entry ?? ''),
      place: { file: pathOfUri(file), line: start.line + 1, start: start.character, end: end.character },
    }));
  }
}

function diagnosticOf({ place, connections }: Underline): vscode.Diagnostic {
  const messages = [...connections.map(connectionLine), ...connections.flatMap(({ fix }) => fix ?? [])];
  const diagnostic = new vscode.Diagnostic(rangeOfPart(place), [...new Set(messages.map(say))].join('\n'));
  diagnostic.source = 'swarmscope';
  diagnostic.code = connections[0]?.code;
  return diagnostic;
}
