import type { DnsHop } from '../../../api';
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
      return t('the name has no address of this IP version');
    case 'no address of this family: forwarded on an IPv6 network':
      return t('no address of this IP version, so the query is forwarded (IPv6 network)');
    case 'no container has it':
      return t('no container has this address');
    case 'ndots is set: single labels are not forwarded':
      return t('ndots is set, so names without a dot aren’t forwarded');
    case 'the container is on no network':
      return t('the container is on no network');
    case 'the container has internal networks only':
      return t('the container has internal networks only');
    case 'no server answered':
      return t('no server answered');
    case 'no route':
      return t('no route');
    case 'overlay of the swarm, first':
      return t('swarm overlay network, searched first');
    case 'ingress, after other overlays':
      return t('ingress network, searched after other overlays');
    case "this node's own network, after overlays":
      return t('local network, searched after overlays');
    case 'network of several hosts, kept in the key-value store':
      return t('multi-host network, kept in the key-value store');
    case 'internal, after others':
      return t('internal network, searched after the others');
    case 'no gateway, after others':
      return t('network without a gateway, searched after the others');
    case 'then by name':
      return t('then in alphabetical order');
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
        `docker network disconnect -f ${network} ${container}`,
      ),
    ].join('; ');
  }
  if (hop.learnedFrom !== undefined)
    return t('added to /etc/hosts when {0} joined {1} on {2}', container, network, learnedFrom);
  if (hop.line === undefined) {
    return hop.era === '1.9'
      ? t(
          'the name isn’t in /etc/hosts, and this Docker version has no embedded DNS. The engine adds a line to that file for each container on the same networks',
        )
      : t(
          'the name isn’t in /etc/hosts: since Docker 1.10, that file has only the container’s own names and its links on the default bridge',
        );
  }
  return hop.hit
    ? t('an entry in /etc/hosts for the container’s own name, a link, or --add-host')
    : t('the entry in /etc/hosts has an address of the other IP version');
}

/** Explains the role of the key-value store in the answer that `node` got (TALK-4). */
export function keyValueStoreText(hop: Hop<'key-value store'>, node: string, t: Translate): string {
  const { waiting } = hop;
  const stored = hop.stored
    ? t('the name is in the key-value store')
    : !waiting
      ? t('the name is not in the key-value store')
      : waiting.node === node
        ? t(
            '{0} has known the DNS name since {1}, but couldn’t write it to the key-value store',
            node,
            formatDateTime(waiting.since),
          )
        : t(
            '{0} has known the DNS name since {1}, but couldn’t write it to the key-value store, so {2} never got it',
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
