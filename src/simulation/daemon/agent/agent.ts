import type { Config, NodeDescription, Profile, Secret, SwarmNetwork, TaskStatus } from '../../../api';
import type { NetworkController } from '../../network/libnetwork';
import { NetworkError } from '../../network/libnetwork';
import type { Micros, Random, Simulation } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { Agent, Assignments, DispatcherPort, Session } from '../../swarm/dispatcher/ports';
import type { NodeLoadBalancer, StoredNode, StoredTask } from '../../swarm/objects';
import type { Precedent } from '../../swarm/precedent';
import { precedentFor } from '../../swarm/precedent';
import type { Container } from '../containers/container';
import type { Containers } from '../containers/containers';
import type { CreateRequest } from '../containers/create';
import type { EventLog } from '../events/event-log';
import type { ImageStore } from '../images/image-store';
import type { AgentContext } from './context';
import { withOutcome } from './stand-in';
import type { StoredAgentTask } from './task-controller';
import { TaskController } from './task-controller';
import { containerRequest, isPredefined, toLocalNetwork } from './task-plan';

const firstBackOff = 100 * millisecond;
const longestBackOff = 8 * second;

const noAttachments: readonly NodeLoadBalancer[] = [];

function isSameAddress(a: NodeLoadBalancer, b: NodeLoadBalancer): boolean {
  return a === b || (a.NetworkID === b.NetworkID && a.Address === b.Address);
}

/** Returns the addresses that were removed and added, ignoring the lists' common prefix and suffix. */
function listDifference(a: readonly NodeLoadBalancer[], b: readonly NodeLoadBalancer[]) {
  const most = Math.min(a.length, b.length);
  let start = 0;
  while (start < most && isSameAddress(a[start]!, b[start]!)) start++;
  let end = 0;
  while (end < most - start && isSameAddress(a[a.length - 1 - end]!, b[b.length - 1 - end]!)) end++;
  return { went: a.slice(start, a.length - end), came: b.slice(start, b.length - end) };
}

/** The stored state of a node's agent, without its tasks. */
export interface StoredAgent {
  readonly nodeID: string;
  readonly connected: boolean;
  readonly pending?: true;
  /** True if the node is cut off: its packets to the managers are dropped. */
  readonly cut: boolean;
  /** The node's load balancer addresses, as last received from the managers. */
  readonly attached: readonly NodeLoadBalancer[];
  /** IDs of the swarm's networks that are on the node. */
  readonly networks: readonly string[];
  /** The secrets and configs assigned to the node's tasks. */
  readonly secrets: readonly Secret[];
  readonly configs: readonly Config[];
}

export interface AgentHost {
  readonly sim: Simulation;
  readonly profile: Profile;
  readonly random: Random;
  readonly containers: Containers;
  readonly images: ImageStore;
  readonly networks: NetworkController;
  readonly events: EventLog;
  readonly address: string;
  describe(): NodeDescription;
  /** Called when the node has registered with a manager. */
  registered(): void;
  /** Called before the managers' messages change anything on the machine. */
  changing(): void;
  after(delay: Micros, run: () => void): { cancel(): void };
  /** Schedules work, which takes longer on a slow machine. */
  work(delay: Micros, run: () => void): { cancel(): void };
}

export interface JoinOptions {
  readonly dispatcher: DispatcherPort;
  readonly nodeID: string;
  /** The address that the node advertises, if it differs from the machine's own. */
  readonly address?: string;
  /** Looks up a swarm network that the node joins without having a task on it, such as the ingress network. */
  readonly network?: (networkID: string) => SwarmNetwork | undefined;
  readonly precedents?: (serviceID: string) => readonly Precedent[] | undefined;
  /** Returns true if the node listens on this port for swarm traffic. */
  readonly hasPort?: (protocol: string, port: number) => boolean;
}

/**
 * A node's swarm agent: it receives assignments, runs their tasks and reports their status (ORCH-106, ORCH-124).
 * Without a session it keeps its tasks running and reports later.
 */
export class TaskAgent implements Agent, AgentContext {
  readonly #host: AgentHost;
  readonly random: Random;
  #join: JoinOptions | undefined;
  #session: Session | undefined;
  /** True from the engine's start until the node has registered with a manager. */
  #pending = false;
  #tasks = new Map<string, TaskController>();
  /** The latest status of each task that hasn't been reported to the managers yet. */
  readonly #unreported = new Map<string, TaskStatus>();
  readonly #loadBalancers = new Map<string, string>();
  /** The load balancer addresses as the managers last sent them, from which `#loadBalancers` was built. */
  #attached: readonly NodeLoadBalancer[] = [];
  readonly #addressListeners = new Set<() => void>();
  /** Networks that are on this node, with the number of tasks that use them. */
  readonly #networkUses = new Map<string, number>();
  /**
   * The network version and load balancer address with which the node last joined each network, so that it doesn't join
   * again needlessly.
   */
  readonly #joinedNetworks = new Map<string, { readonly network: SwarmNetwork; readonly loadBalancer: string }>();
  readonly #secrets = new Map<string, Secret>();
  readonly #configs = new Map<string, Config>();
  #backOff = firstBackOff;
  /** Cancels the wait for a manager. */
  #stopWaiting: (() => void) | undefined;
  #cut = false;
  readonly #attachments = new Map<string, (task: StoredTask) => void>();

  constructor(host: AgentHost) {
    this.#host = host;
    this.random = host.random;
  }

  get profile(): Profile {
    return this.#host.profile;
  }

  get containers(): Containers {
    return this.#host.containers;
  }

  get images(): ImageStore {
    return this.#host.images;
  }

  get timestamp(): string {
    return this.#host.sim.timestamp;
  }

  /** True if the agent has a session with the dispatcher. */
  get connected(): boolean {
    return this.#session !== undefined;
  }

  get pending(): boolean {
    return this.#pending;
  }

  get nodeID(): string | undefined {
    return this.#join?.nodeID;
  }

  hasPort(protocol: string, port: number): boolean {
    return this.#join?.hasPort?.(protocol, port) ?? false;
  }

  get tasks(): ReadonlyMap<string, TaskController> {
    return this.#tasks;
  }

  after(delay: Micros, run: () => void): { cancel(): void } {
    return this.#host.after(delay, run);
  }

  work(delay: Micros, run: () => void): { cancel(): void } {
    return this.#host.work(delay, run);
  }

  get state(): StoredAgent | undefined {
    if (!this.#join) return undefined;
    return {
      nodeID: this.#join.nodeID,
      connected: this.connected,
      ...(this.#pending && { pending: true }),
      cut: this.#cut,
      attached: this.#attached,
      networks: [...this.#networkUses.keys()],
      secrets: [...this.#secrets.values()],
      configs: [...this.#configs.values()],
    };
  }

  /** Restores the node's stored membership. Call this before restoring its containers and tasks. */
  restore({ pending, cut, attached, networks, secrets, configs }: StoredAgent, join: JoinOptions): void {
    this.#join = join;
    this.#pending = pending ?? false;
    this.#cut = cut;
    this.#attached = attached;
    for (const { NetworkID, Address } of attached) this.#loadBalancers.set(NetworkID, Address);
    for (const networkID of networks) this.#networkUses.set(networkID, 0);
    for (const secret of secrets) this.#secrets.set(secret.ID, secret);
    for (const config of configs) this.#configs.set(config.ID, config);
  }

  restoreTask(task: StoredTask, stored: Omit<StoredAgentTask, 'Task'>): void {
    const controller = new TaskController(this, task);
    controller.restore(stored, stored.ContainerID === undefined ? undefined : this.containers.find(stored.ContainerID));
    this.#tasks.set(task.ID, controller);
    if (stored.Status) this.#unreported.set(task.ID, stored.Status);
    if (!controller.usesNetworks) return;
    for (const { Network } of task.NetworksAttachments ?? [])
      if (!isPredefined(Network)) this.#networkUses.set(Network.ID, (this.#networkUses.get(Network.ID) ?? 0) + 1);
  }

  /**
   * Resumes pending work once everything is restored. Without a stored `session` the agent registers again. `gone`
   * lists the tasks that were being removed.
   */
  resume(session: Session | undefined, gone: ReadonlySet<string>): void {
    this.#session = session;
    this.after(0, () => {
      for (const controller of [...this.#tasks.values()]) {
        if (gone.has(controller.task.ID)) controller.remove();
        else controller.continueRestored();
      }
      this.#flush();
    });
    if (!session) this.#registerAfterBackOff();
  }

  /** Returns the request that creates a task's container. Throws the errors of `containerRequest`. */
  request(task: StoredTask): CreateRequest {
    const context = { task, nodeID: this.nodeID ?? '', description: this.#host.describe() };
    const request = containerRequest(context, this.#host.networks, this.#secrets, this.#configs, this.#host.profile);
    return withOutcome(request, this.precedent(task));
  }

  precedent(task: StoredTask): Precedent | undefined {
    return precedentFor(task, this.#join?.precedents?.(task.ServiceID ?? ''));
  }

  join(options: JoinOptions): void {
    this.#join = options;
    this.#backOff = firstBackOff;
    this.#register();
  }

  /** Leaves the swarm and removes its containers and networks from the node (CTRL-24). */
  leave(): void {
    this.#stopWaiting?.();
    const session = this.#session;
    this.#session = undefined;
    this.#pending = false;
    this.#join = undefined;
    // Copy the IDs first: a dropped task may release its network while its container is still connected.
    const networkIDs = [...this.#networkUses.keys()];
    for (const controller of [...this.#tasks.values()]) controller.drop();
    this.#tasks.clear();
    this.#unreported.clear();
    this.#loadBalancers.clear();
    this.#attached = [];
    this.#networkUses.clear();
    this.#joinedNetworks.clear();
    // Killed containers need a moment to leave their networks.
    this.after(10 * millisecond, () => {
      for (const networkID of networkIDs) if (!this.#networkUses.has(networkID)) this.#leaveNetwork(networkID);
    });
    this.#secrets.clear();
    this.#configs.clear();
    session?.close();
  }

  /** Detaches all tasks from their containers when the engine shuts down cleanly (ORCH-109). */
  giveUpContainers(): void {
    for (const controller of this.#tasks.values()) controller.giveUpContainer();
  }

  /** Stops and removes the tasks' containers when the node forces a new cluster (CTRL-9). */
  endContainers(): void {
    for (const controller of this.#tasks.values()) controller.endContainer();
  }

  /** Blocks or unblocks packets to the managers. Status reports are queued meanwhile (ORCH-106). */
  cutOff(cut: boolean): void {
    this.#cut = cut;
    if (!cut) this.#flush();
  }

  /** Drops the session after a power cut, without notifying the managers. */
  powerCut(): void {
    this.#stopWaiting?.();
    this.#pending = true;
    this.#session = undefined;
    this.#joinedNetworks.clear();
    for (const controller of this.#tasks.values()) controller.forgetOperations();
  }

  /** Reports the tasks' status and registers again. Call this once the containers are restored after a power cut. */
  powerBack(): void {
    for (const container of this.containers.list()) {
      if (container.task && this.#tasks.get(container.task.taskID)?.container !== container)
        this.containers.remove(container, { force: true, volumes: true }, () => {});
    }
    for (const controller of [...this.#tasks.values()]) controller.resume();
    this.#backOff = firstBackOff;
    if (this.#join) this.after(this.random.integer(1_000, 3_000) * millisecond, () => this.#register());
  }

  /** Sends the node's changed description at the agent's next poll, which is every 20 seconds. */
  describeAgain(): void {
    this.after(this.random.integer(0, 20_000) * millisecond, () => {
      if (this.#session) this.#join?.dispatcher.describe(this.#join.nodeID, this.#host.describe());
    });
  }

  #register(): void {
    const join = this.#join;
    if (!join || this.#session) return;
    try {
      this.#session = join.dispatcher.register(
        join.nodeID,
        this.#host.describe(),
        join.address ?? this.#host.address,
        this,
      );
    } catch {
      // Every failure is retried: no leader, a rate limit or an unreachable manager (CTRL-32).
      this.#whenManagerIsBack(join);
      return;
    }
    // A restarted engine has lost its overlays, and there may be no task to recreate the ingress network.
    if (this.#pending) for (const { NetworkID } of this.#attached) this.#joinIfIngress(NetworkID);
    this.#pending = false;
    this.#backOff = firstBackOff;
    // Report every status again, since the managers may have missed some.
    for (const controller of this.#tasks.values()) this.#unreported.set(controller.task.ID, controller.status);
    this.#flush();
    this.#host.registered();
  }

  /**
   * Skips registration attempts that are bound to fail, so a long wait costs nothing. Once a manager is back, the next
   * attempt follows the usual back-off.
   */
  #whenManagerIsBack({ dispatcher, nodeID }: JoinOptions): void {
    const { sim } = this.#host;
    const since = sim.now;
    this.#stopWaiting?.();
    this.#stopWaiting = dispatcher.awaitManager(nodeID, () => {
      this.#stopWaiting = undefined;
      // Approximates the skipped retries: each back-off is about as long as all earlier ones together, and the manager
      // comes back at a random point within the current one.
      const pause = Math.min(longestBackOff, Math.max(this.#backOff, sim.now - since));
      this.after(this.random.integer(0, pause), () => this.#register());
    });
    if (!this.#stopWaiting) this.#registerAfterBackOff();
  }

  #registerAfterBackOff(): void {
    const most = this.#backOff;
    this.#backOff = Math.min(longestBackOff, most * 2);
    this.after(this.random.integer(Math.floor(most / 2), most), () => this.#register());
  }

  sessionEnded(_reason: string): void {
    this.#host.changing();
    if (!this.#session) return;
    this.#session = undefined;
    this.#registerAfterBackOff();
  }

  nodeChanged(node: StoredNode): void {
    this.#host.changing();
    const attached = node.Attachments ?? noAttachments;
    // Process only the difference: a node may be on many networks, but usually only one is added or removed.
    const { went, came } = listDifference(this.#attached, attached);
    this.#attached = attached;
    let changed = false;
    for (const { NetworkID } of went) this.#loadBalancers.delete(NetworkID);
    for (const { NetworkID, Address } of came) {
      this.#loadBalancers.set(NetworkID, Address);
      if (went.some((address) => address.NetworkID === NetworkID && address.Address === Address)) continue;
      changed = true;
      this.#joinIfIngress(NetworkID);
    }
    for (const { NetworkID } of went) {
      if (!this.#loadBalancers.has(NetworkID) && this.#networkUses.get(NetworkID) === 0) this.#leaveNetwork(NetworkID);
    }
    if (changed) for (const listener of [...this.#addressListeners]) listener();
  }

  assign({ type, update, remove, secrets, configs }: Assignments): void {
    this.#host.changing();
    if (type === 'complete') {
      this.#secrets.clear();
      this.#configs.clear();
    }
    // Drop the secrets and configs of updated tasks, since the managers resend those that still exist.
    for (const { Spec } of this.#secrets.size + this.#configs.size > 0 ? update : []) {
      for (const { SecretID } of Spec.ContainerSpec?.Secrets ?? []) this.#secrets.delete(SecretID);
      for (const { ConfigID } of Spec.ContainerSpec?.Configs ?? []) this.#configs.delete(ConfigID);
    }
    for (const secret of secrets) this.#secrets.set(secret.ID, secret);
    for (const config of configs) this.#configs.set(config.ID, config);
    if (type === 'complete') {
      const given = new Set(update.map((task) => task.ID));
      for (const [taskID, controller] of [...this.#tasks]) if (!given.has(taskID)) controller.remove();
    }
    for (const task of update) {
      let controller = this.#tasks.get(task.ID);
      if (!controller) {
        controller = new TaskController(this, task);
        this.#tasks.set(task.ID, controller);
      }
      controller.update(task);
    }
    for (const taskID of remove) this.#tasks.get(taskID)?.remove();
  }

  loadBalancer(networkID: string): string | undefined {
    return this.#loadBalancers.get(networkID);
  }

  onAddresses(listener: () => void): () => void {
    this.#addressListeners.add(listener);
    return () => this.#addressListeners.delete(listener);
  }

  useNetwork(network: SwarmNetwork): void {
    this.#joinNetwork(network);
    this.#networkUses.set(network.ID, (this.#networkUses.get(network.ID) ?? 0) + 1);
  }

  /** Joins a network if it is the ingress network. If its subnet is taken, the node runs without ingress. */
  #joinIfIngress(networkID: string): void {
    const network = this.#join?.network?.(networkID);
    if (!network?.Spec.Ingress) return;
    try {
      this.#joinNetwork(network);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
    }
  }

  #joinNetwork(network: SwarmNetwork): void {
    const loadBalancer = this.#loadBalancers.get(network.ID) ?? '';
    const before = this.#joinedNetworks.get(network.ID);
    if (before?.network === network && before.loadBalancer === loadBalancer) return;
    const local = toLocalNetwork(network);
    const present = before !== undefined || this.#host.networks.findNetwork(network.ID) !== undefined;
    this.#host.networks.joinOverlay(local, loadBalancer);
    this.#joinedNetworks.set(network.ID, { network, loadBalancer });
    if (!this.#networkUses.has(network.ID)) this.#networkUses.set(network.ID, 0);
    if (!present) this.#host.events.emit('network', 'create', network.ID, { name: local.name, type: local.driver });
  }

  releaseNetwork(networkID: string): void {
    const uses = (this.#networkUses.get(networkID) ?? 0) - 1;
    if (uses < 0) return;
    this.#networkUses.set(networkID, uses);
    if (uses === 0 && !this.#loadBalancers.has(networkID)) this.#leaveNetwork(networkID);
  }

  removeNetwork({ ID, Spec }: SwarmNetwork): void {
    if (Spec.Ingress || this.#host.networks.hasContainers(ID) || this.#awaitsContainer(ID)) return;
    this.#deleteNetwork(ID);
  }

  /** Returns true if a standalone container has an attachment to the network, and so may be about to connect. */
  #awaitsContainer(networkID: string): boolean {
    return [...this.#tasks.values()].some(
      ({ task, usesNetworks }) =>
        usesNetworks &&
        task.Spec.NetworkAttachmentSpec &&
        task.NetworksAttachments?.some(({ Network }) => Network.ID === networkID),
    );
  }

  restoreNetwork(network: SwarmNetwork): void {
    if (!this.#joinedNetworks.has(network.ID)) this.#joinNetwork(network);
  }

  #leaveNetwork(networkID: string): void {
    this.#networkUses.delete(networkID);
    this.#deleteNetwork(networkID);
  }

  #deleteNetwork(networkID: string): void {
    this.#joinedNetworks.delete(networkID);
    const local = this.#host.networks.findNetwork(networkID);
    if (!local) return;
    this.#host.networks.leaveOverlay(networkID);
    if (!this.#host.networks.findNetwork(networkID)) {
      this.#host.events.emit('network', 'destroy', networkID, { name: local.name, type: local.driver });
    }
  }

  createContainer(task: StoredTask): Container {
    return this.containers.create(this.request(task));
  }

  /** Calls `listener` when an attachment task is running. Returns a function that unsubscribes. */
  awaitAttachment(taskID: string, listener: (task: StoredTask) => void): () => void {
    const controller = this.#tasks.get(taskID);
    if (controller?.status.State === 'running') listener(controller.task);
    else this.#attachments.set(taskID, listener);
    return () => this.#attachments.delete(taskID);
  }

  attachmentReady(task: StoredTask): void {
    const listener = this.#attachments.get(task.ID);
    this.#attachments.delete(task.ID);
    listener?.(task);
  }

  report(taskID: string, status: TaskStatus): void {
    if (this.#session && !this.#cut) this.#session.report([{ taskID, status }]);
    else this.#unreported.set(taskID, status);
  }

  #flush(): void {
    if (!this.#session || this.#cut || this.#unreported.size === 0) return;
    const reports = [...this.#unreported].map(([taskID, status]) => ({ taskID, status }));
    this.#unreported.clear();
    this.#session.report(reports);
  }

  removed(controller: TaskController): void {
    const { ID, NetworksAttachments = [] } = controller.task;
    if (this.#tasks.get(ID) === controller) this.#tasks.delete(ID);
    this.#unreported.delete(ID);
    for (const { Network } of NetworksAttachments) {
      if (this.#networkUses.get(Network.ID) === 0 && !Network.Spec.Ingress) this.#leaveNetwork(Network.ID);
    }
  }

  taskExited(container: Container): void {
    const controller = container.task && this.#tasks.get(container.task.taskID);
    if (controller?.container === container) controller.exited(container.exitCode);
  }

  healthChanged(container: Container, status: 'starting' | 'healthy' | 'unhealthy'): void {
    if (container.task) this.#tasks.get(container.task.taskID)?.healthChanged(status);
  }
}
