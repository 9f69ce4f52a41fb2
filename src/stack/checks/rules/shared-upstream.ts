import type { Report } from '../../../rules/check/report';
import { likelySoftware } from '../../../simulation/daemon/images/facts';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import type { FileContents } from './files';
import { settingFiles } from './proxy-paths';

/** Returns the host and port of a `proxy_pass`, or undefined for an IP address or an unresolved variable. */
function upstreamOf(url: string): { readonly host: string; readonly key: string } | undefined {
  const [, scheme, host, port] = /^(https?):\/\/([\w.-]+)(?::(\d+))?(?:$|\/|\$(?:request_)?uri)/.exec(url) ?? [];
  if (host === undefined || /^[\d.]+$/.test(host)) return undefined;
  return { host, key: `${host.toLowerCase()}:${port ?? (scheme === 'https' ? 443 : 80)}` };
}

/**
 * Reports a `proxy_pass` variable that nginx never resolves again, because another `proxy_pass` names the same host and
 * port directly (DISC-115).
 */
export function checkSharedUpstreams(view: StackView, report: Report, contents: FileContents): void {
  for (const [name, service] of contents.size > 0 ? view.services : []) {
    if (likelySoftware(serviceFacts(service)).family !== 'nginx') continue;
    const text = settingFiles(view, service, contents).replace(/["']/g, '');
    const groups = [...text.matchAll(/\bupstream\s+([\w.-]+)/g)].map(([, group]) => group);
    const values = [...text.matchAll(/\bset\s+\$(\w+)\s+([^\s;]+)\s*;/g)];
    const passes = [...text.matchAll(/\bproxy_pass\s+([^\s;]+)/g)];
    const fixed = new Set(passes.flatMap(([, url = '']) => (url.includes('$') ? [] : (upstreamOf(url)?.key ?? []))));
    const hosts = passes.flatMap(({ 1: url = '', index }) => {
      const filled = url.replace(/\$\{(\w+)\}|\$(\w+)/g, (whole, braced, plain) => {
        const given = values.filter(([, variable]) => variable === (braced ?? plain));
        return (given.findLast((value) => value.index < index) ?? given[0])?.[2] ?? whole;
      });
      const place = upstreamOf(url) ? undefined : upstreamOf(filled);
      return place && fixed.has(place.key) && !groups.includes(place.host) ? place.host : [];
    });
    for (const host of new Set(hosts)) {
      const message = say(
        'One proxy_pass uses the host name "{0}" instead of a variable, so nginx resolves that name only once, even for the lines that use a variable. Use the variable in each proxy_pass to "{0}".',
        host,
      );
      report.add(view, ['services', name], 'warning', 'stale-upstream', message, { key: true, host });
    }
  }
}
