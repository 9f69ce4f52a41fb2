/**
 * Benchmarks the timeline and long runs:
 * 1. Five nodes with a history of 100,000 events: the first read of the history, and the time from choosing a moment to
 * its lists and a DNS answer. Goal: 500 ms for any event.
 * 2. The memory of such a cluster over 24 hours of scaling and failing services. Only the journal should grow.
 * 3. The first look at the past of 1,000 nodes with 100,000 tasks in 5,000 services.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { LabTimeline, Service, Task } from '../src/api';
import { defaultConfig } from '../src/simulation/engine/config';
import type { LiveOptions } from '../src/simulation/engine/lifecycle/live-cluster';
import { LiveCluster } from '../src/simulation/engine/lifecycle/live-cluster';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import { memoryLimit } from '../src/simulation/engine/listeners/memory-limit';
import { glanceHeader, momentHeader } from '../src/simulation/engine/past/moment';
import { hour, minute, second } from '../src/simulation/runtime';
import type { Result } from './result';

const events = 100_000;
const goal = 500;

type Headers = Readonly<Record<string, string>>;

class Bed {
  constructor(readonly live: LiveCluster) {}

  /** Creates a cluster with the same options as the extension uses. */
  static async create(nodes: LiveOptions['config']['nodes'] = 5): Promise<Bed> {
    const config = { ...defaultConfig, nodes };
    const memory = memoryLimit();
    return new Bed(await LiveCluster.create({ config, host: nodeTimers, paused: true, memory, remembers: true }));
  }

  // biome-ignore lint/suspicious/noExplicitAny: many shapes of answers
  async ask(method: string, path: string, body?: unknown, headers: Headers = {}): Promise<any> {
    const all = { 'content-type': 'application/json', ...headers };
    const { status, json } = await this.live.request('swarm-1', { method, path, body, headers: all });
    if (status >= 400) throw new Error(`${method} ${path}: ${JSON.stringify(json)}`);
    return json;
  }

  run(time: number): Promise<void> {
    return this.live.pacer.advanceTo(this.live.cluster.sim.now + time);
  }

  async begin(): Promise<void> {
    await this.ask('POST', '/networks/create', { Name: 'net', Driver: 'overlay' });
    for (let index = 0; index < 10; index++) await this.create(`web-${index}`, 5, {});
    await this.create('ends', 3, { Image: 'alpine', Command: ['sleep', '5'] });
  }

  create(Name: string, Replicas: number, container: object): Promise<unknown> {
    return this.ask('POST', '/services/create', {
      Name,
      TaskTemplate: { ContainerSpec: { Image: 'nginx:latest', ...container }, Networks: [{ Target: 'net' }] },
      Mode: { Replicated: { Replicas } },
    });
  }

  /** Scales one service, then advances the clock while other tasks keep exiting and restarting. */
  async churn(index: number, time = 20 * second): Promise<void> {
    const { ID, Version, Spec } = (await this.ask('GET', `/services/web-${index % 10}`)) as Service;
    const Mode = { Replicated: { Replicas: 3 + ((index * 7) % 10) } };
    await this.ask('POST', `/services/${ID}/update?version=${Version.Index}`, { ...Spec, Mode });
    await this.run(time);
  }
}

/** Returns the wall time of an action, in milliseconds. */
async function timed(act: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await act();
  return performance.now() - began;
}

const share = (sorted: readonly number[], part: number) =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))]!;

async function lookingBack(): Promise<Result[]> {
  const bed = await Bed.create();
  await bed.begin();
  const count = async () => ((await bed.ask('GET', '/lab/timeline?detail=true&limit=1')) as LabTimeline).total;
  let total = 0;
  for (let index = 0; total < events; index++) {
    await bed.churn(index);
    if (index % 100 === 99) {
      await bed.live.past.service('web-0');
      total = await count();
    }
  }
  const { now } = bed.live.cluster.sim;
  const lines = bed.live.journal;
  // Reloads the journal, so that the timeline must read the whole history again, as after a restart.
  await bed.live.load(lines);
  const first = await timed(() => bed.live.past.service('web-0'));
  const { past } = bed.live;
  const preparing = await timed(() => past.prepared());
  // Records the processor time between two turns of the event loop, because wall time is unreliable on a busy machine.
  const turns: number[] = [];
  let last = process.cpuUsage();
  const ticks = setInterval(() => {
    const { user, system } = process.cpuUsage(last);
    turns.push((user + system) / 1_000);
    last = process.cpuUsage();
  }, 1);
  /**
   * Measures how long it takes to list the objects at a past moment, and to answer a DNS query there, in wall
   * milliseconds.
   */
  const look = async (moment: number) => {
    const at = { [momentHeader]: new Date(moment / 1_000).toISOString() };
    const lists = (headers: Headers) =>
      Promise.all(
        ['/tasks', '/services?status=true', '/nodes'].map((path) => bed.ask('GET', path, undefined, headers)),
      );
    const glance = await timed(() => lists({ ...at, [glanceHeader]: '1' }));
    const all = await timed(async () => {
      const [tasks] = (await lists(at)) as [Task[]];
      await bed.ask('GET', '/networks', undefined, at);
      const from = tasks.find(({ Status }) => Status.State === 'running')?.Status.ContainerStatus?.ContainerID;
      if (from) await bed.ask('POST', '/lab/dns', { from, name: 'web-1' }, at);
    });
    await new Promise((done) => setTimeout(done, 500));
    return { glance, all };
  };
  const { start } = defaultConfig;
  const anywhere = [];
  for (let index = 1; index <= 16; index++) anywhere.push(await look(start + (now - start) * ((index * 0.618) % 1)));
  const back = [];
  for (let index = 1; index <= 8; index++) back.push(await look(start + (now - start) * 0.9 - index * minute));
  clearInterval(ticks);
  await bed.live.close();
  const sorted = (looks: readonly { glance: number; all: number }[], kind: 'glance' | 'all') =>
    looks.map((one) => one[kind]).sort((a, b) => a - b);
  const anchor = { anchor: 'goal', anchorValue: goal };
  return [
    { name: `timeline: events of the history`, value: total, unit: 'events' },
    { name: 'timeline: virtual time of the history', value: (now - start) / hour, unit: 'h' },
    { name: 'timeline: first reading of the history', value: first, unit: 'ms' },
    { name: 'timeline: preparing places, in the background', value: preparing, unit: 'ms' },
    {
      name: 'timeline: lists of any moment, longest of 24',
      value: sorted([...anywhere, ...back], 'glance').at(-1)!,
      unit: 'ms',
      ...anchor,
    },
    {
      name: 'timeline: any moment with DNS, median',
      value: share(sorted(anywhere, 'all'), 0.5),
      unit: 'ms',
      ...anchor,
    },
    {
      name: 'timeline: any moment with DNS, longest of 16',
      value: sorted(anywhere, 'all').at(-1)!,
      unit: 'ms',
      ...anchor,
    },
    {
      name: 'timeline: minute by minute back with DNS, longest of 8',
      value: sorted(back, 'all').at(-1)!,
      unit: 'ms',
      ...anchor,
    },
    {
      name: 'timeline: work between two turns of the host, 99 of 100',
      value: share(
        turns.sort((one, other) => one - other),
        0.99,
      ),
      unit: 'ms',
      anchor: 'a frame',
      anchorValue: 16,
    },
  ];
}

/** Returns the header that selects the moment this many milliseconds after the cluster's start. */
const at = (milliseconds: number): Headers => ({
  [momentHeader]: new Date(defaultConfig.start / 1_000 + milliseconds).toISOString(),
});

const large = { nodes: 1_000, tasks: 100_000, services: 5_000, networks: 500 };

async function largeCluster(): Promise<Result[]> {
  const machine = { cpus: 64, memoryBytes: 256 * 1024 ** 3 };
  const bed = await Bed.create(Array.from({ length: large.nodes }, () => machine));
  for (let index = 0; index < large.networks; index++) {
    const Config = [{ Subnet: `${20 + (index >> 8)}.${index & 255}.0.0/16` }];
    await bed.ask('POST', '/networks/create', { Name: `net-${index}`, Driver: 'overlay', IPAM: { Config } });
  }
  for (let index = 0; index < large.services; index++) {
    await bed.ask('POST', '/services/create', {
      Name: `web-${index}`,
      TaskTemplate: {
        ContainerSpec: { Image: 'nginx:latest' },
        Networks: [{ Target: `net-${index % large.networks}` }],
      },
      Mode: { Replicated: { Replicas: large.tasks / large.services } },
    });
  }
  await bed.run(minute);
  await bed.churn(0);
  const lists = async (headers: Headers): Promise<readonly Task[]> => {
    await bed.ask('GET', '/services?status=true', undefined, headers);
    await bed.ask('GET', '/nodes', undefined, headers);
    return bed.ask('GET', '/tasks', undefined, headers);
  };
  const first = await timed(() => bed.ask('GET', '/lab/timeline?parts=500'));
  const glances = [];
  // Most of the sampled moments are in the first seconds, when most events happen.
  for (const moment of [1_000, 2_500, 3_000, 4_000, 30_000, 70_000])
    glances.push(await timed(() => lists({ ...at(moment), [glanceHeader]: '1' })));
  const known = heap();
  const dns = async (moment: number) => {
    const tasks = await lists({ ...at(moment), [glanceHeader]: '1' });
    const from = tasks.find(({ Status }) => Status.State === 'running')!.Status.ContainerStatus!.ContainerID;
    return timed(() => bed.ask('POST', '/lab/dns', { from, name: 'web-1' }, at(moment)));
  };
  const names = await dns(30_000);
  const second = heap();
  const next = await dns(31_000);
  bed.live.past.close();
  const present = heap();
  await bed.live.close();
  return [
    { name: 'large: first look at the timeline', value: first, unit: 'ms', anchor: 'goal', anchorValue: goal },
    {
      name: 'large: all nodes, services and tasks of a moment, median of 6',
      value: share(
        glances.sort((one, other) => one - other),
        0.5,
      ),
      unit: 'ms',
      anchor: 'goal',
      anchorValue: goal,
    },
    { name: 'large: the same, longest', value: glances.at(-1)!, unit: 'ms', anchor: 'goal', anchorValue: goal },
    { name: 'large: DNS at a moment, the first time', value: names / 1_000, unit: 's' },
    { name: 'large: DNS a second later', value: next, unit: 'ms' },
    {
      name: 'large: heap for the history',
      value: known - present,
      unit: 'MB',
      anchor: 'cluster',
      anchorValue: present,
    },
    {
      name: 'large: heap for a moment with DNS',
      value: second - known,
      unit: 'MB',
      anchor: 'cluster',
      anchorValue: present,
    },
  ];
}

/** Returns the used heap in MB, after a garbage collection. */
function heap(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed / 2 ** 20;
}

async function livingLong(): Promise<Result[]> {
  const bed = await Bed.create();
  await bed.begin();
  const withoutJournal = () => heap() - bed.live.journal.reduce((bytes, line) => bytes + line.length, 0) / 2 ** 20;
  let early = 0;
  for (let index = 0; index < 24 * 60; index++) {
    if (index === 2 * 60) early = withoutJournal();
    await bed.churn(index, minute);
  }
  const late = withoutJournal();
  const events = bed.live.cluster.sim.executed;
  await bed.live.close();
  return [
    { name: 'churn: events of the simulation in 24 h', value: events, unit: 'events' },
    { name: 'churn: heap after 24 h', value: late, unit: 'MB', anchor: 'after 2 h', anchorValue: early },
  ];
}

export const benchmarks = [livingLong, lookingBack, largeCluster];
