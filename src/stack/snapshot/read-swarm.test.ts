import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import { readCluster } from './read-swarm';

const { client } = await openSimulation({ paused: true });
await client.networks.create({ Name: 'back', Driver: 'overlay' });
await client.services.create({
  Name: 'web',
  TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'back' }] },
});

/** The engine lists no network, and answers a question about one with this status. */
function readWith(status: number) {
  const { transport } = client;
  const request: typeof transport.request = async (asked) => {
    if (/^\/networks\/\w/.test(asked.path)) return { status, headers: {}, body: { message: 'no answer' } };
    return asked.path.startsWith('/networks') ? { status: 200, headers: {}, body: [] } : transport.request(asked);
  };
  return readCluster(new EngineClient({ ...transport, request }));
}

it('a reading fails if the manager can’t say what a service’s network is, but not if it refuses to', async () => {
  await expect(readWith(503)).rejects.toThrow('no answer');
  expect((await readWith(403)).networks).toEqual([]);
});
