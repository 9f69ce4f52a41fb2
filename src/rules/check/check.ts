import { defaultProfile, profileFor } from '../../api';
import { runToCompletion } from '../../formats/steps';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { findNewestEngine } from '../../stack/checks/cluster/newest-engine';
import type { FileContents } from '../../stack/checks/contents';
import { StackNames } from '../../stack/checks/discovery/names';
import { Neighbours } from '../../stack/checks/discovery/neighbours';
import { traefiksOf } from '../../stack/checks/discovery/traefik';
import { serviceFacts } from '../../stack/checks/effective-service';
import type { FileProblem } from '../../stack/checks/file-problem';
import { StackView } from '../../stack/checks/stack-view';
import type { DotEnv } from '../../stack/compose/dotenv';
import type { LoadedStack } from '../../stack/compose/load';
import { scopedName } from '../../stack/convert/namespace';
import { shareFixes } from '../../stack/fixes/anchors';
import { hasOneNode } from '../../stack/project/one-node';
import { combinedConfig } from '../../stack/project/together';
import { traefikSetupOf } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import { causeOf } from '../codes';
import type { EarlierForm, FileFacts, FileRule } from '../in-files';
import { causes } from '../list';
import { dropEffectsOfMisspellings } from '../syntax/misspelt-objects';
import { isReadable } from '../syntax/refusals';
import { foldSlips } from '../syntax/slips';
import { Report } from './report';
import { silencedCodes, silencerOf } from './silencing';

export interface StackToCheck {
  /** The stack, loaded with `keepUnset` so that unset variables aren't errors. */
  readonly stack: LoadedStack;
  /** The name that the stack will be deployed under, if known. */
  readonly name?: string;
  /** The name that reports use, which may be a guess. */
  readonly shownName?: string;
  readonly dotEnv?: DotEnv;
  /** True if the stack's deploy command loads that file. */
  readonly loadsDotEnv?: boolean | undefined;
  /** True if `swarmscope deploy` sends it. */
  readonly isOwnDeployment?: boolean | undefined;
  /** True if the user named only the override file, and `baseFileOf` found its base. */
  readonly isBaseAssumed?: boolean;
  /** True for a stack that isn't checked itself, and only tells the others what runs beside them. */
  readonly isNeighbour?: boolean;
}

export interface CheckOptions {
  /** The known state of the target cluster. */
  readonly cluster?: ClusterView;
  readonly contents?: FileContents;
  /** The stacks in the base of a comparison, by their present forms. */
  readonly earlier?: ReadonlyMap<LoadedStack, EarlierForm>;
  /** The text of the images file, with the records that `withImageRecords` added. */
  readonly images?: string | undefined;
  /** The target engine's version, such as 29 or 29.1. Defaults to the newest engine among the cluster's nodes. */
  readonly engine?: string;
  readonly ignore?: readonly string[];
  /** Selects the notes to report. Leaving notes out saves time, because a problem's place needs the slow parser. */
  readonly showsNote?: (code: string) => boolean;
  /** True if all the stacks will be deployed, so that one may create an external object of another. */
  readonly isProject?: boolean;
  /** True if the project has a single node. Without a project, the stacks themselves decide. */
  readonly isOneNode?: boolean | undefined;
  /** True if the project file says so. */
  readonly isOneNodeStated?: boolean | undefined;
  /** The absolute paths of the files that a checkout is meant to lack, such as those that Git ignores. */
  readonly meantAbsent?: ReadonlySet<string>;
  /** The absolute paths of the relative mounts that the checkout lacks. */
  readonly absentMounts?: ReadonlySet<string>;
}

/**
 * Checks stacks before deployment and returns problems in file order. Stacks checked together are assumed to share a
 * cluster, but not to be deployed at the same time.
 */
export function checkStacks(stacks: readonly StackToCheck[], options: CheckOptions = {}): FileProblem[] {
  return runToCompletion(checkStacksInSteps(stacks, options));
}

/** Runs `checkStacks` as a generator that yields after each rule, so that the editor stays responsive. */
export function* checkStacksInSteps(stacks: readonly StackToCheck[], options: CheckOptions = {}) {
  const results = yield* checkEachStack(stacks, options);
  return distinctProblems(results.flatMap(({ problems }) => problems));
}

const causesInTurn = [...causes.filter(({ runsLast }) => !runsLast), ...causes.filter(({ runsLast }) => runsLast)];

export interface StackProblems {
  readonly problems: readonly FileProblem[];
  /** The problems that a comment or `ignore` has silenced. */
  readonly silenced: readonly FileProblem[];
  /** True if nothing suggests that the stack's swarm has several nodes. */
  readonly isOneNode?: boolean | undefined;
  /** What the rules knew about the services' images, by the services' full names. */
  readonly images?: ReadonlyMap<string, ImageFacts> | undefined;
}

/** Returns the problems of each stack that isn't a neighbour. Yields after each rule. */
export function* checkEachStack(
  stacks: readonly StackToCheck[],
  options: CheckOptions = {},
): Generator<void, StackProblems[]> {
  const checked = stacks.filter(isChecked);
  const results: StackProblems[] = [];

  for (const [index, result] of (yield* runRules(stacks, options)).entries()) {
    const own = checked[index]!;
    function* checkInItsPlace(stack: LoadedStack) {
      const changed = stacks.map((one) => (one === own ? { ...one, stack } : { ...one, isNeighbour: true }));
      return (yield* runRules(changed, options)).flatMap(({ problems }) => problems);
    }
    const problems = yield* dropEffectsOfMisspellings(own.stack, result.problems, checkInItsPlace);
    results.push({ ...result, problems });
  }
  return results;
}

const isChecked = ({ stack, isNeighbour }: StackToCheck): boolean => stack.sources.length > 0 && !isNeighbour;

function* runRules(
  stacks: readonly StackToCheck[],
  {
    cluster,
    contents = new Map(),
    earlier,
    images,
    engine: chosen,
    ignore = [],
    showsNote,
    isProject,
    isOneNode: ofProject,
    isOneNodeStated = false,
    meantAbsent,
    absentMounts,
  }: CheckOptions,
): Generator<void, StackProblems[]> {
  // A task that the newest engine refuses would fail on its node.
  const release = chosen ?? findNewestEngine(cluster) ?? defaultProfile;
  const engine = profileFor(release);
  const views: StackView[] = [];
  for (const { stack, name } of stacks) {
    views.push(new StackView(stack, name, { contents, images }));
    yield;
  }

  const neighbours = new Neighbours(views, cluster);
  const named = stacks.map(({ stack, name = '' }) => ({ stack: name, loaded: stack }));
  const project = isProject && stacks.length > 1 ? combinedConfig(named) : undefined;
  yield;
  const isOneNode = hasOneNode(
    views.map(({ config }) => config),
    cluster,
    ofProject,
  );
  const ignored = new Set(ignore.flatMap(silencedCodes));
  const results: StackProblems[] = [];
  for (const [index, view] of views.entries()) {
    const stack = stacks[index]!;
    if (!isChecked(stack)) continue;

    const { shownName = view.name ?? '', dotEnv, loadsDotEnv, isOwnDeployment, isBaseAssumed = false } = stack;
    const facts: FileFacts = {
      view,
      names: new StackNames(view),
      neighbours,
      traefiks: isReadable(view) ? traefiksOf(view, neighbours).map((one) => traefikSetupOf(one, contents)) : [],
      project,
      contents,
      dotEnv,
      loadsDotEnv,
      isOwnDeployment,
      meantAbsent,
      absentMounts,
      isBaseAssumed,
      earlier: earlier?.get(view.loaded),
      cluster,
      isOneNode,
      isOneNodeStated,
      release,
      engine,
      isEngineChosen: chosen !== undefined,
    };
    yield;

    const all: FileProblem[] = [];
    const reportOf = (cause: Cause) => new Report(cause, all, shownName, showsNote);
    for (const cause of causes) if (cause.inRefusedFiles) yield* runRule(cause.inRefusedFiles, facts, reportOf(cause));
    const refusals = all.map((problem) => ({ ...problem, isRefusal: true }));

    for (const cause of isReadable(view) ? causesInTurn : []) {
      const isSkipped = cause.isSlowInFiles && ignored.has(cause.code);
      if (cause.inFiles && !isSkipped) yield* runRule(cause.inFiles, facts, reportOf(cause));
    }

    const silencers = new Map<string, (problem: FileProblem) => boolean>();
    for (const { name, document } of isReadable(view) ? view.loaded.sources : [])
      silencers.set(name, yield* silencerOf(document.text));
    const isSilenced = (problem: FileProblem) => ignored.has(problem.code) || silencers.get(problem.file)?.(problem);
    const found = all.slice(refusals.length).filter((problem) => !dependsOnUnreadEntries(view, problem));
    const shown = yield* foldSlips(view, [...refusals, ...found.filter((problem) => !isSilenced(problem))]);
    results.push({
      problems: distinctProblems(sorted(view, shareFixes(shown))),
      silenced: found.filter(isSilenced),
      isOneNode,
      images: new Map(view.services.map(([key, service]) => [scopedName(shownName, key), serviceFacts(service)])),
    });
  }
  return results;
}

function* runRule(rule: FileRule, facts: FileFacts, report: Report): Generator<void> {
  const steps = rule(facts, report);
  if (steps) yield* steps;
  yield;
}

/** Returns true if a problem may be wrong because `include` or `extends` adds entries that the rules don't read. */
function dependsOnUnreadEntries(view: StackView, problem: FileProblem): boolean {
  const key = causeOf(problem)?.mayBeSolvedBy;
  if (key === 'include') return view.has([key]);

  const places = [problem, ...problem.related];
  return key === 'extends' && places.some(({ entry = '' }) => view.has(['services', entry, key]));
}

/** Removes duplicates: an anchor repeats a problem in several services, and a base file in several stacks. */
export function distinctProblems(found: readonly FileProblem[]): FileProblem[] {
  const keyOf = ({ file, range, code, message }: FileProblem) => JSON.stringify([file, range, code, message]);
  return [...new Map(found.map((problem) => [keyOf(problem), problem])).values()];
}

function sorted({ loaded }: StackView, found: readonly FileProblem[]): FileProblem[] {
  const rank = ({ file }: FileProblem) => loaded.sources.findIndex(({ name }) => name === file);
  return found.toSorted((a, b) => (a.file === b.file ? a.range.start - b.range.start : rank(a) - rank(b)));
}
