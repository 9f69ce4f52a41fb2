// Builds a copy of some services on a few nodes, with only the settings that decide their connections.

import type { Config, Secret, Service, ServiceSpec } from '../../api';
import { withContainer, withTask } from '../../api/spec-edits';
import { attachmentsOf, isJob } from '../../observation/observation';
import { replicasOf } from '../../observation/slots';
import type { ClusterView } from '../../stack/checks';
import { loweredApiOf } from '../copy/api-limit';
import { findBoundFolders, findProfile } from '../copy/machines';
import type { TrialCluster } from '../copy/trial-cluster';
import type { CopySettings } from '../copy/with-copy';
import { withCopy } from '../copy/with-copy';
import type { OriginalSwarm } from './original';
import { hasOtherAliases } from './original';
import { hasMisplacedLabels } from './roles';

/** A simulated node gets slow with many volumes, so a large copy has more workers. */
const servicesPerWorker = 40;

/** Asks a copy of some of a swarm's services. The copy of a simulated swarm is exact, and has them all. */
export function withSmallCopy<Answer>(
  { host, profile, state }: CopySettings,
  swarm: OriginalSwarm,
  services: readonly Service[],
  ask: (trial: TrialCluster) => Promise<Answer>,
): Promise<Answer> {
  const cluster = state ? undefined : reduceSwarm(swarm, services);
  const machines = machinesFor(swarm.cluster, services);

  return withCopy({ host, profile, state, cluster, machines, limitsWork: true, startTimeout: 0 }, async ({ trial }) => {
    if (!state) await startServices(trial, swarm, services);
    return ask(trial);
  });
}

/** Returns the copy's machines: a manager and workers, because only a node's role changes what a proxy can see. */
function machinesFor(cluster: ClusterView, services: readonly Service[]) {
  const folders = [...new Set(findBoundFolders(services.map(({ Spec }) => Spec)))];
  const count = 1 + Math.ceil(services.length / servicesPerWorker);
  const nodes = Array.from({ length: count }, (_, index) => ({ name: `swarm-${index + 1}`, folders }));
  return {
    nodes,
    swarmProfile: findProfile(cluster),
    minApiVersion: loweredApiOf(cluster),
    managerImages: cluster.images,
  };
}

/**
 * Places a service that may mount the engine's socket, or whose containers a proxy may read through it, on a node of its
 * real role. The others fill one worker after another: related services follow each other, so that few nodes have to join each network.
 */
function constraintsOf(swarm: OriginalSwarm, service: Service, index: number): string[] {
  const { TaskTemplate, EndpointSpec } = service.Spec;
  if (TaskTemplate.ContainerSpec?.Mounts?.some(({ Type }) => Type === 'bind') || hasMisplacedLabels(service)) {
    const [task] = swarm.tasksOf(service);
    return [`node.role==${swarm.cluster.nodes?.find(({ ID }) => ID === task?.NodeID)?.Spec.Role ?? 'manager'}`];
  }

  const hasHostPort = EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode === 'host');
  return hasHostPort ? [] : [`node.hostname==swarm-${2 + Math.floor(index / servicesPerWorker)}`];
}

/** Reduces a spec to the parts that affect its connections, with one task. `index` is its position in the copy. */
function reduced(
  swarm: OriginalSwarm,
  service: Service,
  index: number,
  Networks = attachmentsOf(service),
): ServiceSpec {
  const { Name, Labels, EndpointSpec, UpdateConfig, TaskTemplate } = service.Spec;
  const tasks = swarm.tasksOf(service);
  const wanted = isJob(service) ? 1 : replicasOf(service);
  // A service with changed aliases gets two replicas, because the engine keeps an old alias only if old and new tasks
  // overlap. So does one whose containers a proxy may read side by side, because their labels can collide.
  const sharesNode = new Set(tasks.map(({ NodeID }) => NodeID)).size < tasks.length;
  const needsPair = hasOtherAliases(service) || (sharesNode && hasMisplacedLabels(service));
  const Replicas = Math.min(needsPair ? 2 : 1, service.Spec.Mode?.Global ? tasks.length || 1 : wanted);
  const Mounts = TaskTemplate.ContainerSpec!.Mounts?.map(({ VolumeOptions: _, ...mount }) => mount);
  // NONE turns the health check off. Its words stay, because they show the port of an unknown server.
  const Test = ['NONE', ...(TaskTemplate.ContainerSpec!.Healthcheck?.Test ?? [])];
  return {
    Name,
    Labels,
    Mode: { Replicated: { Replicas } },
    UpdateConfig: { Parallelism: UpdateConfig?.Parallelism ?? 1, Order: UpdateConfig?.Order },
    EndpointSpec: { ...EndpointSpec, Ports: service.Endpoint?.Ports ?? EndpointSpec?.Ports },
    TaskTemplate: {
      ContainerSpec: { ...TaskTemplate.ContainerSpec!, Mounts, Healthcheck: { Test } },
      Networks,
      Placement: { Constraints: constraintsOf(swarm, service, index) },
    },
  };
}

/** Returns a reduced spec with the variables from before the last update, whose password a database may still have. */
function earlierSettings(spec: ServiceSpec, { PreviousSpec }: Service): ServiceSpec | undefined {
  const Env = PreviousSpec?.TaskTemplate.ContainerSpec?.Env;
  return Env && withContainer(spec, { Env });
}

/** The number of copied services that surely fit into a subnet of the default size. */
const servicesPerSubnet = 50;

function reduceSwarm(swarm: OriginalSwarm, services: readonly Service[]): ClusterView {
  const containers = services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec!);
  const used = Map.groupBy(services.flatMap(attachmentsOf), ({ Target }) => Target);
  const networks = swarm.cluster.networks?.filter(({ Id, Name }) => used.has(Id) || used.has(Name));
  const publishers = services.filter(({ Endpoint }) => Endpoint?.Ports?.length);
  const ingress =
    swarm.cluster.networks?.filter(({ Ingress }) => Ingress && publishers.length > servicesPerSubnet) ?? [];
  const crowded = [...(networks ?? []).filter(({ Id }) => (used.get(Id)?.length ?? 0) > servicesPerSubnet), ...ingress];
  const secrets = new Set(containers.flatMap(({ Secrets }) => Secrets?.map(({ SecretName }) => SecretName) ?? []));
  const configs = new Set(containers.flatMap(({ Configs }) => Configs?.map(({ ConfigName }) => ConfigName) ?? []));
  return {
    // The copy chooses its own subnets, so that none is full or overlaps.
    networks: [...(networks ?? []), ...ingress].map((network) => {
      const Config = crowded.includes(network) ? [{ Subnet: `10.${255 - crowded.indexOf(network)}.0.0/19` }] : [];
      return { ...network, IPAM: { ...network.IPAM, Config } };
    }),
    secrets: [...secrets].map((Name) => ({ Spec: { Name } }) as Secret),
    configs: [...configs].map((Name) => swarm.relations.config(Name) ?? ({ Spec: { Name } } as Config)),
    services: services.map((service, index) => {
      const { ID, Version, CreatedAt, UpdatedAt, PreviousSpec } = service;
      const Spec = reduced(
        swarm,
        service,
        index,
        hasOtherAliases(service) ? PreviousSpec!.TaskTemplate.Networks : undefined,
      );
      return {
        ID,
        Version,
        CreatedAt,
        UpdatedAt,
        Spec,
        PreviousSpec: earlierSettings(Spec, service),
        Endpoint: { Spec: {} },
      };
    }),
  };
}

async function startServices(trial: TrialCluster, swarm: OriginalSwarm, services: readonly Service[]): Promise<void> {
  for (const { Spec } of services) trial.provideImage(Spec.TaskTemplate.ContainerSpec?.Image ?? '');
  await trial.pass(startTime);

  // Replay the last change of aliases, because engines before 29 keep the old aliases (DISC-54).
  const renamed = services.filter(hasOtherAliases);
  const names = new Map(swarm.cluster.networks?.map(({ Id, Name }) => [Id, Name]));
  for (const service of renamed) {
    const Networks = attachmentsOf(service).map((own) => ({ ...own, Target: names.get(own.Target ?? '') }));
    await trial.changeService(service.Spec.Name, (spec) => withTask(spec, { Networks }));
  }
  if (renamed.length > 0) await trial.pass(2 * startTime);
}

/** The time for a copied service to start, or to show that it fails, in virtual milliseconds. */
export const startTime = 30_000;
