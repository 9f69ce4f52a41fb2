import type { LabFaultRequest, LabPlane, ProfileName, UpdateState } from '../../api';
import type { ClusterView } from '../checks';

/** Offsets into the text of the scenario file. */
export interface Place {
  readonly start: number;
  readonly end: number;
}

/** A scenario file (`*.swarmtest.yml`): a cluster, stacks, and tests that each begin with that cluster anew. */
export interface ScenarioFile {
  readonly cluster: ScenarioCluster;
  readonly tests: readonly ScenarioTest[];
}

export interface ScenarioCluster {
  /** How many machines, or each of them as in the cluster file of `swarmscope check`. */
  readonly nodes: number | NonNullable<ClusterView['nodes']>;
  readonly managers: number;
  /** The file describes no machines: there are those that its stacks expect. */
  readonly isAssumed?: boolean;
  readonly profile: ProfileName;
  readonly seed: number;
}

export interface ScenarioTest {
  readonly name: string;
  readonly place: Place;
  /** Hold from when each of them is first true until the end. */
  readonly always: readonly Expectation[];
  readonly steps: readonly Step[];
}

export interface Step {
  readonly place: Place;
  readonly action: Action;
  /** Milliseconds: how long the step may take, or an expectation may need to come true. */
  readonly within?: number;
  /** Milliseconds for which expectations must then stay true. */
  readonly during?: number;
}

export type Action =
  /** Deploys stack files and waits until all services are at rest; `detach`: goes on at once. */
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
  /** A node loses its power; a task (`web.2`), or all tasks of a service, end with an error. */
  | { readonly do: 'kill'; readonly targets: readonly string[] }
  | { readonly do: 'start'; readonly nodes: readonly string[] }
  | { readonly do: 'cut'; readonly nodes: readonly string[]; readonly plane?: LabPlane }
  | { readonly do: 'break'; readonly fault: LabFaultRequest }
  /** As `kill` for tasks, while a node or all nodes keep their records. */
  | { readonly do: 'stale'; readonly task: string; readonly node?: string }
  | { readonly do: 'heal' }
  | { readonly do: 'wait'; readonly milliseconds: number }
  | { readonly do: 'expect'; readonly expectations: readonly Expectation[] };

/** What an update changes; what is absent stays. */
export interface ServiceChange {
  readonly image?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly force?: boolean;
  readonly order?: 'stop-first' | 'start-first';
  readonly parallelism?: number;
  /** Milliseconds. */
  readonly delay?: number;
}

/** A number to compare with: `3`, `>= 2`, `< 5`. */
export interface Amount {
  readonly relation: '=' | '>=' | '<=' | '>' | '<';
  readonly number: number;
}

/** The `kind` of a trouble that the trace must have, or `none`. */
type Cause = string;

export type Expectation = { readonly place: Place } & (
  | { readonly check: 'running'; readonly service: string; readonly amount: Amount }
  /** On how many nodes a service's tasks run. */
  | { readonly check: 'nodes'; readonly service: string; readonly amount: Amount }
  /** Tasks that wait for a node, of one service or of all. */
  | { readonly check: 'pending'; readonly service?: string; readonly amount: Amount }
  | { readonly check: 'update'; readonly service: string; readonly state: UpdateState }
  /**
   * From every running task of `from`. `to`: a service, an address, or `nothing`; anything when absent. `addresses`: how many
   * are in the answer.
   */
  | {
      readonly check: 'resolves';
      readonly from: string;
      readonly name: string;
      readonly to?: string;
      readonly addresses?: Amount;
      readonly cause?: Cause;
    }
  /** From every running task of `from`, or from outside of the cluster. `status`: anything below 400 when absent. */
  | {
      readonly check: 'request';
      readonly from?: string;
      readonly url: string;
      readonly status?: number;
      /** It gets no answer. */
      readonly fails?: boolean;
      /** Milliseconds for which its connection was silent before it. */
      readonly idle?: number;
      readonly cause?: Cause;
    }
  /** All running tasks of a service use an image, a secret, a config, a network or a volume of this name. */
  | { readonly check: 'uses'; readonly service: string; readonly name: string }
  | { readonly check: 'node'; readonly node: string; readonly state: (typeof nodeStates)[number] }
  /** Whether enough managers are online to have a leader. */
  | { readonly check: 'quorum'; readonly has: boolean }
);

/** What a node can be: its state, its availability, its role. */
export const nodeStates = ['ready', 'down', 'active', 'pause', 'drain', 'worker', 'manager', 'leader'] as const;

/** Something in a scenario file that cannot be understood. */
export interface ScenarioProblem {
  readonly place: Place;
  readonly message: string;
}
