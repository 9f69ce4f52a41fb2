import type { TlsAnswer } from '../../../api';
import type { HttpReply } from '../../../simulation/daemon/guest';

/** The image's description answers in place of the server. */
export const unknownReply: HttpReply = { status: 200, body: '', isUnknown: true };

/** A server has no certificate for the name that its client asks for. */
export const withoutHandshake = (tls: TlsAnswer): HttpReply => ({ status: 200, body: '', raw: '', tls });

/** An answer in JSON. */
export function json(status: number, value: unknown): HttpReply {
  return { status, headers: { 'content-type': 'application/json' }, body: `${JSON.stringify(value)}\n` };
}

/** The answer to a call that isn't simulated. Its status lets a set-up script go on. */
export const unknownApi = json(200, {
  note: "The simulation doesn't know this part of the API: nothing was read or changed",
});

/** An answer as servers in Go write it: their own headers in order, then the date and the length. */
export function ofGo(status: number, body: string, headers: Readonly<Record<string, string>> = {}): HttpReply {
  const own = Object.entries(headers).sort(([a], [b]) => (a < b ? -1 : 1));
  return { status, headers: { ...Object.fromEntries(own), date: '', 'content-length': '' }, body };
}

/** A refusal in Go's plain words. */
export const goError = (status: number, text: string, headers: Readonly<Record<string, string>> = {}): HttpReply =>
  ofGo(status, `${text}\n`, {
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
    ...headers,
  });

/** A path with its query taken apart. Names that come twice keep the first value. */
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

/** Text of a URL; what is not well encoded stays as it is. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
