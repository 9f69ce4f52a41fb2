import { describe, expect, it } from 'vitest';
import type { NetworkAttachment, Service, Task } from '../api';
import { english } from '../formats/message';
import type { Attempt, ServiceFacts } from './testing/timeline';
import { checked, image, oneShot, port, restart, serviceOf, slotAt, swarmAt, taskOf } from './testing/timeline';
import type { Verdict, WaitOptions } from './wait';
import { atTimeout, DeploymentWatch } from './wait';
import { withPrunedTasks } from './wait-history';
import { lifetimeOf } from './wait-scope';

/** Returns a service and its tasks at a given second. */
type Course = (now: number) => readonly [Service, readonly Task[]];

const course =
  (name: string, facts: ServiceFacts = {}, attempt: Attempt | ((start: number) => Attempt) = {}): Course =>
  (now) => {
    const service = serviceOf(name, facts);
    return [service, slotAt(now, service, typeof attempt === 'function' ? attempt : () => attempt)];
  };

/** A service whose only task has run for days. */
const steady =
  (name: string, facts: ServiceFacts = { changed: -100_000 }): Course =>
  () => {
    const service = serviceOf(name, facts);
    return [service, [taskOf(service, 'running', -100_000, -100_000)]];
  };

const changed =
  (inner: Course, change: (tasks: readonly Task[], service: Service) => readonly Task[]): Course =>
  (now) => {
    const [service, tasks] = inner(now);
    return [service, change(tasks, service)];
  };

const crash = { runs: 1 };
const crashesUntil =
  (time: number, then: Attempt = {}) =>
  (start: number) =>
    start < time ? crash : then;
const command: WaitOptions = { awaitsOneShots: true, followsPause: true, minUptime: 30_000 };

interface Run extends WaitOptions {
  readonly timeout?: number;
  /** The seconds between which the swarm can't be read. */
  readonly gap?: readonly [number, number];
  readonly lacksNodes?: boolean;
}

/** Polls once a second, and returns the verdict and its time. */
function follow(
  courses: readonly Course[],
  { timeout = 400, gap, lacksNodes, ...options }: Run = command,
): [Verdict, number] {
  const watch = new DeploymentWatch(options);
  let tasks: Task[] = [];
  for (let now = 0; ; now++) {
    if (gap && now >= gap[0] && now < gap[1]) {
      watch.interrupt();
      continue;
    }
    const all = courses.map((course) => course(now));
    const services = all.map(([service]) => service);
    const swarm = swarmAt(
      now,
      services,
      all.flatMap(([, own]) => own),
    );
    tasks = withPrunedTasks(tasks, swarm);
    const verdict = watch.evaluate(services, tasks, lacksNodes ? { ...swarm, nodes: undefined } : swarm);
    if (verdict.outcome) return [verdict, now];
    if (now >= timeout) return [atTimeout(verdict), now];
  }
}

function outcomeOf(courses: readonly Course[], run?: Run): string {
  const [{ outcome = 'open', failures }, now] = follow(courses, run);
  const causes = failures.map(
    ({ finding, grace }) => finding.code + (grace === undefined ? '' : ` after ${grace / 1_000}`),
  );
  return [outcome, now, ...causes].join(' ');
}

type Case = [string, Course[], string, Run?];
const check = (_: string, courses: Course[], expected: string, run?: Run) =>
  expect(outcomeOf(courses, { ...command, ...run })).toBe(expected);

describe('the evidence that a wait needs', () => {
  it.each<Case>([
    ['a task without a health check runs for the minimum uptime', [course('app')], 'well 30'],
    ['a passed health check needs five seconds', [course('app', { task: checked }, { starts: 10 })], 'well 15'],
    ['every service has to be well', [steady('db'), course('app', {}, { starts: 50 })], 'well 80'],
    ['a crash after 20 seconds fails', [course('app', {}, { runs: 20 })], 'failed 70 crash-loop after 10'],
    ['five seconds suffice at the timeout', [steady('db'), course('app')], 'well 5', { timeout: 5 }],
    ["four seconds don't", [steady('db'), course('app')], 'open 4', { timeout: 4 }],
    ["five seconds after a crash don't", [course('app', {}, { runs: 20 })], 'open 40', { timeout: 40 }],
    ["a running update isn't an outcome", [course('app', { update: ['updating', 0] })], 'open 120', { timeout: 120 }],
    ["an unknown state isn't well", [steady('app')], 'open 20', { timeout: 20, lacksNodes: true }],
  ])('%s', check);
});

describe('the time that a sick service gets', () => {
  const rejected = course('app', {}, { runs: 1, end: 'rejected' });
  const on = (Spec: object) =>
    changed(course('app', {}, crash), (tasks) =>
      tasks.map((task) => ({ ...task, NetworksAttachments: [{ Network: { Spec } } as NetworkAttachment] })),
    );
  const foreign = { Labels: { 'com.docker.stack.namespace': 'data' } };
  const Err = 'no suitable node (insufficient resources on 1 node)';
  const crowded = changed(course('app'), (_, service) => {
    const task = taskOf(service, 'pending', 0, 0);
    return [{ ...task, Status: { ...task.Status, Err } }];
  });
  it.each<Case>([
    ['a lone service gets ten seconds', [course('app', {}, crash)], 'failed 17 crash-loop after 10'],
    [
      'a service beside others gets two minutes',
      [steady('db'), course('app', {}, crash)],
      'failed 127 crash-loop after 120',
    ],
    ["a service on another stack's network gets them too", [on(foreign)], 'failed 127 crash-loop after 120'],
    ["the ingress network doesn't count", [on({ ...foreign, Ingress: true })], 'failed 17 crash-loop after 10'],
    ['a client may recover in that time', [steady('db'), course('app', {}, crashesUntil(100))], 'well 132'],
    [
      'the time begins when the others have lasted',
      [course('db', {}, { starts: 60 }), course('app', {}, crash)],
      'failed 184 crash-loop after 120',
    ],
    [
      'the time begins again when another service recovers',
      [course('api', {}, crashesUntil(100)), course('app', {}, crash)],
      'failed 232 crash-loop after 120',
    ],
    ['an option sets the time', [course('app', {}, crash)], 'failed 37 crash-loop after 30', { gracePeriod: 30_000 }],
    [
      'a missing image gets only a retry',
      [steady('db'), rejected],
      'failed 11 image-missing',
      { gracePeriod: 300_000 },
    ],
    ["a task without room gets 45 seconds to take another's", [steady('db'), crowded], 'failed 45 no-suitable-node'],
    [
      'a task without a restart gets no time',
      [steady('db'), course('app', { task: restart('none') }, crash)],
      'failed 1 task-failed',
    ],
    [
      'an interruption starts the time again',
      [course('app', {}, crash)],
      'failed 70 crash-loop after 10',
      { gap: [10, 60] },
    ],
    [
      "a task in its start period hasn't failed",
      [course('app', { task: checked }, crashesUntil(10, { starts: 100 }))],
      'well 122',
    ],
    [
      'a task fails at the end of its start period',
      [course('app', { task: checked }, crashesUntil(10, { starts: 100, runs: 0 }))],
      'failed 112 crash-loop after 10',
    ],
  ])('%s', check);
});

describe('the updates that count', () => {
  const back = (start: number, end: number, state: 'rollback_completed' | 'completed' = 'rollback_completed') =>
    steady('api', { update: [state, start, end], previous: false });
  const web = (start: number, name = 'web') => steady(name, { update: ['completed', start, start + 1] });
  const later: Course = (now) => (now < 10 ? back(-86_400, -86_000) : back(10, 10))(now);
  const requested = steady('api', { update: ['rollback_completed', -9, -1] });
  const withOldTask = (inner: Course) =>
    changed(inner, (tasks, service) => [
      ...tasks,
      taskOf(service, 'running', -999, -999, { Slot: 2, Spec: image('app:1') }),
    ]);
  const paused = (attempt: Parameters<typeof course>[2]) =>
    withOldTask(course('api', { replicas: 2, update: ['paused', 0] }, attempt));
  it.each<Case>([
    ['a rollback fails', [back(-20, -5), web(-19)], 'failed 0 rolled-back'],
    ['a rollback that is marked as completed fails', [back(-20, -5, 'completed')], 'failed 0 rolled-back'],
    ['a rollback early in a slow deployment fails', [back(-70, -60), web(-40), web(-10, 'db')], 'failed 0 rolled-back'],
    ["a rollback before the latest deployment doesn't", [back(-41, -30), web(-10)], 'well 0'],
    ["a rollback that ended over an hour ago doesn't", [back(-4_000, -3_601)], 'well 0'],
    ['a long rollback that has just ended fails', [back(-4_000, -3_599)], 'failed 0 rolled-back'],
    [
      'an earlier rollback that still runs fails',
      [steady('api', { update: ['rollback_started', -99], previous: false }), web(-10)],
      'failed 0 rolled-back',
    ],
    ['a new rollback after an old one fails', [later, course('web')], 'failed 10 rolled-back'],
    ['a requested rollback is the deployment', [requested], 'well 0'],
    [
      'a requested rollback fails when it pauses',
      [course('api', { update: ['rollback_paused', -1] })],
      'failed 0 update-paused',
    ],
    [
      "an earlier pause doesn't fail",
      [withOldTask(steady('api', { replicas: 2, update: ['paused', -500] })), web(-10)],
      'well 0',
    ],
    ['a pause fails when the new task has lasted', [paused(crashesUntil(1))], 'failed 36 update-paused'],
    [
      'a pause fails soon when the new tasks keep crashing',
      [steady('db'), paused(crash)],
      'failed 17 update-paused after 10',
    ],
    [
      'a pause waits for a database that has restarted',
      [course('db'), paused(crashesUntil(60))],
      'failed 90 update-paused',
    ],
    ['a pause fails at the timeout', [paused(crashesUntil(1))], 'failed 20 update-paused', { timeout: 20 }],
  ])('%s', check);

  it('keeps an earlier pause as a warning', () => {
    const [{ services }] = follow([withOldTask(steady('api', { replicas: 2, update: ['paused', -5_000] }))]);
    expect(services[0]!.state.findings).toMatchObject([{ code: 'update-paused', severity: 'warning' }]);
  });

  it.each<Case>([
    ['a server needs five seconds', [course('app')], 'well 5'],
    ['a pause fails at once', [paused({})], 'failed 0 update-paused'],
    ['a rollback ends well', [back(-20, -5)], 'well 0'],
    ['any cause gets the same time', [course('app', {}, { runs: 1, end: 'rejected' })], 'failed 21 image-missing'],
  ])("for the editor's progress, %s", (_, courses, expected) => {
    expect(outcomeOf(courses, { sickTimeout: 20_000, followsRollback: true })).toBe(expected);
  });
});

describe('services that run once', () => {
  const [none, onFailure] = [{ task: restart('none') }, { task: restart('on-failure') }];
  it.each<Case>([
    ['the wait lasts until the task has completed', [course('app', none, { runs: 90, end: 0 })], 'well 90'],
    ['a late failure counts', [course('app', none, { runs: 90 })], 'failed 90 task-failed'],
    ["a task that hasn't completed fails the timeout", [course('app', none)], 'open 20', { timeout: 20 }],
    ['a label ends the wait for a permanent service', [course('app', { ...none, ...oneShot('false') })], 'well 30'],
    [
      'a task from a few minutes before the wait is awaited',
      [changed(course('app', none), (_, service) => [taskOf(service, 'running', -290, -290)])],
      'open 9',
      { timeout: 9 },
    ],
    ["a task from before the deployment isn't awaited", [steady('app', none)], 'well 0'],
  ])('%s', check);

  it.each<[string, ServiceFacts, string, (0 | 'shutdown')?]>([
    ['app', {}, 'permanent'],
    ['app', none, 'once, guessed'],
    ['app', onFailure, 'permanent, guessed'],
    ['app', { ...none, ...port }, 'permanent'],
    ['app', { task: { ...checked, ...restart('none') } }, 'permanent'],
    ['app', { ...none, Mode: { ReplicatedJob: {} } }, 'permanent'],
    ['app', onFailure, 'once, guessed', 0],
    ['app', none, 'permanent, guessed', 'shutdown'],
    ['shop_migrate', onFailure, 'once, guessed', 'shutdown'],
    ['shop_mail-worker', none, 'permanent, guessed'],
    ['shop_migrate', { ...none, ...oneShot('false') }, 'permanent'],
    ['app', { ...onFailure, ...port, ...oneShot('true') }, 'once'],
    ['app', { task: { ContainerSpec: { Image: 'app:2', ...oneShot('true') } } }, 'once'],
    ['app', { ...none, ...oneShot('maybe') }, 'once, guessed'],
  ])('takes %s with %j for %s', (name, facts, expected, before) => {
    const service = serviceOf(name, facts);
    const task = taskOf(service, 'running', 0, 1);
    const { runsOnce, isGuess } = lifetimeOf(
      service,
      task,
      before === undefined ? [task] : [task, taskOf(service, before, -9, 0)],
    );
    expect(`${runsOnce ? 'once' : 'permanent'}${isGuess ? ', guessed' : ''}`).toBe(expected);
  });
});

describe('a short task history', () => {
  const limited = (limit: number, attempt: Parameters<typeof course>[2]) =>
    changed(course('app', {}, attempt), (tasks) => tasks.slice(-limit));
  it.each<Case>([
    ['a limit of 1 hides no crash loop', [limited(1, crash)], 'failed 17 crash-loop after 10'],
    ['a limit of 2 hides none', [limited(2, crash)], 'failed 17 crash-loop after 10'],
    ['a limit of 1 hides no late crash', [limited(1, { runs: 20 })], 'failed 70 crash-loop after 10'],
    ["one restart isn't a loop", [limited(1, crashesUntil(1))], 'well 36'],
  ])('%s', check);

  it('names the limit only if it hides the exit status', () => {
    const messageAt = (limit: number) => english(follow([limited(limit, crash)])[0].failures[0]!.finding.message);
    expect([messageAt(1), messageAt(2)]).toEqual([
      expect.stringContaining('history is too short'),
      expect.stringContaining('exited with 1'),
    ]);
  });

  it.each<[string, Partial<Task>, number]>([
    ['keeps a task that ended by itself', {}, 2],
    ['drops a task that an update replaced', { Spec: image('app:1') }, 1],
    ['drops a task of a lost node', { NodeID: 'down' }, 1],
    ['drops a task of a drained node', { NodeID: 'drained' }, 1],
    ['drops a task that was scaled away', { DesiredState: 'remove' }, 1],
    ['drops a task whose slot is gone', { Slot: 2 }, 1],
  ])('%s', (_, more, count) => {
    const service = serviceOf('app');
    const swarm = swarmAt(10, [service], [taskOf(service, 'ready', 9, 9)]);
    expect(withPrunedTasks([taskOf(service, 'running', 0, 1, more)], swarm)).toHaveLength(count);
  });
});
