import type { UnreachableCause } from '../../../../api';
import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import { moreInput } from '../../input';
import { askHttp } from '../../outside';
import type { Process } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';
import { hasMusl, resolveHostAddresses } from '../dns/dns-client';
import type { HttpOutcome } from '../http/http';
import { httpRequest } from '../http/http';
import { httpResponseText, parseRequest } from '../http/http-client';

/** The time for which the kernel retries a connection attempt that gets no answer. */
export const kernelTimeout: Micros = 134 * second;

/** The time until the kernel gives up on an address, after three ARP requests. */
export const arpTimeout: Micros = 3_070_000;

export type Failure = 'refused' | 'timeout' | UnreachableCause;

type Unanswered = Exclude<HttpOutcome, { kind: 'answer' }>;

/** Returns the connection failure that a client with timeout `limit` sees, and the delay until it does (DISC-112). */
export function failureWithin({ kind, cause, after }: Unanswered, limit: Micros): [Failure, Micros] {
  const failure = kind === 'refused' ? kind : cause;
  const took = after ?? (failure === 'absent' ? arpTimeout : 0);
  return failure && (took === 0 || took < limit) ? [failure, took] : ['timeout', limit];
}

/** Waits until a client with timeout `limit` sees that its connection failed, and returns the failure. */
export function* awaitConnectFailure({ sim }: Process, outcome: Unanswered, limit = kernelTimeout): Run<Failure> {
  const [failure, took] = failureWithin(outcome, limit);
  if (took > 0) yield sleep(sim, took);
  return failure;
}

export const errorNumbers = { refused: 111, absent: 113, unrouted: 101, timeout: 110 };

/** Returns a connection failure's message, as the process's C library words it. */
export function failureText(process: Process, failure: Failure): string {
  const isMusl = hasMusl(process);
  if (failure === 'unrouted') return `Network ${isMusl ? '' : 'is '}unreachable`;
  if (failure === 'absent') return isMusl ? 'Host is unreachable' : 'No route to host';
  return failure === 'refused' ? 'Connection refused' : `${isMusl ? 'Operation' : 'Connection'} timed out`;
}

/** The result of a connection attempt. */
export type Connected =
  | { readonly kind: 'open'; readonly address: string }
  | { readonly kind: Failure; readonly address: string }
  | { readonly kind: 'unknown' };

/**
 * Connects to a TCP port, and waits as long as that takes, up to `limit`. With `isSequel`, checks whether the existing
 * connection is still open.
 */
export function* connect(
  process: Process,
  host: string,
  port: number,
  limit = kernelTimeout,
  isSequel = false,
): Run<Connected> {
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined) return { kind: 'unknown' };
  const outcome = yield* askHttp(process, address, port, httpRequest('/', { isProbe: true, isSequel }));
  return { kind: outcome.kind === 'answer' ? 'open' : yield* awaitConnectFailure(process, outcome, limit), address };
}

/** Returns memcached's reply to the commands that health checks use. Its uptime starts at 2 seconds. */
function* ofMemcached(process: Process, address: string, port: number, command: string): Run<string> {
  if (command === 'version') return 'VERSION 1.6.38';
  if (command !== 'stats') return "SERVER_ERROR the simulated memcached doesn't know this command";
  const request = httpRequest('/', { method: 'UPTIME', isProbe: true, isSequel: true });
  const heard = yield* askHttp(process, address, port, request);
  const seconds = heard.kind === 'answer' && Math.floor(Number.parseInt(heard.body, 10) / second) + 2;
  return `STAT pid 1\r\n${seconds ? `STAT uptime ${seconds}\r\n` : ''}STAT version 1.6.38\r\nSTAT accepting_conns 1\r\nEND`;
}

/**
 * Sends raw text to a server such as `nc -l`, and returns the reply. Returns undefined if the server accepts only its
 * own protocol.
 */
function* listenerReply(process: Process, address: string, port: number, raw: string): Run<string | undefined> {
  const request = httpRequest('/bad', { method: 'BAD', raw, isProbe: true, isSequel: true });
  const heard = yield* askHttp(process, address, port, request);
  return heard.kind === 'answer' ? heard.raw : undefined;
}

/**
 * Sends a user's text to a server, and returns the reply. The server answers HTTP requests and the commands that health
 * checks use.
 */
function* replyTo(
  process: Process,
  address: string,
  port: number,
  text: string,
): Run<{ readonly text: string; readonly closes: boolean }> {
  if (port === 2_181 && text.startsWith('ruok')) return { text: 'imok', closes: true };
  if (port === 11_211) {
    if (text.trim() === 'quit') return { text: '', closes: true };
    const said = yield* ofMemcached(process, address, port, text.trim());
    return { text: `${said}\r\n`, closes: false };
  }
  const request = parseRequest(text);
  const heard = request ? undefined : yield* listenerReply(process, address, port, text);
  if (heard !== undefined) return { text: heard, closes: true };
  const outcome = request && (yield* askHttp(process, address, port, { ...request, isSequel: true, isBound: true }));
  if (outcome && outcome.kind !== 'answer') return { text: '', closes: true };
  const [status, headers, body] = outcome ? [outcome.status, outcome.headers, outcome.body] : [400, {}, ''];
  const version = /HTTP\/(\d\.\d)/.exec(text)?.[1] ?? '1.0';
  const closes = !outcome || version === '1.0' || request?.headers.connection?.toLowerCase() === 'close';
  const sent: Record<string, string> = { ...headers, ...(closes && { connection: 'close' }) };
  if (closes) delete sent['keep-alive'];
  if (version === '1.0') delete sent['transfer-encoding'];
  const answer = { status, headers: sent, spellings: outcome?.spellings, body };
  return { text: httpResponseText(process, answer, request?.method ?? 'GET'), closes };
}

/** Returns the length of the first complete request in a text, or undefined if more input is needed. */
function requestEnd(text: string): number | undefined {
  const first = /^[^\n]*\n/.exec(text)?.[0];
  if (first === undefined) return undefined;
  // Text that isn't an HTTP request is answered after its first line.
  if (!/^[A-Z]+ \S+ HTTP\/\d/.test(first)) return first.length;
  const end = /\r?\n\r?\n/.exec(text);
  if (!end) return undefined;
  const head = end.index + end[0].length;
  const body = Number(/^content-length:\s*(\d+)/im.exec(text.slice(0, end.index))?.[1] ?? 0);
  return text.length >= head + body ? head + body : undefined;
}

/** A protocol other than HTTP that `nc` and `telnet` speak on a port. */
export interface TextProtocol {
  readonly port: number;
  readonly requestEnd: typeof requestEnd;
  /** Returns a function that replies to each request on one connection. */
  connect(): typeof replyTo;
}

export const textProtocols = new Map<number, TextProtocol>();

/**
 * Sends stdin to a server and prints its replies, until either side closes. Returns true if the server closed the
 * connection.
 */
export function* relayStdinToServer(process: Process, address: string, port: number): Run<boolean> {
  const protocol = textProtocols.get(port);
  const ask = protocol?.connect() ?? replyTo;
  let pending = '';
  // Gives the previous command in the pipeline time to write.
  yield sleep(process.sim, 1);
  for (let isFirst = true; ; isFirst = false) {
    pending += process.stdin.take();
    const end = (protocol?.requestEnd ?? requestEnd)(pending);
    if (end !== undefined) {
      const { text, closes } = yield* ask(process, address, port, pending.slice(0, end));
      pending = pending.slice(end);
      yield sleep(process.sim, 1_000);
      process.stdout(text);
      if (closes) return true;
      continue;
    }
    // Check for a reply without a complete request: the server may send first, or the input's last line may lack a
    // newline.
    if (pending === '' ? isFirst : process.stdin.ended) {
      const heard = yield* listenerReply(process, address, port, pending);
      if (heard !== undefined) {
        yield sleep(process.sim, 1_000);
        process.stdout(heard);
        return true;
      }
      // Check the input again, since more may have arrived in the meantime.
      if (pending === '') continue;
    }
    if (process.stdin.ended) return false;
    yield moreInput(process.stdin);
  }
}
