import { messageOf } from '../../../api/errors';
import type {
  Daemon,
  LocalImage,
  StoredAgentTask,
  StoredContainer,
  StoredDaemon,
  StoredImage,
  StoredVolume,
} from '../../daemon';
import { normalizedConfiguration, restoredContainer, restoredRequest } from '../../daemon';
import type { EndpointRecord, StoredController, StoredNetworkNames, StoredSandbox } from '../../network';
import type { Session } from '../../swarm/dispatcher';
import type { ObjectKind, StoredObjects, StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import type { StoredFiles } from '../../unix/files/stored-files';
import type { StoredCluster } from '../cluster';
import { Cluster } from '../cluster';
import type { Machine, NodeEngine, StoredEngine } from '../machines/node-engine';
import type { StoredSwarm } from '../managers/swarm';
import { Swarm } from '../managers/swarm';
import type { SharedRecord, SharedValueReader } from './shared';
import { objectKinds, usualTask } from './snapshot';
import type { StateRecord } from './state';
import type { EndpointFields, ServiceFields } from './write';

type MachineRecord = Machine & StoredEngine & StoredDaemon & Pick<MachineFields, 'ended' | 'swarm' | 'network'>;
interface MachineFields {
  readonly ended?: 'stopped' | 'killed';
  readonly swarm?: number;
  readonly network: StoredController;
}

/** A record with its position in the stored state. */
interface Numbered {
  readonly number: number;
  readonly record: StateRecord | string;
}

/** Matches the start of a record line that is parsed lazily, and captures its network or machine. */
const lazyRecordPrefix =
  /^\{"kind":(?:"names","id":"([^"\\]+)"|"(?:image|local volume|container|agent task)","machine":"([^"\\]+)")/;

/** Matches the start of a line that holds an object of the managers' store. */
const storeRecordPrefix = /^\{"kind":"([a-z]+)","swarm":(\d+),/;

/** Returns an error that names an unreadable record and the reason. */
export function unreadableRecordError(number: number, record: StateRecord | string, error: unknown): Error {
  const kind = typeof record === 'string' ? /^\{"kind":"([^"]*)"/.exec(record)?.[1] : record?.kind;
  return new Error(`record ${number} (${kind ?? 'without a kind'}) can't be read: ${messageOf(error)}`);
}

/** The working state of a machine that is being restored. */
interface MachineRestore {
  readonly engine: NodeEngine;
  readonly removedImages: Map<string, LocalImage>;
  readonly tasks: Map<string, StoredAgentTask>;
  /** The actions to run once all containers are restored. */
  readonly sleeping: (() => void)[];
}

/** Rebuilds a cluster from its state records, one at a time. */
export class Restorer {
  readonly #shared: SharedValueReader;
  #head: StoredCluster | undefined;
  #cluster: Cluster | undefined;
  readonly #swarms = new Map<number, { readonly swarm: Swarm; readonly stored: StoredSwarm }>();
  /** Each machine's records, which are parsed when the machine is first used. */
  readonly #machines = new Map<string, { readonly record: MachineRecord; readonly rest: Numbered[] }>();
  /** The DNS name records, by network. */
  readonly #names = new Map<string, Numbered[]>();
  readonly #sessions = new Map<string, { readonly session: Session; readonly behind: boolean }>();
  #number = 0;

  constructor(shared: SharedValueReader) {
    this.#shared = shared;
  }

  get #known(): Cluster {
    if (!this.#cluster) throw new Error('a state begins with its head');
    return this.#cluster;
  }

  /** Adds the next record. Throws if it is invalid. */
  add(given: StateRecord | string): void {
    this.#number++;
    if (typeof given === 'string') {
      const [, network, machine] = lazyRecordPrefix.exec(given) ?? [];
      const numbered = { number: this.#number, record: given };
      if (machine !== undefined) this.#restOf(machine).push(numbered);
      if (network !== undefined) this.#addNames(network, numbered);
      if (network ?? machine) return;
      // Most records are tasks. Parsing them without the `kind` and `swarm` prefix saves a copy of each.
      const [beginning, kind, swarm] = storeRecordPrefix.exec(given) ?? [];
      if (beginning !== undefined && isOfStore(kind)) {
        this.#addObject(kind, Number(swarm), JSON.parse(`{${given.slice(beginning.length)}`));
        return;
      }
    }
    const record = typeof given === 'string' ? (JSON.parse(given) as StateRecord) : given;
    const { kind } = record;
    // Cast the record instead of copying its fields, because there are very many records.
    const fields: unknown = record;
    switch (kind) {
      case 'head':
        this.#begin(fields as StoredCluster);
        return;
      case 'shared':
        this.#shared.add(record as SharedRecord);
        return;
      case 'swarm':
        this.#addSwarm(fields as StoredSwarm);
        return;
      case 'machine':
        this.#addMachine(fields as MachineRecord);
        return;
      case 'image':
      case 'local volume':
      case 'container':
      case 'agent task':
        this.#restOf(record.machine).push({ number: this.#number, record });
        return;
      case 'names':
        this.#addNames(record.id as string, { number: this.#number, record });
        return;
      default: {
        if (!isOfStore(kind)) throw new Error('this kind is not known');
        const { kind: _, swarm, ...object } = record;
        this.#addObject(kind, swarm as number, object);
      }
    }
  }

  /**
   * Completes the restored cluster after its last record. Each step yields roughly the number of records that it
   * processed. If the machines have more than `most` records, they are restored later: in the first events, or on first
   * use.
   */
  *finish(most: number): Generator<number, Cluster> {
    const cluster = this.#known;
    for (const { swarm, stored } of this.#swarms.values()) swarm.restore(stored);
    let records = 0;
    for (const { rest } of this.#machines.values()) records += rest.length;
    const later = records > most;
    for (const [id, names] of this.#names) {
      const parts = names.map((record) => this.#namesOf(record));
      cluster.fabric.restoreNames(id, () => {
        const [first, ...others] = parts.map((part) => part());
        return { ...first!, entries: [first!, ...others].flatMap(({ entries }) => entries) };
      });
      for (const part of parts) {
        if (later) cluster.sim.after(0, part);
        else yield part().entries.length;
      }
    }
    // Resume all sessions first, because one machine may wake another, which then needs its session.
    for (const engine of cluster.engines) {
      this.#resumeSession(engine);
      yield 1;
    }
    for (const engine of cluster.engines) {
      const looked = this.#machines.get(engine.name)?.rest.length ?? 0;
      if (later) cluster.sim.after(0, () => engine.wake());
      else engine.wake();
      yield later ? 0 : looked;
    }
    cluster.faults.refresh();
    cluster.fabric.finishRestoring(this.#head!.fabric);
    return cluster;
  }

  #begin(head: StoredCluster): void {
    if (this.#cluster) throw new Error('there is a head already');
    this.#head = head;
    this.#cluster = new Cluster(head.config, head);
  }

  #addSwarm(stored: StoredSwarm): void {
    this.#swarms.set(stored.number, { stored, swarm: new Swarm(this.#known, stored.number) });
  }

  #swarm(number: number): Swarm {
    const known = this.#swarms.get(number);
    if (!known) throw new Error(`there is no swarm ${number}`);
    return known.swarm;
  }

  #addObject(kind: ObjectKind, swarm: number, object: unknown): void {
    const { store } = this.#swarm(swarm);
    if (kind === 'task') store.restore(kind, this.#task(object as StoredTask));
    else if (kind !== 'service') store.restore(kind, object as StoredObjects[typeof kind]);
    else {
      const service = object as StoredObjects['service'];
      const TaskTemplate = this.#shared.value<typeof service.Spec.TaskTemplate>(service.Spec.TaskTemplate);
      const Endpoint = this.#shared.value<typeof service.Endpoint>(service.Endpoint);
      store.restore(kind, { ...service, Spec: { ...service.Spec, TaskTemplate }, Endpoint });
    }
  }

  /** Replaces a stored task's reference numbers with the values that it shares with other tasks. */
  #task(task: { -readonly [K in keyof StoredTask]: StoredTask[K] }): StoredTask {
    const { Spec, Endpoint, ServiceAnnotations, LogDriver, NetworksAttachments } = task;
    task.Spec = this.#shared.value(Spec);
    task.ServiceAnnotations = this.#shared.value(ServiceAnnotations);
    if (Endpoint !== undefined) task.Endpoint = this.#shared.value(Endpoint);
    if (LogDriver !== undefined) task.LogDriver = this.#shared.value(LogDriver);
    if (NetworksAttachments)
      task.NetworksAttachments = NetworksAttachments.map((attachment) => ({
        ...attachment,
        Network: this.#shared.value(attachment.Network),
      }));
    return task;
  }

  #read<T>({ number, record }: Numbered, use: (record: StateRecord) => T): T {
    try {
      return use(typeof record === 'string' ? (JSON.parse(record) as StateRecord) : record);
    } catch (error) {
      throw unreadableRecordError(number, record, error);
    }
  }

  #addNames(network: string, record: Numbered): void {
    const known = this.#names.get(network);
    if (known) known.push(record);
    else this.#names.set(network, [record]);
  }

  /**
   * Returns a lazy parser for a network's names record. Only a network's first record has fields besides its entries.
   */
  #namesOf(numbered: Numbered): () => StoredNetworkNames {
    let names: StoredNetworkNames | undefined;
    return () => {
      names ??= this.#read(numbered, (record) => this.#namesIn(record as unknown as StoredNetworkNames));
      return names;
    };
  }

  #namesIn({ entries, ...names }: StoredNetworkNames): StoredNetworkNames {
    const whole = entries.map(({ versions, ...entry }) => ({
      ...entry,
      versions: versions.map(({ record, written }) => ({
        ...(record && { record: this.#endpoint(record as unknown as EndpointFields) }),
        written,
      })),
    }));
    return { ...names, entries: whole };
  }

  #endpoint({ service, serviceDisabled = false, ...own }: EndpointFields): EndpointRecord {
    // Early files in this format have the service's fields inline in each record, instead of as a shared value.
    const shared =
      service === undefined ? (own as unknown as ServiceFields) : this.#shared.value<ServiceFields>(service);
    const { serviceName, serviceID, virtualIP, aliases, ingressPorts } = shared;
    const { name, containerID, endpointIP, endpointIP6, taskAliases } = own;
    // Give all endpoint records the same object shape.
    return {
      name,
      containerID,
      serviceName,
      serviceID,
      virtualIP,
      endpointIP,
      aliases,
      taskAliases,
      ingressPorts,
      serviceDisabled,
      ...(endpointIP6 !== undefined && { endpointIP6 }),
      ...(own.staleFrom !== undefined && { staleFrom: own.staleFrom }),
    };
  }

  #restOf(machine: unknown): Numbered[] {
    const known = this.#machines.get(machine as string);
    if (!known) throw new Error(`there is no machine ${machine}`);
    return known.rest;
  }

  #addMachine(record: MachineRecord): void {
    const machine = { record, rest: [] };
    this.#machines.set(record.name, machine);
    const { ended, agent, swarm } = record;
    const cut = agent?.cut ?? false;
    const engine = this.#known.restoreMachine(machineOf(record), record, { ended, cut }, () => {
      this.#machines.delete(record.name);
      this.#fill(engine, machine);
    });
    if (swarm === undefined || !agent) return;
    engine.membership = { swarm: this.#swarm(swarm), nodeID: agent.nodeID };
  }

  /** Restores a machine's daemon from its records. */
  #fill(
    engine: NodeEngine,
    { record, rest }: { readonly record: MachineRecord; readonly rest: readonly Numbered[] },
  ): void {
    const { daemon } = engine;
    const { network, agent, ...fields } = record;
    const events = record.events.map((event) => {
      const { attributes, ...own } = event as typeof event & { readonly attributes: number };
      return { ...own, shared: this.#shared.value<typeof event.shared>(attributes) };
    });
    daemon.restore({ ...fields, events }, record.power === 'on');
    const networks: StoredController = {
      ...network,
      networks: network.networks.map((entry) => ({ ...entry, network: this.#shared.value(entry.network) })),
      overlays: network.overlays.map((overlay) => ({ ...overlay, network: this.#shared.value(overlay.network) })),
    };
    daemon.networks.restore(networks);
    if (agent && engine.membership) {
      engine.membershipManager.restore({
        ...agent,
        secrets: agent.secrets.map((secret) => this.#shared.value(secret)),
        configs: agent.configs.map((config) => this.#shared.value(config)),
      });
    }
    const filling: MachineRestore = { engine, removedImages: new Map(), tasks: new Map(), sleeping: [] };
    for (const numbered of rest) this.#read(numbered, (record) => this.#addToMachine(filling, record));
    for (const wake of filling.sleeping) wake();
    daemon.networks.finishRestoring(networks);
    this.#resumeAgent(filling);
  }

  #addToMachine(filling: MachineRestore, { kind, machine: _, ...fields }: StateRecord): void {
    const { engine, tasks } = filling;
    if (kind === 'container') this.#addContainer(filling, fields as unknown as StoredContainer);
    else if (kind === 'agent task') {
      const { Task, ...task } = fields as unknown as StoredAgentTask;
      tasks.set(task.ID, { ...task, ...(Task && { Task: this.#task({ ...Task }) }) });
    } else if (kind === 'image')
      this.#addImage(filling, fields as unknown as StoredImage & { readonly removed?: boolean });
    else {
      const volume = fields as unknown as StoredVolume;
      engine.daemon.volumes.restore({ ...volume, files: this.#files(volume.files) });
    }
  }

  #addImage(
    { engine, removedImages }: MachineRestore,
    { removed, ...fields }: StoredImage & { readonly removed?: boolean },
  ): void {
    const image = this.#image(fields);
    const { images } = engine.daemon;
    if (removed) removedImages.set(image.id, images.fromStored(image));
    else images.restore(image);
  }

  #image({ definition, commit, ...image }: StoredImage): StoredImage {
    return {
      ...image,
      definition: this.#shared.withFiles(definition),
      ...(commit && { commit: { ...commit, parent: this.#image(commit.parent) } }),
    };
  }

  #files(stored: StoredFiles): StoredFiles {
    const { files, mounted } = stored;
    if (!files && !mounted) return stored;
    const inMemory = Object.entries(mounted ?? {}).map(([target, mount]) => [target, this.#files(mount)]);
    return {
      ...stored,
      ...(files && { files: this.#shared.texts(files) }),
      ...(mounted && { mounted: Object.fromEntries(inMemory) }),
    };
  }

  #addContainer({ engine, removedImages, tasks, sleeping }: MachineRestore, fields: StoredContainer): void {
    const { daemon } = engine;
    const { agent, volumes, images } = daemon;
    const Image = this.#shared.value<string>(fields.Image);
    const image = images.find(Image) ?? removedImages.get(Image);
    if (!image) throw new Error(`its image ${Image} is not there`);
    const { Request, TaskID = '', Sandbox, Files, Logs } = fields;
    const task = Request ? undefined : engine.membership?.swarm.store.get('task', TaskID);
    if (!Request && !task) throw new Error(`its task ${TaskID} is not there`);
    const Name = task ? taskName(task) : fields.Name;
    const stored: StoredContainer = {
      ...fields,
      Image,
      Name,
      ...(Sandbox && { Sandbox: this.#sandbox(Sandbox, fields.Id, Name) }),
      ...(Files && { Files: this.#files(Files) }),
      ...(Logs && { Logs: Logs.map((chunk) => this.#chunk(chunk)) }),
    };
    const asked = task
      ? taskContainerConfig(agent.request(task), daemon)
      : restoredRequest(Request!, (name) => volumes.get(name));
    const container = restoredContainer(stored, image, asked);
    daemon.containers.restore(stored, container);
    if (container.task) {
      const { taskID } = container.task;
      const status = engine.membership?.swarm.store.get('task', taskID)?.Status;
      if (status) tasks.set(taskID, usualTask(taskID, status, container.id, container.isUp));
    }
    sleeping.push(() => {
      daemon.containers.resume(stored, container);
      daemon.execs.restore(container, stored.Execs ?? []);
    });
  }

  #sandbox({ options, ...sandbox }: StoredSandbox, containerID: string, name: string): StoredSandbox {
    const { containerName = name, service, ...rest } = options as Partial<StoredSandbox['options']>;
    const whole = {
      containerID,
      containerName,
      ...rest,
      ...(service !== undefined && { service: this.#shared.value<typeof service>(service) }),
    };
    return { ...sandbox, options: whole as StoredSandbox['options'] };
  }

  #chunk(chunk: unknown): NonNullable<StoredContainer['Logs']>[number] {
    const [time, stream, text] = chunk as [number, 'stdout' | 'stderr', unknown];
    return {
      time,
      stream,
      text: typeof text === 'number' ? this.#shared.value(text) : (this.#shared.text(text) as string),
    };
  }

  /** Restores a machine's dispatcher session, even if its agent isn't restored yet. */
  #resumeSession(engine: NodeEngine): void {
    const { name, membership } = engine;
    if (!membership) return;
    const { swarm, nodeID } = membership;
    const stored = this.#swarms.get(swarm.number)!.stored.dispatcher.sessions[nodeID];
    if (!stored || stored.closed || swarm.raft.leader === undefined) return;
    const session = swarm.dispatcher.resume(nodeID, stored, {
      assign: (assignments) => engine.daemon.agent.assign(assignments),
      nodeChanged: (node) => engine.daemon.agent.nodeChanged(node),
      sessionEnded: (reason) => engine.daemon.agent.sessionEnded(reason),
    });
    this.#sessions.set(name, { session, behind: stored.behind ?? false });
  }

  /** Restores the tasks and the session of a machine's agent. */
  #resumeAgent({ engine, tasks }: MachineRestore): void {
    const { name, address, membership, daemon } = engine;
    if (!membership) return;
    const { swarm, nodeID } = membership;
    const known = this.#sessions.get(name);
    const gone = new Set<string>();
    for (const { Task, ...stored } of tasks.values()) {
      const task = Task ?? swarm.store.get('task', stored.ID);
      if (!task) throw new Error(`task ${stored.ID} of ${name} is not there`);
      if (Task && known && !known.behind) gone.add(task.ID);
      daemon.agent.restoreTask(task, stored);
    }
    if (!daemon.powered) return;
    daemon.agent.resume(known?.session, gone);
    if (known?.behind) swarm.dispatcher.catchUp(nodeID, daemon.describe(), address);
  }
}

const isOfStore = (kind: string | undefined): kind is ObjectKind => objectKinds.includes(kind as ObjectKind);

/** Returns the configuration of a task's container, as the agent requests it. */
function taskContainerConfig(request: ReturnType<Daemon['agent']['request']>, daemon: Daemon) {
  return { ...normalizedConfiguration(request, daemon), task: request.task, mounts: noMounts };
}

const noMounts: readonly never[] = [];

/** The fields that describe a machine. A new field must be listed here. */
const machineFields: Readonly<Record<keyof Machine, true>> = {
  name: true,
  address: true,
  hasNat: true,
  nodeID: true,
  architecture: true,
  cpus: true,
  memoryBytes: true,
  labels: true,
  genericResources: true,
  csiPlugins: true,
  plugins: true,
  folders: true,
};

function machineOf(record: Machine): Machine {
  return Object.fromEntries(
    Object.entries(record).filter(([field]) => Object.hasOwn(machineFields, field)),
  ) as unknown as Machine;
}
