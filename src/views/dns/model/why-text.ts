import type { DnsHop } from '../../../api';
import { quoteIfNeeded } from '../../../formats/words';
import { formatDateTime } from '../../model/age';
import type { Translate } from '../../model/l10n';

type Hop<Kind extends DnsHop['hop']> = Extract<DnsHop, { hop: Kind }>;

/** Translates the engine's fixed reasons for a DNS hop. Returns other reasons unchanged. */
export function hopReasonText(why: string, t: Translate): string {
  switch (why) {
    case 'ingress answers no names':
      return t('the ingress network has no DNS names');
    case 'no such name':
      return t('no such name');
    case 'the name has no address of this family':
      return t('the name has no address of the requested IP version');
    case 'no address of this family: forwarded on an IPv6 network':
      return t(
        'the name has no address of the requested IP version, and on an IPv6 network the engine then forwards the query to an external DNS server',
      );
    case 'no container has it':
      return t('no container has this address');
    case 'ndots is set: single labels are not forwarded':
      return t('the option ndots is set, so names without a dot aren’t forwarded to outside DNS servers');
    case 'the container is on no network':
      return t('the container is on no network');
    case 'the container has internal networks only':
      return t('the container has internal networks only');
    case 'no server answered':
      return t('no DNS server answered');
    case 'no route':
      return t('no route');
    case 'overlay of the swarm, first':
      return t('the DNS searches the swarm’s overlay networks first');
    case 'ingress, after other overlays':
      return t('the DNS searches the ingress network after the other overlay networks');
    case "this node's own network, after overlays":
      return t('the DNS searches local networks after overlay networks');
    case 'network of several hosts, kept in the key-value store':
      return t('this network spans several hosts, which share its DNS records through a key-value store');
    case 'internal, after others':
      return t('the DNS searches internal networks after other networks');
    case 'no gateway, after others':
      return t('the DNS first searches the networks that have a gateway');
    case 'then by name':
      return t('networks with the same DNS priority are searched in alphabetical order');
    default:
      return why;
  }
}

/** Translates the reasons for a network's position in the search order. */
export function searchOrderText(place: string, t: Translate): string {
  return place
    .split('; ')
    .map((reason) => {
      const [, priority] = /^priority (-?\d+)$/.exec(reason) ?? [];
      return priority === undefined ? hopReasonText(reason, t) : t('priority {0}', priority);
    })
    .join('; ');
}

/** Explains the role of the hosts file in a DNS answer (TALK-3). */
export function hostsText(hop: Hop<'hosts-file'>, t: Translate): string {
  const { container = '', network = '', learnedFrom = '', ended } = hop;
  if (hop.stale && ended !== undefined) {
    return [
      t(
        'stale record: the engine on {0} stopped at {1} without removing {2} from the network {3}',
        learnedFrom,
        formatDateTime(ended),
        container,
        network,
      ),
      t(
        'the record disappears when the container starts again, or when you run {0}',
        `docker network disconnect -f ${quoteIfNeeded(network)} ${quoteIfNeeded(container)}`,
      ),
    ].join('; ');
  }
  if (hop.learnedFrom !== undefined)
    return t(
      'the engine added this line to /etc/hosts when {0} joined the network {1} on {2}',
      container,
      network,
      learnedFrom,
    );
  if (hop.line === undefined) {
    return hop.era === '1.9'
      ? t(
          'the name isn’t in /etc/hosts, and this Docker version has no embedded DNS. That file lists only the containers that share a network with this one',
        )
      : t(
          'the name isn’t in /etc/hosts: since Docker 1.10, that file has only the container’s own names and its links on the default bridge',
        );
  }
  return hop.hit
    ? t('programs use this line. Docker writes such lines for the container’s own name, a link or an --add-host option')
    : t('the entry in /etc/hosts doesn’t have the requested IP version (IPv4 or IPv6)');
}

/** Explains the role of the key-value store in the answer that `node` got (TALK-4). */
export function keyValueStoreText(hop: Hop<'key-value store'>, node: string, t: Translate): string {
  const { waiting } = hop;
  const stored = hop.stored
    ? t('the key-value store has a DNS record for this name')
    : !waiting
      ? t('the key-value store has no DNS record for this name')
      : waiting.node === node
        ? t(
            'the node {0} has had this DNS record since {1}, but couldn’t write it to the key-value store',
            node,
            formatDateTime(waiting.since),
          )
        : t(
            'the node {0} has had this DNS record since {1}, but couldn’t write it to the key-value store, so {2} never received it',
            waiting.node,
            formatDateTime(waiting.since),
            node,
          );
  if (!hop.running)
    return `${stored}; ${t('the key-value store has been off since {0}; nodes still use their cached records', formatDateTime(hop.since))}`;
  return hop.reachable
    ? stored
    : `${stored}; ${t('{0} can’t reach the key-value store, and still uses its cached records', node)}`;
}
