import { serviceTexts } from '../../stack/checks/discovery/texts';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { describeRefusedName } from '../syntax/bad-name';

export const poorHostName: Cause = {
  code: 'poor-host-name',
  provenBy: 'docker',
  mayExplainFailure: true,
  inFiles: checkHostNames,
  errorTexts: [/is never valid in a domain name|domain name provided is not valid according to RFC/i],
  page: {
    title: 'Some applications refuse the name of this service as a host name',
    what: 'The swarm resolves the name, but some applications refuse it. Web frameworks answer "400 Bad Request" to hosts with an underscore, and Java does not accept them.',
    rule: 'Host names may contain letters, digits and dashes. In a swarm, they aren’t case-sensitive.',
    fix: 'Rename the service, or give it an alias that is a valid host name.',
    example: 'networks:\n  default:\n    aliases: [order-api]',
  },
};

/** Reports service names that programs don't accept as host names. */
function checkHostNames({ view }: FileFacts, report: Report): void {
  for (const [name] of view.services) {
    if (describeRefusedName(view, name)) continue;

    const path = ['services', name];
    if (name.toLowerCase() === 'localhost') {
      const message = say(
        'Inside every container, "{0}" refers to that container itself, so other services can’t reach this service. Choose another name.',
        name,
      );
      report.add(view, path, 'failure', message, { key: true });
    } else if (/^\d+$/.test(name)) {
      const message = say('Clients read "{0}" as an IP address, not as a host name. Choose another name.', name);
      report.add(view, path, 'warning', message, { key: true });
    } else if (name.includes('_') && isUsed(view, name)) {
      const message = say('Some applications refuse the host "{0}" because of its underscore. Use dashes.', name);
      report.add(view, path, 'note', message, { key: true });
    } else if (/[A-Z]/.test(name)) {
      const message = say('Host names are in lower case. Use "{1}", not "{0}".', name, name.toLowerCase());
      report.add(view, path, 'note', message, { key: true });
    }
  }
}

/** Returns true if another service mentions this name, most likely to connect to it. */
function isUsed(view: StackView, name: string): boolean {
  return view.services.some(
    ([other]) =>
      other !== name &&
      serviceTexts(view, other).some(({ text }) => new RegExp(`(^|[^\\w.-])${name}($|[^\\w-])`).test(text)),
  );
}
