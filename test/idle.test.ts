// An idle cluster must use almost no processor time, regardless of its size and its services.
import { describe, expect, it } from 'vitest';
import { Cluster } from '../src/simulation/engine/cluster';
import { defaultConfig } from '../src/simulation/engine/config';
import { hour, minute } from '../src/simulation/runtime';

/**
 * Returns the number of simulation events per virtual hour, once a published replicated service and a global service
 * are running.
 */
function idleEvents(nodes: number, replicas: number): number {
  const node = { cpus: 64, memoryBytes: 64 * 1024 ** 3 };
  const cluster = new Cluster({ ...defaultConfig, nodes: Array.from({ length: nodes }, () => node) });
  const { control, store } = cluster.engines[0]!.membership!.swarm;
  const { ID } = control.createNetwork({ Name: 'net', DriverConfiguration: { Name: 'overlay' } });
  control.createService({
    Name: 'web',
    TaskTemplate: { ContainerSpec: { Image: 'nginx:latest' }, Networks: [{ Target: ID }] },
    Mode: { Replicated: { Replicas: replicas } },
    EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080 }] },
  });
  control.createService({
    Name: 'everywhere',
    TaskTemplate: { ContainerSpec: { Image: 'redis:latest' }, Networks: [{ Target: ID }] },
    Mode: { Global: {} },
  });
  cluster.sim.runFor(2 * hour);
  const tasks = [...store.all('task')];
  expect(tasks.map((task) => task.Status.State)).toEqual(tasks.map(() => 'running'));
  expect(tasks).toHaveLength(replicas + nodes);
  const before = cluster.sim.executed;
  cluster.sim.runFor(10 * hour + minute);
  return (cluster.sim.executed - before) / 10;
}

describe('an idle cluster', () => {
  it('an idle cluster of 3 or 40 nodes runs at most 2 simulation events an hour', () => {
    const small = idleEvents(3, 3);
    const large = idleEvents(40, 160);
    expect(large).toBeLessThanOrEqual(2);
    expect(large).toBe(small);
  });
});
