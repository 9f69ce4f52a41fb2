import type { HttpReply, Server } from '../../../daemon/guest';
import { decoded } from '../../../formats/percent';
import { hashText } from '../../../sim/hash';
import type { HttpRequest, Process } from '../../../unix';
import { hostAddresses, httpRequest } from '../../../unix';
import { passedHeaders } from '../../common/forward';
import { withoutHandshake } from '../../common/http';
import { Turns } from '../../common/round-robin';
import { askedHost, below, headersOfFile, isOfRootAlone, typeOf } from '../../common/site';
import { KeepAlive, noteCachedAddress } from '../../common/upstreams';
import { fastcgi } from '../../languages/php/server';
import { Access } from './access';
import type { Directive } from './conf';
import { all, ConfigurationError, commandLine, readConfiguration, valueIn } from './conf';
import { Failures } from './failures';
import { checkFolders, realRoot } from './folders';
import { keepAliveTerms, keepsAlive, resolving } from './keep-alive';
import { isOpenTo, listensForHttp2, mayHaveIPv6, serversAt } from './listen';
import { logAnswer, logError, refuseUrl } from './log';
import { checkHttp } from './mistakes';
import type { Question, Scope } from './request';
import { expanded, expression, inherited, noteUpstream, remember, setting } from './request';
import { fixedPages, ownNames, page, plainRequest, withHeaders } from './response';
import { throughSocket } from './socket';

/** The file that `nginx -c` names, or the usual one. */
export const configurationOf = (argv: readonly string[]): string =>
  /(?:^|[ /])nginx (?:[^&|]* )?-c (\/[^\s;$]+)(?: |$)/.exec(argv.join(' '))?.[1] ?? '/etc/nginx/nginx.conf';

/** Whether a command starts nginx in the background, and ends. */
export function leavesDaemon(argv: readonly string[], process: Process): boolean {
  const inFront = /\bdaemon\s+["']?off/;
  if (!/(?:^|\/)nginx$/.test(argv[0] ?? '') || inFront.test(argv.join(' '))) return false;
  const text = process.fs.read(configurationOf(argv))?.replace(/#.*/g, '');
  // Files that it includes in front of `events` may have the directive.
  return (
    text !== undefined &&
    !inFront.test(text) &&
    !/^\s*include\s+(?!\S*modules)/m.test(text.split(/\b(?:events|http)\s*\{/)[0]!)
  );
}

/** Rewrites that lead to others must end. */
const mostTurns = 10;

/** Directives that change real answers, and none here. The log says so when a request meets one. */
const ignored = /^(?:limit_(?:conn|rate)|proxy_cache|real_ip_header|mirror|\w+_by_lua\w*)$/;

const usualPorts: Readonly<Record<string, number>> = { https: 443, fastcgi: 9000 };

/** nginx as its configuration has it: servers, locations, files, proxies, answers and logs. */
export class Nginx implements Server {
  readonly #http: readonly Directive[];
  readonly #stream: readonly Directive[];
  readonly #pidFile: string | undefined;
  readonly #isExtended: boolean;
  readonly #access: Access;
  readonly #kept: KeepAlive;
  readonly #turns = new Turns();
  readonly #failures = new Failures();
  readonly #told = new Set<string>();
  /** The server that has the latest connection of each stream. */
  readonly #connected = new Map<string, { readonly address: string; readonly port: number }>();
  /** The addresses that the names in its files had when it read them. */
  readonly #found = new Map<string, readonly string[]>();

  /** Throws what nginx says when it can't start. */
  constructor(
    private readonly process: Process,
    argv = process.argv,
  ) {
    const mainFile = configurationOf(argv);
    const text = process.fs.read(mainFile) ?? '';
    // Modules bring directives of their own: those that a file loads, and those that OpenResty has.
    this.#isExtended = /^\s*load_module\s/m.test(text) || process.fs.exists('/usr/bin/openresty');
    const global = argv.includes('-g') ? argv[argv.indexOf('-g') + 1] : undefined;
    if (global && /[ ;]/.test(global) && global !== 'daemon off;')
      readConfiguration({ read: () => global, isFolder: () => false, list: () => [] }, commandLine, {
        isAdded: () => this.#isExtended,
      });
    const main = readConfiguration(process.fs, mainFile, { isAdded: () => this.#isExtended });
    this.#kept = new KeepAlive(process, keepAliveTerms);
    this.#access = new Access(process);
    if (all(main, 'events').length === 0) throw new Error('no "events" section in configuration');
    const inside = (name: string) => all(main, name).flatMap(({ block }) => block ?? []);
    this.#http = inside('http');
    this.#stream = inside('stream');
    this.#pidFile = /\bpid +([^\s;]+)/.exec(argv.join(' '))?.[1] ?? all(main, 'pid')[0]?.args[0];
  }

  /** Checks its settings, and opens certificates, addresses of upstreams and folders, as nginx does when it starts. Throws for the first mistake. */
  checkSurroundings(): void {
    checkHttp(this.#http, this.#isExtended);
    this.#checkHosts();
    this.#checkCertificates();
    checkFolders(this.process, all(this.#http, 'client_body_temp_path')[0]?.args[0], this.#pidFile);
  }

  #checkCertificates(): void {
    const { fs, machine } = this.process;
    const isMounted = (path: string) => machine?.mounts.some(({ target }) => path.startsWith(`${target}/`)) ?? false;
    for (const server of all(this.#http, 'server')) {
      for (const one of all(server.block, 'ssl_certificate')) {
        const [path = ''] = one.args;
        if (!path.startsWith('/') || path.includes('$') || fs.exists(path) || isMounted(path)) continue;
        throw new Error(`cannot load certificate "${path}": BIO_new_file() failed (No such file or directory)`);
      }
    }
  }

  /** It has looked names up, which a server that is opened later would find at other addresses. */
  get hasAddresses(): boolean {
    return this.#found.size > 0;
  }

  /** nginx looks a name up once, and keeps all its addresses until it reads its files again. */
  #addressesOf(host: string): readonly string[] {
    if (/^[\d.]+$/.test(host)) return [host];
    const addresses = this.#found.get(host) ?? hostAddresses(this.process, host);
    if (addresses.length > 0) this.#found.set(host, addresses);
    return addresses;
  }

  /** Hosts of upstreams must have an address when nginx starts. */
  #checkHosts(): void {
    const check = (directive: Directive, text: string): void => {
      const [, host = '', port] = /^(?:https?:\/\/)?([^:/;]*)(?::(\d+))?/i.exec(text) ?? [];
      // Other names with dots are of the world, and there.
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
        if (one.name === 'upstream') for (const server of all(one.block, 'server')) check(server, server.args[0] ?? '');
        else if (one.block) walk(one.block);
      }
    };
    walk([...this.#http, ...this.#stream]);
  }

  listens(port: number, client = '127.0.0.1'): boolean {
    return [...this.#servers(port), ...serversAt(port, this.#stream)].some((server) => isOpenTo(client, server));
  }

  lacksIPv6(port: number): boolean {
    return this.#servers(port).length > 0 && !this.#servers(port).some(mayHaveIPv6);
  }

  #servers(port: number): readonly Directive[] {
    return serversAt(port, this.#http);
  }

  /** The server whose name a request asks for, else the default one of the port. */
  #server(port: number, host: string): Directive {
    const servers = this.#servers(port);
    const names = (one: Directive) => all(one.block, 'server_name').flatMap(({ args }) => args);
    const fits = (test: (name: string) => boolean) => servers.find((one) => names(one).some(test));
    return (
      fits((name) => name.toLowerCase() === host) ??
      fits(
        (name) =>
          (name.startsWith('*.') && host.endsWith(name.slice(1))) ||
          (name.startsWith('.') && `.${host}`.endsWith(name)),
      ) ??
      fits((name) => name.endsWith('.*') && host.startsWith(name.slice(0, -1))) ??
      fits((name) => name.startsWith('~') && (expression(name.slice(1))?.test(host) ?? false)) ??
      servers.find(({ block }) => all(block, 'listen').some(({ args }) => args.includes('default_server'))) ??
      servers[0]!
    );
  }

  speaksTls(port: number): boolean | undefined {
    const servers = this.#servers(port);
    const isSecure = ({ args }: Directive) => args.includes('ssl') && args[0]?.split(':').at(-1) === String(port);
    // A server of `stream` passes on what its client speaks.
    if (servers.length === 0) return undefined;
    return servers.some(
      ({ block = [] }) => all(block, 'listen').some(isSecure) || setting([block, this.#http], 'ssl')?.[0] === 'on',
    );
  }

  /** Whether a switch is on in the server whose name a client gives when it starts TLS. */
  #isOn(name: string, port: number, host: string): boolean {
    return setting([this.#server(port, host).block ?? [], this.#http], name)?.[0] === 'on';
  }

  certificateFile(port: number, request: HttpRequest): string | undefined {
    if (!this.speaksTls(port) || this.#isOn('ssl_reject_handshake', port, askedHost(request))) return undefined;
    const [path] = setting([this.#server(port, askedHost(request)).block ?? [], this.#http], 'ssl_certificate') ?? [];
    return path?.replace(/^(?!\/)/, '/etc/nginx/');
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const [stream] = serversAt(port, this.#stream);
    if (stream) return this.#passOn(stream, request);
    const offer = this.speaksTls(port) ? request.tls : undefined;
    if (offer && this.#isOn('ssl_reject_handshake', port, offer.name)) return withoutHandshake('unrecognized name');
    const isHttp2 =
      offer?.hasHttp2 &&
      (this.#isOn('http2', port, offer.name) || this.#servers(port).some((one) => listensForHttp2(port, one)));
    const tls = isHttp2 ? 'h2' : undefined;
    const host = askedHost(request);
    const [uri = '/', args = ''] = request.path.split(/\?(.*)/s);
    const server = this.#server(port, host);
    const isRefused = request.isPlain && this.speaksTls(port);
    const question: Question = {
      port,
      scheme: this.speaksTls(port) && !isRefused ? 'https' : 'http',
      protocol: isHttp2 ? 'HTTP/2.0' : 'HTTP/1.1',
      request,
      server,
      http: this.#http,
      uri: decoded(uri).replace(/\/+/g, '/'),
      args,
      variables: new Map(),
      hops: [],
    };
    const patterns = all(server.block, 'server_name').flatMap(({ args }) => args.filter((one) => one.startsWith('~')));
    const match = patterns.map((one) => expression(one.slice(1))?.exec(host)).find(Boolean);
    if (match) remember(match, question);
    const isTold = setting([server.block ?? [], this.#http], 'server_tokens')?.[0] !== 'off';
    const version = isTold && this.process.env.get('NGINX_VERSION');
    const name = version ? `nginx/${version}` : 'nginx';
    question.scope = [server.block ?? [], this.#http];
    const given = isRefused ? this.#finished(question, question.scope, plainRequest, 0) : this.#respond(question, 0);
    const found = given.status === plainRequest.status ? { ...given, status: 400 } : given;
    const reply = { ...found, body: found.body.replace('<hr><center>nginx<', `<hr><center>${name}<`) };
    logAnswer(this.process, question, reply.status === 444 ? { ...reply, body: '' } : reply);
    if (reply.status === 444) return { status: 200, body: '', raw: '', tls };
    const { 'last-modified': modified, location, ...others } = reply.headers ?? {};
    // Paths become addresses with the port that nginx itself listens on, which may be another one than the published.
    const isAbsolute = setting(question.scope ?? [], 'absolute_redirect')?.[0] !== 'off';
    const { scheme } = question;
    const own =
      isAbsolute &&
      location?.startsWith('/') &&
      `${scheme}://${host}${port === (usualPorts[scheme] ?? 80) ? '' : `:${port}`}${location}`;
    const length = others['transfer-encoding'] ? 'transfer-encoding' : 'content-length';
    const headers = {
      server: name,
      date: '',
      ...(reply.status !== 204 && reply.status !== 304 && { 'content-type': '', [length]: '' }),
      ...(modified && { 'last-modified': modified }),
      ...(own && { location: own }),
      connection: isRefused ? 'close' : 'keep-alive',
      ...(location && !own && { location }),
      ...others,
    };
    return { ...reply, headers, spellings: [...(reply.spellings ?? []), ...ownNames], tls, hops: question.hops };
  }

  /** A server of `stream` passes bytes on as they are, to databases as well. */
  #passOn({ block }: Directive, request: HttpRequest): HttpReply {
    const authority = all(block, 'proxy_pass')[0]?.args[0] ?? '';
    const open = request.isSequel && this.#connected.get(authority);
    for (const { address, port } of open ? [open] : this.#backends(authority, 0, () => request.client ?? '')) {
      const outcome = address === undefined ? undefined : this.process.http(address, port, request);
      if (address === undefined || outcome?.kind !== 'answer') continue;
      this.#connected.set(authority, { address, port });
      return outcome;
    }
    return { status: 200, body: '', raw: '' };
  }

  /** `named`: a location with `@` that takes the request over. */
  #respond(question: Question, turn: number, named?: string): HttpReply {
    const { server, uri } = question;
    const outer = [server.block ?? [], this.#http];
    question.scope = outer;
    const early = named ? undefined : this.#instructions(question, server.block ?? []);
    if (early && early !== 'again') return this.#finished(question, outer, early, turn);
    const locations = all(server.block, 'location');
    const blocks = named
      ? locations.filter(({ args }) => args[0] === named)
      : [...this.#location(question, server.block ?? [])].reverse();
    const [location] = blocks;
    if (named && !location) return page(500);
    // A proxy for `/api/` leads `/api` there.
    const proxy = locations.find(({ args, block }) => args.at(-1) === `${uri}/` && all(block, 'proxy_pass').length > 0);
    if (proxy && !named && location?.args.at(-1) !== uri)
      return page(301, `${uri}/${question.args && `?${question.args}`}`);
    // A location inherits from those around it. An `if` that holds comes before all of them.
    const scope = [...blocks.map(({ block }) => block ?? []), ...outer];
    question.scope = scope;
    if (turn === 0 && question.uri === uri && all(location?.block, 'internal').length > 0)
      return this.#finished(question, scope, page(404), turn);
    const done = location && this.#instructions(question, location.block ?? []);
    if (done === 'again') return turn < mostTurns ? this.#respond(question, turn + 1) : page(500);
    for (const { name, args } of question.request.isProbe ? [] : scope.flat()) {
      if (!ignored.test(name) || args[0] === 'off' || this.#told.has(name)) continue;
      this.#told.add(name);
      this.process.stderr(`# The simulation ignores the directive "${name}"\n`);
    }
    const own = question.scope;
    const ask = (path: string) => {
      const request = { ...question.request, method: 'GET', body: '' };
      return this.#respond(
        { ...question, request, uri: path, variables: new Map(question.variables), isPart: true },
        1,
      );
    };
    const refusal = done || question.isPart ? undefined : this.#access.refusal(question, own, ask);
    const reply = done ?? refusal ?? this.#content(question, location, own, turn);
    // A location that took the request over has finished the answer.
    return question.scope === own ? this.#finished(question, own, reply, turn) : reply;
  }

  /** An answer with its headers, or the page that `error_page` puts in its place. */
  #finished(question: Question, scope: Scope, found: HttpReply, turn: number): HttpReply {
    const reply = found.status === 200 && question.status ? { ...found, status: question.status } : found;
    const pages = inherited(scope, 'error_page');
    const { args = [] } = pages.find(({ args }) => args.slice(0, -1).includes(String(reply.status))) ?? {};
    const isTaken = question.isPassed
      ? setting(scope, 'proxy_intercept_errors')?.[0] === 'on'
      : reply.body.includes('<center>nginx');
    if (args.length === 0 || !isTaken || turn >= mostTurns) return withHeaders(this.process, question, scope, reply);
    const target = expanded(args.at(-1)!, question, this.process);
    const given = args.find((word) => word.startsWith('='))?.slice(1);
    if (!/^[/@]/.test(target)) return page(/^30[1378]$/.test(given ?? '') ? Number(given) : 302, target);
    const [named, uri] = target.startsWith('@') ? [target, question.uri] : [undefined, target];
    const request = named ? question.request : { ...question.request, method: 'GET', body: '' };
    const status = given === '' ? undefined : Number(given ?? reply.status);
    return this.#respond({ ...question, request, uri, status }, mostTurns, named);
  }

  /** The location for a path, with those that it stands in. */
  #location(question: Question, block: readonly Directive[]): readonly Directive[] {
    const { uri } = question;
    const locations = all(block, 'location');
    const found = (one: Directive): readonly Directive[] => [one, ...this.#location(question, one.block ?? [])];
    const exact = locations.find(({ args: [sign, path] }) => sign === '=' && path === uri);
    if (exact) return found(exact);
    const prefixOf = ({ args }: Directive) => (args.length === 1 ? args[0]! : args[0] === '^~' ? args[1]! : undefined);
    const best = locations
      .filter((one) => prefixOf(one) !== undefined && uri.startsWith(prefixOf(one)!))
      .sort((a, b) => prefixOf(b)!.length - prefixOf(a)!.length)[0];
    if (best?.args[0] === '^~') return found(best);
    for (const one of locations) {
      const [sign = '', source = ''] = one.args;
      if (sign !== '~' && sign !== '~*') continue;
      const match = expression(source, sign === '~*')?.exec(uri);
      if (!match) continue;
      remember(match, question);
      return found(one);
    }
    return best ? found(best) : [];
  }

  /** `set`, `rewrite`, `if` and `return`, in their order; `again`: the path is another one now. */
  #instructions(question: Question, block: readonly Directive[]): HttpReply | 'again' | undefined {
    let isChanged = false;
    for (const { name, args, block: inner } of block) {
      if (name === 'set')
        question.variables.set((args[0] ?? '').slice(1), expanded(args[1] ?? '', question, this.process));
      else if (name === 'if' && inner && this.#holds(args, question)) {
        question.scope = [inner, ...question.scope!];
        const done = this.#instructions(question, inner);
        if (done) return done;
      } else if (name === 'return') {
        const [first = '', second] = args;
        const status = /^\d+$/.test(first) ? Number(first) : 302;
        const text = expanded(second ?? (status === 302 && !/^\d+$/.test(first) ? first : ''), question, this.process);
        if (status >= 301 && status <= 308 && status !== 304) return page(status, text);
        if (second === undefined && status >= 300) return page(status);
        const type = typeOf(question.uri, setting(question.scope!, 'default_type')?.[0] ?? 'text/plain');
        return { status, headers: status === 204 ? {} : { 'content-type': type }, body: text };
      } else if (name === 'rewrite') {
        const match = expression(args[0] ?? '')?.exec(question.uri);
        if (!match) continue;
        remember(match, question);
        const target = expanded(args[1] ?? '', question, this.process);
        const status =
          args[2] === 'permanent' ? 301 : args[2] === 'redirect' || /^https?:/.test(target) ? 302 : undefined;
        const [uri = '/', more] = target.split(/\?(.*)/s);
        // The query of the request stays, unless the target ends in a question mark.
        const query = [more?.replace(/\?$/, ''), target.endsWith('?') ? '' : question.args].filter(Boolean).join('&');
        if (status) return page(status, query ? `${uri}?${query}` : uri);
        Object.assign(question, { uri, args: query });
        if (args[2] !== undefined) return args[2] === 'last' ? 'again' : undefined;
        isChanged = true;
      }
    }
    return isChanged ? 'again' : undefined;
  }

  /** A condition of `if`: a variable alone, `=`, `!=`, `~`, `-f`. */
  #holds(args: readonly string[], question: Question): boolean {
    const words = args.map((word, index) => (index === 0 ? word.replace(/^\(/, '') : word));
    words[words.length - 1] = words.at(-1)!.replace(/\)$/, '');
    const [left = '', sign, ...rest] = words.filter((word) => word !== '');
    if (/^!?-[fde]$/.test(left)) {
      const there = this.process.fs.exists(expanded(sign ?? '', question, this.process));
      return left.startsWith('!') ? !there : there;
    }
    const value = expanded(left, question, this.process);
    const other = rest.join(' ');
    switch (sign) {
      case undefined:
        return value !== '' && value !== '0';
      case '=':
        return value === other;
      case '!=':
        return value !== other;
      default:
        return (expression(other, sign.includes('*'))?.test(value) ?? false) !== sign.startsWith('!');
    }
  }

  #content(question: Question, location: Directive | undefined, scope: Scope, turn: number): HttpReply {
    const inside = scope.slice(0, scope.indexOf(location?.block ?? []) + 1);
    const pass = all(inside.flat(), 'proxy_pass')[0];
    if (pass) return this.#proxy(question, location!, pass, scope);
    const fixed = location?.block?.find(({ name }) => fixedPages.has(name));
    if (fixed) return fixedPages.get(fixed.name)!;
    const toPhp = all(location?.block, 'fastcgi_pass')[0];
    if (toPhp) return this.#askPhp(question, toPhp, scope);
    const toUwsgi = all(location?.block, 'uwsgi_pass')[0]?.args[0];
    if (toUwsgi) return this.#passTo(question, 'uwsgi', toUwsgi.replace(/^uwsgi:\/\//, ''), question.request);
    const attempts = setting(scope, 'try_files');
    if (!attempts) return this.#file(question, location, scope, turn);
    for (const attempt of attempts.slice(0, -1)) {
      const uri = expanded(attempt, question, this.process);
      const place = this.#place(uri, location, scope);
      const isThere = uri.endsWith('/') ? this.process.fs.isFolder(place) : this.process.fs.read(place) !== undefined;
      // nginx takes the slash for a mark, and not for a part of the path.
      const found = attempt.endsWith('/') ? uri.slice(0, -1) || '/' : uri;
      if (isThere) return this.#file(Object.assign(question, { uri: found }), location, scope, turn);
    }
    const last = expanded(attempts.at(-1) ?? '=404', question, this.process);
    if (last.startsWith('=')) return page(Number(last.slice(1)) || 404);
    if (turn >= mostTurns) return page(500);
    if (last.startsWith('@')) return this.#respond(question, turn + 1, last);
    const [uri, args = ''] = last.split(/\?(.*)/s);
    return this.#respond(Object.assign(question, { uri, args }), turn + 1);
  }

  #place(uri: string, location: Directive | undefined, scope: Scope): string {
    const alias = all(location?.block, 'alias')[0]?.args[0];
    if (alias !== undefined) return below(alias, uri.slice(location!.args.at(-1)!.length));
    return below(setting(scope, 'root')?.[0] ?? '/etc/nginx/html', uri);
  }

  /** A page of PHP-FPM, by FastCGI. */
  #askPhp(question: Question, pass: Directive, scope: Scope): HttpReply {
    const { request, uri } = question;
    const root = setting(scope, 'root')?.[0] ?? '/etc/nginx/html';
    const own = scope.flatMap((block) => all(block, 'fastcgi_param')).find(({ args }) => args[0] === 'SCRIPT_FILENAME');
    const name = own?.args[1] ?? '$document_root$fastcgi_script_name';
    const file = expanded(name, question, this.process, {
      document_root: root,
      realpath_root: name.includes('realpath_root') ? realRoot(this.process, question, root) : root,
      fastcgi_script_name: uri.endsWith('/') ? uri + (setting(scope, 'fastcgi_index')?.[0] ?? '') : uri,
    });
    const headers = { ...request.headers, [fastcgi.file]: file, [fastcgi.client]: request.client ?? '127.0.0.1' };
    const asked = httpRequest(request.path, { method: request.method, headers, body: request.body });
    return this.#passTo(question, 'fastcgi', pass.args[0] ?? '', asked);
  }

  #file(question: Question, location: Directive | undefined, scope: Scope, turn: number): HttpReply {
    const { fs } = this.process;
    const { uri } = question;
    const place = this.#place(uri, location, scope);
    if (fs.isFolder(place) && !uri.endsWith('/')) return page(301, `${uri}/`);
    const indexes = uri.endsWith('/') ? (setting(scope, 'index') ?? ['index.html']) : [];
    const files = uri.endsWith('/') ? indexes.map((name) => below(place, name)) : [place];
    const file = files.find((one) => fs.read(one) !== undefined);
    const index = uri.endsWith('/') && file !== undefined ? indexes[files.indexOf(file)] : undefined;
    if (index !== undefined && turn < mostTurns)
      return this.#respond(Object.assign(question, { uri: uri + index }), turn + 1);
    const { method } = question.request;
    if (!/^(?:GET|HEAD)$/.test(method) && (file !== undefined || method !== 'POST')) return page(405);
    if (file !== undefined && isOfRootAlone(this.process, file, configurationOf(this.process.argv))) {
      logError(this.process, question, `open() "${file}" failed (13: Permission denied)`);
      return page(403);
    }
    if (file !== undefined) {
      const type = typeOf(file, setting(scope, 'default_type')?.[0] ?? 'text/plain');
      const tag = (modified: number, size: number) => `${Math.floor(modified / 1e6).toString(16)}-${size.toString(16)}`;
      const headers: Record<string, string> = { 'content-type': type, ...headersOfFile(this.process, file, tag) };
      const isKnown = !question.status && question.request.headers['if-none-match'] === headers.etag;
      return { status: isKnown ? 304 : 200, headers, spellings: ['ETag'], body: isKnown ? '' : fs.read(file)! };
    }
    if (uri.endsWith('/') && fs.isFolder(place)) {
      if (setting(scope, 'autoindex')?.[0] === 'on') {
        const lines = fs.list(place).map((name) => `<a href="${name}">${name}</a>\n`);
        const body = `<html>\r\n<head><title>Index of ${uri}</title></head>\r\n<body>\r\n<h1>Index of ${uri}</h1><hr><pre><a href="../">../</a>\r\n${lines.join('')}</pre><hr></body>\r\n</html>\r\n`;
        return { status: 200, headers: { 'content-type': 'text/html' }, body };
      }
      logError(this.process, question, `directory index of "${place}/" is forbidden`);
      return page(403);
    }
    const failure = uri.endsWith('/') ? `"${files[0]}" is not found` : `open() "${files[0]}" failed`;
    logError(this.process, question, `${failure} (2: No such file or directory)`);
    return page(404);
  }

  #upstream(name: string): Directive | undefined {
    return all([...this.#http, ...this.#stream], 'upstream').find(({ args }) => args[0] === name);
  }

  #proxy(question: Question, location: Directive, pass: Directive, scope: Scope): HttpReply {
    const url = expanded(pass.args[0] ?? '', question, this.process).replace(/\/\/unix:[^:]*:?/, '//unix');
    const [, scheme = 'http', authority = '', path] = /^(https?):\/\/([^/?]+)(.*)$/.exec(url) ?? [];
    if (authority === '') return page(refuseUrl(this.process, question, url));
    const { request, uri, args } = question;
    const prefix = location.args[0]!.startsWith('~') ? '' : location.args.at(-1)!;
    const query = args === '' ? '' : `?${args}`;
    const hasVariables = (pass.args[0] ?? '').includes('$');
    const host = authority.replace(/:\d+$/, '');
    if (hasVariables && !/^[\d.]+$/.test(host) && !this.#upstream(host) && !setting(scope, 'resolver')) {
      logError(this.process, question, `no resolver defined to resolve ${host}`);
      return page(502);
    }
    const rest = (from: number) => encodeURI(uri.slice(from)) + query;
    const target = !path ? rest(0) : hasVariables ? path : path + rest(prefix.length);
    const { upgrade: _, ...given } = request.headers;
    const headers: Record<string, string> = { ...given, host: authority, connection: 'close' };
    for (const {
      args: [name = '', value = ''],
    } of inherited(scope, 'proxy_set_header')) {
      const text = expanded(value, question, this.process, { proxy_host: authority });
      if (text === '') delete headers[name.toLowerCase()];
      else headers[name.toLowerCase()] = text;
    }
    const sent = httpRequest(target, { method: request.method, headers, body: request.body, isProbe: request.isProbe });
    const reply = this.#passTo(question, scheme, authority, sent, hasVariables);
    const passed = { ...reply.headers };
    for (const { args } of all(scope.flat(), 'proxy_hide_header')) delete passed[args[0]!.toLowerCase()];
    const [from = 'default', to = ''] = setting(scope, 'proxy_redirect') ?? [];
    const [old, next] =
      from !== 'default' ? [from, expanded(to, question, this.process)] : path ? [url, prefix] : [`${url}/`, '/'];
    if (passed.location?.startsWith(old)) passed.location = next + passed.location.slice(old.length);
    return { ...reply, headers: passed };
  }

  /** The answer of the first that answers for an authority. */
  #passTo(question: Question, scheme: string, authority: string, sent: HttpRequest, isVariable = false): HttpReply {
    const { hops } = question;
    const me = `nginx on ${this.process.hostname}`;
    const fill = (key: string) => expanded(key, question, this.process);
    const servers = this.#backends(authority, usualPorts[scheme] ?? 80, fill, isVariable);
    if (servers.length === 0) logError(this.process, question, 'no live upstreams while connecting to upstream');
    const keeps = keepsAlive(this.#upstream(authority), setting(question.scope ?? [], 'proxy_http_version')?.[0], sent);
    for (const { host, address, port } of servers) {
      if (host === 'unix') return throughSocket(this.process, scheme, sent, hops);
      if (address === undefined) {
        logError(this.process, question, `${host} could not be resolved (3: Host not found)`);
        hops.push(`${me}: ${host} does not resolve`);
        continue;
      }
      hops.push(`${me}: passes it on to ${host} at ${address}, port ${port}`);
      noteCachedAddress(this.process, 'nginx', host, address, resolving(host, port));
      const outcome = (keeps ? this.#kept : this.process).http(address, port, {
        ...sent,
        isConfigured: true,
        isPlain: scheme === 'http',
      });
      hops.push(...outcome.hops);
      this.#failures.note(authority, { address, port }, outcome.kind !== 'answer', this.process.sim.now);
      noteUpstream(question, `${address}:${port}`, outcome.kind === 'answer' ? outcome : { status: 502 });
      if (outcome.kind === 'answer') {
        question.isPassed = true;
        const { server: _, date: __, ...rest } = passedHeaders(outcome.headers);
        return { status: outcome.status, headers: rest, spellings: outcome.spellings, body: outcome.body };
      }
      if (outcome.kind === 'unreachable' && outcome.broken) {
        logError(this.process, question, 'upstream timed out (110: Connection timed out) while reading upstream');
        return page(504);
      }
      const why = outcome.kind === 'refused' ? '111: Connection refused' : '113: Host is unreachable';
      const place = `upstream: "${scheme}://${address}:${port}${scheme === 'fastcgi' ? '' : sent.path}"`;
      logError(this.process, question, `connect() failed (${why}) while connecting to upstream`, place);
    }
    return page(502);
  }

  /** The servers for an authority in turn. Each address of a name is a server of its own. */
  #backends(authority: string, usual: number, fill: (key: string) => string, isVariable = false) {
    const upstream = this.#upstream(authority);
    const lines = upstream ? all(upstream.block, 'server').map(({ args }) => args) : [[authority]];
    const listed = lines.flatMap((args) => {
      const [host = '', port] = (args[0] ?? '').split(':');
      // Names from variables are looked up for each request.
      const isKept = upstream ? !args.includes('resolve') : !isVariable || /^[\d.]+$/.test(host);
      const found = isKept ? this.#addressesOf(host) : hostAddresses(this.process, host).toSorted();
      const addresses = args.includes('down') ? [] : found.length > 0 ? found : [undefined];
      return addresses.map((address) => ({ host, address, port: Number(port) || usual, args }));
    });
    // A server that has no other beside it, or that a variable names, is asked each time.
    const isCounted = listed.length > 1 && (upstream !== undefined || !isVariable);
    const servers = listed.filter((one) => !isCounted || !this.#failures.isOut(authority, one, this.process.sim.now));
    const usuals = servers.filter(({ args }) => !args.includes('backup'));
    const weights = usuals.map(({ args }) => Math.max(1, Math.floor(Number(valueIn(args, 'weight'))) || 1));
    const key = all(upstream?.block, 'ip_hash').length > 0 ? '$remote_addr' : all(upstream?.block, 'hash')[0]?.args[0];
    const shares = key ? usuals.flatMap((one, at) => Array<typeof one>(Math.min(100, weights[at]!)).fill(one)) : [];
    const first = key
      ? shares[(hashText(fill(key)) >>> 0) % shares.length]
      : usuals[this.#turns.next(authority, weights)];
    return [...new Set([...(first ? [first] : []), ...usuals, ...servers])];
  }
}
