import { goQuote } from '../../../formats/template/literals';
import type { Flag } from '../command';
import { FlagValues } from './flag-values';
import type { FlagPlace } from './values';
import { parseFlagValues } from './values';

export interface ParseOptions {
  /** The path of the command whose flags are parsed. */
  readonly command: string;
  readonly flags: readonly Flag[];
  /** True if flag parsing stops at the first operand. */
  readonly verbatim: boolean;
  readonly place: FlagPlace;
  /** Called with the warning for each deprecated flag that is used. */
  warn(message: string): void;
}

export interface Parsed {
  readonly values: FlagValues;
  readonly operands: string[];
}

export class UnknownFlag extends Error {
  constructor(readonly flag: string) {
    super(`unknown flag: --${flag}`);
  }
}

const help: Flag = { name: 'help', usage: 'Print usage', hidden: true, needs: {} };

/** Parses a command line as Go's pflag does, and throws with pflag's messages. Every command accepts `--help`. */
export async function parseArguments(args: readonly string[], options: ParseOptions): Promise<Parsed> {
  const values = new FlagValues();
  const operands: string[] = [];
  const rest = [...args];
  const find = (test: (flag: Flag) => boolean) => options.flags.find(test) ?? (test(help) ? help : undefined);

  const set = async (flag: Flag, text: string) => {
    const name = flag.short === undefined ? `--${flag.name}` : `-${flag.short}, --${flag.name}`;
    try {
      values.add(flag.name, await parseFlagValues(options.command, flag, text, options.place));
    } catch (error) {
      const why = (error as Error).message;
      throw new Error(`invalid argument ${goQuote(text)} for ${goQuote(name)} flag: ${why}`);
    }
    if (flag.deprecated) options.warn(`Flag --${flag.name} has been deprecated, ${flag.deprecated}`);
  };

  const long = async (arg: string) => {
    const body = arg.slice(2);
    if (/^[-=]/.test(body)) throw new Error(`bad flag syntax: ${arg}`);
    const [, name = body, given] = /^([^=]*)=(.*)$/s.exec(body) ?? [];
    const flag = find((one) => one.name === name);
    if (!flag) throw new UnknownFlag(name);
    if (given !== undefined) return set(flag, given);
    if (flag.type === undefined) return set(flag, 'true');
    const next = rest.shift();
    if (next === undefined) throw new Error(`flag needs an argument: ${arg}`);
    return set(flag, next);
  };

  const short = async (arg: string) => {
    let letters = arg.slice(1);
    while (letters !== '') {
      const letter = letters[0]!;
      const flag = find((one) => one.short === letter) ?? (letter === 'h' ? help : undefined);
      if (!flag) {
        // Go prints only the first byte of a multi-byte character, such as a word processor's dash.
        const shown = String.fromCharCode(new TextEncoder().encode(letters)[0]!);
        throw new Error(`unknown shorthand flag: '${shown}' in -${letters}`);
      }
      if (flag === help) options.warn('Flag shorthand -h has been deprecated, use --help');
      const after = letters.slice(1);
      if (after.length > 1 && after.startsWith('=')) return set(flag, after.slice(1));
      if (flag.type === undefined) {
        await set(flag, 'true');
        letters = after;
        continue;
      }
      const text = after === '' ? rest.shift() : after;
      if (text === undefined) throw new Error(`flag needs an argument: '${letter}' in -${letters}`);
      return set(flag, text);
    }
  };

  while (rest.length > 0) {
    const arg = rest.shift()!;
    if (arg === '--') return { values, operands: [...operands, ...rest] };
    if (arg.length < 2 || !arg.startsWith('-')) {
      operands.push(arg);
      if (options.verbatim) return { values, operands: [...operands, ...rest] };
    } else if (arg.startsWith('--')) await long(arg);
    else await short(arg);
  }
  return { values, operands };
}
