import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { shortList } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeNoIngress } from '../../rules/networks/no-ingress';

/**
 * Finds a removed ingress network. Needs the node list, to rule out a leaderless manager, which lists neither swarm
 * networks nor nodes.
 */
export function noIngress({ networks, nodes, services }: Observation): Finding[] {
  if (!networks || !nodes || !services || networks.some(({ Ingress }) => Ingress)) return [];
  const publishing = services.filter(({ Spec }) =>
    Spec.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode !== 'host'),
  );
  return [
    {
      ...describeNoIngress(),
      severity: publishing.length > 0 ? 'error' : 'warning',
      subject: { kind: 'network', id: '', name: 'ingress' },
      evidence:
        publishing.length > 0 ? [say('Also affected: {0}', shortList(publishing.map(({ Spec }) => Spec.Name)))] : [],
      command: 'docker network create --driver overlay --ingress ingress',
    },
  ];
}
