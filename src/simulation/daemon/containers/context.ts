import type { Architecture, Profile } from '../../../api';
import type { DaemonError } from '../../../api/errors';
import type { NetworkController } from '../../network/libnetwork';
import type { Micros, Random, Simulation } from '../../runtime';
import type { Input } from '../../unix';
import type { FileSystem } from '../../unix/files/file-system';
import type { EventLog } from '../events/event-log';
import type { ImageStore } from '../images/image-store';
import type { VolumeStore } from '../volumes/volume-store';
import type { Wire } from '../wire';
import type { Container } from './container';
import type { HealthStatus } from './health';
import type { Networking } from './network/networking';

export interface ContainerContext {
  readonly sim: Simulation;
  readonly random: Random;
  readonly profile: Profile;
  readonly hostname: string;
  readonly machineName: string;
  /** True for a VirtualBox machine with a NAT interface; see `LabAddNode`. */
  readonly hasNat: boolean;
  readonly architecture: Architecture;
  readonly cpus: number;
  /** The machine's memory in bytes. */
  readonly memory: number;
  readonly images: ImageStore;
  readonly volumes: VolumeStore;
  readonly events: EventLog;
  readonly networks: NetworkController;
  readonly networking: Networking;
  readonly wire: Wire;
  readonly hostFiles: FileSystem;
  /** Host folders whose content is unknown. */
  readonly assumedPaths: readonly string[];
  /** The logging drivers in addition to the built-in ones. */
  readonly logDrivers: ReadonlySet<string>;
  /** The containers whose health checks are forced to fail. */
  readonly unhealthy: Set<string>;
  /** Called before the machine's state changes by itself, rather than through a client's request. */
  changing(): void;
  /** Sets a timer that a power cut cancels. */
  after(delay: Micros, run: () => void): { cancel(): void };
  work(delay: Micros, run: () => void): { cancel(): void };
  /** Returns the host's address on the default bridge. */
  hostGateway(): string;
  /** Returns true if the machine's servers can listen on an address. */
  ownsAddress(address: string): boolean;
  /** Returns true if the swarm, its routing mesh or a server on the host uses the port. */
  ingressPort(protocol: 'tcp' | 'udp' | 'sctp', port: number): boolean;
  /**
   * Attaches a standalone container to its attachable swarm networks, and calls `then` with its addresses (ALLOC-45).
   */
  withAttachments(
    container: Container,
    then: (error: DaemonError | undefined, addresses: ReadonlyMap<string, string>) => void,
  ): void;
  detachAll(container: Container): void;
  /** Called when a task's container has exited, before the container's own exit listeners. */
  taskExited(container: Container): void;
  healthChanged(container: Container, status: HealthStatus): void;
  endExecs(container: Container): void;
  /** Returns the standard input that clients send to a container. */
  inputOf(container: Container): Input;
}
