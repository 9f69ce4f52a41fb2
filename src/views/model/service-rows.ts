import type { Service } from '../../api';
import { slotsOf } from '../../diagnosis/slots';
import { inWords } from '../../formats/message';
import { assumedImageAdvice } from './assumed-images';
import type { ClusterModel } from './cluster-model';
import { taskContainers } from './container-rows';
import { t } from './l10n';
import { facts } from './markdown';
import { historyRow, shortImage } from './node-rows';
import { portColumn } from './ports';
import type { Row, RowIcon, RowSource } from './rows';
import { byName, colors, describe } from './rows';
import { isSettling } from './settling';
import { isHistory } from './task-group';
import { nodeName, sortTasks, taskRow, taskTooltip } from './task-rows';

/** The tree of services: mode, replicas, image, ports, and the tasks of each with what is over folded away. */
export class ServiceRows implements RowSource {
  readonly #model: ClusterModel;

  constructor(model: ClusterModel) {
    this.#model = model;
  }

  roots(): Row[] {
    return this.#model.objects.services
      .values()
      .sort((a, b) => byName(a.Spec.Name, b.Spec.Name))
      .map((service) => serviceRow(this.#model, service));
  }

  children(row: Row): Row[] {
    if (row.kind === 'task') return taskContainers(this.#model, row);
    const past = row.kind === 'history';
    const tasks = this.#model.objects.tasksOfService(row.object?.id ?? '');
    const rows = sortTasks(
      this.#model,
      tasks.filter((task) => isHistory(task) === past),
    ).map((task) => taskRow(this.#model, task, { under: row.id, detail: nodeName(this.#model, task.NodeID) }));
    const old = past ? 0 : tasks.filter(isHistory).length;
    return old > 0 ? [...rows, historyRow(row, old)] : rows;
  }

  tooltip(row: Row): string {
    if (row.kind === 'task') return taskTooltip(this.#model, row.object?.id ?? '');
    return row.kind === 'service' ? serviceTooltip(this.#model, row.object?.id ?? '') : '';
  }
}

/** The MODE column (API-113). */
export function modeOf(service: Service): 'replicated' | 'global' | 'replicated job' | 'global job' {
  const mode = service.Spec.Mode;
  if (mode?.Global) return 'global';
  if (mode?.ReplicatedJob) return 'replicated job';
  return mode?.GlobalJob ? 'global job' : 'replicated';
}

/** The REPLICAS column (API-113). */
export function replicasOf(service: Service): string {
  const status = service.ServiceStatus;
  const desired = status?.DesiredTasks ?? service.Spec.Mode?.Replicated?.Replicas ?? 0;
  const count = `${status?.RunningTasks ?? 0}/${desired}`;
  const most = service.Spec.TaskTemplate.Placement?.MaxReplicas;
  if (service.Spec.Mode?.ReplicatedJob || service.Spec.Mode?.GlobalJob) {
    const done = status?.CompletedTasks ?? 0;
    const total = service.Spec.Mode.ReplicatedJob?.TotalCompletions ?? desired + done;
    return `${count} (${done}/${total} completed)`;
  }
  return most ? `${count} (max ${most} per node)` : count;
}

function portsOf(service: Service): string {
  return portColumn(service.Endpoint.Ports ?? service.Spec.EndpointSpec?.Ports ?? []);
}

export function serviceRow(model: ClusterModel, service: Service): Row {
  const mode = modeOf(service);
  const update = service.UpdateStatus?.State;
  const reason = reasonOf(model, service);
  return {
    id: `service:${service.ID}`,
    kind: 'service',
    object: { type: 'service', id: service.ID, name: service.Spec.Name },
    label: service.Spec.Name,
    description: describe(
      replicasOf(reason && mode === 'global' ? withFailingNodes(model, service) : service),
      reason,
      lostText(model, service),
      mode !== 'replicated' && mode,
      !reason && update && update !== 'completed' && update !== 'rollback_completed' && updateWord(update),
      shortImage(service.Spec.TaskTemplate.ContainerSpec?.Image ?? ''),
      portsOf(service),
      endpointText(model, service),
    ),
    icon: serviceIcon(model, service),
    context: ` service ${mode.replace(' ', '-')} ${service.PreviousSpec ? 'previous ' : ''}`,
    folding: model.objects.countOfService(service.ID).all > 0 ? 'folded' : 'none',
  };
}

/** The reason why a service is sick, in a few words. */
export function reasonOf(model: ClusterModel, { ID }: Service): string | undefined {
  const finding = model.health.of(ID);
  return finding && inWords(finding.reason, t);
}

/** The engine doesn't count a node as desired while the task there waits for its restart. */
function withFailingNodes({ objects }: ClusterModel, service: Service): Service {
  const { length } = slotsOf(service, objects.tasksOfService(service.ID), { now: 0, nodes: objects.nodes.values() });
  return {
    ...service,
    ServiceStatus: { RunningTasks: 0, CompletedTasks: 0, ...service.ServiceStatus, DesiredTasks: length },
  };
}

/** The answer that other services get for its name. The routing mesh has no names. */
function endpointText({ objects }: ClusterModel, { Spec, Endpoint }: Service): string | undefined {
  if (Spec.EndpointSpec?.Mode === 'dnsrr') return t('DNS round robin');
  const own = (Endpoint.VirtualIPs ?? []).filter(
    ({ NetworkID, Addr }) => Addr && !objects.networks.get(NetworkID)?.Ingress,
  );
  return own.length > 0 ? t('VIP {0}', own.map(({ Addr }) => Addr?.split('/')[0]).join(', ')) : undefined;
}

/** Why more tasks run than there should be: managers count those of nodes that they lost as running. */
function lostText(model: ClusterModel, { ID, ServiceStatus }: Service): string | undefined {
  if (!ServiceStatus || ServiceStatus.RunningTasks <= ServiceStatus.DesiredTasks) return undefined;
  const lost = model.objects
    .tasksOfService(ID)
    .filter(
      ({ NodeID = '', Status }) =>
        Status.State === 'running' && model.objects.nodes.get(NodeID)?.Status.State === 'down',
    );
  return lost.length > 0 ? t('{0} on nodes that are down', lost.length) : undefined;
}

function updateWord(state: string): string {
  return state.replaceAll('_', ' ');
}

function serviceIcon(model: ClusterModel, service: Service): RowIcon {
  const update = service.UpdateStatus?.State;
  if (update === 'paused' || update === 'rollback_paused') return { name: 'debug-pause', color: colors.bad };
  const severity = model.health.of(service.ID)?.severity;
  if (severity)
    return severity === 'error' ? { name: 'error', color: colors.bad } : { name: 'warning', color: colors.warn };
  // A narrow view cuts the description off.
  const name = service.Spec.EndpointSpec?.Mode === 'dnsrr' ? 'list-unordered' : 'layers';
  if (update === 'updating' || update === 'rollback_started') return { name: 'sync', color: colors.busy };
  const status = service.ServiceStatus;
  if (status && status.RunningTasks < status.DesiredTasks) {
    const { stuck } = model.objects.countOfService(service.ID);
    return { name, color: stuck > 0 ? colors.bad : colors.warn };
  }
  if (!status?.DesiredTasks) return { name, color: colors.off };
  return { name, color: isSettling(service, model.objects) ? colors.busy : colors.good };
}

export function networkName(model: ClusterModel, id: string): string {
  return model.objects.networks.get(id)?.Name ?? id;
}

/** Everything about a service in a few lines. */
export function serviceTooltip(model: ClusterModel, id: string): string {
  const service = model.objects.services.get(id);
  if (!service) return '';
  const { Spec, Endpoint, UpdateStatus } = service;
  const { ContainerSpec } = Spec.TaskTemplate;
  const isAssumed = model.assumed.has(ContainerSpec);
  const lines = [
    [t('Service'), service.ID],
    [t('Mode'), modeOf(service)],
    [t('Replicas'), replicasOf(service)],
    [t('Image'), ContainerSpec?.Image],
    [t('Ports'), portsOf(service)],
    [t('Endpoint mode'), Spec.EndpointSpec?.Mode ?? 'vip'],
    [t('Networks'), (Spec.TaskTemplate.Networks ?? []).map((net) => networkName(model, net.Target ?? '')).join(', ')],
    ...(Endpoint.VirtualIPs ?? []).map(
      (vip) => [t('VIP on {0}', networkName(model, vip.NetworkID)), vip.Addr] as const,
    ),
    [t('Update'), UpdateStatus && describe(updateWord(UpdateStatus.State), UpdateStatus.Message)],
  ] as const;
  return facts(Spec.Name, lines, isAssumed ? assumedImageAdvice() : '');
}
