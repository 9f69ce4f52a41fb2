import type { LabOpenResolver } from '../../../api';
import type { Resolvers } from '../dns/resolvers';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { created, noContent, ok } from '../routes/answers';
import { controlRoute } from './clock';

/**
 * The routes that open containers' resolvers on loopback ports. Sockets aren't part of a cluster's history, so these
 * requests aren't journaled.
 */
export const resolverRoutes: readonly NodeRoute[] = [
  controlRoute('GET', '/lab/resolvers', ({ engine }) => ok(resolvers(engine).list())),
  controlRoute('POST', '/lab/resolvers', async ({ engine, json }) => {
    const { container, network, address } = json<Readonly<Record<keyof LabOpenResolver, unknown>>>();
    if (typeof container !== 'string' || container === '') throw new EngineError(400, 'container is required');
    if (network !== undefined && typeof network !== 'string') throw new EngineError(400, 'network must be a name');
    if (address !== undefined && typeof address !== 'string') throw new EngineError(400, 'address must be a string');
    const request = { container, ...(network !== undefined && { network }), ...(address !== undefined && { address }) };
    return created(await resolvers(engine).openFor(request));
  }),
  controlRoute('DELETE', '/lab/resolvers/{id}', async ({ engine, params }) => {
    await resolvers(engine).close(params.id!);
    return noContent;
  }),
];

function resolvers(engine: NodeEngine): Resolvers {
  const { clusterControl: control } = engine.cluster;
  if (!control) throw new EngineError(501, "this swarm runs without a clock, so clients can't query it from outside");
  return control.resolvers;
}
