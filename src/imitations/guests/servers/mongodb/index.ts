import type { Container } from '../../../../simulation/daemon/containers/container';
import { writeServerLog } from '../../../../simulation/daemon/containers/logs/server-log';
import type { Guest, GuestServer, Lock } from '../../../../simulation/daemon/guest';
import {
  envOrFileValue,
  isPortClosedByFlags,
  keepsData,
  writeAtFirstStart,
} from '../../../../simulation/daemon/guests/start';
import type { Process } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { derive } from '../../../../simulation/unix/derive';
import type { Run } from '../../../../simulation/unix/run-command';
import { call } from '../../../../simulation/unix/run-command';
import { collectionsFile, firstStartFile, firstState, Mongodb } from './mongodb';
import { mongosh } from './mongosh';
import { mongodump, mongoexport, mongoimport, mongorestore } from './mongosh/dump';
import { mongodSetting, ownPort } from './set';

const folder = '/docker-entrypoint-initdb.d';

/** Returns true if the image's own entrypoint runs and a build, mount or config may have added init scripts. */
const hasGivenScripts = ({ argv, definition, mounts, task }: Container): boolean =>
  toolName(argv[0] ?? '') === 'docker-entrypoint.sh' && Boolean(definition.steps || task?.files || mounts.length > 0);

/** Stores MongoDB's first user and runs the init scripts, unless the server already has data. */
function* makeCollections(container: Container, process: Process): Run<void> {
  const { fs, env, stdout } = process;
  if (fs.exists(firstStartFile)) fs.remove(firstStartFile);
  if (fs.exists(collectionsFile(process))) return;
  if (keepsData(container)) writeAtFirstStart(process, collectionsFile(process), JSON.stringify(firstState(process)));
  if (!hasGivenScripts(container) || !fs.isFolder(folder)) return;
  const [user, password] = ['USERNAME', 'PASSWORD'].map((name) => envOrFileValue(process, `MONGO_INITDB_ROOT_${name}`));
  const login = user ? ['-u', user, '-p', password!, '--authenticationDatabase', 'admin'] : [];
  const client = [process.hasTool('mongosh') ? 'mongosh' : 'mongo', '--quiet', ...login];
  writeAtFirstStart(process, firstStartFile, '1\n');
  for (const name of fs.list(folder).filter((one) => /\.(?:js|sh)$/.test(one))) {
    const path = `${folder}/${name}`;
    stdout(`/usr/local/bin/docker-entrypoint.sh: running ${path}\n`);
    const argv = name.endsWith('.sh') ? ['bash', path] : [...client, env.get('MONGO_INITDB_DATABASE') || 'test', path];
    yield* call(derive(process, { argv }));
  }
  if (fs.exists(firstStartFile)) fs.remove(firstStartFile);
}

function lock(process: Process): Lock {
  const usual = process.fs.isFolder('/bitnami/mongodb') ? '/bitnami/mongodb' : '/data/db';
  const folder =
    mongodSetting(process, 'dbpath') ??
    mongodSetting(process, 'dbPath') ??
    (process.argv.includes('--configsvr') ? '/data/configdb' : usual);
  const why = `DBPathInUse: Unable to lock the lock file: ${folder}/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the ${folder} directory`;
  const line = `{"t":{"$date":"{{time %Y-%m-%dT%H:%M:%S.%3N+00:00}}"},"s":"E",  "c":"CONTROL",  "id":20557,   "ctx":"initandlisten","msg":"DBException in initAndListen, terminating","attr":{"error":"${why}"}}`;
  return { folder, tries: 0, last: [line], exitCode: 100 };
}

const server: GuestServer = {
  open: ({ process }) => new Mongodb(process),
  check({ process }) {
    const said = new Mongodb(process).trouble;
    return said ? { said, code: said.startsWith('BadValue') ? 2 : 1 } : undefined;
  },
  lock,
  *initialize({ container, process }, { behaviour }) {
    writeServerLog(container, behaviour, 'firstLogs', process);
    yield* makeCollections(container, process);
    return 0;
  },
  log: (usual, { process }) => usual.replaceAll('27017', `${ownPort(process)}`),
  isClosed: isPortClosedByFlags,
  fileVariables: /^MONGO_INITDB_ROOT/,
};

export const mongodb: Guest = {
  servers: { mongodb: server },
  programs: { mongo: mongosh, mongodump, mongoexport, mongoimport, mongorestore, mongosh },
};
