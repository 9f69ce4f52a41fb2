import type { Node, Task } from '../../../api';
import { formatDuration } from '../../../formats/duration';
import { CliError } from '../errors';

/** So many tasks that ended in one place are followed by more of them: what waits for a database is up by then. */
const mostFailures = 12;
/** The scheduler leaves a node after five failures. So many on one node show that it has no better one. */
const mostOnNode = 8;
/** Milliseconds after which a state that stays as it is has been told often enough. */
const toldOften = 5_000;

const unallocated =
  "it gets no address: one of its networks is full, or has a subnet that is for IPv6 or overlaps another's";

const hasEnded = ({ Status }: Task): boolean => /^(complete|failed|rejected)$/.test(Status.State);

/** Whether the scheduler may yet try another node. `tried` has the node of each task that ended. */
const mayMoveOn = (tried: readonly (string | undefined)[], last: Task, nodes: readonly Node[]): boolean =>
  tried.filter((id) => id === last.NodeID).length < mostOnNode &&
  nodes.some(
    ({ ID, Spec, Status }) => Status.State === 'ready' && Spec.Availability === 'active' && !tried.includes(ID),
  );

/**
 * Ends the waiting of a script for what never comes: a task that no node can take, or one that ends again and again. On a real swarm
 * somebody presses Ctrl-C; where time passes only while a command waits, nobody does.
 */
export class Hopeless {
  /** For each place, the tasks that ended there, with their nodes. */
  readonly #failed = new Map<number | string, Map<string, string | undefined>>();
  #state: string | undefined;
  #since = 0;

  /** `timeout`: milliseconds. */
  constructor(private readonly timeout: number) {}

  /** Takes a look at the tasks. Throws when they will not run; true while they stay as they are. An update that `isChanging` them has its own end. */
  look(tasks: readonly Task[], nodes: readonly Node[], now: number, isChanging = false): boolean {
    const state = tasks.map(({ ID, Status }) => `${ID} ${Status.State} ${Status.Err ?? ''}`).join('\n');
    if (state !== this.#state) [this.#state, this.#since] = [state, now];
    const still = now - this.#since;
    if (tasks.length === 0 && still >= this.timeout)
      throw new CliError("the service doesn't converge: it has no tasks, for no node fits it");
    // One that is assigned to a node that went down stays so, too.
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
