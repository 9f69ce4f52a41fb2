// The fixes for two services of a stack that share no network.

import { isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import type { Fix } from '../../problems/fix';
import { memoizeByObject } from '../../simulation/runtime/once';
import { editFix, markSafe } from '../fixes/fix';
import { findNetworkSlip, isDeclaredNetwork } from '../fixes/misspelt-networks';
import type { Join, Topology } from '../fixes/networks';
import { findJoinSource, indexPartners, joinNetwork, rankJoins } from '../fixes/networks';
import type { StackNames } from './discovery/names';
import { bareName } from './discovery/names';
import { referencesIn } from './discovery/references';
import { serviceTexts } from './discovery/texts';
import { say } from './file-problem';
import type { StackView } from './stack-view';
import { followsSwarm } from './watchers';

const findProxies = memoizeByObject(({ services }: StackView) =>
  services.flatMap(([name, service]) => (followsSwarm(service) ? name : [])),
);

const readTopology = memoizeByObject((names: StackNames): Topology => {
  const { view } = names;
  const { services, networks } = view.config;
  const networksOf = (service: string) => view.networksOf(services[service] ?? {});
  const attachments = view.services.flatMap(([service]) =>
    networksOf(service).map((network) => ({ service, network })),
  );
  const byNetwork = [...Map.groupBy(attachments, ({ network }) => network)];
  const members = new Map(byNetwork.map(([network, all]) => [network, all.map(({ service }) => service)]));

  const calls = view.services.flatMap(([client]) =>
    serviceTexts(view, client)
      .flatMap((text) => referencesIn(text, names))
      .flatMap(({ host }) => names.find(host).map(({ service }) => [client, service] as const)),
  );

  const routed = view.services.filter(([, { deploy }]) => readTraefikLabels(deploy?.labels).some(isRuleLabel));
  const routes = findProxies(view).flatMap((proxy) => routed.map(([server]) => [proxy, server] as const));

  return {
    networksOf,
    membersOf: (network) => members.get(network) ?? [],
    partnersOf: indexPartners([...calls, ...routes]),
    kindOf(network) {
      if (networks[network]?.external) return 'external';
      return network === 'default' ? 'default' : 'own';
    },
  };
});

/** Returns the fixes that let `client` resolve `host`, the best one first. `isSure` says that it needs to. */
export function joinFixes(names: StackNames, client: string, host: string, isSure: boolean): Fix[] {
  const { view } = names;
  const topology = readTopology(names);

  const owners = names.find(host);
  const server = owners[0]?.service ?? '';
  // An alias, or a name that ends in its network, doesn't follow the server to another network.
  const followsServer = owners.some(({ kind, called }) => kind !== 'alias' && called === bareName(host));
  const joins = rankJoins(topology, client, server).filter(({ service, network }) =>
    service === server ? followsServer : owners.some((owner) => owner.network === network),
  );

  // Without an image, a service is only an override's part, and its base file may have the network.
  const isWhole = [client, server].every((service) => view.config.services[service]?.image);
  const hasOneServer = owners.every(({ service }) => service === server);
  return toFixes(view, joins, client, server, (join) => {
    const { external, attachable, name, internal } = view.config.networks[join.network] ?? {};
    const wasIsolated = topology.networksOf(join.service).every((own) => view.config.networks[own]?.internal);
    const meetsProxy = findProxies(view).some((proxy) => topology.networksOf(proxy).includes(join.network));
    const changesReach = meetsProxy || external || attachable || name || internal || wasIsolated;
    return isSure && isWhole && hasOneServer && !changesReach;
  });
}

/** Returns the fixes that let a proxy reach a service. They are unsafe, because the outside then reaches it too. */
export const proxyJoinFixes = (names: StackNames, proxy: string, server: string): Fix[] =>
  toFixes(names.view, rankJoins(readTopology(names), proxy, server, true), proxy, server, () => false);

/** A misspelt network is corrected first, and no other service joins it or an undeclared one. */
function toFixes(
  view: StackView,
  joins: Join[],
  client: string,
  server: string,
  isSafe: (join: Join) => boolean,
): Fix[] {
  const slip = findNetworkSlip(view, server, client) ?? findNetworkSlip(view, client, server);
  const fixes = joins
    .filter(({ network }) => network !== slip?.network && isDeclaredNetwork(view, network))
    .map((join) => markSafe(toFix(view, join, client, server), !slip && isSafe(join)));

  return slip ? [slip.fix, ...fixes] : fixes;
}

function toFix(view: StackView, join: Join, client: string, server: string): Fix {
  const { service, network } = join;
  const title = view.config.networks[network]?.internal
    ? say('Add "{1}" to the internal network "{0}"', network, service)
    : say('Add "{1}" to the network "{0}"', network, service);

  const source = findJoinSource(view, join, service === server ? client : server);
  return editFix(source, title, (yaml) => joinNetwork(yaml, view, join));
}
