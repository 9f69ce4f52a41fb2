// Sends a GET to a task from a container on its network, with a tool that the container's image has. It follows no
// redirect, and pulls no image.
import type { Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { Tool } from '../../diagnosis/probe/inside';
import { tryTool } from '../../diagnosis/probe/inside';
import type { NodeReader } from '../../observation/node-reader';
import { NoAnswer } from '../../observation/requests';

export interface Request {
  readonly address: string;
  readonly port: number;
  readonly host: string;
  readonly path: string;
}

/** An HTTP status. With `closed`, the port takes no connection. With `silent`, it does, but gives no HTTP answer. */
export type Answer = number | 'closed' | 'silent';

/** Returns undefined if no container can send the request. */
export type Ask = (request: Request) => Promise<Answer | undefined>;

/** In seconds. */
const patience = 5;

const statusLine = /^HTTP\/[\d.]+ (\d{3})/m;

const toText = ({ host, path }: Request): string =>
  `GET ${path} HTTP/1.1\r\nHost: ${host}\r\nUser-Agent: swarmscope-trial\r\nAccept: */*\r\nConnection: close\r\n\r\n`;

const readWith = (closedStatus: number) => (text: string, status: number) =>
  Number(statusLine.exec(text)?.[1]) || (status === closedStatus ? 'closed' : 'silent');

const bashScript = `exec 3<>"/dev/tcp/$0/$1" || exit 7; printf %s "$2" >&3; read -r -t ${patience} line <&3; echo "$line"`;

const tools: readonly ((request: Request) => Tool<Answer>)[] = [
  ({ address, port, host, path }) => ({
    command: [
      ...['curl', '-q', '-sig', '--noproxy', '*', '-m', String(patience), '-A', 'swarmscope-trial'],
      ...['-H', `Host: ${host}`, `http://${address}:${port}${path}`],
    ],
    lastLine: statusLine,
    read: readWith(7),
  }),
  (request) => ({
    command: ['nc', '-w', String(patience), request.address, String(request.port)],
    input: toText(request),
    lastLine: statusLine,
    read: readWith(1),
  }),
  (request) => ({
    command: ['bash', '-c', bashScript, request.address, String(request.port), toText(request)],
    read: readWith(7),
  }),
];

/** Asks from the first of these tasks that has a tool, and stays with it while it works. */
export function askFrom(tasks: readonly Task[], nodes: NodeReader): Ask {
  const ways = tasks.flatMap((task) => tools.map((tool) => ({ task, tool })));

  return async (request) => {
    for (let [way] = ways; way; ways.shift(), [way] = ways) {
      const { task, tool } = way;
      const send = (engine: EngineClient) =>
        tryTool(engine, task.Status.ContainerStatus?.ContainerID ?? '', tool(request), {
          timeout: (patience + 1) * 1_000,
        }).catch((error: unknown) => (error instanceof NoAnswer ? ('silent' as const) : Promise.reject(error)));

      const answer = await nodes.ask(task.NodeID, undefined, send);
      if (answer !== undefined) return answer;
    }
    return undefined;
  };
}
