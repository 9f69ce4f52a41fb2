// Lists nginx's routes for the connection checks: each `proxy_pass` or similar directive is one.

import { inFile } from '../../formats/place';
import { askedHost, askedPath } from '../../simulation/daemon/guests/site';
import type { ProxyRoute, RouteRequest } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import type { Listener } from '../trial/requests';
import { anyHost, RequestParts } from '../trial/requests';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { isOpenTo, portsOf } from './listen';
import { readLocation } from './locations';
import { findMappedServers } from './mapped-servers';
import { nginxRegex } from './regex';
import type { Upstreams } from './upstreams';

const passDirective = /^(?:proxy|fastcgi|grpc|scgi|uwsgi)_pass$/;
const imitatedPass = /^(?:proxy|fastcgi|uwsgi)_pass$/;
const otherContainer = '10.0.0.1';

/** A directive that passes requests on, with the blocks around it. */
interface Pass {
  readonly pass: Directive;
  readonly server: Directive;
  /** The blocks within the server, innermost first. */
  readonly blocks: readonly Directive[];
}

function passesIn(server: Directive, blocks: readonly Directive[] = []): Pass[] {
  return ((blocks[0] ?? server).block ?? []).flatMap((directive) => {
    if (directive.block) return passesIn(server, [directive, ...blocks]);
    return passDirective.test(directive.name) ? [{ pass: directive, server, blocks }] : [];
  });
}

const namesOf = ({ block }: Directive): string[] =>
  nginxDirectivesNamed(block, 'server_name').flatMap(({ args }) => args.filter((name) => name !== '_' && name !== ''));

/** Returns the name of a location's route, such as `shop.test:80 /api/`. */
export function routeName(server: Directive, location: Directive | undefined): string {
  const [name = ''] = namesOf(server);
  return [`${name}:${portsOf(server)[0]}`, ...(location?.args ?? [])].join(' ');
}

/** Describes how nginx uses its ports. */
interface Ports {
  speaksTls(port: number): boolean;
  serverFor(port: number, host: string): Directive;
}

/** Returns the routes of the `http` and `stream` blocks, each by the block that holds its directive. */
export function nginxRoutes(
  contexts: readonly (readonly Directive[])[],
  upstreams: Upstreams,
  ports: Ports,
): Map<Directive, ProxyRoute> {
  const routes = new Map<Directive, ProxyRoute>();
  const counts = new Map<string, number>();

  for (const context of contexts) {
    for (const found of nginxDirectivesNamed(context, 'server').flatMap((server) => passesIn(server))) {
      const { pass, server, blocks } = found;
      const location = blocks.find(({ name }) => name === 'location');
      const scope = [...[...blocks, server].map(({ block = [] }) => block), context];
      const fixed = upstreams.serversOf(pass, location, scope);
      if (fixed?.length === 0) continue;

      const name = routeName(server, location);
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);

      const listeners = portsOf(server).map((port) => ({ port, isTls: ports.speaksTls(port) }));
      const takesHost = (host: string) => listeners.every(({ port }) => ports.serverFor(port, host) === server);
      const mapped =
        fixed || !location
          ? undefined
          : findMappedServers({ pass, location, scope }, namesOf(server), upstreams, takesHost);
      const servers = fixed ?? mapped?.servers;
      const obstacle = servers ? obstacleOf(found) : pass.name;
      const requests = obstacle ? [] : requestsByHost(found, listeners, mapped?.hosts);
      routes.set(blocks[0] ?? server, {
        id: count > 1 ? `${name} #${count}` : name,
        name,
        declaredIn: inFile(pass.file, pass.line),
        requests,
        servers: servers ?? [],
        unknown: requests.length > 0 ? mapped?.unknown : [obstacle ?? `location ${location?.args.join(' ')}`],
      });
    }
  }
  return routes;
}

/** Returns the directive that keeps a request from outside from getting to a pass directly, if there is one. */
function obstacleOf({ pass, server, blocks }: Pass): string | undefined {
  if (!imitatedPass.test(pass.name)) return pass.name;

  const isUdp = nginxDirectivesNamed(server.block, 'listen').some(({ args }) => args.includes('udp'));
  if (isUdp || !isOpenTo(otherContainer, server)) return 'listen';
  if (blocks.some(({ block }) => nginxDirectivesNamed(block, 'internal').length > 0)) return 'internal';
  return blocks.find(({ name }) => name !== 'location')?.name;
}

/** Returns the requests for the server's names, or for each of the `hosts` that a map tells apart. */
function requestsByHost(found: Pass, listeners: readonly Listener[], hosts?: readonly string[]): RouteRequest[] {
  if (!hosts) return requestsFor(found, listeners, namesOf(found.server));

  return hosts.flatMap((host) => requestsFor(found, listeners, [host]).filter((request) => request.host === host));
}

function requestsFor(
  { server, blocks }: Pass,
  listeners: readonly Listener[],
  names: readonly string[],
): RouteRequest[] {
  const parts = new RequestParts();
  for (const name of names) {
    if (name.startsWith('~')) parts.addHostPattern(name.slice(1));
    else parts.hosts.push(name.replace(/^\./, '').replace('*', anyWord));
  }
  const isNamed = (host: string) =>
    names.some((name) => (name.startsWith('~') ? nginxRegex(name.slice(1))?.test(host) : host !== anyHost));

  const locations = blocks.map((block) => readLocation(entryOf(block, server)));
  for (const { sign, text } of locations) {
    // A nested location may match only the end of the path.
    const inner = parts.paths.map((path) => text.replace(/\/$/, '') + path);
    if (sign.startsWith('~')) parts.addPathPattern(text);
    else {
      parts.addPrefix(text);
      parts.paths.push(...inner);
    }
  }

  return parts.requests(
    listeners,
    (request) =>
      (names.length === 0 || isNamed(askedHost(request))) &&
      locations.every((location) => matchesLocation(location, askedPath(request))),
  );
}

/** Returns the location whose `try_files` leads to a named location, or else the location itself. */
function entryOf(location: Directive, server: Directive): Directive {
  const [name = ''] = location.args;
  const leadsThere = ({ block }: Directive) => nginxDirectivesNamed(block, 'try_files')[0]?.args.at(-1) === name;
  return (name.startsWith('@') && nginxDirectivesNamed(server.block, 'location').find(leadsThere)) || location;
}

function matchesLocation({ sign, text }: ReturnType<typeof readLocation>, path: string): boolean {
  if (sign.startsWith('~')) return nginxRegex(text, sign === '~*')?.test(path) ?? false;
  return sign === '=' ? path === text : path.startsWith(text);
}
