import { parseEnvFile } from '../../formats/env-file';
import { utf8Of } from '../../formats/text';
import type { Cli } from './cli';
import { CliError } from './errors';
import type { FlagValues } from './flags/flag-values';
import { cut } from './flags/lists';

/** The parts of a command's surroundings that variables come from. */
export interface VariableSource extends Pick<Cli, 'readFile'> {
  readonly process: Pick<Cli['process'], 'env'>;
}

/** The variables of `--env-file` and then `--env`; of those with one name the last one counts. */
export async function environment(cli: VariableSource, flags: FlagValues): Promise<string[]> {
  const variables: string[] = [];
  for (const file of flags.all('env-file')) variables.push(...(await variablesOf(cli, file, cli.process.env)));
  variables.push(...flags.all('env'));
  /** For each name, the text that all its later variables share, or null if they differ. */
  const later = new Map<string, string | null>();
  const kept = variables.reverse().filter((variable) => {
    const [name] = cut(variable, '=');
    const agrees = !later.has(name) || later.get(name) === variable;
    later.set(name, agrees ? variable : null);
    return agrees || name === variable;
  });
  return kept.reverse();
}

/** The lines `NAME=value` of a file; a name alone takes its value from `env`, or is left out. Throws with Docker's text. */
export async function variablesOf(
  cli: VariableSource,
  path: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string[]> {
  try {
    const text = utf8Of(await cli.readFile(path));
    return parseEnvFile(text, path).flatMap(([name, value = Object.hasOwn(env, name) ? env[name] : undefined]) =>
      value === undefined ? [] : [`${name}=${value}`],
    );
  } catch (error) {
    throw new CliError((error as Error).message);
  }
}
