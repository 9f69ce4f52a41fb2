import type { Config, NetworkResource, Node, Secret, Service, Task } from '../../../api';
import type { VolumeSummary } from '../../../client/engine-client';

/** The parts of a swarm that only the manager that was asked shows of itself. */
export interface ManagerView {
  readonly nodeID: string;
  /** The host ports of its containers that aren't tasks. Absent if they couldn't be read. */
  readonly ports?: readonly { readonly container: string; readonly port: number; readonly protocol: string }[];
}

/** What is known of the cluster that a stack is for, as the Engine API shows it. What is left out is not known. */
export interface ClusterView {
  /** Version of the managers' engine. */
  readonly engine?: string;
  readonly nodes?: readonly Node[];
  readonly services?: readonly Service[];
  /** Those with the scope `local` belong to the manager that was asked. */
  readonly networks?: readonly NetworkResource[];
  readonly secrets?: readonly Secret[];
  readonly configs?: readonly Config[];
  readonly tasks?: readonly Task[];
  /** Snapshots of earlier releases have only the tasks that are meant to run. */
  readonly lacksHistory?: boolean;
  /** The engine's time when the swarm was read. */
  readonly time?: string;
  /** The volumes of the manager that was asked. */
  readonly volumes?: readonly VolumeSummary[];
  readonly manager?: ManagerView;
  /** The ranges from which new overlay networks get subnets of this size. */
  readonly addressPool?: { readonly ranges: readonly string[]; readonly size: number };
  /** Of the contents of configs by their names, where the contents are left out. */
  readonly fingerprints?: Readonly<Record<string, string>>;
}
