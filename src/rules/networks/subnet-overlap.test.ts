import { expect, it } from 'vitest';
import { diagnose, readObservation } from '../../diagnosis';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';

it.each([
  ['swarm-1', /backend overlaps that of the manager’s local network legacy/],
  ['swarm-2', /A local network on swarm-2 overlaps one of these: backend \(10\.7\.0\.0\/24\)/],
])('doctor names the networks for which %s rejects a task', async (node, fix) => {
  const { client, clientOf, create, network, pass } = await testSwarm();
  await clientOf(node).networks.create({ Name: 'legacy', IPAM: { Config: [{ Subnet: '10.7.0.0/24' }] } });
  await network('backend', '10.7.0.0/24');
  await create('api', { network: 'backend', on: node });
  await pass(60);

  expect(troubles(diagnose(await readObservation(client)).problems)).toEqual([expect.stringMatching(fix)]);
});
