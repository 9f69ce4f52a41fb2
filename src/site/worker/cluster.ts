import '../../imitations/guests/install';
import { EngineClient } from '../../client/engine-client';
import { makeSimulation } from '../../client/make-simulation';
import { newSwarmSecret } from '../../client/new-secret';
import type { ClusterConfig } from '../../simulation/engine/config';
import type { Branches } from '../../simulation/engine/journal/branches';
import { openFormer } from '../../simulation/engine/listeners/former/open-former.web';
import { nodeTimers, wallClock } from '../../simulation/engine/listeners/host-timers';
import type { OpenCluster } from '../../views/session';

interface ClusterOptions {
  readonly config?: Partial<ClusterConfig> | undefined;
  /** The store of the swarm's old histories. */
  readonly branches?: Branches;
  /** Called whenever the journal changes. */
  readonly journaled?: () => void;
}

/** Opens a new simulated swarm in this worker, by default of three nodes. */
export async function openCluster({ config, branches, journaled }: ClusterOptions = {}): Promise<OpenCluster> {
  const simulation = await makeSimulation({
    config: config ?? { secret: newSwarmSecret() },
    ...(branches && { branches }),
    ...(journaled && { sink: { append: journaled, replace: journaled } }),
    host: nodeTimers,
    wallClock,
    remembers: true,
    openFormer,
  });
  const nodeNames = () => simulation.cluster.engines.map(({ name }) => name);
  return {
    nodeNames,
    transportFor: (node = nodeNames()[0]!) => simulation.transportFor(node),
    clock: simulation.clock,
    simulated: true,
    close: () => simulation.close(),
  };
}

/** Returns the journal of a new swarm. */
export async function makeEmptyJournal(): Promise<string> {
  const cluster = await openCluster();
  return new EngineClient(cluster.transportFor()).lab.journal().finally(() => cluster.close());
}
