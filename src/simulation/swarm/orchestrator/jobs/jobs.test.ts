import { describe, expect, it } from 'vitest';
import type { RestartPolicy, ServiceMode, UpdateConfig } from '../../../../api';
import { millisecond, minute, second } from '../../../runtime';
import { FakeSwarm, images } from '../testing/fake-swarm';

interface World {
  readonly swarm: FakeSwarm;
  readonly id: string;
}

function world(
  Mode: ServiceMode,
  options: { image?: string; RestartPolicy?: RestartPolicy; nodes?: number; UpdateConfig?: UpdateConfig } = {},
): World {
  const swarm = new FakeSwarm();
  swarm.addNodes(options.nodes ?? 3);
  const id = swarm.createService({
    Mode,
    template: {
      ContainerSpec: { Image: options.image ?? images.finishing },
      ...(options.RestartPolicy && { RestartPolicy: options.RestartPolicy }),
    },
    ...(options.UpdateConfig && { UpdateConfig: options.UpdateConfig }),
  });
  swarm.run(millisecond);
  return { swarm, id };
}

function count({ swarm, id }: World, state: string): number {
  return swarm.tasks(id).filter((task) => task.Status.State === state).length;
}

function mostAtOnce(w: World, steps: number): number {
  let most = 0;
  for (let step = 0; step < steps; step++) {
    most = Math.max(most, w.swarm.tasks(w.id).filter((task) => task.Status.State !== 'complete').length);
    w.swarm.run(100 * millisecond);
  }
  return most;
}

describe('replicated jobs', () => {
  it('ORCH-40: a replicated job runs all its completions in slots from 0, at most MaxConcurrent at a time', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 5 } });
    expect(w.swarm.tasks(w.id).map((task) => task.DesiredState)).toEqual(['complete', 'complete']);
    expect(mostAtOnce(w, 100)).toBe(2);
    expect(count(w, 'complete')).toBe(5);
    expect(w.swarm.tasks(w.id).map((task) => task.Slot ?? 0)).toEqual([0, 1, 2, 3, 4]);
    expect(w.swarm.sim.next).toBeUndefined();
  });

  it("ORCH-40: a job's MaxConcurrent defaults to 1, and TotalCompletions defaults to MaxConcurrent", () => {
    const one = world({ ReplicatedJob: {} });
    one.swarm.run(10 * second);
    expect(one.swarm.tasks(one.id)).toHaveLength(1);
    const three = world({ ReplicatedJob: { MaxConcurrent: 3 } });
    expect(three.swarm.tasks(three.id)).toHaveLength(3);
    three.swarm.run(10 * second);
    expect(count(three, 'complete')).toBe(3);
    const serial = world({ ReplicatedJob: { TotalCompletions: 3 } });
    expect(mostAtOnce(serial, 80)).toBe(1);
    expect(count(serial, 'complete')).toBe(3);
  });

  it('ORCH-40: each completed job task starts one new task in an unused slot, and a shut-down task frees its slot', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 3, TotalCompletions: 9 } }, { image: images.good });
    w.swarm.run(2 * second);
    const [, second_, third] = w.swarm.tasks(w.id);
    const slots = (): number[] => w.swarm.tasks(w.id).map((task) => task.Slot ?? 0);
    w.swarm.report(second_!.ID, 'complete');
    w.swarm.run(millisecond);
    expect(slots()).toEqual([0, 1, 2, 3]);
    w.swarm.store.update((tx) => tx.update('task', { ...w.swarm.task(third!.ID), DesiredState: 'shutdown' }));
    w.swarm.updateService(w.id, (spec) => spec);
    // Undo the update's new job iteration, so that the existing tasks aren't removed.
    const service = w.swarm.service(w.id);
    const JobStatus = { ...service.JobStatus!, JobIteration: { Index: 0 } };
    w.swarm.store.update((tx) => tx.update('service', { ...service, JobStatus }));
    w.swarm.run(millisecond);
    expect(slots()).toEqual([0, 1, 2, 3, 2]);
  });

  it('ORCH-41: a job creates no tasks while it has more running than its spec allows', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 4, TotalCompletions: 4 } }, { image: images.good });
    w.swarm.run(2 * second);
    const service = w.swarm.service(w.id);
    const Mode = { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 2 } };
    w.swarm.store.update((tx) => tx.update('service', { ...service, Spec: { ...service.Spec, Mode } }));
    w.swarm.run(10 * second);
    expect(w.swarm.states(w.id)).toEqual([
      '1 running/complete',
      '2 running/complete',
      '3 running/complete',
      `${w.swarm.tasks(w.id)[0]!.NodeID} running/complete`,
    ]);
  });

  it('ORCH-42: a failed job task is replaced in its slot after the restart delay, with desired state COMPLETE', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 2 } }, { image: images.good });
    w.swarm.run(2 * second);
    const failed = w.swarm.tasks(w.id)[1]!;
    w.swarm.fail(failed.ID);
    w.swarm.run(4 * second);
    const [, , replacement] = w.swarm.tasks(w.id);
    expect(replacement).toMatchObject({ Slot: failed.Slot, DesiredState: 'ready', JobIteration: { Index: 0 } });
    w.swarm.run(2 * second);
    expect(w.swarm.task(replacement!.ID)).toMatchObject({ DesiredState: 'complete', Status: { State: 'running' } });
    expect(w.swarm.tasks(w.id)).toHaveLength(3);
  });

  it('ORCH-42: a job never restarts a completed task, and restarts failed tasks in every slot', () => {
    const any = world({ ReplicatedJob: {} }, { RestartPolicy: { Condition: 'any', Delay: 0 } });
    any.swarm.run(minute);
    expect(any.swarm.states(any.id)).toEqual([`${any.swarm.tasks(any.id)[0]!.NodeID} complete/complete`]);

    const limited = world(
      { ReplicatedJob: { MaxConcurrent: 2 } },
      { image: images.crashing, RestartPolicy: { Condition: 'on-failure', Delay: 0, MaxAttempts: 2 } },
    );
    limited.swarm.run(millisecond);
    const of = (slot: number) => limited.swarm.tasks(limited.id).filter((task) => (task.Slot ?? 0) === slot);
    limited.swarm.run(second);
    expect(of(0).length).toBeGreaterThan(1);
    expect(of(1).length).toBe(of(0).length);
  });

  it('ORCH-42: a job task that fails during its own restart delay is replaced when the delay ends', () => {
    const w = world({ ReplicatedJob: {} }, { image: images.missing, RestartPolicy: { Condition: 'any' } });
    w.swarm.run(2 * second);
    expect(w.swarm.tasks(w.id).map((task) => `${task.Status.State}/${task.DesiredState}`)).toEqual([
      'rejected/shutdown',
      'rejected/ready',
    ]);
    w.swarm.run(5 * second);
    expect(w.swarm.tasks(w.id)).toHaveLength(3);
  });

  it("ORCH-44: a replicated job's new iteration removes older running tasks, and keeps finished ones", () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } });
    w.swarm.run(2 * second);
    expect(count(w, 'complete')).toBe(1);
    const old = w.swarm.tasks(w.id).find((task) => task.Status.State !== 'complete')!;
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(millisecond);
    expect(w.swarm.task(old.ID).DesiredState).toBe('remove');
    w.swarm.run(minute);
    const iterations = w.swarm.tasks(w.id).map((task) => `${task.JobIteration!.Index} ${task.Status.State}`);
    expect(iterations).toEqual(['0 complete', '1 complete', '1 complete']);
  });

  it("ORCH-45: changing a job's image starts no rolling update", () => {
    const w = world({ ReplicatedJob: {} }, { UpdateConfig: { Parallelism: 1 } });
    w.swarm.run(5 * second);
    w.swarm.setImage(w.id, 'finishing:2');
    w.swarm.run(minute);
    expect(w.swarm.service(w.id).UpdateStatus).toBeUndefined();
  });

  it('ORCH-27: deleting a job removes its tasks', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 2 } }, { image: images.good });
    w.swarm.run(2 * second);
    w.swarm.removeService(w.id);
    w.swarm.run(5 * second);
    expect(w.swarm.tasks(w.id)).toEqual([]);
  });

  it('Docker 20.10 leaves the tasks of a removed job running', () => {
    const swarm = new FakeSwarm({ profile: '20.10' });
    swarm.addNodes(1);
    const id = swarm.createService({
      Mode: { ReplicatedJob: { MaxConcurrent: 1 } },
      template: { ContainerSpec: { Image: images.good } },
    });
    swarm.run(2 * second);
    swarm.removeService(id);
    swarm.run(5 * second);
    expect(swarm.tasks(id).map((task) => task.Status.State)).toEqual(['running']);
  });

  it('ORCH-59: a new leader continues a job, and starts the task that was waiting for its restart delay', () => {
    const w = world({ ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 6 } });
    w.swarm.run(second);
    w.swarm.fail(w.swarm.tasks(w.id)[1]!.ID);
    w.swarm.run(second);
    w.swarm.changeLeader(10 * second);
    w.swarm.run(minute);
    expect(count(w, 'complete')).toBe(6);
    expect(count(w, 'failed')).toBe(1);
  });
});

describe('global jobs', () => {
  function nodesOf({ swarm, id }: World): (string | undefined)[] {
    return swarm
      .tasks(id)
      .map((task) => task.NodeID)
      .sort();
  }

  it('ORCH-43: as in Docker, a global job runs once on each active, READY, matching node, and not on nodes added after it ends', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(5);
    swarm.setAvailability('n2', 'pause');
    swarm.changeNode('n3', () => ({ Status: { State: 'unknown' } }));
    swarm.setLabels('n4', { skip: 'yes' });
    const id = swarm.createService({
      Mode: { GlobalJob: {} },
      template: {
        ContainerSpec: { Image: images.finishing },
        Placement: { Constraints: ['node.labels.skip!=yes'] },
      },
    });
    const w = { swarm, id };
    swarm.run(5 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n5']);
    expect(count(w, 'complete')).toBe(2);
    swarm.addNode('n6');
    swarm.changeNode('n3', () => ({ Status: { State: 'ready' } }));
    swarm.run(minute);
    expect(nodesOf(w)).toEqual(['n1', 'n5']);
  });

  it('ORCH-43: a global job that is still running creates a task on a node that joined later', () => {
    const w = world({ GlobalJob: {} }, { image: images.finishing, nodes: 2 });
    w.swarm.addNode('n3');
    w.swarm.run(5 * second);
    expect(nodesOf(w)).toEqual(['n1', 'n2', 'n3']);
    expect(count(w, 'complete')).toBe(3);
  });

  it("ORCH-43: a global job's next reconciliation shuts down running tasks on drained nodes, but not finished ones", () => {
    const w = world({ GlobalJob: {} }, { image: images.good, nodes: 4 });
    w.swarm.run(2 * second);
    w.swarm.report(w.swarm.tasks(w.id).find((task) => task.NodeID === 'n4')!.ID, 'complete');
    w.swarm.run(second);
    w.swarm.setAvailability('n1', 'drain');
    w.swarm.setAvailability('n4', 'drain');
    w.swarm.run(2 * second);
    expect(w.swarm.states(w.id)).toContain('n1 running/complete');
    const one = w.swarm.tasks(w.id).find((task) => task.NodeID === 'n3')!;
    w.swarm.store.update((tx) => tx.update('task', { ...one, Status: { ...one.Status, State: 'failed' } }));
    w.swarm.run(2 * second);
    expect(w.swarm.states(w.id)).toContain('n1 shutdown/shutdown');
    expect(w.swarm.states(w.id)).toContain('n4 complete/complete');
  });

  it('ORCH-43: a global job replaces a failed task on the same node, and ignores MaxAttempts', () => {
    const w = world(
      { GlobalJob: {} },
      { image: images.crashing, nodes: 1, RestartPolicy: { Condition: 'on-failure', Delay: 0, MaxAttempts: 1 } },
    );
    w.swarm.run(10 * second);
    expect(w.swarm.tasks(w.id).length).toBeGreaterThan(5);
    expect(new Set(nodesOf(w))).toEqual(new Set(['n1']));
  });

  it('ORCH-43: as in Docker, a failing global job with restart policy none stops on one node but loops forever on two', () => {
    const failing = { image: images.crashing, RestartPolicy: { Condition: 'none' } } as const;
    const alone = world({ GlobalJob: {} }, { ...failing, nodes: 1 });
    alone.swarm.run(minute);
    expect(alone.swarm.states(alone.id)).toEqual(['n1 failed/shutdown']);
    const pair = world({ GlobalJob: {} }, { ...failing, nodes: 2 });
    pair.swarm.run(minute);
    expect(pair.swarm.tasks(pair.id).length).toBeGreaterThan(4);
  });

  it("ORCH-44: a global job's new iteration removes all tasks of older iterations", () => {
    const w = world({ GlobalJob: {} });
    w.swarm.run(5 * second);
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(millisecond);
    const old = w.swarm.tasks(w.id).filter((task) => task.JobIteration!.Index === 0);
    expect(old.map((task) => task.DesiredState)).toEqual(Array(3).fill('remove'));
    w.swarm.run(10 * second);
    expect(w.swarm.tasks(w.id).map((task) => `${task.JobIteration!.Index} ${task.Status.State}`)).toEqual(
      Array(3).fill('1 complete'),
    );
  });

  it("ORCH-59: a new leader shuts down a global job's tasks on nodes that went down or were removed", () => {
    const w = world({ GlobalJob: {} }, { image: images.good });
    w.swarm.run(2 * second);
    w.swarm.stopLoops();
    w.swarm.powerOff('n1');
    w.swarm.removeNode('n2');
    w.swarm.run(second);
    w.swarm.startLoops();
    w.swarm.run(second);
    expect(w.swarm.states(w.id)).toEqual(['n1 running/shutdown', 'n2 orphaned/shutdown', 'n3 running/complete']);
  });
});
