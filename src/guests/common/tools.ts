import type { ImageDefinition } from '../../daemon/images/definition';
import { millisecond, second } from '../../sim';
import type { HttpRequest, Process, Program } from '../../unix';
import { hostAddresses, sleep, toolName } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { readAll } from '../../unix/input';
import { optionValue } from '../../unix/option-value';
import type { Run } from '../../unix/run-command';
import { certificateTool } from '../servers/elasticsearch/certutil';
import { etcdctl } from '../servers/etcd/etcd';
import { resetPassword } from '../servers/grafana/grafana';
import { influxClient } from '../servers/influxdb/client';
import { mosquittoClient } from '../servers/mosquitto/mosquitto';
import { garbageCollector } from '../servers/registry/store';
import type { HttpReply } from './http';

/** Output and exit status of a server's own tool. */
export interface ToolReply {
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
}

/** The place where a tool runs: below a container's first process, in a health check, or else in an exec. */
export interface Caller {
  readonly first?: boolean;
  readonly probe?: { guessed: boolean };
}

interface Tool {
  readonly port: number;
  readonly time: number;
  /** The host and port of its server, where that is in another container. */
  remote?(process: Process): readonly string[] | undefined;
  /** Its words with the texts that it reads for them, or its message where it can't. */
  words?(process: Process): Run<readonly string[] | string>;
  /** The seconds for which it tries again after a failure. */
  patience?(argv: readonly string[], isFirst: boolean): number;
  /** Its message while no server answers. */
  refusal(process: Process, argv: readonly string[]): ToolReply;
}

const rabbitmq: Tool = {
  port: 5_672,
  time: 900 * millisecond,
  // The time of a start is a guess, so all commands of an entry script wait for it.
  patience(argv, isFirst) {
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

const consul: Tool = {
  port: 8_500,
  time: 30 * millisecond,
  // Consul's own DNS isn't simulated, so the local agent answers for its names.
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

const traefik: Tool = {
  port: 8_080,
  time: 20 * millisecond,
  refusal: () => ({
    err: 'Error calling healthcheck: Head "http://:8080/ping": dial tcp :8080: connect: connection refused\n',
    code: 1,
  }),
};

function toolOf({ behaviour }: ImageDefinition, argv: readonly string[]): Tool | undefined {
  const name = toolName(argv[0] ?? '');
  if (behaviour.site === 'traefik' && name === 'traefik' && argv[1] === 'healthcheck') return traefik;
  const isAgent = argv.length < 2 || argv[1] === 'agent' || argv[1]!.startsWith('-');
  return behaviour.server === 'consul' && name === 'consul' && !isAgent ? consul : undefined;
}

/** The request of a tool to its server; undefined for any other. */
export function toolRequest({ method, body }: HttpRequest): readonly string[] | undefined {
  return method === 'TOOL' ? (JSON.parse(body) as readonly string[]) : undefined;
}

export const toolAnswer = (reply: ToolReply): HttpReply => ({
  status: 200,
  headers: { 'content-type': 'application/tool' },
  body: JSON.stringify(reply),
});

/** A program of an image that asks the image's own server, such as `rabbitmqctl`; undefined for all others. */
export function serverTool(
  definition: ImageDefinition,
  argv: readonly string[],
  caller: Caller = {},
): Program | undefined {
  const { behaviour, env = [] } = definition;
  const name = toolName(argv[0] ?? '');
  if (behaviour.site === 'grafana' && /^grafana(?:-cli)?$/.test(name) && argv.includes('reset-admin-password'))
    return resetPassword;
  if (name === 'influx' && env.some((pair) => pair.startsWith('INFLUXDB_VERSION=1.'))) return influxClient(argv);
  if (name === 'etcdctl' && env.some((pair) => pair.startsWith('ETCD_VERSION='))) return etcdctl(argv);
  if (behaviour.site === 'mosquitto') return mosquittoClient(argv, caller);
  if (behaviour.server === 'registry') return garbageCollector(definition, argv);
  const ofCertificates = certificateTool(definition, argv);
  if (ofCertificates) return ofCertificates;
  const hasRabbitmq = (definition.servers?.['rabbitmq-server'] ?? behaviour).site === 'rabbitmq';
  // The server has to know that `rabbitmqadmin` may have made virtual hosts.
  const isAdmin = name === 'rabbitmqadmin' && argv.some((word) => /^(?:vhosts?|import)$/.test(word));
  const isAsker = isAdmin || /^rabbitmq(?:ctl|-diagnostics|-plugins)$/.test(name);
  const tool = hasRabbitmq && isAsker ? rabbitmq : toolOf(definition, argv);
  return (
    tool &&
    function* (process) {
      yield sleep(process.sim, tool.time);
      const words = tool.words ? yield* tool.words(process) : process.argv;
      if (typeof words === 'string') {
        process.stderr(words);
        return 1;
      }
      const request = { method: 'TOOL', path: '/', headers: {}, body: JSON.stringify(words) };
      const [host, port = tool.port] = tool.remote?.(process) ?? [];
      const [address] = host ? hostAddresses(process, host) : ['127.0.0.1'];
      const ask = (): ToolReply => {
        const outcome = address ? process.http(address, Number(port), request) : undefined;
        const isOwn = outcome?.kind === 'answer' && outcome.headers['content-type'] === 'application/tool';
        // A program that isn't simulated may have started the server.
        if (tool === rabbitmq && outcome?.kind === 'answer' && !isOwn)
          return { err: `${name}: is not simulated here\n` };
        return isOwn ? (JSON.parse(outcome.body) as ToolReply) : tool.refusal(process, process.argv);
      };
      let reply = ask();
      for (let left = tool.patience?.(words, caller.first === true) ?? 0; reply.code && left > 0; left--, reply = ask())
        yield sleep(process.sim, second);
      process.stdout(reply.out ?? '');
      process.stderr(reply.err ?? '');
      return reply.code ?? 0;
    }
  );
}
