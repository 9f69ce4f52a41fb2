import { afterAll, beforeAll, expect, it } from 'vitest';
import { stackLabel } from '../../stack/convert/namespace';
import type { AnswerTable } from './protocol';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeAll(async () => {
  panel = await openPanel();
  await panel.create('util', 'front', 0, { Mode: { Global: {} } });
  await panel.settle();
});
afterAll(() => panel.close());

const askEverywhere = async (name: string) => (await panel.press('everywhere', name)).everywhere!;
const placesOf = ({ clients }: AnswerTable['rows'][number]) =>
  clients.flatMap(({ name, nodes }) => nodes.map((node) => `${name} ${node}`));

it('equal answers fold into one row, and their cause is explained once with each service’s fix', async () => {
  const { rows, causes, unasked } = await askEverywhere('web');

  expect(rows.map(({ result, differs, clients }) => [result, differs, clients.map(({ name }) => name)])).toEqual([
    ['not found', false, ['lonely', 'shop_db']],
    ['virtual IP · 3 tasks', false, ['client', 'shop_api', 'sick', 'util', 'web']],
  ]);
  expect(causes.map(({ fixes }) => fixes?.map(({ label }) => label))).toEqual([
    ['Connect lonely to front', 'Connect shop_db to front'],
  ]);
  expect(unasked).toEqual(['idle']);
});

it('the panel accepts a service’s name without its stack, unless two stacks have it', async () => {
  await panel.create('blog_db', 'front', 1, { Labels: { [stackLabel]: 'blog' } });
  await panel.settle();

  expect((await panel.press('ask', 'web', { from: 'api' })).history[0]?.asker).toMatch(/^shop_api\.1\./);
  expect((await panel.press('ask', 'web', { from: 'api.1' })).history[0]?.asker).toMatch(/^shop_api\.1\./);
  await expect(panel.press('ask', 'web', { from: 'db.1' })).rejects.toThrow('No such container: db.1');
});

it('with a node cut off from gossip, each row says what its containers get, and the differences come first', async () => {
  const containers = await panel.client.lab.containers();
  const home = containers.find(({ name }) => name.startsWith('client.'))!.node;
  const cut = home === 'swarm-3' ? 'swarm-2' : 'swarm-3';
  await panel.client.lab.addFault({ kind: 'cut', node: cut, plane: 'gossip' });
  await panel.settle(120_000);

  for (const name of ['client', 'web', 'tasks.util', 'nobody']) {
    const { rows, causes } = await askEverywhere(name);
    const expected = new Map<string, string>();
    for (const { id, name: container, node, state } of containers) {
      if (state !== 'running') continue;
      const { result } = (await panel.press('ask', name, { from: id })).history[0]!;
      expected.set(`${container.split('.')[0]} ${node}`, result);
    }

    expect(new Map(rows.flatMap((row) => placesOf(row).map((place) => [place, row.result])))).toEqual(expected);
    expect(causes.filter(({ advice }) => advice?.includes('7946')).length).toBe(name === 'nobody' ? 0 : 1);
  }

  const lacks = (await askEverywhere('tasks.util')).causes.filter(({ text }) => text.includes('has no DNS record of'));
  expect(lacks.map(({ text }) => /knows \d of 3/.exec(text)?.[0]).sort()).toEqual(['knows 1 of 3', 'knows 2 of 3']);

  const [first, ...others] = (await askEverywhere('client')).rows;
  expect(first).toMatchObject({ differs: true, result: 'not found' });
  expect(placesOf(first!)).toContain(`util ${cut}`);
  expect(others.map(({ differs }) => differs)).not.toContain(true);

  const from = containers.find(({ name, node }) => name.startsWith('util.') && node === cut)!.id;
  const gossip = (await panel.ask('web', { from })).causes.filter(({ text }) => text.includes('gossip'));
  expect(gossip).toMatchObject([{ text: expect.stringContaining('The same goes for') }]);
});
