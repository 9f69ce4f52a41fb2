import http from 'node:http';
import https from 'node:https';
import type { Dialler, DialRequest } from '../dial-transport';
import { dial } from './dial';
import { configuredHeaders } from './docker-contexts';
import type { EngineEndpoint, ParsedHost } from './endpoint';
import { parseHost, redactedHost } from './endpoint';
import { sshConnections } from './ssh-pool';

/**
 * Connects to a real engine over a unix socket, named pipe, TCP, TLS or SSH, ignoring DOCKER_HOST and related
 * variables. Each request gets the `HttpHeaders` of Docker's config.json. Throws for an invalid address.
 */
export function realEngine(endpoint: EngineEndpoint, options: { readonly ssh?: string } = {}): Dialler {
  const to = parseHost(endpoint);
  const address = redactedHost(endpoint.host);
  const connections = to.kind === 'ssh' ? sshConnections(to, options.ssh) : direct(endpoint, to);
  const configured = configuredHeaders();
  return {
    address,
    dial: async (request) =>
      connections
        .dial({ ...request, headers: { ...(await configured), ...request.headers } })
        .catch((error) => Promise.reject(connectionError(address, error))),
    close: () => connections.close(),
  };
}

function direct(endpoint: EngineEndpoint, to: Exclude<ParsedHost, { kind: 'ssh' }>) {
  const agent = agentFor(endpoint, to);
  return { dial: (request: DialRequest) => dial(to, agent, request), close: () => agent.destroy() };
}

function agentFor({ tls }: EngineEndpoint, to: Exclude<ParsedHost, { kind: 'ssh' }>): http.Agent {
  if (to.kind === 'socket' || !to.secure) return new http.Agent({ keepAlive: true });
  return new https.Agent({
    keepAlive: true,
    rejectUnauthorized: tls?.skipVerify !== true,
    ...(tls?.ca && { ca: tls.ca }),
    ...(tls?.cert && { cert: tls.cert }),
    ...(tls?.key && { key: tls.key }),
  });
}

/** Returns a connection error with the docker command's wording. */
function connectionError(host: string, error: NodeJS.ErrnoException): Error {
  if (error.name === 'AbortError') return error;
  const why = error.message || error.code || 'unknown';
  if (error.code === 'EACCES') {
    return new Error(`permission denied while trying to connect to the Docker daemon socket at ${host}: ${why}`);
  }
  if (error.code === 'ENOENT' || error.code === 'ECONNREFUSED') {
    return new Error(`Cannot connect to the Docker daemon at ${host}. Is the docker daemon running?`);
  }
  return new Error(`error during connect to ${host}: ${why}`);
}
