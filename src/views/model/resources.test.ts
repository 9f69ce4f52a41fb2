import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TaskState } from '../../api';
import { detailsOf } from '../topology/details';
import { ColorSchemes } from '../topology/model/color-schemes';
import { Feed } from '../topology/model/feed';
import { Keys } from '../topology/model/keys';
import { ClusterModel } from './cluster-model';
import { NodeRows } from './rows/node-rows';
import { taskRow } from './rows/task-rows';
import { FakeCluster } from './testing/fake-cluster';

const GiB = 2 ** 30;
let cluster: FakeCluster;
let model: ClusterModel;

/** Adds a task that reserves CPUs and memory. If `node` is empty, the task is pending. */
function reserve(node: string, cpus: number, memory: number, state: TaskState = 'running', Constraints: string[] = []) {
  const Spec = {
    Resources: { Reservations: { NanoCPUs: cpus * 1e9, MemoryBytes: memory * GiB } },
    Placement: { Constraints },
  };
  const Status = { State: node ? state : 'pending', Timestamp: '', ...(!node && { Err: 'no suitable node' }) };
  return cluster.addTask('web', cluster.tasks.length + 1, node, state, { Spec, Status });
}

beforeEach(async () => {
  cluster = new FakeCluster();
  for (const Hostname of ['a', 'b']) {
    const Description = { Hostname, Resources: { NanoCPUs: 4e9, MemoryBytes: 8 * GiB } };
    cluster.change(cluster.nodes, cluster.addNode(Hostname).ID, { Description });
  }
  cluster.addService('web', 3, 4);
  reserve('a', 3, 1);
  reserve('a', 0.5, 0.5, 'starting');
  reserve('a', 1, 1, 'failed');
  reserve('b', 1, 7);
  model = new ClusterModel(cluster.client);
  await model.start();
});
afterEach(() => model.stop());

it('SCHED-18: a node’s hover and details sum the reservations of its tasks that haven’t ended', () => {
  const rows = new NodeRows(model);
  expect(rows.tooltip(rows.row('id-a')!)).toMatch(/CPUs: `3.5 of 4 reserved`.*Memory: `1.5GiB of 8GiB reserved`/s);
  const keys = new Keys();
  expect(detailsOf(model, keys, keys.of('node', 'id-b'))?.facts).toContainEqual({
    name: 'CPUs',
    text: '1 of 4 reserved',
  });
});

it('the topology receives a node again when its reservations change', async () => {
  const feed = new Feed(model, new Keys(), new ColorSchemes());
  model.onDidChange((change) => feed.changed(change));
  feed.begin();
  while (feed.next(100));
  reserve('b', 2, 0);
  reserve('a', 0, 0);
  await model.refresh();
  expect(feed.next(100)).toMatchObject({ nodes: [{ name: 'b', cpu: [3e9, 4e9], memory: [7 * GiB, 8 * GiB] }] });
});

it.each([
  [0, 10, [], 'a lacks 3.5GiB of memory'],
  [5, 0, [], 'b lacks 2 CPU'],
  [2, 2, [], 'b lacks 1GiB of memory'],
  [5, 16, [], 'b lacks 2 CPU + 15GiB of memory'],
  [0, 10, ['node.hostname==b'], 'b lacks 9GiB of memory'],
  [0, 10, ['node.hostname==c'], 'no suitable node'],
  [1, 1, [], 'no suitable node'],
])(
  'the row of a pending task that needs %d CPUs and %d GiB with constraints %j starts with "%s"',
  async (cpus, memory, on, text) => {
    const task = reserve('', cpus, memory, 'pending', on);
    await model.refresh();
    expect(taskRow(model, task, { under: '' }).description.split(' · ')[0]).toBe(text);
  },
);

it('the reported lack of CPUs for a pending task shrinks when another task ends', async () => {
  const task = reserve('', 5, 0);
  await model.refresh();
  expect(model.health.shortfallOfService('id-web')).toBe('b lacks 2 CPU');
  cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { Status: { State: 'shutdown', Timestamp: '' } });
  await model.refresh();
  expect(model.health.shortfallOf(task)).toBe('a lacks 1.5 CPU');
});
