import type { Process } from './process';

/** The variable with which `nsenter` has a container run a program of the machine. */
export const ofMachineMark = 'SWARMSCOPE_NSENTER=1';

/** Whether the programs around a process are GNU's, as on a usual machine and in Debian's images, and not BusyBox's. */
export function isGnu({ fs, outside, isOfMachine }: Process): boolean {
  return outside !== undefined || isOfMachine === true || fs.exists('/etc/debian_version');
}

/** Whether a program is that of a package, and not BusyBox's: Debian's images have no other, Alpine's when it was installed. */
export function isOfPackage(process: Process, name: string): boolean {
  return isGnu(process) || (process.fs.read('/etc/apk/world') ?? '').split('\n').includes(name);
}
