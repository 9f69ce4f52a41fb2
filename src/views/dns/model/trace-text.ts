import type { DnsHop } from '../../../api';
import type { Translate } from '../../model/l10n';
import type { TraceLine } from '../protocol';
import { hopReasonText, hostsText, keyValueStoreText, searchOrderText } from './why-text';

export type { Translate };

function list(values: readonly string[], none: string): string {
  return values.length > 0 ? values.join(', ') : none;
}

/** Lists networks in DNS search order, with the reason for each position, or a single reason if all share it. */
function orderText({ networks, places = [] }: Extract<DnsHop, { hop: 'resolver' }>, t: Translate): string {
  if (networks.length < 2 || places.length === 0) return list(networks, t('none'));
  const why = places.map((place) => searchOrderText(place, t));
  if (new Set(why).size === 1) return `${networks.join(', ')} (${why[0]})`;
  return networks.map((network, index) => `${network} (${why[index]})`).join(', ');
}

/** Formats the hops of a DNS lookup as readable lines (TALK-8). */
export function traceText(hops: readonly DnsHop[], t: Translate): TraceLine[] {
  const [ask] = hops;
  const container = ask?.hop === 'ask' ? ask.container.replace(/(\.[0-9a-z]{25})+$/, '') : '';
  const node = ask?.hop === 'ask' ? ask.node : '';
  return hops.map((hop) => ({ ...lineOf(hop, node, t), place: placeOf(hop, container, node, t) }));
}

/** Names the place of a DNS hop: the container, its node's engine, or outside the swarm. */
function placeOf(hop: DnsHop, container: string, node: string, t: Translate): string {
  switch (hop.hop) {
    case 'ask':
    case 'resolv.conf':
    case 'socket':
    case 'redirect':
    case 'hosts-file':
    case 'answer':
      return t('Container {0}', container);
    case 'forward':
      return t('Outside of the swarm');
    default:
      return t('Engine of {0}', node);
  }
}

function lineOf(hop: DnsHop, node: string, t: Translate): TraceLine {
  switch (hop.hop) {
    case 'ask':
      return {
        outcome: 'step',
        title: t('The container sends a query'),
        detail: t('{0} on {1} asks for the {3} record of {2}', hop.container, hop.node, hop.name, hop.type),
      };
    case 'resolv.conf':
      return {
        outcome: 'step',
        title: '/etc/resolv.conf',
        detail: [
          `nameserver ${list(hop.nameservers, '-')}`,
          ...(hop.search.length ? [`search ${hop.search.join(' ')}`] : []),
          ...(hop.options.length ? [`options ${hop.options.join(' ')}`] : []),
        ].join('; '),
      };
    case 'socket':
      return {
        outcome: 'step',
        title: t('DNS server address in the container'),
        detail: t('{0} in the network namespace {1}', hop.address, hop.sandbox.slice(0, 12)),
      };
    case 'redirect':
      return {
        outcome: 'step',
        title: t('Redirected by iptables'),
        detail: t(
          'The DNS query to {0} is redirected to {1}, where Docker’s DNS server listens in the container’s network namespace',
          hop.from,
          hop.to,
        ),
      };
    case 'resolver':
      return {
        outcome: 'step',
        title: t('Embedded DNS of {0}', hop.node),
        detail: t('searches the container’s networks in this order: {0}', orderText(hop, t)),
      };
    case 'candidate':
      return {
        outcome: 'step',
        title: t('Parsing the name'),
        detail:
          hop.network === undefined
            ? t('the DNS server looks for {0} in all of the container’s networks', hop.host)
            : t('the DNS server looks for {0} in the network {1}', hop.host, hop.network),
      };
    case 'network':
      return {
        outcome: hop.hit ? 'hit' : 'miss',
        title: t('Network {0}', hop.network),
        detail:
          (hop.hit ? t('has a DNS record for {0}', hop.name) : t('has no DNS record for {0}', hop.name)) +
          (hop.why ? `: ${hopReasonText(hop.why, t)}` : ''),
      };
    case 'record':
      return {
        outcome: 'hit',
        title: kindText(hop.kind, t),
        detail: hop.records
          .map((record) =>
            record.since === ''
              ? record.address
              : t(
                  '{0}, received from the node {1} at {2}',
                  record.address,
                  record.learnedFrom,
                  record.since.slice(11, 19),
                ),
          )
          .join('; '),
      };
    case 'order':
      return {
        outcome: 'step',
        title: t('Order of the addresses'),
        detail:
          hop.how === 'shuffled'
            ? t('the addresses are shuffled for each query: {0}', hop.addresses.join(', '))
            : t('there is only one address: {0}', hop.addresses.join(', ')),
      };
    case 'forward':
      return {
        outcome: hop.outcome === 'NOERROR' ? 'hit' : 'miss',
        title: t('Forwarded'),
        detail: [
          t('to {0}: {1}', list(hop.servers, t('no server')), hop.outcome) +
            (hop.why ? ` (${hopReasonText(hop.why, t)})` : ''),
          ...(hop.attempts ?? []).map(
            ({ server, outcome, why, tookMilliseconds }) =>
              `${server}: ${outcome}${why ? ` (${hopReasonText(why, t)})` : ''}, ${Math.round(tookMilliseconds)} ms`,
          ),
        ].join('; '),
      };
    case 'hosts-file':
      return {
        outcome: hop.hit && !hop.stale ? 'hit' : 'miss',
        title: '/etc/hosts',
        detail:
          (hop.line === undefined ? '' : `${hop.lineNumber}: ${hop.line.replace('\t', ' ')}; `) + hostsText(hop, t),
      };
    case 'key-value store':
      return { outcome: hop.stored ? 'hit' : 'miss', title: hop.store, detail: keyValueStoreText(hop, node, t) };
    case 'answer':
      return {
        outcome: hop.rcode === 'NOERROR' ? 'hit' : 'miss',
        title: t('Answer'),
        detail:
          hop.rcode === 'silence'
            ? t('no reply: the client waits until it times out')
            : `${hop.rcode} ${hop.addresses.join(', ')}`.trim(),
      };
  }
}

function kindText(kind: Extract<DnsHop, { hop: 'record' }>['kind'], t: Translate): string {
  switch (kind) {
    case 'service VIP':
      return t('The answer is the service’s virtual IP, not a container’s address');
    case 'service tasks':
      return t('The answer lists the addresses of the service’s tasks');
    case 'container':
      return t('The answer is the container’s own address');
    case 'alias':
      return t('The name matches a network alias');
    case 'link':
      return t('The name matches a link (--link) of this container');
    case 'pointer':
      return t('Reverse lookup of the address');
  }
}
