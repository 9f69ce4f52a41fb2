import { parseTraefikKey } from '../../formats/proxies/traefik/labels';
import type { Fix } from '../../problems/fix';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { Neighbours } from '../../stack/checks/discovery/neighbours';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { editFix } from '../../stack/fixes/fix';
import { listRouterNames, rankOwners, renameRouterIn } from '../../stack/fixes/routers';
import type { TraefikPair } from '../../stack/proxies/pairs';
import type { TraefikSetup } from '../../stack/proxies/traefik-setup';
import { isRead, readersOf } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { proxyError } from './proxy-error';
import type { RoutedService } from './routers';
import { listRouted } from './routers';

export const copiedRouter: Cause = {
  code: 'copied-router',
  level: 'harm',
  provenBy: 'files',
  errorTexts: [/router defined multiple times/i],
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  inFiles: checkRouters,
  page: {
    title: 'Two services define different routers with one name',
    what: 'Both routes answer 404, and Traefik logs "defined multiple times with different configurations".',
    rule: 'The names of routers are shared by all stacks that one Traefik reads. Docker adds no prefix to them.',
    fix: 'Rename one router, and Traefik’s service of the same name.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.blog.rule=Host(`blog.test`)',
  },
};

function checkRouters({ view, traefiks, neighbours }: FileFacts, report: Report): void {
  for (const own of listRouted(view)) {
    const { setups } = readersOf(view, view.config.services[own.key] ?? {}, traefiks);
    if (isRead(own.labels, setups)) checkNames(own, report, setups, neighbours);
  }
}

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
  const groups = [...Map.groupBy(all, ({ rule }) => routerOf(rule))];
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

function checkNames(own: RoutedService, report: Report, setups: readonly TraefikSetup[], neighbours: Neighbours): void {
  // Two proxies may each read one of the services.
  if (setups.length > 1) return;

  for (const rule of own.rules.filter(({ name }) => !hasUnknownPart(name))) {
    const first = findOriginal(rule, neighbours);
    if (!first || first.rule.value === rule.value || !isRead(first.labels, setups)) continue;
    if (!runBeside(own, first, neighbours)) continue;

    const message = say(
      '"{0}" has a router named "{1}" too, with another rule, so Traefik drops both. Give each router its own name.',
      first.view === own.view ? first.key : first.fullName,
      rule.name,
    );
    const to = listRouterNames(own, rule.name).find((name) => !listUsedNames(neighbours).has(name.toLowerCase()));
    report.add(rule.view, rule.path, 'harm', message, { fixes: renamingFixes(own, rule, to) });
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
