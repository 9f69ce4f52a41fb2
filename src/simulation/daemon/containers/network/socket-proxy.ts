import type { HttpHop, SocketProxy } from '../../../../api';
import { proxyPasses, proxyRefusal } from '../../../../api';
import type { HttpOutcome, HttpRequest } from '../../../unix';
import type { Wire } from '../../wire';
import type { Container } from '../container';
import { envToRecord } from './neighbours';

/** Matches the host path of the engine's socket, or its folder. */
const engineSocket = /^(?:\/var)?\/run(?:\/docker\.sock)?$/;

export const hasEngineSocket = ({ mounts }: Container): boolean =>
  mounts.some(({ source }) => engineSocket.test(source));

/** Returns the engine that runs as a container's main process, as in `docker:dind`. */
export function innerEngine(
  container: Container,
  node: string,
  wire: Pick<Wire, 'engineWithin'>,
): SocketProxy | undefined {
  if (!container.hostConfig.Privileged || !/\bdockerd\b/.test(container.argv[0] ?? '')) return undefined;
  try {
    return { node: wire.engineWithin(container, node) };
  } catch {
    // Another machine already has the inner engine's address.
    return undefined;
  }
}

/** Detects a container that proxies the socket of its node's engine. */
export function proxyOf(container: Container, node: string): SocketProxy | undefined {
  if (!hasEngineSocket(container)) return undefined;
  const { config, argv } = container;
  if (/\btcp4?-l(?:isten)?:\S+ ['"]?unix(?:-connect|-client)?:\S*docker\.sock\b/i.test(argv.join(' '))) return { node };
  if (!/\b(?:tecnativa\/docker|linuxserver)[-/]socket-proxy\b/.test(config.Image ?? '')) return undefined;
  const variables = Object.entries({ EVENTS: '1', PING: '1', VERSION: '1', ...envToRecord(config.Env ?? []) });
  return { node, switches: variables.filter(([, value]) => /^0*[1-9]\d*$/.test(value ?? '')).map(([name]) => name) };
}

/**
 * Returns the response of a Docker socket proxy or of an engine's TCP port. The body is a placeholder, which a client
 * with access to the engine replaces.
 */
export function proxyAnswer(proxy: SocketProxy, { method, path }: HttpRequest, hops: readonly HttpHop[]): HttpOutcome {
  if (!proxyPasses(proxy, method, path))
    return { kind: 'answer', status: 403, headers: { 'content-type': 'text/html' }, body: proxyRefusal, hops, proxy };
  const body = path.endsWith('/_ping')
    ? 'OK'
    : "The simulation doesn't pass this request on to the engine: nothing was read or changed\n";
  return { kind: 'answer', status: 200, headers: {}, body, hops, proxy };
}
