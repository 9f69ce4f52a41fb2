import type { Container, Daemon } from '../../daemon';
import { settingsFile } from '../../daemon/engine-settings';
import { imageContents } from '../../daemon/images/contents';
import { cidrsOverlap } from '../../network/ipam/ipam';
import type { Cluster } from '../cluster';
import { EngineError } from '../http';
import type { NodeEngine } from './node-engine';

/** The folders in which a simulated machine has its own files, so that mounts must not cover them. */
const engineFolders = /^\/(?:$|etc(?:$|\/(?:docker|host))|var(?:$|\/lib$|\/lib\/docker|\/run)|run\b)/;

const idFile = '/var/lib/docker/engine-id';
/** This file marks a machine whose container was removed while a named volume keeps its engine's data. */
const keptMark = '/run/docker/kept';
const isKept = (engine: NodeEngine): boolean =>
  engine.power === 'off' && engine.peek(({ disk }) => disk.files.exists(keptMark));

/**
 * Returns true if a machine can change its address. A manager of several nodes can't, because they know it by its
 * address. A worker is known by its certificate.
 */
const mayMove = ({ membership }: NodeEngine): boolean =>
  !membership?.swarm.isManager(membership.nodeID) || [...membership.swarm.store.all('node')].length < 2;

const hasEngine = ({ definition, extraTools, hostConfig }: Container): boolean =>
  imageContents(definition).tools.has('dockerd') ||
  Boolean(extraTools?.has('dockerd') || (definition.anyTool && hostConfig.Privileged));

/** Returns the ID of the outer daemon's network whose subnet contains an inner machine's address. */
const networkContaining = ({ address }: NodeEngine, { networks }: Daemon): string | undefined =>
  networks.list().find(({ subnets }) => subnets.some(({ subnet }) => cidrsOverlap(subnet, `${address}/32`)))?.id;

/**
 * Returns true if a machine could be the inner machine of one of the daemon's containers. It can't if it has the
 * daemon's own host name or a default machine address.
 */
const mayBeWithin = ({ name, address }: NodeEngine, { hostname }: Daemon): boolean =>
  name !== hostname && !address.startsWith('192.168.99.');

/** Makes a container's mounts visible on the disk of its inner machine. */
function showFolders(machine: NodeEngine, container: Container, daemon: Daemon): void {
  for (const { target } of container.mounts)
    if (!engineFolders.test(target)) machine.daemon.disk.showFolder(target, daemon.containers.filesOf(container));
}

/** Copies the dockerd flags and settings of a container to its new inner machine. */
function configure({ daemon: { disk } }: NodeEngine, { argv }: Container, settings: string | undefined): void {
  if (argv.some((word) => word.startsWith('--')))
    disk.files.write('/etc/default/docker', `DOCKER_OPTS="${argv.slice(1).join(' ')}"\n`);
  if (settings !== undefined) disk.files.write(settingsFile, settings);
}

/**
 * Manages engines inside containers, as in `docker:dind`. Each is a simulated machine with its container's name and
 * address, created by the first request to it. It runs while the container runs, and is cut off while the container is
 * paused or disconnected. A new container with the same name and volume gets the same machine. If that machine manages
 * several nodes, the container must also have the same address.
 */
export class InnerEngines {
  readonly #followed = new WeakSet<Container>();

  constructor(private readonly cluster: Cluster) {}

  /**
   * Returns the name of a container's inner machine, which is created if needed. Throws EngineError if its name or
   * address is taken.
   */
  machineOf(container: Container, daemon: Daemon): string {
    const { hostname, sandbox } = container;
    const { cluster } = this;
    const address = sandbox?.endpoints[0]?.address.split('/')[0];
    const files = daemon.containers.filesOf(container);
    const own = cluster.engines.find(
      (engine) =>
        engine.name === hostname &&
        isKept(engine) &&
        files.read(idFile) === engine.engineId &&
        (engine.address === address || mayMove(engine)),
    );
    for (const kept of cluster.engines.filter((other) => other !== own && isKept(other)))
      if (kept.name === hostname || (kept.address === address && !(own && mayMove(kept))))
        cluster.removeMachine(kept.name);
    if (own && address !== undefined && own.address !== address) {
      const other = cluster.engines.find((engine) => engine.address === address);
      if (other && !isKept(other)) throw new EngineError(409, `there is a node at ${address} already`);
      // Swap the machines' addresses, because containers that restart in another order get each other's addresses.
      cluster.moveMachines([[own, address], ...(other ? [[other, own.address] as const] : [])]);
    }
    own?.daemon.disk.files.remove(keptMark);
    const known = cluster.engines.find(({ name }) => name === hostname);
    if (!known) cluster.addMachine({ name: hostname, join: false, ...(address !== undefined && { address }) });
    else if (known.power === 'off') cluster.powerOn(hostname);
    const machine = cluster.machine(hostname);
    // Show the container's mounts only on its own inner machine, not on an outer machine that merely has the same name.
    if (machine.address === address) showFolders(machine, container, daemon);
    if (!known) configure(machine, container, files.read(settingsFile));
    if (!this.#followed.has(container)) this.#follow(machine, container, daemon, sandbox?.endpoints[0]?.networkID);
    return hostname;
  }

  /** Reconnects a restored daemon's containers and volumes to their inner machines. */
  restore(daemon: Daemon): void {
    const { cluster } = this;
    for (const container of daemon.containers.list()) {
      if (!container.files || container.startedAt === 0 || !hasEngine(container)) continue;
      const { hostname, isUp, status } = container;
      const machine = cluster.engines.find((engine) => engine.name === hostname && mayBeWithin(engine, daemon));
      const network = machine && networkContaining(machine, daemon);
      // Accept a stopped container even if its network is missing, because a node removes an overlay together with its
      // last container.
      if (!machine || !(network ?? (!isUp && machine.power === 'off'))) continue;
      showFolders(machine, container, daemon);
      this.#follow(machine, container, daemon, network);
      // Pause or stop the inner machine now if it missed its container's pause or exit, as happens in swarms that
      // earlier releases stored.
      if (machine.power === 'on' && status !== 'running')
        cluster.sim.after(0, () => {
          if (container.status === 'paused') this.#cut(hostname, true);
          else if (container.status === 'exited' && !this.#hasRunning(daemon, hostname)) cluster.powerOff(hostname);
        });
    }
    for (const { files } of daemon.volumes.list()) {
      const id = files.read('/engine-id');
      const machine = id && cluster.engines.find(({ engineId }) => engineId === id);
      if (machine && isKept(machine)) this.#awaitNext(machine, daemon);
    }
  }

  #hasRunning({ containers }: Daemon, hostname: string): boolean {
    return containers.list().some((container) => container.isUp && container.hostname === hostname);
  }

  /** Makes a machine start, pause and stop with its container, which reaches other machines over `network`. */
  #follow(machine: NodeEngine, container: Container, daemon: Daemon, network: string | undefined): void {
    const { cluster } = this;
    const { name } = machine;
    this.#followed.add(container);
    const data = container.mounts.find(({ target }) => target === '/var/lib/docker')?.volume;
    const lasts = data !== undefined && !/^[0-9a-f]{64}$/.test(data.name);
    if (lasts) daemon.containers.filesOf(container).write(idFile, machine.engineId);
    const away = new Set<string>(container.status === 'paused' ? ['pause'] : []);
    if (network && container.sandbox?.endpoints.every(({ networkID }) => networkID !== network)) away.add('network');
    const part = (cause: string, isAway: boolean): void => {
      if (isAway) away.add(cause);
      else if (!away.delete(cause)) return;
      this.#cut(name, away.size > 0);
    };
    const stop = daemon.events.subscribe(({ Type, Action, Actor }) => {
      if (Type === 'network' && Actor.ID === network && Actor.Attributes.container === container.id)
        part('network', Action === 'disconnect' && container.isUp);
      if (Type !== 'container' || Actor.ID !== container.id) return;
      // Stop following the container if its inner machine was removed, by the user or by another container of the same
      // name.
      if (!cluster.engines.some((engine) => engine.name === name)) {
        stop();
        this.#followed.delete(container);
        return;
      }
      if (/^(?:pause|unpause|die)$/.test(Action)) part('pause', Action === 'pause');
      if (Action === 'die') {
        part('network', false);
        // An engine that shuts down gracefully stops its containers first.
        if (container.exitCode !== 137) cluster.powerOff(name, 'stopped');
        cluster.powerOff(name);
      } else if (Action === 'start') cluster.powerOn(name);
      else if (Action === 'destroy') {
        stop();
        if (!lasts) return cluster.removeMachine(name);
        machine.daemon.disk.files.write(keptMark, '');
        this.#awaitNext(machine, daemon);
      }
    });
  }

  /**
   * Starts a kept inner machine as soon as another container with its name starts. A machine is kept after its
   * container's removal if a volume holds its data.
   */
  #awaitNext({ name }: NodeEngine, daemon: Daemon): void {
    const stop = daemon.events.subscribe(({ Type, Action, Actor }) => {
      const next = Type === 'container' && Action === 'start' ? daemon.containers.find(Actor.ID) : undefined;
      if (next?.hostname !== name || !hasEngine(next)) return;
      stop();
      if (!this.cluster.engines.some((engine) => engine.name === name && isKept(engine))) return;
      try {
        this.machineOf(next, daemon);
      } catch (error) {
        // The container starts even if its address is taken. Its first `docker` command reports the conflict.
        if (!(error instanceof EngineError)) throw error;
      }
    });
  }

  /** Adds or removes the fault that cuts a machine off the network. */
  #cut(node: string, isCut: boolean): void {
    const { faults } = this.cluster;
    const known = faults
      .list()
      .find((fault) => fault.kind === 'cut' && fault.node === node && !fault.plane && !fault.by);
    if (isCut && !known) faults.add({ kind: 'cut', node });
    else if (!isCut && known) faults.remove(known.id);
  }
}
