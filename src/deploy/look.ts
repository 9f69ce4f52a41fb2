// Turns one look at a stack into facts about its releases. All decisions here are pure.
import { stateOf } from '../diagnosis/state';
import { defaultMinUptime } from '../diagnosis/wait';
import { tasksByService } from '../observation/observation';
import { stops } from '../problems/judgement';
import { siteFailed } from '../rules/routes/site-failed';
import type { ReleaseFacts } from '../stack/releases/facts';
import { isGood } from '../stack/releases/facts';
import { runsOnce, toObservation } from '../stack/releases/lifetime';
import type { Health, ReleaseRecord } from '../stack/releases/record';
import { isSameService, runsRelease, specsByName } from '../stack/releases/state';
import type { JudgedSwarm } from '../trials/doctor/judged';
import type { History } from './history';

/** The part of a history that the decisions read. */
export type Releases = Pick<History, 'stack' | 'records' | 'state'>;

export interface Look {
  /** The engine's time, in milliseconds since 1970. */
  readonly now: number;
  readonly services: ReadonlyMap<string, Health>;
  /** The open services whose tasks all run without a fault, but haven't reached their minimum uptime. */
  readonly young: ReadonlySet<string>;
  readonly jobs: ReadonlySet<string>;
  /** For each site that the user has named, whether it answers. */
  readonly sites: readonly boolean[];
}

const healthOfKinds = { well: 'well', sick: 'sick', changing: 'open', unknown: 'open' } as const;

export function lookAt({ cluster, running }: History, sites: readonly boolean[], minUptime = defaultMinUptime): Look {
  const swarm = toObservation(cluster);
  const services = new Map<string, Health>();
  const young = new Set<string>();
  for (const service of running) {
    const { kind, isYoung } = stateOf(service, tasksByService(swarm).get(service.ID) ?? [], swarm, minUptime);
    services.set(service.Spec.Name, healthOfKinds[kind]);
    if (isYoung) young.add(service.Spec.Name);
  }

  const jobs = running.filter(({ Spec }) => runsOnce(Spec, swarm)).map(({ Spec }) => Spec.Name);
  return { now: swarm.now, services, young, jobs: new Set(jobs), sites };
}

/** Returns the health of those services that say something about the newest release. */
export function listTellingHealth({ records, state }: Releases, look: Look): Health[] {
  const good = specsByName(records.findLast(isGood)?.services ?? []);
  const before = records.findLast((record) => record.before)?.before;
  const isRollback = records.at(-1)?.restores !== undefined;

  return state.flatMap((spec) => {
    const isOldFault = before?.[spec.Name] === 'sick' && isSameService(good.get(spec.Name), spec);
    const isEarlierJob = isRollback && look.jobs.has(spec.Name);
    return isOldFault || isEarlierJob ? [] : (look.services.get(spec.Name) ?? 'open');
  });
}

type Seen = Pick<ReleaseFacts, 'verdict' | 'failedIn'>;

const failedInTasks: Seen = { verdict: 'bad', failedIn: 'tasks' };

/** Returns what the look adds to the newest release, if anything. */
function judgeRunning(releases: Releases, newest: ReleaseRecord, look: Look): Seen | undefined {
  if (isGood(newest) || newest.written === 'partly' || releases.state.length === 0) return undefined;

  // Without the release's specs, the stack can only be back at earlier ones, as after Docker's own rollback.
  const health = listTellingHealth(releases, look);
  const isFailing = health.includes('sick') || !runsRelease(releases.state, newest);
  if (isFailing) return newest.verdict === 'unseen' ? failedInTasks : undefined;
  if (health.includes('open') || look.sites.includes(false)) return undefined;

  // Well tasks don't disprove a failure that visitors have met.
  const { verdict, failedIn } = newest;
  const isDisproved = failedIn === 'tasks' || (failedIn === 'site' && look.sites.length > 0);
  return verdict === 'unseen' || isDisproved ? { verdict: 'good', failedIn: undefined } : undefined;
}

/** Returns the releases with what the look shows of the newest one. */
export function addLook<Own extends Releases & Pick<History, 'unwritten'>>(history: Own, look: Look): Own {
  const { records, unwritten } = history;
  const newest = records.at(-1);
  const seen = newest && judgeRunning(history, newest, look);
  if (!seen) return history;

  const judged = { ...newest, ...seen };
  return {
    ...history,
    records: records.with(-1, judged),
    unwritten: unwritten.length > 0 ? unwritten.with(-1, judged) : [],
  };
}

/** Says how a run has found each service. One counts as well only with the newest release's spec, and while the sites answer. */
export function describeBefore({ records, state }: Releases, look: Look): Record<string, Health> {
  const newest = records.at(-1);
  const recorded = specsByName(newest && runsRelease(state, newest) ? state : (newest?.services ?? []));

  const found = state.map((spec): [string, Health] => {
    // No run has waited for another tool's change, and it may be the stack's only way back.
    const hasStarted = newest?.isFound && look.young.has(spec.Name);
    const health = hasStarted ? 'well' : (look.services.get(spec.Name) ?? 'open');
    const isProven = isSameService(spec, recorded.get(spec.Name)) && !look.sites.includes(false);
    return [spec.Name, health === 'well' && !isProven ? 'open' : health];
  });
  return Object.fromEntries(found);
}

/** Returns what a failed wait says about its release. A site that was down before says nothing. */
export function judgeFailure({ judgements }: Pick<JudgedSwarm, 'judgements'>, before: Look): Seen | undefined {
  const failures = judgements.filter(stops).map(({ problem }) => problem);
  if (failures.some(({ endsWait }) => endsWait)) return failedInTasks;

  const sites = failures.filter(({ code }) => code === siteFailed.code);
  const wereDown = before.sites.filter((isUp) => !isUp);
  if (sites.length < failures.length) return { verdict: 'bad', failedIn: 'traffic' };
  return sites.length > wereDown.length ? { verdict: 'bad', failedIn: 'site' } : undefined;
}
