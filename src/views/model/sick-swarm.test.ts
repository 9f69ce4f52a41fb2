import { expect, it } from 'vitest';
import { diagnose } from '../../diagnosis/diagnose';
import { read } from '../../diagnosis/read';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { makeSickSwarm, sickServices } from './testing/sick-swarm';

it('the sick swarm has 60 services, and the diagnosis names each sick one', async () => {
  const { client } = await testSwarm();
  await makeSickSwarm((request) => client.transport.request(request));
  const names = (await client.services.list()).map(({ Spec }) => Spec.Name);
  const found = troubles(diagnose(await read(client)).findings).join('\n');
  expect(names).toHaveLength(60);
  expect(names.filter((name) => found.includes(name)).sort()).toEqual(Object.keys(sickServices));
});
