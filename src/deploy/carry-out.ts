// Carries out one confirmed release: own the stack, send, watch, note what was seen, and clean up.

import type { Service } from '../api';
import { isRefusal } from '../client/transport';
import type { Observation } from '../diagnosis';
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { shortList } from '../observation/swarm-problem';
import { namesByID } from '../stack/compare/compare-stack';
import { stackLabel } from '../stack/convert/namespace';
import { runsOnce, toObservation } from '../stack/releases/lifetime';
import { readRecords } from '../stack/releases/record';
import { listChangedServices, replacesTasks, specsByName } from '../stack/releases/state';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { pollStack } from '../trials/doctor/poll-stack';
import type { Traffic } from '../trials/doctor/traffic';
import { findTraffic } from '../trials/doctor/traffic';
import type { PreparedChange, Step } from '../trials/run/prepared/prepare';
import { compareSecretsOn } from './attempts';
import type { Bill } from './bill';
import { countRequests } from './bill';
import { listUnneeded, removeObjects } from './clean-up';
import { awaitLeader, persist } from './clock';
import { ExpectedState } from './expected-state';
import { awaitRest, listEndangeredJobs } from './jobs';
import type { Look } from './look';
import { addLook, judgeFailure, lookAt } from './look';
import { describeRelease, listNeeds } from './needs';
import { listRecords, OutdatedPlan, Ownership, readNewest } from './ownership';
import { isRollback } from './rollback';
import type { Ending, Progress, Proposal, Run, WaitOutcome } from './run';
import { orderSteps } from './step-order';
import { withCalleesFirst } from './trial/order';
import { removeAbandonedTrials, Trials } from './trial/trials';
import { findTargetBefore } from './way-back';
import { withholdSecrets } from './withheld';
import type { AppliedChange, ApplyOptions } from './writes/apply';
import { isWhollySent, sendSteps } from './writes/apply';
import type { Conflict } from './writes/conflicts';
import { conflictsOf } from './writes/conflicts';

export interface Confirmed extends Proposal {
  /** The manager's ID of each running image that has no digest, by service. */
  readonly builds: ReadonlyMap<string, string>;
  /** The sites that this release's wait asks. */
  readonly urls: readonly URL[];
  /** If true, even an unchanged stack gets the wait, because the user has named a site. */
  readonly alwaysWaits?: boolean;
  /** Called when all new tasks run, although they may still fail. */
  readonly onRunning?: () => void;
}

/** In milliseconds. */
const pauseTime = 500;

/** Throws only before the first write to a service: OutdatedPlan, or the reason why the release can't begin. */
export async function carryOut(run: Run, confirmed: Confirmed, progress: Progress): Promise<Ending> {
  const { client, clock, sender, settings } = run;
  const { release, plan, builds, urls } = confirmed;
  const { history } = release;
  const { stack } = history;

  await removeAbandonedTrials(client, history);
  const [change, sites] = await Promise.all([confirmed.prepare(), Promise.all(urls.map(run.isSiteUp))]);
  const look = lookAt(history, sites, settings.minUptime);
  const record = describeRelease(release, change, { sender, builds, look });
  const needs = listNeeds(history, record, change.steps, look, confirmed.alwaysWaits === true);
  if (!needs.writes && !needs.wait) return { stack, plan, outcome: 'unchanged' };

  // An update of its database would cut a migration off too, so a deployment waits before it writes anything.
  const steps = needs.writes ? change.steps : [];
  const jobs = listEndangeredJobs(history, release.state);
  for (const step of isRollback(release) ? [] : steps) {
    const reason = await awaitJob(run, step, jobs, progress);
    if (reason) return { stack, plan, outcome: 'stopped', reason };
  }

  const conflicts = needs.writes ? await persist(clock, () => conflictsOf(client, change)) : [];
  if (conflicts.length > 0) {
    await readNewest(client, history);
    throw describeConflicts(conflicts);
  }

  const [before, networks] = await persist(clock, () =>
    Promise.all([pollStack(client, stack), client.networks.list()]),
  );
  if (progress.signal.aborted) return { stack, plan, outcome: 'declined' };

  const judged = addLook(history, look);
  const own = needs.writes ? await Ownership.take(client, clock, judged, needs.record ? record : undefined) : undefined;
  if (own) await progress.tell({ kind: 'owned', ownership: own });

  const expected = new ExpectedState(history.state, namesByID({ ...history.cluster, networks }));
  const traffic = findTraffic(history.cluster.services ?? [], stack, release.state);
  const trials = new Trials(run, confirmed, traffic, progress);
  const sending = new Sending(run, confirmed, progress, { own, before, look, expected, jobs, traffic, trials });
  const ending = await sending.sendAndWatch({ ...change, steps }, needs.wait);

  const releases = { ...judged, records: [...judged.records, record], state: release.state };
  return { stack, plan, target: ending.record && findTargetBefore(releases, record, look), ...ending };
}

const describeConflicts = (conflicts: readonly Conflict[]): OutdatedPlan =>
  new OutdatedPlan(say('{0} has changed since the plan.', shortList(conflicts.map(({ name }) => name))), { conflicts });

/** Returns the reason to stop if this step would cut a job off, even after a wait. */
async function awaitJob(run: Run, step: Step, jobs: ReadonlySet<string>, progress: Progress) {
  const { kind, name, before } = step;
  if (kind !== 'services' || !before || !jobs.has(name)) return undefined;

  const rests = await awaitRest(run.client, before.id, {
    clock: run.clock,
    timeout: run.settings.timeout,
    signal: progress.signal,
    onWait: () => progress.tell({ kind: 'waiting', reason: say('The job {0} is at work. Waiting for its end.', name) }),
  });
  return rests ? undefined : describeBusyJob(name);
}

const describeBusyJob = (name: string): Message =>
  say(
    'The job {0} is still at work, and a write would cut it off. Try again when it has ended. If it is a server, give it the label swarmscope.one-shot=false.',
    name,
  );

interface Start {
  /** Undefined if the run only waits. */
  readonly own: Ownership | undefined;
  readonly before: Observation;
  readonly look: Look;
  readonly expected: ExpectedState;
  /** The jobs whose tasks a write would end. */
  readonly jobs: ReadonlySet<string>;
  readonly traffic: Traffic;
  readonly trials: Trials;
}

type Gate = NonNullable<ApplyOptions['mayProceed']>;
type Result = Omit<Ending, 'stack'>;

class Sending {
  /** The services that a wait has seen ready. */
  readonly #ready = new Set<string>();
  #judged: JudgedSwarm | undefined;
  #error: unknown;
  /** Set once something has decided against the next write. */
  #stop: Pick<Result, 'outcome' | 'reason'> | undefined;

  constructor(
    private readonly run: Run,
    private readonly confirmed: Confirmed,
    private readonly progress: Progress,
    private readonly start: Start,
  ) {}

  async sendAndWatch(change: PreparedChange, needsWait: boolean): Promise<Result> {
    const { own, expected } = this.start;
    const applied = await this.#sendAll(change).finally(() => this.start.trials.stopAll());
    const isWhole = isWhollySent(applied) && !this.#stop;

    if (isWhole) await own?.note({ written: 'wholly', mark: expected.mark });
    else await this.#noteStop(applied);
    await this.progress.tell({ kind: 'sent', applied });

    const result = isWhole ? await this.#watch(needsWait) : await this.#explainStop();
    const bill = await this.#countRequests(applied);
    return { applied, bill, judged: this.#judged, error: this.#error, record: own?.record, ...result };
  }

  /** Only a run that has seen a result knows what it has cost. */
  async #countRequests({ sent }: AppliedChange): Promise<Bill | undefined> {
    const { own, before, traffic } = this.start;
    if (!this.#judged || this.progress.signal.aborted || sent.length === 0) return undefined;

    const bill = await countRequests(this.run.client, traffic, this.run.settings.billsFrom ?? before.now);
    if (bill.requests) await own?.note({ requests: bill.requests });
    return bill;
  }

  async #sendAll(change: PreparedChange): Promise<AppliedChange> {
    const { release } = this.confirmed;
    const { jobs, trials } = this.start;
    const { steps, firstLateRemoval } = orderSteps(
      release,
      withCalleesFirst(change.steps, release, trials.callees),
      jobs,
    );

    const applied = await this.#send(change, steps, async (step, complete) => {
      const isWrite = step.kind === 'services' && step.action !== 'remove';
      if (isWrite) return this.#mayWrite(complete(step), () => steps.slice(steps.indexOf(step)).map(complete));
      return step !== firstLateRemoval || this.run.settings.detaches || this.#awaitReady(this.#listSuccessors(), 0);
    });
    if (!isWhollySent(applied) || !release.paced || !(await this.#awaitReady(release.paced.names, 0))) return applied;

    const last = await this.#endPace(release.paced);
    return last ? { ...last, result: applied.result, sent: [...applied.sent, ...last.sent] } : applied;
  }

  /** Waits for what a service needs, and tries it. `listOpen` returns this step and the later ones. */
  async #mayWrite(step: Step, listOpen: () => Step[]): Promise<boolean> {
    const { own, trials } = this.start;
    const { minUptime } = this.run.settings;
    const callees = trials.callees.get(step.name) ?? [];
    if (!(await this.#awaitReady(trials.listJobsBefore(step.name), minUptime))) return false;
    if (!trials.isDue(step)) return this.#awaitReady(callees, 0);

    const early = trials.listEarly(listOpen());
    const jobs = early.flatMap(({ name }) => trials.listJobsBefore(name));
    if (!(await this.#awaitReady(jobs, minUptime))) return false;

    const isOwner = async () => {
      if (!(await own?.isOwner())) this.#stop = { outcome: 'replaced' };
      return !this.#stop;
    };
    if (!(await isOwner())) return false;
    for (const one of early) await trials.start(one);
    if (!(await this.#awaitReady(callees, 0)) || !(await isOwner())) return false;

    const failure = await trials.judge(step);
    if (failure) [this.#judged, this.#stop] = [failure, { outcome: 'failed' }];
    return !this.#stop;
  }

  async #endPace(paced: NonNullable<Confirmed['release']['paced']>): Promise<AppliedChange | undefined> {
    const change = await persist(this.run.clock, () => paced.prepare(this.run.client)).catch(this.#breakOff);
    if (!change) return undefined;

    const before = change.steps.map((step) => ({ Spec: step.before?.spec }) as Service);
    const open = paced.names.filter((name) => !change.steps.some((step) => step.name === name));
    if (this.start.expected.listChanged(before).length > 0) this.#stop = { outcome: 'replaced' };
    else if (open.length > 0) this.#stop = { outcome: 'failed', reason: describePause(open) };
    return this.#stop ? undefined : this.#send(change, change.steps, async () => true);
  }

  readonly #keepError = (error: unknown): undefined => {
    this.#error ??= error;
  };

  readonly #breakOff = (error: unknown): undefined => {
    if (!this.progress.signal.aborted) this.#keepError(error);
    this.#stop = { outcome: 'stopped' };
  };

  #send(change: PreparedChange, steps: readonly Step[], isDue: Gate) {
    const { run, progress } = this;
    const { own, expected, jobs } = this.start;

    const mayProceed: Gate = async (step, complete) => {
      if (!(await isDue(step, complete))) return false;

      const reason = await awaitJob(run, step, jobs, progress);
      if (reason) this.#stop = { outcome: 'stopped', reason };
      else if (!(await own?.isOwner())) this.#stop = { outcome: 'replaced' };
      return !this.#stop;
    };

    return sendSteps(run.client, change, {
      steps,
      stopsAtRefusal: true,
      signal: progress.signal,
      pause: () => run.clock.sleep(pauseTime),
      retry: (send) => awaitLeader(run.clock, send),
      mayProceed: (...inputs) => mayProceed(...inputs).catch((error: unknown) => this.#breakOff(error) ?? false),
      onStep: (step) => void progress.tell({ kind: 'step', step }),
      afterStep: (step) => expected.add([step]),
    });
  }

  /** Returns the servers that get new tasks. */
  #listSuccessors(): string[] {
    const { history, state } = this.confirmed.release;
    const running = specsByName(history.state);
    return state
      .filter((spec) => replacesTasks(running.get(spec.Name), spec) && !runsOnce(spec, toObservation(history.cluster)))
      .map(({ Name }) => Name);
  }

  async #awaitReady(names: readonly string[], minUptime: number | undefined): Promise<boolean> {
    const open = names.filter((name) => !this.#ready.has(name));
    if (open.length === 0) return true;

    const outcome = await this.#wait(open, minUptime);
    if (outcome !== 'well') this.#stop = { outcome };
    else for (const name of open) this.#ready.add(name);
    return outcome === 'well';
  }

  /** A wait that breaks off has seen no result. A failure is noted at once, before anything else can go wrong. */
  async #wait(only: readonly string[] | undefined, minUptime: number | undefined): Promise<WaitOutcome> {
    const { release, plan, urls, onRunning } = this.confirmed;
    const { own, before, look, expected, traffic, trials } = this.start;
    const { timeout, gracePeriod } = this.run.settings;
    const { signal } = this.progress;
    const { stack, cluster } = release.history;
    const jobs = isRollback(release) ? release.state.filter((spec) => runsOnce(spec, toObservation(cluster))) : [];

    this.#judged = await this.run
      .wait({
        stack,
        timeout,
        minUptime,
        gracePeriod,
        before,
        only,
        earlierJobs: jobs.map(({ Name }) => Name),
        planned: plan?.judgements,
        urls: only ? [] : urls,
        traffic,
        tried: [...trials.passed],
        signal,
        goesOn(services, areTasksRunning) {
          if (!only && areTasksRunning) onRunning?.();
          return expected.listOverwritten(services).length === 0;
        },
      })
      .catch(this.#keepError);

    if (signal.aborted) return 'abandoned';
    if (this.#judged?.status !== 1) return this.#judged?.status === 0 ? 'well' : 'unchecked';

    await own?.note(judgeFailure(this.#judged, look) ?? {});
    return 'failed';
  }

  /** Throws OutdatedPlan if a conflict has stopped the release before it changed anything. */
  async #noteStop({ sent, conflicts, failed: [failure] }: AppliedChange): Promise<void> {
    const { own } = this.start;

    // Only a refusal of the request itself proves that the engine hasn't made the change.
    const isUncertain = failure && !(isRefusal(failure.error) && failure.error.status < 500);
    const isChange = ({ kind, action, name }: Step) =>
      action === 'create' || (kind === 'services' && !(this.start.trials.hasFailed && this.#isIdle(name)));
    const hasWritten = isUncertain || sent.some(isChange);
    await (hasWritten ? own?.note({}) : own?.withdraw());
    if (!hasWritten && conflicts.length > 0) throw describeConflicts(conflicts);
  }

  /** True if the release only sends a service's spec again, which starts no task. */
  #isIdle(name: string): boolean {
    const { history, state } = this.confirmed.release;
    return !this.start.look.jobs.has(name) && !listChangedServices(history.state, state).includes(name);
  }

  async #explainStop(): Promise<Result> {
    const stop = this.#stop ?? { outcome: 'stopped' };
    if (stop.outcome === 'stopped') return stop;

    const replaced = await this.#compare(false).catch(() => undefined);
    const isReplaced = stop.outcome === 'replaced' || Boolean(replaced?.overwritten.length);
    return isReplaced ? this.#describeReplacement(replaced?.overwritten ?? []) : stop;
  }

  async #watch(needsWait: boolean): Promise<Result> {
    const { release } = this.confirmed;
    const { own } = this.start;
    const { paused = [] } = release;
    const { detaches, minUptime } = this.run.settings;
    if (paused.length > 0) {
      await own?.note({ verdict: 'bad', failedIn: 'tasks' });
      return { outcome: 'failed', reason: describePause(paused) };
    }

    const outcome = !needsWait ? 'unchanged' : detaches ? 'abandoned' : await this.#wait(undefined, minUptime);
    const isGood = outcome === 'well' || outcome === 'unchanged';

    const compared = await this.#compare(isGood).catch(this.#keepError);
    if (!compared) return { outcome: outcome === 'failed' ? outcome : 'unchecked' };
    if (compared.overwritten.length > 0) {
      await own?.note({ isReplaced: true });
      return this.#describeReplacement(compared.overwritten);
    }

    if (isGood && own?.record) await own.note({ verdict: 'good' });
    return { outcome, hasSpecs: compared.hasSpecs, staying: await this.#cleanUp(isGood) };
  }

  /** If the release counts as good, the stack must have exactly its specs, whoever has changed them. */
  async #compare(isGood: boolean) {
    const { client, clock } = this.run;
    const { expected } = this.start;
    const label = [`${stackLabel}=${this.confirmed.release.history.stack}`];
    const all = await persist(clock, () => client.services.list({ filters: { label } }));

    const changed = expected.listChanged(all);
    const missing = expected.listMissing(all);
    const overwritten = [...(isGood ? changed : expected.listOverwritten(all)), ...missing];
    return { overwritten, hasSpecs: changed.length + missing.length === 0 };
  }

  async #describeReplacement(services: readonly string[]): Promise<Result> {
    const { stack, records } = this.confirmed.release.history;
    const newest = await listRecords(this.run.client, stack)
      .then((configs) => readRecords(configs, stack).at(-1))
      .catch(() => undefined);

    const isLater = newest && newest.number > ((this.start.own?.record ?? records.at(-1))?.number ?? 0);
    return { outcome: 'replaced', replaced: { services, by: isLater ? newest : undefined } };
  }

  /** Returns the objects that stay. The tasks of a release that isn't well may still need any of them. */
  async #cleanUp(isGood: boolean) {
    const { own } = this.start;
    const { client, clock } = this.run;
    const { release } = this.confirmed;
    const isOwner = async () => (await own?.isOwner().catch(() => false)) === true;
    if (!own?.record || !(await isOwner())) return [];

    const kept = await own.trim();
    for (const record of await withholdSecrets(release, kept, compareSecretsOn(this.run)).catch(() => []))
      if (await isOwner()) await own.rewrite(record);

    const unneeded = isGood ? listUnneeded(release, own.record, kept) : [];
    return removeObjects(client, release.history.stack, unneeded, () => clock.sleep(pauseTime), isOwner);
  }
}

const describePause = (names: readonly string[]): Message =>
  say(
    'The rollback of {0} has paused, and stays so, because the remaining tasks may be all that serves. To resume it, run: docker service update {1}',
    shortList(names),
    names[0] ?? '',
  );
