import type { ContainerSpec, Service } from '../../api';
import type { PlainContainer } from '../../stack/checks/cluster/manager-facts';
import { bind, containerOf, managerWith, serviceOf, taskOf } from '../../trials/connections/manager/testing/facts';
import { findEdgeProxies } from '../../trials/doctor/report-scope';
import { describeProblem } from '../testing/finders';
import { table } from '../testing/table';
import { proxyStopped } from './proxy-stopped';

interface Swarm {
  readonly containers: readonly PlainContainer[];
  /** A service besides `web`, and the state of its task. */
  readonly service?: Service;
  readonly state?: string;
}

function findStopped({ containers, service, state }: Swarm): string[] {
  const examined = serviceOf('web');
  const others = service ? [service] : [];
  const tasks = others.map((other) => taskOf(other, state));
  const swarm = { now: 0, services: [examined, ...others], tasks, onManager: managerWith({ containers }) };

  const scope = { services: [examined], tried: [], proxies: findEdgeProxies(swarm), failures: new Map() };
  const signs = proxyStopped.inReport?.(swarm, scope) ?? [];
  return signs.map((sign) => `${describeProblem(sign)}\n${sign.command}`);
}

const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80 } as const];
const stopped = { isRunning: false };
const front = containerOf('front', { Image: 'traefik:v3.6' }, stopped);
const gate = serviceOf('gate', { Image: 'traefik:v3.6' });
const ownNginx = { Image: 'nginx', Mounts: [bind('/etc/nginx/conf.d')] };

const published = (spec: ContainerSpec, more: Partial<PlainContainer> = {}) =>
  containerOf('other', spec, { settings: { spec, ports, since: '' }, ...more });
const only = (container: PlainContainer) => ({ containers: [container] });
const beside = (container: PlainContainer) => ({ containers: [front, container] });
const reported = 'docker start front';

export const tables = [
  table(
    findStopped,
    ['a standalone Traefik has stopped', only(front), /^failure: .*docker start front$/s],
    ['it runs', only({ ...front, isRunning: true })],
    ['it is on another network', only({ ...front, overlays: [{ id: 'other', aliases: [] }] })],
    ['it is an nginx with its own settings and a port', only(published(ownNginx, stopped)), 'docker start other'],
    ['it is an nginx without a port', only(containerOf('other', ownNginx, stopped))],
    ['it is an nginx with the image’s settings', only(published({ Image: 'nginx' }, stopped))],
    ['it is an nginx whose settings weren’t read', only(published(ownNginx, { ...stopped, settings: undefined }))],

    ['an nginx with a port runs instead', beside(published({ Image: 'nginx' }))],
    ['an nginx whose settings weren’t read runs', beside(published(ownNginx, { settings: undefined }))],
    ['an nginx runs on no overlay network', beside(published(ownNginx, { overlays: [] })), reported],
    ['a database with a port runs', beside(published({ Image: 'postgres:16' })), reported],

    ['a service runs Traefik', { service: gate }],
    ['that service crashes', { service: gate, state: 'failed' }, reported],
    [
      'a service runs nginx with files and a port',
      { service: serviceOf('gate', ownNginx, { EndpointSpec: { Ports: ports } }) },
    ],
    ['a service runs nginx without a port', { service: serviceOf('gate', ownNginx) }, reported],
    ['a service runs an application', { service: serviceOf('api') }, reported],
  ),
];
