/**
 * A packet as `tcpdump` shows it. `GET /lab/nodes/{id}/packets` streams the packets of a node's overlay networks, one
 * list per line.
 */
export interface LabPacket {
  readonly protocol: 'esp' | 'icmp' | 'tcp' | 'udp';
  readonly device: string;
  readonly isIn: boolean;
  /** True if the packet goes back to the side that began the exchange. */
  readonly isReply?: boolean;
  readonly from: { readonly address: string; readonly port?: number };
  readonly to: LabPacket['from'];
  readonly text: string;
  /** The payload's length in bytes, without the protocol's header. */
  readonly length: number;
  /** The payload, if the simulation knows it. */
  readonly data?: string;
  /** Microseconds that the peer took to send this packet. */
  readonly took?: number;
  /** The packet encapsulated in VXLAN. */
  readonly inner?: LabPacket;
  /**
   * The encapsulated packet and its overlay's VXLAN ID. Set even if a capture on the network card can't show that
   * packet.
   */
  readonly carried?: { readonly vni: string; readonly packet: LabPacket };
}
