import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Random } from '../../../simulation/runtime';
import { ClusterModel } from '../../model/cluster-model';
import { FakeCluster } from '../../model/testing/fake-cluster';
import { ColorSchemes } from './color-schemes';
import { Feed } from './feed';
import { unpackTasks } from './items';
import { Keys } from './keys';
import { TopologyGraph } from './topology-graph';

let cluster: FakeCluster;
let model: ClusterModel;
let feed: Feed;
let graph: TopologyGraph;
let keys: Keys;
/** The number of messages with nodes, services or networks. */
let things: number;

/** Delivers all pending messages, and returns the number of tasks in each batch. */
function deliver(most = 100): number[] {
  const sizes: number[] = [];
  for (let message = feed.next(most); message; message = feed.next(most)) {
    if (message.kind === 'things') {
      things++;
      graph.updateObjects(message);
    } else if (message.kind === 'tasks') {
      const tasks = unpackTasks(message.tasks);
      graph.updateTasks(tasks, message.gone);
      sizes.push(tasks.length);
    }
  }
  return sizes;
}

const names = (): string[] => [...graph.tasks.values()].map((task) => `${graph.taskName(task)} ${task.state}`).sort();

beforeEach(async () => {
  cluster = new FakeCluster();
  cluster.addNode('swarm-1', 'manager');
  cluster.addNode('swarm-2');
  cluster.addService('web', 2, 2);
  cluster.addTask('web', 1, 'swarm-1', 'running');
  cluster.addTask('web', 2, 'swarm-2', 'running');
  model = new ClusterModel(cluster.client);
  await model.start();
  graph = new TopologyGraph();
  keys = new Keys();
  things = 0;
  feed = new Feed(model, keys, new ColorSchemes());
  model.onDidChange((change) => feed.changed(change));
  feed.begin();
  deliver();
});

afterEach(() => model.stop());

describe('the feed of updates to the topology', () => {
  it('the topology feed first sends all objects, with the tasks in batches', async () => {
    for (let slot = 3; slot <= 250; slot++) cluster.addTask('web', slot, 'swarm-2', 'running');
    await model.refresh();
    feed.begin();
    graph = new TopologyGraph();
    expect(deliver(100)).toEqual([100, 100, 50]);
    expect(graph.nodes.size).toBe(2);
    expect(graph.onNode([...graph.nodes.keys()][1]!).size).toBe(249);
  });

  it('after the first load, the topology feed sends only what changed', async () => {
    await model.refresh();
    expect(feed.isEmpty).toBe(true);
    const [first] = cluster.tasks;
    cluster.change(cluster.tasks, first!.ID, { Status: { ...first!.Status, State: 'failed' } });
    await model.refresh();
    things = 0;
    expect(deliver()).toEqual([1]);
    expect(things).toBe(1);
    expect(graph.sortedServices()).toMatchObject([{ name: 'web', running: 1 }]);
    expect(names()).toEqual(['web.1 failed', 'web.2 running']);
  });

  it('ORCH-51: the topology replaces a failed task with its successor, which carries the failure count', async () => {
    const [first] = cluster.tasks;
    cluster.change(cluster.tasks, first!.ID, {
      Status: { ...first!.Status, State: 'failed' },
      DesiredState: 'shutdown',
    });
    cluster.addTask('web', 1, 'swarm-2', 'running', { CreatedAt: '2026-01-01T00:01:00Z' });
    await model.refresh();
    deliver();
    expect(names()).toEqual(['web.1 running', 'web.2 running']);
    expect([...graph.tasks.values()].map(({ failures }) => failures).sort()).toEqual([0, 1]);
  });

  it('the topology omits tasks that are shut down or removed', async () => {
    const [first, second] = cluster.tasks;
    cluster.change(cluster.tasks, first!.ID, {
      Status: { ...first!.Status, State: 'shutdown' },
      DesiredState: 'shutdown',
    });
    const failed = cluster.addTask('web', 3, 'swarm-1', 'failed');
    await model.refresh();
    deliver();
    expect(names()).toEqual(['web.2 running', 'web.3 failed']);
    cluster.change(cluster.tasks, failed.ID, { DesiredState: 'remove' });
    cluster.tasks.splice(cluster.tasks.indexOf(second!), 1);
    await model.refresh();
    deliver();
    expect(names()).toEqual([]);
    expect([keys.find(first!.ID), keys.find(second!.ID)]).toEqual([expect.any(Number), 0]);
  });

  it('incremental topology updates match a fresh load, also when tasks without a slot get a node', async () => {
    const random = new Random(7);
    const picture = () => [...graph.tasks.values()].toSorted((one, other) => one.key - other.key);
    for (let step = 10; step < 60; step++) {
      const CreatedAt = `2026-01-01T00:01:${step}Z`;
      const { NodeID: _, ...unplaced } = cluster.addTask('web', random.integer(0, 2), 'swarm-1', 'pending', {
        ID: `task-${step}`,
        CreatedAt,
      });
      cluster.tasks.splice(-1, 1, unplaced);
      await model.refresh();
      deliver();
      for (let change = 0; change < 3; change++) {
        const { ID, Status, NodeID = random.pick(cluster.nodes).ID } = random.pick(cluster.tasks);
        const State = random.pick(['running', 'failed', 'complete'] as const);
        if (Status.State === 'pending' || Status.State === 'running')
          cluster.change(cluster.tasks, ID, { NodeID, Status: { ...Status, State } });
      }
      if (cluster.tasks.length > 6) cluster.tasks.splice(random.integer(0, 6), 1);
      await model.refresh();
      deliver();
      const followed = graph;
      graph = new TopologyGraph();
      const [before, fresh] = [feed, new Feed(model, keys, new ColorSchemes())];
      feed = fresh;
      feed.begin();
      deliver();
      const expected = picture();
      [feed, graph] = [before, followed];
      expect(picture(), `step ${step}`).toEqual(expected);
    }
  });

  it("the topology doesn't leak keys or tasks when tasks are replaced many times", async () => {
    const before = keys.size;
    for (let round = 1; round <= 30; round++) {
      for (const old of cluster.tasks.splice(0)) expect(old.ServiceID).toBe('id-web');
      for (const slot of [1, 2]) cluster.addTask('web', slot, 'swarm-1', 'running', { ID: `task-${round}-${slot}` });
      await model.refresh();
      deliver();
    }
    expect([keys.size, graph.tasks.size]).toEqual([before, 2]);
  });

  it('removed nodes, services and networks disappear from the topology', async () => {
    cluster.addNetwork('backend');
    await model.refresh();
    deliver();
    expect([...graph.networks.values()].map(({ name }) => name)).toEqual(['backend']);
    cluster.nodes.pop();
    cluster.services.pop();
    cluster.networks.pop();
    await model.refresh();
    deliver();
    expect([graph.nodes.size, graph.services.size, graph.networks.size]).toEqual([1, 0, 0]);
  });
});
