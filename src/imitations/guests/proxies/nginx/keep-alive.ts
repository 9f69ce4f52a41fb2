import type { HttpRequest } from '../../../../simulation/unix';
import type { Directive } from './conf';
import { all } from './conf';

export const keepAliveTerms = {
  proxy: 'nginx',
  idleLimit: 60,
  setting: 'zone tasks 64k; resolver 127.0.0.11 valid=5s; server tasks.SERVICE resolve;',
};

/** The settings that make nginx look a name up while it runs. */
export const resolving = (host: string, port: number): string =>
  `resolver 127.0.0.11 valid=5s; set $backend ${host}; proxy_pass http://$backend:${port}; (in every location that names ${host})`;

/** nginx keeps a connection only for an upstream with `keepalive`, and only if the request lets the server keep it too. */
export function keepsAlive(
  upstream: Directive | undefined,
  version: string | undefined,
  { headers }: HttpRequest,
): boolean {
  const { connection = version === '1.1' ? 'keep-alive' : 'close' } = headers;
  return all(upstream?.block, 'keepalive').length > 0 && !/close/i.test(connection);
}
