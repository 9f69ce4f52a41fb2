import { firstOwner, generatedPassword, givenTo, keepFirst, keepFirstStart } from '../../guests/common/database-files';
import { collectionsFile, firstStartFile, firstState } from '../../guests/servers/mongodb/mongodb';
import type { ServerDialect } from '../../guests/servers/sql/reader';
import { databaseLog } from '../../guests/sites';
import type { Process } from '../../unix';
import type { Run } from '../../unix/run-command';
import { call, derive } from '../../unix/run-command';
import type { Behaviour } from '../images/definition';
import type { Container } from './container';
import { say, serverLog } from './server-log';

const folder = '/docker-entrypoint-initdb.d';

/** The line of the log that the scripts' own output stands before, or in place of. */
const places: Readonly<Record<ServerDialect, RegExp>> = {
  mysql: /^(?=.*Stopping temporary server$)/m,
  postgres: /^.*ignoring \/docker-entrypoint-initdb.d.*$/m,
};

/** The lines of MySQL and MariaDB about the database and the user that variables ask for. */
function madeLines(process: Process): readonly string[] {
  const [database, user] = ['DATABASE', 'USER'].map((name) => givenTo(process, `MYSQL_${name}`, `MARIADB_${name}`));
  return [
    ...(database ? [`Creating database ${database}`] : []),
    ...(user ? [`Creating user ${user}`] : []),
    ...(database && user ? [`Giving user ${user} access to schema ${database}`] : []),
  ];
}

/** Errors that a real server surely has as well. Others may come from a statement that the simulation has refused or ignored. */
const sureErrors = /ERROR: {2}(?:database|role) ".*" already exists|^ERROR (?:1007|1046) /;

/** Whether a later server may find a container's data. A task never starts again, and its anonymous volumes go with it. */
const keepsData = ({ mounts, task }: Container): boolean => !task || mounts.some(({ anonymous }) => !anonymous);

/** Tells how a new database was made, and runs the scripts that its user gave it. Gives the status with which one of them ends the container. */
export function* makeTables(container: Container, behaviour: Behaviour, dialect: ServerDialect, process: Process): Run {
  const { fs, sim } = process;
  const names = fs.isFolder(folder) ? fs.list(folder).filter((name) => /\.(?:sh|sql|sql\.gz)$/.test(name)) : [];
  if (names.length > 0 || keepsData(container)) keepFirstStart(dialect, process);
  const stamp =
    dialect === 'mysql' ? `${sim.timestamp.slice(0, 19).replace('T', ' ')}+00:00 [Note] [Entrypoint]: ` : '';
  const generated = dialect === 'mysql' && generatedPassword(process);
  if (generated) process.stdout(`${stamp}GENERATED ROOT PASSWORD: ${generated}\n`);
  const made = dialect === 'mysql' ? madeLines(process) : [];
  if (names.length + made.length === 0) {
    say(container, behaviour, 'firstLogs', process);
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
      // The image's script stops psql at the first error, unless the file says otherwise. Here psql always goes on.
      if (status !== 0 || !(isScript || fs.read(path)?.includes('ON_ERROR_STOP'))) return status || 3;
      firstError = '';
    }
    process.stdout('\n\n');
  }
  process.stdout(after);
  return 0;
}

/** Keeps MongoDB's first user, and runs the scripts that it was given, unless it has data already. */
export function* makeCollections(container: Container, process: Process, hasScripts: boolean): Run<void> {
  const { fs, env, stdout } = process;
  if (fs.exists(firstStartFile)) fs.remove(firstStartFile);
  if (fs.exists(collectionsFile(process))) return;
  if (keepsData(container)) keepFirst(process, collectionsFile(process), JSON.stringify(firstState(process)));
  if (!hasScripts || !fs.isFolder(folder)) return;
  const [user, password] = ['USERNAME', 'PASSWORD'].map((name) => givenTo(process, `MONGO_INITDB_ROOT_${name}`));
  const login = user ? ['-u', user, '-p', password!, '--authenticationDatabase', 'admin'] : [];
  const client = [process.hasTool('mongosh') ? 'mongosh' : 'mongo', '--quiet', ...login];
  keepFirst(process, firstStartFile, '1\n');
  for (const name of fs.list(folder).filter((one) => /\.(?:js|sh)$/.test(one))) {
    const path = `${folder}/${name}`;
    stdout(`/usr/local/bin/docker-entrypoint.sh: running ${path}\n`);
    const argv = name.endsWith('.sh') ? ['bash', path] : [...client, env.get('MONGO_INITDB_DATABASE') || 'test', path];
    yield* call(derive(process, { argv }));
  }
  if (fs.exists(firstStartFile)) fs.remove(firstStartFile);
}
