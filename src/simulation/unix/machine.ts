import type { Architecture } from '../../api';
import { mountAt } from '../../formats/paths';
import type { SandboxEndpoint } from '../network/libnetwork';
import type { Process } from './process';

/** An interface of a machine or container. */
export type Link = Pick<
  SandboxEndpoint,
  'interfaceName' | 'interfaceIndex' | 'address' | 'address6' | 'macAddress' | 'gateway' | 'mtu'
> & {
  /** It is a bridge without containers. */
  readonly isIdle?: boolean | undefined;
};

/** What a process can find out about the machine that its container runs on, and about the container's mounts. */
export interface Machine {
  readonly architecture: Architecture;
  readonly cpus: number;
  /** Bytes. */
  readonly memory: number;
  readonly mounts: readonly {
    readonly type: 'volume' | 'bind' | 'tmpfs';
    readonly target: string;
    readonly readOnly: boolean;
    /** It may have any file. */
    readonly assumed?: boolean;
    /** Bytes, where it is limited. */
    readonly size?: number;
    /** Permission bits of a tmpfs that somebody chose. */
    readonly mode?: number;
    /** A tmpfs runs no programs, unless its options say `exec`. */
    readonly noExec?: boolean;
    /** A volume's own file system, as its options name it. */
    readonly disk?: { readonly device: string; readonly type: string; readonly size?: number };
  }[];
  /** The limits that a container was given. */
  readonly limits?: readonly Limit[];
  /** Whether root lacks a capability, such as `CHOWN`. */
  readonly lacks?: (capability: string) => boolean;
  /** Bytes of /dev/shm. */
  readonly sharedMemory?: number;
  /** The loopback interface has an address of IPv6. */
  readonly loopback6?: boolean;
  /** The machine's interfaces, for a container in its network. */
  readonly links?: readonly Link[] | undefined;
  /** Paths of the secrets and configs that the swarm gave: each is a mount of its own. */
  readonly given?: Iterable<string>;
}

/** A limit of `--ulimit`, such as `nofile`; -1 is none. */
export interface Limit {
  readonly Name?: string;
  readonly Soft?: number;
  readonly Hard?: number;
}

/** Whether a file of a container lies on a mount that runs no programs. */
export function isOnNoExec({ machine, outside, isOfMachine }: Process, path: string): boolean {
  if (outside || isOfMachine || [...(machine?.given ?? [])].includes(path)) return false;
  const nearest = mountAt(machine?.mounts ?? [], path);
  return nearest ? nearest.noExec === true : path.startsWith('/dev/shm/');
}

/** What the machine of a process calls itself: its file says so, while a container keeps the name that it was made with. */
export const hostnameOf = ({ fs, hostname, outside }: Process): string =>
  (outside && fs.read('/etc/hostname')?.trim()) || hostname;

/** A machine when nobody says which one it is. */
export const usualMachine: Machine = { architecture: 'amd64', cpus: 2, memory: 8 * 1_024 ** 3, mounts: [] };

/** The release of each machine's kernel. */
export const kernelRelease = '6.1.0-40-amd64';

/** `cpuinfo`, `meminfo` and `version` of `/proc`; undefined for other names. */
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
