import { moreInput } from '../input';
import { Expression } from '../library/expression';
import type { Input } from '../process';
import { textInput } from '../process';
import type { Run } from '../run-command';

/** Splits input into records as it arrives. */
export class Records {
  #text = '';

  constructor(private readonly input: Input) {}

  static of(text: string): Records {
    return new Records(textInput(text));
  }

  /** Returns the next record, or undefined at the end of input. `separator` is the value of RS. */
  *next(separator: string): Run<string | undefined> {
    if (separator === '') return yield* this.#paragraph();
    for (;;) {
      const { ended } = this.input;
      this.#text += this.input.take();
      const found = this.#end(separator);
      // A regex separator that matches at the end of the buffer may continue in the next input.
      if (found && (separator.length === 1 || ended || found.end < this.#text.length)) return this.#cut(found);
      if (ended) {
        if (this.#text === '') return undefined;
        return this.#cut({ start: this.#text.length, end: this.#text.length });
      }
      yield moreInput(this.input);
    }
  }

  #end(separator: string): { readonly start: number; readonly end: number } | undefined {
    if (separator.length > 1) return Expression.of(separator, { escapesInLists: true }).find(this.#text);
    const start = this.#text.indexOf(separator);
    return start < 0 ? undefined : { start, end: start + 1 };
  }

  #cut({ start, end }: { readonly start: number; readonly end: number }): string {
    const record = this.#text.slice(0, start);
    this.#text = this.#text.slice(end);
    return record;
  }

  /** Returns the next record when RS is empty, in which case blank lines separate records. */
  *#paragraph(): Run<string | undefined> {
    for (;;) {
      const { ended } = this.input;
      this.#text = (this.#text + this.input.take()).replace(/^\n+/, '');
      const found = /\n\n+/.exec(this.#text);
      if (found && (ended || found.index + found[0].length < this.#text.length))
        return this.#cut({ start: found.index, end: found.index + found[0].length });
      if (ended) {
        const rest = this.#text.replace(/\n+$/, '');
        this.#text = '';
        return rest === '' ? undefined : rest;
      }
      yield moreInput(this.input);
    }
  }
}
