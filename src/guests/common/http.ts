import type { TlsAnswer } from '../../api';
import type { HttpRequest, Wait } from '../../unix';

/** What a server answers; `hops` tell where it sent the request on to, and what came back. */
export interface HttpReply {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
  /** As `HttpAnswer` has them. */
  readonly spellings?: readonly string[] | undefined;
  readonly raw?: string;
  readonly tls?: TlsAnswer | undefined;
  readonly hops?: readonly string[];
  /** The real server's answer isn't known. */
  readonly isUnknown?: boolean;
}

/** A server that runs in a container. It lives as long as the container's first process. */
export interface HttpServer {
  /** What it knows, as plain JSON: it is given back to it when the simulation was stored meanwhile. */
  readonly state: unknown;
  answer(port: number, request: HttpRequest): HttpReply;
  /** Its own work after its start. */
  work?(): Generator<Wait, void, void>;
}

/** The image's description answers in place of the server. */
export const unknownReply: HttpReply = { status: 200, body: '', isUnknown: true };

/** A server has no certificate for the name that its client asks for. */
export const withoutHandshake = (tls: TlsAnswer): HttpReply => ({ status: 200, body: '', raw: '', tls });

/** The answer of servers in Go to a client that speaks no TLS. */
export const wantsTls = 'Client sent an HTTP request to an HTTPS server.\n';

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

/** The certificates in a file's text, which may hold the key, too. */
export const certificatesIn = (text = ''): string =>
  (text.match(/-+BEGIN CERTIFICATE-+[^-]*-+END CERTIFICATE-+/g) ?? []).join('\n');
