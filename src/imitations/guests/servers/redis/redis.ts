import { assumedText } from '../../../../api';
import { tryParseJson } from '../../../../formats/json';
import type { HttpReply, Memory, Server } from '../../../../simulation/daemon/guest';
import { envOrFileValue } from '../../../../simulation/daemon/guests/start';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { second } from '../../../../simulation/runtime';
import type { Process, Wait } from '../../../../simulation/unix';
import { hostAddresses, sleep } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { DatabaseQuery } from '../../../../simulation/unix/programs/http/http';
import { notifyPush } from '../../common/pushes';
import { RedisAccounts } from './accounts';
import { RedisChannels } from './channels';
import { RedisCluster } from './cluster';
import type { Entry } from './data';
import {
  commandKeys,
  commandsByArity,
  globOf,
  ok,
  parseRedisJson,
  readOnlyCommands,
  runRedisCommand,
  unsimulatedReply,
} from './data';
import { masterFile, RedisFiles, redisFileMagic, settingsFileOf } from './files';
import { RedisKeys } from './keys';
import type { Reply } from './reply';
import { askRedis, redisMajor } from './reply';
import { RedisSentinel, troubleOfSentinel } from './sentinel';

/**
 * The file in which a master records its replicas. It maps each replica's own address and port to the address that the
 * master sees.
 */
const replicasFile = '/tmp/.replicas';
const defaults: Readonly<Record<string, string>> = {
  appendfsync: 'everysec',
  appendonly: 'no',
  bind: '* -::*',
  'cluster-config-file': 'nodes.conf',
  'cluster-enabled': 'no',
  'cluster-node-timeout': '15000',
  'cluster-require-full-coverage': 'yes',
  databases: '16',
  dbfilename: 'dump.rdb',
  dir: '/data',
  loglevel: 'notice',
  masterauth: '',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  'protected-mode': 'no',
  'replica-priority': '100',
  replicaof: '',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  timeout: '0',
};
const changeable =
  /^(?:(?:masterauth|requirepass) .*|protected-mode (?:yes|no)|(?:maxclients|replica-priority|timeout) \d+|maxmemory \d+(?:[kmg]b?)?|loglevel (?:debug|verbose|notice|warning)|maxmemory-policy (?:noeviction|volatile-ttl|(?:allkeys|volatile)-(?:lru|lfu|random)))$/i;
const unwritable = {
  error:
    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.",
} as const;
const denied = {
  error:
    'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface.',
} as const;

/** Imitates Redis with the commands that users type to check that data persists. It saves the data on its volume. */
export class Redis implements Server {
  readonly keepAlive = 300;
  readonly #keys = new RedisKeys();
  readonly #options = new Map<string, readonly string[]>();
  /** The settings that `CONFIG SET` has changed. */
  readonly #changed = new Map<string, string>();

  /** True if the contents of the configuration file are unknown. */
  readonly #isUnknown: boolean;

  readonly files: RedisFiles;
  readonly #channels: RedisChannels;
  readonly #accounts = new RedisAccounts();
  /** True if an image's scripts or other files may set passwords that the simulation doesn't read. */
  readonly #hasUnreadUsers: boolean;

  /** The arguments of each `sentinel` line in the configuration file. */
  readonly #watched: string[][] = [];
  readonly #mode: 'standalone' | 'cluster' | 'sentinel';
  #node: RedisCluster | undefined;
  #watcher: RedisSentinel | undefined;
  /** The latest hello message from each sentinel, which the other sentinels read from this server. */
  readonly #hellos = new Map<string, { readonly words: readonly string[]; readonly at: number }>();
  /** Wakes the idle work loop of a cluster node that has become a replica. */
  #wake: (() => void) | undefined;

  /** `argv` is the server's own command line, which differs from the process's if a shell started it. */
  constructor(
    private readonly process: Process,
    argv = process.argv,
  ) {
    const { cwd, fs } = process;
    // Docker images change the defaults of `protected-mode` and `dir`. A distribution's package keeps Redis's own.
    if (!process.env.has('REDIS_VERSION')) this.#options.set('protected-mode', ['yes']).set('dir', [cwd]);
    const file = settingsFileOf(argv);
    const text = file === undefined ? '' : fs.read(normalizePath(file, cwd));
    this.#isUnknown = text === undefined || text.trim() === assumedText;
    for (const [, name = '', values = ''] of (text ?? '').matchAll(/^[ \t]*([a-z][\w-]*)[ \t]+(.+)$/gim)) {
      // Each `save` line adds a save point.
      const before = name === 'save' && /\d/.test(values) ? (this.#options.get(name) ?? []) : [];
      const words = values.trim().replaceAll('"', '').split(/\s+/);
      if (name.toLowerCase() === 'sentinel') this.#watched.push(words);
      else this.#options.set(name.toLowerCase(), [...before, ...words]);
      if (name === 'user') this.#accounts.set(words);
    }
    const script = argv.find((word) => word.startsWith('/opt/bitnami/'));
    if (script) this.#readVariables(script.includes('sentinel'));
    const words = argv.flatMap((word) => (word.startsWith('--') ? word.split(' ') : word));
    for (const [index, word] of words.entries()) {
      const end = words.findIndex((one, at) => at > index && one.startsWith('--'));
      if (word.startsWith('--'))
        this.#options.set(word.slice(2).toLowerCase(), words.slice(index + 1, end < 0 ? undefined : end));
      if (word === '--user') this.#accounts.set(this.#setting('user').split(' '));
    }
    const users = this.#options.has('aclfile') ? fs.read(normalizePath(this.#setting('aclfile'), cwd)) : undefined;
    // An ACL file overrides `requirepass`.
    const hasUsers = users !== undefined && users.trim() !== assumedText;
    if (hasUsers) this.#options.delete('requirepass');
    this.#hasUnreadUsers =
      !process.argv.some((word) => /^(?:redis|valkey)-server$/.test(word)) ||
      this.#isUnknown ||
      this.#options.has('include') ||
      (this.#options.has('aclfile') && !hasUsers);
    for (const line of users?.match(/(?<=^user\s+)\S.*/gm) ?? []) this.#accounts.set(line.trim().split(/\s+/));
    const isSentinel = this.#options.has('sentinel') || argv.some((word) => /(?:^|\/)redis-sentinel$/.test(word));
    if (isSentinel && !this.#options.has('port')) this.#options.set('port', ['26379']);
    this.#mode = isSentinel ? 'sentinel' : this.#setting('cluster-enabled') === 'yes' ? 'cluster' : 'standalone';
    this.#channels = new RedisChannels(process);
    this.files = new RedisFiles(process, this.#setting, this.#isUnknown);
  }

  /** Returns a setting's value, also trying its older name with `slave` for `replica`. */
  readonly #setting = (name: string): string =>
    (this.#options.get(name) ?? this.#options.get(name.replace('replica', 'slave')))?.join(' ') ?? defaults[name] ?? '';

  /** Reads settings from the environment variables of Bitnami's images. */
  #readVariables(isSentinel: boolean): void {
    const given = (name: string) => envOrFileValue(this.process, `REDIS_${name}`);
    const set = (name: string, ...values: readonly string[]) => values[0] && this.#options.set(name, values);
    const master = [given('MASTER_HOST') || 'redis', given('MASTER_PORT_NUMBER') || '6379'];
    set('requirepass', given(isSentinel ? 'SENTINEL_PASSWORD' : 'PASSWORD'));
    set('masterauth', given('MASTER_PASSWORD'));
    if (/^(?:slave|replica)$/.test(given('REPLICATION_MODE'))) set('replicaof', ...master);
    if (!isSentinel) return;
    const name = given('MASTER_SET') || 'mymaster';
    set('sentinel', 'yes');
    set('port', given('SENTINEL_PORT_NUMBER'));
    this.#watched.push(
      ['monitor', name, ...master, given('SENTINEL_QUORUM') || '2'],
      ['auth-pass', name, given('MASTER_PASSWORD')],
      ['down-after-milliseconds', name, given('SENTINEL_DOWN_AFTER_MILLISECONDS') || '60000'],
    );
  }

  get #cluster(): RedisCluster | undefined {
    if (this.#mode !== 'cluster') return undefined;
    this.#node ??= new RedisCluster(this.process, this.#setting, this.files, () => {
      this.#connect();
      if (this.#wake) this.process.sim.after(0, this.#wake);
    });
    return this.#node;
  }

  get #sentinel(): RedisSentinel | undefined {
    if (this.#mode !== 'sentinel') return undefined;
    this.#watcher ??= new RedisSentinel(this.process, this.#watched, this.#setting, this.files);
    return this.#watcher;
  }

  /** The error that keeps the server from starting, if any. */
  get trouble(): string | undefined {
    // `--requirepass $PASSWORD` with an empty variable leaves the flag without a value.
    if (this.#options.get('requirepass')?.length === 0)
      return "\n*** FATAL CONFIG FILE ERROR (Redis) ***\n>>> 'requirepass'\nwrong number of arguments\n";
    return this.#mode === 'sentinel' ? troubleOfSentinel(this.process, this.#watched) : undefined;
  }

  /** Adapts the default startup log to this server's port and mode. */
  startLog(usual: string): string {
    return usual
      .replace(/# Warning: no config file.*/, '* Configuration loaded')
      .replace('on port 6379', () => `on port ${this.#setting('port')}`)
      .replace('standalone, port=6379', () => `${this.#mode}, port=${this.#setting('port')}`);
  }

  /** Removes the log lines that `loglevel` and `save` suppress. Lines with a star are notices. */
  logged(lines: string): string {
    const level = this.#setting('loglevel').toLowerCase();
    if (level === 'nothing') return '';
    const text = /^(?:|""|'')$/.test(this.#setting('save'))
      ? lines.replace(/^.* (?:Saving the final|DB saved) .*\n/gm, '')
      : lines;
    return level === 'warning' ? text.replace(/^.*\} \* .*\n/gm, '') : text;
  }

  /** The host and port of this server's master, if it is a replica. */
  get #master(): readonly [host: string, port: number] | undefined {
    const { master } = this.#cluster ?? {};
    if (master) return [master.host, master.port];
    const [host, port = 6_379] = (this.process.fs.read(masterFile) ?? this.#setting('replicaof')).split(' ');
    return host ? [host, Number(port)] : undefined;
  }

  /** Sends a command to another Redis. Returns undefined if none responds. */
  #ask(host: string, port: number, words: readonly string[]): Reply | undefined {
    const [address] = hostAddresses(this.process, host);
    return address && askRedis(this.process, address, port, words, { authorization: this.#setting('masterauth') });
  }

  /**
   * Registers with the master and copies its data. Returns false if the master doesn't respond or rejects this replica.
   */
  #connect(): boolean {
    const master = this.#master;
    const port = this.#setting('port');
    const own =
      this.process.sandbox?.endpoints.map(({ address }) => `${stripPrefixLength(address) || '-'} ${port}`) ?? [];
    const announced = this.#setting('replica-announce-ip');
    return master !== undefined && this.#ask(...master, ['replconf', announced, ...own]) === 1 && this.#copy();
  }

  /** Copies the master's data. Returns false if that fails. */
  #copy(): boolean {
    const master = this.#master;
    const dump = master && this.#ask(...master, ['sync']);
    if (typeof dump !== 'string') return false;
    try {
      if (dump !== redisFileMagic + this.files.read()) this.files.write(dump.slice(redisFileMagic.length));
    } catch {
      // Ignores a failed save, because the data is still in memory.
    }
    return true;
  }

  /**
   * Runs background work. A replica retries its master for the first minute, and later only when asked about it.
   * Sentinels and cluster replicas keep watching.
   */
  *work(): Generator<Wait, undefined, void> {
    const { sim } = this.process;
    const watcher = this.#cluster ?? this.#sentinel;
    // Wait until this server listens, as its peers connect back to it.
    if (watcher || this.#master) yield sleep(sim, second / 10);
    this.#cluster?.gossip();
    for (let turn = 0; !watcher && this.#master && turn < 60 && !this.#connect(); turn++) yield sleep(sim, second);
    while (watcher) {
      if (this.#cluster && !this.#master)
        yield (resume) => {
          this.#wake = resume;
          return () => {};
        };
      yield sleep(sim, second);
      watcher.watch();
    }
  }

  /** This server's replicas, each as the address that is reported for it and the address and port that reach it. */
  get #replicas(): (readonly [seen: string, host: string, port: number])[] {
    if (this.#cluster) return this.#cluster.replicas.map(({ host, port }) => [host, host, port]);
    return Object.entries(parseRedisJson<string>(this.process.fs.read(replicasFile))).map(([own, seen]) => {
      const [host = '', port] = own.split(' ');
      return [seen, host, Number(port)];
    });
  }

  /** Tells the replicas to copy this server's data, and returns those that did. */
  #feed() {
    return this.#replicas.filter(([, host, port]) => this.#ask(host, port, ['replconf', 'copy']) === 1);
  }

  /**
   * Handles `REPLCONF` from another server: a sentinel's hello, or a replica that reports its announced and actual
   * addresses.
   */
  #greet([first = '', ...words]: readonly string[], client: string): Reply {
    const { fs, sim } = this.process;
    if (first === 'hello') {
      const [host, port, ...rest] = words;
      this.#hellos.set(`${rest[0]} ${rest[1]}`, { words: [`${host || client}:${port}`, ...rest], at: sim.now });
      return [...this.#hellos.values()].flatMap(({ words, at }) => (sim.now - at <= 10 * second ? [words] : []));
    }
    const own = words
      .map((word) => word.replace(/^-/, client))
      .find((word) => this.#ask(word.split(' ')[0]!, Number(word.split(' ')[1]), ['ping']));
    if (own)
      this.files.note(
        replicasFile,
        JSON.stringify({ ...parseRedisJson(fs.read(replicasFile)), [own]: first || client }),
      );
    return 1;
  }

  /** Returns the reply to `ROLE`, and the replication section of `INFO`. */
  #replication(): { readonly role: Reply; readonly lines: readonly string[] } {
    const master = this.#master;
    const replicas = this.#feed();
    const lines = [
      `connected_slaves:${replicas.length}`,
      ...replicas.map(([seen, , port], at) => `slave${at}:ip=${seen},port=${port},state=online,offset=0,lag=0`),
    ];
    if (!master)
      return {
        role: ['master', 0, replicas.map(([seen, , port]) => [seen, `${port}`, '0'])],
        lines: ['role:master', ...lines],
      };
    const isUp = this.#connect();
    return {
      role: ['slave', ...master, isUp ? 'connected' : 'connect', isUp ? 0 : -1],
      lines: [
        'role:slave',
        `master_host:${master[0]}`,
        `master_port:${master[1]}`,
        `master_link_status:${isUp ? 'up' : 'down'}`,
        `slave_priority:${this.#setting('replica-priority')}`,
        ...lines,
      ],
    };
  }

  /**
   * Runs `CONFIG GET` for configured and default settings, and `CONFIG SET` for settings that can change at run time.
   */
  #settings([action = '', ...patterns]: readonly string[]): Reply {
    if (action.toLowerCase() === 'set' && patterns.length === 2 && changeable.test(patterns.join(' '))) {
      this.recall([[patterns[0]!.toLowerCase(), patterns[1]!]]);
      return ok;
    }
    const all = new Map(Object.entries(defaults));
    for (const [name, values] of this.#options) all.set(name, values.join(' '));
    const [, size, unit = '', isBinary] = /^(\d+)([kmg])(b)?$/.exec(all.get('maxmemory')!.toLowerCase()) ?? [];
    if (size) all.set('maxmemory', String(Number(size) * (isBinary ? 1_024 : 1_000) ** ' kmg'.indexOf(unit)));
    const found = [...all].filter(([name]) => patterns.some((one) => globOf(one.toLowerCase()).test(name)));
    return action.toLowerCase() === 'get' && found.length > 0 && !this.#isUnknown
      ? found.flat()
      : unsimulatedReply(['CONFIG', action, ...patterns]);
  }

  memory(): Memory {
    return [...this.#changed];
  }

  recall(settings: Memory): void {
    for (const [name, value] of settings) {
      this.#changed.set(name, value);
      this.#options.set(name, [value]);
    }
  }

  /** True if protected mode is on, so other hosts need a password. Before version 7, setting `bind` turns it off. */
  get #isProtected(): boolean {
    const isLifted = this.#hasUnreadUsers || (redisMajor(this.process) < 7 && this.#options.has('bind'));
    return this.#setting('protected-mode') === 'yes' && !isLifted;
  }

  listens(port: number, client = '127.0.0.1'): boolean {
    const isLocal = this.#options.get('bind')?.every((one) => /^(?:127\.[\d.]+|localhost|-?::1)$/.test(one));
    if (isLocal && !client.startsWith('127.')) return false;
    if (this.#isUnknown && !this.#options.has('port')) return true;
    return port === Number(this.#setting('port')) || port === this.#cluster?.busPort;
  }

  answer(): HttpReply {
    return { status: 400, body: '' };
  }

  query(port: number, request: DatabaseQuery): HttpReply | undefined {
    const words = request.protocol === 'redis' ? tryParseJson(request.body) : undefined;
    if (!Array.isArray(words)) return undefined;
    const value =
      port === this.#cluster?.busPort
        ? this.#cluster.hear(words.map(String), request.client ?? '127.0.0.1')
        : this.#run(words.map(String), request);
    return { status: 200, headers: { 'content-type': 'application/redis' }, body: JSON.stringify(value) };
  }

  #run([name = '', ...words]: readonly string[], { headers, client = '127.0.0.1' }: DatabaseQuery): Reply {
    const command = name.toLowerCase();
    if (
      words.length <= commandsByArity.findLastIndex((names) => names.test(command)) ||
      (/^(?:h?m|h)set$/.test(command) && words.length % 2 === Number(command === 'mset'))
    )
      return { error: `ERR wrong number of arguments for '${command}' command` };
    const wanted = this.#options.get('requirepass')?.[0] || undefined;
    if (this.#isProtected && !client.startsWith('127.') && this.#accounts.admits('default', '', wanted)) return denied;
    if (
      command === 'auth' &&
      words.length === 1 &&
      !this.#hasUnreadUsers &&
      this.#accounts.admits('default', '', wanted)
    )
      return {
        error:
          'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
      };
    const admits = (user: string | undefined, password = '') =>
      this.#accounts.admits(user, password, wanted) ||
      // If the simulation can't read all user definitions, any user name passes with the default user's password.
      (this.#hasUnreadUsers && this.#accounts.admits('default', password, wanted));
    if (command === 'auth')
      return admits(words.length > 1 ? words[0] : headers.user, words.at(-1))
        ? ok
        : { error: 'WRONGPASS invalid username-password pair or user is disabled.' };
    // `REPLCONF copy` and `publish` from the master need no password, as a real replica receives this data on a
    // connection that it opened itself.
    if (command === 'replconf' && words[0] === 'copy') return Number(this.#copy());
    if (command === 'replconf' && words[0] === 'publish' && this.#master)
      return this.#channels.command('publish', words.slice(1)) ?? 0;
    if (!admits(headers.user, headers.authorization)) return { error: 'NOAUTH Authentication required.' };
    const { sim } = this.process;
    // Reply to `PING` before loading any data, which health checks don't need.
    if (command === 'ping') return words[0] ?? { state: 'PONG' };
    if (command === 'acl' && /^whoami$/i.test(`${words}`)) return headers.user ?? 'default';
    if (command === 'shutdown') return this.#shutDown(words[0]?.toLowerCase());
    if (this.#isUnknown && /^(?:cluster|sentinel)$/.test(command)) return unsimulatedReply([name, ...words]);
    const sentinel = this.#sentinel;
    if (sentinel && command === 'sentinel') return sentinel.command(words);
    if (sentinel && command === 'info') return this.#info(words, { Sentinel: () => sentinel.info });
    if (command === 'role') return sentinel?.role ?? this.#replication().role;
    if (sentinel && /^(?:acl|client|command|hello|p?subscribe|publish)$/.test(command))
      return unsimulatedReply([name, ...words]);
    if (sentinel || command === 'sentinel')
      return {
        error: `ERR unknown command '${name}', with args beginning with: ${words.map((word) => `'${word}' `).join('')}`,
      };
    if (command === 'config') return this.#settings(words);
    // The simulation doesn't forward published messages between cluster nodes.
    if (command === 'publish' || (/^p?subscribe$/.test(command) && !this.#cluster))
      return this.#publish(command, words) ?? unsimulatedReply([name, ...words]);
    if (command === 'lastsave') return this.files.saved;
    if (command === 'replconf') return this.#greet(words, client);
    const cluster = this.#cluster;
    if (command === 'cluster') return this.#askCluster(words);
    const follows = /^(?:replica|slave)of$/.test(command);
    if (cluster && follows) return { error: 'ERR REPLICAOF not allowed in cluster mode.' };
    if (cluster && command === 'select' && words[0] !== '0')
      return { error: 'ERR SELECT is not allowed in cluster mode' };
    if (follows && words.length === 2) {
      this.files.note(masterFile, /^no one$/i.test(words.join(' ')) ? '' : words.join(' '));
      this.#connect();
      return ok;
    }
    const elsewhere = cluster?.redirection(commandKeys(command, words));
    if (elsewhere) return elsewhere;
    if (
      this.#master &&
      !readOnlyCommands.test(command) &&
      (commandKeys(command, words).length > 0 || command.startsWith('flush'))
    )
      return { error: "READONLY You can't write against a read only replica." };
    this.#copy();
    const before = this.files.read();
    if (command === 'sync') return redisFileMagic + before;
    // Keys in databases other than 0 are stored with the database number as a prefix.
    const own = Number(headers.database ?? 0) === 0 ? '' : `\0${headers.database}\0`;
    const isOwn = ([key]: readonly [string, Entry]) => (own === '' ? !key.startsWith('\0') : key.startsWith(own));
    const named = commandKeys(command, words).map((key) => own + key);
    const all = this.#keys.entriesIn(before, sim.now, named.length > 0 ? named : undefined);
    const data = new Map(all.filter(isOwn).map(([key, entry]) => [key.slice(own.length), entry]));
    if (command === 'info')
      return this.#info(words, {
        Clients: () => ['connected_clients:1', 'blocked_clients:0'],
        Memory: () => memory(before, this.#settings(['get', 'maxmemory*'])),
        Persistence: () => persistence(this.files.saved, this.#setting('appendonly') === 'yes'),
        Replication: () => this.#replication().lines,
        Cluster: () => [`cluster_enabled:${Number(cluster !== undefined)}`],
        Keyspace: () => keyspace(all),
      });
    const value = runRedisCommand(command, words, data, sim.now);
    if (/^[lr]push$/.test(command)) notifyPush(sim);
    const old = (command === 'flushall' ? all : all.filter(isOwn)).map(([key]) => key);
    const entries = new Map([...data].map(([key, one]) => [own + key, one]));
    const after = readOnlyCommands.test(command) ? before : this.#keys.textWith(old, entries, sim.now);
    try {
      if (after !== before) this.files.write(after);
      if (/^(?:bg)?save$|^flushall$/.test(command)) this.files.save(after);
    } catch {
      return unwritable;
    }
    if (after !== before) this.#feed();
    return value === undefined ? unsimulatedReply([name, ...words]) : value;
  }

  /** Runs a `CLUSTER` subcommand, and updates the replicas if it moved keys. */
  #askCluster(words: readonly string[]): Reply {
    const cluster = this.#cluster;
    if (!cluster) return { error: 'ERR This instance has cluster support disabled' };
    const before = this.files.read();
    try {
      const reply = cluster.command(words, before === '{}');
      if (this.files.read() !== before) this.#feed();
      return reply;
    } catch {
      return unwritable;
    }
  }

  /** Runs a pub/sub command. Subscribers on replicas also receive a message, but aren't counted in the reply. */
  #publish(command: string, words: readonly string[]): Reply | undefined {
    if (command === 'publish')
      for (const [, host, port] of this.#replicas) this.#ask(host, port, ['replconf', command, ...words]);
    return words.length > 0 ? this.#channels.command(command, words) : undefined;
  }

  #info([asked = 'all']: readonly string[], own: Readonly<Record<string, () => readonly string[]>>): Reply {
    const { sim, processes } = this.process;
    const up = Math.floor((sim.now - (processes.get(1)?.started ?? sim.now)) / second);
    const Server = () => [
      `redis_version:${this.process.env.get('REDIS_VERSION') ?? '7.4.3'}`,
      `redis_mode:${this.#mode}`,
      'os:Linux 6.1.0 x86_64',
      'arch_bits:64',
      'process_id:1',
      `tcp_port:${this.#setting('port')}`,
      `uptime_in_seconds:${up}`,
      `uptime_in_days:${Math.floor(up / 86_400)}`,
    ];
    const sections = Object.entries({ Server, ...own })
      .filter(([name]) => [name.toLowerCase(), 'all', 'default', 'everything'].includes(asked.toLowerCase()))
      .map(([name, lines]) => `${[`# ${name}`, ...lines()].join('\r\n')}\r\n`);
    return sections.join('\r\n') || unsimulatedReply(['INFO', asked]);
  }

  /** Runs `SHUTDOWN` by sending SIGTERM to the server's process, which makes it save. */
  #shutDown(manner: string | undefined): Reply {
    const { processes, sim } = this.process;
    if (manner === 'save') this.files.save(this.files.read());
    if (manner === 'nosave') this.files.end(false);
    const own =
      processes.list().findLast(({ argv }) => /(?:redis|valkey)-server/.test(argv[0] ?? '')) ?? processes.get(1);
    sim.at(sim.now, () => own?.signal(15));
    return { state: '' };
  }
}

/** Returns the persistence section of `INFO`. Simulated saves finish instantly. */
const persistence = (saved: number, appends: boolean): string[] => [
  'loading:0',
  'rdb_bgsave_in_progress:0',
  `rdb_last_save_time:${saved}`,
  'rdb_last_bgsave_status:ok',
  `aof_enabled:${Number(appends)}`,
  'aof_rewrite_in_progress:0',
];

/** Returns the memory section of `INFO`. An empty server uses about a megabyte. */
function memory(data: string, settings: Reply): string[] {
  const used = 1_048_576 + 2 * data.length;
  const [, most = 0, , policy = 'noeviction'] = Array.isArray(settings) ? settings : [];
  const size = (name: string, bytes: number) => [
    `${name}:${bytes}`,
    `${name}_human:${bytes === 0 ? '0B' : bytes < 2 ** 30 ? `${(bytes / 2 ** 20).toFixed(2)}M` : `${(bytes / 2 ** 30).toFixed(2)}G`}`,
  ];
  return [...size('used_memory', used), ...size('maxmemory', Number(most)), `maxmemory_policy:${policy}`];
}

function keyspace(all: readonly (readonly [string, Entry])[]): string[] {
  return Array.from({ length: 16 }, (_, number) => {
    const own = all.filter(([key]) => Number(key.startsWith('\0') ? key.split('\0')[1] : 0) === number);
    const expires = own.filter(([, { until }]) => until !== undefined).length;
    return own.length > 0 ? `db${number}:keys=${own.length},expires=${expires},avg_ttl=0` : [];
  }).flat();
}
