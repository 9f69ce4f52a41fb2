import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { findBrokenReferences, reportReference } from './label-references';
import { proxyError } from './proxy-error';

export const unknownEntryPoint: Cause = {
  code: 'unknown-entry-point',
  level: 'harm',
  provenBy: 'files',
  errorTexts: [/entry ?point (?:"[^"]*" )?doesn't exist/i],
  leadsTo: proxyError,
  inFiles: checkEntryPoints,
  page: {
    title: 'Traefik doesn’t have this entry point',
    what: 'Traefik ignores the route, and answers "404 page not found".',
    rule: 'Traefik listens only on the entry points that its flags define, as in `--entrypoints.web.address=:80`.',
    details: ['It is harm if Swarmscope has read all entry points of Traefik, and the router has none of them.'],
    fix: 'Use the name of an entry point that Traefik has, or define the missing entry point with a Traefik flag.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.entrypoints=web',
  },
};

function checkEntryPoints(facts: FileFacts, report: Report): void {
  for (const reference of findBrokenReferences(facts).filter(({ kind }) => kind === 'entrypoints')) {
    const { name, service, known } = reference;
    const message = say(
      'Traefik has no entry point "{0}", so "{1}" gets no requests. Its entry points are {2}.',
      name,
      service,
      known.join(', '),
    );
    reportReference(report, reference, message);
  }
}
