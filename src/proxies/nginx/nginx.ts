import { percentDecoded } from '../../formats/percent';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { withoutHandshake } from '../../simulation/daemon/guests/http';
import {
  askedHost,
  headersOfFile,
  isReadableOnlyByRoot,
  joinWithin,
  mediaTypeOfFile,
} from '../../simulation/daemon/guests/site';
import { usualPorts } from '../../simulation/daemon/images/catalogue/programs';
import type { ProxyRoute } from '../../simulation/daemon/proxy-routes';
import { beginVisit } from '../../simulation/daemon/proxy-routes';
import type { HttpRequest, Process } from '../../simulation/unix';
import { httpRequest } from '../../simulation/unix';
import { noteEnd, noteUnknown } from '../trial/visits';
import { Access } from './access';
import type { Directive } from './conf';
import { commandLine, nginxDirectivesNamed, readConfiguration } from './conf';
import { fastcgi } from './fastcgi';
import { checkFolders, realRoot } from './folders';
import { unknownDirectives } from './known';
import { isDefaultServer, isOpenTo, listensForHttp2, mayHaveIPv6, serversAt } from './listen';
import { nginxRoutes, routeName } from './listing';
import { locationOf, runRewrites } from './locations';
import { logAnswer, logError } from './log';
import { checkHttp, unknownVariables } from './mistakes';
import { nginxRegex } from './regex';
import type { Question, Scope } from './request';
import { directiveArguments, expandNginxVariables, inheritedDirectives, storeCaptures } from './request';
import { fixedPages, nginxHeaderNames, nginxStatusPage, plainRequest, withHeaders } from './response';
import { sharedConfiguration } from './shared-configuration';
import { startRisks } from './start-risks';
import { Upstreams } from './upstreams';

/** Returns the configuration file given with `nginx -c`, or the default file. */
export const configurationOf = (argv: readonly string[]): string =>
  /(?:^|[ /])nginx (?:[^&|]* )?-c (\/[^\s;$]+)(?: |$)/.exec(argv.join(' '))?.[1] ?? '/etc/nginx/nginx.conf';

/** Returns true if a command starts nginx in the background and then exits. */
export function leavesDaemon(argv: readonly string[], process: Process): boolean {
  const inFront = /\bdaemon\s+["']?off/;
  if (!/(?:^|\/)nginx$/.test(argv[0] ?? '') || inFront.test(argv.join(' '))) return false;
  const text = process.fs.read(configurationOf(argv))?.replace(/#.*/g, '');
  // Returns false if a file is included before `events`, because that file may contain `daemon off`.
  return (
    text !== undefined &&
    !inFront.test(text) &&
    !/^\s*include\s+(?!\S*modules)/m.test(text.split(/\b(?:events|http)\s*\{/)[0]!)
  );
}

/** The maximum number of internal redirects, which stops rewrite loops. */
const mostTurns = 10;

/** Directives that affect real responses but aren't simulated. The log says so when a request reaches one. */
const ignored = /^(?:limit_(?:conn|rate)|proxy_cache|real_ip_header|mirror|\w+_by_lua\w*)$/;

/** Imitates nginx according to its configuration: servers, locations, static files, proxying and logs. */
export class Nginx implements Server {
  readonly upstreams: Upstreams;
  readonly #http: readonly Directive[];
  readonly #stream: readonly Directive[];
  readonly #pidFile: string | undefined;
  readonly #isExtended: boolean;
  readonly #access: Access;
  readonly #told = new Set<string>();
  #startRisks: readonly string[] | undefined;
  #listing: ReadonlyMap<Directive, ProxyRoute> | undefined;

  /** Throws nginx's error message if it can't start. `version` is that of the image, if its tag or its facts say it. */
  constructor(
    private readonly process: Process,
    private readonly version?: string,
    argv = process.argv,
  ) {
    const mainFile = configurationOf(argv);
    const text = process.fs.read(mainFile) ?? '';
    // Add-on modules, from `load_module` or OpenResty, define their own directives.
    this.#isExtended = /^\s*load_module\s/m.test(text) || process.fs.exists('/usr/bin/openresty');
    const global = argv.includes('-g') ? argv[argv.indexOf('-g') + 1] : undefined;
    if (global && /[ ;]/.test(global) && global !== 'daemon off;')
      readConfiguration({ read: () => global, isFolder: () => false, list: () => [] }, commandLine, {
        isAdded: () => this.#isExtended,
      });
    const main = sharedConfiguration(process.fs, mainFile, this.#isExtended);
    this.#access = new Access(process);
    if (nginxDirectivesNamed(main, 'events').length === 0) throw new Error('no "events" section in configuration');
    const inside = (name: string) => nginxDirectivesNamed(main, name).flatMap(({ block }) => block ?? []);
    this.#http = inside('http');
    this.#stream = inside('stream');
    this.upstreams = new Upstreams(process, [...this.#http, ...this.#stream]);
    this.#pidFile = /\bpid +([^\s;]+)/.exec(argv.join(' '))?.[1] ?? nginxDirectivesNamed(main, 'pid')[0]?.args[0];
  }

  /**
   * Runs nginx's startup checks on the configuration, certificates, upstream addresses and folders. Throws for the
   * first error.
   */
  checkSurroundings(): void {
    checkHttp(this.#http, this.#isExtended, this.version);
    this.upstreams.checkHosts();
    this.#checkCertificates();
    checkFolders(this.process, nginxDirectivesNamed(this.#http, 'client_body_temp_path')[0]?.args[0], this.#pidFile);
  }

  #checkCertificates(): void {
    const { fs, machine } = this.process;
    const isMounted = (path: string) => machine?.mounts.some(({ target }) => path.startsWith(`${target}/`)) ?? false;
    for (const server of nginxDirectivesNamed(this.#http, 'server')) {
      for (const one of nginxDirectivesNamed(server.block, 'ssl_certificate')) {
        const [path = ''] = one.args;
        if (!path.startsWith('/') || path.includes('$') || fs.exists(path) || isMounted(path)) continue;
        throw new Error(`cannot load certificate "${path}": BIO_new_file() failed (No such file or directory)`);
      }
    }
  }

  listens(port: number, client = '127.0.0.1'): boolean {
    return [...this.#servers(port), ...serversAt(port, this.#stream)].some((server) => isOpenTo(client, server));
  }

  routes(): readonly ProxyRoute[] {
    this.#listing = undefined;
    return [...this.#routes.values()];
  }

  get #routes(): ReadonlyMap<Directive, ProxyRoute> {
    this.#listing ??= nginxRoutes([this.#http, this.#stream], this.upstreams, {
      speaksTls: (port) => this.speaksTls(port) === true,
      serverFor: (port, host) => this.#server(port, host),
    });
    return this.#listing;
  }

  /** Records the location that a trial request has got to, and the unknown directives that apply there. */
  #noteLocation({ visit, scope = [], server, isPart, status }: Question, location: Directive | undefined): void {
    if (!visit) return;

    this.#startRisks ??= [
      ...startRisks([this.#http], this.process),
      ...unknownVariables(this.#http, this.version).map(({ directive }) => directive),
    ];
    noteUnknown(visit, [...unknownDirectives(scope), ...this.#startRisks]);
    if (isPart || status) return;

    const name = routeName(server, location);
    visit.route = this.#routes.get(location ?? server) ?? { id: `answer ${name}`, name };
  }

  lacksIPv6(port: number): boolean {
    return this.#servers(port).length > 0 && !this.#servers(port).some(mayHaveIPv6);
  }

  #servers(port: number): readonly Directive[] {
    return serversAt(port, this.#http);
  }

  /** Returns the server block whose name matches the host, or else the port's default server. */
  #server(port: number, host: string): Directive {
    const servers = this.#servers(port);
    const names = (one: Directive) => nginxDirectivesNamed(one.block, 'server_name').flatMap(({ args }) => args);
    const fits = (test: (name: string) => boolean) => servers.find((one) => names(one).some(test));
    const longest = (test: (name: string) => boolean) => {
      const [best] = servers
        .flatMap(names)
        .filter(test)
        .sort((a, b) => b.length - a.length);
      return fits((name) => name === best);
    };
    return (
      fits((name) => name.toLowerCase() === host || name === `.${host}`) ??
      longest(
        (name) =>
          (name.startsWith('*.') && host.endsWith(name.slice(1))) ||
          (name.startsWith('.') && `.${host}`.endsWith(name)),
      ) ??
      longest((name) => name.endsWith('.*') && host.startsWith(name.slice(0, -1))) ??
      fits((name) => name.startsWith('~') && (nginxRegex(name.slice(1))?.test(host) ?? false)) ??
      servers.find((server) => isDefaultServer(port, server)) ??
      servers[0]!
    );
  }

  speaksTls(port: number): boolean | undefined {
    const servers = this.#servers(port);
    const isSecure = ({ args }: Directive) => args.includes('ssl') && args[0]?.split(':').at(-1) === String(port);
    // Returns undefined for a `stream` server, which passes on whatever protocol its client uses.
    if (servers.length === 0) return undefined;
    return servers.some(
      ({ block = [] }) =>
        nginxDirectivesNamed(block, 'listen').some(isSecure) ||
        directiveArguments([block, this.#http], 'ssl')?.[0] === 'on',
    );
  }

  /** Returns true if an on/off directive is on for the server that the client names in its TLS handshake. */
  #isOn(name: string, port: number, host: string): boolean {
    return directiveArguments([this.#server(port, host).block ?? [], this.#http], name)?.[0] === 'on';
  }

  certificateFile(port: number, request: HttpRequest): string | undefined {
    if (!this.speaksTls(port) || this.#isOn('ssl_reject_handshake', port, askedHost(request))) return undefined;
    const [path] =
      directiveArguments([this.#server(port, askedHost(request)).block ?? [], this.#http], 'ssl_certificate') ?? [];
    return path?.replace(/^(?!\/)/, '/etc/nginx/');
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const [stream] = serversAt(port, this.#stream);
    const visit = beginVisit(this.process);
    if (stream) {
      const scope = [stream.block ?? [], this.#stream];
      if (visit) {
        visit.route = this.#routes.get(stream);
        noteUnknown(visit, unknownDirectives(scope));
      }
      return this.upstreams.passOn(scope, request, visit);
    }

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
      visit,
      server,
      http: this.#http,
      uri: percentDecoded(uri).replace(/\/+/g, '/'),
      args,
      variables: new Map(),
      hops: [],
    };
    const patterns = nginxDirectivesNamed(server.block, 'server_name').flatMap(({ args }) =>
      args.filter((one) => one.startsWith('~')),
    );
    const match = patterns.map((one) => nginxRegex(one.slice(1))?.exec(host)).find(Boolean);
    if (match) storeCaptures(match, question);
    const isTold = directiveArguments([server.block ?? [], this.#http], 'server_tokens')?.[0] !== 'off';
    const version = isTold && this.process.env.get('NGINX_VERSION');
    const name = version ? `nginx/${version}` : 'nginx';
    question.scope = [server.block ?? [], this.#http];
    const given = isRefused ? this.#finished(question, question.scope, plainRequest, 0) : this.#respond(question, 0);
    const found = given.status === plainRequest.status ? { ...given, status: 400 } : given;
    const reply = { ...found, body: found.body.replace('<hr><center>nginx<', `<hr><center>${name}<`) };
    if (!visit) logAnswer(this.process, question, reply.status === 444 ? { ...reply, body: '' } : reply);
    if (reply.status === 444) return { status: 200, body: '', raw: '', tls };
    const { 'last-modified': modified, location, ...others } = reply.headers ?? {};
    // Makes a relative `Location` absolute with the port that nginx listens on, which may differ from the published
    // port.
    const isAbsolute = directiveArguments(question.scope ?? [], 'absolute_redirect')?.[0] !== 'off';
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
    return {
      ...reply,
      headers,
      spellings: [...(reply.spellings ?? []), ...nginxHeaderNames],
      tls,
      hops: question.hops,
    };
  }

  /** Finds the location for a request and builds the response. `named` selects an `@` location instead. */
  #respond(question: Question, turn: number, named?: string): HttpReply {
    const { server, uri } = question;
    const outer = [server.block ?? [], this.#http];
    question.scope = outer;
    const early = named ? undefined : runRewrites(this.process, question, server.block ?? []);
    this.#noteLocation(question, undefined);
    if (early && early !== 'again') return this.#finished(question, outer, early, turn);
    const locations = nginxDirectivesNamed(server.block, 'location');
    const blocks = named
      ? locations.filter(({ args }) => args[0] === named)
      : [...locationOf(question, server.block ?? [])].reverse();
    const [location] = blocks;
    if (named && !location) return nginxStatusPage(500);
    // A proxy location for `/api/` redirects `/api` to `/api/`.
    const proxy = locations.find(
      ({ args, block }) => args.at(-1) === `${uri}/` && nginxDirectivesNamed(block, 'proxy_pass').length > 0,
    );
    if (proxy && !named && location?.args.at(-1) !== uri)
      return nginxStatusPage(301, `${uri}/${question.args && `?${question.args}`}`);
    // A location inherits from the blocks around it. An `if` whose condition is true overrides them all.
    const scope = [...blocks.map(({ block }) => block ?? []), ...outer];
    question.scope = scope;
    if (turn === 0 && question.uri === uri && nginxDirectivesNamed(location?.block, 'internal').length > 0)
      return this.#finished(question, scope, nginxStatusPage(404), turn);
    const done = location && runRewrites(this.process, question, location.block ?? []);
    this.#noteLocation(question, location);
    if (done === 'again') return turn < mostTurns ? this.#respond(question, turn + 1) : nginxStatusPage(500);
    for (const { name, args } of question.request.isProbe || question.visit ? [] : scope.flat()) {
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
    // After an internal redirect, the other location has already finished the response.
    return question.scope === own ? this.#finished(question, own, reply, turn) : reply;
  }

  /** Adds the configured headers to a response, or replaces it with its `error_page`. */
  #finished(question: Question, scope: Scope, found: HttpReply, turn: number): HttpReply {
    const reply = found.status === 200 && question.status ? { ...found, status: question.status } : found;
    const pages = inheritedDirectives(scope, 'error_page');
    const { args = [] } = pages.find(({ args }) => args.slice(0, -1).includes(String(reply.status))) ?? {};
    const isTaken = question.isPassed
      ? directiveArguments(scope, 'proxy_intercept_errors')?.[0] === 'on'
      : reply.body.includes('<center>nginx');
    // An error page would hide what became of a trial request that was passed on.
    const isTried = question.visit?.end === 'forwarded' || question.visit?.end === 'no server';
    if (args.length === 0 || !isTaken || isTried || turn >= mostTurns)
      return withHeaders(this.process, question, scope, reply);
    const target = expandNginxVariables(args.at(-1)!, question, this.process);
    const given = args.find((word) => word.startsWith('='))?.slice(1);
    if (!/^[/@]/.test(target)) return nginxStatusPage(/^30[1378]$/.test(given ?? '') ? Number(given) : 302, target);
    const [named, uri] = target.startsWith('@') ? [target, question.uri] : [undefined, target];
    const request = named ? question.request : { ...question.request, method: 'GET', body: '' };
    const status = given === '' ? undefined : Number(given ?? reply.status);
    return this.#respond({ ...question, request, uri, status }, mostTurns, named);
  }

  #content(question: Question, location: Directive | undefined, scope: Scope, turn: number): HttpReply {
    const inside = scope.slice(0, scope.indexOf(location?.block ?? []) + 1);
    const pass = nginxDirectivesNamed(inside.flat(), 'proxy_pass')[0];
    if (pass) return this.upstreams.proxy(question, location!, pass, scope);
    const fixed = location?.block?.find(({ name }) => fixedPages.has(name));
    if (fixed) return fixedPages.get(fixed.name)!;
    const toPhp = nginxDirectivesNamed(location?.block, 'fastcgi_pass')[0];
    if (toPhp) return this.#askPhp(question, toPhp, location, scope);
    const [toUwsgi] = nginxDirectivesNamed(location?.block, 'uwsgi_pass');
    if (toUwsgi) {
      const authority = expandNginxVariables(toUwsgi.args[0] ?? '', question, this.process).replace(/^uwsgi:\/\//, '');
      return this.upstreams.passTo(question, { pass: toUwsgi, location }, 'uwsgi', authority, question.request);
    }

    if (!question.isPart) noteEnd(question.visit, 'file');
    const attempts = directiveArguments(scope, 'try_files');
    if (!attempts) return this.#file(question, location, scope, turn);
    for (const attempt of attempts.slice(0, -1)) {
      const uri = expandNginxVariables(attempt, question, this.process);
      const place = this.#place(uri, location, scope);
      const isThere = uri.endsWith('/') ? this.process.fs.isFolder(place) : this.process.fs.read(place) !== undefined;
      // In `try_files`, a trailing slash only marks a folder and isn't part of the path.
      const found = attempt.endsWith('/') ? uri.slice(0, -1) || '/' : uri;
      if (isThere) return this.#file(Object.assign(question, { uri: found }), location, scope, turn);
    }
    const last = expandNginxVariables(attempts.at(-1) ?? '=404', question, this.process);
    if (last.startsWith('=')) return nginxStatusPage(Number(last.slice(1)) || 404);
    if (turn >= mostTurns) return nginxStatusPage(500);
    if (last.startsWith('@')) return this.#respond(question, turn + 1, last);
    const [uri, args = ''] = last.split(/\?(.*)/s);
    return this.#respond(Object.assign(question, { uri, args }), turn + 1);
  }

  #place(uri: string, location: Directive | undefined, scope: Scope): string {
    const alias = nginxDirectivesNamed(location?.block, 'alias')[0]?.args[0];
    if (alias !== undefined) return joinWithin(alias, uri.slice(location!.args.at(-1)!.length));
    return joinWithin(directiveArguments(scope, 'root')?.[0] ?? '/etc/nginx/html', uri);
  }

  /** Passes a request to PHP-FPM over FastCGI. */
  #askPhp(question: Question, pass: Directive, location: Directive | undefined, scope: Scope): HttpReply {
    const { request, uri } = question;
    const root = directiveArguments(scope, 'root')?.[0] ?? '/etc/nginx/html';
    const own = scope
      .flatMap((block) => nginxDirectivesNamed(block, 'fastcgi_param'))
      .find(({ args }) => args[0] === 'SCRIPT_FILENAME');
    const name = own?.args[1] ?? '$document_root$fastcgi_script_name';
    const file = expandNginxVariables(name, question, this.process, {
      document_root: root,
      realpath_root: name.includes('realpath_root') ? realRoot(this.process, question, root) : root,
      fastcgi_script_name: uri.endsWith('/') ? uri + (directiveArguments(scope, 'fastcgi_index')?.[0] ?? '') : uri,
    });
    const headers = { ...request.headers, [fastcgi.file]: file, [fastcgi.client]: request.client ?? '127.0.0.1' };
    const asked = httpRequest(request.path, { method: request.method, headers, body: request.body });
    const authority = expandNginxVariables(pass.args[0] ?? '', question, this.process);
    return this.upstreams.passTo(question, { pass, location }, 'fastcgi', authority, asked);
  }

  #file(question: Question, location: Directive | undefined, scope: Scope, turn: number): HttpReply {
    const { fs } = this.process;
    const { uri } = question;
    const place = this.#place(uri, location, scope);
    if (fs.isFolder(place) && !uri.endsWith('/')) return nginxStatusPage(301, `${uri}/`);
    const indexes = uri.endsWith('/') ? (directiveArguments(scope, 'index') ?? ['index.html']) : [];
    const files = uri.endsWith('/') ? indexes.map((name) => joinWithin(place, name)) : [place];
    const file = files.find((one) => fs.read(one) !== undefined);
    const index = uri.endsWith('/') && file !== undefined ? indexes[files.indexOf(file)] : undefined;
    if (index !== undefined && turn < mostTurns)
      return this.#respond(Object.assign(question, { uri: uri + index }), turn + 1);
    const { method } = question.request;
    if (!/^(?:GET|HEAD)$/.test(method) && (file !== undefined || method !== 'POST')) return nginxStatusPage(405);
    if (file !== undefined && isReadableOnlyByRoot(this.process, file, configurationOf(this.process.argv))) {
      logError(this.process, question, `open() "${file}" failed (13: Permission denied)`);
      return nginxStatusPage(403);
    }
    if (file !== undefined) {
      const type = mediaTypeOfFile(file, directiveArguments(scope, 'default_type')?.[0] ?? 'text/plain');
      const tag = (modified: number, size: number) => `${Math.floor(modified / 1e6).toString(16)}-${size.toString(16)}`;
      const headers: Record<string, string> = { 'content-type': type, ...headersOfFile(this.process, file, tag) };
      const isKnown = !question.status && question.request.headers['if-none-match'] === headers.etag;
      return { status: isKnown ? 304 : 200, headers, spellings: ['ETag'], body: isKnown ? '' : fs.read(file)! };
    }
    if (uri.endsWith('/') && fs.isFolder(place)) {
      if (directiveArguments(scope, 'autoindex')?.[0] === 'on') {
        const lines = fs.list(place).map((name) => `<a href="${name}">${name}</a>\n`);
        const body = `<html>\r\n<head><title>Index of ${uri}</title></head>\r\n<body>\r\n<h1>Index of ${uri}</h1><hr><pre><a href="../">../</a>\r\n${lines.join('')}</pre><hr></body>\r\n</html>\r\n`;
        return { status: 200, headers: { 'content-type': 'text/html' }, body };
      }
      logError(this.process, question, `directory index of "${place}/" is forbidden`);
      return nginxStatusPage(403);
    }
    const failure = uri.endsWith('/') ? `"${files[0]}" is not found` : `open() "${files[0]}" failed`;
    logError(this.process, question, `${failure} (2: No such file or directory)`);
    return nginxStatusPage(404);
  }
}
