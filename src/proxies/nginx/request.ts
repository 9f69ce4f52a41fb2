import type { HttpHop } from '../../api';
import type { HttpReply } from '../../simulation/daemon/guest';
import { askedHost } from '../../simulation/daemon/guests/site';
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { stripPrefixLength } from '../../simulation/network/address';
import { cidrsOverlap } from '../../simulation/network/ipam';
import { hashText } from '../../simulation/runtime/hash';
import type { HttpRequest, Process } from '../../simulation/unix';
import { clientPort } from '../../simulation/unix/capture';
import { logTime } from '../../simulation/unix/log-time';
import { seededRandomNumbers } from '../../simulation/unix/programs/chance';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { lookUpInMap } from './map';

/** Nested blocks of directives, innermost first. */
export type Scope = readonly (readonly Directive[])[];

/** The state of one request while nginx processes it. */
export interface Question {
  readonly port: number;
  readonly scheme: 'http' | 'https';
  readonly protocol: 'HTTP/1.1' | 'HTTP/2.0';
  readonly request: HttpRequest;
  readonly server: Directive;
  readonly http: readonly Directive[];
  readonly visit?: ProxyVisit | undefined;
  /** True after `rewrite ... break`. A `proxy_pass` then ignores its own path. */
  isRewritten?: boolean;
  /** True for a subrequest that nginx makes to authorize another request. */
  readonly isPart?: boolean;
  /** The error status for which an `error_page` is being served. */
  readonly status?: number | undefined;
  /** True if an upstream server sent the response. */
  isPassed?: boolean;
  /** The blocks that currently apply to the request. */
  scope?: Scope;
  /** The path after rewrites, without the query string. */
  uri: string;
  args: string;
  readonly variables: Map<string, string>;
  readonly hops: HttpHop[];
}

/** Returns a directive's arguments from the innermost block that has it. */
export function directiveArguments(scope: Scope, name: string): readonly string[] | undefined {
  for (const block of scope) {
    const found = nginxDirectivesNamed(block, name)[0];
    if (found) return found.args;
  }
  return undefined;
}

/** Returns all directives with this name from the innermost block that has any. */
export const inheritedDirectives = (scope: Scope, name: string): readonly Directive[] =>
  scope.map((block) => nginxDirectivesNamed(block, name)).find(({ length }) => length > 0) ?? [];

/**
 * Evaluates `split_clients` for a key. The simulation uses its own hash, so a key may get another value than in nginx.
 */
function shareOf({ block = [] }: Directive, text: string): string {
  let left = (hashText(text) % 10_000) / 100;
  for (const { name, args } of block) {
    left -= Number.parseFloat(name);
    if (name === '*' || left < 0) return args[0] ?? '';
  }
  return '';
}

/** Evaluates `geo` for an address. The smallest network that contains the address wins. */
function placeOf({ block = [] }: Directive, address: string): string {
  const networks = block
    .filter(({ name }) => /^[\d.]+(?:\/\d+)?$/.test(name) && /^[\d.]+$/.test(address))
    .map(({ name, args }) => ({ network: name.includes('/') ? name : `${name}/32`, args }))
    .filter(({ network }) => cidrsOverlap(network, `${address}/32`))
    .sort((a, b) => Number(b.network.split('/')[1]) - Number(a.network.split('/')[1]));
  return (networks[0] ?? nginxDirectivesNamed(block, 'default')[0])?.args[0] ?? '';
}

/**
 * Expands the variables in a text, including those from `map`, `geo` and `split_clients`. Unknown variables are empty.
 */
export function expandNginxVariables(
  text: string,
  question: Question,
  process: Process,
  more: Readonly<Record<string, string>> = {},
): string {
  return text.replace(/\$(?:\{(\w+)\}|(\d|\w+))/g, (_, braced?: string, plain?: string) => {
    const name = (braced ?? plain)!;
    const known = more[name] ?? question.variables.get(name);
    const map = question.http.find(
      (one) => /^(?:geo|map|split_clients)$/.test(one.name) && one.args.at(-1) === `$${name}`,
    );
    if (known !== undefined || !map) return known ?? builtInVariable(name, question, process);
    const inner = { ...more, [name]: '' };
    const value = expandNginxVariables(map.args.at(-2) ?? '$remote_addr', question, process, inner);
    if (map.name !== 'map') return (map.name === 'geo' ? placeOf : shareOf)(map, value);

    const { text: found, match } = lookUpInMap(map, value);
    if (match) storeCaptures(match, question);
    return expandNginxVariables(found, question, process, inner);
  });
}

/** Stores a regex match's groups as the variables `$1`, `$2` and so on, and named groups under their names. */
export function storeCaptures(match: RegExpExecArray, { variables }: Question): void {
  for (const [index, text = ''] of match.entries()) variables.set(String(index), text);
  for (const [name, text = ''] of Object.entries(match.groups ?? {})) variables.set(name, text);
}

/**
 * Sets the `$upstream_...` variables after an upstream request. The address and status list every server that was
 * tried.
 */
export function noteUpstream(
  { variables }: Question,
  address: string,
  { status, headers = {} }: Pick<HttpReply, 'status' | 'headers'>,
): void {
  for (const [name, value] of Object.entries({ upstream_addr: address, upstream_status: status }))
    variables.set(name, [variables.get(name) ?? [], value].flat().join(', '));
  for (const [name, value] of Object.entries(headers))
    variables.set(`upstream_http_${name.replaceAll('-', '_')}`, value);
}

/** Returns the user name from an `Authorization` header, without checking the password. */
function userOf(authorization = ''): string {
  const [, text = ''] = /^Basic ((?:[\da-z+/]{4})*(?:[\da-z+/]{2}==|[\da-z+/]{3}=)?)$/i.exec(authorization) ?? [];
  return atob(text).split(':')[0]!;
}

/** Returns the value of a built-in nginx variable, or an empty string for an unknown one. */
export function builtInVariable(
  name: string,
  { request, port, protocol, scheme, uri, args, server, scope }: Question,
  process: Process,
): string {
  const { method, path, headers, client = '127.0.0.1' } = request;
  const host = askedHost(request);
  const { 'x-forwarded-for': forwarded } = headers;
  switch (name) {
    case 'host':
      return host || (nginxDirectivesNamed(server.block, 'server_name')[0]?.args[0] ?? '');
    case 'uri':
    case 'document_uri':
      return uri;
    case 'request_uri':
      return path;
    case 'args':
    case 'query_string':
      return args;
    case 'is_args':
      return args === '' ? '' : '?';
    case 'request':
      return `${method} ${path} ${protocol}`;
    case 'request_method':
      return method;
    case 'scheme':
      return scheme;
    case 'https':
      return scheme === 'https' ? 'on' : '';
    case 'remote_addr':
    case 'binary_remote_addr':
      return client;
    case 'remote_user':
      return userOf(headers.authorization);
    case 'proxy_add_x_forwarded_for':
      return forwarded ? `${forwarded}, ${client}` : client;
    case 'server_port':
      return String(port);
    case 'server_name':
      return nginxDirectivesNamed(server.block, 'server_name')[0]?.args[0] ?? '';
    case 'server_addr': {
      const ends = process.sandbox?.endpoints.filter((one) => one.address !== '') ?? [];
      const near = client.startsWith('127.')
        ? undefined
        : ends.find((one) => cidrsOverlap(one.address, `${client}/32`));
      return client.startsWith('127.') ? '127.0.0.1' : stripPrefixLength((near ?? ends[0])?.address ?? '');
    }
    case 'request_id': {
      const next = seededRandomNumbers(process.sim.now, port);
      return Array.from({ length: 16 }, () => (next() & 0xff).toString(16).padStart(2, '0')).join('');
    }
    case 'document_root':
      return directiveArguments(scope ?? [], 'root')?.[0] ?? '/etc/nginx/html';
    case 'hostname':
      return process.hostname;
    case 'server_protocol':
      return protocol;
    case 'http2':
      return protocol === 'HTTP/2.0' ? 'h2' : '';
    case 'time_local':
      return logTime(process.sim.now);
    case 'time_iso8601':
      return `${process.sim.timestamp.slice(0, 19)}+00:00`;
    case 'msec':
      return (process.sim.now / 1e6).toFixed(3);
    case 'remote_port':
      return String(clientPort(process.sim.now));
    case 'nginx_version':
      return process.env.get('NGINX_VERSION') ?? '';
  }
  if (name.startsWith('http_')) return headers[name.slice(5).replaceAll('_', '-')] ?? '';
  if (name.startsWith('cookie_'))
    return new RegExp(`(?:^|; *)${name.slice(7)}=([^;]*)`).exec(headers.cookie ?? '')?.[1] ?? '';
  if (name.startsWith('arg_')) return new RegExp(`(?:^|&)${name.slice(4)}=([^&]*)`).exec(args)?.[1] ?? '';
  return '';
}
