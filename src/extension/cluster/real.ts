import { EngineClient } from '../../client/engine-client';
import type { NodeEngines } from '../../client/engines/node-engines';
import { RealEngines } from '../../client/engines/real-engines';
import type { EngineEndpoint } from '../../client/node/endpoint';
import { realTransport } from '../../client/node/real-transport';
import { ReadOnlyTransport } from '../../client/read-only-transport';
import type { Transport } from '../../client/transport';
import { EngineApiError, refusalOf } from '../../client/transport';
import type { RealNetwork } from '../../terminal/shell/real-http';
import { t } from '../../views/model/l10n';
import type { OpenCluster } from '../../views/session';

export interface RealTarget {
  /** The display name: the context's name, or the address. */
  readonly label: string;
  readonly endpoint: EngineEndpoint;
}

/** A connection's access mode, which the user may change while it is open. */
export interface Access {
  readonly readOnly: boolean;
}

export const readOnlyText = (label: string): string =>
  t('The connection to {0} is read-only. To allow changes, click READ ONLY in the status bar.', label);

/** Wraps a transport so that it refuses changes while the access is read only. */
export function withAccess(transport: Transport, access: Access): Transport {
  return new ReadOnlyTransport(transport, () => {
    if (access.readOnly) throw new EngineApiError(403, readOnlyText(transport.label));
  });
}

/**
 * Limits `curl` and `wget` to GET and HEAD on a read-only connection, because any URL could be one of the swarm's
 * engines.
 */
export const networkWithAccess =
  (label: string, access: Access): RealNetwork =>
  async () => {
    const network = await import('../../client/node/real-network');
    return {
      ...network,
      async sendRealRequest(address, port, request, options) {
        if (!access.readOnly || /^(?:GET|HEAD)$/.test(request.method))
          return network.sendRealRequest(address, port, request, options);
        const failure = { code: 1, text: readOnlyText(label) };
        return { kind: 'answer', status: 0, headers: {}, body: '', hops: [], secure: true, failure };
      },
    };
  };

/** Connects to a real engine, loading the transport's code on demand. */
export async function openReal(
  { label, endpoint }: RealTarget,
  access: Access = { readOnly: true },
  mayJump: (host: string) => boolean = () => false,
): Promise<OpenCluster & AsyncDisposable & { readonly engines: NodeEngines }> {
  const restrict = (inner: Transport) => withoutLab(withAccess(inner, access));
  const transport = restrict(await realTransport(endpoint.host, endpoint.tls, { label }));
  const swarm = new EngineClient(transport);
  const engines = new RealEngines({ swarm, manager: endpoint, restrict, mayJump: () => mayJump(endpoint.host) });

  async function close() {
    engines.close();
    transport.close();
  }
  return { nodeNames: () => [label], transportFor: () => transport, engines, close, [Symbol.asyncDispose]: close };
}

/**
 * Hides the simulation's `/lab` endpoints. A cluster that the editor connects to is treated as a plain engine even if
 * it is simulated: the editor doesn't control its clock or machines, and the connection can break.
 */
export function withoutLab(transport: Transport): Transport {
  const isLab = (path: string) => /^\/lab(\/|\?|$)/.test(path);
  const notFound = { message: 'page not found' };
  return {
    label: transport.label,
    request: async (request) =>
      isLab(request.path) ? { status: 404, headers: {}, body: notFound } : transport.request(request),
    open: async (request) => {
      if (isLab(request.path)) throw refusalOf(request, 404, notFound);
      return transport.open(request);
    },
    hijack: (request) => transport.hijack(request),
    close: () => transport.close(),
  };
}
