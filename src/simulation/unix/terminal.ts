import { moreInput } from './input';
import type { Input } from './process';

/** The control characters that a terminal interprets. */
export const keys = {
  interrupt: '\x03',
  end: '\x04',
  backspace: '\b',
  erase: '\x7f',
  killLine: '\x15',
  killWord: '\x17',
  quit: '\x1c',
} as const;

/** Returns a character as a terminal echoes it, such as `^C` for a control character. */
function shown(character: string): string {
  const code = character.charCodeAt(0);
  if (character === '\n' || character === '\t' || code >= 0x20) return character === keys.erase ? '^?' : character;
  return `^${String.fromCharCode(code + 64)}`;
}

/**
 * A terminal, like the kernel's between a user and processes. It echoes input, delivers it line by line, and turns some
 * keys into signals. A program with its own line editor receives keys as they are typed.
 */
export class Terminal implements Input {
  #line = '';
  #ready = '';
  #listeners: (() => void)[] = [];
  #raw = false;
  #keys = false;
  #size: readonly [rows: number, columns: number] = [0, 0];
  /** True if typed text is echoed. */
  echo = true;
  #byKeys = false;
  #endTyped = false;
  #closed = false;
  /** Called for Ctrl-C (2), Ctrl-\ (3) or a window resize (28). */
  onSignal: (number: number) => void = () => {};

  /** `output` receives the screen's text. With `keepOpen`, the terminal stays open after the typed input ends. */
  constructor(
    typed: Input,
    private readonly output: (text: string) => void,
    keepOpen = false,
  ) {
    const pump = (): void => {
      const text = typed.take();
      if (text !== '') this.#type(text);
      if (!typed.ended) moreInput(typed)(pump);
      else if (!keepOpen) this.#close();
    };
    pump();
  }

  /** Writes text to the screen, translating `\n` to `\r\n`. */
  write(text: string): void {
    this.output(this.#keys ? text : text.replace(/\n/g, '\r\n'));
  }

  /** Turns echo off, and returns a function that restores the previous setting. */
  hide(): () => void {
    const { echo } = this;
    this.echo = false;
    return () => {
      this.echo = echo;
    };
  }

  /**
   * True if input and output pass through unchanged, as for a program that forwards the terminal to another machine.
   */
  get keys(): boolean {
    return this.#keys;
  }

  set keys(keys: boolean) {
    this.raw = keys;
    this.#keys = keys;
  }

  /** The window size in rows and columns. Both are 0 until a size is set. */
  get size(): readonly [rows: number, columns: number] {
    return this.#size;
  }

  resize(rows: number, columns: number): void {
    if (rows === this.#size[0] && columns === this.#size[1]) return;
    this.#size = [rows, columns];
    this.onSignal(28);
  }

  get raw(): boolean {
    return this.#raw;
  }

  /** In raw mode, keys are delivered as typed and without echo. Otherwise input is delivered line by line. */
  set raw(raw: boolean) {
    if (raw) {
      this.#endTyped = false;
      this.#ready += this.#line;
      this.#line = '';
    }
    this.#raw = raw;
  }

  /** True if each key is delivered immediately. Unlike in raw mode, keys are echoed and can raise signals. */
  get byKeys(): boolean {
    return this.#byKeys;
  }

  set byKeys(byKeys: boolean) {
    this.#byKeys = byKeys;
    if (byKeys && this.#line !== '') this.#give('');
  }

  /** Prefills the line with text that the user can edit. */
  offer(text: string): void {
    this.#line += text;
    this.#show(text);
  }

  take(): string {
    const text = this.#ready;
    this.#ready = '';
    return text;
  }

  /** Takes back keys that a reader hasn't used, so that Ctrl-C discards them. */
  putBack(text: string): void {
    this.#ready = text + this.#ready;
  }

  get ended(): boolean {
    return this.#ready === '' && (this.#closed || this.#endTyped);
  }

  /**
   * Clears a Ctrl-D that a reader has consumed, so that the next reader waits again. Returns true if more input can be
   * typed.
   */
  forgetEnd(): boolean {
    this.#endTyped = false;
    return !this.#closed;
  }

  onMore(listener: () => void): void {
    if (this.#ready !== '' || this.ended) listener();
    else this.#listeners.push(listener);
  }

  #type(text: string): void {
    // Handle keys one at a time, because a signal may change which process reads.
    for (const typed of text) {
      const character = typed === '\r' && !this.#keys ? '\n' : typed;
      if (this.#raw) this.#give(character);
      else this.#cooked(character);
    }
  }

  #cooked(character: string): void {
    const isSignal = character === keys.quit || character === keys.interrupt;
    if (!isSignal && this.#byKeys) {
      this.#show(shown(character));
      this.#give(character);
      return;
    }
    switch (character) {
      case keys.interrupt:
      case keys.quit:
        this.#line = '';
        this.#ready = '';
        this.#show(shown(character));
        this.onSignal(character === keys.interrupt ? 2 : 3);
        return;
      case keys.end:
        if (this.#line === '' && this.#ready === '') {
          this.#endTyped = true;
          this.#tell();
        } else this.#give('');
        return;
      case keys.backspace:
      case keys.erase:
        this.#erase(1);
        return;
      case keys.killLine:
        this.#erase(this.#line.length);
        return;
      case keys.killWord:
        this.#erase(this.#line.length - this.#line.replace(/[^\s]*\s*$/, '').length || this.#line.length);
        return;
    }
    this.#endTyped = false;
    this.#show(character === '\n' ? '\n' : shown(character));
    if (character === '\n') this.#give('\n');
    else if (this.#line.length < 4_095) this.#line += character;
  }

  #erase(count: number): void {
    for (let index = 0; index < count && this.#line !== ''; index++) {
      const last = this.#line.at(-1)!;
      this.#line = this.#line.slice(0, -1);
      this.#show('\b \b'.repeat(shown(last).length));
    }
  }

  #show(text: string): void {
    if (this.echo) this.write(text);
  }

  #give(end: string): void {
    this.#ready += this.#line + end;
    this.#line = '';
    this.#tell();
  }

  #close(): void {
    this.#closed = true;
    this.#tell();
  }

  #tell(): void {
    for (const listener of this.#listeners.splice(0)) listener();
  }
}
