import { formatDuration } from '../../formats/duration';
import { isAtOrBelow } from '../../formats/paths';
import type { HttpReply } from '../../simulation/daemon/guest';
import { goResponse } from '../../simulation/daemon/guests/http';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { recordCall } from '../../simulation/daemon/proxy-routes';
import { second } from '../../simulation/runtime';
import type { HttpRequest, Process } from '../../simulation/unix';
import { hostAddresses, httpRequest } from '../../simulation/unix';
import { basicAccount, isLoggedIn } from '../../simulation/unix/programs/accounts/passwords';
import { byteLength, parseUrl, statusText } from '../../simulation/unix/programs/http/http-client';
import { passedHeaders } from '../forward';
import { noteUnknown } from '../trial/visits';
import { splitCommaList } from './fields';
import { unknownOptions, withoutProvider } from './known';
import { goRegex, isClientInRange } from './rule';
import type { Options } from './setup';
import { isTraefikOptionOn } from './setup';

/** A request passing through the middlewares. */
export interface Passage {
  readonly request: HttpRequest & { path: string; readonly headers: Record<string, string> };
  /** The user name with which the client tried to log in. */
  user?: string | undefined;
  /** Headers to add to the response. An empty value removes the header. */
  readonly added: Record<string, string>;
  readonly isSecure: boolean;
  readonly visit: ProxyVisit | undefined;
  /** True if `Origin` is to be appended to the response's `Vary` header. */
  variesByOrigin?: boolean;
}

/** Returns a response whose body is just the status text. */
export const statusTextResponse = (status: number, headers?: Record<string, string>): HttpReply =>
  goResponse(status, statusText(status), headers);

export const redirect = ({ method }: HttpRequest, location: string, isPermanent: boolean): HttpReply =>
  statusTextResponse(method === 'GET' ? (isPermanent ? 301 : 302) : isPermanent ? 308 : 307, { location });

export function urlWith(request: HttpRequest, scheme: string, port = ''): string {
  const isUsual = port === '' || port === (scheme === 'https' ? '443' : '80');
  return `${scheme}://${askedHost(request)}${isUsual ? '' : `:${port}`}${request.path}`;
}

/**
 * Maps security options of the `headers` middleware to their header, and to the header's value if the option is `true`.
 */
const securing: Readonly<Record<string, readonly [header: string, value?: string]>> = {
  framedeny: ['x-frame-options', 'DENY'],
  customframeoptionsvalue: ['x-frame-options'],
  browserxssfilter: ['x-xss-protection', '1; mode=block'],
  contenttypenosniff: ['x-content-type-options', 'nosniff'],
  contentsecuritypolicy: ['content-security-policy'],
  contentsecuritypolicyreportonly: ['content-security-policy-report-only'],
  referrerpolicy: ['referrer-policy'],
  permissionspolicy: ['permissions-policy'],
  featurepolicy: ['feature-policy'],
};

/** Matches a group in one of Go's replacements. Its name takes all word characters, so `$1x` names the group `1x`. */
const groupReference = /\$(?:\$|\{(\w+)\}|(\w+))/g;

/** Applies the `regex` and the `replacement` of a middleware to a text. */
export function replaced(text: string, options: Options, kind: string): string {
  const pattern = options.get(`${kind}.regex`);
  const match = pattern !== undefined && goRegex(pattern)?.exec(text);
  if (!match) return text;

  const replacement = (options.get(`${kind}.replacement`) ?? '').replace(groupReference, (_, braced, name = braced) =>
    name === undefined ? '$' : (match.groups?.[name] ?? match[Number(name)] ?? ''),
  );
  return text.slice(0, match.index) + replacement + text.slice(match.index + match[0].length);
}

function setHeaders(options: Options, { request: { headers }, added, isSecure }: Passage): void {
  for (const [key, value] of options) {
    const [, kind, name] = /^headers\.custom(request|response)headers\.(.+)$/.exec(key) ?? [];
    if (name && kind === 'request') headers[name] = value;
    // If several middlewares set a response header, the first one wins, because it sees the response last.
    else if (name) added[name] ??= value;
  }
  for (const [key, [name, usual]] of Object.entries(securing)) {
    const value = options.get(`headers.${key}`);
    if (value && value !== 'false') added[name] = usual ?? value;
  }
  const age = options.get('headers.stsseconds');
  const more = `${isTraefikOptionOn(options, 'headers.stsincludesubdomains') ? '; includeSubDomains' : ''}${isTraefikOptionOn(options, 'headers.stspreload') ? '; preload' : ''}`;
  if (age && (isSecure || isTraefikOptionOn(options, 'headers.forcestsheader')))
    added['strict-transport-security'] = `max-age=${age}${more}`;
}

/** Adds the CORS headers to the response. For a browser's preflight request, returns Traefik's own response. */
function shareAcrossOrigins(options: Options, passage: Passage): HttpReply | undefined {
  const { request } = passage;
  const isGiven = ([key, value]: readonly [string, string]) =>
    /^headers\.(?:accesscontrol|addvaryheader)/.test(key) && !/^(?:false|0|)$/i.test(value);
  if (![...options].some(isGiven)) return undefined;
  const list = (name: string) => splitCommaList(options.get(`headers.accesscontrol${name}`));
  const { origin = '', 'access-control-request-method': wanted } = request.headers;
  const isPreflight = request.method === 'OPTIONS' && origin && wanted;
  const all = {
    'allow-credentials': isTraefikOptionOn(options, 'headers.accesscontrolallowcredentials') && 'true',
    'allow-origin':
      [...list('alloworiginlist'), ...list('alloworigin')].find((one) => one === '*' || one === origin) ??
      (list('alloworiginlistregex').some((one) => goRegex(one)?.test(origin)) && origin),
    'allow-headers': isPreflight && list('allowheaders').join(),
    'allow-methods': isPreflight && list('allowmethods').join(),
    'max-age': isPreflight && (list('maxage')[0] ?? '0'),
    'expose-headers': !isPreflight && list('exposeheaders').join(),
  };
  for (const [name, value] of Object.entries(all)) if (value) passage.added[`access-control-${name}`] = value;
  if (isPreflight) return goResponse(200, '');
  passage.variesByOrigin ||= isTraefikOptionOn(options, 'headers.addvaryheader');
  return undefined;
}

/** Asks the `forwardAuth` server. If it refuses the request, returns its response. */
function askedForLeave(process: Process, options: Options, { request, visit }: Passage): HttpReply | undefined {
  const url = options.get('forwardauth.address') ?? '';
  const target = parseUrl(url);
  if (!target) return goResponse(500, '');

  const { method, path, headers } = request;
  const server = {
    host: target.host,
    port: target.port,
    protocol: url.startsWith('https:') ? 'https' : 'http',
  } as const;
  const [address] = hostAddresses(process, server.host);
  const asked = httpRequest(target.path, {
    isConfigured: true,
    headers: { ...headers, host: target.authority, 'x-forwarded-method': method, 'x-forwarded-uri': path },
  });
  const outcome = recordCall(visit, { purpose: 'login', server, address, path: target.path }, (to) =>
    process.http(to, server.port, asked),
  );
  if (outcome.kind !== 'answer') return goResponse(500, '');
  if (outcome.status >= 300)
    return { status: outcome.status, headers: passedHeaders(outcome.headers), body: outcome.body };
  for (const name of splitCommaList(options.get('forwardauth.authresponseheaders')?.toLowerCase()))
    headers[name] = outcome.headers[name] ?? '';
  return undefined;
}

function changePath(options: Options, { request }: Passage): void {
  let [path = '', query = ''] = request.path.split(/(\?.*)/s);
  const prefixes = [
    ...splitCommaList(options.get('stripprefix.prefixes')),
    ...splitCommaList(options.get('stripprefixregex.regex')).flatMap((one) => goRegex(one)?.exec(path)?.[0] || []),
  ];
  const prefix = prefixes.find((one) => path.startsWith(one));
  if (prefix) {
    path = path.slice(prefix.length).replace(/^\/?/, '/');
    request.headers['x-forwarded-prefix'] = prefix;
  }
  const other = options.get('replacepath.path') ?? replaced(path, options, 'replacepathregex');
  if (other !== path) request.headers['x-replaced-path'] = path;
  request.path = (options.get('addprefix.prefix') ?? '') + other + query;
}

const loginKind = /^(?:basic|digest|forward)auth\./;
const allowListKind = /^ip(?:allow|white)list\./;
/** Matches look-around and back references, which Go refuses, and named groups, which aren't imitated. */
const unportableRegex = /\(\?[<=!P]|\\\d/;

const simulated =
  /^(?:addprefix|basicauth|buffering|errors|headers|ip(?:allow|white)list|ratelimit|redirect|replacepath|retry|stripprefix)/;

/** A repository rarely has a file of accounts, so one in a mounted folder is assumed to be on the nodes. */
const mayHaveFile = ({ fs, machine }: Process, path: string): boolean =>
  fs.exists(path) || (machine?.mounts.some(({ assumed, target }) => assumed && isAtOrBelow(path, target)) ?? false);

/** Applies the middlewares of one Traefik instance. */
export class Middlewares {
  /** The time at which the rate limit's whole burst is available again, by middleware and client. */
  readonly #rested = new Map<string, number>();
  readonly #told = new Set<string>();

  constructor(
    private readonly process: Process,
    private readonly version: number,
  ) {}

  /** Applies a middleware to a trial request, which passes guards, limits and all that the simulation doesn't know. */
  applyToTrial(name: string, options: Options | undefined, passage: Passage, visit: ProxyVisit): HttpReply | undefined {
    if (!options) {
      visit.unknown.add(name);
      return undefined;
    }

    noteUnknown(visit, unknownOptions('middlewares', name, options));
    for (const [key, value] of options) {
      const lacksFile = key.endsWith('.usersfile') && !mayHaveFile(this.process, value);
      const isUnread = key.endsWith('.regex') && (unportableRegex.test(value) || !goRegex(value));
      if (lacksFile || isUnread) visit.unknown.add(`middlewares.${withoutProvider(name)}.${key}`);
    }

    const [key = ''] = options.keys();
    if (options.has('forwardauth.address')) askedForLeave(this.process, options, passage);
    if (loginKind.test(key)) visit.guards.add('login');
    else if (allowListKind.test(key)) visit.guards.add('allow list');
    else if (simulated.test(key) && !key.startsWith('ratelimit.')) return this.apply(name, options, passage);
    return undefined;
  }

  /** Applies a middleware, which changes the request or returns a response. */
  apply(name: string, options: Options, passage: Passage): HttpReply | undefined {
    const { request } = passage;
    const [key = ''] = options.keys();
    // An HTTPS auth server is usually outside the swarm, so its response is unknown and it isn't asked.
    if (options.get('forwardauth.address')?.startsWith('http:')) return askedForLeave(this.process, options, passage);
    if (!simulated.test(key) && !this.#told.has(name)) {
      this.#told.add(name);
      this.process.stderr(`# The middleware ${name} (${key.split('.')[0]}) has no effect in the simulation\n`);
    }
    const preflight = shareAcrossOrigins(options, passage);
    if (preflight) return preflight;
    const isSecure = passage.isSecure || request.headers['x-forwarded-proto'] === 'https';
    if (this.version < 300 && isTraefikOptionOn(options, 'headers.sslredirect') && !isSecure) {
      const [status, location] = [
        isTraefikOptionOn(options, 'headers.ssltemporaryredirect') ? 307 : 301,
        `https://${options.get('headers.sslhost') ?? request.headers.host}${request.path}`,
      ];
      return goResponse(status, `<a href="${location}">${statusText(status)}</a>.\n\n`, {
        'content-type': 'text/html; charset=utf-8',
        location,
      });
    }
    setHeaders(options, passage);
    const scheme = options.get('redirectscheme.scheme');
    const asked = (scheme ? isSecure : passage.isSecure) ? 'https' : 'http';
    const url = `${asked}://${request.headers.host}${request.path}`;
    const port = options.get('redirectscheme.port');
    const next = scheme ? urlWith(request, scheme, port) : replaced(url, options, 'redirectregex');
    if (next !== url && !(scheme === asked && /^(?:443)?$/.test(port ?? '')))
      return redirect(
        request,
        next,
        isTraefikOptionOn(options, 'redirectscheme.permanent') || isTraefikOptionOn(options, 'redirectregex.permanent'),
      );
    changePath(options, passage);
    return this.#refusal(name, key, options, passage);
  }

  #refusal(name: string, key: string, options: Options, passage: Passage): HttpReply | undefined {
    const { process } = this;
    const { request } = passage;
    if (byteLength(request.body) > (Number(options.get('buffering.maxrequestbodybytes')) || Number.POSITIVE_INFINITY))
      return statusTextResponse(413);
    if (key.startsWith('basicauth.')) {
      const file = options.get('basicauth.usersfile');
      const users = [
        ...splitCommaList(options.get('basicauth.users')),
        ...((file && process.fs.read(file)) ?? '').split('\n'),
      ];
      passage.user = basicAccount(request.headers.authorization ?? '')?.[0] || undefined;
      if (isLoggedIn(users, request.headers.authorization)) {
        const field = options.get('basicauth.headerfield');
        if (field) request.headers[field.toLowerCase()] = passage.user ?? '';
        if (isTraefikOptionOn(options, 'basicauth.removeheader')) delete request.headers.authorization;
        return undefined;
      }
      const realm = `Basic realm="${options.get('basicauth.realm') ?? 'traefik'}"`;
      return goResponse(401, '401 Unauthorized\n', { 'content-type': 'text/plain', 'www-authenticate': realm });
    }
    const ranges = splitCommaList(options.get('ipallowlist.sourcerange') ?? options.get('ipwhitelist.sourcerange'));
    if (ranges.length > 0 && !ranges.some((range) => isClientInRange(request, range))) return statusTextResponse(403);
    const average = Number(options.get('ratelimit.average'));
    if (!(average > 0)) return undefined;
    const [, count = 1, unit = 's'] = /^(\d+)([smh])?$/.exec(options.get('ratelimit.period') ?? '') ?? [];
    const pause = (Number(count) * 60 ** 'smh'.indexOf(unit) * second) / average;
    const { now } = process.sim;
    const rested = Math.max(now, this.#rested.get(name + request.client) ?? 0) + pause;
    const wait = rested - now - Number(options.get('ratelimit.burst') ?? 1) * pause;
    if (wait > 1)
      return statusTextResponse(429, {
        'retry-after': String(Math.ceil(wait / second)),
        'x-retry-in': formatDuration(Math.round(wait * 1_000)),
      });
    this.#rested.set(name + request.client, rested);
    return undefined;
  }
}
