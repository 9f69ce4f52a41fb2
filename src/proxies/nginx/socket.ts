import type { HttpHop } from '../../api';
import type { HttpReply } from '../../simulation/daemon/guest';
import type { HttpRequest, Process } from '../../simulation/unix';

/**
 * Passes a request to an upstream on a Unix socket. Socket files aren't simulated, so it uses the default port of
 * PHP-FPM or Gunicorn in nginx's own container.
 */
export function throughSocket(process: Process, scheme: string, request: HttpRequest, hops: HttpHop[]): HttpReply {
  const outcome = process.http('127.0.0.1', scheme === 'fastcgi' ? 9_000 : 8_000, { ...request, isConfigured: true });
  if (outcome.kind !== 'answer')
    return { status: 501, body: '# The simulated nginx passes no requests to the socket file of another container\n' };
  hops.push(...outcome.hops);
  const { server: _, date: __, connection: ___, ...headers } = outcome.headers;
  return { status: outcome.status, headers, spellings: outcome.spellings, body: outcome.body };
}
