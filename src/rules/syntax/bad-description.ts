import { say } from '../../stack/checks/file-problem';
import { omitUnknown } from '../../stack/compose/unknown';
import { descriptionFault, descriptionKey } from '../../stack/deploy/describe';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const badDescription: Cause = {
  code: 'bad-description',
  isAboutFile: true,
  inFiles: checkDescriptions,
  page: {
    title: 'The description under x-swarmscope is invalid',
    what: 'Docker ignores the key and deploys the service. A plan continues without the description, but a deployment to a simulated swarm fails.',
    rule: '`x-swarmscope` describes a service’s image to the simulation. It takes the keys of an entry in the images file, except `name`.',
    fix: 'Correct the key that the report names.',
    example: 'x-swarmscope:\n  ports: [3000]\n  startTime: 8s',
  },
};

/** Reports a problem under `x-swarmscope`. Docker ignores that key, so only simulations suffer from it. */
function checkDescriptions({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services) {
    const fault = descriptionFault({ ...service, extras: omitUnknown(service.extras) }, name);
    if (fault === undefined) continue;

    const message = say('Swarmscope can’t use this description of the image, which Docker ignores: {0}.', fault);
    report.add(view, ['services', name, descriptionKey], 'warning', message, { key: true });
  }
}
