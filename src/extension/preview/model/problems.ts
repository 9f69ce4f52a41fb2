// Turns the judgements of the background trial into the one list that the underlines and the map draw.

import type { FileLine } from '../../../formats/file-line';
import { fileLineText } from '../../../formats/file-line';
import type { Message } from '../../../formats/message';
import { english, say } from '../../../formats/message';
import type { Fix } from '../../../problems/fix';
import { findFileStep } from '../../../problems/fix';
import type { Decision, Judgement } from '../../../problems/judgement';
import { breaks } from '../../../problems/level';
import type { Problem } from '../../../problems/problem';
import { codesOf, firstService } from '../../../problems/problem';
import { acceptingFix } from '../../../rules/check/silencing';
import { correctImage, misspeltImage } from '../../../rules/images/image-name';
import { freePortFixes, readTakenPort } from '../../../rules/ports/port-conflict';
import { publishedPorts } from '../../../rules/ports/published-ports';
import type { FileProblem } from '../../../stack/checks/file-problem';
import { isFileProblem } from '../../../stack/checks/file-problem';
import { StackView } from '../../../stack/checks/stack-view';
import { linesOfEdit } from '../../../stack/compare/setting-edits';
import type { StackSource } from '../../../stack/compose/load';
import { shortName } from '../../../stack/convert/namespace';
import { restoringFixes } from '../../../stack/fixes/restore';
import { baseName } from '../../../stack/project/disk';
import type { AnalysedStack, Analysis } from '../../../trials/analysis/analysis';
import type { StackEdit } from '../../../trials/analysis/causing-edits';
import { findCausingEdits, isAboutImageName } from '../../../trials/analysis/causing-edits';
import type { DeclaredConnection } from '../../../trials/analysis/connections';
import type { Declaration } from '../../../trials/analysis/declaration';
import { declarationAt } from '../../../trials/analysis/declaration';
import { keyAcrossTrials } from '../../../trials/compare/uncommitted';
import { connectionKey } from '../../../trials/connections/connection';
import { isBrokenConnection, isConnectionProblem } from '../../../trials/plan/connection-problem';
import { planOf } from '../../../trials/plan/verdict';
import type { UncommittedChange } from '../../analysis/model/commit';

export interface TriedProblem extends Decision, Pick<Problem, 'kind' | 'code' | 'otherCodes' | 'message' | 'fix'> {
  readonly services: readonly string[];
  readonly place: Declaration;
  readonly fixes: readonly Fix[];
  /** The fixes that take back the edits which have brought it in. */
  readonly restoring: readonly Fix[];
  /** The fix that writes the comment which accepts it. */
  readonly accepting: readonly Fix[];
  /** True if `place` is the edit that has caused a problem of another line. */
  readonly isAtCause?: boolean;
  /** The keys of the problems in the files that it is, or that stand for it. */
  readonly fileProblemKeys: readonly string[];
  /** True if it breaks something, or is a warning that the last commit lacks. It then shows in a closed file too. */
  readonly isWeighty: boolean;
  /** True if the map has it already, as an arrow, a box or a refused stack. */
  readonly isDrawn: boolean;
}

export interface TriedProblems {
  readonly problems: readonly TriedProblem[];
  /** The texts of the stack files that the places and the fixes refer to, by their names. */
  readonly texts: ReadonlyMap<string, string>;
  /** The names of the files whose stacks were judged. */
  readonly judgedFiles: readonly string[];
}

/** Returns a key that stays the same while the user types above a problem, and under each name of its stack. */
export const fileProblemKey = ({ file, code, entry, host }: FileProblem): string =>
  JSON.stringify([file, code, entry, host]);

interface Found {
  readonly judgement: Judgement;
  readonly stack: AnalysedStack;
  /** The place of the whole stack, or of its refusal. */
  readonly stackLine: FileLine | undefined;
}

interface Surroundings {
  readonly sources: ReadonlyMap<string, StackSource>;
  readonly connections: ReadonlyMap<string, DeclaredConnection>;
  readonly stacks: readonly StackView[];
  readonly change: UncommittedChange | undefined;
}

/**
 * The comparison with the last commit judges what an edit brings in. The plain analysis adds the problems that the
 * commit has too, because the user may not know of them.
 */
export function listProblems(
  plain: Analysis,
  compared: UncommittedChange | undefined,
  connections: readonly DeclaredConnection[],
): TriedProblems {
  const ofChange = listJudgements(compared).filter(({ judgement }) => judgement.age !== 'old');
  const decided = new Set(ofChange.map(keyOf));
  const ofFiles = listJudgements(plain);
  const drawn = new Set(ofFiles.filter(isDrawnByMap).map(keyOf));
  const all = [...ofChange, ...ofFiles.filter((found) => !decided.has(keyOf(found)))];

  const sources = new Map(plain.loaded.flatMap(({ loaded }) => loaded.sources).map((source) => [source.name, source]));
  const declared = new Map(connections.map((one) => [connectionKey(one), one]));
  const stacks = plain.loaded.map(({ stack, loaded }) => new StackView(loaded, stack));
  const around = { sources, stacks, connections: declared, change: compared };
  const listed = all.filter(({ judgement: { isListed, problem } }) => isListed && problem.kind !== 'limit');
  const problems = listed
    .filter((found) => !isProvenBy(listed, found))
    .flatMap((found) => describe(found, around, decided.has(keyOf(found)), drawn.has(keyOf(found))));

  const used = new Set(problems.flatMap(({ place, restoring }) => [place.file, ...restoring.map(fileOfFix)]));
  return {
    problems,
    texts: new Map([...sources].flatMap(([name, { document }]) => (used.has(name) ? [[name, document.text]] : []))),
    judgedFiles: plain.stacks.flatMap(({ written }) => written.sources.map(({ name }) => name)),
  };
}

const fileOfFix = (fix: Fix): string | undefined => findFileStep(fix)?.file;

/** The doubt about an image's name needs no underline beside the task that fails for it. */
const isProvenBy = (all: readonly Found[], { judgement: doubt }: Found): boolean =>
  doubt.code === misspeltImage.code &&
  all.some(
    ({ judgement: { problem } }) =>
      problem.kind === 'task' && firstService(problem) === firstService(doubt) && isAboutImageName(problem),
  );

function listJudgements(analysis: Analysis | undefined): Found[] {
  return (analysis?.stacks ?? []).flatMap((stack) => {
    const plan = planOf(stack);
    return (plan ?? stack).judgements.map((judgement) => ({ judgement, stack, stackLine: plan?.places?.stack }));
  });
}

const keyOf = ({ judgement, stack }: Found): string => keyAcrossTrials(judgement, stack.stack);

const isDrawnByMap = ({ judgement: { problem, isListed } }: Found): boolean =>
  isListed && (problem.kind === 'task' || problem.kind === 'refusal' || isBrokenConnection(problem));

const listFileProblemKeys = ({ problem, fileProblems = [] }: Judgement): string[] =>
  [problem, ...fileProblems].filter(isFileProblem).map(fileProblemKey);

function describe(found: Found, around: Surroundings, isOfChange: boolean, isDrawn: boolean): TriedProblem[] {
  const { judgement } = found;
  const { problem, code, level, outcome, services = [], acceptingComment } = judgement;
  const { kind } = problem;
  const place = findPlace(found, around);
  if (!place) return [];

  const { message, fix, fixes } = findRemedy(found, place, around);
  const source = around.sources.get(place.file);
  const causes = isOfChange && breaks(judgement) ? listCauses(judgement, place, around) : [];
  const described: TriedProblem = {
    kind,
    code,
    otherCodes: codesOf(problem).filter((other) => other !== code),
    services,
    message,
    fix,
    level,
    outcome,
    place,
    fixes: fixes.filter(fileOfFix),
    restoring: restoringFixes(causes, around.change?.edits ?? []).filter(fileOfFix),
    accepting: acceptingComment && source ? acceptingFix(source, place.line, acceptingComment) : [],
    // A risk in the files doesn't say that this very change loses data.
    fileProblemKeys: kind === 'data' ? [] : listFileProblemKeys(judgement),
    isWeighty:
      outcome !== 'accepted' &&
      (breaks(judgement) || isDrawn || (isOfChange && (level === 'warning' || fixes.length > 0))),
    isDrawn,
  };

  const [cause, other] = causes;
  return cause && !other ? [described, ...markCause(described, cause)] : [described];
}

/** Words a problem, and finds the edits that its own facts suggest. */
function findRemedy({ judgement, stack }: Found, place: FileLine, { stacks }: Surroundings) {
  const { problem, message, fix, evidence = [] } = judgement;
  const view = new StackView(stack.written, stack.stack);

  const taken = problem.kind === 'refusal' ? readTakenPort(english(message)) : undefined;
  if (taken) {
    const port = view.layers
      .flatMap((layer) => publishedPorts(layer))
      .findLast(({ number, view, path }) => number === taken.number && view.sourceOf(path).name === place.file);
    return {
      message: taken.message,
      fix: undefined,
      fixes: port ? freePortFixes(port, stacks) : [],
    };
  }

  const service = shortName(stack.stack, firstService(problem) ?? '');
  return {
    message: problem.kind === 'task' ? withEvidence(message, evidence) : message,
    fix,
    fixes: isAboutImageName(problem) ? correctImage(view, service, stack.plan?.meantImages) : [],
  };
}

/** An edit in the file that has the problem explains the problem. That file needn't be a stack file. */
function listCauses({ problem, fileProblems = [] }: Judgement, place: FileLine, { change, sources }: Surroundings) {
  const { edits = [], difference } = change ?? {};
  if (!sources.has(place.file) && difference?.files.some(({ path }) => path === place.file)) return [];

  return findCausingEdits({ ...(fileProblems[0] ?? problem), places: [place] }, edits);
}

/** Underlines the edit too if the problem stands on another line, such as the client's of a changed server. */
function markCause(problem: TriedProblem, edit: StackEdit): TriedProblem[] {
  const { name: file, document } = edit.source;
  const { place, message } = problem;
  const [line, last] = linesOfEdit(edit);
  if (place.file === file && line <= place.line && place.line <= last) return [];

  const marked: TriedProblem = {
    ...problem,
    kind: 'effect',
    message: say('This edit causes the problem at {0}: {1}', baseName(fileLineText(place)), [message]),
    fix: undefined,
    place: { file, line, ...markedPart(document.text.split(lineBreak)[line - 1]) },
    fixes: [],
    fileProblemKeys: [],
    isAtCause: true,
    isDrawn: true,
  };
  return [marked];
}

const withEvidence = (message: Message, [first]: readonly Message[]): Message =>
  first ? say('{0} {1}', [message], [first]) : message;

/** The line is the one that a plan names. Only its marked part may be more precise. */
function findPlace({ judgement, stackLine }: Found, { sources, connections }: Surroundings): Declaration | undefined {
  const { problem, places, fileProblems = [] } = judgement;
  const at = places?.[0] ?? (problem.kind === 'doubt' ? undefined : stackLine);
  if (!at) return undefined;

  const source = sources.get(at.file);
  const fileProblem = [problem, ...fileProblems].find(isFileProblem);
  const declared = isConnectionProblem(problem) ? connections.get(connectionKey(problem.connection)) : undefined;
  const precise =
    source && fileProblem?.file === at.file ? declarationAt(source, fileProblem.range) : declared?.declaration;
  if (precise?.file === at.file && precise.line === at.line) return precise;

  return { ...at, ...markedPart(source?.document.text.split(lineBreak)[at.line - 1]) };
}

const lineBreak = /\r\n?|\n/;
/** The editor cuts a range at the end of its line. */
const wholeLine = { start: 0, end: 1_000 };

const markedPart = (line: string | undefined) =>
  line === undefined ? wholeLine : { start: line.length - line.trimStart().length, end: line.trimEnd().length };
