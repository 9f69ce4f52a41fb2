import type { TaskState, UpdateConfig, UpdateState } from '../../../api';
import { compareTaskStates } from '../../../api';

/** One task's states during an update. Times are milliseconds from the update's start. */
export interface TaskHistory {
  readonly id: string;
  readonly slot: number | string;
  readonly image: string;
  readonly node?: string;
  /** True if the task was created from the update's new spec. */
  readonly fresh: boolean;
  /** The task's state changes. `unseen` means that the task ran, but its start time is unknown. */
  readonly states: readonly { readonly at: number; readonly state: TaskState | 'unseen' }[];
  readonly stopAt?: number;
  readonly error?: string;
}

/** The history of an observed or simulated update. */
export interface UpdateHistory {
  readonly tasks: readonly TaskHistory[];
  readonly updates: readonly { readonly at: number; readonly state: UpdateState; readonly message: string }[];
  readonly end: number;
  /** True if the update is still running. */
  readonly live: boolean;
  /** The replicas that the update's spec asks for. Without them, each slot counts. */
  readonly wanted?: number | undefined;
  /** True if the update was first seen after its end, when the swarm may have dropped some of its tasks. */
  readonly isPartial?: boolean;
}

type Phase = 'waits' | 'starts' | 'runs' | 'stops' | 'unseen';

interface Span {
  readonly phase: Phase;
  readonly from: number;
  readonly until: number;
}

export interface Bar {
  readonly image: string;
  readonly node: string;
  readonly fresh: boolean;
  readonly spans: readonly Span[];
  /** The time at which the task failed. `error` has the engine's last message. */
  readonly failed?: number;
  readonly error: string;
  /**
   * The end of the monitor period, in which a failure counts against the update (ORCH-90). `delayed` is the end of the
   * delay before the next task.
   */
  readonly watched?: number;
  readonly delayed?: number;
}

export interface Row {
  readonly slot: string;
  readonly bars: readonly Bar[];
}

export interface RolloutChart {
  readonly rows: readonly Row[];
  readonly end: number;
  readonly live: boolean;
  /**
   * The number of running tasks over time, as pairs of a time and the new count. `before` is the count before the
   * update.
   */
  readonly running: readonly (readonly [at: number, count: number])[];
  readonly before: number;
  readonly wanted: number;
  readonly lowest: number;
  /**
   * True if the `lowest` task count is certain. Tasks whose start wasn't observed may have started later than the chart
   * shows.
   */
  readonly sure: boolean;
  /** The times at which new tasks failed within their monitor period. */
  readonly failures: readonly number[];
  /** The number of task failures that the update tolerates (ORCH-90); undefined if it continues regardless. */
  readonly borne?: number;
  readonly action?: 'pause' | 'rollback';
  readonly outcome: UpdateState | 'nothing';
  readonly message: string;
}

const defaultMonitor = 5_000;
const milliseconds = (nanoseconds: number | undefined): number => (nanoseconds ?? 0) / 1e6;

/** Builds the chart of an update. Fields that `config` lacks take the engine's defaults (ORCH-85). */
export function chartOf(history: UpdateHistory, config: UpdateConfig | undefined): RolloutChart {
  const { end, live, updates } = history;
  const watch = milliseconds(config?.Monitor) || defaultMonitor;
  const delay = milliseconds(config?.Delay);
  const bars = history.tasks.map((task) => ({
    id: task.id,
    slot: String(task.slot),
    bar: barOf(task, end, watch, delay),
  }));
  const rows = new Map<string, Bar[]>();
  for (const { slot, bar } of bars) {
    const row = rows.get(slot);
    if (row) row.push(bar);
    else rows.set(slot, [bar]);
  }
  const all = bars.map(({ bar }) => bar);
  const running = runningOf(all, end);
  const before = history.tasks.filter(({ states: [first] }) => first?.at === 0 && first.state === 'running').length;
  const failures = bars.flatMap(({ id, bar }) => findCountedFailure(id, bar, updates) ?? []).sort((a, b) => a - b);
  const dirty = [...rows.values()].filter((row) => row.some((bar) => !bar.fresh && bar.spans[0]?.from === 0)).length;
  const counted = (config?.FailureAction ?? 'pause') !== 'continue';
  const last = updates.at(-1);
  return {
    rows: [...rows].map(([slot, own]) => ({ slot, bars: own })).sort((a, b) => byName.compare(a.slot, b.slot)),
    end,
    live,
    running,
    before,
    wanted: history.wanted ?? rows.size,
    lowest: Math.min(...running.map(([, count]) => count)),
    sure: !history.isPartial && !all.some((bar) => bar.spans.some(({ phase }) => phase === 'unseen')),
    failures,
    ...(counted && {
      borne: Math.floor((config?.MaxFailureRatio ?? 0) * dirty + 1e-6),
      action: config?.FailureAction === 'rollback' ? ('rollback' as const) : ('pause' as const),
    }),
    outcome: last?.state ?? 'nothing',
    message: last?.message ?? '',
  };
}

/** Returns the time of a task's failure, if it counts against the update. The engine's own word beats our clock. */
function findCountedFailure(id: string, bar: Bar, updates: UpdateHistory['updates']): number | undefined {
  const { fresh, failed, watched = Number.POSITIVE_INFINITY } = bar;
  const blame = updates.find(({ message }) => message.endsWith(` ${id}`));
  if (blame) return Math.min(failed ?? blame.at, blame.at);

  return fresh && failed !== undefined && failed <= watched ? failed : undefined;
}

const byName = new Intl.Collator('en', { numeric: true });

function phaseOf(state: TaskState | 'unseen'): Phase | undefined {
  if (state === 'unseen') return 'unseen';
  if (compareTaskStates(state, 'running') > 0) return undefined;
  if (state === 'running') return 'runs';
  return compareTaskStates(state, 'assigned') <= 0 ? 'waits' : 'starts';
}

function barOf(task: TaskHistory, end: number, watch: number, delay: number): Bar {
  const spans: Span[] = [];
  const add = (phase: Phase, from: number, until: number): void => {
    const last = spans.at(-1);
    if (last?.phase === phase) spans[spans.length - 1] = { ...last, until };
    else if (until > from) spans.push({ phase, from, until });
  };
  let failed: number | undefined;
  for (const [index, { at, state }] of task.states.entries()) {
    const until = task.states[index + 1]?.at ?? end;
    const phase = phaseOf(state);
    if (phase === undefined) {
      if (/^(failed|rejected|complete)$/.test(state) && !(task.stopAt !== undefined && task.stopAt < at)) failed ??= at;
      continue;
    }
    const stop = task.stopAt ?? Number.POSITIVE_INFINITY;
    if (phase !== 'runs' || stop >= until) add(phase, at, until);
    else {
      add('runs', at, Math.max(at, stop));
      add('stops', Math.max(at, stop), until);
    }
  }
  const ran = task.fresh ? task.states.find(({ state }) => state === 'running')?.at : undefined;
  return {
    image: task.image,
    node: task.node ?? '',
    fresh: task.fresh,
    spans,
    ...(failed !== undefined && { failed }),
    error: task.error ?? '',
    ...(ran !== undefined && { watched: ran + watch }),
    ...(ran !== undefined && delay > 0 && { delayed: ran + delay }),
  };
}

/**
 * Counts the running tasks over time. A stopping task serves only its open connections (DISC-110), so it doesn't count.
 */
function runningOf(bars: readonly Bar[], end: number): [number, number][] {
  const steps = new Map<number, number>([[0, 0]]);
  const step = (at: number, by: number) => steps.set(at, (steps.get(at) ?? 0) + by);
  for (const { spans, failed } of bars) {
    for (const { phase, from, until } of spans) {
      if (phase !== 'runs' && phase !== 'unseen') continue;
      step(from, 1);
      if (until < end || failed === until) step(until, -1);
    }
  }
  let count = 0;
  return [...steps]
    .sort(([a], [b]) => a - b)
    .map(([at, by]) => {
      count += by;
      return [at, count];
    });
}

/**
 * Sorts rows by the time of their replacement, which keeps a large chart readable. Slots that keep their task come
 * last.
 */
export function sortByReplacement(rows: readonly Row[]): readonly Row[] {
  const first = ({ bars }: Row): number =>
    Math.min(
      ...bars.filter(({ fresh }) => fresh).map(({ spans }) => spans[0]?.from ?? Number.MAX_VALUE),
      Number.MAX_VALUE,
    );
  return [...rows].sort((a, b) => first(a) - first(b));
}

/** Returns the numbers of running tasks and of counted failures at a given time in the rollout. */
export function countsAt(
  { running, failures }: RolloutChart,
  time: number,
): { readonly running: number; readonly failures: number } {
  return {
    running: running.findLast(([at]) => at <= time)?.[1] ?? 0,
    failures: failures.filter((at) => at <= time).length,
  };
}
