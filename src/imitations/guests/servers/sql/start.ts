import type { Container } from '../../../../simulation/daemon/containers/container';
import { serverLog, writeServerLog } from '../../../../simulation/daemon/containers/logs/server-log';
import { runsOwnEntrypoint } from '../../../../simulation/daemon/containers/processes/main-process';
import type { GuestServer } from '../../../../simulation/daemon/guest';
import { envOrFileValue, isPortClosedByFlags, keepsData } from '../../../../simulation/daemon/guests/start';
import type { Behaviour } from '../../../../simulation/daemon/images/definition';
import { hasTrait, imageFacts } from '../../../../simulation/daemon/images/facts';
import { millisecond } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import type { Run } from '../../../../simulation/unix/run-command';
import { call, derive } from '../../../../simulation/unix/run-command';
import { Database } from './database';
import {
  dataFolder,
  dataFolderError,
  firstOwner,
  generatedPassword,
  hasDatabase,
  hasDataLine,
  keepFirstStart,
  makeDatabase,
  versionMismatchError,
} from './files';
import type { ServerDialect } from './reader';
import { configuredPort } from './settings';
import { standbyLog } from './standby';

const folder = '/docker-entrypoint-initdb.d';

/** Matches the position in the startup log where the init scripts' output is inserted. */
const places: Readonly<Record<ServerDialect, RegExp>> = {
  mysql: /^(?=.*Stopping temporary server$)/m,
  postgres: /^.*ignoring \/docker-entrypoint-initdb.d.*$/m,
};

/** Returns the log lines in which MySQL and MariaDB report creating the database and user from their variables. */
function madeLines(process: Process): readonly string[] {
  const [database, user] = ['DATABASE', 'USER'].map((name) =>
    envOrFileValue(process, `MYSQL_${name}`, `MARIADB_${name}`),
  );
  return [
    ...(database ? [`Creating database ${database}`] : []),
    ...(user ? [`Creating user ${user}`] : []),
    ...(database && user ? [`Giving user ${user} access to schema ${database}`] : []),
  ];
}

/**
 * Matches errors that a real server would certainly report too. Others may result from a statement that the simulation
 * rejected or ignored.
 */
const sureErrors = /ERROR: {2}(?:database|role) ".*" already exists|^ERROR (?:1007|1046) /;

/**
 * Logs a new database's initialization and runs the init scripts. Returns a nonzero status if a failing script ends the
 * container.
 */
function* makeTables(container: Container, behaviour: Behaviour, dialect: ServerDialect, process: Process): Run {
  const { fs, sim } = process;
  const names = fs.isFolder(folder) ? fs.list(folder).filter((name) => /\.(?:sh|sql|sql\.gz)$/.test(name)) : [];
  if (names.length > 0 || keepsData(container)) keepFirstStart(dialect, process);
  const stamp =
    dialect === 'mysql' ? `${sim.timestamp.slice(0, 19).replace('T', ' ')}+00:00 [Note] [Entrypoint]: ` : '';
  const generated = dialect === 'mysql' && generatedPassword(process);
  if (generated) process.stdout(`${stamp}GENERATED ROOT PASSWORD: ${generated}\n`);
  const made = dialect === 'mysql' ? madeLines(process) : [];
  if (names.length + made.length === 0) {
    writeServerLog(container, behaviour, 'firstLogs', process);
    return 0;
  }
  const log = databaseLog(dialect, behaviour.firstLogs ?? '', process);
  const [before = '', after = ''] = serverLog(container, log, sim.now).split(places[dialect]);
  process.stdout(before + made.map((line) => `${stamp}${line}\n`).join(''));
  const { user, password, database } = firstOwner(dialect, process);
  const variables =
    dialect === 'mysql'
      ? { MYSQL_ROOT_PASSWORD: password, MYSQL_PWD: password, MYSQL_DATABASE: database }
      : { POSTGRES_USER: user, POSTGRES_PASSWORD: password, POSTGRES_DB: database, PGUSER: user, PGDATABASE: database };
  const env = new Map([...process.env, ...Object.entries(variables)]);
  const client =
    dialect === 'postgres' ? 'psql' : `${process.hasTool('mysql') ? 'mysql' : 'mariadb'} -uroot ${database}`;
  const { madeFrom, name: image } = container.definition;
  const isOfficial =
    container.argv[0]?.endsWith('docker-entrypoint.sh') || (madeFrom ?? image) === 'mysql/mysql-server';
  let firstError: string | undefined;
  const stderr = (text: string): void => {
    firstError ??= /^.*(?:ERROR|simulated).*/m.exec(text)?.[0];
    process.stderr(text);
  };
  for (const name of names) {
    const path = `${folder}/${name}`;
    const isScript = name.endsWith('.sh');
    const runs = !isScript || ((fs.stat(path)?.mode ?? 0) & 0o111) !== 0;
    process.stdout(`${stamp}/usr/local/bin/docker-entrypoint.sh: ${runs ? 'running' : 'sourcing'} ${path}\n`);
    const input = name.endsWith('.gz') ? `gunzip -c ${path} | ${client}` : `${client} < ${path}`;
    const status = yield* call(derive(process, { argv: isScript ? ['bash', path] : ['sh', '-c', input], env, stderr }));
    if (isOfficial && sureErrors.test(firstError ?? '')) {
      // The real entrypoint stops psql at the first error, unless the file sets `ON_ERROR_STOP` itself. The simulated
      // psql always continues, so this fails afterwards instead.
      if (status !== 0 || !(isScript || fs.read(path)?.includes('ON_ERROR_STOP'))) return status || 3;
      firstError = '';
    }
    process.stdout('\n\n');
  }
  process.stdout(after);
  return 0;
}

/** Adapts a database's startup log to its port and operating system. */
function databaseLog(name: ServerDialect, usual: string, process: Process): string {
  if (!/5432|3306/.test(usual)) return usual;
  let text = usual.replace(/\b(?:5432|3306)\b/g, (port) => `${configuredPort(name, process) ?? port}`);
  if (name === 'postgres' && firstOwner(name, process).database !== 'postgres')
    text = text.replace(/^server started\n/m, '$&CREATE DATABASE\n\n');
  if (name === 'postgres') text = standbyLog(text, process, dataFolder(name, process));
  return name === 'postgres' && process.fs.exists('/etc/alpine-release')
    ? text.replace(/\(Debian .*/, 'on x86_64-pc-linux-musl, compiled by gcc (Alpine 14.2.0) 14.2.0, 64-bit')
    : text;
}

/** Returns the startup hooks that PostgreSQL and MySQL share. */
export const sqlServer = (dialect: ServerDialect) =>
  ({
    open: ({ process, argv }) => new Database(process, dialect, argv),
    hasData: (process) => hasDatabase(dialect, process),
    check({ container: { definition, mounts }, process }, { byEntryScript, isNew }) {
      const unfit =
        isNew && byEntryScript && mounts.some((one) => !one.anonymous) && dataFolderError(definition.name, process);
      const isVersioned = hasTrait(imageFacts(definition), 'versioned-data');
      const said = unfit || (!isNew && isVersioned && versionMismatchError(process));
      return said ? { after: 100 * millisecond, said } : undefined;
    },
    begin({ container, process }, { isNew }) {
      if (isNew) makeDatabase(dialect, process);
      else if (dialect === 'postgres' && runsOwnEntrypoint(container)) process.stdout(hasDataLine);
    },
    initialize: ({ container, process }, { behaviour }) => makeTables(container, behaviour, dialect, process),
    log: (usual, { process }) => databaseLog(dialect, usual, process),
    isClosed: isPortClosedByFlags,
  }) satisfies GuestServer;
