import { expect, it } from 'vitest';
import { RemoteSimulation } from './background/remote-simulation';
import { InProcessTransport } from './in-process';
import { isRefusal } from './transport';

it('an aborted in-process request fails without waiting for a busy engine', async () => {
  const transport = new InProcessTransport('busy', () => new Promise(() => {}));
  const gone = new AbortController();
  const asked = { method: 'GET', path: '/tasks', signal: gone.signal } as const;
  const answers = [transport.request(asked), transport.open(asked)].map((answer) => expect(answer).rejects.toThrow());
  gone.abort();
  await Promise.all(answers);
});

it("an aborted sleep() returns without waiting for the simulation's thread", async () => {
  const silent = { on: () => {}, postMessage: () => {} };
  const open = { kind: 'open', names: ['swarm-1'], reading: { now: 0, speed: 1, paused: false } };
  const simulation = new RemoteSimulation(silent as never, open as never, { end: async () => {} } as never);
  const woken = new AbortController();
  const slept = simulation.clock.sleep(1_000_000, woken.signal);
  woken.abort();
  await expect(slept).resolves.toBeUndefined();
});

it('isRefusal recognizes an EngineApiError from another bundle', () => {
  const refusal = Object.assign(new Error('service x not found'), { name: 'EngineApiError', status: 404 });
  expect([isRefusal(refusal), isRefusal(new Error('no connection'))]).toEqual([true, false]);
});
