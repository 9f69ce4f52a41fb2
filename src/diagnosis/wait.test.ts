import { describe, expect, it } from 'vitest';
import type { NetworkAttachment, Service, Task } from '../api';
import { english } from '../formats/message';
import { withMemory } from '../observation/history/memory';
import type { Observation } from '../observation/observation';
import { lifetimeOf } from '../stack/releases/lifetime';
import type { Attempt, ServiceFacts } from './testing/timeline';
import { checked, image, oneShot, port, restart, serviceOf, slotAt, swarmAt, taskOf } from './testing/timeline';
import type { Verdict, WaitOptions } from './wait';
import { atTimeout, DeploymentWatch } from './wait';

/** Returns a service and its tasks at a given second. */
type Course = (now: number) => readonly [Service, readonly Task[]];

const course =
  (name: string, facts: ServiceFacts = {}, attempt: Attempt | ((start: number) => Attempt) = {}): Course =>
  (now) => {
    const service = serviceOf(name, facts);
    return [service, slotAt(now, service, typeof attempt === 'function' ? attempt : () => attempt)];
  };

/** Builds a service whose only task has run for more than a day. */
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
  /** The start and end, in seconds, of a period in which the swarm can't be read. */
  readonly gap?: readonly [number, number];
  readonly lacksNodes?: boolean;
  readonly neighbours?: readonly Task[];
}

/** Polls once a second, and returns the verdict and its time. */
function follow(
  courses: readonly Course[],
  { timeout = 400, gap, lacksNodes, neighbours, ...options }: Run = command,
): [Verdict, number] {
  const watch = new DeploymentWatch(options);
  let swarm: Observation = { now: 0 };
  for (let now = 0; ; now++) {
    if (gap && now >= gap[0] && now < gap[1]) {
      watch.interrupt();
      continue;
    }
    const all = courses.map((course) => course(now));
    const services = all.map(([service]) => service);
    const seen = swarmAt(
      now,
      services,
      all.flatMap(([, own]) => own),
    );
    swarm = withMemory(swarm, seen);
    const verdict = watch.evaluate(
      services,
      swarm.tasks!,
      lacksNodes ? { ...swarm, nodes: undefined } : swarm,
      neighbours,
    );
    if (verdict.outcome) return [verdict, now];
    if (now >= timeout) return [atTimeout(verdict), now];
  }
}

function outcomeOf(courses: readonly Course[], run?: Run): string {
  const [{ outcome = 'open', failures }, now] = follow(courses, run);
  const causes = failures.map(
    ({ problem, grace }) => problem.code + (grace === undefined ? '' : ` after ${grace / 1_000}`),
  );
  return [outcome, now, ...causes].join(' ');
}

type Case = [string, Course[], string, Run?];
const check = (_: string, courses: Course[], expected: string, run?: Run) =>
  expect(outcomeOf(courses, { ...command, ...run })).toBe(expected);

describe('the evidence that a deployment wait needs', () => {
  it.each<Case>([
    ['a task without a health check has to reach the minimum uptime', [course('app')], 'well 30'],
    ['a healthy task has to run five seconds', [course('app', { task: checked }, { starts: 10 })], 'well 15'],
    ['every service has to be well', [steady('db'), course('app', {}, { starts: 50 })], 'well 80'],
    ['a crash after 20 seconds fails', [course('app', {}, { runs: 20 })], 'failed 70 crash-loop after 10'],
    ['five seconds of uptime pass at the timeout', [steady('db'), course('app')], 'well 5', { timeout: 5 }],
    ["four seconds of uptime don't pass at the timeout", [steady('db'), course('app')], 'open 4', { timeout: 4 }],
    [
      "a task restarted after a crash doesn't pass at the timeout",
      [course('app', {}, { runs: 20 })],
      'open 40',
      { timeout: 40 },
    ],
    [
      'a running update keeps the outcome open',
      [course('app', { update: ['updating', 0] })],
      'open 120',
      { timeout: 120 },
    ],
    ['an unreadable node list keeps the outcome open', [steady('app')], 'open 20', { timeout: 20, lacksNodes: true }],
  ])('the wait for a deployment follows the rule: %s', check);
});

describe('the grace period of a failing service in a deployment wait', () => {
  const rejected = course('app', {}, { runs: 1, end: 'rejected' });
  const on = (Spec: object) =>
    changed(course('app', {}, crash), (tasks) =>
      tasks.map((task) => ({ ...task, NetworksAttachments: [{ Network: { ID: 'net', Spec } } as NetworkAttachment] })),
    );
  const foreign = { Labels: { 'com.docker.stack.namespace': 'data' } };
  const neighbour = (started: number) => [
    taskOf(serviceOf('db'), 'running', started, started, {
      NetworksAttachments: [{ Network: { ID: 'net' } } as NetworkAttachment],
    }),
  ];
  const Err = 'no suitable node (insufficient resources on 1 node)';
  const crowded = changed(course('app'), (_, service) => {
    const task = taskOf(service, 'pending', 0, 0);
    return [{ ...task, Status: { ...task.Status, Err } }];
  });
  it.each<Case>([
    ['a lone service may crash for ten seconds', [course('app', {}, crash)], 'failed 17 crash-loop after 10'],
    [
      'a service beside old ones has nothing to wait for',
      [steady('db'), course('app', {}, crash)],
      'failed 17 crash-loop after 10',
    ],
    [
      'a service beside a new one may crash for two minutes',
      [course('db'), course('app', {}, crash)],
      'failed 127 crash-loop after 120',
    ],
    [
      'a passed health check ends that time',
      [course('db', { task: checked }, { starts: 30 }), course('app', {}, crash)],
      'failed 44 crash-loop after 10',
    ],
    [
      "another stack's old tasks are nothing to wait for",
      [on(foreign)],
      'failed 17 crash-loop after 10',
      { neighbours: neighbour(-9_000) },
    ],
    ["another stack's new tasks are", [on(foreign)], 'failed 127 crash-loop after 120', { neighbours: neighbour(0) }],
    [
      "a service on another stack's network may crash for two minutes if its tasks are unknown",
      [on(foreign)],
      'failed 127 crash-loop after 120',
    ],
    [
      "the ingress network doesn't extend the grace period",
      [on({ ...foreign, Ingress: true })],
      'failed 17 crash-loop after 10',
    ],
    ['a client may recover within the grace period', [course('db'), course('app', {}, crashesUntil(100))], 'well 132'],
    [
      'the grace period starts once the other services run',
      [course('db', {}, { starts: 60 }), course('app', {}, crash)],
      'failed 184 crash-loop after 120',
    ],
    [
      'the grace period starts again when another service recovers',
      [course('api', {}, crashesUntil(100)), course('app', {}, crash)],
      'failed 232 crash-loop after 120',
    ],
    [
      'an option sets the grace period',
      [course('app', {}, crash)],
      'failed 37 crash-loop after 30',
      { gracePeriod: 30_000 },
    ],
    [
      'a missing image fails after a retry, whatever the grace period',
      [steady('db'), rejected],
      'failed 11 image-missing',
      { gracePeriod: 300_000 },
    ],
    ['a task may wait 45 seconds for resources to be freed', [steady('db'), crowded], 'failed 45 no-suitable-node'],
    [
      'a crash fails at once if restarts are disabled',
      [steady('db'), course('app', { task: restart('none') }, crash)],
      'failed 1 task-failed',
    ],
    [
      'the grace period starts again after a lost connection',
      [course('app', {}, crash)],
      'failed 70 crash-loop after 10',
      { gap: [10, 60] },
    ],
    [
      "a task in its health check's start period hasn't failed yet",
      [course('app', { task: checked }, crashesUntil(10, { starts: 100 }))],
      'well 121',
    ],
    [
      'a task that crashes at the end of its start period fails',
      [course('app', { task: checked }, crashesUntil(10, { starts: 100, runs: 0 }))],
      'failed 112 crash-loop after 10',
    ],
  ])('the wait for a deployment follows the rule: %s', check);
});

describe('rollbacks and paused updates in a deployment wait', () => {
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
    ['an automatic rollback is a failure', [back(-20, -5), web(-19)], 'failed 0 rolled-back'],
    ['a rollback marked as completed is a failure', [back(-20, -5, 'completed')], 'failed 0 rolled-back'],
    ['a rollback early in a slow deployment fails', [back(-70, -60), web(-40), web(-10, 'db')], 'failed 0 rolled-back'],
    ['a rollback before the latest deployment is ignored', [back(-41, -30), web(-10)], 'well 0'],
    [
      "a later label on another service doesn't excuse a rollback",
      [back(-90, -80), steady('web', { changed: -1, previous: true })],
      'failed 0 rolled-back',
    ],
    ['a rollback before the creation of another service is ignored', [back(-90, -80), course('web')], 'well 30'],
    ['a rollback that ended over an hour ago is ignored', [back(-4_000, -3_601)], 'well 0'],
    ['a long rollback that has just ended fails', [back(-4_000, -3_599)], 'failed 0 rolled-back'],
    [
      'an earlier rollback that still runs fails',
      [steady('api', { update: ['rollback_started', -99], previous: false }), web(-10)],
      'failed 0 rolled-back',
    ],
    ['a new rollback after an old one fails', [later, course('web')], 'failed 10 rolled-back'],
    ['a rollback that the user requested succeeds', [requested], 'well 0'],
    [
      'a requested rollback fails when it pauses',
      [course('api', { update: ['rollback_paused', -1] })],
      'failed 0 update-paused',
    ],
    [
      'an update that was paused before the deployment is ignored',
      [withOldTask(steady('api', { replicas: 2, update: ['paused', -500] })), web(-10)],
      'well 0',
    ],
    ['a paused update fails once its new task is stable', [paused(crashesUntil(1))], 'failed 36 update-paused'],
    [
      'a paused update fails soon if the new tasks keep crashing',
      [steady('db'), paused(crash)],
      'failed 17 update-paused after 10',
    ],
    [
      "a paused update's verdict doesn't wait for a database that has restarted",
      [course('db'), paused(crashesUntil(60))],
      'failed 17 update-paused after 10',
    ],
    ['a paused update fails at the timeout', [paused(crashesUntil(1))], 'failed 20 update-paused', { timeout: 20 }],
  ])('the wait for a deployment follows the rule: %s', check);

  it('a deployment wait isn’t ended by an update that was paused long before it', () => {
    const [{ services }] = follow([withOldTask(steady('api', { replicas: 2, update: ['paused', -5_000] }))]);
    expect(services[0]!.state.problems).toMatchObject([{ code: 'update-paused' }]);
    expect(services[0]!.state.problems[0]?.endsWait).toBeFalsy();
  });

  it.each<Case>([
    ['a server succeeds after five seconds', [course('app')], 'well 5'],
    ['a paused update fails at once', [paused({})], 'failed 0 update-paused'],
    ['a completed rollback counts as success', [back(-20, -5)], 'well 0'],
    [
      'every failure gets the same timeout',
      [course('app', {}, { runs: 1, end: 'rejected' })],
      'failed 21 image-missing',
    ],
  ])("in the editor's deployment progress, %s", (_, courses, expected) => {
    expect(outcomeOf(courses, { sickTimeout: 20_000, followsRollback: true })).toBe(expected);
  });
});

describe('one-shot services in a deployment wait', () => {
  const [none, onFailure] = [{ task: restart('none') }, { task: restart('on-failure') }];
  it.each<Case>([
    ['a one-shot task is awaited until it completes', [course('app', none, { runs: 90, end: 0 })], 'well 90'],
    ['a one-shot task that fails late is a failure', [course('app', none, { runs: 90 })], 'failed 90 task-failed'],
    ["an unfinished one-shot task doesn't pass at the timeout", [course('app', none)], 'open 20', { timeout: 20 }],
    ["a service labelled one-shot=false needn't exit", [course('app', { ...none, ...oneShot('false') })], 'well 30'],
    [
      'a one-shot task that started a few minutes earlier is awaited',
      [changed(course('app', none), (_, service) => [taskOf(service, 'running', -290, -290)])],
      'open 9',
      { timeout: 9 },
    ],
    [
      "a view that only follows a change doesn't await a one-shot task",
      [course('app', none, { runs: 90, end: 0 })],
      'well 30',
      { awaitsOneShots: false },
    ],
    ["a one-shot task from before the deployment isn't awaited", [steady('app', none)], 'well 0'],
  ])('the wait for a deployment follows the rule: %s', check);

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
  ])('lifetimeOf classifies the service %s with %j as %s', (name, facts, expected, before) => {
    const service = serviceOf(name, facts);
    const task = taskOf(service, 'running', 0, 1);
    const { runsOnce, isGuess } = lifetimeOf(
      service,
      task,
      before === undefined ? [task] : [task, taskOf(service, before, -9, 0)],
      swarmAt(9, [service], []),
    );
    expect(`${runsOnce ? 'once' : 'permanent'}${isGuess ? ', guessed' : ''}`).toBe(expected);
  });
});

describe('a deployment wait with a low task history limit', () => {
  const limited = (limit: number, attempt: Parameters<typeof course>[2]) =>
    changed(course('app', {}, attempt), (tasks) => tasks.slice(-limit));
  it.each<Case>([
    ['a crash loop is found with a history limit of 1', [limited(1, crash)], 'failed 17 crash-loop after 10'],
    ['a crash loop is found with a history limit of 2', [limited(2, crash)], 'failed 17 crash-loop after 10'],
    ['late crashes are found with a history limit of 1', [limited(1, { runs: 20 })], 'failed 70 crash-loop after 10'],
    ["a single restart isn't a crash loop", [limited(1, crashesUntil(1))], 'well 36'],
  ])('the wait for a deployment follows the rule: %s', check);

  it('a deployment wait mentions the task history limit only if the limit hides the exit code', () => {
    const messageAt = (limit: number) => english(follow([limited(limit, crash)])[0].failures[0]!.problem.message);
    expect([messageAt(1), messageAt(2)]).toEqual([
      expect.stringContaining('history is too short'),
      expect.stringContaining('exited with 1'),
    ]);
  });

  it.each<[string, Partial<Task>, string?]>([
    ['restores a pruned task that ended by itself as failed', {}, 'failed'],
    ['restores a task that an update replaced as shut down', { Spec: image('app:1') }, 'shutdown'],
    ['restores a task of a lost node as shut down', { NodeID: 'down' }, 'shutdown'],
    ['restores a task of a drained node as shut down', { NodeID: 'drained' }, 'shutdown'],
    ['drops a task that a scale-down removed', { DesiredState: 'remove' }, undefined],
    ['drops a task whose slot is gone', { Slot: 2 }, undefined],
  ])('withMemory repairs a short task history: it %s', (_, more, state) => {
    const service = serviceOf('app');
    const earlier = swarmAt(8, [service], [taskOf(service, 'running', 0, 1, more)]);
    const swarm = swarmAt(10, [service], [taskOf(service, 'ready', 9, 9)]);
    expect(withMemory(earlier, swarm).tasks?.[1]?.Status.State).toBe(state);
  });
});
