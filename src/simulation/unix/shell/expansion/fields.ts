import { escapePattern } from './pattern';

/** One word produced by expansion: its text, and the same text as a pattern with the quoted parts escaped. */
export interface Field {
  text: string;
  pattern: string;
  /** True if part of the word was quoted, so it is kept even when empty. */
  quoted: boolean;
}

/** Collects the fields that one word of a script expands to. */
export class Fields {
  readonly done: Field[] = [];
  #open: Field | undefined;

  /** `allow` is called with the number of fields so far, and throws if there are too many. */
  constructor(
    private readonly separators: string,
    private readonly quoting: (text: string) => string = escapePattern,
    private readonly allow?: (count: number) => void,
  ) {}

  /** Appends text without splitting it. If `quoted`, its pattern characters are literal too. */
  add(text: string, quoted: boolean): void {
    this.#open ??= { text: '', pattern: '', quoted: false };
    this.#open.text += text;
    this.#open.pattern += quoted ? this.quoting(text) : text;
    if (quoted) this.#open.quoted = true;
  }

  /** Appends the result of an unquoted expansion, splitting it at IFS. */
  split(text: string): void {
    if (text === '') return;
    if (!this.#separates(text)) {
      this.add(text, false);
      return;
    }
    const blanks = [...this.separators].filter((one) => /[ \t\n]/.test(one)).join('');
    let piece = '';
    let index = 0;
    const close = (): void => {
      if (piece !== '') this.add(piece, false);
      piece = '';
      this.end();
      this.allow?.(this.done.length);
    };
    while (index < text.length) {
      const character = text[index]!;
      if (!this.separators.includes(character)) {
        piece += character;
        index++;
        continue;
      }
      let hard = !blanks.includes(character);
      index++;
      while (index < text.length && this.separators.includes(text[index]!)) {
        if (!blanks.includes(text[index]!)) {
          if (hard) break;
          hard = true;
        }
        index++;
      }
      if (hard && piece === '' && !this.#open) this.add('', true);
      close();
    }
    if (piece !== '') this.add(piece, false);
  }

  #separates(text: string): boolean {
    for (const one of this.separators) if (text.includes(one)) return true;
    return false;
  }

  /** Ends the current field, so that further text starts a new one. */
  end(): void {
    if (this.#open && (this.#open.text !== '' || this.#open.quoted)) this.done.push(this.#open);
    this.#open = undefined;
  }
}

/** Collects a word that stays a single string, such as the value of an assignment. */
export class WholeField extends Fields {}
