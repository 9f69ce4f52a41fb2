/** A TCP port that leads to a node's engine, directly or through a proxy for its socket. */
export interface SocketProxy {
  readonly node: string;
  /**
   * The socket proxy's enabled variables, such as `CONTAINERS` and `POST`. Without this list, the proxy forwards all
   * requests.
   */
  readonly switches?: readonly string[];
}

/** The HTML page that a socket proxy returns for a forbidden request. */
export const proxyRefusal =
  '<html><body><h1>403 Forbidden</h1>\nRequest forbidden by administrative rules.\n</body></html>\n';

/** The socket proxy's variables that allow each action on containers. */
const switchesByAction: Readonly<Record<string, readonly string[]>> = {
  kill: ['ALLOW_RESTARTS'],
  restart: ['ALLOW_RESTARTS'],
  start: ['ALLOW_START'],
  stop: ['ALLOW_RESTARTS', 'ALLOW_STOP'],
};

/**
 * Returns true if a socket proxy forwards a request. The path's first segment names the variable that must be enabled.
 */
export function proxyPasses({ switches }: SocketProxy, method: string, path: string): boolean {
  if (!switches) return true;
  if (method !== 'GET' && method !== 'HEAD' && !switches.includes('POST')) return false;
  const [, section = '', action = ''] = /^(?:\/v[\d.]+)?\/_?([a-z]+)(?:\/[\w.-]+\/([a-z]+))?/.exec(path) ?? [];
  const others = section === 'containers' && Object.hasOwn(switchesByAction, action) ? switchesByAction[action]! : [];
  return [section.toUpperCase(), ...others].some((name) => switches.includes(name));
}
