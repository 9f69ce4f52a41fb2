import type { HttpReply, Server } from '../../../daemon/guest';
import type { HttpRequest, Process } from '../../../unix';
import { hostAddresses, toolName } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { optionValue } from '../../../unix/option-value';
import { json, parsePath, unknownApi } from '../../common/http';
import { isAssumed, objectIn } from '../../common/json-file';
import type { ToolReply } from '../../common/tools';
import { toolAnswer, toolRequest } from '../../common/tools';
import { unknownCommand } from './commands';
import type { Definitions } from './definitions';
import { exportDefinitions, hasPassword, importDefinitions } from './definitions';

interface State extends Definitions {
  /** Names of all nodes, with its own. */
  nodes: readonly string[];
  name: string;
  stopped: boolean;
  /** The start of the container in which `stop_app` came. */
  run?: number | undefined;
  /** The nodes of a cluster take the copy with the most changes. */
  changes?: number;
  /** A call that isn't simulated may have made virtual hosts. */
  hasMoreVhosts?: boolean;
}

type Message = Partial<{ to: string; join: string; leave: string; from: string; state: State; argv: string[] }>;

const file = '/var/lib/rabbitmq/state.json';
const told =
  "Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.\n";

/** The two lines of the checks that pass on a running node, which stands in place of `@`. */
const checks: Readonly<Record<string, string>> = {
  check_running: 'Checking if RabbitMQ is running on node @ ...\nRabbitMQ on node @ is fully booted and running',
  is_running: 'Asking node @ for its status ...\nRabbitMQ on node @ is fully booted and running',
  check_local_alarms: 'Asking node @ to report any local resource alarms ...\nNode @ reported no local alarms',
  check_alarms:
    'Asking node @ to report any local resource alarms ...\nNode @ reported no alarms, local or clusterwide',
  check_virtual_hosts: 'Checking if all vhosts are running on node @ ...\nNode @ reported all vhosts as running',
};

const appError = (wanted: string, verb: string) =>
  `Error: this command requires the 'rabbit' app to be ${wanted} on the target node. ${verb} it with 'rabbitmqctl ${verb.toLowerCase()}_app'.\n`;
const untouched = (what: string): ToolReply => ({ err: `# "${what}" is not simulated, and taken as done\n` });
const unlisted = (what: string): ToolReply => ({
  out: `Listing ${what} ...\n`,
  err: '# The items of this list are not simulated\n',
});
const unreachable = (node: string): ToolReply => ({
  err: `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
  code: 69,
});

/** The rows of a list, for `--formatter json`. */
function objectsOf(list: string): readonly object[] {
  const [heads = [], ...rows] = list
    .split('\n')
    .slice(0, -1)
    .map((line) => line.split('\t'));
  const cell = (text = '', name: string) =>
    name === 'tags' ? (text.match(/[\w-]+/g) ?? []) : /^(?:mess|cons|prio)/.test(name) ? Number(text) : text;
  return rows.map((row) => Object.fromEntries(heads.map((name, at) => [name, cell(row[at], name)])));
}

/** The release of Erlang in an image of RabbitMQ. */
const erlangOf = (version: string): string =>
  /^4/.test(version)
    ? '27.3.4'
    : /^3\.13/.test(version)
      ? '26.2.5'
      : /^3\.(?:9|1\d)/.test(version)
        ? '25.3.2'
        : '24.3.4';

/** RabbitMQ as its tools and its management pages show it: users, rights, policies and the nodes of a cluster. */
export class Rabbitmq implements Server {
  constructor(private readonly process: Process) {}

  get #version(): string {
    return this.process.env.get('RABBITMQ_VERSION') ?? '4.1.0';
  }

  get #node(): string {
    return this.#named(this.process.env.get('RABBITMQ_NODENAME') || 'rabbit');
  }

  #named(name: string): string {
    return name.includes('@') ? name : `${name}@${this.process.hostname}`;
  }

  #isFrom(series: string): boolean {
    return this.#version.localeCompare(series, 'en', { numeric: true }) >= 0;
  }

  get #cookie(): string {
    const { env, fs } = this.process;
    // Each image makes a cookie of its own unless it is given one.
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

  get #discoveryNote(): string {
    const way = /^cluster_formation\.peer_discovery_backend\s*=\s*(?!\S*classic)(\S+)/m.exec(this.#settings)?.[1];
    return way ? `# The discovery of peers by "${way}" is not simulated\n` : '';
  }

  #first(): State {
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
      nodes: [...new Set([this.#node, ...others])],
      name: this.#node,
      stopped: false,
    };
    // A node that loads definitions makes no user of its own.
    const blank = { ...state, users: {}, vhosts: [], permissions: [] };
    const loads = (into: State, name: string) => importDefinitions(into, fs.read(setting(name) ?? '') ?? '');
    if (loads(blank, '(?:load_definitions|definitions.local.path)')) return blank;
    loads(state, 'management.load_definitions');
    return state;
  }

  #change(change: (state: State) => void): void {
    const state = this.#state;
    change(state);
    state.changes = (state.changes ?? 0) + 1;
    this.process.fs.write(file, JSON.stringify(state));
  }

  #doubtVhosts(): void {
    this.#change((state) => Object.assign(state, { hasMoreVhosts: true }));
  }

  /** Whether a virtual host is surely missing. Settings in Erlang's terms and folders of definitions aren't read. */
  #lacksVhost(name: string): boolean {
    const [{ vhosts, hasMoreVhosts }, { env, fs }] = [this.#state, this.process];
    const settings = [this.#settings, ...fs.list('/etc/rabbitmq'), ...env.keys()].join('\n');
    const isUnread = /definitions|\.config$|_CONFIG_FILE|_ERL_ARGS|MQ_VHOST/im.test(settings);
    return !vhosts.includes(name) && !hasMoreVhosts && !isUnread && !isAssumed(this.process, '/etc/rabbitmq');
  }

  /** Changes facts that the node doesn't share. */
  #set(own: Partial<State>): void {
    this.process.fs.write(file, JSON.stringify({ ...this.#state, ...own }));
  }

  get #state(): State {
    const kept = this.process.fs.read(file);
    const state = kept === undefined ? this.#first() : (JSON.parse(kept) as State);
    const run = this.process.processes.get(1)?.started;
    return { ...state, stopped: state.stopped && (state.run ?? run) === run, run };
  }

  #takeNewer(other: State | undefined): void {
    const { nodes, stopped, run, changes = 0 } = this.#state;
    if ((other?.changes ?? 0) > changes) this.#set({ ...other, nodes, stopped, run });
  }

  /** Exchanges users, rights and policies with the other nodes that count it as a member. */
  #share(): void {
    for (const node of this.#state.nodes) {
      const other = node === this.#node ? undefined : this.#ask(node, { from: this.#node, state: this.#state });
      if (other?.nodes.includes(this.#node)) this.#takeNewer(other);
    }
  }

  /** Asks another node, which wants its own cookie and name. */
  #ask<Answer = State>(node: string, body: Message): Answer | undefined {
    const [address] = hostAddresses(this.process, node.replace(/^.*@/, ''));
    if (address === undefined) return undefined;
    const headers = { cookie: this.#cookie };
    const outcome = this.process.http(address, 25_672, {
      method: 'NODE',
      path: '/',
      headers,
      body: JSON.stringify({ ...body, to: node }),
    });
    return outcome.kind === 'answer' && outcome.status === 200 ? (JSON.parse(outcome.body) as Answer) : undefined;
  }

  listens(port: number): false | undefined {
    return port === 15_672 && this.#state.stopped ? false : undefined;
  }

  answer(port: number, request: HttpRequest): HttpReply {
    const argv = toolRequest(request);
    if (argv) return toolAnswer(this.#tool(argv));
    if (request.method === 'NODE') {
      const { to = '', join, leave, from = '', state, argv } = JSON.parse(request.body) as Message;
      const isNamed =
        to.split('.')[0] === this.#node.split('.')[0] || this.process.fs.exists('/etc/rabbitmq/rabbitmq-env.conf');
      if (request.headers.cookie !== this.#cookie || !isNamed) return { status: 403, body: '' };
      if (argv) return json(200, this.#tool(argv, true));
      if (this.#state.nodes.includes(from)) this.#takeNewer(state);
      const nodes = [...new Set(this.#state.nodes.concat(join ?? []))].filter((one) => one !== leave);
      if (join || leave) this.#set({ nodes });
      return json(200, this.#state);
    }
    return port === 15_672 ? this.#management(request) : { status: 400, body: '' };
  }

  #running({ nodes, stopped }: State): readonly string[] {
    // A new task with the name of a member isn't that member.
    const isUp = (other?: State) => other?.stopped === false && other.nodes.includes(this.#node);
    return nodes.filter((one) => (one === this.#node ? !stopped : isUp(this.#ask(one, {}))));
  }

  #management({ method, path, headers }: HttpRequest): HttpReply {
    if (!path.startsWith('/api/'))
      return {
        status: 200,
        headers: { 'content-type': 'text/html' },
        body: '<!DOCTYPE html>\n<html>\n  <head>\n    <title>RabbitMQ Management</title>\n  </head>\n</html>\n',
      };
    this.#share();
    const state = this.#state;
    const [, login = ''] =
      /^Basic ((?:[\da-z+/]{4})*(?:[\da-z+/]{2}==|[\da-z+/]{3}=)?)$/i.exec(headers.authorization ?? '') ?? [];
    const bytes = Uint8Array.from(atob(login), (one) => one.charCodeAt(0));
    const [user = '', password = ''] = new TextDecoder().decode(bytes).split(/:(.*)/s);
    if (!hasPassword(state.users[user], password))
      return json(401, { error: 'not_authorized', reason: 'Not_Authorized' });
    if (state.users[user]!.tags.length === 0)
      return json(401, { error: 'not_authorised', reason: 'Not management user' });
    const [what = '', ...names] = path
      .split('?')[0]!
      .split('/')
      .slice(2)
      .map((part) => parsePath(part).path);
    if (/^(?:PUT|POST)$/.test(method) && /^(?:vhosts|definitions)$/.test(what)) this.#doubtVhosts();
    const running = this.#running(state);
    const lists: Readonly<Record<string, unknown>> = {
      overview: {
        management_version: this.#version,
        product_version: this.#version,
        product_name: 'RabbitMQ',
        rabbitmq_version: this.#version,
        cluster_name: state.name,
        node: this.#node,
        object_totals: { channels: 0, connections: 0, consumers: 0, exchanges: 7, queues: 0 },
      },
      nodes: state.nodes.map((name) => ({ name, type: 'disc', running: running.includes(name) })),
      users: Object.entries(state.users).map(([name, { tags }]) => ({ name, tags })),
      vhosts: state.vhosts.map((name) => ({ name })),
      whoami: { name: user, tags: state.users[user]?.tags },
      queues: (state.routes?.queues ?? []).map((one) => ({ ...one, consumers: 0, messages: 0 })),
      definitions: exportDefinitions(state, this.#version),
      'aliveness-test': { status: 'ok' },
      healthchecks: { status: 'ok' },
      health: { status: 'ok' },
    };
    // No client stays connected.
    if (/^(?:channels|connections|consumers)$/.test(what) && method === 'GET') return json(200, []);
    const all = Object.hasOwn(lists, what) && /^(?:GET|HEAD)$/.test(method) ? lists[what] : undefined;
    if (!Array.isArray(all) || !names[0]) return all ? json(200, all) : unknownApi;
    // The path of a queue begins with its virtual host. A call that isn't simulated may have made a missing item.
    const within = what === 'queues' ? all.filter(({ vhost }) => vhost === names[0]) : all;
    const [name, more] = names.slice(Number(what === 'queues'));
    const found = name ? within.find((one) => one.name === name) : within;
    return found && !more ? json(200, found) : unknownApi;
  }

  #tool(argv: readonly string[], isPassed = false): ToolReply {
    const words = argv.slice(1);
    const option = (...names: string[]) => optionValue(words, ...names);
    const node = this.#named(option('-n', '--node') ?? this.#node);
    if (!isPassed && node !== this.#node) return this.#ask<ToolReply>(node, { argv: [...argv] }) ?? unreachable(node);
    const operands = words.filter(
      (word, index) =>
        !/^-./.test(word) &&
        !/^(?:-[pnt]|--(?:vhost|node|timeout|priority|apply-to|formatter|erlang-cookie))$/.test(words[index - 1] ?? ''),
    );
    const [[command = '', ...rest], tool] = [operands, toolName(argv[0]!)];
    if (tool === 'rabbitmq-plugins') return this.#plugins(command, rest);
    if (tool === 'rabbitmqadmin' || /^(?:eval|exec)/.test(command)) this.#doubtVhosts();
    if (tool === 'rabbitmqadmin') return untouched(tool);
    const refusal = tool === 'rabbitmqctl' && unknownCommand(command);
    if (refusal) return refusal;
    const needsApp = /^(?:(?:add|set|list|change|delete|clear)_|(?:cluster_)?status$|check_local_alarms)/.test(command);
    if (needsApp && this.#state.stopped && this.#isFrom('3.8') && command !== 'change_cluster_node_type')
      return { err: appError('running', 'Start'), code: 64 };
    this.#share();
    const reply = this.#command(command, rest, option);
    this.#share();
    const has = (flags: string) => words.some((word) => new RegExp(`^-(?:${flags})$`).test(word));
    // The first lines say what is done, and a list has its heads below them.
    const body = (reply.out ?? '').replace(/^(?:.*\.\.\.\n|Will .*\n)*/, '');
    const [isList, isJson] = [command.startsWith('list_') && !reply.err, option('--formatter') === 'json'];
    if (isJson && isList) return { out: `${JSON.stringify(objectsOf(body))}\n` };
    const banner = has('q|s|-quiet|-silent') || isJson ? '' : reply.out?.slice(0, reply.out.length - body.length);
    return {
      ...reply,
      out: (banner ?? '') + (isList && has('s|-silent|-no-table-headers') ? body.replace(/.*\n/, '') : body),
    };
  }

  #plugins(command: string, names: readonly string[]): ToolReply {
    if (command === 'list') return unlisted('plugins with pattern ".*"');
    if (command !== 'enable' && command !== 'disable') return untouched(`rabbitmq-plugins ${command}`);
    const what = command === 'enable' ? 'Enabling' : 'Disabling';
    const list = names.map((name) => `${name}\n`).join('');
    return {
      out: `${what} plugins on node ${this.#node}:\n${list}The following plugins have been configured:\n${names.map((name) => `  ${name}\n`).join('')}Applying plugin configuration to ${this.#node}...\n`,
    };
  }

  #command(command: string, rest: readonly string[], option: (...names: string[]) => string | undefined): ToolReply {
    const [state, vhost] = [this.#state, option('-p', '--vhost') ?? '/'];
    const [first = '', second = ''] = rest;
    const node = this.#node;
    const rows = (title: string, names: readonly string[], list: readonly (readonly string[])[]): ToolReply => ({
      out: `${title} ...\n${[names, ...list].map((row) => `${row.join('\t')}\n`).join('')}`,
    });
    const stays = { err: appError('stopped', 'Stop'), code: 64 };
    const error = (text: string, code: number): ToolReply => ({ err: `Error:\n${text}\n`, code });
    const noUser = error(`User "${first}" does not exist`, 67);
    const place = command === 'delete_vhost' ? first : vhost;
    if (/^(?:set_policy|list_policies|list_permissions|delete_vhost)$/.test(command) && this.#lacksVhost(place))
      return { err: `Virtual host '${place}' does not exist\n`, code: 65 };
    if (command === 'check_running' && state.stopped)
      return error(`RabbitMQ on node ${node} is not running or has not fully booted yet (check with is_booting)`, 69);
    if (Object.hasOwn(checks, command) && !state.stopped) return { out: `${checks[command]!.replaceAll('@', node)}\n` };
    switch (command) {
      case 'status':
        return {
          out: `Status of node ${node} ...\nRuntime\n\nOS PID: 21\nOS: Linux\nRabbitMQ version: ${this.#version}\nNode name: ${node}\n`,
        };
      case 'cluster_status':
        return { out: this.#clusterStatus(state, option('--formatter') === 'json'), err: this.#discoveryNote };
      case 'ping':
        return {
          out: `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n`,
        };
      case 'await_online_nodes':
        if (this.#running(state).length >= Number(first)) return {};
        return error(`Error: timed out while waiting. Not enough nodes joined ${node}'s cluster.`, 70);
      case 'await_startup':
      case 'wait':
        return {};
      case 'stop_app':
        this.#set({ stopped: true });
        return { out: `Stopping rabbit application on node ${node} ...\n` };
      case 'start_app':
      case 'stop':
      case 'shutdown':
        // Scripts start the server again after they end it.
        this.#set({ stopped: false });
        return command === 'start_app' ? { out: `Starting node ${node} ...\n` } : untouched(`rabbitmqctl ${command}`);
      case 'node_health_check':
        return {
          out: this.#isFrom('3.13')
            ? 'This command is DEPRECATED and is a no-op. It will be removed in a future version. \n'
            : 'Health check passed\n',
        };
      case 'reset':
      case 'force_reset':
        if (!state.stopped) return stays;
        for (const other of state.nodes) if (other !== node) this.#ask(other, { leave: node });
        this.#set({ changes: 0, routes: {}, ...this.#first(), nodes: [node], stopped: true });
        return { out: `Resetting node ${node} ...\n` };
      case 'join_cluster': {
        if (!state.stopped && !this.#isFrom('3.13')) return stays;
        if (this.#named(first) === node) return error(`Error: cannot cluster node with itself: ${node}`, 70);
        const other = this.#ask(first, { join: node });
        if (!other) return unreachable(first);
        for (const one of other.nodes) if (one !== node && one !== first) this.#ask(one, { join: node });
        this.#set({ changes: 0, routes: {}, ...other, stopped: state.stopped, run: state.run });
        return { out: `Clustering node ${node} with ${first}\n` };
      }
      case 'forget_cluster_node':
        if (!state.nodes.includes(first))
          return error('{:not_a_cluster_node, ~c"The node selected is not in the cluster."}', 69);
        if (this.#running(state).includes(first) && !this.#isFrom('4'))
          return error(
            `RabbitMQ on node ${first} must be stopped with 'rabbitmqctl -n ${first} stop_app' before it can be removed`,
            69,
          );
        for (const other of state.nodes) if (other !== node && other !== first) this.#ask(other, { leave: first });
        this.#set({ nodes: state.nodes.filter((name) => name !== first) });
        return { out: `Removing node ${first} from the cluster\n` };
      case 'set_cluster_name':
        this.#change((one) => {
          one.name = first;
        });
        return { out: `Setting cluster name to ${first} ...\n` };
      case 'add_user':
        if (state.users[first])
          return { out: `Adding user "${first}" ...\n`, err: `Error:\nUser "${first}" already exists\n`, code: 70 };
        this.#change(({ users }) => {
          users[first] = { password: second, tags: [] };
        });
        return { out: `Adding user "${first}" ...\n${told}` };
      case 'delete_user':
      case 'change_password':
      case 'set_user_tags': {
        if (!state.users[first] && (command !== 'delete_user' || !this.#isFrom('3.13'))) return noUser;
        this.#change(({ users }) => {
          if (command === 'delete_user') delete users[first];
          else
            users[first] =
              command === 'change_password'
                ? { tags: users[first]!.tags, password: second }
                : { ...users[first]!, tags: rest.slice(1) };
        });
        const what = {
          delete_user: 'Deleting user',
          change_password: 'Changing password for user',
          set_user_tags: 'Setting tags for user',
        }[command];
        return {
          out: `${what} "${first}"${command === 'set_user_tags' ? ` to [${rest.slice(1).join(', ')}]` : ''} ...\n`,
        };
      }
      case 'authenticate_user': {
        const out = `Authenticating user "${first}" ...\n`;
        const err = `Error:\nError: failed to authenticate user "${first}"\nuser '${first}' - invalid credentials\n`;
        return hasPassword(state.users[first], second) ? { out: `${out}Success\n` } : { out, err, code: 65 };
      }
      case 'export_definitions':
      case 'import_definitions':
        return this.#definitions(command, first, state);
      case 'set_permissions':
        if (rest.length < 4) return { err: 'Error (argument validation): not enough arguments.\n', code: 64 };
        if (!state.users[first]) return noUser;
        if (this.#lacksVhost(vhost)) return error(`Virtual host ${vhost} does not exist`, 69);
        this.#change((one) => {
          const others = one.permissions.filter(([place, user]) => place !== vhost || user !== first);
          one.permissions = [...others, [vhost, first, rest[1] ?? '', rest[2] ?? '', rest[3] ?? '']];
        });
        return { out: `Setting permissions for user "${first}" in vhost "${vhost}" ...\n` };
      case 'add_vhost':
      case 'delete_vhost':
        this.#change((one) => {
          const others = one.vhosts.filter((name) => name !== first);
          one.vhosts = command === 'add_vhost' ? [...others, first] : others;
        });
        return { out: `${command === 'add_vhost' ? 'Adding' : 'Deleting'} vhost "${first}" ...\n` };
      case 'set_policy': {
        const [, pattern = '', definition = ''] = rest;
        const [keys, priority] = [Object.keys(objectIn(definition)), Number(option('--priority')) || 0];
        if (keys.length === 0) return error('Could not parse JSON document', 69);
        if (this.#isFrom('4') && keys.includes('ha-mode'))
          return error('Validation failed\n\n[{<<"ha-mode">>}] are not recognised policy settings', 69);
        this.#change((one) => {
          one.policies = [
            ...one.policies.filter((other) => other.name !== first || other.vhost !== vhost),
            { vhost, name: first, pattern, definition, priority, 'apply-to': option('--apply-to') ?? 'all' },
          ];
        });
        return {
          out: `Setting policy "${first}" for pattern "${pattern}" to "${definition}" with priority "${priority}" for vhost "${vhost}" ...\n`,
        };
      }
      case 'list_users':
        return rows(
          'Listing users',
          ['user', 'tags'],
          Object.entries(state.users).map(([name, { tags }]) => [name, `[${tags.join(', ')}]`]),
        );
      case 'list_vhosts':
        return rows(
          'Listing vhosts',
          ['name'],
          state.vhosts.map((name) => [name]),
        );
      case 'list_permissions':
        return rows(
          `Listing permissions for vhost "${vhost}"`,
          ['user', 'configure', 'write', 'read'],
          state.permissions.filter(([place]) => place === vhost).map((row) => row.slice(1)),
        );
      case 'list_policies': {
        const own = state.policies.filter((policy) => policy.vhost === vhost);
        const list = own.map((one) => [
          vhost,
          one.name,
          one.pattern,
          one['apply-to'] ?? 'all',
          one.definition,
          String(one.priority),
        ]);
        return list.length > 0
          ? rows(
              `Listing policies for vhost "${vhost}"`,
              ['vhost', 'name', 'pattern', 'apply-to', 'definition', 'priority'],
              list,
            )
          : { out: `Listing policies for vhost "${vhost}" ...\n` };
      }
      case 'list_user_permissions': {
        const own = state.permissions
          .filter(([, user]) => user === first)
          .map(([place, , ...rights]) => [place, ...rights]);
        return rows(`Listing permissions for user "${first}"`, ['vhost', 'configure', 'write', 'read'], own);
      }
      case 'list_queues': {
        const queues = state.routes?.queues ?? [];
        const columns = rest.length > 0 ? rest : ['name', 'messages'];
        const rows = queues.filter((one) => one.vhost === vhost).map((one) => columns.map((name) => one[name] ?? 0));
        const lines = rows.length > 0 ? [columns, ...rows].map((row) => `${row.join('\t')}\n`).join('') : '';
        return {
          out: `Timeout: 60.0 seconds ...\nListing queues for vhost ${vhost} ...\n${lines}`,
        };
      }
      case 'list_exchanges':
      case 'list_bindings':
        return unlisted(`${command.slice(5)} for vhost ${vhost}`);
      case 'list_connections':
      case 'list_channels':
        return { out: `Listing ${command.slice(5)} ...\n` };
      default:
        return untouched(command);
    }
  }

  #definitions(command: string, name: string, state: State): ToolReply {
    const { cwd, fs } = this.process;
    const path = normalizePath(name, cwd);
    if (command === 'export_definitions') {
      const text = JSON.stringify(exportDefinitions(state, this.#version));
      if (name === '-') return { out: `${text}\n` };
      try {
        fs.write(path, text);
      } catch (error) {
        return { err: `Error:\n${name}: ${(error as Error).message}\n`, code: 70 };
      }
      return { out: `Exporting definitions in JSON to a file at "${name}" ...\n` };
    }
    if (name === '') return { err: 'rabbitmqctl: the simulated program reads definitions only from a file\n', code: 1 };
    const text = fs.read(path);
    if (text === undefined)
      return { err: `Error (argument validation): Bad argument: File ${name} does not exist\n`, code: 65 };
    const out = `Importing definitions in JSON from a file at "${name}" ...\n`;
    if (!importDefinitions(state, text))
      return { out, err: 'Error:\nFailed to deserialise input (format: JSON)\n', code: 65 };
    this.#change((one) => Object.assign(one, state));
    return {
      out: `${out}Successfully started definition import. This process is asynchronous and can take some time.\n`,
    };
  }

  #clusterStatus(state: State, isJson: boolean): string {
    const running = this.#running(state);
    const facts = { alarms: [], cluster_name: state.name, disk_nodes: state.nodes, partitions: {}, ram_nodes: [] };
    if (isJson) return `${JSON.stringify({ ...facts, running_nodes: running })}\n`;
    const list = (names: readonly string[]): string => `${names.map((name) => `${name}\n`).join('') || '(none)\n'}\n`;
    const ports = [
      ['15692', 'http/prometheus', 'Prometheus exporter API over HTTP'],
      ['25672', 'clustering', 'inter-node and CLI tool communication'],
      ['5672', 'amqp', 'AMQP 0-9-1 and AMQP 1.0'],
    ];
    const listeners = running.flatMap((name) =>
      ports.map(
        ([port, protocol, purpose]) =>
          `Node: ${name}, interface: [::], port: ${port}, protocol: ${protocol}, purpose: ${purpose}`,
      ),
    );
    return `Cluster status of node ${this.#node} ...\nBasics\n\nCluster name: ${state.name}\n\nDisk Nodes\n\n${list(state.nodes)}Running Nodes\n\n${list(running)}Versions\n\n${list(running.map((name) => `${name}: RabbitMQ ${this.#version} on Erlang ${erlangOf(this.#version)}`))}Maintenance status\n\n${list(running.map((name) => `Node: ${name}, status: not under maintenance`))}Alarms\n\n(none)\n\nNetwork Partitions\n\n(none)\n\nListeners\n\n${list(listeners)}`.replace(
      /\n$/,
      '',
    );
  }
}
