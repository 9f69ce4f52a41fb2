// Lets a write that is sent at once survive the versions that the swarm raises by itself.
import type { Service } from '../../api';
import { EngineClient } from '../../client/engine-client';
import type { TransportRequest, TransportResponse } from '../../client/transport';
import { refusalOf } from '../../client/transport';
import { stepOf } from '../../trials/run/prepared/prepare';
import { ReadObjects } from '../../trials/run/prepared/read-objects';
import { sendStep, staleVersion } from './apply';

/**
 * Returns a client that repeats an update if only the object's version has changed since the client read it. A node's
 * version rises when it joins or leaves a network, and a service's with the state of its rollout. If the spec has
 * changed too, the engine's refusal stands. `known` has the services that were read before.
 */
export function followVersions(client: EngineClient, known: readonly Service[] = []): EngineClient {
  const { transport } = client;
  const seen = new ReadObjects(transport, known);

  async function write(request: TransportRequest): Promise<TransportResponse> {
    const answer = await transport.request(request);
    const isStale = answer.status >= 400 && staleVersion.test(refusalOf(request, answer.status, answer.body).message);
    if (!isStale) return answer;

    const outcome = await sendStep(client, stepOf(request, seen.subjectOf(request)));
    if ('now' in outcome) return answer;
    return { status: 200, headers: {}, body: { Warnings: outcome.warnings.length > 0 ? outcome.warnings : null } };
  }

  return new EngineClient({
    label: transport.label,
    request: (request) => (request.method === 'GET' ? seen.read(request) : write(request)),
    open: (request) => transport.open(request),
    hijack: (request) => transport.hijack(request),
    close: () => transport.close(),
  });
}
