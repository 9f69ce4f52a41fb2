import { second, timestamp } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import type { Document } from './documents';
import { Refusal } from './documents';
import type { Copy, SetConfig } from './set';
import { isSelf, mayLead, membersSeen, primaryOf, votesOf } from './set';

/** Returns the current time as a MongoDB date, with millisecond precision. */
const dateOf = (process: Process) => ({ $date: timestamp(process.sim.now).replace(/(\.\d{3})\d*Z$/, '$1Z') });

/** Builds the reply to `hello` and `isMaster`. */
export function helloReply(process: Process, state: Copy, setName: string | undefined): Document {
  const usual = {
    maxBsonObjectSize: 16_777_216,
    maxMessageSizeBytes: 48_000_000,
    maxWriteBatchSize: 100_000,
    localTime: dateOf(process),
    minWireVersion: 0,
    maxWireVersion: 21,
    readOnly: false,
  };
  if (!setName) return { isWritablePrimary: true, ismaster: true, ...usual };
  const me = state.config?.members.find(({ host }) => isSelf(process, host));
  if (!state.config || !me)
    return {
      isWritablePrimary: false,
      ismaster: false,
      secondary: false,
      info: 'Does not have a valid replica set config',
      isreplicaset: true,
      ...usual,
    };
  const primary = primaryOf(membersSeen(process, state), state, process.sim.now);
  const isPrimary = primary !== undefined && isSelf(process, primary);
  // A new member only becomes a secondary after it has read the configuration.
  const begins = (state.electedAt ?? 0) - (state.config.members.length > 1 ? 10 * second : 0);
  const shown = state.config.members.filter((one) => !one.hidden);
  const [hosts, passives = [], arbiters = []] = [
    shown.filter(mayLead),
    shown.filter((one) => !mayLead(one) && !one.arbiterOnly),
    shown.filter((one) => one.arbiterOnly),
  ].map((list) => list.map(({ host }) => host));
  return {
    hosts,
    ...(passives.length > 0 && { passives }),
    ...(arbiters.length > 0 && { arbiters }),
    setName: state.config._id,
    setVersion: state.config.version,
    isWritablePrimary: isPrimary,
    ismaster: isPrimary,
    secondary: !isPrimary && !me.arbiterOnly && process.sim.now >= begins,
    ...(primary && { primary }),
    ...(me.arbiterOnly && { arbiterOnly: true }),
    me: me.host,
    ...usual,
  };
}

/** Builds the reply to `rs.status()`. */
export function replicaSetStatus(process: Process, state: Copy, config: SetConfig, version: string): Document {
  const isFrom = (first: string) => version.localeCompare(first, 'en', { numeric: true }) >= 0;
  const seen = membersSeen(process, state);
  const primary = primaryOf(seen, state, process.sim.now);
  const date = dateOf(process);
  const members = seen.map(({ member, copy }) => {
    const [number, text] = !copy
      ? [8, '(not reachable/healthy)']
      : member.arbiterOnly
        ? [7, 'ARBITER']
        : member.host === primary
          ? [1, 'PRIMARY']
          : [2, 'SECONDARY'];
    const isOwn = isSelf(process, member.host);
    const source = text === 'SECONDARY' ? (primary ?? '') : '';
    return {
      _id: member._id,
      name: member.host,
      health: copy ? 1 : 0,
      state: number,
      stateStr: text,
      uptime: copy ? 60 : 0,
      ...(copy && !member.arbiterOnly && { optimeDate: date }),
      ...(!isFrom('4.4') && (source || isFrom('3.4.16')) && { syncingTo: source }),
      ...(isFrom('3.4.16') && { syncSourceHost: source, infoMessage: '' }),
      configVersion: config.version,
      ...(isFrom('4.4') && { configTerm: 1 }),
      ...(isOwn && { self: true, lastHeartbeatMessage: '' }),
    };
  });
  const own = members.find(({ self }) => self);
  if (!own)
    throw new Refusal('Our replica set config is invalid or we are not a member of it', 93, 'InvalidReplicaSetConfig');
  const [voting, writable, most] = votesOf(config.members);
  return {
    set: config._id,
    date,
    myState: own.state,
    term: 1,
    heartbeatIntervalMillis: 2_000,
    ...(isFrom('4.2.1') && { majorityVoteCount: most, writeMajorityCount: Math.min(most, writable) }),
    ...(isFrom('4.4') && { votingMembersCount: voting, writableVotingMembersCount: writable }),
    members,
  };
}
