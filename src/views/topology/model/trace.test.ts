import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TestSimulation } from '../../../../test/testing/simulation';
import { openSimulation } from '../../../../test/testing/simulation';
import type { EngineClient } from '../../../client/engine-client';
import { second } from '../../../simulation/runtime';
import { ClusterModel } from '../../model/cluster-model';
import { taskName } from '../../model/rows/task-rows';
import type { Path } from '../protocol';
import { ColorSchemes } from './color-schemes';
import { Feed } from './feed';
import { Keys } from './keys';
import { dnsPath, httpPath, KeyLookup } from './trace';

let simulation: TestSimulation;
let client: EngineClient;
let model: ClusterModel;
let places: KeyLookup;
const keys = new Keys();

beforeAll(async () => {
  simulation = await openSimulation({ paused: true });
  client = simulation.client;
  await client.networks.create({ Name: 'backend', Driver: 'overlay' });
  const make = (Name: string, Replicas: number, ports: readonly number[]) =>
    client.services.create({
      Name,
      TaskTemplate: { ContainerSpec: { Image: 'nginx:latest' }, Networks: [{ Target: 'backend' }] },
      Mode: { Replicated: { Replicas } },
      EndpointSpec: { Ports: ports.map((PublishedPort) => ({ PublishedPort, TargetPort: 80, Protocol: 'tcp' })) },
    });
  await make('web', 1, [8080]);
  await make('client', 1, []);
  await simulation.live.pacer.advanceTo(simulation.cluster.sim.now + 30 * second);
  model = new ClusterModel(client);
  await model.start();
  const feed = new Feed(model, keys, new ColorSchemes());
  feed.begin();
  while (feed.next(1_000));
  places = new KeyLookup(model.objects, keys);
});

afterAll(async () => {
  model.stop();
  await simulation.close();
});

const taskOf = (name: string) => model.objects.tasks.values().find((task) => taskName(model, task) === name)!;

/** Returns the names of the objects along a path, without consecutive duplicates. */
function way({ stops }: Path): string[] {
  const names = stops.flatMap((stop) =>
    stop.keys.map((key) => {
      const { type, id } = keys.objectOf(key)!;
      if (type === 'task') return taskName(model, model.objects.tasks.get(id)!);
      if (type === 'node') return model.objects.nodes.get(id)!.Description.Hostname!;
      if (type === 'network') return `network ${model.objects.networks.get(id)!.Name}`;
      const name = model.objects.services.get(id)!.Spec.Name;
      return stop.on === -1 ? `port of ${name}` : `${name} on ${keys.objectOf(stop.on)?.type}`;
    }),
  );
  return names.filter((name, index) => name !== names[index - 1]);
}

describe('request paths in the topology', () => {
  it("TALK-8: a DNS query's path goes from the container through its node and network, and back", async () => {
    const asker = taskOf('client.1');
    const path = dnsPath('web', await client.lab.dns({ from: asker.ID, name: 'web' }), places);
    const node = model.objects.nodes.get(asker.NodeID!)!.Description.Hostname;
    expect(path.good).toBe(true);
    expect(way(path)).toEqual(['client.1', node, 'network backend', 'web on network', 'client.1']);
  });

  it("DISC-70: an HTTP request's path goes through the VIP and the overlay network to a task", async () => {
    const response = await client.lab.http({ from: taskOf('client.1').ID, url: 'http://web/' });
    const path = httpPath('http://web/', response, places);
    expect(path).toMatchObject({ good: true, outcome: 'status 200' });
    const names = way(path);
    expect(names.slice(names.indexOf('web on network') + 1)).toEqual([
      'client.1',
      'web on network',
      'network backend',
      'web.1',
    ]);
    expect(JSON.stringify(path)).not.toContain(taskOf('web.1').ID);
  });

  it("DISC-71: an external request's path goes through the published port and the ingress network", async () => {
    const path = httpPath('x', await client.lab.http({ url: 'http://swarm-3:8080/' }), places);
    expect(way(path).slice(0, 4)).toEqual(['port of web', 'swarm-3', 'network ingress', 'web on network']);
    expect(way(path).at(-1)).toBe('web.1');
  });

  it('the path of a refused connection or an unknown name is marked as failed', async () => {
    const refused = httpPath(
      'x',
      await client.lab.http({ from: taskOf('client.1').ID, url: 'http://web:81/' }),
      places,
    );
    expect(refused.good).toBe(false);
    expect(refused.stops.at(-1)?.outcome).toBe('miss');
    const nobody = dnsPath('nobody', await client.lab.dns({ from: taskOf('client.1').ID, name: 'nobody' }), places);
    expect(nobody).toMatchObject({ good: false, outcome: 'NXDOMAIN' });
  });
});
