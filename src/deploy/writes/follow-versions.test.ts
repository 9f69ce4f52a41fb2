import { afterAll, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import type { TransportRequest } from '../../client/transport';
import { followVersions } from './follow-versions';

const trial = await openSimulation({ paused: true });
const { client } = trial;
afterAll(() => trial.close());

/** Returns a client that follows versions, and the statuses of its writes. Each accepted write gets `Warnings`. */
function watchedClient(Warnings: string[] | null = null) {
  const statuses: number[] = [];
  const request = async (asked: TransportRequest) => {
    const answer = await client.transport.request(asked);
    if (asked.method === 'GET') return answer;
    statuses.push(answer.status);
    return answer.status < 400 ? { ...answer, body: { Warnings } } : answer;
  };
  return { statuses, writer: followVersions(new EngineClient({ request } as never)) };
}

const createService = (Name: string, more = {}) =>
  client.services.create({ Name, TaskTemplate: { ContainerSpec: { Image: 'nginx' }, ...more }, Mode: { Global: {} } });

it('a node is activated although it has left a network since it was read', async () => {
  await client.networks.create({ Name: 'back', Driver: 'overlay' });
  await createService('agent', { Networks: [{ Target: 'back' }] });
  await trial.pass(60_000);
  const active = await client.nodes.inspect('swarm-2');
  await client.nodes.update(active.ID, active.Version.Index, { ...active.Spec, Availability: 'drain' });

  const { writer, statuses } = watchedClient();
  const { ID, Version, Spec } = await writer.nodes.inspect('swarm-2');
  await trial.pass(60_000);
  await writer.nodes.update(ID, Version.Index, { ...Spec, Availability: 'active' });
  expect([statuses, (await client.nodes.inspect(ID)).Spec.Availability]).toEqual([[500, 200], 'active']);
});

/** Reads a new service, lets a colleague set its labels, and then updates the spec that was read. */
async function updateAfterColleague(name: string, writer: EngineClient, theirLabels: object) {
  await createService(name);
  const { ID, Version, Spec } = await writer.services.inspect(name);
  await client.services.update(ID, Version.Index, { ...Spec, Labels: { ...Spec.Labels, ...theirLabels } });
  return writer.services.update(ID, Version.Index, { ...Spec, Labels: { owner: 'program' } });
}

it("a repeated update returns the engine's warnings", async () => {
  expect(await updateAfterColleague('quiet', watchedClient().writer, {})).toEqual({ Warnings: null });
  expect(await updateAfterColleague('loud', watchedClient(['no digest']).writer, {})).toEqual({
    Warnings: ['no digest'],
  });
});

it("an update isn't repeated if the spec has changed", async () => {
  const { writer, statuses } = watchedClient();
  await expect(updateAfterColleague('shared', writer, { owner: 'colleague' })).rejects.toThrow('out of sequence');
  expect([statuses, (await client.services.inspect('shared')).Spec.Labels]).toEqual([[500], { owner: 'colleague' }]);
});

it("an update isn't repeated if the engine refuses it for another reason", async () => {
  const { writer, statuses } = watchedClient();
  const { ID, Version, Spec } = await writer.nodes.inspect('swarm-1');
  await expect(writer.nodes.update(ID, Version.Index, { ...Spec, Role: 'worker' })).rejects.toThrow('last manager');
  expect(statuses).toHaveLength(1);
});
