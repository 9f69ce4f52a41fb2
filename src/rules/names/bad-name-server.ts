import ipaddr from 'ipaddr.js';
import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const badNameServer: Cause = {
  code: 'bad-name-server',
  provenBy: 'docker',
  stopsTasks: { symptom: 'no-container' },
  mayExplainFailure: true,
  inFiles: checkNameServers,
  page: {
    title: 'A DNS server must be given as an IP address',
    what: 'If a `dns` entry isn’t an IP address, Docker 28 creates the service, but none of its tasks start. Newer versions of Docker silently ignore the entry.',
    rule: '`dns` takes IP addresses: a container can’t look up the name of its own name server.',
    fix: 'Use the IP address of the DNS server.',
    example: 'dns: [192.0.2.53]',
  },
};

/** Reports `dns` entries that aren't IP addresses, since a name server's own name can't be resolved. */
function checkNameServers({ view }: FileFacts, report: Report): void {
  for (const [name, { dns = [] }] of view.services) {
    const wrong = dns.find((server) => !ipaddr.isValid(server) && !hasUnknownPart(server));
    if (wrong === undefined) continue;
    const message = say(
      'The DNS server "{0}" isn’t an IP address. Engine 28 starts no task with this entry, and newer versions of docker ignore the entry.',
      wrong,
    );
    report.add(view, ['services', name, 'dns'], 'failure', message);
  }
}
