import type { Cli } from './cli';
import type { Command } from './command';
import { helpText } from './help';

/** Prints a command's help, wrapped to the terminal's width. */
export async function help(
  cli: Cli,
  command: Command,
  to: 'out' | 'error' = 'out',
  plugins: readonly Command[] = [],
): Promise<undefined> {
  const { stdin, stdout, stderr } = cli.process;
  const size = stdin.isTerminal ? (stdout.size ?? stderr.size) : undefined;
  const options = { engine: await cli.kind(), width: size?.columns ?? 80, configFolder: cli.configFolder, plugins };
  cli[to](helpText(command, options));
}
