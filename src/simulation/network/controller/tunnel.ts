import type { LabPlane, Trouble } from '../../../api';
import { cutSeparates } from '../../../api';
import type { LocalNetwork, Tunnel } from '../libnetwork';
import { mtuOf, overheadOf } from './endpoint';
import type { FabricContext, FabricNode } from './fabric-context';

/** The link of an overlay between two different nodes (DISC-77, DISC-78). */
export class OverlayTunnel implements Tunnel {
  constructor(
    private readonly surroundings: FabricContext,
    private readonly network: LocalNetwork,
    private readonly from: FabricNode,
    private readonly to: FabricNode,
  ) {}

  /**
   * True if the sending node considers the receiving node dead, and so has dropped its entries for that node's
   * containers.
   */
  get lacksPeer(): boolean {
    const { membership, sim } = this.surroundings;
    return membership.deadSince(this.from.number, this.to.number, sim.now) !== undefined;
  }

  get blocks(): readonly Trouble[] {
    const { membership, dataPlane } = this.surroundings;
    const { underlay } = dataPlane;
    const [a, b] = [this.from.number, this.to.number];
    const nodes = { from: this.from.name, to: this.to.name };
    if (!membership.isAlive(b) || !underlay.areConnected(nodes.from, nodes.to))
      return [{ kind: 'node-unreachable', ...nodes }];
    // Check whether the port is really closed, because outdated encryption keys can also separate two nodes.
    const isClosed = (plane: LabPlane) => !underlay.areConnected(nodes.from, nodes.to, plane);
    const found: Trouble[] = [];
    if (!membership.connected(a, b) && isClosed('gossip')) found.push({ kind: 'gossip-port-closed', ...nodes });
    const misaddressed = [nodes.to, nodes.from].flatMap((node): Trouble[] => {
      const address = underlay.wrongAddressOf(node);
      return address ? [{ kind: 'advertised-address', node, address }] : [];
    });
    if (misaddressed.length > 0) found.push(...misaddressed);
    else if (isClosed('data'))
      found.push({ kind: 'data-port-closed', ...nodes, port: underlay.dataPathPortOf(nodes.from) });
    if (this.network.encrypted && isClosed('esp'))
      found.push({ kind: 'esp-blocked', ...nodes, network: this.network.name });
    return found;
  }

  get badChecksum(): Trouble | undefined {
    const { badCards, underlay } = this.surroundings.dataPlane;
    // Encrypted networks avoid faulty checksum offloading, because the kernel computes checksums before it encrypts.
    if (this.network.encrypted) return undefined;
    const bad = [this.from, this.to].find(({ name }) => badCards.has(name) && underlay.cardOf(name).offloads !== false);
    return bad && { kind: 'checksum-offload', node: bad.name };
  }

  drops(way: 'there' | 'back', bytes: () => number): Trouble | undefined {
    const { limits, underlay } = this.surroundings.dataPlane;
    const [from, to] = way === 'there' ? [this.from.name, this.to.name] : [this.to.name, this.from.name];
    const met = limits.filter(
      (limit) => cutSeparates(limit, from, to) && limit.way !== (limit.node === from ? 'in' : 'out'),
    );
    if (met.length === 0) return undefined;
    const largest = Math.min(...met.map((limit) => limit.largest));
    const packet = Math.min(bytes(), mtuOf(this.network)) + overheadOf(this.network);
    // A sender whose own network card has a small MTU sends smaller packets.
    const sent = Math.min(packet, underlay.cardOf(from).mtu ?? packet);
    return sent > largest ? { kind: 'large-packets', from, to, network: this.network.name, largest } : undefined;
  }
}
