import { inCommand, inFile } from '../../formats/place';
import type { Container } from '../../simulation/daemon/containers/container';
import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { goResponse, parsePath, withoutHandshake } from '../../simulation/daemon/guests/http';
import { askedHost, askedPath, headersOfFile, joinWithin, mediaTypeOfFile } from '../../simulation/daemon/guests/site';
import type { ProxyRoute, ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { beginVisit } from '../../simulation/daemon/proxy-routes';
import { millisecond } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { HttpRequest, Process, Program } from '../../simulation/unix';
import { hostAddresses, httpRequest } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { optionValue } from '../../simulation/unix/option-value';
import { isLoggedIn } from '../../simulation/unix/programs/accounts/passwords';
import { goPlainHttpError, ownCertificate } from '../../simulation/unix/programs/http/http';
import { statusText } from '../../simulation/unix/programs/http/http-client';
import { forwardToUpstreams, passedHeaders } from '../forward';
import { WeightedRoundRobin } from '../round-robin';
import { healthyServers, noteEnd, noteUnknown } from '../trial/visits';
import { KeepAlive } from '../upstreams';
import type { Caddyfile, CaddySite, Directive } from './caddyfile';
import { globalOptionsOf, readCaddyfiles, unknownDirective } from './caddyfile';
import { enterBlock, hasUnknownTls, isRewrite, startRisks, unknownGlobalOptions } from './known';
import { collectedCaddyfiles, hasOtherIngress, lacksSwarmAccess, readsLabels, unknownLabelSettings } from './labels';
import { caddyRoutes } from './listing';
import { matchesSiteHost, matchesWildcards, matchingDirectives, reachedDirectives, withMatchers } from './matchers';
import { askForLogin, dynamicUpstreams, passesActiveCheck, upstreamAt } from './upstreams';

/** A response. `isError` marks Caddy's own errors, which `handle_errors` may replace. */
type Reply = HttpReply & { readonly isError?: boolean };
/** A request. Inside `handle_errors`, `error` is the status code being handled. */
type Asked = HttpRequest & { readonly error?: number; readonly visit?: ProxyVisit | undefined };

/** Caddy's settings and routes at one simulated time, which all trial requests at that time share. */
interface Listing {
  readonly time: number;
  readonly sites: readonly CaddySite[];
  readonly options: readonly Directive[];
  readonly routes: ReturnType<typeof caddyRoutes>;
  readonly risks: readonly string[];
}

const own = { server: 'Caddy' };
const ofCaddyfile = { 'content-type': 'text/caddyfile' };
const usualFile = '/etc/caddy/Caddyfile';

/** Options that make Caddy try another upstream or skip a failing one. Without them it responds with 502. */
const avoidsFailures = /^(?:(?:lb_)?try_duration|lb_retries|health_\w+|fail_(?:duration|timeout)|import)$/;

/**
 * Matches options that may add certificates for names other than the sites', and name lists that continue on the next
 * line.
 */
const addsNames =
  /^\s*(?:(?:default|fallback)_sni|on_demand|get_certificate|load|import\s+\S*[./*]\S*|tls[ \t]+\S+[ \t]+[^\s#]\S+)(?!\S)|,\s*$/m;
const lacksHttp2 = /^\s*(?:protocols(?=.*\bh1\b)|alpn\b)(?!.*\bh2\b)/m;

/** The port of Caddy's admin API, which listens only on localhost. */
const adminPort = 2019;

/**
 * Returns the Caddyfile's text, or builds one for commands such as `caddy file-server`. Undefined for a JSON or missing
 * file.
 */
function settingsOf({ argv, cwd, fs }: Process): string | undefined {
  if (argv.includes('reverse-proxy'))
    return `${optionValue(argv, '--from') ?? 'localhost'} {\nreverse_proxy ${optionValue(argv, '--to')}\n}`;
  if (argv[1] === 'respond') {
    const text = argv
      .slice(2)
      .find((word, at) => !word.startsWith('-') && !/^-(?:[bHls]|-body|-header|-listen|-status)$/.test(argv[at + 1]!));
    const isStatus = /^\d{3}$/.test(text ?? '');
    const body = optionValue(argv, '--body', '-b') ?? (isStatus ? '' : (text ?? ''));
    const status = optionValue(argv, '--status', '-s') ?? (isStatus ? text : 200);
    return `${optionValue(argv, '--listen', '-l') ?? ':0'} {\nrespond ${JSON.stringify(body)} ${status}\n}`;
  }
  if (argv.includes('file-server'))
    return `${optionValue(argv, '--listen') ?? ':80'} {\nroot * ${optionValue(argv, '--root') ?? cwd}\nfile_server\n}`;
  const file = optionValue(argv, '--config', '--conf', '-conf') ?? usualFile;
  return file.endsWith('.json') ? undefined : fs.read(file);
}

/** Returns a password hash, decoding the Base64 that older Caddyfiles use. */
function hashOf(text = ''): string {
  try {
    return text.startsWith('$') ? text : atob(text);
  } catch {
    return '';
  }
}

/** Replaces placeholders such as `{host}` with the request's values. Unknown placeholders stay, as in Caddy. */
function filled(text: string, request: Asked, hostname: string): string {
  const { client = '127.0.0.1', error, headers, method, path } = request;
  const known = new Map(
    Object.entries({
      host: askedHost(request),
      hostport: headers.host ?? '',
      method,
      path: askedPath(request),
      query: path.split(/\?(.*)/s)[1] ?? '',
      scheme: headers['x-forwarded-proto'],
      uri: path,
      remote_host: client,
      client_ip: client,
      'system.hostname': hostname,
      'err.status_code': error?.toString(),
      'err.status_text': error === undefined ? undefined : statusText(error),
    }),
  );
  return text.replace(/\{([\w.-]+)\}/g, (all, long: string) => {
    const name = long
      .replace(/^http\.request\.(?:uri\.)?/, '')
      .replace('http.error.', 'err.')
      .replace('remote.host', 'remote_host');
    if (name.startsWith('query.')) return parsePath(path).query.get(name.slice(6)) ?? '';
    return name.startsWith('header.') ? (headers[name.slice(7).toLowerCase()] ?? '') : (known.get(name) ?? all);
  });
}

/**
 * Applies header lines such as `X-Real-IP {remote_host}` and `-Cookie`. A value with an unsupported placeholder leaves
 * the header unchanged.
 */
function changedHeaders(
  headers: HttpReply['headers'],
  fields: readonly (readonly string[])[],
  fill: (text: string) => string,
) {
  const changed = { ...headers };
  for (const [name = '', value = '', replacement] of fields) {
    const text = fill(value);
    if (name.startsWith('-')) delete changed[name.slice(1).toLowerCase()];
    else if (replacement === undefined && !/\{[\w.-]+\}/.test(text))
      changed[name.replace(/^\+/, '').toLowerCase()] = text;
  }
  return changed;
}

/** Returns the path after a `rewrite`. The old query string stays unless the new path has one. */
const rewritten = (old: string, next: string): string => (next.includes('?') ? next : next + old.replace(/^[^?]*/, ''));

/** Applies a `uri` directive to a path. */
function changedUri(path: string, [action, text = '', other = '']: readonly string[]): string {
  if (action === 'strip_suffix')
    return path.replace(/^[^?]*/, (old) => (text && old.endsWith(text) ? old.slice(0, -text.length) : old));
  if (action === 'replace') return path.replaceAll(text, () => other);
  return action === 'strip_prefix' && path.startsWith(text) ? path.slice(text.length).replace(/^\/?/, '/') : path;
}

/**
 * Removes the response headers named by lines such as `-Server` and `-X-*`. Caddy's own errors keep all their headers.
 */
function withoutHeaders(reply: Reply, fields: readonly (readonly string[])[]): Reply {
  const { isError, headers = {} } = reply;
  if (isError) return reply;
  const isGone = (name: string) =>
    fields.some(([one = '']) => one.startsWith('-') && matchesWildcards(one.slice(1).toLowerCase(), name));
  return { ...reply, headers: Object.fromEntries(Object.entries(headers).filter(([name]) => !isGone(name))) };
}

const fieldsOf = (request: HttpRequest, block: readonly Directive[]): (readonly string[])[] =>
  matchingDirectives(request, block, 'header').flatMap(({ rest, lines }) => [rest, ...lines.map(({ words }) => words)]);

const loopbackBind = /^bind(?: (?:127\.\S+|localhost|\[?::1\]?))+$/;
const isOnLoopback = ({ directives }: CaddySite): boolean =>
  directives.some(({ words }) => words[0] === 'bind' && loopbackBind.test(words.join(' ')));

/** Returns true if the simulation can read this Caddy's configuration, from a Caddyfile or from labels. */
export const hasCaddyfile = (process: Process): boolean => readsLabels(process) || settingsOf(process) !== undefined;

/** Returns true if a container runs the official Caddy image, which has no plugins. */
export const isPlainCaddy = ({ definition }: Pick<Container, 'definition'>): boolean =>
  !definition.steps && definition.name === 'caddy';

/** Returns the error that stops a Caddy without plugins from starting, if there is one. */
export const caddyTrouble = (process: Process): string | undefined =>
  unknownDirective(optionValue(process.argv, '--config') ?? usualFile, settingsOf(process) ?? '', process.env);

/** Imitates Caddy, configured by its container's Caddyfile or by the labels of other services and containers. */
export class Caddy implements Server {
  readonly #turns = new WeightedRoundRobin();
  #kept: KeepAlive | undefined;
  /** The Caddyfile text that was loaded last. */
  #text: string | undefined;
  #listing: Listing | undefined;

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
  ) {
    this.#text = settingsOf(process);
  }

  /** Reloads the Caddyfile on SIGUSR1, as Caddy does since version 2.11. */
  hears(signal: number): boolean {
    if (signal === 10) this.#text = settingsOf(this.process);
    return signal === 10;
  }

  get #caddyfiles(): readonly Caddyfile[] {
    const { process, neighbours } = this;
    if (readsLabels(process)) return collectedCaddyfiles(process, neighbours);

    if (process.argv.some((word) => /^(?:--watch|-w)$/.test(word))) this.#text = settingsOf(process);
    const file = optionValue(process.argv, '--config') ?? usualFile;
    return [{ text: this.#text ?? '', declaredIn: process.argv.includes('reverse-proxy') ? inCommand : inFile(file) }];
  }

  get #sites(): readonly CaddySite[] {
    const { env, sim } = this.process;
    return this.#listing?.time === sim.now ? this.#listing.sites : readCaddyfiles(this.#caddyfiles, env);
  }

  #currentListing(): Listing {
    const { env, sim } = this.process;
    if (this.#listing?.time === sim.now) return this.#listing;

    const files = this.#caddyfiles;
    const sites = readCaddyfiles(files, env);
    // caddy-docker-proxy leaves out a site that Caddy refuses, and serves the others.
    const risks = readsLabels(this.process) ? [] : sites.flatMap(({ directives }) => startRisks(directives, env));
    this.#listing = { time: sim.now, sites, risks, options: globalOptionsOf(files, env), routes: caddyRoutes(sites) };
    return this.#listing;
  }

  listens(port: number, client = '127.0.0.1'): boolean {
    if (port === adminPort) return client === '127.0.0.1';
    const open = this.#sites.filter((site) => client.startsWith('127.') || !isOnLoopback(site));
    return open.some(({ addresses }) => addresses.some((one) => one.port === port || (one.isSecure && port === 80)));
  }

  routes(): readonly ProxyRoute[] {
    const { process, neighbours } = this;
    this.#listing = undefined;
    const { routes, options } = this.#currentListing();

    // With other default ports, the simulation doesn't know where the sites listen.
    const unknown = unknownGlobalOptions(options, process.env).filter((name) => name.endsWith('_port'));
    if (unknown.length > 0) return [...routes.values()].map((route) => ({ ...route, requests: [], unknown }));
    if (!readsLabels(process) || !lacksSwarmAccess(process, neighbours)) return [...routes.values()];

    const all = caddyRoutes(readCaddyfiles(collectedCaddyfiles(process, neighbours, true), process.env));
    return [...all.values()].map((route) =>
      route.owner ? { ...route, requests: [], dropped: { reason: 'no access' } } : route,
    );
  }

  /** Starts the record of a trial request, with the unknown settings that apply to all sites. */
  #beginVisit(): ProxyVisit | undefined {
    const { process } = this;
    const visit = beginVisit(process);
    if (!visit) return undefined;

    const { options, risks } = this.#currentListing();
    noteUnknown(visit, [...unknownGlobalOptions(options, process.env), ...risks]);
    if (readsLabels(process)) noteUnknown(visit, unknownLabelSettings(process));
    return visit;
  }

  /** Records the `reverse_proxy` that takes a trial request. `lines` is its block. */
  #noteRoute(visit: ProxyVisit, lines: readonly Directive[]): void {
    const route = this.#currentListing().routes.get(lines);
    visit.route = route;
    if (route?.intended?.some((service) => hasOtherIngress(this.process, this.neighbours, service)))
      visit.unknown.add('CADDY_INGRESS_NETWORKS');
  }

  /**
   * Returns a certificate from Caddy's local CA for local names and for sites with `tls internal`. Other certificates
   * are unknown.
   */
  certificates(port: number, request: HttpRequest): string {
    const name = askedHost(request);
    const site = this.#sites.find(({ addresses }) =>
      addresses.some((one) => one.isSecure && one.port === port && one.host && matchesSiteHost(one.host, name)),
    );
    const text = this.#text ?? '';
    const isLocal = /(?:^|\.)localhost$|\.(?:internal|local)$|^[\d.]+$/.test(name) || /^\s*local_certs\b/m.test(text);
    const tls = site?.directives.find(({ words }) => words[0] === 'tls');
    if (!site || addsNames.test(text) || /^\s*pki\b/m.test(text) || !(tls ? tls.words[1] === 'internal' : isLocal))
      return '';
    const from = this.process.sim.now / millisecond;
    return ownCertificate({ name, issuer: 'Caddy Local Authority - ECC Intermediate', kind: 'EC', from, hours: 12 });
  }

  answer(port: number, request: HttpRequest): HttpReply {
    if (port === adminPort && request.path === '/load') {
      const isJson = request.headers['content-type'] !== ofCaddyfile['content-type'];
      if (isJson) return { status: 501, body: "# The simulated Caddy doesn't read JSON: send text/caddyfile\n" };
      this.#text = request.body;
      return { status: 200, body: '' };
    }
    if (port === adminPort) return { status: 200, headers: { 'content-type': 'application/json' }, body: '{}\n' };
    const visit = this.#beginVisit();
    const sites = this.#sites;
    const all = sites.flatMap(({ addresses }) => addresses);
    const text = this.#text ?? '';
    const isSure = !/^\s*auto_https\s+off/m.test(text) && all.some((one) => one.isSecure && one.port === port);
    if (isSure && request.isPlain) return goResponse(400, goPlainHttpError);
    const { tls } = request;
    // If the client sends no server name, Caddy looks for a certificate for its own IP address.
    const certifies = ({ host, port: at }: (typeof all)[number]) =>
      host === '' ? at === port : tls?.name ? matchesSiteHost(host, tls.name) : /^[\d.]+$/.test(host);
    // When Caddy is configured by labels, a base Caddyfile that isn't read here may define more host names.
    const knowsAll = isSure && !addsNames.test(text) && !readsLabels(this.process);
    if (knowsAll && tls && !all.some(certifies)) return withoutHandshake('internal error');
    return {
      ...this.#page(sites, port, { ...request, visit }),
      tls: tls?.hasHttp2 && !lacksHttp2.test(text) ? 'h2' : undefined,
    };
  }

  #page(sites: readonly CaddySite[], port: number, request: Asked): HttpReply {
    const { visit } = request;
    const host = askedHost(request);
    const places = sites
      .flatMap(({ addresses, directives }) => addresses.map((address) => ({ ...address, directives })))
      .filter((one) => matchesSiteHost(one.host, host))
      .sort((a, b) => b.host.replace('*', '').length - a.host.replace('*', '').length);
    const site = places.find((one) => one.port === port);
    // HTTPS redirects take precedence over a catch-all site. Without a catch-all site, all names are redirected.
    const secure = site ? places : sites.flatMap(({ addresses }) => addresses).filter((one) => one.host);
    const redirects = !/^\s*auto_https\s+(?:off|disable_redirects)/m.test(this.#text ?? '');
    if (port === 80 && !site?.host && redirects && secure.some(({ isSecure }) => isSecure))
      return goResponse(308, '', { ...own, connection: 'close', location: `https://${host}${request.path}` });
    const asked = {
      ...request,
      headers: { ...request.headers, 'x-forwarded-proto': site?.isSecure ? 'https' : 'http' },
    };
    if (visit && site && hasUnknownTls(site, site.directives, this.#currentListing().options, this.process.fs))
      visit.unknown.add('tls');

    const served = site && this.#serve(site.directives, asked);
    if (!served) noteEnd(visit, 'no route');
    const { isError, ...reply }: Reply = served ?? goResponse(200, '', own);
    if (!site || !isError || visit?.route) return reply;
    const handler = site.directives.find(
      ({ words: [name, ...codes] }) =>
        name === 'handle_errors' &&
        (codes.length === 0 || codes.some((code) => matchesWildcards(code.replace('xx', '*'), String(reply.status)))),
    );
    const root = matchingDirectives(request, site.directives, 'root')[0]?.rest[0];
    const page =
      handler && this.#serve(withMatchers(handler.block, site.directives), { ...asked, error: reply.status }, root);
    return page && !page.isError ? page : reply;
  }

  #serve(block: readonly Directive[], request: Asked, above = '/srv', isRoute = false): Reply | undefined {
    const acting = request.visit ? enterBlock(request.visit, block, request) : block;
    const reply = this.#act(acting, request, above, isRoute);
    return reply && withoutHeaders(reply, fieldsOf(request, block));
  }

  /**
   * Runs a block's directives in Caddy's standard order. In a `route`, `rewrite` and `uri` run in file order, and the
   * first response wins.
   */
  #act(block: readonly Directive[], given: Asked, above: string, isRoute: boolean): Reply | undefined {
    const { visit } = given;
    let request = given;
    const reached = () => (isRoute ? reachedDirectives(block, request) : block);
    const all = (...names: readonly string[]) => matchingDirectives(request, reached(), ...names);
    const fill = (text: string) => filled(text, request, this.process.hostname);
    const root = matchingDirectives(request, block, 'root')[0]?.rest[0] ?? above;
    const set = Object.fromEntries(
      fieldsOf(request, block).flatMap(([name, value]) =>
        name && value !== undefined ? [[name.replace(/^[+>?]/, '').toLowerCase(), fill(value)]] : [],
      ),
    );
    const reply = (status: number, headers: HttpReply['headers'], body = ''): Reply =>
      goResponse(status, body, { ...own, ...headers, ...set });
    const [moved] = all('redir');
    if (moved) {
      const [to = '/', code = ''] = moved.rest;
      const location = fill(to);
      return reply(code === 'permanent' ? 301 : Number(code) || 302, { location });
    }
    const changes = block.map(({ words }) => words[0]!).filter((name) => name === 'rewrite' || name === 'uri');
    for (const name of isRoute ? new Set(changes) : ['rewrite', 'uri'])
      for (const { rest } of all(name)) {
        const path = name === 'uri' ? changedUri(request.path, rest) : rewritten(request.path, fill(rest[0] ?? ''));
        request = { ...request, path };
      }
    for (const { words } of reached().filter((one) => one.words[0] === 'try_files')) {
      // The real container may have other files.
      visit?.unknown.add('try_files');
      const { fs } = this.process;
      const isThere = (path: string) =>
        fs.exists(joinWithin(root, path)) && fs.isFolder(joinWithin(root, path)) === path.endsWith('/');
      const found = words
        .slice(1)
        .map(fill)
        .find((one) => /^=\d+$/.test(one) || isThere(one.split('?')[0]!));
      if (found?.startsWith('=')) return { ...reply(Number(found.slice(1)), {}), isError: true };
      if (found) request = { ...request, path: rewritten(request.path, found.replace(/^\/?/, '/')) };
    }
    for (const { rest, lines } of all('basic_auth', 'basicauth')) {
      visit?.guards.add('login');
      if (visit && !request.isProbe) continue;
      // In Caddy 1, the plain password follows the user name.
      const isOld = rest.length === 2 && !/^(?:argon2id|[bs]crypt)$/.test(rest[0]!);
      const users = isOld
        ? [`${rest[0]}:{PLAIN}${rest[1]}`]
        : lines.map(({ words }) => `${words[0]}:${hashOf(words[1])}`);
      if (!isLoggedIn(users, request.headers.authorization))
        return reply(401, { 'www-authenticate': `Basic realm="${(!isOld && rest[1]) || 'restricted'}"` });
    }
    if (visit)
      for (const { rest, lines } of all('forward_auth')) askForLogin(this.process, visit, rest[0] ?? '', lines);
    const fields = all('request_header').map(({ rest }) => rest);
    request = { ...request, headers: changedHeaders(request.headers, fields, fill) };
    const [inner] = all('handle', 'handle_path', 'route');
    if (inner) {
      const isStripped = block.some(({ words }) => words[0] === 'handle_path' && words[1] === inner.matcher);
      const prefix = isStripped ? inner.matcher.replace(/\/?\*$/, '').length : 0;
      // If nothing remains of the path, the real Caddy doesn't match it with `/*`, unlike the simulation.
      if (isStripped && request.path.length === prefix && inner.lines.some(({ words }) => words[1]?.startsWith('/')))
        visit?.unknown.add(inner.name);
      const keepsOrder = block.some((one) => one.block === inner.lines && one.words[0] === 'route');
      const found = this.#serve(
        withMatchers(inner.lines, block),
        { ...request, path: request.path.slice(prefix).replace(/^(?=$|\?)/, '/') },
        root,
        keepsOrder,
      );
      if (found) return { ...found, headers: { ...found.headers, ...set } };
      // The real request would go on with the path that the block gave it.
      if (isStripped || inner.lines.some(isRewrite)) visit?.unknown.add(inner.name);
    }
    const [failure] = all('error');
    if (failure) return { ...reply(Number(failure.rest.at(-1)) || 500, {}), isError: true };
    if (all('abort').length > 0) return { status: 200, body: '', raw: '' };
    const [said] = all('respond');
    if (said) {
      const [text = '', status] = /^\d{3}$/.test(said.rest[0] ?? '') ? ['', said.rest[0]] : said.rest;
      const type = /^\s*(?:\{\s*".*\}|\[.*\])\s*$/s.test(text) ? 'application/json' : 'text/plain; charset=utf-8';
      return reply(
        Number(fill(status ?? '')) || (request.error ?? 200),
        text ? { 'content-type': type } : {},
        fill(text),
      );
    }
    const [proxy] = all('reverse_proxy', 'proxy');
    if (proxy) {
      if (visit) this.#noteRoute(visit, proxy.lines);
      const more = proxy.lines.flatMap(({ words }) => (words[0] === 'to' ? words.slice(1) : []));
      const found = proxy.lines.flatMap((line) => dynamicUpstreams(this.process, line));
      return this.#pass(found.length > 0 ? found : [...proxy.rest, ...more], proxy.lines, request, set);
    }
    if (all('file_server', 'root').length === 0) return undefined;
    // Only Caddy 1 serves files without `file_server`.
    if (all('file_server').length === 0) visit?.unknown.add('root');
    noteEnd(visit, 'file');
    const ownRoot = all('file_server')[0]?.lines.find(({ words }) => words[0] === 'root')?.words[1];
    return this.#file(ownRoot ?? root, request, reply);
  }

  #pass(
    upstreams: readonly string[],
    lines: readonly Directive[],
    { visit, ...request }: Asked,
    set: Readonly<Record<string, string>>,
  ): Reply {
    const goesOn = lines.some(({ words }) => avoidsFailures.test(words[0] ?? ''));
    const resolved = upstreams.map(upstreamAt).flatMap((server) => {
      const { host } = server;
      const [address] = /^[\d.]+$/.test(host) ? [host] : hostAddresses(this.process, host || 'localhost');
      // An upstream whose name doesn't resolve still gets its share of requests, unless Caddy is configured to skip
      // failing upstreams.
      const counts = address || (!goesOn && /^[\w.-]+$/.test(host));
      return counts ? [{ ...server, address: address ?? '' }] : [];
    });
    const places = healthyServers(
      visit,
      resolved,
      (server, checks) => !checks || passesActiveCheck(this.process, lines, server, checks),
    );
    const [, policy, ...weights] = lines.find(({ words }) => words[0] === 'lb_policy')?.words ?? [];
    const shares = places.map((_, at) => (policy === 'weighted_round_robin' ? Number(weights[at] ?? 1) : 1));
    const byClient = /^(?:client_)?ip_hash$/.test(policy ?? '') ? hashText(request.client ?? '') >>> 0 : undefined;
    const turn = policy === 'first' ? 0 : (byClient ?? Math.max(0, this.#turns.next(upstreams.join(), shares)));
    const order = places
      .map((_, index) => places[(turn + index) % places.length]!)
      .filter(({ address }, at) => address && (goesOn || at === 0));
    const forwarded = {
      'accept-encoding': 'gzip',
      ...request.headers,
      via: `${request.tls?.hasHttp2 ? '2.0' : '1.1'} Caddy`,
      'x-forwarded-for': request.client ?? '127.0.0.1',
      'x-forwarded-host': request.headers.host ?? '',
    };
    const upstream = `${order[0]?.host}:${order[0]?.port}`;
    const changed = (headers: HttpReply['headers'], name: string) =>
      changedHeaders(
        headers,
        lines.flatMap(({ words }) => (words[0] === name ? [words.slice(1)] : [])),
        (text) => filled(text.replace('{upstream_hostport}', upstream), request, this.process.hostname),
      );
    const failure: Reply = { ...goResponse(502, '', { ...own, ...set }), isError: true };
    this.#kept ??= new KeepAlive(this.process, {
      proxy: 'Caddy',
      idleLimit: 120,
      setting: 'transport http { keepalive off }',
    });
    const closes = lines.some(({ block }) => block?.some(({ words }) => words.join(' ') === 'keepalive off'));
    return forwardToUpstreams(
      closes ? this.process : { hostname: this.process.hostname, http: this.#kept.http.bind(this.#kept) },
      'caddy',
      order,
      { ...request, headers: changed(forwarded, 'header_up') },
      failure,
      (reply) => ({
        ...reply,
        // Go normalizes the case of header names.
        spellings: undefined,
        headers: { ...changed(passedHeaders(reply.headers ?? {}), 'header_down'), via: '1.1 Caddy', ...set },
      }),
      visit,
    );
  }

  #file(
    root: string,
    request: Asked,
    reply: (status: number, headers: HttpReply['headers'], body?: string) => Reply,
  ): Reply {
    const { fs } = this.process;
    const place = joinWithin(root, askedPath(request));
    const file = fs.isFolder(place) ? joinWithin(place, 'index.html') : place;
    const body = fs.read(file);
    if (body === undefined) return { ...reply(404, {}), isError: true };
    const vary = 'Accept-Encoding';
    if (!request.error && !/^(?:GET|HEAD)$/.test(request.method))
      return { ...reply(405, { allow: 'GET, HEAD', vary }), isError: true };
    const tag = (modified: number, size: number) => modified.toString(36) + size.toString(36);
    const type = mediaTypeOfFile(file)
      .replace('application/javascript', 'text/javascript')
      .replace(/^text\/.*/, '$&; charset=utf-8');
    return reply(request.error ?? 200, { ...headersOfFile(this.process, file, tag), 'content-type': type, vary }, body);
  }
}

/**
 * Imitates `caddy validate` and `caddy reload`. `reload` sends the local server the `--config` file, or the Caddyfile
 * in the current folder.
 */
export const caddyCommand =
  (isPlain: boolean): Program =>
  (process) => {
    const { argv, cwd, fs, stderr } = process;
    const file = optionValue(argv, '--config', '-c');
    const body = fs.read(normalizePath(file ?? 'Caddyfile', cwd));
    if (body === undefined) {
      if (argv[1] === 'validate' && (file === undefined || file === '-' || file === '/dev/stdin')) return 0;
      const why = `reading config from file: open ${file}: no such file or directory`;
      stderr(`Error: ${file === undefined ? 'no config file to load' : why}\n`);
      return 1;
    }
    const refusal = isPlain && !file?.endsWith('.json') && unknownDirective(file ?? 'Caddyfile', body, process.env);
    if (refusal) {
      stderr(refusal);
      return 1;
    }
    if (argv[1] === 'validate')
      stderr('# The simulation checks only the names of directives, and takes this file as valid\n');
    else if (file?.endsWith('.json')) stderr("# The simulated Caddy doesn't read JSON, and keeps its settings\n");
    else process.http('127.0.0.1', adminPort, httpRequest('/load', { method: 'POST', headers: ofCaddyfile, body }));
    return 0;
  };
