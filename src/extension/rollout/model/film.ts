import type { TaskState, UpdateConfig, UpdateState } from '../../../api';
import { compareTaskStates } from '../../../api';

/** One task as it was seen. Times are milliseconds from the beginning of the update. */
export interface Course {
  readonly id: string;
  readonly slot: number | string;
  readonly image: string;
  readonly node?: string;
  /** Made from the spec that the update brings. */
  readonly fresh: boolean;
  /** `unseen`: it ran, and nobody knows any more from when on. */
  readonly states: readonly { readonly at: number; readonly state: TaskState | 'unseen' }[];
  readonly stopAt?: number;
  readonly error?: string;
}

/** An update as it was seen or tried. */
export interface Story {
  readonly tasks: readonly Course[];
  readonly updates: readonly { readonly at: number; readonly state: UpdateState; readonly message: string }[];
  readonly end: number;
  /** It goes on. */
  readonly live: boolean;
}

/** What a task does, as people see it. */
type Phase = 'waits' | 'starts' | 'runs' | 'stops' | 'unseen';

interface Span {
  readonly phase: Phase;
  readonly from: number;
  readonly until: number;
}

/** A task in its slot's row. */
export interface Bar {
  readonly image: string;
  readonly node: string;
  readonly fresh: boolean;
  readonly spans: readonly Span[];
  /** When it failed, and the engine's last word on that. */
  readonly failed?: number;
  readonly error: string;
  /** Until when a failure counts against the update (ORCH-90), and until when the next one waits. */
  readonly watched?: number;
  readonly delayed?: number;
}

export interface Row {
  readonly slot: string;
  readonly bars: readonly Bar[];
}

/** An update as the page draws it. */
export interface Film {
  readonly rows: readonly Row[];
  readonly end: number;
  readonly live: boolean;
  /** How many tasks ran, from each time on, and how many did before. */
  readonly running: readonly (readonly [at: number, count: number])[];
  readonly before: number;
  readonly lowest: number;
  /** Whether `lowest` is known: tasks that nobody watched may have started later than it seems. */
  readonly sure: boolean;
  /** Times at which another new task had failed while it was watched. */
  readonly failures: readonly number[];
  /** So many failures are borne (ORCH-90); undefined: nobody counts. */
  readonly borne?: number;
  readonly action?: 'pause' | 'rollback';
  readonly outcome: UpdateState | 'nothing';
  readonly message: string;
}

const defaultMonitor = 5_000;
const milliseconds = (nanoseconds: number | undefined): number => (nanoseconds ?? 0) / 1e6;

/** Makes a film of a story. `config` is the update's; what is missing in it has the engine's defaults (ORCH-85). */
export function filmOf(story: Story, config: UpdateConfig | undefined): Film {
  const { end, live, updates } = story;
  const watch = milliseconds(config?.Monitor) || defaultMonitor;
  const delay = milliseconds(config?.Delay);
  const bars = story.tasks.map((task) => ({ slot: String(task.slot), bar: barOf(task, end, watch, delay) }));
  const rows = new Map<string, Bar[]>();
  for (const { slot, bar } of bars) {
    const row = rows.get(slot);
    if (row) row.push(bar);
    else rows.set(slot, [bar]);
  }
  const all = bars.map(({ bar }) => bar);
  const running = runningOf(all, end);
  const before = story.tasks.filter(({ states: [first] }) => first?.at === 0 && first.state === 'running').length;
  const failures = all
    .filter((bar) => bar.fresh && bar.failed !== undefined && bar.failed <= (bar.watched ?? Number.POSITIVE_INFINITY))
    .map((bar) => bar.failed!)
    .sort((a, b) => a - b);
  const dirty = [...rows.values()].filter((row) => row.some((bar) => !bar.fresh && bar.spans[0]?.from === 0)).length;
  const counted = (config?.FailureAction ?? 'pause') !== 'continue';
  const last = updates.at(-1);
  return {
    rows: [...rows].map(([slot, own]) => ({ slot, bars: own })).sort((a, b) => byName.compare(a.slot, b.slot)),
    end,
    live,
    running,
    before,
    lowest: Math.min(...running.map(([, count]) => count)),
    sure: !all.some((bar) => bar.spans.some(({ phase }) => phase === 'unseen')),
    failures,
    ...(counted && {
      borne: Math.floor((config?.MaxFailureRatio ?? 0) * dirty + 1e-6),
      action: config?.FailureAction === 'rollback' ? ('rollback' as const) : ('pause' as const),
    }),
    outcome: last?.state ?? 'nothing',
    message: last?.message ?? '',
  };
}

const byName = new Intl.Collator('en', { numeric: true });

function phaseOf(state: TaskState | 'unseen'): Phase | undefined {
  if (state === 'unseen') return 'unseen';
  if (compareTaskStates(state, 'running') > 0) return undefined;
  if (state === 'running') return 'runs';
  return compareTaskStates(state, 'assigned') <= 0 ? 'waits' : 'starts';
}

function barOf(task: Course, end: number, watch: number, delay: number): Bar {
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

/** Counts the tasks that run at each time. A task that stops serves only its open connections (DISC-110), so it doesn't count. */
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

/** Rows as they were replaced, one after another: of many, that is what can be seen. Slots that keep their task come last. */
export function byReplacement(rows: readonly Row[]): readonly Row[] {
  const first = ({ bars }: Row): number =>
    Math.min(
      ...bars.filter(({ fresh }) => fresh).map(({ spans }) => spans[0]?.from ?? Number.MAX_VALUE),
      Number.MAX_VALUE,
    );
  return [...rows].sort((a, b) => first(a) - first(b));
}

/** How many tasks run at a time of the film, and how many failures have counted by then. */
export function countsAt(
  { running, failures }: Film,
  time: number,
): { readonly running: number; readonly failures: number } {
  return {
    running: running.findLast(([at]) => at <= time)?.[1] ?? 0,
    failures: failures.filter((at) => at <= time).length,
  };
}
