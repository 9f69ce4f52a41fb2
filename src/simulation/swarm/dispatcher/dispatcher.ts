import type { NodeDescription, NodeState, TaskStatus } from '../../../api';
import { compareTaskStates } from '../../../api';
import type { Micros, Timer } from '../../runtime';
import { fromNanoseconds, hour, millisecond, second } from '../../runtime';
import type { ControlContext, ControlLoop } from '../control-loop';
import type { StoredNode, StoredTask } from '../objects';
import { StatusError } from '../status-error';
import type { Change, Watch } from '../store';
import { appliedStatus, copyOfTask, StoreError } from '../store';
import { AssignmentStream } from './assignment-stream';
import { defaultHeartbeatPeriod, Heartbeat, unknownNodeGracePeriod } from './heartbeat';
import type { Agent, DispatcherPort, Session, TaskStatusReport } from './ports';
import { RateLimit } from './rate-limit';

/** Task statuses are committed at this interval, or when the batch is full (ORCH-124). */
const maxBatchInterval = 100 * millisecond;
const maxBatchItems = 10_000;
/** The maximum number of changes per transaction (CTRL-10). */
const maxChanges = 200;
/** A node's tasks become ORPHANED after it has been DOWN this long (ORCH-103). */
const nodeDownPeriod = 24 * hour;
/** The delay before retrying a write that failed for lack of a quorum. */
const retryInterval = second;

const heartbeatFailure = 'heartbeat failure';
const unknownFailure = 'heartbeat failure for node in "unknown" state';
const leadershipChange = 'Node moved to "unknown" state due to leadership change in cluster';
const newManager = 'node is currently trying to find new manager';

interface NodeSession extends Session {
  readonly agent: Agent;
  readonly stream: AssignmentStream;
  readonly heartbeat: Heartbeat;
  /** The timer that marks the node DOWN. It runs only while heartbeats are lost. */
  expiry: Timer | undefined;
  expiresAt: Micros;
  /** The task statuses that wait until the node is reachable again. */
  unsent: TaskStatusReport[];
  ended: boolean;
  /** True if the agent closed the session, so it gets no more messages. */
  closed: boolean;
}

export interface StoredDispatcher {
  readonly unreachable: readonly string[];
  readonly sessions: Readonly<Record<string, StoredSession>>;
  /** For each DOWN node's ID, the time at which its tasks become ORPHANED. */
  readonly down: Readonly<Record<string, Micros>>;
  /** The nodes that haven't registered since the leader changed, and their deadline. */
  readonly unknown?: { readonly nodes: readonly string[]; readonly until: Micros };
}

export interface StoredSession {
  readonly heartbeat: readonly [start: Micros, period: Micros];
  /** The time at which the node is marked DOWN unless its heartbeats resume. */
  readonly expiresAt?: Micros;
  /** True if the agent may not have received all assignments. */
  readonly behind?: boolean;
  readonly closed?: boolean;
}

/** A no-op agent for restored sessions that were already closed. */
const noAgent: Agent = { assign: () => {}, nodeChanged: () => {}, sessionEnded: () => {} };

interface NodeUpdate {
  readonly description: NodeDescription;
  /** The address from the node's registration. If set, the node becomes READY (ORCH-105). */
  readonly addr?: string;
}

/**
 * The leader's dispatcher, which handles agents' sessions, assignments, statuses and heartbeats (ORCH-101 to 108, 124).
 * It costs nothing when idle, because successful heartbeats aren't events.
 */
export class Dispatcher implements DispatcherPort, ControlLoop {
  readonly #context: ControlContext;
  readonly #sessions = new Map<string, NodeSession>();
  /** The IDs of unreachable nodes. This is network state, so it survives a change of leader. */
  readonly #unreachable = new Set<string>();
  /** The callbacks of agents that wait until they can register, by node ID. */
  readonly #awaited = new Map<string, () => void>();
  readonly #rateLimit = new RateLimit();
  /** The timers that orphan a node's tasks after 24 h DOWN, by node ID (ORCH-103). */
  readonly #down = new Map<string, Timer>();
  /** Nodes that have not registered since the leader changed (ORCH-104). */
  #unknown = new Set<string>();
  #unknownTimer: Timer | undefined;
  #taskUpdates = new Map<string, TaskStatus>();
  #nodeUpdates = new Map<string, NodeUpdate>();
  #batch: Timer | undefined;
  #watch: Watch | undefined;

  constructor(context: ControlContext) {
    this.#context = context;
  }

  get state(): StoredDispatcher {
    const sessions = [...this.#sessions.values()].map(({ nodeID, heartbeat, expiresAt, stream, closed }) => [
      nodeID,
      {
        heartbeat: heartbeat.state,
        ...(Number.isFinite(expiresAt) && { expiresAt }),
        ...(stream.behind && { behind: true }),
        ...(closed && { closed: true }),
      },
    ]);
    const until = this.#unknownTimer?.at;
    return {
      unreachable: [...this.#unreachable],
      sessions: Object.fromEntries(sessions),
      down: Object.fromEntries([...this.#down].map(([nodeID, { at }]) => [nodeID, at])),
      ...(until !== undefined && this.#unknown.size > 0 && { unknown: { nodes: [...this.#unknown], until } }),
    };
  }

  /** Restores a stored dispatcher without making nodes register again. Their agents then call `resume`. */
  restore({ unreachable, sessions, down, unknown }: StoredDispatcher, leads: boolean): void {
    for (const nodeID of unreachable) this.#unreachable.add(nodeID);
    if (!leads) return;
    this.#begin();
    for (const [nodeID, at] of Object.entries(down)) this.#orphanAt(nodeID, at);
    if (unknown) this.#expireUnknownAt(unknown.until, unknown.nodes);
    for (const [nodeID, session] of Object.entries(sessions)) {
      if (session.closed) this.#resume(nodeID, session, noAgent).closed = true;
    }
  }

  /** Recreates the session that a node's agent had when the state was stored. */
  resume(nodeID: string, stored: StoredSession, agent: Agent): Session {
    const session = this.#resume(nodeID, stored, agent);
    session.stream.resume(stored.behind ?? false);
    return session;
  }

  /** Schedules a complete set of assignments for an agent that was behind when the state was stored. */
  catchUp(nodeID: string, description: NodeDescription, addr: string): void {
    if (this.#unreachable.has(nodeID)) return;
    this.#nodeUpdates.set(nodeID, { description, addr });
    this.#armBatch();
  }

  #resume(nodeID: string, { heartbeat, expiresAt }: StoredSession, agent: Agent): NodeSession {
    const session = this.#session(nodeID, new Heartbeat(...heartbeat), agent);
    if (this.#unreachable.has(nodeID)) session.stream.hold(true);
    if (expiresAt !== undefined) this.#expireAt(session, expiresAt);
    return session;
  }

  #begin(): void {
    this.#watch = this.#context.store.watch(['task', 'node'], (changes) => this.#react(changes));
  }

  start(): void {
    if (this.#watch) return;
    this.#begin();
    this.#markNodesUnknown();
    for (const nodeID of [...this.#awaited.keys()]) this.#callAwaited(nodeID);
  }

  /** Ends all sessions, and marks the nodes DISCONNECTED if the store still accepts writes (ORCH-105). */
  stop(): void {
    if (!this.#watch) return;
    this.#watch.stop();
    this.#watch = undefined;
    this.#batch?.cancel();
    this.#batch = undefined;
    this.#taskUpdates = new Map();
    this.#nodeUpdates = new Map();
    this.#unknownTimer?.cancel();
    this.#unknown = new Set();
    for (const timer of this.#down.values()) timer.cancel();
    this.#down.clear();
    const sessions = [...this.#sessions.values()];
    this.#writeStates(
      sessions.map(({ nodeID }) => nodeID),
      'disconnected',
      newManager,
    );
    for (const session of sessions) this.#end(session, newManager);
  }

  /**
   * Marks nodes UNKNOWN after a change of leader (ORCH-104). DOWN nodes stay DOWN, and their 24 hours restart
   * (ORCH-103).
   */
  #markNodesUnknown(): void {
    const { store, sim } = this.#context;
    for (const node of store.all('node')) {
      if (node.Status.State === 'down') this.#orphanLater(node.ID);
      else this.#unknown.add(node.ID);
    }
    if (this.#unknown.size === 0) return;
    this.#writeStates([...this.#unknown], 'unknown', leadershipChange);
    this.#expireUnknownAt(sim.now + unknownNodeGracePeriod(this.#period()), this.#unknown);
  }

  /** Marks these nodes DOWN at `time`, unless they have registered by then. */
  #expireUnknownAt(time: Micros, nodes: Iterable<string>): void {
    this.#unknown = new Set(nodes);
    this.#unknownTimer = this.#context.sim.at(time, () => {
      const missing = [...this.#unknown];
      this.#unknown.clear();
      this.#nodesDown(missing, unknownFailure);
    });
  }

  register(nodeID: string, description: NodeDescription, addr: string, agent: Agent): Session {
    const { sim, store, random } = this.#context;
    if (!this.#watch) throw new StatusError('Aborted', 'dispatcher is stopped');
    if (this.#unreachable.has(nodeID)) throw new StatusError('DeadlineExceeded', 'context deadline exceeded');
    if (!store.get('node', nodeID)) throw new StatusError('InvalidArgument', 'node not registered');
    if (!this.#rateLimit.admit(nodeID, sim.now)) {
      throw new StatusError('Unavailable', `node ${nodeID} exceeded rate limit count of registrations`);
    }
    const before = this.#sessions.get(nodeID);
    if (before) {
      // Don't notify an agent that registers again: it already knows that its old session ended.
      if (before.agent === agent) before.closed = true;
      this.#end(before, 'a newer session of the node began');
    }
    this.#unknown.delete(nodeID);
    this.#down.get(nodeID)?.cancel();
    this.#down.delete(nodeID);
    const session = this.#session(nodeID, Heartbeat.begin(sim.now, this.#period(), random), agent);
    this.#nodeUpdates.set(nodeID, { description, addr });
    this.#armBatch();
    return session;
  }

  #session(nodeID: string, heartbeat: Heartbeat, agent: Agent): NodeSession {
    const { sim, store } = this.#context;
    const session: NodeSession = {
      nodeID,
      agent,
      stream: new AssignmentStream(sim, store, nodeID, agent),
      heartbeat,
      expiry: undefined,
      expiresAt: Number.POSITIVE_INFINITY,
      unsent: [],
      ended: false,
      closed: false,
      report: (reports) => this.#report(session, reports),
      close: () => this.#close(session),
    };
    this.#sessions.set(nodeID, session);
    return session;
  }

  /** Commits the agents' pending reports now, without waiting for the batch interval. */
  flushUpdates(): void {
    if (this.#taskUpdates.size + this.#nodeUpdates.size > 0) this.#processUpdates();
  }

  awaitManager(nodeID: string, run: () => void): (() => void) | undefined {
    if (this.#admits(nodeID)) return undefined;
    this.#awaited.set(nodeID, run);
    return () => {
      if (this.#awaited.get(nodeID) === run) this.#awaited.delete(nodeID);
    };
  }

  #admits(nodeID: string): boolean {
    const known = this.#context.store.get('node', nodeID) !== undefined;
    return this.#watch !== undefined && !this.#unreachable.has(nodeID) && known;
  }

  #callAwaited(nodeID: string): void {
    const run = this.#awaited.get(nodeID);
    if (!run || !this.#admits(nodeID)) return;
    this.#awaited.delete(nodeID);
    run();
  }

  describe(nodeID: string, description: NodeDescription): void {
    if (!this.#sessions.has(nodeID)) throw new StatusError('InvalidArgument', 'node not registered');
    this.#nodeUpdates.set(nodeID, { ...this.#nodeUpdates.get(nodeID), description });
    this.#armBatch();
  }

  /**
   * Returns true if the leader receives a node's messages. A node that has left sends none, though it still counts as
   * READY.
   */
  isConnected(nodeID: string): boolean {
    return !this.#unreachable.has(nodeID) && !this.#sessions.get(nodeID)?.closed;
  }

  setReachable(nodeID: string, reachable: boolean): void {
    if (reachable === !this.#unreachable.has(nodeID)) return;
    if (reachable) this.#unreachable.delete(nodeID);
    else this.#unreachable.add(nodeID);
    this.#callAwaited(nodeID);
    const session = this.#sessions.get(nodeID);
    if (!session || session.closed) return;
    session.stream.hold(!reachable);
    if (!reachable) {
      this.#expireLater(session);
      return;
    }
    const { heartbeat } = session;
    const { now } = this.#context.sim;
    // If the next heartbeat comes too late, the session expires although the node is reachable again.
    if (heartbeat.next(now) >= session.expiresAt) return;
    session.expiry?.cancel();
    session.expiry = undefined;
    session.expiresAt = Number.POSITIVE_INFINITY;
    const { unsent } = session;
    session.unsent = [];
    if (unsent.length > 0) this.#accept(session, unsent);
  }

  #expireLater(session: NodeSession): void {
    if (!session.expiry) this.#expireAt(session, session.heartbeat.expiry(this.#context.sim.now));
  }

  #expireAt(session: NodeSession, time: Micros): void {
    session.expiresAt = time;
    session.expiry = this.#context.sim.at(time, () => this.#nodesDown([session.nodeID], heartbeatFailure));
  }

  /** Handles an agent's graceful exit. Its node is marked DOWN after the missed heartbeats (CTRL-24, ORCH-101). */
  #close(session: NodeSession): void {
    if (session.ended || session.closed) return;
    session.closed = true;
    session.stream.end();
    this.#expireLater(session);
  }

  /** Ends a removed node's session at its next heartbeat. Until then it still learns which tasks to stop (CTRL-23). */
  #endAtNextBeat(session: NodeSession): void {
    const { sim } = this.#context;
    sim.at(session.heartbeat.next(sim.now), () => this.#end(session, 'node removed'));
  }

  #end(session: NodeSession, reason: string): void {
    if (session.ended) return;
    session.ended = true;
    session.expiry?.cancel();
    session.stream.end();
    this.#sessions.delete(session.nodeID);
    this.#nodeUpdates.delete(session.nodeID);
    if (!session.closed) session.agent.sessionEnded(reason);
  }

  #nodesDown(nodeIDs: readonly string[], message: string): void {
    if (!this.#writeStates(nodeIDs, 'down', message)) {
      const term = this.#watch;
      this.#context.sim.after(retryInterval, () => {
        if (!term || this.#watch !== term) return; // don't retry after a change of leader
        // Skip the nodes that have reconnected in the meantime.
        this.#nodesDown(
          nodeIDs.filter((id) => this.#sessions.get(id)?.expiresAt !== Number.POSITIVE_INFINITY),
          message,
        );
      });
      return;
    }
    for (const nodeID of nodeIDs) {
      const session = this.#sessions.get(nodeID);
      if (session) this.#end(session, message);
      this.#orphanLater(nodeID);
    }
  }

  #orphanLater(nodeID: string): void {
    this.#orphanAt(nodeID, this.#context.sim.now + nodeDownPeriod);
  }

  #orphanAt(nodeID: string, time: Micros): void {
    this.#down.get(nodeID)?.cancel();
    const timer = this.#context.sim.at(time, () => {
      this.#down.delete(nodeID);
      this.#orphanTasks(nodeID);
    });
    this.#down.set(nodeID, timer);
  }

  /** Marks a node's unfinished tasks ORPHANED, changing only their state (ORCH-103). */
  #orphanTasks(nodeID: string): void {
    const { store } = this.#context;
    const tasks = [...store.tasksOnNode(nodeID).values()].filter(
      ({ Status }) =>
        compareTaskStates(Status.State, 'assigned') >= 0 && compareTaskStates(Status.State, 'running') <= 0,
    );
    const written = this.#inBatches(tasks, (tx, task) => {
      tx.update('task', { ...task, Status: { ...task.Status, State: 'orphaned' } });
    });
    if (!written) this.#orphanLater(nodeID);
  }

  /** Sets the state of nodes. Returns false if the write failed. */
  #writeStates(nodeIDs: readonly string[], State: NodeState, Message: string): boolean {
    const { store } = this.#context;
    const nodes = nodeIDs.flatMap((id) => store.get('node', id) ?? []);
    return this.#inBatches(nodes, (tx, node) => {
      tx.update('node', { ...node, Status: { ...node.Status, State, Message } });
    });
  }

  #report(session: NodeSession, reports: readonly TaskStatusReport[]): void {
    if (session.ended || session.closed) throw new StatusError('InvalidArgument', 'session invalid');
    if (this.#unreachable.has(session.nodeID)) session.unsent.push(...reports);
    else this.#accept(session, reports);
  }

  #accept({ nodeID }: NodeSession, reports: readonly TaskStatusReport[]): void {
    const { store } = this.#context;
    if (!store.get('node', nodeID)) return;
    for (const { taskID, status } of reports) {
      if (store.get('task', taskID)?.NodeID !== nodeID) continue;
      const waiting = this.#taskUpdates.get(taskID);
      if (waiting && compareTaskStates(status.State, waiting.State) < 0) continue; // a task's state never moves backwards (ORCH-12)
      this.#taskUpdates.set(taskID, status);
    }
    if (this.#taskUpdates.size >= maxBatchItems) this.#processUpdates();
    else if (this.#taskUpdates.size > 0) this.#armBatch();
  }

  #armBatch(delay: Micros = maxBatchInterval): void {
    this.#batch ??= this.#context.sim.after(delay, () => this.#processUpdates());
  }

  #processUpdates(): void {
    this.#batch?.cancel();
    this.#batch = undefined;
    const taskUpdates = this.#taskUpdates;
    const nodeUpdates = this.#nodeUpdates;
    this.#taskUpdates = new Map();
    this.#nodeUpdates = new Map();
    const AppliedAt = this.#context.sim.timestamp;
    const written =
      this.#inBatches([...taskUpdates], (tx, [taskID, status]) => {
        const place = this.#context.store.placeOf('task', taskID);
        const task = place < 0 ? undefined : this.#context.store.at('task', place);
        if (!task || !isStatusChange(task, status)) return;
        const next = copyOfTask(task);
        next.Status = appliedStatus(status, AppliedAt);
        tx.replace('task', next, place);
      }) &&
      this.#inBatches([...nodeUpdates], (tx, [nodeID, update]) => {
        const node = this.#context.store.get('node', nodeID);
        const next = node && describedNode(node, update);
        if (next) tx.update('node', next);
      });
    if (!written) {
      // Requeue the updates whose write failed; newer updates take precedence.
      this.#taskUpdates = new Map([...taskUpdates, ...this.#taskUpdates]);
      this.#nodeUpdates = new Map([...nodeUpdates, ...this.#nodeUpdates]);
      this.#armBatch(retryInterval);
      return;
    }
    for (const nodeID of nodeUpdates.keys()) this.#sessions.get(nodeID)?.stream.begin();
  }

  #react(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.kind === 'task') {
        const { object } = change;
        const stream = object.NodeID ? this.#sessions.get(object.NodeID)?.stream : undefined;
        if (!stream) continue;
        if (change.action === 'remove') stream.removed(object);
        else stream.changed(object, change.previous);
      } else if (change.kind === 'node') {
        this.#nodeChanged(change);
      }
    }
  }

  #nodeChanged(change: Extract<Change, { kind: 'node' }>): void {
    const { object, previous } = change;
    const session = this.#sessions.get(object.ID);
    if (change.action === 'remove') {
      if (session) this.#endAtNextBeat(session);
      this.#down.get(object.ID)?.cancel();
      this.#down.delete(object.ID);
      this.#unknown.delete(object.ID);
      this.#rateLimit.forget(object.ID);
    } else if (change.action === 'create') {
      this.#callAwaited(object.ID);
    } else if (session && !session.closed && previous) {
      const concerns =
        object.Spec !== previous.Spec || object.Role !== previous.Role || object.Attachments !== previous.Attachments;
      if (concerns) session.agent.nodeChanged(object);
    }
  }

  /** Writes in transactions of at most 200 changes. Returns false if one was refused (no quorum). */
  #inBatches<T>(
    items: readonly T[],
    write: (tx: Parameters<Parameters<ControlContext['store']['update']>[0]>[0], item: T) => void,
  ): boolean {
    for (let first = 0; first < items.length; first += maxChanges) {
      const batch = items.slice(first, first + maxChanges);
      try {
        this.#context.store.update((tx) => {
          for (const item of batch) write(tx, item);
        });
      } catch (error) {
        if (error instanceof StatusError || error instanceof StoreError) return false;
        throw error;
      }
    }
    return true;
  }

  #period(): Micros {
    const configured = this.#context.store.cluster?.Spec.Dispatcher?.HeartbeatPeriod;
    return configured ? fromNanoseconds(configured) : defaultHeartbeatPeriod;
  }
}

/**
 * Returns true if a reported status advances or changes the task's stored one. A state never moves backwards (ORCH-12).
 */
function isStatusChange(task: StoredTask, status: TaskStatus): boolean {
  const known = task.Status;
  const order = compareTaskStates(status.State, known.State);
  if (order !== 0) return order > 0;
  if (status.Message !== known.Message || status.Err !== known.Err || status.Timestamp !== known.Timestamp) return true;
  const { AppliedAt: _, ...rest } = known;
  return JSON.stringify(rest) !== JSON.stringify(status);
}

/** Applies an agent's description to its node. Returns undefined if nothing changes. */
function describedNode(node: StoredNode, update: NodeUpdate): StoredNode | undefined {
  const sameDescription =
    node.Description === update.description || JSON.stringify(node.Description) === JSON.stringify(update.description);
  const Description = sameDescription ? node.Description : update.description;
  if (update.addr === undefined) return sameDescription ? undefined : { ...node, Description };
  return { ...node, Description, Status: { State: 'ready', Addr: update.addr } };
}
