import { expect, it } from 'vitest';
import { testSwarm } from '../../diagnosis/testing/swarm';
import type { TriedConnection } from './connection';
import { OriginalSwarm } from './original';

it.each([
  [undefined, 'works'],
  ['edge', 'not checked'],
  ['web', 'not checked'],
])('when the service %s has no task in the swarm, a route that works in the copy is "%s"', async (down, result) => {
  const { client, create, pass } = await testSwarm();
  for (const name of ['edge', 'web']) await create(name, name === down ? { on: 'nowhere' } : {});
  await pass(20);

  const cluster = { services: await client.services.list(), tasks: await client.tasks.list() };
  const route = { kind: 'route', service: 'web', proxy: 'edge', leadsTo: ['web'], result: 'works' };
  expect(new OriginalSwarm(cluster, true).confirm(route as unknown as TriedConnection).result).toBe(result);
});
