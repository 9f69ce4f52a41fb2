import { second } from '../../../../simulation/runtime';
import { moreInput } from '../../../../simulation/unix/input';
import type { Options } from '../../../../simulation/unix/options';
import type { Process } from '../../../../simulation/unix/process';
import { sleep } from '../../../../simulation/unix/process';
import { reportUnsimulated } from '../../../../simulation/unix/programs/without';
import type { Run } from '../../../../simulation/unix/run-command';
import type { ClusterNode } from './nodes';
import { clusterNodeAddress, countSlots, readNodes, slotCount, slotTexts } from './nodes';
import type { Reply } from './reply';
import { askRedis, errorOf, plainReply, redisMajor } from './reply';

/** A cluster node's own description, with the address at which it was reached. */
interface Reached extends ClusterNode {
  readonly address: string;
  readonly others: readonly ClusterNode[];
}

/** Aborts the `--cluster` command with an error message. */
class Failure extends Error {}

/** The minimum number of operands for each action. */
const actions = new Map(
  Object.entries({ create: 1, check: 1, info: 1, rebalance: 1, call: 2, 'add-node': 2, 'del-node': 2 }),
);
const colours: Readonly<Record<string, number>> = { '>>>': 29, '[OK': 32, '[WA': 33, '[ER': 31, '***': 31 };

const replicasOf = ({ id }: ClusterNode, all: readonly ClusterNode[]) => all.filter(({ master }) => master === id);

/** Imitates `redis-cli --cluster`. `reach` returns a server's address, or prints why it can't connect. */
export class ClusterTool {
  constructor(
    private readonly process: Process,
    private readonly options: Options,
    private readonly authorization: string,
    private readonly reach: (host: string, port: number) => Run<string | undefined>,
  ) {}

  *run(action: string): Run {
    const { process, options } = this;
    const needed = actions.get(action);
    if (needed === undefined) return reportUnsimulated(process, `--cluster ${action}`);
    const given = options.operands;
    const words = /^\d+$/.test(given[1] ?? '') ? [`${given[0]}:${given[1]}`, ...given.slice(2)] : given;
    if (words.length < needed) {
      process.stderr('[ERR] Wrong number of arguments for specified --cluster sub command\n');
      return 1;
    }
    try {
      if (action === 'create') return yield* this.#create(words);
      if (action === 'add-node') return yield* this.#add(words[0]!, words[1]!);
      if (action === 'del-node') this.#say(`>>> Removing node ${words[1]} from cluster ${words[0]}`);
      const all = yield* this.#loadAll(words[0]!);
      if (action === 'del-node') return this.#remove(words[1]!, all);
      if (action === 'call') return this.#call(words.slice(1), all);
      if (action === 'rebalance') return this.#rebalance(words.slice(1), all);
      this.#sumUp(all);
      return action === 'info' || this.#check(all) ? 0 : 1;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      if (error.message) this.#say(error.message);
      return 1;
    }
  }

  #say(...lines: readonly string[]): void {
    for (const line of lines) {
      const colour = this.process.env.get('TERM')?.includes('xterm') && colours[line.slice(0, 3)];
      this.process.stdout(colour ? `\x1b[${colour};1m${line}\n\x1b[0m` : `${line}\n`);
    }
  }

  #reply({ address, port }: Pick<Reached, 'address' | 'port'>, words: readonly (string | number)[]): Reply {
    return askRedis(this.process, address, port, words, { authorization: this.authorization }) ?? null;
  }

  #ask(node: Pick<Reached, 'address' | 'host' | 'port'>, ...words: readonly (string | number)[]): string {
    const reply = this.#reply(node, words);
    const error = errorOf(reply);
    if (error?.includes('support disabled'))
      throw new Failure(`[ERR] Node ${clusterNodeAddress(node)} is not configured as a cluster node.`);
    if (error) throw new Failure(`Node ${clusterNodeAddress(node)} replied with error:\n${error}`);
    return plainReply(reply);
  }

  *#load(place: string): Run<Reached | undefined> {
    const [, host, number] = /^(.*):(\d+)/.exec(place) ?? [];
    if (host === undefined) throw new Failure(`Invalid address format: ${place}`);
    const port = Number(number);
    const address = yield* this.reach(host, port);
    if (address === undefined) return undefined;
    const all = readNodes(this.#ask({ address, host, port }, 'cluster', 'nodes'));
    const own = all.find(({ isSelf }) => isSelf);
    return own && { ...own, address, host, port, others: all.filter((one) => one !== own) };
  }

  /** Loads a node and all reachable nodes that it knows. */
  *#loadAll(place: string): Run<Reached[]> {
    const first = yield* this.#load(place);
    if (!first) throw new Failure();
    const all = [first];
    for (const other of first.others) {
      const node = other.isLinked && (yield* this.#load(clusterNodeAddress(other)));
      if (node) all.push(node);
    }
    return all;
  }

  *#loadEmpty(place: string): Run<Reached> {
    const node = yield* this.#load(place);
    if (!node) throw new Failure();
    if (node.others.length === 0 && this.#ask(node, 'dbsize') === '0') return node;
    throw new Failure(
      `[ERR] Node ${place} is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 0.`,
    );
  }

  #show(all: readonly ClusterNode[], isPlan = false): void {
    for (const node of all) {
      const { id, master, slots } = node;
      const ranges = slotTexts(slots).map((text) => `[${text}]`);
      const replicas = replicasOf(node, all).length;
      this.#say(`${master ? 'S' : 'M'}: ${id} ${clusterNodeAddress(node)}`);
      if (!(isPlan && master))
        this.#say(`   slots:${ranges} (${countSlots(node)} slots) ${master ? 'slave' : 'master'}`);
      if (master) this.#say(`   replicates ${master}`);
      else if (replicas > 0 && !isPlan) this.#say(`   ${replicas} additional replica(s)`);
    }
  }

  #sumUp(all: readonly Reached[]): void {
    const masters = all.filter(({ master }) => !master);
    let sum = 0;
    for (const node of masters) {
      const keys = Number(this.#ask(node, 'dbsize'));
      sum += keys;
      this.#say(
        `${clusterNodeAddress(node)} (${node.id.slice(0, 8)}...) -> ${keys} keys | ${countSlots(node)} slots | ${replicasOf(node, all).length} slaves.`,
      );
    }
    this.#say(`[OK] ${sum} keys in ${masters.length} masters.`);
    this.#say(`${(sum / slotCount).toFixed(2)} keys per slot on average.`);
  }

  #check(all: readonly Reached[], isQuiet = false): boolean {
    const isCovered = countSlots(...all) === slotCount;
    this.#say(`>>> Performing Cluster Check (using node ${clusterNodeAddress(all[0]!)})`);
    if (!isQuiet) this.#show(all);
    this.#say(
      '[OK] All nodes agree about slots configuration.',
      '>>> Check for open slots...',
      '>>> Check slots coverage...',
      isCovered ? '[OK] All 16384 slots covered.' : '[ERR] Not all 16384 slots are covered by nodes.\n',
    );
    return isCovered;
  }

  #call(words: readonly string[], all: readonly Reached[]): number {
    this.#say(`>>> Calling ${words.join(' ')}`);
    const replies = all.map((node) => `${clusterNodeAddress(node)}: ${plainReply(this.#reply(node, words))}`);
    this.#say(...replies);
    return Number(replies.some((text) => text.includes(': ERR the simulated')));
  }

  /**
   * Plans a cluster: divides the slots among the first nodes of each host, and assigns them replicas on other hosts if
   * possible.
   */
  #plan(all: readonly Reached[], count: number, replicas: number): void {
    const hosts = [...new Set(all.map(({ host }) => host))];
    const rank = (node: Reached) =>
      all.filter(({ host }) => host === node.host).indexOf(node) * hosts.length + hosts.indexOf(node.host);
    const free = [...all].sort((a, b) => rank(a) - rank(b));
    const masters = free.splice(0, count);
    for (const [index, node] of masters.entries()) {
      const [first = 0, next = 0] = [index, index + 1].map((at) => Math.round((at * slotCount) / count));
      node.slots = [[first, next - 1]];
      this.#say(`Master[${index}] -> Slots ${first} - ${next - 1}`);
    }
    free.push(...free.splice(0, 1));
    let isBeside = false;
    const assign = (master: Reached): void => {
      const elsewhere = free.findIndex(({ host }) => host !== master.host);
      const [replica] = free.splice(Math.max(0, elsewhere), 1);
      if (!replica) return;
      isBeside ||= elsewhere < 0;
      replica.master = master.id;
      this.#say(`Adding replica ${clusterNodeAddress(replica)} to ${clusterNodeAddress(master)}`);
    };
    for (const master of masters) for (let turn = 0; turn < replicas; turn++) assign(master);
    if (free.length > 0) this.#say('Adding extra replicas...');
    for (const master of masters) assign(master);
    if (!isBeside) return;
    this.#say('>>> Trying to optimize slaves allocation for anti-affinity');
    this.#say('[WARNING] Some slaves are in the same host as their master');
  }

  *#isAccepted(): Run<boolean> {
    const { stdin, stdout, env } = this.process;
    if (this.options.has('Y') || env.get('REDISCLI_CLUSTER_YES') === '1') return true;
    stdout("Can I set the above configuration? (type 'yes' to accept): ");
    let text = stdin.take();
    while (!text.includes('\n') && !stdin.ended) {
      yield moreInput(stdin);
      text += stdin.take();
    }
    return text.startsWith('yes');
  }

  #meet(node: Reached, { address, host, port, bus }: Reached): void {
    // Before version 7, `redis-cli` sends the host name instead of the address, and the server rejects a name.
    const isNew = redisMajor(this.process) >= 7;
    this.#ask(node, 'cluster', 'meet', ...(isNew ? [address, port, bus] : [host, port]));
  }

  *#awaitJoin(all: readonly Reached[]): Run<void> {
    const { sim, stdout, stderr } = this.process;
    const knowsAll = (node: Reached) => {
      const known = this.#ask(node, 'cluster', 'nodes');
      return all.every(({ id }) => known.includes(id));
    };
    this.#say('Waiting for the cluster to join');
    for (let turn = 0; turn < 60; turn++) {
      yield sleep(sim, second);
      stdout('.');
      if (all.every(knowsAll)) return this.#say('');
    }
    stderr(
      "\nredis-cli: the real program waits here for ever. The nodes don't reach each other at their bus ports (10000 above their own), or they see a balancer's address in place of each other's: use the addresses of tasks, or cluster-announce-ip\n",
    );
    throw new Failure();
  }

  *#create(places: readonly string[]): Run {
    const all: Reached[] = [];
    for (const place of places) all.push(yield* this.#loadEmpty(place));
    const replicas = Math.max(0, Number.parseInt(this.options.value('r') ?? '', 10) || 0);
    const count = Math.floor(all.length / (replicas + 1));
    if (count < 3)
      throw new Failure(
        `*** ERROR: Invalid configuration for cluster creation.\n*** Redis Cluster requires at least 3 master nodes.\n*** This is not possible with ${all.length} nodes and ${replicas} replicas per node.\n*** At least ${3 * (replicas + 1)} nodes are required.`,
      );
    this.#say(`>>> Performing hash slots allocation on ${all.length} nodes...`);
    this.#plan(all, count, replicas);
    this.#show(all, true);
    if (!(yield* this.#isAccepted())) return 0;
    for (const node of all) if (!node.master) this.#ask(node, 'cluster', 'addslotsrange', ...node.slots.flat());
    this.#say('>>> Nodes configuration updated', '>>> Assign a different config epoch to each node');
    for (const [index, node] of all.entries()) this.#reply(node, ['cluster', 'set-config-epoch', index + 1]);
    this.#say('>>> Sending CLUSTER MEET messages to join the cluster');
    for (const node of all.slice(1)) this.#meet(node, all[0]!);
    yield* this.#awaitJoin(all);
    for (const node of all) if (node.master) this.#ask(node, 'cluster', 'replicate', node.master);
    this.#check(yield* this.#loadAll(places[0]!));
    return 0;
  }

  *#add(place: string, known: string): Run {
    this.#say(`>>> Adding node ${place} to cluster ${known}`);
    const all = yield* this.#loadAll(known);
    if (!this.#check(all)) return 1;
    const id = this.options.value('m');
    const [master] = all
      .filter((one) => this.options.has('V') && (id ? one.id === id : !one.master))
      .sort((a, b) => replicasOf(a, all).length - replicasOf(b, all).length);
    if (this.options.has('V') && !master) throw new Failure(`[ERR] No such master ID ${id}`);
    if (master && !id) this.#say(`Automatically selected master ${clusterNodeAddress(master)}`);
    const node = yield* this.#loadEmpty(place);
    if (!master && redisMajor(this.process) >= 7)
      this.#say(
        '>>> Getting functions from cluster',
        `>>> Send FUNCTION LIST to ${place} to verify there is no functions in it`,
        `>>> Send FUNCTION RESTORE to ${place}`,
      );
    this.#say(`>>> Send CLUSTER MEET to node ${place} to make it join the cluster.`);
    this.#meet(node, all[0]!);
    if (master) {
      yield* this.#awaitJoin([...all, node]);
      this.#say(`>>> Configure node as replica of ${clusterNodeAddress(master)}.`);
      this.#ask(node, 'cluster', 'replicate', master.id);
    }
    this.#say('[OK] New node added correctly.');
    return 0;
  }

  /** Redistributes the slots among the masters by weight. `more` holds the weight arguments after the first. */
  #rebalance(more: readonly string[], all: readonly Reached[]): number {
    const { options } = this;
    const weights = new Map<Reached, number>();
    for (const pair of [...(options.values.get('G') ?? []), ...more]) {
      const [id = '', weight] = pair.split('=');
      const node = all.find((one) => one.id.startsWith(id.toLowerCase()));
      if (!node) throw new Failure(`*** No such master node ${id}`);
      weights.set(node, Math.max(0, Number(weight) || 0));
    }
    if (!this.#check(all, true)) throw new Failure('*** Please fix your cluster problems before rebalancing');
    const masters = all.filter(({ master, slots }) => !master && (slots.length > 0 || options.has('E')));
    const total = masters.reduce((sum, node) => sum + (weights.get(node) ?? 1), 0);
    if (!(total > 0 && total < Number.POSITIVE_INFINITY))
      return reportUnsimulated(this.process, '--cluster rebalance without a weight');
    const shares = masters.map((node) => {
      const wanted = Math.floor((slotCount / total) * (weights.get(node) ?? 1));
      return { node, wanted, has: countSlots(node), spare: countSlots(node) - wanted };
    });
    const threshold = Number(options.value('H') ?? 2) || 0;
    const isUneven = shares.some(({ wanted, has }) =>
      has > 0 ? Math.abs(100 - (100 * wanted) / has) > threshold : wanted > 1,
    );
    if (!isUneven || threshold <= 0) {
      this.#say(`*** No rebalancing needed! All nodes are within the ${threshold.toFixed(2)}% threshold.`);
      return 0;
    }
    // Slots left over from rounding go to the nodes that receive slots.
    const takers = shares.filter(({ spare }) => spare <= 0);
    const left = takers.length > 0 ? shares.reduce((sum, { spare }) => sum + spare, 0) : 0;
    for (let turn = 0; turn < left; turn++) takers[turn % takers.length]!.spare--;
    shares.sort((a, b) => a.spare - b.spare);
    this.#say(`>>> Rebalancing across ${masters.length} nodes. Total weight = ${total.toFixed(2)}`);
    for (const to of shares)
      for (const from of shares.toReversed()) {
        const count = Math.min(-to.spare, from.spare);
        if (count <= 0) continue;
        this.#say(`Moving ${count} slots from ${clusterNodeAddress(from.node)} to ${clusterNodeAddress(to.node)}`);
        const moved = this.#ask(from.node, 'cluster', 'give-slots', count);
        this.#ask(to.node, 'cluster', 'take-slots', ...moved.split('\n'));
        this.#say('#'.repeat(count));
        to.spare += count;
        from.spare -= count;
      }
    return 0;
  }

  #remove(id: string, all: readonly Reached[]): number {
    const node = all.find((one) => one.id === id);
    if (!node) throw new Failure(`[ERR] No such node ID ${id}`);
    if (node.slots.length > 0)
      throw new Failure(`[ERR] Node ${clusterNodeAddress(node)} is not empty! Reshard data away and try again.`);
    if (replicasOf(node, all).length > 0)
      return reportUnsimulated(this.process, '--cluster del-node of a master with replicas');
    this.#say('>>> Sending CLUSTER FORGET messages to the cluster...');
    for (const other of all) if (other !== node) this.#ask(other, 'cluster', 'forget', id);
    this.#say('>>> Sending CLUSTER RESET SOFT to the deleted node.');
    this.#ask(node, 'cluster', 'reset');
    return 0;
  }
}
