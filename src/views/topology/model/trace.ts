import type { DnsHop, HopPlace, LabDnsResponse, LabHttpResponse } from '../../../api';
import { troubleCauses } from '../../dns/model/causes';
import { traceText } from '../../dns/model/trace-text';
import type { ClusterState } from '../../model/cluster-state';
import { outcomeText } from '../../model/http-outcome';
import { t } from '../../model/l10n';
import { hostname } from '../../model/rows/node-rows';
import type { Path, Stop } from '../protocol';
import type { Keys } from './keys';

/** Finds the keys of the objects that a trace's hops name, by name or address. */
export class KeyLookup {
  readonly #nodes = new Map<string, number>();
  readonly #networks = new Map<string, number>();
  readonly #addresses = new Map<string, number>();
  readonly #vips = new Map<string, number>();
  readonly #ports = new Map<string, number>();
  readonly #containers = new Map<string, number>();
  readonly #keys: Keys;

  constructor({ nodes, networks, services, tasks, containers }: ClusterState, keys: Keys) {
    this.#keys = keys;
    const host = (address: string) => address.replace(/\/\d+$/, '');
    for (const node of nodes.values()) this.#nodes.set(hostname(node), keys.find(node.ID));
    for (const network of networks.values()) this.#networks.set(network.Name, keys.find(network.Id));
    for (const { ID, Endpoint } of services.values()) {
      for (const { Addr, NetworkID } of Endpoint.VirtualIPs ?? []) {
        if (!Addr) continue;
        this.#addresses.set(host(Addr), keys.find(ID));
        this.#vips.set(host(Addr), keys.find(NetworkID));
      }
      for (const { PublishedPort, Protocol = 'tcp' } of Endpoint.Ports ?? [])
        this.#ports.set(`${PublishedPort}/${Protocol}`, keys.find(ID));
    }
    for (const { ID, Status, NetworksAttachments = [] } of tasks.values()) {
      if (Status.State !== 'running') continue;
      for (const { Addresses = [] } of NetworksAttachments)
        for (const address of Addresses) this.#addresses.set(host(address), keys.find(ID));
    }
    for (const { Id, Names, NetworkSettings } of containers.values()) {
      for (const name of Names) this.#containers.set(name.replace(/^\//, ''), keys.find(Id));
      for (const { IPAddress } of Object.values(NetworkSettings.Networks))
        if (IPAddress) this.#addresses.set(IPAddress, keys.find(Id));
    }
  }

  node = (name: string | undefined): number => this.#nodes.get(name ?? '') ?? 0;
  network = (name: string | undefined): number => this.#networks.get(name ?? '') ?? 0;
  address = (address: string | undefined): number => this.#addresses.get(address ?? '') ?? 0;
  /** Returns the key of a VIP's network. */
  networkOf = (vip: string): number => this.#vips.get(vip) ?? 0;
  port = (port: string): number => this.#ports.get(port) ?? 0;
  /** Returns a container's key. A task's container has the task's ID at the end of its name. */
  container = (name: string): number =>
    this.#keys.find(/\.([0-9a-z]{25})$/.exec(name)?.[1]) || (this.#containers.get(name) ?? 0);
}

/** Shortens `web.1.<task>` to `web.1`, since the diagram shows which task is meant. */
const withoutIDs = (text: string): string => text.replace(/\.[0-9a-z]{25}\b/g, '');

/**
 * Builds one step of a traced path. `on` says where its service is drawn: a network's key, or `portsRail` for the row
 * of published ports.
 */
const stop = (text: Pick<Stop, 'title' | 'detail' | 'outcome'>, keys: readonly number[], on = 0): Stop => ({
  title: text.title,
  detail: withoutIDs(text.detail),
  outcome: text.outcome,
  keys: keys.filter((key) => key !== 0),
  on,
});

/** Converts a DNS query's trace to a path in the diagram. */
export function dnsPath(question: string, { reply, trace, troubles }: LabDnsResponse, keyLookup: KeyLookup): Path {
  const addresses = reply.answers.map(({ data }) => data).join(', ');
  return {
    title: question,
    good: !reply.silent && reply.rcode === 'NOERROR' && reply.answers.length > 0,
    outcome: reply.silent ? t('no answer') : `${reply.rcode} ${addresses}`.trim(),
    causes: troubleCauses(troubles),
    stops: dnsStops(trace, keyLookup),
  };
}

function dnsStops(hops: readonly DnsHop[], keyLookup: KeyLookup): Stop[] {
  const [first] = hops;
  const asker = first?.hop === 'ask' ? keyLookup.container(first.container) : 0;
  const texts = traceText(hops, t);
  return hops.map((hop, index) => {
    const text = texts[index]!;
    switch (hop.hop) {
      case 'resolver':
        return stop(text, [keyLookup.node(hop.node)]);
      case 'network':
        return stop(text, [keyLookup.network(hop.network)]);
      case 'record': {
        const found = hop.records.map(({ address }) => keyLookup.address(address));
        return stop(text, found, keyLookup.network(hop.network));
      }
      case 'candidate':
      case 'order':
      case 'forward':
      case 'key-value store':
        return stop(text, []);
      default:
        return stop(text, [asker]);
    }
  });
}

/** The key that stands for the row of published ports, in place of a network's key. */
const portsRail = -1;

/** Converts an HTTP request's trace to a path, starting with its DNS lookup. */
export function httpPath(url: string, response: LabHttpResponse, keyLookup: KeyLookup): Path {
  const { outcome, status = 0, dns = [], hops, places = [] } = response;
  const good = outcome === 'answer' && status < 400;
  const stops = hops.map((text, index) =>
    httpStop(text, places[index] ?? {}, keyLookup, !good && index === hops.length - 1),
  );
  return {
    title: url,
    good,
    outcome: outcomeText(response),
    causes: troubleCauses(response.troubles),
    stops: [...lookup(dns, keyLookup), ...stops],
  };
}

/** Keeps only the main stops of a DNS lookup, since a request already has many hops. */
function lookup(dns: readonly DnsHop[], keyLookup: KeyLookup): Stop[] {
  const stops = dnsStops(dns, keyLookup);
  return stops.filter((_, index) => ['ask', 'resolver', 'record'].includes(dns[index]!.hop));
}

function httpStop(text: string, place: HopPlace, keyLookup: KeyLookup, isMiss: boolean): Stop {
  const { node, port = '', network, container = '', address = '' } = place;
  const keys = [
    keyLookup.port(port),
    keyLookup.node(node),
    keyLookup.network(network),
    keyLookup.container(container),
    keyLookup.address(address),
  ];
  const on = port ? portsRail : keyLookup.networkOf(address);
  return stop({ title: withoutIDs(text), detail: '', outcome: isMiss ? 'miss' : 'step' }, keys, on);
}
