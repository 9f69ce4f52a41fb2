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

/** Each case gives the verdicts by time. */
const cases: [string, ServiceFacts, Row[], Record<number, string>][] = [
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
  ["yesterday's crashes aren't a loop", {}, [...crashes, ['running', 13, 90_000]], { 90009: 'well' }],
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

describe('the judge, with a minimum uptime of 30 seconds', () => {
  const young = `${verifying} young`;
  const noCheck = { ContainerSpec: { Image: 'app:2', Healthcheck: { Test: ['NONE'] } } };
  it.each<(typeof cases)[number]>([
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
  ])('%s', (_, facts, rows, expected) => {
    const found = Object.keys(expected).map((now) => [now, verdict(facts, rows, Number(now), 30)]);
    expect(Object.fromEntries(found)).toEqual(expected);
  });
});

describe('the counts of the judge', () => {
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
