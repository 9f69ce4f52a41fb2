import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import type { Service, Task } from '../../../api';
import { Random, second } from '../../runtime';
import { defaultConfig } from '../config';
import { LiveCluster } from '../lifecycle/live-cluster';
import { FileSink } from '../listeners/file-sink';
import { nodeTimers } from '../listeners/host-timers';

const options = { config: defaultConfig, host: nodeTimers, paused: true };
const get = async (live: LiveCluster, path: string) =>
  (await live.request('swarm-1', { method: 'GET', path })).json as never;

describe('recovery after the process is killed', () => {
  it('after a kill, a replay restores all changes since the stored state, with tasks on the same nodes', async () => {
    const folder = folderWith({});
    const here = path.join(folder, 'here');
    const live = await LiveCluster.create({ ...options, sink: new FileSink(path.join(here, 'journal')) });
    const pass = (seconds: number) => live.pacer.advanceTo(live.cluster.sim.now + seconds * second);
    const must = async (method: string, asked: string, body?: unknown) => {
      const headers = { 'content-type': 'application/json' };
      const { status, json } = await live.request('swarm-1', { method, path: asked, body, headers });
      expect(status, `${method} ${asked}`).toBeLessThan(300);
      return json as { ID: string } & Service;
    };
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' } };
    const EndpointSpec = { Ports: [{ TargetPort: 80 }] };
    const create = (Name: string, Replicas: number) =>
      must('POST', '/services/create', { Name, TaskTemplate, EndpointSpec, Mode: { Replicated: { Replicas } } });
    // The allocator doesn't reuse released ports and addresses at once, but a new leader doesn't know which were
    // released.
    const gone = await create('gone', 5);
    await pass(20);
    await must('DELETE', `/services/${gone.ID}`);
    await pass(20);
    await live.store();
    for (const name of ['a', 'b', 'c']) {
      const { ID } = await create(name, 4);
      await pass(7);
      const { Version, Spec } = await must('GET', `/services/${ID}`);
      const update = `/services/${ID}/update?version=${Version.Index}`;
      await must('POST', update, { ...Spec, Labels: { changed: 'yes' } });
      expect((await live.request('swarm-1', { method: 'POST', path: update, body: Spec })).status).toBe(500);
    }
    await pass(30);
    const seen = async (one: LiveCluster) => ({
      services: ((await get(one, '/services')) as Service[]).map(({ ID, Spec, Endpoint }) => [ID, Spec, Endpoint]),
      tasks: ((await get(one, '/tasks')) as Task[])
        .map(({ ID, NodeID, NetworksAttachments }) => [ID, NodeID, NetworksAttachments?.[0]?.Addresses])
        .sort(),
    });
    const before = await seen(live);
    // The cluster's own decisions are journaled after a short delay.
    await new Promise((resolve) => setTimeout(resolve, 100));
    fs.cpSync(here, path.join(folder, 'killed'), { recursive: true });
    const again = await LiveCluster.open({ ...options, sink: new FileSink(path.join(folder, 'killed/journal')) });
    expect(await seen(again.live)).toEqual(before);
    await again.live.close();
    await live.close();
  });

  it('after a long replay, the cluster stores its state at once, so that the next replay is short', async () => {
    const folder = folderWith({});
    const file = path.join(folder, 'killed');
    const live = await LiveCluster.create({ ...options, sink: new FileSink(path.join(folder, 'journal')) });
    const headers = { 'content-type': 'application/json' };
    for (let number = 0; number < 120; number++) {
      const body = { Name: `c${number}`, Data: 'eA==' };
      await live.request('swarm-1', { method: 'POST', path: '/configs/create', body, headers });
    }
    fs.copyFileSync(path.join(folder, 'journal'), file);
    await live.close();
    const again = await LiveCluster.open({ ...options, sink: new FileSink(file) });
    await expect.poll(() => fs.readFileSync(file, 'utf8')).not.toContain('"method"');
    expect(await get(again.live, '/configs')).toHaveLength(120);
    await again.live.close();
  });

  it('a kill at a random moment loses no acknowledged change, even while a state is being stored', async () => {
    const folder = folderWith({});
    const random = new Random(7);
    const live = await LiveCluster.create({ ...options, sink: new FileSink(path.join(folder, 'here', 'journal')) });
    /** The services acknowledged so far, by name. */
    const services = new Map<string, string>();
    const kills: { readonly copy: string; readonly known: ReadonlyMap<string, string>; readonly when: string }[] = [];
    /** Simulates a killed process by copying its files as they are now. */
    const kill = (when: string): void => {
      const copy = path.join(folder, `kill ${kills.length}`);
      fs.cpSync(path.join(folder, 'here'), copy, { recursive: true });
      kills.push({ copy, known: new Map(services), when });
    };
    const create = async (name: string) => {
      const { status, json } = await live.request('swarm-1', {
        method: 'POST',
        path: '/services/create',
        body: { Name: name, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } },
        headers: { 'content-type': 'application/json' },
      });
      expect(status).toBe(201);
      services.set(name, (json as { ID: string }).ID);
    };
    for (let round = 0; round < 12; round++) {
      const storing = round % 3 === 0 ? live.store() : undefined;
      const creating = Promise.all(
        Array.from({ length: random.integer(1, 4) }, (_, index) => create(`s${round}-${index}`)),
      );
      for (let turns = random.integer(0, 12); turns > 0; turns--) await nodeTimers.drain();
      kill(`round ${round}${storing ? ', a state is being stored' : ''}`);
      await creating;
      kill(`after round ${round}`);
      await storing;
      await live.pacer.advanceTo(live.cluster.sim.now + random.integer(0, 3) * second);
      await live.checkpoint();
    }
    // Task IDs are journaled shortly after they are generated.
    await new Promise((resolve) => setTimeout(resolve, 100));
    const tasks = ((await get(live, '/tasks')) as Task[]).map(({ ID }) => ID).sort();
    kill('at the end');
    for (const { copy, known, when } of kills) {
      const again = await LiveCluster.open({ ...options, sink: new FileSink(path.join(copy, 'journal')) });
      expect(again.damage, when).toBeUndefined();
      const there = new Map(((await get(again.live, '/services')) as Service[]).map(({ ID, Spec }) => [Spec.Name, ID]));
      for (const [name, id] of known) expect(there.get(name), `${name}: ${when}`).toBe(id);
      if (when === 'at the end')
        expect(((await get(again.live, '/tasks')) as Task[]).map(({ ID }) => ID).sort()).toEqual(tasks);
      await again.live.close();
    }
    await live.close();
  });

  it('while a journal is being replaced, the file always holds the whole old or the whole new journal', async () => {
    const folder = folderWith({});
    const file = path.join(folder, 'cluster.jsonl');
    const sink = new FileSink(file);
    await sink.replace(['old 1', 'old 2']);
    const seen = new Set<string>();
    const look = () => {
      const lines = fs.readFileSync(file, 'utf8').split('\n');
      seen.add(`${lines[0]} of ${lines.length - 1}`);
    };
    let done = false;
    const writing = sink.replace(Array.from({ length: 200_000 }, (_, index) => `new ${index}`)).then(() => {
      done = true;
    });
    while (!done) {
      look();
      await new Promise((next) => setImmediate(next));
    }
    await writing;
    look();
    fs.rmSync(folder, { recursive: true });
    expect([...seen]).toEqual(['old 1 of 2', 'new 0 of 200000']);
  });
});
