import os from 'node:os';
import { settingsOf } from '../../cli/docker/system/registry';
import { ubuntuFor } from '../../cli/machine/ubuntu';
import { withAdvice } from '../../cli/shell/advice';
import { engineAt } from '../../cli/shell/engines';
import type { ShellMachine } from '../../cli/shell/machine';
import { hostPrograms } from '../../cli/shell/programs';
import { startShell } from '../../cli/shell/shell';
import { Backup } from '../../client/node/backup/backup';
import { shownPath } from '../../client/node/disk';
import { userName } from '../../client/node/home';
import { terminalFiles } from '../../client/node/terminal-files';
import { useShellLibrary } from '../../engine/listeners/shell-library';
import { formatDuration } from '../../formats/duration';
import { bytesOf } from '../../formats/octets';
import { shellVariables, shellWords } from '../../formats/windows-paths';
import { machineTools } from '../../machine-tools';
import type { Running } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { moveHome } from '../../unix/programs/sudo';
import { checkWritable } from '../write-files';
import { homesIn, pageOf, pipedScript, scriptOf, withFirstLine, withSourcesIn } from './called-scripts';
import { interactive } from './interactive';
import { keptIn, soughtIn, workersIn } from './named-nodes';
import { readShellOptions, shellUsage } from './options';
import {
  createsAll,
  dismissesOthers,
  fittedTo,
  lacksWorkers,
  letsOthersJoin,
  needsInit,
  registryAddress,
  returnAddress,
} from './own-swarm';
import { homeOfPage, withHome } from './page-home';
import { withMachinesOf, withOwnAddress } from './page-machines';
import { standsBeside } from './side-servers';
import { StandardInput } from './standard-input';
import { builtIn, pulledIn, startsRegistry } from './unbuilt-images';
import { withVagrant } from './vagrant';
import type { Place } from './world';
import { connected, simulated, simulatedAside } from './world';

export { restore } from '../restore';
// It follows lessons in this shell.
export { test } from '../test';

/** What leads the user's docker elsewhere: to an engine that isn't meant here unless it is named. */
const leading = ['DOCKER_HOST', 'DOCKER_CONTEXT', 'DOCKER_TLS', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH'];

const windows = process.platform === 'win32';

function environment(simulated: boolean): Record<string, string> {
  const given = process.env as Record<string, string>;
  const { DOCKER_HOST: _, ...env } = windows ? shellVariables(given) : given;
  if (!simulated) return { ...env, DOCKER_CONTEXT: 'default' };
  return Object.fromEntries(Object.entries(env).filter(([name]) => !leading.includes(name)));
}

/** `limit`: microseconds. The clock may stand before it, but then nothing happens until the limit. */
function waitedTooLong(limit: number): string {
  const shown = (time: number): string => formatDuration(time * 1_000).replace(/(?<=[hm])(?:0m)?0s$/, '');
  return `swarmscope sh: the script still waits after ${shown(limit)} of the swarm's time, so it was ended. Look at what it waits for, or allow more with --limit ${shown(4 * limit)}.\n`;
}

const withoutSwarm = 'The simulated swarm is there already. To begin without one: swarmscope sh --no-init';

/** Where the shell begins, and where its words go. */
export interface ShellPlace {
  readonly cwd: string;
  stdout(bytes: Uint8Array): void;
  stderr(bytes: Uint8Array): void;
  isTerminal?(descriptor: 1 | 2): boolean;
}

const here: ShellPlace = {
  cwd: process.cwd(),
  stdout: (bytes) => void process.stdout.write(bytes),
  stderr: (bytes) => void process.stderr.write(bytes),
  isTerminal: (descriptor) => process[descriptor === 1 ? 'stdout' : 'stderr'].isTTY,
};

/** Milliseconds of the swarm's time that a script's last commands in the background have after its end. */
const afterwards = 60_000;

/** Resolves when nothing of a script is left in the background, or goes on for ever. */
async function settled({ process: { pid, processes } }: Running, { clock }: ShellMachine): Promise<void> {
  const end = clock.now() + afterwards;
  while (processes.list().some((one) => one.pid > pid && !one.isIdle) && clock.now() < end) await clock.sleep(100);
}

/** The name and address of a machine that a script names, also as /etc/hosts has them. */
function placeOf(host: string, hosts = ''): Place {
  const lines = hosts.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  const [address = '', name = ''] = lines.find((words) => words.includes(host)) ?? [];
  const isAddress = /^[\d.]+$/.test(host);
  const known = isAddress ? name : host;
  return {
    ...(known && { name: known.replace(/\..*/, '') }),
    ...(isAddress ? { address: host } : /^(?:10|172|192)\.[\d.]+$/.test(address) && { address }),
  };
}

/** `swarmscope sh`: runs a script. Gives the shell's exit status. */
export async function sh(args: readonly string[], place: ShellPlace = here): Promise<number> {
  const given = readShellOptions(args);
  if (!given) {
    process.stdout.write(shellUsage);
    return 0;
  }
  useShellLibrary();
  const piped = pipedScript(given.argv, place.cwd);
  const script = scriptOf(given.argv, place.cwd, piped);
  const page = pageOf(given.argv, place.cwd, piped);
  const joinsOthers = letsOthersJoin(script);
  const fitted = withMachinesOf(
    page,
    fittedTo(script, {
      ...given,
      workers: workersIn(script, page),
      isBeside: (names) => standsBeside(names, script),
      sought: soughtIn(script),
      kept: keptIn(script),
      builds: [...builtIn(page), ...pulledIn(page || script)],
      hasRegistry: startsRegistry(script),
      withSources: withSourcesIn(script),
      joinsOwn: page === '' ? joinsOthers : /\bnode\.hostname ?==[\s\S]*\bswarm join /.test(page),
      joinsByLogin: joinsOthers || /^ssh \S+\n(?:(?!exit$).*\n){0,20}?.*\bswarm join /m.test(script),
      tokenHosts:
        page.match(/(?<=\bssh .{0,80}[ @]|\bssh )[\d.]{7,15}(?= ["']?(?:sudo )?docker swarm join-token)/g) ?? [],
      dismissesOthers: dismissesOthers(script),
      ubuntu: ubuntuFor(script),
      ...(given.isOpen && page === '' && needsInit(script) && { mayInit: { lacksWorkers: lacksWorkers(script) } }),
      hasInnerNodes: /\bdocker run .*\bdind\b/.test(script),
    }),
  );
  const wanted = withOwnAddress(registryAddress(script) ?? returnAddress(script), fitted);
  if (wanted.writesFiles) checkWritable(place.cwd);
  // Without a script, and with a person at the terminal, there is a prompt.
  const prompts = wanted.argv.length === 1 && process.stdin.isTTY && process.stdout.isTTY;
  let isInMeter = false;
  const print = (text: string): void => {
    isInMeter = text.lastIndexOf('\r') > text.lastIndexOf('\n');
    place.stderr(bytesOf(text));
  };
  // A note begins below a line that a program draws again and again, as curl's meter.
  const say = (text: string): void => print(isInMeter ? `\n${text}` : text);
  if (wanted.note) say(`# ${wanted.note}\n`);
  const own = prompts ? simulatedAside : simulated;
  const atHome = wanted.host === undefined && !wanted.writesFiles ? homeOfPage(page, place.cwd) : undefined;
  const backup = new Backup(shownPath(place.cwd), wanted.argv[1] ?? 'prompt');
  const world =
    wanted.host === undefined
      ? await own({ ...wanted, home: atHome?.path, files: backup.files }, place.cwd, say)
      : await connected(wanted.host);
  const input = new StandardInput(world.clock.hold);
  const env = environment(world.simulated);
  let isTold = false;
  const keeps = (file: string): void => {
    const isInside = file.startsWith(`${shownPath(place.cwd)}/`);
    const where = isInside ? "isn't in a folder of this script alone" : "is outside of this script's folder";
    const why = `${where}: the real one stays as it is, and ${wanted.machine} has the change`;
    if (!isTold) say(`# ${file} ${why}\n`);
    isTold = true;
  };
  const hostname = await world.hostname();
  const { files: shown, sync } = terminalFiles({
    env,
    guarded: backup.files,
    folders: [place.cwd, os.tmpdir()],
    ...(!prompts && world.simulated && { scriptFolder: place.cwd, keeps }),
    machine: wanted.host === undefined ? wanted.machine : hostname,
    writeBack: async () => world.writeBack,
    bring: async (...changes) => world.userFiles?.bring(...changes),
    // Scripts push images with the accounts of their authors, who logged in before.
    ...(!prompts && { settings: settingsOf(userName()) }),
    simulation: () => (world.simulated ? world.engines.here.lab : undefined),
    now: () => world.clock.now(),
  });
  const cwd = shownPath(place.cwd);
  const usual = world.simulated ? withVagrant(shown, place.cwd) : shown;
  const files = atHome ? withHome(usual, atHome, cwd) : usual;
  // The simulated machine has the home folders of the script's author.
  for (const home of world.simulated ? homesIn(script) : [])
    if (!files.exists(home) && !`${env.HOME}/`.startsWith(`${home}/`)) files.makeFolder(home);
  const { meet: make } = world;
  const meet = make && ((host: string, serves = false) => make(host, placeOf(host, files.read('/etc/hosts')), serves));
  const addressOf = (host: string) => placeOf(host, files.read('/etc/hosts')).address;
  // Docker Toolbox brings the machine `default`.
  const isUnmade = (host: string) => page === '' && /^(?!default$)[\w-]+$/.test(host) && createsAll(script);
  const engines = meet
    ? { ...world.engines, meet: async (host: string) => (isUnmade(host) ? undefined : meet(host)), addressOf }
    : world.engines;
  const machine: ShellMachine = {
    files,
    sync,
    syncAtPrompt: sync,
    isReal: () => !world.simulated,
    withoutSwarm: () => (wanted.host === undefined && wanted.swarm.init === true ? withoutSwarm : undefined),
    network: () => import('../../client/node/real-network'),
    clock: world.clock,
    timers: world.timers,
    startTime: world.startTime,
    programs: hostPrograms,
    tools: machineTools,
    hostname,
    user: userName(),
    ...(meet && { meet }),
    engine: (address, tls) => engineAt(engines, address, tls),
  };
  let shell: Running | undefined;
  let isCut = false;
  const interrupted = (): void => {
    isCut = true;
    shell?.typed(2);
  };
  const ended = (): void => {
    isCut = true;
    shell?.end(143);
  };
  const words = withFirstLine(wanted.argv, place.cwd, piped);
  const argv = windows ? shellWords(words) : words;
  const variables = new Map(Object.entries(env));
  if (atHome) moveHome(variables, atHome.path);
  try {
    // The machine's own files are there from the beginning. The first command reports an engine that fails.
    await sync().catch(() => {});
    if (prompts) return await interactive(machine, { env, cwd, place: wanted.host ?? machine.hostname });
    const { programs, advised } = withAdvice(machine, false);
    return await new Promise<number>((resolve) => {
      shell = startShell(
        { ...machine, programs },
        {
          argv: atHome ? argv.with(1, normalizePath(argv[1]!, cwd)) : argv,
          env: Object.fromEntries(variables),
          cwd: atHome?.path ?? cwd,
          stdin: input,
          piped,
          hasPerson: process.stdin.isTTY,
          isCopied: world.clock.patience !== undefined && page !== '',
          hasOldTools: /\bifconfig\b.*\binet addr\b/.test(script),
          isTerminal: (descriptor) =>
            descriptor === 0
              ? wanted.tty || process.stdin.isTTY
              : (descriptor === 1 || descriptor === 2) && (place.isTerminal?.(descriptor) ?? false),
          stdout: (text) => place.stdout(bytesOf(text)),
          stderr: (text) => print(advised(text)),
          ended: (code) => {
            const isOver = isCut || !shell || !world.late;
            isCut = true;
            if (isOver) resolve(code);
            else void Promise.race([settled(shell!, machine), world.late]).then(() => resolve(code));
          },
        },
      );
      void world.late?.then(() => {
        // Who types takes their time.
        if (input.awaited || isCut) return;
        isCut = true;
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
    const count = backup.end();
    if (count > 0)
      say(`# This run changed ${count} existing ${count === 1 ? 'file' : 'files'}. To undo that: swarmscope restore\n`);
    await world.close();
  }
}
