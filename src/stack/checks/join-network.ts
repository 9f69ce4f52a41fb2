// The fixes for two services of a stack that share no network.

import { groupBy } from '../../formats/collections';
import { editFix, markSafe } from '../fixes/fix';
import type { Topology } from '../fixes/networks';
import { findJoinSource, indexPartners, joinNetwork, rankJoins } from '../fixes/networks';
import type { Fix } from './diagnostic';
import { say } from './diagnostic';
import type { StackNames } from './discovery/names';
import { bareName } from './discovery/names';
import { referencesIn } from './discovery/references';
import { serviceTexts } from './discovery/texts';

const topologies = new WeakMap<StackNames, Topology>();

function readTopology(names: StackNames): Topology {
  const { view } = names;
  const { services, networks } = view.config;
  const networksOf = (service: string) => view.networksOf(services[service] ?? {});
  const attachments = view.services.flatMap(([service]) =>
    networksOf(service).map((network) => ({ service, network })),
  );
  const members = groupBy(attachments, ({ network }) => network);

  const calls = view.services.flatMap(([client]) =>
    serviceTexts(view, client)
      .flatMap((text) => referencesIn(text, names))
      .flatMap(({ host }) => names.find(host).map(({ service }) => [client, service] as const)),
  );

  return {
    networksOf,
    membersOf: (network) => members.get(network)?.map(({ service }) => service) ?? [],
    partnersOf: indexPartners(calls),
    kindOf(network) {
      if (networks[network]?.external) return 'external';
      return network === 'default' ? 'default' : 'own';
    },
  };
}

/** Returns the fixes that let `client` resolve `host`, the best one first. `isSure` says that it needs to. */
export function joinFixes(names: StackNames, client: string, host: string, isSure: boolean): Fix[] {
  const { view } = names;
  const topology = topologies.get(names) ?? readTopology(names);
  topologies.set(names, topology);

  const owners = names.find(host);
  const server = owners[0]?.service ?? '';
  // An alias, or a name that ends in its network, doesn't follow the server to another network.
  const followsServer = owners.some(({ kind, called }) => kind !== 'alias' && called === bareName(host));
  const joins = rankJoins(topology, client, server).filter(({ service, network }) =>
    service === server ? followsServer : owners.some((owner) => owner.network === network),
  );

  const isInternal = (network: string) => view.config.networks[network]?.internal === true;
  const hasOneServer = owners.every(({ service }) => service === server);
  return joins.map((join) => {
    const { service, network } = join;
    const title = isInternal(network)
      ? say('Add "{1}" to the internal network "{0}"', network, service)
      : say('Add "{1}" to the network "{0}"', network, service);
    const source = findJoinSource(view, join, service === server ? client : server);
    const fix = editFix(source, title, (yaml) => joinNetwork(yaml, view, join));

    const { external, attachable, name } = view.config.networks[network] ?? {};
    const isOpen = external || attachable || name;
    const endsIsolation = isInternal(network) || topology.networksOf(service).every(isInternal);
    return markSafe(fix, isSure && hasOneServer && !isOpen && !endsIsolation);
  });
}
