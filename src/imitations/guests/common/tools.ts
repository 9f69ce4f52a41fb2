import type { Command, Guest, HttpReply } from '../../../simulation/daemon/guest';
import type { ImageDefinition } from '../../../simulation/daemon/images/definition';
import { second } from '../../../simulation/runtime';
import type { HttpRequest, Process, Program } from '../../../simulation/unix';
import { hostAddresses, sleep } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';

/** Output and exit status of a server's own tool. */
export interface ToolReply {
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
}

export interface Tool {
  readonly port: number;
  readonly time: number;
  /** The host and port of its server, where that is in another container. */
  remote?(process: Process): readonly string[] | undefined;
  /** Its words with the texts that it reads for them, or its message where it can't. */
  words?(process: Process): Run<readonly string[] | string>;
  /** The seconds for which it tries again after a failure. */
  retries?(argv: readonly string[], isFirst: boolean): number;
  /** A program that isn't simulated may have started its server. */
  readonly hasUnknownServers?: boolean;
  /** Its message while no server answers. */
  refusal(process: Process, argv: readonly string[]): ToolReply;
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

/** The program of a tool that asks its image's own server, such as `rabbitmqctl`. */
export function serverTool(tool: Tool, { name, first }: Command): Program {
  return function* (process) {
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
      if (tool.hasUnknownServers && outcome?.kind === 'answer' && !isOwn)
        return { err: `${name}: is not simulated here\n` };
      return isOwn ? (JSON.parse(outcome.body) as ToolReply) : tool.refusal(process, process.argv);
    };
    let reply = ask();
    for (let left = tool.retries?.(words, first) ?? 0; reply.code && left > 0; left--, reply = ask())
      yield sleep(process.sim, second);
    process.stdout(reply.out ?? '');
    process.stderr(reply.err ?? '');
    return reply.code ?? 0;
  };
}

/** Finds a server's tools, except in a build: no server runs there, so they work on files. */
export const outsideBuilds =
  (find: (command: Command, image: ImageDefinition) => Program | false | undefined): Guest['command'] =>
  (command) =>
    (!command.container.builds && find(command, command.container.definition)) || undefined;
