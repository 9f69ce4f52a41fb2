import fs from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { minute } from '../../runtime';
import type { Cluster } from '../cluster';
import { defaultConfig } from '../config';
import { MemoryBlobs } from '../journal/blobs';
import { LiveCluster } from '../lifecycle/live-cluster';
import { FileSink } from '../listeners/file-sink';
import { nodeTimers } from '../listeners/host-timers';
import { ClusterReader } from '../testing/cluster-reader';
import { RandomHistory } from '../testing/history';
import { takeState } from './state';

const options = { config: defaultConfig, host: nodeTimers, paused: true };

/** Stores a cluster as an exiting program does, and reopens it as another release, whose random draws all differ. */
async function reopened(live: LiveCluster, file: string, release: number): Promise<LiveCluster> {
  await live.close();
  const text = await fs.readFile(file, 'utf8');
  const other = text
    .replace(/"behaviour":"[^"]*"/, `"behaviour":"${release}"`)
    .replaceAll(/"config":\{"seed":\d+/g, `"config":{"seed":${release}`);
  await fs.writeFile(file, other);
  const { live: again, damage } = await LiveCluster.open({ ...options, sink: new FileSink(file) });
  expect(damage).toBeUndefined();
  return again;
}

/**
 * Returns everything that clients can read, except subnet usage, which is known only after the leader's first event.
 */
async function everything(cluster: Cluster): Promise<unknown> {
  const found = await new ClusterReader(cluster).everything();
  return JSON.parse(JSON.stringify(found, (key, value) => (key === 'Status' && value?.IPAM ? undefined : value)));
}

/** Serializes a state's records, to compare them with and without the cluster running meanwhile. */
const linesOf = (records: Iterable<object>) => Array.from(records, (record) => JSON.stringify(record));

/** Returns the services that have all their replicas and no failed task. */
function settled({ swarms }: Cluster): string[] {
  return [...swarms].flatMap(({ number, store }) =>
    [...store.all('service')].flatMap(({ ID, Spec }) => {
      const states = [...store.tasksOfService(ID).values()].map(({ Status }) => Status.State);
      const running = states.filter((state) => state === 'running').length;
      const whole =
        running === Spec.Mode?.Replicated?.Replicas && !states.some((state) => /failed|rejected/.test(state));
      return whole ? [`swarm ${number}: ${Spec.Name} has ${running}`] : [];
    }),
  );
}

describe('any stored cluster', () => {
  it.each([12, 14])('a state snapshot is not affected by what the cluster does afterwards (seed %i)', async (seed) => {
    const history = await RandomHistory.begin(seed);
    await history.live(20);
    for (let time = 0; time < 5; time++) {
      const { cluster } = history.lab.live;
      const now = linesOf(takeState(cluster).records(new MemoryBlobs()));
      const state = takeState(cluster);
      await history.live(4);
      expect(linesOf(state.records(new MemoryBlobs()))).toEqual(now);
    }
  });

  // The seeds 2 and 9 produce eras before swarm mode.
  it.each([2, 9, 11, 14, 20])(
    'a random stored cluster reads the same when another release opens it, and keeps running (seed %i)',
    async (seed) => {
      const folder = folderWith({});
      const file = path.join(folder, 'journal');
      const history = await RandomHistory.begin(seed, new FileSink(file));
      await history.live(30);
      let { live } = history.lab;
      const { cluster } = live;
      const before = await everything(cluster);
      live = await reopened(live, file, 98);
      expect(await everything(live.cluster)).toEqual(before);
      const then = cluster.sim.now + 10 * minute;
      cluster.sim.runUntil(then);
      await live.pacer.advanceTo(then);
      expect(settled(live.cluster)).toEqual(expect.arrayContaining(settled(cluster)));
      // Reopen the swarm as the first release again.
      live = await reopened(live, file, seed);
      expect(settled(live.cluster)).toEqual(expect.arrayContaining(settled(cluster)));
      await live.close();
    },
  );
});
