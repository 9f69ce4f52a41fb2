import type { Guest } from '../../../../simulation/daemon/guest';
import type { Tool } from '../../../../simulation/daemon/guests/tools';
import { outsideBuilds, serverTool } from '../../../../simulation/daemon/guests/tools';
import { millisecond } from '../../../../simulation/runtime';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { readAll } from '../../../../simulation/unix/input';
import { optionValue } from '../../../../simulation/unix/option-value';
import { Consul } from './consul';

const tool: Tool = {
  port: 8_500,
  time: 30 * millisecond,
  // Consul's DNS isn't simulated, so requests for `.consul` names go to the local agent.
  remote: ({ argv, env }) =>
    /^(?:http:\/\/)?(?!localhost|127\.|0\.0|.*\.consul:)([\w.-]+):(\d+)\/?$/
      .exec(optionValue(argv, '-http-addr', '--http-addr') ?? env.get('CONSUL_HTTP_ADDR') ?? '')
      ?.slice(1),
  *words(process) {
    const { argv, cwd, fs } = process;
    const last = argv[2] === 'put' ? argv.at(-1)! : '';
    if (!/^(?:-$|@)/.test(last)) return argv;
    const text = last === '-' ? yield* readAll(process) : fs.read(normalizePath(last.slice(1), cwd));
    return text === undefined
      ? `Error! Failed to read file: open ${last.slice(1)}: no such file or directory\n`
      : [...argv.slice(0, -1), text];
  },
  refusal(process, argv) {
    const place = this.remote?.(process)?.join(':') ?? '127.0.0.1:8500';
    const err = `Error ${argv[1] === 'members' ? 'retrieving members' : 'querying Consul agent'}: Get "http://${place}/v1/agent/members?segment=_all": dial tcp ${place}: connect: connection refused\n`;
    return { err, code: 1 };
  },
};

export const consul: Guest = {
  servers: { consul: { open: ({ process }, state) => new Consul(process, state) } },
  command: outsideBuilds((command, { behaviour }) => {
    const isAgent = /^(?:agent$|-)/.test(command.argv[1] ?? 'agent');
    return behaviour.server === 'consul' && command.name === 'consul' && !isAgent && serverTool(tool, command);
  }),
};
