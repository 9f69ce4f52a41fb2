import type { Service } from '../../api';
import { attachmentsOf, stackOf } from '../../observation/observation';
import { bareName } from '../../stack/checks/discovery/names';
import { shortName } from '../../stack/convert/namespace';

/** An index of the DNS names in the services' specs: full names, aliases and host names. */
export class SwarmNames {
  /** Services by `SCOPE NAME`. The scope is a network's ID, a stack's name after a slash, or empty for a full name. */
  readonly #owners = new Map<string, Service[]>();
  /** Services by name, in any scope. */
  readonly #all = new Map<string, Set<Service>>();
  #routed: ReadonlySet<string> | undefined;

  constructor(readonly services: readonly Service[]) {
    for (const service of services) {
      const { Name, TaskTemplate } = service.Spec;
      const stack = stackOf(service);
      this.#add('', Name, service);
      // A service loses its alias when it leaves a network, but its stack still means it by its short name.
      if (stack !== undefined) this.#add(`/${stack}`, shortName(stack, Name), service);
      for (const { Target = '', Aliases } of attachmentsOf(service)) {
        for (const name of [Name, ...(Aliases ?? []), TaskTemplate.ContainerSpec?.Hostname ?? Name]) {
          this.#add(Target, name, service);
          if (stack !== undefined) this.#add(`/${stack}`, name, service);
        }
      }
    }
  }

  #add(scope: string, name: string, service: Service): void {
    this.#all.set(name.toLowerCase(), (this.#all.get(name.toLowerCase()) ?? new Set()).add(service));
    const key = `${scope} ${name.toLowerCase()}`;
    const owners = this.#owners.get(key);
    if (!owners) this.#owners.set(key, [service]);
    else if (owners.at(-1) !== service) owners.push(service);
  }

  /** Returns the services that have this host name on one of the client's networks. */
  near(client: Service, host: string): Service[] {
    const name = bareName(host);
    return [...new Set(attachmentsOf(client).flatMap(({ Target }) => this.#owners.get(`${Target} ${name}`) ?? []))];
  }

  /** Returns true if a label of any service has a rule for this host, as in ``Host(`shop.example.com`)``. */
  isRouted(host: string): boolean {
    this.#routed ??= new Set(
      JSON.stringify(this.services.map(({ Spec }) => Spec.Labels))
        .toLowerCase()
        .match(/`[\w.-]+`/g),
    );
    return this.#routed.has(`\`${host.toLowerCase()}\``);
  }

  /**
   * Returns the services that a client probably means by a host name: those on its networks, or else in its stack, or
   * else with that full name.
   */
  meant(client: Service, host: string): readonly Service[] {
    const name = bareName(host);
    if (!this.#all.has(name) && !name.includes('.')) return [];

    const near = this.near(client, host);
    if (near.length > 0) return near;
    const far = this.#owners.get(`/${stackOf(client)} ${name}`) ?? this.#owners.get(` ${name}`);
    // Public DNS names have no underscore, so the last part of `db.shop_back` must be a network's name.
    const short = /^(.+)\.[^.]*_[^.]*$/.exec(name)?.[1];
    return far ?? (short ? this.meant(client, short) : []);
  }

  /** Returns the services that have a host name on any network. */
  ownersOf(host: string): Service[] {
    return [...(this.#all.get(bareName(host)) ?? [])];
  }

  /** Returns the service of another stack that has a name, if no other service in the swarm has that name. */
  elsewhere(client: Service, host: string): Service[] {
    const owners = this.#all.get(bareName(host));
    return owners?.size === 1 ? [...owners].filter((owner) => stackOf(owner) !== stackOf(client)) : [];
  }
}
