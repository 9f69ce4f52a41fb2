// Deploys stated stacks: look, make the releases, plan, confirm, send each in turn, and undo a failure if the user wants that.
import { once } from 'es-toolkit/function';
import { defaultGate } from '../problems/gate';
import type { RegistryAnswers } from '../stack/change/registry';
import { imagesOf, resolveImages } from '../stack/change/registry';
import type { ClusterView } from '../stack/checks';
import type { CompareSecret } from '../stack/deploy/compare-secret';
import type { ResolveImage } from '../stack/deploy/deploy';
import type { Commit, ReleaseRecord } from '../stack/releases/record';
import type { PreparedStack } from '../trials/analysis/analysis';
import type { JudgedPlan } from '../trials/plan/plan';
import { compareSecretsOn, findObjection, readInTurn, withFreshPlans } from './attempts';
import { findOldBuilds, readBuilds } from './builds';
import type { Confirmed } from './carry-out';
import { carryOut } from './carry-out';
import type { History } from './history';
import type { DeployableStack } from './load/load';
import { isOutdatedPlan } from './ownership';
import { addProblems, prepareForPlan } from './plan';
import type { FileRelease, LoginOf } from './release';
import { makeRelease } from './release';
import { rollBack } from './roll-back';
import type { Ending, Proposal, Run, RunSettings, Session } from './run';
import { hasPassed } from './run';
import type { Surface } from './session';
import { openSession, readHistories } from './session';
import { chooseTrials } from './trial/choose';

/** The run gives these facts to the plan, so that it judges exactly the specs that the releases send. */
export interface PlanFacts {
  readonly cluster: ClusterView;
  /** The releases that the run records before its own. */
  readonly unwritten: readonly ReleaseRecord[];
  readonly prepared: Map<string, PreparedStack>;
  readonly registry: RegistryAnswers;
  readonly commit: Commit | undefined;
  readonly laterCommits: readonly string[];
  readonly signal: AbortSignal;
}

export interface DeployRequest extends RunSettings {
  readonly stacks: ReadonlyMap<string, DeployableStack>;
  readonly prune: boolean;
  readonly resolveImage: ResolveImage;
  /** Set only if the user has asked to send the logins. */
  readonly loginOf: LoginOf | undefined;
  /** The registries' answers that an earlier plan has shown. Without them, the run asks. */
  readonly registry?: RegistryAnswers | undefined;
  /** With `offer`, the run asks before it takes a failed release back. */
  readonly failureAction: 'none' | 'offer' | 'rollback';
  /** Returns the stacks' plans in the order in which they can be deployed, or undefined if the user does without. */
  readonly plan: (facts: PlanFacts) => Promise<readonly JudgedPlan[] | undefined>;
}

export interface FileProposal extends Proposal<FileRelease>, Pick<Confirmed, 'builds'> {
  readonly registry: RegistryAnswers;
}

/** Returns what a deployment would do now. It only reads. */
export async function preview(request: DeployRequest, surface: Surface, signal: AbortSignal): Promise<FileProposal[]> {
  const session = openSession(surface);
  return propose(request, session, await readHistories(session, [...request.stacks.keys()]), signal);
}

/** Makes the releases, and plans them. */
async function propose(
  request: DeployRequest,
  { client, readCommit }: Session,
  histories: readonly History[],
  signal: AbortSignal,
  compareSecret?: CompareSecret,
): Promise<FileProposal[]> {
  const { prune, resolveImage, loginOf } = request;
  const stacks = histories.flatMap((history) => {
    const files = request.stacks.get(history.stack);
    return files ? { history, files } : [];
  });

  const images = stacks.flatMap(({ files }) => imagesOf(files.loaded.config));
  const running = histories.flatMap(({ records }) => records.findLast(({ isFound }) => !isFound)?.commit ?? []);
  const [registry, builds, { commit, laterCommits }] = await Promise.all([
    request.registry ?? resolveImages(client, images, (image) => loginOf?.(image), signal),
    readBuilds(
      client,
      histories.flatMap(({ state }) => state),
    ),
    readCommit(stacks[0]?.files.loaded.folder ?? '.', running),
  ]);

  const settings = { prune, resolveImage, registry, loginOf, commit, compareSecret };
  const releases = new Map<string, FileRelease>();
  for (const { history, files } of stacks) releases.set(history.stack, await makeRelease(files, history, settings));

  const plans = await request.plan({
    cluster: histories[0]?.cluster ?? {},
    unwritten: histories.flatMap(({ unwritten }) => unwritten),
    prepared: prepareForPlan([...releases.values()]),
    registry,
    commit,
    laterCommits,
    signal,
  });
  if (plans && plans.length < releases.size) throw new Error('the plan has left out a stack, so nothing was sent');

  const proposals: FileProposal[] = [];
  for (const { stack, tried } of plans?.map((one) => ({ stack: one.stack, tried: one })) ?? listUnplanned(releases)) {
    const release = releases.get(stack);
    if (!release) throw new Error(`the plan has tried ${stack}, which isn't deployed`);

    const plan = tried && addProblems(tried, await findOldBuilds(client, release, settings, builds), request.gate);
    const isTried = request.trial !== false && !request.detaches;
    const trials = isTried ? chooseTrials(release, plan?.compared?.connections ?? []) : [];
    proposals.push({ release, plan, trials, builds, registry, prepare: once(() => release.prepare(client)) });
  }
  return proposals;
}

const listUnplanned = (releases: ReadonlyMap<string, FileRelease>) =>
  [...releases.keys()].map((stack) => ({ stack, tried: undefined }));

/** Returns an ending for each stack that it has begun or decided against. Throws if it can't read or plan. */
export async function deploy(request: DeployRequest, surface: Surface): Promise<Ending[]> {
  const run = { ...openSession(surface), settings: request };
  const endings: Ending[] = [];

  await withFreshPlans(run, async () => {
    const stacks = [...request.stacks.keys()].filter((name) => !endings.some(({ stack }) => stack === name));
    const phase = { stacks, isRollback: false };
    const histories = endings.every(hasPassed) ? await readInTurn(run, phase) : undefined;
    if (!histories) return;

    const proposals = await run.progress({ ...phase, step: 'plan' }, async ({ signal, tell }) => {
      const planned = await propose(request, run, histories, signal, compareSecretsOn(run));
      await tell({ kind: 'planned', proposals: planned });
      return planned;
    });

    const outcome = await findObjection(run, proposals);
    if (outcome)
      endings.push(...proposals.map(({ release, plan }): Ending => ({ stack: release.stack, plan, outcome })));
    else await sendInTurn(run, proposals, endings);
  });

  // The questions come last, so that no other stack's progress runs over them.
  for (const [at, ending] of endings.entries())
    if (request.failureAction === 'offer') endings[at] = await undoFailure(run, ending, request.urls);
  return endings;
}

/**
 * Sends each stack once the tasks of the one before run, and watches all of them together. It adds the ending of each
 * stack that it has begun to `endings`. Throws OutdatedPlan, once those have ended.
 */
async function sendInTurn(
  run: Run<DeployRequest>,
  proposals: readonly FileProposal[],
  endings: Ending[],
): Promise<void> {
  const { urls: allSites, failureAction } = run.settings;
  // A site that is down may need all of the stacks, so only the last wait asks for it.
  const areUp = proposals.length > 1 ? await Promise.all(allSites.map(run.isSiteUp)) : [];
  const begun: Promise<unknown>[] = [];
  let isStopped = false;
  let outdated: unknown;

  async function deployOne(proposal: FileProposal, onRunning: () => void): Promise<void> {
    const { stack } = proposal.release;
    const isLast = proposal === proposals.at(-1);
    const urls = isLast ? allSites : allSites.filter((_, at) => areUp[at]);
    const confirmed = { ...proposal, urls, onRunning, alwaysWaits: isLast && urls.length > 0 };
    const phase = { step: 'send', stacks: [stack], isRollback: false } as const;

    const ending = await run
      .progress(phase, (progress) => carryOut(run, confirmed, progress))
      .catch((error: unknown): Ending => ({ stack, outcome: 'stopped', error }));
    isStopped ||= !hasPassed(ending);
    if (isOutdatedPlan(ending.error)) {
      outdated = ending.error;
      return;
    }

    await run.report(ending);
    endings.push(failureAction === 'rollback' ? await undoFailure(run, ending, urls) : ending);
  }

  for (const proposal of proposals) {
    if (isStopped) break;

    // A site's answer doesn't say which stack has broken it, so with a site each wait ends before the next stack.
    const { promise, resolve } = Promise.withResolvers<void>();
    const ended = deployOne(proposal, () => allSites.length === 0 && resolve());
    begun.push(ended);
    await Promise.race([promise, ended]);
  }

  await Promise.all(begun);
  if (outdated) throw outdated;
}

/** A conflict means that another client is changing the stack. An unchecked result and Cancel are no failures either. */
const isOwnFailure = ({ outcome, applied }: Ending): boolean =>
  outcome === 'failed' || (outcome === 'stopped' && Boolean(applied?.failed.length));

/** The values of `--accept` apply only to the deployment, so the rollback gets the default gate. */
async function undoFailure(run: Run<DeployRequest>, ending: Ending, urls: readonly URL[]): Promise<Ending> {
  const { stack, record } = ending;
  if (!record || !isOwnFailure(ending)) return ending;

  const consent = run.settings.failureAction === 'rollback' ? 'given' : 'ask';
  const request = {
    ...run.settings,
    stack,
    urls,
    consent,
    gate: defaultGate,
    to: 'automatic',
    newest: record,
    billsFrom: ending.bill?.until,
  } as const;
  const rollback = await rollBack(request, run).catch(async (error: unknown) => {
    const broken: Ending = { stack, outcome: 'refused', error, isRollback: true };
    await run.report(broken);
    return broken;
  });
  return { ...ending, rollback };
}
