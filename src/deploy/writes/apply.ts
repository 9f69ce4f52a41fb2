// Sends a prepared change. It fills in only the IDs of new objects, and the newer version of an unchanged spec.
import type { EngineClient } from '../../client/engine-client';
import { isRefusal, refusalOf } from '../../client/transport';
import { createdID } from '../../trials/run/forecast/requests';
import { isPlainObject } from '../../trials/run/prepared/edits';
import { readObject } from '../../trials/run/prepared/objects';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';
import type { Conflict } from './conflicts';
import { conflictOf, conflictsOf, readSubject } from './conflicts';

export interface SentStep extends Step {
  readonly id: string;
  /** The spec of an updated object or a new service, as the engine has stored it. Absent if that can't be read. */
  readonly after?: unknown;
  /** The previous spec of that service. It shows whether another write has followed. */
  readonly previous?: unknown;
  readonly warnings: readonly string[];
}

export interface AppliedChange<T = unknown> {
  readonly result: T;
  readonly sent: readonly SentStep[];
  readonly failed: readonly { readonly step: Step; readonly error: unknown }[];
  /** The steps that weren't tried, after a conflict, an error or a cancellation. */
  readonly unsent: readonly Step[];
  readonly conflicts: readonly Conflict[];
}

export interface ApplyOptions {
  /** Stops at the first refusal, as `docker stack deploy` does. Otherwise only a refused creation stops the change. */
  readonly stopsAtRefusal?: boolean;
  /** The change's steps in another order. */
  readonly steps?: readonly Step[];
  readonly signal?: AbortSignal;
  readonly onStep?: ((step: Step) => void) | undefined;
  /** Runs before each step. If it returns false, neither that step nor a later one is sent. `complete` fills in the new IDs. */
  readonly mayProceed?: (step: Step, complete: (step: Step) => Step) => Promise<boolean>;
  /** Calls `send`, and calls it again after an error that is worth it. */
  readonly retry?: <Result>(send: () => Promise<Result>) => Promise<Result>;
  readonly afterStep?: (step: SentStep) => void;
  /** Waits for a moment, in which stopped tasks may leave their networks. */
  readonly pause: () => Promise<unknown>;
}

export const isWhollySent = ({ failed, unsent, conflicts }: AppliedChange): boolean =>
  failed.length + unsent.length + conflicts.length === 0;

const dockerVerbs = { create: 'Creating', update: 'Updating', remove: 'Removing' } as const;

/** Words a step as the `docker` command does. */
export const describeStep = ({ action, kind, name }: Step): string =>
  `${dockerVerbs[action]} ${kind.slice(0, -1)} ${name}`;

const maxRetries = 20;
const versionInPath = /(?<=[?&]version=)\d+/;
export const staleVersion = /update out of sequence/;
export const tasksStillAttached = /in use by task|active endpoints/;
/** The allocator frees a port a moment after its service has given it up. */
const portStillHeld = /port '\d+' is already in use/;

/** Checks all objects, and then sends the steps in order. After a conflict in that check, it sends nothing. */
export async function applyChange<T>(
  client: EngineClient,
  change: PreparedChange<T>,
  options: ApplyOptions,
): Promise<AppliedChange<T>> {
  const conflicts = await conflictsOf(client, change);
  if (conflicts.length === 0) return sendSteps(client, change, options);
  return { result: change.result, sent: [], failed: [], unsent: change.steps, conflicts };
}

/** Sends the steps in order, each only while its object has the spec that it rests on. It never throws. */
export async function sendSteps<T>(
  client: EngineClient,
  change: PreparedChange<T>,
  options: ApplyOptions,
): Promise<AppliedChange<T>> {
  const conflicts: Conflict[] = [];
  const sent: SentStep[] = [];
  const failed: { step: Step; error: unknown }[] = [];
  const ids = new Map<string, string>();
  const positions = new Map(change.steps.map((step, index) => [step, index]));
  const { steps = change.steps } = options;
  const complete = (step: Step): Step => ({
    ...step,
    request: { ...step.request, body: withIDs(step.request.body, ids) },
  });

  for (const step of steps) {
    if (conflicts.length > 0 || options.signal?.aborted) break;
    if ((await options.mayProceed?.(step, complete)) === false || options.signal?.aborted) break;

    const stopsTasks = sent.some(({ kind }) => kind === 'services');
    try {
      options.onStep?.(step);
      const send = () => sendStep(client, complete(step), stopsTasks ? options.pause : undefined);
      const outcome = await (options.retry?.(send) ?? send());
      if ('now' in outcome) conflicts.push(outcome);
      else {
        sent.push(outcome);
        ids.set(createdID(positions.get(step) ?? 0), outcome.id);
        options.afterStep?.(outcome);
      }
    } catch (error) {
      failed.push({ step, error });
      if (options.stopsAtRefusal || step.action === 'create' || !isRefusal(error)) break;
    }
  }

  const unsent = steps.slice(sent.length + failed.length);
  return { result: withIDs(change.result, ids) as T, sent, failed, unsent, conflicts };
}

/** Sends a step with the object's present version, or returns the conflict if its spec has changed. */
export async function sendStep(
  client: EngineClient,
  step: Step,
  pause?: ApplyOptions['pause'],
): Promise<SentStep | Conflict> {
  for (let retries = 0; ; retries++) {
    // Check again, because the earlier steps took time, and the engine checks no version for a removal.
    const now = step.action === 'create' ? step.before : await readSubject(client, step);
    const conflict = conflictOf(step, now);
    if (conflict) return conflict;

    const path = step.request.path.replace(versionInPath, String(now?.version));
    const request = { ...step.request, path, headers: step.headers };
    const { status, body } = await client.transport.request(request);
    if (status < 400) return sentStep(client, step, body);

    const refusal = refusalOf(request, status, body);
    if (retries === maxRetries) throw refusal;
    if (pause && (tasksStillAttached.test(refusal.message) || portStillHeld.test(refusal.message))) await pause();
    else if (!staleVersion.test(refusal.message)) throw refusal;
  }
}

async function sentStep(client: EngineClient, step: Step, answer: unknown): Promise<SentStep> {
  const { ID, Id, Warnings } = (answer ?? {}) as Readonly<Record<string, unknown>>;
  const id = String(ID ?? Id ?? step.before?.id ?? step.name);
  const warnings = Array.isArray(Warnings) ? Warnings.map(String) : [];
  const hasSpec = step.action === 'update' || (step.action === 'create' && step.kind === 'services');
  if (!hasSpec) return { ...step, id, warnings };

  // The engine adds defaults and replaces names with IDs. Undo must not take those for somebody's later edits.
  const stored = await readObject(client, step.kind, id).catch(() => undefined);
  return { ...step, id, warnings, after: stored?.spec, previous: stored?.previousSpec };
}

function withIDs(value: unknown, ids: ReadonlyMap<string, string>): unknown {
  if (typeof value === 'string') return ids.get(value) ?? value;
  if (Array.isArray(value)) return value.map((item) => withIDs(item, ids));
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, withIDs(member, ids)]));
}
