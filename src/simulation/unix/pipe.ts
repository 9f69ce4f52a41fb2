import type { Micros } from '../runtime';
import { moreInput } from './input';
import type { Input, Process, Wait } from './process';

/** Thrown by a write into a pipe that nobody reads any more. */
export class BrokenPipe extends Error {}

/** What a pipe holds at most before its writer is ended, since nobody reads it: in containers, and on the user's own machine. */
const capacity = { container: 4 * 1024 ** 2, host: 2 ** 29 };

/** What a writer still gets rid of when its reader has just ended: the characters that a pipe holds, and microseconds. */
const late = { size: 65_536, time: 10_000 };

/** Text on its way to a reader: what comes waits until it is taken. */
export class TextQueue implements Input {
  ended = false;
  #text = '';
  #listeners: (() => void)[] = [];

  /** Characters that wait. */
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

  /** Nothing more will come. */
  end(): void {
    this.ended = true;
    this.#tell();
  }

  #tell(): void {
    for (const listener of this.#listeners.splice(0)) listener();
  }
}

/** A reader has ended just now: a short text that is written in this moment was in the pipe before. */
export class Parting {
  readonly #at: Micros;
  #size = 0;

  constructor(private readonly sim: Process['sim']) {
    this.#at = sim.now;
  }

  /** Something is written. Throws `BrokenPipe` when it is too late, or too much. */
  write(text: string): void {
    this.#size += text.length;
    if (this.#size > late.size || this.sim.now > this.#at + late.time) throw new BrokenPipe();
  }
}

/** What joins two processes. */
export class Pipe extends TextQueue {
  #parting: Parting | undefined;
  readonly #capacity: number;
  readonly #sim: Process['sim'];

  constructor({ turn, sim }: Pick<Process, 'turn' | 'sim'>) {
    super();
    this.#capacity = turn ? capacity.host : capacity.container;
    this.#sim = sim;
  }

  /** Throws `BrokenPipe` once its reader is gone. A short text is written before its reader has ended: `docker ps | head -n 1`. */
  override write(text: string): void {
    if (this.#parting) this.#parting.write(text);
    else if (this.length > this.#capacity) throw new BrokenPipe();
    else super.write(text);
  }

  /** Its reader is gone. */
  close(): void {
    this.#parting = new Parting(this.#sim);
    this.take();
  }
}

/** An input that can be read by lines: what one reader leaves, the next one gets. */
export class Source implements Input {
  #rest = '';

  /** `isCutShort`: the text is the beginning of a device that never ends. `isFile`: a reader can step back in it. */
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

  /** The text that came so far; it stays for the next reader. */
  peek(): string {
    this.#rest += this.input.take();
    return this.#rest;
  }

  /** Gives text back to the one who reads next. */
  putBack(text: string): void {
    this.#rest = text + this.#rest;
  }

  /** The next line with its end, the rest without one when the input is over, or undefined while neither is there. */
  line(end = '\n'): string | undefined {
    this.#rest += this.input.take();
    const at = this.#rest.indexOf(end);
    if (at < 0 && !this.input.ended) return undefined;
    const line = at < 0 ? this.#rest : this.#rest.slice(0, at + 1);
    this.#rest = this.#rest.slice(line.length);
    return line;
  }

  /** Waits until more came than there was. */
  more(): Wait {
    return moreInput(this.input);
  }
}

/** What an open file of a process does. */
export interface Descriptor {
  readonly source?: Source;
  readonly write?: (text: string) => void;
  /** It is the terminal. */
  readonly terminal?: boolean;
  /** The file on a disk, and the process that opened it. */
  readonly file?: { readonly path: string; readonly opener: number; isClosed: boolean };
  /** The parent's open file that it stands for. */
  readonly inherited?: Descriptor | undefined;
  /** It is the output of `<(...)`, whose file has the text once that has ended. */
  readonly isSubstitution?: boolean;
  /** Lets it go: of a named pipe the other end hears of it. */
  close?(): void;
}
