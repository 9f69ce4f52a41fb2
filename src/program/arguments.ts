import type { ParseArgsConfig } from 'node:util';
import { parseArgs } from 'node:util';
import type { ProfileName } from '../api';
import { profileNames } from '../api';
import { parseDuration } from '../formats/duration';
import { UsageError } from './usage';

/** Parses a command's options and positional arguments. Throws UsageError. */
export function readArguments<const Options extends NonNullable<ParseArgsConfig['options']>>(
  args: readonly string[],
  options: Options,
  allowPositionals = true,
) {
  try {
    return parseArgs({ args: [...args], allowPositionals, options });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** Returns an option's value if it is one of `words`, and otherwise throws UsageError. */
export function oneOf<const Word extends string>(text: string, option: string, words: readonly Word[]): Word {
  const word = words.find((candidate) => candidate === text);
  if (word !== undefined) return word;
  throw new UsageError(`${option} must be ${formatChoices(words)}, not '${text}'`);
}

/** Formats words as a choice: `a, b or c`. */
export function formatChoices(words: readonly string[]): string {
  return `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

/** Parses `--profile`, the simulated engine's version. Throws UsageError. */
export function readProfile(text: string): ProfileName {
  return oneOf(text, '--profile', profileNames);
}

/** Parses an integer from `low` to `high`. Throws UsageError. */
export function wholeNumber(text: string, option: string, low: number, high: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < low || value > high) {
    throw new UsageError(`${option} must be a whole number from ${low} to ${high}, not '${text}'`);
  }
  return value;
}

/** Parses a duration option into milliseconds. */
export function parseDurationOption(text: string | undefined, option: string): number | undefined {
  if (text === undefined) return undefined;
  try {
    const value = parseDuration(text) / 1e6;
    if (value >= 0) return value;
  } catch {
    // Fall through to the error below, which names the option.
  }
  throw new UsageError(`${option} must be a duration such as 30m or 10s, not '${text}'`);
}
