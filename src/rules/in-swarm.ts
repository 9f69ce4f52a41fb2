// The signatures of the rules about a running swarm. A rule finds only its own cause, and the runner adds the code.
import type { Service } from '../api';
import type { RemovedSite, RepeatedError } from '../observation/logged-errors';
import type { Observation } from '../observation/observation';
import type { ProbedNetwork } from '../observation/probed';
import type { ServiceView } from '../observation/slots';
import type { ServiceProblem, SwarmProblem } from '../observation/swarm-problem';
import type { ClusterView } from '../stack/checks/cluster/cluster-view';
import type { PlainContainer } from '../stack/checks/cluster/manager-facts';

/** The parts of a swarm, the foundation first. A fault in one part may explain those in later ones, so it comes first. */
export const layers = [
  'managers',
  'nodes',
  'gossip',
  'tunnels',
  'engines',
  'networks',
  'names',
  'containers',
  'programs',
  'scheduling',
  'replicas',
  'updates',
  'applications',
] as const;

/** An observation with the objects that only doctor's full report reads. */
export type ExaminedSwarm = Observation &
  Pick<ClusterView, 'configs' | 'volumes' | 'nodeVolumes' | 'onManager' | 'images'>;

/** What a rule gets beside the swarm. It holds the facts whose readers `check` must not load. */
export interface SwarmScope {
  /** The examined services. */
  readonly services: readonly Service[];
  /** The time at which the root certificate expires, in milliseconds since 1970. */
  readonly rootExpiry?: number | undefined;
}

export interface ReportScope extends SwarmScope {
  /** The connections that a copy has tried. */
  readonly tried: readonly {
    readonly kind: string;
    readonly code?: string | undefined;
    readonly service: string;
    readonly host: string;
    readonly leadsTo?: readonly string[] | undefined;
  }[];
  /** The worst repeated error of each service, unless it belongs to a connection. */
  readonly errors?: readonly RepeatedError[] | undefined;
  readonly removedSites?: readonly RemovedSite[] | undefined;
  /** The proxies through which requests from outside arrive. */
  readonly proxies: { readonly containers: readonly PlainContainer[]; readonly services: readonly Service[] };
  /** The first problem about failing tasks, by the ID of its service. */
  readonly failures: ReadonlyMap<string, SwarmProblem>;
  /** Returns the services that a service's health check or command waits for. Absent if the specs couldn't be read. */
  readonly awaitedBy?: ((service: Service) => Service[]) | undefined;
}

export interface Sign extends Omit<SwarmProblem, 'code'> {
  /** The diagnosed problems that this one explains. It replaces them, and comes first in the report. */
  readonly explains?: readonly SwarmProblem[];
}

export interface Symptom extends Omit<ServiceProblem, 'code' | 'subject' | 'serviceIDs'> {
  /** The problem of an earlier layer whose place this one takes. */
  readonly replaces?: ServiceProblem | undefined;
  /** True if it doesn't tell why tasks end, so that the other symptoms of its layer come first. */
  readonly isVague?: true;
  /** True if it counts only as long as no other cause of its layer explains the failure. */
  readonly isFallback?: true;
  /** The words of the engine or of the program, in which the runner looks for the error texts of all causes. */
  readonly error?: string | undefined;
}

export type SwarmRule<Scope = SwarmScope> = (swarm: ExaminedSwarm, scope: Scope) => Sign[];

/** How a running swarm shows a cause. */
export interface SwarmRules {
  /** Orders the rules. The default is the last layer, and the list of causes decides within a layer. */
  readonly layer?: (typeof layers)[number];
  /** Runs in every diagnosis. */
  readonly inSwarm?: SwarmRule;
  /** Runs only in doctor's full report, after the diagnosis. */
  readonly inReport?: SwarmRule<ReportScope>;
  /** Judges a diagnosed problem of this cause again, with the facts of the full report. */
  readonly reconsider?: (problem: SwarmProblem, swarm: ExaminedSwarm, scope: ReportScope) => SwarmProblem;
  /**
   * Runs whenever a view or a trial asks for a service's state, so it has to be quick for a sound service. `earlier`
   * has the problems of the earlier layers, the worst first.
   */
  readonly inTasks?: (view: ServiceView, earlier: readonly ServiceProblem[]) => Symptom[];
  /** Runs on the results of a network probe. */
  readonly inProbe?: (probed: ProbedNetwork) => Sign[];
  /** True if the program ends or is stopped after its start, which may cease once a dependency is ready. */
  readonly isCrash?: true;
}
