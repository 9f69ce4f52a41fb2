import path from 'node:path';
import esbuild from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readStack } from '../../stack';
import { inputsOf, planAndCheck } from '../../trials/analysis/testing/loaded';
import { withLists } from '../../trials/report/testing/planned';
import { TrialThread } from './trials';

let folder: string;
let trials: TrialThread;
beforeAll(async () => {
  folder = folderWith({});
  const program = path.join(folder, 'trial-worker.js');
  const entryPoints = [path.join(__dirname, 'trial-worker.ts')];
  await esbuild.build({ entryPoints, outfile: program, bundle: true, platform: 'node', logLevel: 'error' });
  trials = new TrialThread(program);
});
afterAll(async () => {
  await trials.close();
});

const stack = `
services:
  web:
    image: nginx
    deploy: { replicas: 3 }
    secrets: [key]
    container_name: ignored
    environment: { API_URL: 'http://nowhere:80' }
secrets:
  key: { file: ./key.txt }
`;

async function options(read: (path: string) => Promise<Uint8Array>) {
  const loaded = await readStack(['/stack.yml'], { folder: '/', env: {}, read: async () => Buffer.from(stack) });
  return { stack: 'demo', loaded, read, host: nodeTimers };
}

describe('a trial in a worker thread', () => {
  it('a plan made in the worker thread equals one made in the main thread, which reads the files for it', async () => {
    const asked: string[] = [];
    const given = await options(async (name) => {
      asked.push(name);
      return new TextEncoder().encode('secret');
    });
    const there = await trials.run('planForPage', inputsOf([given]));
    expect(withLists(there)).toEqual(await planAndCheck(given));
    expect(withLists(there).flaws).not.toEqual([]);
    expect(there.rollouts[0]?.tasks).toHaveLength(3);
    expect(new Set(asked)).toEqual(new Set(['/key.txt']));
  });

  it('a trial in the worker thread receives file read errors, and stops when aborted', async () => {
    const missing = Object.assign(new Error('no such file'), { code: 'ENOENT' });
    const given = await options(() => Promise.reject(missing));
    const plan = await trials.run('planForPage', inputsOf([given]));
    expect(plan.refusal).toBe((await planAndCheck(given)).refusal);
    expect(plan.refusal).toContain('key.txt');
    const abort = new AbortController();
    const shares: number[] = [];
    const progress = (share: number) => {
      shares.push(share);
      abort.abort();
    };
    const day = 24 * 60 * 60_000;
    await trials.run('tryChaos', { host: nodeTimers }, { seed: 1, lasts: day, signal: abort.signal, progress });
    expect(Math.max(...shares)).toBeLessThan(0.5);
  });
});
