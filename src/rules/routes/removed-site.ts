import { say } from '../../formats/message';
import { aboutService } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { ReportScope, Sign } from '../in-swarm';

export const removedSite: Cause = {
  code: 'removed-site',
  page: {
    title: 'Visitors still ask for a site that no service has',
    what: 'Traefik served the site through a router that no service defines any more, as after the removal of its stack. Its visitors now get 404.',
    details: [
      'The access log has to show both the good answers and at least five such requests over ten seconds. Traefik’s default format names no host, so there the same pages count.',
    ],
    fix: 'Deploy the stack again. If the site is gone for good, redirect its host name or remove its DNS record.',
    manual: 'doctor.md#what-visitors-get',
  },
  inReport: (_, scope) => describeSites(scope),
};

const describeSites = ({ removedSites = [] }: ReportScope): Sign[] =>
  removedSites.map(({ proxy, site, router, count }) => ({
    level: 'warning',
    subject: aboutService(proxy),
    message: say(
      'The visitors of {0} get 404 from {1}, because no service has the router {2} any more.',
      site,
      proxy.Spec.Name,
      router,
    ),
    evidence: [say('The access log has {0} such requests since the router’s last answer.', count)],
    fix: say('Deploy its stack again. If the site is gone for good, redirect its host name or remove its DNS record.'),
    serviceIDs: [proxy.ID],
  }));
