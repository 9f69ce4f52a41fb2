import { describe, expect, it } from 'vitest';
import type { Service, Task, TaskState } from '../../../api';
import { checkKnobs, readKnobs } from './knobs';
import { chartOf, countsAt, sortByReplacement } from './rollout-chart';
import { duration, ticks } from './time';
import { UpdateRecorder } from './update-recorder';

const old = (slot: number, stopAt: number, gone: number) => ({
  id: `old-${slot}`,
  slot,
  image: 'nginx:1.27',
  fresh: false,
  stopAt,
  states: [
    { at: 0, state: 'running' as const },
    { at: gone, state: 'shutdown' as const },
  ],
});
const fresh = (slot: number, from: number, failed?: number) => ({
  id: `new-${slot}`,
  slot,
  image: 'nginx:1.28',
  fresh: true,
  states: [
    { at: from - 100, state: 'new' as const },
    { at: from, state: 'running' as const },
    ...(failed === undefined ? [] : [{ at: failed, state: 'failed' as const }]),
  ],
});

describe('the rollout chart', () => {
  it('the rollout chart counts the running tasks at each moment of an update', () => {
    const tasks = [old(1, 0, 200), fresh(1, 400), old(2, 500, 700), fresh(2, 900)];
    const rolloutChart = chartOf({ tasks, updates: [], end: 6_000, live: false }, undefined);
    expect(rolloutChart).toMatchObject({ before: 2, lowest: 1, sure: true });
    expect(rolloutChart.running.at(-1)).toEqual([900, 2]);
    expect([0, 300, 400, 500, 1e9].map((time) => countsAt(rolloutChart, time).running)).toEqual([1, 1, 2, 1, 2]);
    expect(rolloutChart.rows.map(({ slot, bars }) => [slot, bars.length])).toEqual([
      ['1', 2],
      ['2', 2],
    ]);
  });

  it('the rollout chart can sort slots in the order of their replacement', () => {
    const tasks = [old(1, 700, 900), fresh(1, 1_000), old(2, 9_000, 9_000), old(3, 0, 200), fresh(3, 400)];
    const { rows } = chartOf({ tasks, updates: [], end: 6_000, live: false }, undefined);
    expect(sortByReplacement(rows).map(({ slot }) => slot)).toEqual(['3', '1', '2']);
  });

  it('a failure counts if the engine has paused the update for it, however late', () => {
    const tasks = [old(1, 0, 200), fresh(1, 400, 9_000)];
    const countBlaming = (id: string) => {
      const message = `update paused due to failure or early termination of task ${id}`;
      const updates = [{ at: 9_000, state: 'paused' as const, message }];
      return chartOf({ tasks, updates, end: 9_000, live: false }, undefined).failures;
    };
    expect([countBlaming('new-1'), countBlaming('another')]).toEqual([[9_000], []]);
  });

  it("ORCH-90: the rollout chart counts a new task's failure only within the monitor period", () => {
    const tasks = [old(1, 0, 200), fresh(1, 400, 1_400), old(2, 500, 700), fresh(2, 900, 9_000)];
    const rolloutChart = (MaxFailureRatio: number) =>
      chartOf({ tasks, updates: [], end: 10_000, live: false }, { Parallelism: 1, MaxFailureRatio });
    expect(rolloutChart(0)).toMatchObject({ failures: [1_400], borne: 0 });
    expect([1_399, 1_400].map((time) => countsAt(rolloutChart(0), time).failures)).toEqual([0, 1]);
    expect(rolloutChart(0.5)).toMatchObject({ borne: 1 });
    const uncounted = chartOf(
      { tasks, updates: [], end: 1, live: false },
      { Parallelism: 1, FailureAction: 'continue' },
    );
    expect(uncounted.borne).toBeUndefined();
  });
});

describe('recording an update through the Engine API', () => {
  const time = (seconds: number) => new Date(Date.UTC(2026, 0, 1) + seconds * 1_000).toISOString();
  const service = (State: string, CompletedAt?: string) =>
    ({
      Spec: { Name: 'web', TaskTemplate: {} },
      UpdateStatus: { State, StartedAt: time(0), Message: '', ...(CompletedAt && { CompletedAt }) },
    }) as unknown as Service;
  const task = (ID: string, created: number, State: TaskState, at: number, DesiredState: TaskState = 'running') =>
    ({
      ID,
      Slot: 1,
      NodeID: 'n',
      CreatedAt: time(created),
      UpdatedAt: time(at),
      DesiredState,
      Spec: { ContainerSpec: { Image: 'nginx:1@sha256:0' } },
      Status: { State, Timestamp: time(at) },
    }) as unknown as Task;
  const name = () => 'swarm-1';

  it("the update recorder uses the engine's timestamps, not the times of its polls", () => {
    const follower = new UpdateRecorder(time(0));
    follower.record(service('updating'), [task('a', -60, 'running', -50, 'shutdown')], name);
    follower.record(service('updating'), [task('a', -60, 'shutdown', 2, 'shutdown'), task('b', 1, 'running', 4)], name);
    follower.record(service('completed', time(9)), [task('b', 1, 'running', 4)], name);
    const story = follower.history(time(100));
    expect(story).toMatchObject({ live: false, end: 9_000 });
    expect(story.tasks.map(({ fresh, states }) => [fresh, ...states.map(({ at, state }) => `${at} ${state}`)])).toEqual(
      [
        [false, '0 running', '2000 shutdown'],
        [true, '1000 new', '4000 running'],
      ],
    );
  });

  it('the update recorder counts tasks that an automatic rollback creates as the old version', () => {
    const follower = new UpdateRecorder(time(0));
    const made = (ID: string, at: number, Image: string) =>
      ({ ...task(ID, at, 'running', at + 1), Spec: { ContainerSpec: { Image } } }) as Task;
    const back = service('rollback_started');
    const old = { ...back, Spec: { ...back.Spec, TaskTemplate: { ContainerSpec: { Image: 'nginx:1' } } } };
    follower.record(old, [made('bad', 1, 'nginx:2'), made('again', 5, 'nginx:1')], name);
    expect(follower.history(time(9)).tasks.map(({ id, fresh }) => [id, fresh])).toEqual([
      ['bad', true],
      ['again', false],
    ]);
  });

  it("the update recorder counts the tasks of a user's rollback as new", () => {
    const follower = new UpdateRecorder(time(0));
    const made = (ID: string, at: number, Image: string) =>
      ({ ...task(ID, at, 'running', at + 1), Spec: { ContainerSpec: { Image } } }) as Task;
    const back = service('rollback_started');
    const old = { ...back, Spec: { ...back.Spec, TaskTemplate: { ContainerSpec: { Image: 'nginx:1' } } } };
    follower.record(old, [made('again', 1, 'nginx:1'), made('bad', -60, 'nginx:2')], name);
    expect(follower.history(time(9)).tasks.map(({ id, fresh }) => [id, fresh])).toEqual([
      ['bad', false],
      ['again', true],
    ]);
  });

  it('the chart is marked uncertain if a task was never seen running, and omits tasks that ended earlier', () => {
    const follower = new UpdateRecorder(time(0));
    const tasks = [task('x', -90, 'shutdown', -60, 'shutdown'), task('b', 1, 'failed', 5, 'shutdown')];
    follower.record(service('paused'), tasks, name);
    const rolloutChart = chartOf(follower.history(time(6)), undefined);
    expect(rolloutChart.sure).toBe(false);
    expect(rolloutChart.rows[0]!.bars).toHaveLength(1);
  });
});

it("the rollout panel reports invalid settings with the CLI's error messages", () => {
  const spec = { Name: 'web', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } };
  const knobs = readKnobs(spec);
  expect(checkKnobs(knobs, spec)).toEqual({});
  expect(checkKnobs({ ...knobs, updateDelay: '5', updateMaxFailureRatio: '2', updateOrder: 'x' }, spec)).toEqual({
    updateDelay: expect.stringContaining('missing unit'),
    updateMaxFailureRatio: expect.any(String),
    updateOrder: 'stop-first, start-first',
  });
});

it('the rollout chart formats durations briefly, and puts axis ticks at round times', () => {
  expect([0, 800, 12_340, 125_000, 3_900_000].map(duration)).toEqual(['0s', '800ms', '12.3s', '2m5s', '1h5m']);
  expect(ticks(7_400, 8)).toEqual([0, 1, 2, 3, 4, 5, 6, 7].map((second) => second * 1_000));
});
