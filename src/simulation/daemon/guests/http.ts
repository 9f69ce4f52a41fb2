import type { TlsAnswer } from '../../../api';
import type { HttpReply } from '../guest';

/** The reply for a request that a server doesn't simulate. The image's definition then supplies the response. */
export const unknownReply: HttpReply = { status: 200, body: '', isUnknown: true };

/** Returns a failed TLS handshake, for a server that has no certificate for the requested name. */
export const withoutHandshake = (tls: TlsAnswer): HttpReply => ({ status: 200, body: '', raw: '', tls });

/** Returns a response with a JSON body. */
export function json(status: number, value: unknown): HttpReply {
  return { status, headers: { 'content-type': 'application/json' }, body: `${JSON.stringify(value)}\n` };
}

/** The response to an API call that isn't simulated. Its status is 200, so that a setup script can continue. */
export const unknownApi: HttpReply = {
  ...json(200, { note: "The simulation doesn't know this part of the API: nothing was read or changed" }),
  gap: 'HTTP API',
};

/**
 * Returns a response with its headers in Go's order: the given ones sorted by name, then `Date` and `Content-Length`.
 */
export function goResponse(status: number, body: string, headers: Readonly<Record<string, string>> = {}): HttpReply {
  const own = Object.entries(headers).sort(([a], [b]) => (a < b ? -1 : 1));
  return { status, headers: { ...Object.fromEntries(own), date: '', 'content-length': '' }, body };
}

/** Returns a plain-text error response, like Go's `http.Error`. */
export const goError = (status: number, text: string, headers: Readonly<Record<string, string>> = {}): HttpReply =>
  goResponse(status, `${text}\n`, {
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
    ...headers,
  });

/** Splits a request target into its path and query parameters. A repeated parameter keeps its first value. */
export function parsePath(path: string): { readonly path: string; readonly query: ReadonlyMap<string, string> } {
  const [before = '', after = ''] = path.split(/\?(.*)/s);
  const query = new Map<string, string>();
  for (const pair of after.split('&')) {
    if (pair === '') continue;
    const [name = '', value = ''] = pair.split(/=(.*)/s).map(decoded);
    if (!query.has(name)) query.set(name, value);
  }
  return { path: decoded(before), query };
}

/** Decodes a URL component. Badly encoded text is returned unchanged. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
