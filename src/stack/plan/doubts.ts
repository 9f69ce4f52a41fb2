// Lists the assumptions that a plan's verdict depends on: "Not checked".

import type { Service, ServiceSpec, Task } from '../../api';
import { hostnameOf, someOf } from '../../diagnosis/finding';
import { isJob, isRunning, takesTasks } from '../../diagnosis/observation';
import { meets, replicasOf } from '../../diagnosis/slots';
import { groupBy } from '../../formats/collections';
import { withoutCredentials } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { StoredService } from '../../swarm/objects';
import { sameSpec } from '../../swarm/orchestrator/spec-equality';
import { isFailure } from '../../swarm/precedent';
import type { ClusterView } from '../checks';
import { withWantedValues } from '../compare/hidden-values';
import { writtenSize } from '../compare/written';
import { scopedName } from '../convert/namespace';
import { taggedImage } from '../deploy/image';
import { askedFolders } from '../fitting/fitting-cluster';
import type { TrialCluster } from '../trial/trial-cluster';
import { asksRegistry, checkedMount, imageOf } from './deployment';
import type { PlannedRollout, PlanOptions } from './plan';

/** A service of the files, before and after the trial. */
export interface Tried {
  readonly name: string;
  /** Its image as the files name it. */
  readonly image: string;
  readonly before: Service | undefined;
  /** Its tasks that ran before. */
  readonly running: readonly Task[];
  readonly after: StoredService;
  readonly rollout: PlannedRollout | undefined;
  /** The deployment starts tasks of it. */
  readonly starts: boolean;
}

export function triedServices(
  trial: TrialCluster,
  { stack, loaded, cluster }: PlanOptions,
  rollouts: readonly PlannedRollout[],
  oldTasks: ReadonlySet<string>,
): Tried[] {
  const services = new Map(cluster?.services?.map((one) => [one.Spec.Name, one]));
  const tasks = groupBy(cluster?.tasks?.filter(isRunning) ?? [], ({ ServiceID }) => ServiceID);
  const courses = new Map(rollouts.map((one) => [one.service, one]));
  return Object.entries(loaded.config.services).flatMap(([key, { image = '' }]) => {
    const name = scopedName(stack, key);
    const [before, after, rollout] = [services.get(name), trial.swarm.store.named('service', name), courses.get(name)];
    const starts = rollout?.tasks.some(({ id }) => !oldTasks.has(id)) ?? false;
    return after
      ? [{ name, image, before, running: (before && tasks.get(before.ID)) ?? [], after, rollout, starts }]
      : [];
  });
}

/** `unknown` has the images that aren't described. */
export function* doubtsOf(
  options: PlanOptions,
  services: readonly Tried[],
  unknown: readonly string[],
): Generator<Message> {
  const { cluster, state, loaded } = options;
  const starting = services.filter(({ starts }) => starts);
  for (const { name, after, rollout } of starting) {
    const mount = !state && checkedMount(after.Spec.TaskTemplate.ContainerSpec);
    if (mount)
      yield say('whether the health check of {0} passes: it reads {1} in {2}', name, mount.Target!, mount.Source!);
    if (isJob(after) && rollout!.capacity.at(-1)!.running > 0) yield say('whether the job {0} completes', name);
  }
  if (!cluster || state) return;
  yield* imageDoubts(options, services);
  yield* contentDoubts(options, cluster);
  for (const service of starting) {
    yield* programDoubts(service, options, unknown.includes(service.image));
    yield* nodeDoubts(service, cluster);
  }
  const mounts = starting.flatMap(({ after }) => after.Spec.TaskTemplate.ContainerSpec?.Mounts ?? []);
  const sources = new Set(mounts.flatMap((one) => [one.Source, one.VolumeOptions?.DriverConfig?.Options?.device]));
  for (const folder of askedFolders(loaded.config))
    if (sources.has(folder)) yield say('whether the machines have {0}', folder);
  for (const { name, before, running } of cluster.lacksHistory ? services : []) {
    if (
      before &&
      !isJob(before) &&
      (running.length < replicasOf(before) || /paused|rollback/.test(before.UpdateStatus?.State ?? ''))
    )
      yield say('why tasks of {0} failed or ended: the snapshot has no ended tasks, so take a new one', name);
  }
}

function* imageDoubts(options: PlanOptions, services: readonly Tried[]): Generator<Message> {
  const asked = services.filter(
    ({ image, before, starts }) => starts || (asksRegistry(options, image, before?.Spec) && !image.includes('@')),
  );
  for (const [image, users] of groupBy(asked, (one) => taggedImage(one.image))) {
    const answer = options.registry?.get(image);
    if (answer?.kind === 'local' && users.some(({ starts }) => starts))
      yield say('whether each node has {0}: its registry doesn’t', image);
    if (answer && answer.kind !== 'unknown') continue;
    const present = users.filter(({ before }) => imageOf(before?.Spec.TaskTemplate).replace(/@.*/, '') === image);
    const doubt =
      present.length > 0
        ? say(
            'whether {0} has moved in its registry: another digest, or none, replaces the tasks of {1}',
            image,
            someOf(present.map(({ name }) => name)),
          )
        : say('whether the registry has {0}, for the platforms of the nodes', image);
    yield answer ? say('{0} (the registry gave no answer: {1})', [doubt], answer.why) : doubt;
  }
}

function* contentDoubts({ stack, loaded }: PlanOptions, cluster: ClusterView): Generator<Message> {
  for (const kind of ['secrets', 'configs'] as const) {
    const present = new Map(cluster[kind]?.map(({ Spec }) => [Spec.Name, Spec]));
    for (const [key, { external, file, name = scopedName(stack, key) }] of Object.entries(loaded.config[kind])) {
      if (external || !file || !present.has(name)) continue;
      const short = file.replace(/.*[/\\]/, '');
      if (kind === 'secrets')
        yield say('whether the secret {0} has the contents of {1}: if not, Docker refuses the deployment', name, short);
      else if (present.get(name)!.Data === undefined && !cluster.fingerprints?.[name])
        yield say('whether the config {0} has the contents of {1}: if not, Docker refuses the deployment', name, short);
    }
  }
}

function* programDoubts(
  { name, image, before, after, rollout }: Tried,
  { showValues }: PlanOptions,
  isUnknown: boolean,
): Generator<Message> {
  const precedents = after.Precedents ?? [];
  const isUpdated = rollout!.updates.length > 0;
  if (precedents.some(isFailure) && !rollout!.tasks.some(({ error }) => error))
    yield say('whether the new tasks of {0} avoid the failure that its tasks had in the swarm', name);
  // More replicas of a spec that runs need no assumption.
  if (before && !isUpdated && rollout!.before > 0) return;
  const hasStandIn = precedents.some(({ When }) => Object.keys(When).length === 0);
  // Even a described image is only imitated, so new settings of its program may fare otherwise.
  const hasNewSettings =
    settingsOf(after.Spec) !== (before ? settingsOf(withWantedValues(before.Spec, after.Spec)) : '');
  if (!isUnknown && !hasStandIn && !hasNewSettings) return;
  const settings = settingsOf(showValues ? after.Spec : withoutCredentials(after.Spec));
  yield say('whether the new containers of {0} work: the simulation can’t run {1}', name, image + settings);
}

/** The settings with which a program most often fails. */
function settingsOf({ TaskTemplate: { ContainerSpec = {}, Resources } }: ServiceSpec): string {
  const memory = Resources?.Limits?.MemoryBytes;
  const settings = Object.entries({
    entrypoint: ContainerSpec.Command?.join(' '),
    command: ContainerSpec.Args?.join(' '),
    healthcheck: ContainerSpec.Healthcheck?.Test?.slice(1).join(' '),
    user: ContainerSpec.User,
    read_only: ContainerSpec.ReadOnly && 'true',
    'limits.memory': memory && writtenSize(memory),
  }).flatMap(([key, value]) => (value ? `${key}: ${value.length > 80 ? `${value.slice(0, 80)}…` : value}` : []));
  return settings.length > 0 ? ` (${settings.join('; ')})` : '';
}

/** The things on machines that new tasks need, and that a manager doesn't show. */
function* nodeDoubts(
  { name, before, after, running }: Tried,
  { nodes = [], manager }: ClusterView,
): Generator<Message> {
  const { Placement, ContainerSpec, LogDriver } = after.Spec.TaskTemplate;
  const old = running.length > 0 ? before?.Spec : undefined;
  for (const port of after.Spec.EndpointSpec?.Ports ?? []) {
    if (port.PublishMode !== 'host' || !port.PublishedPort) continue;
    const holders = old?.EndpointSpec?.Ports?.some((one) => sameSpec(one, port)) ? running : [];
    const known = new Set([manager?.ports && manager.nodeID, ...holders.map(({ NodeID }) => NodeID)]);
    const others = nodes.filter(
      (node) => !known.has(node.ID) && takesTasks(node) && meets(Placement?.Constraints, node),
    );
    if (others.length > 0)
      yield say(
        'whether the host port {0} of {1} is free on {2}',
        port.PublishedPort,
        name,
        someOf(others.map(hostnameOf).sort()),
      );
  }
  for (const { Source = '', VolumeOptions } of ContainerSpec?.Mounts ?? []) {
    if (VolumeOptions?.DriverConfig && !old?.TaskTemplate.ContainerSpec?.Mounts?.some((one) => one.Source === Source))
      yield say('whether the nodes can mount the volume {0} with its driver and options', Source);
  }
  if (
    LogDriver?.Name &&
    !/^(json-file|local|none)$/.test(LogDriver.Name) &&
    !sameSpec(LogDriver, old?.TaskTemplate.LogDriver)
  )
    yield say('whether the log driver {0} of {1} reaches its destination', LogDriver.Name, name);
}
