// Detects sysctls, ulimits and host names with which runc can't start a container on any machine.
import type { HostConfig, Profile } from '../../../../api';
import { DaemonError } from '../../../../api/errors';
import type { Container } from '../container';

/** Sysctls that belong to a container's own namespaces. */
const namespaced =
  /^(?:net\.|fs\.mqueue\.|kernel\.(?:domainname|hostname|msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced)$)/;
/** Sysctls that can be written only in the host's network namespace. */
const readOnly = /^net\.(?:core\.[rw]mem_(?:max|default)|netfilter\.nf_conntrack_max)$/;
/** Sysctls that don't exist in a container's network namespace. */
const absent = /^net\.(?:core\.netdev_max_backlog|ipv4\.(?:tcp_mem|tcp_tw_recycle|neigh\.default\..*))$/;
const numeric = /^net\.(?:core\.somaxconn|ipv4\.(?:tcp_keepalive_\w+|ip_forward|ip_local_port_range))$/;

/** The names of the ulimits, ordered by the kernel's numbers. */
const limitNames =
  'cpu fsize data stack core rss nproc nofile memlock as locks sigpending msgqueue nice rtprio rttime'.split(' ');

/** The maximum length of a host name, in bytes. */
const longestHostname = 64;

type Ulimit = { readonly Name: string; readonly Soft: number; readonly Hard: number };

const runcError = (text: string, { startFailure, failureEnd }: Profile): string =>
  `${startFailure}failed to create shim task: OCI runtime create failed: runc create failed: ${text}${failureEnd}`;

/** Returns the engine's message for an error in a container's init process. Older engines omit the prefix. */
export const runtimeError = (text: string, profile: Profile): string =>
  runcError(`unable to start container process: ${profile.initFailure}${text}`, profile);

export function checkRuntime({ hostConfig, given }: Container, profile: Profile): void {
  const error =
    sysctlError(hostConfig, profile) ??
    ulimitError(hostConfig, profile) ??
    // Read `given`, not the merged `config`, which is built on first use and would cost each task over a kilobyte.
    (given.Hostname && new TextEncoder().encode(given.Hostname).length > longestHostname
      ? runtimeError('sethostname: invalid argument', profile)
      : undefined);
  if (error !== undefined) throw new DaemonError('system', error);
}

function sysctlError({ Sysctls, NetworkMode }: HostConfig, profile: Profile): string | undefined {
  for (const [name, value] of Object.entries((Sysctls as Record<string, string> | null | undefined) ?? {})) {
    if (name.startsWith('net.') && NetworkMode === 'host')
      return runcError(`sysctl ${JSON.stringify(name)} not allowed in host network namespace`, profile);
    if (!namespaced.test(name))
      return runcError(`sysctl ${JSON.stringify(name)} is not in a separate kernel namespace`, profile);
    if (readOnly.test(name)) return runtimeError(`open sysctl ${name} file: permission denied`, profile);
    if (absent.test(name)) return runtimeError(`open sysctl ${name} file: no such file or directory`, profile);
    if (numeric.test(name) && !/^\s*-?\d/.test(value))
      return runtimeError(`failed to write sysctl ${name} = ${JSON.stringify(value)}: invalid argument`, profile);
  }
  return undefined;
}

function ulimitError({ Ulimits }: HostConfig, profile: Profile): string | undefined {
  const amount = (limit: number) => (limit < 0 ? Number.POSITIVE_INFINITY : limit);
  for (const { Name = '', Soft = 0, Hard = 0 } of (Ulimits as readonly Partial<Ulimit>[] | null | undefined) ?? []) {
    const type = limitNames.indexOf(Name.toLowerCase());
    if (type < 0) return runcError(`wrong rlimit value: RLIMIT_${Name.toUpperCase()}`, profile);
    const setting = `error setting rlimits for ready process: error setting rlimit type ${type}`;
    if (amount(Soft) > amount(Hard)) return runtimeError(`${setting}: invalid argument`, profile);
    // The kernel doesn't allow an unlimited number of open files.
    if (Name === 'nofile' && Hard < 0) return runtimeError(`${setting}: operation not permitted`, profile);
  }
  return undefined;
}
