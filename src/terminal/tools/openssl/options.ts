import { Failure } from './failure';

/** The words of a command: options with values, flags in their order, and operands. */
export class Options {
  readonly #values: (readonly [name: string, value: string])[] = [];
  /** All options in their order, which is that of what is shown. */
  readonly flags: string[] = [];
  readonly operands: string[] = [];

  /** `known` lists the options, with `=` after those that have a value; `.` allows an operand, `...` many. Throws for others. */
  constructor(
    readonly command: string,
    words: readonly string[],
    known: string,
  ) {
    const names = known.split(' ');
    const rest = [...words];
    // The first operand ends the options.
    while (/^-./.test(rest[0] ?? '')) {
      const word = rest.shift()!;
      const [, name = '', joined] = /^--?([^=]*)(?:=(.*))?$/s.exec(word)!;
      if (names.includes(`${name}=`)) {
        const value = joined ?? rest.shift();
        if (value === undefined) throw this.misuse(`Option -${name} needs a value`);
        this.#values.push([name, value]);
      } else if (!names.includes(name)) throw new Error(`${command}: the option ${word} isn't simulated`);
      this.flags.push(name);
    }
    if (rest.length > (names.includes('...') ? Infinity : names.includes('.') ? 1 : 0)) throw this.misuse();
    this.operands = rest;
  }

  misuse(text?: string): Failure {
    return new Failure(
      `${text === undefined ? '' : `${this.command}: ${text}\n`}${this.command}: Use -help for summary.`,
    );
  }

  has(...names: readonly string[]): boolean {
    return names.some((name) => this.flags.includes(name));
  }

  values(name: string): string[] {
    return this.#values.flatMap(([own, value]) => (own === name ? [value] : []));
  }

  value(name: string): string | undefined {
    return this.values(name).at(-1);
  }

  /** A whole number, also in hexadecimal. */
  number(name: string): bigint | undefined {
    const text = this.value(name);
    if (text !== undefined && !/^(-?\d+|0x[\da-f]+)$/i.test(text))
      throw this.misuse(`Can't parse "${text}" as a number`);
    return text === undefined ? undefined : BigInt(text);
  }
}
