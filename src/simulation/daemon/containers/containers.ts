import type { Architecture, EngineLookup, HostConfig, Profile } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { mtuOf } from '../../network/controller/endpoint';
import type { Micros, Random } from '../../runtime';
import { millisecond, second } from '../../runtime';
import type { HttpOutcome, HttpRequest, Program } from '../../unix';
import type { Ping } from '../../unix/capture';
import type { FileSystem } from '../../unix/files/file-system';
import type { Link } from '../../unix/machine';
import type { Echo } from '../../unix/process';
import { bridgeName, machineLinks } from '../../unix/programs/network/machine-links';
import { asDaemonError } from '../errors';
import type { Container } from './container';
import { ContainerTable } from './container-table';
import type { ContainerContext } from './context';
import type { CreateRequest } from './create';
import { makeContainer } from './create';
import { createContainerFileSystem } from './files/container-files';
import { emitVolumeEvents, emptyUnusedTmpfs } from './files/volume-events';
import { watchHealth } from './health-checks';
import { checkName } from './names';
import { NodePorts } from './network/node-ports';
import { Traffic } from './network/traffic';
import { endGuestServers } from './processes/background-server';
import { thaw } from './processes/freezer';
import { deliverSignal, exitWhenStopped, signalNumber, stopSignal } from './processes/signals';
import { outerPid } from './processes/top';
import { restartLater, restartsByPolicy, restartsWithEngine } from './restart-policy';
import type { StartHost } from './start';
import { networkingError, resumeContainer, startContainer } from './start';
import type { StoredContainer } from './stored-container';
import { updateContainer } from './update';

/** The next PID and the next automatically published ports. */
export interface Counters {
  readonly nextPid: number;
  readonly nextPort: number;
  /** The next UDP port. Absent in swarms that earlier releases saved, where it equals `nextPort`. */
  readonly nextUdpPort?: number;
}

/** The callback of an operation that takes virtual time. `error` is undefined on success. */
export type Done = (error?: DaemonError) => void;

const noAddresses: ReadonlyMap<string, string> = new Map();

/** Manages the containers of one node from creation to removal (API-40 to API-42, ORCH-113 to ORCH-123). */
export class Containers implements StartHost {
  /** Containers in the middle of `docker restart`, which must not be auto-removed. */
  readonly #restarting = new Set<Container>();
  /** Containers that are being stopped, whose exit emits a `stop` event. */
  readonly #stopping = new Set<Container>();
  /** Containers that are starting, with the callbacks that wait for the start. */
  readonly #starting = new Map<Container, (() => void)[]>();
  readonly #table = new ContainerTable();
  readonly #random: Random;
  readonly #traffic: Traffic;
  readonly ports: NodePorts;
  #nextPid = 1_200;
  /** False while the machine is off. */
  powered = true;

  constructor(private readonly context: ContainerContext) {
    this.#random = context.random;
    this.#traffic = new Traffic(context, () => this.list());
    this.ports = new NodePorts(context.random, context);
  }

  get sim() {
    return this.context.sim;
  }

  changing(): void {
    this.context.changing();
  }

  get architecture(): Architecture {
    return this.context.architecture;
  }

  /**
   * Returns the `docker` command for use inside a container. The command runs outside the simulation, which has no CLI
   * of its own. `within` is true if the container runs its own engine.
   */
  dockerIn(container: Container, within: boolean, way?: EngineLookup): Program {
    const { hostname, wire } = this.context;
    return wire.remoteCommands.program(container.id, within ? wire.engineWithin(container, hostname) : hostname, way);
  }

  get machineName(): string {
    return this.context.machineName;
  }

  links(): readonly Link[] {
    const { hostname, networks, wire, hasNat } = this.context;
    const bridges = networks
      .list()
      .filter(({ driver, subnets }) => driver === 'bridge' && subnets.length > 0)
      .map(({ id, name, options, subnets: [first] }) => ({
        name: bridgeName(id, name, options),
        mtu: mtuOf({ scope: 'local', options, encrypted: false }),
        address: first!.subnet.replace(/^[^/]+/, first!.gateway),
        isIdle: Object.keys(networks.endpoints(id)).length === 0,
      }));
    return machineLinks(wire.addressOf(hostname) ?? '127.0.0.1', bridges, hasNat);
  }

  get cpus(): number {
    return this.context.cpus;
  }

  get memory(): number {
    return this.context.memory;
  }

  get profile(): Profile {
    return this.context.profile;
  }

  get size(): number {
    return this.#table.size;
  }

  /** Returns the containers, newest first. */
  list(): Container[] {
    return [...this.#table.values()].reverse();
  }

  find(reference: string): Container | undefined {
    return this.#table.find(reference);
  }

  /** Finds a container, or throws 404 `No such container: x` (API-41). */
  get(reference: string): Container {
    return this.#table.get(reference);
  }

  get counters(): Counters {
    return { nextPid: this.#nextPid, nextPort: this.ports.next, nextUdpPort: this.ports.nextUdp };
  }

  restoreCounters({ nextPid, nextPort, nextUdpPort = nextPort }: Counters): void {
    this.#nextPid = nextPid;
    this.ports.next = nextPort;
    this.ports.nextUdp = nextUdpPort;
  }

  /** Adds a stored container with its ports, sandbox and files. `resumeContainer` restarts its activity later. */
  restore(stored: StoredContainer, container: Container): void {
    this.#table.add(container);
    container.home = this.#traffic;
    this.ports.restore(container);
    if (stored.Sandbox) this.context.networking.restore(container, stored.Sandbox);
    if (stored.Files) {
      this.filesOf(container).restore(stored.Files);
    }
  }

  /** Resumes a stored container's process, health checks and restarts, once all containers are restored. */
  resume(stored: StoredContainer, container: Container): void {
    if (stored.Joined) {
      const other = this.find(stored.Joined.id);
      container.joined = other ?? stored.Joined;
      if (!stored.Sandbox) container.sandbox = other?.sandbox;
    }
    const runs = container.status === 'running' || container.status === 'paused';
    if (runs && container.heldExit === undefined && this.powered)
      resumeContainer(container, stored.Server, this.context, this);
    if (stored.Health) {
      const tell = (source: Container, action: string) => this.emit(source, action);
      watchHealth(container, this.context, this, tell, stored.Health);
      if (container.status !== 'running' || !this.powered) container.health?.stop();
    }
    if (container.status === 'restarting' && this.powered) this.#restartLater(container);
  }

  /** Creates a container at once. Throws for a missing image or command, a taken name, or invalid mounts. */
  create(request: CreateRequest): Container {
    const container = makeContainer(request, this.#table, this.context);
    container.architecture = request.architecture;
    this.#table.add(container);
    container.home = this.#traffic;
    this.emit(container, 'create');
    return container;
  }

  isStarting(container: Container): boolean {
    return this.#starting.has(container);
  }

  onceStarted(container: Container, next: () => void): void {
    this.#starting.get(container)?.push(next);
  }

  /** Starts a container after 150 to 400 ms of virtual time. Throws at once if its state forbids that. */
  start(container: Container, told: Done): void {
    if (container.status === 'paused')
      throw new DaemonError('conflict', 'cannot start a paused container, try unpause instead');
    if (container.status === 'running') throw new DaemonError('not modified', 'container already started');
    container.stoppedByHand = false;
    container.restartCount = 0;
    this.#starting.set(container, []);
    const done: Done = (error) => {
      const waiting = this.#starting.get(container) ?? [];
      this.#starting.delete(container);
      told(error);
      for (const next of waiting) next();
    };
    this.context.work(this.#random.integer(150, 400) * millisecond, () => {
      if (!this.#table.has(container.id)) {
        done(new DaemonError('not found', `No such container: ${container.id}`));
        return;
      }
      if (container.status === 'running') {
        done();
        return;
      }
      this.context.withAttachments(container, (error, addresses) => {
        if (error) {
          this.#removeAfterFailedStart(container);
          done(networkingError(error, this.context.profile));
          return;
        }
        try {
          this.startNow(container, addresses);
        } catch (thrown) {
          this.#removeAfterFailedStart(container);
          done(asDaemonError(thrown));
          return;
        }
        done();
      });
    });
  }

  /** Auto-removes a container that failed to start, since its client waits for the removal. */
  #removeAfterFailedStart(container: Container): void {
    if (container.hostConfig.AutoRemove) this.#destroy(container, true);
  }

  /** Starts a container without delay. On failure it throws and leaves the container stopped. */
  startNow(container: Container, addresses: ReadonlyMap<string, string> = noAddresses): void {
    try {
      startContainer(container, addresses, this.context, this);
    } catch (thrown) {
      const error = asDaemonError(thrown);
      container.error = error.message;
      container.exitCode = container.exitCode || 128;
      this.ports.close(container);
      this.context.networking.close(container);
      throw error;
    }
  }

  ended(container: Container, exitCode: number): void {
    if (container.status === 'paused') {
      container.heldExit = exitCode;
      return;
    }
    if (container.status !== 'running') return;
    container.exitCode = exitCode;
    // Decide before notifying listeners: a listener may start the container at once, which isn't a restart by policy.
    const again = restartsByPolicy(container);
    this.#markExited(container, exitCode);
    if (again) {
      this.#restartLater(container);
      container.restartCount++;
      return;
    }
    if (container.hostConfig.AutoRemove && !this.#restarting.has(container)) this.#destroy(container, true);
  }

  #markExited(container: Container, exitCode: number): void {
    endGuestServers(container, exitCode === 0);
    container.running = undefined;
    container.status = 'exited';
    container.exitCode = exitCode;
    container.pid = 0;
    container.finishedAt = this.sim.now;
    container.health?.stop();
    if (container.oomKilled) this.emit(container, 'oom');
    const { endIsToldLast } = this.context.profile;
    if (!endIsToldLast) this.emit(container, 'die', { exitCode: String(exitCode) });
    this.ports.close(container);
    this.context.networking.close(container);
    emitVolumeEvents(container, 'unmount', this.context.events);
    emptyUnusedTmpfs(container, (id) => this.#table.get(id));
    if (this.#stopping.delete(container)) this.emit(container, 'stop');
    if (endIsToldLast) {
      const execDuration = String(Math.floor((container.finishedAt - container.startedAt) / second));
      this.emit(container, 'die', { exitCode: String(exitCode), execDuration });
    }
    this.context.detachAll(container);
    this.context.endExecs(container);
    if (container.task) this.context.taskExited(container);
    container.notifyExit();
  }

  #restartLater(container: Container): void {
    restartLater(container, this.context, (addresses) => this.startNow(container, addresses));
  }

  /** Throws 400 for an unknown signal, on engine versions that validate the signal before anything else. */
  checkSignal(signal: string): void {
    if (this.context.profile.readsSignalFirst && signalNumber(signal) === undefined && !/^\d*[1-9]\d*$/.test(signal))
      throw new DaemonError('invalid', `Invalid signal: ${signal}`);
  }

  /**
   * Sends a signal (API-42). Throws 409 if the container isn't running. `reference` is the client's name for the
   * container.
   */
  kill(container: Container, signal: string, reference = container.id): void {
    this.checkSignal(signal);
    const number = signalNumber(signal);
    const { oldWords, ownFaults } = this.context.profile;
    const refuse = (kind: 'invalid' | 'conflict' | 'system', why: string) =>
      new DaemonError(kind, `${oldWords ? 'Cannot' : 'cannot'} kill container: ${reference}: ${why}`);
    if (number === undefined) {
      const the = oldWords ? 'The' : 'the';
      throw refuse(
        ownFaults ? 'system' : 'invalid',
        /^\d*[1-9]\d*$/.test(signal)
          ? `${the} linux daemon does not support signal ${signal}`
          : `invalid signal: ${signal}`,
      );
    }
    if (!container.isUp || container.status === 'restarting') {
      throw refuse('conflict', `${oldWords ? 'Container' : 'container'} ${container.id} is not running`);
    }
    if (number === 9) container.stoppedByHand = true;
    this.#signal(container, number);
    if (container.status !== 'paused') return;
    if (number === 9) this.#continuePaused(container);
    else this.#resumeSoon(container);
  }

  /** Unpauses a container after a moment, so that its process receives a pending signal. */
  #resumeSoon(container: Container): void {
    this.context.after(10 * millisecond, () => {
      if (container.status === 'paused') this.unpause(container);
    });
  }

  #signal(container: Container, number: number): void {
    this.emit(container, 'kill', { signal: String(number) });
    deliverSignal(container, number, this.context);
  }

  /**
   * Sends the stop signal, then KILL after the grace period (ORCH-120), and calls `done` on exit. `timeout` is in
   * microseconds, and defaults to the container's own or 10 s.
   */
  stop(container: Container, timeout: Micros | undefined, done: Done, byHand = true, signal?: number): void {
    if (byHand) container.stoppedByHand = true;
    if (container.status === 'restarting') {
      container.status = 'exited';
      done();
      return;
    }
    if (!container.isUp) throw new DaemonError('not modified', 'container already stopped');
    const grace =
      timeout ?? (container.given.StopTimeout === undefined ? 10 * second : container.given.StopTimeout * second);
    // Even with a zero grace period, wait 5 ms, so that a process which exits at once isn't killed.
    const killing = this.context.after(Math.max(grace, 5 * millisecond), () => {
      if (container.isUp) this.#signal(container, 9);
    });
    this.#stopping.add(container);
    container.onceExited(() => {
      killing.cancel();
      done();
    });
    this.#signal(container, signal ?? stopSignal(container));
    if (container.status === 'paused') this.#resumeSoon(container);
  }

  restart(container: Container, timeout: Micros | undefined, done: Done, signal?: number): void {
    this.#restarting.add(container);
    const again = () => {
      this.start(container, (error) => {
        this.#restarting.delete(container);
        if (!error) this.emit(container, 'restart');
        done(error);
      });
    };
    if (container.status === 'running' || container.status === 'paused') {
      this.stop(container, timeout, again, true, signal);
      return;
    }
    again();
  }

  crash(container: Container, exitCode: number): void {
    container.running?.end(exitCode);
  }

  pause(container: Container): void {
    if (container.status === 'paused') throw new DaemonError('conflict', `Container ${container.id} is already paused`);
    if (container.status !== 'running') {
      const start = this.context.profile.oldWords ? 'Container' : 'container';
      throw new DaemonError('conflict', `${start} ${container.id} is not running`);
    }
    container.status = 'paused';
    container.health?.stop();
    this.emit(container, 'pause');
  }

  unpause(container: Container): void {
    if (container.status !== 'paused') throw new DaemonError('system', `Container ${container.id} is not paused`);
    this.emit(container, 'unpause');
    this.#continuePaused(container);
  }

  #continuePaused(container: Container): void {
    container.status = 'running';
    container.health?.resume();
    const held = container.heldExit;
    container.heldExit = undefined;
    if (held !== undefined) this.ended(container, held);
    thaw(container);
  }

  rename(container: Container, name: string): void {
    if (name === '') throw new DaemonError('invalid', 'Neither old nor new names may be empty');
    const fresh = name.replace(/^\//, '');
    if (fresh === container.name)
      throw new DaemonError('invalid', 'Renaming a container with the same name as its current name');
    try {
      checkName(`/${fresh}`);
      this.#table.checkFree(fresh);
    } catch (error) {
      const { kind, message } = asDaemonError(error);
      throw new DaemonError(kind, `Error when allocating new name: ${message}`);
    }
    const old = container.name;
    if (!container.joined) container.sandbox?.rename(fresh);
    this.#table.rename(container, fresh);
    this.emit(container, 'rename', { oldName: `/${old}` });
  }

  /** Changes a container's limits and restart policy. Throws 400 or 409. */
  update(container: Container, change: HostConfig): void {
    const { profile, cpus } = this.context;
    updateContainer(container, change, { profile, cpus });
    this.emit(container, 'update');
  }

  /**
   * Removes a container and then calls `done`. With `force`, a running container is killed first. `reference` is the
   * client's name for it.
   */
  remove(
    container: Container,
    options: { readonly force: boolean; readonly volumes: boolean },
    done: Done,
    reference = container.name,
  ): void {
    if (container.isUp) {
      if (!options.force) {
        throw new DaemonError(
          'conflict',
          this.context.profile.oldWords ? oldRemoveRefusal(container) : removeRefusal(container, reference),
        );
      }
      container.stoppedByHand = true;
      if (container.status !== 'restarting') {
        container.onceExited(() => {
          // An auto-removed container is already gone.
          if (this.#table.has(container.id)) this.#destroy(container, options.volumes);
          done();
        });
        this.#signal(container, 9);
        if (container.status === 'paused') this.unpause(container);
        return;
      }
    }
    this.#destroy(container, options.volumes);
    done();
  }

  #destroy(container: Container, anonymousVolumes: boolean): void {
    if (!this.#table.delete(container)) return;
    container.status = 'removing';
    for (const { volume, anonymous } of container.mounts) {
      volume?.users.delete(container.id);
      if (volume && anonymousVolumes && anonymous && volume.users.size === 0)
        this.context.volumes.remove(volume.name, true);
    }
    this.context.unhealthy.delete(container.id);
    this.context.detachAll(container);
    this.emit(container, 'destroy');
    container.notifyRemoval();
  }

  /**
   * Ends all containers without emitting events, as a power cut does. `asked` is true if the engine first sent them
   * their stop signal. Servers save their data if `asked` or `isOrderly` is true.
   */
  powerCut(asked: boolean, isOrderly: boolean): void {
    this.powered = false;
    this.#starting.clear();
    for (const container of this.#table.values()) {
      if (container.isUp) container.heldExit = asked ? exitWhenStopped(container) : 255;
      endGuestServers(container, asked || isOrderly);
      container.running?.vanish();
      container.health?.stop();
      this.context.endExecs(container);
    }
  }

  /** After a power cut, marks running containers as exited and restarts those with a restart policy. */
  powerBack(): void {
    this.powered = true;
    for (const container of [...this.#table.values()]) {
      const { isUp } = container;
      if (isUp) {
        container.status = 'running';
        this.#markExited(container, container.heldExit ?? 255);
      }
      if (restartsWithEngine(container)) {
        container.stoppedByHand = false;
        this.#restartLater(container);
      } else if (isUp && container.hostConfig.AutoRemove) this.#destroy(container, true);
    }
  }

  filesOf(container: Container): FileSystem {
    container.files ??= createContainerFileSystem(container, this.context);
    return container.files;
  }

  http(container: Container, host: string, port: number, request: HttpRequest): HttpOutcome {
    return this.#traffic.http(container, host, port, request);
  }

  onMachine(port: number): Container | undefined {
    return this.#traffic.onMachine(port);
  }

  /** Sends an HTTP request to a node's address, from the node with the host name `from` or from outside the cluster. */
  httpToNode(host: string, port: number, request: HttpRequest, from?: string): HttpOutcome {
    return from === this.context.hostname
      ? this.#traffic.fromHost(host, port, request)
      : this.#traffic.toNode(host, port, request, from, request.client);
  }

  trouble(container: Container): string | undefined {
    return this.#traffic.trouble(container);
  }

  echo(container: Container, address: string, ping?: Ping): Echo {
    return this.#traffic.echo(container, address, ping);
  }

  /** Delivers a signal that was sent to the main process from inside its container. SIGKILL and SIGSTOP are ignored. */
  signalFirst(container: Container, number: number): void {
    if (number !== 9 && number !== 19) deliverSignal(container, number, this.context);
  }

  /**
   * Signals a process from the host by its host PID. The engine doesn't notice: it emits no `kill` event and restarts
   * as usual.
   */
  signalFromMachine(container: Container, pid: number, number: number): void {
    const other = container.processes?.list().find((entry) => entry.pid > 1 && outerPid(container, entry.pid) === pid);
    if (other) other.signal(number);
    // The container's shim process forwards no signals, but SIGKILL to the shim kills the container.
    else if (pid >= container.pid || number === 9) deliverSignal(container, number, this.context);
  }

  takePid(): number {
    const pid = this.#nextPid;
    // Skip some host PIDs, leaving room for the container's shim and first child processes.
    this.#nextPid += this.#random.integer(64, 123);
    return pid;
  }

  nextPid(): number {
    this.#nextPid += this.#random.integer(1, 20);
    return this.#nextPid;
  }

  emit(container: Container, action: string, own?: Readonly<Record<string, string>>): void {
    this.context.events.emit('container', action, container.id, container.attributes, own);
  }
}

function removeRefusal({ status }: Container, reference: string): string {
  const why =
    status === 'paused'
      ? 'container is paused and must be unpaused first'
      : `container is ${status}: stop the container before removing or force remove`;
  return `cannot remove container ${JSON.stringify(reference)}: ${why}`;
}

function oldRemoveRefusal({ id, status }: Container): string {
  const first = status === 'paused' ? 'Unpause and then stop' : 'Stop';
  return `You cannot remove a ${status} container ${id}. ${first} the container before attempting removal or force remove`;
}
