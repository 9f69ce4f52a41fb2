// Describes a change to a real swarm for its confirmation: what changes, what goes down, and which data stays behind.
import type { Node, Service, ServiceSpec, Task } from '../../api';
import type { ClusterView } from '../../stack/checks';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { changedFields, compareStack, namesByID } from '../../stack/compare/compare-stack';
import { formatValue } from '../../stack/compare/format-value';
import { emptyConfig } from '../../stack/compose/load';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import { wantedSpec } from '../../stack/convert/wanted-spec';
import { nodeMatches } from '../../swarm/constraint';
import { constraintsOf } from '../../swarm/orchestrator/node-validity';
import type { ClusterState } from '../../views/model/cluster-state';
import { t } from '../../views/model/l10n';
import { hostname } from '../../views/model/node-rows';
import { isGlobal, replicas } from '../../views/model/spec';

export interface Effects {
  readonly changes?: readonly string[];
  /** Lines about services that have no running task for some time. */
  readonly down?: readonly string[];
  /** Lines about services that lose only some of their tasks. */
  readonly stopped?: readonly string[];
  readonly data?: readonly string[];
}

/** The line limit of each section. Not every editor can scroll a dialog. */
const maxLines = 4;
const maxValueLength = 60;

/** Returns a confirmation dialog's detail text. `notes` come before the changes. */
export function effectsText(swarm: string | undefined, all: readonly Effects[], notes: readonly string[] = []): string {
  const linesOf = (part: keyof Effects) => all.flatMap((effects) => effects[part] ?? []);
  const truncate = (lines: readonly string[]) =>
    lines.length > maxLines + 1 ? [...lines.slice(0, maxLines), t('… and {0} more', lines.length - maxLines)] : lines;
  const [down, data] = [linesOf('down'), linesOf('data')];
  return [
    [t('{0} is a real swarm.', swarm ?? ''), ...truncate(notes)],
    truncate(linesOf('changes')),
    [...(down.length > 0 ? truncate(down) : [t('No service goes down.')]), ...truncate(linesOf('stopped'))],
    data.length > 0 ? [t('Data that stays behind:'), ...truncate(data)] : [t('No data stays behind.')],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

const runningTasks = (state: ClusterState, { ID }: Service): Task[] =>
  state
    .tasksOfService(ID)
    .filter(
      ({ Status, NodeID = '' }) => Status.State === 'running' && state.nodes.get(NodeID)?.Status.State !== 'down',
    );

const fits = (spec: ServiceSpec, node: Node): boolean =>
  nodeMatches(constraintsOf(spec.TaskTemplate.Placement?.Constraints), { ...node, Role: node.Spec.Role });

const takesTasks = ({ Spec, Status }: Node): boolean => Spec.Availability === 'active' && Status.State === 'ready';

/** Lists the volumes and folders that the tasks write to, with their nodes. */
function dataOf(state: ClusterState, { Spec }: Service, tasks: readonly Task[]): string[] {
  const nodes = new Set(tasks.flatMap(({ NodeID = '' }) => state.nodes.get(NodeID) ?? []).map(hostname));
  const where = [...nodes].sort().slice(0, 3).join(', ') + (nodes.size > 3 ? ', …' : '');
  return (Spec.TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap((mount) => {
    const { Type = 'bind', Source, Target = '', ReadOnly, VolumeOptions } = mount;
    if (nodes.size === 0 || ReadOnly || Source?.endsWith('.sock')) return [];
    if (Type === 'bind') return t('folder {0} on {1}', Source ?? '', where);
    if (Type === 'tmpfs' || Type === 'npipe') return [];
    if (!Source) return t('{0} in {1} is lost: an anonymous volume is deleted with its task', Target, Spec.Name);
    const { Name: driver, Options } = VolumeOptions?.DriverConfig ?? {};
    const isShared = Type === 'cluster' || (driver || 'local') !== 'local' || /nfs|cifs/.test(Options?.type ?? '');
    return isShared ? t('volume {0} in its storage', Source) : t('volume {0} on {1}', Source, where);
  });
}

function fieldLine(service: string, { path, old, new: now }: FieldChange): string {
  const name = `${service} ${path.join('.').replace(/^deploy\./, '')}`;
  const [before, after] = [old, now].map((value) => {
    const text = value === undefined ? '–' : formatValue(path, value).replace(/(@sha256:\w{12})\w+/, '$1…') || '""';
    return text.length > maxValueLength ? `${text.slice(0, 20)}…${text.slice(20 - maxValueLength)}` : text;
  });
  return old === undefined && now === undefined ? name : `${name}: ${before} → ${after}`;
}

/**
 * Matches the settings that the swarm applies without new tasks. Constraints replace only the tasks that no longer fit.
 */
const keepsTasks = /^deploy\.(replicas|labels|update_config|rollback_config|placement)\b/;

interface Update {
  /** True if the tasks are replaced even when no field requires it. */
  readonly restarts?: boolean;
  readonly isRollback?: boolean;
  /** The changed fields, if they come from a stack file. */
  readonly fields?: readonly FieldChange[];
}

/** Returns the effects of updating a service to `spec`. Credentials are hidden. */
export function updateEffects(state: ClusterState, service: Service, spec: ServiceSpec, update: Update = {}): Effects {
  const { Name: name, TaskTemplate } = service.Spec;
  const ids = namesByID({ networks: state.networks.values() });
  const { fields = changedFields(service.Spec, spec, emptyConfig, '', ids, false), isRollback } = update;
  const changes = fields.map((field) => fieldLine(name, field));
  const tasks = runningTasks(state, service);
  const wanted = Math.min(tasks.length, replicas(spec) ?? tasks.length);
  if (tasks.length === 0) return { changes };
  const hasPlace = state.nodes.values().some((node) => takesTasks(node) && fits(spec, node));
  if (wanted === 0) return { ...removalEffects(state, service), changes };
  const restarts =
    update.restarts ||
    (spec.TaskTemplate.ForceUpdate ?? 0) > (TaskTemplate.ForceUpdate ?? 0) ||
    fields.some(({ path }) => !keepsTasks.test(path.join('.')));
  const replaced = tasks.filter(({ NodeID = '' }) => {
    const node = state.nodes.get(NodeID);
    return restarts || (node && !fits(spec, node));
  });
  const fewer = wanted < tasks.length ? [t('{0}: running tasks {1} → {2}.', name, tasks.length, wanted)] : [];
  if (replaced.length === 0)
    return { changes, stopped: fewer, data: fewer.length > 0 ? dataOf(state, service, tasks) : [] };
  const data = dataOf(state, service, replaced);
  const { Parallelism = 1, Order } = (isRollback ? spec.RollbackConfig : spec.UpdateConfig) ?? {};
  const atOnce = Math.min(Parallelism || wanted, replaced.length);
  if (Order === 'start-first' || atOnce < wanted) {
    const text = t('{0} stays up: the swarm replaces its tasks, {1} at a time.', name, atOnce);
    return { changes, stopped: [...fewer, hasPlace ? text : t('{0}: no node can take its new tasks.', name)], data };
  }
  return { changes, down: [hasPlace ? downTemporarily(name) : downPermanently(name)], data };
}

const downTemporarily = (name: string) => t('{0} is down until a new task runs.', name);
const downPermanently = (name: string) => t('{0} goes down, and no node can take its tasks.', name);

export function removalEffects(state: ClusterState, service: Service): Effects {
  const { Name: name } = service.Spec;
  const tasks = runningTasks(state, service);
  const down =
    tasks.length === 1
      ? t('{0} goes down: its task stops.', name)
      : t('{0} goes down: its {1} tasks stop.', name, tasks.length);
  // Include stopped tasks: they left their data on their nodes too.
  return { down: tasks.length > 0 ? [down] : [], data: dataOf(state, service, state.tasksOfService(service.ID)) };
}

/** Returns the effects of `docker stack deploy`. `cluster` holds the stack's services. */
export function deploymentEffects(
  state: ClusterState,
  cluster: ClusterView,
  config: ComposeConfig,
  stack: string,
  prune: boolean,
): Effects[] {
  const effects = compareStack(cluster, config, stack).flatMap(({ service: key, change, fields }): Effects[] => {
    const name = scopedName(stack, key);
    const service = cluster.services?.find(({ Spec }) => Spec.Name === name);
    if (!service) return [{ changes: [t('{0} is created', name)] }];
    if (change === 'update') return [updateEffects(state, service, wantedSpec(key, config, stack), { fields })];
    return prune ? [{ ...removalEffects(state, service), changes: [t('{0} is removed', name)] }] : [];
  });
  const stopped = cluster.services?.length ? [t('The swarm replaces tasks whose tag has a newer image.')] : [];
  return [...(effects.length > 0 ? effects : [{ changes: [t('No setting changes.')] }]), { stopped }];
}

/** Returns the effects of changing the nodes' spec on the tasks that run there. */
export function nodeEffects(state: ClusterState, ids: readonly string[], change: Partial<Node['Spec']>): Effects[] {
  const nodes = state.nodes
    .values()
    .map((node) => (ids.includes(node.ID) ? { ...node, Spec: { ...node.Spec, ...change } } : node));
  const changed = new Map(nodes.filter(({ ID }) => ids.includes(ID)).map((node) => [node.ID, node]));
  return state.services.values().flatMap((service): Effects[] => {
    const { Spec } = service;
    const tasks = runningTasks(state, service);
    const evicted = tasks.filter(({ NodeID = '' }) => {
      const node = changed.get(NodeID);
      return node && (node.Spec.Availability === 'drain' || !fits(Spec, node));
    });
    if (evicted.length === 0) return [];
    const data = dataOf(state, service, evicted);
    if (evicted.length < tasks.length)
      return [{ stopped: [t('{0} loses {1} of its {2} tasks there.', Spec.Name, evicted.length, tasks.length)], data }];
    const moves = !isGlobal(Spec) && nodes.some((node) => takesTasks(node) && fits(Spec, node));
    return [{ down: [moves ? downTemporarily(Spec.Name) : downPermanently(Spec.Name)], data }];
  });
}
