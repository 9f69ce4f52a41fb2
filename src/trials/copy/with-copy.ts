// The one way from stack files or a running swarm to a running copy.

import { uniqBy } from 'es-toolkit/array';
import type { ServiceSpec } from '../../api';
import type { Files } from '../../simulation/unix/files';
import type { ClusterView } from '../../stack/checks';
import type { ComposeConfig } from '../../stack/compose/types';
import type { NamedStack } from '../../stack/project/together';
import { combinedConfig } from '../../stack/project/together';
import type { NetworkOwners } from '../complete/fitting/assumed-networks';
import { findNetworkOwners } from '../complete/fitting/assumed-networks';
import type { Assumption } from '../complete/fitting/assumption';
import { defaultMachineSize, fittingCluster, foldersOf } from '../complete/fitting/fitting-cluster';
import type { Neighbour } from '../complete/fitting/neighbours';
import { neighbourAssumption, neighbourService } from '../complete/fitting/neighbours';
import { withExpandedPaths } from '../complete/fitting/path-templates';
import { copyCluster } from './copy-cluster';
import type { Guess } from './guess';
import { keyOfGuess } from './guess';
import { findBoundFolders, machinesOf } from './machines';
import type { MountedFiles } from './mounted-files';
import { copyMountedFiles, mountedFiles } from './mounted-files';
import { copySettleTimeout, settle } from './settled';
import type { TrialOptions } from './trial-cluster';
import { TrialCluster } from './trial-cluster';

/** What some stacks ask of one swarm. */
export interface StackNeeds {
  readonly config: ComposeConfig;
  readonly files: MountedFiles;
  readonly owners?: NetworkOwners;
}

export function findNeeds(stacks: readonly NamedStack[], disk: Files | undefined): StackNeeds {
  const config = combinedConfig(stacks.map(withExpandedPaths));
  return { config, files: mountedFiles(config, disk), owners: findNetworkOwners(stacks) };
}

/** What a copy assumes in order to get past its own gaps. */
export interface Assumed {
  /** The services of unknown stacks, which an invented swarm gets. */
  readonly neighbours: readonly Neighbour[];
  readonly guesses: readonly Guess[];
}

export const nothingAssumed: Assumed = { neighbours: [], guesses: [] };

export interface CopySettings extends Pick<TrialOptions, 'host' | 'seed' | 'profile' | 'images' | 'state'> {
  /** The swarm to copy. Without it, the copy gets a swarm that fits the stacks. */
  readonly cluster?: ClusterView | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface CopySource extends CopySettings {
  readonly stacks?: StackNeeds | undefined;
  /** The API doesn't list a machine's folders, so each machine gets those that these specs mount. */
  readonly specs?: readonly ServiceSpec[];
  /** Reduces the swarm to the objects that matter. The copy keeps all machines. */
  readonly focus?: (cluster: ClusterView) => ClusterView;
  /** The machines for a swarm that lists no nodes. */
  readonly machines?: Partial<TrialOptions>;
  /** Known base64 data, keyed by `secrets NAME` or `configs NAME`. */
  readonly contents?: ReadonlyMap<string, string>;
  /** The descriptions of images by service, which real engines don't store. */
  readonly descriptions?: ReadonlyMap<string, string>;
  readonly assumed?: Assumed;
  /** True to stop the containers that work without a pause. */
  readonly limitsWork?: boolean;
  /** The virtual milliseconds in which services that come without tasks may start. */
  readonly startTimeout?: number;
}

export interface Copy extends Assumed {
  readonly trial: TrialCluster;
  /** The given or the invented swarm, before `focus` has reduced it. */
  readonly cluster: ClusterView;
  /** The engine's errors for the objects that couldn't be copied. */
  readonly uncopied: readonly string[];
  /** What an invented swarm has, and the user has to provide. */
  readonly assumptions: readonly Assumption[];
  /** False if a service that came without tasks hasn't started in time. */
  readonly isStarted: boolean;
  /** If any of these is new, this answer is dropped, and a fresh copy that has them is asked. */
  assume(more: Partial<Assumed>): void;
}

/** Asks a copy of a swarm, and throws the copy away. It neither contacts nor changes the original. */
export async function withCopy<Answer>(source: CopySource, ask: (copy: Copy) => Promise<Answer>): Promise<Answer> {
  let assumed = source.assumed ?? nothingAssumed;
  const count = () => assumed.neighbours.length + assumed.guesses.length;
  const assume: Copy['assume'] = ({ neighbours = [], guesses = [] }) => {
    assumed = {
      neighbours: uniqBy([...assumed.neighbours, ...neighbours], ({ host }) => host),
      guesses: uniqBy([...assumed.guesses, ...guesses], keyOfGuess),
    };
  };

  for (;;) {
    const known = count();
    const { cluster, machines, assumptions } = fitSwarm(source, assumed.neighbours);
    await using trial = await TrialCluster.open({ ...source, ...source.machines, ...machines });

    const filled = await fill(trial, cluster, source);
    const answer = await ask({ ...assumed, ...filled, trial, cluster, assumptions, assume });
    if (count() === known || source.signal?.aborted) return answer;
  }
}

function fitSwarm({ cluster: given, stacks, specs = [] }: CopySource, neighbours: readonly Neighbour[]) {
  const fitting = stacks && !given ? fittingCluster(stacks.config, stacks.files, stacks.owners) : undefined;
  const cluster = given ?? (fitting ? { ...fitting.view, services: neighbours.map(neighbourService) } : {});
  const assumptions = fitting ? [...fitting.assumptions, ...neighbours.map(neighbourAssumption)] : [];

  const ofStacks = stacks ? foldersOf(stacks.config).filter((folder) => !stacks.files.has(folder)) : [];
  const machine = {
    folders: [...ofStacks, ...findBoundFolders(specs)],
    ...(stacks && defaultMachineSize(stacks.config)),
    ...(fitting && { plugins: fitting.plugins }),
  };
  return { cluster, assumptions, machines: machinesOf(cluster, machine) };
}

async function fill(trial: TrialCluster, whole: ClusterView, source: CopySource) {
  const { stacks, focus, contents, descriptions, signal, startTimeout = copySettleTimeout } = source;
  if (source.limitsWork) trial.limitWork();
  if (stacks) await copyMountedFiles(trial, stacks.files);

  const cluster = focus?.(whole) ?? whole;
  const uncopied = await copyCluster(trial, cluster, contents, descriptions);

  // A copy with tasks mirrors the swarm, even in mid-update. A description without tasks stands for a settled swarm.
  const mustStart = !cluster.tasks && Boolean(cluster.services?.length);
  return { uncopied, isStarted: !mustStart || (await settle(trial, startTimeout, signal)) !== undefined };
}
