import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import type { JournalEntry, JournalHeader, JournalSink } from './format';
import { isTimeOnly } from './format';
import type { Lines } from './lines';
import { concatLines } from './lines';
import type { Origin } from './origin';

/** The callbacks by which a journal reports write failures to its cluster. */
export interface JournalListener {
  /**
   * Called when journal entries that changed the cluster couldn't be stored. The cluster must roll back to the stored
   * entries.
   */
  lost(): void;
  /** Called with the error when writes start to fail, and with undefined when they work again. */
  troubled(trouble: Error | undefined): void;
}

/**
 * A live cluster's journal: holds the lines in memory and writes them to a sink. After a failed write it accepts no
 * line until `settle` succeeds, so the stored journal never has a gap.
 */
export class Journal {
  #lines: string[] = [];
  #header!: JournalHeader;
  #origin!: Origin;
  #sink: JournalSink | undefined;
  readonly #listener: JournalListener;
  #written: Micros = 0;
  /** The number of journal lines that have been written to storage. */
  #storedCount = 0;
  /** True if the stored lines aren't a prefix of the lines in memory, and must be replaced. */
  #outdated = false;
  /** True if the lines in memory belong to a different swarm than the stored lines. */
  #isOtherSwarm = false;
  #trouble: Error | undefined;
  #settling: Promise<void> | undefined;
  /** True if the last line records only a time, so that a later time can replace it. */
  #endsWithTime = false;
  /** A counter that increases whenever the journal's lines are replaced. */
  #edition = 0;

  constructor(sink: JournalSink | undefined, reader: JournalListener) {
    this.#sink = sink;
    this.#listener = reader;
  }

  /** The journal's starting point: the stored state or new cluster from which its entries continue. */
  get origin(): Origin {
    return this.#origin;
  }

  get header(): JournalHeader {
    return this.#header;
  }

  /**
   * The header and one line per entry, without the state between them. The array grows in place; `replace` and
   * `rollBack` create a new one.
   */
  get lines(): readonly string[] {
    return this.#lines;
  }

  /** The number of entries since the swarm was created. */
  get count(): number {
    return this.#origin.entries + this.#lines.length - 1;
  }

  /** True if the stored journal can currently be replaced with a snapshot of the state. */
  get renews(): boolean {
    return this.#sink?.renew !== undefined && this.#trouble === undefined;
  }

  /** The virtual time of the last line. */
  get written(): Micros {
    return this.#written;
  }

  /** The error that currently prevents writes. */
  get trouble(): Error | undefined {
    return this.#trouble;
  }

  /** Appends an entry, and resolves once it is stored. */
  append(entry: JournalEntry): Promise<void> {
    return this.begin(entry)(entry);
  }

  /**
   * Reserves an entry's place in the journal, and returns a function that writes the completed entry. Call that
   * function in the same tick, and append nothing in between.
   */
  begin(entry: JournalEntry): (whole: JournalEntry) => Promise<void> {
    const isTime = isTimeOnly(entry);
    if (!isTime || !this.#endsWithTime) this.#lines.push('');
    const lines = this.#lines;
    const index = lines.length - 1;
    this.#endsWithTime = isTime;
    this.#written = entry.t;
    return (whole) => {
      const line = JSON.stringify(whole);
      lines[index] = line;
      return this.#store(line, index + 1);
    };
  }

  async #store(line: string, count: number): Promise<void> {
    const edition = this.#edition;
    if (this.#trouble) throw this.#trouble;
    try {
      await this.#sink?.append(line);
    } catch (error) {
      if (edition === this.#edition) this.#fail(error);
      throw error;
    }
    if (edition === this.#edition) this.#storedCount = Math.max(this.#storedCount, count);
  }

  /** Replaces all lines. A failed write is reported as `trouble`, and doesn't prevent the replacement. */
  async replace(
    header: JournalHeader,
    origin: Origin,
    entries: readonly string[],
    written: Micros,
    { anew = false }: { readonly anew?: boolean } = {},
  ): Promise<void> {
    this.#isOtherSwarm ||= anew;
    const history = Math.max(header.history ?? 0, this.#header?.history ?? 0) + 1;
    this.#take({ ...header, history }, origin, entries, written);
    this.#storedCount = 0;
    this.#outdated = true;
    await this.#settle().catch((error) => this.#fail(error));
  }

  /** Continues a journal that is already stored, without rewriting it. */
  continueFrom(header: JournalHeader, origin: Origin, entries: readonly string[], written: Micros): void {
    this.#take(header, origin, entries, written);
    this.#storedCount = this.#lines.length;
  }

  /**
   * Drops the journal lines that precede a state which the sink has stored, and makes that state the starting point.
   * While writes are pending, it returns false and changes nothing.
   */
  shorten(header: JournalHeader, origin: Origin): boolean {
    if (this.#trouble || this.#outdated || this.#storedCount < this.#lines.length) return false;
    const entries = this.#lines.slice(1 + origin.entries - this.#origin.entries);
    // If no entries remain, the journal ends at the state's time. Otherwise keep its end time, because a time-only
    // entry from before the state may have been replaced by a later one.
    this.continueFrom(header, origin, entries, entries.length > 0 ? this.#written : origin.t);
    return true;
  }

  #take(header: JournalHeader, origin: Origin, entries: readonly string[], written: Micros): void {
    this.#edition++;
    this.#header = header;
    this.#origin = origin;
    this.#lines = [JSON.stringify(header), ...entries];
    this.#written = written;
    this.#endsWithTime = /^\{"t":\d+\}$/.test(entries.at(-1) ?? '');
  }

  /** Returns the whole journal up to the current time, for export. */
  whole(now: Micros): Lines {
    const [head = '', ...entries] = this.#lines;
    return concatLines(
      [head],
      this.#origin.state,
      entries,
      now - this.#written >= millisecond ? [JSON.stringify({ t: now })] : [],
    );
  }

  /**
   * Replaces the sink's journal with a state of this moment. Lines appended from now on follow the state. Rejects on
   * failure.
   */
  async renew(header: JournalHeader, state: Lines): Promise<void> {
    if (!this.#sink?.renew || this.#trouble) throw this.#trouble ?? new Error('nothing is kept');
    const whole = { ...header, history: this.#header.history ?? 0 };
    const keep = this.#origin.requests > 0 || this.#lines.some((line) => /^\{"t":\d+,"node":/.test(line));
    await this.#sink.renew(concatLines([JSON.stringify(whole)], state), { keep });
  }

  /** Drops the journal lines that haven't been stored. */
  rollBack(): readonly string[] {
    this.#edition++;
    this.#lines = this.#lines.slice(0, this.#storedCount);
    this.#endsWithTime = false;
    return this.#lines;
  }

  /** Retries the failed writes. Rejects if they still fail. */
  settle(): Promise<void> {
    if (!this.#trouble) return Promise.resolve();
    this.#settling ??= this.#settle().finally(() => {
      this.#settling = undefined;
    });
    return this.#settling;
  }

  async #settle(): Promise<void> {
    const sink = this.#sink;
    if (this.#outdated || !sink?.resume) {
      const { length } = this.#lines;
      const [head = '', ...entries] = this.#lines;
      await sink?.replace(concatLines([head], this.#origin.state, entries), { anew: this.#isOtherSwarm });
      this.#isOtherSwarm = false;
      this.#storedCount = length;
    } else {
      await sink.resume();
      while (this.#storedCount < this.#lines.length) {
        await sink.append(this.#lines[this.#storedCount]!);
        this.#storedCount++;
      }
    }
    this.#outdated = false;
    if (!this.#trouble) return;
    this.#trouble = undefined;
    this.#listener.troubled(undefined);
  }

  /** Closes the sink. From now on, lines are kept only in memory. */
  async release(): Promise<void> {
    const sink = this.#sink;
    this.#sink = undefined;
    this.#storedCount = this.#lines.length;
    if (this.#trouble) this.#listener.troubled(undefined);
    this.#trouble = undefined;
    await sink?.close?.();
  }

  #fail(error: unknown): void {
    if (this.#trouble) return;
    this.#trouble = error instanceof Error ? error : new Error(String(error));
    this.#listener.troubled(this.#trouble);
    const changed = this.#lines.slice(this.#storedCount).some((line) => /^\{"t":\d+,"(node|of)"/.test(line));
    if (changed && !this.#outdated) this.#listener.lost();
  }
}
