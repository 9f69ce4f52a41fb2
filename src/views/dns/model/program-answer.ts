// Explains the answers that a program gets, but `dig` doesn't: those from the hosts file and from a search domain.
import { hostsFilePath } from '../../../api';
import { t } from '../../model/l10n';
import type { Cause, Target } from '../protocol';
import type { Directory } from './directory';
import type { Reply } from './explanation';

export const isFromHostsFile = ({ server }: Pick<Reply, 'server'>): boolean => server === hostsFilePath;

const plain = (name: string): string => name.toLowerCase().replace(/\.$/, '');

/** Returns a sentence about the source of an answer, unless the DNS gave it for the name as typed. */
export function describeSource(name: string, reply: Reply, { era }: Directory): string | undefined {
  if (isFromHostsFile(reply))
    return era === '1.9'
      ? t('The address comes from /etc/hosts, because Docker 1.9 has no DNS server for containers.')
      : t('The address comes from /etc/hosts, so programs don’t ask the DNS.');

  const fullName = plain(reply.answers[0]?.name ?? name);
  return fullName.startsWith(`${plain(name)}.`) ? t('A search domain completes the name to {0}.', fullName) : undefined;
}

/** Explains an address that outlived its container. */
export function staleAddressCause({ address }: Target, reply: Reply, { era, isStoreOff }: Directory): Cause {
  const text = isFromHostsFile(reply)
    ? t('The line in /etc/hosts is stale: no running container has the address {0}.', address)
    : t('The DNS record is stale: no running container has the address {0}.', address);
  const brief = t('stale');
  if (era === '1.12') return { text, brief };

  const advice = isStoreOff
    ? storeOffText()
    : t('An engine that stops abruptly leaves its containers’ names behind. Start the container again.');
  return { text, brief, advice };
}

export const storeOffText = (): string =>
  t('The key-value store is off, so nodes don’t learn of containers that start or stop on other nodes.');
