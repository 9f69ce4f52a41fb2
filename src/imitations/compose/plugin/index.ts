import type { Command, DockerPlugin } from '../../../terminal/docker';
import { docker, findCommand } from '../../../terminal/docker';
import type { Cli, Handler } from '../../../terminal/docker/cli';
import { CliError, interruptedExitCode } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import type { Parsed } from '../../../terminal/docker/flags/parse';
import { parseArguments } from '../../../terminal/docker/flags/parse';
import { help } from '../../../terminal/docker/help-command';
import { containersOfServices } from '../engine/containers';
import { label } from '../engine/labels';
import { composeCommand, longTexts, version } from './command';
import { config } from './config';
import { down } from './down';
import { build, pull, push } from './images-commands';
import { attach, commit, copy, exec, exportFiles, run } from './inside';
import { kill, pause, remove, restart, scale, start, stop, unpause, wait } from './lifecycle';
import { logs } from './logs';
import type { Mode } from './progress';
import { Session } from './session';
import { events, images, list, port, ps, top, versionCommand } from './show';
import { create, up } from './up';

/** Implements `docker compose stats` by running `docker stats` on the project's containers. */
const stats =
  (session: Session): Handler =>
  async ({ cli, flags, operands }) => {
    const { name } = await session.known();
    const own = containersOfServices(await session.containers(name, { oneoff: true, all: flags.is('all') }), operands);
    if (own.length === 0) throw new CliError(`no container with ${label.project}=${name} runs`);
    const given = ['all', 'no-stream', 'no-trunc'].filter((flag) => flags.is(flag)).map((flag) => `--${flag}`);
    const format = flags.text('format') === '' ? [] : ['--format', flags.text('format')];
    return docker({ ...cli.process, args: ['stats', ...given, ...format, ...own.map((one) => one.name)] });
  };

const handlers: Readonly<Record<string, (session: Session) => Handler>> = {
  attach,
  build,
  commit,
  config,
  cp: copy,
  create,
  down,
  events,
  exec,
  export: exportFiles,
  images,
  kill,
  logs,
  ls: list,
  pause,
  port,
  ps,
  pull,
  push,
  restart,
  rm: remove,
  run,
  scale,
  start,
  stats,
  stop,
  top,
  unpause,
  up,
  version: versionCommand,
  wait,
};

/** Chooses the progress style from `--progress` and `--ansi`, or else by whether stderr is a terminal. */
function modeOf({ process }: Cli, globals: FlagValues): Mode {
  const { env, stderr } = process;
  const noAnsi = globals.is('no-ansi');
  const ansi = noAnsi ? 'never' : globals.text('ansi') || env.COMPOSE_ANSI || 'auto';
  const wanted = globals.text('progress') || env.COMPOSE_PROGRESS || 'auto';
  if (noAnsi) stderr.write("option '--no-ansi' is DEPRECATED ! Please use '--ansi' instead.\n");
  if (wanted === 'tty' && ansi === 'never')
    throw new CliError("can't use --progress tty while ANSI support is disabled");
  if (wanted === 'plain' && ansi === 'always')
    throw new CliError("can't use --progress plain while ANSI support is forced");
  if (wanted === 'quiet' || wanted === 'none') return 'quiet';
  if (wanted === 'tty' || wanted === 'plain' || wanted === 'json') return wanted;
  if (wanted !== 'auto') throw new CliError(`unsupported --progress value ${JSON.stringify(wanted)}`);
  if (ansi === 'never') return 'plain';
  return ansi === 'always' || stderr.isTerminal ? 'tty' : 'plain';
}

async function parse(cli: Cli, command: Command, args: readonly string[], verbatim: boolean): Promise<Parsed> {
  const { path, flags } = command;
  const warn = (message: string) => cli.error(`${message}\n`);
  try {
    return await parseArguments(args, { command: path, flags, verbatim, place: cli.place, warn });
  } catch (error) {
    throw new CliError((error as Error).message);
  }
}

/**
 * Prints a command's help with its long description, and with a default for `--no-TTY` that depends on the terminal.
 */
function helpOn(cli: Cli, command: Command): Promise<undefined> {
  const { isTerminal } = cli.process.stdout;
  const flags = command.flags.map((flag) =>
    flag.name === 'no-TTY' && !isTerminal ? { ...flag, usage: `${flag.usage} (default true)` } : flag,
  );
  return help(cli, { ...command, flags, short: longTexts[command.path] ?? command.short });
}

/** Throws if there are too few or too many operands, with the messages of Compose's argument parser. */
function checkOperands({ operands: { least, most }, path }: Command, given: readonly string[]): void {
  const { length } = given;
  if (length >= least && length <= most) return;
  if (most === 0) throw new CliError(`unknown command ${JSON.stringify(given[0])} for "docker ${path}"`);
  if (most === Number.POSITIVE_INFINITY)
    throw new CliError(`requires at least ${least} arg(s), only received ${length}`);
  if (least === most)
    throw new CliError(`"docker ${path}" requires exactly ${least} argument${least === 1 ? '' : 's'}.`);
  throw new CliError(`accepts between ${least} and ${most} arg(s), received ${length}`);
}

async function act(cli: Cli, args: readonly string[]): Promise<number> {
  const outer = await parse(cli, composeCommand, args, true);
  const [name, ...rest] = outer.operands;
  if (outer.values.is('version')) {
    cli.out(`Docker Compose version v${version}\n`);
    return 0;
  }
  if (name === undefined) {
    await helpOn(cli, composeCommand);
    return 0;
  }
  const command = findCommand(composeCommand, name);
  if (!command) {
    await helpOn(cli, composeCommand);
    throw new CliError(`unknown docker command: "compose ${name}"`);
  }
  const { values, operands } = await parse(cli, command, rest, command.verbatim);
  if (values.is('help') || outer.values.is('help')) {
    await helpOn(cli, command);
    return 0;
  }
  checkOperands(command, operands);
  if (values.is('dry-run') || outer.values.is('dry-run')) throw new CliError('--dry-run is not available here');
  const handler = Object.hasOwn(handlers, name) ? handlers[name]! : undefined;
  if (!handler) throw new CliError(`docker compose ${name} is not available here`);
  const session = new Session(cli, outer.values, modeOf(cli, outer.values));
  return (await handler(session)({ cli, command, flags: values, operands })) ?? 0;
}

/** The Docker CLI plugin `docker compose`, version 2. */
export const composePlugin: DockerPlugin = {
  command: { ...composeCommand, short: 'Docker Compose' },
  version: `v${version}`,
  async run(cli, args) {
    try {
      return await act(cli, args);
    } catch (error) {
      if (cli.process.signal.aborted) {
        cli.error('\n');
        return interruptedExitCode;
      }
      throw error;
    }
  },
};
