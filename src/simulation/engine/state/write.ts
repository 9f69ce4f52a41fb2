import type { StoredContainer, StoredImage, StoredVolume } from '../../daemon';
import type { EndpointRecord, StoredFabric, StoredSandbox } from '../../network';
import type { StoredService, StoredTask } from '../../swarm/objects';
import type { SharedValueWriter } from './shared';
import type { ClusterSnapshot, MachineSnapshot, SwarmSnapshot } from './snapshot';
import { objectKinds } from './snapshot';
import type { StateRecord } from './state';

/** The maximum number of stored engine events, over all machines. A large cluster has very many. */
const mostEvents = 20_000;

/** Estimates the number of a snapshot's records, assuming a container for each task. */
export function estimateRecordCount({ cluster, swarms, machines }: ClusterSnapshot): number {
  let count = 1 + cluster.fabric.networks.length + swarms.length + 2 * machines.length;
  for (const { objects } of swarms) {
    for (const kind of objectKinds) count += objects[kind].length;
    count += objects.task.length;
  }
  return count;
}

/** Yields a snapshot's records lazily. */
export function* snapshotRecords(picture: ClusterSnapshot, sharing: SharedValueWriter): Generator<StateRecord> {
  for (const record of plainRecords(picture, sharing)) {
    yield* sharing.take();
    yield record;
  }
}

function* plainRecords(
  { cluster, swarms, machines }: ClusterSnapshot,
  sharing: SharedValueWriter,
): Generator<StateRecord> {
  const { networks, ...fabric } = cluster.fabric;
  yield { kind: 'head', ...cluster, fabric };
  for (const swarm of swarms) yield* swarmRecords(swarm, sharing);
  const events = Math.floor(mostEvents / machines.length);
  // The DNS name records come first, because the machines' endpoints refer to them.
  for (const network of networks) yield* namesRecords(network, sharing);
  for (const machine of machines) yield* machineRecords(machine(), events, sharing);
}

/** The fields of an endpoint record that describe its service. */
export type ServiceFields = Pick<
  EndpointRecord,
  'serviceName' | 'serviceID' | 'virtualIP' | 'aliases' | 'ingressPorts'
>;

/** The stored form of an endpoint record, with the service's fields as a shared value. */
export interface EndpointFields extends Omit<EndpointRecord, keyof ServiceFields | 'serviceDisabled'> {
  readonly service: number;
  readonly serviceDisabled?: boolean;
}

function endpointFields(record: EndpointRecord, sharing: SharedValueWriter): EndpointFields {
  const { serviceName, serviceID, virtualIP, aliases, ingressPorts, serviceDisabled, ...own } = record;
  const service = sharing.equal({ serviceName, serviceID, virtualIP, aliases, ingressPorts } satisfies ServiceFields);
  return { ...own, service, ...(serviceDisabled && { serviceDisabled }) };
}

/** The maximum number of names in one record, so that building it is quick. */
const mostNames = 200;

/** Yields a network's names. A large network takes several records, of which the later ones hold only entries. */
function* namesRecords(
  { entries, ...names }: StoredFabric['networks'][number],
  sharing: SharedValueWriter,
): Generator<StateRecord> {
  const { id } = names;
  let part: object[] = [];
  let own: object = names;
  for (const { versions, ...entry } of entries) {
    if (part.length === mostNames) {
      yield { kind: 'names', id, ...own, entries: part };
      part = [];
      own = {};
    }
    part.push({
      ...entry,
      versions: versions.map(({ record, written }) => ({
        ...(record && { record: endpointFields(record, sharing) }),
        written,
      })),
    });
  }
  yield { kind: 'names', id, ...own, entries: part };
}

function* swarmRecords({ state, objects }: SwarmSnapshot, sharing: SharedValueWriter): Generator<StateRecord> {
  const { number: swarm } = state;
  yield { kind: 'swarm', ...state };
  for (const kind of objectKinds) {
    if (kind === 'service') for (const service of objects.service) yield serviceRecord(service, swarm, sharing);
    else if (kind === 'task') for (const task of objects.task) yield { kind, swarm, ...taskFields(task, sharing) };
    else for (const object of objects[kind]) yield { kind, swarm, ...object };
  }
}

function serviceRecord(service: StoredService, swarm: number, sharing: SharedValueWriter): StateRecord {
  const { Spec, Endpoint } = service;
  const TaskTemplate = sharing.number(Spec.TaskTemplate);
  return { kind: 'service', swarm, ...service, Spec: { ...Spec, TaskTemplate }, Endpoint: sharing.number(Endpoint) };
}

function taskFields(task: StoredTask, sharing: SharedValueWriter) {
  const { Spec, Endpoint, ServiceAnnotations, LogDriver, NetworksAttachments } = task;
  return {
    ...task,
    Spec: sharing.number(Spec),
    ServiceAnnotations: sharing.number(ServiceAnnotations),
    ...(Endpoint && { Endpoint: sharing.number(Endpoint) }),
    ...(LogDriver && { LogDriver: sharing.number(LogDriver) }),
    ...(NetworksAttachments && {
      NetworksAttachments: NetworksAttachments.map((attachment) => ({
        ...attachment,
        Network: sharing.number(attachment.Network),
      })),
    }),
  };
}

function* machineRecords(
  picture: MachineSnapshot,
  eventsKept: number,
  sharing: SharedValueWriter,
): Generator<StateRecord> {
  const { machine, engine, ended, swarm, daemon, network } = picture;
  const { name } = machine;
  const agent = daemon.agent && {
    ...daemon.agent,
    secrets: daemon.agent.secrets.map((secret) => sharing.number(secret)),
    configs: daemon.agent.configs.map((config) => sharing.number(config)),
  };
  yield {
    kind: 'machine',
    ...machine,
    ...engine,
    ...(ended && { ended }),
    ...(swarm !== undefined && { swarm }),
    ...daemon,
    ...(agent && { agent }),
    events: daemon.events
      .slice(-eventsKept)
      .map(({ shared, ...event }) => ({ ...event, attributes: sharing.equal(shared) })),
    network: {
      ...network,
      networks: network.networks.map((entry) => ({ ...entry, network: sharing.equal(entry.network) })),
      overlays: network.overlays.map((overlay) => ({ ...overlay, network: sharing.number(overlay.network) })),
    },
  };
  for (const image of picture.images) yield { kind: 'image', machine: name, ...imageFields(image, sharing) };
  for (const image of picture.removedImages)
    yield { kind: 'image', machine: name, removed: true, ...imageFields(image, sharing) };
  for (const volume of picture.volumes) yield { kind: 'local volume', machine: name, ...volumeFields(volume, sharing) };
  for (const container of picture.containers)
    yield { kind: 'container', machine: name, ...containerFields(container, sharing) };
  for (const { Task, ...task } of picture.tasks)
    yield { kind: 'agent task', machine: name, ...task, ...(Task && { Task: taskFields(Task, sharing) }) };
}

function imageFields({ definition, commit, ...image }: StoredImage, sharing: SharedValueWriter): object {
  return {
    ...image,
    definition: sharing.withFiles(definition),
    ...(commit && { commit: { ...commit, parent: imageFields(commit.parent, sharing) } }),
  };
}

function volumeFields({ files, ...volume }: StoredVolume, sharing: SharedValueWriter): object {
  return { ...volume, files: filesFields(files, sharing) };
}

function filesFields(files: StoredVolume['files'], sharing: SharedValueWriter): object {
  const { files: texts, mounted } = files;
  if (!texts && !mounted) return files;
  const inMemory = Object.entries(mounted ?? {}).map(([target, mount]) => [target, filesFields(mount, sharing)]);
  return {
    ...files,
    ...(texts && { files: sharing.texts(texts) }),
    ...(mounted && { mounted: Object.fromEntries(inMemory) }),
  };
}

function containerFields(container: StoredContainer, sharing: SharedValueWriter): object {
  const { Image, Name, TaskID, Sandbox, Files, Logs } = container;
  return {
    ...container,
    // The name of a task's container is derived from the task, so it isn't stored.
    Name: TaskID === undefined ? Name : undefined,
    Image: sharing.number(Image),
    ...(Sandbox && { Sandbox: sandboxFields(Sandbox, container, sharing) }),
    ...(Files && { Files: filesFields(Files, sharing) }),
    ...(Logs && { Logs: Logs.map(({ time, stream, text }) => [time, stream, logText(text, sharing)]) }),
  };
}

/** Deduplicates medium-sized log texts, because servers print the same lines when they start. */
function logText(text: string, sharing: SharedValueWriter): unknown {
  return text.length > 40 && text.length < 4_096 ? sharing.number(text) : sharing.text(text);
}

function sandboxFields(
  { options, ...sandbox }: StoredSandbox,
  container: StoredContainer,
  sharing: SharedValueWriter,
): object {
  const { containerID: _, containerName, service, ...rest } = options;
  return {
    ...sandbox,
    options: {
      ...rest,
      ...(containerName !== container.Name && { containerName }),
      ...(service && { service: sharing.number(service) }),
    },
  };
}
