import type {
  LabAddNode,
  LabAddress,
  LabContainer,
  LabDnsLookup,
  LabDnsRequest,
  LabImage,
  LabNode,
} from '../../../api';
import { hostsFilePath, vxlanPort } from '../../../api';
import { bootMark, notesFile, vagrantNameFile } from '../../../formats/paths';
import { parseReference } from '../../../formats/reference';
import { doesUnknownWork, isAboutToExit, isStarting } from '../../daemon/containers/processes/unknown-work';
import type { SandboxEndpoint } from '../../network/libnetwork';
import { timestamp } from '../../runtime';
import { uncheckedIn } from '../../runtime/unchecked';
import type { StoredTask } from '../../swarm/objects';
import type { Store } from '../../swarm/store';
import type { Cluster } from '../cluster';
import { configuredMachines } from '../config';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import { isNode } from '../journal/check';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { created, emptyOk, noContent, ok, reads, writes } from '../routes/answers';
import { lookup } from '../routes/lookup';
import { streamStoreChanges } from './changes';
import { clockRoutes, controlRoute } from './clock';
import { dockerFolderRoutes } from './docker-folder';
import { engineLog } from './engine-log';
import { findContainer } from './find-container';
import { sendLabHttpRequest } from './http';
import { machineFileRoutes } from './machine-files';
import { processRoutes } from './machine-processes';
import { packetRoute } from './packets';
import { planProgramLookup, withFinalDot } from './program-lookup';
import { remoteCommandRoutes } from './remote-commands';
import { resolverRoutes } from './resolvers';
import { storedListRoutes } from './stored-lists';
import { timelineRoutes } from './timeline';
import { nameTroubles, troublesField } from './troubles';
import { upstreamRoutes } from './upstream';

/**
 * The simulation's own routes: time, faults and explanations. Every node's engine serves them for the whole cluster.
 */
export const labRoutes: readonly NodeRoute[] = [
  ...clockRoutes,
  controlRoute('GET', '/lab/changes', streamStoreChanges),
  ...timelineRoutes,
  ...resolverRoutes,
  ...upstreamRoutes,
  reads('GET', '/lab/unchecked', ({ engine }) => ok(uncheckedIn(engine.cluster.sim))),
  ...dockerFolderRoutes,
  ...machineFileRoutes,
  ...processRoutes,
  ...storedListRoutes,
  packetRoute,
  ...remoteCommandRoutes,
  // A lookup advances the resolver's random generator, so it is journaled.
  writes('POST', '/lab/dns', dns),
  // The GET route is for polling a name: it returns the same answer, but draws no random numbers and isn't journaled.
  reads('GET', '/lab/dns', lookUp),
  // An HTTP request advances the virtual servers' round robin, so it is journaled too.
  writes('POST', '/lab/http', sendLabHttpRequest),
  reads('GET', '/lab/tasks/{id}/explain', explain),
  reads('GET', '/lab/images', ({ engine, query }) =>
    ok(query.getAll('name').map((name) => describeImage(engine, name))),
  ),
  reads('GET', '/lab/containers', ({ engine }) => ok([...containers(engine)])),
  reads('GET', '/lab/nodes', ({ engine }) => ok(showNodes(engine.cluster))),
  writes('POST', '/lab/nodes', ({ engine, json }) => {
    const wanted = json<LabAddNode>();
    if (!isNode(wanted)) throw new EngineError(400, 'a field of the machine has the wrong type');
    const added = engine.cluster.addMachine(wanted);
    return created({ ID: added.membership?.nodeID ?? '', Hostname: added.name });
  }),
  writes('POST', '/lab/nodes/{id}/power', power),
  reads('GET', '/lab/nodes/{id}/networkdb', ({ engine, params }) => {
    const { name } = engine.cluster.machine(params.id!);
    const { fabric } = engine.cluster;
    return ok({ node: name, entries: fabric.networkdb(name), failed: fabric.failed(name) });
  }),
  reads('GET', '/lab/nodes/{id}/log', ({ engine, params }) => ok(engineLog(engine.cluster.machine(params.id!)))),
  reads('GET', '/lab/interfaces', ({ engine }) => ok(engine.daemon.networks.interfaceNumbers())),
  reads('GET', '/lab/faults', ({ engine }) => ok(engine.cluster.faults.present())),
  writes('POST', '/lab/faults', ({ engine, json }) => created(engine.cluster.faults.add(json<unknown>()))),
  writes('DELETE', '/lab/faults/{id}', ({ engine, params }) => {
    engine.cluster.faults.remove(params.id!);
    return noContent;
  }),
];

function describeImage({ cluster }: NodeEngine, name: string): LabImage {
  try {
    const { unknown = false, behaviour } = cluster.registry.known(parseReference(name))?.definition ?? {};
    const lacksLog =
      !unknown && behaviour?.listens?.length && !(behaviour.logs ?? behaviour.readyLogs ?? behaviour.site);
    return { name, assumed: unknown, ...(lacksLog ? { lacksLog: true } : {}) };
  } catch {
    // An invalid image name is reported by the engine when the image is used.
    return { name, assumed: false };
  }
}

function showNodes({ config, engines }: Cluster): LabNode[] {
  const first = new Set(config.init ? configuredMachines(config).map(({ name }) => name) : []);
  return engines.map((engine) => showNode(engine, first.has(engine.name) && engine.membership?.swarm.number === 1));
}

function showNode(engine: NodeEngine, isInitial: boolean): LabNode {
  const host = engine.cluster.clusterControl?.hosts.get(engine.name);
  const ended = engine.cluster.endOf(engine.name);
  // Count the advertised address as an additional address of this machine only if no other machine has it as its own.
  const isFurther =
    engine.swarmAddress !== engine.address &&
    !engine.cluster.engines.some(({ address }) => address === engine.swarmAddress);
  const notes = engine.daemon.disk.files.read(notesFile);
  const booted = engine.daemon.disk.files.read(bootMark);
  const vagrantName = engine.daemon.disk.files.read(vagrantNameFile);
  return {
    Hostname: engine.name,
    ...(engine.hostname !== engine.name && { renamed: engine.hostname }),
    Address: engine.address,
    ...(isFurther && { advertised: engine.swarmAddress }),
    ...(engine.moreAddresses.length > 0 && { moreAddresses: engine.moreAddresses }),
    ...(notes && { notes }),
    ...(booted && { booted }),
    ...(vagrantName && { vagrantName }),
    ...(host !== undefined && { host }),
    ...(engine.membership ? { ID: engine.membership.nodeID } : {}),
    ...(engine.isManager && { isManager: true }),
    ...(engine.dataPathPort !== vxlanPort && { dataPathPort: engine.dataPathPort }),
    ...(isInitial && { isInitial }),
    ...(engine.machine.hasNat && { hasNat: true }),
    power: engine.power,
    ...(ended && { engine: ended }),
  };
}

function power({ engine, params, json }: RouteContext<NodeEngine>) {
  const { power: wanted, orderly } = json<{ power?: unknown; orderly?: unknown }>();
  const { cluster } = engine;
  const { name } = cluster.machine(params.id!);
  switch (wanted) {
    case 'off':
      cluster.powerOff(name, undefined, orderly === true);
      return emptyOk;
    case 'on':
      cluster.faults.forgetDown(name);
      cluster.powerOn(name);
      return emptyOk;
    case 'remove':
      cluster.removeMachine(name);
      return emptyOk;
    default:
      throw new EngineError(400, 'power must be off, on or remove');
  }
}

function dns({ engine, json }: RouteContext<NodeEngine>) {
  const { from, name, type = 'A', transport, asProgram } = json<LabDnsRequest>();
  if (typeof from !== 'string' || typeof name !== 'string') throw new EngineError(400, 'from and name are required');
  const asker = findContainer(engine.cluster, from);
  const sandbox = asker?.container.sandbox;
  if (!sandbox) throw new EngineError(404, `No such container: ${from}`);

  const options = { transport: transport === 'tcp' ? 'tcp' : 'udp' } as const;
  const program = asProgram === true ? planProgramLookup(asker.container, name, type) : undefined;
  // The trace is built lazily, when it is read.
  const { reply, trace } = sandbox.ask(name, type, options, program);
  const isFromHosts = reply.server === hostsFilePath;

  return ok({
    reply,
    trace,
    ...(program &&
      (isFromHosts || program.fullName !== name) && { digReply: sandbox.resolve(name, type, options).reply }),
    ...(!isFromHosts && troublesField(nameTroubles(asker, name, reply.answers.length > 0))),
  });
}

function lookUp({ engine, query }: RouteContext<NodeEngine>) {
  const from = query.get('from');
  const name = query.get('name');
  const type = query.get('type') ?? 'A';
  if (!from || name === null) throw new EngineError(400, 'from and name are required');
  const asker = findContainer(engine.cluster, from);
  const sandbox = asker?.container.sandbox;
  if (!sandbox) throw new EngineError(404, `No such container: ${from}`);

  const program = query.get('asProgram') === 'true' ? planProgramLookup(asker.container, name, type) : undefined;
  const { rcode, answers, isFromHosts } = sandbox.lookup(withFinalDot(name), type, { hosts: true, program });
  const isExplained = query.get('explain') === 'true' && !isFromHosts;
  const steadyUntil = sandbox.steadyUntil();
  return ok({
    rcode,
    answers,
    ...(isFromHosts && { server: hostsFilePath }),
    now: engine.cluster.sim.timestamp,
    ...(Number.isFinite(steadyUntil) && { steadyUntil: timestamp(steadyUntil) }),
    ...(isExplained && troublesField(nameTroubles(asker, name, answers.length > 0))),
  } satisfies LabDnsLookup);
}

function* containers(engine: NodeEngine): Iterable<LabContainer> {
  for (const node of engine.cluster.engines) {
    if (node.power === 'off') continue;
    for (const container of node.daemon.containers.list()) {
      yield {
        id: container.id,
        name: container.name,
        node: node.name,
        image: container.config.Image ?? '',
        state: container.status,
        networks: container.sandbox?.endpoints.map((endpoint) => endpoint.networkName) ?? [],
        ...(!container.task && { addresses: container.sandbox?.endpoints.flatMap(listAddresses) ?? [] }),
        ...(doesUnknownWork(container) && { unknownSince: timestamp(container.startedAt) }),
        ...(isStarting(container, engine.cluster.sim.now) && { isStarting: true }),
        ...(isAboutToExit(container) && { isPassing: true }),
      };
    }
  }
}

function listAddresses({
  networkName: network,
  address,
  gateway,
  address6,
  gateway6 = '',
}: SandboxEndpoint): LabAddress[] {
  const both = [
    { network, address, gateway },
    { network, address: address6 ?? '', gateway: gateway6 },
  ];
  return both.filter((one) => one.address !== '');
}

/** Explains the scheduler's decision for a task, or why the task hasn't reached the scheduler. */
function explain({ engine, params }: RouteContext<NodeEngine>) {
  const swarm = engine.cluster.managedSwarm(engine);
  const task = taskNamed(swarm.store, params.id!) ?? lookup(swarm.store, 'task', params.id!);
  return ok(swarm.explain(task));
}

/**
 * Finds the newest task of a slot by its name in `docker service ps`: `web.1`, or `util.<node>` for a global service.
 */
function taskNamed(store: Store, name: string): StoredTask | undefined {
  const dot = name.lastIndexOf('.');
  const service = dot < 0 ? undefined : store.named('service', name.slice(0, dot));
  if (!service) return undefined;
  const place = name.slice(dot + 1);
  const slot = /^\d+$/.test(place) ? Number(place) : undefined;
  const tasks = [...store.tasksInSlot(service.ID, slot, place).values()];
  return tasks.reduce<StoredTask | undefined>(
    (newest, task) => (newest && newest.CreatedAt >= task.CreatedAt ? newest : task),
    undefined,
  );
}
