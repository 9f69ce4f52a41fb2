import { isPortLabel, isRuleLabel, isServerUrlLabel } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import { labelFix, namePortLabel } from '../../fixes/labels';
import { deployedPairsOf, valueOffsetOf } from '../../proxies/pairs';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackNames } from '../discovery/names';
import { isServed } from '../discovery/served-ports';
import { serviceFacts } from '../effective-service';
import { proxyJoinFixes } from '../join-network';
import type { StackView } from '../stack-view';
import { isHiddenFromTraefik } from './labels';
import { followsSwarm } from './watchers';

/**
 * Checks that a stack's Traefik can reach each labelled service: they share a network, and a label names a served port.
 */
export function checkProxies(view: StackView, report: Report, names: StackNames): void {
  const proxies = view.services.filter(([, service]) => followsSwarm(service));
  const [proxy] = proxies;
  if (!proxy) return;
  const near = new Set(proxies.flatMap(([, service]) => view.networksOf(service)));
  for (const [name, service] of view.services) {
    const labels = deployedPairsOf(view, name);
    const route = labels.find(isRuleLabel);
    if (!route || isHiddenFromTraefik(view, name) || proxies.some(([proxyName]) => proxyName === name)) continue;
    if (!view.networksOf(service).some((network) => near.has(network))) {
      const message = say('"{0}" can’t reach "{1}", because they share no network.', proxy[0], name);
      report.add(view, ['services', name], 'warning', 'no-shared-network', message, {
        key: true,
        fixes: proxyJoinFixes(names, proxy[0], name),
      });
    }
    const port = labels.find((label) => isPortLabel(label) || isServerUrlLabel(label));
    if (!port) {
      const message = say(
        'In a swarm, Traefik needs a label with the port of "{0}". Without it, no request arrives.',
        name,
      );
      const key = namePortLabel(labels, route);
      const ports = serviceFacts(service).ports?.value ?? [];
      const fixes = key ? ports.map((one) => labelFix(route.view, route.path.slice(0, -1), key, String(one))) : [];
      report.add(route.view, route.path, 'warning', 'missing-port-label', message, { fixes });
      continue;
    }
    // Omits the labels, so that the port label doesn't count as proof that the service listens on that port.
    const { labels: _, deploy: __, ...rest } = service;
    const served = /^\d+$/.test(port.value) ? isServed(rest, Number(port.value)) : { answers: true as const };
    if (served.answers || port.value.includes(unsetText)) continue;
    const message =
      served.by === 'exposing'
        ? say(
            '"{0}" doesn’t listen on {1}. According to its settings in this file, the right port is {2}.',
            name,
            port.value,
            served.inside,
          )
        : say('"{0}" doesn’t listen on {1}. Its image listens on {2}.', name, port.value, served.inside);
    const part = { offset: valueOffsetOf(port), length: port.value.length };
    const fixes = changePartTo(port.view, port.path, part, String(served.inside));
    report.add(port.view, port.path, 'warning', 'port-not-served', message, { part, fixes });
  }
}
