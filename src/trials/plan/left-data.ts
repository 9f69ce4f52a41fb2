// A warning that a service's new tasks would start without their current volume.
import type { Mount, Task, TaskSpec } from '../../api';
import { hostnameOf, shortList } from '../../diagnosis/finding';
import { isJob, isRunning } from '../../diagnosis/observation';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { ClusterView } from '../../stack/checks';
import { isDisposable, sharedFolder } from '../../stack/checks/rules/local-data';
import { shortName, stackLabel } from '../../stack/convert/namespace';
import type { TrialService } from './evidence';
import { nodesFor } from './evidence';
import type { PlanOptions } from './plan';

export interface LeftData<Text = Message> {
  readonly service: string;
  readonly volume: string;
  /** False if the outcome depends on which node the scheduler picks. */
  readonly isCertain: boolean;
  readonly message: Text;
}

/** Returns a task's mounts, without those that hold only a cache, logs or files in memory. */
export function dataMountsOf({ ContainerSpec = {} }: TaskSpec): Mount[] {
  const { Image: image, Command = [], Args = [], Mounts = [], Labels } = ContainerSpec;
  return Mounts.filter(({ Type: type, Source = '', Target: target, VolumeOptions }) => {
    const source = shortName(Labels?.[stackLabel] ?? '', Source);
    if ((type !== 'volume' && type !== 'bind') || VolumeOptions?.DriverConfig?.Options?.type === 'tmpfs') return false;
    return !isDisposable({ image, command: [...Command, ...Args] }, { type, source, target });
  });
}

const volumesOf = (task: TaskSpec): Mount[] => dataMountsOf(task).filter(({ Type }) => Type === 'volume');

/** Yields the volumes that new tasks would leave behind. `replaced` names the services whose tasks are replaced. */
export function* leftData(
  { cluster, stack }: PlanOptions,
  services: readonly TrialService[],
  replaced: ReadonlySet<string>,
): Generator<LeftData> {
  if (!cluster) return;
  const kept = new Set(services.map(({ name }) => name));
  const former = new Set(
    cluster.services?.flatMap(({ ID, Spec }) =>
      Spec.Labels?.[stackLabel] === stack && !kept.has(Spec.Name) ? ID : [],
    ),
  );
  const ofFormer = cluster.tasks?.filter((task) => isRunning(task) && former.has(task.ServiceID ?? '')) ?? [];
  for (const service of services) {
    const { name, before, running, wanted, after } = service;
    if (isJob(after) || (before && !replaced.has(name)) || !service.starts) continue;
    const mounts = wanted.TaskTemplate.ContainerSpec?.Mounts ?? [];
    // If a new service mounts the volume of a service that the files no longer have, treat it as that service renamed.
    const tasks = before ? running : ofFormer;
    const present = new Map(
      tasks.flatMap(({ Spec }) => volumesOf(Spec)).map((mount) => [mount.Source || mount.Target, mount]),
    );
    for (const old of present.values()) {
      const { Source: source, Target: target = '' } = old;
      const isKept = mounts.some((mount) =>
        source ? mount.Source === source : !mount.Source && mount.Target === target,
      );
      const volume = source || target;
      if (isKept && source && isLocalVolume(old, cluster)) {
        const holders = tasks.filter(({ Spec }) => volumesOf(Spec).some(({ Source }) => Source === source));
        yield* moved(service, source, holders, cluster);
      } else if (!isKept && before) {
        const next = mounts.find(({ Target }) => Target === target)?.Source;
        const message = next
          ? say(
              '{0} gets {1} at {2}, which may be empty. Its data stays behind in the volume {3}.',
              name,
              next,
              target,
              volume,
            )
          : say('{0} starts without the volume {1}. Its data stays behind there.', name, volume);
        yield { service: name, volume, isCertain: true, message };
      }
    }
  }
}

function* moved(
  { name, wanted }: TrialService,
  volume: string,
  tasks: readonly Task[],
  cluster: ClusterView,
): Generator<LeftData> {
  const holders = cluster.nodes?.filter(({ ID }) => tasks.some(({ NodeID }) => NodeID === ID)) ?? [];
  const nodes = nodesFor(wanted, cluster);
  // Find the current nodes that can't take the new tasks, such as a paused node, which only keeps its old tasks.
  const left = holders.filter((node) => !nodes.includes(node));
  const from = shortList((left.length > 0 ? left : holders).map(hostnameOf).sort());
  const isGlobal = wanted.Mode?.Global !== undefined;
  if (nodes.length === 0 || (isGlobal && left.length < holders.length)) return;
  const found = { service: name, volume, isCertain: left.length > 0 };
  if (found.isCertain) {
    const message = say(
      '{0} leaves {1}, and its volume {2} stays behind. On another node the volume is empty, or has other data.',
      name,
      from,
      volume,
    );
    yield { ...found, message };
    return;
  }
  // A volume whose name has a task template belongs to a single slot, so any second eligible node is a risk.
  if (nodes.length <= (volume.includes('{{.Task') ? 1 : holders.length)) return;
  const message = say(
    '{0} may start on another node, with an empty volume: {1} stays behind on {2}. A placement constraint keeps it there.',
    name,
    volume,
    from,
  );
  yield { ...found, message };
}

/**
 * True if a volume is local to each node. An external volume's driver isn't in the spec, so the swarm's volume list
 * supplies it.
 */
export function isLocalVolume(
  { Source, VolumeOptions }: Mount,
  { volumes = [] }: Pick<ClusterView, 'volumes'>,
): boolean {
  const known = volumes.find(({ Name }) => Name === Source);
  const { Name = known?.Driver, Options = known?.Options } = VolumeOptions?.DriverConfig ?? {};
  const { type = '', o = '', device = '' } = Options ?? {};
  return (
    (Name || 'local') === 'local' &&
    /^(|none|ext\d|xfs|btrfs)$/.test(type) &&
    !/\baddr=/.test(o) &&
    !sharedFolder.test(device)
  );
}
