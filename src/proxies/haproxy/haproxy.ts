import { inFile } from '../../formats/place';
import { isInSpan } from '../../formats/proxies/releases';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { askedPath, healthCheckRequest } from '../../simulation/daemon/guests/site';
import type { Backend, ProxyRoute, ProxyVisit, ServerProtocol } from '../../simulation/daemon/proxy-routes';
import { beginVisit, recordCall } from '../../simulation/daemon/proxy-routes';
import { timestamp } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { HttpRequest, Process, Program } from '../../simulation/unix';
import { hostAddresses } from '../../simulation/unix';
import { clientPort } from '../../simulation/unix/capture';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { logTime } from '../../simulation/unix/log-time';
import { base64, splitSetCookie } from '../../simulation/unix/programs/http/http-client';
import { forwardToUpstreams } from '../forward';
import { WeightedRoundRobin } from '../round-robin';
import { healthyServers, noteEnd, noteUnknown } from '../trial/visits';
import { startRisks, unknownKeywords } from './known';
import { haproxyRoutes, isBackend, loopbackAddress, routeIdentity } from './listing';
import type { Line, Section } from './rules';
import {
  cookiesOf,
  haproxyPage,
  isAddressInNetwork,
  keywordArguments,
  metricsPlaceholder,
  Passage,
  testsOfCondition,
  unauthorized,
  withHeader,
  wordAfter,
} from './rules';
import { Addresses, addressFacts, onlyLookup, serversOf, slotsOf } from './servers';
import type { Row } from './statistics';
import { metrics, statistics } from './statistics';

/** A backend server, with the options from its own line and from `default-server`. */
interface Checked extends Backend {
  readonly address: string;
  readonly port: number;
  readonly options: readonly string[];
  /** True if the server's name no longer resolves to its address. */
  readonly isStale: boolean;
}

const isOut = (status: string): boolean => /^(?:DOWN|MAINT)/.test(status);

const usualFile = '/usr/local/etc/haproxy/haproxy.cfg';
const kinds =
  /^(global|defaults|frontend|backend|listen|resolvers|userlist|peers|program|cache|mailers|http-errors|ring|crt-store|fcgi-app|log-forward|log-profile|traces|acme)$/;

/** The keywords that may start a line of a proxy section, in any HAProxy version. */
const keywords =
  /^(?:acl|appsession|backlog|balance|bind(?:-process)?|block|capture|cli\w+(?:-\w+)?|compression|contimeout|cookie|crt|declare|default[-_]\w+|description|disabled|dispatch|dynamic-cookie-key|email-alert|enabled|error[\w-]+|external-check|filter|force-[\w-]+|fullconn|grace|guid|hash-[\w-]+|http-[\w-]+|id|ignore-persist|load-server-state-from-file|log(?:-[\w-]+)?|max[\w-]+|mode|monitor(?:-\w+)?|no|option|persist|quic-initial|rate-limit|redirect|redisp\w*|re[qt][\w-]+|rsp\w+|server(?:-[\w-]+)?|source|srv[\w-]+|ssl-f-use|stats|stick(?:-table)?|tcp-\w+|timeout|transparent|unique-id-\w+|use[-_][\w-]+|\.\w+)$/;
const isProxy = ({ kind }: Section) => /^(?:defaults|frontend|backend|listen)$/.test(kind);

const isReleaseFrom = (from: string, version: string | undefined): boolean =>
  version !== undefined && isInSpan(version, { from, before: '' });

/** Returns the errors for servers that have an earlier one's name. HAProxy tolerates that if the earlier one has an `id`. */
function doubledServers(file: string, section: Section): string[] {
  const servers = section.lines.filter(({ words }) => words[0] === 'server');
  return servers.flatMap(({ words: [, name = ''], number }) => {
    const first = servers.find(({ words }) => words[1] === name);
    if (!first || first.number === number || first.words.includes('id') || name.includes('$')) return [];
    return `parsing [${file}:${number}] : ${section.kind} '${section.name}', another server named '${name}' was already defined at line ${first.number}, please use distinct names.`;
  });
}

/** Returns the error for a line in front of the first section. A byte-order mark is a part of the first word. */
function lineOutsideSections(file: string, lines: readonly string[]): string[] {
  if (lines[0]?.startsWith('\ufeff'))
    return [
      `parsing [${file}:1]: unknown keyword out of section (the file starts with a byte-order mark; save it without one).`,
    ];

  const at = lines.findIndex((line) => !/^\s*(?:#|$)/.test(line));
  const [word = ''] = lines[at]?.match(/[^\s#]+/) ?? [];
  return /^[a-z]/i.test(word) && !kinds.test(word)
    ? [`parsing [${file}:${at + 1}]: unknown keyword '${word}' out of section.`]
    : [];
}

/** Returns the configuration file given with `-f`, or the default file. */
export function haproxyFile(argv: readonly string[]): string {
  return argv[argv.indexOf('-f') + 1 || -1] ?? usualFile;
}

function sectionsOf(text: string): readonly Section[] {
  const sections: { kind: string; name: string; lines: Line[] }[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const words = (line.match(/"[^"]*"|'[^']*'|(?:\\.|[^\s#])+|#.*/g) ?? [])
      .filter((word) => !word.startsWith('#'))
      .map((word) => word.replace(/^(["'])(.*)\1$/, '$2').replace(/\\([ #\\'"])/g, '$1'));
    const [kind = '', name = ''] = words;
    if (kinds.test(kind)) sections.push({ kind, name, lines: [] });
    else if (kind !== '') sections.at(-1)?.lines.push({ words, number: index + 1 });
  }
  return sections;
}

/** Returns true if a `log` line's level filters out requests, which are logged at level `info`. */
const hidesRequests = (words: readonly string[]): boolean =>
  words.some((word) => /^(?:emerg|alert|crit|err|warning|notice)$/.test(word)) && !words.includes('info');

const unavailable = haproxyPage(503, 'Service Unavailable', 'No server is available to handle this request.');

const closed: HttpReply = { status: 200, body: '', raw: '' };

/**
 * Returns the request headers for a backend server, without the proxy's own cookie or cookie prefix. `manner` holds the
 * options after the cookie's name.
 */
function withoutCookie(request: HttpRequest, name: string, manner: readonly string[]): HttpRequest['headers'] {
  const { cookie: _, ...others } = request.headers;
  const cookie = cookiesOf(request)
    .filter(([key]) => key !== name || !manner.includes('indirect'))
    .map(
      ([key, value = '']) => `${key}=${key === name && manner.includes('prefix') ? value.replace(/^.*?~/, '') : value}`,
    )
    .join('; ');
  return cookie ? { ...others, cookie } : others;
}

/**
 * Adds the backend server's sticky cookie to the response headers. `isHeld` is true if the client already has the
 * cookie.
 */
function withCookie(
  headers: HttpRequest['headers'],
  name: string,
  value: string,
  manner: readonly string[],
  isHeld: boolean,
): HttpRequest['headers'] {
  const given = splitSetCookie(headers['set-cookie']);
  const isOwn = (text: string) => text.startsWith(`${name}=`);
  const marks = ['HttpOnly', 'Secure'].filter((mark) => manner.includes(mark.toLowerCase()));
  const inserted = isHeld && manner.includes('indirect') ? [] : [[`${name}=${value}`, 'path=/', ...marks].join('; ')];
  const changed = (text: string) =>
    text.replace(/=([^;]*)/, (_, old) => (manner.includes('prefix') ? `=${value}~${old}` : `=${value}`));
  const all = manner.includes('insert')
    ? [...given.filter((text) => !isOwn(text)), ...inserted]
    : given.map((text) => (isOwn(text) ? changed(text) : text));
  return all.length > 0 ? { ...headers, 'set-cookie': all.join(', ') } : headers;
}

/**
 * Imitates HAProxy with its container's configuration file: frontends by port, rules, and round robin over the servers.
 */
export class Haproxy implements Server {
  #sections: readonly Section[] = [];
  #text: string | undefined;
  #startRisks: readonly string[] | undefined;
  readonly #turns = new WeightedRoundRobin();
  readonly #addresses = new Addresses();
  /** The number of requests so far, keyed by `PROXY/SERVER`. */
  readonly #counts = new Map<string, number>();
  readonly #told = new Set<string>();

  /** `make` returns the current configuration, for an image that generates its own. */
  constructor(
    private readonly process: Process,
    private readonly make?: () => string,
    private readonly version = process.env.get('HAPROXY_VERSION'),
  ) {
    this.#read(process.fs.read(normalizePath(haproxyFile(process.argv), process.cwd)) ?? '');
  }

  #read(text = this.#text): void {
    if (text !== this.#text) this.#sections = sectionsOf(text ?? '');
    this.#text = text;
  }

  /**
   * The error that stops HAProxy from starting: a missing file, an error in the file, or a server name that doesn't
   * resolve yet.
   */
  get trouble(): string | undefined {
    const { argv, fs } = this.process;
    const file = haproxyFile(argv);
    const alert = '[ALERT]    (1) : config : ';
    const path = normalizePath(file, this.process.cwd);
    if (fs.read(path) === undefined)
      return fs.stat(path)?.kind === 'file'
        ? `${alert}Could not open configuration file ${file} : Permission denied\n`
        : `${alert}Cannot open configuration file/directory ${file} : No such file or directory\n`;
    const mistakes = this.#mistakes(file).map((text) => `${alert}${text}\n`);
    if (mistakes.length > 0) return `${mistakes.join('')}${alert}Fatal errors found in configuration.\n`;
    const lost = this.#sections.flatMap((section) =>
      serversOf(section).flatMap(({ name, host, line }) => {
        const later = /\bnone\b|\d\./.test(wordAfter(this.#optionsOf(section, line.words), 'init-addr') ?? '');
        const isKnown = later || /^[\d.]*$/.test(host) || hostAddresses(this.process, host).length > 0;
        const place = `'server ${section.name}/${name}'`;
        return isKnown ? [] : [`${alert}[${file}:${line.number}] : ${place} : could not resolve address '${host}'.\n`];
      }),
    );
    return lost.length > 0 ? `${lost.join('')}${alert}Failed to initialize server(s) addr.\n` : undefined;
  }

  /** Resolves the names of all backend servers, as HAProxy does at startup. */
  findServers(): void {
    for (const section of this.#sections) this.#places(section, false);
  }

  #mistakes(file: string): string[] {
    const lines = (this.process.fs.read(normalizePath(file, this.process.cwd)) ?? '').split('\n');
    const hasBackend = (name = '') => this.#sections.some((one) => one.name === name && isBackend(one));
    // With several `-f` files, the backends may be defined in another file.
    const isAlone = !this.#hasMoreFiles;
    const found = this.#sections.filter(isProxy).flatMap(({ kind, name, lines }) =>
      lines.flatMap(({ words: [word = '', value = ''], number }) => {
        if (!keywords.test(word)) return `parsing [${file}:${number}] : unknown keyword '${word}' in '${kind}' section`;
        const isLost = /^(?:default|use)_backend$/.test(word) && isAlone && !/[%$]/.test(value) && !hasBackend(value);
        return isLost ? `Proxy '${name}': unable to find required ${word}: '${value}'.` : [];
      }),
    );
    found.push(...lineOutsideSections(file, lines));
    if (isReleaseFrom('2.1', this.version))
      found.push(...this.#sections.flatMap((section) => doubledServers(file, section)));
    if (lines.at(-1) && isReleaseFrom('2.3', this.version))
      found.push(
        `parsing [${file}:${lines.length}]: Missing LF on last line, file might have been truncated at position ${lines.at(-1)!.length + 1}.`,
      );
    return found;
  }

  get #hasMoreFiles(): boolean {
    return this.process.argv.filter((word) => word === '-f').length > 1;
  }

  #listening(port: number, client = '127.0.0.1'): Section | undefined {
    const isOpen = (place: string) =>
      place.endsWith(`:${port}`) && (client.startsWith('127.') || !loopbackAddress.test(place));
    return this.#sections.find(({ lines }) =>
      lines.some(({ words: [word, places = ''] }) => word === 'bind' && places.split(',').some(isOpen)),
    );
  }

  listens(port: number, client?: string): boolean {
    this.#read(this.make?.());
    return this.#listening(port, client) !== undefined;
  }

  routes(): readonly ProxyRoute[] {
    // Reports no routes for a file that the image generates, because the user didn't write it.
    if (this.make) return [];

    return haproxyRoutes({
      file: haproxyFile(this.process.argv),
      env: this.process.env,
      sections: this.#sections,
      defaultOf: (frontend) => this.#setting(frontend, 'default_backend')?.[0] ?? frontend.name,
      serversOf: (backend) =>
        this.#places(backend, false)
          .filter(({ options, line }, at, all) => !options.includes('disabled') && line !== all[at - 1]?.line)
          .map((server) => ({ ...server, port: server.givenPort })),
    });
  }

  /** Records the unknown settings of a frontend that a trial request has got to. */
  #noteFrontend(visit: ProxyVisit, frontend: Section): void {
    const global = this.#sections.flatMap(({ kind, lines }) => (kind === 'global' ? lines : []));
    noteUnknown(visit, unknownKeywords([...global, ...this.#withDefaults(frontend)], this.version));
    this.#startRisks ??= startRisks(this.#sections, this.process.fs, this.version);
    noteUnknown(visit, this.#startRisks);
    if (this.#hasMoreFiles) visit.unknown.add('-f');

    // The simulation doesn't tell named sections of defaults apart.
    const defaults = this.#sections.filter(({ kind }) => kind === 'defaults');
    if (defaults.length > 1 && defaults.some(({ name }) => name !== '')) visit.unknown.add('defaults');

    // Without HTTP mode, it depends on timing whether a rule sees the request.
    const hasRules = () => frontend.lines.some(({ words }) => testsOfCondition(words, frontend).length > 0);
    if (!this.#readsHttp(frontend) && hasRules()) visit.unknown.add('mode');
  }

  /** Records the backend that takes a trial request, and its unknown settings. */
  #noteBackend(visit: ProxyVisit, frontend: Section, backend: Section): void {
    visit.route = routeIdentity(frontend, backend);
    noteUnknown(visit, unknownKeywords(this.#withDefaults(backend), this.version));
    if (this.#readsHttp(frontend) && !this.#readsHttp(backend)) visit.unknown.add('mode');

    for (const server of this.#places(backend, false)) {
      const { address, options } = server;
      const name = wordAfter(options, 'resolvers');
      const resolvers = this.#sections.find((section) => section.kind === 'resolvers' && section.name === name);
      if (resolvers) noteUnknown(visit, unknownKeywords(resolvers.lines, this.version));
      if (options.includes('ssl') && wordAfter(options, 'verify') !== 'none') visit.unknown.add('server verify');
      // The real HAProxy may start before its server has a name.
      if (address && onlyLookup(server)) visit.unknown.add('init-addr');
    }
  }

  /**
   * Returns the arguments of the last line that starts with these keywords, in a section or in the `defaults` before
   * it.
   */
  #setting(section: Section, ...start: readonly string[]): readonly string[] | undefined {
    const lines = this.#withDefaults(section);
    const begins = (words: readonly string[]) => start.every((word, at) => words[at] === word);
    const found = lines.findLast(({ words }) => begins(words[0] === 'no' ? words.slice(1) : words))?.words;
    return found?.[0] === 'no' ? undefined : found?.slice(start.length);
  }

  #withDefaults(section: Section): Section['lines'] {
    const before = this.#sections.slice(0, this.#sections.indexOf(section));
    return [...(before.findLast(({ kind }) => kind === 'defaults')?.lines ?? []), ...section.lines];
  }

  /** Returns a server's own options, followed by those of each `default-server` line, nearest first. */
  #optionsOf(section: Section, own: readonly string[]): readonly string[] {
    const lines = this.#withDefaults(section).filter(({ words }) => words[0] === 'default-server');
    return [...own, ...lines.toReversed().flatMap(({ words }) => words.slice(1))];
  }

  /**
   * Returns true if a section is in HTTP mode. Otherwise HAProxy passes bytes on and applies no rules. With several
   * files, another file may set the mode.
   */
  #readsHttp(section: Section): boolean {
    const mode = this.#setting(section, 'mode')?.[0];
    return mode === undefined ? this.#hasMoreFiles : mode !== 'tcp';
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const { env, stderr } = this.process;
    const frontend = this.#listening(port, request.client);
    if (!frontend) return { status: 400, body: '' };

    const visit = beginVisit(this.process);
    const warn = (what: string) => {
      if (!this.#told.has(what)) stderr(`[WARNING]  (1) : the simulation doesn't know '${what}': it has no effect\n`);
      this.#told.add(what);
    };
    const passage = new Passage(request, this.#sections, env, visit ? (what) => visit.unknown.add(what) : warn, visit);
    if (visit) this.#noteFrontend(visit, frontend);

    const reply = this.#route(port, frontend, passage);
    if (!request.isProbe && !visit) this.#note(frontend, request, passage.facts, reply);
    // Since version 2, HAProxy writes all header names in lower case.
    const isOld = this.make !== undefined || env.get('HAPROXY_VERSION')?.startsWith('1.');
    if (isOld || !this.#readsHttp(frontend)) return reply;
    return { ...reply, spellings: [...Object.keys(reply.headers ?? {}), 'date', 'content-length', 'content-type'] };
  }

  /** Counts a request, and logs it if the log goes to the container's stdout or stderr. */
  #note(frontend: Section, request: HttpRequest, facts: Passage['facts'], { status, body }: HttpReply): void {
    const [backend = frontend.name, server = '<NOSRV>'] = [facts.get('be_name'), facts.get('srv_name')];
    for (const key of [`${frontend.name}/FRONTEND`, `${backend}/BACKEND`, `${backend}/${server}`])
      this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1);
    const own = this.#setting(frontend, 'log');
    const logs =
      own?.[0] === 'global'
        ? this.#sections.flatMap((one) => (one.kind === 'global' ? keywordArguments(one, 'log') : []))
        : [own ?? []];
    const log = logs.find((words) => /^(?:stdout|stderr|fd@[12])$/.test(words[0] ?? '') && !hidesRequests(words));
    if (!log || !this.#setting(frontend, 'option', 'httplog') || this.#setting(frontend, 'log-format')) return;
    const { sim, stdout, stderr } = this.process;
    const { client = '127.0.0.1', method, path } = request;
    const time = `${logTime(sim.now).slice(0, 20)}${timestamp(sim.now).slice(19).replace('Z', '.').padEnd(4, '0').slice(0, 4)}`;
    const way = `${frontend.name} ${backend}/${server} 0/0/0/0/0 ${status} ${body.length}`;
    (/1|out/.test(log[0]!) ? stdout : stderr)(
      `${client}:${clientPort(sim.now)} [${time}] ${way} - - ---- 1/1/0/0/0 0/0 "${method} ${path} HTTP/1.1"\n`,
    );
  }

  #route(port: number, frontend: Section, passage: Passage): HttpReply {
    const { hostname } = this.process;
    const { request } = passage;
    const isSecure = keywordArguments(frontend, 'bind').some(
      (words) => words[0]?.endsWith(`:${port}`) && words.includes('ssl'),
    );
    const facts = { dst_port: port, ssl_fc: Number(isSecure), fe_name: frontend.name, hostname };
    for (const [name, value] of Object.entries(facts)) passage.facts.set(name, String(value));
    if (this.#setting(frontend, 'monitor-uri')?.[0] === askedPath(request))
      return haproxyPage(200, 'OK', 'Service ready.');
    const early = this.#enter(frontend, passage);
    if (early) return early;
    const [name = frontend.name] =
      keywordArguments(frontend, 'use_backend').find((words) => passage.holds(words, frontend)) ??
      this.#setting(frontend, 'default_backend') ??
      [];
    const backend = this.#sections.find((one) => isBackend(one) && one.name === name);
    passage.facts.set('be_name', name);
    if (!backend) {
      noteEnd(passage.visit, 'no route');
      return this.#readsHttp(frontend) ? unavailable : closed;
    }

    if (passage.visit) this.#noteBackend(passage.visit, frontend, backend);
    return (backend !== frontend && this.#enter(backend, passage)) || this.#pass(frontend, backend, passage);
  }

  /** Returns the response from a section's own rules or statistics page, or undefined if the request continues. */
  #enter(section: Section, passage: Passage): HttpReply | undefined {
    const reply = this.#readsHttp(section) ? passage.enter(section) : undefined;
    if (reply === metricsPlaceholder) return metrics(passage.request.isProbe ? [] : this.#rows());
    const { path, headers } = passage.request;
    const place = this.#setting(section, 'stats', 'uri')?.[0];
    if (reply || !(place ?? this.#setting(section, 'stats', 'enable')) || !path.startsWith(place ?? '/haproxy?stats'))
      return reply;
    const logins = keywordArguments(section, 'stats').filter(([word]) => word === 'auth');
    if (logins.length > 0 && !logins.some(([, login = '']) => headers.authorization === `Basic ${base64(login)}`))
      return unauthorized(this.#setting(section, 'stats', 'realm')?.[0] ?? 'HAProxy Statistics');
    passage.facts.set('srv_name', '<STATS>');
    return statistics(path, passage.request.isProbe ? [] : this.#rows());
  }

  /** Returns a backend's servers, each with its address (which may be empty) and its cookie value. */
  #places(backend: Section, isDynamic: boolean) {
    const usualProtocol = this.#readsHttp(backend) ? 'http' : 'tcp';
    const slots = slotsOf(backend, (words) => this.#optionsOf(backend, words));
    return this.#addresses.of(this.process, backend.name, slots).map((server, index) => {
      const { address, line, options } = server;
      const halves = [1, 2].map((half) => hashText(`${half} ${address}:${server.port}`) >>> 0);
      const hash = isDynamic ? halves.map((half) => half.toString(16).padStart(8, '0')).join('') : undefined;
      const weight = Number(wordAfter(options, 'weight') ?? 1) || 0;
      const cookie = wordAfter(line.words, 'cookie') ?? hash;
      const id = wordAfter(line.words, 'id') ?? String(index + 1);
      const protocol: ServerProtocol = options.includes('ssl') ? 'https' : usualProtocol;
      const declaredIn = inFile(haproxyFile(this.process.argv), line.number);
      const facts = { protocol, declaredIn, givenPort: server.port, ...addressFacts(server, address) };
      return { ...server, ...facts, id, port: server.port ?? 80, cookie, weight };
    });
  }

  /**
   * Runs a server's health check on demand and returns its status. A plain TCP check runs only if `isShown` or the
   * address is stale, since a request would find the failure anyway.
   */
  #status(backend: Section, server: Checked, isShown: boolean, visit?: ProxyVisit): string {
    const { address, options, isStale } = server;
    if (options.includes('disabled')) return 'MAINT';
    if (!address) return isStale && options.includes('check') ? 'DOWN' : 'MAINT (resolution)';
    if (!options.includes('check')) return 'no check';
    // A check on another port usually targets a helper that isn't simulated, such as Patroni, so the server's own port
    // is checked instead. A trial request asks the real port, because its sender knows how far to trust the answer.
    const wantedPort = Number(wordAfter(options, 'port')) || server.port;
    const port = visit ? wantedPort : server.port;
    const check = port === wantedPort ? this.#setting(backend, 'option', 'httpchk') : undefined;
    if (!check && !isShown && port === server.port) return 'UP';
    const sent = this.#setting(backend, 'http-check', 'send') ?? [];
    const path = wordAfter(sent, 'uri') ?? check?.find((word) => word.startsWith('/')) ?? '/';
    // Many imitated servers know only GET, so only a trial request uses HAProxy's own method.
    const method = wordAfter(sent, 'meth') ?? check?.find((word) => /^[A-Z]+$/.test(word)) ?? 'OPTIONS';
    const host =
      wordAfter(
        sent.map((word) => word.toLowerCase()),
        'host',
      ) ?? address;
    const asked = { ...healthCheckRequest(path, host), ...(visit && { method }) };
    const outcome = recordCall(visit, { purpose: 'health', server: { ...server, port }, address, path }, () =>
      this.process.http(address, port, asked),
    );
    if (outcome.kind !== 'answer') return 'DOWN';
    const [kind, wanted = ''] = this.#setting(backend, 'http-check', 'expect') ?? [];
    // The check passes if the simulation doesn't know the server's pages or can't evaluate the `expect` rule.
    if (!check || outcome.assumed || (kind && (kind !== 'status' || !/^\d+$/.test(wanted)))) return 'UP';
    return (kind ? outcome.status === Number(wanted) : outcome.status < 400) ? 'UP' : 'DOWN';
  }

  #pass(frontend: Section, backend: Section, passage: Passage): HttpReply {
    const { request, visit } = passage;
    const { client = '127.0.0.1' } = request;
    const sections = [...new Set([backend, frontend])].filter((one) => this.#readsHttp(one));
    const [cookie, ...manner] = (sections.includes(backend) && this.#setting(backend, 'cookie')) || [];
    const enabled = this.#places(backend, manner.includes('dynamic')).filter(
      ({ address, options }) => address && !options.includes('disabled'),
    );
    // A backup server would hide from a trial request that all primary servers fail their checks.
    const primary = enabled.filter(({ isBackup }) => !isBackup);
    const candidates = visit && primary.length > 0 ? primary : enabled;
    // A health check that arrives at this proxy triggers no further checks.
    const places = request.isProbe
      ? enabled
      : healthyServers(
          visit,
          candidates,
          (server, checks) => !isOut(this.#status(backend, server, server.isStale, checks)),
        );
    const [, sent] = cookiesOf(request).find(([name]) => name === cookie) ?? [];
    const held = places.find((one) => sent && one.cookie === (manner.includes('prefix') ? sent.split('~')[0] : sent));
    const first = places.filter(({ isBackup, weight }) => !isBackup && weight > 0);
    const bySource =
      this.#setting(backend, 'balance')?.[0] === 'source' || this.#setting(backend, 'stick', 'on', 'src') !== undefined;
    const weights = first.map(({ weight }) => weight);
    const turn = bySource || held ? Number(client.split('.').at(-1)) || 0 : this.#turns.next(backend.name, weights);
    const order = first.map((_, index) => first[(turn + index) % first.length]!);
    const all = [...new Set([...(held ? [held] : []), ...order, ...places.filter(({ isBackup }) => isBackup)])];
    // A server without a health check counts as up. If it fails, the request fails, unless HAProxy may redispatch to
    // another server of the same kind (primary or backup).
    const last = all.findIndex(({ options }) => !options.includes('check'));
    const tried = all.filter(
      ({ isBackup }, at) => last < 0 || at <= last || (this.#redispatches(backend) && isBackup === all[last]!.isBackup),
    );
    let headers = cookie === undefined ? request.headers : withoutCookie(request, cookie, manner);
    const forwarding = sections.map((one) => this.#setting(one, 'option', 'forwardfor')).find(Boolean);
    if (forwarding) {
      const name = wordAfter(forwarding, 'header')?.toLowerCase() ?? 'x-forwarded-for';
      const except = wordAfter(forwarding, 'except');
      if (!(except && isAddressInNetwork(client, except)) && !(forwarding.includes('if-none') && headers[name]))
        headers = withHeader(headers, name, client);
    }
    const failure = sections.length > 0 ? unavailable : closed;
    const finish = (given: HttpReply, server: (typeof tried)[number]): HttpReply => {
      passage.facts.set('srv_name', server.name).set('srv_id', server.id);
      const { connection: _, ...others } = given.headers ?? {};
      const passed = sections.length > 0 ? { ...given, headers: others } : given;
      const reply = sections.reduce((one, section) => passage.leave(section, one), passed);
      if (cookie === undefined || server.cookie === undefined) return reply;
      return { ...reply, headers: withCookie(reply.headers ?? {}, cookie, server.cookie, manner, server === held) };
    };
    return forwardToUpstreams(this.process, 'haproxy', tried, { ...request, headers }, failure, finish, visit);
  }

  /**
   * Returns true if a failed connection is retried on another server. With several files, another file may enable that.
   */
  #redispatches(backend: Section): boolean {
    const option = this.#setting(backend, 'option', 'redispatch') ?? this.#setting(backend, 'redispatch');
    return (option ? option[0] !== '0' : this.#hasMoreFiles) && this.#setting(backend, 'retries')?.[0] !== '0';
  }

  #rows(): Row[] {
    return this.#sections.flatMap((section) => {
      const { kind, name: proxy } = section;
      const row = (name: string, status: string, weight?: number): Row => {
        const requests = this.#counts.get(`${proxy}/${name}`) ?? 0;
        return { proxy, name, status, requests, ...(weight !== undefined && { weight }) };
      };
      const front = /^(?:frontend|listen)$/.test(kind) ? [row('FRONTEND', 'OPEN')] : [];
      if (!/^(?:backend|listen)$/.test(kind)) return front;
      const servers = this.#places(section, false).map((one) =>
        row(one.name, this.#status(section, one, true), one.weight),
      );
      const isDown = serversOf(section).length > 0 && servers.every(({ status }) => isOut(status));
      return [...front, ...servers, row('BACKEND', isDown ? 'DOWN' : 'UP')];
    });
  }
}

/**
 * Returns the program for `haproxy -c -f FILE`, or undefined for other commands. Since version 2.9, a valid file prints
 * nothing without `-V`.
 */
export function haproxyCheck(argv: readonly string[]): Program | undefined {
  if (!/(?:^|\/)haproxy$/.test(argv[0] ?? '') || !argv.includes('-c')) return undefined;
  return (process) => {
    // In a health check the file must be valid, because the server has already started with it.
    const trouble = process.isProbe ? undefined : new Haproxy(process).trouble;
    if (trouble) process.stderr(trouble);
    else if (argv.includes('-V') || !isReleaseFrom('2.9', process.env.get('HAPROXY_VERSION')))
      process.stdout('Configuration file is valid\n');
    return trouble ? 1 : 0;
  };
}
