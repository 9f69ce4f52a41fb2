import { expect, it } from 'vitest';
import { second } from '../../runtime';
import { defaultConfig } from '../config';
import { MemoryBlobs } from '../journal/blobs';
import { newOrigin } from '../journal/origin';
import { LiveCluster } from '../lifecycle/live-cluster';
import { nodeTimers } from '../listeners/host-timers';
import { ApiServer } from '../request/api-server';
import { allRoutes } from '../routes';
import { Replica } from './replica';

const environment = { host: nodeTimers, apiServer: new ApiServer(allRoutes()), blobs: new MemoryBlobs() };

it('DNS queries to a replayed copy of the cluster do not affect its state at later moments', async () => {
  const live = await LiveCluster.create({ config: defaultConfig, host: nodeTimers, paused: true });
  const post = (path: string, body: unknown) => live.request('swarm-1', { method: 'POST', path, body });
  await post('/networks/create', { Name: 'net', Driver: 'overlay' });
  const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'net' }] };
  await post('/services/create', { Name: 'web', TaskTemplate, Mode: { Replicated: { Replicas: 6 } } });
  await live.pacer.advanceTo(live.cluster.sim.now + 30 * second);
  const lines = live.journal;
  const { now } = live.cluster.sim;
  await live.close();

  const make = () => new Replica(newOrigin(defaultConfig), environment);
  const order = (replica: Replica): string => {
    replica.markQueried();
    const { daemon } = replica.run.cluster.engines[0]!;
    const reply = daemon.containers.list()[0]!.sandbox!.ask('tasks.web', 'A').reply;
    return reply.answers.map(({ data }) => data).join(' ');
  };
  const asked = make();
  await asked.goTo({ t: now, entries: lines.length - 1 }, lines);
  const here = Array.from({ length: 8 }, () => order(asked));
  expect(new Set(here).size, 'each answer has an order of its own').toBeGreaterThan(4);
  expect(asked.clean).toBe(false);
  const later = { t: now + second, entries: lines.length - 1 };
  await asked.goTo(later, lines);
  const other = make();
  await other.goTo(later, lines);
  expect(order(asked)).toBe(order(other));
  expect(order(asked)).toBe(order(other));
});
