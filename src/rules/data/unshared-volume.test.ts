import { expect, it } from 'vitest';
import type { Mount } from '../../api';
import { readObservation } from '../../diagnosis';
import { testSwarm, troubles } from '../../diagnosis/testing/swarm';
import { reportOf } from '../../trials/doctor/report';

const nfs = { type: 'nfs', o: 'addr=192.0.2.10', device: ':/photos' };

it.each<[string, number, string, Record<string, string>, Mount['VolumeOptions']]>([
  ['a task on another node', 1, 'swarm-2', nfs, undefined],
  ['a task on the manager', 0, 'swarm-1', nfs, undefined],
  ['a plain volume', 0, 'swarm-2', {}, undefined],
  ['a mount with the options', 0, 'swarm-2', nfs, { DriverConfig: { Name: 'local', Options: nfs } }],
])("the manager's volume with %s gives %i warnings", async (_, count, on, Options, VolumeOptions) => {
  const swarm = await testSwarm();
  await swarm.create('gallery', {
    on,
    container: { Mounts: [{ Type: 'volume', Source: 'photos', Target: '/srv', VolumeOptions }] },
  });
  await swarm.pass(30);

  const { problems } = reportOf({
    ...(await readObservation(swarm.client)),
    volumes: [{ Name: 'photos', Driver: 'local', Options }],
  });
  expect(troubles(problems)).toEqual(
    Array(count).fill(expect.stringMatching(/^warning unshared-volume gallery.*swarm-2/)),
  );
});
