import type { ParseArgsConfig } from 'node:util';
import { parseArgs } from 'node:util';
import type { ProfileName } from '../api';
import { profileNames } from '../api';
import { parseDuration } from '../formats/duration';
import { UsageError } from './usage';

/** Reads the options of a command and the words beside them. Throws UsageError. */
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

/** The one of some words that an option has; throws UsageError at any other. */
export function oneOf<const Word extends string>(text: string, option: string, words: readonly Word[]): Word {
  const word = words.find((one) => one === text);
  if (word !== undefined) return word;
  throw new UsageError(`${option} must be ${either(words)}, not '${text}'`);
}

/** Words as a choice: `a, b or c`. */
export function either(words: readonly string[]): string {
  return `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

/** The engine that is imitated. Throws UsageError. */
export function readProfile(text: string): ProfileName {
  return oneOf(text, '--profile', profileNames);
}

/** A whole number within bounds; throws UsageError. */
export function wholeNumber(text: string, option: string, low: number, high: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < low || value > high) {
    throw new UsageError(`${option} must be a whole number from ${low} to ${high}, not '${text}'`);
  }
  return value;
}

/** Reads the value of an option that is a duration. */
export function milliseconds(text: string | undefined, option: string): number | undefined {
  if (text === undefined) return undefined;
  try {
    const value = parseDuration(text) / 1e6;
    if (value >= 0) return value;
  } catch {
    // The error below names the option.
  }
  throw new UsageError(`${option} must be a duration such as 30m or 10s, not '${text}'`);
}
