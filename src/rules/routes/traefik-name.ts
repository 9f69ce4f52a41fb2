import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { BrokenReference } from './label-references';
import { findBrokenReferences, reportReference } from './label-references';
import { proxyError } from './proxy-error';

export const unknownTraefikName: Cause = {
  code: 'traefik-name',
  level: 'harm',
  provenBy: 'files',
  errorTexts: [/(?:middleware|the service) \\?"[^"]+" does not exist/i],
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  inFiles: checkNames,
  page: {
    title: 'Traefik doesn’t have this middleware, service or resolver',
    what: 'The route answers 404. With a wrong resolver, browsers get Traefik’s default certificate.',
    rule: 'Any service in the swarm can define a middleware or a Traefik service in its labels, so Swarmscope reports a name only if it looks like a misspelling of a known one. Resolvers come from Traefik’s own settings.',
    fix: 'Correct the name, or define it.',
    example:
      'deploy:\n  labels:\n    - traefik.http.middlewares.gzip.compress=true\n    - traefik.http.routers.shop.middlewares=gzip',
  },
};

function checkNames(facts: FileFacts, report: Report): void {
  for (const reference of findBrokenReferences(facts))
    if (reference.kind !== 'entrypoints') reportReference(report, reference, describeMissing(reference));
}

function describeMissing({ kind, name, service, known, meant = '' }: BrokenReference): Message {
  switch (kind) {
    case 'certificatesresolvers':
      return say(
        'Traefik has no resolver "{0}", so it orders no certificate for "{1}". Its resolvers are {2}.',
        name,
        service,
        known.join(', '),
      );
    case 'middlewares':
      return say('Traefik has no middleware "{0}", so it drops the route. Did you mean "{1}"?', name, meant);
    default:
      return say('Traefik has no service "{0}", so it drops the route. Did you mean "{1}"?', name, meant);
  }
}
