import type { Node, Task } from '../../../api';
import { formatDuration } from '../../../formats/duration';
import { CliError } from '../errors';

/**
 * The number of ended tasks in one slot after which the command gives up waiting. If the tasks only needed a database
 * to start, it would be up by then.
 */
const mostFailures = 12;
/**
 * The number of failures on one node that shows that the scheduler has no better node, as it normally avoids a node
 * after five.
 */
const mostOnNode = 8;
/** The time in milliseconds after which an unchanged task state is no longer printed again. */
const toldOften = 5_000;

const unallocated =
  "it gets no address: one of its networks is full, or has a subnet that is for IPv6 or overlaps another's";

const hasEnded = ({ Status }: Task): boolean => /^(complete|failed|rejected)$/.test(Status.State);

/** Returns true if the scheduler may still try another node. `tried` holds the node of each task that ended. */
const mayMoveOn = (tried: readonly (string | undefined)[], last: Task, nodes: readonly Node[]): boolean =>
  tried.filter((id) => id === last.NodeID).length < mostOnNode &&
  nodes.some(
    ({ ID, Spec, Status }) => Status.State === 'ready' && Spec.Availability === 'active' && !tried.includes(ID),
  );

/**
 * Stops a script from waiting forever for a service that can't converge: no node can run a task, or a task keeps
 * exiting. On a real swarm the user would press Ctrl-C, but a script in simulated time has no user.
 */
export class ConvergenceGuard {
  /** For each slot (or node, in a global service), the IDs of the tasks that ended there, with their nodes. */
  readonly #failed = new Map<number | string, Map<string, string | undefined>>();
  #state: string | undefined;
  #since = 0;

  /** `timeout` is in milliseconds. */
  constructor(private readonly timeout: number) {}

  /**
   * Checks a service's tasks, and throws if they will never run. Returns true once they have been unchanged for a
   * while. Failures aren't counted during an update (`isChanging`), because an update ends by itself.
   */
  look(tasks: readonly Task[], nodes: readonly Node[], now: number, isChanging = false): boolean {
    const state = tasks.map(({ ID, Status }) => `${ID} ${Status.State} ${Status.Err ?? ''}`).join('\n');
    if (state !== this.#state) [this.#state, this.#since] = [state, now];
    const still = now - this.#since;
    if (tasks.length === 0 && still >= this.timeout)
      throw new CliError("the service doesn't converge: it has no tasks, for no node fits it");
    // A task assigned to a node that went down is stuck too.
    const pending = tasks.find(({ Status }) => /^(?:new|pending|assigned)$/.test(Status.State));
    if (pending && still >= this.timeout)
      this.#giveUp(pending, `a task didn't start within ${formatDuration(still * 1e6)} of the swarm's time`);
    const [ended] = tasks.filter(hasEnded);
    if (ended && still >= this.timeout && tasks.every((task) => hasEnded(task) || task.Status.State === 'running'))
      this.#giveUp(ended, 'a task ended, and no other one takes its place');
    for (const task of tasks) {
      if (isChanging || !hasEnded(task)) continue;
      const place = task.Slot || task.NodeID || '';
      const failed = this.#failed.get(place) ?? new Map<string, string | undefined>();
      if (failed.has(task.ID)) continue;
      this.#failed.set(place, failed.set(task.ID, task.NodeID));
      if (failed.size >= mostFailures && !mayMoveOn([...failed.values()], task, nodes))
        this.#giveUp(task, `a task ended ${failed.size} times`);
    }
    return still > toldOften;
  }

  #giveUp({ Status }: Task, what: string): never {
    const why = Status.Err || (Status.State === 'new' ? unallocated : Status.Message) || Status.State;
    throw new CliError(`the service doesn't converge: ${what}: ${why}`);
  }
}
