// Finds the ports on which servers listen, from inside their containers.

import type { Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import { NodeReader } from '../../observation/node-reader';
import type { Listener, Observation } from '../../observation/observation';
import { isRunning, runsNow, stateSince, tasksByService } from '../../observation/observation';
import { forEachConcurrently } from '../../observation/requests';
import { shortList } from '../../observation/swarm-problem';
import type { Tools } from './inside';
import { runTool, tryTool } from './inside';
import type { RunOptions } from './temporary';

export interface ServerSearch {
  readonly nodes: Observation['nodes'];
  readonly manager: string | undefined;
  /** The task that has run longest, for each server. */
  readonly servers: readonly { readonly name: string; readonly task: Task }[];
}

const mostServers = 50;
/** In milliseconds. It leaves time for the pull of an image. */
const timeout = 30_000;

export function chooseServers(swarm: Observation, names: readonly string[]): ServerSearch {
  const servers = (swarm.services ?? [])
    .filter(({ Spec }) => names.includes(Spec.Name))
    .flatMap(({ ID, Spec }) => {
      const running = (tasksByService(swarm).get(ID) ?? []).filter((task) => isRunning(task) && runsNow(task, swarm));
      const [task] = running.sort((a, b) => Date.parse(stateSince(a)) - Date.parse(stateSince(b)));
      return task ? { name: Spec.Name, task } : [];
    })
    .sort((a, b) => compareNatural(a.name, b.name));
  return { nodes: swarm.nodes, manager: swarm.self?.NodeID, servers: servers.slice(0, mostServers) };
}

export async function findListeners(client: EngineClient, search: ServerSearch, options: RunOptions) {
  const reader = new NodeReader(client, { ...search, timeout, signal: options.signal });
  const listeners = new Map<string, readonly Listener[]>();

  await forEachConcurrently(search.servers, async ({ task: { NodeID, ServiceID = '', Status } }) => {
    const container = Status.ContainerStatus?.ContainerID ?? '';
    const found = await reader.ask(NodeID, { topic: 'ports', serviceIDs: [ServiceID] }, (engine, signal) =>
      runTool(engine, container, tools, { image: options.image, signal }),
    );
    if (found) listeners.set(ServiceID, found);
  });
  return { listeners, unseen: reader.unseen };
}

/** Returns undefined if the container has no tool for that. It starts no other container. */
export async function listSockets(engine: EngineClient, container: string): Promise<Listener[] | undefined> {
  for (const tool of tools.inside) {
    const found = await tryTool(engine, container, tool);
    if (found) return found;
  }
  return undefined;
}

export const announceSearch = ({ servers }: ServerSearch): Message[] =>
  servers.length === 0
    ? []
    : [
        say(
          'To find the ports on which they listen, the probe runs netstat or cat in one container of these services, or in a temporary container beside it: {0}.',
          shortList(
            servers.map(({ name }) => name),
            mostServers,
          ),
        ),
      ];

const netstatLine = /^(tcp|udp)6?\s+\d+\s+\d+\s+(\S*):(\d+)\s/gm;
const loopbackAddress = /^(?:::ffff:)?127\.|^::1$/;
/** Docker's own DNS server listens in each container. */
const dockerResolver = { text: '127.0.0.11', hex: '0B00007F' };

function readNetstat(text: string): Listener[] | undefined {
  if (!text.includes('Active Internet connections')) return undefined;

  return [...text.matchAll(netstatLine)]
    .filter(([, , address]) => address !== dockerResolver.text)
    .map(([, protocol, address = '', port]) => ({
      port: Number(port),
      isLoopback: loopbackAddress.test(address),
      isUdp: protocol === 'udp',
    }));
}

/** The kernel prints each word of an address in the machine's byte order. TCP listens in the state 0A, and UDP in 07. */
const kernelLine = /^\s*\d+: ([\dA-F]+):([\dA-F]{4}) [\dA-F]+:0000 (0A|07) /gm;
const loopbackHex = /^(?:0{16}FFFF0000)?[\dA-F]{6}7F$|^0{24}01000000$/;

export function readKernelTable(text: string): Listener[] | undefined {
  if (!text.includes('local_address')) return undefined;

  return [...text.matchAll(kernelLine)]
    .filter(([, address]) => address !== dockerResolver.hex)
    .map(([, address = '', port = '', state]) => ({
      port: Number.parseInt(port, 16),
      isLoopback: loopbackHex.test(address),
      isUdp: state === '07',
    }));
}

const netstat = { command: ['netstat', '-ltun'], read: readNetstat };
const tools: Tools<Listener[]> = {
  inside: [
    netstat,
    { command: ['cat', ...['tcp', 'tcp6', 'udp', 'udp6'].map((table) => `/proc/net/${table}`)], read: readKernelTable },
  ],
  beside: netstat,
};
