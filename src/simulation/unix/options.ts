import { noteGap, reportGap } from './gap';
import { isGnu } from './gnu';
import type { Process } from './process';

/** The options of a command line, parsed as getopt parses them. */
export interface Options {
  /** The number of times that each flag was given. */
  readonly flags: ReadonlyMap<string, number>;
  /** The values given for each option that takes one, in order. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** All option values in command-line order, each with the number of operands before it. */
  readonly given: readonly (readonly [name: string, value: string, behind: number])[];
  readonly operands: readonly string[];
  /** The error message for the first unknown option or missing value. */
  readonly wrong: string | undefined;
  has(name: string): boolean;
  /** Returns the last value given for an option. */
  value(name: string): string | undefined;
}

/** The options that a program accepts: the letters of flags, the letters of options with a value, and long names. */
export interface OptionSpec {
  readonly flags?: string;
  readonly values?: string;
  /** The short letter for each long option name. */
  readonly long?: Readonly<Record<string, string>>;
  /** True if options end at the first operand, because the rest is another command. */
  readonly inOrder?: boolean;
}

/** Returns the short letter for an unambiguous prefix of a long option. */
function abbreviated(word: string, long: Readonly<Record<string, string>> = {}): string | undefined {
  const letters = new Set(Object.keys(long).flatMap((name) => (name.startsWith(word) ? [long[name]] : [])));
  return word !== '' && letters.size === 1 ? [...letters][0] : undefined;
}

/** Parses a program's arguments into options and operands. */
export function readOptions(words: readonly string[], spec: OptionSpec): Options {
  const flags = new Map<string, number>();
  const values = new Map<string, string[]>();
  const given: [string, string, number][] = [];
  const operands: string[] = [];
  let wrong: string | undefined;
  const rest = [...words];
  const put = (name: string, value: string | undefined): void => {
    if (value === undefined) wrong ??= `option requires an argument -- '${name}'`;
    else values.set(name, [...(values.get(name) ?? []), value]);
    if (value !== undefined) given.push([name, value, operands.length]);
  };
  const flag = (name: string): void => {
    flags.set(name, (flags.get(name) ?? 0) + 1);
  };
  while (rest.length > 0) {
    const word = rest.shift()!;
    if (word === '--') {
      operands.push(...rest);
      break;
    }
    if (word.startsWith('--')) {
      const equals = word.indexOf('=');
      const long = equals < 0 ? word.slice(2) : word.slice(2, equals);
      const name = spec.long?.[long] ?? abbreviated(long, spec.long);
      if (name === undefined) wrong ??= `unrecognized option '${word}'`;
      else if (spec.values?.includes(name)) put(name, equals < 0 ? rest.shift() : word.slice(equals + 1));
      else {
        flag(name);
        // A long flag may have an optional value, as in `--check=quiet`.
        if (equals >= 0) values.set(name, [word.slice(equals + 1)]);
      }
      continue;
    }
    if (!word.startsWith('-') || word === '-') {
      operands.push(word);
      if (spec.inOrder) {
        operands.push(...rest);
        break;
      }
      continue;
    }
    for (let index = 1; index < word.length; index++) {
      const name = word[index]!;
      if (spec.values?.includes(name)) {
        put(name, word.slice(index + 1) || rest.shift());
        break;
      }
      if (spec.flags?.includes(name)) flag(name);
      else wrong ??= `invalid option -- '${name}'`;
    }
  }
  return {
    flags,
    values,
    given,
    operands,
    wrong,
    has: (name) => flags.has(name),
    value: (name) => values.get(name)?.at(-1),
  };
}

/**
 * Reports that an option of the real program isn't simulated, and returns exit code 2. Used where ignoring the option
 * would change the result.
 */
export function refuse(process: Process, option: string): number {
  reportGap(process, `${process.argv[0]}: ${option} isn't simulated\n`);
  return 2;
}

/** The GNU programs whose exit code for a usage error isn't 1. */
const gnuCodes: Readonly<Record<string, number>> = { ls: 2, sort: 2, timeout: 125 };

/** Matches the error for an option that a real program could have. None has a space in its name. */
const unknownOption = /^(?:unrecognized option '[^\s=]*(?:=.*)?|invalid option -- '\w)'$/s;

/** Prints a usage error and the usage text, and returns the exit code. */
export function usage(process: Process, text: string, wrong?: string): number {
  // GNU's programs have more options than ours, and so may those of an image that we haven't seen.
  if (wrong !== undefined && unknownOption.test(wrong) && (isGnu(process) || process.hasUnknownTools))
    noteGap(process, wrong);

  if (isGnu(process)) {
    const name = process.argv[0] ?? '';
    if (wrong !== undefined || name !== 'timeout') process.stderr(`${name}: ${wrong ?? 'missing operand'}\n`);
    process.stderr(`Try '${name} --help' for more information.\n`);
    return gnuCodes[name.slice(name.lastIndexOf('/') + 1)] ?? 1;
  }
  if (wrong !== undefined) process.stderr(`${process.argv[0]}: ${wrong}\n`);
  process.stderr(`BusyBox v1.37.0 (2025-01-17 18:12:01 UTC) multi-call binary.\n\nUsage: ${text}\n`);
  return 1;
}
