import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { withReplicaCount } from '../model/forms/spec';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeAll(async () => {
  panel = await openPanel();
});
afterAll(() => panel.close());

const poll = <T>(read: () => Promise<T>) => expect.poll(() => read());
const scale = (service: string, count: number) => panel.update(service, (spec) => withReplicaCount(spec, count));
const onRow = async (row: { service?: string; container?: string }) => {
  await panel.host.open(row);
  return panel.front();
};

it('opening the DNS panel on a service looks it up from a task on a shared network', async () => {
  await panel.ask('web', { from: 'lonely' });
  expect(await onRow({ service: 'web' })).toMatchObject({
    asker: expect.stringMatching(/^client/),
    result: 'virtual IP · 3 tasks',
  });
  expect(await onRow({ service: 'shop_db' })).toMatchObject({
    asker: expect.stringMatching(/^shop_db/),
    result: 'virtual IP · 1 task',
  });
});

it('opening the DNS panel on a task looks up its service from that task', async () => {
  const { id, name } = (await panel.client.lab.containers()).find((container) => container.name.startsWith('web.2'))!;
  expect(await onRow({ container: id })).toMatchObject({ asker: name, question: { name: 'web' } });
});

it('the DNS panel says "no task" if no task shares the service\'s network, and answers once one starts', async () => {
  await panel.client.networks.create({ Name: 'far', Driver: 'overlay' });
  await panel.create('late', 'far', 0);
  await panel.settle();
  expect(await onRow({ service: 'late' })).toMatchObject({
    asker: '',
    result: 'no task',
    finding: { causes: [{ fixes: [{ label: 'Scale late…' }] }] },
  });
  await scale('late', 1);
  await poll(panel.front).toMatchObject({ result: 'virtual IP · 1 task' });
});

it("the DNS panel's fix creates a network for a service without one, and the name then resolves", async () => {
  const { finding, result } = await onRow({ service: 'lonely' });
  expect(result).toBe('not found');
  expect(finding?.causes).toMatchObject([{ fixes: [{ label: 'Create a Network and Connect lonely' }] }]);
  await panel.send({ kind: 'fix', label: 'Create a Network and Connect lonely' });
  await poll(panel.front).toMatchObject({
    result: 'virtual IP · 1 task',
    finding: { targets: [{ network: 'lonely-net' }] },
  });
});

it("the DNS panel's fix connects two services without networks to one new network", async () => {
  for (const name of ['left', 'right']) await panel.create(name, '', 1);
  await panel.settle();
  const [fix] = (await panel.ask('right', { from: 'left' })).causes[0]!.fixes!;
  expect(fix).toMatchObject({
    label: 'Create a Network and Connect right and left',
    steps: [{ network: 'right-net' }, { network: 'right-net' }],
  });
  await panel.send({ kind: 'fix', label: fix!.label });
  await poll(panel.front).toMatchObject({ result: 'virtual IP · 1 task' });
});

it('the DNS panel updates the selected answer as the swarm changes, and keeps its first result', async () => {
  await panel.ask('web');
  const { history } = await panel.press('ask', 'tasks.web');
  await scale('web', 5);
  await poll(panel.front).toMatchObject({
    result: '5 tasks',
    text: expect.stringContaining('ANSWER: 5'),
    first: { result: '3 tasks' },
  });
  expect((await panel.front(1)).result).toBe('virtual IP · 3 tasks');
  expect((await panel.send({ kind: 'front', index: 1 })).history).toHaveLength(history.length);
  await poll(() => panel.front(1)).toMatchObject({ result: 'virtual IP · 5 tasks' });
});

it('the DNS panel repeats an HTTP request only when the DNS answer changes', async () => {
  const http = vi.spyOn(panel.client.lab, 'http');
  const lookUp = vi.spyOn(panel.client.lab, 'clock');
  await panel.ask('http://web/');
  lookUp.mockClear();
  await poll(async () => lookUp.mock.calls.length).toBeGreaterThan(0);
  await scale('web', 4);
  await poll(panel.front).toMatchObject({ result: 'virtual IP · 4 tasks' });
  expect(http).toHaveBeenCalledTimes(2);
});

it('the DNS panel retries a refused connection until the server listens, although the swarm stays the same', async () => {
  const refused = await panel.client.lab.http({ from: 'client', url: 'http://web:81/', isProbe: true });
  vi.spyOn(panel.client.lab, 'http').mockResolvedValueOnce(refused).mockResolvedValueOnce(refused);

  expect((await panel.ask('web:80')).isGood).toBe(false);
  await poll(panel.front).toMatchObject({ finding: { isGood: true } });
});

it('the DNS panel updates its table of services, and marks only the rows that changed', async () => {
  await panel.press('everywhere', 'web');
  await scale('web', 2);
  const changed = async () =>
    (await panel.send({ kind: 'ready' }))
      .everywhere!.rows.filter((row) => row.isChanged)
      .flatMap(({ clients }) => clients.map(({ name }) => name));
  await poll(changed).toEqual(['client', 'shop_api', 'sick', 'web']);
});

it('the DNS panel reports when the querying container is gone', async () => {
  await panel.ask('web');
  await panel.client.services.remove('client');
  await panel.settle();
  await poll(async () => (await panel.send({ kind: 'ready' })).halted).toMatch(/^client\.1 no longer exists/);
});
