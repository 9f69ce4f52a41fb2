import type { ProfileName } from '../../api';
import type { HostTimers } from '../../engine/pacer';
import type { ClusterView } from '../checks';
import { copyCluster } from './copy-cluster';
import { machinesOf } from './machines';
import { settle } from './settled';
import { TrialCluster } from './trial-cluster';

export interface SwarmCopyOptions {
  readonly cluster: ClusterView;
  readonly host: HostTimers;
  readonly profile?: ProfileName;
  readonly seed?: number;
  /** Additions to the image catalogue, as text. */
  readonly images?: string | undefined;
  readonly signal?: AbortSignal;
}

export interface SwarmCopy {
  /** The simulated swarm, as lines of a journal without a past. */
  readonly lines: readonly string[];
  /** What of the swarm could not be made alike. */
  readonly doubts: readonly string[];
}

/** How long the services of a copy may take to run. */
const patience = 10 * 60_000;

/** Makes a simulated swarm like one that runs, with the same nodes, services, tasks, networks and names. */
export async function copySwarm({ cluster, signal, ...options }: SwarmCopyOptions): Promise<SwarmCopy> {
  const trial = await TrialCluster.open({ ...options, ...machinesOf(cluster) });
  try {
    const doubts = await copyCluster(trial, cluster);
    // A copy with tasks is the swarm as it is now, also in the middle of an update.
    if (!cluster.tasks) await settle(trial, patience, signal);
    return { lines: await trial.client.lab.state(), doubts };
  } finally {
    await trial.close();
  }
}
