import { describe, expect, it } from 'vitest';
import { millisecond, minute, second } from '../../../runtime';
import type { StoredTask } from '../../objects';
import { FakeSwarm, images } from '../testing/fake-swarm';
import { slotsByKeepOrder } from './scale-down';

function swarmWith(replicas: number, nodes = 3): { swarm: FakeSwarm; id: string } {
  const swarm = new FakeSwarm();
  swarm.addNodes(nodes);
  const id = swarm.createService({ Mode: { Replicated: { Replicas: replicas } } });
  swarm.run(2 * second);
  return { swarm, id };
}

function slotsOf(swarm: FakeSwarm, id: string): number[] {
  return swarm
    .live(id)
    .map((task) => task.Slot ?? 0)
    .sort((a, b) => a - b);
}

describe('replicated services', () => {
  it("ORCH-20: a replicated service's slots are numbered from 1", () => {
    const { swarm, id } = swarmWith(3);
    expect(slotsOf(swarm, id)).toEqual([1, 2, 3]);
    expect(swarm.running(id)).toHaveLength(3);
  });

  it('ORCH-4: a service has one replica by default, and none if Replicas is 0', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const one = swarm.createService({ Mode: { Replicated: {} } });
    const none = swarm.createService({ Mode: { Replicated: { Replicas: 0 } } });
    swarm.run(second);
    expect(swarm.running(one)).toHaveLength(1);
    expect(swarm.tasks(none)).toHaveLength(0);
  });

  it("ORCH-21: under on-failure, a completed task keeps its slot, and reconciliation doesn't recreate it", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({
      template: { ContainerSpec: { Image: images.finishing }, RestartPolicy: { Condition: 'on-failure' } },
      Mode: { Replicated: { Replicas: 2 } },
    });
    swarm.run(10 * second);
    expect(swarm.states(id)).toEqual(['1 complete/shutdown', '2 complete/shutdown']);
    swarm.updateService(id, (spec) => ({ ...spec, Labels: { touched: 'yes' } }));
    swarm.run(20 * second);
    expect(swarm.states(id)).toEqual(['1 complete/shutdown', '2 complete/shutdown']);
    swarm.scale(id, 3);
    swarm.run(20 * second);
    expect(swarm.states(id)).toEqual(['1 complete/shutdown', '2 complete/shutdown', '3 complete/shutdown']);
  });

  it("ORCH-21: as in Docker, under restart policy none, scaling up doesn't refill a slot whose task is still stopping", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({
      template: { ContainerSpec: { Image: images.good }, RestartPolicy: { Condition: 'none' } },
      Mode: { Replicated: { Replicas: 3 } },
    });
    swarm.run(2 * second);
    swarm.scale(id, 1);
    swarm.run(millisecond);
    swarm.scale(id, 3);
    swarm.run(minute);
    expect(swarm.states(id)).toEqual(['1 running/running']);
    swarm.updateService(id, (spec) => ({ ...spec, Labels: { look: 'again' } }));
    swarm.run(minute);
    expect(slotsOf(swarm, id)).toEqual([1, 2, 3]);
  });

  it("ORCH-21: the restart policy of a slot's newest ended task decides whether the slot is refilled", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({
      template: { ContainerSpec: { Image: images.good }, RestartPolicy: { Condition: 'any' } },
    });
    const end = (Condition: 'any' | 'none'): void => {
      swarm.updateTemplate(id, (template) => ({ ...template, RestartPolicy: { Condition } }));
      swarm.run(10 * second);
      // Shut the task down directly, so that the orchestrator doesn't restart it.
      const [task] = swarm.live(id);
      swarm.store.update((tx) => tx.update('task', { ...task!, DesiredState: 'shutdown' }));
      swarm.run(10 * second);
      swarm.updateService(id, (spec) => ({ ...spec, Labels: { after: Condition } }));
      swarm.run(10 * second);
    };
    end('none');
    expect(swarm.running(id)).toHaveLength(0);
    end('any');
    expect(swarm.running(id)).toHaveLength(1);
  });

  it('ORCH-21: a rollback refills a slot whose task has ended, even under restart policy none', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({
      template: { ContainerSpec: { Image: images.finishing }, RestartPolicy: { Condition: 'none' } },
    });
    swarm.run(5 * second);
    expect(swarm.states(id)).toEqual(['1 complete/shutdown']);
    const service = swarm.service(id);
    swarm.store.update((tx) =>
      tx.update('service', { ...service, UpdateStatus: { State: 'rollback_started', Message: 'by hand' } }),
    );
    swarm.run(millisecond);
    expect(swarm.live(id)).toHaveLength(1);
  });

  it('ORCH-22: a deleted task is replaced if it was meant to run, but not if it was shut down', () => {
    const { swarm, id } = swarmWith(2);
    swarm.store.update((tx) => tx.remove('task', swarm.live(id)[0]!.ID));
    swarm.run(2 * second);
    expect(slotsOf(swarm, id)).toEqual([1, 2]);
    swarm.fail(swarm.live(id)[0]!.ID);
    swarm.run(10 * second);
    const before = swarm.tasks(id).length;
    swarm.store.update((tx) => tx.remove('task', swarm.tasks(id).find((t) => t.DesiredState === 'shutdown')!.ID));
    swarm.run(10 * second);
    expect(swarm.tasks(id)).toHaveLength(before - 1);
  });

  it('ORCH-23: scaling up fills the lowest free slots and leaves existing tasks unchanged', () => {
    const { swarm, id } = swarmWith(4);
    const kept = swarm.live(id).map((task) => task.ID);
    swarm.scale(id, 2);
    swarm.run(3 * second);
    expect(slotsOf(swarm, id)).toEqual([1, 2]);
    swarm.scale(id, 5);
    swarm.run(3 * second);
    expect(slotsOf(swarm, id)).toEqual([1, 2, 3, 4, 5]);
    expect(swarm.live(id).filter((task) => kept.includes(task.ID))).toHaveLength(2);
    expect(swarm.service(id).UpdateStatus).toBeUndefined();
  });

  it('ORCH-23: scaling up keeps the history of a reused slot, and deletes the tasks of other dead slots', () => {
    const { swarm, id } = swarmWith(4);
    // Create history in slots 3 and 4, too little for the reaper to act.
    for (const task of swarm.live(id).filter((t) => (t.Slot ?? 0) >= 3)) swarm.fail(task.ID);
    swarm.run(10 * second);
    swarm.scale(id, 2);
    swarm.run(3 * second);
    expect(swarm.states(id).filter((state) => state.startsWith('3') || state.startsWith('4'))).toEqual([
      '3 failed/shutdown',
      '4 failed/shutdown',
    ]);
    swarm.scale(id, 3);
    swarm.run(millisecond);
    expect(swarm.tasks(id).filter((task) => task.Slot === 3)).toHaveLength(2);
    expect(swarm.tasks(id).filter((task) => task.Slot === 4)).toHaveLength(0);
  });

  it('ORCH-23: reconciliation deletes the tasks of dead slots even if the replica count is already right', () => {
    const { swarm, id } = swarmWith(3);
    swarm.fail(swarm.live(id).find((task) => task.Slot === 3)!.ID);
    swarm.run(10 * second);
    swarm.scale(id, 2);
    swarm.run(3 * second);
    expect(swarm.states(id)).toContain('3 failed/shutdown');
    swarm.updateService(id, (spec) => ({ ...spec, Labels: { look: 'again' } }));
    swarm.run(millisecond);
    expect(swarm.states(id)).toEqual(['1 running/running', '2 running/running']);
  });

  it('ORCH-24: scaling down first removes slots with several tasks or without a node, whatever their number', () => {
    const { swarm, id } = swarmWith(4, 1);
    const [one, two, three, four] = swarm.live(id) as [StoredTask, StoredTask, StoredTask, StoredTask];
    const { NodeID, ...unplaced } = two;
    const starting = { ...one, Status: { ...one.Status, State: 'starting' as const } };
    const order = slotsByKeepOrder([[one, starting], [unplaced], [three], [four]]);
    expect(order.map(([task]) => task?.Slot)).toEqual([3, 4, 1, 2]);
  });

  it('ORCH-24: scaling down removes tasks from the most loaded nodes first, highest slot numbers first', () => {
    const { swarm, id } = swarmWith(6, 1);
    swarm.addNode('n2');
    swarm.scale(id, 8);
    swarm.run(2 * second);
    // Node n1 has slots 1 to 6, and n2 has 7 and 8.
    swarm.scale(id, 4);
    swarm.run(2 * second);
    expect(slotsOf(swarm, id)).toEqual([1, 2, 7, 8]);
  });

  it('ORCH-24: scaling down removes pending tasks before running ones', () => {
    const { swarm, id } = swarmWith(2, 2);
    swarm.setAvailability('n1', 'pause');
    swarm.setAvailability('n2', 'pause');
    swarm.scale(id, 4);
    swarm.run(2 * second);
    expect(swarm.states(id)).toContain('3 pending/running');
    swarm.fail(swarm.live(id).find((task) => task.Slot === 1)!.ID);
    swarm.run(6 * second);
    // Slot 1 now waits for a node, like slots 3 and 4.
    swarm.scale(id, 1);
    swarm.run(second);
    expect(slotsOf(swarm, id)).toEqual([2]);
  });

  it('ORCH-25: among equally loaded nodes, scaling down keeps running tasks first, then lower slot numbers', () => {
    const { swarm, id } = swarmWith(30, 30);
    const slots = swarm
      .live(id)
      .map((task) => [task])
      .reverse();
    const order = slotsByKeepOrder(slots).map(([task]) => task?.Slot);
    expect(order).toEqual(Array.from({ length: 30 }, (_, index) => index + 1));
    const third = swarm.task(swarm.live(id).find((task) => task.Slot === 3)!.ID);
    const starting = { ...third, Status: { ...third.Status, State: 'starting' as const } };
    const mixed = slots.map(([task]) => [task!.ID === third.ID ? starting : task!]);
    expect(slotsByKeepOrder(mixed).at(-1)?.[0]?.Slot).toBe(3);
  });

  it('ORCH-26: scaling down stops the surplus tasks and deletes them, without keeping them as history', () => {
    const { swarm, id } = swarmWith(3);
    swarm.scale(id, 1);
    swarm.run(millisecond);
    expect(swarm.states(id)).toEqual(['1 running/running', '2 running/remove', '3 running/remove']);
    swarm.run(2 * second);
    expect(swarm.states(id)).toEqual(['1 running/running']);
  });

  it('ORCH-27: deleting a service removes all its tasks, including ended ones, and frees its name', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({ Name: 'web', Mode: { Replicated: { Replicas: 2 } } });
    swarm.run(2 * second);
    swarm.fail(swarm.live(id)[0]!.ID);
    swarm.run(second);
    swarm.removeService(id);
    const again = swarm.createService({ Name: 'web' });
    swarm.run(millisecond);
    expect(new Set(swarm.tasks(id).map((task) => task.DesiredState))).toEqual(new Set(['remove']));
    swarm.run(10 * second);
    expect(swarm.tasks(id)).toEqual([]);
    expect(swarm.running(again)).toHaveLength(1);
  });

  it('ORCH-28: tasks on a node that is down, drained or removed are replaced on other nodes', () => {
    for (const lose of [
      (swarm: FakeSwarm) => swarm.powerOff('n1'),
      (swarm: FakeSwarm) => swarm.setAvailability('n1', 'drain'),
      (swarm: FakeSwarm) => swarm.removeNode('n1'),
    ]) {
      const { swarm, id } = swarmWith(4, 2);
      expect(swarm.live(id).filter((task) => task.NodeID === 'n1')).toHaveLength(2);
      lose(swarm);
      swarm.run(10 * second);
      expect(swarm.running(id).map((task) => task.NodeID)).toEqual(['n2', 'n2', 'n2', 'n2']);
      expect(slotsOf(swarm, id)).toEqual([1, 2, 3, 4]);
    }
  });

  it('ORCH-28: UNKNOWN and DISCONNECTED nodes keep their tasks, and so do paused ones', () => {
    const { swarm, id } = swarmWith(3);
    const before = swarm.live(id).map((task) => task.ID);
    swarm.changeNode('n1', () => ({ Status: { State: 'unknown' } }));
    swarm.changeNode('n2', () => ({ Status: { State: 'disconnected' } }));
    swarm.setAvailability('n3', 'pause');
    swarm.run(minute);
    expect(swarm.live(id).map((task) => task.ID)).toEqual(before);
  });

  it('ORCH-28: a task is replaced if its node is drained right after the task was assigned', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(2);
    const id = swarm.createService({});
    swarm.run(millisecond);
    const task = swarm.live(id)[0]!;
    expect(task.Status.State).toBe('assigned');
    swarm.setAvailability(task.NodeID!, 'drain');
    swarm.run(5 * second);
    expect(swarm.running(id)).toHaveLength(1);
    expect(swarm.running(id)[0]!.NodeID).not.toBe(task.NodeID);
  });

  it("ORCH-29: tasks aren't rebalanced when a node returns or joins", () => {
    const { swarm, id } = swarmWith(4, 2);
    swarm.powerOff('n1');
    swarm.run(10 * second);
    const before = swarm.live(id).map((task) => task.ID);
    swarm.powerOn('n1');
    swarm.addNode('n3');
    swarm.run(minute);
    expect(swarm.live(id).map((task) => task.ID)).toEqual(before);
    expect(new Set(swarm.live(id).map((task) => task.NodeID))).toEqual(new Set(['n2']));
  });

  it('ORCH-22: one failed task in a service of 200 replicas causes fewer than 12 task writes', () => {
    const { swarm, id } = swarmWith(200, 10);
    let writes = 0;
    swarm.store.observe(['task'], (changes) => {
      writes += changes.length;
    });
    swarm.fail(swarm.live(id)[100]!.ID);
    swarm.run(20 * second);
    expect(swarm.running(id)).toHaveLength(200);
    expect(writes).toBeLessThan(12);
  });
});
