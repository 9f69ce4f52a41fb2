import type { LabAddNode } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import type { UserFiles } from '../../../client/user-files/user-files';
import type { ClusterConfig } from '../../../simulation/engine/config';
import { filesOfUbuntu } from '../../docker-machine/ubuntu';
import { roleByName } from '../pages/roles';
import type { Expected } from './expected';
import { firstInit } from './first-init';
import { lateWorkers } from './late-workers';
import { NamedNodes, newMachineNote } from './named-nodes';
import { unbuiltImages } from './unbuilt-images';

export type Place = Pick<LabAddNode, 'name' | 'address'>;

export interface SwarmGuesses {
  /** Returns the hook that runs before each request to a machine's engine. */
  before(machine: string): UserFiles['before'];
  /**
   * Creates the machine that a script calls `host`, generating a missing name or address. `serves` is true if the
   * script sends it an HTTP request. Returns a node's name if an existing node stands in for the address.
   */
  readonly meet: (host: string, place: Place, serves: boolean) => Promise<string | undefined>;
}

/** Returns true if the machines were given explicit names, which a script may not change. */
const areNamed = ({ nodes }: Pick<ClusterConfig, 'nodes'>): boolean =>
  typeof nodes !== 'number' && nodes.some(({ name }) => name !== undefined);

/** Adapts a running swarm to a script: nodes are renamed, join and leave as the script expects. */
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
          // Don't add nodes to the swarm of a machine that the script named itself, because such a script knows the
          // size of its swarm.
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
  // Creates or renames a machine for an unknown host that the script connects to. Such a script either logs in to a
  // manager of its author's swarm, or starts without a swarm.
  const meet = async (host: string, place: Place, serves: boolean): Promise<string | undefined> => {
    const { name = '', address } = place;
    const { machineManagers } = wanted;
    if (machineManagers && address === undefined && (await named?.giveMachine(name, machineManagers))) return;
    const role = wanted.workers?.includes(host) ? 'worker' : roleByName(name);
    if (role === undefined && wanted.isBeside?.([host, name, address ?? ''].filter(Boolean))) {
      servers.add(await add({ ...place, join: false }));
      say(newMachineNote(host).replace('\n', ', outside of the swarm\n'));
      return undefined;
    }
    // If the script joins machines itself, only the shell's machine and the first manager start in the swarm, because
    // the script gets the join token from them.
    const join = init === 1 ? role === 'manager' && !/[2-9]$/.test(name) : init !== false;
    const isMember = (join && role === 'worker') || (await named?.hasFree(name, join, hasMet, serves));
    // A new `swarm-N` name means a machine that the script will join later, so don't rename a node for it.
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
    // The tutorial's workers joined without a login, so their addresses are unknown. Let the next free worker stand in
    // for this address.
    if (address !== undefined && init === false && !hasMet && !wanted.joinsByLogin) {
      const worker = workerAt.get(address) ?? (await named?.workerBeside([...workerAt.values()]));
      if (worker && !workerAt.has(address))
        say(`# ${host} isn't a machine of this simulation: ${worker} stands for it\n`);
      if (worker) return workerAt.set(address, worker).get(address);
    }
    hasMet = true;
    // The script may have just rebooted one of two managers, and a node can only join while a majority of managers is
    // up.
    if (join && (await lab.nodes()).some(({ isManager, power }) => isManager && power === 'off')) await sleep(60_000);
    await add({ ...place, join, role: role ?? (wanted.dismissesOthers ? 'worker' : 'manager') });
    say(newMachineNote(host));
    // Give the managers time to register the new node.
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
