import type { DnsHop, DnsReply } from '../../../api';
import { formatDateTime } from '../../model/age';
import type { Translate } from '../../model/l10n';
import type { Asker, NodeAnswer } from '../protocol';
import { dnsOutcome } from './distribution';

/**
 * Picks one container per node to repeat a DNS query. On the original container's node, that is the original. Elsewhere
 * it is the container that shares the most networks with the original, with ties broken by name. Skips nodes where no
 * container shares a network.
 */
export function askersByNode(asker: Asker, containers: readonly Asker[]): Map<string, Asker> {
  const shared = (other: Asker) => other.networks.filter((network) => asker.networks.includes(network)).length;
  const best = new Map<string, Asker>();
  for (const container of containers) {
    if (shared(container) === 0) continue;
    const known = best.get(container.node);
    const better =
      !known ||
      shared(container) > shared(known) ||
      (shared(container) === shared(known) && container.name < known.name);
    if (better) best.set(container.node, container);
  }
  return best.set(asker.node, asker);
}

/** Formats a DNS answer with its addresses sorted, so that answers can be compared. */
export function answerText(reply: Pick<DnsReply, 'silent' | 'rcode' | 'answers'>): string {
  const data = reply.silent ? [] : reply.answers.map((answer) => answer.data).sort(byOctets);
  return data.length > 0 ? data.join(', ') : dnsOutcome(reply);
}

const collator = new Intl.Collator('en', { numeric: true });
const byOctets = (a: string, b: string): number => collator.compare(a, b);

/** Describes from which node, and when, a node learned the DNS records in its answer. */
export function learnedText(hops: readonly DnsHop[], t: Translate): string {
  const records = hops.flatMap((hop) => (hop.hop === 'record' ? hop.records : []));
  return records
    .map(({ address, learnedFrom, since }) =>
      t('{0}, received from the node {1} at {2}', address, learnedFrom, formatDateTime(since).slice(11)),
    )
    .join('; ');
}

/** Marks the answers that differ from the most common answer. */
export function markDifferences(answers: readonly Omit<NodeAnswer, 'differs'>[]): NodeAnswer[] {
  const counts = new Map<string, number>();
  for (const { answer } of answers) if (answer) counts.set(answer, (counts.get(answer) ?? 0) + 1);
  const [usual] = [...counts].sort((a, b) => b[1] - a[1])[0] ?? [];
  return answers.map((row) => ({ ...row, differs: row.answer !== '' && row.answer !== usual }));
}
