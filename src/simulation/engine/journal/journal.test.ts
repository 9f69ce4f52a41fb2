import { execFileSync } from 'node:child_process';
import fs from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import type { Service } from '../../../api';
import { second } from '../../runtime';
import { writeTar } from '../../unix/archive/tar';
import { defaultConfig } from '../config';
import { LiveCluster } from '../lifecycle/live-cluster';
import { BranchFiles } from '../listeners/branch-files';
import { FileSink } from '../listeners/file-sink';
import { nodeTimers } from '../listeners/host-timers';
import { readJournalFile } from '../listeners/journal-file';
import type { JournalSink } from './format';
import type { Lines } from './lines';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = folderWith({});
  file = path.join(folder, 'cluster.jsonl');
});

/** Limits the size of this process's files, which is the closest that a test gets to a full disk. */
function limit(bytes: number | 'unlimited'): void {
  execFileSync('prlimit', ['--pid', String(process.pid), `--fsize=${bytes}:unlimited`]);
}

function limits(): boolean {
  try {
    limit('unlimited');
    return true;
  } catch {
    return false;
  }
}

/** A journal file on a disk that can fill up. As with a real disk, the file is broken after a failed append. */
class FullDisk implements JournalSink {
  readonly #sink = new FileSink(file);
  full = false;
  broken = false;

  async append(line: string): Promise<void> {
    if (this.broken) throw new Error('ENOSPC: no space left on device, write');
    if (!this.full) return this.#sink.append(line);
    this.broken = true;
    throw new Error('ENOSPC: no space left on device, write');
  }
  async replace(lines: readonly string[]): Promise<void> {
    if (this.full) throw new Error('ENOSPC: no space left on device, open');
    await this.#sink.replace(lines);
  }
  async resume(): Promise<void> {
    if (this.full) throw new Error('ENOSPC: no space left on device, write');
    this.broken = false;
  }
  close(): Promise<void> {
    return this.#sink.close();
  }
}

const options = { config: defaultConfig, host: nodeTimers, paused: true };
const create = (live: LiveCluster, Name: string) =>
  live.request('swarm-1', {
    method: 'POST',
    path: '/services/create',
    body: { Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } },
    headers: { 'content-type': 'application/json' },
  });
const names = async (live: LiveCluster) => {
  const { json } = await live.request('swarm-1', { method: 'GET', path: '/services' });
  return (json as Service[]).map(({ Spec }) => Spec.Name);
};

describe('a journal that cannot be written', () => {
  it('on a full disk, changes are refused and reads still work, and changes resume once there is space', async () => {
    const disk = new FullDisk();
    const told: (string | undefined)[] = [];
    const live = await LiveCluster.create({
      ...options,
      sink: disk,
      troubled: (trouble) => told.push(trouble?.message),
    });
    await create(live, 'one');
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    const { now } = live.cluster.sim;
    disk.full = true;
    const refused = await Promise.all([create(live, 'two'), create(live, 'three')]);
    for (const { status, json } of refused) {
      expect(status).toBe(500);
      expect((json as { message: string }).message).toMatch(
        /journal .* cannot be written, so nothing was changed: ENOSPC/,
      );
    }
    expect(await names(live)).toEqual(['one']);
    expect(live.cluster.sim.now).toBe(now);
    const { cluster } = live;
    expect((await create(live, 'four')).status).toBe(500);
    expect(live.cluster, 'known trouble costs no replay').toBe(cluster);
    await live.setClock({ speed: 5 });
    disk.full = false;
    expect((await create(live, 'five')).status).toBe(201);
    expect(told).toEqual(['ENOSPC: no space left on device, write', undefined]);
    await live.close();
    const again = await LiveCluster.restore((await readJournalFile(file))!, options);
    expect(again.damage).toBeUndefined();
    expect(await names(again.live)).toEqual(['one', 'five']);
  });

  it('a cluster opens on a full disk, and accepts changes after it releases its journal', async () => {
    const disk = new FullDisk();
    disk.full = true;
    const live = await LiveCluster.create({ ...options, sink: disk });
    expect((await create(live, 'one')).status).toBe(500);
    await live.release();
    expect((await create(live, 'one')).status).toBe(201);
    expect(await names(live)).toEqual(['one']);
    await live.close();
  });

  it('after a failed write, the journal file rejects every later line, including queued ones', async () => {
    const full = new FileSink('/dev/full');
    const lost = await Promise.allSettled(['one', 'two', 'three'].map((line) => full.append(line)));
    expect(lost.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
    await expect(full.append('later')).rejects.toThrow('ENOSPC');
    await full.close();
  });

  it.skipIf(!limits())(
    'the journal file drops a half-written line before the next append (needs a limit on the size of files)',
    async () => {
      const sink = new FileSink(file);
      const ignore = () => {};
      process.on('SIGXFSZ', ignore);
      await sink.append('one');
      limit(10);
      await expect(sink.append('a line that is too long')).rejects.toThrow('EFBIG');
      limit('unlimited');
      process.off('SIGXFSZ', ignore);
      expect(await fs.readFile(file, 'utf8')).toBe('one\na line');
      await sink.resume();
      await sink.append('two');
      await sink.close();
      expect(await readJournalFile(file)).toEqual(['one', 'two']);
    },
  );

  it.skipIf(!limits())(
    'a failed replacement of the journal leaves no partial file (needs a limit on the size of files)',
    async () => {
      const sink = new FileSink(file);
      const ignore = () => {};
      process.on('SIGXFSZ', ignore);
      await sink.replace(['one']);
      limit(10);
      await expect(sink.replace(['a line that is too long'])).rejects.toThrow('EFBIG');
      limit('unlimited');
      process.off('SIGXFSZ', ignore);
      expect(await fs.readdir(folder)).toEqual([path.basename(file)]);
      expect(await readJournalFile(file)).toEqual(['one']);
    },
  );
});

describe('the size of a journal', () => {
  it('consecutive checkpoints share one journal line, which holds the latest time', async () => {
    const live = await LiveCluster.create({ ...options, sink: new FileSink(file) });
    await create(live, 'one');
    for (let index = 0; index < 50; index++) {
      await live.pacer.advanceTo(live.cluster.sim.now + second);
      await live.checkpoint();
    }
    const isTime = (line: string | undefined) => /^\{"t":\d+\}$/.test(line ?? '');
    expect(live.journal.filter((line, index) => isTime(line) && isTime(live.journal[index + 1]))).toEqual([]);
    expect(isTime(live.journal.at(-1))).toBe(true);
    await live.close();
    const again = await LiveCluster.open({ ...options, sink: new FileSink(file) });
    expect(again.live.cluster.sim.now).toBe(live.cluster.sim.now);
    await again.live.close();
  });
});

it('a checkpoint journals the time that passed while the cluster was idle', async () => {
  let skipped = 0;
  const host = { ...nodeTimers, now: () => nodeTimers.now() + skipped };
  const live = await LiveCluster.create({ ...options, host, paused: false, speed: 1, sink: new FileSink(file) });
  await create(live, 'one');
  await live.pacer.advanceTo(live.cluster.sim.now + 60 * second);
  const before = live.cluster.sim.now;
  skipped = 600 * second;
  await live.checkpoint();
  expect(JSON.parse(live.journal.at(-1)!).t).toBeGreaterThanOrEqual(before + 600 * second);
  await live.close();
});

describe('a damaged stored state', () => {
  it('a stored state with a corrupt line is restored from the other lines, and the damage is reported', async () => {
    const live = await LiveCluster.create({ ...options, sink: new FileSink(file) });
    await create(live, 'one');
    await create(live, 'two');
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    await live.close();
    const lines = (await readJournalFile(file))!;
    const end = lines.indexOf('{"kind":"end"}');
    expect(end, 'a state was stored').toBeGreaterThan(2);
    const damaged = lines.toSpliced(end >> 1, 0, '\0garbage');
    const again = await LiveCluster.restore(damaged, { ...options, sink: new FileSink(file) });
    expect(again.damage).toMatch(/can't be read/);
    expect(await names(again.live)).toEqual(['one', 'two']);
    await again.live.close();
    const third = await LiveCluster.restore((await readJournalFile(file))!, options);
    expect(third.damage, 'the damage is gone from the file').toBeUndefined();
    expect(await names(third.live)).toEqual(['one', 'two']);
  });
});

describe('abandoned branches of the timeline', () => {
  it('timeline branches are stored as files, and a branch ID cannot name another file', async () => {
    const branches = new BranchFiles(file);
    expect(await branches.list()).toEqual([]);
    const id = await branches.keep(['a', 'b'], { from: 5, until: 9 });
    await branches.keep(['c'], { from: 1, until: 2 });
    expect(await branches.list()).toMatchObject([
      { id, from: 5, until: 9 },
      { from: 1, until: 2 },
    ]);
    expect(await branches.read(id)).toEqual(['a', 'b']);
    await fs.writeFile(path.join(folder, 'secret'), 'x');
    await expect(branches.read('../secret')).rejects.toThrow('not found');
    await expect(branches.remove('../secret')).rejects.toThrow('not found');
    await branches.remove(id);
    expect(await branches.list()).toHaveLength(1);
  });
});

const importImage = (live: LiveCluster, name: string, body: Uint8Array) =>
  live.request('swarm-1', {
    method: 'POST',
    path: `/images/create?fromSrc=-&repo=${name}`,
    body,
    headers: { 'content-type': 'application/x-tar' },
  });

describe('large request bodies', () => {
  it('a large request body is stored once as a blob file, and not at all if the request is refused', async () => {
    const live = await LiveCluster.create({ ...options, sink: new FileSink(file) });
    const archive = writeTar([
      { name: 'app', kind: 'file', mode: 0o644, time: 0, data: new Uint8Array(300_000).fill(7) },
    ]);
    expect((await importImage(live, 'one', archive)).status).toBe(200);
    expect((await importImage(live, 'two', archive)).status).toBe(200);
    const before = live.journal.length;
    expect((await importImage(live, 'BAD NAME', archive)).status).toBe(400);
    expect(live.journal).toHaveLength(before + 1);
    const images = async (one: LiveCluster) =>
      (await one.request('swarm-1', { method: 'GET', path: '/images/json' })).json;
    const there = await images(live);
    await live.close();
    // The two blobs are the archive and the file in it.
    expect(await fs.readdir(`${file}.blobs`)).toHaveLength(2);
    expect((await fs.stat(file)).size).toBeLessThan(50_000);
    const again = await LiveCluster.open({ ...options, sink: new FileSink(file) });
    expect(await images(again.live)).toEqual(there);
    expect(there).toHaveLength(2);
    await again.live.close();
    // Only the timeline needed the archive, so clearing the timeline frees its blob.
    const sink = new FileSink(file);
    await sink.past.clear();
    const last = await LiveCluster.open({ ...options, sink });
    await last.live.store();
    await expect.poll(() => fs.readdir(`${file}.blobs`)).toHaveLength(1);
    expect(await images(last.live)).toEqual(there);
    await last.live.close();
  });
});

describe('object IDs in the journal', () => {
  it('a replay keeps the original object IDs, even with a different random seed', async () => {
    const live = await LiveCluster.create({ ...options, sink: new FileSink(file) });
    const post = (path: string, body: unknown) =>
      live.request('swarm-1', { method: 'POST', path, body, headers: { 'content-type': 'application/json' } });
    await create(live, 'one');
    await importImage(live, 'alpine', writeTar([]));
    const made = [
      await post('/networks/create', { Name: 'net', Driver: 'overlay' }),
      await post('/networks/create', { Name: 'here', Driver: 'bridge' }),
      await post('/secrets/create', { Name: 'secret', Data: 'eA==' }),
      await post('/configs/create', { Name: 'config', Data: 'eA==' }),
      await post('/containers/create', { Image: 'alpine', Cmd: ['sleep', '100'] }),
    ];
    const ids = made.map(({ json }) => (json as { Id?: string; ID?: string }).Id ?? (json as { ID: string }).ID);
    const [head, ...entries] = live.journal;
    await live.close();
    const other = head!.replace('"seed":1', '"seed":2');
    const again = await LiveCluster.restore([other, ...entries], options);
    const paths = ['/networks/', '/networks/', '/secrets/', '/configs/', '/containers/'];
    for (const [index, id] of ids.entries()) {
      const path = `${paths[index]}${id}${paths[index] === '/containers/' ? '/json' : ''}`;
      expect(await again.live.request('swarm-1', { method: 'GET', path }), path).toMatchObject({ status: 200 });
    }
    await again.live.close();
  });
});

describe('a stored state', () => {
  it('if the disk fills up while a state is stored, the journal stays intact and requests still succeed', async () => {
    let full = true;
    /** A disk with room for only part of a state. */
    class SmallDisk extends FileSink {
      override renew(state: Lines, options: { readonly keep: boolean }): Promise<void> {
        const part = async function* () {
          let size = 0;
          for await (const line of state) {
            size += line.length;
            if (full && size > 10_000) throw new Error('ENOSPC: no space left on device, write');
            yield line;
          }
        };
        return super.renew(part(), options);
      }
    }
    const live = await LiveCluster.create({ ...options, sink: new SmallDisk(file) });
    await create(live, 'one');
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    const refused = expect(live.store()).rejects.toThrow('ENOSPC');
    expect((await create(live, 'two')).status).toBe(201);
    await refused;
    expect((await create(live, 'three')).status).toBe(201);
    expect((await fs.readdir(folder)).filter((name) => name.endsWith('.state'))).toEqual([]);
    const copy = path.join(folder, 'copy');
    await fs.copyFile(file, copy);
    full = false;
    await live.store();
    expect((await create(live, 'four')).status).toBe(201);
    await live.release();
    for (const [left, known] of [
      [copy, ['one', 'two', 'three']],
      [file, ['one', 'two', 'three', 'four']],
    ] as const) {
      const again = await LiveCluster.open({ ...options, sink: new FileSink(left) });
      expect(again.damage).toBeUndefined();
      expect(await names(again.live)).toEqual(known);
      await again.live.release();
    }
  });

  it('a stored state replaces the earlier journal entries, and keeps those that arrive meanwhile', async () => {
    const sink = new FileSink(file);
    const live = await LiveCluster.create({ ...options, sink });
    for (const name of ['one', 'two']) await create(live, name);
    await live.pacer.advanceTo(live.cluster.sim.now + 20 * second);
    const storing = live.store();
    await create(live, 'three');
    await storing;
    await create(live, 'four');
    const tasks = async (one: LiveCluster) => (await one.request('swarm-1', { method: 'GET', path: '/tasks' })).json;
    const before = await tasks(live);
    // Task IDs are journaled shortly after they are generated.
    await new Promise((resolve) => setTimeout(resolve, 100));
    // The test acts as if the program were killed here.
    const lines = (await readJournalFile(file))!;
    expect(lines.filter((line) => line.includes('"method"'))).toHaveLength(2);
    const again = await LiveCluster.open({ ...options, sink: new FileSink(file) });
    expect(await names(again.live)).toEqual(['one', 'two', 'three', 'four']);
    expect(await tasks(again.live)).toEqual(before);
    await live.release();
    await again.live.close();
  });
});
