import type { LabCut, LabFault, LabPlane } from '../../../api';
import { cardFiles, cutSeparates, iptablesRulesFile, ipvsFile, readCard, readIpvsTimeouts } from '../../../api';
import { familiarName, parseReference } from '../../daemon';
import type { Cluster } from '../cluster';
import { EngineError } from '../http';
import { checkFault } from './fault-requests';
import type { FoundContainer } from './find-container';
import { findContainer } from './find-container';

/** The error of every pull while the registry is down, as recorded from real engines. */
const registryDown =
  'Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io on 192.168.99.1:53: no such host';

export interface StoredFaults {
  readonly faults: readonly LabFault[];
  /** The IDs of crashed containers, by fault ID. */
  readonly crashed: Readonly<Record<string, string>>;
  /** The number of the last fault that was added. */
  readonly last: number;
}

/**
 * The faults injected into a simulated cluster. Each has an ID and can be healed separately; reachability is computed
 * from all of them.
 */
export class Faults {
  readonly #cluster: Cluster;
  readonly #faults = new Map<string, LabFault>();
  /** The IDs of crashed containers by fault ID, so that healing can restart them. */
  readonly #crashed = new Map<string, string>();
  #last = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get state(): StoredFaults {
    return { faults: this.list(), crashed: Object.fromEntries(this.#crashed), last: this.#last };
  }

  restore({ faults, crashed, last }: StoredFaults): void {
    for (const fault of faults) this.#faults.set(fault.id, fault);
    for (const [id, container] of Object.entries(crashed)) this.#crashed.set(id, container);
    this.#last = last;
  }

  list(): readonly LabFault[] {
    return [...this.#faults.values()];
  }

  /** Lists the faults, except `stale record` faults whose DNS records the nodes have since dropped. */
  present(): readonly LabFault[] {
    return this.list().filter(
      (fault) => fault.kind !== 'stale record' || this.#cluster.fabric.stale.hasStale(fault.container),
    );
  }

  /**
   * Injects a fault. Throws 400 for an invalid request and 404 for unknown names, and changes nothing in either case.
   */
  add(request: unknown): LabFault {
    const cluster = this.#cluster;
    const fault: LabFault = {
      ...checkFault(request, {
        node: (reference) => cluster.machine(reference).name,
        container: (reference) => this.#find(reference).container.id,
      }),
      id: `fault-${++this.#last}`,
      since: cluster.sim.timestamp,
    };
    if (fault.kind === 'key-value store down' && !cluster.fabric.old) {
      throw new EngineError(400, 'swarm mode needs no key-value store: only eras before 1.12 have one');
    }
    if (fault.kind === 'crash') {
      // A crash is a single event, so it isn't listed among the active faults.
      this.#find(fault.container).engine.daemon.crash(fault.container, fault.exitCode ?? 1);
      this.#crashed.set(fault.id, fault.container);
      return fault;
    }
    if (fault.kind === 'stale record') this.#killLeavingStaleRecords(fault.container, fault.node);
    this.#faults.set(fault.id, fault);
    if (fault.kind === 'node down') cluster.powerOff(fault.node, fault.engine);
    if (fault.kind === 'unhealthy') this.#find(fault.container).engine.daemon.setUnhealthy(fault.container, true);
    this.refresh();
    return fault;
  }

  /** Heals a fault, or restarts a crashed container. Throws 404 for an unknown ID. */
  remove(id: string): void {
    const fault = this.#faults.get(id);
    const crashed = this.#crashed.get(id);
    if (crashed !== undefined) {
      this.#startAgain(crashed);
      this.#crashed.delete(id);
      return;
    }
    if (!fault) throw new EngineError(404, `fault ${id} not found`);
    this.#faults.delete(id);
    if (fault.kind === 'node down') this.#cluster.powerOn(fault.node);
    if (fault.kind === 'stale record') this.#cluster.fabric.stale.dropStale(fault.container);
    if (fault.kind === 'unhealthy') this.#clearUnhealthy(fault.container);
    this.refresh();
  }

  /** Drops a machine's `node down` faults after the user has powered the machine on or off directly. */
  forgetDown(node: string): void {
    for (const fault of this.#faults.values()) {
      if (fault.kind === 'node down' && fault.node === node) this.#faults.delete(fault.id);
    }
  }

  /**
   * Drops the faults that came from a machine's own kernel settings, such as firewall rules, after the machine lost
   * power.
   */
  forgetOwnCuts(node: string): void {
    const own = this.list().filter((fault) => 'by' in fault && fault.node === node && !('lasts' in fault));
    for (const { id } of own) this.remove(id);
    for (const file of [iptablesRulesFile, ipvsFile, ...Object.values(cardFiles)])
      this.#cluster.machine(node).daemon.disk.files.remove(file);
  }

  /** Returns true if two machines reach each other on a plane, or physically if no plane is given. */
  reaches(a: string, b: string, plane?: LabPlane): boolean {
    if (a === b || this.#faults.size === 0) return true;
    return this.list().every((fault) => {
      if (fault.kind === 'cut' && this.#closes(fault, plane)) return !cutSeparates(fault, a, b);
      if (fault.kind === 'wrong address' && plane === 'data') return !cutSeparates(fault, a, b);
      if (fault.kind === 'partition' && affectsPlane(fault.plane, plane))
        return sideOf(fault.groups, a) === sideOf(fault.groups, b);
      return true;
    });
  }

  /** Lists the nodes that are cut off from all others on a plane, or physically if no plane is given. */
  cutOff(plane?: LabPlane): readonly string[] {
    return this.list().flatMap((fault) => {
      if (fault.kind === 'wrong address') return plane === 'data' ? [fault.node] : [];
      return fault.kind === 'cut' && !fault.from && this.#closes(fault, plane) ? [fault.node] : [];
    });
  }

  /** Returns the address that a fault makes a node advertise. It ends like the machine's own. */
  wrongAddressOf(node: string): string | undefined {
    const fault = this.list().findLast((one) => one.kind === 'wrong address' && one.node === node);
    if (fault?.kind !== 'wrong address') return undefined;

    const host = this.#cluster.machine(node).address.split('.').at(-1);
    return { nat: `203.0.113.${host}`, vpn: `100.64.0.${host}`, docker0: '172.17.0.1' }[fault.place];
  }

  cutLinks(plane: LabPlane): readonly (readonly [string, string])[] {
    const exists = (name: string) => this.#cluster.engines.some((engine) => engine.name === name);
    return this.list()
      .flatMap((fault) =>
        fault.kind === 'cut' && this.#closes(fault, plane)
          ? (fault.from ?? []).map((other) => [fault.node, other] as const)
          : [],
      )
      .filter((pair) => pair.every(exists));
  }

  /**
   * Re-evaluates port faults after a machine joins a swarm, since its firewall may not block that swarm's
   * `DataPathPort`.
   */
  swarmEntered(): void {
    if (this.list().some((fault) => 'port' in fault)) this.refresh();
  }

  /** Removes the firewall cuts of a removed machine. */
  forgetMachine(node: string): void {
    for (const fault of this.list()) if (fault.kind === 'cut' && fault.node === node) this.remove(fault.id);
  }

  #closes(cut: LabCut, plane: LabPlane | undefined): boolean {
    return (
      affectsPlane(cut.plane, plane) &&
      (cut.port === undefined || cut.port === this.#cluster.machine(cut.node).dataPathPort)
    );
  }

  /** True if the external key-value store of an old Docker era is stopped (TALK-4). */
  get storeDown(): boolean {
    return this.list().some(({ kind }) => kind === 'key-value store down');
  }

  /**
   * Groups the nodes that can reach each other on a network plane. The nodes of a group are on the same side of every
   * partition, and `ring` returns the same label for their network keys.
   */
  groups(plane: LabPlane, ring: (node: string) => string = () => ''): readonly (readonly string[])[] {
    const partitions = this.list().flatMap((fault) =>
      fault.kind === 'partition' && affectsPlane(fault.plane, plane) ? [fault.groups] : [],
    );
    const names = this.#cluster.engines.map(({ name }) => name);
    const bySides = Map.groupBy(names, (name) =>
      [...partitions.map((groups) => sideOf(groups, name)), ring(name)].join(),
    );
    return [...bySides.values()];
  }

  /** Returns the packet loss rates, from 0 to 1. Several faults lose packets independently of each other. */
  losses(plane: 'gossip' | 'data'): { readonly everywhere: number; readonly nodes: ReadonlyMap<string, number> } {
    let arrives = 1;
    const nodes = new Map<string, number>();
    for (const fault of this.list()) {
      if (fault.kind !== 'packet loss' || !affectsPlane(fault.plane, plane)) continue;
      const lost = fault.percent / 100;
      if (fault.node === undefined) arrives *= 1 - lost;
      else nodes.set(fault.node, 1 - (1 - (nodes.get(fault.node) ?? 0)) * (1 - lost));
    }
    return { everywhere: 1 - arrives, nodes };
  }

  /** Applies the current faults to the network, the registry and the machines. */
  refresh(): void {
    const faults = this.list();
    const { fabric, registry, config, engines } = this.#cluster;
    const is = (kind: LabFault['kind']) => faults.some((fault) => fault.kind === kind);
    fabric.upstream.on = !is('upstream dns down');
    // The `offline` mode imitates the real machines of the recordings, which had no internet access. The host of their
    // DNS server was reachable, and refused queries at once.
    fabric.upstream.hasPublicServers = config.registry !== 'offline';
    fabric.upstream.isUnreachable = !fabric.upstream.on && config.registry !== 'offline';
    registry.down = is('registry down') || config.registry === 'offline' ? registryDown : undefined;
    registry.slowness = 1;
    registry.failures.clear();
    const slow = new Map<string, number>();
    for (const fault of faults) {
      if (fault.kind === 'slow pulls') registry.slowness *= fault.factor;
      if (fault.kind === 'failing pull') {
        const image = familiarName(parseReference(fault.image));
        registry.failures.set(image, fault.message ?? `manifest for ${image} not found: manifest unknown`);
      }
      if (fault.kind === 'slow node') slow.set(fault.node, (slow.get(fault.node) ?? 1) * fault.factor);
    }
    for (const engine of engines) engine.slowness = slow.get(engine.name) ?? 1;
    const { pathMtu: largest } = config;
    const narrow = largest ? engines.map(({ name: node }) => ({ kind: 'large packets', node, largest }) as const) : [];
    fabric.setUnderlay({
      underlay: {
        areConnected: (a, b, plane) => this.reaches(a, b, plane),
        cardOf: (node) => readCard(this.#cluster.machine(node).daemon.disk.files),
        idleLimitOf: (node, namespace) => readIpvsTimeouts(this.#cluster.machine(node).daemon.disk.files, namespace)[0],
        wrongAddressOf: (node) => this.wrongAddressOf(node),
        dataPathPortOf: (node) => this.#cluster.machine(node).dataPathPort,
      },
      limits: [...narrow, ...faults.filter((fault) => fault.kind === 'large packets')],
      withoutIpvs: new Set(faults.flatMap((fault) => (fault.kind === 'no ipvs' ? fault.node : []))),
      badCards: new Set(faults.flatMap((fault) => (fault.kind === 'checksum offload' ? fault.node : []))),
    });
    this.#cluster.reachabilityChanged();
  }

  /**
   * Kills a task's container while the nodes keep its DNS records. Throws 409 unless it is a running task with records.
   */
  #killLeavingStaleRecords(reference: string, node: string | undefined): void {
    const { engine, container } = this.#find(reference);
    if (!container.task || !container.isUp) throw new EngineError(409, `${container.name} isn't a running task`);
    if (!this.#cluster.fabric.keepStale(container.id, node))
      throw new EngineError(
        409,
        `${node ?? 'the swarm'} has no record of ${container.name}: only the nodes of its overlay networks have one`,
      );
    engine.daemon.crash(container.id, 137);
  }

  #find(reference: string): FoundContainer {
    const found = findContainer(this.#cluster, reference);
    if (!found) throw new EngineError(404, `No such container: ${reference}`);
    return found;
  }

  /** Restarts a crashed container. Throws 409 for a task, which the swarm replaces instead. */
  #startAgain(reference: string): void {
    const { engine, container } = this.#find(reference);
    if (container.task)
      throw new EngineError(409, `${container.name} is a task: the swarm starts another in its place`);
    if (!container.isUp) engine.daemon.containers.startNow(container);
  }

  #clearUnhealthy(container: string): void {
    for (const { daemon } of this.#cluster.engines) {
      if (daemon.containers.find(container)) daemon.setUnhealthy(container, false);
    }
  }
}

/** Returns true if a fault on one network plane affects the given plane. A fault without a plane affects all planes. */
function affectsPlane(fault: LabPlane | undefined, plane: LabPlane | undefined): boolean {
  return fault === undefined || fault === plane;
}

/** Returns the index of a node's group in a partition. Unlisted nodes belong to the first group. */
function sideOf(groups: readonly (readonly string[])[], node: string): number {
  return Math.max(
    0,
    groups.findIndex((group) => group.includes(node)),
  );
}
