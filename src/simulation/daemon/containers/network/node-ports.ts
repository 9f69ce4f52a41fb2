import { DaemonError } from '../../../../api/errors';
import { stripPrefixLength } from '../../../network/address';
import type { Random } from '../../../runtime';
import type { Container, PublishedPort } from '../container';
import type { ContainerContext } from '../context';

interface RequestedPort {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly target: number;
  /** The host port, or 0 for any free port. */
  readonly published: number;
  /** The end of a range of host ports, any of which may be assigned. */
  readonly until?: number;
  readonly hostIP: string;
}

const firstFree = 32_768;

/** The ports that containers publish on one node, with `docker run -p` or in host mode (ALLOC-51). */
export class NodePorts {
  /** Maps a port such as `tcp/8080` to the containers that publish it, each on different addresses. */
  readonly #owners = new Map<string, readonly Container[]>();
  /** The most recently assigned port of each range. */
  readonly #lastOf = new Map<string, number>();
  /** The next automatically assigned port. UDP has its own counter. */
  next = firstFree;
  nextUdp = firstFree;

  constructor(
    private readonly random: Random,
    private readonly context: Pick<ContainerContext, 'ingressPort' | 'profile'>,
  ) {}

  restore(container: Container): void {
    for (const { protocol, published } of container.ports ?? []) this.#own(`${protocol}/${published}`, container);
  }

  #own(key: string, container: Container): void {
    this.#owners.set(key, [...(this.#owners.get(key) ?? []), container]);
  }

  /** Opens a container's published ports. Throws if one is taken; ports already opened stay open until `close`. */
  open(container: Container): void {
    const wanted = wantedPorts(container);
    if (!wanted) return;
    const ports: PublishedPort[] = [];
    for (const requested of wanted) {
      const { protocol, target, published, hostIP } = requested;
      const port = requested.until ? this.#nextInRange(requested) : published || this.#ephemeral(protocol);
      const taken = port === undefined ? undefined : this.#conflictingAddress(protocol, port, hostIP);
      if (port === undefined || taken !== undefined) {
        const why =
          port === undefined ? 'all ports are allocated' : this.#conflictMessage(taken!, protocol, port, hostIP);
        throw new DaemonError('system', `${connectivityError(container.name, this.random.hexId())}: ${why}`);
      }
      this.#own(`${protocol}/${port}`, container);
      ports.push({ protocol, target, published: port, hostIP });
      container.ports = ports;
    }
  }

  /**
   * Opens a container's published ports if it has a default route, and closes them otherwise. Internal networks and
   * `none` provide no default route.
   */
  followNetworks(container: Container): void {
    if (!container.sandbox?.defaultRoute) this.close(container);
    else if (!container.ports) this.open(container);
  }

  /** Returns the address on which a port is taken, if that conflicts with binding it on `hostIP`. */
  #conflictingAddress(protocol: RequestedPort['protocol'], port: number, hostIP: string): string | undefined {
    return (this.#owners.get(`${protocol}/${port}`) ?? [])
      .flatMap(({ ports = [] }) => ports.filter((held) => held.protocol === protocol && held.published === port))
      .find((held) => held.hostIP === hostIP || isAny(held.hostIP) || isAny(hostIP))?.hostIP;
  }

  /**
   * Returns the error for a port that is already in use. Older engines report "already allocated" only for the same
   * address, and otherwise fail when they try to listen.
   */
  #conflictMessage(holder: string, protocol: RequestedPort['protocol'], port: number, hostIP: string): string {
    if (this.context.profile.checksNetworks || holder === hostIP)
      return `Bind for ${holder}:${port} failed: port is already allocated`;
    return `${userlandProxyError(protocol, hostIP, port)}address already in use`;
  }

  /** Returns the next free port of a range after the last assigned one, or undefined if all are taken. */
  #nextInRange({ protocol, published, until = published, hostIP }: RequestedPort): number | undefined {
    const key = `${protocol}/${published}-${until}`;
    let port = this.#lastOf.get(key) ?? until;
    for (let tried = published; tried <= until; tried++) {
      port = port >= until ? published : port + 1;
      if (this.context.ingressPort(protocol, port) || this.#conflictingAddress(protocol, port, hostIP) !== undefined)
        continue;
      this.#lastOf.set(key, port);
      return port;
    }
    return undefined;
  }

  #ephemeral(protocol: string): number {
    const counter = protocol === 'udp' ? 'nextUdp' : 'next';
    for (;;) {
      const port = this[counter];
      this[counter] = port >= 60_999 ? firstFree : port + 1;
      if (!this.#owners.has(`${protocol}/${port}`)) return port;
    }
  }

  close(container: Container): void {
    for (const { protocol, published } of container.ports ?? []) {
      const key = `${protocol}/${published}`;
      const others = (this.#owners.get(key) ?? []).filter((owner) => owner !== container);
      if (others.length > 0) this.#owners.set(key, others);
      else this.#owners.delete(key);
    }
    container.ports = undefined;
  }

  /**
   * Returns the container that publishes a node's port, the port inside it, and whether it is bound only to loopback.
   */
  find(
    protocol: string,
    port: number,
  ): { readonly container: Container; readonly target: number; readonly isLocal: boolean } | undefined {
    const [container] = this.#owners.get(`${protocol}/${port}`) ?? [];
    const found = container?.ports?.find((entry) => entry.protocol === protocol && entry.published === port);
    if (!container || !found) return undefined;
    const isLocal = container.ports!.every((entry) => entry.published !== port || /^(?:127\.|::1$)/.test(entry.hostIP));
    return { container, target: found.target, isLocal };
  }
}

/**
 * Throws if the engine can't listen on a published port, because the machine lacks the host address or the swarm uses
 * the port. The engine detects this only after the container has got its own address.
 */
export function checkAddresses(
  { ports, name, sandbox }: Container,
  { ingressPort, ownsAddress, profile }: Pick<ContainerContext, 'ingressPort' | 'ownsAddress' | 'profile'>,
): void {
  const wrong = ports?.find(
    ({ hostIP, protocol, published }) => !ownsAddress(hostIP) || ingressPort(protocol, published),
  );
  if (!wrong) return;
  const endpoint = sandbox?.gatewayEndpoint ?? sandbox?.endpoints[0];
  if (!endpoint?.address) return;
  const { hostIP, published, protocol, target } = wrong;
  const why = profile.checksNetworks
    ? `failed to bind host port for ${hostIP}:${published}:${stripPrefixLength(endpoint.address)}:${target}/${protocol}: `
    : userlandProxyError(protocol, hostIP, published);
  const cause = ownsAddress(hostIP) ? 'address already in use' : 'cannot assign requested address';
  throw new DaemonError('system', `${connectivityError(name, endpoint.id)}: ${why}${cause}`);
}

function userlandProxyError(protocol: string, address: string, port: number): string {
  return `Error starting userland proxy: listen ${protocol}4 ${address}:${port}: bind: `;
}

function isAny(address: string): boolean {
  return address === '0.0.0.0' || address === '::';
}

function connectivityError(name: string, endpoint: string): string {
  return `driver failed programming external connectivity on endpoint ${name} (${endpoint})`;
}

function wantedPorts(container: Container): readonly RequestedPort[] | undefined {
  const { task, hostConfig } = container;
  if (!task?.ports?.length && !hostConfig.PortBindings && hostConfig.PublishAllPorts !== true) return undefined;
  const wanted: RequestedPort[] = (task?.ports ?? []).map((port) => ({ ...port, hostIP: '0.0.0.0' }));
  for (const [key, bindings] of Object.entries(hostConfig.PortBindings ?? {})) {
    const [target = '', protocol = 'tcp'] = key.split('/') as [string?, RequestedPort['protocol']?];
    for (const binding of bindings ?? []) {
      const [first = 0, last = first] = (binding.HostPort || '0').split('-').map(Number);
      wanted.push({
        protocol,
        target: Number(target),
        published: first,
        ...(last > first && { until: last }),
        hostIP: binding.HostIp || '0.0.0.0',
      });
    }
  }
  if (hostConfig.PublishAllPorts === true) {
    for (const key of Object.keys(container.config.ExposedPorts ?? {})) {
      const [target = '', protocol = 'tcp'] = key.split('/') as [string?, RequestedPort['protocol']?];
      if (!wanted.some((port) => port.target === Number(target) && port.protocol === protocol)) {
        wanted.push({ protocol, target: Number(target), published: 0, hostIP: '0.0.0.0' });
      }
    }
  }
  return wanted;
}
