import http from 'node:http';
import https from 'node:https';
import type { Duplex } from 'node:stream';
import { flatHeaders } from '../../simulation/engine/listeners/flat-headers';
import { drained } from '../../simulation/engine/listeners/raw-connection';
import type { DialRequest, DialResponse } from '../dial-transport';
import type { ParsedHost } from './endpoint';

function requestTarget(to: ParsedHost): http.RequestOptions {
  if (to.kind === 'socket') return { socketPath: to.path };
  // A placeholder host name that is never resolved. The docker command sends the same name over SSH.
  // VS Code replaces the agent of each request without a socket's path, so this one gets a path that can't exist.
  if (to.kind === 'ssh') return { host: 'docker.example.com', socketPath: '/dev/null/ssh' };
  return { protocol: to.secure ? 'https:' : 'http:', host: to.host.replace(/^\[|\]$/g, ''), port: to.port };
}

/** `tls` has the certificates. They belong to the request, because a proxy's agent would use its own for the proxy. */
export function dial(
  to: ParsedHost,
  agent: http.Agent,
  request: DialRequest,
  tls?: https.RequestOptions,
): Promise<DialResponse> {
  const { method, path, headers, body, signal, hijack } = request;
  return new Promise((resolve, reject) => {
    const outgoing = (to.kind === 'tcp' && to.secure ? https : http).request({
      ...requestTarget(to),
      ...tls,
      agent,
      method,
      path: to.kind === 'tcp' ? `${to.base}${path}` : path,
      ...(signal && { signal }),
      headers: {
        ...(body && { 'Content-Length': body.length }),
        ...(hijack && { Connection: 'Upgrade', Upgrade: 'tcp' }),
        ...headers,
      },
    });
    outgoing.on('proxyConnect', ({ statusCode = 200 }: { readonly statusCode?: number }) => {
      // Only a tunnel has a status.
      if (statusCode !== 200) reject(new Error(`the proxy answered with status ${statusCode}`));
    });
    outgoing.on('response', (response) => resolve(fromResponse(response)));
    outgoing.on('upgrade', (_response, socket, head) => resolve(fromUpgrade(socket, head)));
    outgoing.on('error', reject);
    outgoing.end(body);
  });
}

function fromResponse(response: http.IncomingMessage): DialResponse {
  return {
    status: response.statusCode ?? 0,
    headers: flatHeaders(response),
    chunks: response as AsyncIterable<Uint8Array>,
    close: () => response.destroy(),
  };
}

/** Wraps a hijacked connection. `head` holds the bytes that arrived with the response headers. */
function fromUpgrade(socket: Duplex, head: Buffer): DialResponse {
  if (head.length > 0) socket.unshift(head);
  socket.on('error', () => {}); // Socket errors are ignored here, because the output stream reports them.
  return {
    status: 101,
    headers: {},
    chunks: socket as AsyncIterable<Uint8Array>,
    raw: {
      write: (chunk) => {
        if (socket.writable) socket.write(chunk);
      },
      drained: () => drained(socket),
      end: () => socket.end(),
    },
    close: () => socket.destroy(),
  };
}
