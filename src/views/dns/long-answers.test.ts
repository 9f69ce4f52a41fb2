import { afterAll, beforeAll, expect, it } from 'vitest';
import { resultText } from './model/result';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeAll(async () => {
  panel = await openPanel();
  await panel.create('many', 'front', 50);
  await panel.settle();
});
afterAll(() => panel.close());

it('DISC-18: a truncated answer is asked for again over TCP, and the panel says so', async () => {
  const { isGood, sentence, targets, causes } = await panel.ask('tasks.many');
  const answer = await panel.front();

  expect([isGood, targets.length, resultText(answer)]).toEqual([true, 50, '50 tasks']);
  expect(sentence).toMatch(/50 tasks.*came over TCP/);
  expect(causes).toMatchObject([
    { isNote: true, text: expect.stringContaining('sees only 30'), advice: expect.stringContaining('drill') },
  ]);
  expect(answer.text).toMatch(/^;; Truncated, retrying in TCP mode.*\+noedns tasks\.many.*ANSWER: 50.*\(TCP\)/s);
});

it.each(['tasks.web', 'many'])('the answer for %s fits, and has no such note', async (name) => {
  expect(await panel.ask(name)).toMatchObject({ causes: [], sentence: expect.not.stringContaining('TCP') });
  expect((await panel.front()).text).toMatch(/^; <<>> DiG.*\(UDP\)/s);
});

it('a client’s cache keeps the whole answer', async () => {
  await panel.ask('tasks.many', { cache: 'jvm' });
  await panel.ask('tasks.many', { cache: 'jvm' });

  expect(await panel.front()).toMatchObject({ stale: false, text: expect.stringContaining('ANSWER: 50') });
});

it('the route itself still answers over UDP', async () => {
  const [{ id = '' } = {}] = (await panel.client.lab.containers()).filter(({ name }) => name.startsWith('client.'));
  const { reply } = await panel.client.lab.dns({ from: id, name: 'tasks.many' });

  expect([reply.flags.tc, reply.answers.length]).toEqual([true, 30]);
});
