import { jsonScalarText } from '../../../../formats/json';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import {
  isInAssumedMount,
  JsonFileStore,
  lowerCaseFields,
  parseObjectOrEmpty,
} from '../../../../simulation/daemon/guests/json-file';
import { askedPath } from '../../../../simulation/daemon/guests/site';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { HttpRequest, Process, Program } from '../../../../simulation/unix';
import { httpRequest } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { basicAccount } from '../../../../simulation/unix/programs/accounts/passwords';
import type { Call } from './api';
import { badRequest, grafanaReply, messageReply, search, serveDashboards, serveDataSources, serveFolders } from './api';
import type { Data } from './data';
import { provisionBoards, provisioningOf, provisionSources } from './data';

/** Reads a setting from the file that `GF_NAME__FILE` names, or else from the variable `GF_NAME`. */
function setting({ env, fs }: Process, name: string): string | undefined {
  const file = env.get(`GF_${name}__FILE`);
  return file ? fs.read(file)?.replace(/\n+$/, '') : env.get(`GF_${name}`) || undefined;
}

const iniOf = (process: Process): string => setting(process, 'PATHS_CONFIG') ?? '/etc/grafana/grafana.ini';

/**
 * Returns Grafana's root URL without a trailing slash, its path prefix, and whether Grafana itself serves under that
 * prefix.
 */
function rootOf(process: Process) {
  const ini =
    process.fs
      .read(iniOf(process))
      ?.split(/^\[/m)
      .find((part) => part.startsWith('server]')) ?? '';
  const given = (name: string) =>
    setting(process, `SERVER_${name.toUpperCase()}`) ??
    new RegExp(`^[ \\t]*${name} *= *"?([^\\s"]+)`, 'm').exec(ini)?.[1];
  const usual: Readonly<Record<string, string>> = { protocol: 'http', domain: 'localhost', http_port: '3000' };
  const url = (given('root_url') ?? '')
    .replace(/%\((protocol|domain|http_port)\)s/g, (_, name: string) => given(name) ?? usual[name]!)
    .replace(/\/$/, '');
  const prefix = /^(?:\w+:\/\/[^/]*)?(\/[\w./-]+)$/.exec(url)?.[1] ?? '';
  return { url, prefix, isServed: prefix !== '' && isOn(given('serve_from_sub_path')) };
}

const isOn = (value = ''): boolean => /^(?:true|1|yes|on)$/i.test(value);

const moved = (status: number, location: string, title: string): HttpReply => ({
  status,
  headers: { 'content-type': 'text/html; charset=utf-8', location },
  body: `<a href="${location}">${title}</a>.\n\n`,
});

const dataFolder = (process: Process): string => normalizePath(setting(process, 'PATHS_DATA') ?? '/var/lib/grafana');

/** Opens Grafana's stored data. The admin user and password variables only take effect while no data exists yet. */
const keptOf = (process: Process): JsonFileStore<Data> =>
  new JsonFileStore<Data>(process, `${dataFolder(process)}/grafana.simulated`, 8, () => {
    const login = (setting(process, 'SECURITY_ADMIN_USER') ?? 'admin').toLowerCase();
    const sum = sha256(setting(process, 'SECURITY_ADMIN_PASSWORD') ?? 'admin');
    return { login, sum, sources: [], boards: [], lastSource: 0, lastBoard: 0 };
  });

/**
 * Runs `grafana-cli admin reset-admin-password PASSWORD`. After any other form of the command, Grafana accepts every
 * password.
 */
export const resetPassword: Program = (process) => {
  const [before, password = ''] = process.argv.slice(-2);
  const { status, body } = keptOf(process).use((data) => {
    data.sum = before === 'reset-admin-password' && !password.startsWith('-') ? sha256(password) : undefined;
    return { status: 200, body: 'Admin password changed successfully\n' };
  });
  process.stdout(body);
  return status === 200 ? 0 : 1;
};

/**
 * Imitates the parts of Grafana's API that setup scripts use. The image's definition supplies Grafana's pages and
 * health checks.
 */
export class Grafana implements Server {
  readonly #kept: JsonFileStore<Data>;
  readonly #root: ReturnType<typeof rootOf>;
  #release: number | undefined;
  #hasSources = false;

  constructor(private readonly process: Process) {
    this.#kept = keptOf(process);
    this.#root = rootOf(process);
  }

  /** True if settings that the simulation doesn't read might allow other logins. */
  get #isUnsure(): boolean {
    const { argv, env, fs } = this.process;
    const ini = iniOf(this.process);
    const isUnread = ([name, value]: readonly [string, string]) =>
      /^GF_AUTH_(?!ANONYMOUS_)/.test(name) ||
      (name.startsWith('GF_SECURITY_ADMIN') &&
        (name.endsWith('__FILE') ? isInAssumedMount(this.process, value) || !fs.read(value) : /\$[{_]/.test(value)));
    const hasFile = fs.exists(ini) || isInAssumedMount(this.process, ini);
    return hasFile || [...env].some(isUnread) || argv.some((word) => /^(?:cfg:|--?config)/.test(word));
  }

  /** True if Grafana has data that the simulation can't read, such as an external database. */
  get #hasOtherData(): boolean {
    const { process } = this;
    const database = setting(process, 'DATABASE_URL') ?? setting(process, 'DATABASE_TYPE') ?? 'sqlite';
    const hasRealFile = process.fs.exists(`${dataFolder(process)}/grafana.db`);
    return hasRealFile || !database.startsWith('sqlite') || isInAssumedMount(process, provisioningOf(process));
  }

  withoutPrefix(request: HttpRequest): HttpRequest {
    const { prefix, isServed } = this.#root;
    if (!isServed || !request.path.startsWith(prefix)) return request;
    return { ...request, path: request.path.slice(prefix.length).replace(/^(?!\/)/, '/') };
  }

  answer(port: number, asked: HttpRequest): HttpReply {
    const { url, prefix, isServed } = this.#root;
    const request = this.withoutPrefix(asked);
    // Since version 10, Grafana redirects paths outside its prefix to the root URL, except API paths.
    if (isServed && request === asked && !/^\/(?:api|robots\.txt)/.test(asked.path) && this.#releaseAt(port) >= 1000)
      return moved(301, url + asked.path, 'Moved Permanently');
    if (prefix && askedPath(request) === '/') return moved(302, `${prefix}/login`, 'Found');
    const { method, headers, body } = request;
    const { path, query } = parsePath(request.path.replace(/^[^?]*/, (part) => part.replaceAll('+', '%2B')));
    const route = `${method} ${path.replace(/\/$/, '')}`;
    const changesAccounts = /^(?:POST|PUT) \/api\/(?:admin\/users|user\/password|users?(?:\/\d+)?$)/.test(route);
    const isKnown = /^POST \/login$|^GET \/api\/(?:org|user)$| \/api\/(?:datasources|dashboards|folders|search)\b/.test(
      route,
    );
    if (!(isKnown || changesAccounts) || this.#hasOtherData || (headers['x-grafana-org-id'] ?? '1') !== '1')
      return unknownReply;
    this.#release ??= this.#releaseAt(port);
    const given = lowerCaseFields(/json/i.test(headers['content-type'] ?? '') ? parseObjectOrEmpty(body) : {});
    const call = { route, query, given, release: this.#release, read: (file: string) => this.process.fs.read(file) };
    return this.#kept.use((data) => {
      if (!this.#hasSources) provisionSources(this.process, data);
      this.#hasSources = true;
      if (route === 'POST /login') return this.#logIn(data, call);
      const denial = this.#denial(data, call, headers);
      if (denial || !changesAccounts) return denial ?? this.#serve(data, call);
      data.sum = undefined;
      return unknownReply;
    });
  }

  /** Reads Grafana's version from `/api/health`, which also works for images derived from Grafana's. */
  #releaseAt(port: number): number {
    const health = this.process.http('127.0.0.1', port, httpRequest('/api/health', { isProbe: true }));
    const [, major = 11, minor = 6] = /"(\d+)\.(\d+)/.exec(health.kind === 'answer' ? health.body : '') ?? [];
    return Number(major) * 100 + Number(minor);
  }

  #fits({ login, sum }: Data, user: string, password: string): boolean {
    const isAdmin = [login, setting(this.process, 'SECURITY_ADMIN_EMAIL') ?? 'admin@localhost'].includes(
      user.toLowerCase(),
    );
    return sum === undefined || (isAdmin && sha256(password) === sum) || this.#isUnsure;
  }

  #logIn(data: Data, call: Call): HttpReply {
    const [user, password] = [jsonScalarText(call.given.user), jsonScalarText(call.given.password)];
    if (!user || !password) return badRequest(call);
    if (!this.#fits(data, user, password)) return unauthorized(call, true);
    const { headers, ...rest } = messageReply(200, 'Logged in', { redirectUrl: `${this.#root.prefix}/` });
    const session = sha256(`${this.process.hostname} ${this.process.sim.now}`).slice(0, 32);
    return { ...rest, headers: { ...headers, 'set-cookie': `grafana_session=${session}; Path=/; HttpOnly` } };
  }

  /** Returns the error response for a client that is certain to be rejected. Tokens and cookies are always accepted. */
  #denial(data: Data, call: Call, { authorization = '', cookie }: HttpRequest['headers']): HttpReply | undefined {
    const isBasic = /^Basic /i.test(authorization);
    const [user = '', password = ''] = basicAccount(authorization) ?? [];
    if (cookie || (isBasic ? this.#fits(data, user, password) : authorization || this.#isUnsure)) return undefined;
    const isOpen = isOn(setting(this.process, 'AUTH_ANONYMOUS_ENABLED'));
    if (!isOpen || call.route.includes(' /api/user')) return unauthorized(call, isBasic);
    const role = setting(this.process, 'AUTH_ANONYMOUS_ORG_ROLE');
    const mayWrite = role === 'Admin' || (role === 'Editor' && / \/api\/(?:dashboards|folders)/.test(call.route));
    return mayWrite || call.route.startsWith('GET ') ? undefined : messageReply(403, 'Permission denied');
  }

  #serve(data: Data, call: Call): HttpReply {
    const [, , part] = call.route.split('/');
    if (part === 'org') return grafanaReply(200, { id: 1, name: 'Main Org.' });
    if (part === 'user') return grafanaReply(200, { id: 1, login: data.login, orgId: 1, isGrafanaAdmin: true });
    if (part === 'datasources') return serveDataSources(data, call);
    provisionBoards(this.process, data);
    return (part === 'folders' ? serveFolders : part === 'search' ? search : serveDashboards)(data, call);
  }
}

function unauthorized({ release }: Call, hasPassword: boolean): HttpReply {
  const message = hasPassword ? 'Invalid username or password' : 'Unauthorized';
  const messageId = hasPassword ? 'password-auth.failed' : 'auth.unauthorized';
  return grafanaReply(
    401,
    release < 1000 ? { message } : { extra: null, message, messageId, statusCode: 401, traceID: '' },
  );
}
