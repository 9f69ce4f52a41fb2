import { afterEach, beforeEach, expect, it } from 'vitest';
import { withReplicaCount } from '../model/forms/spec';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

let panel: Panel;
beforeEach(async () => {
  panel = await openPanel();
});
afterEach(() => panel.close());

const scale = (service: string, replicas: number) => panel.update(service, (spec) => withReplicaCount(spec, replicas));

it('a DNS watch lists the tasks added and removed behind a virtual IP, without writing to the journal', async () => {
  const before = await panel.client.lab.journal();
  await panel.press('watch', 'web');
  expect((await panel.line(1)).text).toMatch(/\(web\) → 3 tasks$/);
  expect(await panel.client.lab.journal()).toBe(before);
  await scale('web', 4);
  expect(await panel.line(2)).toMatchObject({ added: [{ owner: 'web.4' }], removed: [] });
  const { ID, Version, Spec } = await panel.client.nodes.inspect('swarm-3');
  await panel.client.nodes.update(ID, Version.Index, { ...Spec, Availability: 'drain' });
  await panel.settle();
  const { added, removed } = await panel.line(3);
  expect(new Set(removed.map(({ node }) => node))).toEqual(new Set(['swarm-3']));
  expect(added.map(({ owner }) => owner)).toEqual(removed.map(({ owner }) => owner));
});

it('DISC-11: a DNS watch shows that a client with a TTL cache keeps using removed addresses', async () => {
  await panel.press('watch', 'tasks.web', { cache: 'ttl' });
  const { added } = await panel.line(1);
  await scale('web', 1);
  const { text, bad } = await panel.line(2);
  expect(bad).toBe(true);
  for (const { address } of added) expect(text.split('the client still uses')[1]).toContain(address);
  await panel.settle(600_000);
  expect(await panel.line(3)).toMatchObject({ bad: false, text: '1 address' });
});

it('a DNS watch waits while the querying container is gone, and resumes with its replacement', async () => {
  await panel.press('watch', 'web');
  const { text } = await panel.line(1);
  await scale('client', 0);
  expect((await panel.line(2)).text).toMatch(/can’t be repeated/);
  await scale('client', 1);
  expect(await panel.line(3)).toMatchObject({ text, added: [] });
});
