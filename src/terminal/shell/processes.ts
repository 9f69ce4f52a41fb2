import { ProcessTable } from '../../simulation/unix';
import type { ProcessEntry } from '../../simulation/unix/process-table';

/** Processes of a machine, but for those of Docker, before a user logs in: number, parent, and command line. */
const daemons: readonly (readonly [pid: number, parent: number, line: string])[] = [
  [1, 0, '/lib/systemd/systemd --system'],
  [310, 1, '/lib/systemd/systemd-journald'],
  [590, 1, '/usr/sbin/cron -f'],
  [640, 1, 'sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups'],
  [655, 1, '/usr/bin/containerd'],
  [40_290, 640, 'sshd: root@pts/0'],
];

/** The number of the shell, and that of the process that started it. The processes of containers have lower ones. */
export const [shellPid, loginPid] = [40_301, 40_290];

/** Processes that a machine may have: tests of load start thousands of requests at once. */
const most = 4_096;

/** The processes of a machine on which a shell runs. Signals change nothing of the others: systemd starts them again. */
export function processesOfMachine(shell: ProcessEntry): ProcessTable {
  const [init, ...others] = daemons.map(([pid, parent, line]): ProcessEntry => {
    const none = (): void => {};
    return { pid, parent, user: 'root', argv: line.split(' '), started: shell.started, signal: none, vanish: none };
  });
  const table = new ProcessTable(init!, shell.pid + 1, most);
  for (const one of [...others, shell]) table.add(one);
  return table;
}
