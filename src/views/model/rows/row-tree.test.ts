import { beforeEach, describe, expect, it } from 'vitest';
import { ClusterModel } from '../cluster-model';
import { FakeCluster } from '../testing/fake-cluster';
import { NetworkRows } from './network-rows';
import { NodeRows } from './node-rows';
import { RowTree } from './row-tree';
import { ServiceRows } from './service-rows';

let cluster: FakeCluster;
let model: ClusterModel;

beforeEach(async () => {
  cluster = new FakeCluster();
  cluster.addNode('swarm-1', 'manager');
  cluster.addNode('swarm-2');
  cluster.addNetwork('front', { Options: { encrypted: '' } });
  cluster.addNetwork('bridge', { Scope: 'local', Driver: 'bridge' });
  cluster.addService('web', 2, 2, {
    Endpoint: {
      Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080, PublishMode: 'ingress' }],
      VirtualIPs: [{ NetworkID: 'id-front', Addr: '10.0.1.2/24' }],
    },
  });
  cluster.addService('api', 1, 1);
  const attached = {
    NetworksAttachments: [
      { Network: { ID: 'id-front', Spec: { Name: 'front' } }, Addresses: ['10.0.1.3/24'] },
    ] as never,
  };
  cluster.addTask('web', 1, 'swarm-1', 'running', attached);
  cluster.addTask('web', 2, 'swarm-2', 'running');
  cluster.addTask('web', 2, 'swarm-2', 'failed', {
    DesiredState: 'shutdown',
    Status: { State: 'failed', Timestamp: '2026-01-01T00:00:00.000000000Z', Err: 'task: non-zero exit (1)' },
  });
  cluster.addTask('api', 1, 'swarm-2', 'running');
  model = new ClusterModel(cluster.client);
  await model.start();
  return () => model.stop();
});

const labels = (rows: { row: { label: string } }[]) => rows.map((element) => element.row.label);

describe('the tree views', () => {
  it('the Services tree shows replicas and ports, then live tasks and a collapsed history', () => {
    const tree = new RowTree(new ServiceRows(model));
    const [api, web] = tree.children();
    expect(api?.row.label).toBe('api');
    expect(web?.row.description).toBe('2/2 · port 8080 · nginx:latest');
    const below = tree.children(web);
    expect(labels(below)).toEqual(['Task 1', 'Task 2', 'History']);
    expect(below[0]?.row.description).toBe('swarm-1 · Running');
    expect(below[2]?.row.folding).toBe('folded');
    const [failed] = tree.children(below[2]);
    expect(failed?.row.description).toBe('non-zero exit (1) · swarm-2 · just now');
    expect(failed?.row.icon).toEqual({ name: 'error', color: 'testing.iconFailed' });
  });

  it("the Nodes tree shows each node's role and tasks", () => {
    const tree = new RowTree(new NodeRows(model));
    const nodes = tree.children();
    expect(nodes.map((element) => element.row.description)).toEqual(['1 task · leader', '2 tasks · worker']);
    expect(nodes[0]?.row.context).toBe(' node manager active ready leader ');
    expect(labels(tree.children(nodes[1]))).toEqual(['api.1', 'web.2', 'History']);
  });

  it("a node's row starts with Drain or Down if the node is in that state", async () => {
    cluster.change(cluster.nodes, 'id-swarm-1', { Spec: { Role: 'manager', Availability: 'drain' } });
    cluster.change(cluster.nodes, 'id-swarm-2', { Status: { State: 'down', Addr: '' } });
    await model.refresh();
    const texts = new NodeRows(model).roots().map((row) => row.description);
    expect(texts).toEqual(['Drain · 1 task · leader', 'Down · 2 tasks · worker']);
  });

  it("a service's running count excludes tasks on a node that is down", async () => {
    cluster.change(cluster.nodes, 'id-swarm-2', { Status: { State: 'down', Addr: '' } });
    cluster.change(cluster.services, 'id-web', {
      ServiceStatus: { RunningTasks: 3, DesiredTasks: 2, CompletedTasks: 0 },
    });
    await model.refresh();
    // The diagnosis works in slices of time.
    await expect.poll(() => new ServiceRows(model).roots()[1]?.description).toMatch(/\b1\/2\b/);
  });

  it("a task's row starts with why it is pending, and says old or new version during an update", async () => {
    const image = { TaskTemplate: { ContainerSpec: { Image: 'nginx:2' } } };
    cluster.change(cluster.services, 'id-web', {
      Spec: { Name: 'web', ...image },
      UpdateStatus: { State: 'updating', Message: '' },
    });
    const spec = { Spec: image.TaskTemplate };
    cluster.addTask('web', 3, 'swarm-1', 'running', spec);
    const Err = 'no suitable node';
    cluster.addTask('web', 4, '', 'pending', { ...spec, Status: { State: 'pending', Timestamp: 'x', Err } });
    await model.refresh();
    const rows = new ServiceRows(model);
    const texts = rows.children(rows.roots()[1]!).map((row) => row.description);
    expect(texts[0]).toMatch(/^swarm-1 · old version$/);
    expect(texts[2]).toMatch(/^swarm-1 · new version$/);
    expect(texts[3]).toMatch(/^no suitable node$/);
  });

  it('the Networks tree shows subnet, encryption, VIPs and task addresses, and groups local networks', () => {
    const tree = new RowTree(new NetworkRows(model));
    const [front, local] = tree.children();
    expect(front?.row.description).toBe('10.0.1.0/24 · encrypted');
    expect(local?.row.label).toBe('Only on swarm-1');
    expect(labels(tree.children(local))).toEqual(['bridge']);
    const [web] = tree.children(front);
    expect(web?.row.description).toBe('VIP 10.0.1.2');
    const tasks = tree.children(web);
    expect(tasks.map((element) => element.row.description)).toEqual(['10.0.1.3 · swarm-1']);

    const hovers = [web!, ...tasks].map((element) => tree.tooltip(element).replaceAll('\\', ''));
    expect(hovers[0]).toContain('VIP 10.0.1.2 · web, tasks.web');
    expect(hovers[1]).toContain('10.0.1.3 · web.1.id-web.1.0');
  });

  it('a changed task refreshes only its own row', async () => {
    const tree = new RowTree(new ServiceRows(model));
    const [, web] = tree.children();
    const [first] = tree.children(web);
    expect(tree.refresh()).toEqual([]);
    cluster.change(cluster.tasks, first!.row.object!.id, {
      Status: { State: 'running', Timestamp: '2026-01-01T00:00:00.000000000Z', Err: 'slow disk' },
    });
    await model.refresh();
    expect(tree.refresh()).toEqual([first]);
    expect(first?.row.description).toContain('slow disk');
  });

  it("a new task refreshes its service's row, and the existing rows remain the same objects", async () => {
    const tree = new RowTree(new ServiceRows(model));
    const [api, web] = tree.children();
    const before = tree.children(web);
    cluster.addTask('web', 3, 'swarm-1', 'running');
    await model.refresh();
    expect(tree.refresh()).toEqual([web]);
    const after = tree.children(web);
    expect(labels(after)).toEqual(['Task 1', 'Task 2', 'Task 3', 'History']);
    expect(after[0]).toBe(before[0]);
    expect(tree.get(api!.row.id)).toBe(api);
  });

  it('a row that becomes expandable also refreshes its siblings, so that they stay aligned', async () => {
    const tree = new RowTree(new NodeRows(model));
    cluster.tasks.splice(0);
    await model.refresh();
    tree.refresh();
    expect(tree.children().map((element) => element.row.folding)).toEqual(['none', 'none']);
    cluster.addTask('web', 1, 'swarm-1', 'running');
    await model.refresh();
    expect(tree.refresh()).toBe('all');
  });

  it("a service listed under a network has the service's tooltip", () => {
    const tree = new RowTree(new NetworkRows(model));
    const [front] = tree.children();
    expect(tree.tooltip(tree.children(front)[0]!)).toContain('Image');
  });

  it("removing a service refreshes the tree's roots, and the remaining rows keep their identity", async () => {
    const tree = new RowTree(new ServiceRows(model));
    const [, web] = tree.children();
    cluster.services.splice(1, 1);
    await model.refresh();
    expect(tree.refresh()).toBe('all');
    expect(tree.children()).toEqual([web]);
  });

  it("an image name can't inject Markdown or HTML into a tooltip", async () => {
    cluster.change(cluster.services, 'id-api', {
      Spec: {
        ...cluster.services[1]!.Spec,
        TaskTemplate: { ContainerSpec: { Image: '`x` [click](command:evil) <b>' } },
      },
    });
    await model.refresh();
    const source = new ServiceRows(model);
    const tooltip = source.tooltip(source.roots()[0]!);
    expect(tooltip).toContain('`` `x` [click](command:evil) <b> ``');
  });
});
