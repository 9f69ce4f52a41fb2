import type { Guest } from '../../../../simulation/daemon/guest';
import type { Tool } from '../../../../simulation/daemon/guests/tools';
import { outsideBuilds, serverTool } from '../../../../simulation/daemon/guests/tools';
import { millisecond } from '../../../../simulation/runtime';
import { optionValue } from '../../../../simulation/unix/option-value';
import { Rabbitmq } from './rabbitmq';

const tool: Tool = {
  port: 5_672,
  time: 900 * millisecond,
  hasUnknownServers: true,
  // The server's simulated startup time is a guess, so every command of an entrypoint script waits for the server.
  retries(argv, isFirst) {
    const command = argv.find((word) => /^(?:wait|await_startup|await_online_nodes)$/.test(word));
    const given = Math.min(3_600, Number(optionValue(argv, '-t', '--timeout')));
    return command ? given || (/nodes/.test(command) ? 300 : 10) : Number(isFirst) * 10;
  },
  refusal: ({ hostname }, argv) =>
    /\brabbitmq-plugins (?!.*--online).*\b(?:dis|en)able\b/.test(argv.join(' '))
      ? { out: 'Offline change; changes will take effect at broker restart.\n' }
      : {
          err: `Error: unable to perform an operation on node 'rabbit@${hostname}'. Please see diagnostics information and suggestions below.\n\nMost common reasons for this are:\n\n * Target node is unreachable (e.g. due to hostname resolution, TCP connection or firewall issues)\n * CLI tool fails to authenticate with the server (e.g. due to CLI tool's Erlang cookie not matching that of the server)\n * Target node is not running\n`,
          code: 69,
        },
};

export const rabbitmq: Guest = {
  servers: { rabbitmq: { open: ({ process }) => new Rabbitmq(process) } },
  command: outsideBuilds((command, { behaviour, servers }) => {
    const { argv, name } = command;
    // Pass `rabbitmqadmin` to the server too, so that it knows that virtual hosts may have been created.
    const isAdmin = name === 'rabbitmqadmin' && argv.some((word) => /^(?:vhosts?|import)$/.test(word));
    const asks = isAdmin || /^rabbitmq(?:ctl|-diagnostics|-plugins)$/.test(name);
    return asks && (servers?.['rabbitmq-server'] ?? behaviour).site === 'rabbitmq' && serverTool(tool, command);
  }),
};
