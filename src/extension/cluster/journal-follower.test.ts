import * as path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import { asHostedSimulation } from '../../client/hosted-simulation';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { second } from '../../simulation/runtime';
import { mirrorJournal, readNewLines } from './journal-follower';
import { asReadOnlyCluster } from './read-only';

describe('a second window on the same swarm', () => {
  it("a second window follows the first one's changes, clock and reset, and refuses to write", async () => {
    const folder = folderWith({});
    const file = path.join(folder, 'cluster.jsonl');
    const first = await openSimulation({ paused: true, sink: new FileSink(file) });
    const owner = first.client;
    const create = (Name: string) =>
      owner.services.create({ Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
    await create('one');

    const { lines, read } = await readNewLines(file);
    const copy = await openSimulation({ paused: true, journal: lines });
    const second_ = mirrorJournal(
      asReadOnlyCluster(asHostedSimulation(copy), 'look only'),
      asHostedSimulation(copy),
      file,
      read,
      async () => false,
    );
    const changes: boolean[] = [];
    second_.follow!((anew) => changes.push(anew));
    const reader = new EngineClient(second_.transportFor());
    const names = async () => (await reader.services.list()).map(({ Spec }) => Spec.Name);
    expect(await names()).toEqual(['one']);
    await create('two');
    await expect.poll(names).toEqual(['one', 'two']);
    expect(changes).toEqual([false]);

    // The follower's clock advances too, once the journal records the time.
    await first.live.pacer.advanceTo(first.cluster.sim.now + 30 * second);
    await first.live.checkpoint();
    await expect.poll(() => copy.cluster.sim.now).toBe(first.cluster.sim.now);
    expect(await reader.tasks.list()).toEqual(await owner.tasks.list());

    // A snapshot replaces the journal, and the follower continues without reloading.
    await first.live.store();
    await create('three');
    await expect.poll(names).toEqual(['one', 'two', 'three']);
    expect(changes).not.toContain(true);

    await expect(reader.services.remove('one')).rejects.toThrow('look only');
    await expect(reader.lab.setClock({ paused: false })).rejects.toThrow('look only');

    // The owner resets its swarm, which replaces the file.
    await owner.lab.reset('swarm3');
    await expect.poll(names).toEqual([]);
    expect(changes.at(-1)).toBe(true);
    await second_.close();
  });
});
