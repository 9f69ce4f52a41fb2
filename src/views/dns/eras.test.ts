import { afterEach, expect, it } from 'vitest';
import type { Era } from '../../simulation/network';
import { statusText } from '../model/status';
import { emptyStateOf } from '../topology/host';
import type { ViewContext } from '../view-context';
import type { EraPanel } from './testing/containers';
import { openEra } from './testing/containers';

let panel: EraPanel;
afterEach(() => panel.close());

/** Runs `util` on swarm-1 and `db` on swarm-2. */
async function start(era: Era, network = 'multi') {
  panel = await openEra(era);
  await panel.run('util', { network });
  await panel.run('db', { network, node: 'swarm-2' });
  await panel.settle();
}

const ask = async (name: string) => (await panel.press('ask', name, { from: 'util' })).history[0]!;

it('TALK-3: in 1.9, the panel says that the address comes from /etc/hosts, and that dig finds nothing', async () => {
  await start('1.9');
  const { finding, text, result } = await ask('db');

  expect(finding).toMatchObject({ isGood: true, causes: [] });
  expect(finding.sentence).toBe(
    'db resolves to 10.0.0.3 (db on swarm-2). The address comes from /etc/hosts, because Docker 1.9 has no DNS server for containers.',
  );
  expect([result, text]).toEqual(['1 address', expect.stringContaining('status: NXDOMAIN')]);
  expect((await ask('database')).finding.causes[0]?.text).toContain('/etc/hosts of util lacks this name');
});

it('in 1.9, an address gets its name from /etc/hosts, and an unused address gets none', async () => {
  await start('1.9');
  expect(await ask('10.0.0.3')).toMatchObject({
    result: 'found',
    finding: {
      isGood: true,
      sentence: expect.stringMatching(/belongs to db on swarm-2\. The name comes from \/etc\/hosts/),
    },
  });
  expect((await ask('10.0.0.9')).finding.isGood).toBe(false);
  expect((await ask('multi')).finding.causes[0]?.text).toBe(
    'multi is a network, and only the names of containers resolve.',
  );
});

it.each([
  ['1.9', 'The line in /etc/hosts is stale'],
  ['1.10', 'The DNS record is stale'],
] as const)('TALK-3: in %s, a power cut leaves a stale name, whose address is silent', async (era, cause) => {
  await start(era);
  for (const power of ['off', 'on'] as const) await panel.client.lab.power('swarm-2', power);
  await panel.settle();
  const { finding, result } = await ask('db');

  expect([finding.isGood, result]).toEqual([false, 'stale']);
  expect(finding.causes.map(({ text }) => text)).toEqual([`${cause}: no running container has the address 10.0.0.3.`]);
  expect(await panel.shell(await panel.lab.container('util'), 'ping -c 1 db')).toContain('100% packet loss');

  await panel.lab.askFor(30, 'POST', '/containers/db/start', 'swarm-2');
  expect((await ask('db')).finding.isGood).toBe(true);
});

it('TALK-4: in 1.10, the panel names the stopped store as the cause of a missing name', async () => {
  await start('1.10');
  await panel.lab.must('POST', '/lab/faults', { kind: 'key-value store down' });
  await panel.run('fresh', { node: 'swarm-2' });
  await panel.settle();

  expect((await ask('db')).finding.sentence).toBe('db resolves to 10.0.0.3 (db on swarm-2).');
  expect((await ask('fresh')).finding.causes).toMatchObject([
    {
      text: 'The container fresh runs on swarm-2, but swarm-1 hasn’t learned its name.',
      advice: expect.stringContaining('The key-value store is off'),
    },
  ]);
});

it('bridges of the same name on two nodes aren’t taken for a shared network', async () => {
  await start('1.12', 'local');

  expect((await ask('util')).finding.targets).toMatchObject([{ owner: 'util', node: 'swarm-1' }]);
  expect((await ask('db')).finding.causes[0]?.text).toBe(
    'db runs on swarm-2, and each node has its own network local.',
  );
});

it('TALK-4: the panel says which search domain completed a name', async () => {
  panel = await openEra('1.10');
  await panel.run('util', { search: ['example.test'] });

  expect((await ask('www')).finding.sentence).toContain('A search domain completes the name to www.example.test.');
  expect((await ask('www.example.test')).finding.sentence).not.toContain('search domain');
});

it.each([
  ['1.9', '1.9.1'],
  ['1.10', '1.10.3'],
  ['1.12', expect.stringMatching(/^2\d\./)],
] as const)('an engine of era %s reports its version, from which the views know the era', async (era, version) => {
  panel = await openEra(era);

  expect((await panel.client.system.version()).Version).toEqual(version);
  expect(panel.model.era).toBe(era);
});

it.each([
  ['1.9', '· Docker 1.9', 'learn', undefined],
  ['1.10', '· Docker 1.10', 'learn', undefined],
  ['1.12', '· 3 nodes', undefined, 'Create Service'],
] as const)(
  'in %s, the status bar, the map and the panel offer only what the era has',
  async (era, status, action, button) => {
    panel = await openEra(era);

    expect(statusText(panel.model)).toContain(status);
    expect(emptyStateOf({ model: panel.model } as ViewContext)?.action?.id).toBe(action);
    expect((await panel.send({ kind: 'ready' })).start.button).toBe(button);
  },
);

it('the panel offers the names of containers, and asks for one from its neighbour', async () => {
  await start('1.9');
  const { names, history } = await panel.send({ kind: 'askNear', name: 'util' });

  expect(names).toEqual(['util', 'db']);
  expect(history[0]).toMatchObject({ asker: 'db', finding: { isGood: true } });
});
