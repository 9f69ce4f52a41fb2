import fs from 'node:fs';
import path from 'node:path';
import { causeCodesFor } from '../diagnosis/causes';
import { decodeTextFile } from '../formats/text';
import { loadStack, readDotEnv } from '../stack';
import type { ClusterView, StackToCheck } from '../stack/checks';
import { baseFileOf, checkStacks, pages, readContents } from '../stack/checks';
import type { StackFile } from '../stack/compose/load';
import { lookupIn } from '../stack/compose/template';
import { engineOf } from './arguments';
import { checkFormats } from './check-formats';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { clusterOf } from './real-swarm';
import { readInput, stackFiles, variablesOf } from './stack-files';
import { fileErrorText, isUsageError, printError, UsageError } from './usage';

export async function check(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('check', args);
  if (values.help) return printHelp('check');

  const format = checkFormats[values.format];
  const engine = engineOf(values);
  const ignore = values.ignore?.flatMap((codes) => codes.split(',')).flatMap((code) => causeCodesFor('check', code));
  const unknown = ignore?.find((code) => !Object.hasOwn(pages, code));
  if (unknown !== undefined)
    throw new UsageError(`--ignore: '${unknown}' isn't a code. Each message ends with its code in brackets`);
  const parts = values['compose-file'] ?? [];
  if (positionals.length + parts.length === 0)
    throw new UsageError("give at least one stack file: 'swarmscope check STACK.yml'");
  let cluster: ClusterView | undefined;
  let env: Record<string, string>;
  try {
    env = variablesOf(values);
    cluster = await clusterOf(values);
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError((error as Error).message);
    return 2;
  }
  const groups = [...(parts.length > 0 ? [parts] : []), ...[...new Set(positionals)].map((file) => [file])];
  const names = [...new Set(groups.flat())];
  const texts = new Map<string, string | null>();
  for (const file of names) texts.set(file, await readText(file));
  const read = await Promise.all(groups.map((files) => readStackFiles(files, texts, values.stack, env)));
  const stacks = read.filter((stack) => stack !== null);
  const contents = new Map(
    (await Promise.all(stacks.map(({ stack }) => readContents(stack, stackFiles.read)))).flatMap((entries) => [
      ...entries,
    ]),
  );
  const found = checkStacks(stacks, { cluster, contents, ignore, engine });
  const documents = new Map(
    stacks.flatMap(({ stack }) => stack.sources.map((source) => [source.name, source.document] as const)),
  );
  process.stdout.write(format(found, documents, process.stdout.isTTY && !values.notes));
  if (read.includes(null)) return 2;
  return found.some(({ severity }) => severity === 'error' || severity === values['fail-on']) ? 1 : 0;
}

/** Reads a text file, or the standard input for `-`. On failure it prints the error and returns null. */
async function readText(file: string): Promise<string | null> {
  try {
    return decodeTextFile(await (file === '-' ? readInput() : stackFiles.read(file)));
  } catch (error) {
    printError(fileErrorText(file, error));
    return null;
  }
}

/**
 * Loads one stack from `texts`, which holds all files that the user named. Returns null if a file was unreadable; that
 * error has already been printed.
 */
async function readStackFiles(
  names: readonly string[],
  texts: ReadonlyMap<string, string | null>,
  name: string | undefined,
  env: Record<string, string>,
): Promise<StackToCheck | null> {
  const files = names.map((file) => ({ name: file, text: texts.get(file)! }));
  if (names.some((file) => texts.get(file) === null)) return null;
  const first = names[0]!;
  const folder = path.dirname(path.resolve(first));
  const beside = path.join(folder, '.env');
  const variables = fs.existsSync(beside) ? await readText(beside) : null;
  const load = (all: readonly StackFile[]) => loadStack({ files: all, folder, env, keepUnset: true });
  const stack = load(files);
  const dotEnv = variables === null ? {} : { dotEnv: readDotEnv(variables, lookupIn(env)) };
  const found = { stack, ...dotEnv, ...(name === undefined ? {} : { name }) };
  if (names.length > 1 || first === '-') return found;
  const readBeside = (file: string) => stackFiles.read(path.join(folder, file)).then(decodeTextFile);
  const base = await baseFileOf(stack, path.basename(first), readBeside);
  if (!base) return found;
  // If the user also named the base file, use the user's path for it, so that its messages appear only once.
  const given = [...texts.keys()].find((file) => path.resolve(file) === path.join(folder, base.name));
  const baseFile = { ...base, name: given ?? path.join(path.dirname(first), base.name) };
  return { ...found, stack: load([baseFile, ...files]), isBaseAssumed: true };
}
