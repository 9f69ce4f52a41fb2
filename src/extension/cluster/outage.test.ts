import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import type { Transport, TransportRequest } from '../../client/transport';
import { ClusterModel } from '../../views/model/cluster-model';
import { DataRows } from '../../views/model/rows/data-rows';
import { NetworkRows } from '../../views/model/rows/network-rows';
import { NodeRows } from '../../views/model/rows/node-rows';
import { OutageRows, outageNote } from '../../views/model/rows/outage-rows';
import type { Row, RowSource } from '../../views/model/rows/rows';
import { colors } from '../../views/model/rows/rows';
import { ServiceTree } from '../../views/model/rows/service-tree';
import { statusText } from '../../views/model/status';
import { TopologyHost } from '../../views/topology/host';
import type { ViewContext } from '../../views/view-context';
import { withoutLab } from './real';
import { fakeHost } from './testing/fake-host';

/** Imitates the connection to a real engine. A test can freeze or stop it. */
class Remote implements Transport {
  readonly label = 'remote';
  /** The times of the requests and streams that failed to connect. Each would be an SSH login. */
  readonly attempts: number[] = [];
  /** Fields that override `Swarm` in the response of `/info`. */
  swarmInfo = {};
  /** The delay of a task list's response, in milliseconds. */
  taskDelay = 0;
  #thawed: Promise<void> | undefined;
  #thaw = (): void => {};
  #process = new AbortController();

  constructor(private readonly engine: Transport) {}

  freeze(): void {
    this.#thawed = new Promise((done) => {
      this.#thaw = done;
    });
  }

  stop(): void {
    this.#process.abort();
  }

  recover(): void {
    this.#thaw();
    if (this.#process.signal.aborted) this.#process = new AbortController();
  }

  async request(request: TransportRequest) {
    await this.#connect();
    if (request.path.startsWith('/tasks') && this.taskDelay)
      await new Promise((done) => setTimeout(done, this.taskDelay));
    const answer = await this.engine.request(request);
    if (request.path !== '/info') return answer;
    const info = answer.body as { Swarm: object };
    return { ...answer, body: { ...info, Swarm: { ...info.Swarm, ...this.swarmInfo } } };
  }

  async open(request: TransportRequest) {
    await this.#connect();
    return this.engine.open({ ...request, signal: AbortSignal.any([request.signal!, this.#process.signal]) });
  }

  hijack = (request: TransportRequest) => this.engine.hijack(request);

  close(): void {}

  async #connect(): Promise<void> {
    await this.#thawed;
    if (!this.#process.signal.aborted) return;
    this.attempts.push(Date.now());
    throw new Error('Cannot connect to the Docker daemon at ssh://remote. Is the docker daemon running?');
  }
}

let simulation: TestSimulation;
let near: EngineClient;
let remote: Remote;
let model: ClusterModel;
const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000);
const power = (to: 'on' | 'off') => Promise.all(['swarm-2', 'swarm-3'].map((node) => near.lab.power(node, to)));
const createService = (Name: string) =>
  near.services.create({ Name, TaskTemplate: { ContainerSpec: { Image: 'nginx:alpine' } } });

beforeEach(async () => {
  vi.useFakeTimers();
  simulation = await openSimulation({ host: fakeHost, config: { nodes: 3, managers: 3 } });
  near = simulation.client;
  remote = new Remote(simulation.transportFor('swarm-1'));
  model = new ClusterModel(new EngineClient(withoutLab(remote)));
  await createService('web');
  await near.secrets.create({ Name: 'key', Data: 'eA==' });
  await pass(30);
});

afterEach(async () => {
  model.stop();
  vi.useRealTimers();
});

async function start(): Promise<void> {
  await model.start();
  await model.data.read();
  await pass(10);
}

/** Returns the rows of all trees, including the outage rows that the editor adds. */
function trees(): Row[][] {
  const sources = [
    new NodeRows(model),
    new ServiceTree(model, () => undefined),
    new NetworkRows(model),
    new DataRows(model),
  ];
  const below = (source: RowSource, rows: Row[]): Row[] =>
    rows.flatMap((row) => [row, ...(row.folding === 'none' ? [] : below(source, source.children(row)))]);
  return sources
    .map((source) => new OutageRows(model, source, source instanceof NodeRows))
    .map((source) => below(source, source.roots()));
}

const labels = () => trees().flatMap((rows) => rows.map(({ label }) => label));
const greenRows = () => trees().flatMap((rows) => rows.filter(({ icon }) => icon.color === colors.good));

/** Opens the topology, and returns a function that reads its banner's text. */
function openTopology(): () => string {
  let banner = '';
  const connections = { state: { status: 'unknown', tried: [], note: '' }, onDidChange: () => () => {} };
  const host = new TopologyHost({ model, real: 'prod', travel: {}, connections } as unknown as ViewContext, {
    visible: true,
    post(message) {
      if (message.kind === 'outage') banner = message.text;
    },
    offer: (actions) => actions,
    colorSchemes: undefined,
    saveColorSchemes() {},
  });
  host.begin();
  return () => banner;
}

/** Advances the clock until `docker node ls` no longer succeeds at once. */
async function untilNodeLsFails(): Promise<void> {
  for (let isListed = true; isListed;) {
    isListed = false;
    near.nodes.list().then(
      () => (isListed = true),
      () => {},
    );
    await pass(1);
  }
}

const outages = {
  'a lost quorum': { cause: 'No quorum', begin: () => power('off').then(untilNodeLsFails), end: () => power('on') },
  'a frozen manager': { cause: 'Manager not responding', begin: () => remote.freeze(), end: () => remote.recover() },
  'a stopped engine': { cause: 'Engine unreachable', begin: () => remote.stop(), end: () => remote.recover() },
};

describe.each(Object.entries(outages))('the views of a real swarm with %s', (_, { cause, begin, end }) => {
  it.each([0, 6, 13])(
    'no row is green 30 s after an outage that begins %i s into a polling interval',
    async (offset) => {
      await start();
      await pass(offset);
      expect(greenRows()).not.toEqual([]);
      await begin();
      await pass(29);
      expect([model.connection.kind, greenRows()]).toEqual(['old', []]);
    },
  );

  it('during an outage every view keeps its rows, one row names the cause, and then all recover', async () => {
    await start();
    const banner = openTopology();
    await begin();
    await pass(130);
    expect(trees()[0]?.[0]).toMatchObject({ label: cause, description: 'Diagnose' });
    expect(labels().filter((label) => label === cause)).toHaveLength(1);
    expect(labels()).toEqual(expect.arrayContaining(['swarm-3', 'web', 'Task 1', 'ingress', 'key']));
    expect(statusText(model, 'prod')).toContain('prod · data 2 min old');
    for (const text of [banner(), outageNote(model)]) expect(text).toMatch(/The data is 2 min old/);
    expect(banner()).not.toContain('rpc error');

    await end();
    await pass(60);
    expect([model.connection.kind, banner(), labels().includes(cause)]).toEqual(['current', '', false]);
    expect(greenRows()).not.toEqual([]);
    // One second is too short for a poll, so this proves that the event stream works again.
    await near.networks.create({ Name: 'later', Driver: 'overlay' });
    await pass(1);
    expect(labels()).toContain('later');
  });

  it('views that open during an outage show "no data yet", and recover when it ends', async () => {
    await begin();
    await pass(30);
    const started = expect(model.start()).rejects.toThrow(/^(?!rpc error)/);
    await pass(29);
    await started;
    expect(labels()).toEqual([cause, ...Array(3).fill('No current data')]);
    expect(statusText(model, 'prod')).toContain('no data yet');
    await end();
    await pass(60);
    expect([model.state, model.connection.kind]).toEqual(['running', 'current']);
    expect(labels()).toContain('web');
  });
});

it('Refresh without a quorum fails with a plain message about the missing leader', async () => {
  await start();
  await power('off');
  await pass(60);
  await expect(model.refresh()).rejects.toThrow(/^The swarm has no leader, because too few managers are online\.$/);
});

it('the model retries a stopped engine with growing pauses, and connects at most five times in 30 s', async () => {
  await start();
  remote.stop();
  await pass(300);
  const { attempts } = remote;
  expect(attempts.filter((at, index) => (attempts[index + 5] ?? Infinity) - at <= 30_000)).toEqual([]);
  const pauses = attempts.slice(1).map((at, index) => Math.round((at - attempts[index]!) / 1_000));
  expect(pauses.slice(0, 6)).toEqual([0, 3, 6, 12, 20, 20]);
});

it("the views keep their rows while a restarted manager hasn't rejoined its swarm", async () => {
  await start();
  await power('off');
  remote.swarmInfo = { LocalNodeState: 'pending', ControlAvailable: false };
  await pass(90);
  expect(labels()).toEqual(expect.arrayContaining(['No quorum', 'web']));
});

it('the model reports no outage while a healthy swarm is idle, or slow to list its tasks', async () => {
  await start();
  const kinds = new Set<string>();
  model.onDidChange(() => kinds.add(model.connection.kind));
  await pass(300);
  remote.taskDelay = 60_000;
  await createService('more');
  await pass(200);
  expect([...kinds]).toEqual(['current']);
});

it('a simulated swarm without a quorum has its data marked as old, or as "no data yet" if just opened', async () => {
  model = new ClusterModel(near);
  await start();
  await power('off');
  await pass(60);
  expect([statusText(model), greenRows()]).toEqual([expect.stringMatching(/swarm · data \d+ s old/), []]);
  await model.start();
  expect([model.state, statusText(model)]).toEqual(['running', expect.stringContaining('swarm · no data yet')]);
  await power('on');
  await pass(60);
  expect([model.connection.kind, labels()]).toEqual(['current', expect.arrayContaining(['web'])]);
});
