import { moreInput } from './input';
import type { Input } from './process';

/** Characters that a person types to steer. */
export const keys = {
  interrupt: '\x03',
  end: '\x04',
  backspace: '\b',
  erase: '\x7f',
  killLine: '\x15',
  killWord: '\x17',
  quit: '\x1c',
} as const;

/** How a control character is shown: `^C`. */
function shown(character: string): string {
  const code = character.charCodeAt(0);
  if (character === '\n' || character === '\t' || code >= 0x20) return character === keys.erase ? '^?' : character;
  return `^${String.fromCharCode(code + 64)}`;
}

/**
 * A terminal, as the kernel keeps one between a person and the processes: it shows what is typed, gives it on by lines,
 * and makes signals of some keys. A program that edits lines itself takes the keys as they come.
 */
export class Terminal implements Input {
  #line = '';
  #ready = '';
  #listeners: (() => void)[] = [];
  #raw = false;
  #keys = false;
  #size: readonly [rows: number, columns: number] = [0, 0];
  /** What is typed is shown. */
  echo = true;
  #byKeys = false;
  #endTyped = false;
  #closed = false;
  /** Ctrl-C (2) or Ctrl-\ (3) was typed, or the window has another size (28). */
  onSignal: (number: number) => void = () => {};

  /** `output` takes what the screen shows. `keepOpen`: the end of the typing is no end of the terminal. */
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

  /** Shows text: the end of a line goes back to its start, too. */
  write(text: string): void {
    this.output(this.#keys ? text : text.replace(/\n/g, '\r\n'));
  }

  /** Hides the typing. The result brings the setting of before back. */
  hide(): () => void {
    const { echo } = this;
    this.echo = false;
    return () => {
      this.echo = echo;
    };
  }

  /** Nothing is changed on either way, as for a program that passes a terminal on to another machine. */
  get keys(): boolean {
    return this.#keys;
  }

  set keys(keys: boolean) {
    this.raw = keys;
    this.#keys = keys;
  }

  /** Of the window: rows and columns; zeros until somebody has said it. */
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

  /** `true`: keys are given as they are typed, unseen; `false`: by lines. */
  set raw(raw: boolean) {
    if (raw) {
      this.#endTyped = false;
      this.#ready += this.#line;
      this.#line = '';
    }
    this.#raw = raw;
  }

  /** Each key is given at once. Unlike raw keys, they are shown and make signals. */
  get byKeys(): boolean {
    return this.#byKeys;
  }

  set byKeys(byKeys: boolean) {
    this.#byKeys = byKeys;
    if (byKeys && this.#line !== '') this.#give('');
  }

  /** Begins the line with a text that the person may change. */
  offer(text: string): void {
    this.#line += text;
    this.#show(text);
  }

  take(): string {
    const text = this.#ready;
    this.#ready = '';
    return text;
  }

  /** Takes back keys that a reader hasn't used, so that Ctrl-C drops them. */
  putBack(text: string): void {
    this.#ready = text + this.#ready;
  }

  get ended(): boolean {
    return this.#ready === '' && (this.#closed || this.#endTyped);
  }

  /** A reader has taken Ctrl-D, so the next one waits again. Gives whether more can be typed. */
  forgetEnd(): boolean {
    this.#endTyped = false;
    return !this.#closed;
  }

  onMore(listener: () => void): void {
    if (this.#ready !== '' || this.ended) listener();
    else this.#listeners.push(listener);
  }

  #type(text: string): void {
    // A signal may change who reads: one key after the other.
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
