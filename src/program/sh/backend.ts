import os from 'node:os';
import { openInBackground } from '../../client/background/open';
import { EngineClient } from '../../client/engine-client';
import { InProcessTransport } from '../../client/in-process';
import { LazyTransport } from '../../client/lazy-transport';
import { homeFolder } from '../../client/node/home';
import { realTransport } from '../../client/node/real-transport';
import { wallTime } from '../../client/node/wall-time';
import { openSimulation } from '../../client/simulation';
import type { Transport } from '../../client/transport';
import { userFiles } from '../../client/user-files/node/user-files';
import type { WriteBack } from '../../client/user-files/node/write-back';
import type { SendRequest, UserFiles } from '../../client/user-files/user-files';
import { UserFilesTransport } from '../../client/user-files/user-files-transport';
import type { FittedScript } from '../../imitations/tutorials/fitted-script';
import type { SwarmGuesses } from '../../imitations/tutorials/machines/swarm-guesses';
import { nodeTimers, wallClock } from '../../simulation/engine/listeners/host-timers';
import { second } from '../../simulation/runtime';
import type { Files } from '../../simulation/unix/files';
import { CliError } from '../../terminal/docker/errors';
import type { Engines } from '../../terminal/shell/engines';
import { isSimulated } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { writeBackTo } from '../write-files';
import { FastForward } from './fast-forward';
import type { ShellCommandOptions } from './options';
import type { Rehearsal } from './rehearsal';
import { sharedFolders } from './shared-folders';

/** The engines that the shell talks to, and their clock. */
export interface ShellBackend {
  readonly engines: Engines;
  readonly simulated: boolean;
  /** Returns the name of the shell's machine, which in a simulation is a node's name. */
  hostname(): Promise<string>;
  readonly clock: ShellMachine['clock'];
  readonly timers: ShellMachine['timers'];
  readonly startTime?: number;
  readonly meet?: SwarmGuesses['meet'] | undefined;
  /** Resolves when a script has exceeded its time limit. */
  readonly late?: Promise<void>;
  readonly writeBack?: WriteBack | undefined;
  readonly userFiles?: UserFiles;
  close(): Promise<void>;
}

interface BackendContext {
  readonly cwd: string;
  /** The user's files, protected by a backup or by a rehearsal's in-memory overlay. */
  readonly guarded: Files;
  readonly rehearsal?: Rehearsal | undefined;
  readonly script?: FittedScript | undefined;
  say(text: string): void;
}

/** The milliseconds that a script's docker command waits for a task that can't be scheduled. */
const longestWait = 2 * 60_000;

const way = (address: string): string => `To use that engine on purpose, name it: swarmscope sh --host ${address}`;

/** Creates clients for the nodes. The shell's own node gets the user's files. */
function withFiles(
  transportFor: (name: string) => Transport,
  wanted: ShellCommandOptions,
  { cwd, guarded, say, script }: BackendContext,
  guesses?: SwarmGuesses,
): {
  readonly machine: (name: string) => EngineClient;
  readonly writeBack: WriteBack | undefined;
  readonly files: UserFiles;
} {
  const { machine: own, writesFiles, speed } = wanted;
  const first = transportFor(own);
  const ask: SendRequest = async (method, path, body) => first.request({ method, path, body });
  const writeBack = writesFiles
    ? writeBackTo(cwd, {
        ask,
        files: guarded,
        machine: own,
        onlyWhenAsked: speed === undefined,
        say: (text) => say(`# ${text}\n`),
      })
    : undefined;
  const files = userFiles(
    [cwd, homeFolder(), os.tmpdir(), ...(script?.folders ?? [])],
    ask,
    { machine: own, writeBack },
    script?.mountable(guarded) ?? guarded,
  );
  const shared = sharedFolders([cwd, homeFolder()], new EngineClient(first), transportFor, guarded);
  const machine = (name: string) => {
    const guess = guesses?.before(name);
    const before: UserFiles['before'] = async (...request) => {
      await guess?.(...request);
      await (name === own ? files.before(...request) : shared(name)(...request));
    };
    return new EngineClient(new UserFilesTransport(name === own ? first : transportFor(name), { before }));
  };
  return { machine, writeBack, files };
}

/** Opens a simulated swarm for this shell alone. */
export async function openSimulatedBackend(wanted: ShellCommandOptions, around: BackendContext): Promise<ShellBackend> {
  const { swarm, speed, limit } = wanted;
  const journal = await around.rehearsal?.journalFor(wanted);
  const simulation = await openSimulation({
    config: swarm,
    ...(journal && { journal }),
    host: nodeTimers,
    ...(speed === undefined ? { paused: true } : { speed, wallClock }),
  });
  around.rehearsal?.onCluster(simulation.cluster);
  const { engines } = simulation.cluster;
  const own = journal
    ? (engines.find(({ isManager, power }) => isManager && power === 'on') ?? engines[0]!).name
    : wanted.machine;
  // Engines create docker_gwbridge shortly after they join, so wait for it.
  if (speed === undefined && swarm.init)
    await simulation.live.pacer.advanceTo(simulation.live.cluster.sim.now + second);
  // When time is fast-forwarded, a counter replaces the real clock in deciding when to yield to the event loop, so that
  // runs are reproducible.
  let turns = 0;
  const time = speed === undefined ? new FastForward(simulation, limit, () => turns) : undefined;
  const passing = time?.run();
  const transportFor = (name: string) => simulation.transportFor(name);
  const clientOf = (name: string) => new EngineClient(transportFor(name));
  const guesses = await around.script?.onSwarm(clientOf, simulation.clock.sleep);
  const { machine, writeBack, files } = withFiles(transportFor, { ...wanted, machine: own }, around, time && guesses);
  const timers = time ? { ...nodeTimers, now: () => (turns += 10) } : nodeTimers;
  return {
    engines: { here: machine(own), machine, real: realTransport, way },
    simulated: true,
    hostname: async () => own,
    clock: {
      ...simulation.clock,
      ...(time && { timeout: longestWait, hold: (work) => time.hold(work) }),
    },
    timers,
    writeBack,
    userFiles: files,
    // `startTime` imitates the milliseconds that a real docker command needs to start and respond, during which earlier
    // work progresses.
    ...(time && { late: time.late, startTime: 50, meet: guesses?.meet }),
    async close() {
      // Don't wait for the swarm's remaining work, as its results are never shown.
      time?.stop();
      void passing?.then(() => simulation.close());
      if (!passing) await simulation.close();
    },
  };
}

/** Opens a simulated swarm for an interactive shell. It runs in its own thread, so that typing stays responsive. */
export async function openThreadedBackend(wanted: ShellCommandOptions, around: BackendContext): Promise<ShellBackend> {
  const { swarm, machine: own, speed = 1 } = wanted;
  const simulation = await openInBackground({ config: swarm, speed });
  const { machine, writeBack, files } = withFiles(
    (name) => new InProcessTransport(`${name} (simulated)`, (request) => simulation.request(name, request)),
    { ...wanted, speed },
    // Clear the line first: the terminal is in raw mode, and a command may be half typed.
    { ...around, say: (text) => around.say(`\r\x1b[K${text.replace(/\n$/, '\r\n')}`) },
  );
  return {
    engines: { here: machine(own), machine, real: realTransport, way },
    simulated: true,
    hostname: async () => own,
    clock: simulation.clock,
    writeBack,
    userFiles: files,
    timers: nodeTimers,
    close: async () => void simulation.close(),
  };
}

export async function openConnectedBackend(host: string): Promise<ShellBackend> {
  const here = new EngineClient(await realTransport(host));
  // If the engine doesn't answer, the commands report that later.
  const simulated = await isSimulated(here).catch(() => false);
  const socket = async (name: string) => {
    const node = (await here.lab.nodes()).find(({ Hostname }) => Hostname === name);
    if (!node?.host) throw new CliError(`${name} is simulated, but no socket of this machine leads to it.`);
    return realTransport(node.host);
  };
  const machine = (name: string) => new EngineClient(new LazyTransport(name, () => socket(name)));
  return {
    engines: { here, machine, real: realTransport, way },
    simulated,
    hostname: async () => (simulated ? (await here.system.info()).Name : os.hostname()),
    clock: wallTime,
    timers: nodeTimers,
    close: async () => here.transport.close(),
  };
}
