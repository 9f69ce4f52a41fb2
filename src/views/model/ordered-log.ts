/** Times in wall milliseconds: the batching of lines, and the wait for slow nodes' earlier lines. */
const delays = { batch: 100, backlog: 30_000 };

interface Line {
  readonly time: number;
  readonly text: string;
}

/**
 * Writes a service's log with its backlog sorted by time. The engine sends the backlog task by task, and doesn't mark
 * its end, so the output is rewritten when an old line arrives late. New lines are only appended.
 */
export class OrderedLog {
  /** The lines written so far. They are kept only while older lines may still arrive. */
  #written: Line[] | undefined = [];
  #pending: Line[] = [];
  #latest = 0;
  #isOutOfOrder = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #backlogEnd = Date.now() + delays.backlog;

  /** `openedAt` is the cluster's time when the log was opened, in milliseconds. */
  constructor(
    private readonly output: { append(text: string): void; replace(text: string): void },
    private readonly openedAt: number,
  ) {}

  /** Adds a log line. A line without a timestamp goes after all existing lines. */
  add(text: string, timestamp?: string): void {
    const time = Date.parse(timestamp ?? '') || this.#latest;
    this.#isOutOfOrder ||= time < this.#latest && time <= this.openedAt;
    this.#latest = Math.max(this.#latest, time);
    this.#pending.push({ time, text });
    this.#timer ??= setTimeout(() => this.#write(), delays.batch);
  }

  /** Drops the lines that aren't written yet. */
  cancel(): void {
    clearTimeout(this.#timer);
  }

  #write(): void {
    const joined = (lines: readonly Line[]) => lines.map(({ text }) => `${text}\n`).join('');
    const written = this.#written?.concat(this.#pending);
    if (written && this.#isOutOfOrder) this.output.replace(joined(written.sort((a, b) => a.time - b.time)));
    else this.output.append(joined(this.#pending));
    this.#written = Date.now() < this.#backlogEnd ? written : undefined;
    this.#pending = [];
    this.#isOutOfOrder = false;
    this.#timer = undefined;
  }
}
