import type { Architecture } from '../../api';
import { mountAt } from '../../formats/paths';
import type { SandboxEndpoint } from '../network/libnetwork';
import type { Process } from './process';

/** A network interface of a machine or container. */
export type Link = Pick<
  SandboxEndpoint,
  'interfaceName' | 'interfaceIndex' | 'address' | 'address6' | 'macAddress' | 'gateway' | 'mtu'
> & {
  /** True for a bridge that has no containers. */
  readonly isIdle?: boolean | undefined;
};

/** The facts that a process can see about its container's host machine and mounts. */
export interface Machine {
  readonly architecture: Architecture;
  readonly cpus: number;
  /** The total memory in bytes. */
  readonly memory: number;
  readonly mounts: readonly {
    readonly type: 'volume' | 'bind' | 'tmpfs';
    readonly target: string;
    readonly readOnly: boolean;
    /** True if any file is assumed to exist in this mount. */
    readonly assumed?: boolean;
    /** The size limit in bytes, if any. */
    readonly size?: number;
    /** The permission bits of a tmpfs, if set explicitly. */
    readonly mode?: number;
    /** True if programs can't be run from this mount, as on a tmpfs without the `exec` option. */
    readonly noExec?: boolean;
    /** The volume's own file system, as given in its options. */
    readonly disk?: { readonly device: string; readonly type: string; readonly size?: number };
  }[];
  /** The container's ulimits. */
  readonly limits?: readonly Limit[];
  /** Returns true if root lacks a capability, such as `CHOWN`. */
  readonly lacks?: (capability: string) => boolean;
  /** The size of /dev/shm in bytes. */
  readonly sharedMemory?: number;
  /** True if the loopback interface has an IPv6 address. */
  readonly loopback6?: boolean;
  /** The machine's interfaces, for a container on the host network. */
  readonly links?: readonly Link[] | undefined;
  /** The paths of the container's secrets and configs. Each is a separate mount. */
  readonly given?: Iterable<string>;
}

/** A `--ulimit` limit, such as `nofile`. -1 means unlimited. */
export interface Limit {
  readonly Name?: string;
  readonly Soft?: number;
  readonly Hard?: number;
}

/** Returns true if a container's file is on a noexec mount. */
export function isOnNoExec({ machine, outside, isOfMachine }: Process, path: string): boolean {
  if (outside || isOfMachine || [...(machine?.given ?? [])].includes(path)) return false;
  const nearest = mountAt(machine?.mounts ?? [], path);
  return nearest ? nearest.noExec === true : path.startsWith('/dev/shm/');
}

/**
 * Returns a process's hostname. A machine reads it from /etc/hostname, while a container keeps the name that it was
 * created with.
 */
export const hostnameOf = ({ fs, hostname, outside }: Process): string =>
  (outside && fs.read('/etc/hostname')?.trim()) || hostname;

/** The default machine, used when none is specified. */
export const usualMachine: Machine = { architecture: 'amd64', cpus: 2, memory: 8 * 1_024 ** 3, mounts: [] };

/** The kernel release of every simulated machine. */
export const kernelRelease = '6.1.0-40-amd64';

/** Returns the content of `cpuinfo`, `meminfo` or `version` in `/proc`, or undefined for any other name. */
export function hardwareFile(name: string, { cpus, memory }: Pick<Machine, 'cpus' | 'memory'>): string | undefined {
  if (name === 'cpuinfo')
    return Array.from(
      { length: cpus },
      (_, index) => `processor\t: ${index}\nmodel name\t: Swarmscope Virtual CPU\ncpu MHz\t\t: 2000.000\n\n`,
    ).join('');
  if (name === 'version') return `Linux version ${kernelRelease} (swarmscope) #1 SMP\n`;
  if (name !== 'meminfo') return undefined;
  const total = Math.floor(memory / 1_024);
  const line = (title: string, part: number) => `${`${title}:`.padEnd(16)}${String(part).padStart(8)} kB\n`;
  const free = total - Math.floor(total / 8);
  return line('MemTotal', total) + line('MemFree', free) + line('MemAvailable', free) + line('SwapTotal', 0);
}
