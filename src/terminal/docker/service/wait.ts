import type { Node, Service, Task } from '../../../api';
import { StabilityMonitor } from '../../../client/convergence';
import { terminatedReason } from '../../host-process';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import type { Cli } from '../cli';
import { CliError } from '../errors';
import type { ProgressMessage } from '../messages';
import { ProgressDisplay } from '../messages';
import type { Follower } from './followers';
import { followerOf } from './followers';
import { ConvergenceGuard } from './hopeless';

/** The polling interval in milliseconds. It grows with the number of tasks, because each poll then costs more. */
const pause = 200;
const tasksForMore = 5_000;

/**
 * Waits for a service to converge and prints its progress (API-110). Ctrl-C stops the waiting, but not the operation.
 * Throws if an update is paused.
 */
export async function waitOnService(cli: Cli, id: string, quiet: boolean): Promise<void> {
  const display = new ProgressDisplay(cli.process.stdout);
  const show = (message: ProgressMessage) => {
    if (!quiet) display.show(message);
  };
  const { signal } = cli.process;
  const { timeout } = cli.process.clock;
  const hopeless = timeout === undefined ? undefined : new ConvergenceGuard(timeout);
  const watch = new Watch(await cli.api(), id, show, () => cli.now(), hopeless);
  try {
    while (!signal.aborted && !(await watch.look())) await cli.process.clock.sleep(watch.pause, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
  if (!signal.aborted || watch.converged) return;
  if (signal.reason === terminatedReason) throw terminatedReason;
  show({ status: 'Operation continuing in background.' });
  show({ status: `Use \`docker service ps ${id}\` to check progress.` });
}

class Watch {
  converged = false;
  /** The time until the next poll, in milliseconds. */
  pause = pause;
  #follower: Follower | undefined;
  readonly #stability = new StabilityMonitor();
  #rollback = false;
  /** True once the same task states have been printed for a while, which mutes further progress lines. */
  #isTold = false;
  /** The message to print after the service has converged. */
  #last: ProgressMessage | undefined;

  constructor(
    private readonly api: Api,
    private readonly id: string,
    private readonly show: (message: ProgressMessage) => void,
    private readonly now: () => number,
    private readonly hopeless: ConvergenceGuard | undefined,
  ) {}

  /** Polls the service once. Returns true if there is nothing left to wait for. */
  async look(): Promise<boolean> {
    const service = await this.api.get<Service>(`/services/${encodePathSegment(this.id)}`);
    this.#follower ??= followerOf(service, (message) => {
      if (!this.#isTold) this.show(message);
    });
    if (this.#readStatus(service)) return true;
    const left = this.#stability.timeLeft(service, this.now());
    if (left !== undefined && left <= 0) {
      this.#verify(`Service ${this.id} converged`);
      if (this.#last) this.show(this.#last);
      return true;
    }
    const filters = { service: [service.ID], '_up-to-date': ['true'] };
    const tasks = await this.api.get<Task[]>('/tasks', { filters });
    this.pause = pause * Math.ceil((tasks.length + 1) / tasksForMore);
    const isChanging = /^(?:updating|rollback_started)$/.test(service.UpdateStatus?.State ?? '');
    const nodes = await this.api.get<Node[]>('/nodes');
    this.#isTold = (!this.converged && this.hopeless?.look(tasks, nodes, this.now(), isChanging)) || false;
    const up = new Set(nodes.filter((node) => node.Status.State !== 'down').map((node) => node.ID));
    this.converged = this.#follower.update(service, tasks, up, this.#rollback);
    return this.#told(service);
  }

  /**
   * Tracks the status of an update or rollback. Returns true if an update has completed before the tasks were seen to
   * converge.
   */
  #readStatus({ UpdateStatus: status }: Service): boolean {
    const message = status?.Message ?? '';
    switch (status?.State) {
      case 'updating':
        this.#rollback = false;
        return false;
      case 'completed':
        return !this.converged;
      case 'paused':
        throw new CliError(`service update paused: ${message}`);
      case 'rollback_paused':
        throw new CliError(`service rollback paused: ${message}`);
      case 'rollback_started':
        if (!this.#rollback && message !== '') this.show({ id: 'rollback', status: message, progressDetail: {} });
        this.#rollback = true;
        return false;
      case 'rollback_completed':
        if (!this.converged) this.#last = { id: 'rollback', status: message };
        this.#rollback = true;
        return false;
      default:
        return false;
    }
  }

  #told(service: Service): boolean {
    if (this.converged && service.JobStatus) {
      this.show({ status: 'job complete' });
      return true;
    }
    const state = this.#stability.note(this.converged, this.now());
    if (state === 'relapsed') this.#verify('Detected task failure');
    if (state !== 'stable') return false;
    const left = this.#stability.timeLeft(service, this.now())!;
    if (left >= 0) this.#verify(`Waiting ${Math.ceil(left / 1_000) || 1} seconds to verify that tasks are stable...`);
    return false;
  }

  #verify(status: string): void {
    this.show({ id: 'verify', status, progressDetail: {} });
  }
}
