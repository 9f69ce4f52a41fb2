import type { ProfileName } from '../../api';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { ClusterView } from '../../stack/checks';
import { copyCluster } from './copy-cluster';
import { machinesOf } from './machines';
import { settle } from './settled';
import { TrialCluster } from './trial-cluster';

export interface SwarmCopyOptions {
  readonly cluster: ClusterView;
  readonly host: HostTimers;
  readonly profile?: ProfileName;
  readonly seed?: number;
  /** Extra entries for the image catalogue, as YAML. */
  readonly images?: string | undefined;
  readonly signal?: AbortSignal;
}

export interface SwarmCopy {
  /** The simulated swarm's state, as journal lines without history. */
  readonly lines: readonly string[];
  /** Errors for the parts of the swarm that couldn't be copied. */
  readonly doubts: readonly string[];
}

/** The time allowed for a copy's services to start. */
const settleTimeout = 10 * 60_000;

/** Creates a simulated copy of a running swarm, with the same nodes, services, tasks, networks and names. */
export async function copySwarm({ cluster, signal, ...options }: SwarmCopyOptions): Promise<SwarmCopy> {
  const trial = await TrialCluster.open({ ...options, ...machinesOf(cluster) });
  try {
    const doubts = await copyCluster(trial, cluster);
    // A copy with tasks already mirrors the swarm, even in mid-update, so only a copy without tasks has to settle.
    if (!cluster.tasks) await settle(trial, settleTimeout, signal);
    return { lines: await trial.client.lab.state(), doubts };
  } finally {
    await trial.close();
  }
}
