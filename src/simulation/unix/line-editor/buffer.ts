let segmenter: Intl.Segmenter | undefined;

function charactersOf(text: string): Intl.Segments {
  // Create the segmenter lazily: it is slow to load, and scripts never need it.
  segmenter ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
  return segmenter.segment(text);
}

interface State {
  readonly text: string;
  readonly at: number;
}

const mostUndone = 200;

/** The text being edited, with its cursor, the last cut text and the undo history. */
export class Buffer {
  #text = '';
  #at = 0;
  #cut = '';
  /** True directly after a cut. Consecutive cuts are joined into one. */
  #cutting = false;
  #before: State[] = [];

  get text(): string {
    return this.#text;
  }

  /** The cursor's index in the text. */
  get at(): number {
    return this.#at;
  }

  /** Replaces the text, clears the undo history and puts the cursor at the end. */
  reset(text = ''): void {
    this.#text = text;
    this.#at = text.length;
    this.#before = [];
    this.#cutting = false;
  }

  /** Replaces the text as one undoable step. */
  set(text: string, at = text.length): void {
    this.#remember();
    this.#text = text;
    this.#at = at;
  }

  insert(text: string): void {
    this.#remember();
    this.#text = this.#text.slice(0, this.#at) + text + this.#text.slice(this.#at);
    this.#at += text.length;
  }

  /** Moves the cursor. Returns false if it is already there. */
  move(to: number): boolean {
    const target = Math.max(0, Math.min(this.#text.length, to));
    this.#cutting = false;
    if (target === this.#at) return false;
    this.#at = target;
    return true;
  }

  /** Deletes the text between the cursor and the index `to`. With `keep`, the text is saved for pasting. */
  remove(to: number, keep = false): boolean {
    const [from, end] = [Math.min(to, this.#at), Math.max(to, this.#at)];
    if (from === end) return false;
    const cutting = this.#cutting;
    this.#remember();
    const taken = this.#text.slice(from, end);
    this.#text = this.#text.slice(0, from) + this.#text.slice(end);
    if (keep) {
      this.#cut = !cutting ? taken : to < this.#at ? taken + this.#cut : this.#cut + taken;
      this.#cutting = true;
    }
    this.#at = from;
    return true;
  }

  /** Inserts the last cut text. */
  paste(): void {
    if (this.#cut !== '') this.insert(this.#cut);
  }

  /** Swaps the characters around the cursor, or the last two if the cursor is at the end. */
  swap(): boolean {
    const end = this.#at === this.#text.length ? this.#at : this.right;
    const [first, second] = [...charactersOf(this.#text.slice(0, end))].slice(-2).map(({ segment }) => segment);
    if (first === undefined || second === undefined) return false;
    const start = end - first.length - second.length;
    this.set(this.#text.slice(0, start) + second + first + this.#text.slice(end), end);
    return true;
  }

  /**
   * Moves to the line above (-1) or below (1), keeping the column if possible. Returns false if there is no such line.
   */
  vertical(by: -1 | 1): boolean {
    const column = this.#at - this.lineStart;
    const edge = by < 0 ? this.lineStart - 1 : this.lineEnd + 1;
    if (edge < 0 || edge > this.#text.length) return false;
    this.#at = edge;
    this.#at = Math.min(this.lineStart + column, this.lineEnd);
    this.#cutting = false;
    return true;
  }

  undo(): boolean {
    const before = this.#before.pop();
    if (!before) return false;
    this.#text = before.text;
    this.#at = before.at;
    return true;
  }

  /**
   * The start of the character before the cursor. A letter with its accents, or a joined emoji, counts as one
   * character.
   */
  get left(): number {
    const line = this.#text.slice(0, this.#at);
    // No character is longer than 64 code units. The limit avoids scanning a long text on every key.
    const start = Math.max(0, line.length - 64);
    const last = [...charactersOf(line.slice(start))].at(-1);
    return last ? start + last.index : 0;
  }

  /** The end of the character under the cursor. */
  get right(): number {
    const [first] = charactersOf(this.#text.slice(this.#at, this.#at + 64));
    return this.#at + (first?.segment.length ?? 0);
  }

  /** Returns the start of the word before the cursor. With `blank`, only white space separates words. */
  wordLeft(blank = false): number {
    const before = this.#text.slice(0, this.#at);
    const word = blank ? /\S+\s*$/ : /[\p{L}\p{N}_]+[^\p{L}\p{N}_]*$/u;
    return word.exec(before)?.index ?? 0;
  }

  /** The end of the word after the cursor. */
  get wordRight(): number {
    return this.#at + (/^[^\p{L}\p{N}_]*[\p{L}\p{N}_]*/u.exec(this.#text.slice(this.#at))?.[0].length ?? 0);
  }

  get lineStart(): number {
    return this.#text.slice(0, this.#at).lastIndexOf('\n') + 1;
  }

  get lineEnd(): number {
    const end = this.#text.indexOf('\n', this.#at);
    return end < 0 ? this.#text.length : end;
  }

  #remember(): void {
    this.#cutting = false;
    this.#before.push({ text: this.#text, at: this.#at });
    if (this.#before.length > mostUndone) this.#before.shift();
  }
}
