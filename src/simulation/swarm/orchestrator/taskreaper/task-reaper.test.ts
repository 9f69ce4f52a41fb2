import { describe, expect, it } from 'vitest';
import type { RestartPolicy, TaskState } from '../../../../api';
import { hour, millisecond, minute, second } from '../../../runtime';
import type { StoredTask } from '../../objects';
import { FakeSwarm, images } from '../testing/fake-swarm';
import { historyLimit, surplusHistory } from './history';
import { TaskReaper } from './task-reaper';

interface World {
  readonly swarm: FakeSwarm;
  readonly id: string;
}

function failing(limit: number, RestartPolicy: RestartPolicy = {}): World {
  const swarm = new FakeSwarm();
  swarm.addNodes(1);
  swarm.setHistoryLimit(limit);
  const id = swarm.createService({
    template: { ContainerSpec: { Image: images.crashing }, RestartPolicy: { Delay: 1e9, ...RestartPolicy } },
  });
  return { swarm, id };
}

function task(id: string, state: StoredTask['Status']['State'], desired: StoredTask['DesiredState']): StoredTask {
  return {
    ID: id,
    Version: { Index: 1 },
    CreatedAt: '',
    UpdatedAt: '',
    Spec: {},
    ServiceAnnotations: { Name: 's', Labels: {} },
    Status: { State: state, Timestamp: id },
    DesiredState: desired,
  };
}

describe('task reaper', () => {
  it('ORCH-70: a slot keeps as many tasks as the history limit, including the live one', () => {
    for (const limit of [5, 2, 1]) {
      const w = failing(limit);
      w.swarm.run(minute);
      // The reaper checks a slot 250 ms after a task is created in it.
      w.swarm.run(300 * millisecond);
      expect(w.swarm.tasks(w.id).length).toBeLessThanOrEqual(limit + 1);
      expect(w.swarm.tasks(w.id).length).toBeGreaterThanOrEqual(limit);
      expect(w.swarm.live(w.id)).toHaveLength(1);
    }
  });

  it('ORCH-70: a negative history limit keeps all tasks, 0 keeps no ended ones, and MaxAttempts overrides it', () => {
    const all = failing(-1);
    all.swarm.run(minute);
    expect(all.swarm.tasks(all.id).length).toBeGreaterThan(30);

    const none = failing(0);
    none.swarm.run(20 * second + 600 * millisecond);
    expect(none.swarm.tasks(none.id).length).toBeLessThanOrEqual(2);

    const attempts = failing(2, { MaxAttempts: 6 });
    attempts.swarm.run(minute);
    expect(attempts.swarm.tasks(attempts.id)).toHaveLength(7);
    expect(historyLimit(attempts.swarm.service(attempts.id), 2)).toBe(7);
  });

  it('ORCH-70: the history limit applies to each node of a global service', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(2);
    swarm.setHistoryLimit(3);
    const id = swarm.createService({
      Mode: { Global: {} },
      template: { ContainerSpec: { Image: images.crashing }, RestartPolicy: { Delay: 1e9 } },
    });
    swarm.run(minute);
    for (const node of ['n1', 'n2']) {
      const tasks = swarm.tasks(id).filter((each) => each.NodeID === node);
      expect(tasks.length).toBeGreaterThanOrEqual(3);
      expect(tasks.length).toBeLessThanOrEqual(4);
    }
  });

  it("ORCH-71: the reaper trims a slot's history only when a task is created in that slot", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    swarm.setHistoryLimit(-1);
    const id = swarm.createService({
      template: { ContainerSpec: { Image: images.good }, RestartPolicy: { Delay: 0 } },
    });
    for (let count = 0; count < 4; count++) {
      swarm.run(2 * second);
      swarm.fail(swarm.live(id)[0]!.ID);
    }
    swarm.run(minute);
    swarm.setHistoryLimit(2);
    swarm.run(hour);
    expect(swarm.tasks(id)).toHaveLength(5);
    swarm.fail(swarm.live(id)[0]!.ID);
    swarm.run(second);
    expect(swarm.tasks(id)).toHaveLength(2);
  });

  it('ORCH-71: the reaper deletes the oldest tasks that ended or will never be assigned, and no others', () => {
    const slot = [
      task('5', 'running', 'running'),
      task('2', 'running', 'shutdown'),
      task('3', 'failed', 'shutdown'),
      task('4', 'pending', 'shutdown'),
      task('1', 'complete', 'shutdown'),
    ];
    expect(surplusHistory(slot, 5)).toEqual({ surplus: [], lookAgain: false });
    expect(surplusHistory(slot, 4)).toEqual({ surplus: ['1'], lookAgain: false });
    expect(surplusHistory(slot, 3)).toEqual({ surplus: ['1', '3'], lookAgain: false });
    expect(surplusHistory(slot, 1)).toEqual({ surplus: ['1', '3', '4'], lookAgain: true });
    expect(surplusHistory([...slot, task('0', 'assigned', 'shutdown')], 5)).toEqual({
      surplus: ['1'],
      lookAgain: false,
    });
    expect(surplusHistory(slot, -1)).toEqual({ surplus: [], lookAgain: false });
    expect(surplusHistory([task('1', 'pending', 'running'), task('2', 'ready', 'running')], 0).surplus).toEqual([]);
  });

  it('ORCH-71: the reaper checks a slot again later if one of its tasks was still stopping', () => {
    const swarm = new FakeSwarm({ stopTime: 5 * second });
    swarm.addNodes(1);
    swarm.setHistoryLimit(1);
    const id = swarm.createService({ UpdateConfig: { Parallelism: 1, Order: 'start-first' } });
    swarm.run(2 * second);
    swarm.setImage(id, 'good:2');
    swarm.run(3 * second);
    expect(swarm.tasks(id)).toHaveLength(2);
    swarm.run(5 * second);
    expect(swarm.states(id)).toEqual(['1 running/running']);
  });

  it('ORCH-72: the reaper deletes a scaled-away task within 250 ms after it stops', () => {
    const w = failing(0);
    let removed = 0;
    w.swarm.store.observe(['task'], (changes) => {
      if (changes.some((change) => change.action === 'remove')) removed = w.swarm.sim.now;
    });
    w.swarm.run(millisecond);
    const id = w.swarm.createService({});
    w.swarm.run(3 * second);
    removed = 0;
    w.swarm.scale(id, 0);
    const [last] = w.swarm.tasks(id);
    while (w.swarm.task(last!.ID).Status.State !== 'shutdown') w.swarm.run(millisecond);
    const marked = w.swarm.sim.now;
    while (w.swarm.store.get('task', last!.ID)) w.swarm.run(millisecond);
    expect(removed - marked).toBeLessThanOrEqual(250 * millisecond);
    expect(removed - marked).toBeGreaterThan(0);
  });

  it('ORCH-72: the reaper batches deletions for 250 ms, but runs immediately if more than 1000 are queued', () => {
    const reaped = (count: number): number => {
      const swarm = new FakeSwarm({ loops: (context) => [new TaskReaper(context)] });
      const from = swarm.sim.now;
      swarm.store.update((tx) => {
        for (let index = 0; index < count; index++) {
          tx.create('task', { ...task(`t${index}`, 'shutdown', 'shutdown'), ServiceID: 'none', Slot: index + 1 });
        }
      });
      swarm.store.update((tx) => {
        for (let index = 0; index < count; index++) {
          tx.update('task', { ...swarm.task(`t${index}`), DesiredState: 'remove' });
        }
      });
      while (swarm.store.get('task', 't0')) swarm.run(millisecond);
      return swarm.sim.now - from;
    };
    expect(reaped(100)).toBe(250 * millisecond);
    expect(reaped(1001)).toBe(millisecond);
  });

  it('ORCH-72: with more than 1000 slots still stopping, a task change makes the reaper check only its slot', () => {
    const swarm = new FakeSwarm({ loops: (context) => [new TaskReaper(context)] });
    const slots = 1200;
    swarm.setHistoryLimit(1);
    const id = swarm.createService({});
    const make = (name: string): void =>
      swarm.store.update((tx) => {
        for (let slot = 1; slot <= slots; slot++) {
          tx.create('task', { ...task(`${name}${slot}`, 'running', 'running'), ServiceID: id, Slot: slot });
        }
      });
    make('a');
    make('b');
    swarm.run(second);
    expect(swarm.tasks(id)).toHaveLength(2 * slots);

    let looks = 0;
    const tasksInSlot = swarm.store.tasksInSlot.bind(swarm.store);
    swarm.store.tasksInSlot = (...slot) => {
      looks++;
      return tasksInSlot(...slot);
    };
    for (let slot = 1; slot <= 50; slot++) {
      const old = swarm.task(`a${slot}`);
      const Status = { ...old.Status, State: 'shutdown' as const };
      swarm.store.update((tx) => tx.update('task', { ...old, Status }));
      swarm.run(millisecond);
      expect(swarm.store.get('task', old.ID)).toBeUndefined();
    }
    expect(looks).toBeLessThanOrEqual(150);
    // A deferred slot is checked again when one of its tasks changes.
    const last = swarm.task('b1200');
    swarm.store.update((tx) => tx.update('task', { ...last, Status: { ...last.Status, State: 'failed' } }));
    swarm.run(second);
    expect(swarm.store.get('task', last.ID)).toBeUndefined();
    expect(swarm.store.get('task', 'a1200')).toBeDefined();
  });

  it('ORCH-73: a task with desired state REMOVE is deleted once it stops, or immediately if never assigned', () => {
    const swarm = new FakeSwarm({ stopTime: 3 * second });
    swarm.addNodes(1);
    swarm.setLabels('n1', { a: 'b' });
    const id = swarm.createService({ Mode: { Replicated: { Replicas: 2 } } });
    const nowhere = swarm.createService({ template: { Placement: { Constraints: ['node.labels.a==c'] } } });
    swarm.run(2 * second);
    swarm.removeService(id);
    swarm.removeService(nowhere);
    swarm.run(second);
    expect(swarm.tasks(nowhere)).toHaveLength(0);
    expect(swarm.states(id)).toEqual(['1 running/remove', '2 running/remove']);
    swarm.run(3 * second);
    expect(swarm.tasks(id)).toHaveLength(0);
  });

  it("ORCH-73: the reaper doesn't delete an ASSIGNED task before its node has stopped it", () => {
    const swarm = new FakeSwarm({ stopTime: minute, loops: (context) => [new TaskReaper(context)] });
    for (const [id, state] of [
      ['pending', 'pending'],
      ['assigned', 'assigned'],
      ['complete', 'complete'],
    ] as const) {
      swarm.store.update((tx) => tx.create('task', { ...task(id, state, 'running'), ServiceID: 's', NodeID: 'gone' }));
      swarm.store.update((tx) => tx.update('task', { ...swarm.task(id), DesiredState: 'remove' }));
    }
    swarm.run(second);
    expect([...swarm.store.all('task')].map(({ ID }) => ID)).toEqual(['assigned']);
  });

  it('ORCH-73: tasks without a service are deleted when they are ORPHANED', () => {
    const swarm = new FakeSwarm({ loops: (context) => [new TaskReaper(context)] });
    swarm.store.update((tx) => tx.create('task', task('attachment', 'running', 'running')));
    swarm.store.update((tx) => tx.create('task', { ...task('old', 'orphaned', 'running'), ServiceID: 's' }));
    swarm.run(minute);
    expect(swarm.store.count('task')).toBe(2);
    const report = (State: TaskState): void => {
      const attachment = swarm.task('attachment');
      const Status = { ...attachment.Status, State };
      swarm.store.update((tx) => tx.update('task', { ...attachment, Status }));
      swarm.run(second);
    };
    report('failed');
    expect(swarm.store.count('task')).toBe(2);
    report('orphaned');
    expect([...swarm.store.all('task')].map((each) => each.ID)).toEqual(['old']);
  });

  it('ORCH-73: on startup, the reaper deletes the tasks that an earlier leader left to be deleted', () => {
    const swarm = new FakeSwarm({ loops: () => [] });
    swarm.store.update((tx) => {
      tx.create('task', task('attachment', 'orphaned', 'running'));
      tx.create('task', { ...task('stopped', 'shutdown', 'remove'), ServiceID: 's' });
      tx.create('task', { ...task('stopping', 'running', 'remove'), ServiceID: 's' });
    });
    swarm.startLoops((context) => [new TaskReaper(context)]);
    expect([...swarm.store.all('task')].map((each) => each.ID)).toEqual(['stopping']);
  });

  it('ORCH-74: a job keeps all its tasks, whatever the history limit', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    swarm.setHistoryLimit(1);
    const id = swarm.createService({
      Mode: { ReplicatedJob: {} },
      template: { ContainerSpec: { Image: images.crashing }, RestartPolicy: { Delay: 1e9 } },
    });
    swarm.run(minute);
    expect(swarm.tasks(id).length).toBeGreaterThan(20);
  });
});
