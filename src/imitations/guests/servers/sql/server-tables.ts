// Implements the system catalog tables, which scripts query before they create, copy or drop something.

import { loginsOf, splitAccount } from './accounts';
import type { SqlResult } from './client';
import type { Source } from './places';
import type { Reader, Value } from './reader';
import { bareTableName, schemaOf, schemasOf } from './schemas';
import type { Session } from './session';
import { receiverPid } from './standby';
import type { Data } from './tables';
import { attributesOf } from './tables';

/**
 * A catalog table: the simulated columns, a function that returns the rows, and true if the real table has no other
 * columns.
 */
type View = readonly [columns: string, rows: (session: Session) => Value[][], isWhole?: true];

const owner = ({ data }: Session): string => Object.keys(data.users)[0]!;
const ownTables = ({ data, database }: Session) => Object.entries(data.databases[database] ?? {});
const roles = (session: Session): Value[][] =>
  Object.keys(session.data.users).map((user) => [user, attributesOf(session.data, user).includes('superuser')]);

const schemas = (session: Session): Value[][] =>
  ['pg_toast', 'pg_catalog', 'information_schema', ...Object.keys(schemasOf(session))].map((name) => [name]);

/** Returns a made-up position in the write-ahead log, which grows with the data. */
export const walPosition = (data: Data): string =>
  `0/${(0x3000060 + 8 * JSON.stringify(data).length).toString(16).toUpperCase()}`;

/** The process ID that PostgreSQL reports for every session. */
export const backendPid = 96;

const ofPostgres: Readonly<Record<string, View>> = {
  pg_database: [
    'datname datistemplate datallowconn',
    ({ data }) => [
      ...Object.keys(data.databases).map((name) => [name, false, true]),
      ['template1', true, true],
      ['template0', true, false],
    ],
  ],
  pg_roles: ['rolname rolsuper', roles],
  pg_user: ['usename usesuper', roles],
  pg_tables: [
    'schemaname tablename tableowner',
    (session) =>
      ownTables(session).flatMap(([name, table]) =>
        table.view ? [] : [[schemaOf(name), bareTableName(name), table.owner ?? owner(session)]],
      ),
  ],
  pg_namespace: ['nspname', schemas],
  'information_schema.schemata': ['schema_name', schemas],
  // Lists the current session, one process per standby, and five background processes.
  pg_stat_activity: [
    'pid datname usename state application_name client_addr',
    ({ database, user, known, standbys }) => [
      [backendPid, database, user, 'active', known['@@application_name'] ?? '', known.inet_client_addr ?? null],
      ...(standbys?.() ?? []).map(([address, name], at) => [70 + at, null, name, 'active', 'walreceiver', address]),
      ...[62, 63, 65, 66, 67].map((pid) => [pid, null, null, null, '', null]),
    ],
  ],
  pg_replication_slots: [
    'slot_name plugin slot_type datoid database temporary active active_pid xmin catalog_xmin restart_lsn confirmed_flush_lsn wal_status safe_wal_size two_phase',
    ({ data, slots, standbys }) =>
      (slots?.names ?? []).map((name) => {
        const at = standbys?.().findIndex(([, , slot]) => slot === name) ?? -1;
        const use = at < 0 ? Array(6).fill(null) : [70 + at, null, null, walPosition(data), null, 'reserved'];
        return [name, null, 'physical', null, null, false, at >= 0, ...use, null, false];
      }),
    true,
  ],
  pg_stat_replication: [
    'pid usesysid usename application_name client_addr client_hostname client_port backend_start backend_xmin state sent_lsn write_lsn flush_lsn replay_lsn write_lag flush_lag replay_lag sync_priority sync_state reply_time',
    ({ data, known, standbys }) => {
      const position = walPosition(data);
      return (standbys?.() ?? []).map(([address, user], at) => [
        ...[70 + at, 16_384, user, 'walreceiver', address, null, 41_200 + at, known.now!, null, 'streaming'],
        ...[position, position, position, position, null, null, null, 0, 'async', known.now!],
      ]);
    },
    true,
  ],
  pg_stat_wal_receiver: [
    'pid status receive_start_lsn receive_start_tli written_lsn flushed_lsn received_tli last_msg_send_time last_msg_receipt_time latest_end_lsn latest_end_time slot_name sender_host sender_port conninfo',
    ({ data, followed, known }) => {
      const primary = followed?.();
      if (!primary) return [];
      const { host, port, slot, user } = primary;
      const [position, now] = [walPosition(data), known.now!];
      const line = `user=${user} dbname=replication host=${host} port=${port} fallback_application_name=walreceiver`;
      return [
        [
          receiverPid,
          'streaming',
          '0/3000000',
          1,
          position,
          position,
          1,
          now,
          now,
          position,
          now,
          slot || null,
          host,
          port,
          line,
        ],
      ];
    },
    true,
  ],
  'information_schema.tables': [
    'table_catalog table_schema table_name table_type',
    (session) =>
      ownTables(session).map(([name, { view }]) => [
        session.database,
        schemaOf(name),
        bareTableName(name),
        view ? 'VIEW' : 'BASE TABLE',
      ]),
  ],
};

const ofMysql: Readonly<Record<string, View>> = {
  'information_schema.schemata': [
    'schema_name',
    ({ data }) =>
      [...Object.keys(data.databases), 'information_schema', 'performance_schema', 'sys'].map((one) => [one]),
  ],
  'information_schema.tables': [
    'table_schema table_name table_type table_rows',
    ({ data }) =>
      Object.entries(data.databases).flatMap(([database, tables]) =>
        Object.entries(tables).map(([name, { rows, view }]) => [
          database,
          name,
          ...(view ? ['VIEW', null] : ['BASE TABLE', rows.length]),
        ]),
      ),
  ],
  'mysql.user': [
    'user host',
    ({ data }) =>
      Object.keys(loginsOf(data))
        .map(splitAccount)
        .sort((a, b) => Number(b[1] === '%') - Number(a[1] === '%')),
  ],
};

/** Runs `SHOW PROCESSLIST`. The simulated server doesn't track connections, so it lists only the current one. */
export function processList({ database, known, user }: Session, statement: string): SqlResult {
  const isMaria = String(known.version).includes('MariaDB');
  const host = String(known.user).replace(/.*@/, '').replace(/\d$/, '$&:41200');
  const state = /^[89]\./.test(`${known.version}`) ? 'init' : 'starting';
  const own = [8, user, host, database || null, 'Query', 0, state, statement];
  return {
    columns: ['Id', 'User', 'Host', 'db', 'Command', 'Time', 'State', 'Info', ...(isMaria ? ['Progress'] : [])],
    rows: [isMaria ? [...own, '0.000'] : own],
    remark: 'The simulated database lists only this connection',
  };
}

/** Consumes the name of a catalog table if one comes next, and returns the table with its rows. */
export function serverTable(reader: Reader, session: Session): Source | undefined {
  const views = Object.entries(session.dialect === 'postgres' ? ofPostgres : ofMysql);
  const takes = (name: string) =>
    reader.takeAny(name.replace('.', ' . '), `pg_catalog . ${name}`) ||
    (name.startsWith(`${session.database}.`) && reader.take(name.slice(session.database.length + 1)));
  const found = views.find(([name]) => takes(name));
  if (!found) return undefined;
  const [name, [names, rowsOf, isWhole]] = found;
  const rows = rowsOf(session);
  const columns = names.split(' ').map((one) => ({ name: one, type: 'text' }));
  return { name: name.replace(/.*\./, ''), table: { columns, primary: [], rows, next: 1 }, rows, isPartial: !isWhole };
}
