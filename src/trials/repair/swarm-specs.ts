// What the search for a repair needs to know of a swarm: its services' specs, and the names of their networks.
import type { Labels, Service } from '../../api';
import { attachmentsOf } from '../../observation/observation';
import { stackLabel } from '../../stack/convert/namespace';
import { SwarmNames } from '../connections/names';

export interface NamedNetwork {
  readonly Id: string;
  readonly Name: string;
  readonly Labels?: Labels | null | undefined;
  readonly Internal?: boolean | undefined;
}

export class SwarmSpecs {
  readonly #services: ReadonlyMap<string, Service>;
  readonly #networks: ReadonlyMap<string, NamedNetwork>;
  #names: SwarmNames | undefined;

  constructor(
    readonly services: readonly Service[],
    networks: readonly NamedNetwork[],
  ) {
    this.#services = new Map(services.map((service) => [service.Spec.Name, service]));
    this.#networks = new Map(networks.flatMap((one) => [one.Id, one.Name].map((key) => [key, one])));
  }

  get names(): SwarmNames {
    this.#names ??= new SwarmNames(this.services);
    return this.#names;
  }

  service(name: string | undefined): Service | undefined {
    return this.#services.get(name ?? '');
  }

  network(nameOrID: string): NamedNetwork | undefined {
    return this.#networks.get(nameOrID);
  }

  /** Returns the full names of a service's networks. */
  networksOf(service: Service): string[] {
    return attachmentsOf(service).flatMap(({ Target = '' }) => this.network(Target)?.Name ?? []);
  }

  sharedNetworks(one: Service, other: Service): string[] {
    const theirs = this.networksOf(other);
    return this.networksOf(one).filter((network) => theirs.includes(network));
  }

  /** Returns the stack that has created a network. An external network has none. */
  stackOfNetwork(name: string): string | undefined {
    return this.network(name)?.Labels?.[stackLabel];
  }
}
