import { say } from '../../formats/message';
import { peersNamedIn } from '../../observation/peers';
import { readConfigTexts } from '../../observation/settings';
import { imageFacts, likelySoftware } from '../../simulation/daemon/images/facts';
import { settingFiles } from '../../stack/checks/contents';
import { serviceFacts } from '../../stack/checks/effective-service';
import type { StackView } from '../../stack/checks/stack-view';
import type { Cause, TroubleOf } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';

export const cachedAddress: Cause = {
  code: 'cached-address',
  level: 'harm',
  provenBy: 'files',
  inFiles: checkNginx,
  suggestedBy: /\(113: .*, upstream: /,
  test: testAddress,
  page: {
    title: 'nginx keeps the address of a task that no longer exists',
    what: 'After an update or a crash of the backend service, nginx answers 502 or 504 until you restart nginx.',
    rule: 'nginx looks up the names in its settings once. `tasks.NAME` and `dnsrr` give addresses of tasks, and each new task has a different address.',
    sample: 'nginx resolved web at startup and still uses 10.0.1.7, but the name no longer resolves to this address.',
    details: ['It is harm if the name resolves to tasks. A virtual IP lasts as long as its service.'],
    fix: 'Use the virtual IP of the service. Or let nginx look up the name again: add `resolver 127.0.0.11 valid=5s`, and use a variable for the host name in each `proxy_pass`.',
    manual: 'network-troubles.md#proxies',
  },
  onTrace: {
    explain: ({ proxy, name, address }: TroubleOf<'cached-address'>) =>
      say(
        '{0} resolved {1} at startup and still uses {2}, but the name no longer resolves to this address.',
        proxy,
        name,
        address,
      ),
    fix: ({ proxy, setting }: TroubleOf<'cached-address'>) =>
      say("Reload the proxy {0}, or let it look up the backend's name again at run time: {1}", proxy, setting),
  },
};

function checkNginx(facts: FileFacts, report: Report): void {
  const { view, contents } = facts;
  for (const [name, service] of contents.size > 0 ? view.services : []) {
    if (likelySoftware(serviceFacts(service)).family !== 'nginx') continue;

    const text = settingFiles(view, service, contents);
    checkUpstreams(facts, report, name, text);
    checkSharedUpstreams(view, report, name, text.replace(/["']/g, ''));
  }
}

/**
 * Reports nginx upstreams that resolve to task IPs. nginx resolves names once at startup, and only a virtual IP
 * outlives the tasks.
 */
function checkUpstreams({ view, names }: FileFacts, report: Report, name: string, text: string): void {
  const upstreams = [...text.matchAll(/\bupstream\s+([\w.-]+)/g)].map(([, upstream]) => upstream);
  for (const [, directive, host = '', rest = ''] of text.matchAll(
    /\b(\w+_pass|server)\s+(?:\w+:\/\/)?([\w.-]+)([^;{]*);/g,
  )) {
    const [target] = names.find(host);
    if (!target || /\$|\bresolve\b/.test(rest) || (directive !== 'server' && upstreams.includes(host))) continue;
    const mode = view.config.services[target.service]!.deploy?.endpoint_mode?.toLowerCase();
    if (mode !== 'dnsrr' && !host.startsWith('tasks.') && target.kind !== 'hostname') continue;
    const message = say(
      'nginx looks up "{0}" once, and keeps the addresses of tasks that no longer exist. Use a virtual IP, or add "resolver 127.0.0.11" and put the name into a variable.',
      host,
    );
    report.add(view, ['services', name], 'harm', message, { key: true, host });
  }
}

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
function checkSharedUpstreams(view: StackView, report: Report, name: string, text: string): void {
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
    report.add(view, ['services', name], 'warning', message, { key: true, host });
  }
}

const resolverDirective = /^[^#\n]*\bresolver\s/m;

function testAddress({ holder, client, host, address }: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  if (!address) return 'ruled-out';

  const { Name, TaskTemplate } = client.Spec;
  const settings = readConfigTexts(client, swarm.configs).join('\n');
  const meant = peersNamedIn(host ?? settings, client, swarm);
  const isReused = holder.kind === 'near' && meant.length > 0 && !holder.servers.some((one) => meant.includes(one));
  if (holder.kind !== 'vacant' && !isReused) return 'ruled-out';

  const isNginx = likelySoftware(imageFacts(TaskTemplate.ContainerSpec?.Image)).family === 'nginx';
  const looksUpOnce = isNginx && settings !== '' && !resolverDirective.test(settings) && !settings.includes(address);
  // On an attachable network, a container of another node may have the address.
  const isGone = holder.kind === 'vacant' && (host || holder.formerTask || !holder.network.Attachable);
  if (looksUpOnce && meant.length > 0 && isGone)
    return {
      confirmed: say(
        '{0} calls {1}, which no service or task has any more. nginx looks up a name only when it starts.',
        Name,
        address,
      ),
      fix: say(
        'Restart {0} now. To prevent this, add "resolver 127.0.0.11 valid=5s", and put the host name of each proxy_pass into a variable.',
        Name,
      ),
    };

  return {
    undecided: say(
      '{0} may have kept the address {1} from an earlier lookup. See whether its restart ends the errors.',
      Name,
      address,
    ),
    odds: isNginx ? 'likely' : undefined,
  };
}
