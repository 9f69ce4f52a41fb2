import type { LabNode } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { hostOf } from '../../../simulation/network/address';
import { overlaps } from '../../../simulation/network/ipam';
import type { Process } from '../../../simulation/unix';
import { derive } from '../../../simulation/unix/derive';
import type { Run } from '../../../simulation/unix/run-command';
import { bridgesOf } from '../../../terminal/internet/bridges';
import { listenersOf } from '../../../terminal/internet/listeners';
import { isCalled } from '../../../terminal/shell/engines';
import { waitFor } from '../../../terminal/shell/wait-for';
import { labOf, outsideOf } from '../../../terminal/tools/own-machine';
import { sayGuess } from '../notes';

const isPrivate = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

/** Whether a service or a task has an address on one of its networks, which machines don't reach. */
async function isOfService({ services, tasks }: EngineClient, address: string): Promise<boolean> {
  // Workers don't know.
  const lists = await Promise.all([services.list(), tasks.list()]).catch(() => undefined);
  const [found, running] = lists ?? [[], []];
  return [
    ...found.flatMap(({ Endpoint }) => Endpoint?.VirtualIPs?.map(({ Addr }) => Addr) ?? []),
    ...running.flatMap(({ NetworksAttachments }) => NetworksAttachments?.flatMap(({ Addresses }) => Addresses) ?? []),
  ].some((one) => one !== undefined && hostOf(one) === address);
}

/**
 * Whether an address that no machine has can be that of a node of a script's author. A public one may be a site's, too: it is
 * a node's when the swarm publishes the port. `engineOf` gives the engines of other machines.
 */
export async function isForeign(
  client: EngineClient,
  address: string,
  port?: number,
  engineOf?: (machine: string) => EngineClient,
): Promise<boolean> {
  // The machine's engine may be stopped.
  const none = () => [];
  if (!isPrivate.test(address))
    return (
      /^(?!169\.254\.)[\d.]+$/.test(address) && (await listenersOf(client).catch(none)).some((one) => one.port === port)
    );
  // Pages show that a container on the bridge of another machine doesn't answer.
  const containers = engineOf && address.startsWith('172.') ? await client.lab.containers().catch(none) : [];
  for (const engine of [client, ...[...new Set(containers.map(({ node }) => node))].map((node) => engineOf!(node))]) {
    const bridges = await bridgesOf(engine).catch(none);
    if (bridges.some((bridge) => overlaps(bridge.address, `${address}/32`))) return false;
  }
  return !(await isOfService(client, address));
}

/** The machines that joins have taken for the addresses of an author's managers, by the clock of the script's shell. */
const managers = new WeakMap<object, Map<string, string>>();

export const managersByAddress = (clock: object): Map<string, string> =>
  managers.get(clock) ?? managers.set(clock, new Map()).get(clock)!;

/**
 * Makes a function that gives each address of a script's author a node of its own, while `machines` has one left. That is for the ports of
 * services, and while the node is ready: a container on another port is more likely where the script has started it.
 */
function nodesForAddresses() {
  const given = new Map<string, string>();
  return async (address: string, port: number, machines: readonly LabNode[], { nodes, services }: EngineClient) => {
    const [members = [], all = []] = await Promise.all([nodes.list(), services.list()]).catch(() => []);
    if (!all.some(({ Endpoint }) => Endpoint?.Ports?.some(({ PublishedPort }) => PublishedPort === port)))
      return undefined;
    const ready = machines.filter(
      (node) => node.power === 'on' && members.some(({ ID, Status }) => ID === node.ID && Status.State === 'ready'),
    );
    // A node that has another address in the same network isn't meant.
    const isFree = ({ Hostname, Address, advertised = Address }: LabNode) =>
      ![...given.values()].includes(Hostname) && !overlaps(`${advertised}/24`, `${address}/32`);
    const name = given.get(address) ?? ready.find(isFree)?.Hostname;
    if (name !== undefined) given.set(address, name);
    return ready.find(({ Hostname }) => Hostname === name);
  };
}

/** Makes one shell's function that finds a machine for an address of the script's author. */
export function hostsForAddresses(engine: (process: Process) => EngineClient) {
  /** Addresses in a script that its author's nodes have, each with a machine that has answered for it. */
  const foreign = new Set<string>();
  const nodeFor = nodesForAddresses();
  /**
   * The host that answers for a node of the author: on a service's port a node for each address, else this machine, or a manager where
   * this one is in no swarm. It says so once.
   */
  return async (process: Process, address: string, port?: number): Promise<string | undefined> => {
    const engineOf = (hostname: string) => engine(derive(process, { hostname }));
    if (!(await isForeign(engine(process), address, port, engineOf))) return undefined;
    const machines = await engine(process).lab.nodes();
    const own = machines.find((node) => isCalled(node, process.hostname) && node.ID !== undefined);
    const manager = [own, ...machines].find((node) => node?.isManager && node.power === 'on');
    const first = own ?? manager;
    const swarm = manager && engine(derive(process, { hostname: manager.Hostname, env: new Map() }));
    const node = (first && swarm && port && (await nodeFor(address, port, [first, ...machines], swarm))) || first;
    const other = node === own ? undefined : node;
    const answering = other ?? machines.find((one) => isCalled(one, process.hostname));
    const name = answering?.renamed ?? answering?.Hostname ?? process.hostname;
    const key = `${address} ${other?.Hostname}`;
    if (!foreign.has(key))
      sayGuess(process, `# ${address} isn't a machine of this simulation: ${name} answers instead\n`);
    foreign.add(key);
    return other?.Address ?? 'localhost';
  };
}

/** The machine that answers for a node of the script's author: another member of the swarm, where there is one. */
export function* upstreamFor(process: Process, address: string): Run<string | undefined> {
  if (address.startsWith('127.') || (yield* process.outside!.machine(process, address, true))) return undefined;
  if (!(yield* waitFor(isForeign(outsideOf(process).client(process), address)))) return undefined;
  const members = (yield* waitFor(labOf(process).nodes())).filter(({ ID }) => ID !== undefined);
  return (members.find(({ Hostname }) => Hostname !== process.hostname) ?? members[0])?.Address;
}
