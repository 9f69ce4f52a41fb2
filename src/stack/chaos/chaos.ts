import type { LabContainer, LabFaultRequest, ServiceSpec } from '../../api';
import { isUpdating } from '../../diagnosis/observation';
import { english } from '../../formats/message';
import { Random } from '../../sim';
import type { RolloutRecorder } from '../trial/rollout';
import { settle } from '../trial/settled';
import type { JudgedService } from '../trial/sick-services';
import { isAtRest, statesOf } from '../trial/sick-services';
import type { TrialCluster } from '../trial/trial-cluster';
import type { Disturbance } from './disturb';
import { nextDisturbance, nodeOf } from './disturb';
import type { Probe } from './probes';
import { ask, findProbes } from './probes';

/** What is borne before a run counts as failed. */
export interface Allowance {
  /** Longest time that a service may be below its replicas, and without any task, in milliseconds. */
  readonly below: number;
  readonly down: number;
  /** Share of the questions and requests that may fail, from 0 to 1. */
  readonly failed: number;
}

export const defaultAllowance: Allowance = { below: 5 * 60_000, down: 0, failed: 0.05 };

export interface ChaosOptions {
  readonly seed: number;
  /** Virtual milliseconds. */
  readonly lasts: number;
  readonly allow?: Allowance;
  readonly signal?: AbortSignal;
  /** Hears the share that is done, from 0 to 1. */
  readonly progress?: (share: number) => void;
}

/** A fault as it happened. Times are milliseconds from the beginning. */
export interface Happened {
  readonly at: number;
  readonly until: number;
  readonly fault: LabFaultRequest;
  /** Name of the container that it was about. */
  readonly container?: string;
}

interface ServiceStory {
  readonly service: string;
  readonly wanted: number;
  readonly lowest: number;
  /** All the time below the replicas, the longest at a stretch, and the longest without any task. */
  readonly below: number;
  readonly longest: number;
  readonly down: number;
}

/** Something that was not borne. Times in milliseconds. */
export type Violation =
  | { readonly kind: 'below' | 'down'; readonly service: string; readonly lasted: number; readonly allowed: number }
  | { readonly kind: 'name' | 'request'; readonly probe: Probe; readonly allowed: number }
  | { readonly kind: 'update'; readonly service: string; readonly state: string }
  | { readonly kind: 'lost'; readonly service: string; readonly why: string }
  /** It did not run even before anything was broken: nothing else is said of it. */
  | { readonly kind: 'ill'; readonly service: string; readonly why: string };

export interface ChaosReport {
  readonly seed: number;
  readonly lasted: number;
  readonly faults: readonly Happened[];
  readonly updates: readonly { readonly at: number; readonly service: string }[];
  readonly services: readonly ServiceStory[];
  readonly probes: readonly Probe[];
  readonly violations: readonly Violation[];
}

/** Virtual milliseconds between two rounds of questions; from one fault to the next; from one update to the next. */
const round = 5_000;
const pause = [10_000, 90_000] as const;
const updatePause = [180_000, 600_000] as const;
/** After everything is healed, the swarm has this long to come back. */
const recovery = 10 * 60_000;

/**
 * Breaks things at random in a trial that is at rest, restarts services by updates meanwhile, and tells what suffered. At the
 * end everything is healed. `recorder` has seen the trial from its beginning. The same seed on the same cluster gives the same report.
 */
export async function runChaos(
  trial: TrialCluster,
  recorder: RolloutRecorder,
  options: ChaosOptions,
): Promise<ChaosReport> {
  const { seed, lasts, allow = defaultAllowance, signal } = options;
  const { client } = trial;
  const random = new Random(seed).stream('chaos');
  await settle(trial, recovery, signal);
  const { ill, wanted } = await baselineOf(trial);
  const probes = await findProbes(client);
  recorder.begin();
  const now = () => Math.round((trial.now - recorder.began) * 1_000) / 1_000;
  const [first] = await client.lab.nodes();
  const active: { id: string; until: number; what: Disturbance; index: number }[] = [];
  const faults: Happened[] = [];
  const updates: { at: number; service: string }[] = [];
  let nextFault = random.integer(...pause);
  let nextUpdate = random.integer(...updatePause);
  let nextRound = round;
  const heal = async (until: number): Promise<void> => {
    for (const one of active.filter((fault) => fault.until <= until)) {
      active.splice(active.indexOf(one), 1);
      // What it was about may be gone by now.
      await client.lab.removeFault(one.id).catch(() => {});
      faults[one.index] = { ...faults[one.index]!, until: now() };
    }
  };
  while (now() < lasts && !signal?.aborted) {
    const due = Math.min(lasts, nextRound, nextFault, nextUpdate, ...active.map(({ until }) => until));
    await trial.pass(Math.max(0, due - now()));
    await heal(due);
    if (due >= nextFault) {
      nextFault = due + random.integer(...pause);
      const [nodes, containers] = await Promise.all([client.lab.nodes(), client.lab.containers()]);
      const broken = new Set(active.flatMap(({ what }) => nodeOf(what.fault) ?? []));
      const others = nodes.filter(({ Hostname }) => Hostname !== first?.Hostname);
      const what = nextDisturbance(random, { nodes: others, containers, broken });
      if (what && !active.some((one) => JSON.stringify(one.what.fault) === JSON.stringify(what.fault))) {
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
      await ask(client, probes, Math.round(nextRound / round));
      nextRound += round;
      options.progress?.(now() / lasts);
    }
  }
  const lasted = now();
  await heal(Number.POSITIVE_INFINITY);
  await trial.pass(recovery, async () => signal?.aborted || (await statesOf(trial)).every(isComplete));
  const services = recorder.rollouts
    .filter(({ service }) => wanted.has(service) && !ill.has(service))
    .map(({ service, capacity }) => storyOf(service, wanted.get(service)!, capacity, lasted));
  const violations = [
    ...[...ill].map(([service, why]): Violation => ({ kind: 'ill', service, why })),
    ...services.flatMap((story) => broken(story, allow)),
    ...probes
      .filter(({ asked, failed }) => failed > asked * allow.failed)
      .map((probe): Violation => ({ kind: probe.kind, probe, allowed: allow.failed })),
    ...(await leftOver(trial)).filter((one) => !('service' in one && ill.has(one.service))),
  ];
  return { seed, lasted, faults, updates, services, probes, violations };
}

/**
 * The services that are sick although nothing is broken, with the reason, and the number of tasks that each service keeps
 * running. It looks several times, because periodic work runs only now and then.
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

/** The faults of the run look like a crash loop for a while, so the counts of the state decide. */
const isComplete = ({ service, state }: JudgedService): boolean =>
  !isUpdating(service) && state.running + state.completed >= state.wanted;

/** `web.2` for the container of a task. */
function nameOf(containers: readonly LabContainer[], id: string): string | undefined {
  return containers.find((one) => one.id === id)?.name.replace(/\.[a-z0-9]{25}$/, '');
}

/** Restarts all tasks of a service that is at rest, as an update does. */
async function restart(trial: TrialCluster, random: Random): Promise<string | undefined> {
  const services = (await statesOf(trial)).filter(isComplete);
  if (services.length === 0) return undefined;
  const { service, state } = random.pick(services);
  const { ID, Version, Spec } = service;
  // The swarm pauses the update of a service whose tasks end.
  if (state.completed > 0 || Spec.Mode?.ReplicatedJob || Spec.Mode?.GlobalJob) return undefined;
  const { TaskTemplate } = Spec;
  const next: ServiceSpec = {
    ...Spec,
    TaskTemplate: { ...TaskTemplate, ForceUpdate: (TaskTemplate.ForceUpdate ?? 0) + 1 },
  };
  await trial.client.services.update(ID, Version.Index, next);
  return Spec.Name;
}

function storyOf(
  service: string,
  wanted: number,
  capacity: readonly { readonly at: number; readonly running: number }[],
  end: number,
): ServiceStory {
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
    below: below.reduce((sum, one) => sum + one, 0),
    longest: Math.max(0, ...below),
    down: wanted === 0 ? 0 : Math.max(0, ...stretches((running) => running === 0)),
  };
}

function broken({ service, longest, down }: ServiceStory, allow: Allowance): Violation[] {
  return [
    ...(down > allow.down ? [{ kind: 'down' as const, service, lasted: down, allowed: allow.down }] : []),
    ...(longest > allow.below ? [{ kind: 'below' as const, service, lasted: longest, allowed: allow.below }] : []),
  ];
}

/** What did not come back although everything is healed. */
async function leftOver(trial: TrialCluster): Promise<Violation[]> {
  return (await statesOf(trial)).flatMap((judged): Violation[] => {
    const { Spec, UpdateStatus } = judged.service;
    const state = UpdateStatus?.State ?? '';
    if (/paused|updating|rollback_started/.test(state)) return [{ kind: 'update', service: Spec.Name, state }];
    return isComplete(judged) ? [] : [{ kind: 'lost', service: Spec.Name, why: english(judged.state.reason!) }];
  });
}
