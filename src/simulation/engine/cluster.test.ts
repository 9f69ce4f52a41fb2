import { describe, expect, it } from 'vitest';
import { hour, minute, second } from '../runtime';
import { Cluster } from './cluster';
import { defaultConfig } from './config';

describe('Cluster', () => {
  it('a new cluster has three ready nodes, runs a service and resolves its name to the VIP', () => {
    const cluster = new Cluster(defaultConfig);
    const [first] = cluster.engines;
    const swarm = first!.manager();
    expect(
      [...swarm.store.all('node')].map((node) => [node.Description.Hostname, node.Status.State, node.Role]),
    ).toEqual([
      ['swarm-1', 'ready', 'manager'],
      ['swarm-2', 'ready', 'worker'],
      ['swarm-3', 'ready', 'worker'],
    ]);
    const network = swarm.control.createNetwork({
      Name: 'collabnet',
      Labels: {},
      DriverConfiguration: { Name: 'overlay' },
    });
    const service = swarm.control.createService({
      Name: 'web',
      Labels: {},
      TaskTemplate: { ContainerSpec: { Image: 'nginx:latest' }, Networks: [{ Target: network.ID }] },
      Mode: { Replicated: { Replicas: 3 } },
      EndpointSpec: { Mode: 'vip' },
    });
    cluster.sim.runFor(60 * second);
    const tasks = [...swarm.store.tasksOfService(service.ID).values()];
    expect(tasks.map((task) => task.Status.State)).toEqual(['running', 'running', 'running']);
    const vip = swarm.store.get('service', service.ID)!.Endpoint.VirtualIPs![0]!.Addr!.split('/')[0];
    for (const engine of cluster.engines) {
      const container = engine.daemon.containers.list()[0]!;
      const { reply } = container.sandbox!.resolve('web', 'A');
      expect(reply.answers.map((answer) => answer.data)).toEqual([vip]);
    }
  });

  it("machines get the cluster's configured CPUs and memory, including machines added later", () => {
    const cluster = new Cluster({ ...defaultConfig, nodes: [{}, { cpus: 1 }], cpus: 4, memoryGiB: 0.3 });
    cluster.addMachine({});
    cluster.sim.runFor(minute);
    const sizes = [...cluster.engines[0]!.manager().store.all('node')].map(({ Description }) => Description.Resources);
    const memory = { MemoryBytes: 322_122_547 };
    expect(sizes).toMatchObject([
      { NanoCPUs: 4e9, ...memory },
      { NanoCPUs: 1e9, ...memory },
      { NanoCPUs: 4e9, ...memory },
    ]);
  });

  it('the cluster runs no simulation events without a quorum, and recovers when the quorum returns', () => {
    const cluster = new Cluster({ ...defaultConfig, nodes: 5, managers: 3 });
    const { store } = cluster.engines[0]!.manager();
    const states = () => [...store.all('node')].map(({ Status }) => Status.State);
    cluster.sim.runFor(minute);
    expect(states()).toEqual(Array(5).fill('ready'));
    for (const name of ['swarm-2', 'swarm-3']) cluster.powerOff(name);
    cluster.sim.runFor(hour);
    const before = cluster.sim.executed;
    cluster.sim.runFor(hour);
    expect(cluster.sim.executed - before).toBe(0);
    for (const name of ['swarm-2', 'swarm-3']) cluster.powerOn(name);
    cluster.sim.runFor(minute);
    expect(states()).toEqual(Array(5).fill('ready'));
  });
});
