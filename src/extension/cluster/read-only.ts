import type { HostedSimulation } from '../../client/hosted-simulation';
import { InProcessTransport } from '../../client/in-process';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { isQuestion } from '../../simulation/engine/past/questions';
import type { OpenCluster } from '../../views/session';

/** Wraps a simulation so that it refuses every change with the message `why`. */
export function asReadOnlyCluster(simulation: HostedSimulation, why: string): OpenCluster {
  const ask = async (
    node: string,
    request: EngineRequest,
    way: 'request' | 'relay' = 'request',
  ): Promise<EngineResponse> => {
    if (isQuestion(request)) return simulation[way](node, request);
    return { status: 403, headers: { 'Content-Type': 'application/json' }, json: { message: why } };
  };
  return {
    simulated: true,
    clock: simulation.clock,
    nodeNames: () => simulation.nodeNames,
    transportFor: (node = simulation.nodeNames[0] ?? '') =>
      new InProcessTransport(node, (request) => ask(node, request)),
    engine: (node) => (request) => ask(node, request, 'relay'),
    close: () => simulation.close(),
  };
}
