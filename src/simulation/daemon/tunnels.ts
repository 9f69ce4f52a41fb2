// The packets that overlay networks send between nodes, as `tcpdump` shows them.

import type { LabPacket } from '../../api';
import { mtuOf } from '../network/controller/endpoint';
import type { Simulation } from '../runtime';
import { hashText } from '../runtime/hash';
import { vxlanIDList } from '../swarm/allocator/networks';
import type { Store } from '../swarm/store';
import type { Exchange, Tap } from '../unix/capture';
import { inBatches } from '../unix/capture';
import { packetsOn } from '../unix/programs/network/tcpdump/packets';

interface TunnelWire {
  nodeOf(networkID: string, address: string): string | undefined;
  addressOf(hostname: string): string | undefined;
  reachable(from: string, to: string, networkID: string): boolean;
  swarm(hostname: string, asked: 'a manager'): Store | undefined;
}

/** A path through an overlay, from the address `own` on the node `sender` to the container at `peer`. */
export interface OverlayPath {
  readonly networkID: string;
  readonly sender: string;
  readonly own: string;
  readonly peer: string;
}

type Tunnelled = Exchange & OverlayPath & { readonly receiver: string };

/** Returns the size in bytes of the VXLAN, Ethernet, IP and inner protocol headers. */
const headersOf = ({ protocol, text }: LabPacket): number =>
  8 + 14 + 20 + (protocol !== 'tcp' ? 8 : text.startsWith('Flags [S') ? 40 : 32);

export class Tunnels {
  readonly #taps = new Map<(exchange: Tunnelled) => void, string>();

  constructor(private readonly wire: TunnelWire) {}

  get isTapped(): boolean {
    return this.#taps.size > 0;
  }

  /**
   * Reports a network exchange to the packet captures on both nodes. Lost packets appear only in the sender's capture.
   */
  carry(exchange: Exchange & OverlayPath): void {
    const { networkID, sender, peer } = exchange;
    const receiver = this.wire.nodeOf(networkID, peer);
    if (receiver === undefined || receiver === sender) return;
    for (const [hear, hostname] of this.#taps)
      if (hostname === sender || (hostname === receiver && this.wire.reachable(sender, receiver, networkID)))
        hear({ ...exchange, receiver });
  }

  tapOf(hostname: string, sim: Simulation): Tap {
    return (hear) => {
      const counts = new Map<string, number>();
      const listener = inBatches<Tunnelled>(sim, (all) => {
        if (this.#taps.has(listener)) hear(all.flatMap((exchange) => this.#packets(exchange, hostname, sim, counts)));
      });
      this.#taps.set(listener, hostname);
      return () => this.#taps.delete(listener);
    };
  }

  /**
   * Returns the outer packets of an exchange. `counts` holds the number of encrypted packets so far in each direction.
   */
  #packets(exchange: Tunnelled, hostname: string, sim: Simulation, counts: Map<string, number>): LabPacket[] {
    const { networkID, sender, receiver, own } = exchange;
    const store = this.wire.swarm(sender, 'a manager');
    const options = store?.get('network', networkID)?.DriverState?.Options ?? {};
    const [cluster] = store?.all('cluster') ?? [];
    const vni = options[vxlanIDList]?.split(',')[0];
    if (!cluster || !vni) return [];
    const isEncrypted = 'encrypted' in options;
    const [near = '', far = ''] = [sender, receiver].map((name) => this.wire.addressOf(name));
    const mtu = mtuOf({ scope: 'swarm', options, encrypted: isEncrypted });
    return packetsOn({ device: 'eth0', own, mtu }, exchange, { sim }).map((inner) => {
      const [from, to] = inner.isReply ? [far, near] : [near, far];
      const way = {
        device: 'eth0',
        isIn: hostname === (inner.isReply ? sender : receiver),
        from: { address: from },
        to: { address: to },
        carried: { vni, packet: inner },
      };
      const length = inner.length + headersOf(inner);
      if (isEncrypted) {
        const direction = `${from} ${to}`;
        const sequence = (counts.get(direction) ?? 0) + 1;
        counts.set(direction, sequence);
        // ESP pads the datagram and its own trailer, and adds a header, an IV and a checksum.
        const size = 4 * Math.ceil((8 + length + 2) / 4) + 24;
        const index = hashText(direction).toString(16).padStart(8, '0');
        return {
          ...way,
          protocol: 'esp',
          length: size,
          text: `ESP(spi=0x${index},seq=0x${sequence.toString(16)}), length ${size}`,
        };
      }
      const port = cluster.DataPathPort;
      return {
        ...way,
        protocol: 'udp',
        from: { address: from, port: 32_768 + (hashText(JSON.stringify([inner.from, inner.to])) % 28_231) },
        to: { address: to, port },
        length,
        // tcpdump recognises VXLAN only on its default port.
        ...(port === 4_789
          ? { text: `VXLAN, flags [I] (0x08), vni ${vni}`, inner }
          : { text: `UDP, length ${length}` }),
      };
    });
  }
}
