import type { Micros } from '../../../runtime';
import { millisecond } from '../../../runtime';
import { CheckLog } from './check-log';

export type LogStream = 'stdout' | 'stderr';

export interface LogLine {
  readonly time: Micros;
  readonly stream: LogStream;
  /** The text without its line ending. */
  readonly text: string;
  /** True if the line has no line ending yet and may continue in the next write. */
  readonly partial?: true;
}

export interface LogQuery {
  readonly stdout: boolean;
  readonly stderr: boolean;
  /** Selects only lines logged at or after this time. */
  readonly since?: Micros;
  /** Selects only lines logged at or before this time. */
  readonly until?: Micros;
  /** The number of lines to return from the end of the log, or undefined for all. */
  readonly tail?: number;
}

/** One write to a log. */
export interface Chunk {
  readonly time: Micros;
  readonly stream: LogStream;
  readonly text: string;
}

/** Expands a one-character placeholder in a log into the writes that it stands for. */
export interface LogExpander {
  expandMark(mark: string, time: Micros): readonly Chunk[] | undefined;
}

/** The number of writes that a container's log keeps. */
const maxChunks = 2_000;

/** Writes within a millisecond are merged, up to this many characters. */
const maxJoinedLength = 512;

/** A container's output with timestamps. Each write is stored whole, so its lines share one string and one time. */
export class LogBuffer {
  #chunks: Chunk[] = [];
  #checks: CheckLog | undefined;
  #listeners: Set<(lines: readonly LogLine[]) => void> | undefined;

  constructor(private readonly expander?: LogExpander) {}

  write(time: Micros, stream: LogStream, text: string): void {
    if (text === '') return;
    const chunk = { time, stream, text };
    const last = this.#chunks.at(-1);
    // Most containers log only once. An array literal saves memory here, since `push` would allocate spare capacity.
    if (!last) this.#chunks = [chunk];
    else if (continues(last, chunk)) this.#chunks[this.#chunks.length - 1] = { ...last, text: last.text + text };
    else this.#chunks.push(chunk);
    if (this.#chunks.length > maxChunks + maxChunks / 4) this.#chunks = this.#chunks.slice(-maxChunks);
    if (!this.#listeners) return;
    const lines = this.#linesOf(chunk);
    for (const listener of [...this.#listeners]) listener(lines);
  }

  read(query: LogQuery): LogLine[] {
    const lines: LogLine[] = [];
    for (const chunk of this.#chunks) {
      if (chunk.text.length > 1 && !wants(query, chunk)) continue;
      for (const line of this.#linesOf(chunk)) {
        if (!wants(query, line)) continue;
        const before = lines.at(-1);
        if (before?.partial && before.stream === line.stream)
          lines[lines.length - 1] = { ...line, text: before.text + line.text };
        else lines.push(line);
      }
    }
    const checks = this.#checks?.read(query, Math.min(query.tail ?? maxChunks, maxChunks)).flatMap(linesOf);
    return filterLines(checks ? lines.concat(checks).sort((a, b) => a.time - b.time) : lines, query);
  }

  /** The log lines of health checks, stored apart so that they don't evict other lines. */
  get checks(): CheckLog {
    this.#checks ??= new CheckLog();
    return this.#checks;
  }

  get checkRows(): CheckLog['rows'] | undefined {
    return this.#checks?.rows;
  }

  /** Subscribes to new lines, including those of health checks. */
  followAll(listener: (lines: readonly LogLine[]) => void): () => void {
    const [stop, stopChecks] = [this.follow(listener), this.checks.follow((chunk) => listener(linesOf(chunk)))];
    return () => {
      stop();
      stopChecks();
    };
  }

  /** Subscribes to new lines. Returns a function that unsubscribes. */
  follow(listener: (lines: readonly LogLine[]) => void): () => void {
    this.#listeners ??= new Set();
    const listeners = this.#listeners;
    listeners.add(listener);
    return () => listeners.delete(listener);
  }

  #linesOf(chunk: Chunk): LogLine[] {
    const said = chunk.text.length === 1 ? this.expander?.expandMark(chunk.text, chunk.time) : undefined;
    return said?.flatMap(linesOf) ?? linesOf(chunk);
  }

  /** All retained writes, oldest first. */
  get chunks(): readonly Chunk[] {
    return this.#chunks;
  }

  restore(chunks: readonly Chunk[]): void {
    this.#chunks = [...chunks];
  }

  get size(): number {
    return this.#chunks.length;
  }
}

/**
 * Returns true if a write can be merged into the previous one. A single character may be a placeholder, so it isn't
 * merged.
 */
function continues(last: Chunk, { time, stream, text }: Chunk): boolean {
  const isShort = last.text.length > 1 && text.length > 1 && last.text.length + text.length <= maxJoinedLength;
  return isShort && time - last.time < millisecond && last.stream === stream;
}

export function filterLines(lines: readonly LogLine[], query: LogQuery): LogLine[] {
  const wanted = lines.filter((line) => wants(query, line));
  const { tail = wanted.length, until = Infinity } = query;
  // Apply `tail` before `until`: the tail counts from the end of the whole log.
  return wanted.slice(Math.max(0, wanted.length - tail)).filter(({ time }) => time <= until);
}

/** Returns true if a line or chunk matches a query's streams and `since`. */
function wants(query: LogQuery, line: { readonly time: Micros; readonly stream: LogStream }): boolean {
  if (line.stream === 'stdout' ? !query.stdout : !query.stderr) return false;
  return query.since === undefined || line.time >= query.since;
}

function linesOf({ time, stream, text }: Chunk): LogLine[] {
  const parts = text.split('\n');
  const whole = parts.at(-1) === '';
  if (whole) parts.pop();
  const lines: LogLine[] = parts.map((part) => ({ time, stream, text: part }));
  if (!whole) lines[lines.length - 1] = { ...lines.at(-1)!, partial: true };
  return lines;
}
