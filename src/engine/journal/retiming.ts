import type { Micros } from '../../sim';
import { millisecond, second } from '../../sim';
import type { EngineResponse } from '../http';
import { prunedBy } from './entries';
import type { JournalEntry, RequestEntry } from './format';

/** The pauses between the attempts at a request double, and add up to 40 seconds. */
const pauses = { first: 10 * millisecond, last: 21 * second };
/** After so many lost requests, the next ones probably depend on them: they get one attempt. */
const mostLost = 3;
/** These belong to a process, which no state keeps, or lose their contents when a swarm is shared. */
const transient = /\/(?:resize|attach|auth)(?:\?|$)|\/lab\//;

/**
 * Keeps a replay true to what clients were told, although its timing differs: in another release, or because commands in containers
 * start again. A request that succeeded and now comes too early, as `volume rm` after `service rm`, waits. So do all later entries.
 */
export class Retiming {
  /** The entries as they were played. */
  readonly entries: JournalEntry[] = [];
  /** Requests that have no effect any more, with the engine's reasons. */
  readonly lost: string[] = [];
  /** The sum of all waits. */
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

  /** The next attempt at a request that got this answer at once; undefined when there is none. */
  retry(entry: RequestEntry, answer: EngineResponse): RequestEntry | undefined {
    const { accepted, pruned = 0, method, path } = entry;
    this.#pruned += prunedBy(answer);
    if ((answer.status < 400 && this.#pruned >= pruned) || transient.test(path)) return undefined;
    if (method === 'DELETE' && answer.status === 404) return undefined;
    if (accepted && this.#pause < pauses.last && this.lost.length < mostLost) {
      const later = { ...entry, t: entry.t + this.#pause };
      this.delay += this.#pause;
      this.#pause *= 2;
      this.entries[this.entries.length - 1] = later;
      return later;
    }
    // Earlier releases didn't note whether a removal succeeded. Another attempt could remove what the user still has.
    if (accepted ?? method === 'DELETE') {
      const { message = `${this.#pruned} of ${pruned} were removed` } = (answer.json ?? {}) as { message?: string };
      this.lost.push(`${method} ${path.split('?')[0]}: ${message}`);
      this.entries[this.entries.length - 1] = { ...entry, accepted: false };
    }
    return undefined;
  }
}
