// Watches the task of one trial until it has passed or failed.
import type { Task } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { readObservation, stateOf } from '../../diagnosis';
import { readEndOfLog } from '../../diagnosis/read';
import { startGrace } from '../../diagnosis/wait-scope';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { hasHealthCheck } from '../../observation/ends';
import { LogReader } from '../../observation/logs';
import type { Observation } from '../../observation/observation';
import { byID, stateSince } from '../../observation/observation';
import { verbatim } from '../../observation/swarm-problem';
import { imageMissing } from '../../rules/images/image-missing';
import { findErrorLine, showsError } from '../../rules/tasks/failures';
import { cleanLogLine, quoteOutput } from '../../rules/tasks/quote';
import type { Clock } from '../clock';
import { persist } from '../clock';
import type { CalledPort } from './choose';
import type { Fault, Page } from './compare';
import { compareServers } from './compare';
import { findServers } from './servers';

export interface Trial {
  /** The ID of the trial's own service. */
  readonly id: string;
  readonly stack: string;
  /** The name of the service that is tried. */
  readonly service: string;
  readonly sendsLogin: boolean;
  readonly host: string;
  readonly ports: readonly CalledPort[];
  readonly pages: readonly Page[];
}

export interface TrialLimits {
  /** In milliseconds. */
  readonly minUptime: number;
  readonly timeout: number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

export type TrialResult =
  | { readonly outcome: 'passed'; readonly goodAnswers: number | undefined }
  | { readonly outcome: 'untried'; readonly reason: Message }
  | { readonly outcome: 'failed'; readonly evidence: readonly Message[] };

/** In milliseconds: the pause between polls, and the time for which a task may wait for a node. */
const times = { pause: 1_000, room: 10_000 };

/** Throws if the swarm can't be read, if the trial's service is gone, or if the signal aborts. */
export async function watchTrial(client: EngineClient, trial: Trial, limits: TrialLimits): Promise<TrialResult> {
  const { clock, signal, minUptime, timeout } = limits;
  const began = clock.now();
  let servers: ReturnType<typeof findServers> | null = null;
  let hasAnswered = false;
  let last: { readonly fault: Fault; readonly since: number } | undefined;

  for (; ; await clock.sleep(times.pause)) {
    signal.throwIfAborted();
    const [{ SystemTime }, [task]] = await persist(clock, () =>
      Promise.all([client.system.info(), client.tasks.list({ service: [trial.id] })]),
    );
    const elapsed = clock.now() - began;
    const state = task?.Status.State ?? 'new';
    if (task && isTerminal(state)) return explainEnd(client, trial, task);

    if (!task || state === 'new' || state === 'pending') {
      if (elapsed < times.room) continue;
      const reason = say('the swarm has no room for one more task ({0})', task?.Status.Err ?? state);
      return { outcome: 'untried', reason };
    }
    if (state !== 'running') {
      if (elapsed < timeout) continue;
      const cause = say('The new task is still in the state "{0}". If it needs longer, raise --timeout.', state);
      return { outcome: 'failed', evidence: [cause] };
    }

    const uptime = (Date.parse(String(SystemTime)) || clock.now()) - Date.parse(stateSince(task));
    const hasLasted = uptime >= minUptime || elapsed >= timeout;
    if (hasAnswered && !hasLasted) continue;

    if (servers === null) servers = findServers(client, await readSwarm(client), task, trial);
    const { fault, goodAnswers } = servers
      ? await compareServers(servers.fresh, servers.old, trial.ports, trial.pages)
      : {};
    hasAnswered = !fault;
    if (!fault && hasLasted) return { outcome: 'passed', goodAnswers };

    last = fault && { fault, since: last?.fault.patience === fault.patience ? last.since : clock.now() };
    const limit = Math.min(fault?.patience ?? 0, hasHealthCheck(task.Spec) ? startGrace : Number.POSITIVE_INFINITY);
    if (last && (clock.now() - last.since >= limit || elapsed >= timeout))
      return { outcome: 'failed', evidence: [last.fault.cause, ...(await quoteError(client, task))] };
  }
}

const readSwarm = (client: EngineClient, counted?: string): Promise<Observation> =>
  readObservation(client, { gossip: false, counts: ({ ID }) => ID === counted });

/** The log goes with the trial's service, so only another run can show it. */
const shownBy = 'swarmscope deploy --show-values';

async function quoteError(client: EngineClient, task: Task): Promise<Message[]> {
  const swarm = await readSwarm(client);
  const log = await readEndOfLog(new LogReader(client), task, swarm, 3_000).catch(() => []);
  const line = showsError(log) && findErrorLine(log);
  return line ? [say('Log: {0}', quoteOutput(cleanLogLine(line, task, swarm), shownBy))] : [];
}

/** The rules explain the task's end, as they would for the service itself. */
async function explainEnd(client: EngineClient, trial: Trial, task: Task): Promise<TrialResult> {
  const swarm = await readSwarm(client, trial.id);
  const own = byID(swarm.services, trial.id);
  if (!own) throw new Error(`another client has removed the trial of ${trial.service}`);

  const { State, Err } = task.Status;
  if (State === 'shutdown' || State === 'orphaned') return { outcome: 'untried', reason: say('its node has left') };

  const [problem] = stateOf({ ...own, Spec: { ...own.Spec, Name: trial.service } }, [task], swarm).problems;
  // The service itself may have a stored login, or run on the nodes that have its image.
  if (problem?.code === imageMissing.code && !trial.sendsLogin)
    return { outcome: 'untried', reason: say('its node couldn’t get the image without a login') };

  const cause = problem?.message ?? (Err ? verbatim(Err) : say('The new task has exited with 0.'));
  const details = problem?.evidence.map(withoutCommand) ?? [];
  return { outcome: 'failed', evidence: [cause, ...details] };
}

function withoutCommand(message: Message): Message {
  return JSON.parse(JSON.stringify(message, (key, value: unknown) => (key === 'shownBy' ? shownBy : value)));
}
