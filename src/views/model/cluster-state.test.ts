import { beforeEach, describe, expect, it } from 'vitest';
import { ClusterState, noChange } from './cluster-state';
import { isSettling } from './settling';
import { FakeCluster } from './testing/fake-cluster';

let cluster: FakeCluster;
let state: ClusterState;

const take = (): void => {
  state.nodes.replace(cluster.nodes);
  state.services.replace(cluster.services);
  state.replaceTasks([...cluster.tasks]);
};

beforeEach(() => {
  cluster = new FakeCluster();
  cluster.addNode('swarm-1', 'manager');
  cluster.addService('web', 2, 2);
  cluster.addTask('web', 1, 'swarm-1', 'running');
  cluster.addTask('web', 2, 'swarm-1', 'running');
  state = new ClusterState();
  take();
});

describe("the cluster state's task counts and indexes", () => {
  it('the task counts per service and node follow added, changed and removed tasks', () => {
    const live = () => [state.countOfService('id-web').live, state.countOfNode('id-swarm-1').live];
    expect(live()).toEqual([2, 2]);
    cluster.addTask('web', 3, 'swarm-1', 'running');
    take();
    expect(live()).toEqual([3, 3]);
    cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { DesiredState: 'shutdown' });
    take();
    expect(live()).toEqual([2, 2]);
    cluster.tasks.pop();
    take();
    expect(live()).toEqual([1, 1]);
    cluster.tasks.splice(0);
    take();
    expect(live()).toEqual([0, 0]);
  });

  it('replacing the task list in steps has the same result as replacing it at once', () => {
    cluster.addNode('swarm-2', 'worker');
    cluster.addService('db', 1, 1);
    const other = new ClusterState();
    other.replaceTasks([...cluster.tasks]);
    // One task moves to another node, one is removed and two are added, so `web` has different tasks.
    cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { NodeID: 'id-swarm-2' });
    cluster.tasks.pop();
    cluster.addTask('web', 3, 'swarm-2', 'running');
    cluster.addTask('db', 1, 'swarm-1', 'running');
    const at = [...cluster.tasks];
    const change = noChange();
    let steps = 0;
    for (const _ of state.replacingTasks(change, at, undefined, 1)) steps++;
    expect(steps).toBeGreaterThan(at.length);
    expect(change).toEqual(other.replaceTasks(at));
    const ids = (one: ClusterState) =>
      ['id-swarm-1', 'id-swarm-2'].map((node) =>
        one
          .tasksOfNode(node)
          .map(({ ID }) => ID)
          .sort(),
      );
    expect(ids(state)).toEqual(ids(other));
    expect(ids(state).map(({ length }) => length)).toEqual([1, 2]);
    // Replaces all tasks of one service, which also replaces its entry in the index by service.
    cluster.tasks.splice(0, cluster.tasks.length, ...cluster.tasks.filter(({ ServiceID }) => ServiceID === 'id-db'));
    cluster.addTask('web', 9, 'swarm-1', 'running');
    const web = cluster.tasks.filter(({ ServiceID }) => ServiceID === 'id-web');
    for (const _ of state.replacingTasks(noChange(), web, ['id-web'], 1));
    expect(state.tasksOfService('id-web')).toEqual(web);
    expect(state.tasks.size).toBe(2);
  });

  it("ORCH-101: a service counts as converging while a task is stopping, unless that task's node is down", () => {
    const settling = () => isSettling(state.services.get('id-web')!, state);
    expect(settling()).toBe(false);
    cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { DesiredState: 'shutdown' });
    take();
    expect(settling()).toBe(true);
    cluster.change(cluster.nodes, 'id-swarm-1', { Status: { State: 'down' } });
    take();
    expect(settling()).toBe(false);
  });
});
