/**
 * Benchmarks the whole extension host: the simulation at normal speed in its own thread, its journal file, and the tree
 * views and topology that follow it. The cluster has 1,000 nodes and 100,000 tasks, and replaces 1,000 tasks per
 * second.
 * Goals: an event loop delay of at most 16 ms (99th percentile), trees within 100 ms of a click, and the topology
 * within a second. The views are opened many times, because the simulation may be busy at any click; the worst time
 * counts. Other load on the machine delays everything, so the delay of an idle process is reported first.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Service } from '../src/api';
import { openInBackground } from '../src/client/background/open';
import { EngineClient } from '../src/client/engine-client';
import type { HostedSimulation } from '../src/client/hosted-simulation';
import { InProcessTransport } from '../src/client/in-process';
import { ClusterModel } from '../src/views/model/cluster-model';
import { NodeRows } from '../src/views/model/rows/node-rows';
import { RowTree } from '../src/views/model/rows/row-tree';
import { ServiceRows } from '../src/views/model/rows/service-rows';
import { ColorSchemes } from '../src/views/topology/model/color-schemes';
import { Feed } from '../src/views/topology/model/feed';
import { Keys } from '../src/views/topology/model/keys';
import { Meter } from './host-meter';
import type { Result } from './result';

const size = { nodes: 1_000, tasks: 100_000, replicas: 250 };
/** The tasks that exit by themselves: their number, and their run time and restart delay in seconds. */
const restless = { tasks: 25_000, life: 20, delay: 5 };
const seconds = 10;
const clicks = 12;

const pause = (milliseconds: number): Promise<void> => new Promise((done) => setTimeout(done, milliseconds));

function treesOf(model: ClusterModel): readonly RowTree[] {
  return [new NodeRows(model), new ServiceRows(model)].map((source) => new RowTree(source));
}

/** Drains the topology's feed in slices, as the panel does for its page. */
async function handOut(feed: Feed): Promise<void> {
  while (feed.next(800)) await new Promise((done) => setImmediate(done));
}

/** The editor's views: trees that refresh on each change, and the topology's feed, which is read in slices. */
class Faces {
  readonly model: ClusterModel;
  readonly trees: readonly RowTree[];
  readonly #feed: Feed;
  readonly #stop: () => void;
  #tree: ReturnType<typeof setTimeout> | undefined;
  #picture: ReturnType<typeof setTimeout> | undefined;
  /** The number of task changes so far. */
  changes = 0;

  constructor(client: EngineClient) {
    this.model = new ClusterModel(client);
    this.trees = treesOf(this.model);
    this.#feed = new Feed(this.model, new Keys(), new ColorSchemes());
    this.#stop = this.model.onDidChange((change) => {
      this.changes += change.tasks.size;
      this.#feed.changed(change);
      this.#tree ??= setTimeout(() => {
        this.#tree = undefined;
        for (const tree of this.trees) tree.refresh();
      }, 120);
      this.#picture ??= setTimeout(() => void this.deliver(), 60);
    });
  }

  /** Opens the topology, which sends the whole cluster to a new page. */
  async draw(): Promise<void> {
    this.#feed.begin();
    await this.deliver();
  }

  async deliver(): Promise<void> {
    await handOut(this.#feed);
    this.#picture = undefined;
  }

  /** True if the topology has received all changes. */
  get drawn(): boolean {
    return this.#feed.isEmpty;
  }

  close(): void {
    this.#stop();
    this.model.stop();
    clearTimeout(this.#tree);
    clearTimeout(this.#picture);
  }
}

const services = size.tasks / size.replicas;
const lasting = services - restless.tasks / size.replicas;

/**
 * Creates services of 250 replicas, each on its own network. The last services have tasks that exit repeatedly, and are
 * created at intervals so that the exits are spread evenly.
 */
async function create(client: EngineClient, from: number, to: number): Promise<void> {
  for (let index = from; index < to; index++) {
    const Name = `service-${index}`;
    const Subnet = `${20 + (index >> 8)}.${index & 255}.0.0/16`;
    const IPAM = { Driver: 'default', Config: [{ Subnet }] };
    const { Id } = await client.networks.create({ Name: `net-${index}`, Driver: 'overlay', IPAM });
    const ends = index >= lasting;
    await client.services.create({
      Name,
      TaskTemplate: {
        ContainerSpec: ends
          ? { Image: 'alpine:latest', Command: ['sleep', String(restless.life)] }
          : { Image: 'nginx:latest' },
        RestartPolicy: { Condition: 'any', Delay: restless.delay * 1e9 },
        Networks: [{ Target: Id }],
      },
      Mode: { Replicated: { Replicas: size.replicas } },
    });
    if (ends) await pause(((restless.life + restless.delay) * 1_000) / (services - lasting));
  }
}

/** Waits until the views show this many running tasks. */
async function settled({ model }: Faces, tasks: number): Promise<void> {
  const running = () =>
    model.objects.services.values().reduce((sum, { ServiceStatus }) => sum + (ServiceStatus?.RunningTasks ?? 0), 0);
  while (running() < tasks) await pause(200);
}

async function known({ model }: Faces): Promise<void> {
  while (model.objects.tasks.size < size.tasks) await pause(2);
}

/**
 * Opens the views repeatedly while tasks are replaced. The editor's model lives as long as the cluster, so the views
 * are built from data that is already loaded.
 */
async function click(client: EngineClient, meter: Meter): Promise<void> {
  const [views, pictures]: number[][] = [[], []];
  const { model, close } = await standing(client);
  for (let count = 0; count < clicks; count++) {
    await pause(200 + 800 * Math.random());
    const began = performance.now();
    for (const tree of treesOf(model)) tree.children();
    views!.push(performance.now() - began);
    const feed = new Feed(model, new Keys(), new ColorSchemes());
    feed.begin();
    await handOut(feed);
    pictures!.push(performance.now() - began);
  }
  close();
  meter.times('trees', 100, views!);
  meter.times('picture handed out', 1_000, pictures!);
}

/** Opens the views, and waits until their model has all tasks. */
async function standing(client: EngineClient): Promise<{ readonly model: ClusterModel; readonly close: () => void }> {
  const faces = new Faces(client);
  await faces.model.start();
  await known(faces);
  return { model: faces.model, close: () => faces.close() };
}

/** Opens the views repeatedly with an empty model, as a new window on a running cluster does. */
async function open(client: EngineClient, meter: Meter): Promise<void> {
  const [trees, work, tasks, pictures]: number[][] = [[], [], [], []];
  for (let click = 0; click < clicks; click++) {
    await pause(200 + 800 * Math.random());
    const faces = new Faces(client);
    const before = process.cpuUsage();
    const began = performance.now();
    await faces.model.start();
    for (const tree of faces.trees) tree.children();
    trees!.push(performance.now() - began);
    const { user, system } = process.cpuUsage(before);
    work!.push((user + system) / 1_000);
    const picture = faces.draw();
    await known(faces);
    tasks!.push(performance.now() - began);
    await picture;
    while (!faces.drawn) await pause(2);
    pictures!.push(performance.now() - began);
    faces.close();
  }
  meter.times('trees of a new model', 100, trees!);
  // Processor time also counts the simulation's thread, but is reported because wall time is unreliable on a busy
  // machine.
  meter.times('trees of a new model: processor time of all threads', 100, work!);
  meter.times('all tasks known', 1_000, tasks!);
  meter.times('whole picture handed out', 1_000, pictures!);
}

async function scale(client: EngineClient, by: number): Promise<void> {
  const { ID, Version, Spec } = (await client.services.inspect('service-0')) as Service;
  await client.services.update(ID, Version.Index, { ...Spec, Mode: { Replicated: { Replicas: size.replicas + by } } });
}

export default async function extensionHost(): Promise<Result[]> {
  const meter = new Meter();
  await meter.watch('nothing (the machine)', () => pause(2_000));
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-'));
  const node = { cpus: 64, memoryBytes: 256 * 1024 ** 3 };
  let simulation!: HostedSimulation;
  await meter.watch('making 1,000 nodes', async () => {
    const config = { nodes: Array.from({ length: size.nodes }, () => node) };
    simulation = await openInBackground({ config, file: path.join(folder, 'cluster.jsonl') });
  });
  const client = new EngineClient(new InProcessTransport('', (request) => simulation.request('swarm-1', request)));
  let faces = new Faces(client);
  await faces.model.start();
  await meter.watch('creating 100,000 tasks', async () => {
    await create(client, 0, lasting);
    await settled(faces, size.tasks - restless.tasks);
    // The first short-lived tasks exit by the time the last ones are created, so replacement is continuous.
    await create(client, lasting, services);
  });
  faces.changes = 0;
  await meter.watch('tasks replaced all the time', () => pause(seconds * 1_000));
  meter.count('changes of tasks told meanwhile', faces.changes / seconds, '/s');
  faces.close();
  await meter.watch('clicks on the running cluster', () => click(client, meter));
  await meter.watch('new models', () => open(client, meter));
  faces = new Faces(client);
  await faces.model.start();
  await known(faces);
  await meter.watch('10,000 more tasks', async () => {
    await scale(client, 10_000);
    // The expected count is lower, because some of the short-lived tasks are always waiting for their restart.
    await settled(faces, size.tasks + 10_000 - restless.tasks / 2);
  });
  await meter.watch('10,000 fewer tasks', async () => {
    await scale(client, 0);
    await pause(seconds * 1_000);
  });
  faces.close();
  await simulation.close();
  fs.rmSync(folder, { recursive: true });
  return meter.results;
}
