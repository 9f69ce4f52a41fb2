import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ClusterModel } from './cluster-model';
import type { Change } from './cluster-state';
import { FakeCluster } from './testing/fake-cluster';

let cluster: FakeCluster;
let model: ClusterModel;
let changes: Change[];

beforeEach(async () => {
  vi.useFakeTimers();
  cluster = new FakeCluster();
  cluster.addNode('swarm-1', 'manager');
  cluster.addNode('swarm-2');
  cluster.addService('web', 2, 2);
  cluster.addService('db', 1, 1);
  cluster.addTask('web', 1, 'swarm-1', 'running');
  cluster.addTask('web', 2, 'swarm-2', 'running');
  cluster.addTask('db', 1, 'swarm-2', 'running');
  cluster.addNetwork('front');
  cluster.addNetwork('docker_gwbridge', { Scope: 'local' });
  model = new ClusterModel(cluster.client);
  changes = [];
  await model.start();
  model.onDidChange((change) => changes.push(change));
  cluster.requests.length = 0;
});

afterEach(() => {
  model.stop();
  vi.useRealTimers();
});

describe('the cluster model', () => {
  it("the cluster model uses a real engine's clock, or the local one if the engine reports no time", async () => {
    cluster.clock = undefined;
    await model.refresh();
    expect(model.now()).toBe(new Date().toISOString());
    cluster.systemTime = '2040-01-01T00:00:00.000000001Z';
    await model.refresh();
    vi.setSystemTime(Date.now() + 2_000);
    expect(model.now()).toBe('2040-01-01T00:00:02.000Z');
  });

  it('the cluster model loads the nodes and tasks when it starts', () => {
    expect(model.state).toBe('running');
    expect(model.simulated).toBe(true);
    expect(model.objects.nodes.size).toBe(2);
    expect(model.objects.tasksOfService('id-web')).toHaveLength(2);
    expect(model.objects.tasksOfNode('id-swarm-2')).toHaveLength(2);
  });

  it('the cluster model sends no requests and sets no timers while the swarm is idle', async () => {
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(cluster.requests).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('the cluster model reloads only the tasks of a changed service, and throttles frequent changes', async () => {
    cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { Status: { State: 'failed', Timestamp: 'x' } });
    for (let i = 0; i < 100; i++) {
      cluster.changed('id-web');
      await vi.advanceTimersByTimeAsync(10);
    }
    expect(model.objects.tasksOfService('id-web').map((task) => task.Status.State)).toContain('failed');
    const lists = cluster.requests.filter((request) => request.startsWith('GET /tasks'));
    expect(lists.length).toBeLessThanOrEqual(5);
    expect(lists.every((request) => request.includes('id-web') && !request.includes('id-db'))).toBe(true);
  });

  it('the cluster model ignores changes while it shows the past, and catches up on returning to the present', async () => {
    const { clock } = cluster;
    cluster.clock = { ...clock!, present: clock!.now };
    await model.refresh();
    cluster.requests.length = 0;
    cluster.changed('id-web');
    await vi.advanceTimersByTimeAsync(10_000);
    expect(cluster.requests).toEqual([]);
    cluster.clock = clock;
    cluster.addTask('web', 3, 'swarm-1', 'running');
    await model.refresh();
    expect(model.objects.tasksOfService('id-web')).toHaveLength(3);
  });

  it('API-71: the cluster model reloads only the service that events name, once for a burst of events', async () => {
    cluster.change(cluster.services, 'id-db', { UpdatedAt: 'later' });
    for (let i = 0; i < 5; i++) cluster.event('service', 'update', 'id-db');
    await vi.advanceTimersByTimeAsync(300);
    const lists = cluster.requests.filter((request) => /^GET \/(services|tasks)/.test(request));
    expect(lists).toHaveLength(2);
    expect(lists.every((request) => request.includes('id-db') && !request.includes('id-web'))).toBe(true);
    expect(changes.map((change) => [...change.services])).toEqual([['id-db']]);
  });

  it("API-71: on a real swarm, a node event reloads the tasks of that node's services and global ones", async () => {
    cluster.addService('agent', 0, 0);
    cluster.change(cluster.services, 'id-agent', {
      Spec: { Name: 'agent', TaskTemplate: {}, Mode: { Global: {} } },
    });
    model.stop();
    cluster.clock = undefined;
    const real = new ClusterModel(cluster.client);
    await real.start();
    cluster.requests.length = 0;
    cluster.change(cluster.tasks, cluster.tasks[0]!.ID, { Status: { State: 'shutdown', Timestamp: 'x' } });
    cluster.event('node', 'update', 'id-swarm-1');
    await vi.advanceTimersByTimeAsync(300);
    const [lists] = cluster.requests.filter((request) => request.startsWith('GET /tasks'));
    expect(lists).toContain('id-web');
    expect(lists).toContain('id-agent');
    expect(lists).not.toContain('id-db');
    expect(real.objects.tasksOfNode('id-swarm-1').map((task) => task.Status.State)).toEqual(['shutdown']);
    real.stop();
  });

  it('on a simulation, a node event reloads the nodes, but no services or tasks', async () => {
    cluster.requests.length = 0;
    cluster.event('node', 'update', 'id-swarm-1');
    await vi.advanceTimersByTimeAsync(300);
    expect(cluster.requests).toContain('GET /nodes');
    expect(cluster.requests.filter((request) => /^GET \/(services|tasks)/.test(request))).toEqual([]);
  });

  it('the cluster model drops a removed service and its tasks', async () => {
    cluster.services.splice(1, 1);
    cluster.tasks.splice(2, 1);
    cluster.event('service', 'remove', 'id-db');
    await vi.advanceTimersByTimeAsync(300);
    expect(model.objects.services.get('id-db')).toBeUndefined();
    expect(model.objects.tasksOfService('id-db')).toEqual([]);
    expect(model.objects.tasksOfNode('id-swarm-2')).toHaveLength(1);
  });

  it("the model polls a real swarm's tasks with backoff while a service converges, and rarely afterwards", async () => {
    cluster.clock = undefined;
    const real = new ClusterModel(cluster.client);
    await real.start();
    cluster.change(cluster.services, 'id-web', {
      ServiceStatus: { RunningTasks: 2, DesiredTasks: 3, CompletedTasks: 0 },
    });
    cluster.addTask('web', 3, 'swarm-1', 'preparing');
    cluster.event('service', 'update', 'id-web');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(real.objects.tasksOfService('id-web')).toHaveLength(3);
    cluster.requests.length = 0;
    await vi.advanceTimersByTimeAsync(60_000);
    expect(cluster.requests.length).toBeGreaterThan(20);
    expect(cluster.requests.length).toBeLessThan(30);
    cluster.change(cluster.tasks, cluster.tasks.at(-1)!.ID, { Status: { State: 'running', Timestamp: 'x' } });
    cluster.change(cluster.services, 'id-web', {
      ServiceStatus: { RunningTasks: 3, DesiredTasks: 3, CompletedTasks: 0 },
    });
    await vi.advanceTimersByTimeAsync(5_000);
    expect(real.objects.tasksOfService('id-web').every((task) => task.Status.State === 'running')).toBe(true);
    cluster.requests.length = 0;
    await vi.advanceTimersByTimeAsync(60_000);
    expect(cluster.requests.length).toBeLessThanOrEqual(8);
    real.stop();
  });

  it("the cluster model doesn't poll an unconverged service while the simulation is paused", async () => {
    cluster.clock = { ...cluster.clock!, paused: true };
    cluster.change(cluster.services, 'id-web', {
      ServiceStatus: { RunningTasks: 1, DesiredTasks: 2, CompletedTasks: 0 },
    });
    cluster.event('service', 'update', 'id-web');
    await vi.advanceTimersByTimeAsync(1_000);
    cluster.requests.length = 0;
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(cluster.requests).toEqual([]);
    model.setClock({ ...cluster.clock, paused: false });
    await vi.advanceTimersByTimeAsync(300);
    expect(cluster.requests.length).toBeGreaterThan(0);
  });

  it('the cluster model reloads everything after the event stream breaks', async () => {
    const broken = new FakeCluster();
    broken.addNode('swarm-1', 'manager');
    let streams = 0;
    broken.open = async ({ path }) => {
      if (path !== '/events') return new Promise(() => {});
      streams++;
      if (streams > 1) await new Promise(() => {});
      return { status: 200, headers: {}, chunks: (async function* () {})() };
    };
    const other = new ClusterModel(broken.client);
    await other.start();
    broken.addNode('swarm-2');
    await vi.advanceTimersByTimeAsync(2_000);
    expect(streams).toBe(2);
    expect(other.objects.nodes.size).toBe(2);
    other.stop();
  });

  it('the model of a large cluster loads nodes and services first, then all tasks in batches', async () => {
    const large = new FakeCluster();
    large.addNode('swarm-1', 'manager');
    for (let index = 0; index < 10; index++) {
      large.addService(`s${index}`, 800, 800);
      for (let slot = 1; slot <= 800; slot++) large.addTask(`s${index}`, slot, 'swarm-1', 'running');
    }
    const other = new ClusterModel(large.client);
    await other.start();
    expect(other.state).toBe('running');
    expect(other.objects.services.size).toBe(10);
    expect(other.objects.tasks.size).toBeLessThan(8_000);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(other.objects.tasks.size).toBe(8_000);
    expect(large.requests.filter((request) => request.startsWith('GET /tasks')).length).toBeGreaterThan(5);
    large.services.pop();
    large.tasks.splice(7_200);
    void other.refresh();
    await vi.advanceTimersByTimeAsync(5_000);
    expect(other.objects.tasks.size).toBe(7_200);
    other.stop();
  });

  it("the cluster model reports the engine's error if it can't start", async () => {
    const refusing = new FakeCluster();
    refusing.request = async () => ({ status: 500, headers: {}, body: { message: 'out of order' } });
    const other = new ClusterModel(refusing.client);
    await expect(other.start()).rejects.toThrow('out of order');
    expect(other.state).toBe('failed');
    expect(other.failure).toBe('out of order');
  });
});
