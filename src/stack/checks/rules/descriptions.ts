import type { Report } from '../../../rules/check/report';
import { descriptionFault, descriptionKey } from '../../deploy/describe';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

/** Reports a mistake under `x-swarmscope`. Docker ignores that key, so only simulations suffer from it. */
export function checkDescriptions(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    const fault = descriptionFault(service, name);
    if (fault === undefined) continue;

    const message = say('Swarmscope can’t use this description of the image, which Docker ignores: {0}.', fault);
    report.add(view, ['services', name, descriptionKey], 'warning', 'bad-description', message, { key: true });
  }
}
