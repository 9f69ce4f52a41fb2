import type { DnsReply } from '../../../api';
import type { Distribution } from '../protocol';

/** Returns a reply's rcode, `NODATA` for an empty NOERROR, or `silence`. */
export function dnsOutcome(reply: Pick<DnsReply, 'silent' | 'rcode' | 'answers'>): string {
  if (reply.silent) return 'silence';
  return reply.rcode === 'NOERROR' && reply.answers.length === 0 ? 'NODATA' : reply.rcode;
}

const collator = new Intl.Collator('en', { numeric: true });

/** Formats a DNS answer with its addresses sorted, so that answers can be compared. */
export function answerText(reply: Pick<DnsReply, 'silent' | 'rcode' | 'answers'>): string {
  const data = reply.silent ? [] : reply.answers.map((answer) => answer.data).sort(collator.compare);
  return data.length > 0 ? data.join(', ') : dnsOutcome(reply);
}

/** Counts the replies to a repeated query. Sorts addresses by how often they came first. */
export function countDnsReplies(replies: readonly DnsReply[]): Distribution {
  const addresses = new Map<string, { first: number; present: number }>();
  const others = new Map<string, number>();
  for (const reply of replies) {
    const data = reply.silent ? [] : reply.answers.map((answer) => answer.data);
    if (data.length === 0) others.set(dnsOutcome(reply), (others.get(dnsOutcome(reply)) ?? 0) + 1);
    data.forEach((address, index) => {
      const counts = addresses.get(address) ?? { first: 0, present: 0 };
      counts.present++;
      if (index === 0) counts.first++;
      addresses.set(address, counts);
    });
  }
  return {
    asked: replies.length,
    addresses: [...addresses]
      .map(([address, counts]) => ({ address, ...counts }))
      .sort((a, b) => b.first - a.first || (a.address < b.address ? -1 : 1)),
    others: [...others].map(([outcome, count]) => ({ outcome, count })),
  };
}
