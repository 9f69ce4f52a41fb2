// Provides the system variables of MySQL and MariaDB: their defaults, and the values from flags and option files.
import type { Process } from '../../../../simulation/unix';

type Settings = Readonly<Record<string, string>>;

/** Returns the lines of the server's sections in MySQL's or MariaDB's option files. */
export function serverLines({ fs }: Pick<Process, 'fs'>): readonly string[] {
  const folders = ['/etc/mysql/conf.d', '/etc/mysql/mariadb.conf.d', '/etc/my.cnf.d'].filter((one) => fs.isFolder(one));
  const files = [
    '/etc/my.cnf',
    '/etc/mysql/my.cnf',
    ...folders.flatMap((one) => fs.list(one).map((file) => `${one}/${file}`)),
  ];
  return files
    .flatMap((file) => (file.endsWith('.cnf') ? (fs.read(file) ?? '') : '').split(/^(?=[ \t]*\[)/m))
    .filter((section) => /^\s*\[(?:galera|mariadbd?|mysqld|server)\]/.test(section))
    .flatMap((section) => section.split('\n').map((line) => line.trim()));
}

/**
 * Returns the settings from option files and flags, keyed by name with underscores. The last occurrence wins, and a
 * switch has an empty value.
 */
function givenSettings(process: Pick<Process, 'argv' | 'fs'>): Map<string, string> {
  const flags = process.argv.flatMap((word, at, all) => {
    if (!word.startsWith('--')) return [];
    const next = all[at + 1] ?? '-';
    return word.slice(2) + (word.includes('=') || next.startsWith('-') ? '' : `=${next}`);
  });
  const given = new Map<string, string>();
  for (const line of [...serverLines(process).map((one) => one.replace(/\s+#.*/, '')), ...flags]) {
    const [, name, , value = ''] = /^(?:loose[-_])?([\w-]+)(?:\s*=\s*(['"]?)(.*)\2)?$/.exec(line) ?? [];
    if (name) given.set(name.replaceAll('-', '_').replace(/^default_(?=time_zone)/, ''), value);
  }
  return given;
}

/** Returns a MySQL setting from the server's flags or option files. */
export const mysqlSetting = (process: Pick<Process, 'argv' | 'fs'>, name: string): string | undefined =>
  givenSettings(process).get(name);

/** Commonly inspected settings, with their values in a new MySQL 8 container. */
const usual: Settings = {
  auto_increment_increment: '1',
  auto_increment_offset: '1',
  autocommit: 'ON',
  binlog_checksum: 'CRC32',
  binlog_format: 'ROW',
  binlog_row_image: 'FULL',
  character_set_server: 'utf8mb4',
  collation_server: 'utf8mb4_0900_ai_ci',
  connect_timeout: '10',
  datadir: '/var/lib/mysql/',
  default_storage_engine: 'InnoDB',
  event_scheduler: 'ON',
  foreign_key_checks: 'ON',
  general_log: 'OFF',
  innodb_autoinc_lock_mode: '2',
  innodb_buffer_pool_size: '134217728',
  innodb_file_per_table: 'ON',
  innodb_flush_log_at_trx_commit: '1',
  innodb_lock_wait_timeout: '50',
  innodb_log_file_size: '50331648',
  innodb_page_size: '16384',
  interactive_timeout: '28800',
  join_buffer_size: '262144',
  key_buffer_size: '8388608',
  local_infile: 'OFF',
  log_bin: 'ON',
  log_bin_trust_function_creators: 'OFF',
  log_output: 'FILE',
  log_queries_not_using_indexes: 'OFF',
  log_slave_updates: 'ON',
  long_query_time: '10.000000',
  lower_case_table_names: '0',
  max_allowed_packet: '67108864',
  max_binlog_size: '1073741824',
  max_connect_errors: '100',
  max_connections: '151',
  max_heap_table_size: '16777216',
  max_user_connections: '0',
  net_read_timeout: '30',
  net_write_timeout: '60',
  performance_schema: 'ON',
  port: '3306',
  read_only: 'OFF',
  relay_log_recovery: 'OFF',
  require_secure_transport: 'OFF',
  server_id: '1',
  skip_name_resolve: 'ON',
  skip_networking: 'OFF',
  slow_query_log: 'OFF',
  socket: '/var/run/mysqld/mysqld.sock',
  sort_buffer_size: '262144',
  sql_mode:
    'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION',
  sync_binlog: '1',
  system_time_zone: 'UTC',
  table_open_cache: '4000',
  time_zone: 'SYSTEM',
  tmp_table_size: '16777216',
  transaction_isolation: 'REPEATABLE-READ',
  wait_timeout: '28800',
};

const notOfMariadb: Settings = {
  bind_address: '*',
  enforce_gtid_consistency: 'OFF',
  gtid_mode: 'OFF',
  super_read_only: 'OFF',
};

/** The defaults that MariaDB and MySQL 5 share. */
const older: Settings = {
  event_scheduler: 'OFF',
  innodb_autoinc_lock_mode: '1',
  log_bin: 'OFF',
  log_slave_updates: 'OFF',
  table_open_cache: '2000',
};

const ofMariadb: Settings = {
  binlog_format: 'MIXED',
  collation_server: 'utf8mb4_uca1400_ai_ci',
  gtid_domain_id: '0',
  gtid_strict_mode: 'OFF',
  innodb_log_file_size: '100663296',
  key_buffer_size: '134217728',
  local_infile: 'ON',
  max_allowed_packet: '16777216',
  performance_schema: 'OFF',
  socket: '/run/mysqld/mysqld.sock',
  sort_buffer_size: '2097152',
  sql_mode: 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION',
  sync_binlog: '0',
  wsrep_on: 'OFF',
};

const ofMysql5: Settings = {
  character_set_server: 'latin1',
  collation_server: 'latin1_swedish_ci',
  local_infile: 'ON',
  max_allowed_packet: '4194304',
  server_id: '0',
  sql_mode:
    'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION',
};

/** Normalizes a value from a flag or file as `SHOW VARIABLES` prints it. `before` is the default value. */
function written(name: string, value: string, before = ''): string {
  if (name === 'log_bin') return 'ON';
  if (/^(?:ON|OFF)$/.test(before))
    return /^(?:|1|true)$/i.test(value) ? 'ON' : value.replace(/^(?:0|false)$/i, 'OFF').toUpperCase();
  if (name === 'long_query_time') return Number(value).toFixed(6);
  if (/^[A-Z][A-Z_,-]+$/.test(before) && name !== 'time_zone') return value.toUpperCase();
  return value.replace(/^(\d+)([KMG])$/i, (_, count, unit) => `${count * 1_024 ** ' KMG'.indexOf(unit.toUpperCase())}`);
}

export function mysqlVariables(process: Process, version: string): Settings {
  const isMaria = /MariaDB/.test(version);
  const all: Record<string, string> = {
    ...usual,
    ...(isMaria ? { ...older, ...ofMariadb } : notOfMariadb),
    ...(version.startsWith('5.') && !isMaria && { ...older, ...ofMysql5 }),
    ...(/^(?:8\.4|9)\./.test(process.env.get('MYSQL_VERSION') ?? '') && { mysql_native_password: 'OFF' }),
  };
  if (process.env.has('TZ')) delete all.system_time_zone;
  const given = givenSettings(process);
  const { character_set_server: letters } = all;
  for (const [name, value] of given) {
    const [, switched = ''] = /^(?:skip|disable)_(.*)/.exec(name) ?? [];
    if (all[switched] === 'ON') all[switched] = 'OFF';
    else if (value !== '' || Object.hasOwn(all, name))
      all[name] = written(name, value, Object.hasOwn(all, name) ? all[name] : '');
  }
  // The default collation is unknown for a different character set.
  if (all.character_set_server !== letters && !given.has('collation_server')) delete all.collation_server;
  if (all.super_read_only === 'ON') all.read_only = 'ON';
  return {
    ...all,
    hostname: process.hostname,
    version,
    version_comment: isMaria
      ? 'mariadb.org binary distribution'
      : `MySQL Community Server ${version.startsWith('5.') ? '(GPL)' : '- GPL'}`,
  };
}
