import type { ManagerStatus } from '../../../api';
import type { Micros, Timer } from '../../runtime';
import { second } from '../../runtime';
import type { ControlContext } from '../control-loop';
import { StatusError } from '../status-error';
import { deadlineExceeded, lostQuorum, raftError, raftErrors, UncommittedError } from './errors';

/** The leader sends one heartbeat per tick. An election starts after 10 to 19 ticks without one (CTRL-1). */
const tick = second;
const electionTicks = 10;
/**
 * The time for which managers still assume that a lost leader is alive. Only after it do they count ticks without a
 * leader (CTRL-4).
 */
const leaderGracePeriod = electionTicks * tick;
/** The longest time that a request waits for a leader (CTRL-4). */
const requestTimeout = 20 * second;

interface Member {
  readonly nodeID: string;
  readonly addr: string;
  reachable: boolean;
  /** The time at which the member lost contact with the majority. */
  awaySince?: Micros;
}

export interface StoredRaft {
  readonly members: readonly Readonly<Member>[];
  readonly lost: readonly string[];
  readonly leader?: string;
  /** The time from which the managers know that they have no leader. */
  readonly leaderlessFrom?: Micros;
  /** The times of the next election, and at which a leader without a majority steps down. */
  readonly electionAt?: Micros;
  readonly stepDownAt?: Micros;
}

/** Callbacks for when a manager gains and loses leadership. Its control loops run in between (CTRL-8). */
export interface Leadership {
  becomeLeader(nodeID: string): void;
  loseLeadership(nodeID: string): void;
}

/**
 * Models raft membership, leadership and quorum (CTRL-1 to 9, 20 to 22, 31). No messages are exchanged: an election is
 * one event, and a healthy cluster has none. Reachability is seen from the majority's side of a partition.
 */
export class Raft {
  readonly #context: ControlContext;
  readonly #members = new Map<string, Member>();
  /** The managers that `--force-new-cluster` left behind. */
  readonly #lost = new Set<string>();
  #leader: string | undefined;
  #leaderlessFrom: Micros | undefined;
  #election: Timer | undefined;
  #stepDown: Timer | undefined;
  leadership: Leadership = { becomeLeader: () => {}, loseLeadership: () => {} };

  /** Installs a guard that makes the store refuse writes without a leader and a quorum (CTRL-5). */
  constructor(context: ControlContext) {
    this.#context = context;
    context.store.guard = () => this.check();
  }

  get state(): StoredRaft {
    return {
      members: [...this.#members.values()].map((member) => ({ ...member })),
      lost: [...this.#lost],
      ...(this.#leader !== undefined && { leader: this.#leader }),
      ...(this.#leaderlessFrom !== undefined && { leaderlessFrom: this.#leaderlessFrom }),
      ...(this.#election && { electionAt: this.#election.at }),
      ...(this.#stepDown && { stepDownAt: this.#stepDown.at }),
    };
  }

  /** Restores stored state. The stored leader keeps leading, and no callback is called. */
  restore({ members, lost, leader, leaderlessFrom, electionAt, stepDownAt }: StoredRaft): void {
    for (const member of members) this.#members.set(member.nodeID, { ...member });
    for (const nodeID of lost) this.#lost.add(nodeID);
    this.#leader = leader;
    this.#leaderlessFrom = leaderlessFrom;
    if (electionAt !== undefined) this.#electAt(electionAt);
    if (stepDownAt !== undefined) this.#stepDownAt(stepDownAt);
  }

  get leader(): string | undefined {
    return this.#leader;
  }

  /** IDs of the member nodes in the order in which they joined. */
  get members(): readonly string[] {
    return [...this.#members.keys()];
  }

  /** True if more than half of the members are reachable (CTRL-2). */
  get hasQuorum(): boolean {
    return this.reachableCount >= quorum(this.#members.size);
  }

  get reachableCount(): number {
    let count = 0;
    for (const member of this.#members.values()) if (member.reachable) count++;
    return count;
  }

  isMember(nodeID: string): boolean {
    return this.#members.has(nodeID);
  }

  /** Returns a node's `ManagerStatus` for the API, or undefined if it isn't a member (CTRL-31). */
  status(nodeID: string): ManagerStatus | undefined {
    const member = this.#members.get(nodeID);
    if (!member) return undefined;
    const Reachability = member.reachable ? 'reachable' : 'unreachable';
    return { ...(nodeID === this.#leader ? { Leader: true } : {}), Reachability, Addr: member.addr };
  }

  /** Throws the client's error if the managers can't write now (CTRL-5). */
  check(): void {
    const error = this.error;
    if (error) throw error;
  }

  /** The error that a write would get now, or undefined if writes are possible. */
  get error(): StatusError | undefined {
    if (this.#leader === undefined) return leaderless(this.#context.sim.now, this.#leaderlessFrom);
    return this.hasQuorum ? undefined : new UncommittedError();
  }

  /**
   * Returns the error if a manager can't serve requests, which all go through the leader (CTRL-3). A leader without a
   * quorum serves reads until it steps down. A member cut off from the majority has no leader.
   */
  errorFor(nodeID: string): StatusError | undefined {
    if (nodeID === this.#leader) return undefined;
    const away = this.#members.get(nodeID)?.awaySince;
    return this.error ?? leaderless(this.#context.sim.now, away === undefined ? undefined : away + leaderGracePeriod);
  }

  /**
   * Calls `done` once the managers can write, or the manager `nodeID` can serve, polling every second (CTRL-4). Passes
   * an error at once if the managers already refuse requests for lack of a leader. Also passes one after the 20 s
   * timeout, or if `nodeID` is the leader and steps down (CTRL-6).
   */
  whenWritable(done: (error?: StatusError) => void, nodeID?: string): void {
    const { sim } = this.#context;
    const deadline = sim.now + requestTimeout;
    const proposed = nodeID !== undefined && nodeID === this.#leader;
    const present = (): StatusError | undefined =>
      nodeID === undefined || proposed ? this.error : this.errorFor(nodeID);
    const ask = (): void => {
      if (!present()) done();
      else if (proposed && this.#leader !== nodeID) done(raftError(raftErrors.lostLeadership));
      else if (sim.now + tick > deadline) done(new StatusError('DeadlineExceeded', deadlineExceeded));
      else sim.after(tick, ask);
    };
    const error = present();
    if (error?.code === 'Unknown') done(error);
    else ask();
  }

  /** Starts a new raft cluster, whose only member leads at once. */
  bootstrap(nodeID: string, addr: string): void {
    this.#members.clear();
    this.#members.set(nodeID, { nodeID, addr, reachable: true });
    this.#lead(nodeID);
  }

  /** Adds a manager. Throws if the managers can't write. */
  addMember(nodeID: string, addr: string): void {
    if (this.#members.has(nodeID)) return;
    this.check();
    this.#members.set(nodeID, { nodeID, addr, reachable: true });
  }

  /** Returns true if a quorum stays reachable without this member (CTRL-21). */
  canRemoveMember(nodeID: string): boolean {
    let reachable = 0;
    for (const member of this.#members.values()) if (member.reachable && member.nodeID !== nodeID) reachable++;
    return reachable >= quorum(this.#members.size - 1);
  }

  /** Removes a manager from raft. Throws if it isn't a member, or if the quorum would be lost (CTRL-6). */
  removeMember(nodeID: string): void {
    this.check();
    if (!this.#members.has(nodeID)) throw raftError(raftErrors.memberUnknown);
    if (!this.canRemoveMember(nodeID)) throw raftError(raftErrors.memberNotRemovable);
    this.#members.delete(nodeID);
    this.#settle();
  }

  /** Records that a manager's process or network failed or recovered. */
  setReachable(nodeID: string, reachable: boolean): void {
    const member = this.#members.get(nodeID);
    if (!member || member.reachable === reachable) return;
    member.reachable = reachable;
    if (reachable) delete member.awaySince;
    else member.awaySince = this.#context.sim.now;
    this.#settle();
  }

  /** Implements `swarm init --force-new-cluster`: this manager continues alone with all objects (CTRL-9). */
  forceNewCluster(nodeID: string): void {
    const member = this.#members.get(nodeID);
    if (!member) throw raftError(raftErrors.notMember);
    if (this.#leader !== undefined) this.#lose();
    for (const id of this.#members.keys()) if (id !== nodeID) this.#lost.add(id);
    this.bootstrap(nodeID, member.addr);
  }

  /** Returns true if `--force-new-cluster` left this manager behind. It never rejoins by itself (CTRL-9). */
  isLost(nodeID: string): boolean {
    return this.#lost.has(nodeID);
  }

  /**
   * Transfers leadership to another reachable manager, as on demotion (CTRL-22). Returns false if there is no leader or
   * no successor.
   */
  transferLeadership(): boolean {
    const leader = this.#leader;
    if (leader === undefined || !this.hasQuorum) return false;
    const successors = this.#reachable().filter((id) => id !== leader);
    if (successors.length === 0) return false;
    const successor = this.#context.random.pick(successors);
    this.#lose();
    this.#lead(successor);
    return true;
  }

  /** Updates the leadership after a change of membership or reachability. */
  #settle(): void {
    const leader = this.#leader === undefined ? undefined : this.#members.get(this.#leader);
    // Treat a cut-off leader as lost: it may still consider itself the leader, but no member hears from it.
    if (this.#leader !== undefined && !leader?.reachable) this.#lose();
    const quorate = this.hasQuorum && this.#members.size > 0;
    if (this.#leader !== undefined) {
      if (quorate) this.#resumeWrites();
      else this.#stepDownLater();
      return;
    }
    if (this.#members.size === 0) this.#resumeWrites();
    else if (quorate) this.#electLater();
    else this.#cancelElection();
  }

  /**
   * Schedules the leader's step-down after one to two election timeouts, since it checks for a majority once per
   * timeout (CTRL-1).
   */
  #stepDownLater(): void {
    if (this.#stepDown) return;
    const { sim, random } = this.#context;
    this.#stepDownAt(sim.now + random.integer(electionTicks * tick, 2 * electionTicks * tick - 1));
  }

  #stepDownAt(time: Micros): void {
    const { sim } = this.#context;
    this.#stepDown = sim.at(time, () => {
      this.#stepDown = undefined;
      this.#lose();
      this.#leaderlessFrom = sim.now;
      this.#settle();
    });
  }

  #electLater(): void {
    if (this.#election) return;
    const { sim, random } = this.#context;
    // Each member has a random timeout, and the shortest triggers the election. A sole member waits only one tick.
    const alone = this.#members.size === 1;
    const waits = alone
      ? [tick]
      : this.#reachable().map(() => random.integer(electionTicks * tick, 2 * electionTicks * tick - 1));
    this.#electAt(sim.now + Math.min(...waits));
  }

  #electAt(time: Micros): void {
    const { sim, random } = this.#context;
    this.#election = sim.at(time, () => {
      this.#election = undefined;
      this.#lead(random.pick(this.#reachable()));
    });
  }

  #cancelElection(): void {
    this.#election?.cancel();
    this.#election = undefined;
  }

  #reachable(): string[] {
    return [...this.#members.values()].filter(({ reachable }) => reachable).map(({ nodeID }) => nodeID);
  }

  #resumeWrites(): void {
    this.#leaderlessFrom = undefined;
    this.#stepDown?.cancel();
    this.#stepDown = undefined;
    this.#context.store.resume();
  }

  #lead(nodeID: string): void {
    this.#cancelElection();
    this.#leader = nodeID;
    this.#resumeWrites();
    this.leadership.becomeLeader(nodeID);
  }

  #lose(): void {
    const leader = this.#leader;
    if (leader === undefined) return;
    this.#leader = undefined;
    this.#leaderlessFrom ??= this.#context.sim.now + leaderGracePeriod;
    this.#stepDown?.cancel();
    this.#stepDown = undefined;
    this.leadership.loseLeadership(leader);
  }
}

/**
 * Returns a leaderless manager's error, which depends on how long it has known that it has no leader (CTRL-4, CTRL-5).
 */
function leaderless(now: Micros, from: Micros | undefined): StatusError | undefined {
  if (from === undefined) return undefined;
  return now - from > electionTicks * tick
    ? new StatusError('Unknown', lostQuorum)
    : new StatusError('DeadlineExceeded', deadlineExceeded);
}

/** Returns the number of members that form a majority (CTRL-2). */
export function quorum(members: number): number {
  return Math.floor(members / 2) + 1;
}
