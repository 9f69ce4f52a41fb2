import { portWarning } from '../../formats/ports';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { removalFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';
import { isList } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const ignoredAddress: Cause = {
  code: 'ignored-address',
  isAboutFile: true,
  inFiles: checkAddresses,
  page: {
    title: 'A swarm ignores this IP address',
    what: 'In a swarm, `127.0.0.1:8080:80` opens port 8080 on all addresses of all nodes, also for the outside world.',
    rule: 'The routing mesh listens on every node. Tasks get their addresses from their networks, and you can’t choose them.',
    fix: 'Don’t publish ports that only other services need: services on the same network reach all of each other’s ports. Or close the port in the firewall.',
  },
};

function checkAddresses({ view }: FileFacts, report: Report): void {
  for (const [name] of view.services) {
    checkPorts(view, report, name);
    checkNetworks(view, report, name);
  }
}

function checkPorts(view: StackView, report: Report, name: string): void {
  const ports: Path = ['services', name, 'ports'];
  const entries = view.at(ports);
  for (const [index, entry] of (isList(entries) ? entries : []).entries()) {
    if (typeof entry !== 'string' || portWarning(entry) === undefined) continue;
    const address = entry.split(':').slice(0, -2).join(':');
    const message = say(
      'A swarm ignores the address {0}. It opens the port on every address of every node. Don’t publish the port, or close it with a firewall.',
      address,
    );
    const path = [...ports, index];
    report.add(view, path, 'warning', message, {
      part: { offset: 0, length: address.length },
      fixes: [removalFix(view, path, say('Don’t publish the port {0}', entry))],
    });
  }
}

function checkNetworks(view: StackView, report: Report, name: string): void {
  for (const [network, attachment] of Object.entries(view.config.services[name]?.networks ?? {})) {
    for (const key of ['ipv4_address', 'ipv6_address'] as const) {
      if (!attachment?.[key]) continue;
      const path = ['services', name, 'networks', network, key];
      const message = say(
        'A swarm ignores "{0}" and gives each task its own address. Use the name of the service.',
        key,
      );
      const fixes = [removalFix(view, path)];
      report.add(view, path, 'warning', message, { key: true, fixes });
    }
  }
}
