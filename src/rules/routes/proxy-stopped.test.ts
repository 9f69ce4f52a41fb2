import { expect, it } from 'vitest';
import type { ContainerSpec, Service } from '../../api';
import type { PlainContainer } from '../../stack/checks/cluster/manager-facts';
import { bind, containerOf, managerWith, serviceOf, taskOf } from '../../trials/connections/manager/testing/facts';
import { findEdgeProxies } from '../../trials/doctor/report-scope';
import { proxyStopped } from './proxy-stopped';

const web = serviceOf('web');
const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80 } as const];
const stopped = { isRunning: false };
const traefik = containerOf('front', { Image: 'traefik:v3.6' }, stopped);
const ownNginx = { Image: 'nginx', Mounts: [bind('/etc/nginx/conf.d')] };

const published = (spec: ContainerSpec, more: Partial<PlainContainer> = {}) =>
  containerOf('other', spec, { settings: { spec, ports, since: '' }, ...more });

function commandsFor(containers: readonly PlainContainer[], others: readonly Service[] = [], state = 'running') {
  const tasks = others.map((service) => taskOf(service, state));
  const swarm = { now: 0, services: [web, ...others], tasks, onManager: managerWith({ containers }) };
  const scope = { services: [web], tried: [], proxies: findEdgeProxies(swarm), failures: new Map() };
  return proxyStopped.inReport!(swarm, scope).map(({ command }) => command);
}

it.each<[string, boolean, PlainContainer]>([
  ['a Traefik', true, traefik],
  ['an nginx with its own settings and a port', true, published(ownNginx, stopped)],
  ['an nginx without a port', false, containerOf('other', ownNginx, stopped)],
  ["an nginx with the image's settings", false, published({ Image: 'nginx' }, stopped)],
  ["an nginx whose settings weren't read", false, published(ownNginx, { ...stopped, settings: undefined })],
  ['a Traefik on another network', false, { ...traefik, overlays: [{ id: 'other', aliases: [] }] }],
])('reports %s that has stopped: %s', (_, isReported, container) => {
  expect(commandsFor([container])).toEqual(isReported ? [`docker start ${container.name}`] : []);
});

it.each<[string, boolean, PlainContainer]>([
  ['an nginx with a port', true, published({ Image: 'nginx' })],
  ["an nginx whose settings weren't read", true, published(ownNginx, { settings: undefined })],
  ['an nginx on no overlay network', false, published(ownNginx, { overlays: [] })],
  ['a database with a port', false, published({ Image: 'postgres:16' })],
])('takes %s for the successor of a stopped proxy: %s', (_, replaces, container) => {
  expect(commandsFor([traefik, container])).toHaveLength(replaces ? 0 : 1);
});

it.each<[string, boolean, Service, string?]>([
  ['a Traefik', true, serviceOf('gate', { Image: 'traefik:v3.6' })],
  ['a Traefik that crashes', false, serviceOf('gate', { Image: 'traefik:v3.6' }), 'failed'],
  ['an nginx with files and a port', true, serviceOf('gate', ownNginx, { EndpointSpec: { Ports: ports } })],
  ['an nginx without a port', false, serviceOf('gate', ownNginx)],
  ['an application', false, serviceOf('api')],
])('takes the service of %s for the successor: %s', (_, replaces, service, state) => {
  expect(commandsFor([traefik], [service], state)).toHaveLength(replaces ? 0 : 1);
});
