import { runWithVariables } from './convert-variables';
import { printHelp } from './options/help';
import { countOptionWords, readCommandLine } from './options/read';
import { catchFailure, UsageError } from './usage';

export async function convert(args: readonly string[]): Promise<number> {
  const { values, positionals, command } = readArguments(args);
  if (values.help) return printHelp('convert');

  const [file, another] = positionals;
  if (another !== undefined || (file !== undefined && values.file))
    throw new UsageError(
      "give several Compose files with -f: 'swarmscope convert -f compose.yaml -f prod.yaml -o stack.yml'",
    );

  const converts = (file ?? values.file ?? values.output ?? values.profile) !== undefined;
  if (values.run && (converts || command.length === 0))
    throw new UsageError(
      "--run takes only --variables, and then a command: 'swarmscope convert --run stack.yml -- docker stack deploy -c stack.yml shop'",
    );

  return catchFailure(async () => {
    if (values.run) return runWithVariables(values.run, command, values.variables);
    // A plan loads the simulation, which a deployment must not wait for.
    return (await import('./convert-project')).convertProject(file, values);
  });
}

/** After `--run`, the first argument starts the command. `--` is optional, because PowerShell may swallow it. */
function readArguments(args: readonly string[]) {
  const count = countOptionWords('convert', args);
  const leading = readCommandLine('convert', args.slice(0, count));
  if (!leading.values.run) return { ...readCommandLine('convert', args), command: [] };

  return { ...leading, command: args.slice(args[count] === '--' ? count + 1 : count) };
}
