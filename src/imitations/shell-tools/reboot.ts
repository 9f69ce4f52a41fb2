// Reboots in scripts: a script that reboots another machine over SSH keeps running while that machine is down.
import type { Micros } from '../../simulation/runtime';
import { second } from '../../simulation/runtime';
import type { Process } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { derive } from '../../simulation/unix/derive';
import type { Run } from '../../simulation/unix/run-command';
import type { ShellOutside } from '../../terminal/shell/outside';
import { waitFor } from '../../terminal/shell/wait-for';

/** A reboot's downtime. It is long enough for the managers to notice, and shorter than most scripts wait. */
const down = 20 * second;

/** The longest time that a login keeps trying to connect to a booting machine, in seconds. */
const retries = 10;

const outsideOf = ({ outside }: Process) => outside as ShellOutside;

/** Marks a process as an SSH client, so that it doesn't wait for a reboot of the remote machine. */
export const asSshClient = (process: Process): Process =>
  derive(process, { outside: { loginFrom: process.hostname, ...outsideOf(process) } as ShellOutside });

/** Returns true if a reboot runs in the background, so that the script continues while the machine is down. */
export function rebootsInBackground(process: Process): boolean {
  const { boots, loginFrom = process.hostname } = outsideOf(process);
  return boots !== undefined && loginFrom !== process.hostname;
}

/** Ends all ssh logins to a machine that goes down, except those in which the process that stops it is running. */
export function dropLogins({ pid, processes }: Process, machine: string): void {
  const own = new Set<number>();
  for (let at = processes.get(pid); at && !own.has(at.pid); at = processes.get(at.parent)) own.add(at.pid);
  for (const one of processes.list()) if (one.far?.machine === machine && !own.has(one.pid)) one.end?.(255);
}

/** Schedules a process's machine to power on again at the end of its reboot. */
export function schedulePowerOn(process: Process): void {
  const { hostname, sim } = process;
  const { boots, client } = outsideOf(process);
  const { lab } = client(process);
  const due = sim.now + down;
  boots!.set(hostname, due);
  // Ignore errors, since the script may have removed the machine by then.
  sim.after(down, () => void (boots!.get(hostname) === due && lab.power(hostname, 'on').catch(() => {})));
}

/**
 * Finishes the pending reboots of the named machines (by default all) at once, so that a power command finds them
 * running, as a hypervisor would.
 */
export function* endReboots(process: Process, names?: readonly string[]): Run<void> {
  const { boots, client } = outsideOf(process);
  for (const [name, due] of boots ?? []) {
    if (due <= process.sim.now) continue;
    let isMeant = !names;
    for (const one of names ?? []) isMeant ||= (yield* process.outside!.machine(process, one, true))?.name === name;
    if (!isMeant) continue;
    boots!.delete(name);
    yield* waitFor(
      client(process)
        .lab.power(name, 'on')
        .catch(() => {}),
    );
  }
}

/** Waits for a rebooting machine if it will be back within `seconds`. Returns true if it is back. */
export function* awaitBoot(process: Process, name: string, seconds = retries): Run<boolean> {
  const left: Micros = (outsideOf(process).boots?.get(name) ?? Number.NEGATIVE_INFINITY) - process.sim.now;
  if (left < 0 || left > Math.min(seconds, retries) * second) return false;
  yield sleep(process.sim, left + second / 10);
  return true;
}
