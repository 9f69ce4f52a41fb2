// The services whose labels define routers of Traefik.
import { isRuleLabel } from '../../formats/proxies/traefik/labels';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { StackView } from '../../stack/checks/stack-view';
import type { RouterOwner } from '../../stack/fixes/routers';
import type { TraefikPair } from '../../stack/proxies/pairs';
import { deployedPairsOf, isHiddenFromTraefik } from '../../stack/proxies/pairs';

export interface RoutedService extends RouterOwner {
  readonly view: StackView;
  readonly labels: readonly TraefikPair[];
  readonly rules: readonly TraefikPair[];
}

export const listRouted = memoizeByObject((view: StackView) =>
  view.services.flatMap(([key, { deploy }]): RoutedService | [] => {
    const labels = deploy?.labels && deploy.replicas !== 0 ? deployedPairsOf(view, key) : [];
    const rules = labels.filter((label) => label.kind === 'routers' && isRuleLabel(label));
    if (rules.length === 0 || isHiddenFromTraefik(view, key)) return [];

    return { view, stack: view.name, key, fullName: view.fullName(key) ?? key, labels, rules };
  }),
);
