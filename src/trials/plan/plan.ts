import type { DnsHop, ProfileName, ServiceSpec } from '../../api';
import type { QuotedOutput } from '../../formats/credentials/private-texts';
import type { Quorum } from '../../observation/quorum';
import type { PlannedRollout } from '../../observation/rollout';
import type { Judgement } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import type { ReleaseInputs } from '../../rules/on-copy';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { Files } from '../../simulation/unix/files';
import type { RegistryAnswers } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import type { LoadedStack } from '../../stack/compose/load';
import type { ResolveImage, StackHost } from '../../stack/deploy/deploy';
import type { Assumption } from '../complete/fitting/assumption';
import type { CompleteStack, MissingInputs } from '../complete/fitting/complete-stack';
import type { ComparedConnections } from '../connections/compare';
import type { MapService } from '../connections/map/connection-map';
import type { TrialCluster } from '../copy/trial-cluster';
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

/** What the copy runs before the planned stacks are deployed. A stack that isn't `changed` runs as it is. */
export interface EarlierStacks {
  /** The names of the new, edited and removed stacks. */
  readonly changed: ReadonlySet<string>;
  /** The earlier forms of those stacks. */
  readonly stacks: readonly Pick<
    PlanOptions,
    'stack' | 'loaded' | 'read' | 'env' | 'examples' | 'imageRecords' | 'unfitted'
  >[];
  /** The earlier name of each stack that the change renames. */
  readonly renamed: ReadonlyMap<string, string | undefined>;
  /** The networks of the Traefik that is assumed for the earlier stacks, if they have routes. */
  readonly proxyNetworks: readonly string[] | undefined;
  readonly disk: Files | undefined;
}

export interface PlanOptions extends Partial<CompleteStack>, ReleaseInputs {
  readonly stack: string;
  readonly loaded: LoadedStack;
  /** The current cluster. If absent, the plan assumes a cluster that fits the stack. */
  readonly cluster?: ClusterView;
  /** A simulated cluster's state from `client.lab.state()`, which makes the copy exact. */
  readonly state?: readonly string[] | undefined;
  /** True if the stack is deployed only for the sake of the others, and gets no plan. */
  readonly isNeighbour?: boolean;
  /** True if `cluster` only simulates an earlier version, whose services are presumed to work even if they fail there. */
  readonly isPresumedWorking?: boolean;
  /** True if the stacks are the base of a comparison, so that the objects that they need of each other exist. */
  readonly isBase?: boolean;
  /** True if the invented swarm fits the stack, but the trial leaves it out. Its plan has only the assumptions. */
  readonly isSkipped?: boolean;
  readonly prune?: boolean;
  /** The specs that `deploy` has prepared, by name. */
  readonly preparedSpecs?: ReadonlyMap<string, ServiceSpec> | undefined;
  readonly earlier?: EarlierStacks;
  readonly resolveImage?: ResolveImage;
  readonly withRegistryAuth?: boolean;
  /** The registries' answers; absent if they can't be queried. */
  readonly registry?: RegistryAnswers;
  /** Maps an image to its registry if the user is logged in there. */
  readonly logins?: ReadonlyMap<string, string>;
  readonly showValues?: boolean;
  /** Translations of the plan's texts, keyed by the English text. */
  readonly translations?: Readonly<Record<string, string>>;
  readonly profile?: ProfileName;
  readonly seed?: number;
  readonly host: HostTimers;
  readonly read: StackHost['read'];
  /** The local file system, for files that the services mount. */
  readonly disk?: Files;
  readonly signal?: AbortSignal;
  /** Extra entries for the image catalogue, as YAML. */
  readonly images?: string;
  /** The images whose Dockerfiles are too large to read. */
  readonly oversizedBuilds?: readonly string[];
  /** The keys of the services whose mounted paths of Windows were translated. */
  readonly desktopServices?: readonly string[] | undefined;
  /** Gets each output of a container that the plan may quote. */
  readonly onOutput?: ((quoted: QuotedOutput) => void) | undefined;
  /** Called before the stack is deployed to the copy, in each trial. */
  readonly onDeploy?: () => void;
  /** Called while the trial waits, whenever the number of services with a known outcome changes. */
  readonly onWait?: ((decided: number, count: number) => void) | undefined;
  /** Examines the copy of the swarm in its planned state. If the trial is repeated, the last call counts. */
  readonly afterTrial?: ((trial: TrialCluster, plans: readonly Plan[]) => Promise<void>) | undefined;
}
