import { describe, expect, it } from 'vitest';
import { millisecond, second } from '../../runtime';
import { StatusError } from '../status-error';
import { Cluster, errOf, reserve, started } from './testing/testbed';

describe('the tasks that the scheduler handles, and its timing', () => {
  it('SCHED-1: the scheduler assigns only PENDING tasks, and leaves NEW ones waiting', () => {
    const cluster = started('a');
    const [fresh] = cluster.tasks('s', 1, {}, { Status: { State: 'new', Timestamp: '', Message: 'created' } });
    const [pending] = cluster.tasks('s', 1);
    cluster.settle();
    expect(cluster.nodeOf(fresh!)).toBeUndefined();
    expect(cluster.nodeOf(pending!)).toBe('a');
    cluster.state(fresh!, 'pending');
    cluster.settle();
    expect(cluster.nodeOf(fresh!)).toBe('a');
  });

  it('SCHED-1: on startup, the scheduler skips PENDING tasks with desired state SHUTDOWN', () => {
    const cluster = new Cluster();
    cluster.nodes('a');
    const [gone] = cluster.tasks('s', 1, {}, { DesiredState: 'shutdown' });
    const [live] = cluster.tasks('s', 1);
    cluster.start();
    expect(cluster.nodeOf(gone!)).toBeUndefined();
    expect(cluster.nodeOf(live!)).toBe('a');
  });

  it('SCHED-2: the scheduler runs 50 ms after the last commit, and at most 1 s after the first', () => {
    const cluster = started('a');
    const [id] = cluster.tasks('s', 1);
    cluster.sim.runFor(49 * millisecond);
    expect(cluster.nodeOf(id!)).toBeUndefined();
    cluster.sim.runFor(1 * millisecond);
    expect(cluster.nodeOf(id!)).toBe('a');
    cluster.settle();

    const begun = cluster.sim.now;
    const [late] = cluster.tasks('s', 1);
    while (!cluster.nodeOf(late!)) {
      cluster.service('other', cluster.store.index);
      cluster.sim.runFor(20 * millisecond);
    }
    expect(cluster.sim.now - begun).toBeGreaterThanOrEqual(second);
    expect(cluster.sim.now - begun).toBeLessThanOrEqual(second + 20 * millisecond);
  });

  it('SCHED-2: the scheduler sets no timers while nothing changes, even with pending tasks', () => {
    const cluster = started('a');
    cluster.tasks('s', 3);
    cluster.tasks('full', 3, reserve(4));
    cluster.settle();
    expect(cluster.sim.next).toBeUndefined();
  });

  it('SCHED-3: the tasks of one service and spec version are scheduled together and spread evenly', () => {
    const cluster = started('a', 'b');
    const ids = cluster.tasks('s', 4);
    cluster.settle();
    expect(cluster.spread(ids)).toEqual({ a: 2, b: 2 });
  });

  it('SCHED-4: a scheduled task\'s status says "assigned", and a preassigned task\'s says "confirmed"', () => {
    const cluster = started('a');
    const [id] = cluster.tasks('s', 1, {}, { Status: { State: 'pending', Timestamp: '', Message: 'x', Err: 'old' } });
    const [global] = cluster.tasks('g', 1, {}, { NodeID: 'a', Slot: 0 });
    cluster.settle();
    expect(cluster.task(id!).Status).toEqual({
      State: 'assigned',
      Timestamp: expect.any(String),
      Message: 'scheduler assigned task to node',
    });
    expect(cluster.task(global!).Status).toMatchObject({
      State: 'assigned',
      Message: 'scheduler confirmed task can run on preassigned node',
    });
  });

  it('SCHED-5: the scheduler avoids a node that was drained in the same instant as its run', () => {
    const cluster = started('a', 'b');
    // Drain the node just before the run, in the same instant, so that no watcher has seen the change yet.
    cluster.sim.at(cluster.sim.now + 50 * millisecond, () => cluster.availability('a', 'drain'));
    const [id] = cluster.tasks('s', 1);
    cluster.sim.runFor(50 * millisecond);
    expect(cluster.nodeOf(id!)).toBe('b');
  });

  it("SCHED-5: the scheduler doesn't rewrite a pending task's status if the error is unchanged", () => {
    const cluster = started('a');
    const [id] = cluster.tasks('s', 1, reserve(4));
    cluster.settle();
    const before = cluster.task(id!);
    cluster.labels('a', { x: 'y' });
    cluster.settle();
    expect(cluster.task(id!)).toBe(before);
  });

  it("SCHED-5: without a quorum the scheduler assigns nothing, and afterwards uses the nodes' current state", () => {
    const cluster = started('a', 'b', 'c');
    const ids = cluster.tasks('s', 300, reserve(0.001));
    cluster.sim.runFor(10 * millisecond);
    cluster.store.guard = () => {
      throw new StatusError('Unknown', 'no quorum');
    };
    cluster.settle();
    expect(cluster.spread(ids)).toEqual({ none: 300 });
    cluster.store.guard = () => {};
    cluster.availability('c', 'drain');
    cluster.store.resume();
    cluster.settle();
    expect(cluster.spread(ids)).toEqual({ a: 150, b: 150 });
  });

  it('SCHED-6: a task with desired state READY is scheduled like any other', () => {
    const cluster = started('a');
    const [id] = cluster.tasks('s', 1, {}, { DesiredState: 'ready' });
    cluster.settle();
    expect(cluster.nodeOf(id!)).toBe('a');
  });
});

describe("the scheduler's error messages", () => {
  it('SCHED-10, SCHED-26: "no suitable node" counts each node at its first failed filter, most frequent reason first', () => {
    const cluster = started('small', 'b', 'c');
    cluster.node('d', { Status: { State: 'down' } });
    const Placement = { Constraints: ['node.labels.zone==x'] };
    cluster.node('tiny', { Description: { Resources: { NanoCPUs: 1e8 } } });
    const [id] = cluster.tasks('s', 1, { ...reserve(1), Placement });
    expect(errOf(cluster, id!)).toBe(
      'no suitable node (scheduling constraints not satisfied on 3 nodes; 1 node not available for new tasks; ' +
        'insufficient resources on 1 node)',
    );
  });

  it('SCHED-25: in a swarm without nodes, a task\'s error is just "no suitable node"', () => {
    const cluster = started();
    const [id] = cluster.tasks('s', 1);
    expect(errOf(cluster, id!)).toBe('no suitable node');
    expect(cluster.task(id!).Status).toMatchObject({ State: 'pending', Message: 'pending task scheduling' });
    expect(cluster.task(id!).Status.Timestamp).toBe(cluster.task(id!).UpdatedAt);
  });

  it('SCHED-25: a preassigned task\'s error has only the reason, without "no suitable node"', () => {
    const cluster = started('a', 'b');
    cluster.availability('a', 'pause');
    const [id] = cluster.tasks('g', 1, {}, { NodeID: 'a', Slot: 0 });
    expect(errOf(cluster, id!)).toBe('1 node not available for new tasks');
  });

  it('SCHED-27: if only some tasks of a service fit, the error of the others counts all nodes', () => {
    const cluster = started('a', 'b');
    const ids = cluster.tasks('s', 5, reserve(1));
    cluster.settle();
    expect(cluster.task(ids[4]!).Status.Err).toBe('no suitable node (insufficient resources on 2 nodes)');
  });

  it("SCHED-28: pending tasks of an old spec version aren't retried, and those desired SHUTDOWN are shut down", () => {
    const cluster = started('a');
    const [kept, abandoned] = cluster.tasks('s', 2, reserve(8));
    cluster.settle();
    cluster.change(abandoned!, { DesiredState: 'shutdown' });
    cluster.service('s', 99);
    cluster.changeNode('a', () => ({ Role: 'manager' }));
    cluster.settle();
    expect(cluster.task(abandoned!).Status).toMatchObject({ State: 'shutdown', Err: '' });
    expect(cluster.task(kept!).Status).toMatchObject({ State: 'pending' });
    cluster.changeNode('a', ({ Description }) => ({ Description: { ...Description, Resources: { NanoCPUs: 9e9 } } }));
    cluster.settle();
    expect(cluster.nodeOf(kept!)).toBeUndefined();
  });

  it('SCHED-28: an abandoned task stays pending until its spec is an older one and the scheduler runs again', () => {
    const cluster = started('a');
    const [abandoned] = cluster.tasks('s', 1, reserve(8));
    cluster.settle();
    cluster.change(abandoned!, { DesiredState: 'shutdown' });
    cluster.settle();
    cluster.service('s', 99);
    cluster.settle();
    expect(cluster.task(abandoned!).Status.State).toBe('pending');

    // This task finds no node either, so no node changes.
    cluster.tasks('other', 1, reserve(8));
    cluster.settle();
    expect(cluster.task(abandoned!).Status.State).toBe('shutdown');
  });

  it('SCHED-28: the scheduler drops a pending task of a deleted service without setting an error', () => {
    const cluster = started('a');
    const [id] = cluster.tasks('s', 1, reserve(8));
    cluster.store.update((tx) => tx.remove('service', 's'));
    cluster.settle();
    expect(cluster.task(id!).Status.Err).toBeUndefined();
  });

  it('SCHED-29: a preassigned task waits for room on its own node, and never moves to another', () => {
    const cluster = started('a', 'b');
    const [holder] = cluster.tasks('s', 1, { ...reserve(2), Placement: { Constraints: ['node.hostname==a'] } });
    cluster.settle();
    const [id] = cluster.tasks('g', 1, reserve(1), { NodeID: 'a', Slot: 0 });
    expect(errOf(cluster, id!)).toBe('insufficient resources on 1 node');
    cluster.state(holder!, 'complete');
    cluster.settle();
    expect(cluster.task(id!)).toMatchObject({ NodeID: 'a', Status: { State: 'assigned' } });
  });
});

describe('a scheduler run that spans several events', () => {
  it('the scheduler retries a task that found no node if a node changes during the same run', () => {
    const cluster = new Cluster({ tasksAtOnce: 1 });
    cluster.nodes('a');
    cluster.start();
    const [picky] = cluster.tasks('picky', 1, { Placement: { Constraints: ['node.labels.zone == x'] } });
    const others = ['s1', 's2', 's3'].flatMap((service) => cluster.tasks(service, 1));
    while (!cluster.task(picky!).Status.Err) cluster.sim.step();
    expect(others.map((id) => cluster.nodeOf(id))).toEqual([undefined, undefined, undefined]);
    cluster.labels('a', { zone: 'x' });
    cluster.settle();
    expect([picky!, ...others].map((id) => cluster.nodeOf(id))).toEqual(['a', 'a', 'a', 'a']);
  });
});

describe("the scheduler's task counts per service", () => {
  it("SCHED-40: a task counts towards its node's load again when its desired state returns to RUNNING", () => {
    const cluster = started('a', 'b');
    const [first] = cluster.tasks('s', 1);
    cluster.settle();
    expect(cluster.nodeOf(first!)).toBe('a');
    cluster.change(first!, { DesiredState: 'shutdown' });
    cluster.settle();
    cluster.change(first!, { DesiredState: 'running' });
    cluster.tasks('other', 2, { Placement: { Constraints: ['node.id == b'] } });
    cluster.settle();
    const [second] = cluster.tasks('s', 1);
    cluster.settle();
    expect(cluster.nodeOf(second!)).toBe('b');
  });
});
