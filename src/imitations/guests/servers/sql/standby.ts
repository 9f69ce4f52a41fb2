// Implements PostgreSQL's streaming replication. A standby copies its primary's tables before each request, and the
// primary notifies it of each change.
import { timestamp } from '../../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import { routeFor } from '../../../../simulation/unix/programs/network/interfaces';
import type { Reader } from './reader';
import { SqlError } from './reader';

/** The file that marks a Bitnami standby as promoted, as that image has no `standby.signal` to remove. */
const promoted = 'promoted.simulated';
const marks = ['standby.signal', 'recovery.conf'];

/** A standby's primary, and the user that the standby connects as. */
export interface Primary {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly slot?: string;
}

export type Standby = readonly [address: string, user: string, slot: string];

/** Returns the primary that the server with this data folder follows, or undefined if it isn't a standby. */
export function primaryOf({ argv, env, fs }: Process, folder: string): Primary | undefined {
  const given = (name: string) => env.get(`POSTGRESQL_${name}`) ?? env.get(`POSTGRES_${name}`);
  const host = given('MASTER_HOST');
  if (
    host &&
    given('REPLICATION_MODE') === 'slave' &&
    folder.startsWith('/bitnami/') &&
    !fs.exists(`${folder}/${promoted}`)
  )
    return { host, port: Number(given('MASTER_PORT_NUMBER') ?? 5_432), user: given('REPLICATION_USER') ?? '' };
  if (!marks.some((name) => fs.exists(`${folder}/${name}`))) return undefined;
  const files = ['postgresql.conf', 'postgresql.auto.conf', 'recovery.conf'].map(
    (name) => fs.read(`${folder}/${name}`) ?? '',
  );
  const lines = [...files, ...argv].join('\n');
  const line = lines.match(/^\s*primary_conninfo\b.*/gm)?.at(-1) ?? '';
  const slot = [...lines.matchAll(/^\s*primary_slot_name\W+(\w*)/gm)].at(-1)?.[1] ?? '';
  const pair = (key: string) => new RegExp(`\\b${key}='*([^\\s']+)`).exec(line)?.[1];
  return { host: pair('host') ?? '', port: Number(pair('port') ?? 5_432), user: pair('user') ?? 'postgres', slot };
}

const logLine = ({ sim }: Process, pid: number, text: string): string =>
  `${timestamp(sim.now).replace(/T(.{8})\.?(\d*)Z/, (_, time, part) => ` ${time}.${part.padEnd(3, '0').slice(0, 3)}`)} UTC [${pid}] ${text}\n`;

/** The process ID of a standby's WAL receiver. */
export const receiverPid = 30;

/** Returns the line that a standby logs after trying to reach its primary. */
export function receiverLine(process: Process, { host, port }: Primary, isReached: boolean): string {
  if (isReached)
    return logLine(process, receiverPid, 'LOG:  started streaming WAL from primary at 0/3000000 on timeline 1');
  if (host === '') return '';
  const [address] = hostAddresses(process, host);
  const why =
    address === undefined
      ? `could not translate host name "${host}" to address: Name or service not known`
      : `connection to server at "${host}"${address === host ? '' : ` (${address})`}, port ${port} failed: Connection refused`;
  return logLine(process, receiverPid, `FATAL:  could not connect to the primary server: ${why}`);
}

/** Adapts the last lines of PostgreSQL's startup log if the server is a standby. */
export function standbyLog(usual: string, process: Process, folder: string): string {
  const end = /^(.*\[29\] LOG: {2})database system was shut down (at .*)\n(.*\[1\] .* accept )connections\n/m;
  const primary = end.test(usual) && primaryOf(process, folder);
  if (!primary) return usual;
  const before = process.fs.exists(`${folder}/backup_label`) ? 'interrupted; last known up' : 'shut down in recovery';
  const kind = Number.parseInt(process.env.get('PG_VERSION') ?? '', 10) < 14 ? 'read only' : 'read-only';
  const last = receiverLine(process, primary, fromPrimary(process, primary) !== undefined);
  return usual.replace(end, (_, head, time, ready) => {
    const lines = [
      `database system was ${before} ${time}`,
      'entering standby mode',
      'redo starts at 0/2000028',
      'consistent recovery state reached at 0/2000100',
    ];
    return `${lines.map((one) => `${head}${one}\n`).join('')}${ready}${kind} connections\n${last}`;
  });
}

/** Promotes a standby to a primary. */
export function promote(process: Process, folder: string): void {
  const { fs } = process;
  const lines = ['received promote request', 'selected new timeline ID: 2', 'archive recovery complete'];
  const said = lines.map((one) => logLine(process, 29, `LOG:  ${one}`)).join('');
  process.toFirst?.('stderr', said + logLine(process, 1, 'LOG:  database system is ready to accept connections'));
  for (const name of marks) fs.remove(`${folder}/${name}`);
  if (folder.startsWith('/bitnami/')) fs.write(`${folder}/${promoted}`, '');
}

/**
 * Fetches the primary's data as JSON, and registers this standby there. Returns undefined if the primary doesn't
 * respond.
 */
export function fromPrimary(process: Process, { host, port, user, slot = '' }: Primary): string | undefined {
  const [address] = host === '' ? [] : hostAddresses(process, host);
  if (address === undefined) return undefined;
  const headers = { user, slot, standby: routeFor(process, address)?.source ?? '' };
  const outcome = process.http(address, port, databaseQuery('sql', { path: '/base', headers }));
  return outcome.kind === 'answer' && outcome.headers['content-type'] === 'application/sql' ? outcome.body : undefined;
}

/** Tracks a primary's standbys by address, each with its user and slot. */
export class Standbys {
  readonly #users = new Map<string, Standby>();

  constructor(private readonly process: Process) {}

  note({ standby, user = '', slot = '' }: HttpRequest['headers']): void {
    if (standby) this.#users.set(standby, [standby, user, slot]);
  }

  /** Tells each standby to copy the tables, and returns those that still follow. */
  tell(): readonly Standby[] {
    const known = [...this.#users.keys()];
    this.#users.clear();
    for (const address of known) this.process.http(address, 5_432, databaseQuery('sql', { path: '/follow' }));
    return [...this.#users.values()];
  }
}

/** Throws PostgreSQL's read-only error if the next statement would change data. */
export function rejectWrites(reader: Reader): void {
  if (reader.sees('alter system')) return;
  const kinds = ['create', 'drop', 'alter'].flatMap((verb) =>
    ['table', 'database', 'role', 'index', 'view', 'schema'].map((kind) => `${verb} ${kind}`),
  );
  const word = [...kinds, 'insert', 'update', 'delete', 'truncate', 'grant', 'create', 'drop', 'alter'].find((one) =>
    reader.take(one),
  );
  if (word) throw new SqlError(`cannot execute ${word.toUpperCase()} in a read-only transaction`);
}
