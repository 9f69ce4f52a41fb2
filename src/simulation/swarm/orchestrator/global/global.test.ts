import { describe, expect, it } from 'vitest';
import type { RestartPolicy } from '../../../../api';
import { millisecond, minute, second } from '../../../runtime';
import { FakeSwarm, images } from '../testing/fake-swarm';

interface World {
  readonly swarm: FakeSwarm;
  readonly id: string;
}

function world(options: { Constraints?: string[]; RestartPolicy?: RestartPolicy; nodes?: number } = {}): World {
  const swarm = new FakeSwarm();
  swarm.addNodes(options.nodes ?? 3);
  const id = swarm.createService({
    Mode: { Global: {} },
    template: {
      ContainerSpec: { Image: images.good },
      ...(options.Constraints && { Placement: { Constraints: options.Constraints } }),
      ...(options.RestartPolicy && { RestartPolicy: options.RestartPolicy }),
    },
  });
  swarm.run(2 * second);
  return { swarm, id };
}

function nodesOf({ swarm, id }: World): (string | undefined)[] {
  return swarm
    .running(id)
    .map((task) => task.NodeID)
    .sort();
}

describe('global services', () => {
  it('ORCH-30: a global service has one task on each node, with a node ID and no slot', () => {
    const w = world();
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
    expect(w.swarm.tasks(w.id).every((task) => task.Slot === undefined)).toBe(true);
    w.swarm.addNode('n4');
    w.swarm.run(2 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3', 'n4']);
  });

  it('ORCH-30: a global service skips nodes that are drained, DOWN, paused or fail its constraints', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(5);
    swarm.setAvailability('n1', 'drain');
    swarm.powerOff('n2');
    swarm.setAvailability('n3', 'pause');
    swarm.setLabels('n4', { skip: 'yes' });
    const id = swarm.createService({
      Mode: { Global: {} },
      template: { Placement: { Constraints: ['node.labels.skip!=yes'] } },
    });
    swarm.run(2 * second);
    expect(swarm.tasks(id).map((task) => task.NodeID)).toEqual(['n5']);
  });

  it('ORCH-31: UNKNOWN and DISCONNECTED nodes get a global task, which stays PENDING', () => {
    const swarm = new FakeSwarm();
    swarm.addNode('n1', { Status: { State: 'unknown' } });
    swarm.addNode('n2', { Status: { State: 'disconnected' } });
    const id = swarm.createService({ Mode: { Global: {} } });
    swarm.run(2 * second);
    expect(swarm.states(id)).toEqual(['n1 pending/running', 'n2 pending/running']);
  });

  it('ORCH-32: a drained or DOWN node has its global task shut down, and gets a new one when it returns', () => {
    const w = world();
    w.swarm.setAvailability('n1', 'drain');
    w.swarm.powerOff('n2');
    w.swarm.run(2 * second);
    expect(w.swarm.states(w.id)).toEqual(['n1 shutdown/shutdown', 'n2 running/shutdown', 'n3 running/running']);
    w.swarm.setAvailability('n1', 'active');
    w.swarm.powerOn('n2');
    w.swarm.run(2 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
    expect(w.swarm.tasks(w.id)).toHaveLength(5);
  });

  it('ORCH-32: with restart policy none, a reactivated node gets no new global task', () => {
    const w = world({ RestartPolicy: { Condition: 'none' } });
    w.swarm.setAvailability('n1', 'drain');
    w.swarm.run(2 * second);
    w.swarm.setAvailability('n1', 'active');
    w.swarm.run(minute);
    expect(nodesOf(w)).toEqual(['n2', 'n3']);
  });

  it('ORCH-32: the global tasks of a deleted node are deleted', () => {
    const w = world();
    w.swarm.removeNode('n2');
    w.swarm.run(millisecond);
    expect(w.swarm.tasks(w.id).map((task) => task.NodeID)).toEqual(['n1', 'n3']);
  });

  it('ORCH-30: a new or changed node gets tasks only of the global services whose constraints it meets', () => {
    const w = world({ Constraints: ['node.labels.zone==a'] });
    const everywhere = w.swarm.createService({ Mode: { Global: {} } });
    w.swarm.addNode('n4');
    w.swarm.run(2 * second);
    expect(w.swarm.tasks(w.id)).toEqual([]);
    expect(w.swarm.running(everywhere)).toHaveLength(4);
    w.swarm.setLabels('n4', { zone: 'a' });
    w.swarm.run(2 * second);
    expect(nodesOf(w)).toEqual(['n4']);
  });

  it('ORCH-28, ORCH-32: draining or deleting a node moves its replicated tasks, but not its global tasks', () => {
    const w = world({ nodes: 2 });
    const Mode = { Replicated: { Replicas: 2 } };
    const id = w.swarm.createService({ Mode });
    w.swarm.run(2 * second);
    w.swarm.setAvailability('n1', 'drain');
    w.swarm.run(5 * second);
    expect(w.swarm.running(id).map((task) => task.NodeID)).toEqual(['n2', 'n2']);
    expect(nodesOf(w)).toEqual(['n2']);
    w.swarm.setAvailability('n1', 'active');
    w.swarm.removeNode('n2');
    w.swarm.run(10 * second);
    expect(w.swarm.running(id).map((task) => task.NodeID)).toEqual(['n1', 'n1']);
    // A lost replicated task stays in the history, but a lost global task is deleted.
    expect(w.swarm.tasks(id).some((task) => task.Status.State === 'orphaned')).toBe(true);
    expect(new Set(w.swarm.tasks(w.id).map((task) => task.NodeID))).toEqual(new Set(['n1']));
  });

  it('ORCH-33: a paused node keeps its global task, which is neither restarted nor updated', () => {
    const w = world();
    w.swarm.setAvailability('n1', 'pause');
    w.swarm.setAvailability('n2', 'pause');
    const kept = w.swarm.live(w.id).find((task) => task.NodeID === 'n1')!;
    w.swarm.fail(w.swarm.live(w.id).find((task) => task.NodeID === 'n2')!.ID);
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(minute);
    expect(w.swarm.task(kept.ID)).toMatchObject({ DesiredState: 'running', Status: { State: 'running' } });
    expect(w.swarm.tasks(w.id).filter((task) => task.NodeID === 'n2')).toHaveLength(1);
    expect(w.swarm.states(w.id)).toContain('n2 failed/shutdown');
    expect(w.swarm.live(w.id).find((task) => task.NodeID === 'n3')!.Spec.ContainerSpec!.Image).toBe('good:2');
  });

  it("ORCH-33: a global task isn't restarted on a node that no longer meets the constraints", () => {
    const w = world({ Constraints: ['node.labels.skip!=yes'] });
    w.swarm.setLabels('n1', { skip: 'yes' });
    w.swarm.run(minute);
    // The enforcer rejected the task on n1.
    expect(w.swarm.states(w.id)).toEqual(['n1 rejected/shutdown', 'n2 running/running', 'n3 running/running']);
    w.swarm.setLabels('n1', {});
    w.swarm.run(2 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
  });

  it("ORCH-34: updating a global service shuts down tasks on nodes that don't match, and updates the others", () => {
    const w = world();
    w.swarm.setLabels('n1', { zone: 'a' });
    w.swarm.setLabels('n2', { zone: 'a' });
    const before = w.swarm.live(w.id).map((task) => task.ID);
    w.swarm.updateTemplate(w.id, (template) => ({
      ...template,
      Placement: { Constraints: ['node.labels.zone==a'] },
    }));
    w.swarm.run(2 * second);
    // The tasks that meet the new constraint aren't dirty.
    expect(w.swarm.live(w.id).map((task) => task.ID)).toEqual(before.slice(0, 2));
    expect(w.swarm.states(w.id)).toContain('n3 shutdown/shutdown');
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(millisecond);
    expect(w.swarm.service(w.id).UpdateStatus?.State).toBe('updating');
    expect(w.swarm.live(w.id).filter((task) => task.Spec.ForceUpdate === 1)).toHaveLength(1);
    w.swarm.run(minute);
    expect(nodesOf(w)).toEqual(['n1', 'n2']);
    expect(w.swarm.running(w.id).every((task) => task.Spec.ForceUpdate === 1)).toBe(true);
    expect(w.swarm.service(w.id).UpdateStatus?.State).toBe('completed');
  });

  it('ORCH-35: a reactivated node gets an up-to-date global task immediately, ignoring the update config', () => {
    const w = world();
    for (const node of ['n1', 'n2', 'n3']) w.swarm.setAvailability(node, 'pause');
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(second);
    expect(w.swarm.service(w.id).UpdateStatus).toBeUndefined();
    for (const node of ['n1', 'n2', 'n3']) w.swarm.setAvailability(node, 'active');
    w.swarm.run(millisecond);
    expect(w.swarm.live(w.id).map((task) => task.Spec.ContainerSpec!.Image)).toEqual(Array(3).fill('good:2'));
    w.swarm.run(2 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
    expect(w.swarm.service(w.id).UpdateStatus).toBeUndefined();
  });

  it("ORCH-32: a global service's update creates no task on a node that was drained before its turn", () => {
    const w = world();
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(millisecond);
    const begun = w.swarm.live(w.id).find((task) => task.Spec.ContainerSpec!.Image === 'good:2')!.NodeID;
    const other = ['n1', 'n2', 'n3'].find((node) => node !== begun)!;
    w.swarm.setAvailability(other, 'drain');
    w.swarm.run(minute);
    expect(w.swarm.tasks(w.id).filter((task) => task.NodeID === other)).toHaveLength(1);
    expect(w.swarm.service(w.id).UpdateStatus?.State).toBe('completed');
  });

  it('ORCH-89: a start-first update of a global service stalls on a node that was drained before its turn', () => {
    const w = world();
    w.swarm.updateService(w.id, (spec) => ({ ...spec, UpdateConfig: { Parallelism: 1, Order: 'start-first' } }));
    w.swarm.setImage(w.id, 'good:2');
    w.swarm.run(millisecond);
    const begun = w.swarm.live(w.id).find((task) => task.Spec.ContainerSpec!.Image === 'good:2')!.NodeID;
    const other = ['n1', 'n2', 'n3'].find((node) => node !== begun)!;
    w.swarm.setAvailability(other, 'drain');
    w.swarm.run(minute);
    expect(w.swarm.states(w.id)).toContain(`${other} pending/running`);
    expect(w.swarm.service(w.id).UpdateStatus?.State).toBe('updating');
    w.swarm.setAvailability(other, 'active');
    w.swarm.run(minute);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
    expect(w.swarm.service(w.id).UpdateStatus?.State).toBe('completed');
  });

  it("ORCH-36: a global task that is deleted from the store isn't recreated", () => {
    const w = world();
    w.swarm.store.update((tx) => tx.remove('task', w.swarm.live(w.id)[0]!.ID));
    w.swarm.run(minute);
    expect(w.swarm.tasks(w.id)).toHaveLength(2);
  });

  it('ORCH-27: deleting a global service removes its tasks', () => {
    const w = world();
    w.swarm.removeService(w.id);
    w.swarm.run(millisecond);
    expect(w.swarm.tasks(w.id).every((task) => task.DesiredState === 'remove')).toBe(true);
    w.swarm.run(5 * second);
    expect(w.swarm.tasks(w.id)).toEqual([]);
  });

  it('ORCH-59: a new leader shuts down global tasks on nodes that went down, and restarts failed ones', () => {
    const w = world();
    w.swarm.stopLoops();
    w.swarm.powerOff('n1');
    w.swarm.fail(w.swarm.live(w.id).find((task) => task.NodeID === 'n2')!.ID);
    w.swarm.run(second);
    w.swarm.startLoops();
    w.swarm.run(10 * second);
    expect(w.swarm.states(w.id)).toEqual([
      'n1 running/shutdown',
      'n2 failed/shutdown',
      'n2 running/running',
      'n3 running/running',
    ]);
  });
});
