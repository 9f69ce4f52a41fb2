import type { HttpHop, Trouble } from '../../../../api';
import { stripPrefixLength } from '../../../network/address';
import { cidrsOverlap } from '../../../network/ipam';
import type { BackendAffinity, Route } from '../../../network/libnetwork';
import { noteTroubles } from '../../../network/troubles';
import type { Random } from '../../../runtime';
import type { HttpOutcome, HttpRequest } from '../../../unix';
import { httpRequest } from '../../../unix';
import { holdAnswer, withAnswerDelay } from '../../../unix/answer-time';
import type { Connection, Ping, Tap } from '../../../unix/capture';
import { isCaptured, reportConnection, reportExchange } from '../../../unix/capture';
import type { Echo } from '../../../unix/process';
import type { Holder } from '../../../unix/programs/http/http';
import { certificatesIn, goPlainHttpError, tlsHello } from '../../../unix/programs/http/http';
import type { Server } from '../../guest';
import { hasTls } from '../../guest';
import { imageContents } from '../../images/contents';
import { guestNamed } from '../../installed-guests';
import type { OverlayPath } from '../../tunnels';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { isInHighSlot, mainProcessOf } from '../processes/main-process';
import { backendAffinityOf, deliver, dropsPing, keepAliveOf, noAnswerOutcome, unusedAddressOutcome } from './delivery';
import { describedAnswer, foreignAnswer } from './described-answer';
import { engineMetricsAnswer, internetAnswer } from './fixed-answers';
import type { RequestEnvironment } from './listening';
import { isReady, serverOn } from './listening';
import type { Neighbours } from './neighbours';
import { neighboursOf } from './neighbours';
import { innerEngine, proxyAnswer, proxyOf } from './socket-proxy';

/** The limit on nested requests. It stops a server that proxies to itself, but allows a chain of proxies. */
const maxProxyDepth = 8;

const ownTtl = 64;
/** The TTL of ping replies from the internet. */
const farTtl = 55;

const isPublic = (address: string): boolean =>
  !/^(0|10|127|169\.254|172\.(1[6-9]|2\d|3[01])|192\.168|22[4-9]|2[3-5]\d)\./.test(address) && !address.includes(':');

const isOwnAddress = ({ sandbox }: Container, host: string): boolean =>
  /^(?:127\.|0\.0\.0\.0$)/.test(host) ||
  host === 'localhost' ||
  (sandbox?.endpoints.some((endpoint) => stripPrefixLength(endpoint.address) === host) ?? false);

/** Returns the container's endpoint whose subnet contains an address. */
const endpointFor = ({ sandbox }: Container, address: string) =>
  sandbox?.endpoints.find((endpoint) => endpoint.address !== '' && cidrsOverlap(endpoint.address, `${address}/32`));

function holderOf(container: Container, node: string): Holder {
  const { id, pid } = container;
  return {
    ...{ node, container: id, pid, isPassed: false },
    *runs() {
      yield* [];
      return container.running?.alive === true && container.pid === pid;
    },
  };
}

/** Routes the requests and pings of one node's containers, and gets the answers of their servers. */
export class Traffic {
  /** The number of servers that are currently waiting for another server's answer. */
  #depth = 0;

  readonly #random: Random;

  /** The services and containers that a server sees through the engine's socket. */
  readonly neighbours: Neighbours;

  readonly running: () => readonly Container[];

  constructor(
    private readonly context: ContainerContext,
    containers: () => readonly Container[],
  ) {
    this.#random = context.random.stream('packets');
    this.running = () => containers().filter(({ status }) => status === 'running');
    this.neighbours = neighboursOf(context, this.running);
  }

  get #environment(): RequestEnvironment {
    return { now: this.context.sim.now, wire: this.context.wire };
  }

  http(container: Container, host: string, port: number, request: HttpRequest): HttpOutcome {
    // Packet captures omit health checks, since checks with an unchanged result aren't run.
    if (!isCaptured(container.sandbox) || (request.isProbe && isOwnAddress(container, host)))
      return this.#http(container, host, port, request);
    const way = { peer: host === 'localhost' ? '127.0.0.1' : host };
    return reportConnection(container.sandbox, way, { port, request }, () =>
      this.#http(container, host, port, request),
    );
  }

  #http(container: Container, host: string, port: number, request: HttpRequest): HttpOutcome {
    const onHost = container.sandbox?.endpoints.some(({ networkName }) => networkName === 'host');
    if (isOwnAddress(container, host)) {
      const asked = { ...request, client: /^(?:localhost|0\.|127\.)/.test(host) ? '127.0.0.1' : host };
      const answer = this.answer(container, port, asked, []);
      // For a container on the host network, localhost is the machine itself.
      const machine = answer.kind === 'refused' && onHost && this.context.wire.addressOf(this.context.hostname);
      return machine ? this.toNode(machine, port, request, this.context.hostname) : answer;
    }
    const found = this.#findTarget(container, host, backendAffinityOf(request));
    if (found) {
      const { container: target, hops, isBalanced, route } = found;
      const sent = { ...request, client: this.#sourceOf(container, host, isBalanced) };
      if (target && route?.isOnOverlay) container.sandbox!.arp.confirm(host, isBalanced ? 'virtualIP' : 'container');
      return this.#tunnelled(this.#crossing(container, host, found.address), { port, request }, () =>
        this.#deliver(route, container, target, port, sent, hops),
      );
    }
    // Packet captures still show the connection attempt, since the address may be on an unreachable node.
    this.#tunnelled(this.#crossing(container, host), { port, request }, () => noAnswerOutcome(host));
    const near = endpointFor(container, host);
    if (!near && container.sandbox && !onHost && !container.sandbox.defaultRoute)
      return { kind: 'unreachable', cause: 'unrouted', hops: [`no route: ${container.name} has no gateway`] };
    if (near && this.#isOfOverlay(near.networkID, host))
      return { kind: 'refused', hops: [`${host}: connection refused`] };
    if (near && this.#isFree(near.networkID, host)) {
      noteTroubles(() => this.#explainHiddenAddress(near.networkID, host, request));
      return unusedAddressOutcome(container, host, this.context);
    }
    const { hostname, wire } = this.context;
    const source = wire.addressOf(hostname);
    return onHost ? this.fromHost(host, port, request, source) : this.toNode(host, port, request, hostname, source);
  }

  /**
   * Delivers a request to the container at the end of its route. `sender` is absent for clients outside the overlays.
   */
  #deliver(
    route: Route | undefined,
    sender: Container | undefined,
    target: Container | undefined,
    port: number,
    request: HttpRequest,
    hops: readonly HttpHop[],
  ): HttpOutcome {
    if (route?.refusedAfter !== undefined)
      return { kind: 'refused', isOfBalancer: true, after: route.refusedAfter, hops };
    if (!target || target.status === 'paused')
      return { kind: 'unreachable', hops, ...(route?.isAbsent && { cause: 'absent' }) };
    const keepAlive = () =>
      Math.min(
        serverOn(target, port, request, this.#environment)?.site?.keepAlive ?? keepAliveOf(target),
        keepAliveOf(sender),
      );
    return deliver(route, request, keepAlive, (arrived) => this.answer(target, port, arrived, hops));
  }

  /**
   * Returns a diagnosis if an overlay's subnet covers an outside address and so makes it unreachable. Requests from a
   * proxy usually get no diagnosis: a proxy is more likely using the stale address of a task that has ended.
   */
  #explainHiddenAddress(
    networkID: string,
    address: string,
    { isConfigured, client }: HttpRequest,
  ): Trouble | undefined {
    const { name: network, driver, subnets } = this.context.networks.find(networkID)!;
    const { subnet } = subnets.find((candidate) => cidrsOverlap(candidate.subnet, `${address}/32`))!;
    const mayBeOutside = (!isConfigured && !client) || this.context.wire.node(address) !== undefined;
    return driver === 'overlay' && mayBeOutside
      ? { kind: 'subnet-hides-address', network, subnet, address }
      : undefined;
  }

  /** Sends a request from the host, whose bridges reach all their containers, even without published ports. */
  fromHost(host: string, port: number, request: HttpRequest, source?: string): HttpOutcome {
    const { networks, wire, hostname } = this.context;
    const { container, gateway } = this.#onBridge(host) ?? {};
    if (!container) {
      // The ingress sandbox's address leads to the ports that the routing mesh publishes.
      const isIngress = networks
        .list()
        .flatMap(({ id }) => Object.entries(networks.endpoints(id)))
        .some(([key, { IPv4Address }]) => key.endsWith('-sbox') && stripPrefixLength(IPv4Address) === host);
      if (!isIngress && networks.list().some(({ id, scope }) => scope === 'local' && this.#isFree(id, host)))
        return noAnswerOutcome(host);
      const isOwn = isIngress || host.startsWith('127.');
      return this.toNode(isOwn ? (wire.addressOf(hostname) ?? host) : host, port, request, hostname, source);
    }
    const hops = [{ text: `${host} ${container.name}`, container: container.name }];
    if (container.status === 'paused')
      return { kind: 'unreachable', hops: [...hops, `no answer: ${container.name} is paused`] };
    return this.answer(container, port, { ...request, client: gateway }, hops);
  }

  /**
   * Returns true if an address without a container is unused: it lies in a bridge's or overlay's subnet, and isn't a
   * gateway or load balancer. A machine's address in an overlay's subnet counts as unused too, because the overlay
   * hides that machine.
   */
  #isFree(networkID: string, address: string): boolean {
    const { networks, wire } = this.context;
    const { driver, subnets = [] } = networks.find(networkID) ?? {};
    return (
      (driver === 'bridge' || driver === 'overlay') &&
      subnets.some(({ subnet, gateway }) => gateway !== address && cidrsOverlap(subnet, `${address}/32`)) &&
      !Object.values(networks.endpoints(networkID)).some(
        ({ IPv4Address }) => stripPrefixLength(IPv4Address) === address,
      ) &&
      (driver === 'overlay' || !wire.node(address))
    );
  }

  /** Returns true for the address of an overlay's bridge or of a node's load balancer on it. Neither has open ports. */
  #isOfOverlay(networkID: string, address: string): boolean {
    const { networks, wire, hostname } = this.context;
    if (networks.find(networkID)?.driver !== 'overlay') return false;
    return this.#isGateway(networkID, address) || wire.hasBalancer(networkID, address, hostname);
  }

  /** Returns the container with an address on one of this machine's bridges, and the bridge's gateway. */
  #onBridge(address: string): { readonly container: Container; readonly gateway: string } | undefined {
    const { networks, wire, hostname } = this.context;
    for (const { id, scope, subnets } of networks.list()) {
      const near = scope === 'local' && subnets.find(({ subnet }) => cidrsOverlap(subnet, `${address}/32`));
      const isOwn = ({ sandbox }: Container) => stripPrefixLength(sandbox?.gatewayEndpoint?.address ?? '') === address;
      const container = near && (wire.find([id], address, hostname) ?? this.running().find(isOwn));
      if (container) return { container, gateway: near.gateway };
    }
    return undefined;
  }

  /**
   * Sends a request to a published port at a node's address. `from` is the sending node's host name, absent for outside
   * clients. A server on the host network sees `source` as the client.
   */
  toNode(host: string, port: number, request: HttpRequest, from?: string, source?: string): HttpOutcome {
    const { wire, hostname } = this.context;
    const isHere = from === hostname && this.#isBridge(host);
    const node = wire.node(isHere ? (wire.addressOf(hostname) ?? '') : host);
    if (!node && isPublic(host) && wire.internet(from ?? hostname)) return internetAnswer(host, port, request);
    if (!node || (from !== undefined && !wire.connected(from, node.hostname)))
      return { kind: 'unreachable', hops: [`no answer: ${host}`] };
    const published = node.published(request.isUdp ? 'udp' : 'tcp', port, backendAffinityOf(request));
    const { api, metricsPort } = (published ? undefined : node.ownPorts) ?? {};
    if (port === metricsPort) return engineMetricsAnswer(wire.metrics(node.hostname), request, node.hostname);
    const client = source ?? (from === node.hostname ? '127.0.0.1' : host);
    if (!request.isUdp && api?.port === port && (!api.isLocal || client === '127.0.0.1'))
      return proxyAnswer({ node: node.hostname }, request, [`${node.hostname} port ${port}: the engine`]);
    const own = published || request.isUdp ? undefined : node.serve?.(port, { ...request, client });
    if (own) return own;
    if (!published && request.isProbe && wire.listens(node.hostname, port))
      return { kind: 'answer', status: 200, headers: {}, body: '', hops: [`${node.hostname} port ${port}`] };
    const atPort = (why: string) => ({ text: `${node.hostname} port ${port}/tcp: ${why}`, node: node.hostname });
    if (!published) return { kind: 'refused', hops: [atPort('nothing is published there')] };
    if (published.isLocal && source !== undefined)
      return { kind: 'refused', hops: [atPort('published only on loopback')] };
    const { container, hops, crossing, route } = published;
    if (route && request.isOverIPv6) {
      noteTroubles(() => ({ kind: 'mesh-without-ipv6', port }));
      return {
        kind: 'unreachable',
        broken: 'stalled',
        hops: [hops[0]!, 'no answer: the routing mesh has no rules for IPv6'],
      };
    }
    const sender = published.isDirect && from !== node.hostname ? source : undefined;
    const sent = {
      ...request,
      client: sender ?? published.client ?? source,
      isOverIPv6: !published.isDirect && request.isOverIPv6,
    };
    const outcome = this.#tunnelled(crossing, { port: published.port, request }, () =>
      this.#deliver(route, undefined, container, published.port, sent, hops),
    );
    if (route && outcome.kind === 'answer') noteTroubles(() => ({ kind: 'hidden-client', address: published.client! }));
    return outcome.kind === 'refused' && published.isDirect ? { ...outcome, isProxied: true } : outcome;
  }

  /** The packet capture of this node's network card. */
  get tap(): Tap {
    const { wire, hostname, sim } = this.context;
    return wire.tunnels.tapOf(hostname, sim);
  }

  /**
   * Describes a container's path to an address, which a load balancer may forward to `peer`. Returns undefined while no
   * node captures packets.
   */
  #crossing(container: Container, address: string, peer = address): OverlayPath | undefined {
    const { wire, hostname: sender } = this.context;
    const near = wire.tunnels.isTapped ? endpointFor(container, address) : undefined;
    return (
      near && { networkID: near.networkID, sender, own: this.#sourceOf(container, address, peer !== address)!, peer }
    );
  }

  /** Makes a connection and reports it to the packet captures on its path. */
  #tunnelled(way: OverlayPath | undefined, connection: Connection, connect: () => HttpOutcome): HttpOutcome {
    if (!way) return connect();
    const { tunnels } = this.context.wire;
    tunnels.carry({ ...way, kind: 'request', connection });
    connection.outcome = connect();
    tunnels.carry({ ...way, kind: 'answer', connection });
    return connection.outcome;
  }

  /**
   * Returns the source address that the receiver sees. Packets to a virtual IP get the address of the node's load
   * balancer (DISC-70).
   */
  #sourceOf(container: Container, address: string, isBalanced = false): string | undefined {
    const near = endpointFor(container, address);
    if (!near) return undefined;
    return (isBalanced && this.context.networks.balancerOn(near.networkID)) || stripPrefixLength(near.address);
  }

  /** Returns the result of a ping from a container. Each router on the path decrements the TTL. */
  echo(container: Container, address: string, ping?: Ping): Echo {
    const ttl = this.#echo(container, address, ping);
    if (!ping || ttl === 'no route') return ttl;
    const exchange = { kind: 'ping', peer: address, ping, isAnswered: ttl !== 'silence' } as const;
    reportExchange(container.sandbox, exchange);
    const way = this.#crossing(container, address);
    if (way) this.context.wire.tunnels.carry({ ...exchange, ...way });
    return ttl;
  }

  #echo(container: Container, address: string, ping: Ping | undefined): Echo {
    const { sandbox } = container;
    if (isOwnAddress(container, address)) return ownTtl;
    if (!sandbox) return 'no route';
    const { endpoints, gatewayEndpoint: gateway } = sandbox;
    const onHost = endpoints.some(({ networkName }) => networkName === 'host');
    const interfaces = gateway ? [...endpoints, gateway] : endpoints;
    const near = interfaces.find(
      (endpoint) => endpoint.address !== '' && cidrsOverlap(endpoint.address, `${address}/32`),
    );
    if (!near && !onHost && !sandbox.defaultRoute) return 'no route';
    if (near && (stripPrefixLength(near.address) === address || this.#isGateway(near.networkID, address)))
      return ownTtl;
    // The node's own load balancer answers a ping to a virtual IP, regardless of the tasks (DISC-111).
    if (near && this.context.networks.isVirtualIP(near.networkID, address)) return ownTtl;
    const { container: target, isPaused, route } = this.#findTarget(container, address) ?? {};
    // The kernel answers pings for a paused container.
    if (isPaused) return ownTtl;
    if (target) {
      if (this.#isPacketLost(container, address) || dropsPing(route?.tunnel, ping?.size)) return 'silence';
      if (ping && near)
        reportExchange(target.sandbox, {
          kind: 'ping',
          peer: stripPrefixLength(near.address),
          isIncoming: true,
          ping,
          isAnswered: true,
        });
      return ownTtl;
    }
    if (near) return this.#isOfOverlay(near.networkID, address) ? ownTtl : 'silence';
    if (onHost && this.#onBridge(address)) return ownTtl;
    return this.#echoOutside(address, onHost);
  }

  /**
   * Answers a ping to an address outside the container's networks: this machine, another machine, their router or the
   * internet.
   */
  #echoOutside(address: string, onHost: boolean): Echo {
    const { wire, hostname } = this.context;
    const node = wire.node(address);
    if (node?.hostname === hostname) return ownTtl;
    if (this.#isBridge(address)) return ownTtl;
    const router = wire.isRouter(address);
    if (!node && !router && isPublic(address) && wire.internet(hostname)) return onHost ? farTtl : farTtl - 1;
    const answers = node ? wire.connected(hostname, node.hostname) : router;
    if (!answers) return 'silence';
    return onHost ? ownTtl : ownTtl - 1;
  }

  /** Returns true for this machine's own address on one of its bridges. */
  #isBridge(address: string): boolean {
    return this.context.networks.list().some(({ id, scope }) => scope === 'local' && this.#isGateway(id, address));
  }

  #isGateway(networkID: string, address: string): boolean {
    return this.context.networks.find(networkID)?.subnets.some(({ gateway }) => gateway === address) ?? false;
  }

  /** Decides at random whether a packet to an address, or its reply, is lost. */
  #isPacketLost(container: Container, address: string): boolean {
    const networks = container.sandbox?.endpoints.map((endpoint) => endpoint.networkID) ?? [];
    const lost = this.context.wire.lostTo(networks, address, this.context.hostname);
    // A random number is drawn only if there is packet loss, so that clusters without this fault replay unchanged.
    return lost > 0 && this.#random.fraction() < 1 - (1 - lost) ** 2;
  }

  /**
   * Finds the container with an address on one of the sender's networks. `container` is undefined if packets are lost
   * on the way.
   */
  #findTarget(
    container: Container,
    address: string,
    stays?: BackendAffinity,
  ):
    | {
        readonly container: Container | undefined;
        readonly hops: readonly HttpHop[];
        /** The address that a load balancer chose. */
        readonly address?: string | undefined;
        readonly isBalanced?: boolean;
        readonly isPaused?: boolean;
        readonly route?: Route | undefined;
      }
    | undefined {
    const { sandbox } = container;
    if (!sandbox) return undefined;
    const route = this.context.networks.routeAddress(sandbox.id, address, stays);
    if (route && !route.reached)
      return { container: undefined, hops: route.hops, address: route.containerAddress, route };
    const found = this.context.wire.find(
      sandbox.endpoints.map((endpoint) => endpoint.networkID),
      route?.containerAddress ?? address,
      this.context.hostname,
    );
    if (!found)
      return route && { container: undefined, hops: [...route.hops, 'no answer: no container has this address'] };
    const hops = route?.hops ?? [{ text: `${address} ${found.name}`, container: found.name }];
    if (found.status === 'paused')
      return { container: undefined, isPaused: true, hops: [...hops, `no answer: ${found.name} is paused`] };
    return {
      container: found,
      route,
      hops,
      address: route?.containerAddress,
      isBalanced: (route?.containerAddress ?? address) !== address,
    };
  }

  /** Returns the answer on a port of a container, or of a container that shares its network. */
  answer(container: Container, port: number, request: HttpRequest, hops: readonly HttpHop[]): HttpOutcome {
    const { home, sandbox } = container;
    if (home && home !== this) return home.answer(container, port, request, hops);
    const { client: peer } = request;
    if (!isCaptured(sandbox) || peer === undefined || isOwnAddress(container, peer))
      return this.#answer(container, port, request, hops);
    const way = { peer, isIncoming: true };
    return reportConnection(sandbox, way, { port, request }, () => this.#answer(container, port, request, hops));
  }

  #answer(container: Container, port: number, request: HttpRequest, hops: readonly HttpHop[]): HttpOutcome {
    const { sandbox } = container;
    const own = this.#ownAnswer(container, port, request, hops);
    if (own.kind !== 'refused' || !sandbox) return own;
    for (const other of this.running()) {
      if (other.sandbox !== sandbox || other === container) continue;
      const answer = this.#ownAnswer(other, port, request, hops);
      if (answer.kind !== 'refused') return answer;
    }
    // An engine that runs in the container publishes its ports on the container's address.
    const [endpoint] = imageContents(container.definition).tools.has('dockerd') ? sandbox.endpoints : [];
    return endpoint ? this.toNode(stripPrefixLength(endpoint.address), port, request) : own;
  }

  onMachine(port: number): Container | undefined {
    return this.running().find(
      (container) =>
        container.sandbox?.endpoints.some(({ networkName }) => networkName === 'host') &&
        (container.listeners?.has(port) || serverOn(container, port, {}, this.#environment) !== undefined),
    );
  }

  #ownAnswer(container: Container, port: number, request: HttpRequest, hops: readonly HttpHop[]): HttpOutcome {
    const way = [...hops, { text: `${container.name} port ${port}`, container: container.name }];
    const listener = container.status === 'running' ? container.listeners?.get(port) : undefined;
    const server = listener ? undefined : serverOn(container, port, request, this.#environment);
    const refused = { kind: 'refused', hops: [...way, 'connection refused'] } as const;
    if (!server && !listener) return refused;
    if (request.client !== undefined && listener?.isOpenTo?.(request.client) === false) return refused;
    const isOwn = request.client?.startsWith('127.') !== false;
    if (request.isOverIPv6 && isOwn && server?.site?.lacksIPv6?.(port)) return refused;
    const { hostname, wire } = this.context;
    const inner = port === 2_375 && !request.isProbe && innerEngine(container, hostname, wire);
    const proxy = inner || proxyOf(container, hostname);
    if (proxy) return proxyAnswer(proxy, request, way);
    if (!server) return { kind: 'answer', ...listener!.answer(request), hops: way };
    if (request.isHandshake) return { kind: 'answer', status: 200, headers: {}, body: '', hops: way };
    const { behaviour, site, assumed } = server;
    const certificate = container.config.Env?.find((pair) => pair.startsWith('REGISTRY_HTTP_TLS_CERTIFICATE='));
    const secure = assumed || certificate !== undefined || hasTls(site || undefined, port);
    if (request.method === tlsHello) {
      const file = certificate?.replace(/^\w+=/, '') ?? (site ? site.certificateFile?.(port, request) : undefined);
      const own = site ? site.certificates?.(port, request) : undefined;
      const body = own ?? certificatesIn(file && container.serverProcess()?.fs.read(file));
      return { kind: 'answer', status: 200, headers: {}, body, hops: way, secure };
    }
    if (certificate !== undefined && request.isPlain && behaviour.server === 'registry')
      return { kind: 'answer', status: 400, headers: {}, body: goPlainHttpError, hops: way, secure };
    if (port === 11_211 && request.method === 'UPTIME')
      return { kind: 'answer', status: 200, headers: {}, body: `${this.context.sim.now - container.startedAt}`, hops };
    const raw = assumed ? undefined : foreignAnswer(behaviour, port, request);
    if (raw !== undefined) return { kind: 'answer', status: 200, headers: {}, body: '', raw, hops: way };
    const missing = this.unmetDependency(container);
    if (missing !== undefined)
      return { kind: 'answer', status: 503, headers: {}, body: `${missing} does not answer\n`, hops: way, secure };
    const described = (): HttpOutcome => ({
      kind: 'answer',
      ...describedAnswer(container, behaviour, site?.withoutPrefix?.(request) ?? request),
      hops: way,
      secure,
    });
    // If a user's image description defines the metrics page, that page replaces the imitated exporter's.
    const isDescribed = site?.yieldsTo !== undefined && behaviour.http?.[site.yieldsTo] !== undefined;
    if ((site && !isDescribed) || guestNamed(behaviour.server)) {
      const asked =
        request.check && request.check.container !== container.id ? { ...request, check: undefined } : request;
      const [served = refused, took, behind] = withAnswerDelay(() =>
        this.#serve(site || container.server, port, asked, way, secure),
      );
      if (server.site?.mayChange && !isInHighSlot(container)) container.health?.wake();
      const known = 'isUnknown' in served ? described() : served;
      if (took === 0 || known.kind !== 'answer') return known;
      const held = site?.waits ? holderOf(container, hostname) : behind && { ...behind, isPassed: true };
      if (held) holdAnswer(held);
      return { ...known, took, held };
    }
    return described();
  }

  trouble(container: Container): string | undefined {
    const main = mainProcessOf(container);
    const behaviour = main.kind === 'server' ? main.behaviour : container.shellServer?.behaviour;
    if (container.status !== 'running' || !isReady(container, behaviour, this.context.sim.now)) return 'not ready yet';
    const missing = this.unmetDependency(container);
    return missing && `${missing} does not answer`;
  }

  /** Returns the first host that a container's image needs and that doesn't answer. */
  unmetDependency(container: Container): string | undefined {
    if (this.#depth >= maxProxyDepth) return undefined;
    this.#depth++;
    try {
      return mainProcessOf(container).kind === 'server'
        ? container.definition.behaviour.needs?.find((need) => !this.#isDependencyMet(container, need))
        : undefined;
    } finally {
      this.#depth--;
    }
  }

  #isDependencyMet(container: Container, need: string): boolean {
    const [host = '', port] = need.split(':');
    const addresses = /^[\d.]+$/.test(host)
      ? [host]
      : (container.sandbox?.resolve(host, 'A').reply.answers.map(({ data }) => data) ?? []);
    return addresses.some((address) => {
      const found = this.#findTarget(container, address)?.container;
      if (found?.status !== 'running' || found.health?.status === 'unhealthy') return false;
      const main = mainProcessOf(found);
      const asked = port ? [Number(port)] : main.kind === 'server' ? main.behaviour.listens : undefined;
      return (
        !asked?.length ||
        asked.some((neededPort) => this.answer(found, neededPort, httpRequest('/'), []).kind === 'answer')
      );
    });
  }

  #serve(
    server: Server | undefined,
    port: number,
    request: HttpRequest,
    way: readonly HttpHop[],
    secure: boolean,
  ): HttpOutcome | undefined {
    if (!server || this.#depth >= maxProxyDepth) return undefined;
    this.#depth++;
    try {
      const {
        headers = {},
        hops = [],
        ...reply
      } = (request.protocol && server.query?.(port, request)) ?? server.answer(port, request);
      return { kind: 'answer', ...reply, headers, hops: [...way, ...hops], secure };
    } finally {
      this.#depth--;
    }
  }
}
