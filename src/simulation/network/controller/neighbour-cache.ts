import type { Micros } from '../../runtime';
import { millisecond, second } from '../../runtime';

/**
 * The time for which a connection to an address that no longer exists hangs, as recorded on a real kernel (DISC-112).
 */
const hangs = { virtualIP: 10_300 * millisecond, container: 34 * second };

/** The ARP cache size above which the kernel drops unused entries (`gc_thresh1`). */
const mostEntries = 128;

interface Neighbour {
  readonly kind: keyof typeof hangs;
  /** The time at which the kernel's ARP entry for the address fails. Set once a connection finds no container there. */
  readonly failsAt?: Micros;
}

/**
 * A container's ARP cache for its overlays. While an address is cached, a connection to it hangs instead of failing if
 * its container is gone.
 */
export class NeighbourCache {
  readonly #entries: Map<string, Neighbour>;

  constructor(stored: Readonly<Record<string, Neighbour>> = {}) {
    this.#entries = new Map(Object.entries(stored));
  }

  get state(): Readonly<Record<string, Neighbour>> {
    return Object.fromEntries(this.#entries);
  }

  confirm(address: string, kind: Neighbour['kind']): void {
    const [oldest] = this.#entries.set(address, { kind }).keys();
    if (this.#entries.size > mostEntries) this.#entries.delete(oldest!);
  }

  /**
   * Records a connection to a dead address, and returns how long it hangs. `hasService` checks that a service still
   * owns the virtual IP.
   */
  miss(address: string, now: Micros, hasService: () => boolean): Micros {
    const entry = this.#entries.get(address);
    if (!entry) return 0;
    const { kind, failsAt = now + hangs[kind] } = entry;
    if (kind === 'virtualIP') return hasService() ? hangs.virtualIP : 0;
    if (failsAt > now) this.#entries.set(address, { kind, failsAt });
    else this.#entries.delete(address);
    return Math.max(0, failsAt - now);
  }
}
