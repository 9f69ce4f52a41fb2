import { profiles } from '../../api';
import { wgetOfLocalhost } from '../../observation/localhost';
import { hasTrait } from '../../simulation/daemon/images/facts';
import { isOlderVersion } from '../../simulation/daemon/images/releases';
import { changePartTo } from '../../stack/checks/change-to';
import { settingFiles } from '../../stack/checks/contents';
import { describedImage } from '../../stack/checks/discovery/served-ports';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import { commandAndEnvText } from '../../stack/checks/watchers';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const localhostIpv6: Cause = {
  code: 'localhost-ipv6',
  whileRunning: 'settled',
  inFiles: checkLocalhostProbes,
  page: {
    title: 'The health check connects to localhost over IPv6',
    what: 'If the server listens only on IPv4, the health check can’t connect. Docker then stops each task as unhealthy, although the server works.',
    rule: 'Since Docker 26, `localhost` also has the address `::1` in containers. Alpine’s `wget` connects to that address, and tries no other.',
    fix: 'Write `127.0.0.1` in place of `localhost`.',
    example: 'healthcheck:\n  test: wget -qO- http://127.0.0.1/ || exit 1',
  },
};

/**
 * Matches a server setting or a health check that implies IPv4 only. Caddy's admin port 2019 is open on 127.0.0.1 only.
 */
const onlyIPv4 = /\b(?:bind|address|addr)[\s=:"']+(?:127\.|tcp4)|\bListen \d+\.|localhost:2019\b/i;

/**
 * Reports health checks in which Alpine's wget requests `localhost`: it connects to `::1` and tries no other address.
 */
function checkLocalhostProbes({ view, engine, contents }: FileFacts, report: Report): void {
  // Skip older engines, on which a container's loopback interface has no IPv6 address.
  if (!profiles[engine].checksNetworks) return;
  for (const [name, service] of view.services) {
    const { test = [], disable } = service.healthcheck ?? {};
    if (disable || !wgetOfLocalhost.test(test.join(' ')) || !isAlpine(service)) continue;
    // GNU's wget goes on to 127.0.0.1.
    if (serviceFacts(service).programs?.value.added.includes('wget')) continue;
    if (
      Object.entries(service.sysctls ?? {}).some(([key, value]) => /(?:all|lo)\.disable_ipv6=1/.test(`${key}=${value}`))
    )
      continue;
    const settings = `${commandAndEnvText(service)} ${settingFiles(view, service, contents)}`;
    if (/\[::1?\]|[\s=]::(?:\s|$)/.test(settings)) continue;
    if (hasIPv6(service) && isStock(service) && !onlyIPv4.test(`${settings} ${test.join(' ')}`)) continue;
    const text = serviceTexts(view, name, 'healthcheck').find(({ text }) => /\blocalhost\b/.test(text));
    if (!text) continue;
    // In a command's list form, `wget` and the address are separate strings.
    const part = { offset: text.text.indexOf('localhost', text.text.indexOf('wget')), length: 'localhost'.length };
    const message = say(
      'Alpine’s wget connects to ::1 for "localhost", so the health check of "{0}" fails if its server listens on IPv4 only. Use 127.0.0.1.',
      name,
    );
    const fixes = changePartTo(view, text.path, part, '127.0.0.1');
    // An application that is merely built on Alpine chooses its own addresses, so it gets only a hint.
    const isLikely = namesAlpine(service) && !hasIPv6(service);
    report.add(view, text.path, isLikely ? 'warning' : 'note', message, { part, fixes });
  }
}

const namesAlpine = ({ image = '' }: ComposeService): boolean => image.includes('alpine');
const isAlpine = (service: ComposeService): boolean =>
  namesAlpine(service) || describedImage(service)?.base === 'alpine';

/** Returns true if the image's server listens on IPv6. The nginx image enables IPv6 only for its default site. */
function hasIPv6(service: ComposeService): boolean {
  const { configs = [], volumes = [] } = service;
  const isDualStack = hasTrait(serviceFacts(service), 'ipv6');
  return isDualStack && ![...configs, ...volumes].some(({ target }) => target?.startsWith('/etc/nginx'));
}

/**
 * Returns true if a known image starts with its default setup. nginx enables IPv6 in a start script, which must edit a
 * file as root.
 */
function isStock(service: ComposeService): boolean {
  const { entrypoint, command: [program = 'nginx'] = [], user, read_only } = service;
  if (!describedImage(service) || entrypoint) return false;
  const { family, version } = serviceFacts(service);
  if (family?.value !== 'nginx') return true;
  return program === 'nginx' && !user && !read_only && !isOlderVersion(version?.value ?? '', '1.18');
}
