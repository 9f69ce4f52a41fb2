// Applies the rules of `stack/checks` to the stacks that were read.

import { messageOf } from '../../api/errors';
import { runToCompletion } from '../../formats/steps';
import type { Problem } from '../../problems/problem';
import { readAcceptingComments } from '../../rules/check/accepting';
import type { CheckOptions, StackProblems, StackToCheck } from '../../rules/check/check';
import { checkEachStack } from '../../rules/check/check';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { readContents } from '../../stack/checks';
import { listRelativeMounts } from '../../stack/checks/relative-mounts';
import { StackView } from '../../stack/checks/stack-view';
import { explainAbsence } from '../../stack/project/absent-files';
import type { Facts } from '../judge/facts';
import { judge } from '../judge/judge';
import type { AnalysedStack, Analysis, AnalysisFiles, AnalysisRequest } from './analysis';
import { isOwnDeployment } from './own-deployment';
import type { ReadStack } from './read-stacks';
import type { Round } from './rounds';
import { readEarlierForms, readOwnImages } from './rule-inputs';
import { readSettings } from './settings';

/** A stack with the problems of its files, before the judge has seen them. */
export type CheckedStack = Omit<AnalysedStack, 'judgements' | 'plan'> & StackProblems;

export interface Checked<Stack = CheckedStack> {
  readonly stacks: readonly Stack[];
  readonly unread: Analysis['unread'];
}

export const joinResults = <Stack>(parts: readonly Checked<Stack>[]): Checked<Stack> => ({
  stacks: parts.flatMap(({ stacks }) => stacks),
  unread: parts.flatMap(({ unread }) => unread),
});

/** Judges the problems of a stack's files together with those of its trial. */
export function judgeStack(checked: CheckedStack, facts: Facts, ofTrial: readonly Problem[] = []): AnalysedStack {
  const { problems, silenced, isOneNode, images, ...stack } = checked;
  const judgements = judge([...ofTrial, ...problems, ...silenced], {
    ...facts,
    silenced: new Set([...silenced, ...(facts.silenced ?? [])]),
    comments: readAcceptingComments(stack.written),
    images,
    isUnsure: stack.isUnsure,
    isOneNode,
    isOneNodeStated: stack.opened.project?.isOneNodeStated,
  });
  return { ...stack, judgements, plan: facts.plan, earlier: facts.earlier };
}

/** Checks each stack with the settings of its own project file. */
export async function applyRules(rounds: readonly Round[], request: AnalysisRequest): Promise<Checked> {
  const parts: Checked[] = [];
  for (const round of rounds) {
    const shared = await readNamedFiles(round, request.files);
    const built = await readOwnImages(round);
    const earlier = await readEarlierForms(round);

    for (const stacks of Map.groupBy(round.stacks, ({ opened }) => opened.project?.file).values()) {
      const project = stacks[0]?.opened.project;
      const { cluster, engine, ignore, imagesFile } = await readSettings(project, request);
      const images = withImageRecords(withImageRecords(imagesFile?.text, cluster?.images), built);
      const isProject = project !== undefined || request.trial !== undefined;
      const { isOneNode, isOneNodeStated } = project ?? {};
      const options = { ...shared, cluster, engine, ignore, images, earlier, isProject, isOneNode, isOneNodeStated };
      parts.push(await checkSafely(focusOn(stacks, round), options, request));
    }
  }
  return joinResults(parts);
}

const focusOn = (stacks: readonly ReadStack[], round: Round): Round => ({
  stacks,
  neighbours: [...round.stacks.filter((other) => !stacks.includes(other)), ...round.neighbours],
});

/** A fault of ours in one stack costs only that stack's result. */
async function checkSafely(round: Round, options: CheckOptions, request: AnalysisRequest): Promise<Checked> {
  const { stacks, neighbours } = round;
  const { runSteps = runToCompletion } = request;

  const all = [...stacks, ...neighbours].map((read, index) => toCheck(read, index >= stacks.length, request));
  const found = await runSteps(catching(checkEachStack(all, options)));
  if (typeof found !== 'string') {
    const results = stacks.map(({ opened, stack, written, isUnsure, swarm }, index) => {
      return { opened, stack, isUnsure, swarm, written, problems: [], silenced: [], ...found[index] };
    });
    return { stacks: results, unread: [] };
  }

  if (stacks.length > 1) {
    const parts: Checked[] = [];
    for (const read of stacks) parts.push(await checkSafely(focusOn([read], round), options, request));
    return joinResults(parts);
  }
  if (neighbours.length > 0) return checkSafely({ stacks, neighbours: [] }, options, request);

  const unread = stacks.map(({ opened, stack, written }) => {
    const files = written.sources.map(({ name }) => name).join(' + ');
    return { opened, stack, error: `${files} is not checked, because of an internal error in Swarmscope: ${found}` };
  });
  return { stacks: [], unread };
}

/** Returns the message of an error in the steps. An error of their runner, such as a cancellation, passes. */
function* catching<Result>(steps: Generator<void, Result>): Generator<void, Result | string> {
  try {
    return yield* steps;
  } catch (error) {
    return messageOf(error);
  }
}

const toCheck = (
  { opened, stack, written, knownName, dotEnv, isBaseAssumed }: ReadStack,
  isNeighbour: boolean,
  request: AnalysisRequest,
): StackToCheck => ({
  stack: written,
  name: knownName,
  shownName: stack,
  dotEnv,
  loadsDotEnv: opened.evidence?.loadsDotEnv,
  isOwnDeployment: isOwnDeployment({ opened, stack }, request),
  isBaseAssumed,
  isNeighbour,
});

async function readNamedFiles({ stacks, neighbours }: Round, files: AnalysisFiles) {
  const contents = new Map<string, string | null>();
  const meantAbsent = new Set<string>();
  const absentMounts = new Set<string>();
  const noteAbsence = async (path: string, { opened, written }: ReadStack) => {
    const absence = await explainAbsence(path, written.folder, files, opened.project);
    if (absence || opened.evidence?.isRewritten) meantAbsent.add(path);
  };

  for (const read of [...neighbours, ...stacks]) {
    const { written, from, assumedFiles } = read;
    for (const [path, data] of await readContents(written, from.read)) {
      if (assumedFiles?.includes(path)) continue;

      contents.set(path, data);
      if (data === null) await noteAbsence(path, read);
    }
  }

  for (const read of stacks) {
    for (const { file } of listRelativeMounts(new StackView(read.written, undefined))) {
      if (absentMounts.has(file) || (await files.disk.stat(file))) continue;

      absentMounts.add(file);
      // A rule of Git may ignore the path only as a folder, or only what is in it.
      await noteAbsence(file, read);
      if (await explainAbsence(`${file}/-`, read.written.folder, files, read.opened.project)) meantAbsent.add(file);
    }
  }
  return { contents, meantAbsent, absentMounts };
}
