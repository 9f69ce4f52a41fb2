/** One sample of `GET /containers/{id}/stats`. A container that doesn't run has no figures. */
export interface ContainerStats {
  readonly name?: string;
  readonly id?: string;
  readonly cpu_stats?: CpuStats;
  readonly precpu_stats?: CpuStats;
  readonly memory_stats?: {
    readonly usage?: number;
    readonly limit?: number;
    readonly stats?: Readonly<Record<string, number>>;
  };
  readonly networks?: Readonly<Record<string, { readonly rx_bytes?: number; readonly tx_bytes?: number }>> | null;
  readonly blkio_stats?: {
    readonly io_service_bytes_recursive?: readonly { readonly op?: string; readonly value?: number }[] | null;
  };
  readonly pids_stats?: { readonly current?: number };
}

export interface CpuStats {
  readonly cpu_usage?: { readonly total_usage?: number; readonly percpu_usage?: readonly number[] | null };
  readonly system_cpu_usage?: number;
  readonly online_cpus?: number;
}

/** Returns how many CPUs a container has kept busy between the two times of a sample. */
export function cpusUsed({ cpu_stats: now = {}, precpu_stats: before = {} }: ContainerStats): number {
  const used = (now.cpu_usage?.total_usage ?? 0) - (before.cpu_usage?.total_usage ?? 0);
  const all = (now.system_cpu_usage ?? 0) - (before.system_cpu_usage ?? 0);
  const count = now.online_cpus || (now.cpu_usage?.percpu_usage?.length ?? 0);
  return all > 0 && used > 0 ? (used / all) * count : 0;
}

/** Returns the memory usage, excluding the inactive file cache that the kernel can reclaim. */
export function memoryUsed({ memory_stats: memory = {} }: ContainerStats): number {
  const usage = memory.usage ?? 0;
  const free = memory.stats?.total_inactive_file ?? memory.stats?.inactive_file ?? 0;
  return free < usage ? usage - free : usage;
}
