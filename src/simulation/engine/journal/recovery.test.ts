import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import { EngineClient } from '../../../client/engine-client';
import type { OpenSimulation, OpenSimulationOptions } from '../../../client/simulation';
import { openSimulation } from '../../../client/simulation';
import { second } from '../../runtime';
import { FileSink } from '../listeners/file-sink';
import { skipUnfinished } from '../listeners/histories';
import { nodeTimers } from '../listeners/host-timers';
import { rename } from '../listeners/replace-file';
import { ReplayMarker } from '../listeners/replay-marker';

let folder: string;
const opened: OpenSimulation[] = [];
beforeEach(() => {
  folder = folderWith({});
});
afterEach(async () => {
  vi.restoreAllMocks();
  for (const one of opened.splice(0)) await one.close();
});

/** Opens a simulation from a journal file with this text, as after the program was killed. */
async function open(text = '', options: Partial<OpenSimulationOptions> = {}) {
  const file = path.join(folder, String(opened.length));
  fs.writeFileSync(file, text);
  const kept = { sink: new FileSink(file), reopen: true };
  const simulation = await openSimulation({
    host: nodeTimers,
    paused: true,
    config: { nodes: 1 },
    ...kept,
    ...options,
  });
  opened.push(simulation);
  const { live, damage } = simulation;
  const client = new EngineClient(simulation.transportFor('swarm-1'));
  const ask = async (method: string, path: string, body?: object) => {
    const headers = { 'content-type': 'application/json' };
    const { status, json } = await live.request('swarm-1', { method, path, body, headers });
    return { status, ...(json as { Id: string; Volumes: { Name: string }[] }) };
  };
  const pass = (seconds: number) => live.pacer.advanceTo(live.cluster.sim.now + seconds * second);
  return {
    live,
    damage,
    client,
    ask,
    pass,
    text: () => fs.readFileSync(file, 'utf8'),
    volumes: async () => (await ask('GET', '/volumes')).Volumes.map(({ Name }) => Name).sort(),
    async run(Image: string, Replicas = 1) {
      const Mounts = [{ Type: 'volume', Source: 'data', Target: '/data' }];
      await ask('POST', '/networks/create', { Name: 'back', Driver: 'overlay' });
      await ask('POST', '/services/create', {
        Name: 'app',
        TaskTemplate: {
          ContainerSpec: { Image, Mounts, Env: ['POSTGRES_PASSWORD=x'] },
          Networks: [{ Target: 'back' }],
        },
        Mode: { Replicated: { Replicas } },
      });
      await pass(60);
    },
    /** Starts a program in the first container. The returned function types a line and waits for a text. */
    async exec(...Cmd: string[]) {
      const [container] = await client.containers.list();
      const { Id } = await ask('POST', `/containers/${container!.Id}/exec`, {
        Cmd,
        Tty: Cmd[0] === 'psql',
        AttachStdin: true,
        AttachStdout: true,
      });
      const line = await client.transport.hijack({ method: 'POST', path: `/exec/${Id}/start`, body: {} });
      const output = line.output[Symbol.asyncIterator]();
      await pass(1);
      return async (typed: string, end: string) => {
        line.write(`${typed}\n`);
        await pass(1);
        let text = '';
        while (!text.includes(end)) text += Buffer.from((await output.next()).value);
        return text;
      };
    },
  };
}

describe('a client that stays connected', () => {
  it.each(['checkpoint', 'store'] as const)(
    'a connected psql client loses no acknowledged row if the process crashes after a call of %s()',
    async (step) => {
      const first = await open();
      await first.run('postgres');
      const type = await first.exec('psql', '-U', 'postgres');
      await type('create table t (a int);', 'CREATE');
      await first.live[step]();
      await type('insert into t values (4711);', 'INSERT');
      const left = first.text();
      expect(left.includes('"kind":"end"')).toBe(step === 'store');
      const again = await open(left);
      await again.pass(30);
      expect(await (await again.exec('psql', '-U', 'postgres'))('select a from t;', ' row')).toContain('4711');
    },
  );
});

describe('a replay with different timing', () => {
  /** Shifts the last request by some seconds, as if tasks stopped at another speed, and drops the entries after it. */
  function moved(text: string, seconds: number): string {
    const entries = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const last = entries.findLast((entry) => entry.method);
    last.t += seconds * second;
    const before = entries.filter((entry) => entry !== last && !(entry.t > last.t));
    return [...before, last].map((entry) => `${JSON.stringify(entry)}\n`).join('');
  }

  async function removal(seconds: number, method: string, path: string): Promise<string> {
    const first = await open();
    await first.run('nginx');
    await first.ask('DELETE', '/services/app');
    await first.pass(seconds);
    await first.ask(method, path);
    return first.text();
  }

  it.each([
    ['DELETE', '/volumes/data'],
    ['POST', '/v1.41/volumes/prune'],
  ])('a replay retries %s %s until it succeeds, because it originally succeeded', async (method, path) => {
    const again = await open(moved(await removal(30, method, path), -30));
    expect(await again.volumes()).toEqual([]);
    await again.ask('POST', '/volumes/create', { Name: 'next' });
    const third = await open(again.text());
    expect([third.damage, await third.volumes()]).toEqual([undefined, ['next']]);
  });

  it('a replay keeps a volume whose removal was originally refused', async () => {
    const again = await open(moved(await removal(0, 'DELETE', '/volumes/data'), 30));
    expect(await again.volumes()).toEqual(['data']);
  });

  it.each([
    ['that never succeeds', (text: string) => text.replace('/services/app', '/services/other')],
    ['of an earlier release', (text: string) => moved(text.replaceAll(',"accepted":true', ''), -30)],
  ])('a replay reports that it could not repeat a volume removal %s', async (_, change) => {
    const unrepeated = vi.fn();
    await open(change(await removal(30, 'DELETE', '/volumes/data')), { unrepeated });
    expect(unrepeated).toHaveBeenCalledWith([expect.stringMatching(/^DELETE \/volumes\/data: .*in use/)]);
  });
});

describe('a truncated stored state', () => {
  it('a truncated state opens with its complete records, and the swarm replaces the lost tasks', async () => {
    const first = await open('', { config: { nodes: 2 } });
    await first.run('nginx', 2);
    await first.live.store();
    const text = first.text();
    const whole = await open(text.slice(0, -8));
    await whole.pass(60);
    expect(whole.damage).toBe('the end of its state is missing');
    expect(await whole.client.tasks.list()).toEqual(await first.client.tasks.list());
    expect((await open(whole.text())).damage).toBeUndefined();
    for (const { index, 0: kind } of text.matchAll(/"kind":"(?:task|names|machine|image|container)"/g)) {
      const cut = await open(text.slice(0, index));
      await cut.pass(120);
      expect(await cut.client.lab.containers(), kind).toHaveLength(2);
      const names = await (await cut.exec('sh'))('getent hosts tasks.app; echo end', 'end');
      expect(names.match(/tasks\.app/g), kind).toHaveLength(2);
    }
  });
});

describe('the journal file', () => {
  it('a journal opens without the entry that crashed its last replay, and keeps the later entries', async () => {
    const first = await open();
    for (const Name of ['aa', 'bb', 'cc']) await first.ask('POST', '/volumes/create', { Name });
    const file = path.join(folder, 'stuck');
    fs.writeFileSync(file, first.text());
    const opening = new ReplayMarker(file);
    const dies = open(first.text(), {
      playing(entry) {
        opening.playing(entry);
        if (JSON.stringify(entry).includes('"bb"')) throw new Error('killed');
      },
    });
    await expect(dies).rejects.toThrow('killed');
    expect(await skipUnfinished(file)).toBe('POST /volumes/create');
    opening.remove();
    expect(await (await open(fs.readFileSync(file, 'utf8'))).volumes()).toEqual(['aa', 'cc']);
  });

  it('a journal that is a symbolic link stays a link, even if its target does not exist yet', async () => {
    const link = path.join(folder, 'link');
    fs.symlinkSync('target', link);
    await (await open('', { sink: new FileSink(link) })).live.store();
    expect(fs.readlinkSync(link)).toBe('target');
    expect(fs.readFileSync(path.join(folder, 'target'), 'utf8')).toContain('{"kind":"end"}');
  });

  it('renaming a journal file is retried after EPERM on Windows, but not on Linux', async () => {
    const busy = Object.assign(new Error('busy'), { code: 'EPERM' });
    const tried = vi
      .spyOn(fs.promises, 'rename')
      .mockRejectedValueOnce(busy)
      .mockRejectedValueOnce(busy)
      .mockResolvedValue();
    await expect(rename('a', 'b', 'linux')).rejects.toBe(busy);
    await rename('a', 'b', 'win32');
    expect(tried).toHaveBeenCalledTimes(3);
  });
});
