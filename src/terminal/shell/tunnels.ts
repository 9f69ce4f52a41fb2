import type { Process } from '../../simulation/unix';
import { isHarmless } from '../../simulation/unix/shell/traps';

/**
 * An SSH tunnel: the local machine and its port or socket, the target address, and the PID of the ssh that keeps it
 * open.
 */
type Tunnel = readonly [near: string, far: string, pid: number | undefined];

const tunnels = new WeakMap<Process['processes'], readonly Tunnel[]>();

const tunnelsOf = (processes: Process['processes']): readonly Tunnel[] =>
  tunnels.get(processes)?.filter(([, , pid]) => pid === undefined || processes.get(pid)) ?? [];

/**
 * Forwards a port or socket on the process's machine to `tcp://ADDRESS:PORT`, until process `pid` or the shell ends.
 */
function openTunnel({ processes, hostname }: Process, near: string, far: string, pid?: number): void {
  tunnels.set(processes, [...tunnelsOf(processes), [`${hostname} ${near}`, far, pid]]);
}

/**
 * Matches an `ssh -L` value that forwards a local port or socket to the remote machine's Docker socket or localhost
 * port.
 */
const toMachine = /^(?:[^/:]*:)?(\d+|\/[^:]+):(?:(?:\/var)?\/run\/docker\.sock|(?:localhost|127\.0\.0\.1):(\d+))$/;

/** Opens the `-L` tunnels that lead to the machine whose engine is at `url`, and prints a note about any others. */
export function openTunnels(process: Process, options: readonly string[], url: string, pid?: number): void {
  for (const [, wanted = ''] of options.join(' ').matchAll(/(?:^| )-[46ACfgMNnqTtv]*L ?(\S+)/g)) {
    const [, near, port] = toMachine.exec(wanted) ?? [];
    if (near === undefined)
      process.stderr(`# ssh -L ${wanted} isn't simulated: only tunnels to the machine's localhost are\n`);
    else openTunnel(process, near, port === undefined ? url : url.replace(/\d+$/, port), pid);
  }
}

/**
 * The file that lists Vagrant's forwarded ports, such as `8080 192.168.56.10:80`. They apply to all shells on the
 * machine.
 */
export const forwardsFile = '/var/lib/systemd/forwarded-ports';

export interface Forward {
  readonly near: string;
  readonly address: string;
  readonly far: string;
}

export const readForwards = (text = ''): Forward[] =>
  [...text.matchAll(/^(\d+) (\S+):(\d+)$/gm)].map(([, near = '', address = '', far = '']) => ({ near, address, far }));

export const forwardsText = (all: readonly Forward[]): string =>
  all.map(({ near, address, far }) => `${near} ${address}:${far}\n`).join('');

/** Returns the far end of the tunnel or forwarded port at an address, or the address itself if there is none. */
export function behindTunnel({ processes, hostname, fs }: Process, address: string | undefined): string | undefined {
  const near = address?.replace(/^(?:unix:\/\/|tcp:\/\/(?:localhost|127\.0\.0\.1):)/, '') ?? '';
  const tunnel = tunnelsOf(processes).findLast(([one]) => one === `${hostname} ${near}`);
  if (tunnel || !/^\d+$/.test(near)) return tunnel?.[1] ?? address;
  const forward = readForwards(fs.read(forwardsFile)).find((one) => one.near === near);
  return forward ? `tcp://${forward.address}:${forward.far}` : address;
}

/** Returns the far address and port of the tunnel at an address and port, or both unchanged if there is none. */
export function tunnelEndOf(process: Process, address: string, port: number): readonly [address: string, port: number] {
  const [, far = address, farPort = port] =
    /^tcp:..(.*):(\d+)$/.exec(behindTunnel(process, `tcp://${address}:${port}`)!) ?? [];
  return [far, Number(farPort)];
}

/** Adds a background `ssh -fN` to the process table until a signal ends it, and returns its PID. */
export function startBackgroundSsh({ processes, argv, user, hostname, sim }: Process): number {
  const pid = processes.takePid();
  const vanish = () => processes.remove(pid);
  const signal = (number: number) => void (isHarmless(number) || number === 19 || vanish());
  processes.add({ pid, parent: 1, user, argv, started: sim.now, machine: hostname, isIdle: true, signal, vanish });
  return pid;
}

/**
 * The PID of the ssh process that holds each control socket. It is 0 if no process holds the socket, but an earlier
 * `ssh HOST COMMAND` may have left it behind.
 */
const masters = new WeakMap<Process['processes'], Map<string, number>>();

/** Returns the PID that holds an SSH control socket. If no process holds it yet, `offer` becomes the holder. */
export function controlMasterPid({ processes }: Process, socket: string, offer?: number): number | undefined {
  const known = masters.get(processes) ?? new Map<string, number>();
  masters.set(processes, known);
  if (known.get(socket) && !processes.get(known.get(socket)!)) known.delete(socket);
  if (offer !== undefined && !known.get(socket)) known.set(socket, offer);
  return known.get(socket);
}
