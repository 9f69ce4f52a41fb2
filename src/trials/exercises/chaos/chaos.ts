import { isEqual } from 'es-toolkit/predicate';
import type { LabContainer, LabFaultRequest } from '../../../api';
import { withForceUpdate } from '../../../api/spec-edits';
import { english } from '../../../formats/message';
import { isUpdating } from '../../../observation/observation';
import { Random } from '../../../simulation/runtime';
import { whenListening } from '../../connections/try-all';
import type { RolloutRecorder } from '../../copy/rollout';
import { settle } from '../../copy/settled';
import type { JudgedService } from '../../copy/sick-services';
import { isAtRest, statesOf } from '../../copy/sick-services';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { Disturbance } from './disturb';
import { faultNodeOf, nextDisturbance } from './disturb';
import { ProbeRounds } from './probe-rounds';
import type { Probe } from './probes';
import { findProbes } from './probes';

/** The limits beyond which a chaos run fails. */
export interface ChaosLimits {
  /**
   * The longest time, in milliseconds, that a service may run fewer tasks than it wants (`below`), or none at all
   * (`down`).
   */
  readonly below: number;
  readonly down: number;
  /** The share of lookups and requests that may fail, from 0 to 1. */
  readonly failed: number;
}

export const defaultChaosLimits: ChaosLimits = { below: 5 * 60_000, down: 0, failed: 0.05 };

export interface ChaosOptions {
  readonly seed: number;
  /** The run's duration, in virtual milliseconds. */
  readonly lasts: number;
  readonly allow?: ChaosLimits;
  readonly signal?: AbortSignal;
  /** Receives the completed share of the run, from 0 to 1. */
  readonly progress?: (share: number) => void;
}

/** A fault of a run. Times are milliseconds from the run's start. */
export interface InjectedFault {
  readonly at: number;
  readonly until: number;
  readonly fault: LabFaultRequest;
  /** The name of the affected container. */
  readonly container?: string;
}

interface ServiceAvailability {
  readonly service: string;
  readonly wanted: number;
  readonly lowest: number;
  /** The total time with fewer tasks than wanted, the longest such period, and the longest period without any task. */
  readonly below: number;
  readonly longest: number;
  readonly down: number;
}

/** A limit that the stack exceeded. Times are in milliseconds. */
export type Violation =
  | { readonly kind: 'below' | 'down'; readonly service: string; readonly lasted: number; readonly allowed: number }
  | { readonly kind: 'name' | 'request'; readonly probe: Probe; readonly allowed: number }
  | { readonly kind: 'update'; readonly service: string; readonly state: string }
  | { readonly kind: 'lost'; readonly service: string; readonly why: string }
  /** The service was already failing before any fault was injected, so nothing else is reported for it. */
  | { readonly kind: 'ill'; readonly service: string; readonly why: string };

export interface ChaosReport {
  readonly seed: number;
  readonly lasted: number;
  readonly faults: readonly InjectedFault[];
  readonly updates: readonly { readonly at: number; readonly service: string }[];
  readonly services: readonly ServiceAvailability[];
  readonly probes: readonly Probe[];
  readonly violations: readonly Violation[];
}

/** The virtual milliseconds between probe rounds, between faults, and between updates. */
const round = 5_000;
const pause = [10_000, 90_000] as const;
const updatePause = [180_000, 600_000] as const;
/** The milliseconds in which the swarm must recover after all faults are healed. */
const recovery = 10 * 60_000;

/**
 * Injects random faults and forced updates into a settled trial cluster, removes all faults, and reports the effects.
 * `recorder` must have observed the trial from its start. The same seed and cluster give the same report.
 */
export async function runChaos(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  options: ChaosOptions,
): Promise<ChaosReport> {
  const { seed, lasts, allow = defaultChaosLimits, signal } = options;
  const { client } = trial;
  const random = new Random(seed).stream('chaos');
  await settle(trial, recovery, signal);
  const { ill, wanted } = await baselineOf(trial);
  const copy = await whenListening(trial);
  const rounds = new ProbeRounds(copy, await findProbes(copy));
  recorder.begin();
  const now = () => Math.round((trial.now - recorder.began) * 1_000) / 1_000;
  const [first] = await client.lab.nodes();
  const active: { id: string; until: number; what: Disturbance; index: number }[] = [];
  const faults: InjectedFault[] = [];
  const updates: { at: number; service: string }[] = [];
  let nextFault = random.integer(...pause);
  let nextUpdate = random.integer(...updatePause);
  let nextRound = round;
  const heal = async (until: number): Promise<void> => {
    for (const entry of active.filter((fault) => fault.until <= until)) {
      active.splice(active.indexOf(entry), 1);
      // Ignore errors, because the fault's target may be gone by now.
      await client.lab.removeFault(entry.id).catch(() => {});
      faults[entry.index] = { ...faults[entry.index]!, until: now() };
    }
  };
  while (now() < lasts && !signal?.aborted) {
    const due = Math.min(lasts, nextRound, nextFault, nextUpdate, ...active.map(({ until }) => until));
    await trial.pass(Math.max(0, due - now()));
    await heal(due);
    if (due >= nextFault) {
      nextFault = due + random.integer(...pause);
      const [nodes, containers] = await Promise.all([client.lab.nodes(), client.lab.containers()]);
      const broken = new Set(active.flatMap(({ what }) => faultNodeOf(what.fault) ?? []));
      const others = nodes.filter(({ Hostname }) => Hostname !== first?.Hostname);
      const what = nextDisturbance(random, { nodes: others, containers, broken });
      if (what && !active.some((entry) => isEqual(entry.what.fault, what.fault))) {
        const { id } = await client.lab.addFault(what.fault);
        const { fault } = what;
        if (fault.kind === 'node down') recorder.recount();
        const container = 'container' in fault ? nameOf(containers, fault.container) : undefined;
        const until = fault.kind === 'crash' ? due : due + what.lasts;
        faults.push({ at: due, until, fault, ...(container !== undefined && { container }) });
        if (fault.kind !== 'crash') active.push({ id, until, what, index: faults.length - 1 });
      }
    }
    if (due >= nextUpdate) {
      nextUpdate = due + random.integer(...updatePause);
      const service = await restart(trial, random);
      if (service !== undefined) updates.push({ at: due, service });
    }
    if (due >= nextRound) {
      await rounds.run();
      nextRound += round;
      options.progress?.(now() / lasts);
    }
  }
  const lasted = now();
  const { probes } = rounds;
  await heal(Number.POSITIVE_INFINITY);
  await trial.pass(recovery, async () => signal?.aborted || (await statesOf(trial)).every(isComplete));
  const services = recorder.rollouts
    .filter(({ service }) => wanted.has(service) && !ill.has(service))
    .map(({ service, capacity }) => availabilityOf(service, wanted.get(service)!, capacity, lasted));
  const violations = [
    ...[...ill].map(([service, why]): Violation => ({ kind: 'ill', service, why })),
    ...services.flatMap((story) => broken(story, allow)),
    ...probes
      .filter(({ asked, failed }) => failed > asked * allow.failed)
      .map((probe): Violation => ({ kind: probe.kind, probe, allowed: allow.failed })),
    ...(await unrecovered(trial)).filter((violation) => !('service' in violation && ill.has(violation.service))),
  ];
  return { seed, lasted, faults, updates, services, probes, violations };
}

/**
 * Returns the services that are sick before any fault, with the reason, and the number of tasks that each service keeps
 * running. It samples several times, because periodic work doesn't always run.
 */
async function baselineOf(trial: TrialCluster) {
  const ill = new Map<string, string>();
  const wanted = new Map<string, number>();
  for (let look = 0; look < 10; look++) {
    for (const { service, state } of await statesOf(trial)) {
      const { Name } = service.Spec;
      if (!isAtRest(state)) ill.set(Name, english(state.reason!));
      wanted.set(Name, Math.min(wanted.get(Name) ?? state.wanted, state.wanted - state.completed));
    }
    await trial.pass(1_000);
  }
  return { ill, wanted };
}

/**
 * True if a service has all its tasks. Only the counts decide, because injected faults resemble a crash loop for a
 * while.
 */
const isComplete = ({ service, state }: JudgedService): boolean =>
  !isUpdating(service) && state.running + state.completed >= state.wanted;

/** Returns a container's name without its task ID, such as `web.2`. */
function nameOf(containers: readonly LabContainer[], id: string): string | undefined {
  return containers.find((container) => container.id === id)?.name.replace(/\.[a-z0-9]{25}$/, '');
}

/** Forces an update of a random settled service, and returns its name. */
async function restart(trial: TrialCluster, random: Random): Promise<string | undefined> {
  const services = (await statesOf(trial)).filter(isComplete);
  if (services.length === 0) return undefined;
  const { service, state } = random.pick(services);
  const { ID, Spec } = service;
  // Skip jobs and other services whose tasks complete, because the swarm would pause their update.
  if (state.completed > 0 || Spec.Mode?.ReplicatedJob || Spec.Mode?.GlobalJob) return undefined;
  await trial.changeService(ID, withForceUpdate);
  return Spec.Name;
}

function availabilityOf(
  service: string,
  wanted: number,
  capacity: readonly { readonly at: number; readonly running: number }[],
  end: number,
): ServiceAvailability {
  const during = capacity.filter(({ at }) => at < end);
  const stretches = (short: (running: number) => boolean): number[] => {
    const found: number[] = [];
    let since: number | undefined;
    for (const { at, running } of [...during, { at: end, running: Number.POSITIVE_INFINITY }]) {
      if (short(running)) since ??= at;
      else if (since !== undefined) {
        found.push(at - since);
        since = undefined;
      }
    }
    return found;
  };
  const below = stretches((running) => running < wanted);
  return {
    service,
    wanted,
    lowest: Math.min(wanted, ...during.map(({ running }) => running)),
    below: below.reduce((sum, stretch) => sum + stretch, 0),
    longest: Math.max(0, ...below),
    down: wanted === 0 ? 0 : Math.max(0, ...stretches((running) => running === 0)),
  };
}

function broken({ service, longest, down }: ServiceAvailability, allow: ChaosLimits): Violation[] {
  return [
    ...(down > allow.down ? [{ kind: 'down' as const, service, lasted: down, allowed: allow.down }] : []),
    ...(longest > allow.below ? [{ kind: 'below' as const, service, lasted: longest, allowed: allow.below }] : []),
  ];
}

/** Returns the services and updates that didn't recover after all faults were healed. */
async function unrecovered(trial: TrialCluster): Promise<Violation[]> {
  return (await statesOf(trial)).flatMap((judged): Violation[] => {
    const { Spec, UpdateStatus } = judged.service;
    const state = UpdateStatus?.State ?? '';
    if (/paused|updating|rollback_started/.test(state)) return [{ kind: 'update', service: Spec.Name, state }];
    return isComplete(judged) ? [] : [{ kind: 'lost', service: Spec.Name, why: english(judged.state.reason!) }];
  });
}
