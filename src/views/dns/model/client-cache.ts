import type { DnsReply } from '../../../api';
import type { Micros } from '../../../simulation/runtime';
import { second } from '../../../simulation/runtime';

/**
 * The ways in which clients cache DNS answers. C libraries don't (glibc only with nscd, musl never). A JVM does for 30
 * seconds, or forever with a security manager. A caching resolver follows the TTL.
 */
export const clientCaches = ['none', 'glibc', 'musl', 'jvm', 'jvm-forever', 'ttl'] as const;
export type ClientCache = (typeof clientCaches)[number];

/** The JVM's `networkaddress.cache.ttl` and `networkaddress.cache.negative.ttl`, in seconds. */
const jvm = { positive: 30, negative: 10 } as const;

/** Returns how many seconds a client caches a reply, or 0. */
export function cacheSeconds(cache: ClientCache, reply: DnsReply): number {
  const found = !reply.silent && reply.rcode === 'NOERROR' && reply.answers.length > 0;
  switch (cache) {
    case 'jvm':
      return found ? jvm.positive : jvm.negative;
    case 'jvm-forever':
      return found ? Number.POSITIVE_INFINITY : jvm.negative;
    case 'ttl':
      return found ? Math.min(...reply.answers.map(({ ttl }) => ttl)) : 0;
    default:
      return 0;
  }
}

export interface CachedReply {
  readonly reply: DnsReply;
  readonly at: Micros;
  /** The expiry time, or Infinity. */
  readonly until: number;
}

/** The DNS caches of clients, by kind of client and container. Entries expire in cluster time. */
export class ClientCaches {
  readonly #replies = new Map<string, CachedReply>();

  /** Returns the cached reply, unless it has expired or the clock was set back. */
  get(key: string, now: Micros): CachedReply | undefined {
    const kept = this.#replies.get(key);
    if (kept && kept.at <= now && now < kept.until) return kept;
    this.#replies.delete(key);
    return undefined;
  }

  put(key: string, cache: ClientCache, reply: DnsReply, now: Micros): void {
    const seconds = cacheSeconds(cache, reply);
    if (seconds > 0) this.#replies.set(key, { reply, at: now, until: now + seconds * second });
  }

  clear(): void {
    this.#replies.clear();
  }
}

export function cacheKey(
  cache: ClientCache,
  { from, name, type }: { from: string; name: string; type: string },
): string {
  return JSON.stringify([cache, from, name.toLowerCase().replace(/\.$/, ''), type]);
}
