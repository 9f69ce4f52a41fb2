import type { Micros } from '../../runtime';
import { second } from '../../runtime';

const period = 8 * second;
const most = 3;

/** Refuses a node's registrations beyond 3 in 8 s (ORCH-108). */
export class RateLimit {
  readonly #recent = new Map<string, Micros[]>();

  /** Returns false if the node registered too often. A refused attempt doesn't count towards the limit. */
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
