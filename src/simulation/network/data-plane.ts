import type { LabPacketLimit, LabPlane, NetworkCard } from '../../api';
import { ipvsTimeout, vxlanPort } from '../../api';
import { Links } from './gossip/links';
import { Loss } from './gossip/loss';

/** The physical network below the overlays. Machines are identified by name. */
export interface Underlay {
  /** True if two machines can reach each other's addresses or, with `plane`, can exchange that kind of traffic. */
  areConnected(a: string, b: string, plane?: LabPlane): boolean;
  cardOf(node: string): NetworkCard;
  dataPathPortOf(node: string): number;
  /** Returns the address that a node advertises, if no overlay packet reaches it there. */
  wrongAddressOf(node: string): string | undefined;
  /** Returns the seconds after which the balancer in a namespace forgets an idle connection. */
  idleLimitOf(node: string, namespace: string): number;
}

/** The paths of container traffic between nodes: VXLAN, wrapped in ESP on encrypted networks. */
export class DataPlane {
  readonly vxlan = new Links();
  readonly esp = new Links();
  readonly loss = new Loss();
  limits: readonly LabPacketLimit[] = [];
  /** The nodes whose network cards compute wrong checksums for VXLAN. */
  badCards: ReadonlySet<string> = new Set();
  /** Nodes whose kernels lack IPVS (DISC-114). */
  withoutIpvs: ReadonlySet<string> = new Set();
  underlay: Underlay = {
    areConnected: () => true,
    cardOf: () => ({}),
    dataPathPortOf: () => vxlanPort,
    wrongAddressOf: () => undefined,
    idleLimitOf: () => ipvsTimeout,
  };

  reaches(a: number, b: number, encrypted: boolean): boolean {
    return this.vxlan.reaches(a, b) && (!encrypted || this.esp.reaches(a, b));
  }
}
