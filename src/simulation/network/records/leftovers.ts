import type { Micros } from '../../runtime';
import type { EndpointRecord, ServiceIdentity, StoredServiceIdentity } from './endpoint-record';
import { identityAtJoin, restoredIdentity, storedIdentity } from './endpoint-record';
import { MultiMap, serviceNames } from './name-index';

/** A virtual IP that a name still resolves to, although its service has no backends left. */
export interface Leftover {
  readonly serviceID: string;
  readonly identity: ServiceIdentity;
}

interface ClosedBinding {
  readonly serviceID: string;
  readonly faces: readonly ServiceIdentity[];
  readonly closedAt: Micros;
  /** The DNS records that were deleted along with the service's last backend, each as "name address". */
  readonly deleted: Set<string>;
}

/** The stored form of an ended service whose names may outlive it. */
export interface StoredLeftover {
  readonly serviceID: string;
  readonly faces: readonly StoredServiceIdentity[];
  readonly closedAt: Micros;
  readonly deleted: readonly string[];
}

/**
 * Tracks DNS names that outlive their services, as on real engines. The first backend adds the virtual IP's names, but
 * the last backend deletes only its own names and virtual IP. If they differ, after a switch to dnsrr or a change of
 * aliases, the old names stay on each node until it leaves the network.
 */
export class Leftovers {
  readonly #closed = new MultiMap<ClosedBinding>();

  /** Records that a service's last backend was removed. */
  close(serviceID: string, faces: readonly ServiceIdentity[], last: EndpointRecord, closedAt: Micros): void {
    const lastNames = serviceNames(last);
    for (const name of lastNames) {
      for (const older of this.#closed.get(name)) {
        if (older.serviceID === serviceID) older.deleted.add(`${name} ${last.virtualIP}`);
      }
    }
    if (faces.length < 2) return;
    const deleted = new Set(lastNames.map((name) => `${name} ${last.virtualIP}`));
    this.#keep({ serviceID, faces, closedAt, deleted });
  }

  #keep(closed: ClosedBinding): void {
    const { faces, deleted } = closed;
    for (const { record } of faces) {
      if (record.virtualIP === '') continue;
      for (const name of serviceNames(record)) {
        if (!deleted.has(`${name} ${record.virtualIP}`)) this.#closed.add(name, closed);
      }
    }
  }

  get state(): readonly StoredLeftover[] {
    return [...new Set(this.#closed.values())].map(({ faces, deleted, ...rest }) => ({
      ...rest,
      faces: faces.map(storedIdentity),
      deleted: [...deleted],
    }));
  }

  restore(leftovers: readonly StoredLeftover[]): void {
    for (const { faces, deleted, ...rest } of leftovers)
      this.#keep({ ...rest, faces: faces.map(restoredIdentity), deleted: new Set(deleted) });
  }

  /** Yields the virtual IPs of ended services that a name still resolves to, on a node that joined at `joinedAt`. */
  *of(name: string, joinedAt: Micros): Generator<Leftover> {
    for (const { serviceID, faces, closedAt, deleted } of this.#closed.get(name)) {
      const identity = closedAt > joinedAt ? identityAtJoin(faces, joinedAt) : undefined;
      if (!identity || !serviceNames(identity.record).includes(name)) continue;
      if (!deleted.has(`${name} ${identity.record.virtualIP}`)) yield { serviceID, identity };
    }
  }
}
