import type { Options } from '../../options';
import type { HttpAnswer, Process, Wait } from '../../process';
import { noInput } from '../../process';
import type { Run } from '../../run-command';
import { call, derive } from '../../run-command';
import { httpRequestText, readReply } from '../http/http-client';

/**
 * `nc -l [-p] PORT` prints what a client sends, and replies with its own stdin. With `-k`, it serves one client after
 * another. With `-e`, it only replies with the output of `command`, which runs before the client connects, because a
 * reply can't wait.
 */
export function* netcatListen(process: Process, options: Options, command?: readonly string[]): Run {
  const port = Number(options.value('p') ?? options.operands.at(-1));
  if (!(port >= 1 && port <= 65_535)) {
    process.stderr('nc: a port is missing: nc -l -p PORT\n');
    return 1;
  }
  let wake = () => {};
  let isOver = false;
  let output = '';
  function* prepare(): Run<void> {
    output = '';
    if (command) yield* call(derive(process, { argv: command, stdin: noInput, stdout: (text) => (output += text) }));
  }
  yield* prepare();
  const stop = process.listen?.(port, (request): HttpAnswer => {
    if (!command) output += process.stdin.take();
    // Don't count a probe as a client: it only checks whether the port is open, or whether the server sends first.
    if (request.isProbe && (request.raw === undefined || request.raw + output === ''))
      return { status: 200, headers: {}, body: '' };
    if (!command) process.stdout(request.raw ?? httpRequestText(request));
    const answer =
      request.raw === undefined ? readReply(output) : { status: 200, headers: {}, body: output, raw: output };
    output = '';
    isOver = !options.has('k');
    if (isOver) stop?.();
    wake();
    return answer;
  });
  const called: Wait = (resume) => {
    wake = resume;
    return () => {
      wake = () => {};
    };
  };
  try {
    while (!isOver) {
      yield called;
      if (!isOver) yield* prepare();
    }
  } finally {
    stop?.();
  }
  return 0;
}
