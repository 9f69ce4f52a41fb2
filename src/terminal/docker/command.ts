import { containerTree } from './tree/container';
import { containerRunTree } from './tree/container-run';
import { imageTree } from './tree/image';
import { parseFlags, parseTree } from './tree/parse';
import { serviceTree } from './tree/service';
import { swarmTree } from './tree/swarm';
import { systemTree } from './tree/system';
import { commonCommands, globalFlags, shortNames } from './tree/top-level';

/**
 * The docker command as data: parsing, help and completion all come from it. Flags, types and conditions are those of
 * CLI 28.2.2. What needs an API up to 1.41 has no condition: engines before 20.10 are not spoken with.
 */
export interface Command {
  /** Its own name: `create`. */
  readonly name: string;
  /** With the names above it: `service create`. Empty for docker itself. */
  readonly path: string;
  /** What follows its name in a usage line. */
  readonly usage: string;
  readonly short: string;
  /** Other names in the same group. */
  readonly aliases: readonly string[];
  /** The line that help has under `Aliases:`. */
  readonly alsoKnownAs?: string;
  /** Sorted by name. */
  readonly flags: readonly Flag[];
  /** Sorted by name; a group has some, a command that does something has none. */
  readonly commands: readonly Command[];
  /** How many operands it takes. */
  readonly operands: { readonly least: number; readonly most: number };
  /** It works, but neither help nor completion names it. */
  readonly hidden: boolean;
  /** Everything after the first operand is an operand, flags as well: `docker run alpine ls -l`. */
  readonly verbatim: boolean;
  readonly needs: Needs;
}

export interface Flag {
  readonly name: string;
  /** One letter. */
  readonly short?: string;
  /** Name of its value's type, as help prints it; without one it is a switch. */
  readonly type?: FlagType;
  /** Lines of help, with the default. */
  readonly usage: string;
  readonly hidden: boolean;
  /** What to use instead. */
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

/** What an engine must be for a command or flag to be there. */
export interface Needs {
  /** The least minor version of API 1. */
  readonly api?: number;
  readonly experimental?: true;
  readonly os?: 'linux' | 'windows';
  /** `manager`: shown on managers only. `active`: not shown outside of a swarm. */
  readonly swarm?: 'manager' | 'active';
}

/** The whole command. */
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
      // `docker rm` kept a second name; `docker ps` and `docker rmi` have none.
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

/** The command of that name or alias in a group. */
export function findCommand(group: Command, name: string): Command | undefined {
  return group.commands.find((one) => one.name === name || one.aliases.includes(name));
}

/** The commands at the top of `docker --help`. */
export const isCommon = (command: Command): boolean => commonCommands.includes(command.path);
