import type { LocalNetwork } from '../libnetwork';
import type { Endpoint } from './endpoint';
import type { EndpointOwner, Endpoints } from './endpoints';
import type { LocalNetworks } from './local-networks';
import { gatewayBridgeName, gatewayBridgeOptions, localNetwork } from './predefined';

/** The name under which docker_gwbridge lists a sandbox. */
export function gatewayName(sandboxID: string): string {
  return ['gateway', sandboxID.slice(0, 12)].join('_');
}

/**
 * docker_gwbridge, which gives external access to containers that are only on overlays. It is created on first use,
 * unless a user created it.
 */
export class GatewayBridge {
  readonly #local: LocalNetworks;
  readonly #endpoints: Endpoints;
  readonly #make: () => Pick<LocalNetwork, 'id' | 'created'>;
  #network: LocalNetwork | undefined;

  /** `make` supplies the network's ID and creation time. */
  constructor(local: LocalNetworks, endpoints: Endpoints, make: () => Pick<LocalNetwork, 'id' | 'created'>) {
    this.#local = local;
    this.#endpoints = endpoints;
    this.#make = make;
  }

  get network(): LocalNetwork | undefined {
    return this.#network;
  }

  restore(id: string | undefined): void {
    this.#network = id === undefined ? undefined : this.#local.get(id);
  }

  createEndpoint(owner: EndpointOwner): Endpoint {
    const bridge = this.#ensure();
    const named = { ...owner, name: gatewayName(owner.sandboxID) };
    return this.#endpoints.create(bridge, named, { networkID: bridge.id });
  }

  /** Reserves a subnet for docker_gwbridge, which is about to be created. */
  reserveSubnet(): void {
    if (!this.#network && !this.#userCreated()) this.#local.reserveSubnet();
  }

  /** Releases an owner's address on docker_gwbridge, for callers that don't hold the endpoint. */
  free(owner: EndpointOwner): void {
    if (!this.#network) return;
    const { id } = this.#network;
    const endpoint = this.#endpoints.on(id).get(owner.key);
    if (endpoint) this.#local.releaseAddress(id, endpoint.address);
    this.#endpoints.unlist(id, owner.key);
  }

  /** Forgets docker_gwbridge if it is the removed network. */
  removed(network: LocalNetwork): void {
    if (network === this.#network) this.#network = undefined;
  }

  #userCreated(): LocalNetwork | undefined {
    return [...this.#local.all()].find(({ name, configOnly }) => name === gatewayBridgeName && !configOnly);
  }

  #ensure(): LocalNetwork {
    this.#network ??= this.#userCreated();
    if (!this.#network) {
      const network = localNetwork({ ...this.#make(), name: gatewayBridgeName, driver: 'bridge' });
      this.#network = this.#local.add({ ...network, options: gatewayBridgeOptions }, [{}], true);
    }
    return this.#network;
  }
}
