import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { deprecationError } from '../../formats/proxies/traefik/faults';
import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { goError, goResponse, json, parsePath } from '../../simulation/daemon/guests/http';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { ToolReply } from '../../simulation/daemon/guests/tools';
import { toolAnswer, toolRequest } from '../../simulation/daemon/guests/tools';
import type { LabelReading, ProxyRoute, ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { beginVisit, recordCall } from '../../simulation/daemon/proxy-routes';
import type { ProxyVersion } from '../../simulation/daemon/proxy-versions';
import { noteTroubles } from '../../simulation/network/troubles';
import { timestamp } from '../../simulation/runtime';
import type { HttpRequest, Process } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import { passedHeaders } from '../forward';
import { WeightedRoundRobin } from '../round-robin';
import { healthyServers } from '../trial/visits';
import { KeepAlive } from '../upstreams';
import { apiPage, providersPage } from './api';
import { certificatesOf } from './certificates';
import { findRemoteEngine } from './engine-access';
import { splitCommaList } from './fields';
import { folderFault, routesInFiles, syntaxErrorIn } from './files';
import { Listing } from './listing';
import type { Way } from './log';
import { isStatusInRanges, TraefikLog } from './log';
import type { Passage } from './middlewares';
import { Middlewares, redirect, statusTextResponse, urlWith } from './middlewares';
import { RecentRoutes } from './recent-routes';
import { expandChains, routerError } from './router-errors';
import type { Protocol, Router, Routes } from './routes';
import { labelPrefix, withProviderSuffix } from './routes';
import { isClientInRange } from './rule';
import { backendAt, membersOf, noteService, passesHealthCheck } from './services';
import type { Options, Setup } from './setup';
import { hasTraefikOption, hasUnreadFile, isTraefikOptionOn, listenError, readsContainers, setupOf } from './setup';
import { apiRefusal, releaseOf, startLines } from './version';

/** A response. `isPassed` is true if it came from a backend. */
type Reply = HttpReply & { readonly isPassed?: boolean };

const notFound = goError(404, '404 page not found');
const hashOf = (hash: (bytes: Uint8Array) => Uint8Array, text: string, length: number) =>
  bytesToHex(hash(utf8ToBytes(text))).slice(0, length);
const withoutEmpty = (headers: Readonly<Record<string, string>>, given = headers) =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => given[name] !== ''));

/** Returns the attributes of a sticky cookie, such as `Path` and `HttpOnly`. */
function marksOf(options: Options): string {
  const own = (name: string) => options.get(`loadbalancer.sticky.cookie.${name}`);
  const marks = [
    `Path=${own('path') ?? '/'}`,
    own('domain') && `Domain=${own('domain')!.replace(/^\./, '')}`,
    Number(own('maxage')) && `Max-Age=${Math.max(0, Number(own('maxage')))}`,
    ...['HttpOnly', 'Secure'].filter((mark) =>
      isTraefikOptionOn(options, `loadbalancer.sticky.cookie.${mark.toLowerCase()}`),
    ),
    ...['Lax', 'None', 'Strict'].flatMap((one) => (own('samesite') === one.toLowerCase() ? `SameSite=${one}` : [])),
  ];
  return marks.filter(Boolean).join('; ');
}

/**
 * Sorts headers alphabetically, as Go does. Those that Go adds itself come last, as does `Content-Length` in HTTP/2.
 */
function inOrder(headers: Readonly<Record<string, string>>, last: readonly string[]): Record<string, string> {
  const rank = (name: string) => (last.includes(name) ? `~${last.indexOf(name)}` : name);
  return Object.fromEntries(Object.entries(headers).sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1)));
}

/** Imitates Traefik, which routes by the labels of services and containers that it reads through the Docker socket. */
export class Traefik implements Server {
  readonly #setup: Setup;
  readonly #options: Options;
  readonly #turns = new Map<string, number>();
  readonly #shares = new WeightedRoundRobin();
  readonly #middlewares: Middlewares;
  readonly #log: TraefikLog;
  readonly #servers: KeepAlive;
  readonly #recentRoutes: RecentRoutes;
  readonly #logged = new WeakSet<Routes>();
  #listing: Listing | undefined;

  constructor(
    private readonly process: Process,
    private readonly neighbours: Neighbours,
    image: string,
    version: ProxyVersion,
  ) {
    this.#setup = setupOf(process, image, version);
    this.#options = this.#setup.options;
    this.#middlewares = new Middlewares(process, this.#setup.version);
    const setting = `${labelPrefix(this.#setup)}.lbswarm=false`;
    this.#servers = new KeepAlive(process, { proxy: 'Traefik', idleLimit: 90, setting });
    this.#log = new TraefikLog(process, this.#setup);
    this.#recentRoutes = new RecentRoutes(process, neighbours, this.#setup);
  }

  #has(name: string): boolean {
    return hasTraefikOption(this.#options, name);
  }

  /** Returns the current routes, and logs their errors. */
  #routes(protocol: Protocol): Routes {
    const routes = this.#recentRoutes.get(protocol);
    if (this.#logged.has(routes)) return routes;

    this.#logged.add(routes);
    for (const complaint of routes.complaints) this.#log.error(complaint);
    for (const router of this.#setup.version < 200 ? [] : routes.routers) this.#complain(router, routes);
    return routes;
  }

  #complain(router: Router, routes: Routes): void {
    const { entryPoints, isKnown, version } = this.#setup;
    const { name: routerName, options } = router;
    const error = routerError(router, routes, this.process, this.#setup);
    for (const entryPointName of router.entryPoints) {
      const message = version < 300 ? `entryPoint "${entryPointName}" doesn't exist` : "EntryPoint doesn't exist";
      if (isKnown && !entryPoints.has(entryPointName)) this.#log.error({ message, entryPointName, routerName });
      else if (error) this.#log.error({ error, entryPointName, routerName });
    }
    if (!isKnown) return;
    if (!router.entryPoints.some((one) => entryPoints.has(one)))
      this.#log.error({ message: `${version < 300 ? 'no' : 'No'} valid entryPoint for this router`, routerName });
    const certificateResolver = options.get('tls.certresolver');
    if (!certificateResolver || this.#has(`certificatesresolvers.${certificateResolver.toLowerCase()}`)) return;
    const message = `Router uses a ${version < 301 ? 'non-existent' : 'nonexistent'} certificate resolver`;
    this.#log.error(
      version < 300
        ? { message: `the router ${routerName} uses a non-existent resolver: ${certificateResolver}` }
        : { message, certificateResolver, routerName },
    );
  }

  /** The static configuration file, if there is one. */
  get file(): string | undefined {
    return this.#setup.file;
  }

  /**
   * The error that stops Traefik from starting: a file that it can't parse, a misspelled setting, or an address that it
   * can't listen on.
   */
  get trouble(): string | undefined {
    const syntaxError = this.file && !this.#setup.isRead && syntaxErrorIn(this.process, this.file);
    if (syntaxError) return `command traefik error: ${syntaxError}\n`;

    if (this.#setup.removal) return `${this.#setup.removal}\ncommand traefik error: ${deprecationError}\n`;

    const error = this.#setup.refusal.error ?? listenError(this.#setup);
    return error && `command traefik error: ${error}\n`;
  }

  /** The line that Traefik logs when it asks a worker node for services. */
  get warning(): string | undefined {
    const options = this.#options;
    const wantsServices =
      this.#has('providers.swarm') ||
      isTraefikOptionOn(options, 'providers.docker.swarmmode') ||
      isTraefikOptionOn(options, 'docker.swarmmode');
    const isRemote = [...options].some(
      ([name, value]) => /(?:docker|swarm)\.endpoint$/.test(name) && !value.startsWith('unix:'),
    );
    if (!wantsServices || isRemote || !this.process.fs.exists('/var/run/docker.sock') || this.neighbours.swarm('here'))
      return undefined;
    return 'level=error msg="Failed to list services for docker swarm mode, error Error response from daemon: This node is not a swarm manager."\n';
  }

  /** The startup lines that `--log.level=INFO` adds. */
  get startLines(): string {
    const option = (name: string) => this.#options.get(`log.${name}`);
    const isWanted = /^(?:debug|info|trace)$/i.test(option('level') ?? '') && option('filepath') === undefined;
    const providers = ['file', 'docker', 'swarm'].filter((one) => this.#has(`providers.${one}`));
    return isWanted ? startLines(this.#setup.tag, providers, option('format') === 'json') : '';
  }

  /** The startup line about a missing folder of the file provider. */
  get folderLine(): string {
    const fault = !this.#options.has('log.filepath') && folderFault(this.process, this.#options, this.#setup.version);
    const line = fault && this.#log.errorLine(fault, '{{time %Y-%m-%dT%H:%M:%SZ}}');
    return line ? `${line}\n` : '';
  }

  /** The startup lines that Traefik logs if the engine rejects its API version. */
  get refusalLines(): string {
    const error = apiRefusal(this.#setup.tag, this.neighbours.minApiVersion);
    if (!error || this.#options.has('log.filepath')) return '';
    const failed = 'Failed to retrieve information of the docker client and server host';
    const message = this.#setup.version < 300 ? `${failed}: ${error}` : failed;
    return ['docker', 'swarm']
      .filter((one) => this.#has(`providers.${one}`) || this.#has(one))
      .flatMap(
        (providerName) => this.#log.errorLine({ message, error, providerName }, '{{time %Y-%m-%dT%H:%M:%SZ}}') ?? [],
      )
      .map((line) => `${line}\n`)
      .join('');
  }

  listens(port: number): boolean | undefined {
    // With no known settings, they may be in a file that the simulation lacks, so Traefik is assumed to use its usual
    // ports.
    if (port === 443 && this.#options.size === 0) return true;
    // In the simulation, `traefik healthcheck` always uses port 8080.
    if ([...this.#setup.entryPoints.values()].includes(port) || (port === 8_080 && this.#has('ping'))) return true;
    return hasUnreadFile(this.#setup) ? undefined : false;
  }

  routes(): readonly ProxyRoute[] {
    this.#listing = undefined;
    return this.#currentListing().routes();
  }

  labelReading(): LabelReading | undefined {
    const { isKnown, options } = this.#setup;
    if (!isKnown || hasUnreadFile(this.#setup)) return undefined;

    const hasSwarmProvider = this.#has('providers.swarm');
    const provider = `providers.${hasSwarmProvider ? 'swarm' : 'docker'}`;
    return {
      readsServices: hasSwarmProvider || isTraefikOptionOn(options, 'providers.docker.swarmmode'),
      readsContainers: readsContainers(options),
      hasRemoteContainers: !(options.get('providers.docker.endpoint') || 'unix:').startsWith('unix:'),
      network: options.get(`${provider}.network`),
      engine: findRemoteEngine(this.process, this.#setup, `${provider}.endpoint`),
      unreadRoutes: this.#currentListing().http.unread.get('file'),
    };
  }

  #currentListing(): Listing {
    if (this.#listing?.time !== this.process.sim.now)
      this.#listing = new Listing(this.process, this.neighbours, this.#setup);
    return this.#listing;
  }

  speaksTls(port: number): boolean {
    const secures = ([name, own]: readonly [string, number]) =>
      own === port && this.#has(`entrypoints.${name.toLowerCase()}.http.tls`);
    return port % 1_000 === 443 || [...this.#setup.entryPoints].some(secures);
  }

  certificates(port: number, request: HttpRequest): string {
    return this.speaksTls(port)
      ? certificatesOf(this.process, this.#setup, askedHost(request), this.#routes('http'), this.#routes('tcp'))
      : '';
  }

  /** True if `/ping` is enabled, or may be enabled by a file that can't be read. */
  get #pings(): boolean {
    const { argv, fs } = this.process;
    const inFile =
      !this.#setup.isRead && (argv.some((word) => /^--configfile/i.test(word)) || fs.isFolder('/etc/traefik'));
    return this.#options.size === 0 || inFile || this.#has('ping');
  }

  /** Runs `traefik healthcheck`. That command reads the settings again, so it needs `--ping` too. */
  #health(argv: readonly string[]): ToolReply {
    const isAsked = [...argv, ...this.process.env.keys()].some((word) => /^(?:--ping|TRAEFIK_PING)\b/.test(word));
    if (!isAsked && !(this.#setup.isRead && this.#pings))
      return { err: 'Please enable `ping` to use health check.\n', code: 1 };
    return this.#pings
      ? { out: 'OK: http://:8080/ping\n' }
      : { out: 'Bad healthcheck status: 404 Not Found\n', code: 1 };
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const tool = toolRequest(request);
    if (tool) return toolAnswer(this.#health(tool));
    const visit = beginVisit(this.process);
    const isUdp = (name: string) => this.#options.get(`entrypoints.${name.toLowerCase()}.address`)?.endsWith('/udp');
    const [entryPoint = 'traefik'] =
      [...this.#setup.entryPoints].find(([name, own]) => own === port && !isUdp(name)) ?? [];
    const isHttp2 = request.tls?.hasHttp2 && this.#offersHttp2;
    const way: Way = { entryPoint, protocol: isHttp2 ? 'HTTP/2.0' : 'HTTP/1.1', hops: [] };
    const reply = this.#ownPage(request, way) ?? this.#route(port, request, way, visit);
    if (!request.isProbe && !visit) this.#log.request(request, reply, way);
    const hasLength = !reply.headers || !('date' in reply.headers);
    const headers: Record<string, string> = { date: '', ...(hasLength && { 'content-length': '' }), ...reply.headers };
    // Before Traefik 3, Go guesses the content type of a body that has none.
    const isGuessed = this.#setup.version < 300 && reply.body !== '' && !('content-type' in headers);
    if (isGuessed) headers['content-type'] = 'text/plain; charset=utf-8';
    const own = isHttp2 ? ['content-length', 'date'] : ['date', 'content-length'];
    const last = reply.isPassed ? [isHttp2 ? 'content-length' : 'transfer-encoding'] : own;
    if (isGuessed && !isHttp2) last.push('content-type');
    const { status, body } = reply;
    return { status, body, headers: inOrder(headers, last), hops: way.hops, tls: isHttp2 ? 'h2' : undefined };
  }

  get #offersHttp2(): boolean {
    return routesInFiles(this.process, this.#options, /alpnProtocols/i).every(({ labels }) =>
      splitCommaList(labels['traefik.tls.options.default.alpnProtocols'] || 'h2').includes('h2'),
    );
  }

  /** Serves Traefik's ping, metrics and API pages, each on its configured entry point. */
  #ownPage(request: HttpRequest, way: Way): Reply | undefined {
    const { path } = parsePath(request.path);
    const isFirst = this.#setup.version < 200;
    const isHere = (page: string) =>
      (this.#options.get(`${page}.entrypoint`) ?? 'traefik').toLowerCase() === way.entryPoint.toLowerCase();
    // Since Traefik 2, `--api` alone exposes the API only through a router.
    const isOpen =
      isTraefikOptionOn(this.#options, 'api.insecure') || (isFirst && (this.#has('api') || this.#has('web')));
    let name: string;
    if (path === '/ping' && this.#pings && isHere('ping')) name = 'ping@internal';
    else if (path === '/metrics' && this.#has('metrics.prometheus') && isHere('metrics.prometheus'))
      name = 'prometheus@internal';
    else if (way.entryPoint === 'traefik' && isOpen && (isFirst || path.startsWith('/api'))) name = 'api@internal';
    else return undefined;
    if (!isFirst) way.router = name;
    return this.#ownService(name, request);
  }

  #ownService(name: string, request: HttpRequest): HttpReply {
    const { path } = parsePath(request.path);
    if (name === 'ping@internal') return statusTextResponse(200);
    if (name === 'noop@internal') return goResponse(418, '');
    if (name === 'prometheus@internal')
      return goResponse(200, this.#log.metrics, { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' });
    if (name === 'api@internal' && path.startsWith('/api')) return this.#api(request);
    const html = { 'content-type': 'text/html; charset=utf-8' };
    if (!/^(?:api|dashboard)@/.test(name) || this.#options.get('api.dashboard') === 'false') return notFound;
    if (
      name === 'api@internal' &&
      request.method !== 'GET' &&
      /^\/(?:$|dashboard\/)/.test(path) &&
      this.#setup.version >= 200
    )
      return goResponse(405, '');
    const location = '/dashboard/';
    if (name === 'api@internal' && path === '/')
      return this.#setup.version < 300
        ? goResponse(302, `<a href="${location}">Found</a>.\n\n`, { ...html, location })
        : goResponse(302, '', { location });
    const title = this.#setup.version < 305 ? 'Traefik' : 'Traefik Proxy';
    const isPage = name === 'api@internal' ? path.startsWith('/dashboard/') : path === '/';
    return isPage
      ? goResponse(200, `<!DOCTYPE html><html><head><title>${title}</title></head><body></body></html>\n`, html)
      : notFound;
  }

  #api(request: HttpRequest): HttpReply {
    const { path } = parsePath(request.path);
    if (request.method !== 'GET') return goResponse(405, '');
    if (path === '/api/version') {
      const { version: Version, codename: Codename } = releaseOf(this.#setup.tag);
      return json(200, { Version, Codename, startDate: timestamp(this.process.processes.get(1)?.started ?? 0) });
    }
    const routes = this.#routes('http');
    const usual = (this.#options.get('defaultentrypoints') ?? 'http').split(',');
    // Routes in Traefik 1's files aren't parsed, so this page is skipped if the file provider is on.
    const ofFirst = this.#has('docker') && !this.#has('file') && providersPage(path, routes, usual);
    if (ofFirst) return ofFirst;
    return apiPage(request.path, routes, this.#routes('tcp'), {
      setup: this.#setup,
      faultOf: (router, own) => routerError(router, own, this.process, this.#setup),
      isUp: (service, url) => passesHealthCheck(this.process, service, url),
    });
  }

  #route(port: number, request: HttpRequest, way: Way, visit: ProxyVisit | undefined): Reply {
    const own = (name: string) => this.#options.get(`entrypoints.${way.entryPoint.toLowerCase()}.${name}`);
    if (own('redirect.entrypoint')) return redirect(request, urlWith(request, 'https'), false);
    const mayBeSecure = this.speaksTls(port);
    const isSecure = request.tls !== undefined || (mayBeSecure && !request.isPlain);
    // Traefik 1's frontends don't say whether they use TLS, so they all match.
    const takesAll = mayBeSecure && (this.#has('docker') || this.#options.size === 0);
    const routes = visit ? this.#currentListing().http : this.#routes('http');
    const matching = routes.routers.filter(
      (one) =>
        one.entryPoints.includes(way.entryPoint) &&
        (takesAll || one.tls === isSecure) &&
        typeof one.fits !== 'string' &&
        one.fits(request) &&
        !routerError(one, routes, this.process, this.#setup),
    );
    if (visit) this.#currentListing().noteRouter(visit, request, way.entryPoint, matching);

    const [router] = matching;
    const { host = '' } = request.headers;
    const me = this.process.hostname;
    if (!router) {
      way.hops.push(`traefik on ${me}: no router fits ${host.replace(/:\d+$/, '')}${request.path}`);
      return notFound;
    }
    way.router = router.name;
    const { client = '127.0.0.1' } = request;
    const trusts =
      own('forwardedheaders.insecure') === 'true' ||
      splitCommaList(own('forwardedheaders.trustedips')).some((one) => isClientInRange(request, one));
    const forwarded = {
      'x-forwarded-host': host,
      'x-forwarded-port': /:(\d+)$/.exec(host)?.[1] ?? (isSecure ? '443' : '80'),
      'x-forwarded-proto': isSecure ? 'https' : 'http',
      'x-real-ip': client,
    };
    const before = trusts && request.headers['x-forwarded-for'];
    const headers = {
      'accept-encoding': 'gzip',
      ...(trusts ? { ...forwarded, ...request.headers } : { ...request.headers, ...forwarded }),
      'x-forwarded-for': before ? `${before}, ${client}` : client,
      'x-forwarded-server': me,
    };
    const passage: Passage = { request: { ...request, headers }, added: {}, isSecure, visit };
    const passed: string[] = [];
    let reply: Reply | undefined;
    for (const name of expandChains(routes, router.middlewares)) {
      const options = routes.middlewares.get(name);
      if (visit) reply = this.#middlewares.applyToTrial(name, options, passage, visit);
      else if (options) reply = this.#middlewares.apply(name, options, passage);
      if (reply) break;
      passed.push(name);
    }
    if (visit) {
      // A load balancer in front may have ended TLS already, and Traefik then doesn't redirect its requests.
      const forwarding = `entrypoints.${way.entryPoint.toLowerCase()}.forwardedheaders`;
      if (reply && !isSecure && this.#has(forwarding)) visit.trustsFrontBy = [forwarding];
      return reply ?? this.#serve(router.service, routes, passage, way);
    }

    way.user = passage.user;
    const setting = (name: string, key: string) => routes.middlewares.get(name)!.get(key);
    const attempts = Math.max(1, ...passed.map((name) => Number(setting(name, 'retry.attempts')) || 1));
    reply ??= this.#serve(router.service, routes, passage, way, Math.min(attempts, 20));
    const { status } = reply;
    const pages = passed.findLast((name) => isStatusInRanges(status, setting(name, 'errors.status')));
    const source = pages && withProviderSuffix(setting(pages, 'errors.service') ?? '', pages);
    if (source && routes.services.has(source)) {
      const path = (setting(pages, 'errors.query') ?? '').replace(/^\/?/, '/').replaceAll('{status}', String(status));
      const asked = { ...passage, request: { ...passage.request, method: 'GET', path, body: '' } };
      reply = { ...this.#serve(source, routes, asked, { ...way }), status };
    }
    const vary = passage.added.vary ?? reply.headers?.vary;
    if (passage.variesByOrigin) passage.added.vary = vary && vary !== 'Origin' ? `${vary},Origin` : 'Origin';
    return { ...reply, headers: withoutEmpty({ ...reply.headers, ...passage.added }, passage.added) };
  }

  /**
   * Picks the next member of a weighted service, or returns an empty string if all weights are 0. Traefik requires all
   * members to exist.
   */
  #chosen(name: string, routes: Routes): string {
    const options = routes.services.get(name)?.options;
    if (!options || !hasTraefikOption(options, 'weighted') || hasTraefikOption(options, 'weighted.sticky')) return name;

    const members = membersOf(name, routes);
    const weights = members.map(({ weight }) => weight);
    const missing = members.find((member) => !routes.services.has(member.name));
    return (missing ?? members[this.#shares.next(name, weights)])?.name ?? '';
  }

  get #noServer(): HttpReply {
    return this.#setup.version < 300 ? statusTextResponse(503) : goError(503, 'no available server');
  }

  /** Forwards a request to a service. With several `attempts`, tries the next backend if one is unreachable. */
  #serve(wanted: string, routes: Routes, passage: Passage, way: Way, attempts = 1): Reply {
    const { added, request, visit } = passage;
    way.service = wanted;
    if (wanted.endsWith('@internal')) return this.#ownService(wanted, request);
    const name = this.#chosen(wanted, routes);
    const service = routes.services.get(name);
    if (visit) noteService(visit, routes, this.#options, wanted, name);
    if (!service) return name ? notFound : this.#noServer;
    way.service = name;
    const { options } = service;
    if (['weighted', 'mirroring', 'failover'].some((kind) => hasTraefikOption(options, kind)))
      return goError(
        501,
        "# The simulated Traefik doesn't know mirroring, failover, and weighted services within others or with cookies",
      );
    const urls = healthyServers(visit, service.urls, (url, checks) =>
      passesHealthCheck(this.process, service, url, checks),
    );
    const sticky = 'loadbalancer.sticky.cookie';
    const cookie =
      hasTraefikOption(options, 'loadbalancer.sticky') &&
      hasTraefikOption(options, sticky) &&
      (options.get(`${sticky}.name`) ?? `_${hashOf(sha1, `_TRAEFIK_BACKEND_${name}`, 5)}`);
    const pairOf = (url: string) => `${cookie}=${this.#setup.version < 205 ? url : hashOf(sha256, url, 16)}`;
    const held = urls.find((url) => cookie && request.headers.cookie?.includes(pairOf(url)));
    const turn = this.#turns.get(name) ?? 0;
    if (!held) this.#turns.set(name, turn + 1);
    const weightOf = (url: string) => options.get(`loadbalancer.servers.${service.urls.indexOf(url)}.weight`) ?? 1;
    const weights = urls.map((url) => Number(weightOf(url)));
    const next = () => (weights.every((one) => one === 1) ? turn % urls.length : this.#shares.next(name, weights));
    const url = held ?? urls[next()] ?? '';
    const server = backendAt(url, service);
    const { hops } = way;
    const place = `traefik on ${this.process.hostname}: router ${way.router?.replace(/@.*/, '')}, service ${name.replace(/@.*/, '')}`;
    if (!server) {
      hops.push(`${place} has no server that it reaches`);
      // If a service shares no network with Traefik, its tasks are known but requests to them time out.
      return service.isOutOfReach ? statusTextResponse(504) : this.#noServer;
    }
    way.url = url;
    const [resolved] = hostAddresses(this.process, server.host);
    const address = resolved ?? server.host;
    if (options.get('loadbalancer.passhostheader') === 'false') request.headers.host = server.authority;
    hops.push(`${place}, ${address} port ${server.port}`);
    const isPlain = visit && server.protocol !== 'https';
    const sent = { ...request, headers: withoutEmpty(request.headers), isPlain, tls: undefined };
    const outcome = recordCall(visit, { purpose: 'forward', server, address: resolved, path: sent.path }, (to) =>
      this.#servers.http(to, server.port, sent),
    );
    hops.push(...outcome.hops);
    if (outcome.kind !== 'answer') noteTroubles(() => service.hosts?.find((one) => one.address === address)?.trouble);
    if (outcome.kind !== 'answer' && attempts > 1) return this.#serve(wanted, routes, passage, way, attempts - 1);
    if (outcome.kind !== 'answer')
      return statusTextResponse(outcome.kind === 'refused' || outcome.cause || !resolved ? 502 : 504);
    if (cookie && !held) {
      const others = outcome.headers['set-cookie'];
      added['set-cookie'] = `${pairOf(url)}; ${marksOf(options)}${others ? `, ${others}` : ''}`;
    }
    // A backend response without `Date` gets default headers, such as a plain-text content type.
    const usual = !('date' in outcome.headers) && { 'content-type': 'text/plain; charset=utf-8' };
    return {
      status: outcome.status,
      headers: { ...usual, ...passedHeaders(outcome.headers) },
      body: outcome.body,
      isPassed: true,
    };
  }
}
