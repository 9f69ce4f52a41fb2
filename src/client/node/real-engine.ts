import http from 'node:http';
import https from 'node:https';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import type { Dialler, DialRequest } from '../dial-transport';
import { dial } from './dial';
import { configuredHeaders } from './docker-contexts';
import type { EngineEndpoint, EngineTls, JumpTarget, ParsedHost } from './endpoint';
import { parseHost, redactedHost } from './endpoint';
import { proxyFor } from './registry/proxy';
import { privateSshConnections, sshConnections } from './ssh-pool';

type DirectHost = Exclude<ParsedHost, { kind: 'ssh' }>;

export interface EngineOptions {
  /** The program to run in place of `ssh`. */
  readonly ssh?: string;
  /** The engine's machine, if the endpoint is only the SSH jump host. */
  readonly jumpTo?: JumpTarget | undefined;
  /** True to share no SSH login with other transports, so that closing this one ends its logins at once. */
  readonly isPrivate?: boolean | undefined;
}

/**
 * Connects to a real engine over a unix socket, named pipe, TCP, TLS or SSH, ignoring DOCKER_HOST and related
 * variables. It uses the same proxy and the same extra headers as the docker command. Throws for an invalid address or
 * proxy.
 */
export function realEngine(endpoint: EngineEndpoint, options: EngineOptions = {}): Dialler {
  const to = parseHost(endpoint);
  const { ssh, jumpTo, isPrivate } = options;
  const address = jumpTo?.address ?? redactedHost(endpoint.host);
  const openSsh = isPrivate ? privateSshConnections : sshConnections;
  const connections =
    to.kind === 'ssh' ? openSsh({ ...to, ...(jumpTo && { jumpTo }) }, ssh) : socketConnections(endpoint, to);

  let configured: Promise<Record<string, string>> | undefined;
  return {
    address,
    async dial(request) {
      configured ??= configuredHeaders();
      return connections
        .dial({ ...request, headers: { ...(await configured), ...request.headers } })
        .catch((error) => Promise.reject(connectionError(address, error)));
    },
    close: () => connections.close(),
  };
}

function socketConnections({ tls }: EngineEndpoint, to: DirectHost) {
  const isSecure = to.kind === 'tcp' && to.secure;
  const certificates = isSecure ? tlsOptions(tls) : undefined;
  const direct = new (isSecure ? https : http).Agent({ keepAlive: true });

  const scheme = isSecure ? 'https' : 'http';
  const proxy = to.kind === 'tcp' ? proxyFor(new URL(`${scheme}://${to.host}:${to.port}`), process.env) : undefined;
  const proxied = proxy && new (isSecure ? HttpsProxyAgent : HttpProxyAgent)(proxy, { keepAlive: true });

  return {
    dial(request: DialRequest) {
      // Like Docker, open a raw connection, as for `exec`, without the proxy.
      if (!proxied || request.hijack) return dial(to, direct, request, certificates);

      return dial(to, proxied, request, certificates).catch((error: NodeJS.ErrnoException) => {
        if (error.name === 'AbortError') throw error;
        throw new Error(`the request through the proxy ${proxy.host} failed: ${error.message || error.code}`);
      });
    },
    close() {
      direct.destroy();
      proxied?.destroy();
    },
  };
}

function tlsOptions({ ca, cert, key, skipVerify }: EngineTls = {}): https.RequestOptions {
  return { rejectUnauthorized: skipVerify !== true, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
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
