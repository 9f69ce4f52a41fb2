import { docker } from '../../../terminal/docker';
import { Cli } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import { FlagValues } from '../../../terminal/docker/flags/flag-values';
import type { HostProcess, HostProgram } from '../../../terminal/host-process';
import { withPipedFile } from '../model/piped';
import type { Arguments } from './arguments';
import { readArguments, WrongArguments } from './arguments';
import { commandList, composeCommands, composeOptions } from './command-data';
import { exec, run } from './commands-inside';
import { apiOf, Compose, NoService, version } from './compose';
import { config } from './config';
import { create, logs, runUp } from './front';
import { build, pullAll, push } from './images';
import { down, kill, pause, remove, restart, scale, start, stop, unpause } from './lifecycle';
import { ComposeError, projectOf } from './project';
import { events, images, port, ps, top } from './show';
import { mainText } from './texts';

const handlers: Readonly<Record<string, (compose: Compose, given: Arguments) => Promise<number>>> = {
  build,
  config,
  create,
  down,
  events,
  exec: exec(docker),
  images,
  kill,
  logs,
  pause,
  port,
  ps,
  pull: pullAll,
  push,
  restart,
  rm: remove,
  run: run(docker),
  scale,
  start,
  stop,
  top,
  unpause,
  up: runUp,
};

const versionText = `docker-compose version ${version}, build unknown\n`;

/** Handles help, version and unknown commands. Returns the exit code, or undefined if the command needs a project. */
function withoutProject(process: HostProcess, outer: Arguments): number | undefined {
  const { stdout, stderr } = process;
  const [name, ...rest] = outer.words;
  const wanted = name === 'help' ? rest[0] : name;
  const command = composeCommands.find((one) => one.name === wanted);
  if (outer.has('version')) {
    stdout.write(versionText);
    return 0;
  }
  if (outer.has('help') || wanted === undefined) {
    // Without a command, the help goes to stderr as a usage hint.
    (name === undefined && !outer.has('help') ? stderr : stdout).write(mainText);
    return 0;
  }
  if (!command) {
    stderr.write(`No such command: ${wanted}\n\n${commandList}`);
    return 1;
  }
  if (
    name === 'help' ||
    rest.some((word, at) => /^(?:-h|--help)$/.test(word) && (at === 0 || command.operands !== 'command'))
  ) {
    stdout.write(command.help);
    return 0;
  }
  if (name !== 'version') return undefined;
  stdout.write(rest.includes('--short') ? `${version}\n` : versionText);
  return 0;
}

/**
 * Turns the options that select an engine into environment variables, so that nested docker commands use the same
 * engine.
 */
function engineVariables({ env, isReal }: HostProcess, outer: Arguments): HostProcess['env'] {
  const [host, context] = [outer.value('host'), outer.value('context')];
  if (host && context)
    throw new ComposeError('-H, --host and -c, --context are mutually exclusive. Only one should be set.');
  const file = isReal && ['tlscacert', 'tlscert', 'tlskey'].find((name) => outer.value(name));
  if (file) throw new ComposeError(`--${file} isn't supported here: use DOCKER_CERT_PATH or a context`);
  return {
    ...env,
    ...(host !== undefined && { DOCKER_HOST: host }),
    ...(context && { DOCKER_HOST: '', DOCKER_CONTEXT: context }),
    ...(isReal && outer.has('tls') && { DOCKER_TLS: '1' }),
    ...(isReal && outer.has('tlsverify') && { DOCKER_TLS_VERIFY: '1' }),
  };
}

async function act(process: HostProcess): Promise<number> {
  const help = { name: 'help', short: 'h', text: '' };
  let outer: Arguments;
  try {
    outer = readArguments(process.args, [...composeOptions, help], true);
  } catch (error) {
    if (!(error instanceof WrongArguments)) throw error;
    process.stderr.write(mainText);
    return 1;
  }
  const done = withoutProject(process, outer);
  if (done !== undefined) return done;
  const [name = '', ...rest] = outer.words;
  const command = composeCommands.find((one) => one.name === name)!;
  let given: Arguments;
  try {
    given = readArguments(rest, command.options, command.operands === 'command');
  } catch (error) {
    if (!(error instanceof WrongArguments)) throw error;
    process.stderr.write(command.help);
    // The real `docker-compose` also exits with 0 after this usage error.
    return 0;
  }
  const inner = { ...process, env: engineVariables(process, outer), files: withPipedFile(process, outer.all('file')) };
  const project = await projectOf(inner, outer, command, given);
  const cli = new Cli(inner, new FlagValues());
  const compose = new Compose(inner, project, await apiOf(cli), cli);
  for (const warning of project.warnings) compose.warn(warning);
  for (const [service, { secrets = [] }] of Object.entries(project.services))
    for (const { source = '' } of secrets)
      if (name !== 'config' && project.secrets[source]?.external)
        compose.warn(
          `Service "${service}" uses secret "${source}" which is external. External secrets are not available to containers created by docker-compose.`,
        );
  return handlers[name]!(compose, given);
}

/** The program `docker-compose` 1.29, which the talk uses (TALK-22). */
export const dockerCompose: HostProgram = async (process) => {
  try {
    return await act(process);
  } catch (error) {
    if (process.signal.aborted) {
      process.stderr.write('ERROR: Aborting.\n');
      return 1;
    }
    const known = [ComposeError, CliError, NoService].some((kind) => error instanceof kind);
    if (!known) throw error;
    const mark = process.stderr.isTerminal ? '\x1b[31mERROR\x1b[0m: ' : '';
    process.stderr.write(`${mark}${(error as Error).message.replace(/^Error response from daemon: /, '')}\n`);
    return 1;
  }
};
