// A person's login from a terminal differs from a script's: it ends with its machine, and Ctrl-C reaches the client.
import type { LabNode } from '../../api';
import type { Process, Signals } from '../../simulation/unix/process';
import { onTerminal } from '../../simulation/unix/process';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive } from '../../simulation/unix/run-command';
import { inFront, startJob } from '../../simulation/unix/shell/jobs';
import { isCalled, isOn } from '../shell/engines';
import { waitFor } from '../shell/wait-for';
import type { ShellOutside } from './own-machine';

/** Milliseconds of the wall between two looks at the machine. A virtual timer would keep an idle swarm busy. */
const lookEvery = 500;

/** A hint names at most so many machines. */
const mostNamed = 5;

const outsideOf = ({ outside }: Process) => outside as ShellOutside;

/** Whether the editor shows an earlier moment, in which no machine takes files. */
export function* isPast(process: Process): Run<boolean> {
  return (yield* waitFor(outsideOf(process).client(process).lab.clock())).present !== undefined;
}

/** The names of machines, for a hint. */
export function machineList(all: readonly LabNode[]): string {
  const names = all.slice(0, mostNamed).map(({ Hostname, renamed }) => renamed ?? Hostname);
  return names.join(', ') + (all.length > mostNamed ? ` and ${all.length - mostNamed} more` : '');
}

/** Names the machines for a person who has asked for another one. */
export function* nameMachines(process: Process): Run<void> {
  if (!process.terminal || !onTerminal(process, 2)) return;
  const all = yield* waitFor(outsideOf(process).client(process).lab.nodes());
  process.stderr(`# Its machines are ${machineList(all)}. Add one with: docker-machine create NAME\n`);
}

/** Signals for a command that has no terminal on its machine: Ctrl-C ends the client, whatever the command would do with it. */
export function withoutCtrlC({ signals }: Process): Signals {
  const far: Signals = { ...(signals.ignoresHangUp && { ignoresHangUp: true }) };
  signals.handler = (number) => number !== 2 && (far.handler?.(number) ?? false);
  return far;
}

/** Runs the shell of a login until it ends, or until its machine stops, starts again or is removed. */
export function* whileOn(process: Process): Run {
  const { argv, hostname, isTerminal, stdin } = process;
  const { engine, timers } = outsideOf(process).watching;
  const find = async () => (await engine().lab.nodes()).find((node) => isCalled(node, hostname));
  const first = yield* waitFor(find());
  let [isWatched, isCut] = [true, false];
  const cut = (): void => {
    isCut = true;
    job.running.end(255);
  };
  const look = async (): Promise<void> => {
    const now = await find().catch(() => first);
    if (!isWatched) return;
    if (now && isOn(now) && now.booted === first?.booted) cancel = timers.schedule(lookEvery, look);
    else cut();
  };
  // The end of the login would end a reboot halfway.
  const switching = (machine: string) => {
    if (machine !== hostname) return undefined;
    isWatched = false;
    return cut;
  };
  const outside: ShellOutside = { ...outsideOf(process), switching };
  const job = startJob(call, derive(process, { outside }), { argv, stdin, ...(isTerminal && { isTerminal }) });
  let cancel = timers.schedule(lookEvery, look);
  // The keys are for the other machine.
  process.signals.handler = (number) => [2, 3, 20].includes(number);
  try {
    yield* inFront([job], process);
  } finally {
    isWatched = false;
    cancel();
  }
  if (isCut) process.stderr(`\r\nConnection to ${first?.renamed ?? hostname} closed by remote host.\r\n`);
  return job.code!;
}
