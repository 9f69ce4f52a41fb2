import type { Config, NetworkResource, Node, Secret, Service, Task } from '../../../api';
import type { VolumeSummary } from '../../../client/engine-client';
import type { UnseenNode } from '../../../observation/observation';
import type { ImageRecord } from '../../../simulation/daemon/images/records';
import type { ManagerFacts } from './manager-facts';

/** Data that the API shows only for the queried manager, and not for other nodes. */
export interface ManagerView {
  readonly nodeID: string;
  /** The host ports of the manager's standalone containers. Absent if they couldn't be read. */
  readonly ports?: readonly { readonly container: string; readonly port: number; readonly protocol: string }[];
}

/** The known state of a stack's target cluster, in the Engine API's shapes. An absent field means unknown. */
export interface ClusterView {
  /** The engine version of the managers. */
  readonly engine?: string;
  /** The oldest API version that the queried manager accepts. */
  readonly minApiVersion?: string;
  readonly nodes?: readonly Node[];
  readonly services?: readonly Service[];
  /** Networks with the scope `local` belong to the queried manager. */
  readonly networks?: readonly NetworkResource[];
  readonly secrets?: readonly Secret[];
  readonly configs?: readonly Config[];
  /** The configs that record releases. They are not among `configs`, and a snapshot has none. */
  readonly records?: readonly (Pick<Config, 'Spec'> & Partial<Config>)[] | undefined;
  readonly tasks?: readonly Task[];
  /** True for snapshots from earlier releases, which hold only the tasks that are meant to run. */
  readonly lacksHistory?: boolean;
  /** The engine's time when the swarm was read. */
  readonly time?: string;
  /** The volumes of the queried manager. */
  readonly volumes?: readonly VolumeSummary[];
  /** The volumes of the nodes that were asked and have answered, by node ID. No snapshot has them. */
  readonly nodeVolumes?: ReadonlyMap<string, readonly VolumeSummary[]> | undefined;
  readonly unseen?: readonly UnseenNode[] | undefined;
  readonly manager?: ManagerView;
  /** Only a trial reads these facts. */
  readonly onManager?: ManagerFacts | undefined;
  /** The configurations of the queried manager's images. */
  readonly images?: readonly ImageRecord[] | undefined;
  /** The address ranges from which new overlay networks get their subnets, and the size of each subnet. */
  readonly addressPool?: { readonly ranges: readonly string[]; readonly size: number };
  /** Fingerprints of the configs' contents by config name, for snapshots that omit the contents. */
  readonly fingerprints?: Readonly<Record<string, string>>;
}
