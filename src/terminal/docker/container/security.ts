import { compactJson } from '../../../formats/json';
import { goQuote } from '../../../formats/template/literals';
import type { Cli } from '../cli';
import { splitOnce } from '../flags/lists';

/**
 * Converts `--security-opt` values for the engine, replacing a seccomp profile's path with its contents. Throws with
 * Docker's error message.
 */
export async function securityOptions(cli: Cli, given: readonly string[]) {
  const options: string[] = [];
  for (const option of given) options.push(await read(cli, option));
  const open = options.includes('systempaths=unconfined');
  const kept = options.filter((option) => option !== 'systempaths=unconfined');
  return { options: kept.length > 0 ? kept : null, open };
}

async function read(cli: Cli, option: string): Promise<string> {
  const [name, value] = option.includes('=') ? splitOnce(option, '=') : splitOnce(option, ':');
  if (!value && name !== 'no-new-privileges') throw new Error(`Invalid --security-opt: ${goQuote(option)}`);
  if (name !== 'seccomp' || value === 'builtin' || value === 'unconfined') return option;
  const text = await cli.readText(value!).catch((error: Error) => {
    throw new Error(`opening seccomp profile (${value}) failed: ${error.message}`);
  });
  try {
    JSON.parse(text);
  } catch (error) {
    throw new Error(`compacting json for seccomp profile (${value}) failed: ${(error as Error).message}`);
  }
  return `seccomp=${compactJson(text)}`;
}
