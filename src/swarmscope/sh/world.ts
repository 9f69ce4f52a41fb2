import os from 'node:os';
import type { LabAddNode } from '../../api';
import { CliError } from '../../cli/docker/errors';
import { filesOfUbuntu } from '../../cli/machine/ubuntu';
import type { Engines } from '../../cli/shell/engines';
import { isSimulated, roleByName } from '../../cli/shell/engines';
import type { ShellMachine } from '../../cli/shell/machine';
import { openInBackground } from '../../client/background/open';
import { EngineClient } from '../../client/engine-client';
import { InProcessTransport } from '../../client/in-process';
import { LaterTransport } from '../../client/later-transport';
import { disk, shownPath } from '../../client/node/disk';
import { homeFolder } from '../../client/node/home';
import { realTransport } from '../../client/node/real-transport';
import { userFiles } from '../../client/node/user-files';
import { wallTime } from '../../client/node/wall-time';
import type { WriteBack } from '../../client/node/write-back';
import { openSimulation } from '../../client/simulation';
import type { Transport } from '../../client/transport';
import type { Ask, UserFiles } from '../../client/user-files';
import { UserFilesTransport } from '../../client/user-files-transport';
import { nodeTimers, wallClock } from '../../engine/listeners/host-timers';
import { second } from '../../sim';
import { writeBackTo } from '../write-files';
import { firstInit } from './first-init';
import { lateWorkers } from './late-workers';
import { NamedNodes, newMachine } from './named-nodes';
import type { Wanted } from './options';
import { areNamed } from './options';
import { Patience } from './patience';
import { sharedFolders } from './shared-folders';
import { unbuiltImages } from './unbuilt-images';
import { vagrantFolder, withFolder, withVagrant } from './vagrant';

export type Place = Pick<LabAddNode, 'name' | 'address'>;

/** The engines around the shell, and their time. */
export interface World {
  readonly engines: Engines;
  readonly simulated: boolean;
  /** Name of the machine that the shell is on: the node's own in a simulation. */
  hostname(): Promise<string>;
  readonly clock: ShellMachine['clock'];
  readonly timers: ShellMachine['timers'];
  readonly startTime?: number;
  /** Makes the machine that a script means by `host`; its name and address are drawn where they are absent. `serves`: the script asks it for a page. Gives the name of a node that stands for an address. */
  readonly meet?: (host: string, place: Place, serves: boolean) => Promise<string | undefined>;
  /** Resolves when a script has waited for longer than it may. */
  readonly late?: Promise<void>;
  readonly writeBack?: WriteBack | undefined;
  readonly userFiles?: UserFiles;
  close(): Promise<void>;
}

/** Milliseconds that a docker command of a script waits for a task that finds no node. */
const longestWait = 2 * 60_000;

const way = (address: string): string => `To use that engine on purpose, name it: swarmscope sh --host ${address}`;

/** Clients of the nodes; the shell's own has the user's files. */
function withFiles(
  transportFor: (name: string) => Transport,
  cwd: string,
  wanted: Wanted,
  say: (text: string) => void,
  namedFor?: (machine: string) => NamedNodes,
  fitSwarm?: (machine: string, ...request: Parameters<UserFiles['before']>) => Promise<void>,
): {
  readonly machine: (name: string) => EngineClient;
  readonly writeBack: WriteBack | undefined;
  readonly files: UserFiles;
} {
  const { machine: own, writesFiles, speed, home, files: guarded = disk } = wanted;
  const first = transportFor(own);
  const ask: Ask = async (method, path, body) => first.request({ method, path, body });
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
    [cwd, homeFolder(), os.tmpdir(), vagrantFolder, ...(home ? [home] : [])],
    ask,
    { machine: own, writeBack },
    withVagrant(home ? withFolder(disk, shownPath(cwd), home) : disk, cwd),
  );
  const shared = sharedFolders([cwd, homeFolder()], new EngineClient(first), transportFor);
  const unbuilt = speed === undefined ? unbuiltImages(wanted, say) : undefined;
  const machine = (name: string) => {
    const named = namedFor?.(name);
    const plain = new EngineClient(transportFor(name));
    const before: UserFiles['before'] = async (...request) => {
      await fitSwarm?.(name, ...request);
      await named?.before(...request);
      await unbuilt?.(plain, request[1], request[2]);
      await (name === own ? files.before(...request) : shared(name)(...request));
    };
    return new EngineClient(new UserFilesTransport(name === own ? first : transportFor(name), { before }));
  };
  return { machine, writeBack, files };
}

/** A simulated swarm of the shell's own. `say` tells what it does for a script. */
export async function simulated(wanted: Wanted, cwd: string, say: (text: string) => void): Promise<World> {
  const { swarm, machine: own, speed, limit } = wanted;
  const simulation = await openSimulation({
    config: swarm,
    host: nodeTimers,
    ...(speed === undefined ? { paused: true } : { speed, wallClock }),
  });
  // Engines make docker_gwbridge a moment after they join.
  if (speed === undefined && swarm.init)
    await simulation.live.pacer.advanceTo(simulation.live.cluster.sim.now + second);
  // Where time is not the wall's, neither is what gives others their turn: each run goes alike.
  let turns = 0;
  const patience = speed === undefined ? new Patience(simulation, limit, () => turns) : undefined;
  const patient = patience?.run();
  const transportFor = (name: string) => simulation.transportFor(name);
  const clientOf = (name: string) => new EngineClient(transportFor(name));
  const sought = [...(wanted.sought ?? [])];
  const kept = new Set(wanted.kept);
  const namedFor =
    patience && !wanted.hasInnerNodes && (wanted.isOfPage || !areNamed(swarm))
      ? (name: string) => {
          // A script that has named a machine knows how many nodes its swarm has.
          const mayAdd = !wanted.joinsOwn && (name === own || /^swarm-\d+$/.test(name));
          return new NamedNodes(clientOf(name), simulation.clock.sleep, say, wanted.workers, mayAdd, sought, kept);
        }
      : undefined;
  const named = namedFor?.(own);
  const servers = new Set<string>();
  const workers = () => lateWorkers(clientOf, simulation.clock.sleep, say, servers);
  let joinWorkers = wanted.lacksWorkers ? workers() : undefined;
  let { init } = swarm;
  const beginsAgain = wanted.mayInit && init && swarm.managers === 1 ? firstInit(clientOf, say) : undefined;
  const { machine, writeBack, files } = withFiles(
    transportFor,
    cwd,
    wanted,
    say,
    namedFor,
    async (name, ...request) => {
      if (await beginsAgain?.(name, ...request)) {
        init = false;
        if (wanted.mayInit?.lacksWorkers) joinWorkers = workers();
      }
      await joinWorkers?.(name, request[1]);
    },
  );
  const { lab } = clientOf(own);
  const system = wanted.ubuntu && filesOfUbuntu(wanted.ubuntu);
  if (system) {
    say(`# This script expects Ubuntu: its machines name Ubuntu ${wanted.ubuntu[0]} as their system\n`);
    for (const { Hostname } of await lab.nodes()) await lab.storeFiles(Hostname, system);
  }
  let hasMet = false;
  const workerAt = new Map<string, string>();
  const add = async (machine: LabAddNode): Promise<string> => {
    const { Hostname } = await lab.addNode(machine);
    if (system) await lab.storeFiles(Hostname, system);
    return Hostname;
  };
  // A script of another author logs in to a manager of that author's swarm, or begins without a swarm.
  const meet = async (host: string, place: Place, serves: boolean): Promise<string | undefined> => {
    const { name = '', address } = place;
    const { machineManagers } = wanted;
    if (machineManagers && address === undefined && (await named?.giveMachine(name, machineManagers))) return;
    const role = wanted.workers?.includes(host) ? 'worker' : roleByName(name);
    if (role === undefined && wanted.isBeside?.([host, name, address ?? ''].filter(Boolean))) {
      servers.add(await add({ ...place, join: false }));
      say(newMachine(host).replace('\n', ', outside of the swarm\n'));
      return undefined;
    }
    // A script that lets machines join asks one of them for the token, or the shell's own.
    const join = init === 1 ? role === 'manager' && !/[2-9]$/.test(name) : init !== false;
    const isMember = (join && role === 'worker') || (await named?.hasFree(name, join, hasMet, serves));
    // A further machine of the simulation's own series is yet to join.
    const isNext = init === false && /^swarm-\d+$/.test(name);
    if (named && isMember && !isNext && address === undefined) return void (await named.give(name));
    if (
      init === false &&
      wanted.tokenHosts?.includes(host) &&
      (await clientOf(own).system.info()).Swarm.ControlAvailable
    ) {
      say(`# ${host} isn't a machine of this simulation: ${own} stands for it\n`);
      return own;
    }
    // The workers of a page have joined without a login, so the simulation doesn't know their addresses.
    if (address !== undefined && init === false && !hasMet && !wanted.joinsByLogin) {
      const worker = workerAt.get(address) ?? (await named?.workerBeside([...workerAt.values()]));
      if (worker && !workerAt.has(address))
        say(`# ${host} isn't a machine of this simulation: ${worker} stands for it\n`);
      if (worker) return workerAt.set(address, worker).get(address);
    }
    hasMet = true;
    // The script may just have rebooted one of two managers, and a node joins only while most managers are up.
    if (join && (await lab.nodes()).some(({ isManager, power }) => isManager && power === 'off'))
      await simulation.clock.sleep(60_000);
    await add({ ...place, join, role: role ?? (wanted.dismissesOthers ? 'worker' : 'manager') });
    say(newMachine(host));
    // It has joined, and the managers know it.
    await simulation.clock.sleep(2_000);
    return undefined;
  };
  const timers = patience ? { ...nodeTimers, now: () => (turns += 10) } : nodeTimers;
  return {
    engines: { here: machine(own), machine, real: realTransport, way },
    simulated: true,
    hostname: async () => own,
    clock: {
      ...simulation.clock,
      ...(patience && { patience: longestWait, hold: (work) => patience.hold(work) }),
    },
    timers,
    writeBack,
    userFiles: files,
    // The docker command and the engine's answer to it take about as long: what a script made before has got on by then.
    ...(patience && { late: patience.late, startTime: 50, meet }),
    async close() {
      // What the swarm is still doing is not waited for: nobody will ever see it.
      patience?.stop();
      void patient?.then(() => simulation.close());
      if (!patient) await simulation.close();
    },
  };
}

/** The same for a person at a prompt: it lives in a thread of its own, so that keys are felt at once whatever the swarm does. */
export async function simulatedAside(wanted: Wanted, cwd: string, say: (text: string) => void): Promise<World> {
  const { swarm, machine: own, speed = 1 } = wanted;
  const simulation = await openInBackground({ config: swarm, speed });
  const { machine, writeBack, files } = withFiles(
    (name) => new InProcessTransport(`${name} (simulated)`, (request) => simulation.request(name, request)),
    cwd,
    { ...wanted, speed },
    // The terminal is raw, and a line may be half typed.
    (text) => say(`\r\x1b[K${text.replace(/\n$/, '\r\n')}`),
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

/** An engine that is there already. */
export async function connected(host: string): Promise<World> {
  const here = new EngineClient(await realTransport(host));
  // An engine that doesn't answer is what the commands will tell of.
  const simulated = await isSimulated(here).catch(() => false);
  const socket = async (name: string) => {
    const node = (await here.lab.nodes()).find(({ Hostname }) => Hostname === name);
    if (!node?.host) throw new CliError(`${name} is simulated, but no socket of this machine leads to it.`);
    return realTransport(node.host);
  };
  const machine = (name: string) => new EngineClient(new LaterTransport(name, () => socket(name)));
  return {
    engines: { here, machine, real: realTransport, way },
    simulated,
    hostname: async () => (simulated ? (await here.system.info()).Name : os.hostname()),
    clock: wallTime,
    timers: nodeTimers,
    close: async () => here.transport.close(),
  };
}
