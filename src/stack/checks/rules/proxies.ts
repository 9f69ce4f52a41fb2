import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import { say } from '../diagnostic';
import { isServed } from '../discovery/served-ports';
import type { ServiceText } from '../discovery/texts';
import { serviceTexts } from '../discovery/texts';
import type { Report } from '../report';
import type { StackView } from '../stack-view';
import { isHiddenFromTraefik } from './labels';
import { followsSwarm } from './watchers';

export const routeLabel = /^traefik\.(?:(?:http|tcp|udp)\.routers\.[^.]+\.rule|(?:[\w-]+\.)?frontend\.rule)$/i;
const portLabel =
  /^traefik\.(?:(?:http|tcp|udp)\.services\.[^.]+\.loadbalancer\.server\.(?:port|url)|(?:[\w-]+\.)?port)$/i;

const entryPointLabel = /^traefik\.(?:http|tcp|udp)\.routers\.[^.]+\.entrypoints$/i;

/** Returns the entry points in these proxies' flags. A Traefik configured by flags reads no configuration file. */
function entryPointsOf(proxies: readonly (readonly [string, ComposeService])[]): readonly string[] {
  return proxies.flatMap(([, { command = [] }]) =>
    command.flatMap((word) => /^--entrypoints\.([^.=]+)/i.exec(word)?.[1]?.toLowerCase() ?? []),
  );
}

function checkEntryPoints(
  view: StackView,
  report: Report,
  labels: readonly ServiceText[],
  known: readonly string[],
): void {
  if (known.length === 0) return;
  for (const { key, text, path, offset } of labels) {
    if (!entryPointLabel.test(key)) continue;
    for (const { 0: name, index } of text.matchAll(/[^\s,]+/g)) {
      // The entry point `traefik` needs no flag, because it is built in for the dashboard.
      if (['traefik', ...known].includes(name.toLowerCase()) || name.includes(unsetText)) continue;
      const all = [...new Set(known)].join(', ');
      const message = say(
        'Traefik has no entry point "{0}", so "{1}" gets no requests. Its entry points are {2}.',
        name,
        path[1]!,
        all,
      );
      const part = { offset: offset + index, length: name.length };
      report.add(view, path, 'warning', 'unknown-entry-point', message, { part });
    }
  }
}

/**
 * Checks that a stack's Traefik can reach each labelled service: they share a network, and a label names a served port.
 */
export function checkProxies(view: StackView, report: Report): void {
  const proxies = view.services.filter(([, service]) => followsSwarm(service));
  const [proxy] = proxies;
  if (!proxy) return;
  const near = new Set(proxies.flatMap(([, service]) => view.networksOf(service)));
  for (const [name, service] of view.services) {
    const labels = serviceTexts(view, name, 'label').filter(({ path }) => path[2] === 'deploy');
    const route = labels.find(({ key }) => routeLabel.test(key));
    if (!route || isHiddenFromTraefik(view, name) || proxies.some(([proxyName]) => proxyName === name)) continue;
    if (!view.networksOf(service).some((network) => near.has(network))) {
      const message = say('"{0}" can’t reach "{1}", because they share no network.', proxy[0], name);
      report.add(view, ['services', name], 'warning', 'no-shared-network', message, { key: true });
    }
    checkEntryPoints(view, report, labels, entryPointsOf(proxies));
    const port = labels.find(({ key }) => portLabel.test(key));
    if (!port) {
      const message = say(
        'In a swarm, Traefik needs a label with the port of "{0}". Without it, no request arrives.',
        name,
      );
      report.add(view, route.path, 'warning', 'missing-port-label', message);
      continue;
    }
    // Omits the labels, so that the port label doesn't count as proof that the service listens on that port.
    const { labels: _, deploy: __, ...rest } = service;
    const served = /^\d+$/.test(port.text) ? isServed(rest, Number(port.text)) : { answers: true as const };
    if (served.answers || port.text.includes(unsetText)) continue;
    const message =
      served.by === 'exposing'
        ? say(
            '"{0}" doesn’t listen on {1}. According to its settings in this file, the right port is {2}.',
            name,
            port.text,
            served.inside,
          )
        : say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', name, port.text, served.inside);
    const part = { offset: port.offset, length: port.text.length };
    report.add(view, port.path, 'warning', 'port-not-served', message, { part });
  }
}
