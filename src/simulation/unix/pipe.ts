import type { Micros } from '../runtime';
import { moreInput } from './input';
import type { Input, Process, Wait } from './process';

/** Thrown by a write to a pipe that has no reader any more. */
export class BrokenPipe extends Error {}

/**
 * The most characters that a pipe buffers, in containers and on the user's own machine. Beyond that, the writer is
 * ended as if the reader were gone.
 */
const capacity = { container: 4 * 1024 ** 2, host: 2 ** 29 };

/**
 * The limits within which writes still succeed after a pipe's reader has exited: a pipe buffer's worth of characters,
 * and a time in microseconds.
 */
const late = { size: 65_536, time: 10_000 };

/** Buffers text until a reader takes it. */
export class TextQueue implements Input {
  ended = false;
  #text = '';
  #listeners: (() => void)[] = [];

  /** The number of buffered characters. */
  get length(): number {
    return this.#text.length;
  }

  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }

  onMore(listener: () => void): void {
    if (this.#text !== '' || this.ended) listener();
    else this.#listeners.push(listener);
  }

  write(text: string): void {
    this.#text += text;
    this.#tell();
  }

  /** Marks the end of input. */
  end(): void {
    this.ended = true;
    this.#tell();
  }

  #tell(): void {
    for (const listener of this.#listeners.splice(0)) listener();
  }
}

/**
 * A grace period after a reader exits. A short write in this period succeeds, as if it had reached the pipe earlier.
 */
export class Parting {
  readonly #at: Micros;
  #size = 0;

  constructor(private readonly sim: Process['sim']) {
    this.#at = sim.now;
  }

  /** Discards written text. Throws `BrokenPipe` once the time or size limit is exceeded. */
  write(text: string): void {
    this.#size += text.length;
    if (this.#size > late.size || this.sim.now > this.#at + late.time) throw new BrokenPipe();
  }
}

/** A pipe between two processes. */
export class Pipe extends TextQueue {
  #parting: Parting | undefined;
  readonly #capacity: number;
  readonly #sim: Process['sim'];

  constructor({ turn, sim }: Pick<Process, 'turn' | 'sim'>) {
    super();
    this.#capacity = turn ? capacity.host : capacity.container;
    this.#sim = sim;
  }

  /**
   * Throws `BrokenPipe` once the reader is gone. Short output right after that still succeeds, as in `docker ps | head
   * -n 1`.
   */
  override write(text: string): void {
    if (this.#parting) this.#parting.write(text);
    else if (this.length > this.#capacity) throw new BrokenPipe();
    else super.write(text);
  }

  /** Closes the read end. */
  close(): void {
    this.#parting = new Parting(this.#sim);
    this.take();
  }
}

/** An input that can be read line by line. Text that one reader leaves goes to the next. */
export class Source implements Input {
  #rest = '';

  /**
   * `isCutShort` means that the text is only the start of an endless device. `isFile` means that a reader can seek
   * back.
   */
  constructor(
    private readonly input: Input,
    readonly isCutShort = false,
    readonly isFile = false,
  ) {}

  take(): string {
    const text = this.#rest + this.input.take();
    this.#rest = '';
    return text;
  }

  get isPipe(): boolean {
    return this.input instanceof Pipe;
  }

  get ended(): boolean {
    return this.input.ended;
  }

  onMore(listener: () => void): void {
    if (this.#rest !== '') listener();
    else this.input.onMore(listener);
  }

  /** Returns the text received so far without consuming it. */
  peek(): string {
    this.#rest += this.input.take();
    return this.#rest;
  }

  /** Puts text back for the next read. */
  putBack(text: string): void {
    this.#rest = text + this.#rest;
  }

  /**
   * Returns the next line with its terminator, or the remaining text once the input has ended. Returns undefined if no
   * complete line has arrived yet.
   */
  line(end = '\n'): string | undefined {
    this.#rest += this.input.take();
    const at = this.#rest.indexOf(end);
    if (at < 0 && !this.input.ended) return undefined;
    const line = at < 0 ? this.#rest : this.#rest.slice(0, at + 1);
    this.#rest = this.#rest.slice(line.length);
    return line;
  }

  /** Waits for new input, ignoring text that is already buffered. */
  more(): Wait {
    return moreInput(this.input);
  }
}

/** An open file descriptor of a process. */
export interface Descriptor {
  readonly source?: Source;
  readonly write?: (text: string) => void;
  /** True if the descriptor refers to the terminal. */
  readonly terminal?: boolean;
  /** The disk file, with the PID of the process that opened it. */
  readonly file?: { readonly path: string; readonly opener: number; isClosed: boolean };
  /** The parent's descriptor that this one was inherited from. */
  readonly inherited?: Descriptor | undefined;
  /** True for the output of `<(...)`. Its file holds the text once that command has ended. */
  readonly isSubstitution?: boolean;
  /** Closes the descriptor. For a named pipe, this notifies the other end. */
  close?(): void;
}
