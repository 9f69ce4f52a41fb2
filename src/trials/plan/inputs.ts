// What a trial gets: its settings, and the input of each stack that it deploys.
import type { ServiceSpec } from '../../api';
import type { QuotedOutput } from '../../formats/credentials/private-texts';
import type { ReleaseInputs } from '../../rules/on-copy';
import type { Files } from '../../simulation/unix/files';
import type { RegistryAnswers } from '../../stack/change/registry';
import type { ResolveImage, StackHost } from '../../stack/deploy/deploy';
import type { NamedStack } from '../../stack/project/together';
import type { CompleteStack } from '../complete/fitting/complete-stack';
import type { TrialCluster } from '../copy/trial-cluster';
import type { CopySettings } from '../copy/with-copy';
import type { Plan } from './plan';

type CommitInputs = Pick<ReleaseInputs, 'commit' | 'laterCommits'>;

export interface TrialSettings extends CopySettings, CommitInputs {
  /** The local file system, for files that the services mount. */
  readonly disk?: Files;

  readonly earlier?: EarlierStacks;
  /** True if `cluster` only simulates an earlier version, whose services are presumed to work even if they fail there. */
  readonly isPresumedWorking?: boolean;
  /** True if the stacks are the base of a comparison, so that the objects that they need of each other exist. */
  readonly isBase?: boolean;

  readonly resolveImage?: ResolveImage;
  readonly withRegistryAuth?: boolean;
  /** The registries' answers; absent if they can't be queried. */
  readonly registry?: RegistryAnswers;
  /** Maps an image to its registry if the user is logged in there. */
  readonly logins?: ReadonlyMap<string, string>;

  readonly showValues?: boolean;
  /** Translations of the plan's texts, keyed by the English text. */
  readonly translations?: Readonly<Record<string, string>>;

  /** Gets each output of a container that the plan may quote. */
  readonly onOutput?: ((quoted: QuotedOutput) => void) | undefined;
  /** Called before a stack is deployed to the copy, in each trial. */
  readonly onDeploy?: (stack: string) => void;
  /** Called while the trial waits, whenever the number of services with a known outcome changes. */
  readonly onWait?: ((decided: number, count: number) => void) | undefined;
  /** Examines the copy of the swarm in its planned state. If the trial is repeated, the last call counts. */
  readonly afterTrial?: ((trial: TrialCluster, plans: readonly Plan[]) => Promise<void>) | undefined;
}

export interface StackInput
  extends NamedStack,
    Partial<Omit<CompleteStack, 'loaded'>>,
    Omit<ReleaseInputs, keyof CommitInputs> {
  readonly read: StackHost['read'];
  readonly prune?: boolean;
  /** The specs that `deploy` has prepared, by name. */
  readonly preparedSpecs?: ReadonlyMap<string, ServiceSpec> | undefined;
  /** The images whose Dockerfiles are too large to read. */
  readonly oversizedBuilds?: readonly string[];
  /** The keys of the services whose mounted paths of Windows were translated. */
  readonly desktopServices?: readonly string[] | undefined;

  /** True if the stack is deployed only for the sake of the others, and gets no plan. */
  readonly isNeighbour?: boolean;
  /** True if the invented swarm fits the stack, but the trial leaves it out. Its plan has only the assumptions. */
  readonly isSkipped?: boolean;
}

/** What the copy runs before the planned stacks are deployed. A stack that isn't `changed` runs as it is. */
export interface EarlierStacks {
  /** The names of the new, edited and removed stacks. */
  readonly changed: ReadonlySet<string>;
  /** The earlier forms of those stacks. */
  readonly stacks: readonly StackInput[];
  /** The earlier name of each stack that the change renames. */
  readonly renamed: ReadonlyMap<string, string | undefined>;
  /** The networks of the Traefik that is assumed for the earlier stacks, if they have routes. */
  readonly proxyNetworks: readonly string[] | undefined;
  readonly disk: Files | undefined;
}
