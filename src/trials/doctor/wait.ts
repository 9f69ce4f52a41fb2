// Waits for a stack after a deployment. It only reads, with four requests for each poll, and a few for starting and crashing tasks.

import type { Service, Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRefusal } from '../../client/transport';
import type { Observation, SwarmProblem } from '../../diagnosis';
import { readObservation, stateOf } from '../../diagnosis';
import { latestChange, readEndOfLog } from '../../diagnosis/read';
import { StartingChecks } from '../../diagnosis/starting-checks';
import type { Verdict, WatchedService } from '../../diagnosis/wait';
import { atTimeout, DeploymentWatch, defaultMinUptime, isCrash } from '../../diagnosis/wait';
import { listForeignNetworks } from '../../diagnosis/wait-scope';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { publishesPorts } from '../../observation/ends';
import { withMemory } from '../../observation/history/memory';
import { LogReader } from '../../observation/logs';
import { byID, tasksByService } from '../../observation/observation';
import { forEachConcurrently, NoAnswer, withTimeout } from '../../observation/requests';
import { quoteErrorLine } from '../../rules/tasks/failures';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import { imageLabel } from '../../stack/convert/namespace';
import { hasRouteLabels } from '../connections/roles';
import { isSameValue } from '../run/prepared/edits';
import type { Look } from './after-wait';
import { completeWait, examineStack } from './after-wait';
import type { Excuse } from './known-faults';
import { KnownFaults } from './known-faults';
import { isElectionError, pollStack } from './poll-stack';
import { readForReport } from './read-for-report';
import type { Examination } from './report';
import type { SharedReading } from './shared-reading';
import type { SiteWatch } from './sites';
import { areSitesSettled, hasStopped } from './sites';
import type { Traffic } from './traffic';
import { withTriedRepairs } from './try-repairs';
import { VisitorWatch } from './visitor-watch';
import type { WaitResult } from './wait-report';
import { oneShotHint, reportOfWait } from './wait-report';

export { progressOf } from './wait-report';

export interface WaitLimits {
  /** The timeout, in milliseconds of `clock`. */
  readonly timeout: number;
  /**
   * The milliseconds, on the engine's clock, for which a task without a health check has to run. The default is 30
   * seconds.
   */
  readonly minUptime?: number | undefined;
  /**
   * The milliseconds, on the engine's clock, for which a service may keep crashing. By default, the limit depends on
   * its possible dependencies.
   */
  readonly gracePeriod?: number | undefined;
}

export interface StackWaitOptions extends WaitLimits {
  readonly clock: { now(): number; sleep(milliseconds: number): Promise<unknown> };
  /** Receives the services' states after each poll, or the reason why the poll failed. */
  readonly progress?: (look: readonly WatchedService[] | Message) => void;
  /** Receives one message when the wait first has to guess whether services run once. Without it, the report has it. */
  readonly hint?: (text: Message) => void;
  /** Receives each service's first crash as soon as it is seen, with the line of its log. */
  readonly crash?: (problem: SwarmProblem) => void;
  /** Receives one message when visitors begin to fail. */
  readonly alarm?: (text: Message) => void;
  /** With this and `before`, the wait watches the access logs, and ends as soon as they show a failure for sure. */
  readonly traffic?: Traffic | undefined;
  /** The services whose specs have run for `minUptime` in a trial. */
  readonly tried?: readonly string[] | undefined;
  /** With timers for a copy, the wait examines a steady stack, and tries the fixes that it suggests. */
  readonly host?: HostTimers;
  readonly excuses?: Excuse;
  /** What `pollStack` has read right before the deployment. Without it, the wait guesses its start and the earlier faults. */
  readonly before?: Observation | undefined;
  /** The names of the services to wait for. The default is all of the stack. */
  readonly only?: readonly string[] | undefined;
  /** The names of the jobs that an earlier release has started. The wait leaves them out. */
  readonly earlierJobs?: readonly string[] | undefined;
  /** Gets each poll's services of the stack. If it throws, the wait ends with that error. */
  readonly onPoll?: ((services: readonly Service[], verdict: Verdict) => void) | undefined;
  /** The sites that have to answer. The wait stops their watch at its end. */
  readonly siteWatch?: SiteWatch | undefined;
  /** Set by a caller that waits for several stacks in turn. */
  readonly reading?: SharedReading | undefined;
}

/** The pause between polls, and the timeouts of a poll, of the first contact and of the final read, in milliseconds. */
const times = { pause: 1_000, look: 15_000, contact: 5_000, explanation: 12_000 };
/**
 * In milliseconds: the timeout for a crash's log, the pause before a stack with a starting server is examined again,
 * also if its visitors are watched, and that before the other stacks' tasks are read again.
 */
const delays = { log: 3_000, settling: 10_000, visitors: 4_000, neighbours: 5_000 };
/** The number of services whose logs the report reads. */
const maxExplained = 20;

/**
 * Returns a report that has an error unless all services are well. Throws if the stack doesn't exist or was never read.
 */
export async function waitForStack(
  client: EngineClient,
  stack: string,
  {
    timeout,
    minUptime = defaultMinUptime,
    gracePeriod,
    clock,
    progress,
    hint,
    crash,
    alarm,
    traffic,
    tried,
    host,
    excuses,
    before,
    only,
    earlierJobs = [],
    onPoll,
    siteWatch,
    reading,
  }: StackWaitOptions,
): Promise<Examination> {
  const began = clock.now();
  const elapsed = () => clock.now() - began;
  const isSiteDown = ({ service, state }: WatchedService) =>
    siteWatch?.sites.some(hasStopped) || (isVisited(service) && state.running <= state.looping);
  const watch = new DeploymentWatch({
    awaitsOneShots: true,
    // A deployment fails with Docker's pause anyway, and a rollback may be waiting.
    followsPause: !before,
    minUptime,
    tried,
    gracePeriod,
    isSiteDown,
    startedAt: before?.now,
    wereWell: before && listWell(before),
  });
  const visitors = before && traffic && !only ? new VisitorWatch(client, traffic, before.now, alarm) : undefined;
  const firstSeen = new Map<string, number>();
  const faults = new KnownFaults(excuses, before);
  let guess: Message | undefined;
  let swarm: Observation = { now: 0 };
  let verdict: Verdict | undefined;
  let problem: string | undefined;
  let look: Look | undefined;
  let unsteadyAt = 0;
  let unsteadyAnswers: readonly number[] = [];
  const listSites = () =>
    (siteWatch?.sites ?? []).map((site, at) => ({ ...site, steadyFrom: unsteadyAnswers[at] ?? 0 }));
  const readSwarm = () => reading?.read(client, swarm) ?? readForReport(client, { stack });
  const examine = (timers: HostTimers) =>
    examineStack(client, stack, timers, { sites: listSites(), firstSeen, start: before?.now, readSwarm });
  const checks = new StartingChecks(client);
  const crashed = new Set<string>();
  let neighbours: { readonly tasks: readonly Task[] | undefined; readonly readAt: number } | undefined;
  for (;;) {
    const requestTimeout = Math.min(times.look, Math.max(times.contact, timeout - elapsed()));
    const seen = await withTimeout(requestTimeout, () => pollStack(client, stack)).catch((error: Error) => error);
    if (seen instanceof Error) {
      problem = shownText(seen.message);
      const limit = mayRecover(seen) ? timeout : Math.min(timeout, times.contact);
      if (!verdict && elapsed() >= limit) throw seen;
      watch.interrupt();
      progress?.(say("The swarm can't be read right now, but Swarmscope keeps waiting: {0}", problem));
    } else {
      if (seen.services.length === 0) throw new Error(`the swarm has no stack ${stack}`);
      problem = undefined;
      swarm = withMemory(swarm, { ...seen, unrunnableChecks: await checks.read(seen) });
      if (mayAwaitNeighbour(verdict, swarm) && (!neighbours || elapsed() - neighbours.readAt >= delays.neighbours))
        neighbours = { tasks: await readNeighbours(client, seen.services), readAt: elapsed() };

      const awaited = seen.services.filter(({ Spec: { Name } }) => only?.includes(Name) ?? !earlierJobs.includes(Name));
      do verdict = watch.evaluate(awaited.filter(faults.isAwaited), swarm.tasks ?? [], swarm, neighbours?.tasks);
      while (await faults.update(verdict, swarm));
      onPoll?.(seen.services, verdict);

      if (!guess) {
        guess = oneShotHint(verdict.services);
        if (guess) hint?.(guess);
      }

      if (verdict.outcome !== 'well') {
        unsteadyAt = elapsed();
        unsteadyAnswers = listSites().map(({ answers }) => answers.length);
      }
      const awaitsProxies =
        verdict.outcome === 'well' &&
        !only &&
        before &&
        seen.now - before.now < minUptime &&
        hasNewLabels(seen.services, before);
      if (awaitsProxies) verdict = { ...verdict, outcome: undefined };

      const awaitsSites =
        siteWatch &&
        verdict.outcome === 'well' &&
        !areSitesSettled(listSites(), seen.now - latestChange(seen.services), elapsed() - unsteadyAt);
      if (awaitsSites) verdict = { ...verdict, outcome: undefined };

      if (awaitsProxies) progress?.(say('The tasks are steady. Waiting for the new labels to take effect'));
      else progress?.(awaitsSites ? say("The tasks are steady. Waiting for the sites' answers") : verdict.services);
      if (crash) await reportCrashes(client, verdict, swarm, crashed, crash);
    }

    look = undefined;
    const isOpen = verdict && !verdict.outcome && problem === undefined;
    const areVisitorsFailing = isOpen && (await visitors?.seesFailures(swarm.now));
    if (host && verdict && areVisitorsFailing && verdict.services.every(hasRunningTasks)) {
      await siteWatch?.stop();
      const early = await examine(host);
      siteWatch?.resume();
      if (await showsOutage(early, excuses)) {
        look = early;
        verdict = { ...verdict, outcome: 'failed' };
      }
    } else if (host && verdict?.outcome === 'well' && problem === undefined) {
      // The examination keeps this thread busy, so an open request would run out of time although its site answers.
      await siteWatch?.stop();
      progress?.(say('Examining the connections, the data and the logs'));
      look = await examine(host);
      siteWatch?.resume();

      const isDecided = !look.isSettling || (visitors && (await showsOutage(look, excuses)));
      if (!isDecided && elapsed() + delays.settling < timeout) {
        verdict = { ...verdict, outcome: undefined };
        await clock.sleep(visitors ? delays.visitors : delays.settling);
      }
    }
    if (verdict && (verdict.outcome || elapsed() >= timeout)) break;
    await clock.sleep(Math.max(0, Math.min(times.pause, timeout - elapsed())));
  }
  const took = elapsed();
  await siteWatch?.stop();

  // Don't pass a wait whose last poll failed, because the tasks may have crashed since the poll before.
  if (!verdict.outcome && problem === undefined) verdict = atTimeout(verdict);
  const { explained, whole } = problem === undefined ? await readCauses(client, verdict, swarm) : noCauses;
  const report = reportOfWait({
    stack,
    verdict,
    swarm: { ...swarm, logs: whole?.logs },
    took,
    problem,
    explained,
    faults,
    guess: hint ? undefined : guess,
  });
  const sites = listSites();
  if (!host) return completeWait(report, sites);

  const problems = await withTriedRepairs({ problems: report.problems, cluster: whole ?? {}, host });
  if (problem === undefined) look ??= await examine(host);
  return completeWait({ ...report, problems }, sites, look);
}

export const hasRunningTasks = ({ state }: WatchedService): boolean =>
  state.kind === 'well' || state.isVerifying === true || state.isMonitored === true;

function listWell(swarm: Observation): Set<string> {
  const isWell = (service: Service) =>
    stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm).kind === 'well';
  return new Set(swarm.services?.filter(isWell).map(({ ID }) => ID));
}

/** True if a site fails for a cause that no waiting ends, and that the user hasn't accepted. */
async function showsOutage({ outages = [] }: Look, excuses: Excuse | undefined): Promise<boolean> {
  for (const problem of outages) if (!(await excuses?.(problem))) return true;
  return false;
}

/** True if the engine is only slow or lacks a leader, so that even the first contact is worth the whole timeout. */
const mayRecover = (error: Error): boolean =>
  error instanceof NoAnswer || (isRefusal(error) && isElectionError(error.message));

/** A proxy reads labels only now and then, and a new label replaces no task whose uptime would give it the time. */
function hasNewLabels(services: readonly Service[], before: Observation): boolean {
  const ownLabels = ({ Spec }: Service) => ({ ...Spec.Labels, [imageLabel]: undefined });
  return services.some((service) => {
    const earlier = byID(before.services, service.ID);
    return earlier ? !isSameValue(ownLabels(earlier), ownLabels(service)) : hasRouteLabels(service);
  });
}

const isVisited = (service: Service): boolean => hasRouteLabels(service) || publishesPorts(service);

/** True if a service crashes on a network that it shares with other stacks. */
const mayAwaitNeighbour = (verdict: Verdict | undefined, swarm: Observation): boolean =>
  (verdict?.services ?? []).some(
    ({ service, state }) =>
      state.problems.some(isCrash) &&
      listForeignNetworks(service, tasksByService(swarm).get(service.ID) ?? []).size > 0,
  );

/** Returns the live tasks outside a stack, unless they can't be read. */
async function readNeighbours(client: EngineClient, own: readonly Service[]): Promise<Task[] | undefined> {
  const read = () => client.tasks.list({ 'desired-state': ['running', 'ready'] });
  const tasks = await withTimeout(times.contact, read).catch(() => undefined);
  return tasks?.filter(({ ServiceID }) => !byID(own, ServiceID));
}

/** Passes on the crashes of the services that aren't in `seen` yet, and adds those services to it. */
async function reportCrashes(
  client: EngineClient,
  { services, outcome }: Verdict,
  swarm: Observation,
  seen: Set<string>,
  report: (problem: SwarmProblem) => void,
): Promise<void> {
  // The report itself follows at once.
  if (outcome) return;

  const crashes = services.flatMap(({ service, state }) => {
    const problem = state.problems.find((own) => isCrash(own) && own.level !== 'note');
    return problem && !seen.has(service.ID) ? [problem] : [];
  });
  for (const { subject } of crashes) seen.add(subject.id);

  const reader = new LogReader(client);
  await forEachConcurrently(crashes.slice(0, maxExplained), async (problem) => {
    const task = byID(swarm.tasks, problem.task);
    const line =
      task && quoteErrorLine(await readEndOfLog(reader, task, swarm, delays.log).catch(() => []), task, swarm);
    report({ ...problem, evidence: line ? [say('Log: {0}', line)] : problem.evidence });
  });
}

type Causes = Pick<WaitResult, 'explained'> & { readonly whole?: Observation };
const noCauses: Causes = { explained: new Map() };

/** Reads the whole swarm once, and returns the troubled services' problems with logs and causes outside the stack, by ID. */
async function readCauses(
  client: EngineClient,
  { services, failures }: Verdict,
  earlier: Observation,
): Promise<Causes> {
  const troubled = services.filter(({ state }) => state.problems.some(({ level }) => level !== 'note'));
  const ids = new Set([...new Set([...failures, ...troubled].map(({ service }) => service.ID))].slice(0, maxExplained));
  if (ids.size === 0) return noCauses;
  const swarm = await withTimeout(times.explanation, (signal) =>
    readObservation(client, { gossip: false, counts: ({ ID }) => ids.has(ID), earlier, signal }),
  ).catch(() => undefined);
  if (!swarm?.tasks) return noCauses;

  const listed = [...ids].flatMap((id) => byID(swarm.services, id) ?? []);
  const problemsOf = (service: Service) =>
    stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm).problems;
  return { explained: new Map(listed.map((service) => [service.ID, problemsOf(service)])), whole: swarm };
}
