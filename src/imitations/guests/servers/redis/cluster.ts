import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { stripPrefixLength } from '../../../../simulation/network/address';
import { cidrsOverlap } from '../../../../simulation/network/ipam';
import { millisecond } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { isAddress } from '../../../../simulation/unix';
import { ok, parseRedisJson, unsimulatedReply } from './data';
import type { RedisFiles } from './files';
import type { ClusterNode, Slots } from './nodes';
import { clusterNodeAddress, countSlots, nodeLine, readNodes, slotCount } from './nodes';
import type { Reply } from './reply';
import { askRedis } from './reply';

/** Returns a key's hash slot, from the CRC16 of the key or of its part in braces. */
function slotOf(key: string): number {
  let sum = 0;
  for (const byte of utf8ToBytes(/^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key)) {
    sum ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) sum = ((sum << 1) ^ (sum & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  return sum % slotCount;
}

const without = (slots: Slots, taken: Slots): Slots =>
  taken.reduce<Slots>(
    (left, [from, to]) =>
      left
        .flatMap(
          ([first, last]): Slots => [
            [first, Math.min(last, from - 1)],
            [Math.max(first, to + 1), last],
          ],
        )
        .filter(([first, last]) => first <= last),
    slots,
  );

const allSlots: Slots = [[0, slotCount - 1]];
const refusal = (text: string): Reply => ({ error: `ERR ${text}` });

/** Generates the ID of a Redis server that starts now. */
export const newRedisId = ({ hostname, sandbox, sim }: Process): string =>
  bytesToHex(sha1(utf8ToBytes(`${hostname} ${sandbox?.id} ${sim.now}`)));

/**
 * A node of a Redis Cluster. Nodes exchange node lists over their bus ports only when a client asks or something
 * changes. In between, only replicas are active: they watch their master.
 */
export class RedisCluster {
  readonly #nodes = new Map<string, ClusterNode>();
  readonly #self: ClusterNode;
  /**
   * The nodes removed by `CLUSTER FORGET`, each with the time in milliseconds until which gossip about it is ignored.
   */
  readonly #banned = new Map<string, number>();
  readonly #started: number;
  readonly #file: string;
  #gossiped = 0;
  readonly busPort: number;

  /** `changed` is called when this node gets a different master, or stops being a replica. */
  constructor(
    private readonly process: Process,
    private readonly setting: (name: string) => string,
    private readonly files: RedisFiles,
    private readonly changed: () => void,
  ) {
    const port = Number(setting('port'));
    this.busPort = Number(setting('cluster-port')) || port + 10_000;
    this.#started = this.#now;
    this.#file = files.placeOf(setting('cluster-config-file'));
    const stored = readNodes(process.fs.read(this.#file) ?? '');
    const [fresh] = readNodes(`${newRedisId(process)} :0@0 myself,master - 0 0 0 connected`);
    this.#self = stored.find(({ isSelf }) => isSelf) ?? fresh!;
    this.#self.host = setting('cluster-announce-ip') || this.#self.host;
    this.#self.port = Number(setting('cluster-announce-port')) || port;
    this.#self.bus = Number(setting('cluster-announce-bus-port')) || this.busPort;
    for (const node of [this.#self, ...stored]) this.#nodes.set(node.id, node);
    this.#save();
  }

  get #now(): number {
    return Math.floor(this.process.sim.now / millisecond);
  }

  get #all(): ClusterNode[] {
    return [...this.#nodes.values()];
  }

  get #owners(): ClusterNode[] {
    return this.#all.filter(({ slots }) => slots.length > 0);
  }

  get #epoch(): number {
    return Math.max(...this.#all.map(({ epoch }) => epoch));
  }

  get master(): ClusterNode | undefined {
    return this.#nodes.get(this.#self.master ?? '');
  }

  get replicas(): ClusterNode[] {
    return this.#all.filter(({ master }) => master === this.#self.id);
  }

  #isLost({ isLinked, seen }: ClusterNode): boolean {
    return !isLinked && this.#now - Math.max(seen, this.#started) > Number(this.setting('cluster-node-timeout'));
  }

  get #hasMajority(): boolean {
    return 2 * this.#owners.filter((one) => !this.#isLost(one)).length > this.#owners.length;
  }

  get #isUp(): boolean {
    const isCovered = countSlots(...this.#all.filter((one) => !this.#isLost(one))) === slotCount;
    return this.#hasMajority && (isCovered || this.setting('cluster-require-full-coverage') === 'no');
  }

  #ownerOf(slot: number): ClusterNode | undefined {
    return this.#all.find(({ slots }) => slots.some(([first, last]) => first <= slot && slot <= last));
  }

  #save(): void {
    const lines = this.#all.map((node) => nodeLine({ ...node, seen: 0 })).join('');
    this.files.note(this.#file, `${lines}vars currentEpoch ${this.#epoch} lastVoteEpoch 0\n`);
  }

  get #list(): string {
    return this.#all.map((node) => nodeLine(node)).join('');
  }

  /**
   * Sends a message to a cluster node's bus port, and returns the nodes that it knows, starting with itself. For a
   * `who` message, the node lists only itself.
   */
  #send({ host, bus }: Pick<ClusterNode, 'host' | 'bus'>, kind: 'who' | 'ping' | 'meet'): ClusterNode[] {
    const words = kind === 'who' ? [kind] : [kind, this.#list, host, this.setting('cluster-announce-ip')];
    const reply = askRedis(this.process, host, bus, words);
    return typeof reply === 'string' ? readNodes(reply) : [];
  }

  /**
   * Handles a bus message from another node. The sender's address comes from the connection unless the sender announces
   * one.
   */
  hear([kind, list = '', asked = '', announced]: readonly string[], client: string): Reply {
    if (kind === 'who') return nodeLine(this.#self);
    const told = readNodes(list);
    const [sender] = told;
    if (!sender || sender.id === this.#self.id) return this.#list;
    const host = announced || client;
    const isFriend = kind === 'meet' || told.some(({ id }) => id !== this.#self.id && this.#nodes.has(id));
    if (!isFriend || this.#isBanned(sender)) return this.#list;
    this.#locate(client, asked);
    if (this.#nodes.get(sender.id)?.host === host || this.#send({ ...sender, host }, 'who')[0]?.id === sender.id) {
      this.#learn(told, host);
      this.#save();
    }
    return this.#list;
  }

  /** Sets this node's address to the one that it has on the other node's network. */
  #locate(other: string, otherwise: string): void {
    const near = this.process.sandbox?.endpoints.find(({ address }) => address && cidrsOverlap(address, `${other}/32`));
    this.#self.host = this.setting('cluster-announce-ip') || (near ? stripPrefixLength(near.address) : otherwise);
  }

  #isBanned({ id }: ClusterNode): boolean {
    return (this.#banned.get(id) ?? 0) > this.#now;
  }

  /** Merges another node's list. Each node is the authority on itself; if two claim a slot, the higher epoch wins. */
  #learn([told, ...others]: readonly ClusterNode[], host: string): void {
    const self = this.#self;
    const sender = Object.assign(this.#nodes.get(told!.id) ?? {}, told!, { host, isSelf: false, seen: this.#now });
    this.#nodes.set(sender.id, sender);
    for (const other of others) {
      const known = this.#nodes.get(other.id);
      if (known) known.seen = Math.max(known.seen, other.seen);
      else if (other.isLinked && !this.#isBanned(other)) this.#nodes.set(other.id, { ...other, slots: [] });
    }
    const lead = this.master ?? self;
    const hadSlots = lead.slots.length > 0;
    if (!sender.master && !self.master && sender.epoch === self.epoch && self.id < sender.id)
      self.epoch = this.#epoch + 1;
    for (const other of this.#owners) {
      if (other === sender) continue;
      if (other.epoch < sender.epoch) other.slots = without(other.slots, sender.slots);
      else sender.slots = without(sender.slots, other.slots);
    }
    const heir = lead.master ?? (hadSlots && lead.slots.length === 0 && lead !== sender ? sender.id : undefined);
    if (heir && heir !== self.id && this.#nodes.has(heir)) this.#follow(heir);
  }

  #follow(master: string | undefined): void {
    this.#self.master = master;
    this.changed();
  }

  /** Exchanges node lists with all known nodes, including those discovered along the way. */
  gossip(): void {
    this.#gossiped = this.#now;
    const before = this.#self.master;
    for (const node of this.#nodes.values()) {
      if (node.isSelf) continue;
      const told = this.#send(node, 'ping');
      node.isLinked = told[0]?.id === node.id;
      if (node.isLinked) this.#learn(told, node.host);
      if (node.isLinked) this.#locate(node.host, this.#self.host);
    }
    this.#save();
    if (this.#self.master !== before) this.gossip();
  }

  /** Runs a replica's periodic check: it takes over if its master is lost and a majority of masters is reachable. */
  watch(): void {
    const { master } = this;
    if (!master) return;
    master.isLinked = this.#send(master, 'who')[0]?.id === master.id;
    if (master.isLinked) master.seen = this.#now;
    if (!this.#isLost(master) || master.slots.length === 0) return;
    this.gossip();
    const voters = this.#owners.filter(({ isLinked }) => isLinked).length;
    const mayLead = this.setting('cluster-replica-no-failover') !== 'yes' && 2 * voters > this.#owners.length;
    if (mayLead && this.master === master && this.#isLost(master)) this.#takeOver(master);
  }

  #takeOver(master: ClusterNode): void {
    Object.assign(this.#self, { slots: master.slots, epoch: this.#epoch + 1 });
    master.slots = [];
    this.#follow(undefined);
    this.gossip();
  }

  /** Returns an error such as `MOVED` if this node can't serve the keys, and otherwise undefined. */
  redirection(keys: readonly string[]): Reply | undefined {
    if (keys.length === 0) return undefined;
    if (this.#now - this.#gossiped >= 1_000) this.gossip();
    const [slot = 0, ...others] = keys.map(slotOf);
    const owner = this.#ownerOf(slot);
    if (!owner) return { error: 'CLUSTERDOWN Hash slot not served' };
    if (others.some((one) => one !== slot)) return { error: "CROSSSLOT Keys in request don't hash to the same slot" };
    if (!this.#isUp) return { error: 'CLUSTERDOWN The cluster is down' };
    return owner.isSelf ? undefined : { error: `MOVED ${slot} ${clusterNodeAddress(owner)}` };
  }

  /** Runs a `CLUSTER` subcommand. */
  command([name = '', ...words]: readonly string[], isEmpty: boolean): Reply {
    const action = name.toLowerCase();
    const needed = [/^(?:addslots|forget|keyslot|replicate|set-config-epoch)$/, /^(?:addslotsrange|meet)$/];
    if (words.length <= needed.findIndex((names) => names.test(action)))
      return refusal(`wrong number of arguments for 'cluster|${action}' command`);
    this.gossip();
    const reply = this.#tell(action, words) ?? this.#change(action, words, isEmpty);
    if (reply === ok) this.gossip();
    return reply ?? unsimulatedReply(['CLUSTER', name, ...words]);
  }

  #tell(action: string, [word = '']: readonly string[]): Reply | undefined {
    const failure = this.#hasMajority ? 'fail' : 'fail?';
    const epochOf = (node: ClusterNode) => (this.#nodes.get(node.master ?? '') ?? node).epoch;
    if (action === 'myid') return this.#self.id;
    if (action === 'keyslot') return slotOf(word);
    if (action === 'nodes')
      return this.#all
        .map((node) => nodeLine({ ...node, epoch: epochOf(node) }, this.#isLost(node) ? failure : undefined))
        .join('');
    if (action === 'slots')
      return this.#owners
        .flatMap((owner) => {
          const nodes = [owner, ...this.#all.filter((one) => one.master === owner.id && !this.#isLost(one))];
          return owner.slots.map((range) => [...range, ...nodes.map(({ host, port, id }) => [host, port, id, []])]);
        })
        .sort(([a], [b]) => Number(a) - Number(b));
    if (action !== 'info') return undefined;
    const assigned = countSlots(...this.#all);
    const lost = countSlots(...this.#all.filter((one) => this.#isLost(one)));
    const facts = {
      state: this.#isUp ? 'ok' : 'fail',
      slots_assigned: assigned,
      slots_ok: assigned - lost,
      slots_pfail: failure === 'fail' ? 0 : lost,
      slots_fail: failure === 'fail' ? lost : 0,
      known_nodes: this.#nodes.size,
      size: this.#owners.length,
      current_epoch: this.#epoch,
      my_epoch: epochOf(this.#self),
      stats_messages_sent: 0,
      stats_messages_received: 0,
    };
    return Object.entries(facts)
      .map(([name, value]) => `cluster_${name}:${value}\r\n`)
      .join('');
  }

  #change(action: string, words: readonly string[], isEmpty: boolean): Reply | undefined {
    const self = this.#self;
    const [word = '', port, bus = Number(port) + 10_000] = words;
    const named = this.#nodes.get(word);
    if (!named && /^(?:forget|replicate)$/.test(action)) return refusal(`Unknown node ${word}`);
    switch (action) {
      case 'meet': {
        if (!isAddress(word) || !(Number(port) > 0)) return refusal(`Invalid node address specified: ${word}:${port}`);
        const told = this.#send({ host: word, bus: Number(bus) }, 'meet');
        if (told[0] && told[0].id !== self.id) this.#learn(told, word);
        return ok;
      }
      case 'addslots':
      case 'addslotsrange':
        return this.#addSlots(words, action === 'addslots' ? 1 : 2);
      case 'set-config-epoch':
        if (this.#nodes.size > 1)
          return refusal('The user can assign a config epoch only when the node does not know any other node.');
        self.epoch = Math.max(0, Number.parseInt(word, 10) || 0);
        return ok;
      case 'replicate':
        if (named === self) return refusal("Can't replicate myself");
        if (named!.master) return refusal('I can only replicate a master, not a replica.');
        if (!self.master && (self.slots.length > 0 || !isEmpty))
          return refusal('To set a master the node must be empty and without assigned slots.');
        this.#follow(word);
        return ok;
      case 'forget':
        if (named === self) return refusal("I tried hard but I can't forget myself...");
        if (named === this.master) return refusal("Can't forget my master!");
        this.#nodes.delete(word);
        this.#banned.set(word, this.#now + 60_000);
        return ok;
      case 'failover':
        if (!this.master) return refusal('You should send CLUSTER FAILOVER to a replica');
        if (!this.master.isLinked && word === '')
          return refusal('Master is down or failed, please use CLUSTER FAILOVER FORCE');
        if (this.#hasMajority || /^takeover$/i.test(word)) this.#takeOver(this.master);
        return ok;
      // The real `rebalance` moves slots one by one. The simulated one moves them in bulk with `give-slots` and
      // `take-slots`.
      case 'give-slots':
        return this.#giveSlots(Number(word) || 0);
      case 'take-slots': {
        const reply = this.#addSlots(words.slice(1), 2, true);
        if (reply !== ok) return reply;
        self.epoch = this.#epoch + 1;
        this.files.write(JSON.stringify({ ...parseRedisJson(this.files.read()), ...parseRedisJson(word) }));
        return ok;
      }
      case 'reset':
        if (!self.master && !isEmpty) return refusal("CLUSTER RESET can't be called with master nodes containing keys");
        if (self.master) this.files.write('{}');
        Object.assign(self, { slots: [] }, /^hard$/i.test(word) && { id: newRedisId(this.process), epoch: 0 });
        this.#nodes.clear();
        this.#nodes.set(self.id, self);
        this.#follow(undefined);
        return ok;
      default:
        return undefined;
    }
  }

  /**
   * Removes and returns the keys of this node's first `count` slots, followed by the slot ranges. The node keeps the
   * slots until another claims them.
   */
  #giveSlots(count: number): Reply {
    let left = count;
    const given = this.#self.slots.flatMap(([first, last]): Slots => {
      const taken = Math.min(left, last - first + 1);
      left -= taken;
      return taken > 0 ? [[first, first + taken - 1]] : [];
    });
    const end = given.at(-1)?.[1] ?? -1;
    const all = Object.entries(parseRedisJson(this.files.read()));
    const part = (goes: boolean) =>
      JSON.stringify(Object.fromEntries(all.filter(([key]) => slotOf(key) <= end === goes)));
    this.files.write(part(false));
    return [part(true), ...given.flat()].join('\n');
  }

  /**
   * Assigns slots to this node. `step` is the number of arguments per range: 1 for single slots, 2 for first and last.
   */
  #addSlots(words: readonly string[], step: number, mayBeBusy = false): Reply {
    if (words.length % step > 0 || words.some((word) => !/^\d+$/.test(word) || Number(word) >= slotCount))
      return refusal('Invalid or out of range slot');
    const wanted = words.flatMap(
      (word, at): Slots => (at % step ? [] : [[Number(word), Number(words[at + step - 1])]]),
    );
    const backwards = wanted.find(([first, last]) => first > last);
    if (backwards) return refusal(`start slot number ${backwards[0]} is greater than end slot number ${backwards[1]}`);
    const free = without(
      allSlots,
      this.#all.flatMap(({ slots }) => slots),
    );
    const [busy] = without(wanted, free);
    if (busy && !mayBeBusy) return refusal(`Slot ${busy[0]} is already busy`);
    this.#self.slots = without(allSlots, without(allSlots, [...this.#self.slots, ...wanted]));
    return ok;
  }
}
