// Lists the servers of a `proxy_pass` whose target a `map` chooses by the request's host name.
import { say } from '../../formats/message';
import type { Backend } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { patternsOfMap, textKeysOfMap } from './map';
import { findPassTarget } from './pass-target';
import type { Scope } from './request';
import type { Upstreams } from './upstreams';

interface ScopedPass {
  readonly pass: Directive;
  readonly location: Directive;
  readonly scope: Scope;
}

interface MappedServers {
  readonly servers: readonly Backend[];
  /** The host names to ask for. */
  readonly hosts: readonly string[];
  /** Set if the map has more results than the servers. */
  readonly unknown: readonly string[] | undefined;
}

const plainName = /^\w[\w.-]*$/;
const emptyTarget = /^\w+:\/\/(?:$|\/|\$(?:request_)?uri)/;

/** Returns a host name that a mask such as `*.shop.test` covers. */
const exampleOf = (mask: string): string => mask.replace(/^\./, '').replace('*', anyWord).toLowerCase();

/** `names` are those of the server block, and `takesHost` tells whether nginx gives it a host name's requests. */
export function findMappedServers(
  place: ScopedPass,
  names: readonly string[],
  upstreams: Upstreams,
  takesHost: (host: string) => boolean,
): MappedServers | undefined {
  const { pass, location, scope } = place;
  const { hostMaps } = findPassTarget(pass, scope);
  if (hostMaps.length === 0) return undefined;

  // A server for many names leaves it to the map to say which of them exist.
  const own = names.filter((name) => plainName.test(name)).map((name) => name.toLowerCase());
  const isOpen = names.length === 0 || own.length < names.length;
  const keys = isOpen ? hostMaps.flatMap(textKeysOfMap).map(exampleOf).filter(takesHost) : [];
  const all = [...new Set([...own, ...keys])];
  const hosts = all.filter((host) => !emptyTarget.test(findPassTarget(pass, scope, host).url));
  if (hosts.length === 0) return listMissingTarget(place, own);

  const found = hosts.map((host) => ({ host, servers: upstreams.serversOf(pass, location, scope, host) ?? [] }));
  if (found.some(({ servers }) => servers.length === 0)) return undefined;

  const uses = found.flatMap(({ host, servers }) => servers.map((server) => ({ host, server })));
  const servers = [...Map.groupBy(uses, ({ server }) => `${server.host}:${server.port}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ server }) => ({ ...server, forHosts: same.map(({ host }) => host) })),
  );
  const hasMore = isOpen && hostMaps.some((map) => patternsOfMap(map).length > 0 || hasDefault(map));
  const hasLess = own.some((host) => !hosts.includes(host)) && !hasCondition(scope);
  return { servers, hosts, unknown: hasMore || hasLess ? ['map'] : undefined };
}

const hasDefault = ({ block }: Directive): boolean => Boolean(nginxDirectivesNamed(block, 'default')[0]?.args[0]);

const hasCondition = (scope: Scope): boolean => scope.some((block) => nginxDirectivesNamed(block, 'if').length > 0);

/** nginx answers with 500 if the map gives none of a server's names a target, unless an `if` comes first. */
function listMissingTarget({ pass, scope }: ScopedPass, hosts: readonly string[]): MappedServers | undefined {
  const [host] = hosts;
  if (host === undefined || hasCondition(scope)) return undefined;

  const error = `invalid URL prefix in "${findPassTarget(pass, scope, host).url}"`;
  const fix = say('Add a line for {0} to the "map" that chooses the backend.', host);
  return { servers: [{ host, error, fix }], hosts, unknown: undefined };
}
