/**
 * Tracks which nodes reach each other directly for one kind of traffic, given isolated nodes, partitions and broken
 * links.
 */
export class Links {
  readonly #cut = new Set<number>();
  readonly #groups = new Map<number, number>();
  readonly #broken = new Map<number, Set<number>>();

  /** True if no node or link is cut. */
  get whole(): boolean {
    return this.#cut.size === 0 && this.#groups.size === 0 && this.#broken.size === 0;
  }

  setReachable(a: number, b: number, reachable: boolean): void {
    this.#mark(a, b, reachable);
    this.#mark(b, a, reachable);
  }

  setCut(node: number, cut: boolean): void {
    if (cut) this.#cut.add(node);
    else this.#cut.delete(node);
  }

  /** Partitions the cluster into groups. The unlisted nodes form one more group. */
  partition(groups: readonly (readonly number[])[]): void {
    this.#groups.clear();
    groups.forEach((group, index) => {
      for (const node of group) this.#groups.set(node, index + 1);
    });
  }

  heal(): void {
    this.#cut.clear();
    this.#groups.clear();
    this.#broken.clear();
  }

  reaches(a: number, b: number): boolean {
    if (a === b || this.whole) return true;
    if (this.#cut.has(a) || this.#cut.has(b)) return false;
    if ((this.#groups.get(a) ?? 0) !== (this.#groups.get(b) ?? 0)) return false;
    return !this.#broken.get(a)?.has(b);
  }

  /** Returns each node's connected component. Nodes without a direct link are connected if a third node can relay. */
  components(count: number, alive: (node: number) => boolean): Int32Array {
    if (this.#broken.size === 0) return this.#byGroup(count, alive);
    const component = new Int32Array(count).fill(-1);
    let next = 0;
    for (let start = 0; start < count; start++) {
      if (component[start] !== -1) continue;
      const number = next++;
      component[start] = number;
      if (!alive(start)) continue;
      const queue = [start];
      for (let at = queue.pop(); at !== undefined; at = queue.pop()) {
        for (let other = 0; other < count; other++) {
          if (component[other] !== -1 || !alive(other) || !this.reaches(at, other)) continue;
          component[other] = number;
          queue.push(other);
        }
      }
    }
    return component;
  }

  /** The fast path without broken links: each partition group is a component, and each cut or dead node is alone. */
  #byGroup(count: number, alive: (node: number) => boolean): Int32Array {
    const numbers = new Map<number, number>();
    const component = new Int32Array(count);
    let next = 0;
    for (let node = 0; node < count; node++) {
      const group = this.#groups.get(node) ?? 0;
      const joined = alive(node) && !this.#cut.has(node);
      const known = joined ? numbers.get(group) : undefined;
      const number = known ?? next++;
      component[node] = number;
      if (joined && known === undefined) numbers.set(group, number);
    }
    return component;
  }

  #mark(a: number, b: number, reachable: boolean): void {
    const others = this.#broken.get(a) ?? new Set<number>();
    if (reachable) others.delete(b);
    else others.add(b);
    if (others.size === 0) this.#broken.delete(a);
    else this.#broken.set(a, others);
  }
}
