import type { HttpHop } from '../../api';
import type { HttpReply } from '../../simulation/daemon/guest';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { HttpRequest, Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { addToLog } from '../../simulation/unix/log-file';
import { logTime } from '../../simulation/unix/log-time';
import { byteLength } from '../../simulation/unix/programs/http/http-client';
import { splitCommaList } from './fields';
import type { Complaint } from './routes';
import type { Setup } from './setup';
import { hasTraefikOption, isTraefikOptionOn } from './setup';

/** The path that a request took through Traefik, for the logs. */
export interface Way {
  readonly entryPoint: string;
  readonly protocol: string;
  readonly hops: HttpHop[];
  router?: string;
  service?: string;
  url?: string;
  user?: string | undefined;
}

/** Returns true if a status code is in a list such as `404,500-599`. */
export const isStatusInRanges = (status: number, ranges: string | undefined): boolean =>
  splitCommaList(ranges).some(
    (range) => status >= Number.parseInt(range, 10) && status <= Number(range.split('-').at(-1)),
  );

/** Traefik's error log, access log and request counters. */
export class TraefikLog {
  #requests = 0;
  readonly #said = new Set<string>();
  readonly #counts = { entrypoint: new Map<string, number>(), service: new Map<string, number>() };

  constructor(
    private readonly process: Process,
    private readonly setup: Setup,
  ) {}

  #write(log: 'accesslog' | 'log', line: string): void {
    const { options, version } = this.setup;
    const file = options.get(`${log}.filepath`);
    try {
      if (file && !file.startsWith('/dev/')) addToLog(this.process.fs, normalizePath(file), `${line}\n`);
      else this.process[log === 'log' && version === 300 ? 'stderr' : 'stdout'](`${line}\n`);
    } catch {
      // Traefik keeps running if it can't write a log.
    }
  }

  /** Logs an error, unless the same error was logged before. */
  error(complaint: Complaint): void {
    const key = JSON.stringify(complaint);
    const line = this.#said.has(key) ? undefined : this.errorLine(complaint);
    this.#said.add(key);
    if (line) this.#write('log', line);
  }

  /** Formats an error's log line. Returns undefined if the log level hides errors. */
  errorLine(
    { message, error, ...rest }: Complaint,
    time = `${this.process.sim.timestamp.slice(0, 19)}Z`,
  ): string | undefined {
    const { options, version } = this.setup;
    if (/^(?:fatal|panic)$/i.test(options.get('log.level') ?? '')) return undefined;
    const fields = Object.entries(rest).sort();
    const named = fields.map(([name, value]) => ` ${name}=${value}`).join('');
    const text = JSON.stringify(message ?? error);
    const words = version < 300 ? { msg: message ?? error } : { error, message };
    if (options.get('log.format') === 'json') return JSON.stringify({ level: 'error', ...rest, time, ...words });
    if (version < 300) return `time="${time}" level=error msg=${text}${named}`;
    return `${time} ERR ${[message, error && `error=${JSON.stringify(error)}`].filter(Boolean).join(' ')}${named}`;
  }

  /**
   * Counts and logs a request. Since version 3, requests to internal routers and services count only with
   * `addInternals`.
   */
  request(request: HttpRequest, reply: HttpReply, way: Way): void {
    const { options, version } = this.setup;
    const isOwn = version >= 300 && [way.router, way.service].some((name) => name?.endsWith('@internal'));
    const takes = (group: string) =>
      hasTraefikOption(options, group) && (!isOwn || isTraefikOptionOn(options, `${group}.addinternals`));
    const count = (counts: Map<string, number>, labels: string) => counts.set(labels, (counts.get(labels) ?? 0) + 1);
    const [code, method] = [`code="${reply.status}"`, `method="${request.method}",protocol="http"`];
    if (takes('metrics')) count(this.#counts.entrypoint, `${code},entrypoint="${way.entryPoint}",${method}`);
    if (takes('metrics') && way.url) count(this.#counts.service, `${code},${method},service="${way.service}"`);
    if (!takes('accesslog')) return;
    const line = this.#line(request, reply, way);
    const wanted = options.get('accesslog.filters.statuscodes');
    if (wanted === undefined || isStatusInRanges(reply.status, wanted)) this.#write('accesslog', line);
  }

  /** Formats an access log line. The JSON format has only the common fields. */
  #line(request: HttpRequest, { status, body }: HttpReply, way: Way): string {
    const { client = '127.0.0.1', method, path } = request;
    const { router, service, url, user = '-', protocol, entryPoint: entryPointName } = way;
    const { now, timestamp } = this.process.sim;
    const [count, size] = [++this.#requests, byteLength(body)];
    if (this.setup.options.get('accesslog.format') !== 'json')
      return `${client} - ${user} [${logTime(now)}] "${method} ${path} ${protocol}" ${status} ${size} "-" "-" ${count} "${router ?? '-'}" "${url ?? '-'}" 0ms`;
    return JSON.stringify({
      ...{
        ClientHost: client,
        ClientUsername: user,
        DownstreamContentSize: size,
        DownstreamStatus: status,
        RequestCount: count,
      },
      ...{ RequestHost: askedHost(request), RequestMethod: method, RequestPath: path, RequestProtocol: protocol },
      ...{ RouterName: router, ServiceName: url && service, ServiceURL: url },
      ...{ StartUTC: timestamp, entryPointName, level: 'info', msg: '', time: `${timestamp.slice(0, 19)}Z` },
    });
  }

  /** The Prometheus metrics page. */
  get metrics(): string {
    if (this.setup.version < 200) return "# The simulation doesn't count requests\n";
    const lines = Object.entries(this.#counts).flatMap(([kind, counts]) => {
      const name = `traefik_${kind}_requests_total`;
      const isOff = this.setup.options.get(`metrics.prometheus.add${kind}slabels`) === 'false';
      if (isOff || counts.size === 0) return [];
      return [`# TYPE ${name} counter`, ...[...counts].sort().map(([labels, count]) => `${name}{${labels}} ${count}`)];
    });
    return `# The simulation has only the counters of requests\n${lines.map((line) => `${line}\n`).join('')}`;
  }
}
