import { expect, it, onTestFinished, vi } from 'vitest';
import type { Node } from '../api';
import type { EngineClient } from '../client/engine-client';
import { english, say } from '../formats/message';
import { NodeReader } from './node-reader';

const names = ['manager', 'sound', 'hangs', 'unknown', 'refuses', 'down'];
const nodes = names.map(
  (ID) => ({ ID, Description: { Hostname: ID }, Status: { State: ID === 'down' ? 'down' : 'ready' } }) as Node,
);
const question = { topic: 'volumes', serviceIDs: ['db'] } as const;

it('asks all nodes at once, waits for a silent one only once, and keeps each reason', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const engineOf = vi.fn(async ({ ID }: Node) => {
    if (ID === 'hangs') await new Promise(() => {});
    return ID === 'unknown' ? { reason: say('It has no context.') } : { client: { ID } as unknown as EngineClient };
  });
  const client = { engines: { engineOf } } as unknown as EngineClient;
  const askAll = (reader: NodeReader) =>
    Promise.all(
      names.map((id) =>
        reader.ask(id, question, async () => (id === 'refuses' ? Promise.reject(new Error('403')) : id)),
      ),
    );
  const expected = ['manager', 'sound', undefined, undefined, undefined, undefined];

  const reader = new NodeReader(client, { nodes, manager: 'manager' });
  const answers = askAll(reader);
  await vi.advanceTimersByTimeAsync(8_000);
  expect(await answers).toEqual(expected);
  expect(reader.unseen.map(({ reason }) => english(reason)).sort()).toEqual([
    'A request to the node refuses failed (403).',
    'It has no context.',
    'The node down is down.',
    'The node hangs gave no answer within 8 s.',
  ]);

  engineOf.mockClear();
  expect(await askAll(new NodeReader(client, { nodes, manager: 'manager' }, reader.unseen))).toEqual(expected);
  expect(engineOf.mock.calls.map(([{ ID }]) => ID)).toEqual(['sound', 'unknown', 'refuses']);
});
