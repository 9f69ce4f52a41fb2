import { partitionPoint } from '../../../formats/collections';
import type { Micros } from '../../runtime';

/** The times of a journal's entries, parsed lazily. */
export class EntryTimes {
  readonly #lines: readonly string[];
  readonly #first: number;
  readonly #times: Micros[] = [];

  /**
   * `lines` may grow, and its last line may be replaced by a later time. `first` is the number of entries before them.
   */
  constructor(lines: readonly string[], first = 0) {
    this.#lines = lines;
    this.#first = first;
  }

  /** Returns two counts: the journal entries before a time, and the entries up to and including that time. */
  entriesAt(time: Micros): readonly [before: number, upTo: number] {
    this.#times.length = Math.min(this.#times.length, Math.max(0, this.#lines.length - 2));
    while (this.#times.length < this.#lines.length - 1) this.#times.push(timeOf(this.#lines[this.#times.length + 1]!));
    return [
      this.#first + partitionPoint(this.#times, (t) => t < time),
      this.#first + partitionPoint(this.#times, (t) => t <= time),
    ];
  }
}

function timeOf(line: string): Micros {
  const quick = /^\{"t":(\d+)[,}]/.exec(line);
  return quick ? Number(quick[1]) : (JSON.parse(line) as { t: Micros }).t;
}
