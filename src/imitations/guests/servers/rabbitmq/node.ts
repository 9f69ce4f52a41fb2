import { isInAssumedMount } from '../../../../simulation/daemon/guests/json-file';
import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import type { Definitions } from './definitions';
import { importDefinitions } from './definitions';

export interface State extends Definitions {
  /** The names of all cluster nodes, including this one. */
  nodes: readonly string[];
  name: string;
  stopped: boolean;
  /**
   * The start time of the container in which `stop_app` ran. It is used to clear `stopped` when the container restarts.
   */
  run?: number | undefined;
  /** The number of changes. Cluster nodes adopt the state with the most. */
  changes?: number;
  /** True if an unsimulated command or request may have created virtual hosts. */
  hasMoreVhosts?: boolean;
}

export type Message = Partial<{ to: string; join: string; leave: string; from: string; state: State; argv: string[] }>;

const file = '/var/lib/rabbitmq/state.json';
/**
 * The state of a RabbitMQ node that its tools and management API show: users, permissions, policies and cluster
 * members.
 */
export class RabbitNode {
  constructor(readonly process: Process) {}

  get version(): string {
    return this.process.env.get('RABBITMQ_VERSION') ?? '4.1.0';
  }

  get node(): string {
    return this.named(this.process.env.get('RABBITMQ_NODENAME') || 'rabbit');
  }

  named(name: string): string {
    return name.includes('@') ? name : `${name}@${this.process.hostname}`;
  }

  isFrom(series: string): boolean {
    return this.version.localeCompare(series, 'en', { numeric: true }) >= 0;
  }

  get cookie(): string {
    const { env, fs } = this.process;
    // Each container has its own Erlang cookie unless one is configured.
    const given =
      /-setcookie ['"]?([^\s'"]+)/.exec([...env.values()].join(' '))?.[1] ?? env.get('RABBITMQ_ERLANG_COOKIE');
    return given ?? fs.read('/var/lib/rabbitmq/.erlang.cookie')?.trim() ?? this.process.hostname;
  }

  get #settings(): string {
    const { fs } = this.process;
    const more = fs.list('/etc/rabbitmq/conf.d').filter((name) => name.endsWith('.conf'));
    return ['rabbitmq.conf', ...more.map((name) => `conf.d/${name}`)]
      .map((name) => fs.read(`/etc/rabbitmq/${name}`))
      .join('\n');
  }

  get discoveryNote(): string {
    const way = /^cluster_formation\.peer_discovery_backend\s*=\s*(?!\S*classic)(\S+)/m.exec(this.#settings)?.[1];
    return way ? `# The discovery of peers by "${way}" is not simulated\n` : '';
  }

  first(): State {
    const [{ env, fs }, settings] = [this.process, this.#settings];
    const setting = (name: string) =>
      [...settings.matchAll(new RegExp(`^ *${name} *= *'?(.*?)'?(?: +#.*)?\\s*$`, 'gm'))]
        .at(-1)?.[1]
        ?.replace(/\$\((\w+)\)/g, (_, variable) => env.get(variable) ?? '');
    const [user = 'guest', password = 'guest', vhost = '/'] = ['user', 'pass', 'vhost'].map(
      (name) => env.get(`RABBITMQ_DEFAULT_${name.toUpperCase()}`) ?? setting(`default_${name}`),
    );
    const others = [...settings.matchAll(/^cluster_formation\.classic_config\.nodes\.\w+\s*=\s*(\S+)/gm)].map(
      ([, one]) => one!,
    );
    const state: State = {
      users: { [user]: { password, tags: ['administrator'] } },
      vhosts: [vhost],
      permissions: [[vhost, user, '.*', '.*', '.*']],
      policies: [],
      nodes: [...new Set([this.node, ...others])],
      name: this.node,
      stopped: false,
    };
    // A node that loads definitions doesn't create the default user.
    const blank = { ...state, users: {}, vhosts: [], permissions: [] };
    const loads = (into: State, name: string) => importDefinitions(into, fs.read(setting(name) ?? '') ?? '');
    if (loads(blank, '(?:load_definitions|definitions.local.path)')) return blank;
    loads(state, 'management.load_definitions');
    return state;
  }

  change(change: (state: State) => void): void {
    const state = this.state;
    change(state);
    state.changes = (state.changes ?? 0) + 1;
    this.process.fs.write(file, JSON.stringify(state));
  }

  doubtVhosts(): void {
    this.change((state) => Object.assign(state, { hasMoreVhosts: true }));
  }

  /**
   * Returns true if a virtual host is certain not to exist. Returns false if the node has settings in Erlang format or
   * a folder of definitions, because the simulation reads neither.
   */
  lacksVhost(name: string): boolean {
    const [{ vhosts, hasMoreVhosts }, { env, fs }] = [this.state, this.process];
    const settings = [this.#settings, ...fs.list('/etc/rabbitmq'), ...env.keys()].join('\n');
    const isUnread = /definitions|\.config$|_CONFIG_FILE|_ERL_ARGS|MQ_VHOST/im.test(settings);
    return !vhosts.includes(name) && !hasMoreVhosts && !isUnread && !isInAssumedMount(this.process, '/etc/rabbitmq');
  }

  /** Updates the node's local state without counting it as a change to share with the cluster. */
  set(own: Partial<State>): void {
    this.process.fs.write(file, JSON.stringify({ ...this.state, ...own }));
  }

  get state(): State {
    const kept = this.process.fs.read(file);
    const state = kept === undefined ? this.first() : (JSON.parse(kept) as State);
    const run = this.process.processes.get(1)?.started;
    return { ...state, stopped: state.stopped && (state.run ?? run) === run, run };
  }

  takeNewer(other: State | undefined): void {
    const { nodes, stopped, run, changes = 0 } = this.state;
    if ((other?.changes ?? 0) > changes) this.set({ ...other, nodes, stopped, run });
  }

  /** Synchronizes users, permissions and policies with the other nodes that list this one as a member. */
  share(): void {
    for (const node of this.state.nodes) {
      const other = node === this.node ? undefined : this.ask(node, { from: this.node, state: this.state });
      if (other?.nodes.includes(this.node)) this.takeNewer(other);
    }
  }

  /** Sends a message to another node, which accepts it only if the cookie and node name are its own. */
  ask<Answer = State>(node: string, body: Message): Answer | undefined {
    const [address] = hostAddresses(this.process, node.replace(/^.*@/, ''));
    if (address === undefined) return undefined;
    const headers = { cookie: this.cookie };
    const outcome = this.process.http(address, 25_672, {
      method: 'NODE',
      path: '/',
      headers,
      body: JSON.stringify({ ...body, to: node }),
    });
    return outcome.kind === 'answer' && outcome.status === 200 ? (JSON.parse(outcome.body) as Answer) : undefined;
  }

  running({ nodes, stopped }: State): readonly string[] {
    // A new task that reuses a member's name doesn't count as that member.
    const isUp = (other?: State) => other?.stopped === false && other.nodes.includes(this.node);
    return nodes.filter((one) => (one === this.node ? !stopped : isUp(this.ask(one, {}))));
  }
}
