import { expect, it } from 'vitest';
import { exactInteger } from '../api/exact-integers';
import { diff } from './diff';
import { exportCommand } from './export';
import { plan } from './plan';
import { sh } from './sh';
import { snapshot } from './snapshot';
import { servedSwarm } from './testing/served-swarm';

const largest = '9223372036854775807';

it('64-bit fields keep all digits through a socket, a stack file, an update and a plan', async () => {
  const { client, write, outputOf } = await servedSwarm();
  const docker = (line: string) => outputOf(sh, '-c', `docker ${line}`);
  const stackWith = (limit: string) => `services: {db: {image: "acme/db:1", ulimits: {memlock: ${limit}}}}`;
  await outputOf(sh, '-c', `echo '${stackWith(largest)}' | docker stack deploy -c - shop`);
  const { ID, Version, Spec } = await client.services.inspect('shop_db');
  const TaskTemplate = { ...Spec.TaskTemplate, ForceUpdate: exactInteger('17987854321234567') };
  await client.services.update(ID, Version.Index, { ...Spec, TaskTemplate });
  await client.lab.step({ milliseconds: 60_000 });

  await docker('service update -d --label-add a=b shop_db');
  expect(await outputOf(snapshot)).toContain('"ForceUpdate": 17987854321234567');
  expect(await docker('service inspect shop_db')).toContain(`"Hard": ${largest}`);
  expect(await outputOf(exportCommand, 'shop')).toContain(`memlock: ${largest}`);

  const changeBy = async (file: string) =>
    JSON.parse(await outputOf(plan, '--stack', 'shop', '--format', 'json', file)).services[0].change;
  const lower = write('lower.yml', stackWith('9223372036854775806'));
  expect(await changeBy(write('same.yml', stackWith(largest)))).not.toBe('replace');
  expect(await changeBy(lower)).toBe('replace');
  expect(await outputOf(diff, '--stack', 'shop', lower)).toContain('9223372036854775806');

  await docker('service update -d --force shop_db; docker service update -d --force shop_db');
  expect(await docker('service inspect -f "{{json .Spec}}" shop_db')).toContain('"ForceUpdate":17987854321234569');
});
