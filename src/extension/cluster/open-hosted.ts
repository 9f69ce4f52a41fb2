import type { HostedSimulation } from '../../client/hosted-simulation';
import { InProcessTransport } from '../../client/in-process';
import type { OpenCluster } from '../../views/session';

/** Wraps a simulation as this window's cluster. Closing it calls `release` to free the journal. */
export function openHosted(simulation: HostedSimulation, release: () => Promise<void>): OpenCluster {
  const first = (): string => simulation.nodeNames[0] ?? '';
  return {
    simulated: true,
    nodeNames: () => simulation.nodeNames,
    transportFor: (node = first()) =>
      new InProcessTransport(`${node} (simulated)`, (request) => simulation.request(node, request)),
    engine: (node) => (request) => simulation.relay(node, request),
    clock: simulation.clock,
    checkpoint: () => simulation.checkpoint(),
    async close() {
      await simulation.close();
      await release();
    },
  };
}
