// The one collection of underlines for stack files. It draws the rules' problems and the trial's broken connections.
import * as vscode from 'vscode';
import { groupBy } from '../../formats/collections';
import { distinctFindings } from '../../rules/check/check';
import { groupDiagnostics } from '../../rules/check/grouping';
import { ignoredKey } from '../../rules/syntax/ignored-key';
import type { FileProblem } from '../../stack/checks/diagnostic';
import type { Analysis } from '../../trials/analysis/analysis';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import { connectionLine } from '../../trials/connections/words';
import { presentMistakes } from '../../trials/judge/present';
import type { RepairOffers } from '../../views/connections/repair-offers';
import { editorText } from '../../views/model/editor-text';
import type { FileOffer } from '../repair/file-offer';
import { fileBeside, pathOfUri } from '../stacks/files';
import { rangeOfPart } from '../stacks/open-place';
import { severityOf } from './model/severity';
import { pageLink } from './pages';

/** The extensions that check the Compose format themselves. */
const composeLinters = ['redhat.vscode-yaml', 'docker.docker'];

const severities = {
  error: vscode.DiagnosticSeverity.Error,
  warning: vscode.DiagnosticSeverity.Warning,
  information: vscode.DiagnosticSeverity.Information,
  hint: vscode.DiagnosticSeverity.Hint,
};

export function rangeOf(document: vscode.TextDocument, range: FileProblem['range']): vscode.Range {
  return new vscode.Range(document.positionAt(range.start), document.positionAt(range.end));
}

/** A rule's problem, with the range in which its quick fixes are offered. */
export interface UnderlinedProblem {
  readonly problem: FileProblem;
  readonly diagnostic: vscode.Diagnostic;
  /** The diagnostic's own range, or the range of a repeat that was merged into the diagnostic. */
  readonly range: vscode.Range;
  /** The checked texts of the stack's files, since a fix may edit any of them. */
  readonly texts: ReadonlyMap<string, string>;
}

/** The result of a project's newest trial. */
export interface TriedProject {
  /** Any file of the project. */
  readonly file: vscode.Uri;
  readonly connections: readonly DeclaredConnection[];
  readonly repairs: RepairOffers<FileOffer>;
}

interface PlacedConnection {
  readonly connection: DeclaredConnection;
  readonly file: vscode.Uri;
  readonly range: vscode.Range;
}

export class StackUnderlines implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection('swarmscope');
  readonly #checked = new Map<string, { readonly version: number; readonly problems: readonly UnderlinedProblem[] }>();
  #connections: ReadonlyMap<string, readonly PlacedConnection[]> = new Map();
  #repairs: TriedProject['repairs'] | undefined;

  showProblems(document: vscode.TextDocument, { stacks }: Analysis, isSimulated: boolean): void {
    const found = distinctFindings(presentMistakes(stacks.flatMap(({ judgements }) => judgements)));
    const texts = new Map(stacks.flatMap(({ written }) => written.sources.map((one) => [one.name, one.document.text])));
    const isDoubled = composeLinters.some((id) => vscode.extensions.getExtension(id) !== undefined);
    // Omit a base file's problems, which appear when that file is open.
    const shown = found.filter(({ file, isGeneral }) => file === pathOfUri(document.uri) && !(isDoubled && isGeneral));

    const problems = groupDiagnostics(shown).flatMap((merged) => {
      const diagnostic = describeProblem(document, merged, isSimulated);
      const all = [merged, ...merged.repeats];
      return all.map((problem) => ({ problem, diagnostic, range: rangeOf(document, problem.range), texts }));
    });
    this.#checked.set(document.uri.toString(), { version: document.version, problems });
    this.#draw(document.uri);
  }

  /** Returns false if the file wasn't checked. */
  forgetProblems(file: vscode.Uri): boolean {
    const wasChecked = this.#checked.delete(file.toString());
    if (wasChecked) this.#draw(file);
    return wasChecked;
  }

  /** Replaces the connections of all files. A connection may be declared in any file, such as a proxy's settings. */
  showConnections(tried: TriedProject | undefined): void {
    const placed = tried ? placeConnections(tried) : [];
    const touched = [...[...this.#connections.values()].flat(), ...placed];
    this.#connections = groupBy(placed, ({ file }) => file.toString());
    this.#repairs = tried?.repairs;

    for (const file of new Map(touched.map(({ file }) => [file.toString(), file])).values()) this.#draw(file);
  }

  problemsAt(document: vscode.TextDocument, range: vscode.Range): readonly UnderlinedProblem[] {
    const checked = this.#checked.get(document.uri.toString());
    // The fixes for another version of the text would edit the wrong offsets.
    if (checked?.version !== document.version) return [];

    return checked.problems.filter((problem) => problem.range.intersection(range));
  }

  /** Returns a function for each connection in a range that starts the search for its repair. */
  repairsAt(file: vscode.Uri, range: vscode.Range): (() => Promise<FileOffer | undefined>)[] {
    const placed = this.#connections.get(file.toString()) ?? [];
    const there = placed.filter((one) => one.connection.mayBeRepaired && one.range.intersection(range));

    return there.map(
      ({ connection }) =>
        async () =>
          this.#repairs?.of(connection),
    );
  }

  dispose(): void {
    this.#checked.clear();
    this.#connections = new Map();
    this.#collection.dispose();
  }

  #draw(file: vscode.Uri): void {
    const problems = this.#checked.get(file.toString())?.problems ?? [];
    const ofRules = [...new Set(problems.map(({ diagnostic }) => diagnostic))];
    const underlined = ofRules.filter(({ severity }) => severity !== severities.hint);

    // Several services may share one declaration, as through an anchor or an env file.
    const placed = this.#connections.get(file.toString()) ?? [];
    const broken = placed.filter(({ connection }) => connection.result === 'fails');
    const byPlace = groupBy(broken, ({ connection }) => JSON.stringify(connection.declaration));

    // A connection stands at the place of the problem that explains it. That has no underline in a closed file.
    const isDrawn = ({ connection, range }: PlacedConnection) =>
      connection.isExplained && underlined.some((one) => one.range.intersection(range));
    const ofTrial = [...byPlace.values()].filter((same) => !same.some(isDrawn)).flatMap(describeConnections);

    const all = [...ofRules, ...ofTrial];
    if (all.length > 0) this.#collection.set(file, all);
    else this.#collection.delete(file);
  }
}

/** Leaves out the connections that have neither an underline nor a repair. */
function placeConnections({ file, connections }: TriedProject): PlacedConnection[] {
  return connections.flatMap((connection) => {
    const { declaration, result, mayBeRepaired } = connection;
    if (!declaration || (result !== 'fails' && !mayBeRepaired)) return [];

    return { connection, file: fileBeside(file, declaration.file), range: rangeOfPart(declaration) };
  });
}

function describeProblem(document: vscode.TextDocument, problem: FileProblem, isSimulated: boolean): vscode.Diagnostic {
  const severity = severities[severityOf(problem, isSimulated)];
  const diagnostic = new vscode.Diagnostic(rangeOf(document, problem.range), editorText(problem.message), severity);
  diagnostic.source = 'swarmscope';
  diagnostic.code = { value: problem.code, target: pageLink(problem.code) };

  const related = problem.related.filter(({ file }) => file === problem.file);
  diagnostic.relatedInformation = related.map(({ range, message }) => {
    const location = new vscode.Location(document.uri, rangeOf(document, range));
    return new vscode.DiagnosticRelatedInformation(location, editorText(message));
  });
  if (problem.code === ignoredKey.code) diagnostic.tags = [vscode.DiagnosticTag.Unnecessary];
  return diagnostic;
}

function describeConnections(atOnePlace: readonly PlacedConnection[]): vscode.Diagnostic[] {
  const [first] = atOnePlace;
  if (!first) return [];

  const connections = atOnePlace.map(({ connection }) => connection);
  const messages = [...connections.map(connectionLine), ...connections.flatMap(({ fix }) => fix ?? [])];
  const diagnostic = new vscode.Diagnostic(first.range, [...new Set(messages.map(editorText))].join('\n'));
  diagnostic.source = 'swarmscope';
  diagnostic.code = first.connection.code;
  return [diagnostic];
}
