import type { HostProcess } from '../host-process';
import type { Handlers } from './cli';
import { Cli } from './cli';
import type { Command } from './command';
import { dockerCommand, findCommand } from './command';
import { checkSupport } from './engine-kind';
import { CliError, checkOperands, exitCodeAfterSignal, flagError, unknownCommand } from './errors';
import { FlagValues } from './flags/flag-values';
import type { Parsed } from './flags/parse';
import { parseArguments } from './flags/parse';
import { handlers } from './handlers';
import { help } from './help-command';
import { builderArguments, warnOfLegacyBuilder } from './image/builder-notice';
import { wordForCli29 } from './newer-words';

/** A CLI plugin: a command that is added to docker and handles all arguments after its name. */
export interface DockerPlugin {
  /** The plugin's command, as `docker --help` lists it. */
  readonly command: Command;
  readonly version: string;
  /**
   * True if the plugin also handles `docker build` and related commands. It only imitates BuildKit, so real engines use
   * the classic builder.
   */
  readonly builds?: true;
  run(cli: Cli, args: readonly string[]): Promise<number>;
}

/** Runs a plugin's command through docker's own parser and dispatcher, with the plugin's command tree and handlers. */
export async function runPluginCommand(
  cli: Cli,
  group: Command,
  own: Handlers,
  args: readonly string[],
): Promise<number> {
  return (await walk(cli, [dockerCommand, group], args, { wantsHelp: false, handlers: own })) ?? 0;
}

/** Runs one docker command line and returns its exit code. */
export async function runDocker(process: HostProcess, all: readonly DockerPlugin[] = []): Promise<number> {
  const plugins = all.filter(({ builds }) => !(builds && process.isReal));
  let cli = new Cli(process, new FlagValues());
  try {
    const globals = await parse(cli, dockerCommand, process.args, true);
    const listed = plugins.map(({ command, version }) => ({
      Name: command.name,
      ShortDescription: command.short,
      Version: version,
    }));
    cli = new Cli(process, globals.values, listed);
    return (await dispatch(cli, globals.operands, plugins)) ?? 0;
  } catch (error) {
    if (process.signal.aborted && !(error instanceof CliError)) return exitCodeAfterSignal(process.signal);
    if (!(error instanceof CliError)) throw error;
    if (error.message !== '') cli.error(`${await worded(cli, error.message)}\n`);
    return error.status;
  } finally {
    cli.end();
  }
}

/** Words an error message for the imitated CLI version. Asks the engine for its version only if the wordings differ. */
async function worded(cli: Cli, message: string): Promise<string> {
  const newer = wordForCli29(message);
  return newer !== message && (await cli.isNewer()) ? newer : message;
}

async function dispatch(
  cli: Cli,
  args: readonly string[],
  plugins: readonly DockerPlugin[],
): Promise<number | undefined> {
  const { globals } = cli;
  const level = globals.text('log-level') || 'info';
  if (!/^(panic|fatal|error|warn|warning|info|debug|trace)$/i.test(level)) {
    throw new CliError(`Unable to parse logging level: ${level}`);
  }
  if (globals.changed('context') && globals.changed('host')) {
    throw new CliError('conflicting options: cannot specify both --host and --context');
  }
  if (args.length === 0) {
    const more = plugins.map(({ command }) => command);
    if (globals.is('help')) return help(cli, dockerCommand, 'out', more);
    if (!globals.is('version')) return help(cli, dockerCommand, 'error', more);
    const { client } = await cli.kind();
    cli.out(`Docker version ${client.version}, build ${client.commit}\n`);
    return 0;
  }
  const named = args[0] === 'help' ? args[1] : args[0];
  const plugin = plugins.find(({ command }) => command.name === named);
  if (plugin) return plugin.run(cli, args[0] === 'help' ? [...args.slice(2), '--help'] : args.slice(1));
  const builder = plugins.find(({ builds }) => builds);
  const forwarded = builder && (await builderArguments(cli, args));
  if (forwarded) return builder.run(cli, forwarded);
  await warnOfLegacyBuilder(cli, args);
  if (args[0] === 'help') return helpAbout(cli, args.slice(1));
  return walk(cli, [dockerCommand], args, { wantsHelp: globals.is('help'), handlers });
}

interface Walk {
  readonly wantsHelp: boolean;
  readonly handlers: Handlers;
}

/** Descends through the command groups to the subcommand and runs it. Flags may appear between the group names. */
async function walk(
  cli: Cli,
  path: readonly Command[],
  args: readonly string[],
  how: Walk,
): Promise<number | undefined> {
  const group = path.at(-1)!;
  if (group.commands.length === 0) return runCommand(cli, path, args, how);
  const place = args.findIndex((arg, at) => !arg.startsWith('-') && !takesNext(args[at - 1]));
  const next = place < 0 ? undefined : findCommand(group, args[place]!);
  const { values, operands } = await parse(cli, group, next ? args.slice(0, place) : args, group.path === '');
  const asked = how.wantsHelp || values.is('help');
  if (next) return walk(cli, [...path, next], args.slice(place + 1), { ...how, wantsHelp: asked });
  if (asked) return help(cli, group);
  // An invalid flag after an unknown command is reported before the unknown command.
  if (group.path === '' && operands.length > 1) await parse(cli, group, operands, false);
  if (operands.length > 0) throw unknownCommand(group, operands[0]!);
  await checkSupport(path, [], () => cli.kind());
  if (group.path === 'manifest') cli.error('\n');
  return help(cli, group, 'error');
}

/** Returns true if a command group's flag takes the next argument as its value. */
function takesNext(flag: string | undefined): boolean {
  return flag?.startsWith('--') === true && !flag.includes('=') && flag !== '--help';
}

async function runCommand(
  cli: Cli,
  path: readonly Command[],
  args: readonly string[],
  { wantsHelp, handlers }: Walk,
): Promise<number | undefined> {
  const command = path.at(-1)!;
  const { values, operands } = await parse(cli, command, args, command.verbatim).catch(async (error) => {
    await checkSupport(path, [], () => cli.kind());
    throw error;
  });
  if (wantsHelp || values.is('help')) return help(cli, command);
  const used = command.flags.filter(({ name }) => values.changed(name));
  await checkSupport(path, used, () => cli.kind());
  checkOperands(command, operands);
  // A short form such as `docker ps` uses the handler of its long form, `docker container ls`.
  const own = command.alsoKnownAs?.split(', ')[0]?.slice('docker '.length) ?? command.path;
  const handler = handlers[command.path] ?? handlers[own];
  if (!handler) throw new CliError(`docker ${command.path} is not available here`);
  return handler({ cli, command, flags: values, operands });
}

async function parse(cli: Cli, command: Command, args: readonly string[], verbatim: boolean): Promise<Parsed> {
  const warnings: string[] = [];
  try {
    const parsed = await parseArguments(args, {
      command: command.path,
      flags: command.flags,
      verbatim,
      place: cli.place,
      warn: (message) => warnings.push(message),
    });
    for (const warning of warnings) {
      if (command.path === '') cli.error(`${warning}\n`);
      else cli.out(`${warning}\n`);
    }
    return parsed;
  } catch (error) {
    throw flagError(command, (error as Error).message);
  }
}

async function helpAbout(cli: Cli, names: readonly string[]): Promise<undefined> {
  const flag = names.find((name) => name.startsWith('-') && name !== '--help');
  if (flag !== undefined) {
    const usage = "Usage:  docker help [command]\n\nRun 'docker help --help' for more information";
    throw new CliError(`unknown flag: ${flag}\n\n${usage}`, 125);
  }
  let command = dockerCommand;
  for (const [place, name] of names.entries()) {
    const next = findCommand(command, name);
    if (!next) throw new CliError(`unknown help topic: ${names.slice(place).join(' ')}`);
    command = next;
  }
  return help(cli, command);
}
