// The networks on which services expect Traefik, and the names among them that are slips of the pen.

import { disablesTraefik, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { closestSpelling } from '../../formats/spelling';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { networksOf } from '../convert/objects';

/** True if a service's labels ask Traefik 2 or 3 for a route. */
export function wantsTraefik({ deploy }: ComposeService): boolean {
  const labels = readTraefikLabels(deploy?.labels);
  return !labels.some(disablesTraefik) && labels.some(({ kind }) => kind === 'routers' || kind === 'services');
}

const isProxy = ({ image = '' }: ComposeService): boolean => imageFacts(image).family?.value === 'traefik';

const digits = /\d+/g;

/** Returns the name that differs from `name` by a character or two. Numbered names differ on purpose. */
export function nearName(name: string, names: Iterable<string>): string | undefined {
  const others = [...names].filter((other) => other.replace(digits, '') !== name.replace(digits, ''));
  return closestSpelling(name, others, name.length > 4 ? 2 : 1);
}

/** Maps each of the names in `uses` to a near one that is used more often. */
export function rarerSpellings(uses: readonly string[]): Map<string, string> {
  const counts = [...Map.groupBy(uses, (name) => name)].map(([name, { length }]) => ({ name, length }));
  return new Map(
    counts.flatMap(({ name, length }) => {
      const commoner = counts.filter((other) => other.length > length).map((other) => other.name);
      const meant = nearName(name, commoner);
      return meant === undefined ? [] : [[name, meant] as const];
    }),
  );
}

/**
 * Maps the external networks that are misspelt to the proxy's network. Only a service that asks for a route and
 * shares no network with a proxy counts. If the stacks have no proxy, its network is the one that more services name.
 */
export function misspeltNetworks(config: ComposeConfig): Map<string, string> {
  const nameOf = (key: string) => config.networks[key]?.name ?? key;
  const externalOf = (service: ComposeService) =>
    networksOf(service)
      .filter((key) => config.networks[key]?.external)
      .map(nameOf);

  const services = Object.values(config.services);
  const routed = services.filter(wantsTraefik);
  const ofProxies = new Set(services.filter(isProxy).flatMap(networksOf).map(nameOf));
  if (ofProxies.size === 0) return rarerSpellings(routed.flatMap(externalOf));

  const apart = routed.filter((service) => !networksOf(service).some((key) => ofProxies.has(nameOf(key))));
  return new Map(
    apart.flatMap(externalOf).flatMap((name) => {
      const meant = nearName(name, ofProxies);
      return meant === undefined ? [] : [[name, meant] as const];
    }),
  );
}
