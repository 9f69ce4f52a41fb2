import { database, readyNode, startFirst } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { staleProxy } from './stale-proxy';
import { onRoutedUpdate } from './testing/routed-update';

const find = onRoutedUpdate(staleProxy);
const polling = (refresh: number) => ({ rollout: { lowest: 1, delays: { proxy: { service: 'proxy', refresh } } } });
const withoutVirtualIP = { EndpointSpec: { Mode: 'dnsrr' } } as const;
const sticky = { Labels: { 'traefik.http.services.app.loadbalancer.sticky.cookie': 'true' } };
const stopsFirst = { service: { UpdateConfig: undefined, task: database } };

export const tables = [
  table(
    find,
    [
      'Traefik polls the tasks of an updated service',
      { service: startFirst, ...polling(15_000), cluster: { nodes: [readyNode('up')] } },
      /up to 15s.*traefik\.swarm\.lbswarm/,
    ],
    ['no proxy polls them', { rollout: { delays: { proxy: undefined } } }],
    ['the old task stops first', { service: { UpdateConfig: undefined } }, 'to start-first'],
    ['the proxy is Traefik 2', { proxyImage: 'traefik:v2.11' }, 'traefik.docker.lbswarm'],
    ['the proxy is Traefik 1', { proxyImage: 'traefik:1.7' }, 'traefik.backend.loadbalancer.swarm'],
    [
      'the service has a label of the docker provider',
      { service: { Labels: { 'traefik.docker.network': 'edge' } } },
      'traefik.docker.lbswarm',
    ],
    ['a cookie pins its clients', { service: sticky }, 'SIGTERM'],
  ),
  table(
    find,
    [
      'such a service has no virtual IP',
      { service: { ...startFirst, ...withoutVirtualIP }, ...polling(15_000) },
      'set stop_grace_period to 25s',
    ],
    ['Traefik polls every five seconds', polling(5_000), 'No request fails'],
    [
      'the grace period is long enough',
      { service: { task: { ContainerSpec: { Image: 'app:2', StopGracePeriod: 30e9 } } } },
      'No request fails',
    ],
    ['the old task has to stop first', stopsFirst, 'refreshSeconds'],
    ['Traefik polls every second already', { ...stopsFirst, ...polling(1_000) }, /for up to 1s\.$/],
  ),
];
