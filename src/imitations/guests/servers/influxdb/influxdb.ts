import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { goError, json, parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import { isInAssumedMount, JsonFileStore } from '../../../../simulation/daemon/guests/json-file';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { basicAccount } from '../../../../simulation/unix/programs/accounts/passwords';
import { Influxdb2 } from './influxdb2';
import type { Data, Statement } from './influxql';
import { statementsOf } from './influxql';
import { mergePoints, nanosecondsPerUnit, readPoint } from './points';

const scripts = '/docker-entrypoint-initdb.d';
const refusal = (status: number, error: string): HttpReply => json(status, { error });

type Query = ReadonlyMap<string, string>;

/**
 * Imitates InfluxDB 1: databases, users and points. `Influxdb2` handles version 2, and the image's definition supplies
 * the responses of later versions.
 */
export class Influxdb implements Server {
  readonly #kept: JsonFileStore<Data>;
  readonly #second: Influxdb2;

  constructor(private readonly process: Process) {
    this.#kept = new JsonFileStore(process, '/var/lib/influxdb/influxdb.simulated', 1, () => this.#first());
    this.#second = new Influxdb2(process);
  }

  get #wantsLogin(): boolean {
    const { env, fs } = this.process;
    const written = /^[ \t]*auth-enabled *= *(\w+)/m.exec(fs.read('/etc/influxdb/influxdb.conf') ?? '')?.[1];
    return /^true$/i.test(env.get('INFLUXDB_HTTP_AUTH_ENABLED') || (written ?? ''));
  }

  /** Returns the initial data: what the image's entrypoint creates in a new volume, plus the `_internal` database. */
  #first(): Data {
    const { env, fs } = this.process;
    const data: Data = { databases: [], users: [] };
    for (const kind of this.#wantsLogin && env.get('INFLUXDB_ADMIN_USER') ? ['ADMIN_', '', 'WRITE_', 'READ_'] : []) {
      const isAdmin = kind === 'ADMIN_';
      const [name, password] = ['USER', isAdmin ? 'PASSWORD' : 'USER_PASSWORD'].map((end) =>
        env.get(`INFLUXDB_${kind}${end}`),
      );
      if (name) data.users.push({ name, sum: password ? sha256(password) : '', isAdmin });
    }
    const queries = [
      `create database ${env.get('INFLUXDB_DB') ?? ''}`,
      ...fs.list(scripts).map((name) => (name.endsWith('.iql') && fs.read(`${scripts}/${name}`)) || ''),
      'create database _internal with duration 7d name monitor',
    ];
    for (const statement of queries.flatMap(statementsOf)) statement?.action(data, statement.parts);
    return data;
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const { env, fs } = this.process;
    const { method, headers, body } = request;
    const { path, query } = parsePath(request.path);
    const version = env.get('INFLUXDB_VERSION') ?? '';
    const major = Number.parseInt(version, 10);
    if (major !== 1 && major !== 2) return unknownReply;
    if (path === '/ping' && !query.has('verbose')) {
      const own = { 'x-influxdb-build': 'OSS', 'x-influxdb-version': major === 2 ? `v${version}` : version };
      return { status: 204, headers: own, body: '' };
    }
    // Init shell scripts aren't run here and could have created anything, so the response is unknown.
    if (isInAssumedMount(this.process, scripts) || fs.list(scripts).some((name) => name.endsWith('.sh')))
      return unknownReply;
    if (major === 2) return this.#second.answer(path, query, request);
    if (!/^\/(?:query|write)$/.test(path) || headers['content-encoding']) return unknownReply;
    if (method !== 'POST' && (path === '/write' || method !== 'GET')) return goError(405, 'Method Not Allowed');
    if (body.length > 1e6) return refusal(413, 'the simulation takes requests of up to 1 MB');
    if (path === '/write')
      return this.#kept.use((data) => this.#denial(data, query, request) ?? this.#write(data, query, body));
    if (/multipart/.test(headers['content-type'] ?? '') || /csv|msgpack/.test(headers.accept ?? ''))
      return unknownReply;
    const isForm = /urlencoded/.test(headers['content-type'] ?? '');
    const form = new Map([...query, ...parsePath(`?${isForm ? body : ''}`).query]);
    return this.#kept.use((data) => this.#denial(data, query, request) ?? this.#query(data, form, method));
  }

  /**
   * Returns a 401 response if the login fails. Any token is accepted, and so is any password for a user whose password
   * is random.
   */
  #denial({ users }: Data, query: Query, { headers: { authorization = '' } }: HttpRequest): HttpReply | undefined {
    const isOpen = !this.#wantsLogin || !users.some(({ isAdmin }) => isAdmin);
    if (isOpen || /^(?:Bearer|Token) /.test(authorization)) return undefined;
    const [user, password = ''] = query.get('u')
      ? [query.get('u'), query.get('p')]
      : (basicAccount(authorization) ?? []);
    if (!user) return refusal(401, 'unable to parse authentication credentials');
    const fits = users.some(({ name, sum }) => name === user && (sum === '' || sum === sha256(password)));
    return fits ? undefined : refusal(401, 'authorization failed');
  }

  #query(data: Data, form: Query, method: string): HttpReply {
    const given = statementsOf(form.get('q') ?? '');
    if (given.length === 0) return refusal(400, 'missing required parameter "q"');
    const usual = { db: form.get('db'), rp: form.get('rp'), epoch: form.get('epoch') };
    const readsOwn = ({ text, parts }: Statement) =>
      (parts.db ?? usual.db) === '_internal' && /^(?:select|show\s+measurements)/i.test(text);
    const statements = given.flatMap((one) => (one && !readsOwn(one) ? [one] : []));
    if (statements.length < given.length) return unknownReply;
    if (this.#wantsLogin && !data.users.some(({ isAdmin }) => isAdmin) && !statements[0]?.parts.all)
      return refusal(403, 'error authorizing query: create admin user first or disable authentication');
    const results: object[] = [];
    for (const [statement_id, { text, parts, action }] of statements.entries()) {
      const result = action(data, { ...usual, ...parts });
      if (typeof result === 'string') {
        results.push({ statement_id, error: result });
        break;
      }
      const shown = text.replace(/^\w+\s+\w+/, (words) => words.toUpperCase()).replace(/'.*'/s, '[REDACTED]');
      const warning = `deprecated use of '${shown}' in a read only context, please use a POST request instead`;
      const warns = method === 'GET' && !/^s/i.test(text);
      results.push({
        statement_id,
        series: result && [result],
        ...(warns && { messages: [{ level: 'warning', text: warning }] }),
      });
    }
    const text = JSON.stringify({ results }, undefined, form.get('pretty') === 'true' ? 4 : 0);
    return { ...json(200, {}), body: `${text.replace(/\{\s*"epoch": ?"(-?\d+)"\s*\}/g, '$1')}\n` };
  }

  #write({ databases }: Data, query: Query, body: string): HttpReply {
    const db = query.get('db');
    if (!db) return refusal(400, 'database is required');
    const database = databases.find(({ name }) => name === db);
    if (!database) return refusal(404, `database not found: ${JSON.stringify(db)}`);
    const rp = query.get('rp') || database.usual;
    const policy = database.policies.find(({ name }) => name === rp);
    if (!policy) return refusal(500, `retention policy not found: ${rp}`);
    const now = BigInt(Math.floor(this.process.sim.now)) * 1_000n;
    const lines = body
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => /^[^#]/.test(line));
    const read = lines.map((line) => readPoint(line, nanosecondsPerUnit.get(query.get('precision') ?? '') ?? 1, now));
    const mistakes = read.flatMap((one, at) =>
      typeof one === 'string' ? [`unable to parse '${lines[at]}': ${one}`] : [],
    );
    const points = read.filter((one) => typeof one !== 'string');
    const recent = points.filter(({ time }) => policy.duration === 0 || Number(now - BigInt(time)) <= policy.duration);
    policy.points = mergePoints(policy.points, recent);
    if (recent.length < points.length)
      return refusal(400, `partial write: points beyond retention policy dropped=${points.length - recent.length}`);
    if (mistakes.length === 0) return { status: 204, body: '' };
    return refusal(400, points.length > 0 ? `partial write: ${mistakes.join('\n')} dropped=0` : mistakes.join('\n'));
  }
}
