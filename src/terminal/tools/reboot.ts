// A script that reboots another machine through a login goes on while that machine is down.
import type { Micros } from '../../simulation/runtime';
import { second } from '../../simulation/runtime';
import type { Process } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { derive } from '../../simulation/unix/derive';
import type { Run } from '../../simulation/unix/run-command';
import { waitFor } from '../shell/wait-for';
import type { ShellOutside } from './own-machine';

/** The managers miss a node within this time, and most scripts wait longer. */
const down = 20 * second;

/** The longest time for which a login repeats its first packet to a machine that starts. */
const retries = 10;

const outsideOf = ({ outside }: Process) => outside as ShellOutside;

/** The same process as a client of SSH: it doesn't wait for a reboot of the other machine. */
export const asClient = (process: Process): Process =>
  derive(process, { outside: { loginFrom: process.hostname, ...outsideOf(process) } as ShellOutside });

/** Whether a reboot leaves the machine down, and the script goes on meanwhile. */
export function rebootsAside(process: Process): boolean {
  const { boots, loginFrom = process.hostname } = outsideOf(process);
  return boots !== undefined && loginFrom !== process.hostname;
}

/** Ends the logins to a machine that goes down, but for those that lead to the process which stops it. */
export function dropLogins({ pid, processes }: Process, machine: string): void {
  const own = new Set<number>();
  for (let at = processes.get(pid); at && !own.has(at.pid); at = processes.get(at.parent)) own.add(at.pid);
  for (const one of processes.list()) if (one.far?.machine === machine && !own.has(one.pid)) one.end?.(255);
}

/** Switches the machine of a process on when its reboot is over. */
export function startLater(process: Process): void {
  const { hostname, sim } = process;
  const { boots, client } = outsideOf(process);
  const { lab } = client(process);
  const due = sim.now + down;
  boots!.set(hostname, due);
  // The script may have removed the machine by then.
  sim.after(down, () => void (boots!.get(hostname) === due && lab.power(hostname, 'on').catch(() => {})));
}

/** Ends the reboots of some machines, or of all, at once. A command that switches them then finds them running, as a hypervisor does. */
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

/** Waits for a machine that is almost back, for `seconds` at most. Gives whether it is back. */
export function* awaitBoot(process: Process, name: string, seconds = retries): Run<boolean> {
  const left: Micros = (outsideOf(process).boots?.get(name) ?? Number.NEGATIVE_INFINITY) - process.sim.now;
  if (left < 0 || left > Math.min(seconds, retries) * second) return false;
  yield sleep(process.sim, left + second / 10);
  return true;
}
