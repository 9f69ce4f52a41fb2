import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { scaled } from '../model/forms/spec';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeAll(async () => {
  panel = await openPanel();
});
afterAll(() => panel.close());

const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 20_000 });
const scale = (service: string, count: number) => panel.update(service, (spec) => scaled(spec, count));
const onRow = async (row: { service?: string; container?: string }) => {
  await panel.host.open(row);
  return panel.front();
};

it('a service’s row is answered from a task that shares a network with it', async () => {
  await panel.ask('web', { from: 'lonely' });
  expect(await onRow({ service: 'web' })).toMatchObject({ asker: expect.stringMatching(/^client/), result: '3 tasks' });
  expect(await onRow({ service: 'shop_db' })).toMatchObject({
    asker: expect.stringMatching(/^shop_db/),
    result: '1 task',
  });
});

it('a task’s row asks from that task for its service', async () => {
  const { id, name } = (await panel.client.lab.containers()).find((container) => container.name.startsWith('web.2'))!;
  expect(await onRow({ container: id })).toMatchObject({ asker: name, question: { name: 'web' } });
});

it('no unrelated task asks for a service; the answer comes with its first task', async () => {
  await panel.client.networks.create({ Name: 'far', Driver: 'overlay' });
  await panel.create('late', 'far', 0);
  await panel.settle();
  expect(await onRow({ service: 'late' })).toMatchObject({
    asker: '',
    result: 'no task',
    finding: { causes: [{ fixes: [{ label: 'Scale late…' }] }] },
  });
  await scale('late', 1);
  await poll(panel.front).toMatchObject({ result: '1 task' });
});

it('one button gives a service without a network its name', async () => {
  const { finding, result } = await onRow({ service: 'lonely' });
  expect(result).toBe('not found');
  expect(finding?.causes).toMatchObject([{ fixes: [{ label: 'Create a Network and Connect lonely' }] }]);
  await panel.send({ kind: 'fix', label: 'Create a Network and Connect lonely' });
  await poll(panel.front).toMatchObject({ result: '1 task', finding: { targets: [{ network: 'app-net' }] } });
});

it('two services without a network join the same new one', async () => {
  for (const name of ['left', 'right']) await panel.create(name, '', 1);
  await panel.settle();
  const [fix] = (await panel.ask('right', { from: 'left' })).causes[0]!.fixes!;
  expect(fix).toMatchObject({ label: 'Create a Network and Connect right and left', name: 'app-net-2' });
  await panel.send({ kind: 'fix', label: fix!.label });
  await poll(panel.front).toMatchObject({ result: '1 task' });
});

it('the answer in front follows the swarm with dig’s text, and keeps its first result', async () => {
  await panel.ask('web');
  const { history } = await panel.press('ask', 'tasks.web');
  await scale('web', 5);
  await poll(panel.front).toMatchObject({
    result: '5 tasks',
    text: expect.stringContaining('ANSWER: 5'),
    first: { result: '3 tasks' },
  });
  expect((await panel.front(1)).result).toBe('3 tasks');
  expect((await panel.send({ kind: 'front', index: 1 })).history).toHaveLength(history.length);
  await poll(() => panel.front(1)).toMatchObject({ result: '5 tasks' });
});

it('following sends a request again only after a change of the answer', async () => {
  const http = vi.spyOn(panel.client.lab, 'http');
  const lookUp = vi.spyOn(panel.client.lab, 'clock');
  await panel.ask('http://web/');
  lookUp.mockClear();
  await poll(async () => lookUp.mock.calls.length).toBeGreaterThan(0);
  await scale('web', 4);
  await poll(panel.front).toMatchObject({ result: '4 tasks' });
  expect(http).toHaveBeenCalledTimes(2);
});

it('the table follows too, and marks only the rows that changed', async () => {
  await panel.press('everyService', 'web');
  await scale('web', 2);
  const changed = async () =>
    (await panel.send({ kind: 'ready' })).everywhere!.answers.filter((row) => row.isChanged).map(({ node }) => node);
  await poll(changed).toEqual(['client', 'shop_api', 'sick', 'web']);
});

it('says so when the container that asked is gone', async () => {
  await panel.ask('web');
  await panel.client.services.remove('client');
  await panel.settle();
  await poll(async () => (await panel.send({ kind: 'ready' })).halted).toMatch(/^client\.1 is gone/);
});
