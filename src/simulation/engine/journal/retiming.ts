import type { Micros } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { EngineResponse } from '../http';
import { countPrunedObjects } from './entries';
import type { JournalEntry, RequestEntry } from './format';

/**
 * The pauses between the retries of a replayed request. They start at `first`, double while below `last`, and add up to
 * 40 seconds.
 */
const pauses = { first: 10 * millisecond, last: 21 * second };
/**
 * Once this many requests have failed in a replay, later requests aren't retried, because they probably depend on the
 * failed ones.
 */
const mostLost = 3;
/**
 * Matches requests that a replay doesn't retry. Some address a running process, which a stored state doesn't include.
 * The others lose their contents when secrets are removed for sharing.
 */
const transient = /\/(?:resize|attach|auth)(?:\?|$)|\/lab\//;

/**
 * Delays replayed requests until they succeed as they originally did. A replay's timing can differ in another release,
 * or when commands in containers restart. A request that now comes too early, such as `volume rm` after `service rm`,
 * is delayed together with all later entries.
 */
export class Retiming {
  /** The entries with the times at which they were replayed. */
  readonly entries: JournalEntry[] = [];
  /** The requests that succeeded originally but failed in the replay, with the engine's error messages. */
  readonly lost: string[] = [];
  /** The total virtual time by which retries have delayed the replay. */
  delay: Micros = 0;
  #pause = pauses.first;
  #pruned = 0;

  /** Takes the next entry, and returns it with its new time. */
  next(entry: JournalEntry): JournalEntry {
    this.#pause = pauses.first;
    this.#pruned = 0;
    this.entries.push({ ...entry, t: entry.t + this.delay });
    return this.entries.at(-1)!;
  }

  /**
   * Checks a replayed request's synchronous response. Returns the entry with a later time if it must be retried, or
   * else undefined.
   */
  retry(entry: RequestEntry, answer: EngineResponse): RequestEntry | undefined {
    const { accepted, pruned = 0, method, path } = entry;
    this.#pruned += countPrunedObjects(answer);
    if ((answer.status < 400 && this.#pruned >= pruned) || transient.test(path)) return undefined;
    if (method === 'DELETE' && answer.status === 404) return undefined;
    if (accepted && this.#pause < pauses.last && this.lost.length < mostLost) {
      const later = { ...entry, t: entry.t + this.#pause };
      this.delay += this.#pause;
      this.#pause *= 2;
      this.entries[this.entries.length - 1] = later;
      return later;
    }
    // Earlier releases didn't record whether a removal succeeded. Such a removal is only reported, because a retry
    // could remove an object that the user still has.
    if (accepted ?? method === 'DELETE') {
      const { message = `${this.#pruned} of ${pruned} were removed` } = (answer.json ?? {}) as { message?: string };
      this.lost.push(`${method} ${path.split('?')[0]}: ${message}`);
      this.entries[this.entries.length - 1] = { ...entry, accepted: false };
    }
    return undefined;
  }
}
