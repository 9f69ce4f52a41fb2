/**
 * Benchmarks opening a stored swarm, whose cost should depend on its size and not on its history. Measures the same
 * swarm after 100, 1,000 and 10,000 requests, then 1,000 nodes with 100,000 tasks (goal: 2 s). Each is opened in its
 * own process, and timed up to the first response.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { defaultConfig } from '../src/simulation/engine/config';
import { LiveCluster } from '../src/simulation/engine/lifecycle/live-cluster';
import { FileSink } from '../src/simulation/engine/listeners/file-sink';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { minute } from '../src/simulation/runtime';
import type { Result } from './result';

const file = process.env.OPEN_STORED_SWARM;
const options = { config: defaultConfig, host: nodeTimers, paused: true };

interface Opened {
  readonly seconds: number;
  readonly memory: number;
}

async function open(journal: string): Promise<Opened> {
  const began = performance.now();
  const { live } = await LiveCluster.open({ ...options, sink: new FileSink(journal) });
  await ask(live, 'GET', '/services');
  return { seconds: (performance.now() - began) / 1_000, memory: process.memoryUsage().rss / 2 ** 20 };
}

/** Stores a swarm, and measures how another process opens it. */
async function measure(nodes: number, live: (one: LiveCluster) => Promise<void>): Promise<Opened> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'open-'));
  const journal = path.join(folder, 'journal');
  try {
    const node = { cpus: 64, memoryBytes: 256 * 1024 ** 3 };
    const config = { ...defaultConfig, nodes: Array.from({ length: nodes }, () => node) };
    const one = await LiveCluster.create({ ...options, config, sink: new FileSink(journal) });
    await live(one);
    await one.store();
    await one.release();
    const env = { ...process.env, OPEN_STORED_SWARM: journal };
    return JSON.parse(execFileSync(process.execPath, [__filename], { env, encoding: 'utf8' }));
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}

async function ask(live: LiveCluster, method: string, asked: string, body?: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const { status, json } = await live.request('swarm-1', { method, path: asked, body, headers });
  if (status >= 400) throw new Error(JSON.stringify(json));
}

const told = (name: string, { seconds, memory }: Opened): Result[] => [
  { name: `open a swarm ${name}`, value: seconds, unit: 's' },
  { name: `memory with a swarm ${name}`, value: memory, unit: 'MB' },
];

export default async function bench(): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (const requests of [100, 1_000, 10_000]) {
    const opened = await measure(3, async (live) => {
      for (let number = 0; number < requests; number += 2) {
        await ask(live, 'POST', '/configs/create', { Name: 'one', Labels: {}, Data: 'eA==' });
        await ask(live, 'DELETE', '/configs/one');
      }
    });
    results.push(...told(`after ${requests} requests`, opened));
  }
  const large = await measure(1_000, async (live) => {
    const TaskTemplate = { ContainerSpec: { Image: 'nginx' } };
    await ask(live, 'POST', '/services/create', {
      Name: 'web',
      TaskTemplate,
      Mode: { Replicated: { Replicas: 100_000 } },
    });
    await live.pacer.advanceTo(live.cluster.sim.now + 10 * minute);
  });
  return [...results, ...told('of 100,000 tasks', large)];
}

if (file !== undefined) {
  void open(file).then((opened) => {
    process.stdout.write(JSON.stringify(opened));
    process.exit();
  });
}
