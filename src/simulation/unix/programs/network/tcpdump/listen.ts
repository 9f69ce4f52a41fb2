import { cardName } from '../../../../../api';
import type { Micros } from '../../../../runtime';
import type { Tap } from '../../../capture';
import { capture, inBatches } from '../../../capture';
import type { Process } from '../../../process';
import type { Run } from '../../../run-command';
import type { Packet } from './packets';
import { packetsOf } from './packets';

/** The time between two packets of one exchange. */
const gap: Micros = 21;

export const noPacketsHint =
  "the simulation has packets only on a node's own card, on an overlay's br0 and vxlan0, and in containers: docker run --rm --net container:NAME nicolaka/netshoot tcpdump -n";

/** The devices in an overlay's namespace that all packets between nodes pass through. */
export const overlayDevices = ['br0', 'vxlan0'];

/** Returns a tap that captures the packets in a container's network namespace. */
const tapContainer =
  (process: Process): Tap =>
  (hear) =>
    capture(
      process.sandbox!,
      inBatches(process.sim, (all) => hear(all.flatMap((one) => packetsOf(process, one)))),
    );

/**
 * Passes a device's packets to `show` until it has accepted `most` of them or a signal arrives. Returns the number
 * accepted.
 */
export function* capturePackets(
  process: Process,
  device: string,
  most: number,
  show: (packet: Packet, time: Micros) => boolean,
): Run {
  const { sim, signals, stderr, nodeTap } = process;
  if (process.isInOverlay) stderr("# In an overlay's namespace, the simulation has only the packets between nodes\n");
  else if (nodeTap) stderr('# On a node, the simulation has only the packets of overlay networks: VXLAN and ESP\n');
  const tap = nodeTap ?? tapContainer(process);
  const heard: (readonly Packet[])[] = [];
  let wake: (() => void) | undefined;
  let [count, time, isOver] = [0, 0, false];
  const stop = tap((packets) => {
    heard.push(packets);
    wake?.();
  });
  signals.handler = (number) => {
    if (![1, 2, 15].includes(number)) return false;
    isOver = true;
    wake?.();
    return true;
  };
  try {
    while (count < most && !isOver) {
      if (heard.length === 0)
        yield (resume) => {
          wake = resume;
          return () => {};
        };
      for (const packet of heard.splice(0).flat()) {
        time = Math.max(time + gap, sim.now + (packet.took ?? 0));
        const passes = nodeTap !== undefined || device === 'any' || packet.device === device;
        if (count < most && passes && show(packet, time)) count++;
      }
    }
  } finally {
    stop();
    delete signals.handler;
  }
  return count;
}

/** Returns true if the simulation produces packets for the device on which a process wants to capture. */
export function hasPackets({ nodeTap, isInOverlay, sandbox, outside }: Process, device: string): boolean {
  if (isInOverlay) return overlayDevices.includes(device);
  return nodeTap ? device === 'any' || (device !== 'lo' && cardName.test(device)) : sandbox !== undefined && !outside;
}
