import type { StoredTask } from '../objects';
import type { Decision, Ruling } from './decision';
import type { NodeInfo } from './node-info';
import type { Holding } from './node-set';
import type { Footprint, Requirements } from './requirements';
import { noFootprint, noRequirements } from './requirements';
import type { ServiceLoad } from './service-load';
import type { WaitingGroup } from './task-queue';

/**
 * The scheduler's state of one task: its queue group, its held resources and its last decision. One object per task is
 * cheaper than a map for each.
 */
export class TaskEntry implements Holding {
  readonly place: number;
  /** The version of the task that the scheduler last processed. */
  seen: StoredTask;
  group: WaitingGroup | undefined = undefined;

  load: ServiceLoad | undefined = undefined;
  info: NodeInfo | undefined = undefined;
  footprint: Footprint = noFootprint;
  named: readonly string[] | undefined = undefined;
  active = false;

  #ruling: Ruling | undefined = undefined;
  #requirements: Requirements = noRequirements;
  #position = 0;
  #node = -1;

  constructor(place: number, task: StoredTask) {
    this.place = place;
    this.seen = task;
  }

  get id(): string {
    return this.seen.ID;
  }

  decide(ruling: Ruling, requirements: Requirements, position: number, node: number): void {
    this.#ruling = ruling;
    this.#requirements = requirements;
    this.#position = position;
    this.#node = node;
  }

  get decision(): Decision | undefined {
    if (!this.#ruling) return undefined;
    return {
      ruling: this.#ruling,
      requirements: this.#requirements,
      position: this.#position,
      node: this.#node,
    };
  }

  /** Clears everything except the decision, when a new leader rebuilds the node set. */
  reset(): void {
    this.group = undefined;
    this.load = undefined;
    this.info = undefined;
    this.footprint = noFootprint;
    this.named = undefined;
    this.active = false;
  }
}
