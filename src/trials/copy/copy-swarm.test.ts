import { expect, it } from 'vitest';
import { EngineClient } from '../../client/engine-client';
import { openSimulation } from '../../client/simulation';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/checks';
import { readCluster as readSwarm } from '../../stack/snapshot/read-swarm';
import { copySwarm } from './copy-swarm';
import { TrialCluster } from './trial-cluster';

it("a swarm's copy keeps the IDs and addresses of nodes and tasks, and the virtual IPs of services", async () => {
  const original = await TrialCluster.open({
    host: nodeTimers,
    nodes: [{ address: '10.9.0.1' }, { address: '10.9.0.2' }],
  });
  const { client } = original;
  const { Id } = await client.networks.create({ Name: 'shop', Driver: 'overlay' });
  const serve = (Name: string) =>
    client.services.create({
      Name,
      Mode: { Replicated: { Replicas: 2 } },
      TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: Id }] },
      EndpointSpec: { Mode: 'vip', Ports: [{ TargetPort: 80, PublishedPort: Name.length }] },
    });
  const { ID } = await serve('first');
  await original.pass(10_000);
  await serve('second');
  await client.services.remove(ID);
  await serve('third');
  await original.pass(10_000);
  const [node] = await client.nodes.list();
  await client.nodes.update(node!.ID, node!.Version.Index, { ...node!.Spec, Availability: 'pause' });
  const addresses = async (one: EngineClient) => ({
    nodes: (await one.nodes.list()).map(({ ID, Status }) => [ID, Status.Addr]).sort(),
    tasks: (await one.tasks.list())
      .map((task) => [
        task.ID,
        task.Slot,
        task.NodeID,
        task.Status.State,
        task.NetworksAttachments!.map(({ Addresses }) => Addresses),
      ])
      .sort(),
    services: (await one.services.list())
      .map(({ Spec, Endpoint }) => [Spec.Name, ...Endpoint!.VirtualIPs!.map(({ Addr }) => Addr)])
      .sort(),
  });
  const cluster = await readSwarm(client);
  const { lines } = await copySwarm({ cluster, host: nodeTimers });
  const copy = await TrialCluster.open({ host: nodeTimers, state: lines });
  await copy.pass(60_000);
  expect(await addresses(copy.client)).toEqual(await addresses(client));
  await Promise.all([original.close(), copy.close()]);
});

it("a swarm's copy can be loaded into a simulation, which then runs its nodes and services", async () => {
  const described =
    'nodes: [{name: m1, role: manager}, {name: w1, labels: {disk: ssd}}]\nservices: [{name: edge, ports: ["80:80"]}]\n';
  const { lines, doubts } = await copySwarm({ cluster: readCluster(described), host: nodeTimers });
  expect(doubts).toEqual([]);
  const simulation = await openSimulation({ host: nodeTimers, paused: true });
  try {
    await new EngineClient(simulation.transportFor('swarm-1')).lab.loadJournal(lines.join('\n'), { keep: true });
    const client = new EngineClient(simulation.transportFor('m1'));
    const nodes = await client.nodes.list();
    expect(nodes.map(({ Description, Spec }) => [Description.Hostname, Spec.Labels])).toContainEqual([
      'w1',
      { disk: 'ssd' },
    ]);
    expect(await client.services.list({ status: true })).toMatchObject([
      { Spec: { Name: 'edge' }, ServiceStatus: { RunningTasks: 1 } },
    ]);
    const [edge] = await client.services.list();
    await client.services.remove(edge!.ID);
  } finally {
    await simulation.close();
  }
});

it('a saved copy of a swarm keeps a paused update, and the same tasks run and fail as in the original', async () => {
  // Only the original swarm gets this image catalogue. With the default catalogue, the copy would expect `postgres` to
  // exit at once and `acme/db` to work.
  const images = `images:
  - {name: postgres, command: [serve]}
  - {name: acme/db, command: [serve], behaviour: {runsFor: 1s, exitCode: 3}}`;
  const original = await TrialCluster.open({ host: nodeTimers, images });
  const { client } = original;
  const spec = (Image: string) => ({
    Name: 'db',
    Mode: { Replicated: { Replicas: 2 } },
    UpdateConfig: { Parallelism: 1, Delay: 10e9 },
    TaskTemplate: { ContainerSpec: { Image } },
  });
  await client.services.create(spec('postgres'));
  await original.pass(30_000);
  await client.services.update('db', (await client.services.inspect('db')).Version.Index, spec('acme/db'));
  await original.pass(60_000);
  const cluster = await readSwarm(client);
  const copy = await TrialCluster.open({
    host: nodeTimers,
    state: (await copySwarm({ cluster, host: nodeTimers })).lines,
  });
  await copy.pass(120_000);
  const old = cluster.tasks.find(
    ({ Spec, DesiredState }) => DesiredState === 'running' && Spec.ContainerSpec!.Image === 'postgres',
  )!;
  const tasks = await copy.client.tasks.list();
  expect(tasks.filter(({ Slot }) => Slot === old.Slot)).toMatchObject([{ ID: old.ID, Status: { State: 'running' } }]);
  const later = tasks.filter(({ ID }) => !cluster.tasks.some((one) => one.ID === ID));
  expect(later.map(({ Status }) => Status.Err)).toContain('task: non-zero exit (3)');
  expect((await copy.client.services.inspect('db')).UpdateStatus?.State).toBe('paused');
  await Promise.all([original.close(), copy.close()]);
});
