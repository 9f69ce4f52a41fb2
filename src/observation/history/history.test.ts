import { describe, expect, it } from 'vitest';
import type { Task } from '../../api';
import { stateOf } from '../../diagnosis/state';
import type { Attempt, ServiceFacts, Stage } from '../../diagnosis/testing/timeline';
import { checked, image, oneShot, restart, serviceOf, slotAt, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import type { Observation } from '../observation';
import { historyOf } from '.';
import { withMemory } from './memory';
import { hasSpec } from './tasks';

/** Reads tasks from a text such as `old shutdown 0 60, 1 60 61`: the state or exit code, the creation and the change. */
function read(text: string, now: number, facts: ServiceFacts = {}, name = 'app') {
  const service = serviceOf(name, facts);
  const tasks = text.split(', ').map((row): Task => {
    const [stage, created, changed] = row.replace('old ', '').split(' ');
    const Spec = { ...service.Spec.TaskTemplate, ...(row.startsWith('old') && image('app:1')) };
    const end = Number.isNaN(Number(stage)) ? (stage as Stage) : Number(stage);
    return taskOf(service, end, Number(created), Number(changed), { Spec });
  });
  const swarm = swarmAt(now, [service], tasks);
  const history = historyOf(service, tasks, swarm);
  return {
    record: history.recordOf(history.tasks.filter((task) => hasSpec(task, service.Spec.TaskTemplate))),
    state: stateOf(service, tasks, swarm),
  };
}

const onFailure = { task: restart('on-failure') };

describe("the history of a service's tasks", () => {
  it.each([
    ['a task that has lasted', 'running 0 1', 6, 'ran'],
    ['a task that has just started', 'running 0 1', 5, 'never ran'],
    ['a task that the swarm stopped', 'shutdown 0 60', 99, 'ran'],
    ['no listed task', 'old running 0 1', 99, 'unknown'],
    ['exits that nobody saw running', '0 0 40, 0 40 80', 81, 'unknown'],
    ['a rejection', 'rejected 0 1, ready 1 1', 2, 'failed'],
    ['a rejection before a task that has lasted', 'rejected 0 1, running 1 6', 11, 'recovered'],
    ['a crash that no task has outlived', '1 0 20, running 20 25', 54, 'failed'],
    ['a crash that a task has outlived', '1 0 20, running 20 25', 55, 'recovered'],
    ['a crash after a task that had lasted', 'shutdown 0 60, 1 60 66', 67, 'failed'],
    ['two reboots', '255 0 90, 255 90 180, running 180 185', 190, 'recovered'],
    ['three exits with 255', '255 0 90, 255 90 180, 255 180 270, running 270 275', 280, 'failed'],
  ])('historyOf judges a spec with %s', (_, tasks, now, kind) => {
    expect(read(tasks, now).record.kind).toBe(kind);
  });

  it.each<[string, string, ServiceFacts, string, string?]>([
    ['a worker that ran until the update', 'old shutdown 0 60, 0 60 61', onFailure, 'sick'],
    [
      'a worker with a restart delay',
      'old shutdown 0 60, 0 60 61, 0 61 72, ready 72 72',
      { task: restart('any', 10) },
      'sick',
    ],
    ['a service that completed before', 'old 0 0 60, 0 60 61', onFailure, 'well'],
    ['a service labelled one-shot', 'old shutdown 0 60, 0 60 61', { ...onFailure, ...oneShot('true') }, 'well'],
    ['a migration whose last version hung', 'old shutdown 0 60, 0 60 61', onFailure, 'well', 'shop_migrate'],
    ['a service whose health check had time to fail', '0 0 40', { task: { ...checked, ...onFailure.task } }, 'sick'],
  ])('stateOf judges an exit with 0 of %s', (_, tasks, facts, kind, name) => {
    expect(read(tasks, 75, facts, name).state.kind).toBe(kind);
  });

  const neverHealthy = { starts: 30, runs: 0, end: 0 };
  it.each<[string, ServiceFacts, Attempt, boolean]>([
    ['tasks that never leave "starting"', {}, neverHealthy, false],
    ['tasks that run only for a moment before their end', {}, { ...neverHealthy, runs: 0.5 }, false],
    ['such tasks with a restart delay', { task: restart('any', 60) }, neverHealthy, false],
    ["such a task that isn't restarted", onFailure, neverHealthy, false],
    ['such tasks with the label', oneShot('true'), neverHealthy, true],
    ['tasks that are seen running', {}, { starts: 10, runs: 20, end: 0 }, true],
  ])('successive polls tell whether %s are well', (_, facts, attempt, isWell) => {
    const service = serviceOf('app', facts);
    const seen = new Set<string | undefined>();
    let swarm: Observation = { now: 0 };
    for (let now = 0; now < 70; now++) {
      swarm = withMemory(
        swarm,
        swarmAt(
          now,
          [service],
          slotAt(now, service, () => attempt),
        ),
      );
      const { kind, problems } = stateOf(service, swarm.tasks, swarm, 30_000);
      seen.add(kind === 'sick' ? problems[0]?.code : kind);
    }
    expect([...seen].sort()).toEqual(['changing', isWell ? 'well' : 'unhealthy']);
  });
});
