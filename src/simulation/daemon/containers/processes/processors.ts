// Divides a node's CPUs among its busy containers.
import type { Micros } from '../../../runtime';
import { loadOf } from '../../../unix';
import type { Container } from '../container';
import { processesIn } from './first-processes';

/** Returns the loads that programs such as `stress` create in a container, with their start times. */
export const cpuLoadsOf = (container: Container) =>
  processesIn(container).flatMap(({ argv, started }) => {
    const load = loadOf(argv);
    return load ? { ...load, started } : [];
  });

export function quotaOf({ hostConfig: { NanoCpus, CpuQuota, CpuPeriod } }: Container): number {
  if (NanoCpus) return NanoCpus / 1e9;
  return Number(CpuQuota) > 0 ? Number(CpuQuota) / (Number(CpuPeriod) || 100_000) : Number.POSITIVE_INFINITY;
}

/**
 * Returns the largest CPU share that any one container gets. `counts` maps each CPU demand to the number of containers
 * with that demand. Containers that need little leave the rest to the others.
 */
function fairCpuShare(counts: ReadonlyMap<number, number>, cpus: number): number {
  let left = cpus;
  let waiting = [...counts.values()].reduce((all, count) => all + count, 0);
  for (const [wish, count] of [...counts].sort(([a], [b]) => a - b)) {
    if (wish * waiting > left) return left / waiting;
    left -= wish * count;
    waiting -= count;
  }
  return cpus;
}

/**
 * Returns the CPU time that a container's loads have used until `at`, and the CPUs that they get then. Only current
 * loads count.
 */
export function processorUse(container: Container, at: Micros, cpus: number): { time: Micros; cpus: number } {
  const use = { time: 0, cpus: 0 };
  if (cpuLoadsOf(container).length === 0) return use;
  const starts = (container.home?.running() ?? [container])
    .flatMap((owner) => cpuLoadsOf(owner).map((load) => ({ ...load, owner })))
    .filter(({ started }) => started <= at)
    .sort((a, b) => a.started - b.started);
  const wishes = new Map<Container, number>();
  const counts = new Map<number, number>();
  for (const [index, { owner, started, cpus: more }] of starts.entries()) {
    const before = wishes.get(owner);
    const wish = Math.min((before ?? 0) + more, quotaOf(owner));
    if (before !== undefined) counts.set(before, counts.get(before)! - 1);
    counts.set(wish, (counts.get(wish) ?? 0) + 1);
    wishes.set(owner, wish);
    use.cpus = Math.min(wishes.get(container) ?? 0, fairCpuShare(counts, cpus));
    use.time += use.cpus * ((starts[index + 1]?.started ?? at) - started);
  }
  return use;
}
