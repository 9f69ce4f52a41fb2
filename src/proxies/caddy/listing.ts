// Lists Caddy's routes for the connection checks: each `reverse_proxy` or `php_fastcgi` is one.
import { inCommand } from '../../formats/place';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { ProxyRoute, RouteRequest } from '../../simulation/daemon/proxy-routes';
import { anyWord } from '../../simulation/daemon/proxy-routes';
import type { HttpRequest } from '../../simulation/unix';
import { RequestParts } from '../trial/requests';
import type { CaddySite, Directive } from './caddyfile';
import { conditionsOfMatcher, matcherOf, matchesSiteHost, matchingDirectives, withMatchers } from './matchers';
import { upstreamsOf } from './upstreams';

/** A directive, and the named matchers that it can use. */
interface Step {
  readonly line: Directive;
  readonly matchers: readonly Directive[];
}

const passing = /^(?:reverse_proxy|php_fastcgi)$/;
const reachable = /^(?:handle|handle_path|route|reverse_proxy)$/;

/** Returns each directive that passes requests on, with the steps that lead to it. */
function passesIn(block: readonly Directive[], above: readonly Step[] = []): [Directive, readonly Step[]][] {
  const matchers = withMatchers([], withMatchers(block, above.at(-1)?.matchers ?? []));
  return block.flatMap((line) => {
    const steps = [...above, { line, matchers }];
    return passing.test(line.words[0] ?? '') ? [[line, steps]] : passesIn(line.block, steps);
  });
}

/** Returns the routes of all sites, each by the block of its directive. */
export function caddyRoutes(sites: readonly CaddySite[]): Map<readonly Directive[], ProxyRoute> {
  const routes = new Map<readonly Directive[], ProxyRoute>();
  const counts = new Map<string, number>();

  for (const site of sites) {
    for (const [pass, steps] of passesIn(site.directives)) {
      const { declaredIn = inCommand, owner } = steps[0]?.line.origin ?? {};
      const servers = upstreamsOf(pass).map((server) => ({ ...server, declaredIn }));
      const [address] = site.addresses;
      const name = [address?.host || `:${address?.port}`, ...steps.flatMap(({ line }) => matcherOf(line) || [])].join(
        ' ',
      );
      const key = [name, address?.port, owner].join(' ');
      const count = (counts.get(key) ?? 0) + 1;
      counts.set(key, count);

      const names = steps.map(({ line }) => line.words[0] ?? '');
      const obstacle = servers.length > 0 ? names.find((own) => !reachable.test(own)) : pass.words[0];
      const requests = obstacle ? [] : requestsFor(site, steps);
      const intended = owner && servers.some(({ host }) => host === owner) ? [owner] : undefined;
      const unknown = requests.length > 0 ? undefined : [obstacle ?? name];
      routes.set(pass.block, { id: `${key} ${count}`, name, declaredIn, owner, intended, requests, servers, unknown });
    }
  }
  return routes;
}

const strippedBy = (line: Directive): string =>
  line.words[0] === 'handle_path' ? matcherOf(line).replace(/\/?\*$/, '') : '';

function requestsFor({ addresses }: CaddySite, steps: readonly Step[]): RouteRequest[] {
  const parts = new RequestParts();
  for (const { line, matchers } of steps.toReversed()) {
    parts.paths.unshift(...parts.paths.map((path) => strippedBy(line) + path));
    for (const condition of conditionsOfMatcher(matcherOf(line), matchers)) addParts(parts, condition);
  }
  parts.hosts.push(...addresses.map(({ host }) => host.replace('*', anyWord)));

  return addresses.flatMap(({ host, port, isSecure, mayBeSecure }) =>
    parts.requests(
      [{ port, isTls: isSecure || mayBeSecure }],
      (request) => matchesSiteHost(host, askedHost(request)) && takesSteps(request, steps),
    ),
  );
}

function takesSteps(request: HttpRequest, steps: readonly Step[]): boolean {
  let { path } = request;
  for (const { line, matchers } of steps) {
    if (matchingDirectives({ ...request, path }, [line, ...matchers], line.words[0] ?? '').length === 0) return false;
    path = path.slice(strippedBy(line).length) || '/';
  }
  return true;
}

function addParts(parts: RequestParts, [kind, ...values]: readonly string[]): void {
  const filled = values.map((value) => value.replaceAll('*', anyWord));
  const [name = '', value = anyWord] = filled;

  if (kind === 'path') {
    for (const path of values) parts.addPrefix(path.replace(/\*$/, '').replaceAll('*', anyWord).replace(/^\/?/, '/'));
  } else if (kind === 'path_regexp') parts.addPathPattern(values.at(-1) ?? '');
  else if (kind === 'host') parts.hosts.push(...filled);
  else if (kind === 'method') parts.methods.push(...values);
  else if (kind === 'query') parts.parameters.push(...filled);
  else if (kind === 'header') parts.headers[name.toLowerCase()] = value;
}
