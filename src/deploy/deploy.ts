// Carries out a confirmed release: record, send, wait, and note the result. The command and the editor bring the dialogs.

import type { Service } from '../api';
import { messageOf } from '../api/errors';
import type { EngineClient } from '../client/engine-client';
import { isRefusal } from '../client/transport';
import type { Observation } from '../diagnosis';
import { isProvenBy } from '../rules/cause';
import { fixedContents } from '../rules/secrets/fixed-contents';
import { namesByID } from '../stack/compare/compare-stack';
import { stackLabel } from '../stack/convert/namespace';
import { runsOnce } from '../stack/releases/order';
import type { CreatedObject, ReleaseRecord } from '../stack/releases/record';
import { readRecords } from '../stack/releases/record';
import { pollStack } from '../trials/doctor/poll-stack';
import type { AppliedChange } from '../trials/run/prepared/apply';
import { applyChange, isWhollySent } from '../trials/run/prepared/apply';
import type { PreparedChange, Step } from '../trials/run/prepared/prepare';
import { listUnneeded, removeObjects } from './clean-up';
import type { Clock } from './election';
import { outlastElection } from './election';
import { ExpectedState } from './expected-state';
import { describeRelease, listNeeds } from './needs';
import { listRecords, OutdatedPlan, OwnRecord } from './recording';
import type { Release } from './release';

export interface Session {
  readonly client: EngineClient;
  readonly clock: Clock;
  /** The user and the machine, for the record. */
  readonly sender: string;
  /** The manager's ID of each running image that has no digest, by service. */
  readonly builds?: ReadonlyMap<string, string>;
  /** If true, even an unchanged stack gets the wait, because the user has named a site. */
  readonly alwaysWaits?: boolean;
}

/** The outcome is `abandoned` if the caller doesn't wait, or stops waiting. */
export type WaitOutcome = 'well' | 'failed' | 'unchecked' | 'abandoned';

export interface WaitRequest {
  /** The stack right before the first write. */
  readonly before: Observation;
  /** Set if the wait is only for the prerequisites of the next service. */
  readonly only?: readonly string[];
  /** A rollback runs no job, so a failure of these says nothing about its result. */
  readonly earlierJobs: readonly string[];
  /** True if another client has overwritten one of these services. The wait can then end. */
  isOverwritten(services: readonly Service[]): boolean;
}

export interface ReleaseDialogs {
  readonly signal?: AbortSignal | undefined;
  onRecorded?(own: OwnRecord): void;
  onStep?(step: Step): void;
  /** Runs after the last write, also if some steps weren't sent. */
  onSent?(applied: AppliedChange): unknown;
  wait(request: WaitRequest): Promise<WaitOutcome>;
}

export interface EndedRelease {
  /**
   * - `unchanged`: the stack runs this release already, and all its services are well.
   * - `stopped`: a refusal, a conflict or a lost connection has ended the writes.
   * - `replaced`: another client has changed the stack since.
   */
  readonly outcome: WaitOutcome | 'unchanged' | 'stopped' | 'replaced';
  readonly applied?: AppliedChange | undefined;
  /** Undefined if the release has changed nothing, so that there is nothing to take back. */
  readonly record?: ReleaseRecord | undefined;
  /** The services that another client has changed, and its release if it has recorded one. */
  readonly replaced?: { readonly services: readonly string[]; readonly by: ReleaseRecord | undefined };
  /** The objects that no release needs, but that couldn't be removed. */
  readonly staying?: readonly CreatedObject[];
}

/** In milliseconds. */
const pauseTime = 500;

/** Throws only before the first write to a service: OutdatedPlan, or the reason why the release can't be recorded. */
export async function deployRelease(
  session: Session,
  release: Release,
  change: PreparedChange,
  dialogs: ReleaseDialogs,
): Promise<EndedRelease> {
  const { client, clock } = session;
  const { history } = release;
  const record = describeRelease(session, release, change);
  const needs = listNeeds(session, release, change, record);
  if (!needs.writes && !needs.wait) return { outcome: 'unchanged' };

  const [before, networks] = await Promise.all([pollStack(client, history.stack), client.networks.list()]);
  const own = needs.record ? await OwnRecord.open(client, history, record, clock) : undefined;
  if (own) dialogs.onRecorded?.(own);

  const expected = new ExpectedState(history.state, namesByID({ ...history.cluster, networks }));
  const run = { ...session, release, dialogs, own, before, expected, pause: () => clock.sleep(pauseTime) };
  const { applied, stoppedBy } = await send(run, needs.writes ? change : { result: change.result, steps: [] });
  if (!isWhollySent(applied)) return { applied, ...(await stop(run, applied, stoppedBy)) };

  await own?.note(release.complete ? 'unfinished' : 'sent', expected.mark);
  await dialogs.onSent?.(applied);
  const waited = needs.wait ? await wait(run) : 'unchanged';
  return { applied, ...(await finish(run, waited)) };
}

interface Run extends Session {
  readonly release: Release;
  readonly dialogs: ReleaseDialogs;
  readonly own: OwnRecord | undefined;
  readonly before: Observation;
  readonly expected: ExpectedState;
  pause(): Promise<unknown>;
}

/** A wait that breaks off has seen no result. */
function wait({ dialogs, release, before, expected }: Run, only?: readonly string[]): Promise<WaitOutcome> {
  const isOverwritten = (services: readonly Service[]) => expected.listOverwritten(services).length > 0;
  const earlierJobs =
    release.details.restores === undefined ? [] : release.state.filter(runsOnce).map(({ Name }) => Name);
  return dialogs.wait({ before, only, earlierJobs, isOverwritten }).catch(() => 'unchecked');
}

/** `stoppedBy` is the outcome of the prerequisites that a service has waited for in vain. */
async function send(run: Run, change: PreparedChange) {
  const { client, release, dialogs, expected, pause } = run;
  const gate = new AbortController();
  const ready = new Set<string>();
  let stoppedBy: WaitOutcome | undefined;

  async function beforeStep({ kind, name, action }: Step): Promise<void> {
    const needed = kind === 'services' && action !== 'remove' ? release.prerequisites.get(name) : undefined;
    const open = needed?.filter((other) => !ready.has(other)) ?? [];
    if (open.length === 0) return;

    const outcome = await wait(run, open);
    if (outcome === 'well') for (const other of open) ready.add(other);
    else {
      stoppedBy = outcome;
      gate.abort();
    }
  }

  const applied = await applyChange(client, change, {
    stopsAtRefusal: true,
    signal: AbortSignal.any([gate.signal, ...(dialogs.signal ? [dialogs.signal] : [])]),
    pause,
    beforeStep,
    onStep: dialogs.onStep,
    afterStep: (step) => expected.add([step]),
  }).catch((error: unknown) => notSent(change, error));
  return { applied, stoppedBy };
}

/** Only the check before the first write can throw. */
const notSent = ({ steps, result }: PreparedChange, error: unknown): AppliedChange => ({
  result,
  sent: [],
  failed: steps.slice(0, 1).map((step) => ({ step, error })),
  unsent: steps.slice(1),
  conflicts: [],
});

async function stop(run: Run, applied: AppliedChange, stoppedBy: WaitOutcome | undefined): Promise<EndedRelease> {
  const { own, dialogs } = run;
  const [failure] = applied.failed;
  if (failure?.step.kind === 'secrets' && isProvenBy(fixedContents, messageOf(failure.error))) {
    await own?.withdraw();
    throw new OutdatedPlan(`the secret ${failure.step.name} has other contents than its file`, failure.step.name);
  }

  // Only a refusal of the request itself proves that the engine hasn't made the change.
  const isUncertain = failure && !(isRefusal(failure.error) && failure.error.status < 500);
  const hasWritten = isUncertain || applied.sent.some(({ kind, action }) => kind === 'services' || action === 'create');
  await (hasWritten ? own?.note('unfinished') : own?.withdraw());
  await dialogs.onSent?.(applied);

  const record = hasWritten ? own?.record : undefined;
  if (stoppedBy === undefined) return { outcome: 'stopped', record };

  const replaced = await findReplacement(run, false).catch(() => undefined);
  return replaced ? { outcome: 'replaced', record, replaced } : { outcome: stoppedBy, record };
}

const results = { well: 'succeeded', unchanged: 'succeeded', failed: 'failed', replaced: 'replaced' } as const;

async function finish(run: Run, waited: WaitOutcome | 'unchanged'): Promise<EndedRelease> {
  const { client, release, own, expected, pause } = run;
  const { stack } = release.history;
  const isGood = waited === 'well' || waited === 'unchanged';

  let replaced: EndedRelease['replaced'];
  try {
    replaced = await outlastElection(run.clock, () => findReplacement(run, isGood));
    if (!replaced && !(await complete(run))) return { outcome: 'stopped', record: own?.record };
  } catch {
    return { outcome: waited === 'failed' ? waited : 'unchecked', record: own?.record };
  }

  const outcome = replaced ? 'replaced' : waited;
  if (!own) return { outcome, replaced };

  const isSeen = outcome !== 'abandoned' && outcome !== 'unchecked';
  const isWhole = !replaced || !release.complete;
  await own.note(isWhole ? (isSeen ? results[outcome] : 'sent') : 'unfinished', expected.mark);
  if (replaced) return { outcome, record: own.record, replaced };

  const kept = await own.trim();
  const staying = isSeen ? await removeObjects(client, stack, listUnneeded(release, own.record, kept), pause) : [];
  return { outcome, record: own.record, staying };
}

/** If the release counts as good, the stack must have exactly its specs, whoever has changed them. */
async function findReplacement({ client, release, expected, own }: Run, isGood: boolean) {
  const { stack, records } = release.history;
  const all = await client.services.list({ filters: { label: [`${stackLabel}=${stack}`] } });
  const services = [
    ...(isGood ? expected.listChanged(all) : expected.listOverwritten(all)),
    ...expected.listMissing(all),
  ];
  if (services.length === 0) return undefined;

  const newest = await listRecords(client, stack)
    .then((configs) => readRecords(configs, stack).at(-1))
    .catch(() => undefined);
  const isLater = newest && newest.number > ((own?.record ?? records.at(-1))?.number ?? 0);
  return { services, by: isLater ? newest : undefined };
}

/** Returns false if the writes that follow the wait were refused. */
async function complete({ client, release, expected, pause }: Run): Promise<boolean> {
  const change = await release.complete?.(client);
  if (!change) return true;

  const before = change.steps.map(({ before }) => ({ Spec: before?.spec }) as Service);
  if (expected.listChanged(before).length > 0) return false;

  const applied = await applyChange(client, change, { stopsAtRefusal: true, pause });
  expected.add(applied.sent);
  return isWhollySent(applied);
}
