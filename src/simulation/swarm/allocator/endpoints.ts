import type { Endpoint, EndpointVirtualIP, ServiceSpec } from '../../../api';
import type { StoredService } from '../objects';
import type { HeldAddress, NetworkAllocations } from './networks';
import { isIngressPort, lacksHostPort, PortAllocations } from './ports';

/** Returns a service's network IDs from its task template, or else from the deprecated `Networks` field (ALLOC-30). */
export function networksOf(spec: ServiceSpec): string[] {
  const configs = spec.TaskTemplate.Networks?.length ? spec.TaskTemplate.Networks : (spec.Networks ?? []);
  return [...new Set(configs.flatMap((config) => config.Target ?? []))];
}

/** Returns true if a service publishes a port on the ingress network (ALLOC-31). */
export function needsIngress(spec: ServiceSpec): boolean {
  return spec.EndpointSpec?.Ports?.some(isIngressPort) ?? false;
}

/** Returns true if a service needs no allocation. The allocator never writes such a service. */
export function needsNoAllocation(spec: ServiceSpec): boolean {
  if (spec.EndpointSpec?.Ports?.length) return false;
  return spec.EndpointSpec?.Mode === 'dnsrr' || networksOf(spec).length === 0;
}

/** Tracks the virtual IPs and ports of services, in memory only (ALLOC-30 … ALLOC-34, ALLOC-50 … ALLOC-57). */
export class EndpointAllocations {
  readonly #networks: NetworkAllocations;
  readonly #ports: PortAllocations;
  /** Virtual IPs by service ID, then network ID. Node-local networks have an entry without an address. */
  readonly #virtualIPs = new Map<string, Map<string, HeldAddress | undefined>>();

  constructor(networks: NetworkAllocations) {
    this.#networks = networks;
    this.#ports = new PortAllocations(networks.given);
  }

  /** Returns true if the service's endpoint matches its spec and is fully allocated. */
  settled(service: StoredService, ingressID: string | undefined): boolean {
    return this.#isAllocated(service, ingressID) && !hostPortsChanged(service);
  }

  #isAllocated(service: StoredService, ingressID: string | undefined): boolean {
    const { Ports = [], VirtualIPs = [] } = service.Endpoint;
    if (!this.#ports.settled(service.ID, service.Spec.EndpointSpec?.Ports ?? [], Ports)) return false;
    if (needsIngress(service.Spec) && ingressID === undefined) return false;
    const wanted = wantedNetworks(service.Spec, ingressID);
    const held = this.#virtualIPs.get(service.ID);
    return (
      (held?.size ?? 0) === wanted.length &&
      VirtualIPs.length === wanted.length &&
      VirtualIPs.every(({ NetworkID }) => wanted.includes(NetworkID) && held?.has(NetworkID))
    );
  }

  /**
   * Allocates a service's endpoint for its spec, keeping the virtual IPs and ports that still apply. Throws if one is
   * unavailable; the service then keeps its old allocation. Without an EndpointSpec, all virtual IPs are released first
   * and replaced, as in real engines.
   */
  allocate(service: StoredService, ingressID: string | undefined): Endpoint {
    const { Spec } = service;
    if (this.#isAllocated(service, ingressID)) return withHostPorts(service);
    const before = Spec.EndpointSpec ? service.Endpoint : {};
    if (!Spec.EndpointSpec) this.release(service.ID);
    if (needsIngress(Spec) && ingressID === undefined) throw new Error('ingress network is missing');
    const wanted = wantedNetworks(Spec, ingressID);
    const kept = (before.VirtualIPs ?? []).filter(({ NetworkID }) => wanted.includes(NetworkID));
    const held = this.#virtualIPs.get(service.ID) ?? new Map<string, HeldAddress | undefined>();
    const claimed = new Map<string, HeldAddress | undefined>();
    try {
      for (const { NetworkID, Addr } of kept) {
        if (!held.has(NetworkID)) claimed.set(NetworkID, this.#virtualIP(NetworkID, Addr));
      }
      for (const id of wanted) {
        if (held.has(id) || claimed.has(id)) continue;
        claimed.set(id, this.#virtualIP(id, undefined, service.ID));
      }
      const Ports = this.#ports.allocate(service.ID, Spec.EndpointSpec?.Ports ?? [], before.Ports);
      const now = new Map([...held, ...claimed].filter(([id]) => wanted.includes(id)));
      for (const [id, address] of held) if (!now.has(id) && address) this.#networks.releaseAddress(address);
      if (now.size > 0) this.#virtualIPs.set(service.ID, now);
      else this.#virtualIPs.delete(service.ID);
      const order = [...new Set([...kept.map(({ NetworkID }) => NetworkID), ...wanted])];
      const VirtualIPs = order.map((id) => virtualIP(id, now.get(id)));
      return {
        Spec: allocatedSpec(Spec),
        ...(Ports.length > 0 ? { Ports } : {}),
        ...(VirtualIPs.length > 0 ? { VirtualIPs } : {}),
      };
    } catch (error) {
      for (const address of claimed.values()) if (address) this.#networks.releaseAddress(address);
      throw error;
    }
  }

  /** Reclaims the resources of a service's stored endpoint, skipping any that are taken (ALLOC-5). */
  restore(service: StoredService): void {
    const held = new Map<string, HeldAddress | undefined>();
    for (const { NetworkID, Addr } of service.Endpoint.VirtualIPs ?? []) {
      try {
        held.set(NetworkID, this.#virtualIP(NetworkID, Addr));
      } catch {
        // The virtual IP is taken, so the service gets a new one after all stored allocations are restored.
      }
    }
    if (held.size > 0) this.#virtualIPs.set(service.ID, held);
    const ports = service.Endpoint.Ports ?? [];
    try {
      if (ports.length > 0) this.#ports.allocate(service.ID, ports, undefined);
    } catch {
      // A port is taken, so the service's ports are allocated after all stored allocations are restored.
    }
  }

  /** Releases a removed service's virtual IPs and ports (ALLOC-34, ALLOC-57). Returns true if it had any. */
  release(serviceID: string): boolean {
    const held = this.#virtualIPs.get(serviceID);
    this.#virtualIPs.delete(serviceID);
    for (const address of held?.values() ?? []) if (address) this.#networks.releaseAddress(address);
    return this.#ports.release(serviceID) || held !== undefined;
  }

  /** Claims the address `wanted`, or a new address for `serviceID`. */
  #virtualIP(networkID: string, wanted: string | undefined, serviceID = ''): HeldAddress | undefined {
    try {
      return wanted ? this.#networks.takeAddress(networkID, wanted) : this.#networks.newAddress(networkID, serviceID);
    } catch (error) {
      const { message } = error as Error;
      throw message === 'could not find an available IP'
        ? new Error(`${message} while allocating VIP on network ${networkID}`)
        : error;
    }
  }
}

function allocatedSpec({ EndpointSpec }: ServiceSpec): Endpoint['Spec'] {
  return EndpointSpec ? { ...EndpointSpec, Mode: EndpointSpec.Mode || 'vip' } : {};
}

function hostPortsChanged({ Spec, Endpoint }: StoredService): boolean {
  return lacksHostPort(Spec.EndpointSpec?.Ports ?? [], Endpoint.Ports ?? []);
}

/**
 * Updates an endpoint in which only host ports changed: they are copied from the spec, after the ingress ports
 * (ALLOC-55).
 */
function withHostPorts({ Spec, Endpoint }: StoredService): Endpoint {
  const hostPorts = (Spec.EndpointSpec?.Ports ?? []).filter((port) => !isIngressPort(port));
  const Ports = [...(Endpoint.Ports ?? []).filter(isIngressPort), ...hostPorts];
  return { ...Endpoint, Spec: allocatedSpec(Spec), ...(Ports.length > 0 ? { Ports } : {}) };
}

/** Returns the networks on which a service needs a virtual IP, ingress first; none in dnsrr mode (ALLOC-32). */
function wantedNetworks(spec: ServiceSpec, ingressID: string | undefined): string[] {
  if (spec.EndpointSpec?.Mode === 'dnsrr') return [];
  const ingress = needsIngress(spec) && ingressID !== undefined ? [ingressID] : [];
  return [...new Set([...ingress, ...networksOf(spec)])];
}

function virtualIP(NetworkID: string, held: HeldAddress | undefined): EndpointVirtualIP {
  return held ? { NetworkID, Addr: held.address } : { NetworkID };
}
