import type { HostConfig } from '../../../../api';

/** The kernel's capabilities, ordered by their numbers. */
export const capabilities =
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'.split(
    ' ',
  );
const usual = new Set(
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE SYS_CHROOT KILL AUDIT_WRITE'.split(
    ' ',
  ),
);

const named = (list: unknown) =>
  new Set(
    ((list as readonly string[] | null | undefined) ?? []).map((capability) =>
      capability.toUpperCase().replace(/^CAP_/, ''),
    ),
  );

export function hasCapability({ CapAdd, CapDrop, Privileged }: HostConfig, name: string): boolean {
  const [added, dropped] = [named(CapAdd), named(CapDrop)];
  return (
    Privileged === true ||
    added.has(name) ||
    (!dropped.has(name) && (added.has('ALL') || (usual.has(name) && !dropped.has('ALL'))))
  );
}

/** Returns the capability lines of `/proc/PID/status` for a container's process (recorded). */
export function capabilityLines(config: HostConfig, isRoot: boolean): string {
  const { SecurityOpt } = config;
  const bits = capabilities.reduce((sum, name, index) => sum + (hasCapability(config, name) ? 2 ** index : 0), 0);
  const hex = (value: number) => value.toString(16).padStart(16, '0');
  const own = hex(isRoot ? bits : 0);
  const bound = ((SecurityOpt as readonly string[] | null | undefined) ?? []).some((option) =>
    /^no-new-privileges(?:[=:]true)?$/.test(option),
  );
  return [
    `CapInh:\t${hex(0)}`,
    `CapPrm:\t${own}`,
    `CapEff:\t${own}`,
    `CapBnd:\t${hex(bits)}`,
    `CapAmb:\t${hex(0)}`,
    `NoNewPrivs:\t${bound ? 1 : 0}\n`,
  ].join('\n');
}
