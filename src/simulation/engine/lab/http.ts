import type { DnsHop, HttpHop, KeptConnection, LabHttpRequest, LabHttpResponse, Trouble } from '../../../api';
import { databaseProtocols } from '../../../api/lab-http';
import type { Container, HttpOutcome, HttpRequest, Target } from '../../daemon';
import { isAddress, parseUrl } from '../../daemon';
import { startAt } from '../../network/controller/router';
import { collectTroubles, noteTroubles } from '../../network/troubles';
import { getaddrinfoCandidates, resolveWithoutDns } from '../../unix/programs/dns/dns-client';
import { isIPv6 } from '../../unix/programs/http/http-client';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { ok } from '../routes/answers';
import { findContainer } from './find-container';
import { nameTroubles, portTroubles, troublesField } from './troubles';

/**
 * `POST /lab/http`: sends one HTTP request from a container, a node or outside, and returns the response and its route
 * (DISC-70, DISC-71).
 */
export function sendLabHttpRequest({ engine, json }: RouteContext<NodeEngine>) {
  return ok(withTroubles(() => send(engine, json<LabHttpRequest>())));
}

/** Traces a connection as `lab trace FROM tcp://HOST:PORT` does. Without a container, it comes from outside. */
export function traceConnection(
  engine: NodeEngine,
  container: Container | undefined,
  host: string,
  port: number,
): LabHttpResponse {
  const target = { scheme: 'http', host, port, path: '/', user: undefined, authority: host };
  const request = { ...readRequest({ url: '', isProbe: true }, target), isHandshake: true };
  return withTroubles(() =>
    container ? fromContainer(engine, container, target, request) : fromNode(engine, target, request, undefined),
  );
}

function withTroubles(request: () => LabHttpResponse): LabHttpResponse {
  const [response, all] = collectTroubles(request);
  // An address that the swarm's own DNS returned isn't a LAN address, so don't report it as hidden by a Docker subnet.
  const isOfSwarm = response.dns?.some(({ hop }) => hop === 'record');
  const isAsked = (trouble: Trouble) => trouble.kind === 'subnet-hides-address' && trouble.address === response.address;
  const troubles = isOfSwarm ? all.filter((trouble) => !isAsked(trouble)) : all;
  return { ...response, ...troublesField(troubles) };
}

function send(engine: NodeEngine, asked: LabHttpRequest): LabHttpResponse {
  const target = readUrl(asked.url);
  const request = readRequest(asked, target);
  if (asked.from === undefined || asked.from === '') return fromNode(engine, target, request, undefined);
  if (typeof asked.from !== 'string') throw new EngineError(400, 'from must be a container, a task or a node');
  const found = findContainer(engine.cluster, asked.from);
  if (found) return fromContainer(found.engine, found.container, target, request);
  const node = engine.cluster.engines.find(
    ({ name, membership }) => name === asked.from || membership?.nodeID === asked.from,
  );
  if (!node) throw new EngineError(404, `No such container or node: ${asked.from}`);
  if (node.power === 'off') throw new EngineError(409, `node ${node.name} has no power`);
  return fromNode(engine, target, request, node);
}

/** Parses a URL as curl does. Throws 400 unless it is an http URL. */
function readUrl(url: unknown): Target {
  if (typeof url !== 'string') throw new EngineError(400, 'url is required');
  const target = parseUrl(url);
  if (target?.scheme !== 'http') throw new EngineError(400, `not an http URL: ${url}`);
  return target;
}

function readKeptConnection(kept: KeptConnection): KeptConnection {
  const { idle, backend, isBound } = Object(kept);
  if (typeof idle !== 'number' || idle < 0) throw new EngineError(400, 'kept.idle must be a number of seconds');
  return { idle, ...(typeof backend === 'string' && { backend }), ...(isBound === true && { isBound }) };
}

function readRequest(
  {
    method,
    headers,
    body,
    raw,
    protocol: named,
    isProbe,
    isSequel,
    isPlain,
    tls,
    client,
    kept,
    isOverIPv6,
  }: LabHttpRequest,
  { authority, path }: Target,
): HttpRequest {
  if (method !== undefined && (typeof method !== 'string' || !/^[A-Za-z]{1,20}$/.test(method)))
    throw new EngineError(400, `not an HTTP method: ${method}`);
  if (body !== undefined && typeof body !== 'string') throw new EngineError(400, 'body must be a string');
  if (raw !== undefined && typeof raw !== 'string') throw new EngineError(400, 'raw must be a string');
  if (headers !== undefined && (typeof headers !== 'object' || headers === null))
    throw new EngineError(400, 'headers must be an object of strings');
  // Fall back to the method, because journals of earlier releases have the database protocol in that field.
  const protocol = databaseProtocols.find((candidate) => candidate === (named ?? method?.toLowerCase()));
  if (named !== undefined && !protocol)
    throw new EngineError(400, `protocol must be one of ${databaseProtocols.join(', ')}`);
  const given = Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), String(value)] as const);
  return {
    method: (method ?? 'GET').toUpperCase(),
    path,
    headers: { host: authority, ...Object.fromEntries(given) },
    body: body ?? '',
    ...(raw !== undefined && { raw }),
    ...(protocol && { protocol }),
    ...(isProbe === true && { isProbe, isSurvey: true }),
    ...(isSequel === true && { isSequel }),
    ...(kept !== undefined && { kept: readKeptConnection(kept) }),
    ...((isOverIPv6 === true || isIPv6({ authority })) && { isOverIPv6: true }),
    ...(isPlain === true && { isPlain }),
    ...(typeof tls?.name === 'string' && { tls: { name: tls.name, hasHttp2: tls.hasHttp2 === true } }),
    ...(typeof client === 'string' && isAddress(client) && { client }),
  };
}

function fromContainer(
  engine: NodeEngine,
  container: Container,
  target: Target,
  request: HttpRequest,
): LabHttpResponse {
  const { containers } = engine.daemon;
  if (container.status !== 'running') throw new EngineError(409, `container ${container.name} is not running`);
  if (isAddress(target.host) || target.host === 'localhost') {
    return toResponse(target.host, containers.http(container, target.host, target.port, request));
  }
  const { address, dns, name } = resolveHost(container, target.host);
  if (dns.length > 0) noteTroubles(() => nameTroubles({ engine, container }, name, address !== undefined, true));
  if (address === undefined)
    return {
      outcome: 'unresolved',
      dns,
      ...listHops([startAt(container.name, engine.name), `${target.host} has no address`]),
    };
  return { ...toResponse(address, containers.http(container, address, target.port, request)), dns };
}

/** Resolves a host as the container's C library does: in /etc/hosts, and then with its search domains. */
function resolveHost(container: Container, host: string) {
  const process = container.serverProcess();
  const listed = process && resolveWithoutDns(process, host);
  if (listed) return { name: host, address: listed.addresses[0], dns: [] };
  let dns: readonly DnsHop[] = [];
  for (const name of process ? getaddrinfoCandidates(process, host) : [host]) {
    const answer = container.sandbox?.resolve(name, 'A');
    const address = answer?.reply.answers.find((record) => record.type === 'A')?.data;
    if (address !== undefined || name === host) dns = answer?.trace ?? [];
    if (address !== undefined) return { name, address, dns };
  }
  return { name: host, address: undefined, dns };
}

function fromNode(
  engine: NodeEngine,
  target: Target,
  request: HttpRequest,
  from: NodeEngine | undefined,
): LabHttpResponse {
  const named = engine.cluster.engines.find(({ name }) => name === target.host);
  const address = named?.address ?? (target.host === 'localhost' ? (from ?? engine).address : target.host);
  if (!isAddress(address))
    return { outcome: 'unresolved', hops: [from?.name ?? 'outside', `${target.host} has no address`] };
  const outcome = (from ?? engine).daemon.containers.httpToNode(address, target.port, request, from?.name);
  const targetEngine =
    outcome.kind === 'refused' && engine.cluster.engines.find((candidate) => candidate.address === address);
  if (targetEngine) noteTroubles(() => portTroubles(targetEngine, target.port));
  return toResponse(address, {
    ...outcome,
    hops: [from ? { text: from.name, node: from.name } : 'outside', ...outcome.hops],
  });
}

function toResponse(address: string, outcome: HttpOutcome): LabHttpResponse {
  if (outcome.kind !== 'answer') {
    const { kind, hops, cause, isProxied, isOfBalancer, broken } = outcome;
    return {
      outcome: kind,
      address,
      ...listHops(hops),
      ...(cause && { cause }),
      ...(broken && { broken }),
      ...(isProxied && { isProxied }),
      ...(isOfBalancer && { isOfBalancer }),
    };
  }
  const { status, headers, spellings, body, hops, secure, tls, raw, took, held, proxy } = outcome;
  return {
    outcome: 'answer',
    status,
    headers,
    body,
    address,
    ...listHops(hops),
    ...(proxy && status === 200 && { engine: proxy.node }),
    ...(spellings?.length && { spellings }),
    ...(outcome.backend && { backend: outcome.backend }),
    ...(secure && { secure }),
    ...(tls && { tls }),
    ...(took !== undefined && { took }),
    ...(held && { held: { node: held.node, container: held.container, pid: held.pid, isPassed: held.isPassed } }),
    ...(raw !== undefined && { raw }),
  };
}

function listHops(hops: readonly HttpHop[]): Pick<LabHttpResponse, 'hops' | 'places'> {
  const all = hops.map((hop) => (typeof hop === 'string' ? { text: hop } : hop));
  return { hops: all.map(({ text }) => text), places: all.map(({ text: _, ...place }) => place) };
}
