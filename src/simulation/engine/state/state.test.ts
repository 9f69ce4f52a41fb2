import { describe, expect, it } from 'vitest';
import { addressesFile } from '../../../formats/paths';
import { minute } from '../../runtime';
import { httpRequest } from '../../unix';
import type { Cluster } from '../cluster';
import { MemoryBlobs } from '../journal/blobs';
import { ClusterReader } from '../testing/cluster-reader';
import { Lab } from '../testing/lab';
import type { RestoreOptions } from './state';
import { restoreCluster, takeState } from './state';

/** Restores a cluster from its serialized records, as if from disk. */
async function stored(lab: Lab, options?: RestoreOptions) {
  const blobs = new MemoryBlobs();
  const lines = Array.from(takeState(lab.live.cluster).records(blobs), (record) => JSON.stringify(record));
  return restoreCluster(lines, blobs, options);
}

describe('a stored cluster', () => {
  it('a restored cluster gives the same API responses as the original, and its tasks keep running', async () => {
    const lab = await Lab.create({ nodes: 4, managers: 3 });
    const network = await lab.network('net');
    const ports = { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] } };
    const web = await lab.service('web', {}, { replicas: 5, networks: [network], spec: ports });
    await lab.run(20);
    const before = await new ClusterReader(lab.live.cluster).everything();
    expect(await new ClusterReader(await stored(lab)).everything()).toEqual(before);
    // A large cluster restores its machines lazily.
    expect(await new ClusterReader(await stored(lab, { most: 0 })).everything()).toEqual(before);
    const cluster = await stored(lab, { most: 0 });
    cluster.sim.runFor(minute);
    const { store } = cluster.engines[0]!.manager();
    const states = [...store.tasksOfService(web).values()].map(({ ID, Status }) => `${ID} ${Status.State}`);
    expect(states.sort()).toEqual((await lab.tasks('web')).map(({ ID }) => `${ID} running`).sort());
  });

  it('a restored cluster keeps the changed and added addresses of its machines', async () => {
    const lab = await Lab.create({ nodes: 3 });
    const { cluster: live } = lab.live;
    await lab.service('web', {}, { replicas: 3, networks: [await lab.network('net')] });
    await lab.must('PUT', '/lab/nodes/swarm-1/files', { [addressesFile]: '10.13.0.1/24' });
    const [two, three] = [live.machine('swarm-2'), live.machine('swarm-3')];
    for (const { name } of [two, three]) live.powerOff(name);
    live.moveMachines([
      [two, three.address],
      [three, '10.13.0.3'],
    ]);
    for (const { name } of [two, three]) live.powerOn(name);
    await lab.run(60);
    const cluster = await stored(lab);
    expect(cluster.engines.map(({ address }) => address)).toEqual(live.engines.map(({ address }) => address));
    expect(cluster.engines[0]!.moreAddresses).toEqual(['10.13.0.1/24']);
    expect(await new ClusterReader(cluster).everything()).toEqual(await new ClusterReader(live).everything());
  });

  it("a restored cluster keeps an engine's custom address pools and docker_gwbridge", async () => {
    const lab = await Lab.create({ nodes: 1 });
    await lab.run(5);
    await lab.must('POST', '/networks/docker_gwbridge/disconnect', { Container: 'gateway_ingress-sbox', Force: true });
    await lab.must('DELETE', '/networks/docker_gwbridge');
    await lab.must('POST', '/networks/create', { Name: 'docker_gwbridge' });
    const settings = '{"default-address-pools": [{"base": "10.201.0.0/16", "size": 24}]}';
    await lab.must('PUT', '/lab/nodes/swarm-1/files', { '/etc/docker/daemon.json': settings });
    lab.live.cluster.powerOff('swarm-1', 'stopped');
    lab.live.cluster.powerOn('swarm-1');
    await lab.run(20);
    const cluster = await stored(lab);
    expect(await new ClusterReader(cluster).everything()).toEqual(
      await new ClusterReader(lab.live.cluster).everything(),
    );
    const plain = { internal: false, attachable: false, ipv6: false, options: {}, labels: {}, subnets: [] };
    const made = cluster.engines[0]!.network.create({ ...plain, name: 'next', driver: 'bridge' });
    expect(made.subnets[0]?.subnet).toBe('10.201.1.0/24');
  });

  it('a restored cluster keeps the changed hostnames of its machines', async () => {
    const lab = await Lab.create({ nodes: 2 });
    await lab.must('PUT', '/lab/nodes/swarm-2/files', { '/etc/hostname': 'worker\n' });
    expect((await lab.get('/info', 'swarm-2')).Name).toBe('worker');
    await lab.run(20);
    const cluster = await stored(lab, { most: 0 });
    expect(cluster.machine('worker').name).toBe('swarm-2');
    expect(cluster.reach('worker').peek((daemon) => daemon.describe().Hostname)).toBe('worker');
    const nodes = [...cluster.engines[0]!.manager().store.all('node')];
    expect(nodes.map(({ Description }) => Description.Hostname).sort()).toEqual(['swarm-1', 'worker']);
  });

  it("a restored cluster keeps a machine's NAT interface, and a server that waits for its database keeps retrying", async () => {
    const lab = await Lab.create({ nodes: [{ hasNat: true }] });
    await lab.service('worker', { Image: 'dockersamples/examplevotingapp_worker' });
    await lab.run(60);
    const cluster = await stored(lab);
    const { machine, daemon } = cluster.reach('swarm-1');
    const { logs } = daemon.containers.list()[0]!;
    const before = logs.size;
    cluster.sim.runFor(minute);
    expect([machine.hasNat, logs.size - before]).toEqual([true, 60]);
  });

  it('in a restored cluster, one database server keeps the lock on a shared volume and the other exits', async () => {
    const lab = await Lab.create({ nodes: 1 });
    const Mounts = [{ Type: 'volume', Source: 'data', Target: '/var/lib/mysql' }];
    await lab.service('db', { Image: 'mariadb', Env: ['MYSQL_ROOT_PASSWORD=x'], Mounts }, { replicas: 2 });
    await lab.run(25);
    const cluster = await stored(lab);
    const servers = cluster.reach('swarm-1').daemon.containers.list();
    cluster.sim.runFor(minute);
    expect(servers.map(({ status }) => status).sort()).toEqual(['exited', 'running']);
  });

  it('a restored cluster keeps a background server that a script started beside the main one', async () => {
    const lab = await Lab.create({ nodes: 1 });
    const script = 'apk add redis; redis-server --daemonize yes; exec nginx -g "daemon off;"';
    await lab.service('both', { Image: 'nginx:alpine', Command: ['sh', '-c', script] });
    await lab.run(60);
    const kinds = (await stored(lab))
      .reach('swarm-1')
      .peek(({ containers }) =>
        [80, 6379, 81].map((port) => containers.http(containers.list()[0]!, '127.0.0.1', port, httpRequest('/')).kind),
      );
    expect(kinds).toEqual(['answer', 'answer', 'refused']);
  });

  it('a restored cluster restarts the Python programs in its containers', async () => {
    const lab = await Lab.create({ nodes: 1 });
    const program = 'import time\nwhile True:\n  print("tick", flush=True)\n  time.sleep(1)\n';
    await lab.must('PUT', '/lab/nodes/swarm-1/files', { '/src/tick.py': program });
    const mounts = [{ Type: 'bind' as const, Source: '/src', Target: '/src' }];
    await lab.service('clock', { Image: 'python:3', Command: ['python', '/src/tick.py'], Mounts: mounts });
    await lab.run(60);
    const ticks = (cluster: Cluster) =>
      cluster
        .reach('swarm-1')
        .peek((daemon) => daemon.containers.list()[0]!.logs.read({ stdout: true, stderr: true }).length);
    const before = ticks(lab.live.cluster);
    const cluster = await stored(lab);
    cluster.sim.runFor(minute);
    expect([before > 3, ticks(cluster) > before + 50]).toEqual([true, true]);
  });

  it('the DNS names of a large network are stored in several records, and restored unchanged', async () => {
    const lab = await Lab.create({ nodes: 2 });
    const network = await lab.network('net');
    await lab.service('web', {}, { replicas: 210, networks: [network] });
    await lab.run(20);
    const names = (cluster: Cluster) =>
      Array.from(takeState(cluster).records(new MemoryBlobs())).filter(
        ({ kind, id }) => kind === 'names' && id === network,
      );
    const before = names(lab.live.cluster);
    expect(before.length).toBe(2);
    expect(names(await stored(lab))).toEqual(before);
  });

  it('a restored cluster finishes an update, scales and survives a power cut without duplicate addresses', async () => {
    const lab = await Lab.create({ nodes: 4, managers: 3 });
    const networks = [await lab.network('net')];
    const UpdateConfig = { Parallelism: 1, Delay: 5e9 };
    const web = await lab.service('web', {}, { replicas: 6, networks, spec: { UpdateConfig } });
    await lab.run(20);
    await lab.change(web, ({ TaskTemplate }) => {
      TaskTemplate.ContainerSpec.Image = 'redis';
    });
    await lab.run(12);
    expect((await lab.get(`/services/${web}`)).UpdateStatus.State).toBe('updating');
    const cluster = await stored(lab);
    const { control, store } = cluster.engines[0]!.manager();
    const running = () => [...store.tasksOfService(web).values()].filter(({ Status }) => Status.State === 'running');
    const addresses = () => [
      ...running().flatMap(({ NetworksAttachments }) => NetworksAttachments?.flatMap((one) => one.Addresses) ?? []),
      ...store.get('service', web)!.Endpoint.VirtualIPs!.map(({ Addr }) => Addr),
      ...[...store.all('node')].flatMap(({ Attachments }) => Attachments?.map(({ Address }) => Address) ?? []),
    ];
    cluster.sim.runFor(2 * minute);
    const { UpdateStatus, Version, Spec } = store.get('service', web)!;
    expect(UpdateStatus?.State).toBe('completed');
    expect(running().map((task) => task.Spec.ContainerSpec?.Image)).toEqual(Array(6).fill('redis'));
    control.updateService(web, Version.Index, { ...Spec, Mode: { Replicated: { Replicas: 9 } } });
    cluster.powerOff('swarm-2');
    cluster.sim.runFor(2 * minute);
    // The state of the tasks on the powered-off node is unknown.
    expect(running().filter(({ DesiredState }) => DesiredState === 'running')).toHaveLength(9);
    expect(new Set(addresses()).size).toBe(addresses().length);
  });
});
