import fs from 'node:fs';
import path from 'node:path';
import esbuild from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { EngineClient } from '../engine-client';
import type { HostedSimulation } from '../hosted-simulation';
import { InProcessTransport } from '../in-process';
import type { BackgroundListeners, BackgroundOptions } from './open';
import { defaultMemoryLimit, openInBackground } from './open';
import type { SimulationEnded } from './simulation-ended';

let folder: string;
let program: string;
beforeAll(async () => {
  folder = folderWith({});
  program = path.join(folder, 'simulation-worker.js');
  const entryPoints = [path.join(__dirname, 'simulation-worker.ts')];
  await esbuild.build({ entryPoints, outfile: program, bundle: true, platform: 'node', logLevel: 'error' });
});

const open = (options: BackgroundOptions, listeners?: BackgroundListeners) =>
  openInBackground(options, listeners, program);
/** Returns the complete lines of a file that may still be open for writing. */
const linesOf = (file: string) =>
  fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n').slice(0, -1) : undefined;
const clientOf = (simulation: HostedSimulation) =>
  new EngineClient(new InProcessTransport('', (request) => simulation.request('swarm-1', request)));

describe('a simulation in a thread of its own', () => {
  it("the journal file has every acknowledged change, whenever the simulation's thread dies", async () => {
    const file = path.join(folder, 'cluster.jsonl');
    const made: string[] = [];
    for (const wait of [0, 1, 5, 20]) {
      const journal = linesOf(file);
      let die = (): void => {};
      const simulation = await open({ ...(journal && { journal }), file, speed: 100 });
      const client = clientOf(simulation);
      expect((await client.configs.list()).map(({ Spec }) => Spec.Name)).toEqual(expect.arrayContaining(made));
      const dead = new Promise<void>((resolve) => {
        die = resolve;
      });
      const asked = (async () => {
        for (let index = 0; ; index++) {
          const Name = `config-${wait}-${index}`;
          await client.configs.create({ Name, Labels: {}, Data: 'eA==' });
          if (made.push(Name) % 3 === 0) setTimeout(() => die(), wait);
        }
      })().catch((error: Error) => error.message);
      await dead;
      await simulation.end();
      expect(await asked).toBe('the simulation was ended');
    }
    expect(made.length).toBeGreaterThan(8);
  });

  it("opening a simulation in a thread reports the line of a journal that can't be read", async () => {
    await expect(open({ journal: ['{"swarmscope":1,"config":{}}'], paused: true })).resolves.toMatchObject({
      damage: expect.stringContaining('line 1'),
    });
  });

  it("the simulation's thread gets the given memory limit, or the machine's default", async () => {
    const file = path.join(folder, 'limits.js');
    const telling = `{ kind: 'closed', message: String(resourceLimits.maxOldGenerationSizeMb) }`;
    fs.writeFileSync(
      file,
      `const { parentPort, resourceLimits } = require('worker_threads'); parentPort.postMessage(${telling});`,
    );
    await expect(openInBackground({}, {}, file)).rejects.toThrow(String(defaultMemoryLimit()));
    await expect(openInBackground({ memory: 200 }, {}, file)).rejects.toThrow('200');
  });

  it('a simulation that runs out of memory ends only its own thread, and fails all pending requests', async () => {
    const file = path.join(folder, 'greedy.js');
    fs.writeFileSync(
      file,
      `const { MessageChannel, parentPort } = require('worker_threads');
      const { port2: lane } = new MessageChannel();
      const all = [];
      // It works in slices, as a simulation does. Node can't always end an optimized loop that never yields.
      parentPort.on('message', function grow() {
        for (let count = 0; count < 100; count++) all.push(new Array(1_000).fill(all.length));
        setImmediate(grow);
      });
      parentPort.postMessage({ kind: 'open', reading: { now: 0, speed: 0 }, names: ['swarm-1'], lane }, [lane]);`,
    );
    const ends: unknown[] = [];
    const lost = (error: SimulationEnded, unanswered: readonly string[]) => ends.push([error, unanswered]);
    const simulation = await openInBackground({ file: path.join(folder, 'kept.jsonl'), memory: 16 }, { lost }, file);
    const why = 'the simulation needs more than the 16 MB of memory that it may take';
    const client = clientOf(simulation);
    const asked = [client.system.info(), client.configs.create({ Name: 'last', Labels: {}, Data: '' })];
    for (const answer of asked) await expect(answer).rejects.toThrow(why);
    const end = { message: why, limit: 16, kept: true };
    await expect.poll(() => ends).toMatchObject([[end, ['POST /configs/create']]]);
  });

  it('opening a simulation can be aborted while its journal is being replayed', async () => {
    const first = await open({ file: path.join(folder, 'long.jsonl'), paused: true });
    const client = clientOf(first);
    await client.services.create({
      Name: 'ends',
      TaskTemplate: { ContainerSpec: { Image: 'alpine', Command: ['sleep', '1'] } },
      Mode: { Replicated: { Replicas: 50 } },
    });
    await client.lab.step({ milliseconds: 150_000 });
    await first.close();
    const abort = new AbortController();
    const journal = linesOf(path.join(folder, 'long.jsonl'));
    const shares: number[] = [];
    const progress = (share: number) => {
      shares.push(share);
      abort.abort();
    };
    await expect(open({ journal: journal! }, { progress, signal: abort.signal })).rejects.toThrow('not played');
    expect(shares[0]).toBeLessThan(0.9);
  });
});
