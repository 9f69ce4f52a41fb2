import os from 'node:os';
import { userName } from '../../client/node/home';
import { Backup } from '../../client/user-files/node/backup/backup';
import { recoverKilledRestores } from '../../client/user-files/node/backup/transaction';
import { shownPath } from '../../client/user-files/node/disk';
import { terminalFiles } from '../../client/user-files/node/terminal-files';
import { isSharedFolder } from '../../client/user-files/node/write-back';
import { formatDuration } from '../../formats/duration';
import { bytesOf } from '../../formats/octets';
import { shellVariables, shellWords } from '../../formats/windows-paths';
import { machineTools } from '../../imitations/machine-tools';
import { hostPrograms } from '../../imitations/machine-tools/shell-programs';
import { FittedScript } from '../../imitations/tutorials/fitted-script';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { Running } from '../../simulation/unix';
import { withAdvice } from '../../terminal/shell/advice';
import { approximateRemark } from '../../terminal/shell/approximate';
import { engineAt } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { startShell } from '../../terminal/shell/shell';
import { printHelp } from '../options/help';
import { checkWritable } from '../write-files';
import { openConnectedBackend, openSimulatedBackend, openThreadedBackend } from './backend';
import { interactive } from './interactive';
import { readShellOptions } from './options';
import { Rehearsal } from './rehearsal';
import { pipedScript, withShebangOptions } from './script-file';
import { StandardInput } from './standard-input';

/**
 * The variables that point docker at another engine. The shell must only use such an engine if the user names it
 * explicitly.
 */
const engineVariables = ['DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_TLS', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH'];

const windows = process.platform === 'win32';

function environment(simulated: boolean): Record<string, string> {
  const given = process.env as Record<string, string>;
  const { DOCKER_HOST: _, ...env } = windows ? shellVariables(given) : given;
  if (!simulated) return { ...env, DOCKER_CONTEXT: 'default' };
  return Object.fromEntries(Object.entries(env).filter(([name]) => !engineVariables.includes(name)));
}

/**
 * Builds the message for a script that timed out. It shows `limit` (in microseconds) and not the elapsed time, because
 * the clock stops early if no event is due.
 */
function waitedTooLong(limit: number): string {
  const shown = (time: number): string => formatDuration(time * 1_000).replace(/(?<=[hm])(?:0m)?0s$/, '');
  return `swarmscope sh: the script still waits after ${shown(limit)} of the swarm's time, so it was ended. Look at what it waits for, or allow more with --limit ${shown(4 * limit)}.\n`;
}

const withoutSwarm = 'The simulated swarm is there already. To begin without one: swarmscope sh --no-init';

export interface ShellIo {
  readonly cwd: string;
  stdout(bytes: Uint8Array): void;
  stderr(bytes: Uint8Array): void;
  isTerminal?(descriptor: 1 | 2): boolean;
}

const here: ShellIo = {
  cwd: process.cwd(),
  stdout: (bytes) => void process.stdout.write(bytes),
  stderr: (bytes) => void process.stderr.write(bytes),
  isTerminal: (descriptor) => process[descriptor === 1 ? 'stdout' : 'stderr'].isTTY,
};

/** The virtual milliseconds that background commands may keep running after the script ends. */
const backgroundGrace = 60_000;

/** Resolves when the script's background processes have ended or are idle, or when the grace period is over. */
async function settled({ process: { pid, processes } }: Running, { clock }: ShellMachine): Promise<void> {
  const end = clock.now() + backgroundGrace;
  while (processes.list().some((other) => other.pid > pid && !other.isIdle) && clock.now() < end)
    await clock.sleep(100);
}

/** Runs `swarmscope sh` and returns the shell's exit status. */
export async function sh(args: readonly string[], place: ShellIo = here): Promise<number> {
  const given = readShellOptions(args);
  if (!given) return printHelp('sh');

  useShellLibrary();
  const piped = pipedScript(given.argv, place.cwd);
  if (given.writesFiles) checkWritable(place.cwd);
  // Without a script, a terminal gets an interactive prompt.
  const prompts = given.argv.length === 1 && process.stdin.isTTY && process.stdout.isTTY;
  let isInMeter = false;
  const print = (text: string): void => {
    isInMeter = text.lastIndexOf('\r') > text.lastIndexOf('\n');
    place.stderr(bytesOf(text));
  };
  // Prints a note, on a new line if a program is redrawing a progress meter, as curl does.
  const say = (text: string): void => print(isInMeter ? `\n${text}` : text);
  const rehearsal = given.isStrict ? new Rehearsal() : undefined;
  const script = rehearsal ? undefined : new FittedScript(given, place.cwd, piped, say);
  const wanted = { ...given, ...script?.expected, ...(prompts && { speed: given.speed ?? 1 }) };
  const own = prompts && !rehearsal ? openThreadedBackend : openSimulatedBackend;
  if (!rehearsal) recoverKilledRestores();
  const backup = new Backup(shownPath(place.cwd), wanted.argv[1] ?? 'prompt');
  const guarded = (rehearsal ?? backup).files;
  const world =
    wanted.host === undefined
      ? await own(wanted, { cwd: place.cwd, guarded, rehearsal, script, say })
      : await openConnectedBackend(wanted.host);
  const input = new StandardInput(world.clock.hold);
  const env = environment(world.simulated);
  let hasWarned = false;
  const keeps = (file: string): void => {
    const rule = isSharedFolder(place.cwd)
      ? "The shell changes real files only if it starts in a project's folder"
      : `The shell changes real files only in ${shownPath(place.cwd)}, and never in .git`;
    const holder = world.simulated ? wanted.machine : 'only this shell';
    if (!hasWarned) say(`# ${file}: the real one stays as it is, and ${holder} has the change. ${rule}\n`);
    hasWarned = true;
  };
  const hostname = await world.hostname();
  const { files, sync } = terminalFiles({
    env,
    guarded,
    isPrivate: !script,
    folders: [place.cwd, os.tmpdir()],
    ownFolder: rehearsal ? undefined : place.cwd,
    keeps,
    machine: hostname,
    writeBack: async () => world.writeBack,
    bring: async (...changes) => world.userFiles?.bring(...changes),
    ...(script && !prompts && { settings: script.settings }),
    simulation: () => (world.simulated ? world.engines.here.lab : undefined),
    now: () => world.clock.now(),
  });
  const cwd = shownPath(place.cwd);
  const plain: ShellMachine = {
    files,
    sync,
    syncAtPrompt: sync,
    isReal: () => !world.simulated,
    withoutSwarm: () =>
      (wanted.host ?? wanted.cluster) === undefined && wanted.swarm.init === true ? withoutSwarm : undefined,
    network: () => import('../../client/node/real-network'),
    clock: world.clock,
    timers: world.timers,
    startTime: world.startTime,
    programs: hostPrograms,
    tools: machineTools,
    hostname,
    user: userName(),
    engine: (address, tls) => engineAt(world.engines, address, tls),
  };
  const machine = (script ?? rehearsal!).onMachine(plain, world.engines, world.meet);
  let shell: Running | undefined;
  let isStopped = false;
  const interrupted = (): void => {
    isStopped = true;
    shell?.typed(2);
  };
  const ended = (): void => {
    isStopped = true;
    shell?.end(143);
  };
  const words = withShebangOptions(wanted.argv, place.cwd, piped);
  const start = { argv: windows ? shellWords(words) : words, env, cwd };
  try {
    // Sync the machine's files before the shell starts. If the engine fails, the first command reports it.
    await sync().catch(() => {});
    if (prompts) return await interactive(machine, { env, cwd, place: wanted.host ?? machine.hostname });
    const { programs, advised } = withAdvice(machine, false);
    return await new Promise<number>((resolve) => {
      shell = startShell(
        { ...machine, programs },
        {
          ...(script?.start(start) ?? start),
          stdin: input,
          piped,
          isTerminal: (descriptor) =>
            descriptor === 0
              ? wanted.tty || process.stdin.isTTY
              : (descriptor === 1 || descriptor === 2) && (place.isTerminal?.(descriptor) ?? false),
          stdout: (text) => place.stdout(bytesOf(text)),
          stderr: (text) => print(advised(text)),
          ended: (code) => {
            const isOver = isStopped || !shell || !world.late;
            isStopped = true;
            if (isOver) resolve(code);
            else void Promise.race([settled(shell!, machine), world.late]).then(() => resolve(code));
          },
        },
      );
      void world.late?.then(() => {
        // Don't time out while the script waits for the user's input.
        if (input.awaited || isStopped) return;
        isStopped = true;
        say(waitedTooLong(wanted.limit));
        shell?.end(124);
      });
      process.on('SIGINT', interrupted);
      process.on('SIGTERM', ended);
    });
  } finally {
    process.off('SIGINT', interrupted);
    process.off('SIGTERM', ended);
    input.close();
    await sync().catch(() => {});
    await world.writeBack?.close();
    const approximate = shell && !rehearsal && (await approximateRemark(machine, shell.process));
    if (approximate) say(`# ${approximate}\n`);
    if (rehearsal) say(rehearsal.report(cwd));
    const count = backup.end();
    if (count > 0)
      say(`# This run changed ${count} existing ${count === 1 ? 'file' : 'files'}. To undo that: swarmscope restore\n`);
    await world.close();
  }
}
