import { Failure } from './failure';

/** The parsed arguments of an openssl command: option values, flags in order, and operands. */
export class Options {
  readonly #values: (readonly [name: string, value: string])[] = [];
  /** The names of all given options in command-line order, which determines the order of the output. */
  readonly flags: string[] = [];
  readonly operands: string[] = [];

  /**
   * Parses the arguments, and throws for unknown ones. `known` lists the options, with `=` after those that take a
   * value. In it, `.` allows one operand and `...` any number.
   */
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

  /** Returns an option's value as an integer, given in decimal or hexadecimal. */
  number(name: string): bigint | undefined {
    const text = this.value(name);
    if (text !== undefined && !/^(-?\d+|0x[\da-f]+)$/i.test(text))
      throw this.misuse(`Can't parse "${text}" as a number`);
    return text === undefined ? undefined : BigInt(text);
  }
}
