import type { HttpRequest } from '../../simulation/unix';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';

export const keepAliveTerms = {
  proxy: 'nginx',
  idleLimit: 60,
  setting: 'zone tasks 64k; resolver 127.0.0.11 valid=5s; server tasks.SERVICE resolve;',
};

/**
 * Returns true if nginx keeps an upstream connection open. That needs `keepalive` in the upstream, and a request that
 * doesn't ask to close.
 */
export function keepsAlive(
  upstream: Directive | undefined,
  version: string | undefined,
  { headers }: HttpRequest,
): boolean {
  const { connection = version === '1.1' ? 'keep-alive' : 'close' } = headers;
  return nginxDirectivesNamed(upstream?.block, 'keepalive').length > 0 && !/close/i.test(connection);
}
