import type { LabRemoteCommandMessage } from '../../../api';
import type { EngineResponse, RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { writes } from '../routes/answers';
import { rawAnswer } from '../routes/containers-context';
import { controlRoute } from './clock';

/**
 * The routes for containers' commands that run outside the simulation. A client subscribes to the commands, and runs
 * each over its own raw connection.
 */
export const remoteCommandRoutes: readonly NodeRoute[] = [
  controlRoute('GET', '/lab/errands', ({ engine }) => ({
    status: 200,
    headers: { 'Content-Type': 'application/x-ndjson' },
    stream: (sink) => {
      // An immediate empty line signals that the subscription is active.
      sink.write('\n');
      sink.onClose(engine.cluster.wire.remoteCommands.listen((order) => sink.write(`${JSON.stringify(order)}\n`)));
    },
  })),
  writes('POST', '/lab/errands/{id}', run),
];

function run(context: RouteContext<NodeEngine>): EngineResponse {
  const { engine, params, request } = context;
  const remote = engine.cluster.wire.remoteCommands.get(params.id!);
  if (!remote || remote.taken) throw new EngineError(404, `No such remote command: ${params.id}`);
  return {
    ...rawAnswer(context, true),
    stream: (sink) => {
      remote.take((answer) => sink.write(`${JSON.stringify(answer)}\n`));
      const text = new TextDecoder();
      let rest = '';
      request.input?.onData((chunk) => {
        const lines = (rest + text.decode(chunk, { stream: true })).split('\n');
        rest = lines.pop()!;
        for (const line of lines) remote.hear(parseMessage(line));
      });
      // The command ends when the shell that runs it disconnects.
      sink.onClose(() => remote.end(137));
    },
  };
}

/** Parses a message from the shell that runs a remote command. An invalid line ends the command with status 1. */
function parseMessage(line: string): LabRemoteCommandMessage {
  let word: Record<string, unknown> | null = null;
  try {
    word = JSON.parse(line);
  } catch {
    // A line that isn't JSON falls through to the handling of invalid lines below.
  }
  const { out, err, exit, ask, of, words } = word ?? {};
  if (typeof out === 'string') return { out };
  if (typeof err === 'string') return { err };
  const isQuestion = typeof ask === 'number' && typeof of === 'string';
  if (isQuestion && words === undefined) return { ask, of };
  if (isQuestion && Array.isArray(words) && words.every((item) => typeof item === 'string')) return { ask, of, words };
  return { exit: Number.isInteger(exit) ? (exit as number) : 1 };
}
