import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Options } from '../../../../simulation/unix/options';
import { readOptions } from '../../../../simulation/unix/options';
import type { Program } from '../../../../simulation/unix/process';
import { unavailableTool } from '../../../../simulation/unix/programs/without';
import { finish } from '../../../../simulation/unix/run-command';
import { askSql, NoServer } from '../sql/client';
import { parsePostgresArgs, reportConnectionErrors } from './psql';

const spec = {
  flags: 'RPvwWCnNz',
  values: 'DFXSUhpdclrs',
  long: {
    ...{ pgdata: 'D', format: 'F', 'wal-method': 'X', slot: 'S', checkpoint: 'c', label: 'l' },
    ...{ username: 'U', host: 'h', port: 'p', dbname: 'd', 'write-recovery-conf': 'R', 'create-slot': 'C' },
    ...{ verbose: 'v', progress: 'P' },
  },
};

/** Returns the output of `-v` and `-P`, with made-up sizes and log positions. */
function report(options: Options): string {
  const [isVerbose, slot] = [options.has('v'), options.value('S')];
  const streams = !/^[fn]/.test(options.value('X') ?? '');
  const said = (...lines: readonly (string | false)[]) =>
    lines.flatMap((one) => (one && isVerbose ? `pg_basebackup: ${one}\n` : []));
  const progress = [
    ...(isVerbose ? [] : ['waiting for checkpoint\n']),
    ...[0, 1].map((done) => `23173/23173 kB (100%), ${done}/1 tablespace\n`),
  ];
  return [
    ...said(
      'initiating base backup, waiting for checkpoint to complete',
      'checkpoint completed',
      'write-ahead log start point: 0/2000028 on timeline 1',
      streams && 'starting background WAL receiver',
      streams &&
        (slot
          ? options.has('C') && `created replication slot "${slot}"`
          : 'created temporary replication slot "pg_basebackup_70"'),
    ),
    ...(options.has('P') ? progress : []),
    ...said(
      'write-ahead log end point: 0/2000100',
      streams && 'waiting for background process to finish streaming ...',
      'syncing data to disk ...',
      'renaming backup_manifest.tmp to backup_manifest',
      'base backup completed',
    ),
  ].join('');
}

/** Imitates `pg_basebackup`, which copies a server's tables into a data folder for another server. */
export const pgBasebackup: Program = function* (process) {
  const { argv, cwd, env, fs } = process;
  const options = readOptions(argv.slice(1), spec);
  const wanted = parsePostgresArgs(process, options);
  const { host, port, headers } = wanted.place;
  const given = options.value('D');
  const other = () => finish(process.serverFor?.(argv, false) ?? unavailableTool('work'), process);
  if (!given || given === '-' || options.value('F')?.startsWith('t')) return yield* other();
  const folder = normalizePath(given, cwd);
  if (fs.isFolder(folder) && fs.list(folder).length > 0) {
    process.stderr(`pg_basebackup: error: directory "${given}" exists but is not empty\n`);
    return 1;
  }
  return yield* reportConnectionErrors(process, wanted, function* () {
    const slot = options.value('S');
    try {
      if (slot && options.has('C'))
        yield* askSql(process, wanted.place, `select pg_create_physical_replication_slot('${slot}')`);
      fs.write(`${folder}/tables.json`, JSON.stringify(yield* askSql(process, wanted.place, '', '/base')));
    } catch (error) {
      // Falls back if there are no tables to copy: the server's image isn't simulated, or the server is outside the
      // swarm.
      if (error instanceof NoServer && (error.message.includes('simulation') || /\.[a-z]+$/.test(host)))
        return yield* other();
      throw error;
    }
    fs.write(`${folder}/PG_VERSION`, `${env.get('PG_MAJOR') ?? ''}\n`);
    const line = options.has('R') ? `primary_conninfo = 'user=${headers.user} host=${host} port=${port}'\n` : '';
    for (const name of ['pg_hba.conf', 'postgresql.conf']) fs.write(`${folder}/${name}`, '');
    fs.write(`${folder}/postgresql.auto.conf`, line && slot ? `${line}primary_slot_name = '${slot}'\n` : line);
    if (line) fs.write(`${folder}/standby.signal`, '');
    fs.write(`${folder}/backup_label`, 'LABEL: pg_basebackup base backup\n');
    process.stderr(report(options));
    return 0;
  });
};
