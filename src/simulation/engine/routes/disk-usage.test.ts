import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { defaultConfig } from '../config';
import { LiveCluster } from '../lifecycle/live-cluster';
import { nodeTimers } from '../listeners/host-timers';
import { Lab } from '../testing/lab';

it('docker system df reports how many containers use each volume', async () => {
  const config = { ...defaultConfig, profile: '20.10' as const, registry: 'offline' as const };
  const live = await LiveCluster.create({ config, host: nodeTimers, paused: true });
  try {
    await live.pacer.advanceTo(live.cluster.sim.now + 5 * second);
    const headers = { 'content-type': 'application/json' };
    const body = { Image: 'alpine', HostConfig: { Binds: ['used:/data'] } };
    await live.request('swarm-1', { method: 'POST', path: '/containers/create', body, headers });
    await live.request('swarm-1', { method: 'POST', path: '/volumes/create', body: { Name: 'free' }, headers });
    const { json } = await live.request('swarm-1', { method: 'GET', path: '/system/df', headers: {} });
    const { Volumes } = json as { Volumes: { Name: string; UsageData: { RefCount: number } }[] };
    expect(Volumes.map(({ Name, UsageData }) => [Name, UsageData.RefCount])).toEqual([
      ['free', 0],
      ['used', 1],
    ]);
  } finally {
    await live.close();
  }
});

it('docker image prune reclaims a shared layer only when its last image is removed', async () => {
  const lab = await Lab.create({ nodes: 1, registry: 'offline' });
  const prune = (dangling: string) =>
    lab.must('POST', `/images/prune?filters=${encodeURIComponent(JSON.stringify({ dangling: [dangling] }))}`);
  expect((await prune('1')).SpaceReclaimed).toBe(0);
  const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine' });
  // All images of the offline mode share one layer, which stays until the last image is removed.
  expect(await prune('0')).toMatchObject({
    SpaceReclaimed: 0,
    ImagesDeleted: expect.arrayContaining([{ Untagged: 'nginx:latest' }]),
  });
  await lab.ask('DELETE', `/containers/${Id}`);
  expect((await prune('0')).SpaceReclaimed).toBe(57_704_329);
});
