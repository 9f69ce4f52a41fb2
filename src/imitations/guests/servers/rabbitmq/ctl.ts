import { parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import type { ToolReply } from '../../../../simulation/daemon/guests/tools';
import { toolName } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { optionValue } from '../../../../simulation/unix/option-value';
import { unknownCommand } from './commands';
import { exportDefinitions, hasPassword, importDefinitions } from './definitions';
import type { RabbitNode, State } from './node';

const told =
  "Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.\n";

/** The output of each health check that passes on a running node. `@` stands for the node's name. */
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

const untouched = (what: string): ToolReply => ({
  err: `# "${what}" is not simulated, and taken as done\n`,
  isGap: true,
});

const unlisted = (what: string): ToolReply => ({
  out: `Listing ${what} ...\n`,
  err: '# The items of this list are not simulated\n',
  isGap: true,
});

const unreachable = (node: string): ToolReply => ({
  err: `Error: unable to perform an operation on node '${node}'. Please see diagnostics information and suggestions below.\n`,
  code: 69,
});

/** Converts a tab-separated list into objects, for `--formatter json`. */
function objectsOf(list: string): readonly object[] {
  const [heads = [], ...rows] = list
    .split('\n')
    .slice(0, -1)
    .map((line) => line.split('\t'));
  const cell = (text = '', name: string) =>
    name === 'tags' ? (text.match(/[\w-]+/g) ?? []) : /^(?:mess|cons|prio)/.test(name) ? Number(text) : text;
  return rows.map((row) => Object.fromEntries(heads.map((name, at) => [name, cell(row[at], name)])));
}

/** Returns the Erlang release in the image of a RabbitMQ version. */
const erlangOf = (version: string): string =>
  /^4/.test(version)
    ? '27.3.4'
    : /^3\.13/.test(version)
      ? '26.2.5'
      : /^3\.(?:9|1\d)/.test(version)
        ? '25.3.2'
        : '24.3.4';

export function runTool(rabbit: RabbitNode, argv: readonly string[], isPassed = false): ToolReply {
  const words = argv.slice(1);
  const option = (...names: string[]) => optionValue(words, ...names);
  const node = rabbit.named(option('-n', '--node') ?? rabbit.node);
  if (!isPassed && node !== rabbit.node) return rabbit.ask<ToolReply>(node, { argv: [...argv] }) ?? unreachable(node);
  const operands = words.filter(
    (word, index) =>
      !/^-./.test(word) &&
      !/^(?:-[pnt]|--(?:vhost|node|timeout|priority|apply-to|formatter|erlang-cookie))$/.test(words[index - 1] ?? ''),
  );
  const [[command = '', ...rest], tool] = [operands, toolName(argv[0]!)];
  if (tool === 'rabbitmq-plugins') return plugins(rabbit, command, rest);
  if (tool === 'rabbitmqadmin' || /^(?:eval|exec)/.test(command)) rabbit.doubtVhosts();
  if (tool === 'rabbitmqadmin') return untouched(tool);
  const refusal = tool === 'rabbitmqctl' && unknownCommand(command);
  if (refusal) return refusal;
  const needsApp = /^(?:(?:add|set|list|change|delete|clear)_|(?:cluster_)?status$|check_local_alarms)/.test(command);
  if (needsApp && rabbit.state.stopped && rabbit.isFrom('3.8') && command !== 'change_cluster_node_type')
    return { err: appError('running', 'Start'), code: 64 };
  rabbit.share();
  const reply = runCommand(rabbit, command, rest, option);
  rabbit.share();
  const has = (flags: string) => words.some((word) => new RegExp(`^-(?:${flags})$`).test(word));
  // Split off the banner lines that announce the action. In a list, the column headers follow them.
  const body = (reply.out ?? '').replace(/^(?:.*\.\.\.\n|Will .*\n)*/, '');
  const [isList, isJson] = [command.startsWith('list_') && !reply.err, option('--formatter') === 'json'];
  if (isJson && isList) return { out: `${JSON.stringify(objectsOf(body))}\n` };
  const banner = has('q|s|-quiet|-silent') || isJson ? '' : reply.out?.slice(0, reply.out.length - body.length);
  return {
    ...reply,
    out: (banner ?? '') + (isList && has('s|-silent|-no-table-headers') ? body.replace(/.*\n/, '') : body),
  };
}

function plugins(rabbit: RabbitNode, command: string, names: readonly string[]): ToolReply {
  if (command === 'list') return unlisted('plugins with pattern ".*"');
  if (command !== 'enable' && command !== 'disable') return untouched(`rabbitmq-plugins ${command}`);
  const what = command === 'enable' ? 'Enabling' : 'Disabling';
  const list = names.map((name) => `${name}\n`).join('');
  return {
    out: `${what} plugins on node ${rabbit.node}:\n${list}The following plugins have been configured:\n${names.map((name) => `  ${name}\n`).join('')}Applying plugin configuration to ${rabbit.node}...\n`,
  };
}

/** A command of `rabbitmqctl` with its operands and options, and the node's state before it runs. */
interface Call {
  readonly rabbit: RabbitNode;
  readonly state: State;
  readonly command: string;
  readonly rest: readonly string[];
  readonly vhost: string;
  readonly option: (...names: string[]) => string | undefined;
}

const rows = (title: string, names: readonly string[], list: readonly (readonly string[])[]): ToolReply => ({
  out: `${title} ...\n${[names, ...list].map((row) => `${row.join('\t')}\n`).join('')}`,
});

const errorReply = (text: string, code: number): ToolReply => ({ err: `Error:\n${text}\n`, code });

function runCommand(rabbit: RabbitNode, command: string, rest: readonly string[], option: Call['option']): ToolReply {
  const [state, vhost] = [rabbit.state, option('-p', '--vhost') ?? '/'];
  const [first = ''] = rest;
  const node = rabbit.node;
  const place = command === 'delete_vhost' ? first : vhost;
  if (/^(?:set_policy|list_policies|list_permissions|delete_vhost)$/.test(command) && rabbit.lacksVhost(place))
    return { err: `Virtual host '${place}' does not exist\n`, code: 65 };
  if (command === 'check_running' && state.stopped)
    return errorReply(
      `RabbitMQ on node ${node} is not running or has not fully booted yet (check with is_booting)`,
      69,
    );
  if (Object.hasOwn(checks, command) && !state.stopped) return { out: `${checks[command]!.replaceAll('@', node)}\n` };
  const call: Call = { rabbit, state, command, rest, vhost, option };
  return (
    nodeCommand(call) ??
    clusterCommand(call) ??
    userCommand(call) ??
    vhostCommand(call) ??
    listCommand(call) ??
    untouched(command)
  );
}

/** Runs the commands that query, stop and start the node. */
function nodeCommand({ rabbit, command }: Call): ToolReply | undefined {
  const node = rabbit.node;
  switch (command) {
    case 'status':
      return {
        out: `Status of node ${node} ...\nRuntime\n\nOS PID: 21\nOS: Linux\nRabbitMQ version: ${rabbit.version}\nNode name: ${node}\n`,
      };
    case 'ping':
      return {
        out: `Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.\nPing succeeded\n`,
      };
    case 'await_startup':
    case 'wait':
      return {};
    case 'stop_app':
      rabbit.set({ stopped: true });
      return { out: `Stopping rabbit application on node ${node} ...\n` };
    case 'start_app':
    case 'stop':
    case 'shutdown':
      // Keep the node running after `stop` and `shutdown`, as scripts start the server again afterwards.
      rabbit.set({ stopped: false });
      return command === 'start_app' ? { out: `Starting node ${node} ...\n` } : untouched(`rabbitmqctl ${command}`);
    case 'node_health_check':
      return {
        out: rabbit.isFrom('3.13')
          ? 'This command is DEPRECATED and is a no-op. It will be removed in a future version. \n'
          : 'Health check passed\n',
      };
    default:
      return undefined;
  }
}

/** Runs the commands that show and change the cluster. */
function clusterCommand({ rabbit, state, command, rest: [first = ''], option }: Call): ToolReply | undefined {
  const node = rabbit.node;
  const stays = { err: appError('stopped', 'Stop'), code: 64 };
  switch (command) {
    case 'cluster_status':
      return { out: clusterStatus(rabbit, state, option('--formatter') === 'json'), err: rabbit.discoveryNote };
    case 'await_online_nodes':
      if (rabbit.running(state).length >= Number(first)) return {};
      return errorReply(`Error: timed out while waiting. Not enough nodes joined ${node}'s cluster.`, 70);
    case 'reset':
    case 'force_reset':
      if (!state.stopped) return stays;
      for (const other of state.nodes) if (other !== node) rabbit.ask(other, { leave: node });
      rabbit.set({ changes: 0, routes: {}, ...rabbit.first(), nodes: [node], stopped: true });
      return { out: `Resetting node ${node} ...\n` };
    case 'join_cluster': {
      if (!state.stopped && !rabbit.isFrom('3.13')) return stays;
      if (rabbit.named(first) === node) return errorReply(`Error: cannot cluster node with itself: ${node}`, 70);
      const other = rabbit.ask(first, { join: node });
      if (!other) return unreachable(first);
      for (const one of other.nodes) if (one !== node && one !== first) rabbit.ask(one, { join: node });
      rabbit.set({ changes: 0, routes: {}, ...other, stopped: state.stopped, run: state.run });
      return { out: `Clustering node ${node} with ${first}\n` };
    }
    case 'forget_cluster_node':
      if (!state.nodes.includes(first))
        return errorReply('{:not_a_cluster_node, ~c"The node selected is not in the cluster."}', 69);
      if (rabbit.running(state).includes(first) && !rabbit.isFrom('4'))
        return errorReply(
          `RabbitMQ on node ${first} must be stopped with 'rabbitmqctl -n ${first} stop_app' before it can be removed`,
          69,
        );
      for (const other of state.nodes) if (other !== node && other !== first) rabbit.ask(other, { leave: first });
      rabbit.set({ nodes: state.nodes.filter((name) => name !== first) });
      return { out: `Removing node ${first} from the cluster\n` };
    case 'set_cluster_name':
      rabbit.change((one) => {
        one.name = first;
      });
      return { out: `Setting cluster name to ${first} ...\n` };
    default:
      return undefined;
  }
}

/** Runs the commands for users and their permissions. */
function userCommand({ rabbit, state, command, rest, vhost }: Call): ToolReply | undefined {
  const [first = '', second = ''] = rest;
  const noUser = errorReply(`User "${first}" does not exist`, 67);
  switch (command) {
    case 'add_user':
      if (state.users[first])
        return { out: `Adding user "${first}" ...\n`, err: `Error:\nUser "${first}" already exists\n`, code: 70 };
      rabbit.change(({ users }) => {
        users[first] = { password: second, tags: [] };
      });
      return { out: `Adding user "${first}" ...\n${told}` };
    case 'delete_user':
    case 'change_password':
    case 'set_user_tags': {
      if (!state.users[first] && (command !== 'delete_user' || !rabbit.isFrom('3.13'))) return noUser;
      rabbit.change(({ users }) => {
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
    case 'set_permissions':
      if (rest.length < 4) return { err: 'Error (argument validation): not enough arguments.\n', code: 64 };
      if (!state.users[first]) return noUser;
      if (rabbit.lacksVhost(vhost)) return errorReply(`Virtual host ${vhost} does not exist`, 69);
      rabbit.change((one) => {
        const others = one.permissions.filter(([place, user]) => place !== vhost || user !== first);
        one.permissions = [...others, [vhost, first, rest[1] ?? '', rest[2] ?? '', rest[3] ?? '']];
      });
      return { out: `Setting permissions for user "${first}" in vhost "${vhost}" ...\n` };
    default:
      return undefined;
  }
}

/** Runs the commands for virtual hosts, policies and definition files. */
function vhostCommand({ rabbit, state, command, rest, vhost, option }: Call): ToolReply | undefined {
  const [first = ''] = rest;
  switch (command) {
    case 'add_vhost':
    case 'delete_vhost':
      rabbit.change((one) => {
        const others = one.vhosts.filter((name) => name !== first);
        one.vhosts = command === 'add_vhost' ? [...others, first] : others;
      });
      return { out: `${command === 'add_vhost' ? 'Adding' : 'Deleting'} vhost "${first}" ...\n` };
    case 'set_policy': {
      const [, pattern = '', definition = ''] = rest;
      const [keys, priority] = [Object.keys(parseObjectOrEmpty(definition)), Number(option('--priority')) || 0];
      if (keys.length === 0) return errorReply('Could not parse JSON document', 69);
      if (rabbit.isFrom('4') && keys.includes('ha-mode'))
        return errorReply('Validation failed\n\n[{<<"ha-mode">>}] are not recognised policy settings', 69);
      rabbit.change((one) => {
        one.policies = [
          ...one.policies.filter((other) => other.name !== first || other.vhost !== vhost),
          { vhost, name: first, pattern, definition, priority, 'apply-to': option('--apply-to') ?? 'all' },
        ];
      });
      return {
        out: `Setting policy "${first}" for pattern "${pattern}" to "${definition}" with priority "${priority}" for vhost "${vhost}" ...\n`,
      };
    }
    case 'export_definitions':
    case 'import_definitions':
      return definitions(rabbit, command, first, state);
    default:
      return undefined;
  }
}

/** Runs the `list_…` commands. */
function listCommand({ state, command, rest, vhost }: Call): ToolReply | undefined {
  const [first = ''] = rest;
  switch (command) {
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
      const cells = queues.filter((one) => one.vhost === vhost).map((one) => columns.map((name) => one[name] ?? 0));
      const lines = cells.length > 0 ? [columns, ...cells].map((row) => `${row.join('\t')}\n`).join('') : '';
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
      return undefined;
  }
}

function definitions(rabbit: RabbitNode, command: string, name: string, state: State): ToolReply {
  const { cwd, fs } = rabbit.process;
  const path = normalizePath(name, cwd);
  if (command === 'export_definitions') {
    const text = JSON.stringify(exportDefinitions(state, rabbit.version));
    if (name === '-') return { out: `${text}\n` };
    try {
      fs.write(path, text);
    } catch (error) {
      return { err: `Error:\n${name}: ${(error as Error).message}\n`, code: 70 };
    }
    return { out: `Exporting definitions in JSON to a file at "${name}" ...\n` };
  }
  if (name === '')
    return { err: 'rabbitmqctl: the simulated program reads definitions only from a file\n', code: 1, isGap: true };
  const text = fs.read(path);
  if (text === undefined)
    return { err: `Error (argument validation): Bad argument: File ${name} does not exist\n`, code: 65 };
  const out = `Importing definitions in JSON from a file at "${name}" ...\n`;
  if (!importDefinitions(state, text))
    return { out, err: 'Error:\nFailed to deserialise input (format: JSON)\n', code: 65 };
  rabbit.change((one) => Object.assign(one, state));
  return {
    out: `${out}Successfully started definition import. This process is asynchronous and can take some time.\n`,
  };
}

function clusterStatus(rabbit: RabbitNode, state: State, isJson: boolean): string {
  const running = rabbit.running(state);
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
  return `Cluster status of node ${rabbit.node} ...\nBasics\n\nCluster name: ${state.name}\n\nDisk Nodes\n\n${list(state.nodes)}Running Nodes\n\n${list(running)}Versions\n\n${list(running.map((name) => `${name}: RabbitMQ ${rabbit.version} on Erlang ${erlangOf(rabbit.version)}`))}Maintenance status\n\n${list(running.map((name) => `Node: ${name}, status: not under maintenance`))}Alarms\n\n(none)\n\nNetwork Partitions\n\n(none)\n\nListeners\n\n${list(listeners)}`.replace(
    /\n$/,
    '',
  );
}
