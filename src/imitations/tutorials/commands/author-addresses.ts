import type { LabNode } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { stripPrefixLength } from '../../../simulation/network/address';
import { cidrsOverlap } from '../../../simulation/network/ipam';
import type { Process } from '../../../simulation/unix';
import { derive } from '../../../simulation/unix/derive';
import type { Run } from '../../../simulation/unix/run-command';
import { hasHostname } from '../../../terminal/shell/engines';
import { waitFor } from '../../../terminal/shell/wait-for';
import { bridgesOf } from '../../internet/bridges';
import { listenersOf } from '../../internet/listeners';
import { labOf, outsideOf } from '../../shell-tools/own-machine';
import { sayGuess } from '../notes';

const isPrivate = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

/** Returns true if a service or a task has this address on one of its networks. Machines can't reach such addresses. */
async function isOfService({ services, tasks }: EngineClient, address: string): Promise<boolean> {
  // These requests fail on a worker, which can't list services or tasks.
  const lists = await Promise.all([services.list(), tasks.list()]).catch(() => undefined);
  const [found, running] = lists ?? [[], []];
  return [
    ...found.flatMap(({ Endpoint }) => Endpoint?.VirtualIPs?.map(({ Addr }) => Addr) ?? []),
    ...running.flatMap(({ NetworksAttachments }) => NetworksAttachments?.flatMap(({ Addresses }) => Addresses) ?? []),
  ].some((one) => one !== undefined && stripPrefixLength(one) === address);
}

/**
 * Returns true if an address that no simulated machine has could belong to a node of the script's author. A public
 * address may also be a website's, so it only counts when the swarm publishes the port. `engineOf` returns the engine
 * of another machine.
 */
export async function isAuthorsAddress(
  client: EngineClient,
  address: string,
  port?: number,
  engineOf?: (machine: string) => EngineClient,
): Promise<boolean> {
  // Treat a failed request as an empty list, because the machine's engine may be stopped.
  const none = () => [];
  if (!isPrivate.test(address))
    return (
      /^(?!169\.254\.)[\d.]+$/.test(address) && (await listenersOf(client).catch(none)).some((one) => one.port === port)
    );
  // Bridge addresses are excluded, because tutorials show that a container on another machine's bridge is unreachable.
  const containers = engineOf && address.startsWith('172.') ? await client.lab.containers().catch(none) : [];
  for (const engine of [client, ...[...new Set(containers.map(({ node }) => node))].map((node) => engineOf!(node))]) {
    const bridges = await bridgesOf(engine).catch(none);
    if (bridges.some((bridge) => cidrsOverlap(bridge.address, `${address}/32`))) return false;
  }
  return !(await isOfService(client, address));
}

/**
 * Maps the address of each of the author's managers to the machine that `swarm join` used instead. The key is the clock
 * of the script's shell.
 */
const managers = new WeakMap<object, Map<string, string>>();

export const managersByAddress = (clock: object): Map<string, string> =>
  managers.get(clock) ?? managers.set(clock, new Map()).get(clock)!;

/**
 * Returns a function that maps each IP address from the script's author to a different ready node, until none is left.
 * It only does so for a port that a service publishes: any other port more likely belongs to a container on the machine
 * where the script started it.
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
    // A node whose own address is in the same /24 network can't be the one meant, so skip it.
    const isFree = ({ Hostname, Address, advertised = Address }: LabNode) =>
      ![...given.values()].includes(Hostname) && !cidrsOverlap(`${advertised}/24`, `${address}/32`);
    const name = given.get(address) ?? ready.find(isFree)?.Hostname;
    if (name !== undefined) given.set(address, name);
    return ready.find(({ Hostname }) => Hostname === name);
  };
}

/** Returns a function, one per shell, that picks a machine to answer for an address of the script's author. */
export function hostsForAddresses(engine: (process: Process) => EngineClient) {
  /** The pairs of an author's address and a substitute machine that have already been announced. */
  const foreign = new Set<string>();
  const nodeFor = nodesForAddresses();
  /**
   * Picks the machine that answers for an address from the script's author. On a service's port, each address gets its
   * own node. On other ports this machine answers, or a manager if this machine is in no swarm. Each choice is
   * announced once.
   */
  return async (process: Process, address: string, port?: number): Promise<string | undefined> => {
    const engineOf = (hostname: string) => engine(derive(process, { hostname }));
    if (!(await isAuthorsAddress(engine(process), address, port, engineOf))) return undefined;
    const machines = await engine(process).lab.nodes();
    const own = machines.find((node) => hasHostname(node, process.hostname) && node.ID !== undefined);
    const manager = [own, ...machines].find((node) => node?.isManager && node.power === 'on');
    const first = own ?? manager;
    const swarm = manager && engine(derive(process, { hostname: manager.Hostname, env: new Map() }));
    const node = (first && swarm && port && (await nodeFor(address, port, [first, ...machines], swarm))) || first;
    const other = node === own ? undefined : node;
    const answering = other ?? machines.find((one) => hasHostname(one, process.hostname));
    const name = answering?.renamed ?? answering?.Hostname ?? process.hostname;
    const key = `${address} ${other?.Hostname}`;
    if (!foreign.has(key))
      sayGuess(process, `# ${address} isn't a machine of this simulation: ${name} answers instead\n`);
    foreign.add(key);
    return other?.Address ?? 'localhost';
  };
}

/**
 * Returns the address of the machine that answers for a node of the script's author: another member of the swarm, if
 * there is one.
 */
export function* upstreamFor(process: Process, address: string): Run<string | undefined> {
  if (address.startsWith('127.') || (yield* process.outside!.machine(process, address, true))) return undefined;
  if (!(yield* waitFor(isAuthorsAddress(outsideOf(process).client(process), address)))) return undefined;
  const members = (yield* waitFor(labOf(process).nodes())).filter(({ ID }) => ID !== undefined);
  return (members.find(({ Hostname }) => Hostname !== process.hostname) ?? members[0])?.Address;
}
