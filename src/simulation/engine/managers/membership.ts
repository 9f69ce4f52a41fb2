import type { InitRequest, JoinRequest } from '../../../api';
import { iptablesRulesFile, natAddress } from '../../../api';
import { joinHostPort } from '../../../formats/host-port';
import type { JoinOptions, StoredAgent } from '../../daemon';
import { stripPrefixLength } from '../../network/address';
import { cidrsOverlap } from '../../network/ipam';
import { millisecond, second } from '../../runtime';
import { defaultAddressPool, defaultSubnetSize } from '../../swarm/allocator';
import { parseJoinToken } from '../../swarm/ca';
import { StatusError } from '../../swarm/status-error';
import { completeClusterSpec } from '../convert/cluster';
import { isCidr } from '../convert/network';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { restoreBackup } from './backup';
import { managerPort, Swarm } from './swarm';
import {
  checkDataPathAddress,
  checkFreePort,
  checkListenPort,
  checkOwnAddress,
  isAdvertisable,
  listensEverywhere,
  normalizeManagerAddress,
  parseHostPort,
} from './swarm-addresses';

const alreadyMember =
  'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.';
export const workerRefusalMessage =
  "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.";
const noMember = 'This node is not part of a swarm';
const badAdvertise = 'advertise address must be a non-zero IP address or network interface (with optional port number)';

/** The port on which nodes gossip, by TCP and UDP. */
const gossipPort = 7946;

/** The time until a swarm knows a node that joins it. */
const joinDelay = 600 * millisecond;

/** The time that an engine waits for a manager that doesn't respond (CTRL-41). */
const joinLimit = 20 * second;
const joinTimeout =
  'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.';

/** The interval for polling a node that isn't ready yet. */
const pollInterval = 100 * millisecond;

/** Handles one node's swarm init, join, leave and unlock (CTRL-24, 25, 41, 51). */
export class MembershipManager {
  readonly #engine: NodeEngine;

  constructor(engine: NodeEngine) {
    this.#engine = engine;
  }

  /** Creates a swarm and returns the node's ID. With ForceNewCluster, this manager becomes the only one (CTRL-9). */
  init(request: InitRequest): string {
    const engine = this.#engine;
    const { membership } = engine;
    if (membership) {
      if (!request.ForceNewCluster) throw new EngineError(503, alreadyMember);
      if (!engine.isManager) throw new EngineError(503, workerRefusalMessage);
      const { swarm } = membership;
      swarm.forceNewCluster(membership.nodeID);
      const { Spec, Version } = swarm.store.cluster!;
      swarm.control.updateCluster(Version.Index, completeClusterSpec(request.Spec, Spec));
      engine.daemon.agent.endContainers();
      restoreBackup(engine);
      return membership.nodeID;
    }
    checkListenPort(request);
    if (request.AdvertiseAddr && !isAdvertisable(request.AdvertiseAddr)) throw new EngineError(400, badAdvertise);
    checkDataPathAddress(request);
    if (engine.machine.hasNat && !request.AdvertiseAddr && listensEverywhere(request)) {
      throw new EngineError(
        400,
        'could not choose an IP address to advertise since this system has multiple addresses on ' +
          `different interfaces (${natAddress} on eth0 and ${engine.address} on eth1)`,
      );
    }
    checkOwnAddress(request, engine);
    const pools = checkedPools(request);
    checkDataPathPort(request);
    checkFreePort(request, engine);
    const swarm = new Swarm(engine.cluster);
    // If the request omits the address pools, the swarm's spec gets the default pool. The docker command doesn't omit
    // them, but sends an empty list.
    const chosen = pools
      ? { DefaultAddrPool: pools }
      : { DefaultAddrPool: defaultAddressPool, SubnetSize: defaultSubnetSize };
    engine.advertised = advertisedBy(request, engine);
    const nodeID = swarm.begin({ ...request, ...chosen }, engine);
    engine.membership = { swarm, nodeID };
    const { disk } = engine.daemon;
    const { raftLog } = disk;
    this.#startDaemon();
    // The engine responds only once the node is ready and the managers have its description.
    swarm.dispatcher.flushUpdates();
    if (request.ForceNewCluster && raftLog !== '') {
      disk.keepRaftLog(raftLog);
      restoreBackup(engine);
    }
    return nodeID;
  }

  /** Returns `answer` once the managers know that the node is ready. A real engine doesn't respond earlier. */
  whenReady<Answer>(nodeID: string, answer: Answer): Answer | Promise<Answer> {
    const { membership, cluster } = this.#engine;
    if (membership?.swarm.store.get('node', nodeID)?.Status.State === 'ready' || !membership) return answer;
    return new Promise((resolve) => cluster.sim.after(pollInterval, () => resolve(this.whenReady(nodeID, answer))));
  }

  /** Joins the swarm at one of the remote addresses. Resolves once the swarm knows the node. */
  async join(request: JoinRequest): Promise<void> {
    const { sim } = this.#engine.cluster;
    const wait = (time: number) => new Promise<void>((resolve) => sim.after(time, resolve));
    try {
      this.joinNow(request);
    } catch (error) {
      const isUnheard = error instanceof StatusError && error.code === 'Unavailable';
      if (!isUnheard || !request.RemoteAddrs?.every((remote) => this.#isDropped(normalizeManagerAddress(remote))))
        throw error;
      await wait(joinLimit);
      if (request.RemoteAddrs.every((remote) => this.#isDropped(normalizeManagerAddress(remote))))
        throw new EngineError(503, joinTimeout);
      this.joinNow(request);
    }
    await wait(joinDelay);
  }

  /** Returns true if packets to a manager are silently dropped. A REJECT rule answers them instead. */
  #isDropped(remote: string): boolean {
    const [own, other] = [this.#engine, this.#engineAt(remote)];
    const rejects = ({ daemon }: NodeEngine) => daemon.disk.files.read(iptablesRulesFile)?.includes('REJECT');
    return !!other && !own.cluster.faults.reaches(own.name, other.name, 'control') && ![own, other].some(rejects);
  }

  /** Joins a swarm without the usual delay. */
  joinNow(request: JoinRequest): void {
    const engine = this.#engine;
    if (engine.membership) throw new EngineError(503, alreadyMember);
    checkListenPort(request);
    checkDataPathAddress(request);
    const remotes = (request.RemoteAddrs ?? []).map(normalizeManagerAddress);
    if (remotes.length === 0) throw new EngineError(400, 'at least 1 RemoteAddr is required to join');
    const token = request.JoinToken ?? '';
    if (token !== '') parseJoinToken(token);
    const swarm = remotes.map((remote) => this.#dial(remote)).find((found) => found !== undefined);
    if (!swarm) {
      throw new StatusError(
        'Unavailable',
        `connection error: desc = "transport: Error while dialing${engine.profile.oldWords ? '' : ':'} dial tcp ${remotes[0]}: connect: connection refused"`,
      );
    }
    if (token === '') throw new StatusError('InvalidArgument', 'A valid join token is necessary to join this cluster');
    if (token === swarm.store.cluster?.JoinTokens.Manager) checkFreePort(request, engine);
    // Without a valid advertise address, a node advertises the address from which it reaches the manager.
    const [host] = parseHostPort(remotes[0]!);
    const near = engine.moreAddresses.find(
      (cidr) => isCidr(cidr) && isCidr(`${host}/32`) && cidrsOverlap(cidr, `${host}/32`),
    );
    const { AdvertiseAddr: given = '' } = request;
    const AdvertiseAddr = isAdvertisable(given) ? given : near ? stripPrefixLength(near) : '';
    engine.advertised = advertisedBy({ ...request, AdvertiseAddr }, engine);
    const nodeID = swarm.admit(token, engine, request.Availability || 'active');
    engine.membership = { swarm, nodeID };
    this.#startDaemon();
  }

  /**
   * Leaves the swarm: tasks and overlays are removed, and the node object stays and goes down. A manager needs `force`
   * (CTRL-24).
   */
  leave(force: boolean): void {
    const engine = this.#engine;
    const { membership } = engine;
    if (!membership) throw new EngineError(503, noMember);
    if (engine.locked && !force) {
      throw new EngineError(
        503,
        'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.',
      );
    }
    const { swarm, nodeID } = membership;
    // A manager that isn't running because its certificate expired may leave without force.
    const manages = swarm.isManager(nodeID) && !engine.expired;
    if ((manages || engine.isStrayManager) && !force) throw new EngineError(503, swarm.leaveRefusal(nodeID));
    engine.daemon.attacher = undefined;
    engine.daemon.leaveSwarm();
    engine.daemon.disk.keepSwarm(undefined);
    if (manages) swarm.managerDown(nodeID);
    engine.membership = undefined;
    engine.advertised = undefined;
    engine.locked = false;
    engine.unlockKey = undefined;
    engine.expired = false;
    engine.wasManager = false;
  }

  /** Unlocks a locked manager (CTRL-51). */
  unlock(key: string): void {
    const engine = this.#engine;
    if (!engine.locked) {
      engine.manager();
      throw new EngineError(409, 'swarm is not locked');
    }
    if (!engine.membership) throw new EngineError(503, noMember);
    if (!/^SWMKEY-1-[A-Za-z0-9+/]{43}$/.test(key)) throw new EngineError(400, 'invalid key string');
    if ((engine.unlockKey ?? engine.membership.swarm.store.cluster?.UnlockKey) !== key) {
      throw new EngineError(401, 'swarm could not be unlocked: invalid key provided');
    }
    engine.locked = false;
    engine.unlockKey = undefined;
    if (!engine.expired) engine.membership.swarm.managerBack(engine.membership.nodeID);
    engine.membership.swarm.reachabilityChanged();
  }

  #startDaemon(): void {
    this.#engine.cluster.faults.swarmEntered();
    const engine = this.#engine;
    const { swarm, nodeID } = engine.membership!;
    engine.daemon.attacher = swarm.attacherFor(nodeID);
    engine.daemon.joinSwarm(joinOptions(swarm, nodeID, engine));
    engine.daemon.disk.keepSwarm(swarm.isManager(nodeID) ? 'manager' : 'worker');
  }

  /** Restores the daemon's stored swarm membership. */
  restore(agent: StoredAgent): void {
    const engine = this.#engine;
    const { swarm, nodeID } = engine.membership!;
    engine.daemon.attacher = swarm.attacherFor(nodeID);
    engine.daemon.agent.restore(agent, joinOptions(swarm, nodeID, engine));
    // Earlier releases stored no swarm files on the disk.
    if (!engine.daemon.disk.hasSwarm) engine.daemon.disk.keepSwarm(swarm.isManager(nodeID) ? 'manager' : 'worker');
  }

  /** Returns the swarm whose manager listens at an address, if this machine can reach it. */
  #dial(remote: string): Swarm | undefined {
    const { cluster, name } = this.#engine;
    const other = this.#engineAt(remote);
    return other?.power === 'on' && cluster.faults.reaches(name, other.name, 'control')
      ? other.managedSwarm
      : undefined;
  }

  #engineAt(remote: string): NodeEngine | undefined {
    const { cluster } = this.#engine;
    const [name, port = String(managerPort)] = parseHostPort(remote);
    const isKnown =
      /^[\d.]+$|:/.test(name) || cluster.engines.some((engine) => [engine.name, engine.hostname].includes(name));
    const host = isKnown ? name : this.#resolved(name);
    // Dialling the NAT address reaches no other machine, because on every VirtualBox machine it leads to the machine
    // itself.
    if (host === natAddress && this.#engine.machine.hasNat) return undefined;
    const isOwn = (engine: NodeEngine) =>
      [engine.address, engine.name, engine.hostname].includes(host) || engine.hasExtraAddress(host);
    const listens = ({ remoteAddress }: NodeEngine) => remoteAddress.endsWith(`:${port}`);
    return (
      cluster.engines.find((engine) => isOwn(engine) && listens(engine)) ??
      cluster.engines.find((engine) => engine.membership && engine.remoteAddress === joinHostPort(host, port))
    );
  }

  /** Resolves a manager's host name to an address, if the engine runs in a container whose resolver knows the name. */
  #resolved(name: string): string {
    const { cluster, name: own } = this.#engine;
    const container = cluster.engines
      .flatMap(({ daemon }) => daemon.containers.list())
      .find(({ hostname }) => hostname === own);
    return container?.sandbox?.resolve(name, 'A').reply.answers[0]?.data ?? name;
  }
}

function joinOptions({ dispatcher, store }: Swarm, nodeID: string, engine: NodeEngine): JoinOptions {
  return {
    dispatcher,
    nodeID,
    // The address is read on each use, because a worker may restart with another one.
    get address() {
      return engine.swarmAddress;
    },
    network: (networkID) => store.get('network', networkID),
    precedents: (serviceID) => store.get('service', serviceID)?.Precedents,
    hasPort(protocol, port) {
      if (port === gossipPort) return protocol !== 'sctp';
      if (protocol === 'udp') return port === store.cluster?.DataPathPort;
      return protocol === 'tcp' && engine.isManager && engine.remoteAddress.endsWith(`:${port}`);
    },
  };
}

/**
 * Returns the address that a node advertises, or undefined if it is the default. An interface name stands for the
 * machine's address.
 */
function advertisedBy(
  { AdvertiseAddr = '', ListenAddr = '' }: InitRequest & JoinRequest,
  { machine: { address: own, hasNat }, daemon }: NodeEngine,
): string | undefined {
  const [given, port = parseHostPort(ListenAddr)[1] || String(managerPort)] = parseHostPort(AdvertiseAddr);
  const bridge = given === 'docker0' ? daemon.networks.find('bridge')?.subnets[0]?.gateway : undefined;
  const ofCard = bridge ?? (hasNat && given === 'eth0' ? natAddress : own);
  const address = /^[\d.]+$|:/.test(given) ? given : ofCard;
  return address === own && Number(port) === managerPort ? undefined : joinHostPort(address, port);
}

const smallestSubnet = 29;

/** Validates and trims the requested address pools. Without pools, the subnet size is ignored (ALLOC-10, recorded). */
function checkedPools({ DefaultAddrPool, SubnetSize }: InitRequest): readonly string[] | undefined {
  if (!DefaultAddrPool) return undefined;
  const size = SubnetSize || defaultSubnetSize;
  if (size > smallestSubnet) throw new EngineError(500, `subnet size is out of range: ${size}`);
  return DefaultAddrPool.map((given) => {
    const pool = given.trim();
    if (!isCidr(pool)) throw new EngineError(500, `invalid base pool ${pool}: invalid CIDR address: ${pool}`);
    if (Number(pool.split('/')[1]) > size) {
      throw new EngineError(500, `invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${size}`);
    }
    return pool;
  });
}

/** Throws for a VXLAN port outside the valid range (CTRL-43). */
function checkDataPathPort({ DataPathPort: port = 0 }: InitRequest): void {
  if (port === 0 || (port >= 1024 && port <= 49_151)) return;
  throw new EngineError(500, `Datapath port number is not in valid range (1024-49151) : ${port}`);
}
