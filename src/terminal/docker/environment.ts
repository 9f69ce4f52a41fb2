import { parseEnvFile } from '../../formats/env-file';
import { decodeUtf8File } from '../../formats/text';
import type { Cli } from './cli';
import { CliError } from './errors';
import type { FlagValues } from './flags/flag-values';
import { splitOnce } from './flags/lists';

/** The parts of the CLI that supply environment variables: file access and the process's environment. */
export interface VariableSource extends Pick<Cli, 'readFile'> {
  readonly process: Pick<Cli['process'], 'env'>;
}

/** Returns the variables of `--env-file` followed by those of `--env`. If a name is repeated, the last value wins. */
export async function envFromFlags(cli: VariableSource, flags: FlagValues): Promise<string[]> {
  const variables: string[] = [];
  for (const file of flags.all('env-file')) variables.push(...(await readEnvFileVariables(cli, file, cli.process.env)));
  variables.push(...flags.all('env'));
  /** For each name, the `NAME=value` text shared by all its later entries, or null if they differ. */
  const later = new Map<string, string | null>();
  const kept = variables.reverse().filter((variable) => {
    const [name] = splitOnce(variable, '=');
    const agrees = !later.has(name) || later.get(name) === variable;
    later.set(name, agrees ? variable : null);
    return agrees || name === variable;
  });
  return kept.reverse();
}

/**
 * Reads an env file as `NAME=value` strings. A bare name takes its value from `env`, or is omitted. Throws with
 * Docker's error message.
 */
export async function readEnvFileVariables(
  cli: VariableSource,
  path: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  try {
    const text = decodeUtf8File(await cli.readFile(path));
    return parseEnvFile(text, path).flatMap(([name, value = Object.hasOwn(env, name) ? env[name] : undefined]) =>
      value === undefined ? [] : [`${name}=${value}`],
    );
  } catch (error) {
    throw new CliError((error as Error).message);
  }
}
