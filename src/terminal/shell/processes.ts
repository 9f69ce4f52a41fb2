import { ProcessTable } from '../../simulation/unix';
import type { ProcessEntry } from '../../simulation/unix/process-table';

/** The system processes of a machine, without Docker's: PID, parent PID and command line. */
const daemons: readonly (readonly [pid: number, parent: number, line: string])[] = [
  [1, 0, '/lib/systemd/systemd --system'],
  [310, 1, '/lib/systemd/systemd-journald'],
  [590, 1, '/usr/sbin/cron -f'],
  [640, 1, 'sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups'],
  [655, 1, '/usr/bin/containerd'],
  [40_290, 640, 'sshd: root@pts/0'],
];

/** The PIDs of the shell and of the login process that started it. Containers' processes have lower PIDs. */
export const [shellPid, loginPid] = [40_301, 40_290];

/** The maximum number of processes on a machine. Load tests start thousands of requests at once. */
const most = 4_096;

/**
 * Returns the process table of a shell's machine. Signals have no effect on the system processes, as if systemd
 * restarted them.
 */
export function processesOfMachine(shell: ProcessEntry): ProcessTable {
  const [init, ...others] = daemons.map(([pid, parent, line]): ProcessEntry => {
    const none = (): void => {};
    return { pid, parent, user: 'root', argv: line.split(' '), started: shell.started, signal: none, vanish: none };
  });
  const table = new ProcessTable(init!, shell.pid + 1, most);
  for (const one of [...others, shell]) table.add(one);
  return table;
}
