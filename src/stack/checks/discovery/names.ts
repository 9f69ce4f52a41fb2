import { closestSpelling } from '../../../formats/spelling';
import type { ComposeService } from '../../compose/types';
import type { StackView } from '../stack-view';
import { isHostname, isPredictable } from './task-names';

type NameKind = 'service' | 'alias' | 'hostname';

/** A name that resolves on one network (DISC-50, DISC-52). */
export interface NetworkName {
  readonly service: string;
  /** The network's name in the file. */
  readonly network: string;
  readonly kind: NameKind;
  /** The queried name in lower case, without the `tasks.` prefix and the network suffix. */
  readonly called: string;
}

/** A name that resolves under Docker Compose but not in a swarm. */
export interface IgnoredName {
  readonly service: string;
  readonly by: 'container_name' | 'links';
}

/** An index of the DNS names of a stack's services and their networks. Names are lower case, as in the resolver. */
export class StackNames {
  readonly #resolvable = new Map<string, NetworkName[]>();
  readonly #templates: (readonly [string, ComposeService])[];
  readonly #ignored = new Map<string, IgnoredName>();

  constructor(readonly view: StackView) {
    this.#templates = view.services.filter(([, { hostname }]) => hostname?.includes('{{'));
    for (const [name, service] of view.services) {
      for (const network of view.networksOf(service)) this.#addNames(name, service, network);
      const container = service.container_name?.toLowerCase();
      if (container) this.#ignored.set(container, { service: name, by: 'container_name' });
      for (const link of service.links ?? []) {
        const [target = '', alias] = link.split(':');
        if (alias) this.#ignored.set(alias.toLowerCase(), { service: target, by: 'links' });
      }
    }
    for (const name of this.#resolvable.keys()) this.#ignored.delete(name);
  }

  #addNames(name: string, service: ComposeService, network: string): void {
    const add = (text: string, kind: NameKind) => {
      const key = text.toLowerCase();
      const known = this.#resolvable.get(key) ?? [];
      known.push({ service: name, network, kind, called: key });
      this.#resolvable.set(key, known);
    };
    add(name, 'service');
    const full = this.view.fullName(name);
    if (full !== undefined) add(full, 'service');
    for (const alias of service.networks?.[network]?.aliases ?? []) add(alias, 'alias');
    if (service.hostname && !service.hostname.includes('{{')) add(service.hostname, 'hostname');
  }

  /**
   * Returns the owners of a name on any network, or only on the network that the name ends in, as in `db.shop_back`
   * (DISC-35).
   */
  find(name: string): readonly NetworkName[] {
    const host = name.replace(/\.$/, '');
    const found = this.#ownersOf(bareName(host));
    if (found.length > 0) return found;
    for (let at = host.lastIndexOf('.'); at > 0; at = host.lastIndexOf('.', at - 1)) {
      const there = this.#ownersOf(bareName(host.slice(0, at)));
      const on = there.filter(({ network }) => this.#isNetwork(host.slice(at + 1), network));
      if (on.length > 0) return on;
    }
    return [];
  }

  #ownersOf(bare: string): readonly NetworkName[] {
    const found = this.#resolvable.get(bare);
    if (found) return found;
    const ofTask = this.#serviceOfHostname(bare, isPredictable);
    if (ofTask) {
      const [name, service] = ofTask;
      const networks = this.view.networksOf(service);
      return networks.map((network) => ({ service: name, network, kind: 'hostname', called: bare }));
    }
    if (this.view.name !== undefined) return [];
    // The stack's name is unknown, so `shop_db` may be the full name of its service `db`.
    for (let at = bare.indexOf('_'); at > 0; at = bare.indexOf('_', at + 1)) {
      const short = this.#resolvable.get(bare.slice(at + 1))?.filter((entry) => entry.kind === 'service') ?? [];
      if (short.length > 0) return short.map((entry) => ({ ...entry, called: bare }));
    }
    return [];
  }

  #serviceOfHostname(name: string, acceptsTemplate = (_template: string) => true) {
    return this.#templates.find(([key, service]) => {
      const like = { name: this.view.fullName(key), replicas: this.view.replicasOf(service) };
      return acceptsTemplate(service.hostname!) && isHostname(service.hostname!, like, name);
    });
  }

  /** Returns true if a hostname template could produce this name, as `hostname: "{{.Node.Hostname}}"` can. */
  mayBeTask(name: string): boolean {
    return this.#serviceOfHostname(bareName(name)) !== undefined;
  }

  /** Returns true if `name` is the cluster's name for the file's network `key`. The comparison is case-sensitive. */
  #isNetwork(name: string, key: string): boolean {
    const real = this.view.networkName(key);
    return real === undefined ? name.endsWith(`_${key}`) : name === real;
  }

  findIgnored(name: string): IgnoredName | undefined {
    return this.#ignored.get(bareName(name));
  }

  isKnown(name: string): boolean {
    const bare = bareName(name);
    return this.#ignored.has(bare) || this.find(bare).length > 0;
  }

  /** Suggests a known name for an unknown one, optionally only from these networks. */
  suggestName(name: string, networks?: readonly string[]): string | undefined {
    const host = bareName(name);
    const isNear = (candidate: string) =>
      !networks || this.#resolvable.get(candidate)!.some(({ network }) => networks.includes(network));
    // `db.back` uses the network's name in the file, but the cluster calls that network `shop_back`.
    for (let at = host.indexOf('.'); at > 0; at = host.indexOf('.', at + 1)) {
      const [start, end] = [host.slice(0, at), host.slice(at + 1)];
      const isThere = this.#resolvable.get(start)?.some(({ network }) => network.toLowerCase() === end);
      if (isThere && isNear(start)) return start;
    }
    if (host.includes('.')) return undefined;
    this.#plain ??= Map.groupBy(this.#resolvable.keys(), plain);
    this.#digits ??= Map.groupBy(this.#resolvable.keys(), digits);
    const same = this.#plain.get(plain(host))?.find(isNear);
    return same ?? findMeantHost(host, (this.#digits.get(digits(host)) ?? []).filter(isNear));
  }

  /** Lazy indexes of the names by their stripped form, since a stack may have thousands of known and unknown names. */
  #plain: ReadonlyMap<string, readonly string[]> | undefined;
  #digits: ReadonlyMap<string, readonly string[]> | undefined;
}

const plain = (name: string) => name.replace(/[-_.]/g, '');
/** Suggested names must have the same digits: `db1` isn't a misspelling of `db2`. */
const digits = (name: string) => name.replace(/\D/g, '');

/** Returns the name that a host is a misspelling of. Short names are close to each other by chance. */
export function findMeantHost(host: string, names: readonly string[]): string | undefined {
  const same = names.find((name) => plain(name) === plain(host));
  if (same || host.length < 4) return same;

  return closestSpelling(
    host,
    names.filter((name) => name.length > 3 && digits(name) === digits(host)),
  );
}

/** Returns a name in lower case, without its `tasks.` prefix or trailing dot. */
export function bareName(name: string): string {
  const host = (name.endsWith('.') ? name.slice(0, -1) : name).toLowerCase();
  return host.startsWith('tasks.') ? host.slice('tasks.'.length) : host;
}
