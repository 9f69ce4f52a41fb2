import type { PortConfig } from '../../../api';
import type { GivenIds } from '../../runtime';
import { SerialIDs } from './serial-ids';

type Protocol = NonNullable<PortConfig['Protocol']>;

interface PortSpace {
  readonly master: SerialIDs;
  readonly dynamic: SerialIDs;
}

/** Returns a port's protocol; the default is tcp. */
export function protocolOf(port: PortConfig): Protocol {
  return port.Protocol ?? 'tcp';
}

/** Returns true if a port is published in ingress mode, which is the default. */
export function isIngressPort(port: PortConfig): boolean {
  return (port.PublishMode ?? 'ingress') === 'ingress';
}

/** Returns true if an allocated port matches a spec's port, ignoring a dynamically chosen published port. */
function matchesSpec(allocated: PortConfig, spec: PortConfig): boolean {
  return (
    isIngressPort(allocated) === isIngressPort(spec) &&
    (allocated.Name ?? '') === (spec.Name ?? '') &&
    protocolOf(allocated) === protocolOf(spec) &&
    (allocated.TargetPort ?? 0) === (spec.TargetPort ?? 0) &&
    (isDynamic(spec) ? Boolean(allocated.PublishedPort) : sameNumber(allocated, spec))
  );
}

/**
 * Returns true if the spec has a host-mode port with a published number that isn't allocated yet. If the spec only
 * drops a port's number, the service keeps that number, as in real engines.
 */
export function lacksHostPort(wanted: readonly PortConfig[], allocated: readonly PortConfig[]): boolean {
  const rest = [...allocated];
  return wanted.some((port) => !isIngressPort(port) && Boolean(port.PublishedPort) && take(rest, port) === undefined);
}

function sameNumber(port: PortConfig, other: PortConfig): boolean {
  return (port.PublishedPort ?? 0) === (other.PublishedPort ?? 0);
}

function isDynamic(port: PortConfig): boolean {
  return isIngressPort(port) && !port.PublishedPort;
}

/** Tracks the published ports of services, with one port space per protocol (ALLOC-50). */
export class PortAllocations {
  readonly #spaces: Readonly<Record<Protocol, PortSpace>> = { tcp: space(), udp: space(), sctp: space() };
  /** The ingress ports that each service holds. */
  readonly #held = new Map<string, readonly PortConfig[]>();
  readonly #given: GivenIds;

  constructor(given: GivenIds) {
    this.#given = given;
  }

  /**
   * Returns true if `allocated` matches the spec's ports and the service holds its ingress ports. Host ports are
   * compared by target port only.
   */
  settled(serviceID: string, wanted: readonly PortConfig[], allocated: readonly PortConfig[]): boolean {
    if (wanted.length !== allocated.length) return false;
    if ((this.#held.get(serviceID)?.length ?? 0) !== wanted.filter(isIngressPort).length) return false;
    const rest = allocated.filter(isIngressPort);
    const targets = new Set(allocated.filter((port) => !isIngressPort(port)).map((port) => port.TargetPort ?? 0));
    return byExplicitness(wanted).every((port) =>
      isIngressPort(port) ? take(rest, port) !== undefined : targets.has(port.TargetPort ?? 0),
    );
  }

  /**
   * Allocates a spec's ingress ports and copies its host ports (ALLOC-51). Dynamic ports keep their numbers if the port
   * count is unchanged (ALLOC-54). On a conflict, throws and keeps the old ports.
   */
  allocate(
    serviceID: string,
    wanted: readonly PortConfig[],
    previous: readonly PortConfig[] | undefined,
  ): PortConfig[] {
    const before = this.#held.get(serviceID) ?? [];
    for (const port of before) this.#release(port);
    const claimed: PortConfig[] = [];
    try {
      const result = reconcile(wanted, previous).map((port) => {
        if (!isIngressPort(port)) return port;
        const given = this.#claim(port, serviceID);
        claimed.push(given);
        return given;
      });
      if (claimed.length > 0) this.#held.set(serviceID, claimed);
      else this.#held.delete(serviceID);
      return result;
    } catch (error) {
      for (const port of claimed) this.#release(port);
      for (const port of before) this.#claim(port, serviceID);
      throw error;
    }
  }

  /** Releases a service's ports (ALLOC-57). Returns true if it had any. */
  release(serviceID: string): boolean {
    const held = this.#held.get(serviceID);
    this.#held.delete(serviceID);
    for (const port of held ?? []) this.#release(port);
    return held !== undefined;
  }

  /** Claims a published port. For a dynamic port, a replay reuses the recorded number if it is free. */
  #claim(port: PortConfig, serviceID: string): PortConfig {
    const { master, dynamic } = this.#spaces[protocolOf(port)];
    const wanted = port.PublishedPort;
    if (wanted) {
      if (!master.covers(wanted)) throw new Error('requested port is out of range');
      if (!master.claim(wanted)) throw new Error('requested bit is already allocated');
      if (dynamic.covers(wanted)) dynamic.claim(wanted);
      return port;
    }
    const purpose = `port ${serviceID} ${port.TargetPort}/${protocolOf(port)}`;
    const before = Number(this.#given.recorded(purpose));
    const chosen = dynamic.claim(before) ? before : dynamic.next();
    if (chosen === undefined) throw new Error('no bit available');
    this.#given.listener?.(purpose, `${chosen}`);
    master.claim(chosen);
    return { ...port, PublishedPort: chosen };
  }

  #release(port: PortConfig): void {
    const { master, dynamic } = this.#spaces[protocolOf(port)];
    master.release(port.PublishedPort!);
    dynamic.release(port.PublishedPort!);
  }
}

function space(): PortSpace {
  return { master: new SerialIDs(1, 65_535), dynamic: new SerialIDs(30_000, 32_767) };
}

function byExplicitness(ports: readonly PortConfig[]): PortConfig[] {
  return [...ports.filter((port) => !isDynamic(port)), ...ports.filter(isDynamic)];
}

/**
 * Returns the ports to claim: explicit and host ports first, then dynamic ports with their previous numbers (ALLOC-54,
 * ALLOC-55).
 */
function reconcile(wanted: readonly PortConfig[], previous: readonly PortConfig[] | undefined): readonly PortConfig[] {
  if (!previous || previous.length !== wanted.length) return wanted;
  const rest = [...previous];
  return byExplicitness(wanted).map((port) => take(rest, port) ?? port);
}

/** Removes the port that matches `spec` from `ports`, and returns it. */
function take(ports: PortConfig[], spec: PortConfig): PortConfig | undefined {
  const index = ports.findIndex((port) => matchesSpec(port, spec));
  return index < 0 ? undefined : ports.splice(index, 1)[0];
}
