import type { DnsHop } from '../../../api';
import { formatDateTime } from '../../model/age';
import type { Translate } from '../../model/l10n';

type Hop<Kind extends DnsHop['hop']> = Extract<DnsHop, { hop: Kind }>;

/** Translates the engine's fixed reasons for a DNS hop. Returns other reasons unchanged. */
export function hopReasonText(why: string, t: Translate): string {
  switch (why) {
    case 'ingress answers no names':
      return t('ingress resolves no names');
    case 'no such name':
      return t('no such name');
    case 'the name has no address of this family':
      return t('the name has no address of this family');
    case 'no address of this family: forwarded on an IPv6 network':
      return t('no address of this family: forwarded on an IPv6 network');
    case 'no container has it':
      return t('no container has it');
    case 'ndots is set: single labels are not forwarded':
      return t('ndots is set: single labels are not forwarded');
    case 'the container is on no network':
      return t('the container is on no network');
    case 'the container has internal networks only':
      return t('the container has internal networks only');
    case 'no server answered':
      return t('no server answered');
    case 'no route':
      return t('no route');
    case 'overlay of the swarm, first':
      return t('overlay network of the swarm: comes first');
    case 'ingress, after other overlays':
      return t('ingress, after other overlays');
    case "this node's own network, after overlays":
      return t("this node's own network, after overlays");
    case 'network of several hosts, kept in the key-value store':
      return t('network of several hosts, kept in the key-value store');
    case 'internal, after others':
      return t('internal, after others');
    case 'no gateway, after others':
      return t('no gateway, after others');
    case 'then by name':
      return t('then by name');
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
        'stale: the engine of {0} stopped at {1} and left {2} in {3}',
        learnedFrom,
        formatDateTime(ended),
        container,
        network,
      ),
      t(
        'goes away when the container starts again, or with {0}',
        `docker network disconnect -f ${network} ${container}`,
      ),
    ].join('; ');
  }
  if (hop.learnedFrom !== undefined) return t('written when {0} joined {1} on {2}', container, network, learnedFrom);
  if (hop.line === undefined) {
    return hop.era === '1.9'
      ? t(
          'no line has the name, and this version has no embedded DNS. The engine writes a line for each container on the same networks',
        )
      : t('no line has the name: since 1.10 the file holds only own names and links of the default bridge');
  }
  return hop.hit
    ? t('a line of the container itself: its own name, a link, or --add-host')
    : t('the line has an address of the other family');
}

/** Explains the role of the key-value store in the answer that `node` got (TALK-4). */
export function keyValueStoreText(hop: Hop<'key-value store'>, node: string, t: Translate): string {
  const { waiting } = hop;
  const stored = hop.stored
    ? t('the name is in the store')
    : !waiting
      ? t('the name is not in the store')
      : waiting.node === node
        ? t('{0} has known the name since {1}, but couldn’t write it to the store', node, formatDateTime(waiting.since))
        : t(
            '{0} has known the name since {1}, but couldn’t write it to the store, so {2} never got it',
            waiting.node,
            formatDateTime(waiting.since),
            node,
          );
  if (!hop.running)
    return `${stored}; ${t('the store has been off since {0}; nodes still use their last copy', formatDateTime(hop.since))}`;
  return hop.reachable ? stored : `${stored}; ${t('{0} can’t reach the store, and still uses its last copy', node)}`;
}
