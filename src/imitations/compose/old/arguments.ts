import type { ComposeOption } from './command-data';

/** The parsed options and positional arguments of a `docker-compose` command line. */
export class Arguments {
  readonly words: string[] = [];
  readonly #values = new Map<string, string[]>();

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Returns the last value given for an option. */
  value(name: string): string | undefined {
    return this.#values.get(name)?.at(-1);
  }

  all(name: string): readonly string[] {
    return this.#values.get(name) ?? [];
  }

  number(name: string): number | undefined {
    const value = this.value(name);
    return value === undefined ? undefined : Number(value);
  }

  set(name: string, value: string): void {
    this.#values.set(name, [...this.all(name), value]);
  }
}

/**
 * A usage error, to which `docker-compose` responds with its help. The message is the unknown long option, if there is
 * one.
 */
export class WrongArguments extends Error {}

/** Parses a command line with the given options. With `early`, the first positional argument ends option parsing. */
export function readArguments(given: readonly string[], options: readonly ComposeOption[], early: boolean): Arguments {
  const result = new Arguments();
  const rest = [...given];
  const take = (option: ComposeOption | undefined, value: string | undefined): void => {
    if (!option) throw new WrongArguments();
    if (option.value === undefined) {
      if (value !== undefined) throw new WrongArguments();
      result.set(option.name, 'true');
      return;
    }
    const own = value ?? rest.shift();
    if (own === undefined) throw new WrongArguments();
    result.set(option.name, own);
  };
  while (rest[0] !== undefined) {
    const word = rest.shift()!;
    const long = /^--([\w-]+)(?:=([\s\S]*))?$/.exec(word);
    if (word === '--') {
      result.words.push(...rest);
      break;
    }
    if (long) {
      // A long option may be abbreviated if the abbreviation is unambiguous.
      const [own, ...others] = options.filter(({ name }) => name.length > 1 && name.startsWith(long[1]!));
      const exact = options.find(({ name }) => name === long[1]);
      if (!exact && !own) throw new WrongArguments(`--${long[1]}`);
      take(exact ?? (others.length > 0 ? undefined : own), long[2]);
    } else if (/^-\w/.test(word)) {
      for (let index = 1; index < word.length; index++) {
        const option = options.find(({ short }) => short === word[index]);
        take(option, option?.value === undefined ? undefined : word.slice(index + 1) || undefined);
        if (option?.value !== undefined) break;
      }
    } else {
      result.words.push(word);
      if (early) {
        result.words.push(...rest);
        break;
      }
    }
  }
  return result;
}
