// Reads a line of the access log of Traefik, nginx, HAProxy or Caddy. It keeps neither the visitor's address nor the query.

import { isRecord } from '../../../formats/collections';
import { parseJsonLine } from '../../../formats/json-line';

export interface LoggedRequest {
  /** It is 0 for a connection that has become a WebSocket. */
  readonly status: number;
  readonly method: string;
  readonly path: string;
  /** How long the proxy worked on it, in milliseconds. nginx doesn't log that. */
  readonly duration?: number | undefined;
  /** Caddy logs the host. Traefik does only in JSON, and nginx only if its format starts with it. */
  readonly host?: string | undefined;
  /** Only Traefik and HAProxy log whether they have passed the request on. */
  readonly hasAskedServer?: boolean;
  /** HAProxy's frontend and backend, with a slash between them. */
  readonly routeID?: string;
  readonly traefik?: {
    /** The router's name, without its provider. */
    readonly router: string;
    readonly provider: string | undefined;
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

/** True for an answer that shows nothing about the site. */
export const isProxyAnswer = ({ status, hasAskedServer }: LoggedRequest): boolean =>
  hasAskedServer === undefined ? mayBeProxyStatus(status) : status < 500 && !hasAskedServer;

export const httpMethod = /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\b/;

/** A visitor chooses the user, the request, which need not be HTTP, and the addresses that a proxy in front passes on. */
const commonFormat = / \[[^[\]]+\] "(?:(\S+) (\S+) HTTP\/[\d.]+|[^"]*)" (\d{3}|0|-) /;
const leadingHost = /^([\w.-]+\.[a-z]+)(?::\d+)? [\da-f.:]+ - /i;
const haproxyFormat =
  /:\d+ \[[^[\]]+\] (\S+?)~? ([^\s/]+)\/(\S+) (?:-?\d+\/){4}\+?(\d+) (-1|\d{3}) \S+ \S+ \S+ (\S)\S{3} [^"]*"([^\s"]+) ?([^\s"]*)/;
const origin = /^https?:\/\/[^/]*/;
const traefikEnding = / (\d+) "([^"]*)" "?([^"\s]*)"? (\d+)ms$/;
const hostInAddress = /^(?:\w+:\/\/)?(\w[\w.-]*)/;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const scale = (value: unknown, factor: number) => (typeof value === 'number' ? value * factor : undefined);
const readPath = (target: unknown): string => textOf(target).replace(origin, '').split(/[?#;]/)[0] ?? '';
const readMethod = (method: unknown): string => httpMethod.exec(textOf(method))?.[0] ?? 'GET';
const readHost = (address: unknown) => hostInAddress.exec(textOf(address))?.[1]?.toLowerCase();

export const normalizeRouter = (name: string): string => name.split('@')[0]?.toLowerCase() ?? '';

export const parseAccessLine = (line: string): LoggedRequest | undefined =>
  parseCommonRequest(line) ?? parseHaproxyRequest(line) ?? parseJsonRequest(line);

function parseCommonRequest(line: string): LoggedRequest | undefined {
  const match = commonFormat.exec(line);
  if (!match || !line.slice(0, match.index).includes(' - ')) return undefined;

  const [, method, target, status] = match;
  const request = { status: Number(status) || 0, method: readMethod(method), path: readPath(target) };
  const [, count, router = '', server, duration] = traefikEnding.exec(line) ?? [];
  if (!count) return { ...request, host: leadingHost.exec(line)?.[1]?.toLowerCase() };

  return { ...request, duration: Number(duration), ...readTraefikFields(router, server, count) };
}

function readTraefikFields(router: string, address: unknown, count: unknown) {
  const server = readHost(address);
  const traefik = { router: normalizeRouter(router), provider: router.split('@')[1], server, count: Number(count) };
  return { traefik, hasAskedServer: server !== undefined };
}

function parseHaproxyRequest(line: string): LoggedRequest | undefined {
  const [, frontend, backend, server, duration, status, endedBy, method, target] = haproxyFormat.exec(line) ?? [];
  if (!status) return undefined;

  const hasLeft = endedBy === 'C' && ['-1', '400', '503'].includes(status);
  return {
    status: hasLeft ? abandoned : Math.max(0, Number(status)),
    method: readMethod(method),
    path: readPath(target),
    duration: Number(duration),
    hasAskedServer: server !== '<NOSRV>',
    routeID: `${frontend}/${backend}`,
  };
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
    return {
      status: DownstreamStatus,
      method: readMethod(fields.RequestMethod),
      path: readPath(fields.RequestPath),
      duration: scale(fields.Duration, 1e-6),
      host: readHost(fields.RequestHost),
      ...readTraefikFields(textOf(fields.RouterName), fields.ServiceAddr ?? fields.ServiceURL, fields.RequestCount),
    };
  }

  // Caddy's error log has the same fields, but lacks the requests that worked.
  const logger = textOf(fields.logger) || line.slice(0, line.indexOf('{'));
  if (!logger.includes('http.log.access') || typeof status !== 'number' || !isRecord(request)) return undefined;

  // Caddy logs no status for a visitor who has left, nor for a connection that has become a WebSocket.
  const hasLeft = status === 0 && !(isRecord(request.headers) && 'Upgrade' in request.headers);
  return {
    status: hasLeft ? abandoned : status,
    method: readMethod(request.method),
    path: readPath(request.uri),
    duration: scale(fields.duration, 1_000),
    host: readHost(request.host),
  };
}
