// The servers that Caddy's directives name, and the checks that a trial request makes on them.

import { healthCheckRequest } from '../../simulation/daemon/guests/site';
import type { Backend, ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { recordCall } from '../../simulation/daemon/proxy-routes';
import type { Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import type { Directive } from './caddyfile';
import { parseSiteAddress } from './caddyfile';
import { matchesWildcards } from './matchers';

type Upstream = Backend & { readonly port: number };

/** Doesn't match matchers, sockets, placeholders and port ranges, which don't name a single server. */
const singleServer = /^(?:(?:https?|h2c):\/\/)?[\w.-]+(?::\d+)?$/;

const valueIn = (lines: readonly Directive[], name: string) => lines.find(({ words }) => words[0] === name)?.words[1];

export function upstreamAt(text: string): Upstream {
  const { scheme, host, port } = parseSiteAddress(text.replace(/^h2c:/, 'http:'));
  const protocol = (['https', 'h2c'] as const).find((own) => text.startsWith(`${own}://`)) ?? 'http';
  return { host, port: Number(port ?? (scheme === 'https' ? 443 : 80)), protocol };
}

/** Returns the name and port of `dynamic a NAME PORT`. They may also be given in a block. */
function dynamicName({ words, block }: Directive): Upstream[] {
  const [directive, kind, host = valueIn(block, 'name') ?? '', port = valueIn(block, 'port') ?? 80] = words;
  return directive === 'dynamic' && kind === 'a' ? [{ host, port: Number(port) }] : [];
}

export const dynamicUpstreams = (process: Process, line: Directive): readonly string[] =>
  dynamicName(line).flatMap(({ host, port }) =>
    hostAddresses(process, host)
      .toSorted()
      .map((address) => `${address}:${port}`),
  );

/** Returns the servers of `reverse_proxy` or a similar directive. */
export function upstreamsOf({ words: [name, ...rest], block }: Directive): Backend[] {
  const more = block.flatMap(({ words }) => (words[0] === 'to' ? words.slice(1) : []));
  const named = [...rest, ...more].filter((text) => singleServer.test(text)).map(upstreamAt);
  const isFastCgi = name === 'php_fastcgi' || valueIn(block, 'transport') === 'fastcgi';

  return [...named, ...block.flatMap(dynamicName)].map((server, at) => ({
    ...server,
    protocol: isFastCgi ? 'fastcgi' : server.protocol,
    isBackup: at > 0 && valueIn(block, 'lb_policy') === 'first',
  }));
}

function ask(
  process: Process,
  visit: ProxyVisit | undefined,
  purpose: 'health' | 'login',
  server: Upstream,
  path: string,
) {
  const { host, port } = server;
  const [address] = hostAddresses(process, host);
  const request = healthCheckRequest(path, `${host}:${port}`);
  return recordCall(visit, { purpose, server, address, path }, (to) => process.http(to, port, request));
}

/** Runs the active health check in the block of a `reverse_proxy` on one server. */
export function passesActiveCheck(
  process: Process,
  lines: readonly Directive[],
  server: Upstream,
  visit: ProxyVisit | undefined,
): boolean {
  const path = valueIn(lines, 'health_uri') ?? valueIn(lines, 'health_path');
  const port = Number(valueIn(lines, 'health_port'));
  if (!path && !port) return true;

  const outcome = ask(process, visit, 'health', { ...server, port: port || server.port }, path ?? '/');
  if (outcome.kind !== 'answer') return false;

  // Caddy's releases differ in whether a check follows redirects.
  if (outcome.headers.location) visit?.unknown.add('health_follow_redirects');
  const wanted = valueIn(lines, 'health_status') ?? '2xx';
  return matchesWildcards(wanted.replace('xx', '*'), String(outcome.status));
}

/** Asks the server of a `forward_auth`. A trial request goes on whatever the answer is. */
export function askForLogin(process: Process, visit: ProxyVisit, upstream: string, lines: readonly Directive[]): void {
  visit.guards.add('login');
  if (singleServer.test(upstream)) ask(process, visit, 'login', upstreamAt(upstream), valueIn(lines, 'uri') ?? '/');
}
