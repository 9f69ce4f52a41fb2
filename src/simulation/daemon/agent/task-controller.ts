import type { NetworkAttachment, PortConfig, SwarmNetwork, TaskState, TaskStatus } from '../../../api';
import { compareTaskStates, isTerminal } from '../../../api';
import { messageOf } from '../../../api/errors';
import { fromNanoseconds, millisecond, second } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import { pullsAnonymously } from '../../swarm/pull-options';
import type { Container } from '../containers/container';
import { waitsForHealth } from '../containers/health';
import type { PullResult } from '../images/image-store';
import type { AgentContext } from './context';
import { isNodeLocal, isPredefined } from './task-plan';

/** The container status of a task that never had a container. */
const noContainer = { ContainerID: '', PID: 0, ExitCode: 0 };

/** The pause after the agent has cancelled an operation on a task (ORCH-111). */
const retryDelay = second;
/** The time that DNS and load balancers get to learn that a task is stopping (ORCH-120). */
const gossipDelay = 2 * second;
/**
 * The delay until the agent learns that a container exited by itself. Because of it, a task whose command exits at once
 * is RUNNING for a moment, and a rolling update moves on to the next slot before it sees the failure.
 */
const exitDelay = 150 * millisecond;
/** The time that a task waits for its node's load balancer address (ORCH-114). */
const attachmentLimit = 30 * second;

const noAttachments: readonly NetworkAttachment[] = [];
const noPorts: { Ports?: readonly PortConfig[] } = {};

/** The stored state of a task on its node. Absent fields are empty or false. */
export interface StoredAgentTask {
  readonly ID: string;
  /**
   * The task as the agent knows it. Stored only if the managers have a different version, or no longer have the task.
   */
  readonly Task?: StoredTask;
  /** The task's status, if it hasn't been reported to the managers yet. */
  readonly Status?: TaskStatus;
  readonly ContainerID?: string;
  /** True if the task holds references to its networks on the node. */
  readonly UsesNetworks?: boolean;
  readonly Started?: boolean;
  readonly Unhealthy?: boolean;
  readonly Untold?: number;
}

/** A pending action that a change of the desired state may cancel. */
interface Operation {
  cancelled: boolean;
  cleanUp: (() => void) | undefined;
}

/** Runs one task through its states on its node (ORCH-110 to ORCH-122). */
export class TaskController {
  task: StoredTask;
  #status: TaskStatus;
  #container: Container | undefined;
  #operation: Operation | undefined;
  #stopping = false;
  #removed = false;
  #unhealthy = false;
  #usesNetworks = false;
  /** True if the task started its container and the container still runs. */
  #started = false;
  /** The container's exit code, until the agent learns of the exit. */
  #pendingExitCode: number | undefined;

  constructor(
    private readonly context: AgentContext,
    task: StoredTask,
  ) {
    this.task = task;
    this.#status = task.Status;
  }

  /** The controller's state for storage. The task and its status are stored separately. */
  get state(): Omit<StoredAgentTask, 'ID' | 'Task' | 'Status'> {
    const stored: { -readonly [K in keyof StoredAgentTask]?: StoredAgentTask[K] } = {};
    if (this.#container) stored.ContainerID = this.#container.id;
    if (this.#usesNetworks) stored.UsesNetworks = true;
    if (this.#started) stored.Started = true;
    if (this.#unhealthy) stored.Unhealthy = true;
    if (this.#pendingExitCode !== undefined) stored.Untold = this.#pendingExitCode;
    return stored;
  }

  restore(stored: Omit<StoredAgentTask, 'Task'>, container: Container | undefined): void {
    this.#status = stored.Status ?? this.#status;
    this.#container = container;
    // A task that was preparing starts its preparation over.
    this.#usesNetworks = (stored.UsesNetworks ?? false) && this.#state !== 'preparing';
    this.#started = stored.Started ?? false;
    this.#unhealthy = stored.Unhealthy ?? false;
    this.#pendingExitCode = stored.Untold;
  }

  get usesNetworks(): boolean {
    return this.#usesNetworks;
  }

  /** Continues the operation that was pending when the task was stored. */
  continueRestored(): void {
    if (this.#pendingExitCode !== undefined) this.context.after(exitDelay, () => this.#handleExit());
    if (this.#operation || this.#removed || this.#stopping || isTerminal(this.#state) || this.#lostContainer) return;
    if (compareTaskStates(this.task.DesiredState, 'shutdown') >= 0) this.#shutdown();
    else if (this.#unhealthy) this.#stop(() => this.#removeNetworks());
    else if (this.#state === 'starting' && !this.#started) this.#start();
    else this.#step();
  }

  get status(): TaskStatus {
    return this.#status;
  }

  get container(): Container | undefined {
    return this.#container;
  }

  get #state(): TaskState {
    return this.#status.State;
  }

  /** The task's networks, without those that every engine has. */
  get #networks(): SwarmNetwork[] {
    const attachments = this.task.NetworksAttachments ?? noAttachments;
    return attachments.map(({ Network }) => Network).filter((network) => !isPredefined(network));
  }

  /** Accepts the managers' new version of the task, and acts only on its desired state (ORCH-13). */
  update(task: StoredTask): void {
    this.task = task;
    if (isTerminal(this.#state)) return;
    if (compareTaskStates(task.DesiredState, 'shutdown') >= 0) this.#shutdown();
    else if (this.#lostContainer) this.#fail(`No such container: ${taskName(task)}`);
    else this.#step();
  }

  /** True if the task's container was created and then lost when the engine stopped (ORCH-109). */
  get #lostContainer(): boolean {
    return !this.#container && !!this.task.Spec.ContainerSpec && compareTaskStates(this.#state, 'ready') >= 0;
  }

  /** Advances the task to its next state, if the desired state allows that (ORCH-110). */
  #step(): void {
    if (this.#operation || this.#removed || this.#stopping || this.#lostContainer) return;
    const state = this.#state;
    const wanted = compareTaskStates(this.task.DesiredState, state) > 0;
    if (compareTaskStates(state, 'accepted') < 0) {
      if (!wanted) return;
      this.#setStatus('accepted', 'accepted');
      this.#step();
    } else if (state === 'accepted') {
      if (!wanted) return;
      this.#setStatus('preparing', 'preparing');
      this.#prepare();
    } else if (state === 'preparing') this.#prepare();
    else if (state === 'ready') {
      if (!wanted) return;
      this.#setStatus('starting', 'starting');
      this.#start();
    }
  }

  #begin(): Operation {
    const operation: Operation = { cancelled: false, cleanUp: undefined };
    this.#operation = operation;
    return operation;
  }

  #cancel(): void {
    const operation = this.#operation;
    this.#operation = undefined;
    if (!operation) return;
    operation.cancelled = true;
    operation.cleanUp?.();
  }

  // Prepares the task in this order: load balancer addresses, networks, image, container (ORCH-114).

  #prepare(): void {
    const operation = this.#begin();
    if (!this.#missesAddress()) {
      this.#prepareNetworks(operation);
      return;
    }
    const limit = this.context.after(attachmentLimit, () => {
      stop();
      this.#reject('node is missing network attachments, ip addresses may be exhausted');
    });
    const stop = this.context.onAddresses(() => {
      if (this.#missesAddress()) return;
      operation.cleanUp?.();
      operation.cleanUp = undefined;
      this.#prepareNetworks(operation);
    });
    operation.cleanUp = () => {
      limit.cancel();
      stop();
    };
  }

  /** Returns true if the node still lacks a load balancer address on one of the task's networks. */
  #missesAddress(): boolean {
    for (const { Network } of this.task.NetworksAttachments ?? noAttachments) {
      if (this.context.loadBalancer(Network.ID) === undefined && !isNodeLocal(Network)) return true;
    }
    return false;
  }

  #prepareNetworks(operation: Operation): void {
    try {
      for (const network of this.#networks) this.context.useNetwork(network);
    } catch (error) {
      this.#reject(messageOf(error));
      return;
    }
    this.#usesNetworks = true;
    if (this.task.Spec.NetworkAttachmentSpec) {
      this.#operation = undefined;
      this.#setStatus('ready', 'prepared');
      this.#step();
      return;
    }
    if (this.task.Spec.PluginSpec || !this.task.Spec.ContainerSpec) {
      this.#reject(`task runtime "${this.task.Spec.Runtime || 'plugin'}" is not simulated: only containers are`);
      return;
    }
    const image = this.task.Spec.ContainerSpec.Image ?? '';
    // An image that is pinned by digest and already present needs no registry.
    if (image.includes('@') && this.context.images.find(image)) {
      this.#create(operation);
      return;
    }
    const pulled = (result: PullResult) => {
      // After a failed pull a local image of that name is used. If there is none, creating the container fails
      // (ORCH-114).
      operation.cleanUp = undefined;
      if (operation.cancelled) return;
      const isLost = 'error' in result && !this.context.images.find(image);
      if (isLost && this.context.profile.tasksTellPullErrors) this.#reject(messageOf(result.error));
      else this.#create(operation);
    };
    operation.cleanUp = this.context.images.pull(image, pulled, undefined, undefined, pullsAnonymously(this.task.Spec));
  }

  #create(operation: Operation): void {
    const timer = this.context.work(this.context.random.integer(50, 200) * millisecond, () => {
      if (operation.cancelled) return;
      try {
        const precedent = this.context.precedent(this.task);
        if (precedent?.Kind === 'rejected') throw new Error(precedent.Err);
        this.#container = this.context.createContainer(this.task);
      } catch (error) {
        this.#reject(messageOf(error));
        return;
      }
      this.#operation = undefined;
      this.#setStatus('ready', 'prepared');
      this.#step();
    });
    operation.cleanUp = () => timer.cancel();
  }

  // Starts the container and waits until it is healthy (ORCH-115 to ORCH-117).

  #start(): void {
    const container = this.#container;
    const operation = this.#begin();
    if (!container) {
      // A network attachment runs without a container of its own (ALLOC-45).
      this.#operation = undefined;
      this.#setStatus('running', 'started');
      this.context.attachmentReady(this.task);
      return;
    }
    const timer = this.context.work(this.context.random.integer(150, 400) * millisecond, () => {
      if (operation.cancelled) return;
      this.#operation = undefined;
      if (!this.context.containers.find(container.id)) {
        this.#fail(`No such container: ${container.id}`);
        return;
      }
      const precedent = this.context.precedent(this.task);
      if (precedent?.Kind === 'failed') {
        this.#fail(precedent.Err);
        return;
      }
      try {
        for (const network of this.#networks) this.context.restoreNetwork(network);
        this.context.containers.startNow(container);
      } catch (error) {
        this.#fail(`starting container failed: ${messageOf(error)}`);
        return;
      }
      this.#started = true;
      const { given, definition } = container;
      if (!waitsForHealth(given.Healthcheck, definition.healthcheck)) this.#markRunning();
    });
    operation.cleanUp = () => timer.cancel();
  }

  #markRunning(): void {
    this.#container?.sandbox?.activate();
    this.#setStatus('running', 'started');
  }

  /** Called when a health check changes the container's health (ORCH-117, ORCH-118). */
  healthChanged(status: 'starting' | 'healthy' | 'unhealthy'): void {
    if (this.#stopping || this.#removed) return;
    if (status === 'healthy' && this.#state === 'starting') this.#markRunning();
    if (status !== 'unhealthy' || this.#unhealthy) return;
    if (this.#state !== 'starting' && this.#state !== 'running') return;
    this.#unhealthy = true;
    this.#stop(() => this.#removeNetworks());
  }

  /** Called when the task's container has exited (ORCH-113). */
  exited(exitCode: number): void {
    if (!this.#started) return;
    this.#started = false;
    this.#pendingExitCode = exitCode;
    this.context.after(exitDelay, () => this.#handleExit());
  }

  #handleExit(): void {
    const exitCode = this.#pendingExitCode;
    this.#pendingExitCode = undefined;
    if (exitCode === undefined || this.#stopping || this.#removed || isTerminal(this.#state)) return;
    this.#cancel();
    if (exitCode !== 0) {
      this.#fail(`task: non-zero exit (${exitCode})${this.#unhealthy ? ': dockerexec: unhealthy container' : ''}`);
      return;
    }
    if (this.#state === 'starting') this.#setStatus('running', 'started');
    this.#setStatus('complete', 'finished');
    this.#release();
  }

  // Shuts the task down. This is also the first step of removing a task (ORCH-111, ORCH-120, ORCH-122).

  #shutdown(atOnce = false): void {
    if (this.#stopping || isTerminal(this.#state)) return;
    this.#stopping = true;
    this.#cancel();
    const shutDown = () => {
      if (this.#removed) return;
      this.#stop(() => {
        this.#stopping = false;
        if (!isTerminal(this.#state)) this.#setStatus('shutdown', 'shutdown');
        this.#release();
        this.#removeNetworks();
      });
    };
    // While a task is preparing, starting or running, the agent must first cancel its pending operation.
    const busy = this.#state === 'preparing' || this.#state === 'starting' || this.#state === 'running';
    if (busy && !atOnce) this.context.after(retryDelay, shutDown);
    else shutDown();
  }

  /** Takes the container out of DNS and load balancers, waits two seconds for gossip, then sends the stop signal. */
  #stop(done: () => void): void {
    const container = this.#container;
    if (!container?.isUp) {
      done();
      return;
    }
    const halt = () => {
      if (!container.isUp) {
        done();
        return;
      }
      const grace = this.task.Spec.ContainerSpec?.StopGracePeriod;
      this.context.containers.stop(container, grace === undefined ? 10 * second : fromNanoseconds(grace), done, false);
    };
    const shared = container.sandbox?.endpoints.some((endpoint) => endpoint.networkName !== 'bridge') ?? false;
    if (!shared) {
      halt();
      return;
    }
    container.sandbox?.deactivate();
    this.context.after(gossipDelay, halt);
  }

  /** Removes the container and its anonymous volumes after the task was deleted from the store. */
  remove(): void {
    if (this.#removed) return;
    if (!isTerminal(this.#state)) this.#shutdown(true);
    const gone = () => {
      if (this.#removed) return;
      this.#removed = true;
      this.#release();
      this.#removeNetworks();
      const container = this.#container;
      this.#container = undefined;
      if (container && this.context.containers.find(container.id) === container) {
        this.context.containers.remove(container, { force: true, volumes: true }, () => {});
      }
      this.context.removed(this);
    };
    if (this.#stopping) {
      const container = this.#container;
      if (container?.isUp) {
        container.onceExited(() => this.context.after(10 * millisecond, gone));
        return;
      }
    }
    // The real engine runs the shutdown again on removal, including the gossip delay.
    const isShared = this.task.NetworksAttachments?.some(({ Network }) => Network.Spec.Name !== 'bridge');
    if (isShared && this.#container && isTerminal(this.#state)) this.context.after(gossipDelay, gone);
    else gone();
  }

  /** Removes the container at once, without a graceful stop, when the node leaves its swarm (CTRL-24). */
  drop(): void {
    this.#cancel();
    this.#removed = true;
    this.#release();
    const container = this.#container;
    if (container && this.context.containers.find(container.id) === container) {
      this.context.containers.remove(container, { force: true, volumes: true }, () => {});
    }
  }

  /** Detaches the task from its container. The managers find out only after they next send the task to this node. */
  giveUpContainer(): void {
    this.#container = undefined;
    this.#started = false;
    this.#pendingExitCode = undefined;
  }

  /** Stops the task's container if it was started, and removes it after the task has recorded the exit code. */
  endContainer(): void {
    const container = this.#container;
    if (!container || container.status === 'created' || this.#stopping) return;
    const { containers } = this.context;
    const remove = () => {
      if (containers.find(container.id)) containers.remove(container, { force: true, volumes: true }, () => {});
    };
    this.#stop(() => this.context.after(2 * exitDelay, remove));
  }

  /** Discards all pending operations after a power cut. */
  forgetOperations(): void {
    this.#operation = undefined;
    this.#stopping = false;
    this.#unhealthy = false;
  }

  /** Resumes the task after a power cut. A task that was starting fails. */
  resume(): void {
    this.#handleExit();
    if (isTerminal(this.#state) || this.#lostContainer) return;
    if (this.#state === 'starting') this.#fail('task: non-zero exit (255)');
    else this.#step();
  }

  #release(): void {
    if (!this.#usesNetworks) return;
    this.#usesNetworks = false;
    for (const { ID } of this.#networks) this.context.releaseNetwork(ID);
  }

  /** Tries to remove the task's networks from the node, as each shutdown does (ORCH-125). */
  #removeNetworks(): void {
    for (const network of this.#networks) this.context.removeNetwork(network);
  }

  // Sets the task's status and reports it (ORCH-14).

  #setStatus(state: TaskState, message: string, error?: string): void {
    const begun = compareTaskStates(state, 'starting') >= 0;
    const container = begun ? this.#container : undefined;
    const status: { -readonly [Key in keyof TaskStatus]: TaskStatus[Key] } = {
      Timestamp: this.context.timestamp,
      State: state,
      Message: message,
    };
    if (error !== undefined) status.Err = error;
    if (container) {
      status.ContainerStatus = { ContainerID: container.id, PID: container.pid, ExitCode: container.exitCode };
      status.PortStatus = portStatus(container);
    } else if (begun && !this.task.Spec.NetworkAttachmentSpec)
      status.ContainerStatus = this.#status.ContainerStatus ?? noContainer;
    this.#status = status;
    this.context.report(this.task.ID, this.#status);
  }

  /**
   * Marks the task as REJECTED, for an error before STARTING (later errors mark it as FAILED). The status message is
   * kept (ORCH-112).
   */
  #reject(text: string): void {
    this.#cancel();
    this.#setStatus('rejected', this.#status.Message ?? '', text);
    this.#release();
  }

  #fail(text: string): void {
    this.#cancel();
    this.#setStatus('failed', this.#status.Message ?? '', text);
    this.#release();
  }
}

/** Returns a container's host ports. As in Docker, each is listed twice: once for each address family. */
function portStatus(container: Container): { Ports?: readonly PortConfig[] } {
  if (!container.ports || container.ports.length === 0) return noPorts;
  const ports = container.ports.map(
    (port): PortConfig => ({
      Protocol: port.protocol,
      TargetPort: port.target,
      PublishedPort: port.published,
      PublishMode: 'host',
    }),
  );
  return { Ports: ports.flatMap((port) => [port, port]) };
}
