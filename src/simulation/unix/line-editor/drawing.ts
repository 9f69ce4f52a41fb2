import { widthOf } from '../../../formats/cells';
import type { Place } from './layout';
import { placeAfter } from './layout';

/** The screen that a command is written on. */
export interface EditorScreen {
  /** Shows text as it is: line ends are `\r\n`. */
  write(text: string): void;
  size(): { readonly columns: number; readonly rows: number };
  /** Typed text is only echoed, as scripts and logs expect it from a container. Pastes come as keys, and lines have a limit. */
  readonly isPlain?: boolean;
}

/** The prompt of each further line of a command. */
const continued = '> ';

/** A prompt and its text as the screen has them. A tab becomes blanks up to the next eighth column, which wrap as letters do. */
const shown = (prompt: string, text: string): string =>
  (prompt + text.replaceAll('\n', `\n${continued}`)).replace(
    /(?<=^|[\t\n])([^\t\n]*)\t/g,
    (_, before: string) => before + ' '.repeat(8 - (widthOf(before) % 8)),
  );

const fillsRow = ({ row, column }: Place): boolean => column === 0 && row > 0;

/** A prompt and a text behind it on the screen, over as many rows as they take. */
export class Drawing {
  prompt = '';
  /** The prompt and the text before the cursor, as they were written last. */
  #before = { prompt: '', text: '' };
  /** That text ends with an echo. A terminal keeps the cursor in the last cell of a full row until more comes. */
  #isEchoed = false;

  constructor(private readonly screen: EditorScreen) {}

  /** The cursor stands behind a prompt that began its line; without one, at the start of a free line. */
  restart(prompt = ''): void {
    this.#before = { prompt, text: '' };
    this.#isEchoed = true;
  }

  /** Where a text ends on the screen. */
  #endOf(text: string, prompt = this.prompt): Place {
    return placeAfter({ row: 0, column: 0 }, shown(prompt, text), this.screen.size().columns);
  }

  /** A text that was put in at the end, if it needs no more than itself. */
  appended(text: string, piece: string): void {
    const isEcho = this.screen.isPlain
      ? !piece.includes('\n')
      : !/[\t\n]/.test(piece) && this.#endOf(text).row === this.#endOf(this.#before.text).row;
    if (isEcho) this.#echo(piece, text);
    else this.draw(text, text.length);
  }

  #echo(written: string, text: string): void {
    this.#before = { prompt: this.prompt, text };
    this.#isEchoed = true;
    this.screen.write(written);
  }

  /** The end of the text was taken away, up to the cursor. */
  shortened(text: string): void {
    const [from, to] = [this.#endOf(this.#before.text), this.#endOf(text)];
    if (from.row === to.row && to.column > 0) this.#echo(`${'\b'.repeat(from.column - to.column)}\x1b[J`, text);
    else this.draw(text, text.length);
  }

  /** Writes prompt and text again, and puts the cursor where it belongs. */
  draw(text: string, at: number): void {
    const all = shown(this.prompt, text);
    const end = this.#endOf(text);
    const cursor = this.#endOf(text.slice(0, at));
    // After a change of the screen's size, the old text wraps elsewhere.
    const old = this.#endOf(this.#before.text, this.#before.prompt);
    const row = old.row - Number(this.#isEchoed && fillsRow(old));
    const up = row > 0 ? `\x1b[${row}A` : '';
    const wrap = fillsRow(end) ? ' \r' : '';
    const back = end.row > cursor.row ? `\x1b[${end.row - cursor.row}A` : '';
    const right = cursor.column > 0 ? `\x1b[${cursor.column}C` : '';
    this.#before = { prompt: this.prompt, text: text.slice(0, at) };
    this.#isEchoed = false;
    this.screen.write(`${up}\r\x1b[J${all.replaceAll('\n', '\r\n')}${wrap}${back}\r${right}`);
  }

  /** Shows lines below the text, and the text once more below them. */
  below(lines: readonly string[], text: string, at: number): void {
    this.leave(text, at);
    this.screen.write(`${lines.join('\r\n')}\r\n`);
    this.draw(text, at);
  }

  /** Leaves the text on the screen, and writes a mark behind it or goes to a new line. */
  leave(text: string, at: number, mark = '\r\n'): void {
    if (at !== text.length) this.draw(text, text.length);
    // Behind a full last row the cursor is on a new line already.
    if (mark !== '\r\n' || this.#isEchoed || !fillsRow(this.#endOf(text))) this.screen.write(mark);
    this.restart();
  }
}
