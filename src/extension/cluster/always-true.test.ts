import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import type { ServiceSpec } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { Transport } from '../../client/transport';
import { Random } from '../../simulation/runtime';
import { ClusterModel } from '../../views/model/cluster-model';
import { NetworkRows } from '../../views/model/rows/network-rows';
import { NodeRows } from '../../views/model/rows/node-rows';
import type { TreeElement } from '../../views/model/rows/row-tree';
import { RowTree } from '../../views/model/rows/row-tree';
import { ServiceRows } from '../../views/model/rows/service-rows';
import { ColorSchemes } from '../../views/topology/model/color-schemes';
import { Feed } from '../../views/topology/model/feed';
import { unpackTasks } from '../../views/topology/model/items';
import { Keys } from '../../views/topology/model/keys';
import { TopologyGraph } from '../../views/topology/model/topology-graph';
import { withoutLab } from './real';
import { fakeHost } from './testing/fake-host';

let simulation: TestSimulation;
beforeEach(async () => {
  vi.useFakeTimers();
  simulation = await openSimulation({ host: fakeHost, config: { nodes: 5, managers: 3 } });
});
afterEach(async () => {
  vi.useRealTimers();
});

/** Imitates a remote engine: it has no `/lab`, and requests and responses are delayed. */
function far(transport: Transport, random: Random): Transport {
  const way = () => new Promise((done) => setTimeout(done, random.integer(3, 28)));
  const engine = withoutLab(transport);
  return {
    ...engine,
    async request(request) {
      await way();
      const answer = await engine.request(request);
      await way();
      return answer;
    },
    async open(request) {
      await way();
      return engine.open(request);
    },
  };
}

/** Serializes the views' objects, so that fresh lists can be compared with a model's. */
function picture(tables: readonly (readonly object[])[], real: boolean): string[] {
  const show = (object: object): string =>
    JSON.stringify(object, (key, value) => {
      // A container's status text includes its age. A real manager's reachability changes without an event.
      if (key === 'Status' && typeof value === 'string') return undefined;
      return real && key === 'ManagerStatus' ? undefined : value;
    });
  return tables.flat().map(show).sort();
}

async function listed(client: EngineClient, real: boolean): Promise<string[]> {
  const lists = await Promise.all([
    client.nodes.list(),
    client.services.list({ status: true }),
    client.tasks.list(),
    client.networks.list(),
    client.containers.list({ filters: { 'is-task': ['false'] } }),
  ]);
  return picture(lists, real);
}

function held({ objects }: ClusterModel, real: boolean): string[] {
  const { nodes, services, tasks, networks, containers } = objects;
  const tables = [nodes, services, tasks, networks, containers];
  return picture(
    tables.map((table) => table.values()),
    real,
  );
}

/** Incrementally updated trees and topology, to compare with freshly built ones. */
class Views {
  readonly #model: ClusterModel;
  readonly #trees: readonly RowTree[];
  readonly #cast = new TopologyGraph();
  readonly #keys = new Keys();
  readonly #colorSchemes = new ColorSchemes();
  readonly #feed: Feed;

  constructor(model: ClusterModel) {
    this.#model = model;
    this.#trees = this.#newTrees();
    for (const tree of this.#trees) texts(tree);
    this.#feed = new Feed(model, this.#keys, this.#colorSchemes);
    this.#feed.begin();
    model.onDidChange((change) => {
      this.#feed.changed(change);
      for (const tree of this.#trees) {
        const changed = tree.refresh();
        // VS Code requests the children of each changed row again.
        for (const element of changed === 'all' ? [undefined] : changed) texts(tree, element);
      }
    });
  }

  #newTrees(): RowTree[] {
    return [NodeRows, ServiceRows, NetworkRows].map((Rows) => new RowTree(new Rows(this.#model)));
  }

  check(): void {
    const shown = this.#trees.map((tree) => texts(tree));
    expect(shown).toEqual(this.#newTrees().map((tree) => texts(tree)));
    const cast = new TopologyGraph();
    const feed = new Feed(this.#model, this.#keys, this.#colorSchemes);
    feed.begin();
    deliver(feed, cast);
    deliver(this.#feed, this.#cast);
    for (const kind of ['nodes', 'services', 'networks', 'tasks'] as const)
      expect(sorted(this.#cast[kind])).toEqual(sorted(cast[kind]));
  }
}

const sorted = (map: ReadonlyMap<number, unknown>) => [...map].sort(([a], [b]) => a - b);

function texts(tree: RowTree, parent?: TreeElement): unknown[] {
  if (parent?.row.folding === 'none') return [];
  return tree.children(parent).map((element) => [element.row.label, element.row.icon.name, texts(tree, element)]);
}

function deliver(feed: Feed, cast: TopologyGraph): void {
  for (let message = feed.next(100); message; message = feed.next(100)) {
    if (message.kind === 'things') cast.updateObjects(message);
    else if (message.kind === 'tasks') cast.updateTasks(unpackTasks(message.tasks), message.gone);
  }
}

/** Makes a random change, as a user or a machine would. The engine may refuse it. */
async function change(client: EngineClient, random: Random): Promise<void> {
  const services = await client.services.list();
  const nodes = await client.nodes.list();
  const containers = await client.lab.containers();
  const pick = <T>(list: readonly T[]): T => list[random.integer(0, Math.max(0, list.length - 1))] as T;
  const name = (): string => `x${random.integer(1, 1e6)}`;
  const replicas = (most: number) => ({ Replicated: { Replicas: random.integer(0, most) } });
  const spec = (Name: string): ServiceSpec => ({
    Name,
    TaskTemplate: {
      ContainerSpec: { Image: pick(['nginx:alpine', 'redis:7', 'mongo:7', 'localhost:5000/missing']) },
      Placement: pick([{}, {}, {}, { Constraints: ['node.role==worker'] }, { Constraints: ['node.labels.x==1'] }]),
    },
    Mode: pick([{ Global: {} }, { ReplicatedJob: { TotalCompletions: 2 } }, replicas(5), replicas(5), replicas(5)]),
  });
  const service = pick(services);
  const node = pick(nodes);
  const update = (more: Partial<ServiceSpec>) =>
    client.services.update(service.ID, service.Version.Index, { ...service.Spec, ...more });
  const post = (path: string, body?: unknown) => client.transport.request({ method: 'POST', path, body });
  const power = (to: 'on' | 'off') => client.lab.power(pick(['swarm-2', 'swarm-4', 'swarm-5']), to);
  const deeds: (() => Promise<unknown>)[] = [
    () => client.services.create(spec(name())),
    () => client.services.create(spec(name())),
    () => update({ TaskTemplate: spec('').TaskTemplate }),
    () => update({ Mode: replicas(6) }),
    () => client.services.remove(service.ID),
    () => {
      const Availability = pick(['active', 'drain', 'pause'] as const);
      return client.nodes.update(node.ID, node.Version.Index, { ...node.Spec, Availability });
    },
    () => power('off'),
    () => power('on'),
    () => client.networks.create({ Name: name(), Driver: pick(['overlay', 'bridge']) }),
    async () => client.networks.remove(pick(await client.networks.list()).Id),
    () => client.containers.kill(pick(containers).id),
    async () => {
      const made = await post('/containers/create', { Image: 'nginx' });
      await post(`/containers/${(made.body as { Id: string }).Id}/start`);
    },
  ];
  await pick(deeds)();
}

describe('after random changes to a swarm, the views match freshly built views within a second', () => {
  /**
   * The last number in each case is the limit on the model's requests during the test, which catches constant polling.
   */
  const cases = [
    ['a simulation', 3, 110],
    ['a simulation', 5, 110],
    ['a real engine', 3, 110],
    ['a real engine', 5, 110],
  ] as const;
  it.each(cases)(
    'the views of %s are correct within a second of each random change (seed %i)',
    async (kind, seed, most) => {
      const real = kind === 'a real engine';
      const random = new Random(seed);
      const near = simulation.transportFor('swarm-1');
      const client = new EngineClient(near);
      const way = real ? far(near, random.stream('way')) : near;
      const request = vi.fn((asked: Parameters<Transport['request']>[0]) => way.request(asked));
      const counted: Transport = {
        label: '',
        request,
        open: (r) => way.open(r),
        hijack: (r) => way.hijack(r),
        close() {},
      };
      const model = new ClusterModel(new EngineClient(counted));
      const started = model.start();
      await vi.advanceTimersByTimeAsync(500);
      await started;
      const views = new Views(model);
      for (let step = 0; step < 8; step++) {
        void change(client, random).catch(() => {});
        const tick = 200;
        let before: string[] = [];
        let quiet = 0;
        for (let left = random.integer(1, 40); left > 0; left--) {
          await vi.advanceTimersByTimeAsync(tick);
          const now = await listed(client, real);
          quiet = now.join() === before.join() ? quiet + tick : 0;
          before = now;
          if (quiet >= 1_000) expect(held(model, real)).toEqual(now);
        }
        views.check();
      }
      model.stop();
      expect(request.mock.calls.length).toBeLessThan(most);
    },
  );
});
