import { isPortLabel, isRuleLabel, isServerUrlLabel } from '../../formats/proxies/traefik/labels';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { StackView } from '../../stack/checks/stack-view';
import { followsSwarm } from '../../stack/checks/watchers';
import type { ComposeService } from '../../stack/compose/types';
import type { TraefikPair } from '../../stack/proxies/pairs';
import { deployedPairsOf, isHiddenFromTraefik } from '../../stack/proxies/pairs';

/** A service with a route, in a stack whose own Traefik follows the swarm. */
export interface ProxiedService {
  readonly name: string;
  readonly service: ComposeService;
  /** The name of the stack's first Traefik. */
  readonly proxy: string;
  /** The networks of all its Traefiks. */
  readonly proxyNetworks: readonly string[];
  readonly labels: readonly TraefikPair[];
  readonly route: TraefikPair;
  /** The label with the server's port or address. */
  readonly port: TraefikPair | undefined;
}

export const listProxiedServices = memoizeByObject((view: StackView): ProxiedService[] => {
  const proxies = view.services.filter(([, service]) => followsSwarm(service));
  const [proxy] = proxies[0] ?? [];
  if (proxy === undefined) return [];

  const proxyNetworks = proxies.flatMap(([, service]) => view.networksOf(service));
  return view.services.flatMap(([name, service]) => {
    const labels = deployedPairsOf(view, name);
    const route = labels.find(isRuleLabel);
    if (!route || isHiddenFromTraefik(view, name) || proxies.some(([other]) => other === name)) return [];

    const port = labels.find((label) => isPortLabel(label) || isServerUrlLabel(label));
    return { name, service, proxy, proxyNetworks, labels, route, port };
  });
});
