// Fills the gaps of the stacks for a trial: from the repository where it can, and otherwise with examples.

import { isUtf16, utf16WithoutBomError } from '../../formats/text';
import { quoteIfNeeded } from '../../formats/words';
import { stackOf } from '../../observation/observation';
import { memoizeByObject } from '../../simulation/runtime/once';
import { beforeDeploy } from '../../stack/deploy/read';
import { explainAbsence } from '../../stack/project/absent-files';
import type { OpenedProject } from '../../stack/project/open';
import { joinProjects } from '../../stack/project/project';
import type { Project } from '../../stack/project/types';
import type { Assumption } from '../complete/fitting/assumption';
import { statedAssumption } from '../complete/fitting/assumption';
import type { CompleteStack, CompletionOptions } from '../complete/fitting/complete-stack';
import { completeStack } from '../complete/fitting/complete-stack';
import { translateDesktopPaths } from '../complete/fitting/desktop-paths';
import type { RepositoryExamples, RepositoryInputs } from '../complete/repository/complete-in-repository';
import { completeInRepository } from '../complete/repository/complete-in-repository';
import type { UnreadStack } from '../complete/repository/complete-stacks';
import type { AnalysisRequest, CompletedStack, TrialRequest } from './analysis';
import { followDeployer } from './deployer';
import { readFootprints } from './footprint';
import { findSurroundings } from './influence';
import { confineToRepository } from './node-paths';
import type { ReadStack } from './read-stacks';
import { readStacks } from './read-stacks';
import type { Round } from './rounds';
import { readSettings } from './settings';
import { findTiedNeighbours } from './ties';

export type RequestWithTrial = AnalysisRequest & { readonly trial: TrialRequest };

export type Completion = Awaited<ReturnType<typeof completeRound>>;

/** Returns the stacks in the order of deployment, and the assumptions about those that aren't reported. */
export async function completeRound(round: Round, request: RequestWithTrial) {
  const { cluster } = request;
  const { inputs, fillGaps } = await repositoryOfRound(round, request);

  // The neighbours come first, so that a clash with one of them shows in a plan.
  const sources = [
    ...neighboursToDeploy(round, request).map((source) => ({ source, stack: source.stack, isNeighbour: true })),
    ...round.stacks.map((source) => ({ source, stack: source.stack, isNeighbour: false })),
  ].map((one) => ({ ...one, inBase: one.source.earlier?.written.config }));
  const { stacks, unread } = await completeInRepository(sources, inputs, async (one, examples) => {
    const complete = await fillGaps(one.source, one.isNeighbour, examples);
    const { ownImages } = one.source;
    const imageRecords = await ownImages.recordsOf(complete.loaded);
    const fitted = cluster ? {} : translateDesktopPaths(complete.loaded);
    const deployed = await followDeployer(one.source, { ...complete, ...fitted }, request);
    return { ...deployed, imageRecords, oversizedBuilds: [...ownImages.oversized] };
  });

  const reported = new Map(round.stacks.map(({ stack, opened }) => [stack, opened]));
  const assumptions = [
    ...stacks.filter(({ isNeighbour }) => isNeighbour).map(neighbourAssumption),
    ...unread.filter(({ stack }) => !reported.has(stack)).map(absentStack),
  ];
  const ownUnread = unread.flatMap((one) => {
    const opened = reported.get(one.stack);
    return opened ? { ...one, opened } : [];
  });
  return { stacks, unread: ownUnread, assumptions };
}

/** Runs the analysis only until the stacks are complete, for a caller that deploys them itself. */
export async function completeProject(opened: OpenedProject, request: RequestWithTrial) {
  const stated = await readSettings(opened.stacks[0]?.project, request);
  const settings = { ...stated, trial: await confineToRepository(request.trial, opened, stated) };
  const read = await readStacks(opened, settings);
  const { stacks, unread } = await completeRound({ stacks: read.stacks, neighbours: [] }, settings);

  return { stacks, unread: [...read.unread, ...unread], settings };
}

function completeOne(read: ReadStack, { cluster, trial }: RequestWithTrial, more: Partial<CompletionOptions>) {
  const { sources } = read.written;
  const garbled = sources.find(({ document }) => isUtf16(document.text));
  if (garbled) throw new Error(`${garbled.name}: ${utf16WithoutBomError}`);

  const names = sources.map(({ name }) => name);
  return completeStack(names, read.from, {
    fillsGaps: !cluster,
    fillsAll: trial.assumesAll || read.assumesAll || (!cluster && read.opened.evidence?.isRewritten),
    fillsUncommitted: read.isSearched && !cluster,
    readsDotEnv: trial.readsDotEnv,
    ...more,
    exampleValues: new Map([...(more.exampleValues ?? []), ...(read.exampleValues ?? [])]),
  });
}

const openOnce = memoizeByObject((request: RequestWithTrial) =>
  memoizeByObject((project: Project) => openRepository([project], request)),
);

/** The rounds of one project share what they have read. */
function repositoryOfRound({ stacks, neighbours }: Round, request: RequestWithTrial) {
  const projects = [...new Set([...stacks, ...neighbours].flatMap(({ opened }) => opened.project ?? []))];
  const [only] = projects.length === 1 ? projects : [];
  return only ? openOnce(request)(only) : openRepository(projects, request);
}

async function openRepository(projects: readonly Project[], request: RequestWithTrial) {
  const { files, cluster, imagesFile, trial } = request;
  const project = await joinProjects(
    projects.map((project) => ({ project })),
    files.disk,
  );

  // Without a swarm, the repository is all that there is to read.
  const repository = cluster ? undefined : project;
  const inputs: RepositoryInputs = {
    repository,
    read: files.read ?? files.disk.read,
    disk: files.disk,
    exists: (path) => trial.disk?.exists(path) ?? false,
    images: imagesFile?.text,
  };

  const formsOf = memoizeByObject((_: ReadStack) => new Map<string, Promise<CompleteStack>>());

  /** A stack may be the neighbour of many guests, and is read once for each set of example values. */
  const fillGaps = (read: ReadStack, isNeighbour: boolean, examples: RepositoryExamples) => {
    const filling = isNeighbour ? { fillsGaps: true, fillsAll: true } : {};
    const key = JSON.stringify([isNeighbour, ...(examples.exampleValues ?? [])]);
    const findAbsence = (path: string) => explainAbsence(path, read.written.folder, files, project);
    const options = { ...filling, ...examples, findAbsence };
    const complete = formsOf(read).get(key) ?? completeOne(read, request, options);
    formsOf(read).set(key, complete);
    return complete;
  };

  return { inputs, fillGaps };
}

/** Described nodes have limited room, so all neighbours count there. A running swarm has its own neighbours. */
function neighboursToDeploy({ stacks, neighbours }: Round, { cluster }: AnalysisRequest): readonly ReadStack[] {
  if (!cluster) return findTiedNeighbours(stacks, neighbours);
  if (!cluster.services) return neighbours;

  // An unsure file has a round of its own, which lacks the real stacks that are new.
  const running = new Set(cluster.services.map(stackOf));
  return stacks.every(({ isUnsure }) => isUnsure) ? neighbours.filter(({ stack }) => !running.has(stack)) : [];
}

/** Returns the stacks that the touched ones can affect, and all that those depend on. Described nodes tie all stacks. */
export async function findNear({ stacks }: Completion, touched: ReadonlySet<string>, request: RequestWithTrial) {
  if (request.cluster) return stacks.map(({ stack }) => stack);

  const footprints = await readFootprints({ ...request.trial, images: request.imagesFile?.text }, stacks);
  return findSurroundings(footprints, touched);
}

/** Up to this many neighbours are all deployed, which takes little time and needs no estimate of their influence. */
const fewNeighbours = 30;

/** Leaves out the neighbours that share something with a reported stack, but can't change its result. */
export async function dropDistantNeighbours(completion: Completion, request: RequestWithTrial): Promise<Completion> {
  if (request.cluster) return completion;

  const reported = completion.stacks.flatMap(({ stack, isNeighbour }) => (isNeighbour ? [] : stack));
  if (completion.stacks.length - reported.length <= fewNeighbours) return completion;

  const near = new Set(await findNear(completion, new Set(reported), request));
  return {
    ...completion,
    stacks: completion.stacks.filter(({ stack }) => near.has(stack)),
    assumptions: completion.assumptions.filter(({ kind, name }) => kind !== 'neighbour' || near.has(name)),
  };
}

export const absentStack = ({ stack, error }: UnreadStack): Assumption =>
  statedAssumption('setting', stack, `the stack ${stack} is absent: ${error}`);

function neighbourAssumption({ stack, loaded }: CompletedStack): Assumption {
  if (beforeDeploy(loaded).refusal !== undefined) return absentStack({ stack, error: 'Docker refuses its files' });

  const options = loaded.sources.map(({ name }) => `-c ${quoteIfNeeded(name)}`).join(' ');
  return { kind: 'neighbour', name: stack, line: `docker stack deploy ${options} ${quoteIfNeeded(stack)}` };
}
