import { describe, expect, it } from 'vitest';
import { millisecond, minute, second } from '../../../runtime';
import { images } from '../testing/fake-swarm';
import { creations, isNew, message, seconds, status, until, withImage, world } from '../testing/update-world';

describe('updates that fail', () => {
  it('ORCH-90: a new task that fails within the monitor period counts, later it does not', () => {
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

  it('ORCH-90: a rejected task counts, also when the old one takes longer to stop than the monitor period', () => {
    const w = world(1, { Parallelism: 1, Monitor: seconds(5) }, { stopTime: 10 * second });
    w.swarm.setImage(w.id, images.missing);
    w.swarm.run(minute);
    expect(status(w)).toBe('paused');
  });

  it('ORCH-91: the task of a rollback is newer than the restart of the failed one', () => {
    const w = world(1, { Parallelism: 1, FailureAction: 'rollback' });
    const created = creations(w);
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(minute);
    expect(new Set(created.map(({ at }) => at)).size).toBe(3);
  });

  it('ORCH-90: a new task that completes counts as a failure, one that was not created here does not', () => {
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

  it('ORCH-90, ORCH-91: with the last slots under way failures are judged only when all workers are through', () => {
    const w = world(2, { Parallelism: 0, Delay: seconds(8) });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(6 * second);
    expect(status(w)).toBe('updating');
    w.swarm.run(4 * second);
    expect(status(w)).toBe('paused');
  });

  it('ORCH-90, ORCH-93: a failure in the monitor period after the last slot takes effect at once', () => {
    const w = world(2, { Parallelism: 0, Monitor: seconds(30) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(10 * second);
    expect(status(w)).toBe('updating');
    w.swarm.fail(withImage(w, 'good:2')[0]!.ID);
    w.swarm.run(millisecond);
    expect(status(w)).toBe('paused');
  });

  it('ORCH-90: who drains the node of a new task while it is watched pauses the update, as on real engines', () => {
    const w = world(1, { Parallelism: 1, Monitor: seconds(20) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(5 * second);
    w.swarm.setAvailability(w.swarm.running(w.id)[0]!.NodeID!, 'drain');
    w.swarm.run(minute);
    expect(status(w)).toBe('paused');
    expect(w.swarm.running(w.id).map((task) => task.Spec.ContainerSpec!.Image)).toEqual(['good:2']);
  });

  it('ORCH-90: the action is taken when the ratio is exceeded, not when it is reached', () => {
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

  it('ORCH-90: with failure action continue failures are not watched at all', () => {
    const w = world(3, { Parallelism: 1, FailureAction: 'continue' });
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(minute);
    expect(status(w)).toBe('completed');
    expect(withImage(w, images.crashing)).toHaveLength(3);
  });

  it('ORCH-91, ORCH-94: pause: no more slots are started, the message names the task, and any update resumes', () => {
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

  it('ORCH-91: pause within a rollback: rollback_paused with the same text', () => {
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

  it('ORCH-91: rollback: the previous spec is back and its version too, and there is no previous one then', () => {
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

  it('ORCH-91: the task that failed an update is replaced with the failing spec first, and then rolled back', () => {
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

  it('ORCH-91: rollback without a previous spec stores nothing, and the update just stops', () => {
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

  it('ORCH-92: failure action rollback within a rollback pauses it, and completes it after all', () => {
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
