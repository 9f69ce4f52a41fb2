/** The maximum number of lines kept. Older lines are dropped. */
const most = 5_000;

/** Matches an escape sequence, a character that moves the cursor, or a run of plain text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal escape sequences consist of control characters
const piece = /\x1b\[([0-9;?]*)([@-~])|\x1b\][^\x07]*\x07|\x1b[^[\]]|[\r\n\b\x07]|[^\x1b\r\n\b\x07]+/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: an escape sequence starts with ESC
const unfinished = /\x1b(?:\[[0-9;?]*|\][^\x07]*)?$/;

/**
 * Computes the text that a terminal finally shows, without colours. Progress lines that a program redraws appear only
 * once.
 */
export class ShownText {
  readonly #lines: string[] = [''];
  #row = 0;
  #column = 0;
  #rest = '';

  write(text: string): void {
    const whole = this.#rest + text;
    this.#rest = unfinished.exec(whole)?.[0] ?? '';
    for (const [all, numbers = '', letter] of whole.slice(0, whole.length - this.#rest.length).matchAll(piece)) {
      if (letter) this.#steer(letter, Number.parseInt(numbers, 10) || 0);
      else if (all === '\r') this.#column = 0;
      else if (all === '\n') this.#move(1);
      else if (all === '\b') this.#column = Math.max(0, this.#column - 1);
      else if (all >= ' ') this.#put(all);
    }
  }

  get text(): string {
    return this.#lines.join('\n');
  }

  #put(text: string): void {
    const line = this.#lines[this.#row]!.padEnd(this.#column);
    this.#lines[this.#row] = line.slice(0, this.#column) + text + line.slice(this.#column + text.length);
    this.#column += text.length;
  }

  #steer(letter: string, number: number): void {
    const line = this.#lines[this.#row]!;
    if (letter === 'A') this.#move(-(number || 1));
    else if (letter === 'B') this.#move(number || 1);
    else if (letter === 'C') this.#column += number || 1;
    else if (letter === 'D') this.#column = Math.max(0, this.#column - (number || 1));
    else if (letter === 'G') this.#column = Math.max(0, number - 1);
    else if (letter === 'K') this.#lines[this.#row] = number === 2 ? '' : line.slice(0, this.#column);
    else if (letter === 'H') this.#row = this.#column = 0;
    else if (letter === 'J') {
      if (number >= 2) this.#lines.fill('');
      else {
        this.#lines[this.#row] = line.slice(0, this.#column);
        this.#lines.length = this.#row + 1;
      }
    }
  }

  #move(rows: number): void {
    this.#row = Math.max(0, this.#row + rows);
    while (this.#lines.length <= this.#row) this.#lines.push('');
    const surplus = this.#lines.length - most;
    if (surplus <= 0) return;
    this.#lines.splice(0, surplus);
    this.#row = Math.max(0, this.#row - surplus);
  }
}
