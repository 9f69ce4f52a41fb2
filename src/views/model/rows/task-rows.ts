import type { Service, Task, TaskState } from '../../../api';
import { isTerminal } from '../../../api';
import { capitalized } from '../../../formats/words';
import { hadContainer } from '../../../observation/history/tasks';
import { stateSince } from '../../../observation/observation';
import { age, formatDateTime } from '../age';
import { assumedImageAdvice } from '../assumed-images';
import type { ClusterModel } from '../cluster-model';
import { formatPorts } from '../forms/ports';
import { t } from '../l10n';
import { factsMarkdown } from '../markdown';
import { termHovers } from '../terms';
import type { Row, RowIcon } from './rows';
import { byName, colors, joinDescription } from './rows';
import { isEndedOrStopping } from './task-group';

const stateIcons: Readonly<Record<TaskState, RowIcon>> = {
  new: { name: 'circle-large-outline', color: colors.off },
  pending: { name: 'clock', color: colors.warn },
  assigned: { name: 'loading~spin', color: colors.busy },
  accepted: { name: 'loading~spin', color: colors.busy },
  preparing: { name: 'loading~spin', color: colors.busy },
  ready: { name: 'debug-pause', color: colors.busy },
  starting: { name: 'loading~spin', color: colors.busy },
  running: { name: 'pass-filled', color: colors.good },
  complete: { name: 'check', color: colors.off },
  shutdown: { name: 'circle-slash', color: colors.off },
  failed: { name: 'error', color: colors.bad },
  rejected: { name: 'error', color: colors.bad },
  remove: { name: 'trash', color: colors.off },
  orphaned: { name: 'debug-disconnect', color: colors.off },
};

const serviceName = ({ objects }: ClusterModel, { ServiceID = '' }: Task): string =>
  objects.services.get(ServiceID)?.Spec.Name ?? ServiceID;

/** Returns a task's name, such as `web.1`. A global task has its node's name in place of the slot. */
export const taskName = (model: ClusterModel, task: Task): string =>
  `${serviceName(model, task)}.${placeOf(model, task) || task.ID}`;

/** Returns the name that the engine gives a task's container (API-112). */
export const containerName = (model: ClusterModel, task: Task): string =>
  `${serviceName(model, task)}.${task.Slot || task.NodeID}.${task.ID}`;

export function nodeName(model: ClusterModel, id: string | undefined): string {
  return (id && (model.objects.nodes.get(id)?.Description.Hostname || id)) || '';
}

const placeOf = (model: ClusterModel, task: Task): string =>
  task.Slot ? String(task.Slot) : nodeName(model, task.NodeID);

/** Sorts tasks by slot or node, then newest first (API-112). */
export function sortTasks(model: ClusterModel, tasks: readonly Task[]): Task[] {
  // Compare slots as numbers, since a service may have thousands.
  const place = (a: Task, b: Task): number =>
    a.Slot && b.Slot ? a.Slot - b.Slot : byName(placeOf(model, a), placeOf(model, b));
  return [...tasks].sort((a, b) => place(a, b) || (a.CreatedAt < b.CreatedAt ? 1 : a.CreatedAt > b.CreatedAt ? -1 : 0));
}

export interface TaskRowOptions {
  /** A prefix for the row's ID, so that a task can appear in several places of a tree. */
  readonly under: string;
  /** The kind of the row above. The task's row doesn't repeat that row's name. */
  readonly parent?: 'service' | 'node';
}

/**
 * Returns a task's row in a tree. A slot that keeps failing has one row that stays the same, since VS Code closes the
 * hover and drops the clicks of a row that it redraws. History lists the slot's tasks.
 */
export function steadyTaskRow(model: ClusterModel, task: Task, options: TaskRowOptions): Row {
  const row = taskRow(model, task, options);
  const failure = !isEndedOrStopping(task) && !model.survivors && model.health.loopOf(task);
  if (!failure) return row;

  // A task that waits for its start has no log yet.
  const shown = hadContainer(task) ? row : taskRow(model, failure, options);
  return {
    ...row,
    id: `${options.under}/loop:${task.ServiceID}.${task.Slot || task.NodeID}`,
    object: shown.object,
    description: t('keeps failing'),
    icon: stateIcons.failed,
    context: loopContext,
    folding: 'none',
  };
}

const loopContext = ' task live looping ';

export function taskRow(model: ClusterModel, task: Task, options: TaskRowOptions): Row {
  const { State } = task.Status;
  const over = isEndedOrStopping(task);
  const hasStopped = State === 'running' && model.survivors?.has(task) === false;
  const containerID = State === 'running' && !hasStopped ? task.Status.ContainerStatus?.ContainerID : undefined;

  const problem = problemText(model, task);
  const node = nodeName(model, task.NodeID);
  const label = options.parent === 'service' ? labelInService(task, node) : fullLabel(model, task);
  const showsNode = options.parent !== 'node' && label !== node;

  return {
    id: `${options.under}/task:${task.ID}`,
    kind: 'task',
    object: {
      type: 'task',
      id: task.ID,
      name: taskName(model, task),
      ...(containerID && { containerID, node: nodeName(model, task.NodeID) }),
    },
    label,
    description: joinDescription(
      problem,
      showsNode && node,
      !problem && stateText(model, task),
      over && age(stateSince(task), model.now()),
    ),
    icon:
      problem && (State === 'pending' || State === 'new')
        ? { name: 'warning', color: colors.warn }
        : stateIcons[hasStopped ? 'shutdown' : State],
    context: ` task ${over ? 'past' : 'live'} ${State} ${containerID ? 'container ' : ''}`,
    folding: containerID ? 'folded' : 'none',
  };
}

/** A global task has no slot, so its node names it. */
function labelInService({ Slot, ID }: Task, node: string): string {
  return Slot ? t('Task {0}', Slot) : node || ID.slice(0, 12);
}

/** Omits the node's ID from a global task's name. */
function fullLabel(model: ClusterModel, task: Task): string {
  const service = model.objects.services.get(task.ServiceID ?? '')?.Spec.Name ?? '';
  return task.Slot ? `${service}.${task.Slot}` : service || task.ID.slice(0, 12);
}

/** The engine starts the error of a container that has exited with this word. */
const errorPrefix = /^task: /;

/** Says why a task waits, or why it has failed. */
export function problemText(model: ClusterModel, task: Task): string | undefined {
  const { Err } = task.Status;
  if (isEndedOrStopping(task)) return Err?.replace(errorPrefix, '');

  return model.health.shortfallOf(task) || Err || model.waits.of(task);
}

export function stateText(model: ClusterModel, task: Task): string {
  const { State } = task.Status;
  if (isEndedOrStopping(task))
    return joinDescription(capitalized(State), State === 'running' && t('desired {0}', capitalized(task.DesiredState)));
  if (State === 'running' && model.survivors) return model.survivors.has(task) ? t('Still running') : t('Stopped');
  if (State === 'ready' && model.health.of(task.ServiceID ?? '')) return t('waiting to restart');

  // The icon shows that a task runs, so its version takes that place.
  const version = versionText(model, task);
  return State === 'running' && version ? version : joinDescription(capitalized(State), version);
}

/** Labels a task as the new or old version while its service is being updated. */
function versionText(model: ClusterModel, task: Task): string | undefined {
  const service = model.objects.services.get(task.ServiceID ?? '');
  const update = service?.UpdateStatus?.State;
  if (!service || !update || /completed$/.test(update)) return undefined;

  // During a rollback, the service's spec is the old one.
  return hasVersionOf(task, service) !== update.startsWith('rollback') ? t('new version') : t('old version');
}

/**
 * Returns true if a task matches its service's current spec. Ignores networks, because the two specs name them
 * differently.
 */
export function hasVersionOf(task: Task, service: Service): boolean {
  const { TaskTemplate } = service.Spec;
  const fields = ['ContainerSpec', 'Resources', 'RestartPolicy', 'Placement', 'LogDriver'] as const;
  const same = (key: (typeof fields)[number]) =>
    JSON.stringify(task.Spec[key] ?? {}) === JSON.stringify(TaskTemplate[key] ?? {});
  return fields.every(same) && (task.Spec.ForceUpdate ?? 0) === (TaskTemplate.ForceUpdate ?? 0);
}

export function taskTooltip(model: ClusterModel, { object, context, label }: Row): string {
  const task = model.objects.tasks.get(object?.id ?? '');
  if (!task) return '';
  if (context === loopContext) {
    const error = model.health.loopOf(task)?.Status.Err?.replace(errorPrefix, '');
    const remark = t('The swarm keeps replacing this task. History lists its last attempts.');
    return factsMarkdown(label, [[t('Error'), error]], remark);
  }

  const { Status } = task;
  const remarks = [model.assumed.has(task.Spec.ContainerSpec) && assumedImageAdvice(), termHovers.task()];
  const lines = [
    [t('Task'), task.ID],
    [t('State'), capitalized(Status.State)],
    [t('Desired state'), capitalized(task.DesiredState)],
    [t('Since'), formatDateTime(stateSince(task))],
    [t('Message'), Status.Message],
    [t('Error'), Status.Err || (isEndedOrStopping(task) ? undefined : model.waits.of(task))],
    [t('Best node'), model.health.shortfallOf(task)],
    [t('Exit code'), isTerminal(Status.State) ? String(Status.ContainerStatus?.ExitCode ?? 0) : undefined],
    [t('Node'), nodeName(model, task.NodeID)],
    [t('Image'), task.Spec.ContainerSpec?.Image],
    [t('Container'), Status.ContainerStatus?.ContainerID?.slice(0, 12)],
    [t('Host ports'), formatPorts(Status.PortStatus?.Ports ?? [])],
    ...(task.NetworksAttachments ?? []).map(
      (attachment) =>
        [attachment.Network.Spec.Name, (attachment.Addresses ?? []).join(', ')] as readonly [string, string],
    ),
  ] as const;
  return factsMarkdown(taskName(model, task), lines, remarks.filter(Boolean).join(' '));
}
