// Benchmarks the scheduler with SwarmKit's own workloads: one pending task per service, including the store's writes.
import { execFileSync } from 'node:child_process';
import type { PerformanceEntry } from 'node:perf_hooks';
import { PerformanceObserver } from 'node:perf_hooks';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { defaultProfile, profiles } from '../src/api';
import { Simulation } from '../src/simulation/runtime';
import type { StoredNetwork } from '../src/simulation/swarm/objects';
import { Scheduler } from '../src/simulation/swarm/scheduler';
import { Store } from '../src/simulation/swarm/store';
import type { Result } from './result';

const driver = 'network';

/**
 * Builds a cluster with pending tasks, each in its own service. With `plugin`, they need a network plugin that every
 * third node has.
 */
function build(
  nodes: number,
  tasks: number,
  plugin: boolean,
  historyLimit?: number,
): { sim: Simulation; store: Store; scheduler: Scheduler } {
  const sim = new Simulation({ seed: 1, start: 0 });
  const store = new Store(sim);
  const context = { sim, store, random: sim.random.stream('scheduler'), profile: profiles[defaultProfile] };
  const scheduler = new Scheduler(context, historyLimit === undefined ? {} : { historyLimit });
  const now = sim.timestamp;
  const network: StoredNetwork = {
    ID: 'network',
    Version: { Index: 1 },
    CreatedAt: now,
    UpdatedAt: now,
    Spec: { Name: 'network' },
    DriverState: { Name: driver },
  };
  store.update((tx) => {
    for (let index = 0; index < nodes; index++) {
      tx.create('node', {
        ID: `node${index}`,
        Role: 'worker',
        Spec: { Role: 'worker', Availability: 'active', Labels: {} },
        Description: { Engine: { Plugins: plugin && index % 3 === 0 ? [{ Type: 'Network', Name: driver }] : [] } },
        Status: { State: 'ready' },
      });
    }
  });
  scheduler.start();
  sim.runUntilQuiet();
  store.update((tx) => {
    for (let index = 0; index < tasks; index++) {
      tx.create('task', {
        ID: `task${index}`,
        ServiceID: `service${index}`,
        SpecVersion: { Index: 1 },
        Slot: 1,
        Spec: {},
        ServiceAnnotations: { Name: `service${index}`, Labels: {} },
        Status: { State: 'pending', Timestamp: now, Message: 'pending task scheduling' },
        DesiredState: 'running',
        ...(plugin ? { NetworksAttachments: [{ Network: network }] } : {}),
      });
    }
  });
  return { sim, store, scheduler };
}

interface Measure {
  /** Wall time until every task is assigned. */
  readonly seconds: number;
  /** The seconds of the wall time that were spent in garbage collection pauses. */
  readonly gc: number;
}

let collections: PerformanceEntry[] = [];
new PerformanceObserver((list) => {
  collections.push(...list.getEntries());
}).observe({ entryTypes: ['gc'] });

/** Waits for the PerformanceObserver, which delivers its entries in the next turn of the event loop. */
const collected = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 10));

type Built = ReturnType<typeof build>;

async function assignAll({ sim, store, scheduler }: Built): Promise<Measure> {
  await collected();
  collections = [];
  const started = performance.now();
  sim.runUntilQuiet();
  const ended = performance.now();
  await collected();
  for (const task of store.all('task')) {
    if (task.Status.State !== 'assigned') throw new Error(`${task.ID} was not assigned`);
  }
  scheduler.stop();
  // Only the part of a garbage collection that overlaps the measured interval counts.
  const within = ({ startTime, duration }: PerformanceEntry): number =>
    Math.max(0, Math.min(startTime + duration, ended) - Math.max(startTime, started));
  const gc = collections.reduce((sum, entry) => sum + within(entry), 0);
  return { seconds: (ended - started) / 1000, gc: gc / 1000 };
}

/**
 * Returns the fastest of several runs, after two warm-up runs. Each cluster stays in memory until the next is built, as
 * real use always has a live cluster.
 */
async function warm(nodes: number, tasks: number, plugin: boolean, runs: number): Promise<Measure> {
  let best: Measure = { seconds: Number.POSITIVE_INFINITY, gc: 0 };
  let built = build(nodes, tasks, plugin);
  await assignAll(built);
  for (let run = 0; run <= runs; run++) {
    built = build(nodes, tasks, plugin);
    const measured = await assignAll(built);
    if (run > 0 && measured.seconds < best.seconds) best = measured;
  }
  return best;
}

/** Times one run in a new process, in which no code is compiled yet. */
function cold(nodes: number, tasks: number, plugin: boolean): number {
  const argument = JSON.stringify({ nodes, tasks, plugin });
  return Number(execFileSync(process.execPath, [__filename, coldRun, argument], { encoding: 'utf8' }));
}

/** Returns the bytes in use after a full garbage collection. */
function used(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns the bytes that the result of `make` keeps in memory. */
function weigh(make: () => Built): number {
  const before = used();
  const built = make();
  built.sim.runUntilQuiet();
  const after = used();
  // This call keeps the cluster from being garbage-collected before the measurement.
  built.scheduler.stop();
  return after - before;
}

/**
 * Measures the memory per task in the store and the scheduler, and the share of it that serves to explain scheduling
 * decisions: the undo steps that restore the nodes' state at each decision.
 */
function memory(tasks: number): Result[] {
  weigh(() => build(1_000, tasks, false)); // Runs once before measuring, so that the memory of compiled code isn't counted.
  const empty = weigh(() => build(1_000, 0, false));
  const all = weigh(() => build(1_000, tasks, false)) - empty;
  const unexplained = weigh(() => build(1_000, tasks, false, 2)) - empty;
  const name = `scheduler: memory per task, ${tasks} tasks on 1000 nodes`;
  return [
    { name, value: all / tasks, unit: 'B' },
    { name: `${name}, of it for its explanation`, value: (all - unexplained) / tasks, unit: 'B' },
  ];
}

const coldRun = '--cold-run';

if (process.argv[2] === coldRun) {
  const { nodes, tasks, plugin } = JSON.parse(process.argv[3]!) as { nodes: number; tasks: number; plugin: boolean };
  void assignAll(build(nodes, tasks, plugin)).then(({ seconds }) => process.stdout.write(String(seconds)));
}

/**
 * Returns the seconds that one of SwarmKit's own benchmarks takes on this machine, as the best of three runs. Needs Go
 * and a checkout of moby/swarmkit at the path in SWARMKIT; returns undefined if that variable isn't set.
 */
function ofSwarmKit(name: string): number | undefined {
  const { SWARMKIT } = process.env;
  if (!SWARMKIT) return undefined;
  const options = ['-run', '^$', '-bench', `^${name}$`, '-benchtime', '1x', '-count', '3', '-timeout', '60m'];
  const output = execFileSync('go', ['test', './manager/scheduler', ...options], { cwd: SWARMKIT, encoding: 'utf8' });
  const runs = [...output.matchAll(/([\d.]+) ns\/op/g)].map(([, time]) => Number(time) / 1e9);
  if (runs.length === 0) throw new Error(`SwarmKit gave no time for ${name}:\n${output}`);
  return Math.min(...runs);
}

export default async function benchmark(): Promise<Result[]> {
  const results: Result[] = [];
  const shapes = [
    { nodes: 1_000, tasks: 10_000, plugin: false, name: 'BenchmarkScheduler1kNodes10kTasks' },
    { nodes: 1_000, tasks: 100_000, plugin: false, name: 'BenchmarkScheduler1kNodes100kTasks' },
    { nodes: 5_000, tasks: 100_000, plugin: true, name: 'BenchmarkSchedulerConstraints5kNodes100kTasks' },
  ];
  for (const { nodes, tasks, plugin, name } of shapes) {
    const shape = `scheduler: ${tasks} tasks on ${nodes} nodes${plugin ? ' with a network plugin' : ''}`;
    const best = await warm(nodes, tasks, plugin, tasks > 50_000 ? 3 : 20);
    const seconds = { warm: best.seconds, cold: cold(nodes, tasks, plugin) };
    const anchorValue = ofSwarmKit(name);
    for (const [state, value] of Object.entries(seconds)) {
      const peer = anchorValue === undefined ? {} : { anchor: "SwarmKit's own benchmark", anchorValue };
      results.push({ name: `${shape}, ${state}`, value, unit: 's', ...peer });
    }
  }
  for (const tasks of [1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000]) {
    const { seconds, gc } = await warm(1_000, tasks, false, tasks > 20_000 ? 3 : 12);
    const name = `scheduler: time per task, ${tasks} tasks on 1000 nodes, warm`;
    results.push({ name, value: (seconds / tasks) * 1e6, unit: 'µs' });
    results.push({ name: `${name}, of it garbage collection`, value: (gc / tasks) * 1e6, unit: 'µs' });
  }
  for (const tasks of [10_000, 100_000]) results.push(...memory(tasks));
  return results;
}
