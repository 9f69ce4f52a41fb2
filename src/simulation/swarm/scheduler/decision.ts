import type { Micros } from '../../runtime';
import type { NodeSet } from './node-set';
import type { Requirements } from './requirements';

export interface SchedulerRun {
  readonly at: Micros;
  /** The node set that the scheduler run used. Each new leader has its own. */
  readonly set: NodeSet;
}

/** A scheduler run's outcome for one or more tasks. */
export interface Ruling {
  readonly run: SchedulerRun;
  readonly outcome: 'assigned' | 'confirmed' | 'pending';
  readonly message: string;
}

/** The scheduler's decision for a task, with the position in the node set's history from which it can be explained. */
export interface Decision {
  readonly ruling: Ruling;
  readonly requirements: Requirements;
  readonly position: number;
  /** The index of the chosen node or of a preassigned task's node, or -1 if there is none. */
  readonly node: number;
}
