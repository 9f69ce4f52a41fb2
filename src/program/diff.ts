import path from 'node:path';
import { english } from '../formats/message';
import { escapeCiCommands, escapeEachLine, oneLine } from '../formats/one-line';
import { beforeDeploy, readStack } from '../stack';
import { compareStack } from '../stack/compare/compare-stack';
import { diffText } from '../stack/compare/diff-text';
import { guessStackName } from '../stack/language';
import { readCluster } from '../stack/snapshot/read-swarm';
import { shownRefusal, withFileValues } from '../trials/plan/credentials';
import { variablesCausingRefusal } from '../trials/plan/unset-variables';
import { readArguments } from './arguments';
import { clusterOf, clusterOptions, withSwarm } from './real-swarm';
import { stackFiles, variablesOf, variablesOptions } from './stack-files';
import { isUsageError, printError, UsageError } from './usage';

const usage = `Usage: swarmscope diff [OPTIONS] STACK.yml...

Show where a running stack differs from its files

Options:
      --context NAME    Docker context of a manager (default: the one that docker uses)
      --host ADDRESS    Address of a manager: unix://, tcp://, https:// or ssh://
      --cluster FILE    Snapshot or description of the swarm, instead of the running one
      --variables FILE  Variables for the stack files (formerly --env-file)
      --show-values     Show values that may be credentials
      --stack NAME      Name of the stack (default: the name of the file)

Lines with - show the running stack, lines with + the files. The swarm is only read. The exit status is 0 if nothing
differs, 1 if something does, and 2 if the files or the swarm can't be read.
`;

const options = {
  ...clusterOptions,
  ...variablesOptions,
  'show-values': { type: 'boolean' },
  stack: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

export async function diff(args: readonly string[]): Promise<number> {
  const { values, positionals } = readArguments(args, options);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  if (positionals.length === 0) throw new UsageError("give at least one stack file: 'swarmscope diff STACK.yml'");
  try {
    const env = variablesOf(values);
    const loaded = await readStack(positionals, stackFiles.from(env));
    const { refusal } = beforeDeploy(loaded);
    if (refusal !== undefined) {
      const cause = await variablesCausingRefusal(refusal, loaded, env);
      throw new Error((values['show-values'] ? refusal : shownRefusal(refusal)) + (cause ? `\n${english(cause)}` : ''));
    }
    const cluster = (await clusterOf(values)) ?? (await withSwarm({}, readCluster));
    const name = values.stack ?? guessStackName(path.resolve(positionals[0]!));
    const text = diffText(compareStack(cluster, loaded.config, name, values['show-values']), loaded);
    process.stdout.write(escapeCiCommands(text.split('\n').map(oneLine).join('\n')));
    for (const [service, names] of withFileValues(cluster, { loaded, stack: name }).hidden)
      printError(oneLine(`not checked: whether ${names} of ${service} changes: the snapshot has no value of it`));
    return text === '' ? 0 : 1;
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError(escapeEachLine((error as Error).message));
    return 2;
  }
}
