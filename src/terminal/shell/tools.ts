import { isSimulated, programNames } from '../../simulation/unix/table';

/**
 * The programs that only containers get, because they come with images or change a container's accounts, processes or
 * network. A machine lacks them or has its own version.
 */
const ofContainers = new Set(
  'busybox chroot gosu httpd iperf iperf3 resize route setpriv su-exec tshark unshare'.split(' '),
);

/**
 * Lists the programs that both the shell and containers have: text, file and time tools, and network clients that use
 * `outside`. In the shell, they report on the simulated node, its processes and the shell's processes.
 */
export const shellTools = (): readonly string[] => programNames().filter((name) => !ofContainers.has(name));

/** Returns true if the shell shares the named program with containers. */
export const isShellTool = (name: string): boolean => !ofContainers.has(name) && isSimulated(name);
