// One HTTP request to a registry or its token service. It follows no redirect.
import http from 'node:http';
import https from 'node:https';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { readStreamUpTo } from '../read-stream';
import type { Variables } from './proxy';
import { proxyFor } from './proxy';

export interface Request {
  readonly method: 'GET' | 'HEAD' | 'POST';
  readonly url: URL;
  /** The host of the registry that the request is for. Its authorities also count for the servers that it names. */
  readonly registry: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export interface Response {
  /** The address that answered. */
  readonly url: URL;
  readonly status: number;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface ExchangeOptions {
  readonly env: Variables;
  readonly signal: AbortSignal;
  /** The certificates of the authorities to trust, or `any` if the server's certificate needn't be valid. */
  readonly trusted: string[] | 'any';
}

const timeoutSeconds = 30;
const maxMegabytes = 8;

/** Rejects with an error that names the host. It never quotes the address, whose query may be a signature. */
export async function exchange(request: Request, { env, signal, trusted }: ExchangeOptions): Promise<Response> {
  const { url } = request;
  const proxy = proxyFor(url, env);
  signal.throwIfAborted();

  const timeout = AbortSignal.timeout(timeoutSeconds * 1_000);
  const ending = AbortSignal.any([signal, timeout]);

  try {
    const Agent = url.protocol === 'https:' ? HttpsProxyAgent : HttpProxyAgent;
    const agent = proxy && new Agent(proxy, { signal: ending });
    const trust = trusted === 'any' ? { rejectUnauthorized: false } : { rejectUnauthorized: true, ca: trusted };
    return await send(request, { agent, ...trust, signal: ending });
  } catch (error) {
    signal.throwIfAborted();
    const { code, message } = error as NodeJS.ErrnoException;
    const why = timeout.aborted ? `no answer within ${timeoutSeconds} seconds` : reasonOf(code, message, url);
    const way = proxy ? ` through the proxy ${proxy.host}` : '';
    throw Object.assign(new Error(`the request to ${url.host}${way} failed: ${why}`), { code });
  }
}

function send({ method, url, headers, body }: Request, options: https.RequestOptions): Promise<Response> {
  return new Promise((resolve, reject) => {
    const { request } = url.protocol === 'https:' ? https : http;
    const outgoing = request(url, { ...options, method, headers: { 'user-agent': 'swarmscope', ...headers } });

    outgoing.on('error', reject);
    outgoing.on('proxyConnect', ({ statusCode }: { readonly statusCode: number }) => {
      if (statusCode !== 200) reject(new Error(`the proxy answered with status ${statusCode}`));
    });
    outgoing.on('response', (incoming) => {
      const { statusCode: status = 0, headers } = incoming;
      readStreamUpTo(incoming, maxMegabytes, 'the answer').then(
        (body) => resolve({ url, status, headers, body }),
        reject,
      );
    });
    outgoing.end(body);
  });
}

const unknownAuthority = /SELF_SIGNED|UNABLE_TO_(?:GET|VERIFY)/;

function reasonOf(code: string | undefined, message: string, { host }: URL): string {
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return "the name doesn't resolve";
  if (code === 'ECONNREFUSED') return 'the connection was refused';
  if (code === 'EPROTO') return `it doesn't speak HTTPS. To allow plain HTTP, add --insecure-registry ${host}`;
  if (unknownAuthority.test(code ?? ''))
    return `its certificate is from an unknown authority. Save that authority's certificate as ~/.docker/certs.d/${host}/ca.crt`;
  return message || (code ?? 'no reason is known');
}
