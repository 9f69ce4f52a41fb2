import type { Micros } from '../../runtime';
import { second } from '../../runtime';

const period = 8 * second;
const most = 3;

/** Refuses more than 3 registrations of a node in 8 s (ORCH-108). */
export class RateLimit {
  readonly #recent = new Map<string, Micros[]>();

  /** Counts a node's registration, or returns false if it registered too often. A refused attempt doesn't count. */
  admit(nodeID: string, now: Micros): boolean {
    const recent = (this.#recent.get(nodeID) ?? []).filter((at) => now - at < period);
    if (recent.length >= most) return false;
    recent.push(now);
    this.#recent.set(nodeID, recent);
    return true;
  }

  forget(nodeID: string): void {
    this.#recent.delete(nodeID);
  }
}
