// With a real engine, `curl` and `wget` use the real network.
import dns from 'node:dns/promises';
import http from 'node:http';
import https from 'node:https';
import { bytesOf, contentOf } from '../../formats/octets';
import { flatHeaders } from '../../simulation/engine/listeners/flat-headers';
import type { HttpOutcome, HttpRequest } from '../../simulation/unix';
import { headerName } from '../../simulation/unix/programs/http/http-client';

type Answer = Extract<HttpOutcome, { kind: 'answer' }>;

const maxMegabytes = 256;
const emptyAnswer: Answer = { kind: 'answer', status: 0, headers: {}, body: '', hops: [], secure: true };
const failed = (code: number, text: string): Answer => ({ ...emptyAnswer, failure: { code, text } });

/** Resolves a host name. Names below `localhost` resolve to the loopback address, as in curl. */
export async function resolveRealHost(name: string): Promise<string | undefined> {
  if (/\.localhost\.?$/i.test(name)) return '127.0.0.1';
  const all = await dns.lookup(name, { all: true }).catch(() => []);
  return (all.find(({ family }) => family === 4) ?? all[0])?.address;
}

function toCurlFailure(
  { code = '', message }: NodeJS.ErrnoException,
  request: HttpRequest,
  isSecured: boolean,
): Answer {
  if (code.startsWith('HPE_')) return failed(8, 'Weird server reply');
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return failed(
      60,
      `SSL: the certificate doesn't match target host name '${request.tls?.name || request.headers.host}'`,
    );
  if (/CERT|VERIFY|INVALID_(?:CA|PURPOSE)/.test(code) && !code.startsWith('ERR_SSL_'))
    return failed(60, `SSL certificate problem: ${message.split(';')[0]}`);
  const reason = /SSL routines:\w*:([^:]+)/.exec(message)?.[1];
  if (reason || (request.tls && !isSecured)) return failed(35, `TLS connect error: ${reason ?? message}`);
  return { ...emptyAnswer, raw: '' };
}

/** Sends an HTTP request to a real server. `authorities` has the certificates to trust instead of the default CAs. */
export function sendRealRequest(
  address: string,
  port: number,
  request: HttpRequest,
  { signal, authorities }: { readonly signal: AbortSignal; readonly authorities?: string | undefined },
): Promise<HttpOutcome> {
  const { method, tls, maxTime, terms = {} } = request;
  if (tls && !terms.isInsecure && authorities?.includes('-----BEGIN ') === false)
    return Promise.resolve(failed(77, `error setting certificate file: ${terms.authorities}`));
  const octets = (text: string) => Buffer.from(bytesOf(text));
  const asking = (tls ? https : http).request({
    host: address,
    port,
    method,
    path: request.path.replace(/[^!-~]+/g, (text) => octets(text).toString('hex').replace(/../g, '%$&')),
    headers: Object.fromEntries(
      Object.entries(request.headers).map(([name, value]) => [headerName(name), octets(value).toString('latin1')]),
    ),
    setHost: false,
    agent: false,
    signal,
    ...(tls && { servername: tls.name, rejectUnauthorized: !terms.isInsecure, ca: authorities }),
  });
  if (request.headers.connection === undefined) asking.removeHeader('connection');
  return new Promise((resolve) => {
    let [isConnected, isSecured] = [false, false];
    let received: (() => Answer) | undefined;
    const end = (outcome: HttpOutcome) => {
      for (const timer of timers) clearTimeout(timer);
      resolve(outcome);
      asking.destroy();
    };
    const giveUp = () => {
      if (received) end({ ...received(), isCut: true });
      else end(isConnected ? { ...emptyAnswer, took: Number.POSITIVE_INFINITY } : { kind: 'unreachable', hops: [] });
    };
    const after = (seconds: number | undefined, then: () => void) =>
      seconds ? setTimeout(then, Math.min(seconds * 1_000, 2 ** 31 - 1)) : undefined;
    const idle = after(terms.idleTime, giveUp);
    const timers = [idle, after(maxTime, giveUp), after(terms.connectTime, () => isConnected || giveUp())];
    asking.on('socket', (socket) => {
      isConnected = !socket.connecting;
      socket.on('connect', () => (isConnected = true)).on('secureConnect', () => (isSecured = true));
    });
    asking.on('error', (error: NodeJS.ErrnoException) => {
      if (isConnected) end(toCurlFailure(error, request, isSecured));
      // Sets a `cause` for an unreachable server. Without it, the client would wait for a simulated connection timeout.
      else
        end(
          error.code === 'ECONNREFUSED'
            ? { kind: 'refused', hops: [] }
            : { kind: 'unreachable', cause: 'unrouted', hops: [] },
        );
    });
    const take = (response: http.IncomingMessage) => {
      const chunks: Buffer[] = [];
      let size = 0;
      const answer = (): Answer => ({
        ...emptyAnswer,
        status: response.statusCode ?? 0,
        headers: flatHeaders(response),
        spellings: response.rawHeaders.filter((_, at) => at % 2 === 0),
        body: contentOf(Buffer.concat(chunks)),
      });
      received = answer;
      response.on('data', (chunk: Buffer) => {
        idle?.refresh();
        chunks.push(chunk);
        size += chunk.length;
        if (size > maxMegabytes * 1e6)
          end(failed(63, `The answer has more than ${maxMegabytes} MB: use a terminal of your own`));
      });
      response.on('end', () => end(answer()));
      response.on('error', () => end(failed(18, 'transfer closed with outstanding read data remaining')));
    };
    asking.on('response', take);
    // A response that switches the protocol counts as complete.
    asking.on('upgrade', (response, socket) => {
      take(response);
      socket.destroy();
    });
    asking.end(octets(request.body));
  });
}
