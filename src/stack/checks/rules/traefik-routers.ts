// Finds the routers that Traefik never serves: those of a service that isn't enabled, and those with another's name.
import { groupBy } from '../../../formats/collections';
import { isEnableLabel, isRuleLabel, parseTraefikKey } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import { memoizeByObject } from '../../../simulation/runtime/once';
import { unsetText } from '../../compose/interpolate';
import { editFix } from '../../fixes/fix';
import { labelFix } from '../../fixes/labels';
import type { RouterOwner } from '../../fixes/routers';
import { listRouterNames, rankOwners, renameRouterIn } from '../../fixes/routers';
import type { TraefikPair } from '../../proxies/pairs';
import { deployedPairsOf, traefikPairsOf } from '../../proxies/pairs';
import type { TraefikSetup } from '../../proxies/traefik-setup';
import { hasSwarmProvider, isRead, readersOf } from '../../proxies/traefik-setup';
import type { Fix } from '../diagnostic';
import { say } from '../diagnostic';
import type { Neighbours } from '../discovery/neighbours';
import type { StackView } from '../stack-view';
import { isHiddenFromTraefik } from './labels';

interface RoutedService extends RouterOwner {
  readonly view: StackView;
  readonly labels: readonly TraefikPair[];
  readonly rules: readonly TraefikPair[];
}

const listRouted = memoizeByObject((view: StackView) =>
  view.services.flatMap(([key, { deploy }]): RoutedService | [] => {
    const labels = deploy?.labels && deploy.replicas !== 0 ? deployedPairsOf(view, key) : [];
    const rules = labels.filter((label) => label.kind === 'routers' && isRuleLabel(label));
    if (rules.length === 0 || isHiddenFromTraefik(view, key)) return [];

    return { view, stack: view.name, key, fullName: view.fullName(key) ?? key, labels, rules };
  }),
);

/** Groups the stacks by the keys of their labels, in lower case, so that only those with a clash have to be read. */
const indexLabels = memoizeByObject(({ stacks }: Neighbours) => {
  const index = new Map<string, Set<StackView>>();
  for (const view of stacks)
    for (const key of view.services.flatMap(([, { deploy }]) => Object.keys(deploy?.labels ?? {})))
      index.set(key.toLowerCase(), (index.get(key.toLowerCase()) ?? new Set<StackView>()).add(view));
  return index;
});

const routerOf = ({ protocol, name }: TraefikPair): string => `${protocol}.${name}`;

/** Returns each router's likely original within one stack. */
const indexOriginals = memoizeByObject((view: StackView) => {
  const all = listRouted(view).flatMap((owner) => owner.rules.map((rule) => ({ ...owner, rule })));
  const groups = [...groupBy(all, ({ rule }) => routerOf(rule))];
  return new Map(groups.map(([router, same]) => [router, rankOwners(same, same[0]?.rule.name ?? '')[0]]));
});

function findOriginal(rule: TraefikPair, neighbours: Neighbours) {
  const stacks = [...(indexLabels(neighbours).get(rule.key.toLowerCase()) ?? [])];
  const owners = stacks.flatMap((view) => indexOriginals(view).get(routerOf(rule)) ?? []);
  return rankOwners(owners, rule.name)[0];
}

const listUsedNames = memoizeByObject(
  (neighbours: Neighbours) => new Set([...indexLabels(neighbours).keys()].map((key) => parseTraefikKey(key)?.name)),
);

export function checkTraefikRouters(
  view: StackView,
  report: Report,
  all: readonly TraefikSetup[],
  neighbours: Neighbours,
): void {
  for (const own of listRouted(view)) {
    const { setups, isNear } = readersOf(view, view.config.services[own.key] ?? {}, all);

    if (isRead(own.labels, setups)) checkNames(own, report, setups, neighbours);
    else if (isNear && setups.every((setup) => setup.source !== 'unread' && hasSwarmProvider(setup)))
      reportNotEnabled(own, report);
  }
}

function reportNotEnabled({ view, key, rules: [rule] }: RoutedService, report: Report): void {
  // A label on the containers has its own finding.
  if (!rule || traefikPairsOf(view, key).some(isEnableLabel)) return;

  const message = say('Traefik ignores "{0}", because it reads only services with the label traefik.enable=true.', key);
  const fixes = [labelFix(rule.view, rule.path.slice(0, -1), 'traefik.enable', 'true')];
  report.add(rule.view, rule.path, 'warning', 'route-not-enabled', message, { fixes });
}

function checkNames(own: RoutedService, report: Report, setups: readonly TraefikSetup[], neighbours: Neighbours): void {
  // Two proxies may each read one of the services.
  if (setups.length > 1) return;

  for (const rule of own.rules.filter(({ name }) => !name.includes(unsetText))) {
    const first = findOriginal(rule, neighbours);
    if (!first || first.rule.value === rule.value || !isRead(first.labels, setups)) continue;
    if (!runBeside(own, first, neighbours)) continue;

    const message = say(
      '"{0}" has a router named "{1}" too, with another rule, so Traefik drops both. Give each router its own name.',
      first.view === own.view ? first.key : first.fullName,
      rule.name,
    );
    const to = listRouterNames(own, rule.name).find((name) => !listUsedNames(neighbours).has(name.toLowerCase()));
    report.add(rule.view, rule.path, 'warning', 'copied-router', message, { fixes: renamingFixes(own, rule, to) });
  }
}

/** True if two services share a network, so that one proxy probably reads both. */
function runBeside(own: RoutedService, other: RoutedService, neighbours: Neighbours): boolean {
  const isOneStack = own.view === other.view;
  const networksOf = ({ view, key }: RoutedService) =>
    view
      .networksOf(view.config.services[key] ?? {})
      .flatMap((network) => (isOneStack ? network : (view.networkName(network) ?? [])));

  return (
    networksOf(own).some((network) => networksOf(other).includes(network)) &&
    (isOneStack || neighbours.stacksBeside(own.view).includes(other.view))
  );
}

/** A fix edits one file, so a router whose labels are in several has none. */
function renamingFixes({ key, labels }: RoutedService, { view, path, name: from }: TraefikPair, to?: string): Fix[] {
  if (to === undefined || labels.some((label) => label.name === from && label.view !== view)) return [];

  const title = say('Rename the router "{0}" of {1} to "{2}"', from, key, to);
  return [editFix(view.sourceOf(path), title, (yaml) => renameRouterIn(yaml, path.slice(0, -1), { from, to }))];
}
