import type { EnginePlugin } from '../../api';
import { kernelName, spansNodes } from '../../api';
import { platformsOf } from '../../daemon/images/processors';
import type { Constraint } from '../../swarm/constraint';
import { parseConstraints } from '../../swarm/constraint';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { networksOf } from '../convert/objects';

/** What one service asks of the machines that it runs on. */
export interface Demand {
  readonly constraints: readonly Constraint[];
  readonly tasks: number;
  /** How many of its tasks one machine can have. */
  readonly perMachine: number;
  /** Machines that its tasks need: more than one where they cannot share one. */
  readonly machines: number;
  /** What one task reserves. */
  readonly reserves: Reserved;
  readonly plugins: readonly EnginePlugin[];
}

/** What tasks reserve. */
export interface Reserved {
  readonly cpus: number;
  readonly memory: number;
  /** By kind. */
  readonly generic: ReadonlyMap<string, number>;
}

/** A trial with more machines takes long, and shows nothing more. */
const mostMachines = 50;
const ownLogDrivers = new Set(
  'awslogs fluentd gcplogs gelf journald json-file local none splunk syslog logentries'.split(' '),
);

const tasksOf = ({ deploy = {} }: ComposeService) => (deploy.mode?.startsWith('global') ? 1 : (deploy.replicas ?? 1));

/** What the services ask for. Constraints that cannot be read are left to the engine, which refuses them. */
export function demandsOf(config: ComposeConfig): Demand[] {
  return Object.values(config.services).flatMap((service) => {
    const { constraints: written = [], max_replicas_per_node: most } = service.deploy?.placement ?? {};
    // An image for one processor limits the nodes as a constraint does.
    const processors = (platformsOf(service.image ?? '') ?? []).map(kernelName);
    const constraints = [...written, ...processors.map((name) => `node.platform.arch==${name}`)];
    const tasks = tasksOf(service);
    const isAlone = service.ports?.some(({ mode, published }) => mode === 'host' && published);
    const perMachine = isAlone ? 1 : most || Number.POSITIVE_INFINITY;
    const machines = Math.min(mostMachines, tasks, Math.max(1, Math.ceil(tasks / perMachine)));
    try {
      const reserves = reservedByTask(service);
      const plugins = pluginsOf([service], config);
      return [{ constraints: parseConstraints(constraints), tasks, perMachine, machines, reserves, plugins }];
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

/** More than the largest machines have: who asks for that meant something else, and no machine is made for it. */
const most = { cpus: 512, memory: 32 * 1024 ** 4 };
const isPossible = ({ cpus, memory }: { readonly cpus: number; readonly memory: number }) =>
  cpus <= most.cpus && memory <= most.memory;

/** What all tasks of a stack reserve together, so that any of its machines has room for them. */
export function reservedBy({ services }: ComposeConfig): Reserved {
  let [cpus, memory, limit] = [0, 0, 0];
  const generic = new Map<string, number>();
  for (const service of Object.values(services)) {
    const tasks = tasksOf(service);
    const each = reservedByTask(service);
    // The engine refuses a limit that is above what its machine has.
    const ownLimit = Number(service.deploy?.resources?.limits?.cpus) || 0;
    if (isPossible({ cpus: ownLimit, memory: 0 })) limit = Math.max(limit, ownLimit);
    if (!isPossible(each)) continue;
    cpus += tasks * each.cpus;
    memory += tasks * each.memory;
    for (const [kind, value] of each.generic) generic.set(kind, (generic.get(kind) ?? 0) + tasks * value);
  }
  return { cpus: Math.max(cpus, limit), memory, generic };
}

/** Drivers of volumes, logs and networks that an engine has only when somebody installed them. */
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
