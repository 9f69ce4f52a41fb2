// Reads a line of the access log of Traefik, nginx or Caddy. It keeps neither the visitor's address nor the query.

import { isRecord } from '../../../formats/collections';
import { parseJsonLine } from '../../../formats/json-line';

export interface LoggedRequest {
  readonly status: number;
  readonly path: string;
  /** How long the proxy worked on it, in milliseconds. nginx doesn't log that. */
  readonly duration?: number | undefined;
  /** Only Caddy's routes are told apart by their host. */
  readonly host?: string | undefined;
  readonly traefik?: {
    /** The router's name, without its provider. */
    readonly router: string;
    /** The host of the server that got the request. */
    readonly server: string | undefined;
    /** The number of requests so far, including those that a filter keeps out of the log. */
    readonly count: number;
  };
}

/** A proxy logs this status if the visitor left before the answer. */
export const abandoned = 499;

export const redirectStatuses = [301, 302, 303, 307, 308];

/** True for a redirect or a demand for a login, which a proxy often gives without asking a server. */
export const mayBeProxyStatus = (status: number | string): boolean =>
  [...redirectStatuses, 401, 403, 407].includes(Number(status));

/** True for an answer that shows nothing about the site. Only Traefik logs whether it has asked a server. */
export const isProxyAnswer = ({ status, traefik }: LoggedRequest): boolean =>
  traefik ? status < 500 && traefik.server === undefined : mayBeProxyStatus(status);

/** A visitor chooses the user and the request, which need not be HTTP. */
const commonFormat = /^\S+ - [^[]+ \[[^\]]+\] "(?:\S+ (\S+) HTTP\/[\d.]+|[^"]*)" (\d{3}) /;
const traefikEnding = / (\d+) "([^"]*)" "?([^"\s]*)"? (\d+)ms$/;
const hostInAddress = /^(?:\w+:\/\/)?(\w[\w.-]*)/;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const scale = (value: unknown, factor: number) => (typeof value === 'number' ? value * factor : undefined);
const readPath = (target: unknown): string => textOf(target).split('?')[0] ?? '';
const readHost = (address: unknown) => hostInAddress.exec(textOf(address))?.[1]?.toLowerCase();

export const normalizeRouter = (name: string): string => name.split('@')[0]?.toLowerCase() ?? '';

export function parseAccessLine(line: string): LoggedRequest | undefined {
  const [, target, status] = commonFormat.exec(line) ?? [];
  if (!status) return parseJsonRequest(line);

  const request = { status: Number(status), path: readPath(target) };
  const [, count, router = '', server, duration] = traefikEnding.exec(line) ?? [];
  if (!count) return request;

  const traefik = { router: normalizeRouter(router), server: readHost(server), count: Number(count) };
  return { ...request, duration: Number(duration), traefik };
}

const limitedRequest = /\] \d+#\d+: \*\d+ limiting (?:requests|connections)\b.*, request: "\S+ (\S+) /;

/** Returns the path of a request that nginx has turned away for a rate limit, which it does with 503. */
export function findLimitedPath(line: string): string | undefined {
  const target = limitedRequest.exec(line)?.[1];
  return target && readPath(target);
}

function parseJsonRequest(line: string): LoggedRequest | undefined {
  const fields = parseJsonLine(line) ?? {};
  const { DownstreamStatus, status, request } = fields;

  if (typeof DownstreamStatus === 'number') {
    const traefik = {
      router: normalizeRouter(textOf(fields.RouterName)),
      server: readHost(fields.ServiceAddr ?? fields.ServiceURL),
      count: Number(fields.RequestCount),
    };
    return {
      status: DownstreamStatus,
      path: readPath(fields.RequestPath),
      duration: scale(fields.Duration, 1e-6),
      traefik,
    };
  }

  // Caddy's error log has the same fields, but lacks the requests that worked.
  const logger = textOf(fields.logger) || line.slice(0, line.indexOf('{'));
  if (!logger.includes('http.log.access') || typeof status !== 'number' || !isRecord(request)) return undefined;

  // Caddy logs no status for a visitor who has left, nor for a connection that has become a WebSocket.
  const hasLeft = status === 0 && !(isRecord(request.headers) && 'Upgrade' in request.headers);
  return {
    status: hasLeft ? abandoned : status,
    path: readPath(request.uri),
    duration: scale(fields.duration, 1_000),
    host: readHost(request.host),
  };
}
