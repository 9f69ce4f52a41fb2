import { capacityFor, demandOf } from '../../stack/checks/cluster/capacity';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const severalOrderers: Cause = {
  code: 'several-orderers',
  level: 'harm',
  provenBy: 'server',
  whileRunning: 'harms-requests',
  inFiles: checkCertificateOrders,
  page: {
    title: 'Several tasks of Traefik request certificates',
    what: 'Certificate requests fail at random, and browsers see Traefik’s default certificate. Repeated requests reach the rate limits of Let’s Encrypt.',
    rule: 'Each task keeps its challenges in memory and requests its own certificates, even if the tasks share `acme.json`. When the certificate authority verifies a challenge, it may reach any of the tasks.',
    details: ['With a DNS challenge, each task gets its certificates, so that is only a warning.'],
    fix: 'Run one task of Traefik. If you need several, let another program request the certificates, and give them to Traefik as files.',
    example: 'deploy:\n  replicas: 1',
  },
};

const acmeSetting = /^certificatesresolvers\.[^.]+\.acme\./i;
const answeredChallenge = /\.acme\.(?:http|tls)challenge/i;
const oneNode = /^\s*node\.(?:hostname|id)\s*==/;

/** Returns the number of a service's tasks, or undefined for a global service on an unknown number of nodes. */
function taskCount(view: StackView, service: ComposeService, cluster: ClusterView | undefined): number | undefined {
  const replicas = view.replicasOf(service);
  if (replicas !== undefined) return replicas;
  if (service.deploy?.placement?.constraints?.some((constraint) => oneNode.test(constraint))) return 1;

  const demand = demandOf(service);
  if (!demand || !cluster?.nodes?.length) return undefined;
  return capacityFor(demand, cluster.nodes).filter(({ tasks }) => tasks > 0).length;
}

/** Reports several tasks of a Traefik that orders certificates. They share neither challenges nor certificates. */
function checkCertificateOrders({ view, traefiks: setups, cluster }: FileFacts, report: Report): void {
  for (const { traefik, settings } of setups) {
    const service = traefik.stack === view ? view.config.services[traefik.name] : undefined;
    const keys = settings.map(([key]) => key).filter((key) => acmeSetting.test(key));
    if (!service || keys.length === 0) continue;

    const count = taskCount(view, service, cluster);
    if (count !== undefined && count < 2) continue;

    const answersChallenges = keys.some((key) => answeredChallenge.test(key));
    const message = answersChallenges
      ? say(
          'With several tasks, "{0}" often fails to get its certificates: the authority’s challenge may reach a task that didn’t order it. Run one task.',
          traefik.name,
        )
      : say(
          'With several tasks, "{0}" orders each certificate several times, and may reach the authority’s limits. Run one task.',
          traefik.name,
        );
    const path = ['services', traefik.name, 'deploy', view.replicasOf(service) === undefined ? 'mode' : 'replicas'];
    const level = answersChallenges ? 'harm' : 'warning';
    report.add(view, path, count === undefined ? 'note' : level, message);
  }
}
