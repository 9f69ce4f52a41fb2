import type { LabFaultRequest, LabPlane, ProfileName, UpdateState } from '../../../api';
import type { ClusterView } from '../../../stack/checks';
import type { Place } from '../../../stack/yaml/reader';

/** A scenario file (`*.swarmtest.yml`): a cluster, stacks, and tests that each start with a fresh cluster. */
export interface ScenarioFile {
  readonly cluster: ScenarioCluster;
  readonly tests: readonly ScenarioTest[];
}

export interface ScenarioCluster {
  /** The number of machines, or their descriptions as in the cluster file of `swarmscope check`. */
  readonly nodes: number | NonNullable<ClusterView['nodes']>;
  readonly managers: number;
  /** True if the file describes no machines, so that they are derived from its stacks. */
  readonly isAssumed?: boolean;
  readonly profile: ProfileName;
  readonly seed: number;
}

export interface ScenarioTest {
  readonly name: string;
  readonly place: Place;
  /** The expectations that must keep holding from the moment each is first true. */
  readonly always: readonly Expectation[];
  readonly steps: readonly Step[];
}

export interface Step {
  readonly place: Place;
  readonly action: Action;
  /** The milliseconds that the step may take, or that an expectation may need to become true. */
  readonly within?: number;
  /** The milliseconds for which the expectations must keep holding afterwards. */
  readonly during?: number;
}

export type Action =
  /** Deploys stack files. Waits until all services have settled, unless `detach` is set. */
  | {
      readonly do: 'deploy';
      readonly stack: string;
      readonly files: readonly string[];
      readonly env: Readonly<Record<string, string>>;
      readonly prune: boolean;
      readonly detach: boolean;
    }
  | { readonly do: 'remove'; readonly stack: string }
  | { readonly do: 'scale'; readonly services: Readonly<Record<string, number>>; readonly detach: boolean }
  | { readonly do: 'update'; readonly service: string; readonly change: ServiceChange; readonly detach: boolean }
  | { readonly do: 'rollback'; readonly service: string; readonly detach: boolean }
  | {
      readonly do: 'availability';
      readonly nodes: readonly string[];
      readonly availability: 'active' | 'pause' | 'drain';
    }
  | { readonly do: 'label'; readonly node: string; readonly labels: Readonly<Record<string, string>> }
  /** Powers off a node, or crashes a task (`web.2`) or all tasks of a service. */
  | { readonly do: 'kill'; readonly targets: readonly string[] }
  | { readonly do: 'start'; readonly nodes: readonly string[] }
  | { readonly do: 'cut'; readonly nodes: readonly string[]; readonly plane?: LabPlane }
  | { readonly do: 'break'; readonly fault: LabFaultRequest }
  /** Crashes tasks, while one node or all nodes keep the tasks' stale DNS records. */
  | { readonly do: 'stale'; readonly task: string; readonly node?: string }
  | { readonly do: 'heal' }
  | { readonly do: 'wait'; readonly milliseconds: number }
  | { readonly do: 'expect'; readonly expectations: readonly Expectation[] };

/** The changes of an update. Absent fields keep their values. */
export interface ServiceChange {
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly force?: boolean;
  readonly order?: 'stop-first' | 'start-first';
  readonly parallelism?: number;
  /** The update delay, in milliseconds. */
  readonly delay?: number;
}

/** A number to compare with: `3`, `>= 2`, `< 5`. */
export interface Amount {
  readonly relation: '=' | '>=' | '<=' | '>' | '<';
  readonly number: number;
}

/** The `kind` of a problem that the network trace must show, or `none`. */
type Cause = string;

export type Expectation = { readonly place: Place } & (
  | { readonly check: 'running'; readonly service: string; readonly amount: Amount }
  /** The number of nodes on which a service's tasks run. */
  | { readonly check: 'nodes'; readonly service: string; readonly amount: Amount }
  /** The number of tasks that wait for a node, in one service or in all. */
  | { readonly check: 'pending'; readonly service?: string; readonly amount: Amount }
  | { readonly check: 'update'; readonly service: string; readonly state: UpdateState }
  /**
   * A lookup from every running task of `from`, or from the container of that name. `to` is a service, an address or
   * `nothing`; if absent, any address passes. `addresses` is the expected number of addresses.
   */
  | {
      readonly check: 'resolves';
      readonly from: string;
      readonly name: string;
      readonly to?: string;
      readonly addresses?: Amount;
      readonly cause?: Cause;
    }
  /**
   * A request from every running task of `from`, or from outside the cluster. Without `status`, any status below 400
   * passes.
   */
  | {
      readonly check: 'request';
      readonly from?: string;
      readonly url: string;
      readonly status?: number;
      /** True if the request must get no answer. */
      readonly fails?: boolean;
      /** The milliseconds for which the connection is idle before the request. */
      readonly idle?: number;
      readonly cause?: Cause;
    }
  /** All running tasks of a service use an image, a secret, a config, a network or a volume of this name. */
  | { readonly check: 'uses'; readonly service: string; readonly name: string }
  | { readonly check: 'node'; readonly node: string; readonly state: (typeof nodeStates)[number] }
  /** Expects that enough managers are online to elect a leader, or that too few are. */
  | { readonly check: 'quorum'; readonly has: boolean }
  /** An engine has an object of this name, or none has. */
  | { readonly check: 'object'; readonly kind: ObjectKind; readonly name: string; readonly exists: boolean }
  /** A simulated fault of this kind is active. With `none`, no fault is. */
  | { readonly check: 'fault'; readonly kind: string }
);

/** The objects of an engine that exist without swarm mode too. */
export const objectKinds = ['container', 'image', 'network', 'volume'] as const;
export type ObjectKind = (typeof objectKinds)[number];

/** The states, availabilities and roles that a test can expect of a node. */
export const nodeStates = [
  'off',
  'ready',
  'down',
  'active',
  'pause',
  'drain',
  'worker',
  'manager',
  'leader',
  'reachable',
] as const;
