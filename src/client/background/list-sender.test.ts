import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { ListReceiver } from './list-receiver';
import { ListSender } from './list-sender';
import type { FromSimulation } from './messages';

const turn = () => new Promise((done) => setImmediate(done));
const members = Array.from({ length: 450 }, (_, index) => ({ index }));
const texts = Array.from({ length: 120 }, (_, index) => ({ index, text: 'x'.repeat(1_000) }));

it('the list sender splits lists into parts, interleaves them, and sends immutable items only once', async () => {
  const sent: FromSimulation[] = [];
  const sender = new ListSender({ send: (message) => sent.push(message), room: async () => {} });
  await Promise.all([sender.send(1, members, true), sender.send(2, texts, false), sender.send(3, members, true)]);
  const taker = new ListReceiver();
  const ids: number[] = [];
  let letters = 0;
  for (const message of sent) {
    if (message.kind !== 'part') continue;
    ids.push(message.id);
    letters = Math.max(letters, JSON.stringify(message.part).length);
    taker.take(message.id, structuredClone(message.part));
  }
  expect(ids.slice(0, 6)).toEqual([1, 2, 3, 1, 2, 3]);
  expect(letters).toBeLessThan(70_000);
  expect(taker.finish(1)).toEqual(members);
  expect(taker.finish(2)).toEqual(texts);
  expect(taker.finish(3)).toEqual(members);
  expect(taker.size).toBe(450);
});

it('the list sender waits for room in the channel before it sends each part', async () => {
  const sent: FromSimulation[] = [];
  let free = (): void => {};
  const room = () =>
    new Promise<void>((resolve) => {
      free = resolve;
    });
  const done = new ListSender({ send: (message) => sent.push(message), room }).send(1, members, true);
  for (let parts = 0; parts < 3; parts++) {
    await turn();
    expect(sent).toHaveLength(parts);
    free();
  }
  await done;
  expect(sent).toHaveLength(3);
});

it('the list receiver drops a batch of items once the sender has garbage-collected all of them', async () => {
  const sent: FromSimulation[] = [];
  const sender = new ListSender({ send: (message) => sent.push(message), room: async () => {} });
  const taker = new ListReceiver();
  const take = (): void => {
    for (const message of sent.splice(0)) {
      if (message.kind === 'part') taker.take(message.id, structuredClone(message.part));
      else if (message.kind === 'forget') taker.forget(message.batches);
    }
  };
  // A separate function, so that the list can be garbage-collected afterwards.
  const sendOthers = () =>
    sender.send(
      2,
      Array.from({ length: 1_000 }, () => ({})),
      true,
    );
  await sender.send(1, members, true);
  await sendOthers();
  take();
  expect(taker.size).toBe(1_450);
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  await expect
    .poll(() => {
      collect();
      take();
      return taker.size;
    })
    .toBe(450);
  // The items that weren't collected are still sent by number, not in full.
  await sender.send(3, members, true);
  expect(
    sent.flatMap((message) => (message.kind === 'part' && 'fresh' in message.part ? message.part.fresh : [])),
  ).toEqual([]);
});
