import { describe, expect, it } from 'vitest';
import { millisecond, minute, second } from '../../../runtime';
import { images } from '../testing/fake-swarm';
import { creations, isNew, message, seconds, status, until, withImage, world } from '../testing/update-world';

describe('updates that fail', () => {
  it("ORCH-90: a new task's failure pauses an update only within the monitor period", () => {
    for (const [wait, expected] of [
      [4 * second, 'paused'],
      [6 * second, 'completed'],
    ] as const) {
      const w = world(1, { Parallelism: 1, Monitor: seconds(5), Delay: seconds(4.5) });
      w.swarm.setImage(w.id, 'good:2');
      until(w, () => withImage(w, 'good:2')[0]?.Status.State === 'running');
      w.swarm.run(wait);
      w.swarm.fail(withImage(w, 'good:2')[0]!.ID);
      w.swarm.run(minute);
      expect(status(w)).toBe(expected);
    }
  });

  it('ORCH-90: a rejected task pauses an update, even if the old task stops after the monitor period', () => {
    const w = world(1, { Parallelism: 1, Monitor: seconds(5) }, { stopTime: 10 * second });
    w.swarm.setImage(w.id, images.missing);
    w.swarm.run(minute);
    expect(status(w)).toBe('paused');
  });

  it("ORCH-91: a rollback's task is created later than the restart of the failed task", () => {
    const w = world(1, { Parallelism: 1, FailureAction: 'rollback' });
    const created = creations(w);
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(minute);
    expect(new Set(created.map(({ at }) => at)).size).toBe(3);
  });

  it('ORCH-90: an update fails if one of its new tasks completes, but not if an old task fails', () => {
    const done = world(1, { Parallelism: 1 });
    done.swarm.setImage(done.id, images.finishing);
    done.swarm.run(10 * second);
    expect(status(done)).toBe('paused');

    const other = world(2, { Parallelism: 1, Delay: seconds(3) });
    other.swarm.setImage(other.id, 'good:2');
    other.swarm.run(second);
    other.swarm.fail(withImage(other, images.good)[0]!.ID);
    other.swarm.run(minute);
    expect(status(other)).toBe('completed');
  });

  it('ORCH-90, ORCH-91: once an update has started its last slots, it reacts to failures only after they finish', () => {
    const w = world(2, { Parallelism: 0, Delay: seconds(8) });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(6 * second);
    expect(status(w)).toBe('updating');
    w.swarm.run(4 * second);
    expect(status(w)).toBe('paused');
  });

  it('ORCH-90, ORCH-93: a failure in the monitor period after the last slot pauses the update immediately', () => {
    const w = world(2, { Parallelism: 0, Monitor: seconds(30) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(10 * second);
    expect(status(w)).toBe('updating');
    w.swarm.fail(withImage(w, 'good:2')[0]!.ID);
    w.swarm.run(millisecond);
    expect(status(w)).toBe('paused');
  });

  it("ORCH-90: draining a new task's node during the monitor period pauses the update, as in Docker", () => {
    const w = world(1, { Parallelism: 1, Monitor: seconds(20) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(5 * second);
    w.swarm.setAvailability(w.swarm.running(w.id)[0]!.NodeID!, 'drain');
    w.swarm.run(minute);
    expect(status(w)).toBe('paused');
    expect(w.swarm.running(w.id).map((task) => task.Spec.ContainerSpec!.Image)).toEqual(['good:2']);
  });

  it('ORCH-90: an update pauses when MaxFailureRatio is exceeded, not when it is reached', () => {
    const failing = (count: number): string | undefined => {
      const w = world(10, { Parallelism: 10, MaxFailureRatio: 0.2 });
      w.swarm.setImage(w.id, 'good:2');
      until(w, () => withImage(w, 'good:2').filter((task) => task.Status.State === 'running').length === 10);
      for (const task of withImage(w, 'good:2').slice(0, count)) w.swarm.fail(task.ID);
      w.swarm.run(minute);
      return status(w);
    };
    expect(failing(2)).toBe('completed');
    expect(failing(3)).toBe('paused');
  });

  it('ORCH-90: with failure action continue, an update completes even if all new tasks crash', () => {
    const w = world(3, { Parallelism: 1, FailureAction: 'continue' });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(minute);
    expect(status(w)).toBe('completed');
    expect(withImage(w, images.crashing)).toHaveLength(3);
  });

  it('ORCH-91, ORCH-94: a paused update starts no more slots and names the failed task, until the next update', () => {
    const w = world(4, { Parallelism: 1 });
    const created = creations(w);
    w.swarm.setImage(w.id, images.missing);
    w.swarm.run(4 * second);
    expect(status(w)).toBe('paused');
    const rejected = w.swarm.tasks(w.id).find((task) => task.Status.State === 'rejected')!;
    expect(message(w)).toBe(`update paused due to failure or early termination of task ${rejected.ID}`);
    expect(new Set(created.map(({ slot }) => slot))).toEqual(new Set([rejected.Slot]));
    w.swarm.run(minute);
    expect(withImage(w, images.good)).toHaveLength(3);
    // A further update ends the pause (ORCH-94).
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(minute);
    expect(withImage(w, 'good:2')).toHaveLength(4);
    expect(status(w)).toBe('completed');
  });

  it('ORCH-91: a failure during a rollback sets rollback_paused, with the message "update paused"', () => {
    const w = world(2, { Parallelism: 1, FailureAction: 'rollback' }, { RollbackConfig: { Parallelism: 1 } });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(3 * second);
    until(w, () => status(w) === 'rollback_started');
    until(w, () => withImage(w, images.good).some((task) => isNew(w, task)));
    w.swarm.fail(withImage(w, images.good).find((task) => isNew(w, task))!.ID);
    w.swarm.run(second);
    expect(status(w)).toBe('rollback_paused');
    expect(message(w)).toMatch(/^update paused due to failure or early termination of task [0-9a-z]{25}$/);
  });

  it('ORCH-91: an automatic rollback restores the previous spec and version, and clears PreviousSpec', () => {
    const w = world(3, { Parallelism: 1, FailureAction: 'rollback' });
    const before = w.swarm.service(w.id);
    w.swarm.setImage(w.id, images.crashing);
    until(w, () => status(w) === 'rollback_started');
    const service = w.swarm.service(w.id);
    expect(message(w)).toMatch(/^update rolled back due to failure or early termination of task [0-9a-z]{25}$/);
    expect(service.Spec).toEqual(before.Spec);
    expect(service.SpecVersion).toEqual(before.SpecVersion);
    expect(service).not.toHaveProperty('PreviousSpec');
    expect(service).not.toHaveProperty('PreviousSpecVersion');
    w.swarm.run(minute);
    expect(w.swarm.running(w.id).map((task) => task.Spec.ContainerSpec!.Image)).toEqual(Array(3).fill(images.good));
    expect(w.swarm.service(w.id).UpdateStatus).toMatchObject({
      State: 'rollback_completed',
      Message: 'rollback completed',
    });
    expect(Object.keys(w.swarm.service(w.id).UpdateStatus!)).toEqual(['State', 'StartedAt', 'CompletedAt', 'Message']);
  });

  it('ORCH-91: the task that fails an update is first restarted with the new spec, and then rolled back', () => {
    const w = world(2, { Parallelism: 1, FailureAction: 'rollback' });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(minute);
    const failed = w.swarm.tasks(w.id).find((task) => task.Status.State === 'failed')!;
    const slot = w.swarm.tasks(w.id).filter((task) => task.Slot === failed.Slot);
    expect(slot.map((task) => `${task.Spec.ContainerSpec!.Image} ${task.Status.State}`)).toEqual([
      'good shutdown',
      'crashing failed',
      'crashing shutdown',
      'good running',
    ]);
  });

  it('ORCH-91: without a previous spec to roll back to, a failed update stops and stays in state updating', () => {
    const w = world(3, { Parallelism: 1, FailureAction: 'rollback' });
    w.swarm.stopLoops();
    w.swarm.setImage(w.id, images.crashing);
    const { PreviousSpec, PreviousSpecVersion, ...service } = w.swarm.service(w.id);
    w.swarm.store.update((tx) => tx.update('service', service));
    w.swarm.startLoops();
    w.swarm.run(3 * minute);
    expect(status(w)).toBe('updating');
    expect(withImage(w, images.good)).toHaveLength(2);
  });

  it('ORCH-92: a failing rollback whose own failure action is rollback pauses, and later reports completed', () => {
    const w = world(
      2,
      { Parallelism: 2, FailureAction: 'rollback' },
      { RollbackConfig: { Parallelism: 1, FailureAction: 'rollback' } },
    );
    w.swarm.setImage(w.id, images.crashing);
    until(w, () => status(w) === 'rollback_started');
    until(w, () => withImage(w, images.good).length === 1);
    const [task] = withImage(w, images.good);
    w.swarm.fail(task!.ID);
    w.swarm.run(millisecond);
    expect(status(w)).toBe('rollback_paused');
    expect(message(w)).toBe(`rollback paused due to failure or early termination of task ${task!.ID}`);
    w.swarm.run(4 * second);
    expect(status(w)).toBe('rollback_paused');
    w.swarm.run(10 * second);
    expect(w.swarm.service(w.id).UpdateStatus).toMatchObject({ State: 'completed', Message: 'update completed' });
  });
});
