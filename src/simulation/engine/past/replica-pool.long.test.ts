import { expect, it } from 'vitest';
import { minute } from '../../runtime';
import { defaultConfig } from '../config';
import { MemoryBlobs } from '../journal/blobs';
import { newOrigin } from '../journal/origin';
import { LiveCluster } from '../lifecycle/live-cluster';
import { nodeTimers } from '../listeners/host-timers';
import { ApiServer } from '../request/api-server';
import { allRoutes } from '../routes';
import { Replica } from './replica';
import { ReplicaPool } from './replica-pool';

const environment = { host: nodeTimers, apiServer: new ApiServer(allRoutes()), blobs: new MemoryBlobs() };

it('the replica pool keeps a replica near every journal position, even after replicas have moved', async () => {
  const live = await LiveCluster.create({ config: defaultConfig, host: nodeTimers, paused: true });
  const service = { Name: 'ends', TaskTemplate: { ContainerSpec: { Image: 'alpine', Command: ['sleep', '5'] } } };
  await live.request('swarm-1', { method: 'POST', path: '/services/create', body: service });
  await live.pacer.advanceTo(live.cluster.sim.now + 30 * minute);
  const lines = live.journal;
  const entries = lines.length - 1;
  const made: Replica[] = [];
  const make = () => {
    made.push(new Replica(newOrigin(defaultConfig), environment));
    return made.at(-1)!;
  };
  const gap = live.cluster.sim.executed / 8;
  const pool = new ReplicaPool(lines, make, gap);
  pool.most = 20;
  const end = { t: live.cluster.sim.now, entries };
  const reader = make();
  await reader.goTo(end, lines, () => {
    pool.milestone(reader);
    return true;
  });
  const always = () => true;
  const settle = async () => {
    for (let step = 0; await pool.tend(always); step++) if (step > 100) throw new Error('it never ends');
  };
  expect(await pool.tend(always), 'nobody looks back').toBe(false);
  await pool.bring(end, always);
  await settle();
  expect(Math.max(...pool.gaps)).toBeLessThan(1.6 * gap);
  for (const share of [0.9, 0.85, 0.3, 0.1]) {
    const t = Math.round(defaultConfig.start + share * (end.t - defaultConfig.start));
    const replica = await pool.bring({ t, entries: 1 }, always);
    expect(replica?.place).toEqual({ t, entries: 1 });
    await settle();
    expect(Math.max(...pool.gaps), `after ${share}`).toBeLessThan(1.6 * gap);
  }
  // A user who steps back usually continues, so cluster replicas wait just before the viewed position, one per step.
  const played = () => made.reduce((sum, { work }) => sum + work, 0);
  const back = async (share: number) => {
    const before = played();
    await pool.bring(
      { t: Math.round(defaultConfig.start + share * (end.t - defaultConfig.start)), entries: 1 },
      always,
    );
    return played() - before;
  };
  await back(0.7);
  await back(0.69);
  await settle();
  for (const share of [0.68, 0.67, 0.66]) expect(await back(share), `to ${share}`).toBeLessThan(gap / 3);
  await live.close();
});
