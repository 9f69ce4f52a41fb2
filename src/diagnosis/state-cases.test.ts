import { describe, expect, it } from 'vitest';
import type { Task } from '../api';
import { english } from '../formats/message';
import { isInterrupted } from './ends';
import { stateSince } from './observation';
import { stateOf } from './state';
import type { ServiceFacts, Stage } from './testing/timeline';
import { at, checked, image, oneShot, port, restart, serviceOf, swarmAt, taskOf } from './testing/timeline';

/** A task's stage, the times of its creation and last change, and other fields. */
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
  const { kind, reason, findings, isYoung, isFinal } = judge(...args);
  const why = kind === 'changing' ? english(reason!) : findings[0]?.code;
  return [kind, why, isYoung && 'young', isFinal && 'final'].filter(Boolean).join(' ');
}

const verifying = 'changing verifying';
const crashes: Row[] = [
  [1, 0, 1],
  [1, 1, 7],
  [1, 7, 13],
];

/** A title, a service, its tasks, and the verdicts by time. */
type Case = [string, ServiceFacts, Row[], Record<number, string>];

const cases: Case[] = [
  ['a task has to run for five seconds', {}, [['running', 0, 1]], { 5: verifying, 6: 'well' }],
  [
    'every task has to last',
    { replicas: 2 },
    [
      ['running', 0, 1],
      ['running', 0, 20, second],
    ],
    { 24: verifying, 25: 'well' },
  ],
  [
    'a first start lasts as long as its monitor',
    { UpdateConfig: { Parallelism: 1, Monitor: 20e9 } },
    [['running', 0, 1]],
    { 20: verifying, 21: 'well' },
  ],
  [
    'a first start lasts a minute at most',
    { UpdateConfig: { Parallelism: 1, Monitor: 600e9 } },
    [['running', 0, 1]],
    { 60: verifying, 61: 'well' },
  ],
  [
    'a task has to outlive a quick crash by half',
    {},
    [
      [1, 0, 20],
      ['running', 20, 25],
    ],
    { 54: verifying, 55: 'well' },
  ],
  [
    'a late crash asks for no longer run',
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
    'one crash is retried',
    {},
    [
      [1, 0, 1],
      ['ready', 1, 1],
    ],
    { 2: 'changing exited with 1' },
  ],
  [
    'two crashes are a loop while no task runs',
    {},
    [
      [1, 0, 1],
      [1, 1, 7],
      ['ready', 7, 7],
    ],
    { 8: 'sick crash-loop', 3000: 'sick crash-loop' },
  ],
  [
    'a loop ends when a task has run for ten seconds',
    {},
    [...crashes, ['running', 13, 18]],
    { 27: 'sick crash-loop', 28: 'well' },
  ],
  [
    'a slow loop ends when a task outlives the crashes by half',
    {},
    [
      [1, 0, 200],
      [1, 200, 300],
      ['running', 300, 305],
    ],
    { 604: 'sick crash-loop', 605: 'well' },
  ],
  [
    "two kills after long runs aren't a loop",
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
    'work that runs for ten seconds may repeat',
    { changed: -999 },
    [
      [0, 0, 15],
      ['ready', 15, 15],
    ],
    { 16: 'well exit-loop' },
  ],
  [
    'periodic work needs no new proof',
    { task: restart('any', 60) },
    [
      [0, 0, 1],
      ['running', 1, 61],
    ],
    { 61: 'well' },
  ],
  [
    'a health check stops tasks that exit with 0',
    { task: checked, ...port },
    [
      [0, 0, 40],
      [0, 40, 80],
      ['ready', 80, 80],
    ],
    { 81: 'sick unhealthy' },
  ],
  ['a one-shot service is done', { task: restart('none') }, [[0, 0, 9]], { 10: 'well' }],
  [
    'a service with a port has to keep running',
    { task: restart('none'), ...port },
    [[0, 0, 9]],
    { 10: 'sick tasks-missing final' },
  ],
  [
    'a label makes a service permanent',
    { task: restart('none'), ...oneShot('false') },
    [[0, 0, 9]],
    { 10: 'sick tasks-missing final' },
  ],
  [
    'a label lets a service with a port and a check end',
    { task: { ...checked, ...restart('none') }, ...port, ...oneShot('True') },
    [[0, 0, 90]],
    { 91: 'well' },
  ],
  ['a job has to complete', { Mode: { ReplicatedJob: {} } }, [['running', 0, 1]], { 9000: 'changing running' }],
  ["a task on a lost node doesn't run", {}, [['running', 0, 1, { NodeID: 'down' }]], { 60: 'changing starting' }],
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
    'an update without a status yet has begun',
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
    'a paused update with old tasks is final',
    { replicas: 2, update: ['paused', 0] },
    [
      ['running', 0, 1],
      ['running', -99, -98, { ...old, ...second }],
    ],
    { 60: 'sick update-paused final' },
  ],
];

describe.each([0, -10, 15, -7_200, 120])('the judge, with nodes whose clocks are off by %i seconds', (skew) => {
  it.each(cases)('%s', (_, facts, rows, expected) => {
    const found = Object.keys(expected).map((now) => [now, verdict(facts, rows, Number(now), 0, skewed(skew))]);
    expect(Object.fromEntries(found)).toEqual(expected);
  });
});

function expectVerdicts(minUptime: number, ...[, facts, rows, expected]: Case): void {
  const found = Object.keys(expected).map((now) => [now, verdict(facts, rows, Number(now), minUptime)]);
  expect(Object.fromEntries(found)).toEqual(expected);
}

describe('the judge, on tasks that end', () => {
  const running = (...Command: string[]) => ({ task: { ContainerSpec: { Image: 'app:2', Command } }, changed: -999 });
  /** Two tasks that end in the same way after `life` seconds, and their successor. */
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
    ['a worker may end by a timeout command', running('timeout', '3', 'work'), twice(124, 8), { 17: 'well exit-loop' }],
    ['a server may not', { ...running('timeout', '3', 'work'), ...port }, twice(124, 8), { 17: 'sick crash-loop' }],
    [
      'another status under a timeout command is a crash',
      running('timeout', '3', 'work'),
      twice(1, 8),
      { 17: 'sick crash-loop' },
    ],
    ['a worker may end by its own limit', running('work', '--max-jobs', '1'), twice(0, 6), { 13: 'well exit-loop' }],
    ["nine seconds aren't periodic work", running('work'), twice(0, 14), { 29: 'sick exit-loop' }],
    [
      "a server that ends after 20 seconds isn't periodic",
      { ...running('serve'), ...port },
      twice(0, 25),
      { 51: 'sick exit-loop' },
    ],
    ['a server may restart after five minutes', { ...running('serve'), ...port }, twice(0, 306), { 613: 'well' }],
    ['a server may restart after a long delay', { task: restart('any', 30), ...port }, twice(0, 31), { 63: 'well' }],
    [
      "an exit before the check can fail isn't the check's",
      { task: checked, ...port },
      twice(0, 28),
      { 57: 'sick exit-loop' },
    ],
    ['a worker that outlives its check is periodic', { task: checked }, twice(0, 141), { 283: 'well' }],
    [
      'a worker that ends while its check can fail is unhealthy',
      { task: checked },
      twice(0, 140),
      { 281: 'sick unhealthy' },
    ],
    ['a short first run on a node may have been a pull', { changed: -9 }, once(0, 59), { 60: 'changing starting' }],
    ['a long first run is work', { changed: -9 }, once(0, 60), { 61: 'well' }],
    ["a service's first task has to work for a minute", {}, once(0, 64), { 65: 'changing starting' }],
    ['a first task that has worked for a minute may repeat', {}, once(0, 65), { 66: 'well' }],
    ['a second run on a node is work', { changed: -9 }, twice(0, 20), { 41: 'well exit-loop' }],
    [
      'a first run with a sleep is work',
      { ...running('sleep', '15'), changed: 0 },
      once(0, 20),
      { 21: 'well exit-loop' },
    ],
    [
      "a reboot isn't a crash",
      {},
      [
        [1, -9, 0],
        [255, 0, 100, lost],
        ['ready', 100, 100],
      ],
      { 101: 'changing starting' },
    ],
    [
      "an early eviction doesn't end a loop",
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
      'a late eviction ends it',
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
      'a crash before a long delay is sick at once',
      { task: restart('any', 601) },
      once(1, 1),
      { 2: 'sick task-failed' },
    ],
    ['a rejected task is sick at once', {}, once('rejected', 1), { 2: 'sick image-missing' }],
    [
      "rejections don't count against a running task",
      {},
      [
        ['rejected', 0, 1],
        ['rejected', 1, 7],
        ['running', 7, 12],
      ],
      { 17: 'well' },
    ],
    [
      "a job's failure stays, as a note after a day",
      { Mode: { ReplicatedJob: {} } },
      [[1, 0, 1]],
      { 2: 'sick task-failed final', 90000: 'sick task-failed final' },
    ],
  ])('%s', (...row) => expectVerdicts(0, ...row));
});

describe('the judge, on slots and progress', () => {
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
      "a task that was scaled away doesn't count",
      { replicas: 0 },
      [['running', 0, 1, { DesiredState: 'remove' }]],
      { 2: 'well' },
    ],
    [
      "an ended slot beside enough others doesn't count",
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
      "an update's delay and monitor aren't a stall",
      { update: ['updating', 0], ...slowly },
      [['running', 0, 0]],
      { 1000: 'changing updating', 1001: 'sick update-stuck' },
    ],
    [
      'a pull may take an hour',
      {},
      [['preparing', 0, 0]],
      { 600: 'changing starting', 660: 'changing preparing for 11 minutes', 3601: 'sick start-stalled' },
    ],
    [
      'a pause is a warning when all tasks are new',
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
  ])('%s', (...row) => expectVerdicts(0, ...row));
});

describe('the judge, with a minimum uptime of 30 seconds', () => {
  const young = `${verifying} young`;
  const noCheck = { ContainerSpec: { Image: 'app:2', Healthcheck: { Test: ['NONE'] } } };
  it.each<Case>([
    ['a task without a health check waits', {}, [['running', 0, 1]], { 5: verifying, 6: young, 30: young, 31: 'well' }],
    [
      'the youngest task decides',
      { replicas: 2 },
      [
        ['running', 0, 1],
        ['running', 0, 20, second],
      ],
      { 49: young, 50: 'well' },
    ],
    ['a passed health check keeps the short wait', { task: checked }, [['running', 0, 1]], { 6: 'well' }],
    ["a disabled health check doesn't", { task: noCheck }, [['running', 0, 1]], { 6: young }],
    [
      'a crash within a minute has to be outlived',
      {},
      [
        [1, 0, 50],
        ['running', 50, 55],
      ],
      { 129: verifying, 130: 'well' },
    ],
    [
      'periodic work needs no uptime',
      { task: restart('any', 60) },
      [
        [0, 0, 1],
        ['running', 1, 61],
      ],
      { 62: 'well' },
    ],
  ])('%s', (...row) => expectVerdicts(30, ...row));
});

describe('the counts of the judge', () => {
  it('counts a task that was scaled away as surplus', () => {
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

  it("doesn't count periodic work as completed while it runs", () => {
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

  it('counts slots, and tasks beside them or in a loop apart', () => {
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

describe("the time of a task's state", () => {
  it.each<[string, number, number, number]>([
    ["takes the managers' time from a node that is ahead", 700, 600, 600],
    ["takes the managers' time from a node that is behind", 300, 600, 600],
    ["takes the managers' time if the node's precedes the task", -1, 600, 600],
    ["keeps the node's time if the managers rewrote the task much later", 299, 600, 299],
  ])('%s', (_, reported, written, expected) => {
    const task = taskOf(serviceOf('app'), 'running', 0, reported, { UpdatedAt: at(written) });
    expect(stateSince(task)).toBe(at(expected));
  });

  it("doesn't take old crashes for a loop after a node has reconnected", () => {
    const rewritten = (task: Task) => ({ ...task, UpdatedAt: at(200) });
    expect(verdict({}, [...crashes, ['running', 13, 18]], 215, 0, rewritten)).toBe('well');
  });
});

describe('tasks that end together', () => {
  const [app, other] = [serviceOf('app'), serviceOf('other')];
  const earlier = taskOf(app, 143, -60, 0);
  it.each<[string, Stage, Task[], boolean]>([
    ['an end just before counts', 143, [taskOf(other, 0, 0, 99.6)], true],
    ['an end just after counts', 143, [taskOf(other, 137, 0, 100.4)], true],
    ["an end a second later doesn't", 143, [taskOf(other, 137, 0, 101)], false],
    ["an end on another node doesn't", 143, [taskOf(other, 137, 0, 100, { NodeID: 'drained' })], false],
    ["another service's crash doesn't", 143, [taskOf(other, 1, 0, 100)], false],
    ["a task that keeps ending wasn't interrupted", 143, [earlier, taskOf(other, 137, 0, 100)], false],
    ['lost containers show a reboot anyway', 255, [earlier, taskOf(other, 255, 0, 100)], true],
    ["lost containers of one service don't", 255, [taskOf(app, 255, 0, 100, second)], false],
  ])('%s', (_, end, others, expected) => {
    const task = taskOf(app, end, 0, 100);
    expect(isInterrupted(task, swarmAt(200, [app, other], [task, ...others]))).toBe(expected);
  });

  it("doesn't take a quick exit for an interruption", () => {
    const task = taskOf(app, 143, 86, 100);
    expect(isInterrupted(task, swarmAt(200, [app, other], [task, taskOf(other, 143, 0, 100)]))).toBe(false);
  });

  it('reads each task as often among many services as among few', () => {
    const readsPerService = (count: number) => {
      let reads = 0;
      const counted = (task: Task) =>
        new Proxy(task, {
          get(target, key) {
            reads++;
            return Reflect.get(target, key);
          },
        });
      const services = Array.from({ length: count }, (_, index) => serviceOf(`app${index}`));
      const own = services.map((service) => [0, 25].map((start) => counted(taskOf(service, 137, start, start + 25))));
      const swarm = swarmAt(60, services, own.flat());
      for (const [index, service] of services.entries()) stateOf(service, own[index], swarm);
      return reads / count;
    };
    expect(readsPerService(200)).toBeLessThan(1.2 * readsPerService(10));
  });
});
