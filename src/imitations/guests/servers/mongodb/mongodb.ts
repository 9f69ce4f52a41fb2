import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { envOrFileValue } from '../../../../simulation/daemon/guests/start';
import { second } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import type { DatabaseQuery } from '../../../../simulation/unix/programs/http/http';
import type { Document, Index } from './documents';
import {
  checkUnique,
  findDocuments,
  idIndex,
  MongoGap,
  matchesMongoFilter,
  Refusal,
  updateDocument,
} from './documents';
import { checkedRoles, mayRun, mayRunWithoutUsers, rolesOf } from './roles';
import type { Copy, SetConfig, SetMember } from './set';
import {
  askMember,
  checkedMembers,
  defaultsToMajority,
  electionEnd,
  identityOf,
  isSelf,
  mayLead,
  membersSeen,
  mongodSetting,
  ownPort,
  primaryOf,
} from './set';
import { helloReply, replicaSetStatus } from './status';

interface State extends Copy {
  readonly databases: Record<string, Record<string, Document[]>>;
  /** The users, keyed by `DATABASE.USER`. */
  readonly users: Record<string, { user?: string; password: string; db: string; roles: unknown }>;
  /** The indexes that clients created, keyed by `DATABASE.COLLECTION`. */
  indexes?: Record<string, readonly Index[]>;
  /** True if a default write concern was set for the replica set. */
  hasConcern?: boolean;
}

interface Login {
  readonly user?: string;
  readonly password?: string;
  /** The user's authentication database. Undefined matches any database. */
  readonly source?: string;
  /** True if the connection has already logged in. */
  readonly isIn?: boolean;
}

type Change = (state: State) => Document;

const open = new Set([
  'ping',
  'hello',
  'isMaster',
  'ismaster',
  'buildInfo',
  'connectionStatus',
  'simulatedCopy',
  'simulatedState',
  'simulatedStore',
]);
const changes =
  /^(?:insert|update|delete|drop|dropDatabase|create|createIndexes|(?:create|drop|update|grantRolesTo)User)$/;
const reads = new Set('find count distinct listCollections listIndexes'.split(' '));

/**
 * A file that exists while the image's entrypoint runs the init scripts. During that time the server requires no login.
 */
export const firstStartFile = '/tmp/docker-entrypoint-temp-mongod.pid';

/** Returns the path of the file that stores a server's documents and users. */
export function collectionsFile(process: Process): string {
  const usual = process.fs.isFolder('/bitnami/mongodb') ? '/bitnami/mongodb' : '/data/db';
  return `${mongodSetting(process, 'dbpath') || usual}/collections.json`;
}

/** Returns a new server's state, with the root user from its environment variables. */
export function firstState(process: Process): State {
  const user = envOrFileValue(process, 'MONGO_INITDB_ROOT_USERNAME') || 'root';
  const password = envOrFileValue(process, 'MONGO_INITDB_ROOT_PASSWORD', 'MONGODB_ROOT_PASSWORD');
  const root = { user, password, db: 'admin', roles: [{ role: 'root', db: 'admin' }] };
  return { databases: {}, users: password ? { [`admin.${user}`]: root } : {}, writes: 0 };
}

/** Imitates MongoDB: documents stored on its volume, users, and replica sets whose members share both. */
export class Mongodb implements Server {
  readonly keepAlive = 300;
  constructor(private readonly process: Process) {}

  /**
   * The startup error, if any. The official image needs root's name and password together, and a replica set with
   * authentication needs a private key file.
   */
  get trouble(): string | undefined {
    const { argv, env } = this.process;
    const [user, password] = ['MONGO_INITDB_ROOT_USERNAME', 'MONGO_INITDB_ROOT_PASSWORD'];
    const has = (name: string) => Boolean(env.get(name) || env.get(`${name}_FILE`));
    const isScript = argv[0]?.endsWith('docker-entrypoint.sh');
    if (isScript && has(user) !== has(password))
      return `error: missing '${user}' or '${password}'\n       both must be specified for a user to be created\n`;
    const asks = argv.includes('--auth') || (isScript && has(user));
    const mayHaveKey = argv.some((word) =>
      /^(?:-f|--(?:config|keyFile|clusterAuthMode|transitionToAuth|noauth))\b/.test(word),
    );
    if (asks && !mayHaveKey && mongodSetting(this.process, 'replSet') && !this.#isOld)
      return "BadValue: security.keyFile is required when authorization is enabled with replica sets\ntry 'mongod --help' for more information\n";
    // Checks the key file's permissions only if it is a secret or config, because other simulated file modes aren't
    // reliable.
    const key = mongodSetting(this.process, 'keyFile');
    if (!key || ![...(this.process.machine?.given ?? [])].includes(key)) return undefined;
    return (this.process.fs.stat(key)?.mode ?? 0) & 0o077
      ? `{"s":"I",  "c":"ACCESS",   "id":20254,   "ctx":"main","msg":"Read security file failed","attr":{"error":{"code":30,"codeName":"InvalidPath","errmsg":"permissions on ${key} are too open"}}}\n`
      : undefined;
  }

  /** The text that the server last stored and the users in it, cached because every request needs them. */
  #stored: { readonly text: string; readonly users: State['users'] } | undefined;

  get #state(): State {
    const kept = this.process.fs.read(collectionsFile(this.process));
    if (kept === undefined) return firstState(this.process);
    const state = JSON.parse(kept) as State;
    // Earlier releases of the simulation keyed users by name only.
    const users = Object.entries(state.users).map(([key, { user = key, ...one }]) => [
      `${one.db}.${user}`,
      { user, ...one },
    ]);
    return { ...state, users: Object.fromEntries(users) };
  }

  #store(state: State): void {
    this.#stored = { text: JSON.stringify(state), users: state.users };
    this.process.fs.write(collectionsFile(this.process), this.#stored.text);
  }

  get #setName(): string | undefined {
    if (this.process.fs.exists(firstStartFile) && envOrFileValue(this.process, 'MONGO_INITDB_ROOT_USERNAME'))
      return undefined;
    return (
      mongodSetting(this.process, 'replSet') || envOrFileValue(this.process, 'MONGODB_REPLICA_SET_NAME') || undefined
    );
  }

  listens(port: number): true | undefined {
    return port === ownPort(this.process) || undefined;
  }

  answer(): HttpReply {
    return {
      status: 200,
      body: 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\n',
    };
  }

  query(_port: number, { protocol, body, client = '127.0.0.1' }: DatabaseQuery): HttpReply | undefined {
    if (protocol !== 'mongo') return undefined;
    const { database, command, ...login } = JSON.parse(body) as Login & { database: string; command: Document };
    let reply: Document;
    try {
      this.#admit(Object.keys(command)[0] ?? '', database, login, client);
      reply = { ...this.#run(database, command), ok: 1 };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const { message, code, codeName } = error;
      reply = { ok: 0, errmsg: message, code, codeName, ...(error instanceof MongoGap && { isGap: true }) };
    }
    return { status: 200, headers: { 'content-type': 'application/mongo' }, body: JSON.stringify(reply) };
  }

  /** Throws if the login fails or the user may not run the command. */
  #admit(name: string, database: string, { user = '', password = '', source, isIn }: Login, client: string): void {
    const stored = this.#stored;
    const { users } =
      stored && stored.text === this.process.fs.read(collectionsFile(this.process)) ? stored : this.#state;
    const own = Object.values(users).filter((one) => one.user === user && one.db === (source ?? one.db));
    if (user !== '' && !isIn && !own.some((one) => one.password === password))
      throw new Refusal('Authentication failed.', 18, 'AuthenticationFailed');
    const asks =
      envOrFileValue(this.process, 'MONGO_INITDB_ROOT_USERNAME') !== '' ||
      mongodSetting(this.process, 'auth') !== undefined ||
      mongodSetting(this.process, 'authorization') === 'enabled' ||
      mongodSetting(this.process, 'keyFile') !== undefined;
    const isLocal = client.startsWith('127.');
    if (!asks || open.has(name) || (isLocal && this.process.fs.exists(firstStartFile))) return;
    const isFirst = isLocal && Object.keys(users).length === 0;
    if (user === '' && !isFirst) throw new Refusal(`Command ${name} requires authentication`, 13, 'Unauthorized');
    if (isFirst ? mayRunWithoutUsers(name, database) : own.some((one) => mayRun(one, name, database))) return;
    throw new Refusal(`not authorized on ${database} to execute command { ${name}: ... }`, 13, 'Unauthorized');
  }

  /**
   * Throws if this member holds no data, or is a secondary and the legacy shell hasn't enabled reads from secondaries.
   */
  #checkReadable(state: State, wantsPrimary: unknown): void {
    const me = state.config?.members.find(({ host }) => isSelf(this.process, host));
    if (wantsPrimary && !this.#isPrimary(state))
      throw new Refusal(
        this.#isOld ? 'not master and slaveOk=false' : 'not primary and secondaryOk=false',
        13_435,
        'NotPrimaryNoSecondaryOk',
      );
    if (!me || me.arbiterOnly)
      throw new Refusal('node is not in primary or recovering state', 13_436, 'NotPrimaryOrSecondary');
  }

  #isPrimary(state: State): boolean {
    const primary = primaryOf(membersSeen(this.process, state), state, this.process.sim.now);
    return primary !== undefined && isSelf(this.process, primary);
  }

  get #isOld(): boolean {
    return Number.parseInt(this.#version, 10) < 5;
  }

  #run(database: string, command: Document): Document {
    const [name = ''] = Object.keys(command);
    if (changes.test(name)) return this.#changed(this.#work(name, database, command));
    const state = /^(?:simulated|ping$)/.test(name) ? this.#state : this.#elected(this.#latest(this.#state));
    if (reads.has(name) && this.#setName) this.#checkReadable(state, command.wantsPrimary);
    switch (name) {
      case 'simulatedCopy': {
        const { config, writes, primary, electedAt } = state;
        return { self: identityOf(this.process), config, writes, primary, electedAt, setName: this.#setName };
      }
      case 'simulatedState':
        return { state };
      case 'simulatedStore':
        this.#store(command.state as State);
        return {};
      case 'ping':
      case 'connectionStatus':
        return {};
      case 'hello': {
        // Bitnami's image sets up its own replica set, which isn't simulated, so skip the name check.
        const isSure = command.replicaSet && !envOrFileValue(this.process, 'MONGODB_REPLICA_SET_MODE');
        if (isSure && command.replicaSet !== state.config?._id) return { isOtherSet: true };
        const { ismaster: _, ...others } = helloReply(this.process, state, this.#setName);
        return others;
      }
      case 'isMaster':
      case 'ismaster':
        return helloReply(this.process, state, this.#setName);
      case 'buildInfo':
        return { version: this.#version };
      case 'serverStatus':
        return { host: this.process.hostname, version: this.#version, process: 'mongod', uptime: 60 };
      case 'listDatabases': {
        const names = [...new Set(['admin', 'config', 'local', ...Object.keys(state.databases)])].sort();
        const databases = names.map((one) => ({
          name: one,
          sizeOnDisk: 40_960,
          empty: false,
          shown: `${one.padEnd(Math.max(...names.map(({ length }) => length)))}  40.00 KiB`,
        }));
        return { databases, totalSize: 40_960 * names.length };
      }
      case 'listCollections':
        return { names: Object.keys(state.databases[database] ?? {}).sort() };
      case 'listIndexes': {
        const indexes = [idIndex, ...(state.indexes?.[`${database}.${command[name]}`] ?? [])];
        return { cursor: { firstBatch: indexes.map((one) => ({ v: 2, ...one })) } };
      }
      case 'dbStats': {
        const collections = Object.values(state.databases[database] ?? {});
        return { db: database, collections: collections.length, objects: collections.flat().length };
      }
      case 'find':
      case 'count':
      case 'distinct': {
        if (command.showCredentials)
          return { cursor: { firstBatch: Object.entries(state.users).map(([_id, one]) => ({ _id, ...one })) } };
        const documents = state.databases[database]?.[String(command[name])] ?? [];
        if (name === 'find') return { cursor: { firstBatch: findDocuments(documents, command) } };
        const fitting = documents.filter((one) => matchesMongoFilter(one, command.query as Document));
        if (name === 'count') return { n: fitting.length };
        return { values: [...new Set(fitting.map((one) => one[String(command.key)]))] };
      }
      case 'usersInfo':
        return {
          users: Object.values(state.users)
            .filter(({ user, db }) => db === database && (command.usersInfo === 1 || command.usersInfo === user))
            .map(({ user, db, roles }) => ({
              _id: `${db}.${user}`,
              user,
              db,
              roles: rolesOf(roles, db),
              mechanisms: ['SCRAM-SHA-1', 'SCRAM-SHA-256'],
            })),
        };
      case 'replSetInitiate':
        return this.#initiate(command.replSetInitiate as Partial<SetConfig>, state);
      case 'replSetGetStatus':
        return replicaSetStatus(this.process, state, this.#configured(state), this.#version);
      case 'replSetGetConfig':
        return { config: this.#configured(state) };
      case 'replSetReconfig':
        return this.#reconfigure(command.replSetReconfig as SetConfig, state, command.force === true);
      case 'setDefaultRWConcern':
        return this.#changed((next) => {
          next.hasConcern ||= command.defaultWriteConcern !== undefined;
          return { defaultWriteConcern: command.defaultWriteConcern };
        });
      case 'replSetStepDown': {
        this.#configured(state);
        if (!this.#isPrimary(state)) throw new Refusal("not primary so can't step down", 10_107, 'NotWritablePrimary');
        const other = membersSeen(this.process, state).find(
          ({ member, copy }) => copy && mayLead(member) && !isSelf(this.process, member.host),
        );
        if (!other && !command.force) throw new Refusal('No electable secondaries caught up', 262, 'ExceededTimeLimit');
        return this.#changed((next) => {
          const resting = { host: next.primary, until: this.process.sim.now + Number(command[name]) * second };
          Object.assign(next, { primary: other?.member.host, resting });
          return {};
        });
      }
      default:
        throw new Refusal(`no such command: '${name}'`, 59, 'CommandNotFound');
    }
  }

  get #version(): string {
    return this.process.env.get('MONGO_VERSION') ?? '7.0.16';
  }

  /** Returns a function that applies a write command to the state. */
  #work(name: string, database: string, command: Document): Change {
    const collection = String(command[name]);
    return (state) => {
      const own = { ...state.databases[database] };
      const documents = own[collection] ?? [];
      const namespace = `${database}.${collection}`;
      const put = (list: Document[] | undefined, mayClash = true): void => {
        if (list) checkUnique(namespace, mayClash ? list : [], state.indexes?.[namespace] ?? []);
        else delete state.indexes?.[namespace];
        if (list) own[collection] = list;
        else delete own[collection];
        state.databases[database] = own;
      };
      switch (name) {
        case 'insert': {
          const fresh = (command.documents as Document[]).map((one, at) => ({
            _id: { $oid: this.#id(state.writes, at) },
            ...one,
          }));
          const hasIds = (command.documents as Document[]).some((one) => '_id' in one);
          put([...documents, ...fresh], hasIds || (state.indexes?.[namespace] ?? []).some(({ unique }) => unique));
          return { n: fresh.length, ids: fresh.map(({ _id }) => _id) };
        }
        case 'update': {
          const [{ q, u, upsert, multi } = {} as Document] = command.updates as Document[];
          const meant = documents
            .filter((one) => matchesMongoFilter(one, q as Document))
            .slice(0, multi ? undefined : 1);
          if (meant.length === 0 && upsert) {
            const plain = Object.entries(q as Document).filter(([key]) => !key.startsWith('$'));
            const one = updateDocument(
              { _id: { $oid: this.#id(state.writes, 0) }, ...Object.fromEntries(plain) },
              u as Document,
              true,
            );
            put([...documents, one]);
            return { n: 0, nModified: 0, upserted: [one._id] };
          }
          const after = new Map(meant.map((one) => [one, updateDocument(one, u as Document)]));
          put(documents.map((one) => after.get(one) ?? one));
          const changed = [...after].filter(([one, next]) => JSON.stringify(one) !== JSON.stringify(next));
          return { n: meant.length, nModified: changed.length };
        }
        case 'delete': {
          const [{ q, limit } = {} as Document] = command.deletes as Document[];
          const gone = new Set(
            documents.filter((one) => matchesMongoFilter(one, q as Document)).slice(0, limit === 1 ? 1 : undefined),
          );
          put(documents.filter((one) => !gone.has(one)));
          return { n: gone.size };
        }
        case 'drop':
          put(undefined);
          return {};
        case 'dropDatabase':
          for (const one of Object.keys(own)) delete state.indexes?.[`${database}.${one}`];
          delete state.databases[database];
          return { dropped: database };
        case 'create':
          put(documents);
          return {};
        case 'createIndexes': {
          const key = command.key as Document;
          const index: Index = { key, name: Object.entries(key).flat().join('_'), ...(command.options as Document) };
          const others = state.indexes?.[namespace]?.filter((one) => one.name !== index.name) ?? [];
          state.indexes = { ...state.indexes, [namespace]: [...others, index] };
          put(documents);
          return { name: index.name };
        }
        default: {
          const before = state.users[namespace];
          if (before && name === 'createUser')
            throw new Refusal(`User "${collection}@${database}" already exists`, 51_003, 'Location51003');
          if (!before && name !== 'createUser')
            throw new Refusal(`User ${collection}@${database} not found`, 11, 'UserNotFound');
          if (command.pwd === '') throw new Refusal('User passwords must not be empty', 2, 'BadValue');
          const old = rolesOf(before?.roles, database);
          const given = before && !command.roles ? old : checkedRoles(command.roles, database);
          const others = old.filter((one) => !given.some(({ role, db }) => role === one.role && db === one.db));
          state.users[namespace] = {
            user: collection,
            password: String(command.pwd ?? before?.password),
            db: database,
            roles: name === 'grantRolesToUser' ? [...others, ...given] : given,
          };
          if (name === 'dropUser') delete state.users[namespace];
          return {};
        }
      }
    };
  }

  #id(writes: number, at: number): string {
    const time = Math.floor(this.process.sim.now / 1_000_000).toString(16);
    return `${time.padStart(8, '0')}a1b2c3d4e5${(writes * 1_000 + at).toString(16).padStart(6, '0')}`.slice(0, 24);
  }

  /**
   * Applies a change and sends the new state to the other members. In a replica set, only the primary accepts changes.
   */
  #changed(change: Change, isForced = false): Document {
    const state = this.#latest(this.#state);
    const { process } = this;
    if (this.#setName && !isForced) {
      const primary = state.config && primaryOf(membersSeen(process, state), state, process.sim.now);
      if (!primary || !isSelf(process, primary))
        throw new Refusal(this.#isOld ? 'not master' : 'not primary', 10_107, 'NotWritablePrimary');
      Object.assign(state, { primary });
    }
    const before = state.config?.members;
    const reply = change(state);
    this.#spread({ ...state, writes: state.writes + 1 }, before);
    return reply;
  }

  /** Stores the result of an election, so that a former primary comes back as a secondary. */
  #elected(state: State): State {
    const primary = primaryOf(membersSeen(this.process, state), state, this.process.sim.now);
    if (!primary || primary === state.primary) return state;
    this.#spread({ ...state, primary, writes: state.writes + 1 });
    return this.#state;
  }

  #spread(state: State, before: readonly SetMember[] = []): void {
    this.#store(state);
    for (const host of new Set([...(state.config?.members ?? []), ...before].map((one) => one.host)))
      if (!isSelf(this.process, host)) askMember(this.process, host, { simulatedStore: 1, state });
  }

  /** Returns the newest state, copying it from another member if this one missed writes. */
  #latest(state: State): State {
    const ahead = membersSeen(this.process, state).find(({ copy }) => copy && copy.writes > state.writes);
    if (!ahead) return state;
    const next = askMember<{ readonly state?: State }>(this.process, ahead.member.host, { simulatedState: 1 })?.state;
    if (next) this.#store(next);
    return next ?? state;
  }

  #configured({ config }: State): SetConfig {
    if (!this.#setName) throw new Refusal('not running with --replSet', 76, 'NoReplicationEnabled');
    if (!config) throw new Refusal('no replset config has been received', 94, 'NotYetInitialized');
    return config;
  }

  #reconfigure(given: SetConfig, state: State, isForced: boolean): Document {
    const old = this.#configured(state);
    const version = old.version + 1;
    const members = checkedMembers(this.process, { ...given, version });
    if (
      !this.#isOld &&
      !isForced &&
      !state.hasConcern &&
      defaultsToMajority(members) !== defaultsToMajority(old.members)
    )
      throw new Refusal(
        'Reconfig attempted to install a config that would change the implicit default write concern. Use the setDefaultRWConcern command to set a cluster-wide write concern and try the reconfig again.',
        103,
        'NewReplicaSetConfigurationIncompatible',
      );
    return this.#changed((next) => {
      Object.assign(next, { config: { ...given, version, members } });
      return {};
    }, isForced);
  }

  #initiate(given: Partial<SetConfig>, state: State): Document {
    const { process } = this;
    const name = this.#setName;
    if (!name) throw new Refusal('This node was not started with replication enabled.', 76, 'NoReplicationEnabled');
    if (state.config) throw new Refusal('already initialized', 23, 'AlreadyInitialized');
    const own = `${process.hostname}:${ownPort(process)}`;
    if (given._id !== undefined && given._id !== name)
      throw new Refusal(
        `Rejecting initiate with a set name that differs from command line set name, initiate set name: ${given._id}, command line set name: ${name}`,
        93,
        'InvalidReplicaSetConfig',
      );
    const wanted = { ...given, _id: name, version: 1, members: given.members ?? [{ _id: 0, host: own }] };
    const members = checkedMembers(process, wanted);
    for (const { host } of members.filter((one) => !isSelf(process, one.host))) {
      const copy = askMember<{ readonly setName?: string }>(process, host, { simulatedCopy: 1 });
      if (!copy?.setName)
        throw new Refusal(
          `replSetInitiate quorum check failed because not all proposed set members responded affirmatively: ${host} failed with ${copy ? 'not running using replication' : this.#failure(host)}`,
          74,
          'NodeNotFound',
        );
    }
    this.#spread({
      ...state,
      config: { ...wanted, members },
      writes: state.writes + 1,
      electedAt: electionEnd(members.length, process.sim.now),
    });
    return given.members
      ? {}
      : { info2: 'no configuration specified. Using a default configuration for the set', me: own };
  }

  #failure(host: string): string {
    const [name = ''] = host.split(':');
    return hostAddresses(this.process, name).length === 0
      ? `Error connecting to ${host} :: caused by :: Could not find address for ${host}: SocketException: onInvoke :: caused by :: Host not found (authoritative)`
      : `Error connecting to ${host} :: caused by :: Connection refused`;
  }
}
