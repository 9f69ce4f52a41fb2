import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeEach(async () => {
  panel = await openPanel();
});
afterEach(() => panel.close());

const roundRobin = { EndpointSpec: { Mode: 'dnsrr' } } as const;

async function setAvailability(node: string, Availability: 'drain' | 'active') {
  const { ID, Version, Spec } = await panel.client.nodes.inspect(node);
  await panel.client.nodes.update(ID, Version.Index, { ...Spec, Availability });
  await panel.settle();
}

it('DISC-53: after a switch to dnsrr, the DNS panel names the old virtual IP, and its advice removes it', async () => {
  const before = await panel.ask('web');
  const vip = before.targets[0]?.address;
  await panel.update('web', (spec) => ({ ...spec, ...roundRobin }));

  const { sentence, targets, causes, isGood } = await panel.ask('web');
  expect(sentence).toBe('web resolves to 4 addresses, one of which is an old virtual IP.');
  expect(targets.filter(({ kind }) => kind !== 'task')).toEqual([
    { address: vip, kind: 'old-vip', owner: 'old virtual IP' },
  ]);
  expect(causes).toMatchObject([{ text: expect.stringContaining(`${vip} is the virtual IP from before`) }]);
  expect([isGood, (await panel.front()).result]).toEqual([false, 'old virtual IP']);

  expect(causes[0]?.fixes).toMatchObject([{ change: { name: 'tasks.web' } }]);
  expect(await panel.ask('tasks.web')).toMatchObject({ isGood: true, targets: { length: 3 } });

  const node = /drain (\S+),/.exec(causes[0]?.advice ?? '')?.[1] ?? '';
  await setAvailability(node, 'drain');
  await setAvailability(node, 'active');
  await panel.update('client', (spec) => ({
    ...spec,
    TaskTemplate: { ...spec.TaskTemplate, Placement: { Constraints: [`node.hostname==${node}`] } },
  }));
  expect(await panel.ask('web')).toMatchObject({ from: `client.1 · ${node}`, isGood: true, targets: { length: 3 } });
});

it('the old virtual IP of a removed service is no good answer', async () => {
  await panel.update('web', (spec) => ({ ...spec, ...roundRobin }));
  await panel.client.services.remove('web');
  await panel.settle();

  expect(await panel.ask('web')).toMatchObject({
    isGood: false,
    causes: [{ text: expect.stringContaining('a virtual IP that web had earlier') }],
  });
});

it('a service that has always used dnsrr has only its tasks', async () => {
  await panel.create('plain', 'front', 2, roundRobin);
  await panel.settle();

  expect(await panel.ask('plain')).toMatchObject({ isGood: true, causes: [], targets: { length: 2 } });
});

it('the DNS panel says that a name means the service, and that a network has no address', async () => {
  expect((await panel.ask('front')).causes[0]?.text).toBe(
    'front is a network, and only services and containers have names in the DNS.',
  );

  await panel.create('front', 'front', 1);
  await panel.settle();
  expect(await panel.ask('front')).toMatchObject({
    isGood: true,
    sentence: expect.stringMatching(/This is the service front, and not the network of the same name\.$/),
  });
  expect((await panel.ask('web')).sentence).not.toContain('network');
});
