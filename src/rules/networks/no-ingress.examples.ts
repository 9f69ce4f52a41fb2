import { table } from '../testing/table';
import { noIngress } from './no-ingress';
import { inSwarm } from './testing/finders';
import { swarmWith } from './testing/swarm';

const publishing = (PublishMode: 'ingress' | 'host') => ({
  services: { app: { EndpointSpec: { Ports: [{ TargetPort: 80, PublishMode }] } } },
});

export const tables = [
  table(
    inSwarm(noIngress),
    [
      'a service publishes a port, and the swarm has no ingress network',
      swarmWith(publishing('ingress')),
      /^failure.*Also affected: app\n/s,
    ],
    ['the swarm has one', { networks: { mesh: { Ingress: true } } }],
    ['the port is in host mode', publishing('host'), /^warning(?!.*Also affected)/s],
    ['the networks couldn’t be read', { unread: 'networks' }],
    ['the manager has no leader, and lists no nodes', { unread: 'nodes' }],
    ['the services couldn’t be read', { unread: 'services' }],
  ),
];
