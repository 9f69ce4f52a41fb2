import type { Profile, SwarmNetwork, TaskStatus, Timestamp } from '../../../api';
import type { Micros, Random } from '../../runtime';
import type { StoredTask } from '../../swarm/objects';
import type { Precedent } from '../../swarm/precedent';
import type { Container } from '../containers/container';
import type { Containers } from '../containers/containers';
import type { ImageStore } from '../images/image-store';
import type { TaskController } from './task-controller';

export interface AgentContext {
  readonly profile: Profile;
  readonly timestamp: Timestamp;
  readonly random: Random;
  readonly containers: Containers;
  readonly images: ImageStore;
  after(delay: Micros, run: () => void): { cancel(): void };
  /** Schedules work, which takes longer on a slow machine. */
  work(delay: Micros, run: () => void): { cancel(): void };
  /** Returns the node's load balancer address on a network as a CIDR, or undefined if it has none yet (ALLOC-42). */
  loadBalancer(networkID: string): string | undefined;
  /** Subscribes to changes of the load balancer addresses. Returns a function that unsubscribes. */
  onAddresses(listener: () => void): () => void;
  /** Creates a network on the node if necessary, and counts one more task that uses it (ALLOC-46). */
  useNetwork(network: SwarmNetwork): void;
  releaseNetwork(networkID: string): void;
  /** Removes a network from the node unless a container is connected, even if a task has prepared it (ORCH-125). */
  removeNetwork(network: SwarmNetwork): void;
  /** Creates a network again that was removed after a task had prepared it. */
  restoreNetwork(network: SwarmNetwork): void;
  /** In a simulated copy of a real swarm, returns the outcome that a task like this one had in the real swarm. */
  precedent(task: StoredTask): Precedent | undefined;
  createContainer(task: StoredTask): Container;
  /** Called when the network attachment of a standalone container is ready (ALLOC-45). */
  attachmentReady(task: StoredTask): void;
  report(taskID: string, status: TaskStatus): void;
  removed(controller: TaskController): void;
}
