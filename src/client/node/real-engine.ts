import http from 'node:http';
import https from 'node:https';
import type { Dialler } from '../dial-transport';
import { dial } from './dial';
import type { EngineEndpoint, ParsedHost } from './endpoint';
import { parseHost } from './endpoint';
import { SshAgent } from './ssh-agent';

/** Short requests share this many ssh processes: a server drops logins when more than ten arrive at once. */
const sshConnections = 8;

/**
 * The way to a real engine over a unix socket, a named pipe, TCP, TLS or SSH. Made from the endpoint alone: DOCKER_HOST and
 * its relatives in the environment change nothing. Throws for an invalid address.
 */
export function realEngine(endpoint: EngineEndpoint, options: { readonly ssh?: string } = {}): Dialler {
  const to = parseHost(endpoint);
  // Streams have their own connections, so that no other request waits for one to end.
  const short = agentFor(endpoint, to, options.ssh);
  const lasting = agentFor(endpoint, to, options.ssh);
  if (to.kind === 'ssh') short.maxSockets = sshConnections;
  return {
    address: endpoint.host,
    dial: (request) =>
      dial(to, request.lasting ? lasting : short, request).catch((error) => Promise.reject(said(endpoint, error))),
    close: () => {
      short.destroy();
      lasting.destroy();
    },
  };
}

function agentFor({ tls }: EngineEndpoint, to: ParsedHost, ssh: string | undefined): http.Agent {
  if (to.kind === 'ssh') return new SshAgent(to, ssh);
  if (to.kind === 'socket' || !to.secure) return new http.Agent({ keepAlive: true });
  return new https.Agent({
    keepAlive: true,
    rejectUnauthorized: tls?.skipVerify !== true,
    ...(tls?.ca && { ca: tls.ca }),
    ...(tls?.cert && { cert: tls.cert }),
    ...(tls?.key && { key: tls.key }),
  });
}

/** The command line's words for an engine that cannot be reached. */
function said({ host }: EngineEndpoint, error: NodeJS.ErrnoException): Error {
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
