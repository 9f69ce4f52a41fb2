import { say } from '../../formats/message';
import { settingFiles } from '../../stack/checks/contents';
import { usesMesh } from '../../stack/checks/discovery/traefik';
import type { StackView } from '../../stack/checks/stack-view';
import { commandAndEnvText } from '../../stack/checks/watchers';
import { traefikPairsOf } from '../../stack/proxies/pairs';
import type { Path } from '../../stack/yaml/values';
import type { Cause, TroubleOf, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

/** nginx also logs this for a path that it denies to everybody, so the line proves nothing. */
export const meshAddressRefused: UsualSymptom = {
  title: 'A server refuses a client with an address of the routing mesh',
  text: /(?:access forbidden by rule, client:|\b(?:denied|forbidden|blocked|banned|untrusted|not allowed)\b[^.]{0,40}\b(?:from|client|ip|proxy):?) ['"]?10\.(?:0|255)\.0\.\d|\b(?:host|ip|client|address) ['"]?10\.(?:0|255)\.0\.\d+['"]? is not (?:allowed|trusted|permitted)|no pg_hba\.conf entry for host "10\.(?:0|255)\.0\./i,
  question: /(?:(?:client|source|real|visitor)[-_ ]?ip|remote[-_ ]?addr|forwarded).{0,40}\b10\.(?:0|255)\.0\.\d/i,
  manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
};

export const hiddenClient: Cause = {
  code: 'hidden-client',
  // Traefik and Apache refuse an address of the default ingress network.
  errorTexts: [
    /Rejecting IP 10\.(?:0|255)\.0\.\d|"10\.(?:0|255)\.0\.\d+\\?" matched none of the trusted IPs/,
    /\[client 10\.(?:0|255)\.0\.\d+:\d+\] AH01630/,
  ],
  whileRunning: 'harms-requests',
  inFiles: checkAllowLists,
  page: {
    title: 'The allow list doesn’t see the client’s address',
    what: 'The allow list treats all clients alike. Either it refuses them all or, if it allows private addresses, it lets the whole internet in.',
    rule: 'The routing mesh replaces the address of each client with an address from the `ingress` network.',
    details: ['Logs show the wrong address too.'],
    sample: 'The routing mesh hides the client’s address: the task sees 10.0.0.2.',
    fix: 'Publish the ports of the proxy with `mode: host`, and run the proxy on each node that gets requests.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ address }: TroubleOf<'hidden-client'>) =>
      say('The routing mesh hides the client’s address: the task sees {0}.', address),
    fix: () => say('If logs or allow lists need the client’s address, publish the port with mode: host.'),
  },
};

const allowOption = /(?:allow|white)list\.?sourcerange/;
const allowRule = /\b(?:allow|deny|Require ip|src|remote_ip|client_ip)\s+(?!127\.)\d+\.\d|\bsourceRange\b/i;
/** Matches settings with which a load balancer in front forwards the client's address. */
const forwarded = /proxy_?protocol|accept-proxy|ipstrategy|real_ip_header|RemoteIPHeader|trusted_proxies/i;

/** Reports IP allow lists behind the routing mesh, which replaces the client's address with an ingress address. */
function checkAllowLists({ view, traefiks, contents }: FileFacts, report: Report): void {
  const warn = (file: StackView, path: Path, proxy: string) => {
    const message = say(
      'The routing mesh hides the client’s address from "{0}", so this allow list treats all clients alike. Publish the ports of "{0}" with "mode: host".',
      proxy,
    );
    report.add(file, path, 'warning', message, { key: true });
  };
  const proxy = traefiks
    .map(({ traefik }) => traefik)
    .find((traefik) => traefik.usesMesh && !forwarded.test(commandAndEnvText(traefik.service)));
  for (const [name, service] of view.services) {
    const labels = proxy ? traefikPairsOf(view, name) : [];
    const list = labels.find(({ option }) => allowOption.test(option));
    if (list && !labels.some(({ key }) => forwarded.test(key))) warn(list.view, list.path, proxy!.name);
    const text = usesMesh(service) ? settingFiles(view, service, contents) : '';
    if (allowRule.test(text) && !forwarded.test(text + commandAndEnvText(service)))
      warn(view, ['services', name, 'ports'], name);
  }
}
