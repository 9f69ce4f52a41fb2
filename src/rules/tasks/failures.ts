import type { Task } from '../../api';
import { shownOutput } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { minute, restartDelayOf } from '../../observation/ends';
import type { FailedOutcome } from '../../observation/history';
import { isFirstTask } from '../../observation/history/tasks';
import { taskCredentialContext } from '../../observation/known';
import type { Observation } from '../../observation/observation';
import { byID, isDown, isJob, nodeNameOf, timeInState } from '../../observation/observation';
import type { ServiceView, Slot } from '../../observation/slots';
import { shortList } from '../../observation/swarm-problem';
import type { Level } from '../../problems/level';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Quote } from './quote';
import { quoteLogLine, shortLogLine } from './quote';

export interface Failures {
  /** The latest failed task, preferably on a node that can still serve its log. */
  readonly last: Task;
  readonly count: number;
  /** True if older failures may have been pruned from the slot's history. */
  readonly mayBeMore: boolean;
  readonly nodes: string;
  /** The level. A single failure is only a warning as long as the swarm retries. */
  readonly level: Level;
  readonly evidence: readonly Message[];
}

const knownFailures = memoizeByObject((_: ServiceView) => new Map<FailedOutcome, Failures>());

/** Returns the failures of a service's slots whose last task ended in the way that `end` names. */
export function failuresByEnd(end: FailedOutcome, view: ServiceView): Failures | undefined {
  const failing = view.slots.filter(({ failures: [last] }) => last && view.history.runOf(last).outcome === end);
  if (failing.length === 0) return undefined;

  // Several rules ask for the same end, and hiding the credentials in the evidence is slow.
  const known = knownFailures(view);
  if (!known.has(end)) known.set(end, summarizeFailures(end, failing, view));
  return known.get(end);
}

function summarizeFailures(end: FailedOutcome, failing: readonly Slot[], view: ServiceView): Failures {
  const { service, history, swarm } = view;
  const age = (task: Task) => timeInState(task, swarm);
  const all = failing.flatMap(({ failures }) =>
    failures.filter((task) => task.Status.State === failures[0]!.Status.State),
  );
  const alike = all.filter((task) => history.runOf(task).outcome === end).sort((a, b) => age(a) - age(b));
  const last = alike.find((task) => !isDown(byID(swarm.nodes, task.NodeID))) ?? alike[0]!;
  const isGivenUp = failing.some(({ current }) => current.DesiredState === 'shutdown');
  const isSure =
    isGivenUp || all.length > failing.length || last.Status.State === 'rejected' || restartDelayOf(last) > 10 * minute;
  const isHistory = isJob(service) && age(last) > 24 * 60 * minute;
  return {
    last,
    count: all.length,
    mayBeMore: failing.some(
      ({ tasks, failures }) => failures.at(-1) === tasks.at(-1) && !isFirstTask(tasks.at(-1)!, service),
    ),
    nodes: shortList(all.map((task) => nodeNameOf(swarm, task)).sort()),
    level: isHistory ? 'note' : isSure ? 'failure' : 'warning',
    evidence: [
      ...taskEvidence(last, swarm),
      ...(isGivenUp ? [say('The restart policy allows no more restarts.')] : []),
    ],
  };
}

const exitInError = /exit \((-?\d+)\)/;

export const exitStatusOf = ({ Status }: Task): number =>
  Number(exitInError.exec(Status.Err ?? '')?.[1] ?? Status.ContainerStatus?.ExitCode);

/** True if a task's process was killed, unless the engine did that for its health check. */
export const isKilled = (task: Task): boolean =>
  exitStatusOf(task) === 137 && task.Status.State === 'failed' && !task.Status.Err?.includes('unhealthy');

/** Returns the memory limit of a task that was killed, unless its node shows that it had enough memory. */
export function exceededLimitOf(task: Task, { containerEnds }: Pick<Observation, 'containerEnds'>): number | undefined {
  const mayLackMemory = isKilled(task) && containerEnds?.get(task.ID)?.isOutOfMemory !== false;
  return mayLackMemory ? task.Spec.Resources?.Limits?.MemoryBytes : undefined;
}

/** Returns the short reason for a service that exits repeatedly. */
export const exitsWith = (status: number, { count, mayBeMore }: Pick<Failures, 'count' | 'mayBeMore'>): Message =>
  mayBeMore ? say('exits with {0}, {1} times or more', status, count) : say('exits with {0}, {1} times', status, count);

/** Returns a short reason without its number of exits, so that it stays the same from one restart to the next. */
export function withoutExitCount(reason: Message): Message {
  const isCounted = [true, false].some((mayBeMore) => exitsWith(0, { count: 0, mayBeMore }).text === reason.text);
  return isCounted ? say('exits with {0}', ...reason.values.slice(0, 1)) : reason;
}

/** Matches the engine's fixed error texts. They hold no credentials, so they skip the slow redaction. */
const fixedError =
  /^(?:task: non-zero exit \(\d+\)|node is missing network attachments, ip addresses may be exhausted)$/;

/** Returns the error line of a task's log, and the task's error or state. */
export function taskEvidence(task: Task, swarm: Observation): Message[] {
  if (swarm.skipsQuotes) return [];

  const log = swarm.logs?.get(task.ID);
  const line = log && quoteErrorLine(log, task, swarm);
  const { State, Err } = task.Status;
  const isFixed = !Err || fixedError.test(Err);
  const end = say(
    'Task {0} on {1}: {2}',
    task.ID.slice(0, 12),
    nodeNameOf(swarm, task),
    isFixed ? Err || State : shownOutput(Err, taskCredentialContext(task, swarm)),
  );
  return log ? [line ? say('Log: {0}', line) : say('The log is empty.'), end] : [end];
}

/** Patterns of error lines in a log, the most reliable first. */
const signs = [
  /\b(fatal|panic|emerg)\b/i,
  /error\b|exception\b/i,
  /fail|denied|refused|cannot|can't|not found|required|must/i,
];

export const showsError = (log: readonly string[]): boolean =>
  log.some((line) => signs.some((sign) => sign.test(line)));

const stackFrame = /^\s+(at|File) /;
/** Python prints a line of source code below each frame. */
const pythonFrame = /^\s+File "/;
const indented = /^\s/;
/** Matches a property of a printed error object, such as `  severity: 'FATAL',`. */
const property = /^\s+(?:[a-z_$][\w$]*|'[^']*'|"[^"]*"|\[[\w()]+\]): /;

/** Returns the error of a task's log, as a report may show it. */
export function quoteErrorLine(log: readonly string[], task: Task, swarm: Observation): Quote | undefined {
  const line = findErrorLine(log);
  return line ? quoteLogLine(line, task, swarm) : undefined;
}

/** Returns the error among lines that are no log of a server, or that only the user's own screen shows. */
export function errorLine(log: readonly string[]): string | undefined {
  const line = findErrorLine(log);
  return line && shortLogLine(line);
}

/** Returns the whole line that explains a failure best. */
export function findErrorLine(log: readonly string[]): string | undefined {
  // Skip the frames of a stack trace, whose names often contain "Error".
  const lines = log.filter((line) => line.trim() && !stackFrame.test(line));
  const isDetail = (line: string, index: number) =>
    property.test(line) || (indented.test(line) && pythonFrame.test(log[index - 1] ?? ''));
  const statements = log.filter((line, index) => !stackFrame.test(line) && !isDetail(line, index));

  return clearestError(statements) ?? clearestError(lines) ?? lines.at(-1);
}

const clearestError = (lines: readonly string[]): string | undefined =>
  signs.map((sign) => lines.findLast((line) => sign.test(line))).find(Boolean);
