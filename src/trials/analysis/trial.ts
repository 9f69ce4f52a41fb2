// Deploys the stacks to a copy of the swarm, and hands the problems of the files and of that trial to the judge.

import type { ProfileName } from '../../api';
import { defaultProfile } from '../../api';
import type { UnreadStack } from '../complete/repository/complete-stacks';
import { findProfile } from '../copy/machines';
import type { EarlierSide } from '../judge/facts';
import { findConnectionProblems } from '../plan/connection-problem';
import type { Plan } from '../plan/plan';
import { unreadInputDoubts } from '../run/change/unread-inputs';
import type { AnalysedStack, AnalysisRequest, CompletedStack, TrialResult } from './analysis';
import type { Completion, RequestWithTrial } from './complete';
import { absentStack, completeRound, dropDistantNeighbours } from './complete';
import { addConnections, decideConnections, declareConnections } from './connections';
import { deployStacks, joinCopies } from './deploy';
import type { Side } from './earlier';
import { compareWithSwarm } from './earlier';
import { PlaceFinder } from './places';
import type { ReadStack } from './read-stacks';
import type { Round } from './rounds';
import { doubtRivals } from './rounds';
import { applyRules, joinResults, judgeStack } from './rules';
import { Silencer } from './silence';

/** Returns the version of Docker that the user has chosen, or that the swarm runs. */
export const findKnownProfile = ({ trial, cluster }: AnalysisRequest) => trial?.profile ?? findProfile(cluster);

export const profileOf = (request: AnalysisRequest): ProfileName => findKnownProfile(request) ?? defaultProfile;

/** `absent` has the neighbours that couldn't be read. */
export async function tryRounds(rounds: readonly Round[], absent: readonly UnreadStack[], request: RequestWithTrial) {
  const parts = [];
  for (const round of rounds) parts.push(await tryRound(round, request.cluster?.services ? [] : absent, request));
  return joinRounds(parts, request);
}

export function joinRounds(parts: readonly Awaited<ReturnType<typeof tryCompleted>>[], request: AnalysisRequest) {
  const completed = parts.flatMap((part) => part.completed);
  // The owner of a single node needn't hear of the invented swarm's others.
  const isOneNode = completed.some(({ source }) => source.opened.project?.isOneNodeStated);
  const trial: TrialResult = {
    profile: profileOf(request),
    nodeCount: isOneNode ? undefined : parts.find(({ nodeCount }) => nodeCount)?.nodeCount,
    copy: joinCopies(parts.map(({ copy }) => copy)),
    completed,
  };
  return { ...joinResults(parts), trial };
}

async function tryRound(round: Round, absent: readonly UnreadStack[], request: RequestWithTrial) {
  const completion = await dropDistantNeighbours(await completeRound(round, request), request);
  const assumptions = [...completion.assumptions, ...absent.map(absentStack)];
  return tryCompleted(round, { ...completion, assumptions }, request);
}

/** Pairs the problems of a tried stack with those of its earlier side, if it has one. */
type FindEarlierSide = (after: Side & { readonly plan: Plan }, files: CompletedStack) => EarlierSide | undefined;

export async function tryCompleted(
  round: Round,
  { stacks: completed, unread, assumptions: ofNeighbours }: Completion,
  request: RequestWithTrial,
  compare: FindEarlierSide = (after, stack) => request.cluster && compareWithSwarm(after, stack, request.cluster),
) {
  const { cluster, files, gate, trial } = request;
  const { plans, options, ofCrashed, nodeCount, ...copy } = await deploy(completed, round, request);

  const reported = completed.filter(({ isNeighbour }) => !isNeighbour);
  const forRules = reported.map((stack) => withAssumedInputs(stack.source, stack, request));
  const neighbours = cluster?.services ? [] : round.neighbours;
  const checked = await applyRules([{ stacks: forRules, neighbours }], request);

  const finder = new PlaceFinder(completed, files.shownPath, trial.earlier?.stacks);
  const silencer = new Silencer(checked.stacks, finder, request);

  const stacks: AnalysedStack[] = [];
  for (const [index, stack] of reported.entries()) {
    const tried = plans[index];
    const result = checked.stacks.find(({ opened }) => opened === stack.source.opened);
    if (!tried || !result) continue;

    const { written, problems: fileProblems } = result;
    const clashes = cluster?.services ? [] : doubtRivals(stack.source, round);

    const withCrashed = addConnections(tried.plan, ofCrashed);
    // The silenced connections go first, so that none takes the place of another one with the same cause.
    const { heard, silenced } = await silencer.splitConnections(decideConnections(withCrashed, fileProblems));
    const facts: Plan = {
      ...tried.plan,
      compared: heard,
      assumptions: [...(tried.plan.assumptions ?? []), ...ofNeighbours],
    };

    const ofTrial = [...findConnectionProblems(facts), ...clashes, ...tried.problems].map(finder.placeAtSetting);
    const quiet = new Set([...silenced, ...ofTrial.filter((problem) => silencer.silencesTried(problem, facts))]);
    const problems = [...ofTrial.filter((problem) => !quiet.has(problem)), ...fileProblems];

    const plan = { ...facts, places: await finder.findPlanPlaces(facts, ofTrial) };
    const earlier = compare({ written, problems, plan }, stack);
    const judged = judgeStack(result, { gate, plan, earlier, silenced: quiet }, [...ofTrial, ...silenced]);
    const connections = trial.listsConnections ? await declareConnections(judged, completed) : undefined;
    stacks.push({ ...judged, connections, unreadInputs: connections && unreadInputDoubts({ ...options, ...stack }) });
  }

  return { stacks, unread: [...unread, ...checked.unread], completed, nodeCount, copy };
}

async function deploy(stacks: readonly CompletedStack[], { key }: Round, request: RequestWithTrial) {
  const { askRegistries, onProgress, memory, listsConnections, ...settings } = request.trial;
  const options = {
    ...settings,
    ...(await askRegistries?.(stacks, request.cluster)),
    cluster: request.cluster,
    images: request.imagesFile?.text,
    profile: findKnownProfile(request),
    onDeploy: (stack: string) => onProgress?.(stack, stacks.findIndex((one) => one.stack === stack) + 1, stacks.length),
  };

  return {
    options,
    ...(await (memory?.deploy(options, stacks, key) ?? deployStacks(options, stacks, listsConnections))),
  };
}

/** A missing file isn't a problem if the user has asked for an example, or if a checkout is meant to lack it. */
const withAssumedInputs = (read: ReadStack, complete: CompletedStack, request: RequestWithTrial): ReadStack => ({
  ...read,
  assumedFiles: request.trial.assumesAll ? complete.examples.files : complete.ignoredFiles,
});
