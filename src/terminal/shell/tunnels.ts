import type { Process } from '../../simulation/unix';
import { isHarmless } from '../../simulation/unix/shell/traps';

/** A machine's port or socket, the address that it leads to, and the ssh that it ends with. */
type Tunnel = readonly [near: string, far: string, pid: number | undefined];

const tunnels = new WeakMap<Process['processes'], readonly Tunnel[]>();

const tunnelsOf = (processes: Process['processes']): readonly Tunnel[] =>
  tunnels.get(processes)?.filter(([, , pid]) => pid === undefined || processes.get(pid)) ?? [];

/** Leads a port or socket of the process's machine to `tcp://ADDRESS:PORT`, as long as the process `pid` or the shell lives. */
function openTunnel({ processes, hostname }: Process, near: string, far: string, pid?: number): void {
  tunnels.set(processes, [...tunnelsOf(processes), [`${hostname} ${near}`, far, pid]]);
}

/** `[ADDRESS:]PORT` or a socket here, and the engine's socket or a port of the other machine. */
const toMachine = /^(?:[^/:]*:)?(\d+|\/[^:]+):(?:(?:\/var)?\/run\/docker\.sock|(?:localhost|127\.0\.0\.1):(\d+))$/;

/** Opens the tunnels among the options of ssh that lead to the machine whose engine is at `url`, and reports the others. */
export function openTunnels(process: Process, options: readonly string[], url: string, pid?: number): void {
  for (const [, wanted = ''] of options.join(' ').matchAll(/(?:^| )-[46ACfgMNnqTtv]*L ?(\S+)/g)) {
    const [, near, port] = toMachine.exec(wanted) ?? [];
    if (near === undefined)
      process.stderr(`# ssh -L ${wanted} isn't simulated: only tunnels to the machine's localhost are\n`);
    else openTunnel(process, near, port === undefined ? url : url.replace(/\d+$/, port), pid);
  }
}

/** This file has the ports that Vagrant leads from a machine to others, as `8080 192.168.56.10:80`. All its shells have them. */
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

/** The address that an address stands for: another one where a tunnel begins there. */
export function behindTunnel({ processes, hostname, fs }: Process, address: string | undefined): string | undefined {
  const near = address?.replace(/^(?:unix:\/\/|tcp:\/\/(?:localhost|127\.0\.0\.1):)/, '') ?? '';
  const tunnel = tunnelsOf(processes).findLast(([one]) => one === `${hostname} ${near}`);
  if (tunnel || !/^\d+$/.test(near)) return tunnel?.[1] ?? address;
  const forward = readForwards(fs.read(forwardsFile)).find((one) => one.near === near);
  return forward ? `tcp://${forward.address}:${forward.far}` : address;
}

/** The same for an address with a port. */
export function endOf(process: Process, address: string, port: number): readonly [address: string, port: number] {
  const [, far = address, farPort = port] =
    /^tcp:..(.*):(\d+)$/.exec(behindTunnel(process, `tcp://${address}:${port}`)!) ?? [];
  return [far, Number(farPort)];
}

/** Lists `ssh -fN` among the processes until a signal ends it, and gives its number. */
export function holdLine({ processes, argv, user, hostname, sim }: Process): number {
  const pid = processes.takePid();
  const vanish = () => processes.remove(pid);
  const signal = (number: number) => void (isHarmless(number) || number === 19 || vanish());
  processes.add({ pid, parent: 1, user, argv, started: sim.now, machine: hostname, isIdle: true, signal, vanish });
  return pid;
}

/** The ssh that holds each control socket; 0 where a login with a command may have left one. */
const masters = new WeakMap<Process['processes'], Map<string, number>>();

/** The process that holds a control socket. The first one to `offer` itself does. */
export function masterOf({ processes }: Process, socket: string, offer?: number): number | undefined {
  const known = masters.get(processes) ?? new Map<string, number>();
  masters.set(processes, known);
  if (known.get(socket) && !processes.get(known.get(socket)!)) known.delete(socket);
  if (offer !== undefined && !known.get(socket)) known.set(socket, offer);
  return known.get(socket);
}
