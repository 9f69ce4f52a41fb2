import type { EnginePlugin } from '../../../api';
import { kernelName, spansNodes } from '../../../api';
import { platformsOf } from '../../../simulation/daemon/images/processors';
import type { Constraint } from '../../../simulation/swarm/constraint';
import { parseConstraints } from '../../../simulation/swarm/constraint';
import type { ComposeConfig, ComposeService } from '../../../stack/compose/types';
import { networksOf } from '../../../stack/convert/objects';

/** A service's requirements for the machines that run it. */
export interface Demand {
  readonly constraints: readonly Constraint[];
  readonly tasks: number;
  /** The maximum number of the service's tasks on one machine. */
  readonly perMachine: number;
  /** The number of machines needed: more than one if the tasks can't share a machine. */
  readonly machines: number;
  /** The ports that each task occupies on its machine, such as `53/udp`. */
  readonly hostPorts: readonly string[];
  readonly reserves: Reserved;
  readonly plugins: readonly EnginePlugin[];
}

export interface Reserved {
  readonly cpus: number;
  readonly memory: number;
  /** Counts of generic resources, by kind. */
  readonly generic: ReadonlyMap<string, number>;
}

/** The most machines in a trial. More would be slow and show nothing new. */
const maxMachines = 50;
const ownLogDrivers = new Set(
  'awslogs fluentd gcplogs gelf journald json-file local none splunk syslog logentries'.split(' '),
);

const tasksOf = ({ deploy = {} }: ComposeService) => (deploy.mode?.startsWith('global') ? 1 : (deploy.replicas ?? 1));

/** Returns each service's requirements. Skips services with invalid constraints, which the engine rejects later. */
export function demandsOf(config: ComposeConfig): Demand[] {
  return Object.values(config.services).flatMap((service) => {
    const { constraints: written = [], max_replicas_per_node: most } = service.deploy?.placement ?? {};
    // A single-architecture image restricts placement like a constraint.
    const processors = (platformsOf(service.image ?? '') ?? []).map(kernelName);
    const constraints = [...written, ...processors.map((name) => `node.platform.arch==${name}`)];
    const tasks = tasksOf(service);
    const hostPorts = (service.ports ?? [])
      .filter(({ mode, published }) => mode === 'host' && published)
      .map(({ published, protocol }) => `${published}/${protocol || 'tcp'}`);
    const perMachine = hostPorts.length > 0 ? 1 : most || Number.POSITIVE_INFINITY;
    const machines = Math.min(maxMachines, tasks, Math.max(1, Math.ceil(tasks / perMachine)));
    try {
      const reserves = reservedByTask(service);
      const plugins = pluginsOf([service], config);
      return [
        { constraints: parseConstraints(constraints), tasks, perMachine, machines, hostPorts, reserves, plugins },
      ];
    } catch {
      return [];
    }
  });
}

function reservedByTask({ deploy }: ComposeService): Reserved {
  const { cpus, memory = 0, generic_resources: resources = [] } = deploy?.resources?.reservations ?? {};
  const generic = resources.flatMap(({ discrete_resource_spec: spec }) =>
    spec?.kind ? [[spec.kind, spec.value ?? 1] as const] : [],
  );
  return { cpus: Number(cpus) || 0, memory, generic: new Map(generic) };
}

/**
 * Reservations above these limits exceed the largest real machines. They count as mistakes, and no machine is sized for
 * them.
 */
const most = { cpus: 512, memory: 32 * 1024 ** 4 };
const isPossible = ({ cpus, memory }: { readonly cpus: number; readonly memory: number }) =>
  cpus <= most.cpus && memory <= most.memory;

/** Sums the reservations of all of a stack's tasks, so that any one machine can be sized to hold them. */
export function reservedBy({ services }: ComposeConfig): Reserved {
  let [cpus, memory, limit] = [0, 0, 0];
  const generic = new Map<string, number>();
  for (const service of Object.values(services)) {
    const tasks = tasksOf(service);
    const each = reservedByTask(service);
    // CPU limits count too, because the engine rejects a limit above the machine's CPU count.
    const ownLimit = Number(service.deploy?.resources?.limits?.cpus) || 0;
    if (isPossible({ cpus: ownLimit, memory: 0 })) limit = Math.max(limit, ownLimit);
    if (!isPossible(each)) continue;
    cpus += tasks * each.cpus;
    memory += tasks * each.memory;
    for (const [kind, value] of each.generic) generic.set(kind, (generic.get(kind) ?? 0) + tasks * value);
  }
  return { cpus: Math.max(cpus, limit), memory, generic };
}

/** Returns the volume, log and network drivers that the services need installed as plugins. */
export function pluginsOf(
  services: readonly ComposeService[],
  { volumes, networks }: Pick<ComposeConfig, 'volumes' | 'networks'>,
): readonly EnginePlugin[] {
  const joined = services.flatMap((service) =>
    networksOf(service).flatMap((name) => (networks[name]?.external ? [] : (networks[name]?.driver ?? []))),
  );
  const drivers = services.flatMap(({ volumes: mounts = [] }) =>
    mounts.flatMap(({ type, source }) => (type === 'volume' && source ? (volumes[source]?.driver ?? []) : [])),
  );
  const logs = services.flatMap(({ logging }) => logging?.driver ?? []);
  return [
    ...[...new Set(joined)]
      .filter((name) => name !== 'overlay' && spansNodes(name))
      .map((Name) => ({ Type: 'Network', Name })),
    ...[...new Set(drivers)].filter((name) => name !== 'local').map((Name) => ({ Type: 'Volume', Name })),
    ...[...new Set(logs)].filter((name) => !ownLogDrivers.has(name)).map((Name) => ({ Type: 'Log', Name })),
  ];
}
