import type { Process, Signals } from '../../simulation/unix/process';
import { onTerminal } from '../../simulation/unix/process';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive } from '../../simulation/unix/run-command';
import { inFront, startJob } from '../../simulation/unix/shell/jobs';
import { hasHostname, isOn, machineList } from '../../terminal/shell/engines';
import type { ShellOutside } from '../../terminal/shell/outside';
import { waitFor } from '../../terminal/shell/wait-for';

/**
 * The wall-clock interval between checks of the remote machine, in milliseconds. A simulated timer would keep an idle
 * swarm busy.
 */
const lookEvery = 500;

const outsideOf = ({ outside }: Process) => outside as ShellOutside;

/** Returns true if the editor shows an earlier moment of the simulation, in which machines accept no file writes. */
export function* isShowingPast(process: Process): Run<boolean> {
  return (yield* waitFor(outsideOf(process).client(process).lab.clock())).present !== undefined;
}

/** Prints the list of machines for an interactive user who has named an unknown one. */
export function* nameMachines(process: Process): Run<void> {
  if (!process.terminal || !onTerminal(process, 2)) return;
  const all = yield* waitFor(outsideOf(process).client(process).lab.nodes());
  process.stderr(`# Its machines are ${machineList(all)}. Add one with: docker-machine create NAME\n`);
}

/**
 * Returns the signals for a remote command without a terminal: Ctrl-C ends the ssh client instead of reaching the
 * command's handler.
 */
export function withoutCtrlC({ signals }: Process): Signals {
  const far: Signals = { ...(signals.ignoresHangUp && { ignoresHangUp: true }) };
  signals.handler = (number) => number !== 2 && (far.handler?.(number) ?? false);
  return far;
}

/** Runs a login's shell until it exits, or until its machine stops, reboots or is removed. */
export function* runWhileMachineIsOn(process: Process): Run {
  const { argv, hostname, isTerminal, stdin } = process;
  const { engine, timers } = outsideOf(process).watching;
  const find = async () => (await engine().lab.nodes()).find((node) => hasHostname(node, hostname));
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
  // If this login reboots its own machine, stop watching: cutting the login would abort the reboot halfway.
  const switching = (machine: string) => {
    if (machine !== hostname) return undefined;
    isWatched = false;
    return cut;
  };
  const outside: ShellOutside = { ...outsideOf(process), switching };
  const job = startJob(call, derive(process, { outside }), { argv, stdin, ...(isTerminal && { isTerminal }) });
  let cancel = timers.schedule(lookEvery, look);
  // Ctrl-C, Ctrl-\ and Ctrl-Z are meant for the remote shell, so the client ignores them.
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
