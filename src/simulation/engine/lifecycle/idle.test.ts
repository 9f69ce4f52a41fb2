import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { defaultConfig } from '../config';
import { nodeTimers } from '../listeners/host-timers';
import { LiveCluster } from './live-cluster';

it('an idle swarm with dockercloud/haproxy on each node runs no simulation events', async () => {
  const live = await LiveCluster.create({ config: defaultConfig, host: nodeTimers, paused: true });
  const socket = '/var/run/docker.sock';
  const ContainerSpec = { Image: 'dockercloud/haproxy', Mounts: [{ Type: 'bind', Source: socket, Target: socket }] };
  const body = { Name: 'proxy', TaskTemplate: { ContainerSpec }, Mode: { Global: {} } };
  expect((await live.request('swarm-1', { method: 'POST', path: '/services/create', body })).status).toBe(201);
  const { sim } = live.cluster;
  await live.pacer.advanceTo(sim.now + 120 * second);
  const { executed } = sim;
  await live.pacer.advanceTo(sim.now + 60 * second);
  expect(sim.executed).toBe(executed);
});
