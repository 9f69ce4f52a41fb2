import { envOrFileValue, writeAtFirstStart } from '../../../../simulation/daemon/guests/start';
import { timestamp } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { firstGrants } from './grants';
import type { Data } from './tables';

const postgresFolders =
  'base global pg_commit_ts pg_dynshmem pg_logical pg_multixact pg_notify pg_replslot pg_serial pg_snapshots pg_stat pg_stat_tmp pg_subtrans pg_tblspc pg_twophase pg_wal pg_xact';
const postgresFiles =
  'PG_VERSION pg_hba.conf pg_ident.conf postgresql.auto.conf postgresql.conf postmaster.opts postmaster.pid';
const mysqlFolders = '#innodb_redo #innodb_temp mysql performance_schema sys';
const mysqlFiles =
  'auto.cnf binlog.000001 binlog.index ca-key.pem ca.pem client-cert.pem client-key.pem ib_buffer_pool ibdata1 ibtmp1 mysql.ibd private_key.pem public_key.pem server-cert.pem server-key.pem undo_001 undo_002';

const mariaFolders = 'mysql performance_schema sys';
const mariaFiles =
  'aria_log.00000001 aria_log_control ib_buffer_pool ib_logfile0 ibdata1 ibtmp1 mariadb_upgrade_info multi-master.info';

/** Returns the data folder of a PostgreSQL, MySQL or MariaDB image. */
export function dataFolder(dialect: 'postgres' | 'mysql', { env, fs }: Pick<Process, 'env' | 'fs'>): string {
  const ofBitnami = ['/bitnami/postgresql', '/bitnami/mysql', '/bitnami/mariadb'].find((folder) => fs.isFolder(folder));
  return ofBitnami ?? (dialect === 'mysql' ? '/var/lib/mysql' : (env.get('PGDATA') ?? '/var/lib/postgresql/data'));
}

/**
 * Returns root's password if a variable requests a random one. It is a constant, so that every container on a volume
 * knows it.
 */
export const generatedPassword = (process: Pick<Process, 'cwd' | 'env' | 'fs'>): string | undefined =>
  envOrFileValue(process, 'MYSQL_RANDOM_ROOT_PASSWORD', 'MARIADB_RANDOM_ROOT_PASSWORD')
    ? 'SimulatedRandomRootPassword00001'
    : undefined;

/** Returns the user, password and database that a new server gets from its environment variables. */
export function firstOwner(dialect: 'postgres' | 'mysql', process: Pick<Process, 'cwd' | 'env' | 'fs'>) {
  const given = (...names: readonly string[]) => envOrFileValue(process, ...names);
  if (dialect === 'mysql')
    return {
      user: 'root',
      password: generatedPassword(process) ?? given('MYSQL_ROOT_PASSWORD', 'MARIADB_ROOT_PASSWORD'),
      database: given('MYSQL_DATABASE', 'MARIADB_DATABASE'),
    };
  const user = given('POSTGRES_USER', 'POSTGRESQL_USERNAME') || 'postgres';
  return {
    user,
    password: given('POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD'),
    database: given('POSTGRES_DB', 'POSTGRESQL_DATABASE') || user,
  };
}

/** Returns the initial users and databases that a new server gets from its environment variables. */
export function firstData(dialect: 'postgres' | 'mysql', process: Pick<Process, 'cwd' | 'env' | 'fs'>): Data {
  const { user, password, database } = firstOwner(dialect, process);
  const own = { [user]: password };
  if (dialect === 'postgres') return { users: own, databases: { postgres: {}, [database]: {} }, schemas: {} };
  const other = envOrFileValue(process, 'MYSQL_USER', 'MARIADB_USER');
  const users = { ...own, ...(other && { [other]: envOrFileValue(process, 'MYSQL_PASSWORD', 'MARIADB_PASSWORD') }) };
  const logins = Object.fromEntries(Object.entries(users).map(([name, secret]) => [`${name}@%`, [secret]]));
  if (!dataFolder(dialect, process).startsWith('/bitnami/')) logins['root@localhost'] = [users.root!];
  return {
    users,
    databases: { mysql: {}, ...(database && { [database]: {} }) },
    grants: firstGrants(other, database),
    logins,
  };
}

/** Stores the initial accounts and databases on the volume, so that later changes to the variables have no effect. */
export function keepFirstStart(dialect: 'postgres' | 'mysql', process: Pick<Process, 'cwd' | 'env' | 'fs'>): void {
  const folder = dataFolder(dialect, process);
  writeAtFirstStart(process, `${folder}/tables.json`, JSON.stringify(firstData(dialect, process)));
  if (dialect === 'mysql') return;
  const usual = Number.parseInt(process.env.get('PG_MAJOR') ?? '', 10) < 14 ? 'md5' : 'scram-sha-256';
  const method = trustsAll(process) ? 'trust' : envOrFileValue(process, 'POSTGRES_HOST_AUTH_METHOD') || usual;
  const local = 'local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all ::1/128 trust\n';
  writeAtFirstStart(process, `${folder}/pg_hba.conf`, `${local}\nhost all all all ${method}\n`);
}

/** Returns true if the data folder is already initialized, in which case the image needs no password variable. */
export function hasDatabase(dialect: 'postgres' | 'mysql', process: Pick<Process, 'env' | 'fs'>): boolean {
  const folder = dataFolder(dialect, process);
  return ['PG_VERSION', 'ibdata1', 'tables.json'].some((name) => process.fs.exists(`${folder}/${name}`));
}

/** The line that PostgreSQL's entrypoint prints if the data folder is already initialized. */
export const hasDataLine = '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n';

/** Returns the error with which PostgreSQL exits if another major version initialized its data. */
export function versionMismatchError({ env, fs, sim }: Pick<Process, 'env' | 'fs' | 'sim'>): string | undefined {
  const made = fs.read(`${dataFolder('postgres', { env, fs })}/PG_VERSION`)?.trim();
  const own = env.get('PG_MAJOR');
  if (!made || !own || Number.parseInt(made, 10) === Number.parseInt(own, 10)) return undefined;
  const start = `${timestamp(sim.now).slice(0, 19).replace('T', ' ')}.000 UTC [1]`;
  return (
    hasDataLine +
    `${start} FATAL:  database files are incompatible with server\n` +
    `${start} DETAIL:  The data directory was initialized by PostgreSQL version ${made}, which is not compatible with this version ${env.get('PG_VERSION') ?? own}.\n`
  );
}

/**
 * Creates the files and folders that users expect on a database's volume. They are placeholders; the tables are in
 * `tables.json`.
 */
export function makeDatabase(dialect: 'postgres' | 'mysql', process: Pick<Process, 'cwd' | 'env' | 'fs'>): void {
  const { env, fs } = process;
  const folder = dataFolder(dialect, process);
  const ofMysql = env.has('MARIADB_VERSION')
    ? ([mariaFolders, mariaFiles] as const)
    : ([mysqlFolders, mysqlFiles] as const);
  const [folders, files] = dialect === 'mysql' ? ofMysql : [postgresFolders, postgresFiles];
  const [, uid, gid] = new RegExp(`^${dialect}:[^:]*:(\\d+):(\\d+)`, 'm').exec(fs.read('/etc/passwd') ?? '') ?? [];
  const own = (path: string, mode: number): void => {
    if (uid !== undefined) fs.change(path, { uid: Number(uid), gid: Number(gid), mode });
  };
  const first = dialect === 'mysql' ? /^\w+$/.exec(firstOwner(dialect, process).database) : null;
  try {
    for (const name of [...folders.split(' '), ...(first ?? [])]) {
      fs.makeFolder(`${folder}/${name}`);
      own(`${folder}/${name}`, 0o700);
    }
    for (const name of files.split(' ')) {
      fs.write(`${folder}/${name}`, name === 'PG_VERSION' ? `${env.get('PG_MAJOR') ?? ''}\n` : '');
      own(`${folder}/${name}`, 0o600);
    }
    own(folder, dialect === 'mysql' ? 0o755 : 0o700);
  } catch {
    // Ignores the failed write. The first statement reports that the folder isn't writable.
  }
}

/** Returns true if PostgreSQL trusts all clients because no password is set, as its images did until February 2020. */
export const isLeftOpen = (process: Pick<Process, 'cwd' | 'env' | 'fs'>): boolean =>
  /^(?:9\.[0-3]\.\d+|9\.[45]\.1?\d|9\.6\.(?:\d|1[0-6])|10\.(?:\d|1[01])|11\.[0-6]|12\.[01])\b/.test(
    process.env.get('PG_VERSION') ?? '',
  ) && envOrFileValue(process, 'POSTGRES_PASSWORD') === '';

export const trustsAll = (process: Pick<Process, 'cwd' | 'env' | 'fs'>): boolean =>
  envOrFileValue(process, 'POSTGRES_HOST_AUTH_METHOD') === 'trust' || isLeftOpen(process);

/** Returns the error with which an official image exits if its data folder is read-only or not empty. */
export function dataFolderError(image: string, process: Pick<Process, 'env' | 'fs'>): string | undefined {
  if (image !== 'postgres' && image !== 'mysql') return undefined;
  const folder = dataFolder(image, process);
  const names = process.fs.list(folder);
  if (process.fs.isReadOnly?.(folder)) return `chown: changing ownership of '${folder}': Read-only file system\n`;
  if (image === 'postgres')
    return names.length > 0 ? `initdb: error: directory "${folder}" exists but is not empty\n` : undefined;
  return names.some((name) => !/^\.|^lost\+found$/.test(name))
    ? '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.\n'
    : undefined;
}
