import type { EnginePlugin, Node, Task } from '../../../api';
import { architectureOf, assumedText } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { quoteIfNeeded } from '../../../formats/words';
import { toBase64 } from '../../../simulation/runtime/base64';
import type { ComposeConfig } from '../../../stack/compose/types';
import { networkCommand } from './assumed-networks';
import type { Demand, Reserved } from './demands';
import { demandsOf, reservedBy } from './demands';
import { fittingCluster, machineSizeFor, sizeComment } from './fitting-cluster';
import type { Machine } from './machines';
import { adaptToConstraints, commandsFor, defaultMachine, machineMeetsConstraints } from './machines';

/** An object or machine that must be added to a simulated swarm before a stack can run. */
export interface Addition {
  /** The equivalent commands for a real swarm. */
  readonly commands: readonly string[];
  add(): Promise<unknown>;
}

/**
 * Returns the additions that a simulated swarm needs to run a stack. The stack's own tasks don't count against free
 * resources.
 */
export async function missingPrerequisites(
  client: EngineClient,
  config: ComposeConfig,
  ...stacks: string[]
): Promise<Addition[]> {
  const [networks, secrets, configs, nodes, services, tasks] = await Promise.all([
    client.networks.list(),
    client.secrets.list(),
    client.configs.list(),
    client.nodes.list(),
    client.services.list(),
    client.tasks.list({ 'desired-state': ['running'] }),
  ]);
  const { view } = fittingCluster(config);
  const Data = toBase64(new TextEncoder().encode(`${assumedText}\n`));
  const own = new Set(
    services.filter(({ Spec }) => stacks.some((stack) => Spec.Name.startsWith(`${stack}_`))).map(({ ID }) => ID),
  );
  const others = tasks.filter(({ ServiceID }) => ServiceID === undefined || !own.has(ServiceID));
  return [
    ...(view.networks ?? [])
      .filter(({ Name }) => !networks.some((network) => network.Name === Name))
      .map((network) => ({
        commands: [networkCommand(network)],
        add: () => {
          const { Name, Driver, IPAM } = network;
          return client.networks.create({ Name, Driver, ...(IPAM.Config?.length ? { IPAM } : {}) });
        },
      })),
    ...(['secret', 'config'] as const).flatMap((kind) => {
      const there = new Set((kind === 'secret' ? secrets : configs).map(({ Spec }) => Spec.Name));
      const wanted = (kind === 'secret' ? view.secrets : view.configs) ?? [];
      return wanted
        .filter(({ Spec }) => !there.has(Spec.Name))
        .map(({ Spec }) => ({
          commands: [`docker ${kind} create ${quoteIfNeeded(Spec.Name)} FILE`],
          add: () => client[`${kind}s`].create({ ...Spec, Data }),
        }));
    }),
    ...machinesToChange(config, nodes, others).map((host) => ({
      commands: [
        ...commandsFor(host.machine, host.services && resourcesFor(host.services).generic),
        ...commandsForRoom(host),
      ],
      add: () => provide(client, host),
    })),
  ];
}

interface Host {
  machine: Machine;
  free: Reserved;
  readonly plugins: readonly EnginePlugin[];
  /** True if the machine is new or needs labels. */
  isChanged: boolean;
  /** The services for which a new machine is added. */
  readonly services?: Demand[];
}

/** Places each service's tasks, and returns the machines that must be labelled or added for all tasks to fit. */
function machinesToChange(config: ComposeConfig, nodes: readonly Node[], tasks: readonly Task[]): Host[] {
  const demands = demandsOf(config);
  const whole = machineSizeFor(reservedBy(config));
  const plugins = demands.flatMap((demand) => demand.plugins);
  const hosts = nodes
    .filter(({ Spec, Status }) => Spec.Availability === 'active' && Status.State === 'ready')
    .map((node) => hostOf(node, tasks));
  const names = new Set(nodes.map(({ Description }) => Description.Hostname));
  const nextFree = (): number => {
    let index = names.size;
    while (names.has(defaultMachine(index, 'worker').hostname)) index++;
    return index;
  };
  for (const demand of demands) {
    const placed = new Map<Host, number>();
    const count = (host: Host) => placed.get(host) ?? 0;
    for (let left = demand.tasks; left > 0; left--) {
      const roomy = hosts.filter((host) => count(host) < demand.perMachine && hasRoom(host, demand));
      let host = roomy
        .filter(({ machine }) => machineMeetsConstraints(machine, demand.constraints))
        .reduce<Host | undefined>(
          (best, candidate) => (best && count(best) <= count(candidate) ? best : candidate),
          undefined,
        );
      host ??= roomy.find((candidate) => {
        const better = adaptToConstraints(candidate.machine, demand.constraints);
        if (better) Object.assign(candidate, { machine: better, isChanged: true });
        return better;
      });
      if (!host) {
        const index = nextFree();
        const machine =
          adaptToConstraints(defaultMachine(index, 'worker'), demand.constraints) ??
          adaptToConstraints(defaultMachine(index, 'manager'), demand.constraints);
        // No machine can satisfy the service, so its task stays pending with the reason.
        if (!machine || names.has(machine.hostname) || hosts.length >= nodes.length + maxNewMachines) break;
        names.add(machine.hostname);
        host = { machine: { ...machine, named: true }, free: whole, plugins, isChanged: true, services: [] };
        hosts.push(host);
      }
      if (count(host) === 0) host.services?.push(demand);
      placed.set(host, count(host) + 1);
      host.free = without(host.free, demand.reserves);
    }
  }
  return hosts.filter(({ isChanged }) => isChanged);
}

/** The most machines that are added to a swarm. More would show nothing new. */
const maxNewMachines = 50;

function hostOf({ ID, Spec, Description, Status }: Node, tasks: readonly Task[]): Host {
  const { NanoCPUs = 0, MemoryBytes = 0, GenericResources = [] } = Description.Resources ?? {};
  const machine: Machine = {
    hostname: Description.Hostname ?? ID,
    role: Spec.Role,
    labels: { ...Spec.Labels },
    engineLabels: { ...Description.Engine?.Labels },
    architecture: Description.Platform?.Architecture ?? '',
    id: ID,
    ...(Status.Addr === undefined ? {} : { address: Status.Addr }),
    named: true,
    exists: true,
  };
  const reserved = tasks.flatMap(({ NodeID, Spec: task }) =>
    NodeID === ID && task.Resources?.Reservations ? [reservedIn(task.Resources.Reservations)] : [],
  );
  const all = reservedIn({ NanoCPUs, MemoryBytes, GenericResources });
  const free = reserved.reduce(without, all);
  return { machine, free, plugins: Description.Engine?.Plugins ?? [], isChanged: false };
}

function reservedIn({
  NanoCPUs = 0,
  MemoryBytes = 0,
  GenericResources,
}: NonNullable<Node['Description']['Resources']>) {
  const generic = new Map<string, number>();
  for (const resource of GenericResources ?? []) {
    const [kind, value] =
      'DiscreteResourceSpec' in resource
        ? [resource.DiscreteResourceSpec.Kind, resource.DiscreteResourceSpec.Value]
        : [resource.NamedResourceSpec.Kind, 1];
    generic.set(kind, (generic.get(kind) ?? 0) + value);
  }
  return { cpus: NanoCPUs / 1e9, memory: MemoryBytes, generic };
}

const without = (room: Reserved, taken: Reserved): Reserved => ({
  cpus: room.cpus - taken.cpus,
  memory: room.memory - taken.memory,
  generic: new Map([...room.generic].map(([kind, value]) => [kind, value - (taken.generic.get(kind) ?? 0)])),
});

const hasRoom = ({ free, plugins }: Host, { reserves, plugins: needed }: Demand): boolean =>
  free.cpus >= reserves.cpus &&
  free.memory >= reserves.memory &&
  [...reserves.generic].every(([kind, value]) => (free.generic.get(kind) ?? 0) >= value) &&
  needed.every(({ Type, Name }) =>
    plugins.some((plugin) => plugin.Type === Type && plugin.Name.replace(/:latest$/, '') === Name),
  );

/** Returns the resources and plugins that a new machine needs for all tasks of its services. */
function resourcesFor(services: readonly Demand[]) {
  const generic = new Map<string, number>();
  let [cpus, memory] = [0, 0];
  for (const { tasks, reserves } of services) {
    cpus += tasks * reserves.cpus;
    memory += tasks * reserves.memory;
    for (const [kind, value] of reserves.generic) generic.set(kind, (generic.get(kind) ?? 0) + tasks * value);
  }
  const plugins = new Map(services.flatMap(({ plugins }) => plugins.map((plugin) => [plugin.Name, plugin])));
  return { ...machineSizeFor({ cpus, memory, generic }), plugins: [...plugins.values()] };
}

function commandsForRoom({ machine: { hostname }, services }: Host): string[] {
  if (!services) return [];
  const { cpus, memory, plugins } = resourcesFor(services);
  return [
    ...sizeComment(`${hostname} has`, { cpus, memory }),
    ...plugins.map(
      ({ Name }) =>
        `ssh ${quoteIfNeeded(hostname)} docker plugin install --grant-all-permissions ${quoteIfNeeded(Name)}`,
    ),
  ];
}

async function provide(client: EngineClient, { machine, services }: Host): Promise<void> {
  const { hostname, role, labels, engineLabels, architecture, id, address } = machine;
  if (services) {
    const { cpus, memory, generic, plugins } = resourcesFor(services);
    const known = architectureOf(architecture);
    await client.lab.addNode({
      name: hostname,
      role,
      labels: engineLabels,
      ...(id === undefined ? {} : { nodeID: id }),
      ...(address === undefined ? {} : { address }),
      ...(known && { architecture: known }),
      cpus,
      memoryBytes: memory,
      genericResources: [...generic].map(([Kind, Value]) => ({ DiscreteResourceSpec: { Kind, Value } })),
      plugins,
    });
  }

  const node = (await client.nodes.list()).find(({ Description }) => Description.Hostname === hostname);
  if (node) await client.nodes.update(node.ID, node.Version.Index, { ...node.Spec, Labels: labels });
}
