import { readSnapshot } from '../stack/snapshot/read-swarm';
import { readArguments } from './arguments';
import { swarmOptions, withSwarm } from './real-swarm';
import { isUsageError, printError } from './usage';
import { writeAtomically } from './write-atomically';

const usage = `Usage: swarmscope snapshot [OPTIONS]

Save a description of a running swarm, for the --cluster option of other commands

Options:
      --context NAME   Docker context of a manager (default: the one that docker uses)
      --host ADDRESS   Address of a manager: unix://, tcp://, https:// or ssh://
  -o, --output FILE    File for the description (default: the standard output)
      --show-values    Keep values that may be credentials: in variables, commands, labels and options
      --with-env       The same as --show-values

The swarm is only read. The file has nodes, services, networks, tasks, volumes, and the names and labels of secrets and
configs. The exit status is 2 if the swarm can't be read; then no file is written.
`;

const options = {
  ...swarmOptions,
  output: { type: 'string', short: 'o' },
  'show-values': { type: 'boolean' },
  'with-env': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export async function snapshot(args: readonly string[]): Promise<number> {
  const { values } = readArguments(args, options, false);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  const { output, 'with-env': withEnv, context, host } = values;
  try {
    const found = await withSwarm({ context, host }, (client) =>
      readSnapshot(client, withEnv || values['show-values']),
    );
    const text = `${JSON.stringify(found, null, 1)}\n`;
    if (output === undefined || output === '-') process.stdout.write(text);
    else await writeAtomically(output, text, 0o600);
    return 0;
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError((error as Error).message);
    return 2;
  }
}
