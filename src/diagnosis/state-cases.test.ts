import { describe, expect, it } from 'vitest';
import type { Task } from '../api';
import { english } from '../formats/message';
import { stateSince } from '../observation/observation';
import { stateOf } from './state';
import type { ServiceFacts, Stage } from './testing/timeline';
import { at, checked, image, oneShot, port, restart, serviceOf, swarmAt, taskOf } from './testing/timeline';

/** A test task: its state or exit code, the times of its creation and last change, and other fields. */
type Row = [Stage, number, number, Partial<Task>?];

const second = { Slot: 2 };
const old = { Spec: image('app:1') };
const skewed = (seconds: number) => (task: Task) => ({
  ...task,
  Status: { ...task.Status, Timestamp: new Date(Date.parse(task.Status.Timestamp) + seconds * 1_000).toISOString() },
});

function judge(facts: ServiceFacts, rows: Row[], now: number, minUptime = 0, change = (task: Task) => task) {
  const service = serviceOf('app', facts);
  const tasks = rows.map((row) => change(taskOf(service, ...row)));
  return stateOf(service, tasks, swarmAt(now, [service], tasks), minUptime * 1_000);
}

function verdict(...args: Parameters<typeof judge>): string {
  const { kind, reason, problems, isYoung, isFinal } = judge(...args);
  const why = kind === 'changing' ? english(reason!) : problems[0]?.code;
  return [kind, why, isYoung && 'young', isFinal && 'final'].filter(Boolean).join(' ');
}

const verifying = 'changing verifying';
const crashes: Row[] = [
  [1, 0, 1],
  [1, 1, 7],
  [1, 7, 13],
];

/** A test case: its title, the service, its tasks, and the expected state at each second. */
type Case = [string, ServiceFacts, Row[], Record<number, string>];

const cases: Case[] = [
  ['a task counts after it has run for five seconds', {}, [['running', 0, 1]], { 5: verifying, 6: 'well' }],
  [
    'every replica has to run for five seconds',
    { replicas: 2 },
    [
      ['running', 0, 1],
      ['running', 0, 20, second],
    ],
    { 24: verifying, 25: 'well' },
  ],
  [
    'a first task has to run for the update monitor period',
    { UpdateConfig: { Parallelism: 1, Monitor: 20e9 } },
    [['running', 0, 1]],
    { 20: verifying, 21: 'well' },
  ],
  [
    'a first task has to run for a minute at most, despite a longer monitor period',
    { UpdateConfig: { Parallelism: 1, Monitor: 600e9 } },
    [['running', 0, 1]],
    { 60: verifying, 61: 'well' },
  ],
  [
    'after a quick crash, the next task has to run 1.5 times as long',
    {},
    [
      [1, 0, 20],
      ['running', 20, 25],
    ],
    { 54: verifying, 55: 'well' },
  ],
  [
    'after a late crash, the next task has to run only five seconds',
    {},
    [
      [1, 0, 36],
      ['running', 36, 41],
    ],
    { 45: verifying, 46: 'well' },
  ],
  [
    "a crash of the previous version doesn't count",
    { previous: true },
    [
      [1, 0, 20, old],
      ['running', 20, 25],
    ],
    { 29: verifying, 30: 'well' },
  ],
  [
    'a single crash is not yet a crash loop',
    {},
    [
      [1, 0, 1],
      ['ready', 1, 1],
    ],
    { 2: 'changing exited with 1' },
  ],
  [
    'two crashes are a crash loop as long as no task runs',
    {},
    [
      [1, 0, 1],
      [1, 1, 7],
      ['ready', 7, 7],
    ],
    { 8: 'sick crash-loop', 3000: 'sick crash-loop' },
  ],
  [
    'a crash loop ends when a task has run for ten seconds',
    {},
    [...crashes, ['running', 13, 18]],
    { 27: 'sick crash-loop', 28: 'well' },
  ],
  [
    'a slow crash loop ends when a task runs 1.5 times as long as the crashed ones',
    {},
    [
      [1, 0, 200],
      [1, 200, 300],
      ['running', 300, 305],
    ],
    { 604: 'sick crash-loop', 605: 'well' },
  ],
  [
    "two kills after long runs aren't a crash loop",
    {},
    [
      [137, 0, 200],
      [137, 200, 400],
      ['running', 400, 405],
    ],
    { 410: 'well' },
  ],
  ["crashes over an hour ago aren't a loop", {}, [...crashes, ['running', 13, 3_700]], { 3709: 'well' }],
  ['a crash without a restart is final', { task: restart('none') }, [[1, 0, 20]], { 21: 'sick task-failed final' }],
  [
    'a task that keeps exiting with 0 is sick',
    {},
    [
      [0, 0, 1],
      [0, 1, 7],
      ['ready', 7, 7],
    ],
    { 8: 'sick exit-loop' },
  ],
  [
    'a task that exits with 0 after ten seconds is unclear, because nobody saw it running',
    { changed: -999 },
    [
      [0, 0, 15],
      ['ready', 15, 15],
    ],
    { 16: 'unknown exit-loop' },
  ],
  [
    'a periodic task that has succeeded before counts at once',
    { task: restart('any', 60) },
    [
      [0, 0, 1],
      ['running', 1, 61],
    ],
    { 61: 'well' },
  ],
  [
    'tasks that exit with 0 when their health check can fail count as unhealthy',
    { task: checked, ...port },
    [
      [0, 0, 40],
      [0, 40, 80],
      ['ready', 80, 80],
    ],
    { 81: 'sick unhealthy' },
  ],
  ['a completed one-shot service is well', { task: restart('none') }, [[0, 0, 9]], { 10: 'well' }],
  [
    'a service with a port has to keep running',
    { task: restart('none'), ...port },
    [[0, 0, 9]],
    { 10: 'sick tasks-missing final' },
  ],
  [
    'a service labelled one-shot=false has to keep running',
    { task: restart('none'), ...oneShot('false') },
    [[0, 0, 9]],
    { 10: 'sick tasks-missing final' },
  ],
  [
    'a service labelled one-shot may exit despite a port and a health check',
    { task: { ...checked, ...restart('none') }, ...port, ...oneShot('True') },
    [[0, 0, 90]],
    { 91: 'well' },
  ],
  ['a job has to complete', { Mode: { ReplicatedJob: {} } }, [['running', 0, 1]], { 9000: 'changing running' }],
  ["a task on a lost node isn't counted", {}, [['running', 0, 1, { NodeID: 'down' }]], { 60: 'changing starting' }],
  [
    'a start without progress is sick after ten minutes',
    { Mode: { Global: {} } },
    [],
    { 600: 'changing starting', 601: 'sick tasks-missing' },
  ],
  [
    'surplus tasks get a minute to stop',
    {},
    [
      ['running', 0, 0],
      ['running', 0, 0, second],
    ],
    { 59: 'changing stopping tasks', 60: 'well' },
  ],
  [
    "a running update isn't well, although its tasks have lasted",
    { update: ['updating', 0] },
    [['running', 0, 1]],
    { 120: 'changing updating', 602: 'sick update-stuck' },
  ],
  [
    'a changed spec counts as updating before the update has a status',
    { previous: true },
    [['running', -99, -98, old]],
    { 59: 'changing updating', 60: 'well' },
  ],
  ['a completed update is well', { update: ['completed', 0, 9] }, [['running', 0, 1]], { 10: 'well' }],
  [
    'a running rollback is changing',
    { update: ['rollback_started', 0], previous: false },
    [['running', 0, 1]],
    { 10: 'changing rolling back' },
  ],
  [
    'a completed rollback is a warning',
    { update: ['rollback_completed', 0, 9], previous: false },
    [['running', 0, 1]],
    { 10: 'well rolled-back' },
  ],
  [
    'a completed update without a previous spec was rolled back',
    { update: ['completed', 0, 9], previous: false },
    [['running', 0, 1]],
    { 10: 'well rolled-back' },
  ],
  [
    'a paused update with old tasks is a final failure',
    { replicas: 2, update: ['paused', 0] },
    [
      ['running', 0, 1],
      ['running', -99, -98, { ...old, ...second }],
    ],
    { 60: 'sick update-paused final' },
  ],
];

describe.each([0, -10, 15, -7_200, 120])("a service's state when the nodes' clocks are off by %i seconds", (skew) => {
  it.each(cases)('stateOf judges a service by the rule: %s', (_, facts, rows, expected) => {
    const found = Object.keys(expected).map((now) => [now, verdict(facts, rows, Number(now), 0, skewed(skew))]);
    expect(Object.fromEntries(found)).toEqual(expected);
  });
});

function expectVerdicts(minUptime: number, ...[, facts, rows, expected]: Case): void {
  const found = Object.keys(expected).map((now) => [now, verdict(facts, rows, Number(now), minUptime)]);
  expect(Object.fromEntries(found)).toEqual(expected);
}

describe("a service's state when its tasks exit", () => {
  const running = (...Command: string[]) => ({ task: { ContainerSpec: { Image: 'app:2', Command } }, changed: -999 });
  /** Returns two tasks that each end in the same way after `life` seconds, and their successor. */
  const twice = (end: Stage, life: number): Row[] => [
    [end, 0, life],
    [end, life, 2 * life],
    ['ready', 2 * life, 2 * life],
  ];
  const once = (end: Stage, life: number): Row[] => [
    [end, 0, life],
    ['ready', life, life],
  ];
  const lost = { Status: { State: 'failed', Timestamp: at(100), Err: 'No such container: app' } } as const;
  it.each<Case>([
    ['a worker may exit through timeout(1)', running('timeout', '3', 'work'), twice(124, 8), { 17: 'well exit-loop' }],
    [
      'a server may not time out',
      { ...running('timeout', '3', 'work'), ...port },
      twice(124, 8),
      { 17: 'sick crash-loop' },
    ],
    [
      'exit code 1 under a timeout command is a crash',
      running('timeout', '3', 'work'),
      twice(1, 8),
      { 17: 'sick crash-loop' },
    ],
    ['a worker may exit at --max-jobs', running('work', '--max-jobs', '1'), twice(0, 6), { 13: 'well exit-loop' }],
    ['repeated runs of nine seconds are an exit loop', running('work'), twice(0, 14), { 29: 'sick exit-loop' }],
    [
      "a server that ends after 20 seconds isn't periodic",
      { ...running('serve'), ...port },
      twice(0, 25),
      { 51: 'sick exit-loop' },
    ],
    [
      'a server may restart after five minutes',
      { ...running('serve'), ...port },
      twice(0, 306),
      { 613: 'unknown exit-loop' },
    ],
    ['a server may restart after a long delay', { task: restart('any', 30), ...port }, twice(0, 31), { 63: 'well' }],
    [
      "an exit before the health check can fail isn't blamed on the check",
      { task: checked, ...port },
      twice(0, 28),
      { 57: 'sick exit-loop' },
    ],
    ['a worker that outlives its health check is periodic', { task: checked }, twice(0, 141), { 283: 'well' }],
    [
      'a worker that exits while its health check can fail is unhealthy',
      { task: checked },
      twice(0, 140),
      { 281: 'sick unhealthy' },
    ],
    ['a first run may have been an image pull', { changed: -9 }, once(0, 59), { 60: 'unknown exit-loop' }],
    [
      'a run under a time limit may have ended early',
      running('work', '--max-time=3600'),
      twice(0, 95),
      { 191: 'unknown exit-loop' },
    ],
    ['a run may end at its time limit', running('work', '--max-time=90'), twice(0, 95), { 191: 'well' }],
    ['the label makes unclear runs periodic work', oneShot('true'), twice(0, 95), { 191: 'well' }],
    ['the label makes unclear runs a failure', oneShot('false'), twice(0, 95), { 191: 'sick exit-loop' }],
    [
      'a first run of a sleep command counts as periodic work',
      { ...running('sleep', '15'), changed: 0 },
      once(0, 20),
      { 21: 'well exit-loop' },
    ],
    [
      "a task lost in a reboot doesn't count as a crash",
      {},
      [
        [1, -9, 0],
        [255, 0, 100, lost],
        ['ready', 100, 100],
      ],
      { 101: 'changing starting' },
    ],
    [
      "a task that is evicted early doesn't end a crash loop",
      {},
      [
        [1, 0, 1],
        ['shutdown', 1, 7],
        [1, 7, 13],
        ['ready', 13, 13],
      ],
      { 14: 'sick crash-loop' },
    ],
    [
      'a task that is evicted after a long run ends a crash loop',
      {},
      [
        [1, 0, 1],
        ['shutdown', 1, 31],
        [1, 31, 37],
        ['ready', 37, 37],
      ],
      { 38: 'changing exited with 1' },
    ],
    [
      'one crash with a long restart delay is sick at once',
      { task: restart('any', 601) },
      once(1, 1),
      { 2: 'sick task-failed' },
    ],
    ['a rejected task is sick at once', {}, once('rejected', 1), { 2: 'sick image-missing' }],
    [
      "earlier rejected tasks don't count against a running task",
      {},
      [
        ['rejected', 0, 1],
        ['rejected', 1, 7],
        ['running', 7, 12],
      ],
      { 17: 'well' },
    ],
    [
      'a failed job still counts as failed after a day',
      { Mode: { ReplicatedJob: {} } },
      [[1, 0, 1]],
      { 2: 'sick task-failed final', 90000: 'sick task-failed final' },
    ],
  ])('stateOf judges a service by the rule: %s', (...row) => expectVerdicts(0, ...row));
});

describe("a service's state with unwanted slots and slow progress", () => {
  const global = { Mode: { Global: {} } };
  const slowly = { UpdateConfig: { Parallelism: 1, Delay: 300e9, Monitor: 100e9 } };
  it.each<Case>([
    [
      'a global service wants no task on a lost node',
      global,
      [
        ['running', 0, 1],
        ['running', 0, 1, { NodeID: 'down' }],
      ],
      { 9: 'well' },
    ],
    [
      'a global service wants no task on a drained node',
      global,
      [
        ['running', 0, 1],
        ['shutdown', 0, 1, { NodeID: 'drained' }],
      ],
      { 9: 'well' },
    ],
    [
      "a task that a scale-down removes doesn't count",
      { replicas: 0 },
      [['running', 0, 1, { DesiredState: 'remove' }]],
      { 2: 'well' },
    ],
    [
      'a failed slot is ignored if enough other slots run',
      {},
      [
        ['running', 0, 1],
        [1, 0, 1, second],
      ],
      { 9: 'well' },
    ],
    [
      "a job's earlier iteration doesn't count",
      { Mode: { ReplicatedJob: {} } },
      [[0, 0, 1, { JobIteration: { Index: 7 } }]],
      { 9: 'changing starting' },
    ],
    [
      'a job needs all its completions',
      { Mode: { ReplicatedJob: { TotalCompletions: 2 } } },
      [[0, 0, 1]],
      { 9: 'changing starting' },
    ],
    [
      "an update isn't stuck during its delay and monitor period",
      { update: ['updating', 0], ...slowly },
      [['running', 0, 0]],
      { 1000: 'changing updating', 1001: 'sick update-stuck' },
    ],
    [
      'an image pull may take up to an hour',
      {},
      [['preparing', 0, 0]],
      { 600: 'changing starting', 660: 'changing preparing for 11 minutes', 3601: 'sick start-stalled' },
    ],
    [
      'a paused update is only a warning if all tasks are up to date',
      { update: ['paused', 0] },
      [['running', 0, 1]],
      { 9: 'well update-paused' },
    ],
    [
      "a completed one-shot service doesn't count as paused",
      { update: ['paused', 0], task: restart('none') },
      [[0, 0, 1]],
      { 9: 'well' },
    ],
  ])('stateOf judges a service by the rule: %s', (...row) => expectVerdicts(0, ...row));
});

describe("a service's state with a minimum uptime of 30 seconds", () => {
  const young = `${verifying} young`;
  const noCheck = { ContainerSpec: { Image: 'app:2', Healthcheck: { Test: ['NONE'] } } };
  it.each<Case>([
    [
      'an unchecked task has to run that long',
      {},
      [['running', 0, 1]],
      { 5: verifying, 6: young, 30: young, 31: 'well' },
    ],
    [
      'the youngest task has to run that long',
      { replicas: 2 },
      [
        ['running', 0, 1],
        ['running', 0, 20, second],
      ],
      { 49: young, 50: 'well' },
    ],
    ['a task that passed its health check needs five seconds', { task: checked }, [['running', 0, 1]], { 6: 'well' }],
    ['a task with a disabled health check has to run that long', { task: noCheck }, [['running', 0, 1]], { 6: young }],
    [
      'a task has to outlive a predecessor that crashed within a minute',
      {},
      [
        [1, 0, 50],
        ['running', 50, 55],
      ],
      { 129: verifying, 130: 'well' },
    ],
    [
      'a periodic task still counts at once',
      { task: restart('any', 60) },
      [
        [0, 0, 1],
        ['running', 1, 61],
      ],
      { 62: 'well' },
    ],
  ])('stateOf applies a minimum uptime: %s', (...row) => expectVerdicts(30, ...row));
});

describe("the task counts in a service's state", () => {
  it('stateOf counts a task that still runs after a scale-down as surplus', () => {
    const state = judge(
      { replicas: 2 },
      [
        ['running', 0, 1],
        ['running', 0, 1, { ...second, DesiredState: 'remove' }],
      ],
      9,
    );
    expect(state).toMatchObject({ running: 1, surplus: 1 });
  });

  it("stateOf doesn't count a periodic task as completed while it runs", () => {
    const state = judge(
      { task: restart('any', 60) },
      [
        [0, 0, 1],
        ['running', 1, 61],
      ],
      62,
    );
    expect(state).toMatchObject({ running: 1, completed: 0 });
  });

  it('stateOf counts running slots, surplus tasks and crash-looping tasks separately', () => {
    const leaving = { ...old, ...second, DesiredState: 'shutdown' } as const;
    const rows: Row[] = [...crashes, ['running', 13, 18], ['running', 0, 1, second], ['running', -9, -8, leaving]];
    expect(judge({ replicas: 3 }, rows, 19)).toMatchObject({
      running: 2,
      surplus: 1,
      looping: 1,
      completed: 0,
      wanted: 3,
    });
  });
});

describe('the time at which a task reached its state', () => {
  it.each<[string, number, number, number]>([
    ["uses the managers' time if the node's clock is ahead", 700, 600, 600],
    ["uses the managers' time if the node's clock is behind", 300, 600, 600],
    ["uses the managers' time if the node's time precedes the task's creation", -1, 600, 600],
    ["keeps the node's time if the managers rewrote the task much later", 299, 600, 299],
  ])('stateSince dates a task state: it %s', (_, reported, written, expected) => {
    const task = taskOf(serviceOf('app'), 'running', 0, reported, { UpdatedAt: at(written) });
    expect(stateSince(task)).toBe(at(expected));
  });

  it("stateOf doesn't treat old crashes as a crash loop after a node has reconnected", () => {
    const rewritten = (task: Task) => ({ ...task, UpdatedAt: at(200) });
    expect(verdict({}, [...crashes, ['running', 13, 18]], 215, 0, rewritten)).toBe('well');
  });
});
