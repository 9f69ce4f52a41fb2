// Defines the types through which a run talks to the command or the editor.
import type { Service, ServiceSpec, SystemInfo } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { Observation } from '../diagnosis';
import type { Message } from '../formats/message';
import type { Gate } from '../problems/gate';
import { defaultGate } from '../problems/gate';
import type { Judgement } from '../problems/judgement';
import type { Problem } from '../problems/problem';
import type { ClusterView } from '../stack/checks';
import type { SwarmSettings } from '../stack/project/types';
import type { Commit, CreatedObject, ReleaseRecord } from '../stack/releases/record';
import type { JudgedSwarm } from '../trials/doctor/judged';
import type { Traffic } from '../trials/doctor/traffic';
import type { WaitLimits } from '../trials/doctor/wait';
import type { JudgedPlan } from '../trials/plan/plan';
import type { PreparedChange, Step } from '../trials/run/prepared/prepare';
import type { Bill } from './bill';
import type { Clock } from './clock';
import type { unpackHistory } from './history';
import type { OutdatedPlan, Ownership } from './ownership';
import type { LoginOf, Release } from './release';
import type { Rollback } from './rollback';
import type { SavedStates } from './saved-states';
import type { TrialChoice } from './trial/choose';
import type { AppliedChange } from './writes/apply';

/** The machine that a run works from. The editor does the long calculations in another thread. */
export interface Session {
  readonly client: EngineClient;
  readonly clock: Clock;
  /** The user and the machine, for the record. */
  readonly sender: string;
  readonly readSwarm?: (client: EngineClient, stacks: readonly string[]) => Promise<ClusterView>;
  readonly readSaved?: (info: SystemInfo, stack: string) => Promise<SavedStates | undefined>;
  readonly unpack?: typeof unpackHistory;
  readCommit(folder: string, running: readonly Commit[]): Promise<{ commit?: Commit; laterCommits: string[] }>;
  /** Returns undefined if the user cancels. */
  readLogins(images: readonly string[], settings: RunSettings): Promise<LoginOf | undefined>;
  /** Returns undefined if the user does without the plan. */
  planRollback(release: Rollback, facts: RollbackFacts, signal: AbortSignal): Promise<JudgedPlan | undefined>;
  wait(request: WaitRequest): Promise<JudgedSwarm>;
  isSiteUp(url: URL): Promise<boolean>;
  /** Takes out of a trial's result what the output may not show of these specs and their logs. */
  readonly hidePrivate?: (judged: JudgedSwarm, specs: readonly ServiceSpec[]) => JudgedSwarm;
}

export interface RollbackFacts {
  readonly change: PreparedChange;
  /** The problems that only the real engine shows. */
  readonly problems: readonly Problem[];
  readonly gate: Gate;
}

export interface WaitRequest extends WaitLimits {
  readonly stack: string;
  /** The stack right before the first write. */
  readonly before: Observation;
  /** Set if the wait is only for the services that the next write needs. */
  readonly only: readonly string[] | undefined;
  /** A rollback runs no job, so these say nothing about its result. */
  readonly earlierJobs: readonly string[];
  /** The judgements of the release's plan. */
  readonly planned: readonly Judgement[] | undefined;
  readonly urls: readonly URL[];
  readonly traffic: Traffic;
  /** The services whose trials have passed. */
  readonly tried: readonly string[];
  readonly signal: AbortSignal;
  /** Gets each poll's services. If it returns false, another client has overwritten one, and the wait ends with an error. */
  goesOn(services: readonly Service[], areTasksRunning: boolean): boolean;
}

/** The milliseconds after which a wait ends. */
export const defaultTimeout = 10 * 60_000;

/** The user states these settings for a deployment or a rollback. */
export interface RunSettings extends WaitLimits {
  readonly gate: Gate;
  /** With `given`, the run asks nothing. Harm stops it, unless the user decides about that too, with `ask-always`. */
  readonly consent: 'given' | 'ask' | 'ask-always';
  readonly urls: readonly URL[];
  /** If true, the run waits only for what a later write needs. */
  readonly detaches?: boolean | undefined;
  /** If false, no service is tried beside its running tasks. */
  readonly trial?: boolean | undefined;
  /** The engine's time from which requests count, if that is before the first write. */
  readonly billsFrom?: number | undefined;
  /** Without a value, a rollback sends the logins if the releases have. */
  readonly withRegistryAuth?: boolean | undefined;
}

/** Returns the settings for a swarm of the project file. */
export const toRunSettings = (swarm: SwarmSettings, consent: RunSettings['consent']): RunSettings => ({
  consent,
  gate: defaultGate,
  timeout: defaultTimeout,
  urls: [...new Set(swarm.url)].map((address) => new URL(address)),
  trial: swarm.trial,
  withRegistryAuth: swarm['with-registry-auth'] || undefined,
});

export interface Proposal<Own extends Release = Release> {
  readonly release: Own;
  /** Undefined if the user does without it. */
  readonly plan: JudgedPlan | undefined;
  /** Says which services are tried, and why the others aren't. A rollback has none. */
  readonly trials?: readonly TrialChoice[];
  /** Always returns the same requests. A later stack may need an earlier one's networks, so call it as late as you can. */
  readonly prepare: () => ReturnType<Release['prepare']>;
}

export type Question = { readonly proposals: readonly Proposal[] } | { readonly outdated: OutdatedPlan };

export interface Phase {
  /** In `queue`, the run waits for another one. Aborting `plan` only ends the trial. */
  readonly step: 'queue' | 'plan' | 'send';
  readonly stacks: readonly string[];
  readonly isRollback: boolean;
}

export type RunEvent =
  | { readonly kind: 'waiting'; readonly reason: Message }
  | { readonly kind: 'trial'; readonly text: Message }
  | { readonly kind: 'planned'; readonly proposals: readonly Proposal[] }
  | { readonly kind: 'owned'; readonly ownership: Ownership }
  | { readonly kind: 'step'; readonly step: Step }
  /** The last write is over, also if some steps weren't sent. */
  | { readonly kind: 'sent'; readonly applied: AppliedChange };

export interface Progress {
  readonly signal: AbortSignal;
  tell(event: RunEvent): unknown;
}

export interface Ports {
  confirm(question: Question): Promise<boolean>;
  progress<Result>(phase: Phase, work: (progress: Progress) => Promise<Result>): Promise<Result>;
  /** Gets the end of each release that the run has begun, and of each rollback, as soon as it is known. */
  report(ending: Ending): unknown;
}

export interface Run<Settings extends RunSettings = RunSettings> extends Session, Ports {
  readonly settings: Settings;
}

/** The outcome is `abandoned` if the user doesn't wait, or stops waiting. */
export type WaitOutcome = 'well' | 'failed' | 'unchecked' | 'abandoned';

export interface Ending {
  readonly stack: string;
  /**
   * - `unchanged`: the stack runs this release already, and all its services are well.
   * - `stopped`: a refusal, a conflict, a job or a lost connection has ended the writes.
   * - `replaced`: another client has changed the stack, or has taken it over.
   * - `refused`, `declined`: the run or the user has decided against it, and nothing was sent.
   */
  readonly outcome: WaitOutcome | 'unchanged' | 'stopped' | 'replaced' | 'refused' | 'declined';
  /** Why it was refused or has stopped, unless the plan, the wait or a write shows that. */
  readonly reason?: Message | undefined;
  /** What has broken the run or its wait off. */
  readonly error?: unknown;
  readonly plan?: JudgedPlan | undefined;
  readonly applied?: AppliedChange | undefined;
  /** The result of the last wait, or of a failed trial. */
  readonly judged?: JudgedSwarm | undefined;
  /** Counts the visitors' requests since the first write. */
  readonly bill?: Bill | undefined;
  /** Undefined if the release has changed nothing, so that there is nothing to take back. */
  readonly record?: ReleaseRecord | undefined;
  /** The services that another client has changed, and its release if it has recorded one. */
  readonly replaced?: { readonly services: readonly string[]; readonly by: ReleaseRecord | undefined } | undefined;
  /** True if the last look has found exactly the release's specs. */
  readonly hasSpecs?: boolean;
  /** The objects that no release needs, but that couldn't be removed. */
  readonly staying?: readonly CreatedObject[];
  /** For a rollback, the release that it returns to. For a deployment, the one that a rollback of it would return to. */
  readonly target?: ReleaseRecord | undefined;
  readonly isRollback?: boolean;
  /** The end of the rollback that has followed a failure. */
  readonly rollback?: Ending;
}

/** True if the release runs, or is on its way as the user wanted. */
export const hasPassed = ({ outcome, applied }: Ending): boolean =>
  outcome === 'well' || outcome === 'unchanged' || (outcome === 'abandoned' && !applied?.unsent.length);

/** Returns the exit status for a run of so many stacks: 0 if all have passed, and 2 if only a result is unknown. */
export function statusOf(endings: readonly Ending[], stackCount = 1): 0 | 1 | 2 {
  const wrong = endings.filter((ending) => !hasPassed(ending));
  if (wrong.length === 0) return endings.length === stackCount ? 0 : 1;
  return wrong.every(({ outcome }) => outcome === 'unchecked') ? 2 : 1;
}
