import { say } from '../../formats/message';
import { inFile } from '../../formats/place';
import type { HttpReply } from '../../simulation/daemon/guest';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { Backend, ProxyVisit, ServerProtocol } from '../../simulation/daemon/proxy-routes';
import { recordCall } from '../../simulation/daemon/proxy-routes';
import { millisecond, second } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { HttpRequest, Process } from '../../simulation/unix';
import { hostAddresses, httpRequest } from '../../simulation/unix';
import { delayAnswer } from '../../simulation/unix/answer-time';
import {
  errorNumbers,
  failureText,
  failureWithin,
  kernelTimeout,
} from '../../simulation/unix/programs/network/connection';
import { passedHeaders } from '../forward';
import { WeightedRoundRobin } from '../round-robin';
import { noteEnd, noteUnknown } from '../trial/visits';
import { KeepAlive, noteCachedAddress } from '../upstreams';
import type { Directive } from './conf';
import { ConfigurationError, namedArgument, nginxDirectivesNamed } from './conf';
import { parseNginxDuration, UpstreamFailures } from './failures';
import { keepAliveTerms, keepsAlive } from './keep-alive';
import { isDockerResolver, unknownInUpstream } from './known';
import { readLocation } from './locations';
import { logError, refuseUrl } from './log';
import { findPassTarget } from './pass-target';
import type { Question, Scope } from './request';
import { directiveArguments, expandNginxVariables, inheritedDirectives, noteUpstream } from './request';
import type { PassPlace } from './resolver-advice';
import { runtimeResolverAdvice } from './resolver-advice';
import { nginxStatusPage } from './response';
import { throughSocket } from './socket';

const connectTimeout = 60 * second;
const closed: HttpReply = { status: 200, body: '', raw: '' };

const usualPorts: Readonly<Record<string, number>> = { https: 443, fastcgi: 9000 };

const placeOf = (scheme: string, authority: string): string =>
  (/:\d+$/.test(authority) ? authority : `${authority}:${usualPorts[scheme] ?? 80}`).toLowerCase();

const passTarget = /^(?:(\w+):\/\/)?([\w.-]+(?::\d+)?)(?:$|\/|\$(?:request_)?uri)/;

function protocolOf({ pass, location }: PassPlace, scheme: string): ServerProtocol {
  if (!location) return 'tcp';
  if (scheme === 'https' || scheme === 'grpcs') return 'https';
  if (pass.name === 'grpc_pass') return 'h2c';
  return (['fastcgi', 'scgi', 'uwsgi'] as const).find((name) => pass.name.startsWith(name)) ?? 'http';
}

/** nginx's upstream servers: resolves their addresses, balances among them and forwards requests. */
export class Upstreams {
  readonly #kept: KeepAlive;
  readonly #turns = new WeightedRoundRobin();
  readonly #failures = new UpstreamFailures();
  /** The upstream server of the latest connection, for each `stream` proxy. */
  readonly #connected = new Map<string, { readonly host: string; readonly address: string; readonly port: number }>();
  /** The addresses that host names resolved to when nginx loaded its configuration. */
  readonly #found = new Map<string, readonly string[]>();

  /**
   * Each `HOST:PORT` that a location names literally. A variable with the same value reuses its cached addresses
   * (DISC-115).
   */
  readonly #fixed = new Set<string>();

  /** `directives` are the contents of the `http` and `stream` blocks. */
  constructor(
    private readonly process: Process,
    private readonly directives: readonly Directive[],
  ) {
    this.#kept = new KeepAlive(process, keepAliveTerms);
    this.#noteFixed(directives);
  }

  #noteFixed(block: readonly Directive[], isLocation = false): void {
    for (const { name, args, block: inner } of block) {
      if (inner) this.#noteFixed(inner, isLocation || name === 'location');
      const [, scheme = 'http', authority] = /^(?:(https?):\/\/)?([^/]+)/.exec(args[0] ?? '') ?? [];
      if (isLocation && name.endsWith('_pass') && authority && !args[0]!.includes('$'))
        this.#fixed.add(placeOf(scheme, authority));
    }
  }

  /** True if this nginx has cached the addresses of any host names. A new instance might resolve them differently. */
  get hasAddresses(): boolean {
    return this.#found.size > 0;
  }

  /** Resolves a name once. nginx keeps all its addresses until the next reload. */
  #addressesOf(host: string): readonly string[] {
    if (/^[\d.]+$/.test(host)) return [host];
    const addresses = this.#found.get(host) ?? hostAddresses(this.process, host);
    if (addresses.length > 0) this.#found.set(host, addresses);
    return addresses;
  }

  /** Throws if an upstream host doesn't resolve, as nginx does at startup. */
  checkHosts(): void {
    const check = (directive: Directive, text: string): void => {
      const [, host = '', port] = /^(?:https?:\/\/)?([^:/;]*)(?::(\d+))?/i.exec(text) ?? [];
      // Names with dots, except `tasks.NAME`, are treated as public names that resolve.
      if (!/^(?:tasks\.)?[\w-]+$/.test(host) || /^\d+$/.test(host) || text.includes('$') || host === 'unix') return;
      const namesUpstream = directive.name !== 'server' && this.#upstream(host);
      if (namesUpstream && port)
        throw new ConfigurationError(`upstream "${host}" may not have port ${port}`, directive);
      if (namesUpstream || host === 'localhost' || directive.args.includes('resolve')) return;
      if (this.#addressesOf(host).length > 0) return;
      throw new ConfigurationError(
        `host not found in upstream "${directive.name === 'server' ? text : host}"`,
        directive,
      );
    };
    const walk = (block: readonly Directive[]): void => {
      for (const one of block) {
        if (/^(?:proxy|fastcgi)_pass$/.test(one.name)) check(one, one.args[0] ?? '');
        if (one.name === 'upstream')
          for (const server of nginxDirectivesNamed(one.block, 'server')) check(server, server.args[0] ?? '');
        else if (one.block) walk(one.block);
      }
    };
    walk(this.directives);
  }

  /**
   * Lists the servers of a `proxy_pass` or similar directive. Returns undefined if they depend on more of the request
   * than `asked`, its host name.
   */
  serversOf(pass: Directive, location: Directive | undefined, scope: Scope, asked?: string): Backend[] | undefined {
    const { url } = findPassTarget(pass, scope, asked);
    const [, scheme = '', authority] = passTarget.exec(url) ?? [];
    if (!authority) return url.includes('unix:') ? [] : undefined;

    const group = this.#upstream(authority);
    const place = { pass, location, group };
    const protocol = protocolOf(place, scheme);
    const isLookedUp = this.#isLookedUp(pass, scheme, authority);
    const isUdp = nginxDirectivesNamed(scope[0], 'listen').some(({ args }) => args.includes('udp'));
    const servers = group ? nginxDirectivesNamed(group.block, 'server') : [{ ...pass, args: [authority] }];

    return servers.flatMap(({ args: [text = '', ...options], file, line }): Backend[] => {
      const [host = '', given] = text.split(':');
      if (host === 'unix' || options.includes('down')) return [];

      const port = Number(given) || (group ? 80 : (usualPorts[scheme] ?? 80));
      const isBackup = options.includes('backup');
      const server = { host, port: isUdp ? undefined : port, protocol, isBackup, declaredIn: inFile(file, line) };
      if (isLookedUp && !directiveArguments(scope, 'resolver')) {
        const fix = say('Add "resolver 127.0.0.11;" to its configuration.');
        return [{ ...server, error: `no resolver defined to resolve ${host}`, fix }];
      }

      const addresses = isLookedUp || options.includes('resolve') ? undefined : this.#found.get(host);
      return [{ ...server, kept: addresses && { addresses, setting: runtimeResolverAdvice(host, port, place) } }];
    });
  }

  /** Returns true if nginx asks its resolver for a server's name at each request. */
  #isLookedUp({ args: [written = ''] }: Directive, scheme: string, authority: string): boolean {
    if (!written.includes('$') || this.#fixed.has(placeOf(scheme, authority))) return false;

    const host = authority.replace(/:\d+$/, '');
    return !/^[\d.]+$/.test(host) && host !== 'unix' && !this.#upstream(host);
  }

  /** Records the unknown settings of a pass for a trial request, and returns its servers. */
  #notePass(
    visit: ProxyVisit,
    { pass, location, group }: PassPlace,
    scope: Scope,
    isLookedUp: boolean,
    asked?: string,
  ): Backend[] {
    const servers = this.serversOf(pass, location, scope, asked) ?? [];
    if (servers.length === 0) visit.unknown.add(pass.name);
    if (group) noteUnknown(visit, unknownInUpstream(group));

    const resolver = directiveArguments([group?.block ?? [], ...scope], 'resolver');
    const follows = group?.block?.some(({ args }) => args.includes('resolve'));
    if ((follows || (isLookedUp && resolver)) && !isDockerResolver(resolver)) visit.unknown.add('resolver');
    return servers;
  }

  /** Forwards a request for a `stream` server, which passes bytes on unchanged, to databases too. */
  passOn(scope: Scope, request: HttpRequest, visit: ProxyVisit | undefined): HttpReply {
    const [pass] = nginxDirectivesNamed(scope[0], 'proxy_pass');
    if (!pass) return closed;

    const authority = findPassTarget(pass, scope).url;
    const isLookedUp = this.#isLookedUp(pass, '', authority);
    const place = { pass, location: undefined, group: this.#upstream(authority) };
    const listed = visit && this.#notePass(visit, place, scope, isLookedUp);
    noteEnd(visit, 'no server');
    if (isLookedUp && !directiveArguments(scope, 'resolver')) return closed;

    const open = request.isSequel && this.#connected.get(authority);
    for (const { host, address, port } of open
      ? [open]
      : this.#backends(authority, 0, () => request.client ?? '', isLookedUp)) {
      const server = listed?.find((own) => own.host === host && own.port === port) ?? { host, port };
      const outcome = recordCall(visit, { purpose: 'forward', server, address, path: request.path }, (to) =>
        this.process.http(to, port, request),
      );
      if (address === undefined || outcome.kind !== 'answer') continue;
      this.#connected.set(authority, { host, address, port });
      return outcome;
    }
    return closed;
  }

  #upstream(name: string): Directive | undefined {
    return nginxDirectivesNamed(this.directives, 'upstream').find(({ args }) => args[0] === name);
  }

  proxy(question: Question, location: Directive, pass: Directive, scope: Scope): HttpReply {
    const url = expandNginxVariables(pass.args[0] ?? '', question, this.process).replace(/\/\/unix:[^:]*:?/, '//unix');
    const [, scheme = 'http', authority = '', path] = /^(https?):\/\/([^/?]+)(.*)$/.exec(url) ?? [];
    if (authority === '') question.visit?.unknown.add(pass.name);
    if (authority === '') return nginxStatusPage(refuseUrl(this.process, question, url));
    const { request, uri, args } = question;
    const prefix = location.args[0]!.startsWith('~') ? '' : readLocation(location).text;
    const query = args === '' ? '' : `?${args}`;
    const hasVariables = (pass.args[0] ?? '').includes('$');
    const rest = (from: number) => encodeURI(uri.slice(from)) + query;
    const keepsPath = !path || (question.isRewritten && !hasVariables);
    const target = keepsPath ? rest(0) : hasVariables ? path : path + rest(prefix.length);
    const { upgrade: _, ...given } = request.headers;
    const headers: Record<string, string> = { ...given, host: authority, connection: 'close' };
    for (const {
      args: [name = '', value = ''],
    } of inheritedDirectives(scope, 'proxy_set_header')) {
      const text = expandNginxVariables(value, question, this.process, { proxy_host: authority });
      if (text === '') delete headers[name.toLowerCase()];
      else headers[name.toLowerCase()] = text;
    }
    const sent = httpRequest(target, { method: request.method, headers, body: request.body, isProbe: request.isProbe });
    const reply = this.passTo(question, { pass, location }, scheme, authority, sent);
    const passed = { ...reply.headers };
    for (const { args } of nginxDirectivesNamed(scope.flat(), 'proxy_hide_header'))
      delete passed[args[0]!.toLowerCase()];
    const [from = 'default', to = ''] = directiveArguments(scope, 'proxy_redirect') ?? [];
    const [old, next] =
      from !== 'default'
        ? [from, expandNginxVariables(to, question, this.process)]
        : path
          ? [url, prefix]
          : [`${url}/`, '/'];
    if (passed.location?.startsWith(old)) passed.location = next + passed.location.slice(old.length);
    return { ...reply, headers: passed };
  }

  /** Tries the servers of an upstream name or `host:port` in order, and returns the first response. */
  passTo(question: Question, written: PassPlace, scheme: string, authority: string, sent: HttpRequest): HttpReply {
    const { hops, visit, isPart, scope = [] } = question;
    const source = { ...written, group: this.#upstream(authority) };
    const isVariable = this.#isLookedUp(source.pass, scheme, authority);
    const listed = visit && this.#notePass(visit, source, scope, isVariable, askedHost(question.request));
    if (!isPart) noteEnd(visit, 'no server');
    if (isVariable && !directiveArguments(scope, 'resolver')) {
      logError(this.process, question, `no resolver defined to resolve ${authority.replace(/:\d+$/, '')}`);
      return nginxStatusPage(502);
    }

    const me = `nginx on ${this.process.hostname}`;
    const fill = (key: string) => expandNginxVariables(key, question, this.process);
    const servers = this.#backends(authority, usualPorts[scheme] ?? 80, fill, isVariable);
    if (servers.length === 0) logError(this.process, question, 'no live upstreams while connecting to upstream');
    const keeps = keepsAlive(
      this.#upstream(authority),
      directiveArguments(question.scope ?? [], 'proxy_http_version')?.[0],
      sent,
    );
    const patience =
      parseNginxDuration(
        directiveArguments(question.scope ?? [], `${scheme === 'fastcgi' ? scheme : 'proxy'}_connect_timeout`)?.[0],
      ) ?? connectTimeout;
    let status = 502;
    for (const { host, address, port } of servers) {
      if (host === 'unix') return throughSocket(this.process, scheme, sent, hops);

      const server = listed?.find((own) => own.host === host && own.port === port) ?? { host, port };
      const outcome = recordCall(
        visit,
        { purpose: isPart ? 'login' : 'forward', server, address, path: sent.path },
        (to) => {
          noteCachedAddress(this.process, 'nginx', host, to, runtimeResolverAdvice(host, port, source));
          return (keeps ? this.#kept : this.process).http(to, port, {
            ...sent,
            isConfigured: true,
            isPlain: scheme === 'http',
          });
        },
      );
      if (address === undefined) {
        logError(this.process, question, `${host} could not be resolved (3: Host not found)`);
        hops.push(`${me}: ${host} does not resolve`);
        continue;
      }
      hops.push(`${me}: passes it on to ${host} at ${address}, port ${port}`);
      hops.push(...outcome.hops);
      if (!visit) this.#failures.note(authority, { address, port }, outcome.kind !== 'answer', this.process.sim.now);
      if (outcome.kind === 'answer') {
        noteUpstream(question, `${address}:${port}`, outcome);
        question.isPassed = true;
        const { server: _, date: __, ...rest } = passedHeaders(outcome.headers);
        return { status: outcome.status, headers: rest, spellings: outcome.spellings, body: outcome.body };
      }
      const [failure, took] = failureWithin(outcome, Math.min(patience, kernelTimeout));
      status = failure === 'timeout' ? 504 : 502;
      noteUpstream(question, `${address}:${port}`, { status });
      if (outcome.kind === 'unreachable' && outcome.broken) {
        logError(this.process, question, 'upstream timed out (110: Connection timed out) while reading upstream');
        return nginxStatusPage(504);
      }
      delayAnswer(took / millisecond);
      const what = failure === 'timeout' ? 'upstream timed out' : 'connect() failed';
      const why = `${errorNumbers[failure]}: ${failureText(this.process, failure)}`;
      const place = `upstream: "${scheme}://${address}:${port}${scheme === 'fastcgi' ? '' : sent.path}"`;
      logError(this.process, question, `${what} (${why}) while connecting to upstream`, place);
    }
    return nginxStatusPage(status);
  }

  /**
   * Returns the servers of an upstream name or `host:port` in the order to try them. Each address of a name counts as a
   * separate server.
   */
  #backends(authority: string, usual: number, fill: (key: string) => string, isVariable = false) {
    const upstream = this.#upstream(authority);
    const lines = upstream ? nginxDirectivesNamed(upstream.block, 'server').map(({ args }) => args) : [[authority]];
    const listed = lines.flatMap((args) => {
      const [host = '', port] = (args[0] ?? '').split(':');
      // Names from variables are resolved for each request.
      const isKept = upstream ? !args.includes('resolve') : !isVariable || /^[\d.]+$/.test(host);
      const found = isKept ? this.#addressesOf(host) : hostAddresses(this.process, host).toSorted();
      const addresses = args.includes('down') ? [] : found.length > 0 ? found : [undefined];
      return addresses.map((address) => ({ host, address, port: Number(port) || usual, args }));
    });
    // Failures don't disable a server that is the only one, or that a variable names.
    const isCounted = listed.length > 1 && (upstream !== undefined || !isVariable);
    const servers = listed.filter((one) => !isCounted || !this.#failures.isOut(authority, one, this.process.sim.now));
    const usuals = servers.filter(({ args }) => !args.includes('backup'));
    const weights = usuals.map(({ args }) => Math.max(1, Math.floor(Number(namedArgument(args, 'weight'))) || 1));
    const key =
      nginxDirectivesNamed(upstream?.block, 'ip_hash').length > 0
        ? '$remote_addr'
        : nginxDirectivesNamed(upstream?.block, 'hash')[0]?.args[0];
    const shares = key ? usuals.flatMap((one, at) => Array<typeof one>(Math.min(100, weights[at]!)).fill(one)) : [];
    const first = key
      ? shares[(hashText(fill(key)) >>> 0) % shares.length]
      : usuals[this.#turns.next(authority, weights)];
    return [...new Set([...(first ? [first] : []), ...usuals, ...servers])];
  }
}
