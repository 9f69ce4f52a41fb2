import { derive } from '../derive';
import { normalizePath } from '../files/file-system';
import { BrokenPipe } from '../pipe';
import type { Process, Program } from '../process';
import type { Run } from '../run-command';
import { finish } from '../run-command';
import type { HttpAnswer, HttpOutcome, HttpRequest } from './http/http';

/**
 * The name of the remote command that sends a request to the engine. Its argument is the request as JSON, and it prints
 * the response as JSON. A streamed response goes to stderr as it arrives.
 */
export const socketCommand = 'request';

/** Matches the Engine API routes whose responses are open-ended streams. */
export const engineStream =
  /\/(?:events(?![\w/-]|\S*until=)|(?:containers|services|tasks)\/[^/\s]+\/(?:logs\?\S*follow=(?:1|true)|stats(?!\S*stream=(?:0|false))))/i;

const refused = { kind: 'refused', hops: [] } as const;

/**
 * Sends an HTTP request to a Unix socket. A container's request goes through the shell outside the simulation that also
 * runs the container's `docker` commands.
 */
export function* askSocket(process: Process, path: string, request: HttpRequest): Run<HttpOutcome> {
  if (process.outside) return yield* process.outside.socket(process, path, request);
  const { engine, fs, cwd } = process;
  if (!engine || !path.endsWith('docker.sock') || !fs.exists(normalizePath(path, cwd))) return refused;
  return yield* askEngine(process, engine, request);
}

/**
 * Fetches the engine's own response if a Docker socket proxy has forwarded the request. Otherwise returns `outcome`
 * unchanged.
 */
export function* throughProxy(process: Process, request: HttpRequest, outcome: HttpOutcome): Run<HttpOutcome> {
  if (outcome.kind !== 'answer' || !outcome.proxy || outcome.status !== 200) return outcome;
  const isAnswered = request.isProbe || request.path.endsWith('/_ping');
  const engine = isAnswered ? undefined : process.engineAt?.({ proxy: outcome.proxy });
  return engine ? yield* askEngine(process, engine, request) : outcome;
}

function* askEngine(process: Process, engine: Program, request: HttpRequest): Run<HttpOutcome> {
  const { signals } = process;
  const { handler } = signals;
  let text = '';
  const stdout = (more: string): void => {
    text += more;
  };
  const argv = [socketCommand, JSON.stringify(request)];
  const stderr = request.isLive ? process.stdout : process.stderr;
  const status = yield* finish(engine, derive(process, { argv, stdout, stderr }));
  signals.handler = handler;
  if (status === 141) throw new BrokenPipe();
  const answer = status === 0 ? answerIn(text) : undefined;
  return answer ? { kind: 'answer', hops: [], ...answer } : refused;
}

function answerIn(text: string): HttpAnswer | undefined {
  try {
    const { status, headers, body, isCut, printed } = JSON.parse(text) as HttpAnswer;
    const texts = Object.entries(headers).map(([name, value]) => [name, String(value)]);
    return {
      status: Number(status),
      headers: Object.fromEntries(texts),
      body: String(body),
      printed: Number(printed) || 0,
      ...(isCut && { isCut: true }),
    };
  } catch {
    return undefined;
  }
}
