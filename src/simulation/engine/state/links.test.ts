// Tests that a restored cluster reconnects its parts, which normally connect to each other when they start.
import { expect, it } from 'vitest';
import { minute } from '../../runtime';
import { httpRequest } from '../../unix';
import { databaseQuery } from '../../unix/programs/http/http';
import type { Cluster } from '../cluster';
import { MemoryBlobs } from '../journal/blobs';
import { Lab } from '../testing/lab';
import { restoreCluster, takeState } from './state';

function stored(cluster: Cluster, most?: number): Promise<Cluster> {
  const blobs = new MemoryBlobs();
  const lines = Array.from(takeState(cluster).records(blobs), (record) => JSON.stringify(record));
  return restoreCluster(lines, blobs, most === undefined ? {} : { most });
}

async function create(lab: Lab, name: string, Image: string, HostConfig: object): Promise<void> {
  await lab.askFor(60, 'POST', `/images/create?fromImage=${Image}&tag=${Image === 'docker' ? 'dind' : 'latest'}`);
  const body = { Image: Image === 'docker' ? 'docker:dind' : Image, Hostname: name, HostConfig };
  await lab.must('POST', `/containers/create?name=${name}`, body);
}

it.each([undefined, 0])(
  "after a restore, Docker-in-Docker engines still follow their containers' state (eager restore limit: %s)",
  async (most) => {
    const lab = await Lab.create({ nodes: 1, init: false });
    const live = lab.live.cluster;
    const outer = (cluster: Cluster) => cluster.machine('swarm-1').daemon.containers;
    const dind = (name: string, ...Binds: string[]) => create(lab, name, 'docker', { Privileged: true, Binds });
    for (const name of ['paused', 'removed', 'kept', 'missed']) {
      await dind(name, name === 'kept' ? 'data:/var/lib/docker' : 'files:/files');
      await lab.askFor(5, 'POST', `/containers/${name}/start`);
      live.wire.engineWithin(outer(live).get(name), 'swarm-1');
    }
    outer(live).filesOf(outer(live).get('paused')).write('/files/a', 'text');
    await lab.askFor(1, 'POST', '/containers/paused/pause');
    await lab.askFor(15, 'POST', '/containers/missed/stop');
    await lab.askFor(1, 'DELETE', '/containers/kept?force=1');
    await dind('kept', 'data:/var/lib/docker');
    // Earlier releases left a stopped container's machine running.
    live.powerOn('missed');
    // A container may have the same name as an outer machine.
    await dind('outside');
    await lab.askFor(5, 'POST', '/containers/outside/start');
    outer(live).filesOf(outer(live).get('outside')).write('/a', 'text');
    await lab.askFor(15, 'POST', '/containers/outside/stop');
    live.addMachine({ name: 'outside', join: false });
    live.powerOff('outside');

    const cluster = await stored(live, most);
    cluster.sim.runFor(minute);
    expect(cluster.machine('paused').daemon.disk.files.read('/files/a')).toBe('text');
    const containers = outer(cluster);
    containers.unpause(containers.get('paused'));
    containers.start(containers.get('kept'), () => {});
    cluster.sim.runFor(minute);
    for (const name of ['removed', 'outside'])
      containers.remove(containers.get(name), { force: true, volumes: true }, () => {});
    cluster.sim.runFor(minute);
    expect(cluster.faults.list()).toEqual([]);
    expect(cluster.engines.map(({ name, power }) => `${name} ${power}`).join()).toBe(
      'swarm-1 on,paused on,kept on,missed off,outside off',
    );
    cluster.removeMachine('missed');
    containers.remove(containers.get('missed'), { force: true, volumes: true }, () => {});
    expect(containers.find('missed')).toBeUndefined();
  },
);

it('imitated servers keep their in-memory data when the cluster is stored and restored twice', async () => {
  const lab = await Lab.create({ nodes: 1, init: false });
  const ports = { redis: 6379, 'prom/pushgateway': 9091, 'grafana/loki': 3100 };
  for (const [image, port] of Object.entries(ports)) {
    await create(lab, `s${port}`, image, { PortBindings: { [`${port}/tcp`]: [{ HostPort: `${port}` }] } });
    await lab.askFor(10, 'POST', `/containers/s${port}/start`);
  }
  const ask = ({ engines: [one] }: Cluster, port: number, path: string, method = 'GET', body = '') =>
    JSON.stringify(
      one!.daemon.containers.httpToNode(
        one!.address,
        port,
        method === 'redis' ? databaseQuery(method, { body }) : httpRequest(path, { method, body }),
      ),
    );
  ask(lab.live.cluster, 6379, '/', 'redis', '["config","set","requirepass","word"]');
  ask(lab.live.cluster, 9091, '/metrics/job/j', 'POST', 'm NaN\n');
  const streams = [{ stream: { job: 'j' }, values: [['1767225600000000000', 'a line']] }];
  ask(lab.live.cluster, 3100, '/loki/api/v1/push', 'POST', JSON.stringify({ streams }));
  const cluster = await stored(await stored(lab.live.cluster));
  expect(ask(cluster, 3100, '/loki/api/v1/query_range?query={job="j"}&start=1767225000')).toContain('a line');
  expect(ask(cluster, 9091, '/metrics')).toBe(ask(lab.live.cluster, 9091, '/metrics'));
  expect(ask(cluster, 6379, '/', 'redis', '["ping"]')).toContain('NOAUTH');
  expect(ask(cluster, 9091, '/metrics')).toContain('} NaN');
});
