import { containerTree } from './tree/container';
import { containerRunTree } from './tree/container-run';
import { imageTree } from './tree/image';
import { parseFlags, parseTree } from './tree/parse';
import { serviceTree } from './tree/service';
import { swarmTree } from './tree/swarm';
import { systemTree } from './tree/system';
import { commonCommands, globalFlags, shortNames } from './tree/top-level';

/**
 * A node of the docker command tree, which drives parsing, help and completion. Flags, types and requirements match CLI
 * 28.2.2. API requirements up to 1.41 are omitted, because engines before 20.10 aren't supported.
 */
export interface Command {
  /** The command's own name, such as `create`. */
  readonly name: string;
  /** The full name, such as `service create`. Empty for `docker` itself. */
  readonly path: string;
  /** The text after the command's name in its usage line. */
  readonly usage: string;
  readonly short: string;
  /** Alternative names for the command within the same group. */
  readonly aliases: readonly string[];
  /** The line that `--help` prints under `Aliases:`. */
  readonly alsoKnownAs?: string;
  /** The command's flags, sorted by name. */
  readonly flags: readonly Flag[];
  /** The subcommands of a group, sorted by name. Empty for a runnable command. */
  readonly commands: readonly Command[];
  /** The minimum and maximum number of operands. */
  readonly operands: { readonly least: number; readonly most: number };
  /** True if the command works but is left out of help and completion. */
  readonly hidden: boolean;
  /** True if every argument after the first operand is an operand, even a flag, as in `docker run alpine ls -l`. */
  readonly verbatim: boolean;
  readonly needs: Needs;
}

export interface Flag {
  readonly name: string;
  /** The flag's one-letter form. */
  readonly short?: string;
  /** The type of the flag's value, as help prints it. Undefined for a boolean flag. */
  readonly type?: FlagType;
  /** The flag's help text, including its default value. */
  readonly usage: string;
  readonly hidden: boolean;
  /** For a deprecated flag, the advice on what to use instead. */
  readonly deprecated?: string;
  readonly needs: Needs;
}

export type FlagType =
  | 'bytes'
  | 'command'
  | 'config'
  | 'credential-spec'
  | 'decimal'
  | 'duration'
  | 'external-ca'
  | 'filter'
  | 'float'
  | 'gpu-request'
  | 'int'
  | 'ipNetSlice'
  | 'list'
  | 'map'
  | 'mount'
  | 'network'
  | 'node-addr'
  | 'pem-file'
  | 'port'
  | 'pref'
  | 'secret'
  | 'string'
  | 'stringArray'
  | 'stringToString'
  | 'strings'
  | 'uint'
  | 'uint16'
  | 'uint32'
  | 'ulimit';

/** The requirements that an engine must meet for a command or flag to be available. */
export interface Needs {
  /** The minimum API minor version, such as 44 for API 1.44. */
  readonly api?: number;
  readonly experimental?: true;
  readonly os?: 'linux' | 'windows';
  /** `manager` shows the command only on managers. `active` hides it outside a swarm. */
  readonly swarm?: 'manager' | 'active';
}

/** The root of the docker command tree. */
export const dockerCommand: Command = build();

function build(): Command {
  const groups = parseTree([containerTree, containerRunTree, imageTree, serviceTree, swarmTree, systemTree]);
  const find = (path: string) =>
    path.split(' ').reduce<Command | undefined>((at, name) => at?.commands.find((one) => one.name === name), groups)!;
  const short = shortNames
    .trim()
    .split('\n')
    .map((line) => {
      const [name, path] = line.split(': ') as [string, string];
      // Of the top-level short forms, only `docker rm` keeps its alias. `docker ps` and `docker rmi` have none.
      return { ...find(path), name, path: name, aliases: name === 'rm' ? ['remove'] : [] };
    });
  return {
    ...groups,
    usage: '[OPTIONS] COMMAND [ARG...]',
    short: 'Run containers, on one engine or on a swarm',
    flags: parseFlags(globalFlags),
    commands: [...groups.commands, ...short].sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/** Finds a group's subcommand by name or alias. */
export function findCommand(group: Command, name: string): Command | undefined {
  return group.commands.find((one) => one.name === name || one.aliases.includes(name));
}

/** Returns true for the commands that `docker --help` lists first, under "Common Commands". */
export const isCommon = (command: Command): boolean => commonCommands.includes(command.path);
