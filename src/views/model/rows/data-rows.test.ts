import { expect, it } from 'vitest';
import { postgres } from '../../../trials/connections/testing/stacks';
import { openLiveSwarm } from '../../connections/testing/live-swarm';
import { DataRows } from './data-rows';

it('an anonymous volume names the service whose running task mounts it', async () => {
  const { deploy, direct, model } = await openLiveSwarm();
  await deploy({ db: postgres({ deploy: { placement: { constraints: ['node.role==manager'] } } }) });
  await direct.volumes.create('f'.repeat(64));

  const source = new DataRows(model);
  await source.prepare();
  const rows = source.roots().flatMap((group) => source.children(group));

  expect(rows.map(({ description }) => description)).toEqual(['used by s_db', 'no service uses it']);
  expect(source.children(rows[0]!)).toMatchObject([{ description: '/var/lib/postgresql/data' }]);
});
