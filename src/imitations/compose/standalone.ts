// Two programs are called `docker-compose`: Compose 1, and the standalone binary of Compose 2.
import { findCommand } from '../../terminal/docker';
import type { HostOutput, HostProcess, HostProgram } from '../../terminal/host-process';
import { dockerCompose } from './old';
import { readArguments, WrongArguments } from './old/arguments';
import { composeCommands, composeOptions } from './old/command-data';
import type { OldProject } from './old/project';
import { projectOf } from './old/project';
import { composeCommand } from './plugin/command';

/** The shells in which `docker-compose` has switched to Compose 2, identified by their clock objects. */
const changed = new WeakSet<object>();

const silent = (output: HostOutput): HostOutput => ({ ...output, write() {} });

/**
 * Searches the scripts and YAML files in a project's folder for a container or image name that only Compose 2 would
 * generate.
 */
async function newerName({ files }: HostProcess, { name, folder, order }: OldProject): Promise<string | undefined> {
  const beside = (await files.list(folder).catch(() => [])).filter((file) => /\.(?:sh|ya?ml)$/.test(file));
  const words = new Set<string>();
  for (const file of beside.sort().slice(0, 50)) {
    const text = new TextDecoder().decode(await files.read(`${folder}/${file}`).catch(() => undefined));
    for (const [word] of text.matchAll(/(?<=\bimage: *["']?)[\w-]+(?=[:"'\s]|$)|(?<![\w-])[\w-]+[_-]1\b/g))
      words.add(word);
  }
  const named = (sign: string) =>
    order
      .filter((service) => !service.container_name)
      .flatMap(({ name: service, build, image }) => [[name, service, 1], ...(build && !image ? [[name, service]] : [])])
      .map((parts) => parts.join(sign))
      .find((word) => words.has(word));
  return named('_') ? undefined : named('-');
}

/** Describes the command, option, file key or name that needs Compose 2. Returns undefined if Compose 1 is enough. */
async function newerPart(process: HostProcess, newer: HostProgram): Promise<string | undefined> {
  let { flags } = composeCommand;
  try {
    const outer = readArguments(process.args, composeOptions, true);
    const [name = '', ...rest] = outer.words;
    const [old, command] = [composeCommands.find((one) => one.name === name), findCommand(composeCommand, name)];
    if (!old || !command) return command && `the command ${name}`;
    ({ flags } = command);
    const given = readArguments(rest, old.options, old.operands === 'command');
    const project = await projectOf(process, outer, old, given).catch(String);
    if (typeof project !== 'string') {
      const made = /^(?:build|up)$/.test(name) ? await newerName(process, project) : undefined;
      return made && `the name ${made}`;
    }
    const key = /(?:Unsupported config option for .*: |unsupported option: |because:\n)'(.+?)'/.exec(project)?.[1];
    if (key === undefined) return undefined;
    const args = [...process.args.slice(0, -outer.words.length), 'config', '--quiet'];
    const status = await newer({ ...process, args, stdout: silent(process.stdout), stderr: silent(process.stderr) });
    return status === 0 ? `the key ${key}` : undefined;
  } catch (error) {
    if (!(error instanceof WrongArguments)) throw error;
    return flags.some(({ name }) => `--${name}` === error.message) ? `the option ${error.message}` : undefined;
  }
}

/**
 * Returns the program `docker-compose`. It acts as Compose 1 until a command line or file needs Compose 2, and from
 * then on runs the plugin of `docker`.
 */
export const standaloneCompose =
  (docker: HostProgram): HostProgram =>
  async (process) => {
    // Never switch versions on a real engine: Compose 1 and 2 name containers differently, so a wrong guess would start
    // a project twice.
    if (process.isReal) return dockerCompose(process);
    const newer: HostProgram = (inner) => docker({ ...inner, args: ['compose', ...inner.args] });
    if (changed.has(process.clock)) return newer(process);
    const part = await newerPart(process, newer);
    if (part === undefined) return dockerCompose(process);
    changed.add(process.clock);
    process.stderr.write(`# Compose 1 doesn't know ${part}: from here on, docker-compose is Compose 2\n`);
    return newer(process);
  };
