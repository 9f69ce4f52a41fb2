import type { LabAddNode } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import type { UserFiles } from '../../../client/user-files/user-files';
import type { ClusterConfig } from '../../../simulation/engine/config';
import { filesOfUbuntu } from '../../../terminal/machine/ubuntu';
import { roleByName } from '../pages/roles';
import type { Expected } from './expected';
import { firstInit } from './first-init';
import { lateWorkers } from './late-workers';
import { NamedNodes, newMachine } from './named-nodes';
import { unbuiltImages } from './unbuilt-images';

export type Place = Pick<LabAddNode, 'name' | 'address'>;

export interface SwarmGuesses {
  /** Runs before each request to a machine's engine. */
  before(machine: string): UserFiles['before'];
  /** Makes the machine that a script means by `host`; its name and address are drawn where they are absent. `serves`: the script asks it for a page. Gives the name of a node that stands for an address. */
  readonly meet: (host: string, place: Place, serves: boolean) => Promise<string | undefined>;
}

/** Whether the machines have names that were given, which a script may not change. */
const areNamed = ({ nodes }: Pick<ClusterConfig, 'nodes'>): boolean =>
  typeof nodes !== 'number' && nodes.some(({ name }) => name !== undefined);

/** Fits a running swarm to a script: its nodes get names, join and leave as the script expects. */
export async function swarmGuesses(
  wanted: Expected,
  clientOf: (machine: string) => EngineClient,
  sleep: (milliseconds: number) => Promise<void>,
  say: (text: string) => void,
): Promise<SwarmGuesses> {
  const { swarm, machine: own } = wanted;
  const sought = [...(wanted.sought ?? [])];
  const kept = new Set(wanted.kept);
  const namedFor =
    !wanted.hasInnerNodes && (wanted.isOfPage || !areNamed(swarm))
      ? (name: string) => {
          // A script that has named a machine knows how many nodes its swarm has.
          const mayAdd = !wanted.joinsOwn && (name === own || /^swarm-\d+$/.test(name));
          return new NamedNodes(clientOf(name), sleep, say, wanted.workers, mayAdd, sought, kept);
        }
      : undefined;
  const named = namedFor?.(own);
  const servers = new Set<string>();
  const workers = () => lateWorkers(clientOf, sleep, say, servers);
  let joinWorkers = wanted.lacksWorkers ? workers() : undefined;
  let { init } = swarm;
  const beginsAgain = wanted.mayInit && init && swarm.managers === 1 ? firstInit(clientOf, say) : undefined;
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
    if (join && (await lab.nodes()).some(({ isManager, power }) => isManager && power === 'off')) await sleep(60_000);
    await add({ ...place, join, role: role ?? (wanted.dismissesOthers ? 'worker' : 'manager') });
    say(newMachine(host));
    // It has joined, and the managers know it.
    await sleep(2_000);
    return undefined;
  };
  const unbuilt = unbuiltImages(wanted, say);
  const before = (name: string): UserFiles['before'] => {
    const [nodes, client] = [namedFor?.(name), clientOf(name)];
    return async (method, path, body) => {
      if (await beginsAgain?.(name, method, path, body)) {
        init = false;
        if (wanted.mayInit?.lacksWorkers) joinWorkers = workers();
      }
      await joinWorkers?.(name, path);
      await nodes?.before(method, path, body);
      await unbuilt(client, path, body);
    };
  };
  return { before, meet };
}
