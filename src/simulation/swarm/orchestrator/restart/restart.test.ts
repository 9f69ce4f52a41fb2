import { describe, expect, it } from 'vitest';
import type { RestartPolicy } from '../../../../api';
import type { Micros } from '../../../runtime';
import { millisecond, minute, second, timestamp } from '../../../runtime';
import type { StoredTask } from '../../objects';
import type { FakeSwarmOptions } from '../testing/fake-swarm';
import { FakeSwarm, images, start } from '../testing/fake-swarm';
import { RestartHistory } from './history';
import { restartPolicyOf } from './policy';

const seconds = (count: number): number => count * 1e9;

interface World {
  readonly swarm: FakeSwarm;
  readonly id: string;
}

function world(RestartPolicy?: RestartPolicy, image: string = images.good, options: FakeSwarmOptions = {}): World {
  const swarm = new FakeSwarm(options);
  swarm.addNodes(2);
  const id = swarm.createService({
    template: { ContainerSpec: { Image: image }, ...(RestartPolicy && { RestartPolicy }) },
  });
  swarm.run(2 * second);
  return { swarm, id };
}

function theTask({ swarm, id }: World): StoredTask {
  const live = swarm.live(id);
  expect(live).toHaveLength(1);
  return live[0]!;
}

/** Runs the swarm until the replacement is released, and returns the elapsed time. */
function released({ swarm, id }: World, atMost: Micros): Micros {
  const from = swarm.sim.now;
  while (swarm.live(id)[0]?.DesiredState !== 'running' && swarm.sim.now - from <= atMost) swarm.run(millisecond);
  return swarm.sim.now - from;
}

describe('restart supervisor', () => {
  it('ORCH-50: the restart policy defaults to any, 5 s, no limit and no window, and keeps an explicit delay of 0', () => {
    const defaults = { condition: 'any', delay: 5 * second, maxAttempts: 0, window: 0 };
    expect(restartPolicyOf({})).toEqual(defaults);
    expect(restartPolicyOf({ RestartPolicy: { Condition: '' } })).toEqual(defaults);
    expect(restartPolicyOf({ RestartPolicy: { Delay: 0 } }).delay).toBe(0);
    expect(restartPolicyOf({ RestartPolicy: { Delay: seconds(2), Window: seconds(3), MaxAttempts: 4 } })).toEqual({
      ...defaults,
      delay: 2 * second,
      window: 3 * second,
      maxAttempts: 4,
    });
  });

  it('ORCH-51: a restart shuts down the old task and creates its replacement, desired READY, in one transaction', () => {
    const w = world();
    const old = theTask(w);
    const commits: string[][] = [];
    w.swarm.store.observe(['task'], (changes) =>
      commits.push(changes.map(({ action, object }) => `${action} ${(object as StoredTask).DesiredState}`)),
    );
    w.swarm.fail(old.ID);
    w.swarm.run(millisecond);
    expect(commits[1]).toEqual(['update shutdown', 'create ready']);
    expect(w.swarm.states(w.id)).toEqual(['1 assigned/ready', '1 failed/shutdown']);
  });

  it('ORCH-51: a failed global task is replaced on the same node', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(3);
    const id = swarm.createService({ Mode: { Global: {} } });
    swarm.run(second);
    const task = swarm.live(id)[1]!;
    swarm.fail(task.ID);
    swarm.run(10 * second);
    expect(
      swarm
        .running(id)
        .map((each) => each.NodeID)
        .sort(),
    ).toEqual(['n1', 'n2', 'n3']);
    expect(swarm.tasks(id).filter((each) => each.NodeID === task.NodeID)).toHaveLength(2);
  });

  it('ORCH-52: restart condition none never restarts, on-failure restarts after a failure, and any always does', () => {
    const outcomes = (['none', 'on-failure', 'any'] as const).flatMap((Condition) =>
      [images.finishing, images.crashing].map((image) => {
        const w = world({ Condition, Delay: seconds(1) }, image);
        w.swarm.run(5 * second);
        return `${Condition} ${image}: ${w.swarm.tasks(w.id).length > 1}`;
      }),
    );
    expect(outcomes).toEqual([
      'none finishing: false',
      'none crashing: false',
      'on-failure finishing: false',
      'on-failure crashing: true',
      'any finishing: true',
      'any crashing: true',
    ]);
  });

  it('ORCH-52: a task on a node that went down is restarted under on-failure, but not under none', () => {
    const lossy = (Condition: 'on-failure' | 'none'): World => {
      const w = world({ Condition });
      w.swarm.powerOff(theTask(w).NodeID!);
      w.swarm.run(10 * second);
      return w;
    };
    expect(lossy('on-failure').swarm.running(lossy('on-failure').id)).toHaveLength(1);
    const { swarm, id } = lossy('none');
    expect(swarm.states(id)).toEqual(['1 running/shutdown']);
    swarm.updateService(id, (spec) => ({ ...spec, Labels: { a: 'b' } }));
    swarm.run(10 * second);
    expect(swarm.states(id)).toEqual(['1 running/shutdown']);
  });

  it("ORCH-52: a restart follows the task's own restart policy, not the service's newer one", () => {
    const w = world({ Condition: 'none' });
    const task = theTask(w);
    w.swarm.updateService(w.id, (spec) => ({ ...spec, UpdateConfig: { Parallelism: 1, Order: 'start-first' } }));
    const service = w.swarm.service(w.id);
    // Store the spec with a paused update status, so that the updater does nothing.
    w.swarm.store.update((tx) =>
      tx.update('service', {
        ...service,
        UpdateStatus: { State: 'paused', Message: 'for the test' },
        Spec: { ...service.Spec, TaskTemplate: { ...service.Spec.TaskTemplate, RestartPolicy: { Condition: 'any' } } },
      }),
    );
    w.swarm.fail(task.ID);
    w.swarm.run(20 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 failed/shutdown']);
  });

  it('ORCH-53: MaxAttempts limits the restarts of a slot, and a new spec version resets the count', () => {
    const w = world({ MaxAttempts: 2, Delay: seconds(1) }, images.crashing);
    w.swarm.run(minute);
    expect(w.swarm.states(w.id)).toEqual(Array(3).fill('1 failed/shutdown'));
    // Count tasks as they are created, because the history keeps at most three.
    let created = 0;
    w.swarm.store.observe(['task'], (changes) => {
      created += changes.filter((change) => change.action === 'create').length;
    });
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(minute);
    expect(created).toBe(3);
    expect(w.swarm.live(w.id)).toHaveLength(0);
  });

  it('ORCH-53: restarts caused by draining a node count towards MaxAttempts', () => {
    const w = world({ MaxAttempts: 1, Delay: 0 });
    const [first, second_] = theTask(w).NodeID === 'n1' ? ['n1', 'n2'] : ['n2', 'n1'];
    w.swarm.setAvailability(first, 'drain');
    w.swarm.run(5 * second);
    expect(theTask(w).NodeID).toBe(second_);
    w.swarm.setAvailability(first, 'active');
    w.swarm.setAvailability(second_, 'drain');
    w.swarm.run(5 * second);
    expect(w.swarm.live(w.id)).toHaveLength(0);
  });

  it('ORCH-53: restart attempts are counted separately for each slot', () => {
    const w = world({ MaxAttempts: 1, Delay: 0 });
    w.swarm.scale(w.id, 2);
    w.swarm.run(3 * second);
    const fail = (slot: number): void => {
      w.swarm.fail(w.swarm.live(w.id).find((task) => task.Slot === slot)!.ID);
      w.swarm.run(3 * second);
    };
    fail(1);
    fail(2);
    expect(w.swarm.running(w.id)).toHaveLength(2);
    fail(1);
    expect(w.swarm.running(w.id).map((task) => task.Slot)).toEqual([2]);
  });

  it('ORCH-54: only restarts within the restart window count towards MaxAttempts', () => {
    const w = world({ MaxAttempts: 2, Window: seconds(20), Delay: seconds(1) });
    const fail = (): void => {
      w.swarm.fail(theTask(w).ID);
      w.swarm.run(3 * second);
    };
    fail();
    fail();
    expect(w.swarm.running(w.id)).toHaveLength(1);
    w.swarm.run(21 * second);
    fail();
    fail();
    expect(w.swarm.running(w.id)).toHaveLength(1);
    fail();
    expect(w.swarm.live(w.id)).toHaveLength(0);
  });

  it("ORCH-54: the restart window ends at the task's last status, and excludes both of its ends", () => {
    const at = (time: number): string => timestamp(start + time * second);
    const { swarm, id } = world({ MaxAttempts: 2, Window: seconds(10) });
    const task = swarm.live(id)[0]!;
    const allowed = (created: number[]): boolean => {
      const history = new RestartHistory();
      for (const time of created) history.record({ ...task, CreatedAt: at(time) });
      return history.allows({ ...task, Status: { ...task.Status, AppliedAt: at(30) } }, undefined);
    };
    expect(allowed([21, 29])).toBe(false);
    expect(allowed([20, 29])).toBe(true);
    expect(allowed([21, 30])).toBe(true);
    expect(allowed([1, 2, 3, 31, 32])).toBe(true);
    expect(allowed([1, 22, 23, 31])).toBe(false);
  });

  it('ORCH-55: the restart delay applies after a failure, but not when the node is drained', () => {
    const failed = world({ Delay: seconds(7) });
    failed.swarm.fail(theTask(failed).ID);
    failed.swarm.run(millisecond);
    const waited = released(failed, minute);
    expect(waited).toBeGreaterThanOrEqual(7 * second - 2 * millisecond);
    expect(waited).toBeLessThan(7 * second + 2 * millisecond);

    const drained = world({ Delay: seconds(7) });
    drained.swarm.setAvailability(theTask(drained).NodeID!, 'drain');
    drained.swarm.run(millisecond);
    // The replacement waits only for the old task to stop.
    expect(released(drained, minute)).toBeLessThan(second);
  });

  it('ORCH-56: a replacement task waits for the old task to stop, but for at most a minute', () => {
    const w = world({ Delay: seconds(2) }, images.good, { stopTime: 10 * second });
    const old = theTask(w);
    w.swarm.setAvailability(old.NodeID!, 'drain');
    w.swarm.run(millisecond);
    expect(released(w, minute)).toBeGreaterThan(9 * second);
    expect(w.swarm.task(old.ID).Status.State).toBe('shutdown');

    const stuck = world({ Delay: seconds(2) }, images.good, { stopTime: 90 * second });
    stuck.swarm.setAvailability(theTask(stuck).NodeID!, 'drain');
    stuck.swarm.run(millisecond);
    const waited = released(stuck, 2 * minute);
    expect(waited).toBeGreaterThan(minute - 5 * millisecond);
    expect(waited).toBeLessThan(minute + 5 * millisecond);
  });

  it("ORCH-56: a replacement task stops waiting when the old task's node goes DOWN or is removed", () => {
    for (const lose of ['powerOff', 'removeNode'] as const) {
      const w = world({ Delay: seconds(2) }, images.good, { stopTime: 50 * second });
      const node = theTask(w).NodeID!;
      w.swarm.setAvailability(node, 'drain');
      w.swarm.run(4 * second);
      expect(w.swarm.live(w.id)[0]!.DesiredState).toBe('ready');
      w.swarm[lose](node);
      w.swarm.run(millisecond);
      expect(w.swarm.live(w.id)[0]!.DesiredState).toBe('running');
    }
  });

  it('ORCH-56: a replacement starts when its own old task stops, and all waiting ones start when the node goes DOWN', () => {
    const w = world({ Delay: 0 }, images.good, { stopTime: 20 * second });
    w.swarm.scale(w.id, 8);
    w.swarm.run(2 * second);
    const parked = (): number => w.swarm.live(w.id).filter((task) => task.DesiredState === 'ready').length;
    w.swarm.setAvailability('n1', 'drain');
    w.swarm.run(second);
    expect(parked()).toBe(4);
    const [stopping] = w.swarm.tasks(w.id).filter((task) => task.DesiredState === 'shutdown');
    w.swarm.report(stopping!.ID, 'shutdown');
    w.swarm.run(millisecond);
    expect(parked()).toBe(3);
    w.swarm.powerOff('n1');
    w.swarm.run(millisecond);
    expect(parked()).toBe(0);
  });

  it('ORCH-56: a replacement task keeps waiting if the old node is relabelled or disconnected, or another node fails', () => {
    const w = world({ Delay: 0 }, images.good, { stopTime: 20 * second });
    const { NodeID } = theTask(w);
    w.swarm.setAvailability(NodeID!, 'drain');
    w.swarm.run(second);
    w.swarm.setLabels(NodeID!, { a: 'b' });
    w.swarm.changeNode(NodeID!, () => ({ Status: { State: 'disconnected' } }));
    w.swarm.addNode('n3');
    w.swarm.powerOff('n3');
    w.swarm.run(10 * second);
    expect(w.swarm.live(w.id)[0]!.DesiredState).toBe('ready');
    w.swarm.run(10 * second);
    expect(w.swarm.live(w.id)[0]!.DesiredState).toBe('running');
  });

  it("ORCH-56: if the old task's node is down, the replacement waits only for the restart delay", () => {
    const w = world();
    const old = theTask(w);
    w.swarm.powerOff(old.NodeID!);
    w.swarm.run(millisecond);
    const waited = released(w, minute);
    expect(waited).toBeGreaterThanOrEqual(5 * second - 2 * millisecond);
    expect(waited).toBeLessThan(5 * second + 2 * millisecond);
    expect(w.swarm.task(old.ID).Status.State).toBe('running');
  });

  it('ORCH-57: during the restart delay, the replacement task is scheduled and prepared, and waits at READY', () => {
    const w = world();
    w.swarm.fail(theTask(w).ID);
    w.swarm.run(3 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 failed/shutdown', '1 ready/ready']);
    w.swarm.run(3 * second);
    expect(w.swarm.states(w.id)).toEqual(['1 failed/shutdown', '1 running/running']);
  });

  it('ORCH-58: a task that fails during its restart delay is replaced only when the delay ends', () => {
    const w = world();
    w.swarm.setImage(w.id, images.missing);
    w.swarm.run(2 * second);
    // The update's task was rejected, and its replacement is rejected while it waits at READY.
    expect(w.swarm.states(w.id)).toContain('1 rejected/ready');
    expect(w.swarm.live(w.id)).toHaveLength(1);
    const count = w.swarm.tasks(w.id).length;
    w.swarm.run(2 * second);
    expect(w.swarm.tasks(w.id)).toHaveLength(count);
    w.swarm.run(3 * second);
    expect(w.swarm.tasks(w.id)).toHaveLength(count + 1);
    expect(w.swarm.live(w.id)).toHaveLength(1);
  });

  it('ORCH-59: under a new leader, a replacement task waits only for the rest of its restart delay', () => {
    const w = world();
    w.swarm.fail(theTask(w).ID);
    w.swarm.run(3 * second);
    w.swarm.changeLeader();
    expect(theTask(w).DesiredState).toBe('ready');
    const waited = released(w, minute);
    // The delay counts from the last status (READY, after 0.1 s), not from the leader's start.
    expect(waited).toBeGreaterThan(2 * second);
    expect(waited).toBeLessThan(2.2 * second);

    w.swarm.fail(theTask(w).ID);
    w.swarm.run(second);
    w.swarm.changeLeader(20 * second);
    expect(theTask(w).DesiredState).toBe('running');
  });

  it('ORCH-59: a new leader deletes the tasks of deleted services, and restarts tasks that failed meanwhile', () => {
    const w = world();
    const gone = w.swarm.createService({});
    w.swarm.run(2 * second);
    const [failing] = w.swarm.live(w.id);
    w.swarm.stopLoops();
    w.swarm.removeService(gone);
    w.swarm.fail(failing!.ID);
    w.swarm.run(minute);
    expect(w.swarm.tasks(gone)).toHaveLength(1);
    expect(w.swarm.task(failing!.ID).DesiredState).toBe('running');
    w.swarm.startLoops();
    expect(w.swarm.tasks(gone)).toHaveLength(0);
    expect(w.swarm.task(failing!.ID).DesiredState).toBe('shutdown');
    w.swarm.run(10 * second);
    expect(w.swarm.running(w.id)).toHaveLength(1);
  });

  it('ORCH-59: a new leader counts the retained tasks of the newest spec version as restarts', () => {
    const w = world({ MaxAttempts: 3, Delay: seconds(1) });
    for (let count = 0; count < 2; count++) {
      w.swarm.fail(theTask(w).ID);
      w.swarm.run(3 * second);
    }
    w.swarm.changeLeader();
    w.swarm.fail(theTask(w).ID);
    w.swarm.run(3 * second);
    expect(w.swarm.running(w.id)).toHaveLength(1);
    w.swarm.fail(theTask(w).ID);
    w.swarm.run(10 * second);
    expect(w.swarm.live(w.id)).toHaveLength(0);
    expect(w.swarm.tasks(w.id)).toHaveLength(4);
  });

  it("ORCH-59: a new leader doesn't count restarts of older spec versions towards MaxAttempts", () => {
    const w = world({ MaxAttempts: 3, Delay: seconds(1) });
    const fail = (): void => {
      w.swarm.fail(theTask(w).ID);
      w.swarm.run(3 * second);
    };
    fail();
    fail();
    w.swarm.updateTemplate(w.id, (template) => ({ ...template, ForceUpdate: 1 }));
    w.swarm.run(10 * second);
    fail();
    w.swarm.changeLeader();
    fail();
    fail();
    expect(w.swarm.running(w.id)).toHaveLength(1);
    fail();
    expect(w.swarm.live(w.id)).toHaveLength(0);
  });

  it('ORCH-59: a delayed restart is cancelled when its leader stops', () => {
    const w = world();
    w.swarm.fail(theTask(w).ID);
    w.swarm.run(second);
    w.swarm.stopLoops();
    w.swarm.run(minute);
    expect(theTask(w).DesiredState).toBe('ready');
    expect(w.swarm.sim.next).toBeUndefined();
  });
});
