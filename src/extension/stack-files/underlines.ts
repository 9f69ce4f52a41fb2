// The one collection of underlines for stack files. It draws the problems of the rules and of the background trial.
import * as vscode from 'vscode';
import { groupBy } from '../../formats/collections';
import type { Fix } from '../../problems/fix';
import { groupProblems } from '../../rules/check/grouping';
import { ignoredKey } from '../../rules/syntax/ignored-key';
import type { FileProblem } from '../../stack/checks/file-problem';
import type { Analysis } from '../../trials/analysis/analysis';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import type { RepairOffers } from '../../views/connections/repair-offers';
import { editorText } from '../../views/model/editor-text';
import { engineWords } from '../../views/model/forms/plain-words';
import type { TriedProblem, TriedProblems } from '../preview/model/problems';
import type { FileOffer } from '../repair/file-offer';
import { fileBeside, pathOfUri } from '../stacks/files';
import { rangeOfPart } from '../stacks/open-place';
import { fileProblemKey, joinProblems, listFileProblems } from './model/join';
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

/** A problem, with the range in which its quick fixes are offered. */
export interface UnderlinedProblem {
  /** The codes whose pages explain it. */
  readonly codes: readonly string[];
  readonly fixes: readonly Fix[];
  /** Set if the rules have found it. A comment can silence such a problem. */
  readonly fileProblem?: FileProblem;
  readonly diagnostic: vscode.Diagnostic;
  /** The diagnostic's own range, or the range of a repeat that was merged into the diagnostic. */
  readonly range: vscode.Range;
  /** The checked texts of the stack's files, since a fix may edit any of them. */
  readonly texts: ReadonlyMap<string, string>;
}

/** The result of a project's newest trial. */
export interface TriedProject extends TriedProblems {
  /** Any file of the project. */
  readonly file: vscode.Uri;
  readonly connections: readonly DeclaredConnection[];
  readonly repairs: RepairOffers<FileOffer>;
}

interface CheckedFile {
  readonly version: number;
  readonly fileProblems: readonly FileProblem[];
  readonly underlined: readonly UnderlinedProblem[];
  /** True if nothing shows that the file is deployed as a stack. */
  readonly isUnsure: boolean;
}

export class StackUnderlines implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection('swarmscope');
  readonly #checked = new Map<string, CheckedFile>();
  readonly #drawn = new Map<string, readonly UnderlinedProblem[]>();
  #tried: TriedProject | undefined;
  /** The trial's problems, by the URI of their file. */
  #triedByFile: ReadonlyMap<string, readonly TriedProblem[]> = new Map();

  showProblems(document: vscode.TextDocument, analysis: Analysis, isSimulated: boolean): void {
    const { stacks } = analysis;
    const texts = new Map(stacks.flatMap(({ written }) => written.sources.map((one) => [one.name, one.document.text])));
    const fileProblems = listFileProblems(analysis, pathOfUri(document.uri));
    const isDoubled = composeLinters.some((id) => vscode.extensions.getExtension(id) !== undefined);

    const underlined = groupProblems(fileProblems.filter(({ isGeneral }) => !(isDoubled && isGeneral))).flatMap(
      (merged) => {
        const diagnostic = describeProblem(document, merged, isSimulated);
        return [merged, ...merged.repeats].map((fileProblem) => {
          const { code, fixes } = fileProblem;
          return { codes: [code], fixes, fileProblem, diagnostic, range: rangeOf(document, fileProblem.range), texts };
        });
      },
    );
    const isUnsure = stacks.every(({ opened }) => opened.isUnlisted || opened.evidence?.level === 'guessed');
    this.#checked.set(document.uri.toString(), { version: document.version, fileProblems, underlined, isUnsure });
    this.#draw(document.uri);
  }

  /** Returns false if the file wasn't checked. */
  forgetProblems(file: vscode.Uri): boolean {
    const wasChecked = this.#checked.delete(file.toString());
    if (wasChecked) this.#draw(file);
    return wasChecked;
  }

  /** Replaces the trial's problems in all files. One may stand in any file, such as a proxy's settings. */
  showTrial(tried: TriedProject | undefined): void {
    const before = [...this.#triedByFile.keys()];
    this.#tried = tried;
    this.#triedByFile = tried
      ? groupBy(tried.problems, ({ place }) => fileBeside(tried.file, place.file).toString())
      : new Map();

    for (const file of new Set([...before, ...this.#triedByFile.keys(), ...this.#checked.keys()]))
      this.#draw(vscode.Uri.parse(file));
  }

  problemsAt(document: vscode.TextDocument, range: vscode.Range): readonly UnderlinedProblem[] {
    const key = document.uri.toString();
    // The fixes for another version of the text would edit the wrong offsets.
    const isCurrent = this.#checked.get(key)?.version === document.version;
    return (this.#drawn.get(key) ?? []).filter(
      (one) => (isCurrent || !one.fileProblem) && one.range.intersection(range),
    );
  }

  isUnsure({ uri }: vscode.TextDocument): boolean {
    return this.#checked.get(uri.toString())?.isUnsure ?? false;
  }

  /** Returns a function for each connection in a range that starts the search for its repair. */
  repairsAt(file: vscode.Uri, range: vscode.Range): (() => Promise<FileOffer | undefined>)[] {
    const tried = this.#tried;
    if (!tried) return [];

    const there = tried.connections.filter(
      ({ mayBeRepaired, declaration }) =>
        mayBeRepaired &&
        declaration &&
        rangeOfPart(declaration).intersection(range) &&
        fileBeside(tried.file, declaration.file).toString() === file.toString(),
    );
    return there.map((connection) => async () => tried.repairs.of(connection));
  }

  dispose(): void {
    this.#checked.clear();
    this.#drawn.clear();
    this.#tried = undefined;
    this.#triedByFile = new Map();
    this.#collection.dispose();
  }

  #draw(file: vscode.Uri): void {
    const key = file.toString();
    const checked = this.#checked.get(key);
    const problems = this.#triedByFile.get(key) ?? [];
    const { accepted = [], texts = new Map() } = this.#tried ?? {};
    const { ofRules, ofTrial } = joinProblems(checked?.fileProblems, { problems, accepted });

    const kept = new Set(ofRules.map(fileProblemKey));
    const fileProblems = (checked?.underlined ?? []).flatMap((one) => {
      const own = one.fileProblem && fileProblemKey(one.fileProblem);
      if (own === undefined || !kept.has(own)) return [];

      // Only the trial knows the comment that accepts the harm of a problem in the file.
      const effects = problems.filter((effect) => effect.fileProblemKeys.includes(own) && !ofTrial.includes(effect));
      return [
        one,
        ...effects.map(({ fixes }) => ({ codes: [], fixes, texts, diagnostic: one.diagnostic, range: one.range })),
      ];
    });
    // Several services may share one line, as through an anchor or an env file.
    const byPlace = groupBy(ofTrial, ({ code, place, severity }) => JSON.stringify([code, place, severity]));
    const all = [...fileProblems, ...[...byPlace.values()].flatMap((same) => describeTried(same, texts))];

    if (all.length > 0) {
      this.#drawn.set(key, all);
      this.#collection.set(file, [...new Set(all.map(({ diagnostic }) => diagnostic))]);
    } else if (this.#drawn.delete(key)) this.#collection.delete(file);
  }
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

function describeTried(atOnePlace: readonly TriedProblem[], texts: UnderlinedProblem['texts']): UnderlinedProblem[] {
  const [first] = atOnePlace;
  if (!first) return [];

  const { code, place, severity } = first;
  const messages = [...atOnePlace.map(({ message }) => message), ...atOnePlace.flatMap(({ fix }) => fix ?? [])];
  const text = [...new Set(messages.map((message) => engineWords(editorText(message))))].join('\n');
  const diagnostic = new vscode.Diagnostic(rangeOfPart(place), text, severities[severity]);
  diagnostic.source = 'swarmscope';
  diagnostic.code = { value: code, target: pageLink(code) };
  return atOnePlace.map(({ otherCodes = [], fixes }) => ({
    codes: [...otherCodes, code],
    fixes,
    diagnostic,
    range: diagnostic.range,
    texts,
  }));
}
