import { oneLine } from '../../formats/one-line';

const eraseLine = '\r\x1b[K';

/** Progress on the standard error: one line that changes in a terminal, and a line for each step in a log. */
export class ProgressLine {
  readonly #stream = process.stderr;

  show(text: string): void {
    const { isTTY, columns } = this.#stream;
    this.#stream.write(isTTY ? eraseLine + oneLine(text).slice(0, (columns || 80) - 1) : `${oneLine(text)}\n`);
  }

  clear(): void {
    if (this.#stream.isTTY) this.#stream.write(eraseLine);
  }
}
