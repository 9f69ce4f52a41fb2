import type { Fix } from '../../problems/fix';
import { changeTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposePort } from '../../stack/compose/types';
import { replacementFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const dnsrrIngressPort: Cause = {
  code: 'dnsrr-ingress-port',
  provenBy: 'docker',
  errorTexts: [/ingress mode can't be used with dnsrr mode/i],
  inFiles: checkRoundRobin,
  page: {
    title: 'The endpoint mode dnsrr does not allow ports on the routing mesh',
    what: 'The engine refuses the service.',
    rule: 'The routing mesh needs the virtual IP of a service. With `endpoint_mode: dnsrr` a service has none: its name resolves to the addresses of all tasks.',
    fix: 'Use `endpoint_mode: vip`, where `tasks.NAME` still resolves to the addresses of all tasks. Or publish the port with `mode: host`, which opens it only on the nodes that run a task.',
    example: 'ports:\n  - {target: 80, published: 8080, mode: host}',
  },
};

/** Reports dnsrr services with ingress ports: the routing mesh needs a virtual IP, and dnsrr has none (ALLOC-32). */
function checkRoundRobin({ view }: FileFacts, report: Report): void {
  for (const [name, { ports = [], deploy }] of view.services) {
    if (deploy?.endpoint_mode?.toLowerCase() !== 'dnsrr' || ports.every((port) => port.mode === 'host')) continue;
    const path = ['services', name, 'deploy', 'endpoint_mode'];
    const fixes = [changeTo(view, path, 'vip'), ...toHostMode(view, name, ports)];
    const message = say(
      'The engine refuses "{0}", because the endpoint mode dnsrr doesn’t allow ports on the routing mesh.',
      name,
    );
    const related = [{ path: ['services', name, 'ports'], message: say('These ports are published in ingress mode') }];
    report.add(view, path, 'failure', message, { fixes, related });
  }
}

function toHostMode(view: StackView, name: string, ports: readonly ComposePort[]): Fix[] {
  const path: Path = ['services', name, 'ports'];
  const list = ports.map(({ target = 0, published, protocol = 'tcp' }) => ({
    target,
    ...(published ? { published } : {}),
    protocol,
    mode: 'host',
  }));
  return [replacementFix(view, path, say('Publish the ports in host mode'), list)];
}
