import { stripPrefixLength } from '../../../../simulation/network/address';
import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import { Refusal } from './documents';

export interface SetMember {
  readonly _id: number;
  readonly host: string;
  readonly priority?: number;
  readonly arbiterOnly?: boolean;
  readonly hidden?: boolean;
  readonly votes?: number;
}

export interface SetConfig {
  readonly _id: string;
  readonly version: number;
  readonly members: readonly SetMember[];
}

/** The status that the members of a replica set exchange. */
export interface Copy {
  readonly self?: string;
  readonly config?: SetConfig;
  /** The number of writes that this member has seen. The member with the most has the newest state. */
  readonly writes: number;
  /** The most recent primary. */
  readonly primary?: string;
  /** The time at which the first election ends. */
  readonly electedAt?: number;
  /** The member that stepped down, and the time when it may become primary again. */
  readonly resting?: { readonly host: string; readonly until: number };
}

const port = 27_017;

/** Reads a setting from the server's command line or configuration file. */
export function mongodSetting({ argv, fs }: Process, name: string): string | undefined {
  const at = argv.findIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`));
  if (at >= 0) return /=(.*)$/s.exec(argv[at]!)?.[1] ?? argv[at + 1] ?? '';
  const file = argv[argv.findIndex((word) => word === '-f' || word === '--config') + 1];
  const key = name === 'replSet' ? 'replSetName' : name;
  return new RegExp(`^\\s*${key}:\\s*"?([^"\\s]+)`, 'm').exec(file === undefined ? '' : (fs.read(file) ?? ''))?.[1];
}

export const ownPort = (process: Process): number => Number(mongodSetting(process, 'port') || port);

/** Sends a command to another server. Returns its reply, or undefined if it doesn't respond. */
export function askMember<Answer>(process: Process, host: string, command: object): Answer | undefined {
  const [name = '', at = port] = host.split(':');
  const address = /^[\d.]+$/.test(name) ? name : hostAddresses(process, name)[0];
  if (address === undefined) return undefined;
  const body = JSON.stringify({ database: 'local', command });
  const outcome = process.http(address, Number(at), databaseQuery('mongo', { body }));
  return outcome.kind === 'answer' && outcome.headers['content-type'] === 'application/mongo'
    ? (JSON.parse(outcome.body) as Answer)
    : undefined;
}

/** Returns an ID by which a server recognizes itself at any address, such as its service's. */
export const identityOf = ({ hostname, sandbox }: Process): string => `${hostname} ${sandbox?.id ?? ''}`;

export function isSelf(process: Process, host: string): boolean {
  const [name = '', at = port] = host.split(':');
  if (Number(at) !== ownPort(process)) return false;
  if (name === 'localhost' || name === process.hostname) return true;
  const own = (process.sandbox?.endpoints ?? []).map(({ address }) => stripPrefixLength(address));
  const addresses = /^[\d.]+$/.test(name) ? [name] : hostAddresses(process, name);
  if (addresses.some((one) => own.includes(one) || one.startsWith('127.'))) return true;
  return askMember<Copy>(process, host, { simulatedCopy: 1 })?.self === identityOf(process);
}

export interface Seen {
  readonly member: SetMember;
  /** The member's status, or undefined if it is unreachable. */
  readonly copy: Copy | undefined;
}

/** Queries all members of the replica set for their status. */
export function membersSeen(process: Process, own: Copy): readonly Seen[] {
  return (own.config?.members ?? []).map((member) => ({
    member,
    copy: isSelf(process, member.host) ? own : askMember<Copy>(process, member.host, { simulatedCopy: 1 }),
  }));
}

export const mayLead = ({ arbiterOnly, priority }: SetMember): boolean => !arbiterOnly && priority !== 0;

/** Returns the number of voting members, the number of those that hold data, and the size of a majority. */
export function votesOf(members: readonly SetMember[]): readonly [number, number, number] {
  const voters = members.filter(({ votes }) => votes !== 0);
  return [voters.length, voters.filter((one) => !one.arbiterOnly).length, Math.floor(voters.length / 2) + 1];
}

/** Returns true if the implicit default write concern is "majority". Arbiters can make it false. */
export function defaultsToMajority(members: readonly SetMember[]): boolean {
  const [all, writable, most] = votesOf(members);
  return writable === all || writable > most;
}

/** Returns a replica set's members with the defaults filled in. Throws if the configuration is invalid. */
export function checkedMembers(process: Process, { _id, version, members: given }: SetConfig): SetMember[] {
  const usual = { arbiterOnly: false, buildIndexes: true, hidden: false, priority: 1, tags: {}, secondaryDelaySecs: 0 };
  const members = given.map(({ _id, host, ...others }) => ({
    ...{ _id, host: host.includes(':') ? host : `${host}:${port}`, ...usual, votes: 1 },
    ...{ ...others, ...(others.arbiterOnly && { priority: 0 }) },
  }));
  const refuse = (text: string): never => {
    throw version === 1
      ? new Refusal(text, 93, 'InvalidReplicaSetConfig')
      : new Refusal(text, 103, 'NewReplicaSetConfigurationIncompatible');
  };
  for (const [at, one] of members.entries()) {
    for (const field of ['_id', 'host'] as const) {
      const first = members.findIndex((other) => other[field] === one[field]);
      const both = `members.${first}.${field} == members.${at}.${field} == ${one[field]}`;
      if (first < at) refuse(`Found two member configurations with same ${field} field, ${both}`);
    }
    if (one.priority !== 0 && (one.hidden || one.votes === 0))
      refuse(`priority must be 0 when ${one.hidden ? 'hidden=true' : 'non-voting (votes:0)'}`);
  }
  if (!members.some(({ host }) => isSelf(process, host)))
    refuse(
      `No host described in new configuration with {version: ${version}, term: ${Math.min(1, version - 1)}} for replica set ${_id} maps to this node`,
    );
  return members;
}

/**
 * Returns the primary: the first member with the highest priority, except that the previous primary wins a tie. Returns
 * undefined without a majority.
 */
export function primaryOf(seen: readonly Seen[], own: Copy, now: number): string | undefined {
  const alive = seen.filter(({ copy }) => copy);
  const voting = (list: readonly Seen[]) => list.filter(({ member }) => member.votes !== 0).length;
  if (2 * voting(alive) <= voting(seen) || now < (own.electedAt ?? 0)) return undefined;
  const most = Math.max(...alive.map(({ copy }) => copy!.writes));
  const resting = own.resting && now < own.resting.until ? own.resting.host : undefined;
  const able = alive.filter(({ member }) => mayLead(member) && member.host !== resting);
  const last = alive.find(({ copy }) => copy!.writes === most)?.copy?.primary;
  const best = Math.max(...able.map(({ member }) => member.priority ?? 1));
  const first = able.find(({ member }) => (member.priority ?? 1) === best)?.member.host;
  const before = able.find(({ member }) => member.host === last);
  return before && (before.member.priority ?? 1) === best ? last : first;
}

/** Returns the time at which a new replica set has elected its first primary. */
export const electionEnd = (members: number, now: number): number => now + (members > 1 ? 11 * second : second / 10);
