import { describe, expect, it } from 'vitest';
import type { TaskSpec, UpdateConfig } from '../../../../api';
import type { Micros } from '../../../runtime';
import { millisecond, minute, second } from '../../../runtime';
import type { StoredTask } from '../../objects';
import { images } from '../testing/fake-swarm';
import { creations, seconds, status, until, withImage, world } from '../testing/update-world';
import { updateConfigOf } from './config';

describe('rolling updates', () => {
  it('ORCH-82: a forced update replaces every task', () => {
    const w = world(2);
    const before = w.swarm.live(w.id).map((task) => task.ID);
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(minute);
    expect(w.swarm.running(w.id)).toHaveLength(2);
    expect(w.swarm.running(w.id).some((task) => before.includes(task.ID))).toBe(false);
  });

  it('ORCH-81: if a slot has two live tasks, an update keeps the running one and shuts down the other', () => {
    const w = world(1);
    const [task] = w.swarm.live(w.id);
    const { Version, CreatedAt, UpdatedAt, ...rest } = task!;
    w.swarm.store.update((tx) => tx.create('task', { ...rest, ID: 'twin', DesiredState: 'ready' }));
    w.swarm.updateService(w.id, (spec) => ({ ...spec, Labels: { look: 'again' } }));
    w.swarm.run(10 * second);
    expect(w.swarm.live(w.id).map((live) => live.ID)).toEqual([task!.ID]);
    expect(w.swarm.task('twin').DesiredState).toBe('shutdown');
  });

  it('ORCH-87: of two up-to-date tasks in a slot, an update keeps the one desired RUNNING over an older READY one', () => {
    const w = world(1);
    w.swarm.stopLoops();
    const { Version, CreatedAt, UpdatedAt, ...task } = w.swarm.live(w.id)[0]!;
    w.swarm.store.update((tx) => {
      tx.remove('task', task.ID);
      tx.create('task', { ...task, ID: 'parked', DesiredState: 'ready' });
      tx.create('task', { ...task, ID: 'wanted' });
    });
    w.swarm.startLoops();
    w.swarm.run(10 * second);
    expect(w.swarm.live(w.id).map(({ ID }) => ID)).toEqual(['wanted']);
  });

  it('ORCH-83: a running update continues if the same spec is submitted, and is cancelled by a different spec', () => {
    const w = world(3, { Parallelism: 1, Delay: seconds(5) });
    const created = creations(w);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    expect(created).toHaveLength(1);
    // The control API clears the status; the spec is the same.
    w.swarm.updateService(w.id, (spec) => ({ ...spec }));
    w.swarm.run(second);
    expect(created).toHaveLength(1);
    w.swarm.setImage(w.id, 'good:3');
    w.swarm.run(minute);
    expect(withImage(w, 'good:3')).toHaveLength(3);
    expect(created).toHaveLength(4);
    expect(status(w)).toBe('completed');
  });

  it('ORCH-83, ORCH-94: resubmitting the same spec clears UpdateStatus, and the running update never sets it again', () => {
    for (const [image, FailureAction] of [
      ['good:2', 'pause'],
      [images.crashing, 'pause'],
      [images.crashing, 'rollback'],
    ] as const) {
      const w = world(2, { Parallelism: 1, FailureAction });
      w.swarm.setImage(w.id, image);
      w.swarm.run(millisecond);
      expect(status(w)).toBe('updating');
      w.swarm.updateService(w.id, (spec) => ({ ...spec }));
      w.swarm.run(minute);
      expect(w.swarm.service(w.id).UpdateStatus).toBeUndefined();
      expect(w.swarm.service(w.id).Spec.TaskTemplate.ContainerSpec!.Image).toBe(image);
    }
  });

  it('ORCH-84: a service update sets UpdateStatus only if it has tasks to replace', () => {
    const w = world(2);
    w.swarm.updateService(w.id, (spec) => ({ ...spec, Labels: { a: 'b' } }));
    w.swarm.run(second);
    expect(w.swarm.service(w.id).UpdateStatus).toBeUndefined();
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(0);
    expect(w.swarm.service(w.id).UpdateStatus).toEqual({
      State: 'updating',
      StartedAt: w.swarm.sim.timestamp,
      Message: 'update in progress',
    });
  });

  it('ORCH-84: a paused update does nothing, and an update or rollback without dirty slots completes', () => {
    const w = world(1);
    const set = (State: 'paused' | 'rollback_paused' | 'updating' | 'rollback_started'): void => {
      const service = w.swarm.service(w.id);
      w.swarm.store.update((tx) =>
        tx.update('service', { ...service, UpdateStatus: { State, Message: 'for the test' } }),
      );
      w.swarm.run(10 * second);
    };
    set('updating');
    expect(status(w)).toBe('completed');
    set('rollback_started');
    expect(status(w)).toBe('rollback_completed');
    for (const State of ['paused', 'rollback_paused'] as const) {
      set(State);
      expect(status(w)).toBe(State);
      const service = w.swarm.service(w.id);
      const Spec = { ...service.Spec, TaskTemplate: { ContainerSpec: { Image: 'good:2' } } };
      w.swarm.store.update((tx) => tx.update('service', { ...service, Spec, SpecVersion: service.Version }));
      w.swarm.run(10 * second);
      expect(withImage(w, 'good:2')).toHaveLength(0);
    }
  });

  it('ORCH-85: updateConfigOf fills in defaults, and uses RollbackConfig during a rollback', () => {
    const { swarm, id } = world(1);
    const service = swarm.service(id);
    const defaults = {
      parallelism: 1,
      delay: 0,
      monitor: 5 * second,
      maxFailureRatio: 0,
      failureAction: 'pause',
      order: 'stop-first',
    };
    expect(updateConfigOf(service)).toEqual(defaults);
    const Spec = {
      ...service.Spec,
      UpdateConfig: { Parallelism: 0, Order: 'start-first' as const },
      RollbackConfig: { Parallelism: 7, Monitor: seconds(9) },
    };
    expect(updateConfigOf({ ...service, Spec })).toEqual({ ...defaults, parallelism: 0, order: 'start-first' });
    const UpdateStatus = { State: 'rollback_started' as const, Message: '' };
    expect(updateConfigOf({ ...service, Spec, UpdateStatus })).toEqual({
      ...defaults,
      parallelism: 7,
      monitor: 9 * second,
    });
    expect(updateConfigOf({ ...service, UpdateStatus })).toEqual(defaults);
  });

  it('ORCH-85: an update config with parallelism 0 or no parallelism updates all slots at once', () => {
    for (const config of [{ Parallelism: 0 }, { Delay: 0 } as unknown as UpdateConfig]) {
      const w = world(7, config);
      w.swarm.setImage(w.id, 'good:2');
      w.swarm.run(millisecond);
      expect(withImage(w, 'good:2')).toHaveLength(7);
    }
  });

  it('ORCH-86: an update replaces slots in random order, Parallelism at a time, with the delay after each', () => {
    const w = world(12, { Parallelism: 3, Delay: seconds(4) });
    const created = creations(w);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    expect(created).toHaveLength(3);
    const duration = until(w, () => status(w) === 'completed');
    expect(created).toHaveLength(12);
    // Four rounds of stop, start and delay, including a delay after the last, then the monitoring period.
    expect(duration).toBeGreaterThan(4 * 4 * second - 3 * second + 5 * second);
    const order = created.map(({ slot }) => slot);
    expect([...order].sort((a, b) => a - b)).toEqual(Array.from({ length: 12 }, (_, index) => index + 1));
    expect(order).not.toEqual([...order].sort((a, b) => a - b));
    expect(created[3]!.at - created[0]!.at).toBeGreaterThanOrEqual(4 * second);
  });

  it('ORCH-86: an update that also scales down replaces the remaining slots in sorted order', () => {
    const w = world(6, { Parallelism: 1 });
    const created = creations(w);
    w.swarm.updateService(w.id, (spec) => ({
      ...spec,
      Mode: { Replicated: { Replicas: 4 } },
      TaskTemplate: { ContainerSpec: { Image: 'good:2' } },
    }));
    w.swarm.run(minute);
    expect(created.map(({ slot }) => slot)).toEqual([1, 2, 3, 4]);
  });

  it('ORCH-24, ORCH-86: an update skips the slots that it scales away, even with start-first', () => {
    const w = world(5, { Parallelism: 0, Order: 'start-first' });
    const created = creations(w);
    w.swarm.updateService(w.id, (spec) => ({
      ...spec,
      Mode: { Replicated: { Replicas: 2 } },
      TaskTemplate: { ContainerSpec: { Image: 'good:2' } },
    }));
    w.swarm.run(minute);
    expect(created.map(({ slot }) => slot)).toEqual([1, 2]);
  });

  it("ORCH-87: an update keeps a task that was restarted with the new spec before its slot's turn", () => {
    const w = world(3, { Parallelism: 1, Delay: seconds(20) });
    const created = creations(w);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    const [old] = withImage(w, images.good);
    w.swarm.fail(old!.ID);
    w.swarm.run(8 * second);
    const restarted = withImage(w, 'good:2').find((task) => task.Slot === old!.Slot)!;
    expect(restarted.Status.State).toBe('running');
    until(w, () => status(w) === 'completed');
    expect(w.swarm.task(restarted.ID).DesiredState).toBe('running');
    expect(created).toHaveLength(3);
  });

  it("ORCH-87, ORCH-55: an update doesn't shorten the restart delay of a slot that failed before its turn", () => {
    const w = world(3, { Parallelism: 1, Delay: seconds(2) });
    const slow = (template: TaskSpec): TaskSpec => ({ ...template, RestartPolicy: { Delay: seconds(30) } });
    w.swarm.updateTemplate(w.id, slow);
    until(w, () => status(w) === 'completed');
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(millisecond);
    for (const task of withImage(w, images.good)) w.swarm.fail(task.ID);
    w.swarm.run(25 * second);
    expect(status(w)).toBe('completed');
    expect(withImage(w, 'good:2').map((task) => task.DesiredState)).toEqual(['running', 'ready', 'ready']);
    w.swarm.run(6 * second);
    expect(w.swarm.running(w.id)).toHaveLength(3);
  });

  it('ORCH-87: with start-first, a slot restarted before its turn has an extra task until the update ends', () => {
    const w = world(2, { Parallelism: 1, Delay: seconds(12), Order: 'start-first' });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(2 * second);
    w.swarm.fail(withImage(w, images.good)[0]!.ID);
    w.swarm.run(15 * second);
    expect(w.swarm.running(w.id)).toHaveLength(3);
    expect(status(w)).toBe('updating');
    w.swarm.run(minute);
    expect(w.swarm.running(w.id)).toHaveLength(2);
    expect(status(w)).toBe('completed');
  });

  it('ORCH-87: an update starts an up-to-date task that is waiting at READY, instead of creating another', () => {
    const w = world(1);
    const [old] = w.swarm.live(w.id);
    w.swarm.stopLoops();
    // Set up the state that an updater left when its leader was lost.
    const { Version, CreatedAt, UpdatedAt, ...rest } = old!;
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    const service = w.swarm.service(w.id);
    const Spec = { ...service.Spec.TaskTemplate, RestartPolicy: { Delay: seconds(300) } };
    w.swarm.store.update((tx) => {
      tx.update('service', { ...service, Spec: { ...service.Spec, TaskTemplate: Spec } });
      const Status = { State: 'assigned' as const, Timestamp: w.swarm.sim.timestamp };
      const parked = { ...rest, ID: 'parked', Spec, SpecVersion: service.SpecVersion, Status };
      tx.create('task', { ...parked, DesiredState: 'ready' });
    });
    w.swarm.startLoops();
    w.swarm.run(5 * second);
    expect(w.swarm.running(w.id).map((task) => task.ID)).toEqual(['parked']);
    expect(w.swarm.task(old!.ID).DesiredState).toBe('shutdown');
  });

  it('ORCH-88: stop-first creates the new task and stops the old in one transaction, and starts the new one afterwards', () => {
    const w = world(1, { Parallelism: 1 }, { stopTime: 4 * second });
    const [old] = w.swarm.live(w.id);
    const commits: string[][] = [];
    w.swarm.store.observe(['task'], (changes) => {
      commits.push(changes.map((change) => `${change.action} ${(change.object as StoredTask).DesiredState}`));
    });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    expect(commits[0]).toEqual(['create ready', 'update shutdown']);
    expect(w.swarm.states(w.id)).toEqual(['1 ready/ready', '1 running/shutdown']);
    w.swarm.run(2 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 running/running', '1 shutdown/shutdown']);
    expect(w.swarm.task(old!.ID).DesiredState).toBe('shutdown');
  });

  it('ORCH-88: stop-first waits at most a minute for the old task, and not at all if its node is down', () => {
    const down = world(1, { Parallelism: 1 }, { stopTime: 4 * second });
    // Pause the node, so that the new task goes elsewhere.
    down.swarm.setAvailability(down.swarm.live(down.id)[0]!.NodeID!, 'pause');
    down.swarm.setImage(down.id, 'good:2');
    down.swarm.run(millisecond);
    down.swarm.powerOff(down.swarm.tasks(down.id).find((task) => task.DesiredState === 'shutdown')!.NodeID!);
    down.swarm.run(millisecond);
    expect(withImage(down, 'good:2')[0]!.DesiredState).toBe('running');

    const slow = world(1, { Parallelism: 1 }, { stopTime: 100 * second });
    slow.swarm.setImage(slow.id, 'good:2');
    const waited = until(slow, () => withImage(slow, 'good:2')[0]?.DesiredState === 'running');
    expect(waited).toBeGreaterThan(59 * second);
    expect(waited).toBeLessThan(61 * second);
  });

  it('ORCH-88: start-first stops the old task only when the new one is RUNNING', () => {
    const w = world(1, { Parallelism: 1, Order: 'start-first' }, { startTime: 3 * second });
    w.swarm.run(5 * second);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(2 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 ready/running', '1 running/running']);
    w.swarm.run(3 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 running/running', '1 shutdown/shutdown']);
  });

  it("ORCH-89: an update waits indefinitely for a new task that can't be scheduled", () => {
    const w = world(2, { Parallelism: 1 });
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, Placement: { Constraints: ['node.labels.no==x'] } }));
    w.swarm.run(60 * minute);
    expect(status(w)).toBe('updating');
    expect(w.swarm.running(w.id)).toHaveLength(1);
    w.swarm.setLabels('n1', { no: 'x' });
    w.swarm.run(minute);
    expect(status(w)).toBe('completed');
    expect(w.swarm.running(w.id).map((task) => task.NodeID)).toEqual(['n1', 'n1']);
  });

  it('ORCH-89: one waiting slot keeps an update from completing, even if all other slots are done', () => {
    const w = world(1);
    const id = w.swarm.createService({ Mode: { Global: {} }, UpdateConfig: { Parallelism: 0 } });
    w.swarm.run(2 * second);
    w.swarm.changeNode('n2', () => ({ Status: { State: 'unknown' } }));
    w.swarm.run(millisecond);
    w.swarm.setImage(id, 'good:2');
    w.swarm.run(10 * minute);
    expect(w.swarm.running(id).map((task) => task.Spec.ContainerSpec!.Image)).toEqual(['good:2', 'good:2']);
    expect(w.swarm.service(id).UpdateStatus?.State).toBe('updating');
    w.swarm.changeNode('n2', () => ({ Status: { State: 'ready' } }));
    w.swarm.run(minute);
    expect(w.swarm.service(id).UpdateStatus?.State).toBe('completed');
  });

  it('ORCH-89: with start-first a new task that fails leaves the old one running', () => {
    const w = world(1, { Parallelism: 1, Order: 'start-first', FailureAction: 'pause' });
    const [old] = w.swarm.live(w.id);
    w.swarm.setImage(w.id, images.crashing);
    w.swarm.run(3 * second);
    expect(w.swarm.task(old!.ID).DesiredState).toBe('running');
  });

  it('ORCH-93: an update completes when the monitor period after its last slot ends', () => {
    const duration = (config: UpdateConfig): Micros => {
      const w = world(1, config);
      w.swarm.setImage(w.id, 'good:2');
      until(w, () => withImage(w, 'good:2')[0]?.Status.State === 'running');
      const waited = until(w, () => status(w) === 'completed');
      expect(w.swarm.service(w.id).UpdateStatus).toMatchObject({ Message: 'update completed' });
      return Math.round(waited / second);
    };
    expect(duration({ Parallelism: 1 })).toBe(5);
    expect(duration({ Parallelism: 1, Monitor: seconds(8) })).toBe(8);
    expect(duration({ Parallelism: 1, Delay: seconds(2) })).toBe(7);
    // The delay is at least the monitor period, so monitoring lasts the delay plus one second.
    expect(duration({ Parallelism: 1, Delay: seconds(6) })).toBe(13);
    expect(duration({ Parallelism: 1, Delay: seconds(5) })).toBe(11);
  });

  it('ORCH-95: a manual rollback restores the previous image and ends in rollback_completed', () => {
    const w = world(2);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(minute);
    const service = w.swarm.service(w.id);
    w.swarm.store.update((tx) =>
      tx.update('service', {
        ...service,
        Spec: service.PreviousSpec!,
        SpecVersion: service.PreviousSpecVersion!,
        PreviousSpec: service.Spec,
        PreviousSpecVersion: service.SpecVersion,
        UpdateStatus: {
          State: 'rollback_started',
          StartedAt: w.swarm.sim.timestamp,
          Message: 'manually requested rollback',
        },
      }),
    );
    w.swarm.run(minute);
    expect(withImage(w, images.good)).toHaveLength(2);
    expect(status(w)).toBe('rollback_completed');
  });

  it('ORCH-96: scaling during an update restarts the update, which then replaces the remaining old tasks', () => {
    const w = world(4, { Parallelism: 1, Delay: seconds(2) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    w.swarm.scale(w.id, 6);
    w.swarm.run(millisecond);
    expect(status(w)).toBe('updating');
    w.swarm.run(minute);
    expect(withImage(w, 'good:2')).toHaveLength(6);
    expect(w.swarm.running(w.id)).toHaveLength(6);
    expect(status(w)).toBe('completed');
  });

  it('ORCH-27: deleting a service ends its running update', () => {
    const w = world(4, { Parallelism: 1, Delay: seconds(2) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    w.swarm.removeService(w.id);
    w.swarm.run(10 * second);
    expect(w.swarm.tasks(w.id)).toEqual([]);
    expect(w.swarm.sim.next).toBeUndefined();
  });

  it('ORCH-59: a running update stops creating tasks when its leader stops', () => {
    const w = world(4, { Parallelism: 1, Delay: seconds(2) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(3 * second);
    const created = creations(w);
    w.swarm.stopLoops();
    w.swarm.run(minute);
    expect(created).toEqual([]);
    expect(status(w)).toBe('updating');
    expect(w.swarm.sim.next).toBeUndefined();
  });

  it('ORCH-59: a new leader finishes an interrupted update', () => {
    const w = world(4, { Parallelism: 1, Delay: seconds(2) });
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(4 * second);
    w.swarm.changeLeader(5 * second);
    w.swarm.run(minute);
    expect(withImage(w, 'good:2')).toHaveLength(4);
    expect(status(w)).toBe('completed');
  });
});
