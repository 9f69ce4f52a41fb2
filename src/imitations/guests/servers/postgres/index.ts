import type { Guest, GuestServer } from '../../../../simulation/daemon/guest';
import { failedStartWith, isOfficial, isReadOnly, rootLacks } from '../../../../simulation/daemon/guests/start';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { pgPromote } from '../sql/database';
import { dataFolder, isLeftOpen } from '../sql/files';
import { primaryOf } from '../sql/standby';
import { sqlServer } from '../sql/start';
import { pgBasebackup } from './pg-basebackup';
import { pgDump, pgDumpall, pgRestore } from './pg-dump';
import { psql } from './psql';
import { createdb, createuser, dropdb, dropuser, pgIsReady } from './tools';

const workers = [
  'checkpointer',
  'background writer',
  'walwriter',
  'autovacuum launcher',
  'logical replication launcher',
];
const lockFile = '/run/postgresql/.s.PGSQL.5432.lock';
const shared = sqlServer('postgres');

/**
 * The PostgreSQL server. It doesn't `lock` its data folder: the real lock file names a process ID, which means nothing
 * in another container.
 */
const server: GuestServer = {
  ...shared,
  works: (process) => Boolean(primaryOf(process, dataFolder('postgres', process))),
  check(host, start) {
    const failure = shared.check(host, start);
    if (failure || !isOfficial(host, start, 'postgres')) return failure;
    if (rootLacks(host, 'SETUID', 'SETGID'))
      return { said: "error: failed switching to 'postgres': operation not permitted\n" };
    return failedStartWith(
      isReadOnly(host, lockFile) && `FATAL:  could not create lock file "/var${lockFile}": Read-only file system\n`,
    );
  },
  needsNoLogin: isLeftOpen,
};

export const postgres: Guest = {
  servers: { postgres: server },
  programs: {
    createdb,
    createuser,
    dropdb,
    dropuser,
    pg_basebackup: pgBasebackup,
    pg_dump: pgDump,
    pg_dumpall: pgDumpall,
    pg_isready: pgIsReady,
    pg_restore: pgRestore,
    psql,
  },
  shortFlags: { postgres: /^(?:-V|--describe-config)$/ },
  command: outsideBuilds(({ argv, name }) => name === 'pg_ctl' && argv.includes('promote') && pgPromote),
  titles: (program) => (program === 'postgres' ? { children: workers.map((name) => `postgres: ${name}`) } : undefined),
};
