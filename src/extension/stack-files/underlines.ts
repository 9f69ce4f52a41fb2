// The one collection of underlines for stack files. It draws the problems of the rules and of the background trial.

import * as vscode from 'vscode';
import type { Fix } from '../../problems/fix';
import type { Decision } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import type { MergedProblem } from '../../rules/check/grouping';
import { ignoredKey } from '../../rules/syntax/ignored-key';
import { isReadable } from '../../rules/syntax/refusals';
import type { FileProblem } from '../../stack/checks/file-problem';
import { StackView } from '../../stack/checks/stack-view';
import type { SourceDocument } from '../../stack/yaml/source';
import type { Analysis } from '../../trials/analysis/analysis';
import type { DeclaredConnection } from '../../trials/analysis/connections';
import { listFileJudgements } from '../../trials/judge/in-files';
import { mergeRepeats } from '../../trials/report/fold';
import type { FileJudgement } from '../../trials/report/of-files';
import { nameLevel } from '../../trials/report/report';
import type { RepairOffers } from '../../views/connections/repair-offers';
import { editorText } from '../../views/model/editor-text';
import { engineWords } from '../../views/model/forms/plain-words';
import { levelWord } from '../../views/model/level-word';
import type { TriedProblem, TriedProblems } from '../preview/model/problems';
import type { FileOffer } from '../repair/file-offer';
import { fileBeside, pathOfUri } from '../stacks/files';
import { rangeOfPart } from '../stacks/open-place';
import { followLines } from './model/follow-lines';
import { listUnderlined } from './model/underlined';
import { pageLink } from './pages';

/** The extensions that check the Compose format themselves. */
const composeLinters = ['redhat.vscode-yaml', 'docker.docker'];

/** A hint stays out of the Problems panel. */
function chooseSeverity(decision: Decision): vscode.DiagnosticSeverity {
  const { Error: stopping, Warning, Information, Hint } = vscode.DiagnosticSeverity;
  if (stops(decision)) return stopping;
  return { failure: Warning, harm: Warning, doubt: Information, warning: Warning, note: Hint }[decision.level];
}

function createDiagnostic(range: vscode.Range, text: string, code: string, decision: Decision): vscode.Diagnostic {
  const message = nameLevel(decision) ? `${text} (${levelWord(decision.level)})` : text;
  const diagnostic = new vscode.Diagnostic(range, message, chooseSeverity(decision));
  diagnostic.source = 'swarmscope';
  diagnostic.code = { value: code, target: pageLink(code) };
  return diagnostic;
}

export function rangeOf(document: vscode.TextDocument, range: FileProblem['range']): vscode.Range {
  return new vscode.Range(document.positionAt(range.start), document.positionAt(range.end));
}

/** A problem, with the range in which its quick fixes are offered. */
export interface UnderlinedProblem {
  /** The codes whose pages explain it. */
  readonly codes: readonly string[];
  readonly fixes: readonly Fix[];
  readonly restoring?: readonly Fix[];
  readonly accepting?: readonly Fix[];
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
  readonly judgements: readonly FileJudgement[];
  /** The text that was checked, which the offsets of the problems refer to. */
  readonly source: SourceDocument | undefined;
  readonly texts: UnderlinedProblem['texts'];
  /** True if nothing shows that the file is deployed as a stack. */
  readonly isUnsure: boolean;
  readonly isParsed: boolean;
}

export class StackUnderlines implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection('swarmscope');
  readonly #checked = new Map<string, CheckedFile>();
  readonly #drawn = new Map<string, readonly UnderlinedProblem[]>();
  /** The newest result for each of its files, by URI. A problem may stand in any file, such as a proxy's settings. */
  readonly #tried = new Map<string, TriedProject>();

  /** A file of each project that has a trial's result. */
  get triedFiles(): vscode.Uri[] {
    return [...new Set(this.#tried.values())].map(({ file }) => file);
  }

  showProblems(document: vscode.TextDocument, { stacks }: Analysis): void {
    const file = pathOfUri(document.uri);
    const sources = stacks.flatMap(({ written }) => written.sources);
    const texts = new Map(sources.map((one) => [one.name, one.document.text]));
    const source = sources.find(({ name }) => name === file)?.document;

    // The problems of a base file appear when that is open.
    const judgements = listFileJudgements(stacks).filter(({ problem }) => problem.file === file);
    const isUnsure = stacks.every(({ opened }) => opened.isUnlisted || opened.evidence?.level === 'guessed');
    const isParsed = stacks.every(({ written, stack }) => isReadable(new StackView(written, stack)));
    const { version } = document;
    this.#checked.set(document.uri.toString(), { version, judgements, source, texts, isUnsure, isParsed });
    this.#draw(document.uri);
  }

  /** Returns false if the file wasn't checked. */
  forgetProblems(file: vscode.Uri): boolean {
    const wasChecked = this.#checked.delete(file.toString());
    if (wasChecked) this.#draw(file);
    return wasChecked;
  }

  /** Replaces the earlier results that have judged one of the same files. Those of other projects stay. */
  showTrial(tried: TriedProject): void {
    const { file, judgedFiles, problems, connections } = tried;
    const keyOf = (name: string) => fileBeside(file, name).toString();
    const judged = [file.toString(), ...judgedFiles.map(keyOf)];
    const declaring = connections.flatMap(({ mayBeRepaired, declaration }) => (mayBeRepaired && declaration) || []);
    const marked = new Set([...problems.map(({ place }) => place), ...declaring].map((place) => place.file));
    const files = [...judged, ...[...marked].map(keyOf)];

    const outdated = this.#takeOut(judged);
    for (const key of files) this.#tried.set(key, tried);
    for (const key of new Set([...outdated, ...files])) this.#draw(vscode.Uri.parse(key));
  }

  /** Removes the trial's problems from all files of a file's project. */
  forgetTrial(file: vscode.Uri): void {
    for (const key of this.#takeOut([file.toString()])) this.#draw(vscode.Uri.parse(key));
  }

  /** Removes the results that have one of these files, and returns all files that they had. */
  #takeOut(files: readonly string[]): string[] {
    const results = new Set(files.map((key) => this.#tried.get(key)));
    const keys = [...this.#tried].flatMap(([key, tried]) => (results.has(tried) ? key : []));
    for (const key of keys) this.#tried.delete(key);
    return keys;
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
    const tried = this.#tried.get(file.toString());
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
    this.#tried.clear();
    this.#collection.dispose();
  }

  #draw(file: vscode.Uri): void {
    const key = file.toString();
    const checked = this.#checked.get(key);
    const tried = this.#tried.get(key);
    const { texts = new Map() } = tried ?? {};
    const problems = tried ? placeInText(tried, pathOfUri(file), checked?.source?.text) : [];
    const { ofRules, ofTrial } = listUnderlined(checked?.judgements, problems, checked?.isParsed);

    // Several services may share one line, as through an anchor or an env file.
    const byPlace = Map.groupBy(ofTrial, ({ code, place, level }) => JSON.stringify([code, place, level]));
    const all = [
      ...(checked ? describeProblems(file, checked, ofRules, texts) : []),
      ...[...byPlace.values()].flatMap((same) => describeTried(same, texts)),
    ];

    if (all.length > 0) {
      this.#drawn.set(key, all);
      this.#collection.set(file, [...new Set(all.map(({ diagnostic }) => diagnostic))]);
    } else if (this.#drawn.delete(key)) this.#collection.delete(file);
  }
}

/** Returns a trial's problems in one file, on the lines that they have in its `present` text. */
function placeInText({ problems, texts }: TriedProblems, file: string, present: string | undefined): TriedProblem[] {
  const own = problems.filter(({ place }) => place.file === file);
  const earlier = texts.get(file);
  if (earlier === undefined || present === undefined) return own;

  const follow = followLines(earlier, present);
  return own.flatMap((problem) => {
    const line = follow(problem.place.line);
    return line === undefined ? [] : { ...problem, place: { ...problem.place, line } };
  });
}

function describeProblems(
  file: vscode.Uri,
  { source, texts }: CheckedFile,
  judgements: ReturnType<typeof listUnderlined>['ofRules'],
  triedTexts: UnderlinedProblem['texts'],
): UnderlinedProblem[] {
  if (!source) return [];

  const positionAt = (offset: number) => {
    const { line, column } = source.position(offset);
    return new vscode.Position(line - 1, column - 1);
  };
  const rangeAt = ({ start, end }: FileProblem['range']) => new vscode.Range(positionAt(start), positionAt(end));
  const isDoubled = composeLinters.some((id) => vscode.extensions.getExtension(id) !== undefined);
  const shown = judgements.filter(({ problem }) => !(isDoubled && problem.isGeneral));
  const effectsAt = new Map(shown.map(({ problem, effects }) => [problem.range, effects]));

  return mergeRepeats(shown).flatMap((judgement) => {
    const merged = judgement.problem as MergedProblem;
    const diagnostic = createDiagnostic(rangeAt(merged.range), editorText(merged.message), merged.code, judgement);
    diagnostic.relatedInformation = merged.related
      .filter((other) => other.file === merged.file)
      .map((other) => {
        const location = new vscode.Location(file, rangeAt(other.range));
        return new vscode.DiagnosticRelatedInformation(location, editorText(other.message));
      });
    if (merged.code === ignoredKey.code) diagnostic.tags = [vscode.DiagnosticTag.Unnecessary];

    return [merged, ...merged.repeats].flatMap((fileProblem): UnderlinedProblem[] => {
      const place = { diagnostic, range: rangeAt(fileProblem.range) };
      // Only the trial knows the comment that accepts the harm.
      const effects = effectsAt.get(fileProblem.range) ?? [];
      return [
        { ...place, codes: [fileProblem.code], fixes: fileProblem.fixes, fileProblem, texts },
        ...effects.map((effect) => ({ ...place, ...fixesOf(effect), codes: [], texts: triedTexts })),
      ];
    });
  });
}

const fixesOf = ({ fixes, restoring, accepting }: TriedProblem) => ({ fixes, restoring, accepting });

function describeTried(atOnePlace: readonly TriedProblem[], texts: UnderlinedProblem['texts']): UnderlinedProblem[] {
  const [first] = atOnePlace;
  if (!first) return [];

  const { code, place } = first;
  const messages = [...atOnePlace.map(({ message }) => message), ...atOnePlace.flatMap(({ fix }) => fix ?? [])];
  const text = [...new Set(messages.map((message) => engineWords(editorText(message))))].join('\n');
  const diagnostic = createDiagnostic(rangeOfPart(place), text, code, first);
  // Most updates leave a question open that no edit settles.
  if (first.kind === 'doubt' && first.fixes.length === 0) diagnostic.severity = vscode.DiagnosticSeverity.Hint;

  return atOnePlace.map((problem) => ({
    ...fixesOf(problem),
    codes: [...(problem.otherCodes ?? []), code],
    diagnostic,
    range: diagnostic.range,
    texts,
  }));
}
