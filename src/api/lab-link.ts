import type { Timestamp } from './common';

/** A swarm's usual `DataPathPort`. */
export const vxlanPort = 4_789;

/** The path between a node and the others drops overlay packets above `largest` bytes, and doesn't report that. */
export interface LabPacketLimit {
  readonly kind: 'large packets';
  readonly node: string;
  readonly largest: number;
  /** It drops only the packets that come in, or go out. */
  readonly way?: 'in' | 'out';
  /** As in `LabCut`. */
  readonly from?: readonly string[];
  readonly by?: string;
}

/** The settings that a user gave a machine's network card. */
export interface NetworkCard {
  readonly mtu?: number;
  /** The card computes the checksums of outgoing packets, unless this is false. */
  readonly offloads?: boolean;
}

/** A machine keeps each of these settings in a file, until it loses its power. */
export const cardFiles = { mtu: '/run/network/mtu', offloads: '/run/network/tx-checksum' };

export function readCard(files: { read(path: string): string | undefined }): NetworkCard {
  const mtu = Number(files.read(cardFiles.mtu));
  return { ...(mtu > 0 && { mtu }), offloads: files.read(cardFiles.offloads) !== 'off' };
}

/** The name of the namespace in which a node balances a network. */
export const balancerNamespace = (networkID: string, isIngress: boolean): string =>
  isIngress ? 'ingress_sbox' : `lb_${networkID.slice(0, 9)}`;

/** A machine keeps the values of `ipvsadm --set` there, as lines of `NAMESPACE TCP TCPFIN UDP`, until it loses its power. */
export const ipvsFile = '/run/network/ipvs-timeouts';

/** IPVS forgets a TCP connection after so many seconds without a packet (DISC-76). */
export const ipvsTimeout = 900;

/** The timeouts of IPVS in a namespace, in seconds. */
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

/** An open connection through a virtual server. */
export interface KeptConnection {
  /** The address of its task. */
  readonly backend?: string;
  /** Seconds since its last packet. */
  readonly idle: number;
  /** The client doesn't connect again by itself, so the end of the task is a reset for it. */
  readonly isBound?: boolean;
}

/** `GET /lab/nodes/{id}/log`: a line of an engine's log about a present trouble. */
export interface LabLogLine {
  readonly time: Timestamp;
  readonly level: 'info' | 'warning' | 'error';
  /** The fields from `msg=` on. */
  readonly text: string;
}
