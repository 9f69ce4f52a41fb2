import { expect, it, vi } from 'vitest';
import type { Memento } from 'vscode';
import { SimulationEnded } from '../../client/background/simulation-ended';
import type { OpenCluster } from '../../views/session';
import { ActiveSwarm } from './active-swarm';
import { rememberConnection, resumeConnection } from './last-connection';
import type { RealTarget } from './real';

const real = vi.hoisted(() => ({ answers: true, closed: 0 }));
vi.mock('../ui/errors', () => ({ showError: async () => {} }));
vi.mock('../ui/simulation-ended', () => ({ notifySimulationEnded: async () => {} }));
vi.mock('./real', () => ({
  openReal: async () => ({
    transportFor: () => ({
      request: async () => {
        if (!real.answers) throw new Error('connection refused');
      },
    }),
    close: async () => {
      real.closed++;
    },
  }),
}));

const told = vi.hoisted((): string[] => []);
vi.mock('../ui/notify', () => ({ notify: (_: string, text: string) => told.push(text) }));
vi.mock('../../client/node/docker-contexts', () => ({
  listDockerContexts: async () => [{ name: 'production', endpoint: {} }],
}));

const stored = new Map<string, unknown>();
const state = {
  get: (key: string) => stored.get(key),
  update: async (key: string, value: unknown) => void stored.set(key, value),
} as unknown as Memento;

function onShow() {
  const did: string[] = [];
  const session = {
    open: async () => {},
    show: async (cluster?: OpenCluster) => void did.push(cluster ? 'show real' : 'show simulation'),
    startOver: async () => void did.push('start over'),
    reopen: async (undo: boolean) => void did.push(undo ? 'undo' : 'reopen'),
  };
  const model = {
    state: 'running',
    start: async () => void did.push('start'),
    stop: () => void did.push('stop'),
    opening: () => void did.push('opening'),
    fail: () => void did.push('fail'),
  };
  const options = {
    session,
    model,
    travel: { forget: () => {} },
    log: {},
    remember: (kept?: RealTarget) => rememberConnection(state, kept),
    willSwitch: () => did.push(`leave ${shown.real}`),
  };
  const shown = new ActiveSwarm(options as unknown as ConstructorParameters<typeof ActiveSwarm>[0]);
  return { shown, did };
}

const place = { label: 'production', endpoint: {} as never };

it("connecting to a real engine that doesn't respond fails, and leaves the simulation shown", async () => {
  const { shown, did } = onShow();
  real.answers = false;
  await expect(shown.connect(place)).rejects.toThrow('connection refused');
  expect([did, shown.real, real.closed]).toEqual([[], undefined, 1]);
});

it('refuses to reset a real swarm, and resets the simulation after disconnecting', async () => {
  const { shown, did } = onShow();
  real.answers = true;
  await shown.connect(place);
  expect(shown.real).toBe('production');
  await expect(shown.startOver()).rejects.toThrow('connected to a real swarm');
  await shown.disconnect();
  await shown.startOver();
  const back = ['leave production', 'stop', 'show simulation', 'start'];
  expect(did).toEqual(['leave undefined', 'stop', 'show real', 'start', ...back, 'opening', 'start over', 'start']);
});

it('reopens a crashed simulation, without disturbing the views while they show a real swarm', async () => {
  const { shown, did } = onShow();
  shown.onSimulationEnded(new SimulationEnded('a fault', true));
  await shown.openAgain(true);
  expect(did.splice(0)).toEqual(['fail', 'opening', 'undo', 'start']);
  await shown.connect(place);
  did.length = 0;
  shown.onSimulationEnded(new SimulationEnded('a fault', true));
  await shown.openAgain(false);
  expect(did).toEqual(['reopen']);
});

it('a new window reconnects to the real swarm read only, before the simulation opens, until a disconnect', async () => {
  await onShow().shown.connect(place);
  const { shown, did } = onShow();
  await Promise.all([resumeConnection(state, shown), shown.start()]);
  expect([shown.real, shown.readOnly, did]).toEqual(['production', true, ['leave undefined', 'show real', 'start']]);
  expect(told.splice(0)).toEqual(['Reconnected to the real swarm production, read only.']);
  await shown.disconnect();
  const next = onShow();
  await resumeConnection(state, next.shown);
  expect([next.shown.real, next.did, told]).toEqual([undefined, [], []]);
});

it('a new window shows a message and the simulation if the saved Docker context no longer exists', async () => {
  await rememberConnection(state, { ...place, label: 'gone' });
  const { shown, did } = onShow();
  await Promise.all([resumeConnection(state, shown), shown.start()]);
  expect([shown.real, did]).toEqual([undefined, ['start']]);
  expect(told.splice(0)).toEqual([expect.stringContaining('can’t reconnect to gone, and shows the simulation')]);
});
