// What a trial hands to the rules, and the problems that they make of it.

import type { Service } from '../api';
import { attempt } from '../api/errors';
import type { Message } from '../formats/message';
import { shortList } from '../observation/swarm-problem';
import type { Problem } from '../problems/problem';
import type { ImageDefinition } from '../simulation/daemon/images/definition';
import type { StoredService } from '../simulation/swarm/objects';
import type { Evidence, TrialService } from '../stack/change/changed-service';
import type { DeployedStacks } from '../stack/change/moved-services';
import type { RegistryAnswers } from '../stack/change/registry';
import type { ClusterView } from '../stack/checks/cluster/cluster-view';
import type { FieldChange } from '../stack/compare/compare-stack';
import type { LoadedStack } from '../stack/compose/load';
import type { VariableOrigins } from '../stack/compose/origins';
import type { ResolveImage } from '../stack/deploy/deploy';
import { taggedImage } from '../stack/deploy/image';
import type { Commit, ReleaseRecord } from '../stack/releases/record';
import { readRecords } from '../stack/releases/record';
import type { Version } from '../stack/releases/versions';
import type { Cause } from './cause';
import { clauseOfCause } from './cause';

/** How a change to a copy of the swarm shows a cause. */
export interface CopyRules {
  readonly onCopy?: (facts: ChangeFacts) => Iterable<Problem>;
  /** True for a doubt behind which outages and lost data may be missing from the plan. */
  readonly hidesEffects?: true;
  /** Set if each update of a service has this doubt or advice, as long as these of its keys stay as they are. */
  readonly decidedBy?: readonly string[];
  /** True for a doubt about existing data, which is too serious for the list "Not checked". */
  readonly isAboutExistingData?: true;
}

/** A setting as it would be without some variables of the shell, and as it is with them. It shows its credentials. */
export interface ShellEffect {
  readonly service: string;
  readonly field: FieldChange;
  /** The names of those variables, and of the ones that files compute from them. */
  readonly differing: readonly string[];
}

export interface ShellEffects {
  /** Those of the variables that override a file's. */
  readonly overFiles: readonly ShellEffect[];
  /** Those of the variables that the system sets. */
  readonly ofSystem: readonly ShellEffect[];
}

/** What is known about a deployment besides its files. */
export interface ReleaseInputs {
  /** True if `swarmscope deploy` sends the stack, and not Docker. */
  readonly isOwnDeployment?: boolean | undefined;
  /** The secrets and configs in which `swarmscope deploy` keeps the contents of the files. */
  readonly versions?: readonly Version[] | undefined;
  /** The variables whose values lack a part, because they refer to one that is unset or empty. */
  readonly cutVariables?: readonly string[] | undefined;
  /** The stated files of variables that the checkout lacks. */
  readonly missingVariables?: readonly string[] | undefined;
  /** Only a deployment to a real swarm has these two. */
  readonly origins?: VariableOrigins | undefined;
  readonly shellEffects?: ShellEffects | undefined;
  /** The commit of the files, and those of the running releases that Git knows to come after it. */
  readonly commit?: Commit | undefined;
  readonly laterCommits?: readonly string[] | undefined;
}

/** The inputs of a change. Only a deployment has `stack`, `loaded` and `env`. */
export interface ChangeInputs extends ReleaseInputs {
  readonly stack?: string;
  readonly loaded?: LoadedStack;
  readonly env?: Readonly<Record<string, string>>;
  /** The services and tasks before the change, and the nodes as the change leaves them. An invented swarm has none. */
  readonly cluster?: ClusterView | undefined;
  /** Set if the original is simulated too, so that the copy is exact. */
  readonly state?: readonly string[] | undefined;
  /** True if `cluster` only simulates an earlier version, whose services are presumed to work even if they fail there. */
  readonly isPresumedWorking?: boolean;
  /** The stacks that are deployed with this one, and those that the change removes. */
  readonly deployedStacks?: DeployedStacks;
  readonly earlier?: {
    /** The name that each renamed stack has in that version. */
    readonly renamed: ReadonlyMap<string, string | undefined>;
    /** `trackedMounts` are the mounted paths that have the repository's own files, and so no data. */
    readonly stacks: readonly { readonly stack: string; readonly trackedMounts?: readonly string[] }[];
  };
  /** Extra entries for the image catalogue, as YAML. */
  readonly images?: string;
  readonly registry?: RegistryAnswers;
  /** Maps an image to its registry if the user is logged in there. */
  readonly logins?: ReadonlyMap<string, string>;
  readonly withRegistryAuth?: boolean;
  readonly resolveImage?: ResolveImage;
  readonly showValues?: boolean;
}

export interface ChangeFacts extends ChangeInputs {
  /** False if Docker refuses the files before it contacts the swarm. */
  readonly isTried: boolean;
  readonly refusal?: string | undefined;
  /** The swarm as the user gave it, with the values that a snapshot hides still hidden. */
  readonly givenCluster?: ClusterView | undefined;
  /** The names of those values, by service. */
  readonly hiddenValues?: ReadonlyMap<string, string>;

  readonly services: readonly TrialService[];
  readonly removed?: readonly Service[];
  /** The changed fields of each service. */
  readonly edits?: readonly {
    readonly service: string;
    readonly change?: string;
    readonly fields: readonly FieldChange[];
  }[];
  /** All services of the copy right after the change, by name. */
  readonly written?: ReadonlyMap<string, StoredService>;
  /** The services that a route or a published port leads to. */
  readonly routed?: ReadonlySet<string>;
  readonly evidence?: Evidence;
  /** True if a service's ended tasks don't show whether they finished or were stopped. */
  readonly hasUnclearExits?: (service: string) => boolean;

  /** Lists the programs of a described image. Only the simulation knows them, and `check` must not load it. */
  readonly programsIn?: (image: ImageDefinition) => ReadonlySet<string>;
  /** The images without a description, and the popular images that some may be misspellings of. */
  readonly undescribedImages?: readonly string[];
  readonly meantImages?: Readonly<Record<string, string>>;
  /** The names that running services no longer resolve, unless their owner is removed or a connection shows the loss. */
  readonly lostNames?: readonly { readonly from: string; readonly name: string }[];

  /** The engine's errors for the objects that couldn't be copied. */
  readonly uncopied?: readonly string[];
  /** The services that run in the original, but not in the copy. */
  readonly outside?: readonly string[];
  readonly undecided?: Undecided;
  /** What the trial assumed to get past failures. */
  readonly guessed?: readonly Message[];
}

/** The services that a trial couldn't follow to their end. */
export interface Undecided {
  /** The trial has stopped their containers, which worked without a pause. */
  readonly spinning: readonly string[];
  /** They fail, and may only be waiting for a spinning service. */
  readonly waiting: readonly string[];
  /** They hadn't settled when the trial had used its budget of events. */
  readonly unsettled: readonly string[];
  readonly budget: number;
}

export const startingServices = ({ services }: ChangeFacts): TrialService[] => services.filter(({ starts }) => starts);

/** Returns the starting services, unless the copy is exact and so decides everything about them. */
export const unprovenServices = (facts: ChangeFacts): TrialService[] => (facts.state ? [] : startingServices(facts));

/** Returns the swarm, if it is a real one. */
export const realSwarmOf = ({ cluster, state, isTried }: ChangeFacts): ClusterView | undefined =>
  isTried && !state ? cluster : undefined;

/** Returns the recorded releases of the deployed stack, the oldest first. `deploy` itself stops at a damaged record. */
export const releasesOf = ({ givenCluster, stack = '' }: ChangeFacts): ReleaseRecord[] =>
  attempt(() => readRecords(givenCluster?.records ?? [], stack)) ?? [];

/** An open question about this change. */
export const doubtOf = ({ code }: Pick<Cause, 'code'>, services: readonly string[], message: Message): Problem => ({
  kind: 'doubt',
  code,
  level: 'doubt',
  clause: 'the plan has a specific doubt',
  services,
  message,
});

/** An open question that most changes leave. A plan has one for each cause. */
export const limitOf = ({ code }: Cause, services: readonly string[], message: Message): Problem => ({
  kind: 'limit',
  code,
  level: 'note',
  services,
  message,
});

export function effectOf(cause: Cause, services: readonly string[], message: Message, fix?: Message): Problem {
  const { code, level = 'note' } = cause;
  const clause = clauseOfCause(cause);
  return { kind: 'effect', code, level, clause, services, message, fix };
}

const maxImages = 12;

export const listImages = (services: readonly TrialService[]): string =>
  shortList(
    services.map(({ image }) => taggedImage(image)),
    maxImages,
  );

export const namesOf = (services: readonly TrialService[]): string[] => services.map(({ name }) => name);
