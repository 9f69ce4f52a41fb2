import type { SocketProxy } from '../../api';
import { proxyPasses, proxyRefusal } from '../../api';
import type { HttpOutcome, HttpRequest } from '../../unix';
import type { Wire } from '../wire';
import type { Container } from './container';
import { variablesOf } from './neighbours';

/** Where machines have the engine's socket, and the folder that it is in. */
const engineSocket = /^(?:\/var)?\/run(?:\/docker\.sock)?$/;

export const hasEngineSocket = ({ mounts }: Container): boolean =>
  mounts.some(({ source }) => engineSocket.test(source));

/** The engine that a container's first process is, as in `docker:dind`. */
export function innerEngine(
  container: Container,
  node: string,
  wire: Pick<Wire, 'engineWithin'>,
): SocketProxy | undefined {
  if (!container.hostConfig.Privileged || !/\bdockerd\b/.test(container.argv[0] ?? '')) return undefined;
  try {
    return { node: wire.engineWithin(container, node) };
  } catch {
    // Another machine has its address.
    return undefined;
  }
}

/** Finds the proxy that a container on `node` is for that node's engine. */
export function proxyOf(container: Container, node: string): SocketProxy | undefined {
  if (!hasEngineSocket(container)) return undefined;
  const { config, argv } = container;
  if (/\btcp4?-l(?:isten)?:\S+ ['"]?unix(?:-connect|-client)?:\S*docker\.sock\b/i.test(argv.join(' '))) return { node };
  if (!/\b(?:tecnativa\/docker|linuxserver)[-/]socket-proxy\b/.test(config.Image ?? '')) return undefined;
  const variables = Object.entries({ EVENTS: '1', PING: '1', VERSION: '1', ...variablesOf(config.Env ?? []) });
  return { node, switches: variables.filter(([, value]) => /^0*[1-9]\d*$/.test(value ?? '')).map(([name]) => name) };
}

/** The answer of a proxy, or of an engine's own TCP port. A client that can ask the engine replaces the body. */
export function proxyAnswer(proxy: SocketProxy, { method, path }: HttpRequest, hops: readonly string[]): HttpOutcome {
  if (!proxyPasses(proxy, method, path))
    return { kind: 'answer', status: 403, headers: { 'content-type': 'text/html' }, body: proxyRefusal, hops, proxy };
  const body = path.endsWith('/_ping')
    ? 'OK'
    : "The simulation doesn't pass this request on to the engine: nothing was read or changed\n";
  return { kind: 'answer', status: 200, headers: {}, body, hops, proxy };
}
