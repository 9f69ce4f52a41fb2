import { messageOf } from '../../api/errors';
import { mountTable, readShares } from '../../formats/mount-table';
import { closestSpelling } from '../../formats/spelling';
import type { Input, Process, Program } from '../../simulation/unix';
import { findProgram, Running, toolName } from '../../simulation/unix';
import type { Files } from '../../simulation/unix/files';
import { eitherFiles } from '../../simulation/unix/files';
import type { FileStat } from '../../simulation/unix/files/file-facts';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { CommandReader } from '../../simulation/unix/line-editor/editor';
import { withLongOptions } from '../../simulation/unix/long-options';
import { BrokenPipe } from '../../simulation/unix/pipe';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { readsScripts } from '../../simulation/unix/script-tools';
import { longestScript } from '../../simulation/unix/search-path';
import type { Shell } from '../../simulation/unix/shell/shell';
import type { Terminal } from '../../simulation/unix/terminal';
import { programFolder } from '../host-process';
import { engineHttpOutcome } from './ask-engine';
import { withDescriptors, withMachineFiles, withPipeAt } from './descriptors';
import { asProgram } from './host-program';
import { syncLoginFiles } from './login-disks';
import type { Screen, ShellMachine } from './machine';
import type { ShellOutside } from './outside';
import { loginPid, processesOfMachine, shellPid } from './processes';
import { programsOf, toolNamed } from './programs';
import { realEngineRefusal } from './real-engine';
import { remoteCommandsOf } from './remote-commands';
import { giveWay, HostTime } from './time';
import { isShellTool } from './tools';
import { withUnknownWork } from './unknown-work';
import { waitFor } from './wait-for';

/** A shell's terminal: its input device, its screen and its line editor. */
interface ShellTerminal {
  readonly device: Terminal;
  readonly screen: Screen;
  /** Programs that override the machine's at this terminal. Commands from containers still use the machine's own. */
  readonly programs?: ShellMachine['programs'];
  reader(shell: Shell): CommandReader;
}

export interface ShellOptions {
  /** The shell's command line, such as `['bash']`, `['bash', '-c', 'docker ps']` or `['bash', 'script.sh', 'arg']`. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly stdin: Input;
  /** The text of the script that `argv` names, if it came through a pipe. */
  readonly piped?: string | undefined;
  /** Returns true if descriptor 0, 1 or 2 is a terminal, for a shell that has no `terminal` with a line editor. */
  isTerminal?(descriptor: number): boolean;
  stdout(text: string): void;
  stderr(text: string): void;
  readonly terminal?: ShellTerminal;
  /** Called once with the shell's exit code. */
  ended(code: number): void;
}

/** Wraps a program so that an exception makes the program fail with exit code 1 instead of crashing the shell. */
function guarded(program: Program): Program {
  return function* (process) {
    try {
      return yield* finish(program, process);
    } catch (error) {
      if (!(error instanceof Error) || error instanceof BrokenPipe || error instanceof RangeError) throw error;
      process.stderr(`${process.argv[0]}: ${messageOf(error)}\n`);
      return 1;
    }
  };
}

/**
 * Describes a file that this shell can't run, such as a binary or a Ruby script. Returns undefined for a shell script.
 */
function foreign(content: string): string | undefined {
  if (/^(?:\x7fELF|MZ|\udccf\udcfa|\udcca\udcfe)/.test(content)) return 'a program of this machine';
  const interpreter =
    /^#!\s*(?:(?:\S*\/)?env[ \t]+(?:-i?S[ \t]*(?:-[uC] \S+ +|-\S* +|\w+=(?:"[^"]*"|'[^']*'|[^\s"'])* +)*)?)?(\S+)/.exec(
      content,
    );
  if (!interpreter) return undefined;
  const name = toolName(interpreter[1]!);
  return /^(?:ba|da|a|z|k)?sh$/.test(name) ? undefined : `a script for ${name}`;
}

const hasProgram = (name: string, machine: ShellMachine): boolean =>
  Object.hasOwn(machine.programs, name) || toolNamed(name, machine) !== undefined || isShellTool(name);

/** Returns true if a path names a system program, and not a script that the user put there. */
function isSystems(command: string, { files, programs }: ShellMachine): boolean {
  if (!/^\/(?:usr\/(?:local\/)?)?s?bin\/[^/]+$/.test(command)) return false;
  if (Object.hasOwn(programs, toolName(command))) return true;
  const { size = 0 } = files.stat(command) ?? {};
  const content = size > longestScript ? undefined : files.read(command);
  return content === undefined || foreign(content) !== undefined;
}

/** Returns the name of the built-in program at a path such as `/usr/bin/docker`, if there is one. */
const programAt = (path: string, machine: ShellMachine): string | undefined =>
  hasProgram(toolName(path), machine) && isSystems(path, machine) ? toolName(path) : undefined;

/** Returns the build tool that a project's `./mvnw` or `./gradlew` would download. */
const wrapped = (path: string, { cwd, fs }: Process): string | undefined =>
  fs.exists(normalizePath(path, cwd)) ? /\/(mvn|gradle)w$/.exec(path)?.[1] : undefined;

const installedCompose = '/usr/local/bin/docker-compose';

/**
 * Returns the `docker-compose` that a script installed, as a download or a wrapper of the plugin. It takes precedence
 * over the machine's.
 */
function composeOf(command: string, { fs }: Process): Program | undefined {
  if (command !== 'docker-compose' && command !== installedCompose) return undefined;
  const text = (fs.stat(installedCompose)?.size ?? 0) > longestScript ? '' : (fs.read(installedCompose) ?? '');
  if (!/(?:docker |\/usr\/bin\/docker-)compose "\$@"/.test(text)) return undefined;
  return (process) => call(derive(process, { argv: ['sh', installedCompose, ...process.argv.slice(1)] }));
}

/** Makes the shell's built-in programs appear as executable files, for `[ -x "$(command -v docker)" ]`. */
function withPrograms(files: Files, machine: ShellMachine): Files {
  const program: FileStat = { kind: 'file', size: 0, mode: 0o755, uid: 0, gid: 0, modified: 0 };
  return {
    ...files,
    exists: (path) => files.exists(path) || programAt(path, machine) !== undefined,
    stat: (path, link) => files.stat(path, link) ?? (programAt(path, machine) === undefined ? undefined : program),
  };
}

/** Returns the process without its `ownProgram` hook, so that lookups use only the standard program table. */
function plain(process: Process): Process {
  return Object.create(process, { ownProgram: { value: undefined } }) as Process;
}

/** Returns the suffix for "command not found" at a prompt: a suggestion, or a pointer to `help`. */
function hintFor(command: string, machine: ShellMachine): string {
  const meant = closestSpelling(command, programsOf(machine));
  return meant ? `. Did you mean ${meant}?` : ' (type help for a list of commands)';
}

/**
 * Wraps a program with a file sync before and after it, so that containers see the shell's files while it runs, and the
 * shell then sees theirs.
 */
const withFilesBrought = (program: Program, { sync }: ShellMachine): Program =>
  function* (process) {
    yield* syncLoginFiles(process);
    if (sync) yield* waitFor(sync());
    const status = yield* finish(program, process);
    yield* syncLoginFiles(process);
    if (sync) yield* waitFor(sync());
    return status;
  };

/** Returns a function that resolves a command's name or path to a program on this machine. */
function programFor(
  machine: ShellMachine,
  screen: Screen | undefined,
): (command: string, process: Process) => Program | undefined {
  return (asked, process) => {
    const compose = composeOf(asked, process);
    if (compose) return compose;
    const [shell, file = '', ...words] = process.argv;
    const builder =
      asked === shell && /^(?:.*\/)?(?:ba)?sh$/.test(shell) && wrapped(`./${file}`.replace('.//', '/'), process);
    if (builder) return (own) => call(derive(own, { argv: [builder, ...words] }));
    const installed = machine.tools.installed(process.fs, asked);
    if (installed) return guarded(installed);
    const command = wrapped(asked, process) ?? programAt(asked, machine) ?? asked;
    const refusal = machine.isReal?.() && realEngineRefusal(command, process.argv.slice(1), machine);
    if (refusal) return refusal;
    const own = Object.hasOwn(machine.programs, command) ? machine.programs[command] : undefined;
    if (own) {
      const program = asProgram(own, machine, screen);
      return machine.tools.wrappers[command]?.(program) ?? program;
    }
    const tool = toolNamed(command, machine);
    // `cat` and `ls` sync the files first if the machine has mounted a shared folder, which may be one of its own.
    const looks = /^(?:cat|ls)$/.test(command) && readShares(machine.files.read(mountTable)).length > 0;
    if (tool) return guarded(withLongOptions(command, looks ? withFilesBrought(tool(screen), machine) : tool(screen)));
    const content = command.includes('/') ? machine.files.read(command) : undefined;
    const what = content === undefined ? undefined : foreign(content);
    if (
      what !== undefined &&
      !/^a script for (?:python|node)/.test(what) &&
      !readsScripts.test(what.split(' ').at(-1)!)
    )
      return ({ stderr }) => {
        stderr(`${command}: is ${what}: this shell runs its own commands and shell scripts alone\n`);
        return 126;
      };
    const found = findProgram(plain(process), command);
    if (typeof found !== 'string')
      return guarded(looks || command === 'sleep' ? withFilesBrought(found, machine) : found);
    return undefined;
  };
}

/** Returns the engine of a process's machine. `curl localhost` uses this engine, whichever one docker is pointed at. */
const machineOf = (machine: ShellMachine) => (process: Process) =>
  machine.engine(process.hostname === machine.hostname ? undefined : `tcp://${process.hostname}:2375`);

/** Starts a shell on a machine and returns a handle for signalling or ending it. `typed(2)` is Ctrl-C. */
export function startShell(machine: ShellMachine, options: ShellOptions): Running {
  const { argv, terminal } = options;
  const sim = new HostTime(machine.clock);
  let running: Running | undefined;
  const isReal = () => machine.isReal?.() ?? false;
  const typedAt = terminal?.programs
    ? { ...machine, programs: { ...machine.programs, ...terminal.programs } }
    : machine;
  const find = programFor(typedAt, terminal?.screen);
  const client = machineOf(machine);
  const guesses = machine.guesses?.forShell({ running: () => running, client, stderr: options.stderr }) ?? {};
  const remoteCommands = remoteCommandsOf(machine);
  const ownProgram = (command: string, process: Process): Program | undefined => {
    const program = find(command, process);
    if (isReal()) return program;
    // Listen again for containers' docker commands, since the editor may have returned from a real swarm or reopened
    // the simulation.
    if (terminal) remoteCommands.listen();
    const whole = program && withUnknownWork(machine.tools.withEngineFiles(program, machine), machine);
    return whole && (machine.observe?.(whole) ?? whole);
  };
  const first = {
    pid: shellPid,
    parent: loginPid,
    machine: machine.hostname,
    user: machine.user,
    argv,
    started: sim.now,
    signal: (number: number) => (running ? running.signal(number) : process.signals.handler?.(number)),
    vanish: () => {},
  };
  const processes = processesOfMachine(first);
  const network = machine.tools.network(options.cwd, client, guesses, machine);
  const way: ShellOutside = {
    ...network,
    // With a real engine, connect to the named socket itself, as it may lead to a different engine than the shell's.
    socket: (process, path, request) =>
      isReal()
        ? engineHttpOutcome(
            machine.engine(`unix://${normalizePath(path, process.cwd)}`),
            request,
            machine.clock,
            process.stdout,
          )
        : network.socket(process, path, request),
    client,
    say: options.stderr,
    isReal,
    guesses,
    disturbed: (what) => guesses.disturbed?.(what),
    watching: { timers: machine.timers, engine: () => machine.engine(undefined, undefined, { present: true }) },
    hasOldTools: guesses.hasOldTools,
    ...(machine.clock.timeout !== undefined && !guesses.waitsForReboots && { boots: new Map() }),
  };
  const files = withDescriptors(machine.files, isReal);
  const script = normalizePath(argv[1] ?? '', options.cwd);
  const text = guesses.text ?? options.piped;
  const fs = text === undefined ? files : withPipeAt(files, script, text);
  const process: Process = {
    argv,
    env: new Map(Object.entries({ USER: machine.user, LOGNAME: machine.user, SHELL: '/bin/bash', ...options.env })),
    cwd: options.cwd,
    fs: withPrograms(
      eitherFiles(isReal, fs, withMachineFiles(fs, { sim, processes }, machine.hostname, machine.user)),
      machine,
    ),
    stdin: options.stdin,
    stdout: options.stdout,
    stderr: options.stderr,
    sandbox: undefined,
    outside: way,
    listen(port, answer) {
      return way.listen(this, port, answer);
    },
    sim,
    entropy: () => crypto.getRandomValues(new Uint32Array(1))[0]! >>> 1,
    hostname: machine.hostname,
    user: machine.user,
    alive: true,
    pid: shellPid,
    processes,
    signals: {},
    tty: terminal !== undefined,
    ...(options.isTerminal && { isTerminal: options.isTerminal }),
    terminal: terminal?.device,
    ...(terminal ? { reader: (shell: Shell) => terminal.reader(shell) } : {}),
    ...(terminal && { hintFor: (command: string) => hintFor(command, machine) }),
    turn: giveWay(machine, sim),
    wallTime: () => machine.timers.now(),
    ...(machine.clock.timeout !== undefined && { needsRests: true }),
    ctrlCAfter: guesses.ctrlCAfter,
    filesFor: machine.tools.filesFor,
    ownProgram: guesses.around?.(ownProgram) ?? ownProgram,
    // This is a getter so that `this` is the calling process: in an ssh login, it has another machine's files and
    // installed packages.
    get hasTool() {
      return (name: string) =>
        !machine.tools.hides(name, this) &&
        (hasProgram(name, machine) || machine.tools.installed(this.fs, name) !== undefined);
    },
    placeOf: (name) => `${programFolder}/${name}`,
    addTools: () => {},
    http: () => ({ kind: 'unreachable', hops: [] }),
    echo: () => 'silence',
  };
  const shell = findProgram(plain(process), argv[0] ?? 'bash');
  if (typeof shell === 'string') throw new Error(`${argv[0]}: no shell of that name`);
  remoteCommands.listen();
  running = new Running(guarded(shell), process, (code) => {
    remoteCommands.stop();
    options.ended(code);
  });
  return running;
}
