import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { envOrFileValue } from '../../../../simulation/daemon/guests/start';
import { digestFromName } from '../../../../simulation/daemon/images/registry';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { second, timestamp } from '../../../../simulation/runtime';
import { hashText } from '../../../../simulation/runtime/hash';
import { noteUnchecked } from '../../../../simulation/runtime/unchecked';
import type { Process, Program, Wait } from '../../../../simulation/unix';
import { sleep } from '../../../../simulation/unix';
import { derive } from '../../../../simulation/unix/derive';
import type { DatabaseQuery } from '../../../../simulation/unix/programs/http/http';
import { interfacesOf } from '../../../../simulation/unix/programs/network/interfaces';
import { accountFor, isTrusted } from './accounts';
import { doBlock } from './blocks';
import { psqlListing } from './catalogue';
import type { DumpOptions, SqlAnswer, SqlResult } from './client';
import { runWithConstraints } from './constraints';
import { copy } from './copy';
import { clusterDump, postgresDump, runDumpStatement } from './dump';
import { dataFolder, firstData, trustsAll } from './files';
import { accessDeniedMessage, lacksPrivileges, noteGrants, noteRefused } from './grants';
import { noteMembers } from './members';
import { mysqlDump } from './mysql-dump';
import { subqueryRows } from './query';
import type { ServerDialect, Value } from './reader';
import { Reader, SqlError, SqlGap } from './reader';
import { binaryLog, replicate, syncReplica } from './replication';
import { changeSchema, searchPath } from './schemas';
import { backendPid, walPosition } from './server-tables';
import type { Session } from './session';
import {
  configuredPort,
  firstPath,
  keepSetting,
  postgresSetting,
  setVariables,
  showSettings,
  systemVariables,
} from './settings';
import { Slots } from './slots';
import type { Primary } from './standby';
import { fromPrimary, primaryOf, promote, receiverLine, rejectWrites, Standbys } from './standby';
import { runStatement } from './statements';
import type { Data } from './tables';
import { attributesOf } from './tables';
import { beginTransaction, rollBack, transact } from './transaction';

/** Imitates `pg_ctl promote`, which turns a standby into a primary. */
export const pgPromote: Program = (process) => {
  const folder = dataFolder('postgres', process);
  if (!primaryOf(process, folder)) {
    process.stderr('pg_ctl: cannot promote server; server is not in standby mode\n');
    return 1;
  }
  promote(process, folder);
  process.stdout('waiting for server to promote.... done\nserver promoted\n');
  return 0;
};

/**
 * A connection's state, which the client holds between requests. During a transaction it includes the uncommitted data.
 */
type Held = Partial<Pick<Session, 'variables' | 'transaction' | 'data'>> & { readonly account?: string };

/**
 * Imitates PostgreSQL and MySQL with the statements that users type to check that data persists. Tables are stored on
 * the volume.
 */
export class Database implements Server {
  readonly #globals: Record<string, Value> = {};
  readonly #standbys: Standbys;
  /** The error message if this standby couldn't store its primary's tables. */
  #writeFailure: string | undefined;

  constructor(
    private readonly process: Process,
    private readonly dialect: ServerDialect,
    private readonly argv = process.argv,
  ) {
    this.#standbys = new Standbys(process);
  }

  /**
   * A copy of the process that has the server's own arguments. They differ from the original's if a shell started the
   * server.
   */
  get #started(): Process {
    return derive(this.process, { argv: this.argv });
  }

  get keepAlive(): number | undefined {
    const [, amount, unit] = /^(\d+) ?(min|h)?/.exec(postgresSetting(this.#started, 'tcp_keepalives_idle') ?? '') ?? [];
    return Number(amount) * (unit === 'h' ? 3_600 : unit ? 60 : 1) || undefined;
  }

  get #folder(): string {
    return dataFolder(this.dialect, this.process);
  }

  get #file(): string {
    return `${this.#folder}/tables.json`;
  }

  get #primary(): Primary | undefined {
    return this.dialect === 'postgres' ? primaryOf(this.process, this.#folder) : undefined;
  }

  /** Copies the primary's tables. Returns false if there is no primary or it doesn't respond. */
  #follow(): boolean {
    const primary = this.#primary;
    const text = primary && fromPrimary(this.process, primary);
    if (text === undefined) return false;
    try {
      if (text !== this.process.fs.read(this.#file)) this.process.fs.write(this.#file, text);
      this.#writeFailure = undefined;
    } catch (error) {
      this.#writeFailure = (error as Error).message;
    }
    return true;
  }

  /** Runs background work: a standby retries its primary for ten minutes, and after that on each request. */
  *work(): Generator<Wait, undefined, void> {
    const { fs, sim, stderr } = this.process;
    const label = `${this.#folder}/backup_label`;
    try {
      if (fs.exists(label)) fs.remove(label);
    } catch {
      // Ignores the failed write. The next request reports that the folder isn't writable.
    }
    for (let turn = 0; turn < 120 && this.#primary; turn++) {
      const isReached = this.#follow();
      // The startup log already reports the first attempt.
      if (turn > 0) stderr(receiverLine(this.process, this.#primary, isReached));
      if (isReached) break;
      yield sleep(sim, 5 * second);
    }
    return undefined;
  }

  #given(...names: readonly string[]): string {
    return envOrFileValue(this.process, ...names);
  }

  /**
   * Reports whether the server listens on a port. With a custom port, PostgreSQL still accepts local clients on the
   * default one, which init scripts use.
   */
  listens(port: number, client = '127.0.0.1'): boolean | undefined {
    const { env, fs } = this.process;
    const told = configuredPort(this.dialect, { argv: this.argv, env, fs });
    if (port === told) return true;
    // The port is uncertain if the server may read a configuration file that the simulation doesn't have.
    const isSure = this.dialect === 'postgres' && !/config.file|bitnami/.test(this.argv.join());
    return told && isSure && !client.startsWith('127.') ? false : undefined;
  }

  #session(data: Data, user: string, database: string, variables: Session['variables'] = {}): Session {
    const { sim, hostname } = this.process;
    const now = timestamp(sim.now).slice(0, 26).replace('T', ' ').replace('Z', '');
    const isMysql = this.dialect === 'mysql';
    const release = this.#given('PG_VERSION');
    const maria = this.#given('MARIADB_VERSION');
    const version = isMysql
      ? maria
        ? `${maria}-MariaDB-ubu2404`
        : this.#given('MYSQL_VERSION') || '8.4.5'
      : this.process.fs.exists('/etc/alpine-release')
        ? `PostgreSQL ${release} on x86_64-pc-linux-musl, compiled by gcc (Alpine 14.2.0) 14.2.0, 64-bit`
        : `PostgreSQL ${release} (Debian ${release}-1.pgdg120+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit`;
    const time = isMysql ? now.slice(0, 19) : `${now.replace(/\.0*$|(\.\d*?)0+$/, '$1')}+00`;
    const path = isMysql ? '' : firstPath(this.process, data, user, database);
    let count = 0;
    const uuid = (): string => {
      // Seed with a hash of the data, so that requests at the same instant get different UUIDs.
      count ||= hashText(JSON.stringify(data));
      const digits = digestFromName('uuid', `${hostname} ${now} ${count++}`);
      return digits.replace(/^sha256:(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-a$4-$5');
    };
    const session: Session = {
      data,
      dialect: this.dialect,
      user,
      database,
      variables,
      skipsGrants: /--(?:skip.grant.tables|init.file)/.test(this.argv.join()),
      query: (text) => subqueryRows(text, session),
      standbys: () => this.#standbys.tell(),
      followed: () => (this.#follow() ? this.#primary : undefined),
      ...(!isMysql && {
        slots: new Slots(this.process.fs, `${this.#folder}/pg_replslot`, () => this.#standbys.tell()),
      }),
      known: {
        version,
        now: time,
        current_timestamp: time,
        current_date: now.slice(0, 10),
        current_user: user,
        database: database || null,
        current_database: database,
        pg_backend_pid: backendPid,
        pg_is_in_recovery: this.#primary !== undefined,
        ...(isMysql
          ? { curdate: now.slice(0, 10) }
          : { session_user: user, pg_reload_conf: true, first_search_path: path, '@@search_path': path }),
        ...(isMysql && { last_insert_id: 0, ...systemVariables(this.#started, version) }),
        ...this.#globals,
        ...variables,
      },
    };
    for (const name of isMysql ? ['uuid'] : ['gen_random_uuid', 'uuid_generate_v4'])
      Object.defineProperty(session.known, name, { get: uuid });
    Object.defineProperty(session.known, isMysql ? 'rand' : 'random', {
      get: () => Number.parseInt(uuid().slice(-12), 16) / 2 ** 48,
    });
    if (!isMysql) Object.defineProperty(session.known, 'current_schema', { get: () => searchPath(session)[0] ?? null });
    for (const name of isMysql ? [] : ['pg_last_wal_receive_lsn', 'pg_last_wal_replay_lsn'])
      Object.defineProperty(session.known, name, { get: () => (this.#primary ? walPosition(data) : null) });
    if (!isMysql)
      Object.defineProperty(session.known, 'pg_current_wal_lsn', {
        get: () => {
          if (this.#primary) throw new SqlError('recovery is in progress');
          return walPosition(data);
        },
      });
    // An empty database takes 7.5 MB, and each table at least two pages.
    for (const [name, tables] of isMysql ? [] : Object.entries(data.databases))
      Object.defineProperty(session.known, `pg_database_size(${name})`, {
        get: () => 7_696_867 + 8_192 * (2 * Object.keys(tables).length + (JSON.stringify(tables).length >> 13)),
      });
    return session;
  }

  /**
   * Returns the values of the SQL functions that identify both ends of a connection. Tutorials use them to see which
   * task responded.
   */
  #ends(port: number, client: string, user: string, account: string, overSocket: boolean): Record<string, Value> {
    const isLocal = client.startsWith('127.');
    if (this.dialect === 'mysql')
      return {
        user: `${user}@${isLocal ? 'localhost' : client}`,
        current_user: account,
      };
    const own = interfacesOf(this.process).map(({ address }) => stripPrefixLength(address));
    const sharing = (count: number) => own.find((one) => one.startsWith(`${client.split('.', count).join('.')}.`));
    const address = sharing(3) ?? sharing(2) ?? own.at(-1) ?? null;
    return {
      inet_server_addr: overSocket ? null : address,
      inet_server_port: overSocket ? null : port,
      inet_client_addr: overSocket ? null : client,
    };
  }

  /** Returns the account that a login gets, by password or by trust. Returns undefined if authentication fails. */
  #account(data: Data, user: string, database: string, password: string, client: string, overSocket: boolean) {
    const isLocal = client.startsWith('127.');
    if (this.dialect === 'mysql' && this.argv.includes('--skip-grant-tables')) return `${user}@localhost`;
    if (this.dialect === 'mysql')
      return accountFor(data, user, password, overSocket ? 'socket' : isLocal ? 'loopback' : 'afar');
    if (isLocal || (password !== '' && data.users[user] === password)) return user;
    const rules = this.process.fs.read(postgresSetting(this.process, 'hba_file') ?? `${this.#folder}/pg_hba.conf`);
    return (isTrusted(rules ?? '', user, database, client) ?? trustsAll(this.process)) ? user : undefined;
  }

  /** Returns the error message that rejects a connection, or undefined if it is accepted. */
  #refusal(
    data: Data,
    user: string,
    database: string,
    password: string,
    client: string,
    isIn: boolean,
  ): string | undefined {
    const { users, databases } = data;
    const isLocal = client.startsWith('127.');
    if (this.dialect === 'mysql') {
      if (!isIn)
        return `ERROR 1045 (28000): Access denied for user '${user}'@'${isLocal ? 'localhost' : client}' (using password: ${password === '' ? 'NO' : 'YES'})`;
      return database === '' || databases[database] ? undefined : `ERROR 1049 (42000): Unknown database '${database}'`;
    }
    if (!isIn && password === '') return 'fe_sendauth: no password supplied';
    if (!isIn) return `FATAL:  password authentication failed for user "${user}"`;
    if (users[user] === undefined) return `FATAL:  role "${user}" does not exist`;
    if (!attributesOf(data, user).includes('login')) return `FATAL:  role "${user}" is not permitted to log in`;
    return databases[database] || database === 'template1'
      ? undefined
      : `FATAL:  database "${database}" does not exist`;
  }

  #ofReplication(reader: Reader, { data, known }: Session): SqlResult | undefined {
    if (this.dialect === 'mysql') return replicate(reader, data, this.#started, String(known.version));
    if (reader.take('select pg_promote')) {
      reader.skipStatement();
      if (!known.pg_is_in_recovery) throw new SqlError('recovery is not in progress');
      promote(this.process, this.#folder);
      known.pg_is_in_recovery = false;
      return { columns: ['pg_promote'], rows: [[true]] };
    }
    if (known.pg_is_in_recovery) rejectWrites(reader);
    return undefined;
  }

  /**
   * Runs the statements of a request. If `stops` is `yes`, an error skips the remaining statements. If it is `whole`,
   * an error also undoes the earlier ones, as PostgreSQL does within one request.
   */
  #run(text: string, session: Session, stops: string | undefined): SqlAnswer {
    noteUnchecked(this.process.sim, 'sql', this.dialect);
    const results: SqlResult[] = [];
    const reader = new Reader(text, this.dialect);
    const lineAt = (at: number) => text.slice(0, at).split('\n').length;
    const implicit =
      stops === 'whole' &&
      /;\s*[^\s;-]/.test(text) &&
      !session.transaction &&
      !/\b(?:begin|start transaction)\b/i.test(text);
    if (implicit) session.transaction = beginTransaction(session);
    const run = (one: Reader): SqlResult =>
      this.#ofReplication(one, session) ??
      changeSchema(one, session) ??
      runDumpStatement(one, session) ??
      keepSetting(one, session) ??
      setVariables(one, session, this.#globals) ??
      showSettings(one, this.#started, session) ??
      runWithConstraints(one, session, () => copy(one, session, this.process) ?? runStatement(one, session));
    const told = (all: readonly string[]): SqlResult => {
      const least = String(session.variables['@@client_min_messages']).toLowerCase();
      const shown = least === 'error' ? /^INFO: / : least === 'warning' ? /^(?:INFO|WARNING): / : /^/;
      const notices = all.filter((one) => shown.test(one));
      return notices.length > 0 ? { notices, line: lineAt(reader.at) } : {};
    };
    let error: SqlAnswer['error'];
    let hasGap = false;
    while (!reader.atEnd && !error) {
      if (reader.take(';')) continue;
      const { at } = reader;
      const said: string[] = [];
      try {
        const result: SqlResult = transact(reader, session) ?? doBlock(reader, session, run, said) ?? run(reader);
        reader.needEnd();
        const { notices = [], ...rest } = result;
        results.push({ ...rest, ...told([...said, ...notices]) });
        if (this.dialect === 'mysql') noteGrants(reader.since(at), session);
        if (this.dialect === 'postgres') noteMembers(reader.since(at), session.data);
      } catch (thrown) {
        if (!(thrown instanceof SqlError)) throw thrown;
        const { message, code } = thrown;
        const isGap = thrown instanceof SqlGap;
        hasGap ||= isGap;
        reader.skipStatement();
        if (this.dialect === 'mysql' && isGap) noteRefused(reader.since(at), session);
        if (said.length > 0) results.push(told(said));
        const line = lineAt(this.dialect === 'mysql' ? at : reader.at);
        // An error about an unsimulated statement doesn't abort the transaction.
        if (session.transaction && this.dialect === 'postgres' && !isGap) session.transaction.failed = true;
        if (stops === 'yes' || stops === 'whole') error = { message, code, line };
        else results.push({ error: message, code, line });
      }
    }
    if (implicit && error) rollBack(session);
    if (implicit || !session.holds) session.transaction = undefined;
    return { results, ...(error && { error }), ...(hasGap && { hasGap }), database: session.database };
  }

  answer(): HttpReply {
    return { status: 400, body: '' };
  }

  /**
   * Handles an SQL request, whose headers hold the user, database and password. It also serves `/dump`, listings such
   * as `\dt`, and `/source` for replicas.
   */
  query(port: number, { protocol, path, headers, body, client = '127.0.0.1' }: DatabaseQuery): HttpReply | undefined {
    if (protocol !== 'sql') return undefined;
    const { fs } = this.process;
    // Doesn't sync with the primary when a standby asks for the data (`/base`), as two standbys that follow each other
    // would recurse forever.
    if (path !== '/base') this.#follow();
    const before = fs.read(this.#file);
    const held = JSON.parse(headers.held ?? '{}') as Held;
    const stored = before ?? JSON.stringify(firstData(this.dialect, this.process));
    const data = held.data ?? (JSON.parse(stored) as Data);
    const { user = '', database = user, authorization = '', stops } = headers;
    const reply = (status: number, value: unknown): HttpReply => ({
      status,
      headers: { 'content-type': 'application/sql' },
      body: JSON.stringify(value),
    });
    // Standbys are always admitted, whatever `pg_hba.conf` says.
    if (this.dialect === 'postgres' && (path === '/base' || path === '/follow')) {
      this.#standbys.note(headers);
      return reply(200, data);
    }
    if (this.#writeFailure) return reply(403, `FATAL:  could not write "${this.#file}": ${this.#writeFailure}`);
    const overSocket = headers.socket !== undefined;
    // An open connection stays valid if its password changes.
    const account = held.account ?? this.#account(data, user, database, authorization, client, overSocket);
    const refusal = this.#refusal(data, user, database, authorization, client, account !== undefined);
    if (refusal !== undefined) return reply(403, refusal);
    const session = this.#session(data, user, database, held.variables);
    Object.assign(session.known, this.#ends(port, client, user, account!, overSocket));
    // An open connection keeps its database even if it loses its privileges there.
    if (database !== '' && !held.account && lacksPrivileges(database, session))
      return reply(403, `ERROR 1044 (42000): ${accessDeniedMessage(database, session)}`);
    if (headers.application) session.known['@@application_name'] = headers.application;
    session.transaction = held.transaction;
    session.holds = headers.held !== undefined;
    if (path === '/source') {
      const { users, databases } = data;
      const log = binaryLog(this.#started, data, String(session.known.version));
      return log ? reply(200, { users, databases, log }) : reply(403, 'ERROR 1236 (HY000): Binary log is not open');
    }
    syncReplica(this.process, data);
    if (path === '/dump') {
      const options = JSON.parse(body) as DumpOptions;
      try {
        const dump = this.dialect === 'mysql' ? mysqlDump : options.all ? clusterDump : postgresDump;
        return reply(200, dump(session, options));
      } catch (error) {
        if (error instanceof SqlError) return reply(200, { error: error.message, hasGap: error instanceof SqlGap });
        throw error;
      }
    }
    if (body.startsWith('\\')) return reply(200, psqlListing(body.trim(), session) ?? null);
    const answer = this.#run(body, session, stops);
    const { transaction, variables } = session;
    const after = transaction?.base ?? JSON.stringify(data);
    const base = held.transaction?.base ?? before;
    if (after !== base && held.transaction && base !== stored)
      return reply(403, "the simulated database can't commit: another client wrote during the transaction");
    try {
      if (after !== base) fs.write(this.#file, after);
    } catch (error) {
      return reply(403, `FATAL:  could not write "${this.#file}": ${(error as Error).message}`);
    }
    if (after !== base) this.#standbys.tell();
    const next: Held = { variables, account: account!, ...(transaction && { transaction, data }) };
    return reply(200, { ...answer, held: JSON.stringify(next) });
  }
}
