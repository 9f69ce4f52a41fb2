import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { statusOf } from './map/connection-map';
import { openSwarm, whoami } from './testing/stacks';
import { tryOnCopy } from './try-on-copy';

const route = (prefix: string, name: string, port = 80) => ({
  [`${prefix}_SERVICE_NAME`]: name,
  [`${prefix}_SERVICE_PATH`]: `/${name}`,
  [`${prefix}_PORT`]: port,
});
const proxy = (environment: object, port: string) => ({
  image: 'vfarcic/docker-flow-proxy',
  environment,
  ports: [port],
});

it("tries the routes in Docker Flow Proxy's variables, on an exact copy and on one made from specs", async () => {
  const { trial, deploy } = await openSwarm();
  const routes = {
    ...route('DFP_SERVICE', 'api'),
    ...route('DFP_SERVICE_1', 'far'),
    ...route('DFP_SERVICE_2', 'named'),
    DFP_SERVICE_2_OUTBOUND_HOSTNAME: 'web',
    ...route('DFP_SERVICE_4', 'after-a-gap'),
  };
  await deploy({
    proxy: proxy(routes, '80:80'),
    odd: proxy({ ...route('DFP_SERVICE', 'api'), DFP_SERVICE_SRC_PORT: 443 }, '443:443'),
    api: whoami(),
    web: whoami(),
    far: whoami({ networks: ['back'] }),
  });

  for (const state of [await trial.client.lab.state(), undefined]) {
    const tried = await tryOnCopy({ cluster: await readCluster(trial.client), state, host: nodeTimers });
    const lines = tried
      .filter(({ kind }) => kind === 'upstream')
      .map((one) => `${one.service} ${one.host} ${statusOf(one)}`);
    expect(lines.sort()).toEqual([
      's_odd api partly checked',
      's_proxy api works',
      's_proxy far fails',
      's_proxy web works',
    ]);
  }
});
