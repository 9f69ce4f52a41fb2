import type { Micros } from '../../runtime';
import { spreadArrival } from './epidemic';
import { Links } from './links';
import type { StoredLoss } from './loss';
import { Loss } from './loss';
import { nodeReapInterval, nodeReapPeriod, packetTime, reconnectInterval, rejoinInterval } from './parameters';
import { hashToFraction } from './stateless-random';
import { detectionTime } from './suspicion';

/** A period in which the cluster's connected components didn't change. */
interface Era {
  readonly start: Micros;
  /** Each node's component, or undefined if all are in component 0. A dead node is a component of its own. */
  readonly component: Int32Array | undefined;
  /** True if all live nodes are in one component. */
  readonly whole: boolean;
}

/** The period in which one node considers another dead. */
interface DeadInterval {
  from: Micros;
  until: Micros;
}

/** The stored form of an era, a period of unchanged connectivity. The first era has no `start`. */
interface StoredEra {
  readonly start?: Micros;
  /** Each node's connected component. Omitted if all are in the same component. */
  readonly parts?: readonly number[];
  readonly whole: boolean;
}

/** The stored membership state. Nodes are identified by number. */
export interface StoredMembership {
  /** `dead` lists the nodes without power, and `retired` the nodes that left permanently. */
  readonly dead: readonly number[];
  readonly retired: readonly number[];
  readonly eras: readonly StoredEra[];
  /** The periods in which `node` considered `other` dead. `until` is null if it still does. */
  readonly judgements: readonly (readonly [node: number, other: number, from: Micros, until: Micros | null])[];
  readonly loss: readonly StoredLoss[];
}

/**
 * A model of memberlist, the gossip layer that tracks members and their reachability. It schedules no events: each
 * fault computes when each side will notice, and queries compare those times with the clock.
 */
export class Membership {
  readonly links = new Links();
  readonly loss = new Loss();
  readonly #seed: number;
  readonly #alive: boolean[] = [];
  readonly #retired = new Set<number>();
  readonly #judgements: Map<number, DeadInterval>[] = [];
  #eras: Era[] = [{ start: Number.NEGATIVE_INFINITY, component: undefined, whole: true }];

  constructor(seed: number) {
    this.#seed = seed;
  }

  get size(): number {
    return this.#alive.length;
  }

  get state(): StoredMembership {
    return {
      dead: [...this.#alive.keys()].filter((node) => !this.#alive[node]),
      retired: [...this.#retired],
      eras: this.#eras.map(({ start, component, whole }) => ({
        ...(Number.isFinite(start) && { start }),
        ...(component && { parts: [...component] }),
        whole,
      })),
      judgements: this.#judgements.flatMap((others, node) =>
        [...others].map(
          ([other, { from, until }]) => [node, other, from, Number.isFinite(until) ? until : null] as const,
        ),
      ),
      loss: this.loss.state,
    };
  }

  /** Restores the stored state. Call it after all nodes are added. */
  restore({ dead, retired, eras, judgements, loss }: StoredMembership): void {
    for (const node of dead) this.#alive[node] = false;
    for (const node of retired) this.#retired.add(node);
    this.#eras = eras.map(({ start = Number.NEGATIVE_INFINITY, parts, whole }) => ({
      start,
      component: parts && Int32Array.from(parts),
      whole,
    }));
    for (const [node, other, from, until] of judgements)
      this.#judgements[node]!.set(other, { from, until: until ?? Number.POSITIVE_INFINITY });
    this.loss.restore(loss);
  }

  get era(): number {
    return this.#eras.length - 1;
  }

  /** True if all live nodes are connected now. */
  get whole(): boolean {
    return this.#eras.at(-1)!.whole;
  }

  /** Adds a node and returns its number. */
  add(): number {
    this.#judgements.push(new Map());
    return this.#alive.push(true) - 1;
  }

  isAlive(node: number): boolean {
    return this.#alive[node] === true;
  }

  setAlive(node: number, alive: boolean): void {
    this.#alive[node] = alive;
  }

  /** Marks a node as gone permanently, so that other nodes don't report it as failed. */
  retire(node: number): void {
    this.#retired.add(node);
  }

  /** Returns a node's connected component during an era (a period of unchanged connectivity). */
  componentOf(node: number, era: number): number {
    const component = this.#eras[era]!.component;
    if (!component) return 0;
    return component[node] ?? 0;
  }

  /** Returns the end of an era (a period of unchanged connectivity), or infinity for the current era. */
  endOf(era: number): Micros {
    return this.#eras[era + 1]?.start ?? Number.POSITIVE_INFINITY;
  }

  startOf(era: number): Micros {
    return this.#eras[era]!.start;
  }

  connected(a: number, b: number, era = this.era): boolean {
    return a === b || this.componentOf(a, era) === this.componentOf(b, era);
  }

  /**
   * Starts a new era after links or node liveness changed, and computes when nodes will detect failures and reconnect.
   */
  change(now: Micros): void {
    const before = this.era;
    const count = this.size;
    const undisturbed = this.links.whole && this.#alive.every((alive) => alive);
    const component = undisturbed ? undefined : this.links.components(count, (node) => this.isAlive(node));
    const groups = this.#groups(component, count);
    this.#eras.push({ start: now, component, whole: groups.size <= 1 });
    for (let target = 0; target < count; target++) {
      if (this.#retired.has(target)) continue;
      for (const [number, observers] of groups) {
        if ((component?.[target] ?? 0) !== number) this.#scheduleFailure(observers, target, before, now);
      }
      for (let other = 0; other < count; other++)
        if (this.connected(other, target)) this.#scheduleReconnect(other, target, now);
    }
  }

  /** Returns since when `node` has considered `other` dead, or undefined if it doesn't at `now` (DISC-90). */
  deadSince(node: number, other: number, now: Micros): Micros | undefined {
    const judgement = this.#judgements[node]!.get(other);
    return judgement && judgement.from <= now && now < judgement.until ? judgement.from : undefined;
  }

  /** Returns when `node` reconnected to `other` after considering it dead, if that happened by `now` (DISC-91). */
  foundAgain(node: number, other: number, now: Micros): Micros | undefined {
    const judgement = this.#judgements[node]!.get(other);
    return judgement && judgement.until <= now ? judgement.until : undefined;
  }

  /** Returns when a node will next consider a peer dead or alive again, barring new faults. Usually infinity. */
  nextLivenessChange(node: number, now: Micros): Micros {
    let next = Number.POSITIVE_INFINITY;
    for (const { from, until } of this.#judgements[node]!.values()) {
      if (from > now) next = Math.min(next, from);
      if (until > now) next = Math.min(next, until);
    }
    return next;
  }

  /** True if connectivity never changed. This is the common case, and lets queries take a fast path. */
  get undisturbed(): boolean {
    return this.#eras.length === 1;
  }

  /** True if `node` has considered `other` dead for so long that it has stopped trying to reconnect (DISC-87). */
  hasForgotten(node: number, other: number, now: Micros): boolean {
    const since = this.deadSince(node, other, now);
    return since !== undefined && Math.ceil((since + nodeReapInterval) / nodeReapPeriod) * nodeReapPeriod <= now;
  }

  /** Returns when two separated nodes reconnect, if they can reach each other from `now` on (DISC-87). */
  reconnectTime(a: number, b: number, now: Micros): Micros {
    const [low, high] = a < b ? [a, b] : [b, a];
    // Nodes that have forgotten each other reconnect only at the periodic attempt to rejoin the managers.
    const interval = this.hasForgotten(a, b, now) && this.hasForgotten(b, a, now) ? rejoinInterval : reconnectInterval;
    return now + packetTime + Math.floor(hashToFraction(this.#seed, low * 65_536 + high, now % 1e9, 3) * interval);
  }

  /** Clears the failures recorded by and about a node, after a new node of the same name replaced it (DISC-88). */
  forget(node: number): void {
    this.#judgements[node]!.clear();
    for (const judgements of this.#judgements) judgements.delete(node);
  }

  #groups(component: Int32Array | undefined, count: number): Map<number, number[]> {
    const alive = Array.from({ length: count }, (_, node) => node).filter((node) => this.isAlive(node));
    return Map.groupBy(alive, (node) => component?.[node] ?? 0);
  }

  #scheduleFailure(observers: readonly number[], target: number, before: number, now: Micros): void {
    const losing = observers.filter((observer) => {
      const known = this.#judgements[observer]!.get(target);
      if (!this.connected(observer, target, before)) {
        // A node that starts inside a partition learns only of the nodes that its peers consider alive.
        if (!known) this.#judgements[observer]!.set(target, { from: now, until: Number.POSITIVE_INFINITY });
        return false;
      }
      if (!known || known.until <= now) return true;
      // The link failed again before the two nodes reconnected, so the observer still considers the target dead.
      known.until = Number.POSITIVE_INFINITY;
      return false;
    });
    if (losing.length === 0) return;
    const declared = detectionTime(this.#seed, now, losing, target, this.size);
    for (const observer of losing) {
      const lost = this.loss.worst(declared);
      const told = spreadArrival(this.#seed, 0x6465_6164, target, observer, losing.length, declared, lost);
      this.#judgements[observer]!.set(target, {
        from: losing.length === 1 ? declared : told,
        until: Number.POSITIVE_INFINITY,
      });
    }
  }

  #scheduleReconnect(observer: number, target: number, now: Micros): void {
    const judgement = this.#judgements[observer]!.get(target);
    if (!judgement || judgement.until !== Number.POSITIVE_INFINITY) return;
    // The target node was only suspected so far, so it refutes the suspicion and is never declared dead (DISC-104).
    if (judgement.from > now) this.#judgements[observer]!.delete(target);
    else judgement.until = this.reconnectTime(observer, target, now);
  }
}
