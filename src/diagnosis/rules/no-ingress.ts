import { say } from '../../formats/message';
import type { Finding } from '../finding';
import { someOf } from '../finding';
import type { Observation } from '../observation';

/** The ingress network was removed. A manager without a leader lists no network of the swarm either, nor its nodes. */
export function noIngress({ networks, nodes, services }: Observation): Finding[] {
  if (!networks || !nodes || !services || networks.some(({ Ingress }) => Ingress)) return [];
  const publishing = services.filter(({ Spec }) =>
    Spec.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode !== 'host'),
  );
  return [
    {
      code: 'no-ingress',
      severity: publishing.length > 0 ? 'error' : 'warning',
      subject: { kind: 'network', id: '', name: 'ingress' },
      message: say(
        'The swarm has no ingress network, so Docker refuses services that publish a port on the routing mesh.',
      ),
      evidence:
        publishing.length > 0 ? [say('Also affected: {0}', someOf(publishing.map(({ Spec }) => Spec.Name)))] : [],
      fix: say('Create it again, unless you publish all ports in host mode.'),
      command: 'docker network create --driver overlay --ingress ingress',
    },
  ];
}
