import type { Timestamp } from './common';

/** The default `DataPathPort` of a swarm. */
export const vxlanPort = 4_789;

/** A fault: the path between a node and the others silently drops overlay packets above `largest` bytes. */
export interface LabPacketLimit {
  readonly kind: 'large packets';
  readonly node: string;
  readonly largest: number;
  /** Limits the fault to incoming or outgoing packets. */
  readonly way?: 'in' | 'out';
  /** Limits the fault to traffic between the node and these machines, as in `LabCut`. */
  readonly from?: readonly string[];
  readonly by?: string;
}

/** The settings that a user gave a machine's network card. */
export interface NetworkCard {
  readonly mtu?: number;
  /** False if checksum offloading is off. By default, the network card computes the checksums of outgoing packets. */
  readonly offloads?: boolean;
}

/** The files in which a machine keeps its network card's settings until it loses power. */
export const cardFiles = { mtu: '/run/network/mtu', offloads: '/run/network/tx-checksum' };

export function readCard(files: { read(path: string): string | undefined }): NetworkCard {
  const mtu = Number(files.read(cardFiles.mtu));
  return { ...(mtu > 0 && { mtu }), offloads: files.read(cardFiles.offloads) !== 'off' };
}

/** Returns the name of the namespace that holds a node's load balancer for a network. */
export const balancerNamespace = (networkID: string, isIngress: boolean): string =>
  isIngress ? 'ingress_sbox' : `lb_${networkID.slice(0, 9)}`;

/** The file with a machine's `ipvsadm --set` values, as `NAMESPACE TCP TCPFIN UDP` lines, kept until it loses power. */
export const ipvsFile = '/run/network/ipvs-timeouts';

/** IPVS forgets a TCP connection after this many seconds without a packet (DISC-76). */
export const ipvsTimeout = 900;

/** Returns the IPVS timeouts of a namespace, in seconds. */
export function readIpvsTimeouts(
  files: { read(path: string): string | undefined },
  namespace: string,
): readonly [tcp: number, tcpfin: number, udp: number] {
  const line = files
    .read(ipvsFile)
    ?.split('\n')
    .findLast((text) => text.startsWith(`${namespace} `));
  const [, tcp, tcpfin, udp] = line?.split(' ').map(Number) ?? [];
  return [tcp || ipvsTimeout, tcpfin || 120, udp || 300];
}

/** An open connection through an IPVS virtual server. */
export interface KeptConnection {
  /** The address of the task that the connection leads to. */
  readonly backend?: string;
  /** Seconds since the connection's last packet. */
  readonly idle: number;
  /** True if the client doesn't reconnect by itself, so it sees a reset when the task ends. */
  readonly isBound?: boolean;
}

/** An engine's log line about a current problem (`GET /lab/nodes/{id}/log`). */
export interface LabLogLine {
  readonly time: Timestamp;
  readonly level: 'info' | 'warning' | 'error';
  /** The log line's fields, starting at `msg=`. */
  readonly text: string;
}
