import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import type { HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json, parsePath, unknownApi } from '../../../../simulation/daemon/guests/http';
import type { Fields } from '../../../../simulation/daemon/guests/json-file';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import type { ToolReply } from '../../../../simulation/daemon/guests/tools';
import { toolAnswer, toolRequest } from '../../../../simulation/daemon/guests/tools';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { second, timestamp } from '../../../../simulation/runtime';
import type { HttpRequest, Process, Wait } from '../../../../simulation/unix';
import { base64, hostAddresses, sleep } from '../../../../simulation/unix';
import { isAddress } from '../../../../simulation/unix/programs/dns/dns-client';
import type { Member } from './members';
import {
  askAgent,
  consulNodeId,
  consulTable,
  joinTargets,
  membersText,
  otherConsulMembers,
  ownConsulMember,
  votersOf,
} from './members';
import { goFlags, hasUi, joinNames, lacksConsulServers } from './settings';

/** Matches the API paths that a real Consul agent serves. */
const realPaths =
  /^\/v1\/(?:acl|agent\/(?:check|connect|force-leave|health|host|join|leave|maintenance|members|metrics|monitor|reload|self|service|token|version)|catalog\/(?:connect|datacenters|(?:de)?register|gateway-services|node|service)|config|connect|coordinate|discovery-chain|event|(?:ex|im)ported-services|health\/(?:checks|connect|ingress|node|service|state)|internal|operator|peering|query|session|snapshot|status\/(?:leader|peers)|txn)/;

interface Pair {
  readonly value: string;
  readonly flags: number;
  readonly createIndex: number;
  readonly modifyIndex: number;
}

const file = '/consul/data/kv.json';
/** The maximum size of a value, in bytes. */
const largest = 512 * 1024;

/** The HTTP method that simulated agents use to exchange their state. */
const sharing = 'PEER';

const raftAddress = ({ Address }: Member): string => `${Address}:8300`;

/** Imitates the HTTP API of Consul's key-value store, as far as proxies need it (TALK-17). */
export class Consul implements Server {
  readonly #pairs = new Map<string, Pair>();
  /** The time at which each key was last written or deleted. When agents exchange state, the newer change wins. */
  readonly #changed = new Map<string, number>();
  /** The addresses of the agents that this agent has joined, or that have joined it. */
  readonly #peers = new Set<string>();
  /** The largest number of servers that the cluster has had at the same time. */
  #servers = 0;
  #index = 1;
  /** True once the agent has logged the election of a leader. */
  #isLed: boolean;

  /** With `-dev`, the agent keeps everything in memory. Otherwise it loads its data from its volume. */
  constructor(
    private readonly process: Process,
    known?: unknown,
  ) {
    const kept = known === undefined && !this.#inMemory ? process.fs.read(file) : undefined;
    // Earlier Swarmscope releases stored only the array of key-value pairs.
    const state = fieldsOf(known ?? parseObjectOrEmpty(kept?.startsWith('[') ? `{"pairs":${kept}}` : kept));
    this.#index = Number(state.index) || 1;
    this.#isLed = known !== undefined && state.isLed !== false;
    this.#take(state);
  }

  get state(): Fields {
    const pairs = [...this.#changed].map(([key, time]) => [key, this.#pairs.get(key) ?? null, time]);
    return { index: this.#index, pairs, peers: [...this.#peers], servers: this.#servers, isLed: this.#isLed };
  }

  /** Joins the agents named in the flags, retrying for up to five minutes. */
  *work(): Generator<Wait, undefined, void> {
    this.#logLeader();
    if (joinNames(this.process).length === 0) return;
    for (let turn = 0; turn < 150 && this.#share() === 0; turn++) yield sleep(this.process.sim, 2 * second);
  }

  /** Exchanges keys and addresses with the other agents. Returns the number of agents that respond. */
  #share(others = this.#others): number {
    const { process } = this;
    if (others.size === 0) return 0;
    const self = ownConsulMember(process);
    const peers = [self.Address, ...(process.sandbox?.endpoints.map((one) => stripPrefixLength(one.address)) ?? [])];
    this.#servers = Math.max(this.#servers, [self, ...others.values()].filter(({ Server }) => Server).length);
    for (const address of others.keys()) {
      const answer = askAgent(process, address, sharing, '/', JSON.stringify({ ...this.state, peers }));
      this.#take({ ...parseObjectOrEmpty(answer), peers: [address] });
    }
    this.#save();
    this.#logLeader();
    return others.size;
  }

  #logLeader(): void {
    const [leader] = this.#isLed ? [] : this.#voters;
    if (!leader) return;
    this.#isLed = true;
    const start = `${timestamp(this.process.sim.now).slice(0, 23)}Z [INFO]  agent`;
    this.process.stdout(`${start}.server: New leader elected: payload=${leader.Node}\n${start}: Synced node info\n`);
  }

  get #others(): ReadonlyMap<string, Member> {
    return otherConsulMembers(this.process, [...this.#peers, ...joinTargets(this.process)]);
  }

  get #members(): readonly Member[] {
    return [ownConsulMember(this.process), ...this.#others.values()].sort((a, b) => (a.Node < b.Node ? -1 : 1));
  }

  get #voters(): readonly Member[] {
    return votersOf(this.process, this.#members, this.#servers);
  }

  /** Merges the addresses and the newer keys from a stored state or from another agent. */
  #take({ pairs, peers, servers }: Fields): void {
    for (const address of arrayOrEmpty(peers).map(jsonScalarText)) if (isAddress(address)) this.#peers.add(address);
    this.#servers = Math.max(this.#servers, Number(jsonScalarText(servers)) || 0);
    for (const [name, given, at] of arrayOrEmpty(pairs).map(arrayOrEmpty)) {
      const [key, time] = [jsonScalarText(name), Number(jsonScalarText(at)) || 0];
      if (time <= (this.#changed.get(key) ?? -1)) continue;
      const pair = given ? pairOf(fieldsOf(given)) : undefined;
      this.#set(key, pair, time);
      this.#index = Math.max(this.#index, pair?.modifyIndex ?? 0);
    }
  }

  #set(key: string, pair?: Pair, time = Math.max(this.process.sim.now, (this.#changed.get(key) ?? 0) + 1)): void {
    this.#changed.set(key, time);
    if (pair) this.#pairs.set(key, pair);
    else this.#pairs.delete(key);
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const argv = toolRequest(request);
    const { path, query } = parsePath(request.path);
    const isOfServers = /^(?:kv|catalog)\b(?!.*(?:stale|datacenters))/.test(
      argv?.slice(1).join(' ') ?? request.path.slice(4),
    );
    if (isOfServers) this.#share();
    if (isOfServers && lacksConsulServers(this.process, this.#servers) && this.#voters.length === 0) {
      const err = 'Error querying Consul agent: Unexpected response code: 500 (No cluster leader)\n';
      return argv ? toolAnswer({ err, code: 1 }) : { status: 500, body: 'No cluster leader' };
    }
    if (argv) return toolAnswer(this.#tool(argv.slice(1)));
    if (path.startsWith('/v1/kv/')) return this.#keyValue(path.slice('/v1/kv/'.length), query, request);
    if (request.method === sharing) {
      this.#take(parseObjectOrEmpty(request.body));
      this.#save();
      this.#logLeader();
      return json(200, this.state);
    }
    const other = realPaths.test(path) ? unknownApi : { status: 404, body: '' };
    if (!/^(?:GET|HEAD)$/.test(request.method)) return other;
    switch (path) {
      case '/v1/status/leader':
        return json(200, this.#voters.map(raftAddress)[0] ?? '');
      case '/v1/status/peers':
        return json(200, this.#voters.map(raftAddress));
      case '/v1/catalog/datacenters':
        return json(200, [ownConsulMember(this.process).Datacenter]);
      case '/v1/catalog/services':
        return json(200, { consul: [] });
      case '/v1/catalog/nodes':
        return json(
          200,
          this.#members.map((one) => ({ ID: consulNodeId(one), ...one })),
        );
      case '/v1/agent/members':
        return json(
          200,
          this.#members.map(({ Node, Address }) => ({ Name: Node, Addr: Address, Port: 8_301, Status: 1 })),
        );
      case '/v1/agent/self': {
        const member = ownConsulMember(this.process);
        const { Datacenter, Node, Server } = member;
        return json(200, {
          Config: { Datacenter, NodeName: Node, Server },
          Member: { Name: Node, ...member },
          Peers: [...this.#peers],
        });
      }
      case '/':
      case '/ui':
        return { status: 301, headers: { location: '/ui/' }, body: '<a href="/ui/">Moved Permanently</a>.\n\n' };
      default:
        if (!path.startsWith('/ui/') || !hasUi(this.process)) return other;
        return { status: 200, headers: { 'content-type': 'text/html' }, body: '<title>Consul by HashiCorp</title>\n' };
    }
  }

  /** Runs a command such as `consul members` or `consul kv get KEY`. */
  #tool([command = '', action = '', ...words]: readonly string[]): ToolReply {
    const { flags, operands } = goFlags(words);
    const [key = '', value = ''] = operands;
    const path = key.replace(/^\//, '');
    const error = (text: string): ToolReply => ({ err: `${text}\n`, code: 1 });
    switch (`${command} ${command === 'kv' || command === 'operator' || command === 'catalog' ? action : ''}`.trim()) {
      case 'members': {
        const status = goFlags([action, ...words]).flags.get('status') ?? 'alive';
        return /alive|\*/.test(status) ? { out: membersText(this.process, this.#members) } : { code: 2 };
      }
      case 'reload':
        return { out: 'Configuration reload triggered\n' };
      case 'version':
        return { out: `Consul v${ownConsulMember(this.process).Build}\n` };
      case 'leave':
        return { out: 'Graceful leave complete\n', err: 'consul leave: the simulated agent goes on\n' };
      case 'join': {
        const names = goFlags([action, ...words]).operands;
        const addresses = names.flatMap((name) => hostAddresses(this.process, name.split(':')[0]!));
        const count = addresses.filter((address) => askAgent(this.process, address, 'GET', '/v1/agent/self')).length;
        this.#share(otherConsulMembers(this.process, addresses));
        if (count === 0) return error('Failed to join any nodes.');
        return { out: `Successfully joined cluster by contacting ${count} nodes.\n` };
      }
      case 'catalog datacenters':
        return { out: `${ownConsulMember(this.process).Datacenter}\n` };
      case 'catalog nodes': {
        const rows = this.#members.map((one) => [one.Node, consulNodeId(one).slice(0, 8), one.Address, one.Datacenter]);
        return { out: consulTable([['Node', 'ID', 'Address', 'DC'], ...rows]) };
      }
      case 'operator raft': {
        if (key !== 'list-peers')
          return error(`consul operator raft ${key}: the simulated agent doesn't know this command`);
        const stateAt = (at: number) => [at === 0 ? 'leader' : 'follower', 'true', '3'];
        const rows = this.#voters.map((one, at) => [one.Node, consulNodeId(one), raftAddress(one), ...stateAt(at)]);
        if (rows.length === 0) return error('Error getting peers: Unexpected response code: 500 (No cluster leader)');
        return { out: consulTable([['Node', 'ID', 'Address', 'State', 'Voter', 'RaftProtocol'], ...rows]) };
      }
      case 'info': {
        const { Node, Server, Build } = ownConsulMember(this.process);
        const members = this.#members;
        const { 0: leader, length: count } = votersOf(this.process, members, this.#servers);
        const ofServer = `\tleader = ${leader?.Node === Node}\n\tleader_addr = ${leader ? raftAddress(leader) : ''}\n`;
        const role = `${Server ? ofServer : `\tknown_servers = ${count}\n`}\tserver = ${Server}\n`;
        const state = leader?.Node === Node ? 'Leader' : 'Follower';
        const raft = Server ? `raft:\n\tnum_peers = ${Math.max(0, count - 1)}\n\tstate = ${state}\n` : '';
        return {
          out: `build:\n\tversion = ${Build}\nconsul:\n${role}${raft}serf_lan:\n\tmembers = ${members.length}\n`,
        };
      }
      case 'catalog services':
        return { out: 'consul\n' };
      case 'kv put':
        if (key === '') return error('Error! Missing KEY argument');
        if (key[0] === '/')
          return error(`Error! Failed writing data: Invalid key. Key must not begin with a '/': ${key}`);
        if (flags.has('cas')) flags.set('cas', flags.get('modify-index') ?? '0');
        if (!this.#write(key, flags, value)) return error(`Error! Did not write to ${key}: CAS failed`);
        return { out: `Success! Data written to: ${key}\n` };
      case 'kv delete':
        if (key === '' && !flags.has('recurse')) return error('Error! Missing KEY argument');
        for (const name of flags.has('recurse') ? this.#below(path) : [path]) this.#set(name);
        this.#keep();
        return { out: `Success! Deleted key${flags.has('recurse') ? 's with prefix' : ''}: ${path}\n` };
      case 'kv get': {
        const lines = (list: readonly string[]) => ({ out: list.map((line) => `${line}\n`).join('') });
        const text = (name: string): string => this.#pairs.get(name)!.value;
        if (flags.has('keys')) return lines(this.#below(path, flags.get('separator') ?? '/'));
        if (flags.has('recurse')) return lines(this.#below(path).map((name) => `${name}:${text(name)}`));
        if (!this.#pairs.has(path))
          return error(key ? `Error! No key exists at: ${path}` : 'Error! Missing KEY argument');
        const err = flags.has('detailed') ? "consul kv get: the simulated agent doesn't know -detailed\n" : '';
        return { ...lines([text(path)]), err };
      }
      default:
        return error(`consul ${command}: the simulated agent doesn't know this command`);
    }
  }

  #keyValue(key: string, query: ReadonlyMap<string, string>, { method, body }: HttpRequest): HttpReply {
    switch (method) {
      case 'GET':
        return this.#read(key, query);
      case 'PUT':
      case 'POST':
        if (key === '') return { status: 400, body: 'Missing key name' };
        if (body.length > largest) return { status: 413, body: `Value exceeds ${largest} byte limit` };
        return json(200, this.#write(key, query, body));
      case 'DELETE':
        for (const name of query.has('recurse') ? this.#below(key) : [key]) this.#set(name);
        this.#index++;
        this.#keep();
        return json(200, true);
      default:
        return { status: 405, body: `method ${method} not allowed` };
    }
  }

  #read(key: string, query: ReadonlyMap<string, string>): HttpReply {
    const names = query.has('recurse') || query.has('keys') ? this.#below(key) : this.#pairs.has(key) ? [key] : [];
    if (names.length === 0) return { status: 404, headers: this.#headers(), body: '' };
    if (query.has('keys')) return { ...json(200, this.#below(key, query.get('separator'))), headers: this.#headers() };
    if (query.has('raw')) return { status: 200, headers: this.#headers(), body: this.#pairs.get(names[0]!)!.value };
    const pairs = names.map((name) => {
      const { value, flags, createIndex, modifyIndex } = this.#pairs.get(name)!;
      return {
        LockIndex: 0,
        Key: name,
        Flags: flags,
        Value: base64(value) || null,
        CreateIndex: createIndex,
        ModifyIndex: modifyIndex,
      };
    });
    return { ...json(200, pairs), headers: this.#headers() };
  }

  /** Writes a key. With `cas`, writes only if the key's modify index equals that value; `cas=0` requires a new key. */
  #write(key: string, query: ReadonlyMap<string, string>, value: string): boolean {
    const old = this.#pairs.get(key);
    const expected = query.get('cas');
    if (expected !== undefined && Number(expected) !== (old?.modifyIndex ?? 0)) return false;
    const modifyIndex = ++this.#index;
    this.#set(key, {
      value,
      flags: Number(query.get('flags') ?? 0) || 0,
      createIndex: old?.createIndex ?? modifyIndex,
      modifyIndex,
    });
    this.#keep();
    return true;
  }

  /** Returns the keys that start with a prefix, each cut after the first `separator` that follows the prefix. */
  #below(prefix: string, separator = ''): string[] {
    const keys = [...this.#pairs.keys()].filter((key) => key.startsWith(prefix));
    const cut = (key: string) => (separator && key.slice(0, key.indexOf(separator, prefix.length) + 1)) || key;
    return [...new Set(keys.map(cut))].sort();
  }

  #headers(): Readonly<Record<string, string>> {
    return {
      'content-type': 'application/json',
      'x-consul-index': String(this.#index),
      'x-consul-knownleader': 'true',
    };
  }

  get #inMemory(): boolean {
    return this.process.argv.includes('-dev');
  }

  /** Saves a change and sends it to the other agents. */
  #keep(): void {
    if (this.#share() === 0) this.#save();
  }

  #save(): void {
    if (!this.#inMemory) this.process.fs.write(file, JSON.stringify(this.state));
  }
}

function pairOf({ value, flags, createIndex, modifyIndex }: Fields): Pair {
  const number = (given: unknown) => Number(jsonScalarText(given)) || 0;
  return {
    value: jsonScalarText(value),
    flags: number(flags),
    createIndex: number(createIndex),
    modifyIndex: number(modifyIndex),
  };
}
