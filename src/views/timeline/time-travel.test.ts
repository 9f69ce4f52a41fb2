import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import type { OpenSimulationOptions } from '../../client/simulation';
import { BranchFiles } from '../../simulation/engine/listeners/branch-files';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { second } from '../../simulation/runtime';
import { ClusterModel } from '../model/cluster-model';
import { Session } from '../session';
import { TimeTravel } from './time-travel';

let simulation: TestSimulation;
let session: Session;
let model: ClusterModel;
let travel: TimeTravel;

const service = (Name: string) => ({ Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
const shown = () => model.objects.services.values().map(({ Spec }) => Spec.Name);
const run = (seconds: number) => simulation.live.pacer.advanceTo(simulation.cluster.sim.now + seconds * second);

async function begin(
  options: Partial<OpenSimulationOptions> = {},
  names = ['one', 'two', 'three'],
): Promise<() => Promise<void>> {
  simulation = await openSimulation({ paused: true, ...options });
  session = new Session(async () => ({
    simulated: true,
    nodeNames: () => simulation.cluster.engines.map(({ name }) => name),
    transportFor: (node) => simulation.transportFor(node ?? 'swarm-1'),
    close: () => simulation.close(),
  }));
  model = new ClusterModel(session.client());
  travel = new TimeTravel({
    session,
    client: session.client(undefined, { present: true }),
    services: shown,
    refresh: () => (session.listsOnly ? model.refreshLists() : model.refresh()),
    restart: () => model.reload(),
  });
  await model.start();
  for (const name of names) {
    await run(10);
    await session.client().services.create(service(name));
  }
  await run(10);
  await model.refresh();
  return async () => {
    travel.pause();
    model.stop();
    await session.close();
  };
}

beforeEach(() => begin());

describe('time travel', () => {
  it('time travel shows a past moment, refuses changes there, and returns to the unchanged present', async () => {
    const { events } = await session.client().lab.timeline();
    const two = events.find(({ object }) => object?.name === 'two')!;
    expect(two).toMatchObject({ by: 'Swarmscope', kind: 'request' });
    await travel.goTo(two.moment);
    expect(shown()).toEqual(['one', 'two']);
    expect(model.clock?.present).toBeDefined();
    await expect(session.client().services.create(service('late'))).rejects.toThrow('this is the past');
    await travel.present();
    expect(shown()).toEqual(['one', 'two', 'three']);
    expect(model.clock?.present).toBeUndefined();
  });

  it('time travel shows the last of several moments that are chosen in quick succession', async () => {
    // Waits until the whole history is read. On a busy machine, `timeline()` returns before that.
    await session.client().lab.servicePast('one');
    const { events } = await session.client().lab.timeline();
    const moments = events.filter(({ kind }) => kind === 'request').map(({ moment }) => moment);
    await Promise.all([moments[2]!, moments[1]!, moments[2]!, moments[0]!].map((moment) => travel.goTo(moment)));
    expect(shown()).toEqual(['one']);
    expect(travel.going).toBe(false);
  });

  it('time travel steps backward and forward through events, and ends in the present', async () => {
    const seen: string[] = [];
    for (let step = 0; step < 40 && shown().length > 0; step++) {
      await travel.step(-1);
      seen.push(shown().join(' '));
    }
    expect([...new Set(seen)]).toEqual(['one two three', 'one two', 'one']);
    for (let step = 0; step < 40 && travel.moment !== undefined; step++) await travel.step(1);
    expect(travel.moment).toBeUndefined();
    expect(shown()).toEqual(['one', 'two', 'three']);
  });

  it('playback runs through the history, and stops at the present', async () => {
    const { start } = await session.client().lab.timeline();
    await travel.goTo(start);
    travel.speed = 100;
    const seen = new Set<string>();
    const stop = travel.onDidChange(() => seen.add(shown().join(' ')));
    travel.play();
    await expect.poll(() => travel.moment).toBeUndefined();
    stop();
    expect([...seen].at(-1)).toBe('one two three');
    expect(travel.playing).toBe(false);
  });

  it('time travel can branch off from a past moment, and return to the original history', async () => {
    const { events } = await session.client().lab.timeline();
    await travel.goTo(events.find(({ object }) => object?.name === 'one')!.moment);
    await travel.continueHere();
    expect(shown()).toEqual(['one']);
    await session.client().services.create(service('other'));
    const [branch] = await session.client().lab.branches();
    await travel.returnTo(branch!.id);
    expect(shown()).toEqual(['one', 'two', 'three']);
  });

  it("with too little memory, time travel shows only a moment's object lists, and says so", async () => {
    const end = await begin({ memory: 5_000_000, remembers: true });
    const client = session.client();
    await client.networks.create({ Name: 'late', Driver: 'overlay' });
    await model.refresh();
    const networks = () => model.objects.networks.values().map(({ Name }) => Name);
    const before = networks();
    const { events } = await client.lab.timeline();
    await travel.goTo(events.find(({ object }) => object?.name === 'two')!.moment);
    expect(shown()).toEqual(['one', 'two']);
    expect([...before].filter((name) => !networks().includes(name))).toEqual(['late']);
    expect([travel.going, travel.following]).toEqual([false, false]);
    expect(travel.limit).toContain('no memory for a second swarm');
    await expect(client.lab.containers()).rejects.toThrow('no memory for a second swarm');
    await travel.present();
    expect(travel.limit).toBeUndefined();
    expect(networks()).toEqual(before);
    expect(shown()).toEqual(['one', 'two', 'three']);
    await end();
  });

  it('a pending request about a past moment is cancelled when the editor shows another moment', async () => {
    const { events } = await session.client().lab.timeline();
    session.moment = events[0]!.moment;
    const containers = session.client().lab.containers();
    session.moment = undefined;
    await expect(containers).rejects.toThrow(/another moment|was cancelled/);
  });

  it('travelling to an invalid time fails, and leaves the views in the present', async () => {
    await expect(travel.goTo('yesterday')).rejects.toThrow('RFC 3339');
    expect(travel.moment).toBeUndefined();
    expect(shown()).toHaveLength(3);
  });
});

describe('a past moment whose details load slowly', () => {
  const moment = '2026-01-01T00:00:10Z';
  let looks: (readonly [moment: string | undefined, listsOnly: boolean])[];
  let arrive: () => void;

  beforeEach(() => {
    vi.useFakeTimers();
    looks = [];
    const place: Pick<Session, 'moment' | 'listsOnly'> = { moment: undefined, listsOnly: false };
    const clock = ({ signal }: { signal: AbortSignal }) =>
      new Promise<void>((resolve, reject) => {
        arrive = resolve;
        signal.addEventListener('abort', () => reject(signal.reason));
      });
    travel = new TimeTravel({
      session: place,
      client: { lab: { clock } } as never,
      services: () => [],
      refresh: async () => void looks.push([place.moment, place.listsOnly]),
      restart: async () => {},
    });
    return () => vi.useRealTimers();
  });

  const go = async (to: string | undefined) => {
    const gone = travel.goTo(to);
    await vi.advanceTimersByTimeAsync(1_500);
    await gone;
  };

  it("time travel shows a moment's object lists first, and the details when they have loaded", async () => {
    await go(moment);
    expect([travel.moment, travel.going, travel.following]).toEqual([moment, false, true]);
    arrive();
    await vi.advanceTimersByTimeAsync(0);
    expect([travel.following, travel.limit]).toEqual([false, undefined]);
    expect(looks).toEqual([
      [moment, true],
      [moment, false],
    ]);
  });

  it('stopping the load of a past moment keeps its object lists, and the user can leave a loading moment', async () => {
    await go(moment);
    travel.stopLoading('enough');
    await vi.advanceTimersByTimeAsync(0);
    expect([travel.moment, travel.following, travel.limit]).toEqual([moment, false, 'enough']);
    await go('2026-01-01T00:00:20Z');
    expect([travel.following, travel.limit]).toEqual([true, undefined]);
    await go(undefined);
    expect([travel.moment, travel.following]).toEqual([undefined, false]);
    expect(looks).toEqual([
      [moment, true],
      ['2026-01-01T00:00:20Z', true],
      [undefined, false],
    ]);
  });
});

describe('Undo', () => {
  beforeEach(() => begin());
  const names = () => shown().sort();

  it('takes back the requests of one command at a time, also while the clock stands, and Redo brings them back', async () => {
    const [first, other] = [session.clientForCommand(), session.clientForCommand()];
    await first.services.create(service('a'));
    await first.services.remove('one');
    await other.services.create(service('b'));
    await expect(session.clientForCommand().services.remove('nobody')).rejects.toThrow();
    await session.client().lab.storeFiles('swarm-1', { '/home/me/mounted': 'text' });

    expect(await travel.undo()).toMatchObject({ step: 'Create service b', later: 0 });
    expect(names()).toEqual(['a', 'three', 'two']);
    await travel.undo();
    expect(names()).toEqual(['one', 'three', 'two']);

    expect(await travel.redo()).toBe('Create service a, Remove service one');
    expect(names()).toEqual(['a', 'three', 'two']);
  });

  it("takes back a notification's own change with the later ones, and nothing the second time", async () => {
    await session.clientForCommand().services.remove('two');
    const mark = { command: session.lastCommand };
    await run(30);
    await session.clientForCommand().lab.power('swarm-2', 'off');

    expect((await travel.undo(mark))?.later).toBe(1);
    expect((await session.client().lab.nodes()).map(({ power }) => power)).toEqual(['on', 'on', 'on']);
    expect(await travel.undo(mark)).toBeUndefined();
    expect(names()).toEqual(['one', 'three', 'two']);
  });

  it("takes another program's burst of requests for one change, and stops at the start of the history", async () => {
    const program = simulation.client;
    await program.services.create(service('a'));
    await program.services.create(service('b'));

    await Promise.all([travel.undo(), travel.undo()]);
    expect(names()).toEqual(['one', 'two']);
    await travel.undo();
    await travel.undo();
    expect(await travel.undo()).toBeUndefined();
    expect([names(), model.objects.nodes.size]).toEqual([[], 3]);
  });
});

it('Undo finds the changes of a saved swarm after Redo, after another Undo, and after a restart', async () => {
  const folder = folderWith({});
  const file = path.join(folder, 'journal');
  const stored = () => ({ sink: new FileSink(file), branches: new BranchFiles(file), remembers: true });
  const undoneText = async () => [(await travel.undo())?.step];

  const end = await begin(stored());
  await session.clientForCommand().services.remove('two');
  await run(30);
  await travel.undo();
  await travel.redo();
  expect(shown().sort()).toEqual(['one', 'three']);
  expect(await undoneText()).toEqual(['Remove service two']);
  expect(await undoneText()).toEqual(['Create service three']);
  await end();

  const endAgain = await begin({ ...stored(), reopen: true }, []);
  expect(await undoneText()).toEqual(['Create service two']);
  expect(shown()).toEqual(['one']);

  // The clock stands, so only their order tells these changes apart.
  for (const name of ['a', 'b']) {
    await session.clientForCommand().services.create(service(name));
    await session.clientForCommand().services.remove('one');
    expect([await undoneText(), await undoneText()]).toEqual([['Remove service one'], [`Create service ${name}`]]);
  }
  await endAgain();
});
