import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import { alignTabs } from '../../../../formats/tabs';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { Process } from '../../../../simulation/unix';
import { hostAddresses, httpRequest } from '../../../../simulation/unix';
import { agentSettingValues, isAgentFlagSet, joinNames } from './settings';

/** The maximum number of addresses that an agent contacts. */
const most = 200;

export interface Member {
  readonly Node: string;
  readonly Address: string;
  readonly Server: boolean;
  readonly Datacenter: string;
  readonly Build: string;
}

/** Returns an agent's own member record, built from its flags and configuration. */
export function ownConsulMember(process: Process): Member {
  const { env, hostname, sandbox } = process;
  const own = ['advertise', 'bind']
    .flatMap((name) => agentSettingValues(process, name, `${name}_addr`))
    .find((one) => /^[1-9][\d.]+$/.test(one));
  const address =
    own ?? (sandbox?.endpoints ?? []).map((one) => stripPrefixLength(one.address)).find(Boolean) ?? '127.0.0.1';
  const isAlone = isAgentFlagSet(process, 'dev');
  return {
    Node: agentSettingValues(process, 'node', 'node_name')[0] ?? hostname,
    Address: isAlone ? '127.0.0.1' : address,
    Server: isAlone || isAgentFlagSet(process, 'server') || isAgentFlagSet(process, 'bootstrap'),
    Datacenter: agentSettingValues(process, 'datacenter')[0] ?? 'dc1',
    Build: env.get('CONSUL_VERSION') ?? '1.15.4',
  };
}

/** Resolves the addresses of the agents that this agent is configured to join. */
export function joinTargets(process: Process): readonly string[] {
  return joinNames(process).flatMap((name) => {
    const tasks = hostAddresses(process, `tasks.${name}`);
    return tasks.length > 0 ? tasks : hostAddresses(process, name);
  });
}

/** Sends a request to another agent. Returns the response body, or undefined unless the status is 200. */
export function askAgent(process: Process, address: string, method: string, path: string, body = '') {
  const outcome = process.http(address, 8_500, httpRequest(path, { method, body }));
  return outcome.kind === 'answer' && outcome.status === 200 ? outcome.body : undefined;
}

/** Finds the cluster's other agents, keyed by address: the `known` ones that respond, and their peers. */
export function otherConsulMembers(process: Process, known: Iterable<string>): ReadonlyMap<string, Member> {
  const found = new Map<string, Member>();
  const { Node: own } = ownConsulMember(process);
  // The loop also visits the addresses that are added while it runs.
  const addresses = new Set(known);
  for (const address of addresses) {
    const { Member: member, Peers: peers } = parseObjectOrEmpty(askAgent(process, address, 'GET', '/v1/agent/self'));
    const { Node, Address, Server, Datacenter, Build } = fieldsOf(member);
    if (typeof Node !== 'string' || Node === own || [...found.values()].some((one) => one.Node === Node)) continue;
    const texts = {
      Address: jsonScalarText(Address),
      Datacenter: jsonScalarText(Datacenter),
      Build: jsonScalarText(Build),
    };
    found.set(address, { Node, Server: Server === true, ...texts });
    for (const peer of arrayOrEmpty(peers)) if (addresses.size < most) addresses.add(jsonScalarText(peer));
  }
  return found;
}

/**
 * Returns the cluster's voting servers, leader first. Returns none until the agent has seen as many servers as
 * `bootstrap-expect` asks for, or while a majority of that number is missing.
 */
export function votersOf(process: Process, members: readonly Member[], seen: number): readonly Member[] {
  const servers = members.filter(({ Server }) => Server);
  const expected = Number(agentSettingValues(process, 'bootstrap-expect')[0] ?? 1);
  const isLed = Math.max(seen, servers.length) >= expected && 2 * servers.length > expected;
  return !isLed ? [] : servers.sort((a, b) => (a.Address < b.Address ? -1 : 1));
}

export const consulNodeId = ({ Node }: Member): string =>
  sha256(Node).replace(/(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');

export const consulTable = (rows: readonly (readonly string[])[]): string =>
  alignTabs(rows.map((row) => `${row.join('\t')}\n`).join(''), { least: 0, padding: 2 });

export function membersText(process: Process, members: readonly Member[]): string {
  const [major = 1, minor = 0] = ownConsulMember(process).Build.split('.').map(Number);
  const isNew = major > 1 || minor >= 11;
  const rows = members.map(({ Node, Address, Server, Datacenter, Build }) => {
    const kind = Server ? 'server' : 'client';
    const parts = isNew ? ['default', Server ? '<all>' : '<default>'] : [Server ? '<all>' : '<default>'];
    return [Node, `${Address}:8301`, 'alive', kind, Build, '2', Datacenter, ...parts];
  });
  return consulTable([
    `Node Address Status Type Build Protocol DC ${isNew ? 'Partition ' : ''}Segment`.split(' '),
    ...rows,
  ]);
}
