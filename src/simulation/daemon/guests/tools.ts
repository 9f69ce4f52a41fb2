import { second } from '../../runtime';
import type { HttpRequest, Process, Program } from '../../unix';
import { hostAddresses, sleep } from '../../unix';
import { noteGap } from '../../unix/gap';
import type { Run } from '../../unix/run-command';
import type { Command, Guest, HttpReply } from '../guest';
import type { ImageDefinition } from '../images/definition';

/** The output and exit code of a server's command-line tool. */
export interface ToolReply {
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
  /** True if the imitation lacks what was asked for. */
  readonly isGap?: boolean;
}

export interface Tool {
  readonly port: number;
  readonly time: number;
  /** Returns the host and port of the tool's server, if that is in another container. */
  remote?(process: Process): readonly string[] | undefined;
  /** Returns the tool's arguments with input from files or stdin filled in, or an error message if reading fails. */
  words?(process: Process): Run<readonly string[] | string>;
  /** Returns the number of seconds for which the tool retries after a failure. */
  retries?(argv: readonly string[], isFirst: boolean): number;
  /** True if the tool's server may have been started by a program that isn't simulated. */
  readonly hasUnknownServers?: boolean;
  /** Returns the tool's output for the case that no server responds. */
  refusal(process: Process, argv: readonly string[]): ToolReply;
}

/** Returns the arguments that a command-line tool sent to its server, or undefined for any other request. */
export function toolRequest({ method, body }: HttpRequest): readonly string[] | undefined {
  return method === 'TOOL' ? (JSON.parse(body) as readonly string[]) : undefined;
}

export const toolAnswer = (reply: ToolReply): HttpReply => ({
  status: 200,
  headers: { 'content-type': 'application/tool' },
  body: JSON.stringify(reply),
});

/**
 * Returns the program for a command-line tool, such as `rabbitmqctl`, that sends its arguments to its image's server.
 */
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
        return { err: `${name}: is not simulated here\n`, isGap: true };
      return isOwn ? (JSON.parse(outcome.body) as ToolReply) : tool.refusal(process, process.argv);
    };
    let reply = ask();
    for (let left = tool.retries?.(words, first) ?? 0; reply.code && left > 0; left--, reply = ask())
      yield sleep(process.sim, second);
    if (reply.isGap) noteGap(process);
    process.stdout(reply.out ?? '');
    process.stderr(reply.err ?? '');
    return reply.code ?? 0;
  };
}

/**
 * Looks up a server's command-line tools, except during an image build: no server runs there, so the tools work on
 * files.
 */
export const outsideBuilds =
  (find: (command: Command, image: ImageDefinition) => Program | false | undefined): Guest['command'] =>
  (command) =>
    (!command.container.builds && find(command, command.container.definition)) || undefined;
