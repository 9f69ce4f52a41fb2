import { forwardToUpstreams } from '../../../../proxies/forward';
import { WeightedRoundRobin } from '../../../../proxies/round-robin';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import {
  askedPath,
  headersOfFile,
  isReadableOnlyByRoot,
  joinWithin,
  mediaTypeOfFile,
} from '../../../../simulation/daemon/guests/site';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { logTime } from '../../../../simulation/unix/log-time';
import { byteLength } from '../../../../simulation/unix/programs/http/http-client';
import { Php } from '../../languages/php/server';
import type { Block } from './conf';
import { ApacheConf, directivesNamed, lastDirectiveArgs } from './conf';
import type { Fallback } from './fallback';
import { fallbackOf } from './fallback';
import {
  accessDenial,
  apacheErrorPage,
  apacheRedirect,
  foldersTo,
  matchingSections,
  pathAfterPrefix,
  redirectOf,
  serverFor,
  withHeaders,
} from './rules';

const defaultRoot = '/usr/local/apache2/htdocs';

/** The PHP version that a Linux distribution's package installs. */
export const packagedPhp = '8.2.28';
export const debianApacheHeader = 'Apache/2.4.62 (Debian)';

/**
 * Imitates Apache's `httpd`: serves the files of its document root and logs each request. In PHP images it also runs
 * simple PHP pages.
 */
export class Apache implements Server {
  readonly #php: Php;
  readonly #turns = new WeightedRoundRobin();

  constructor(private readonly process: Process) {
    this.#php = new Php(process, 'apache2handler');
  }

  listens(port: number): boolean {
    const ports = directivesNamed(ApacheConf.of(this.process).main, 'listen').map(({ args }) =>
      Number(args[0]?.replace(/.*:/, '')),
    );
    return ports.length === 0 ? port === 80 : ports.includes(port);
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const reply = this.#reply(port, request);
    const { method, path, client = '127.0.0.1' } = request;
    const size = (method !== 'HEAD' && byteLength(reply.body)) || '-';
    const time = logTime(this.process.sim.now);
    const line = `${client} - - [${time}] "${method} ${path} HTTP/1.1" ${reply.status} ${size}\n`;
    if (request.isProbe) request.check?.log('stdout', line);
    else this.process.stdout(line);
    return reply;
  }

  /** Sets a response's `Server` header to the Apache version of the image's tag, or of the distribution's package. */
  #withVersion(reply: HttpReply): HttpReply {
    const { env, fs } = this.process;
    const version = env.get('HTTPD_VERSION');
    const ofSystem = () =>
      fs.read('/etc/os-release')?.includes('Ubuntu')
        ? 'Apache/2.4.58 (Ubuntu)'
        : (env.has('PHP_VERSION') || fs.exists('/etc/apache2/apache2.conf')) && debianApacheHeader;
    const server = version ? `Apache/${version} (Unix)` : ofSystem();
    return server && reply.headers?.server ? { ...reply, headers: { ...reply.headers, server } } : reply;
  }

  /**
   * Returns a function that forwards the request as the first matching `ProxyPass` says, or undefined if Apache handles
   * the request itself.
   */
  #passed(conf: ApacheConf, server: Block, request: HttpRequest): (() => HttpReply) | undefined {
    const inLocations = directivesNamed(server, '<location').flatMap(({ args, block }) =>
      directivesNamed(block, 'proxypass').map((one) => [args[0], ...one.args]),
    );
    const rules = [...inLocations.reverse(), ...directivesNamed(server, 'proxypass').map(({ args }) => args)];
    const [from = '', to = '!'] =
      rules.find(([start = '']) => pathAfterPrefix(start, askedPath(request)) !== undefined) ?? [];
    if (to === '!') return undefined;
    return () => {
      const [, balancer, rest = ''] = /^(balancer:\/\/[^/]+)(.*)/.exec(to) ?? [];
      const members = directivesNamed(server, '<proxy').flatMap(({ args, block }) =>
        args[0]?.replace(/\/$/, '') === balancer ? directivesNamed(block, 'balancermember') : [],
      );
      const turn = this.#turns.next(
        to,
        members.map(({ args }) => Number(/loadfactor=(\d+)/.exec(args.join())?.[1] ?? 1)),
      );
      const urls = [...members.slice(turn), ...members.slice(0, turn)].map(
        ({ args: [url = ''] }) => url.replace(/\/$/, '') + rest,
      );
      let reply = unknownReply;
      // A balancer tries its next member if a member doesn't respond.
      for (const url of balancer ? urls : [to]) {
        const [, authority = '', host, port = '80', before = ''] =
          /^http:\/\/(([\w.-]+)(?::(\d+))?)(.*)/.exec(url) ?? [];
        if (host === undefined) return unknownReply;
        if (conf.isChecked && !conf.has('proxy_http')) return apacheErrorPage(500);
        const places = hostAddresses(this.process, host).map((address) => ({ host, address, port: Number(port) }));
        const keepsHost = /^on$/i.test(lastDirectiveArgs(server, 'proxypreservehost')[0] ?? '');
        const headers = {
          ...request.headers,
          ...(!keepsHost && { host: authority.replace(/:80$/, '') }),
          'x-forwarded-for': request.client ?? '127.0.0.1',
        };
        const path = `/${before}${request.path.slice(from.length)}`.replace(/^\/\//, '/');
        const failure = this.#withVersion(
          places.length === 0
            ? apacheErrorPage(500, {}, `DNS lookup failure for: ${host}`, 'Proxy Error')
            : apacheErrorPage(503),
        );
        reply = forwardToUpstreams(this.process, 'httpd', places, { ...request, path, headers }, failure);
        if (reply.headers !== failure.headers) break;
      }
      return reply;
    };
  }

  #reply(port: number, request: HttpRequest): HttpReply {
    const { process } = this;
    const { fs, env } = process;
    const conf = ApacheConf.of(process);
    const server = serverFor(conf, port, request);
    const [name = '/', query = ''] = request.path.split(/\?(.*)/);
    const path = normalizePath(parsePath(name.replaceAll('+', '%2B')).path) + (/.\/$/.test(name) ? '/' : '');
    const locations = matchingSections(server, '<location', path);
    const pass = this.#passed(conf, server, request);
    const php = env.get('PHP_VERSION') ?? (process.hasTool('php') ? packagedPhp : undefined);
    const usual =
      php === undefined && fs.isFolder(defaultRoot)
        ? defaultRoot
        : (env.get('APACHE_DOCUMENT_ROOT') ?? '/var/www/html');
    const root = normalizePath(lastDirectiveArgs(server, 'documentroot')[0] ?? usual, '/usr/local/apache2');
    const alias = directivesNamed(server, 'alias').find(
      ({ args }) => args.length > 1 && pathAfterPrefix(args[0]!, path) !== undefined,
    )?.args;
    const place = joinWithin(alias?.[1] ?? root, path.slice(alias?.[0]?.length));
    const folders = pass ? [] : foldersTo(process, conf, server, place);
    const outer = [server, ...folders.map(([, block]) => block)];
    const blocks = [
      ...outer,
      ...(pass ? [] : matchingSections(outer.flat(), '<files', path.replace(/.*\//, ''))),
      ...locations,
    ];
    const all = blocks.flat();
    const early = (pass ? undefined : redirectOf(server, request)) ?? accessDenial(process, blocks, request);
    if (pass && !early) return withHeaders(all, pass(), false);
    const other = fs.exists(place)
      ? undefined
      : fallbackOf([['', server], ...folders], conf.has('rewrite'), root, place, query);
    const fallback = other && fs.exists(other.file) ? { ...other, script: other.file.slice(root.length) } : undefined;
    const own = early ?? redirectOf(all, request) ?? this.#ofFile(all, place, request, php, fallback);
    return withHeaders(all, this.#withVersion(own), own.status >= 300 && own.status !== 304);
  }

  #ofFile(
    all: Block,
    place: string,
    request: HttpRequest,
    php?: string,
    fallback?: Fallback & { script: string },
  ): HttpReply {
    const { method, path } = request;
    const { fs, env } = this.process;
    const name = askedPath(request);
    if (fs.isFolder(place) && !name.endsWith('/')) return apacheRedirect(301, path.replace(/\?|$/, '/$&'), request);
    // Distribution packages try `index.html` before `index.php`; the PHP image uses the opposite order.
    const usual =
      php === undefined
        ? ['index.html']
        : env.has('PHP_VERSION')
          ? ['index.php', 'index.html']
          : ['index.html', 'index.php'];
    const indexes = [
      ...[...directivesNamed(all, 'directoryindex')].reverse().flatMap(({ args }) => args),
      ...usual,
    ].map((one) => joinWithin(place, one));
    const file = fs.isFolder(place)
      ? (indexes.find((one) => fs.exists(one)) ?? indexes[0]!)
      : (fallback?.file ?? place);
    const body = fs.read(file);
    const server = php === undefined ? 'Apache/2.4.63 (Unix)' : debianApacheHeader;
    if (isReadableOnlyByRoot(this.process, file)) return apacheErrorPage(403);
    if (php !== undefined && body !== undefined && file.endsWith('.php')) {
      const own = { date: '', server, 'x-powered-by': `PHP/${php}`, vary: 'Accept-Encoding', 'content-length': '' };
      const front = fallback && { script: fallback.script, query: fallback.query };
      const reply = this.#php.answer(file, { ...request, ...front });
      return { ...reply, headers: { ...own, 'content-type': 'text/html; charset=UTF-8', ...reply.headers } };
    }
    const allow = 'POST,OPTIONS,HEAD,GET,TRACE';
    if (!allow.split(',').includes(method))
      return apacheErrorPage(405, { allow }, `The requested method ${method} is not allowed for this URL.`);
    if (method === 'OPTIONS')
      return { status: 200, headers: { date: '', server, allow, 'content-length': '' }, body: '' };
    if (body !== undefined) {
      const tag = (modified: number, size: number) => `${size.toString(16)}-${modified.toString(16)}`;
      const facts = headersOfFile(this.process, file, tag);
      const { 'if-none-match': etag, 'if-modified-since': since } = request.headers;
      if (etag ? etag === facts.etag : since === facts['last-modified'])
        return { status: 304, headers: { date: '', server, ...facts }, spellings: ['ETag'], body: '' };
      const type = mediaTypeOfFile(file, 'text/plain');
      const headers = { date: '', server, ...facts, 'content-length': '', 'content-type': type };
      return { status: 200, headers, spellings: ['ETag'], body };
    }
    if (file === place) return apacheErrorPage(404);
    // An `Options` list without `+` or `-` replaces the inherited options.
    const options = directivesNamed(all, 'options').findLast(({ args }) =>
      args.some((one) => /^[^+-]|indexes/i.test(one)),
    );
    if (php !== undefined || options?.args.every((one) => !/^\+?(?:indexes|all)$/i.test(one)))
      return apacheErrorPage(403);
    const names = fs
      .list(place)
      .flatMap((one) => (one.startsWith('.') ? [] : fs.isFolder(`${place}/${one}`) ? `${one}/` : one));
    const links = names.map((one) => `<li><a href="${encodeURI(one)}"> ${one}</a></li>\n`);
    if (name !== '/') links.unshift(`<li><a href="${name.replace(/[^/]*\/$/, '')}"> Parent Directory</a></li>\n`);
    const title = `Index of ${name.slice(0, -1) || '/'}`;
    const list = `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<html>\n <head>\n  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n<ul>${links.join('')}</ul>\n</body></html>\n`;
    return {
      status: 200,
      headers: { date: '', server, 'content-length': '', 'content-type': 'text/html;charset=ISO-8859-1' },
      body: list,
    };
  }
}
