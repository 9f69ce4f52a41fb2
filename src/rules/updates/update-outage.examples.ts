import type { Mount } from '../../api';
import { database, globalMode, readyNode, startFirst } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { onRoutedUpdate } from './testing/routed-update';
import { updateOutage } from './update-outage';

const find = onRoutedUpdate(updateOutage);
const hostPort = (PublishedPort?: number) => ({
  service: { EndpointSpec: { Ports: [{ TargetPort: 80, PublishMode: 'host', PublishedPort } as const] } },
});
const onePerNode = { task: { Placement: { MaxReplicas: 1 } } };
const cluster = { nodes: [readyNode('up'), readyNode('spare')] };

function onSharedStorage(Image: string, Target: string) {
  const VolumeOptions = { DriverConfig: { Name: 'local', Options: { type: 'nfs' } } };
  const mount: Mount = { Type: 'volume', Source: 'rows', Target, VolumeOptions };
  return { service: { task: { ContainerSpec: { Image, Mounts: [mount] } } } };
}

export const tables = [
  table(
    find,
    [
      'the only task of a routed service stops first',
      { rollout: { lowest: 0, delays: {} }, cluster },
      'to start-first',
    ],
    ['no route leads to it', { routed: new Set<string>() }],
    [
      'only its labels show a route',
      {
        routed: new Set<string>(),
        service: { Labels: { 'traefik.enable': 'true', 'traefik.http.routers.app.rule': 'Host(`a.example`)' } },
      },
      'to start-first',
    ],
    ['the change stops no task', { rollout: { delays: undefined } }],
    ['the change replaces no task', { rollout: { updates: [] } }],
    ['it is a job', { rollout: { isJob: true } }],
    ['it is new', { isNew: true }],
    ['it starts its new task first already', { service: startFirst }],
    ['another task serves meanwhile', { rollout: { lowest: 1 } }],
    [
      'a proxy polls its tasks, which is another cause',
      { rollout: { delays: { proxy: { service: 'proxy', refresh: 15_000 } } } },
    ],
    ['it has a port in host mode', hostPort(80)],
    ['the node chooses that port', hostPort(), 'to start-first'],
    ['it has data on its node', { service: { task: database } }],
    ['its files are on shared storage', onSharedStorage('shop:1', '/uploads'), 'to start-first'],
    ['a database is on shared storage', onSharedStorage('postgres:17', '/var/lib/postgresql/data')],
    ['no node takes a second task', { service: onePerNode, cluster: { nodes: [] } }],
    [
      'a global task’s own node takes no second one',
      { service: { ...globalMode, task: { Placement: { Constraints: ['node.hostname==spare'] } } } },
    ],
  ),
  table(
    find,
    [
      'new tasks without a health check get requests at once',
      { rollout: { lowest: 1, delays: { lacksHealthCheck: true } }, cluster },
      'Give app a health check',
    ],
    ['they have a health check', { rollout: { delays: { lacksHealthCheck: false } } }],
    ['the service has to be down anyway', { rollout: { lowest: 0 }, ...hostPort(80) }],
  ),
];
