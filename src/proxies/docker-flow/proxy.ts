import type { HttpHop } from '../../api';
import { arrayOrEmpty, tryParseJson } from '../../formats/json';
import { inVariable } from '../../formats/place';
import type { Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import type { HttpReply, Server } from '../../simulation/daemon/guest';
import { json, parsePath } from '../../simulation/daemon/guests/http';
import type { ProxyRoute } from '../../simulation/daemon/proxy-routes';
import { beginVisit, recordCall } from '../../simulation/daemon/proxy-routes';
import { stripPrefixLength } from '../../simulation/network/address';
import type { HttpRequest, Process } from '../../simulation/unix';
import { hostAddresses, httpRequest } from '../../simulation/unix';
import { noteEnd, noteUnknown } from '../trial/visits';
import { haproxyConfig, sortedByAclName } from './haproxy-cfg';
import { flowRoute, unknownFlowSettings } from './listing';
import type { ProxyService } from './proxy-service';
import { matchesProxyService, ProxyRequestError, readService } from './proxy-service';
import { routesInVariables } from './variables';

const configFile = '/cfg/haproxy.cfg';
const api = '/v1/docker-flow-proxy';
const apiPort = 8080;
/** The number of connection attempts after the first, like `retries` in haproxy.cfg. */
const retries = 3;
const store = 'docker-flow';

const unavailable: HttpReply = {
  status: 503,
  headers: { 'content-type': 'text/html', 'cache-control': 'no-cache' },
  body: '<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n',
};

/**
 * Imitates Docker Flow Proxy (TALK-17), an HAProxy that is reconfigured through an API on port 8080. With
 * CONSUL_ADDRESS, it stores its routes in Consul: replicas load them at startup, and a replica that receives a change
 * forwards it to the others.
 */
export class FlowProxy implements Server {
  readonly #services = new Map<string, ProxyService>();

  constructor(
    private readonly process: Process,
    private readonly neighbours: () => Neighbours,
    known?: unknown,
  ) {
    if (known !== undefined) {
      for (const service of known as readonly ProxyService[]) this.#services.set(service.serviceName, service);
      return;
    }
    this.#readStore();
    this.#readVariables();
    this.#reload();
  }

  get state(): unknown {
    return [...this.#services.values()];
  }

  /** Lists only the routes from labels and variables, because a copy of a swarm lacks those that were sent to the API. */
  routes(): readonly ProxyRoute[] {
    this.#readListener();
    return [...this.#services.values()]
      .filter((service) => 'com.df.notify' in this.#labelsOf(service) || this.#variableOf(service))
      .map((service) => this.#routeOf(service));
  }

  /** A route from variables belongs to the proxy, and not to the service that it leads to. */
  #routeOf(service: ProxyService): ProxyRoute {
    const route = flowRoute(service);
    const variable = this.#variableOf(service);
    if (variable === undefined) return route;

    // Another variable may move the route to another port, so that a failed request would prove nothing.
    const unknown = unknownFlowSettings(this.process, {}).filter((name) => name.startsWith('DFP_SERVICE_'));
    const own = { ...route, declaredIn: inVariable(variable), owner: undefined, intended: undefined };
    return unknown.length > 0 ? { ...own, requests: [], unknown } : own;
  }

  #variableOf({ serviceName }: ProxyService): string | undefined {
    return routesInVariables(this.process.env).find(({ fields }) => fields.serviceName === serviceName)?.variable;
  }

  #labelsOf({ serviceName }: ProxyService) {
    return this.neighbours().swarm('a manager')?.named('service', serviceName)?.Spec.Labels ?? {};
  }

  answer(port: number, request: HttpRequest): HttpReply {
    return port === apiPort ? this.#api(request) : this.#forward(port, request);
  }

  #api(request: HttpRequest): HttpReply {
    const { path, query } = parsePath(request.path);
    switch (path) {
      case `${api}/reconfigure`:
        return this.#reconfigure(query, request);
      case `${api}/remove`:
        return this.#remove(query, request);
      case `${api}/reload`:
        this.#readStore();
        this.#reload();
        return json(200, { Status: 'OK' });
      case `${api}/config`:
        return { status: 200, headers: { 'content-type': 'text/html' }, body: this.process.fs.read(configFile) ?? '' };
      case `${api}/ping`:
      case '/v1/test':
      case '/v2/test':
        return { status: 200, headers: { 'content-type': 'application/json' }, body: '' };
      default:
        return { status: 404, body: '' };
    }
  }

  #reconfigure(query: ReadonlyMap<string, string>, request: HttpRequest): HttpReply {
    let service: ProxyService;
    try {
      service = readService(query);
    } catch (error) {
      if (!(error instanceof ProxyRequestError)) throw error;
      return json(400, { Status: 'NOK', Message: error.message, ServiceName: query.get('serviceName') ?? '' });
    }
    this.#services.set(service.serviceName, service);
    this.#reload();
    const hops = [...this.#put(service), ...this.#tellOthers(query, request)];
    return {
      ...json(200, {
        Status: 'OK',
        Message: '',
        ServiceName: service.serviceName,
        AclName: service.aclName,
        ServicePath: service.servicePath,
        ServiceDomain: service.serviceDomain,
        PathType: service.pathType,
        Port: String(service.port),
        Distribute: query.get('distribute') === 'true',
        Mode: this.#variable('MODE'),
      }),
      hops,
    };
  }

  #remove(query: ReadonlyMap<string, string>, request: HttpRequest): HttpReply {
    const serviceName = query.get('serviceName') ?? '';
    if (serviceName === '')
      return json(400, { Status: 'NOK', Message: 'The serviceName query is mandatory', ServiceName: '' });
    this.#services.delete(serviceName);
    this.#reload();
    this.#ask('DELETE', `/v1/kv/${store}/${encodeURIComponent(serviceName)}/?recurse`);
    return { ...json(200, { Status: 'OK', ServiceName: serviceName }), hops: this.#tellOthers(query, request) };
  }

  /**
   * Forwards a request to the first service whose rules match, as HAProxy would, and retries if the connection is
   * refused.
   */
  #forward(port: number, request: HttpRequest): HttpReply {
    const { path } = parsePath(request.path);
    const me = this.process.hostname;
    const service = sortedByAclName([...this.#services.values()]).find((one) =>
      matchesProxyService(one, port, request.headers.host ?? '', path),
    );
    const visit = beginVisit(this.process);
    noteEnd(visit, service ? 'no server' : 'no route');
    if (!service) return { ...unavailable, hops: [`haproxy on ${me}: no rule fits ${path}, 503`] };
    const { serviceName, outboundHostname } = service;
    if (visit) {
      visit.route = this.#routeOf(service);
      noteUnknown(visit, unknownFlowSettings(this.process, this.#labelsOf(service)));
    }

    const server = { host: outboundHostname, port: service.port };
    const hops: HttpHop[] = [];
    for (let attempt = 0; attempt <= retries; attempt++) {
      const [address] = hostAddresses(this.process, outboundHostname);
      if (address === undefined) {
        hops.push(`haproxy on ${me}: backend ${serviceName}-be, ${outboundHostname} does not resolve`);
        break;
      }
      hops.push(`haproxy on ${me}: backend ${serviceName}-be, ${outboundHostname} is ${address}, port ${service.port}`);
      const outcome = recordCall(visit, { purpose: 'forward', server, address, path }, () =>
        this.process.http(address, service.port, {
          ...request,
          isConfigured: true,
          isPlain: undefined,
          tls: undefined,
        }),
      );
      hops.push(...outcome.hops);
      if (outcome.kind === 'answer') {
        hops.push(`back through haproxy on ${me}: ${outcome.status}`);
        return {
          status: outcome.status,
          headers: outcome.headers,
          spellings: outcome.spellings,
          body: outcome.body,
          hops,
        };
      }
    }
    return { ...unavailable, hops: [...hops, `haproxy on ${me}: no server answers, 503`] };
  }

  /** Forwards an API request to every other replica, with `distribute=false` so that they don't forward it again. */
  #tellOthers(query: ReadonlyMap<string, string>, request: HttpRequest): string[] {
    const asked = query.get('distribute');
    if (asked === 'false' || (asked !== 'true' && this.#variable('CONSUL_ADDRESS') === '')) return [];
    const own = new Set(this.process.sandbox?.endpoints.map((endpoint) => stripPrefixLength(endpoint.address)));
    const peers = hostAddresses(this.process, `tasks.${this.#variable('SERVICE_NAME') || 'proxy'}`).sort();
    const separator = request.path.includes('?') ? '&' : '?';
    const rest = request.path.replace(/([?&])distribute=[^&]*/, '$1');
    return peers
      .filter((address) => !own.has(address))
      .map((address) => {
        const outcome = this.process.http(
          address,
          apiPort,
          httpRequest(`${rest}${separator}distribute=false`, { method: request.method, headers: { host: address } }),
        );
        return `told ${address}: ${outcome.kind === 'answer' ? outcome.status : outcome.kind}`;
      });
  }

  #put(service: ProxyService): string[] {
    const told = this.#ask(
      'PUT',
      `/v1/kv/${store}/${encodeURIComponent(service.serviceName)}/route`,
      JSON.stringify(service),
    );
    return told === undefined ? [] : [`stored in consul at ${this.#variable('CONSUL_ADDRESS')}: ${told.status}`];
  }

  /** Loads the routes that other replicas stored in Consul. If Consul doesn't respond, the current routes stay. */
  #readStore(): void {
    this.#readListener();
    const names = this.#ask('GET', `/v1/kv/${store}/?keys`);
    if (names?.status !== 200) return;
    for (const key of asList(names.body)) {
      const pair = key.endsWith('/route') ? this.#ask('GET', `/v1/kv/${key}?raw`) : undefined;
      const service = pair?.status === 200 ? storedService(tryParseJson(pair.body)) : undefined;
      if (service) this.#services.set(service.serviceName, service);
    }
  }

  #readVariables(): void {
    for (const { fields } of routesInVariables(this.process.env)) {
      const service = storedService(fields);
      if (service) this.#services.set(service.serviceName, service);
    }
  }

  /** Loads the routes from Docker Flow Swarm Listener. */
  #readListener(): void {
    const host = this.#variable('LISTENER_ADDRESS').replace(/^https?:\/\/|:.*/g, '');
    const [address] = host === '' ? [] : hostAddresses(this.process, host);
    const request = httpRequest('/v1/docker-flow-swarm-listener/get-services');
    const outcome = address === undefined ? undefined : this.process.http(address, apiPort, request);
    for (const fields of outcome?.kind === 'answer' ? arrayOrEmpty(tryParseJson(outcome.body)) : []) {
      const service = storedService(fields);
      if (service) this.#services.set(service.serviceName, service);
    }
  }

  #ask(method: string, path: string, body = ''): { readonly status: number; readonly body: string } | undefined {
    const { host, port } = splitAddress(this.#variable('CONSUL_ADDRESS'));
    if (host === '') return undefined;
    const [address] = hostAddresses(this.process, host);
    const outcome =
      address === undefined ? undefined : this.process.http(address, port, httpRequest(path, { method, body }));
    if (outcome?.kind === 'answer') return outcome;
    this.process.stdout(`consul at ${host}:${port} does not answer\n`);
    return undefined;
  }

  #reload(): void {
    this.process.fs.write(configFile, haproxyConfig([...this.#services.values()]));
    this.process.stdout('Reloading the proxy\n');
  }

  #variable(name: string): string {
    return this.process.env.get(name) ?? '';
  }
}

/** Parses `host:port` or `http://host:port`. The default port is Consul's, 8500. */
function splitAddress(text: string): { readonly host: string; readonly port: number } {
  const [host = '', port = '8500'] = text
    .replace(/^https?:\/\//, '')
    .replace(/\/.*$/, '')
    .split(':');
  return { host, port: Number(port) || 8500 };
}

function asList(text: string): string[] {
  const value = tryParseJson(text);
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

/** Validates a stored route like a reconfigure request, because any client can write to the store. */
function storedService(value: unknown): ProxyService | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const query = new Map(
    Object.entries(value).map(([name, one]) => [name, Array.isArray(one) ? one.join(',') : String(one)]),
  );
  for (const port of ['port', 'srcPort']) if (query.get(port) === '0') query.delete(port);
  try {
    return readService(query);
  } catch {
    return undefined;
  }
}
