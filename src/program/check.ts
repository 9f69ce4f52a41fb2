import fs from 'node:fs';
import path from 'node:path';
import { profileFor } from '../api';
import { causeCodesFor } from '../diagnosis/causes';
import { decodeTextFile } from '../formats/text';
import { loadStack, readDotEnv } from '../stack';
import type { ClusterView, StackToCheck } from '../stack/checks';
import { baseFileOf, checkStacks, pages, readContents } from '../stack/checks';
import type { StackFile } from '../stack/compose/load';
import { lookupIn } from '../stack/compose/template';
import { readArguments } from './arguments';
import { checkFormats } from './check-formats';
import { clusterOf, clusterOptions } from './real-swarm';
import { readInput, stackFiles, variablesOf, variablesOptions } from './stack-files';
import { fileErrorText, isUsageError, printError, UsageError } from './usage';

const usage = `Usage: swarmscope check [OPTIONS] STACK.yml...

Find mistakes in stack files before you deploy them to a swarm

Options:
  -c, --compose-file FILE
                        File of one stack. Later ones override earlier ones, as for docker stack deploy
      --cluster FILE    Description of the cluster: its nodes and running services
      --context NAME    Docker context of the swarm that the stack is for; it is only read
      --host ADDRESS    Address of that swarm, instead of a context
      --engine VERSION  Docker's version there, such as 29 (default: that of the cluster, else 28). Use it before an upgrade
      --format FORMAT   text, json or sarif (default text)
      --ignore CODE     Leave out the messages with this code, as the comment '# swarmscope-ignore CODE' does for its file
      --notes           Show the notes on a terminal too, and not only their codes
      --stack NAME      Name of the stack
      --variables FILE  Variables for the stack files

Each STACK.yml is a separate stack, and - is the standard input. An override file is checked with the base file beside it.
'swarmscope snapshot' writes the description of a cluster; or write it by hand, with the sections nodes, services,
networks, secrets and configs.

The exit status is 1 if a file has an error, and 2 if a file can't be read.
`;

const options = {
  'compose-file': { type: 'string', short: 'c', multiple: true },
  ...clusterOptions,
  variables: variablesOptions.variables,
  engine: { type: 'string' },
  format: { type: 'string' },
  ignore: { type: 'string', multiple: true },
  notes: { type: 'boolean' },
  stack: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

export async function check(args: readonly string[]): Promise<number> {
  const { values, positionals } = readArguments(args, options);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  const format = checkFormats.get(values.format ?? 'text');
  if (!format) throw new UsageError(`--format must be text, json or sarif, not '${values.format}'`);
  if (values.engine !== undefined && !/^v?\d+(\.\d+)*$/.test(values.engine))
    throw new UsageError(`--engine must be a version of Docker such as 29, not '${values.engine}'`);
  const engine = values.engine === undefined ? {} : { engine: profileFor(values.engine.replace(/^v/, '')) };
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
  const found = checkStacks(stacks, { cluster, contents, ignore, ...engine });
  const documents = new Map(
    stacks.flatMap(({ stack }) => stack.sources.map((source) => [source.name, source.document] as const)),
  );
  process.stdout.write(format(found, documents, process.stdout.isTTY && !values.notes));
  if (read.includes(null)) return 2;
  return found.some(({ severity }) => severity === 'error') ? 1 : 0;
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
