import { isSimulated, programNames } from '../../simulation/unix/table';

/** Programs that images bring, or that change a container's accounts, processes and network: a machine has none, or one of its own. */
const ofContainers = new Set(
  'busybox chroot gosu httpd iperf iperf3 resize route setpriv su-exec tshark unshare'.split(' '),
);

/**
 * Programs that do the same on the user's machine as in containers: text tools, files, time, and those that ask others through
 * `outside`. They show the machine and the processes of the simulated node and of the shell.
 */
export const shellTools = (): readonly string[] => programNames().filter((name) => !ofContainers.has(name));

/** Whether the shell has a program that containers have, too. */
export const isShellTool = (name: string): boolean => !ofContainers.has(name) && isSimulated(name);
