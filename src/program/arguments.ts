import { statSync } from 'node:fs';
import type { ProfileName } from '../api';
import { profileFor, profiles } from '../api';
import { tryParseDuration } from '../formats/duration';
import { printError, UsageError } from './usage';

const dockerVersion = /^v?(\d+(?:\.\d+)*)$/;

interface EngineValues {
  readonly engine?: string;
}

/** Returns the version of Docker that `--engine` gives. Throws UsageError. */
export function engineVersionOf({ engine }: EngineValues): string | undefined {
  if (engine === undefined) return undefined;

  const version = dockerVersion.exec(engine)?.[1];
  if (!version) throw new UsageError(`--engine must be a version of Docker such as 29, not '${engine}'`);
  return version;
}

/** Returns the profile for `--engine`, and says so if that imitates another release. Throws UsageError. */
export function engineOf(values: EngineValues): ProfileName | undefined {
  const version = engineVersionOf(values);
  if (version === undefined) return undefined;

  const profile = profileFor(version);
  const [simulated] = profiles[profile].engineVersion.split('+');
  if (!`${simulated}.`.startsWith(`${version}.`))
    printError(`--engine ${version} simulates Docker ${simulated}, the nearest version that Swarmscope has`);
  return profile;
}

export const stackName = /^\w[\w-]*$/;

/**
 * Returns a command's stack files, those of `-c` first, and the stack's name. As for docker, `-c stack.yml shop` names
 * the stack, unless `shop` is a file.
 */
export function stackArguments(
  { 'compose-file': parts = [], stack }: { readonly 'compose-file'?: readonly string[]; readonly stack?: string },
  positionals: readonly string[],
): { files: string[]; stack?: string } {
  const [word = '', ...more] = positionals;
  const mayBeName = parts.length > 0 && stack === undefined && more.length === 0 && stackName.test(word);
  if (mayBeName && (statSync(word, { throwIfNoEntry: false })?.isDirectory() ?? true))
    return { files: [...parts], stack: word };

  return { files: [...parts, ...positionals], stack };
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
  const value = tryParseDuration(text);
  if (value !== undefined && value >= 0) return value / 1e6;

  throw new UsageError(`${option} must be a duration such as 30m or 10s, not '${text}'`);
}

/** Throws UsageError if the user has given --base, although the swarm says what runs. */
export function refuseSecondBase({ base }: { readonly base?: string }): void {
  if (base !== undefined) throw new UsageError('a running swarm or its snapshot is the base already: leave out --base');
}
