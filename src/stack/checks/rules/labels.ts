import { disablesTraefik, isNetworkLabel, isTraefikKey } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import { unsetText } from '../../compose/interpolate';
import { editFix } from '../../fixes/fix';
import { moveRouteLabels } from '../../fixes/labels';
import { traefikPairsOf, valueOffsetOf } from '../../proxies/pairs';
import type { TraefikSetup } from '../../proxies/traefik-setup';
import { hasContainerProvider, hasSwarmProvider } from '../../proxies/traefik-setup';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import { followsSwarm } from './watchers';

export function isHiddenFromTraefik(view: StackView, service: string): boolean {
  return traefikPairsOf(view, service).some(disablesTraefik);
}

/** Checks that Traefik's network label uses the network's full name in the cluster. */
export function checkNetworkLabels(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    if (isHiddenFromTraefik(view, name)) continue;
    for (const label of traefikPairsOf(view, name).filter(isNetworkLabel)) {
      const text = label.value;
      if (text === '' || text.includes(unsetText)) continue;

      const joined = view.networksOf(service);
      const isNamed = joined.some((network) => {
        const real = view.networkName(network);
        return real === undefined ? text !== network && text.endsWith(`_${network}`) : real === text;
      });
      if (isNamed) continue;
      const part = { offset: valueOffsetOf(label), length: text.length };
      const message = joined.includes(text)
        ? say(
            'Docker adds the stack’s name as a prefix to this network’s name. Use "{0}".',
            `${view.name ?? 'STACK'}_${text}`,
          )
        : say('This label names the network "{1}", but "{0}" isn’t on that network.', name, text);
      const meant = joined.includes(text) && view.networkName(text);
      const fixes = meant ? changePartTo(label.view, label.path, part, meant) : [];
      report.add(label.view, label.path, 'warning', 'wrong-network-label', message, { part, fixes });
    }
  }
}

/** Reports proxy labels on containers: in a swarm, proxies read the labels of services. */
export function checkLabelPlaces(view: StackView, report: Report, setups: readonly TraefikSetup[]): void {
  const follows = setups.some((setup) => hasSwarmProvider(setup) || followsSwarm(setup.traefik.service));
  const readsContainers = setups.some(hasContainerProvider);

  for (const [name, { labels = {}, deploy }] of view.services) {
    const own = Object.keys(labels).find((key) => key.startsWith('com.df.') || isTraefikKey(key));
    if (!own || Object.keys(deploy?.labels ?? {}).some((key) => key.startsWith(own.split('.')[0]!))) continue;
    // Allow container labels if a Traefik outside swarm mode may read them, which works even for swarm tasks.
    if (!own.startsWith('com.df.') && (readsContainers || (!follows && !deploy))) continue;
    const severity = own.startsWith('com.df.') || follows ? 'warning' : 'note';
    const message = say(
      'The label "{0}" is on the containers of "{1}", but in a swarm, proxies read the labels of services. Move it to "deploy.labels".',
      own,
      name,
    );
    const path = ['services', name, 'labels'];
    const title = say('Move the labels of {0} under "deploy"', name);
    const move = editFix(view.sourceOf(path), title, (yaml) => moveRouteLabels(yaml, ['services', name]));
    report.add(view, path, severity, 'misplaced-labels', message, { key: true, fixes: [move] });
  }
}
