import { stripPrefixLength } from '../../../../simulation/network/address';
import { cidrsOverlap } from '../../../../simulation/network/ipam';
import { millisecond } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { hostAddresses, isAddress } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';
import { newRedisId } from './cluster';
import { ok, parseRedisJson, unsimulatedReply } from './data';
import type { RedisFiles } from './files';
import { settingsFileOf } from './files';
import type { Reply } from './reply';
import { askRedis, errorOf } from './reply';

/** The file for a sentinel's state, kept on disk so that a saved swarm includes it. */
const stateFile = '/tmp/.sentinel';

/** A monitored master with its replicas and the other sentinels. Servers are given as `ADDRESS:PORT`. */
interface Group {
  master: string;
  /** The failover counter. The sentinel with the highest epoch knows the current master. */
  epoch: number;
  replicas: string[];
  /** The addresses of the other sentinels, keyed by ID. */
  others: Record<string, string>;
}

const logLine = ({ sim }: Process, text: string) =>
  `1:X ${formattedTime(sim.now, '%d %b %Y %H:%M:%S.%3N')} # ${text}\n`;
const partsOf = (place: string) => place.split(':') as [host: string, port: string];

/**
 * Imitates Redis Sentinel. It discovers replicas and other sentinels through the master, and promotes a replica when a
 * quorum finds the master down.
 */
export class RedisSentinel {
  readonly #id: string;
  readonly #groups: Record<string, Group>;
  /** The time of each master's last response. */
  readonly #seen = new Map<string, number>();
  #turn = 0;

  /** `lines` holds the arguments of each `sentinel` line in the configuration file. */
  constructor(
    private readonly process: Process,
    private readonly lines: readonly (readonly string[])[],
    private readonly setting: (name: string) => string,
    private readonly files: RedisFiles,
  ) {
    const stored = parseRedisJson<unknown>(process.fs.read(stateFile));
    const isOwn = stored.host === process.hostname;
    this.#id = isOwn ? String(stored.id) : newRedisId(process);
    this.#groups = isOwn ? Object(stored.groups) : {};
    this.#begin();
  }

  /** Starts monitoring each configured master whose host name resolves. */
  #begin(): void {
    for (const [word, name = '', host = '', port] of this.lines) {
      if (word !== 'monitor' || this.#seen.has(name)) continue;
      const address = this.#value('announce-hostnames') === 'yes' ? host : this.#find(host);
      if (address) this.#groups[name] ??= { master: `${address}:${port}`, epoch: 0, replicas: [], others: {} };
      if (this.#groups[name]) this.#seen.set(name, this.process.sim.now);
    }
  }

  #find(host: string): string | undefined {
    return hostAddresses(this.process, host)[0];
  }

  /**
   * Returns this sentinel's own address on a Redis server's network, or an empty string if it has none. The server
   * can't see that address through a service's load balancer.
   */
  #addressTowards(place: string): string {
    const address = this.#find(partsOf(place)[0]);
    const own =
      address &&
      this.process.sandbox?.endpoints.find((one) => one.address && cidrsOverlap(one.address, `${address}/32`));
    return own ? stripPrefixLength(own.address) : '';
  }

  /** Returns the last argument of a configuration line such as `sentinel auth-pass NAME VALUE`. */
  #value(key: string, name?: string): string | undefined {
    return this.lines.findLast((words) => words[0] === key && (name === undefined || words[1] === name))?.at(-1);
  }

  #send(place: string, authorization: string, words: readonly string[]): Reply | undefined {
    const [host, port] = partsOf(place);
    const address = this.#find(host);
    const reply = address && askRedis(this.process, address, Number(port), words, { authorization });
    return errorOf(reply) ? undefined : reply;
  }

  #ask(name: string, place: string, ...words: readonly string[]): Reply | undefined {
    return this.#send(place, this.#value('auth-pass', name) ?? '', words);
  }

  /** Queries the other sentinels, and returns the replies of those that respond. */
  #askOthers(name: string, ...words: readonly string[]): Reply[] {
    const replies = Object.entries(this.#groups[name]!.others).map(([id, place]) =>
      this.#send(place, this.setting('requirepass'), ['sentinel', 'peer', name, id, ...words]),
    );
    return replies.filter((reply) => reply !== undefined && reply !== null);
  }

  #patience(name: string): number {
    return Number(this.#value('down-after-milliseconds', name) ?? 30_000);
  }

  #isDown(name: string): boolean {
    const { now } = this.process.sim;
    if (this.#ask(name, this.#groups[name]!.master, 'ping')) this.#seen.set(name, now);
    return now - this.#seen.get(name)! > this.#patience(name) * millisecond;
  }

  #isAgreed(name: string): boolean {
    const quorum = Number(this.#value('monitor', name));
    return this.#isDown(name) && 1 + this.#askOthers(name).filter((isDown) => isDown === 1).length >= quorum;
  }

  #hasMajority(name: string): boolean {
    return 2 * (1 + this.#askOthers(name).length) > 1 + Object.keys(this.#groups[name]!.others).length;
  }

  /** Checks each master and fails over if needed. Called once per second. */
  watch(): void {
    this.#begin();
    for (const name of this.#seen.keys()) {
      if (this.#turn < 10 || this.#turn % 10 === 0) this.#survey(name);
      if (this.#isAgreed(name) && this.#hasMajority(name)) this.#failOver(name);
    }
    this.#turn++;
  }

  /** Discovers replicas and sentinels, and makes each server that has come back follow the current master. */
  #survey(name: string): void {
    const group = this.#groups[name]!;
    for (const place of [group.master, ...group.replicas]) {
      const own = [
        this.#value('announce-ip') ?? this.#addressTowards(place),
        this.#value('announce-port') ?? this.setting('port'),
      ];
      const hellos = this.#ask(
        name,
        place,
        'replconf',
        'hello',
        ...own,
        name,
        this.#id,
        group.master,
        `${group.epoch}`,
      );
      for (const [at = '', about, id = '', master = '', epoch] of Array.isArray(hellos) ? (hellos as string[][]) : []) {
        if (about !== name || id === this.#id) continue;
        group.others = Object.fromEntries([...Object.entries(group.others).filter(([, one]) => one !== at), [id, at]]);
        this.#switch(name, master, Number(epoch));
      }
    }
    const role = this.#ask(name, group.master, 'role');
    if (Array.isArray(role) && role[0] === 'master') {
      const found = (role[2] as string[][]).map(([host, port]) => `${host}:${port}`);
      group.replicas = [...new Set([...group.replicas, ...found])];
      for (const place of group.epoch > 0 ? group.replicas : [])
        if (!found.includes(place)) this.#ask(name, place, 'replicaof', ...partsOf(group.master));
    }
    this.files.note(stateFile, JSON.stringify({ host: this.process.hostname, id: this.#id, groups: this.#groups }));
  }

  #switch(name: string, master: string, epoch: number): void {
    const group = this.#groups[name]!;
    if (!(epoch > group.epoch)) return;
    const replicas = [...group.replicas, group.master].filter((place) => place !== master);
    const places = [group.master, master].flatMap(partsOf).join(' ');
    this.process.stdout(logLine(this.process, `+switch-master ${name} ${places}`));
    Object.assign(group, { master, epoch, replicas });
    this.#seen.set(name, this.process.sim.now);
  }

  /** Promotes the best replica. Returns false if no eligible replica responds. */
  #failOver(name: string): boolean {
    const group = this.#groups[name]!;
    const [best] = group.replicas
      .map((place) => ({ place, rank: Number(this.#info(name, place)?.slave_priority) }))
      .filter(({ rank }) => rank > 0)
      .sort((a, b) => a.rank - b.rank);
    if (!best || !this.#ask(name, best.place, 'replicaof', 'no', 'one')) return false;
    this.#switch(name, best.place, group.epoch + 1);
    this.#askOthers(name, group.master, `${group.epoch}`);
    this.#survey(name);
    return true;
  }

  #info(name: string, place: string): Readonly<Record<string, string>> | undefined {
    const text = this.#ask(name, place, 'info', 'replication');
    return typeof text === 'string' ? Object.fromEntries(text.split('\r\n').map((line) => line.split(':'))) : undefined;
  }

  #flags(name: string): string {
    const isLinked = this.#ask(name, this.#groups[name]!.master, 'ping');
    const flags = [this.#isDown(name) && 's_down', this.#isAgreed(name) && 'o_down', 'master'];
    return [...flags, !isLinked && 'disconnected'].filter(Boolean).join();
  }

  #describe(name: string, place: string, facts: Readonly<Record<string, string | number | undefined>>): Reply {
    const [ip, port] = partsOf(place);
    return Object.entries({ name, ip, port, ...facts }).flatMap(([key, value]) => [key, String(value ?? '?')]);
  }

  #master(name: string): Reply {
    const { master, epoch, replicas, others } = this.#groups[name]!;
    return this.#describe(name, master, {
      flags: this.#flags(name),
      'down-after-milliseconds': this.#patience(name),
      'role-reported': 'master',
      'config-epoch': epoch,
      'num-slaves': replicas.length,
      'num-other-sentinels': Object.keys(others).length,
      quorum: this.#value('monitor', name),
      'failover-timeout': this.#value('failover-timeout', name) ?? 180_000,
      'parallel-syncs': this.#value('parallel-syncs', name) ?? 1,
    });
  }

  /** The lines of the sentinel section of `INFO`. */
  get info(): string[] {
    const lines = Object.entries(this.#groups).map(([name, group], index) => {
      this.#survey(name);
      const status = this.#isAgreed(name) ? 'odown' : this.#isDown(name) ? 'sdown' : 'ok';
      return `master${index}:name=${name},status=${status},address=${group.master},slaves=${group.replicas.length},sentinels=${Object.keys(group.others).length + 1}`;
    });
    const idle = ['tilt', 'running_scripts', 'scripts_queue_length', 'simulate_failure_flags'];
    return [`sentinel_masters:${lines.length}`, ...idle.map((name) => `sentinel_${name}:0`), ...lines];
  }

  get role(): Reply {
    return ['sentinel', Object.keys(this.#groups)];
  }

  /**
   * Runs a `SENTINEL` subcommand. With `peer`, another sentinel asks whether the master is down or announces a
   * failover.
   */
  command(words: readonly string[]): Reply {
    const [given = '', name = '', id, master = '', epoch] = words;
    const action = given.toLowerCase();
    const names = Object.keys(this.#groups);
    const group = names.includes(name) ? this.#groups[name] : undefined;
    if (action === 'peer') {
      if (!group || id !== this.#id) return null;
      this.#switch(name, master, Number(epoch));
      return Number(this.#isDown(name));
    }
    for (const one of names) this.#survey(one);
    if (action === 'myid') return this.#id;
    if (action === 'masters') return names.map((one) => this.#master(one));
    if (action === 'get-master-addr-by-name') return group ? partsOf(group.master) : null;
    if (action === 'reset') {
      const chosen = names.filter((one) => name === '*' || one === name);
      for (const one of chosen) Object.assign(this.#groups[one]!, { replicas: [], others: {} });
      return chosen.length;
    }
    if (!/^(?:master|replicas|slaves|sentinels|ckquorum|failover)$/.test(action))
      return unsimulatedReply(['SENTINEL', ...words]);
    if (!group) return { error: 'ERR No such master with that name' };
    if (action === 'master') return this.#master(name);
    if (action === 'failover')
      return this.#failOver(name) ? ok : { error: 'NOGOODSLAVE No suitable replica to promote' };
    if (action === 'sentinels')
      return Object.entries(group.others).map(([runid, place]) => {
        const isThere = this.#send(place, this.setting('requirepass'), ['ping']);
        return this.#describe(runid, place, { runid, flags: isThere ? 'sentinel' : 's_down,sentinel,disconnected' });
      });
    if (action === 'ckquorum') {
      const usable = 1 + this.#askOthers(name).length;
      const lacking = [
        usable < Number(this.#value('monitor', name)) && 'the specified quorum for this master',
        !this.#hasMajority(name) && 'the majority and authorize a failover',
      ].flatMap((what) => (what ? `Not enough available Sentinels to reach ${what}` : []));
      return lacking.length > 0
        ? { error: `NOQUORUM ${usable} usable Sentinels. ${lacking.join('. ')}` }
        : { state: `OK ${usable} usable Sentinels. Quorum and failover authorization can be reached` };
    }
    return group.replicas.map((place) => {
      const info = this.#info(name, place);
      return this.#describe(place, place, {
        flags: info ? 'slave' : 's_down,slave,disconnected',
        'role-reported': info?.role ?? 'slave',
        'master-link-status': info?.master_link_status === 'up' ? 'ok' : 'err',
        'master-host': info?.master_host,
        'master-port': info?.master_port ?? 0,
        'slave-priority': info?.slave_priority ?? 100,
      });
    });
  }
}

/**
 * Returns the error that keeps a sentinel from starting: a master's name doesn't resolve, `resolve-hostnames` is off,
 * or its configuration file is read-only.
 */
export function troubleOfSentinel(process: Process, lines: readonly (readonly string[])[]): string | undefined {
  const { argv, cwd, env, machine } = process;
  const version = env.get('REDIS_VERSION') ?? '7.4.3';
  const takesNames =
    /^(?:[345]|6\.0)\./.test(version) || lines.some((words) => words.join(' ') === 'resolve-hostnames yes');
  const wrong = lines.find(
    ([word, , host = '']) =>
      word === 'monitor' && !isAddress(host) && !(takesNames && hostAddresses(process, host).length > 0),
  );
  if (wrong)
    return `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\n>>> 'sentinel ${wrong.join(' ')}'\nCan't resolve instance hostname.\n`;
  const file = normalizePath(settingsFileOf(argv) ?? '', cwd);
  const isFixed =
    [...(machine?.given ?? [])].includes(file) ||
    machine?.mounts.some(({ target, readOnly }) => readOnly && `${file}/`.startsWith(`${target}/`));
  return isFixed && lines.length > 0
    ? logLine(process, `Sentinel config file ${file} is not writable: Read-only file system. Exiting...`)
    : undefined;
}
