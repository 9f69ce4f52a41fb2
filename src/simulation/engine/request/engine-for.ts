import type { Cluster } from '../cluster';
import type { EngineRequest } from '../http';
import type { NodeEngine } from '../machines/node-engine';

/**
 * Returns the engine that serves a request to a node. `/lab` requests are served even if the machine is off or removed,
 * so that a user can still power on the last machine or add one. Throws EngineUnreachable.
 */
export function engineFor(cluster: Cluster, node: string, request: EngineRequest): NodeEngine {
  if (/^(\/v[\d.]+)?\/lab\//.test(request.path)) {
    return cluster.engines.find(({ name }) => name === node) ?? cluster.engines[0] ?? cluster.standIn;
  }
  return cluster.reach(node);
}
