import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { bytesOf } from '../../formats/octets';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { planStack } from '../../trials/report/testing/planned';
import { loadStack } from '../compose/load';
import { deployStack } from '../deploy/deploy';
import { fingerprint } from './fingerprint';
import { readSnapshot } from './read-swarm';

const text = 'services: {web: {image: acme/web, configs: [site]}}\nconfigs: {site: {file: site.conf}}';
const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/', env: {} });
const reading = (contents: string) => async () => bytesOf(contents);

async function snapshotWith(contents: string, showValues = false) {
  const swarm = await openSimulation({ host, paused: true, config: { nodes: 1 } });
  await deployStack(swarm.client, loaded.config, { stack: 'shop' }, { read: reading(contents), out() {}, err() {} });
  await swarm.pass(60_000);
  return readSnapshot(swarm.client, showValues).finally(() => swarm.close());
}

it('a snapshot has two bytes of a config’s hash, which show a change', async () => {
  const cluster = await snapshotWith('magic plum');
  const plan = (contents: string) =>
    planStack({ stack: 'shop', loaded, read: reading(contents), env: {}, host, cluster });

  expect(cluster.fingerprints).toEqual({ shop_site: expect.stringMatching(/^sha256:[\da-f]{4}$/) });
  expect((await plan('magic plum')).refusal).toBeUndefined();
  expect((await plan('magic pear')).refusal).toContain('only updates to Labels are allowed');
});

it.each(['password: hunter2', 'DB_PASSWORD=hunter2', 'url postgres://app:hunter2@db/app', '{"token": "hunter2"}'])(
  'a snapshot has no hash of the config %j, unless it shows all values',
  async (contents) => {
    expect((await snapshotWith(contents)).fingerprints).toEqual({});
    expect((await snapshotWith(contents, true)).fingerprints).toEqual({ shop_site: fingerprint(bytesOf(contents)) });
  },
);
