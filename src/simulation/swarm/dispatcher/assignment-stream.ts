import type { Micros, Simulation, Timer } from '../../runtime';
import { millisecond } from '../../runtime';
import type { StoredTask } from '../objects';
import type { Store } from '../store';
import { completeAssignments, concernsAgent, incrementalAssignments, sameForAgent } from './assignment-set';
import type { Agent } from './ports';

/** A batch of assignments is sent after this long without changes, or when it is full (ORCH-124). */
const batchingWaitTime = 100 * millisecond;
const modificationBatchLimit = 100;

/** Sends assignments to one node's agent: first all its tasks, then batches of changes. */
export class AssignmentStream {
  readonly #sim: Simulation;
  readonly #store: Store;
  readonly #nodeID: string;
  readonly #agent: Agent;
  /** The changed tasks by ID; undefined marks a removed task. */
  #changes = new Map<string, StoredTask | undefined>();
  #timer: Timer | undefined;
  #due: Micros = 0;
  #begun = false;
  #held = false;
  /** True if the stream was restored while its node was unreachable, so its pending changes are lost. */
  #missed = false;
  #ended = false;

  constructor(sim: Simulation, store: Store, nodeID: string, agent: Agent) {
    this.#sim = sim;
    this.#store = store;
    this.#nodeID = nodeID;
    this.#agent = agent;
  }

  /** True if the agent may not have received all assignments. */
  get behind(): boolean {
    return !this.#begun || this.#held || this.#changes.size > 0;
  }

  /** Resumes a restored stream. An agent that missed assignments gets the complete set once its node is reachable. */
  resume(behind: boolean): void {
    if (!behind) this.#begun = true;
    else if (this.#held) this.#missed = true;
  }

  /** Sends the complete set of assignments once. Later calls do nothing. */
  begin(): void {
    if (this.#begun || this.#ended) return;
    this.#begun = true;
    this.#agent.assign(completeAssignments(this.#store, this.#nodeID));
  }

  changed(task: StoredTask, previous: StoredTask | undefined): void {
    if (!this.#begun || !concernsAgent(task)) return;
    // Managers set the states up to ASSIGNED. Later states come from the agent and aren't echoed back (ORCH-13).
    const known = previous !== undefined && concernsAgent(previous);
    if (known && task.Status.State !== 'assigned' && sameForAgent(previous, task)) return;
    this.#add(task.ID, task);
  }

  removed(task: StoredTask): void {
    if (this.#begun && concernsAgent(task)) this.#add(task.ID, undefined);
  }

  /** Holds batches back while the node is unreachable, or resumes sending them. */
  hold(held: boolean): void {
    this.#held = held;
    if (held) return;
    if (this.#missed) this.#sim.after(0, () => this.begin());
    this.#missed = false;
    if (this.#changes.size > 0) this.#arm();
  }

  end(): void {
    this.#ended = true;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#changes.clear();
  }

  #add(taskID: string, task: StoredTask | undefined): void {
    if (this.#ended) return;
    this.#changes.set(taskID, task);
    this.#due = this.#sim.now + batchingWaitTime;
    if (this.#changes.size >= modificationBatchLimit) this.#send();
    else this.#arm();
  }

  #arm(): void {
    if (this.#timer || this.#held) return;
    this.#timer = this.#sim.at(this.#due, () => {
      this.#timer = undefined;
      if (this.#due > this.#sim.now) this.#arm();
      else this.#send();
    });
  }

  #send(): void {
    if (this.#held || this.#changes.size === 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    const changes = this.#changes;
    this.#changes = new Map();
    const update: StoredTask[] = [];
    const remove: string[] = [];
    for (const [id, task] of changes) {
      if (task) update.push(task);
      else remove.push(id);
    }
    this.#agent.assign(incrementalAssignments(this.#store, update, remove));
  }
}
