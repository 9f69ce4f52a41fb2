import { expect, it } from 'vitest';
import type { Transport, TransportRequest } from '../../client/transport';
import { EngineApiError, isRefusal } from '../../client/transport';
import { borrowTransport, lendTransport } from './lent-transport';

/** Returns a borrowed connection whose answers are copied, as between threads, and the signals of its requests. */
function borrow(life = new AbortController().signal) {
  const signals: (AbortSignal | undefined)[] = [];
  const transport = {
    label: 'prod',
    request: ({ signal }: TransportRequest) =>
      new Promise((_, reject) => signal?.addEventListener('abort', () => reject(new Error('aborted')))),
    async open({ path, signal }: TransportRequest) {
      if (path === '/gone') throw new EngineApiError(404, 'no such task');

      signals.push(signal);
      return { status: 200, headers: {}, chunks: ReadableStream.from([Uint8Array.of(1), Uint8Array.of(2)]) };
    },
  } as unknown as Transport;

  const lent = lendTransport(transport, life);
  const open: typeof lent.open = async (...args) => structuredClone(await lent.open(...args));
  return { borrowed: borrowTransport({ ...lent, open }), signals };
}

it('a refusal keeps its status and its message', async () => {
  const error = await borrow()
    .borrowed.open({ method: 'GET', path: '/gone' })
    .catch((thrown: unknown) => thrown);
  expect(isRefusal(error) && [error.status, error.message]).toEqual([404, 'no such task']);
});

it('a stream arrives in order, and is closed when its reader leaves', async () => {
  const { borrowed, signals } = borrow();
  const open = async () => (await borrowed.open({ method: 'GET', path: '/logs' })).chunks;

  const read: number[] = [];
  for await (const chunk of await open()) read.push(...chunk);
  expect(read).toEqual([1, 2]);

  const second = (await open())[Symbol.asyncIterator]();
  await second.next();
  expect(signals[1]?.aborted).toBe(false);
  await second.return?.();
  expect(signals[1]?.aborted).toBe(true);
});

it.each(['borrower', 'lender'])('the %s can end a request that hangs', async (side) => {
  const own = new AbortController();
  const life = new AbortController();
  const hanging = borrow(life.signal).borrowed.request({ method: 'GET', path: '/info', signal: own.signal });

  (side === 'lender' ? life : own).abort();
  await expect(hanging).rejects.toThrow('aborted');
});
