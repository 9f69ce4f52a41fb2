import { defaultProfile, profileNames } from '../../api';
import type { Given } from '../../imitations/tutorials/machines/expected';
import { parseSleepDuration } from '../../simulation/unix/programs/duration';
import { formatChoices, readArguments, readProfile, wholeNumber } from '../arguments';
import { readImagesFile } from '../stack-files';
import { UsageError } from '../usage';

export const shellUsage = `Usage: swarmscope sh [OPTIONS] [-c COMMANDS | SCRIPT [ARGUMENTS...]]

Run a shell whose docker command uses its own simulated swarm

Options:
  -c COMMANDS       Run these commands instead of a file
      --strict      Rehearse a script: make no guesses, keep writes in memory, and list what wasn't checked
      --cluster FILE
                    With --strict: run on a manager of a simulated copy of this description or snapshot
      --host ADDRESS
                    Use the engine at this address, simulated or real
      --nodes N     Number of nodes of the simulated swarm (default 3), or their names: node1,node2.
                    The shell is on the first one
      --managers N  Number of managers among them (default 1)
      --no-init     Start the nodes without a swarm, for docker swarm init and join. This is the default for a
                    script file that runs docker swarm init, unless --strict is given
      --profile NAME
                    Version of the simulated engine: ${formatChoices(profileNames)} (default ${defaultProfile})
      --limit TIME  End a script that has run for this long in the swarm's time (default 12h)
      --images FILE Descriptions of images, as for 'swarmscope serve'
      --seed N      Seed for random numbers (default 1)
      --write-files Let containers create, change and delete your real files below bind mounts of the
                    current folder. Without it, their changes stay in the simulation
      --tty         Give commands a terminal as their input; docker exec -it needs one
      --speed N     Cluster seconds per second. Without it, time passes only while a command waits, so
                    scripts end as early as possible
`;

export interface ShellCommandOptions extends Given {
  /** The script's time limit, in microseconds of virtual time. */
  readonly limit: number;
  readonly speed?: number;
  readonly isStrict: boolean;
  /** A file that describes the swarm, used instead of the options for nodes. */
  readonly cluster?: string | undefined;
  readonly hasProfile: boolean;
  readonly tty: boolean;
  /** True if containers' writes below the current folder change the real files. */
  readonly writesFiles: boolean;
}

/**
 * Parses the options of `sh`, up to `-c` or the script's name. Returns undefined for `--help`, and throws UsageError.
 */
export function readShellOptions(args: readonly string[]): ShellCommandOptions | undefined {
  const options = {
    strict: { type: 'boolean' },
    cluster: { type: 'string' },
    host: { type: 'string' },
    nodes: { type: 'string' },
    managers: { type: 'string' },
    'no-init': { type: 'boolean' },
    profile: { type: 'string' },
    limit: { type: 'string' },
    images: { type: 'string' },
    seed: { type: 'string' },
    speed: { type: 'string' },
    'write-files': { type: 'boolean' },
    tty: { type: 'boolean' },
    help: { type: 'boolean', short: 'h' },
  } as const;
  let own = 0;
  while (own < args.length && /^--?[a-z]/.test(args[own]!) && args[own] !== '-c')
    own += /=|^(--help|-h|--strict|--tty|--no-init|--write-files)$/.test(args[own]!) ? 1 : 2;
  const { values } = readArguments(args.slice(0, own), options, false);
  if (values.help) return undefined;
  if (values['write-files'] && values.host !== undefined)
    throw new UsageError("--write-files is for the shell's own swarm: with --host, give it to swarmscope serve");
  const refuse = (option: 'cluster' | 'strict', others: readonly (keyof typeof options)[], why: string): void => {
    const other = values[option] !== undefined && others.find((name) => values[name] !== undefined);
    if (other) throw new UsageError(`--${option} and --${other} don't go together: ${why}`);
  };
  refuse('strict', ['host'], 'a rehearsal has its own swarm. Give it a snapshot with --cluster');
  refuse('strict', ['write-files'], 'a rehearsal changes no real file');
  refuse('cluster', ['nodes', 'managers', 'no-init'], 'the file names the machines');
  if (values.cluster !== undefined && !values.strict) throw new UsageError('--cluster needs --strict');
  const speed = values.speed === undefined ? undefined : Number(values.speed);
  if (speed !== undefined && !(speed > 0)) throw new UsageError('--speed must be a positive number');
  const names = /[a-z]/i.test(values.nodes ?? '') ? values.nodes!.split(',') : undefined;
  const wrong = names?.find((name, at) => !/^[a-z0-9][a-z0-9.-]*$/i.test(name) || names.indexOf(name) < at);
  if (wrong !== undefined) throw new UsageError(`--nodes: ${wrong} isn't a valid machine name, or appears twice`);
  const nodes = names?.length ?? wholeNumber(values.nodes ?? '3', '--nodes', 1, 2_000);
  const limit = parseSleepDuration(values.limit ?? '12h');
  if (limit === undefined || limit <= 0) throw new UsageError('--limit must be a time such as 30m or 48h');
  return {
    argv: ['bash', ...args.slice(own)],
    ...(values.host === undefined ? {} : { host: values.host }),
    machine: names?.[0] ?? 'swarm-1',
    isOpen: values.nodes === undefined && values.managers === undefined,
    swarm: {
      nodes: names?.map((name) => ({ name })) ?? nodes,
      managers: wholeNumber(values.managers ?? '1', '--managers', 1, nodes),
      init: !values['no-init'],
      profile: readProfile(values.profile ?? defaultProfile),
      seed: wholeNumber(values.seed ?? '1', '--seed', 0, 2 ** 31 - 1),
      ...(values.images === undefined ? {} : { images: readImagesFile(values.images) }),
    },
    limit,
    ...(speed === undefined ? {} : { speed }),
    isStrict: values.strict ?? false,
    cluster: values.cluster,
    hasProfile: values.profile !== undefined,
    tty: values.tty ?? false,
    writesFiles: values['write-files'] ?? false,
  };
}
