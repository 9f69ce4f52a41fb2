import type { Process } from './process';

/** The environment variable that `nsenter` sets to make a container run a program of the host machine. */
export const ofMachineMark = 'SWARMSCOPE_NSENTER=1';

/** Returns true if a process sees the GNU tools, as on a typical machine or in a Debian image, rather than BusyBox. */
export function isGnu({ fs, outside, isOfMachine }: Process): boolean {
  return outside !== undefined || isOfMachine === true || fs.exists('/etc/debian_version');
}

/**
 * Returns true if a program comes from its own package rather than BusyBox: always on Debian, and on Alpine once
 * installed.
 */
export function isOfPackage(process: Process, name: string): boolean {
  return isGnu(process) || (process.fs.read('/etc/apk/world') ?? '').split('\n').includes(name);
}
