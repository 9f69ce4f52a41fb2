import type { ClusterView } from '../../stack/checks';
import type { CopySettings } from './with-copy';
import { withCopy } from './with-copy';

export interface SwarmCopyOptions extends CopySettings {
  readonly cluster: ClusterView;
}

export interface SwarmCopy {
  /** The simulated swarm's state, as journal lines without history. */
  readonly lines: readonly string[];
  /** Errors for the parts of the swarm that couldn't be copied. */
  readonly doubts: readonly string[];
}

/** The time allowed for a copy's services to start. */
const startTimeout = 10 * 60_000;

/** Creates a simulated copy of a running swarm, with the same nodes, services, tasks, networks and names. */
export const copySwarm = (options: SwarmCopyOptions): Promise<SwarmCopy> =>
  withCopy({ ...options, startTimeout }, async ({ trial, uncopied }) => ({
    lines: await trial.client.lab.state(),
    doubts: uncopied,
  }));
