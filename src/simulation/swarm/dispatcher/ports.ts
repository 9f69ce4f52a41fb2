import type { Config, NodeDescription, Secret, TaskStatus } from '../../../api';
import type { StoredNode, StoredTask } from '../objects';

/**
 * A message from the dispatcher to a node's agent: first the complete set of tasks, then changes (ORCH-106, ORCH-124).
 */
export interface Assignments {
  readonly type: 'complete' | 'incremental';
  readonly update: readonly StoredTask[];
  /** IDs of tasks that were deleted from the store. The agent removes their containers (ORCH-122). */
  readonly remove: readonly string[];
  /** The secrets and configs that the tasks of `update` refer to. */
  readonly secrets: readonly Secret[];
  readonly configs: readonly Config[];
}

/** The dispatcher's interface to a node, implemented by the daemon. */
export interface Agent {
  assign(assignments: Assignments): void;
  /** Called when the node's role, load balancer addresses (ALLOC-44) or labels change. */
  nodeChanged(node: StoredNode): void;
  /**
   * Called when the manager ends the session (node down or removed, leader changed). The agent registers again after a
   * back-off.
   */
  sessionEnded(reason: string): void;
}

export interface TaskStatusReport {
  readonly taskID: string;
  readonly status: TaskStatus;
}

/** An agent's connection to the dispatcher. */
export interface Session {
  readonly nodeID: string;
  /**
   * Reports task statuses, which are committed in batches every 100 ms (ORCH-124). States lower than the stored one are
   * dropped (ORCH-12).
   */
  report(reports: readonly TaskStatusReport[]): void;
  /**
   * Closes the session when the engine stops gracefully. The node is marked DOWN once its heartbeats are missed
   * (ORCH-101, ORCH-105).
   */
  close(): void;
}

/** The agents' interface to the managers, implemented by the dispatcher. */
export interface DispatcherPort {
  /**
   * Starts a node's session: the node becomes READY, with a refreshed description and address (ORCH-105). Throws
   * StatusError for an unknown node, a missing leader or the rate limit (ORCH-108).
   */
  register(nodeID: string, description: NodeDescription, addr: string, agent: Agent): Session;
  /**
   * Calls `run` once the node can reach a leader that knows it, so that agents needn't poll. Returns a function that
   * cancels the wait. If the node can already register, returns undefined and never calls `run`.
   */
  awaitManager(nodeID: string, run: () => void): (() => void) | undefined;
  /** Updates the description of a node with a session. A real agent does so every 20 s if it changed. */
  describe(nodeID: string, description: NodeDescription): void;
  /**
   * Sets whether a node's heartbeats arrive, for cuts, partitions and power loss (ORCH-101). No timer runs while they
   * do.
   */
  setReachable(nodeID: string, reachable: boolean): void;
}
