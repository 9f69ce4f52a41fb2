import type { EndpointSpec, TaskSpec } from '../../../api';
import type { StoredNode, StoredService, StoredTask } from '../objects';
import { pullsAnonymously, withPullOptions } from '../pull-options';
import { meetsConstraints } from './node-validity';
import type { Slot } from './slot';
import { sameSpec } from './spec-equality';

interface Comparison {
  readonly same: boolean;
  readonly onlyPlacement: boolean;
  readonly onlyLogin: boolean;
}

/**
 * Decides which tasks are out of date with one version of a service (ORCH-80). Comparisons are cached, since most tasks
 * share one spec object.
 */
export class DirtyCheck {
  readonly #service: StoredService;
  readonly #taskSpecs = new Map<TaskSpec, Comparison>();
  readonly #endpointSpecs = new Map<EndpointSpec | undefined, boolean>();

  constructor(service: StoredService) {
    this.#service = service;
  }

  /** Returns true if a task needs an update. `node` is the task's node, if it has one. */
  isTaskDirty(task: StoredTask, node: StoredNode | undefined): boolean {
    const service = this.#service;
    if (task.SpecVersion && task.SpecVersion.Index === service.SpecVersion.Index) return false;
    const { same, onlyPlacement, onlyLogin } = this.#compare(task.Spec);
    if (onlyPlacement && node && meetsConstraints(service.Spec, node)) return false;
    const hasPulled = onlyLogin && ['ready', 'starting', 'running'].includes(task.Status.State);
    return !(same || hasPulled) || (task.Endpoint !== undefined && !this.#sameEndpoint(task.Endpoint.Spec));
  }

  /** Returns true if a slot has several live tasks, or its only live task is dirty (ORCH-81). */
  isSlotDirty(slot: Slot, nodeOf: (task: StoredTask) => StoredNode | undefined): boolean {
    if (slot.length !== 1) return slot.length > 1;
    const task = slot[0]!;
    return this.isTaskDirty(task, nodeOf(task));
  }

  #compare(spec: TaskSpec): Comparison {
    let comparison = this.#taskSpecs.get(spec);
    if (!comparison) {
      const wanted = this.#service.Spec.TaskTemplate;
      const same = sameSpec(spec, wanted);
      const onlyPlacement = !same && sameSpec({ ...spec, Placement: wanted.Placement }, wanted);
      const onlyLogin = !same && sameSpec(withPullOptions(spec, pullsAnonymously(wanted)), wanted);
      comparison = { same, onlyPlacement, onlyLogin };
      this.#taskSpecs.set(spec, comparison);
    }
    return comparison;
  }

  #sameEndpoint(spec: EndpointSpec | undefined): boolean {
    let same = this.#endpointSpecs.get(spec);
    if (same === undefined) {
      same = sameSpec(spec, this.#service.Spec.EndpointSpec);
      this.#endpointSpecs.set(spec, same);
    }
    return same;
  }
}

/** Returns true if a task is out of date with its service (ORCH-80). */
export function isTaskDirty(service: StoredService, task: StoredTask, node: StoredNode | undefined): boolean {
  return new DirtyCheck(service).isTaskDirty(task, node);
}
