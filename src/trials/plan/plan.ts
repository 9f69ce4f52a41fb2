import type { DnsHop } from '../../api';
import type { Quorum } from '../../observation/quorum';
import type { PlannedRollout } from '../../observation/rollout';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import type { Assumption } from '../complete/fitting/assumption';
import type { MissingInputs } from '../complete/fitting/complete-stack';
import type { ComparedConnections } from '../connections/compare';
import type { MapService } from '../connections/map/connection-map';
import type { WaitingTask } from '../copy/waiting-tasks';
import type { ObjectChange } from './changes';
import type { PlanPlaces } from './places';
import type { ServicePlan } from './services';

/**
 * The facts of a trial: the predicted effects of a deployment, or of any other change, as plain data. Times are
 * milliseconds since the change began.
 */
export interface Plan {
  /** The stack's name. It is empty for a change that is no deployment. */
  readonly stack: string;
  /**
   * The error with which the docker command or the engine would reject the deployment. Earlier steps would still take
   * effect.
   */
  readonly refusal?: string | undefined;
  /** Consequences of a refusal in the middle of the deployment, and advice. */
  readonly refusalNotes?: readonly string[];
  /** True if Docker refuses one of the plan's example values, so that the plan knows nothing about the deployment. */
  readonly isUntried?: boolean;
  /** The error with which the copy has rejected the stack's earlier form, so that it didn't run before the change. */
  readonly earlierRefusal?: string | undefined;
  /** The managers' quorum before and after the change, if the change affects it. */
  readonly quorum?: { readonly before: Quorum; readonly after: Quorum };
  /** True if the node that the client is connected to stops being a manager, and so can no longer show the swarm. */
  readonly losesManager?: boolean;
  readonly objects: readonly ObjectChange[];
  /** The plan for each service; absent if the deployment is rejected before the trial. */
  readonly services?: readonly ServicePlan[];
  /** The rollout of each affected service, with all its tasks. */
  readonly rollouts: readonly PlannedRollout[];
  readonly pending: readonly WaitingTask[];
  /** The time at which all services settled, if they did. */
  readonly settledAt?: number;
  /** The assumed prerequisites. Nothing is assumed for a cluster that the caller passed. */
  readonly assumptions?: readonly Assumption[];
  /** Images without a description, which are assumed to work. */
  readonly assumedImages?: readonly string[];
  /** Suggested popular images for undescribed or missing images that look like typos. */
  readonly meantImages?: Readonly<Record<string, string>>;
  /** Variables and files that the user must supply. If any are missing, no trial runs. */
  readonly missing?: MissingInputs;
  /** The connections of the stack, and those of other stacks that it changes, with the services at their ends. */
  readonly compared?: PlannedConnections | undefined;
  /** The answers of *Ask DNS* and the targets of links, for the editor's page. */
  readonly lookups?: readonly PlannedLookup[];
  readonly places?: PlanPlaces;
}

/** The facts of a trial, with the problems of its tasks and its change. Those of its connections follow from the facts. */
export interface TriedPlan {
  readonly plan: Plan;
  readonly problems: readonly Problem[];
}

/** The facts of a trial and its judged problems, as reports and pages draw them. */
export interface JudgedPlan extends Plan {
  readonly judgements: readonly Judgement[];
}

export type PlannedConnections = ComparedConnections & { readonly services: readonly MapService[] };

export const emptyFacts = (stack: string): Plan => ({ stack, objects: [], rollouts: [], pending: [] });

export const emptyPlan = (stack: string): JudgedPlan => ({ ...emptyFacts(stack), judgements: [] });

export interface PlannedLookup {
  /** The client's service. */
  readonly from: string;
  readonly name: string;
  /** The services that own the answer's addresses. */
  readonly services: readonly string[];
  /** The search through the client's networks. The other steps have addresses and times that the trial made up. */
  readonly trace: readonly DnsHop[];
}
