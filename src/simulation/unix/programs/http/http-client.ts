import type { TlsAnswer, TlsOffer } from '../../../../api';
import { byteLength } from '../../files/file-facts';
import type { Process } from '../../process';
import type { HttpAnswer, HttpRequest } from './http';
import { httpRequest } from './http';

/** A parsed URL. */
export interface Target {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The path, including the query string. */
  readonly path: string;
  /** The URL's `user:password` part, if it has one. */
  readonly user: string | undefined;
  /** The value for the `Host` header, which omits the default port. */
  readonly authority: string;
}

/** Parses a URL. The default scheme is HTTP. Returns undefined if the host is missing or the port is invalid. */
export function parseUrl(text: string): Target | undefined {
  const match =
    /^(?:([a-z][a-z0-9+.-]*):\/\/)?(?:([^@/?#]*)@)?(\[::1\]|[^/:?#\s]+)(?::(\d+))?([/?][^#]*)?(?:#.*)?$/i.exec(text);
  if (!match) return undefined;
  const scheme = (match[1] ?? 'http').toLowerCase();
  const usual = scheme === 'https' ? 443 : 80;
  const port = match[4] === undefined ? usual : Number(match[4]);
  if (port < 1 || port > 65_535) return undefined;
  const rest = match[5] ?? '/';
  const host = match[3]!;
  return {
    scheme,
    host: host === '[::1]' ? 'localhost' : host,
    port,
    path: rest.startsWith('?') ? `/${rest}` : rest,
    user: match[2]?.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16))),
    authority: port === usual ? host : `${host}:${port}`,
  };
}

/** Returns true if a URL's host is the IPv6 loopback address. */
export const isIPv6 = ({ authority }: Pick<Target, 'authority'>): boolean => authority.startsWith('[::1]');

/** Resolves a response's `Location` header against the request's URL. */
export function redirectedUrl({ scheme, authority, path }: Target, location: string): string {
  if (/^[a-z]+:\/\//i.test(location)) return location;
  return `${scheme}://${authority}${location.startsWith('/') ? '' : path.replace(/[^/?]*(?:\?.*)?$/, '')}${location}`;
}

/** Returns what a client offers in its TLS handshake for a URL, or undefined if the URL isn't HTTPS. */
export const tlsOffer = ({ scheme, host }: Target, hasHttp2 = false): TlsOffer | undefined =>
  scheme === 'https' ? { name: /^[\d.]+$/.test(host) ? '' : host.toLowerCase(), hasHttp2 } : undefined;

/** OpenSSL's error messages for the TLS alerts that end a handshake. */
export const tlsAlerts: Readonly<Partial<Record<TlsAnswer, string>>> = {
  'internal error': 'error:0A000438:SSL routines::tlsv1 alert internal error',
  'unrecognized name': 'error:0A000458:SSL routines::tlsv1 unrecognized name',
};

const statusTexts: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  206: 'Partial Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  408: 'Request Timeout',
  409: 'Conflict',
  410: 'Gone',
  413: 'Request Entity Too Large',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

const textsOfNginx: Readonly<Record<number, string>> = {
  302: 'Moved Temporarily',
  405: 'Not Allowed',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** Returns a status code's reason phrase, such as `Not Found`, as the given server words it. */
export const statusText = (status: number, server = ''): string =>
  (server.startsWith('nginx') && textsOfNginx[status]) || (statusTexts[status] ?? '');

/**
 * Returns a status line such as `HTTP/1.1 404 Not Found`. nginx uses its own phrases for its built-in pages, and
 * Python's server uses HTTP/1.0.
 */
export function statusLine({ status, headers: { server = '' }, body }: HttpAnswer): string {
  const version = /^(?:Base|Simple)HTTP\//.test(server) ? '1.0' : '1.1';
  return `HTTP/${version} ${status} ${statusText(status, body.includes('<hr><center>nginx') ? server : '')}`.trimEnd();
}

/** Capitalizes each word of a header name, as in `Content-Type`. */
export function headerName(name: string): string {
  return name.replace(/(^|-)([a-z])/g, (_, before: string, letter: string) => before + letter.toUpperCase());
}

/** Returns the number of bytes that a string takes on the wire. */
export { byteLength };

/** Formats a time as an HTTP date, such as `Thu, 01 Jan 2026 00:00:08 GMT`. */
export const httpDate = (time: number): string => new Date(Math.floor(time / 1_000)).toUTCString();

/**
 * Returns a response's header lines, adding defaults for those that the server didn't set. A server that sets `date`
 * controls the order: only its own headers are sent, and an empty value gets the default.
 */
export function answerHeaders(
  process: Pick<Process, 'sim'>,
  { headers, spellings = [], body }: HttpAnswer,
): readonly (readonly [name: string, value: string])[] {
  const spelled = new Map(spellings.map((name) => [name.toLowerCase(), name]));
  const own = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value] as const);
  const usual: Record<string, string> = {
    date: httpDate(process.sim.now),
    'content-length': String(byteLength(body)),
    'content-type': 'text/plain; charset=utf-8',
  };
  const all = own.some(([name]) => name === 'date') ? own : Object.entries({ ...usual, ...Object.fromEntries(own) });
  return all.flatMap(([name, value]) =>
    (name === 'set-cookie' ? splitSetCookie(value) : [value || (usual[name] ?? '')]).map(
      (one) => [spelled.get(name) ?? headerName(name), one] as const,
    ),
  );
}

/** Returns the value of the first header with this name. `wanted` must be in lower case. */
export const headerIn = (lines: ReturnType<typeof answerHeaders>, wanted: string): string | undefined =>
  lines.find(([name]) => name.toLowerCase() === wanted)?.[1];

/**
 * Splits a response's `Set-Cookie` value into cookies. The simulation carries them in one header, separated by commas.
 */
export const splitSetCookie = (header = ''): string[] => header.split(/, ?(?=[\w.-]+=)/).filter(Boolean);

/** Parses `Name: value` or `Name:` into a lower-case name and a value. Returns undefined if the line isn't a header. */
export function parseHeader(line: string): readonly [name: string, value: string] | undefined {
  const match = /^([^:\s]+):\s*(.*)$/.exec(line.trimEnd());
  return match ? [match[1]!.toLowerCase(), match[2]!] : undefined;
}

/** Encodes a string as UTF-8 and then Base64, as `Authorization: Basic` requires. */
export function base64(text: string): string {
  return btoa(utf8(text));
}

/**
 * Parses an HTTP request typed by hand: method and path, headers, an empty line, a body. Returns undefined if the text
 * isn't a request.
 */
export function parseRequest(text: string): HttpRequest | undefined {
  const [head = '', ...bodyParts] = text.split(/\r?\n\r?\n/);
  const [first = '', ...lines] = head.split(/\r?\n/);
  const match = /^([A-Z]+) (\S+)(?: HTTP\/\d(?:\.\d)?)?$/.exec(first.trimEnd());
  if (!match) return undefined;
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const header = parseHeader(line);
    if (header) headers[header[0]] = header[1];
  }
  return httpRequest(match[2]!, { method: match[1]!, headers, body: bodyParts.join('\r\n\r\n') });
}

/** Serializes an HTTP request as a client sends it. */
export function httpRequestText({ method, path, headers, body }: HttpRequest): string {
  const lines = Object.entries(headers).map(([name, value]) => `${headerName(name)}: ${value}\r\n`);
  return `${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n${body}`;
}

/** Serializes an HTTP response as a server sends it. */
export function httpResponseText(process: Pick<Process, 'sim'>, answer: HttpAnswer, method: string): string {
  const { headers, body } = answer;
  const lines = answerHeaders(process, answer).map(([name, value]) => `${name}: ${value}\r\n`);
  const chunk = body && `${byteLength(body).toString(16)}\r\n${body}\r\n`;
  const sent = headers['transfer-encoding'] === 'chunked' ? `${chunk}0\r\n\r\n` : body;
  return `${statusLine(answer)}\r\n${lines.join('')}\r\n${method === 'HEAD' ? '' : sent}`;
}

/** Parses the text that a program wrote to a client as an HTTP response. */
export function readReply(text: string): HttpAnswer {
  const [, status, rest = ''] = /^HTTP\/\d(?:\.\d)? (\d{3})[^\n]*\n([\s\S]*)$/.exec(text) ?? [];
  if (status === undefined) return { status: 200, headers: {}, body: text, raw: text };
  const end = /(?:^|\r?\n)\r?\n/.exec(rest);
  const head = rest.slice(0, end?.index ?? rest.length).split(/\r?\n/);
  const headers = Object.fromEntries(
    head.flatMap((line) => [parseHeader(line) ?? []].filter(({ length }) => length > 0)),
  );
  const spellings = head.map((line) => line.split(':')[0]!);
  return { status: Number(status), headers, spellings, body: end ? rest.slice(end.index + end[0].length) : '' };
}

/** Encodes a string as UTF-8, with one character for each byte. */
function utf8(text: string): string {
  return encodeURIComponent(text).replace(/%([0-9A-F]{2})/g, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
}
