import type { Service } from '../../../api';
import type { ServiceState } from '../../../diagnosis';
import { withoutExitCount } from '../../../diagnosis/failures';
import { isUpdating } from '../../../diagnosis/observation';
import { formatMessage } from '../../../formats/message';
import { brokenHover, brokenRowText } from '../../connections/broken';
import { assumedImageAdvice } from '../assumed-images';
import type { ClusterModel } from '../cluster-model';
import { formatPorts, portColumn } from '../forms/ports';
import { t } from '../l10n';
import { factsMarkdown } from '../markdown';
import { taskContainers } from './container-rows';
import { historyRow, shortImage } from './node-rows';
import type { Row, RowIcon, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import { isEndedOrStopping } from './task-group';
import { nodeName, sortTasks, taskRow, taskTooltip } from './task-rows';

/** A flat list of services, each with its tasks. Ended tasks are collapsed. */
export class ServiceRows implements RowSource {
  readonly #model: ClusterModel;

  constructor(model: ClusterModel) {
    this.#model = model;
  }

  roots(): Row[] {
    return this.#model.objects.services
      .values()
      .sort(byServiceName)
      .map((service) => serviceRow(this.#model, service));
  }

  children(row: Row): Row[] {
    if (row.kind === 'task') return taskContainers(this.#model, row);
    const past = row.kind === 'history';
    const tasks = this.#model.objects.tasksOfService(row.object?.id ?? '');
    const rows = sortTasks(
      this.#model,
      tasks.filter((task) => isEndedOrStopping(task) === past),
    ).map((task) => taskRow(this.#model, task, { under: row.id, detail: nodeName(this.#model, task.NodeID) }));
    const old = past ? 0 : tasks.filter(isEndedOrStopping).length;
    return old > 0 ? [...rows, historyRow(row, old)] : rows;
  }

  tooltip(row: Row): string {
    if (row.kind === 'task') return taskTooltip(this.#model, row.object?.id ?? '');
    return row.kind === 'service' ? serviceTooltip(this.#model, row.object?.id ?? '') : '';
  }
}

/** Returns the MODE column of `docker service ls` (API-113). */
export function modeOf(service: Service): 'replicated' | 'global' | 'replicated job' | 'global job' {
  const mode = service.Spec.Mode;
  if (mode?.Global) return 'global';
  if (mode?.ReplicatedJob) return 'replicated job';
  return mode?.GlobalJob ? 'global job' : 'replicated';
}

export const byServiceName = (a: Service, b: Service): number => byName(a.Spec.Name, b.Spec.Name);

/** Returns true if a service has an error or a warning. The badge counts these services. */
export const isSick = ({ health }: ClusterModel, { ID }: Service): boolean => health.of(ID) !== undefined;

/** Returns true if a service is sick or has a broken connection. */
export const needsAttention = (model: ClusterModel, service: Service): boolean =>
  isSick(model, service) || model.health.brokenConnectionsOf(service).length > 0;

/** Returns all services sorted by name, sick services first. */
export const sickFirst = (model: ClusterModel): Service[] =>
  model.objects.services
    .values()
    .sort((a, b) => Number(isSick(model, b)) - Number(isSick(model, a)) || byServiceName(a, b));

/**
 * Counts a service's tasks on ready nodes. The engine's own counts are only a fallback: they include dead nodes' tasks,
 * and don't count a node as desired while its task awaits a restart.
 */
export function serviceTaskCounts(
  { health }: ClusterModel,
  { ID, ServiceStatus }: Service,
): Pick<ServiceState, 'running' | 'completed' | 'wanted'> {
  const { RunningTasks = 0, CompletedTasks = 0, DesiredTasks = 0 } = ServiceStatus ?? {};
  return health.stateOf(ID) ?? { running: RunningTasks, completed: CompletedTasks, wanted: DesiredTasks };
}

/** Formats a service's replicas as `2/3` or `0/1 (1 completed)`. */
export function replicasOf(model: ClusterModel, service: Service): string {
  const { running, completed, wanted } = serviceTaskCounts(model, service);
  return completed > 0 ? t('{0}/{1} ({2} completed)', running, wanted, completed) : `${running}/${wanted}`;
}

/** Formats a service's ports: ingress ports first, then host ports. */
export function portsOf({ Endpoint, Spec }: Service): string {
  const ports = Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? [];
  const onHosts = ports.filter(({ PublishMode }) => PublishMode === 'host');
  return [portColumn(ports), formatPorts(onHosts)].filter(Boolean).join(', ');
}

/**
 * Returns a service's row. A narrow view truncates the description, so the count and the problem (or `note`) come
 * first.
 */
export function serviceRow(model: ClusterModel, service: Service, note?: string): Row {
  const mode = modeOf(service);
  const words = [
    'service',
    mode.replace(' ', '-'),
    service.PreviousSpec && 'previous',
    service.UpdateStatus?.State === 'paused' && 'paused',
  ];
  return {
    id: `service:${service.ID}`,
    kind: 'service',
    object: { type: 'service', id: service.ID, name: service.Spec.Name },
    label: service.Spec.Name,
    description: joinDescription(
      replicasOf(model, service),
      serviceTroubleText(model, service) || note,
      portsOf(service),
      endpointText(model, service),
      shortImage(service.Spec.TaskTemplate.ContainerSpec?.Image ?? ''),
      mode !== 'replicated' && mode,
    ),
    icon: serviceIcon(model, service),
    context: ` ${words.filter(Boolean).join(' ')} `,
    folding: model.objects.countOfService(service.ID).all > 0 ? 'folded' : 'none',
  };
}

/** Summarizes a service's problem or update. A normal start has no text, since the count and icon show it. */
export function serviceProblemText({ health }: ClusterModel, service: Service, isBrief = false): string | undefined {
  const state = health.stateOf(service.ID);
  const isStarting = state?.kind === 'changing' && !isUpdating(service);
  const reason = (isStarting ? undefined : state?.reason) ?? health.of(service.ID)?.reason;
  return reason && formatMessage(isBrief ? withoutExitCount(reason) : reason, t);
}

/** Summarizes a service's own problem and its broken connections. */
export function serviceTroubleText(model: ClusterModel, service: Service, isBrief = false): string {
  return joinDescription(
    serviceProblemText(model, service, isBrief),
    brokenRowText(model.health.brokenConnectionsOf(service)),
  );
}

/** Describes what a service's name resolves to. Skips the ingress network, which has no DNS. */
function endpointText({ objects }: ClusterModel, { Spec, Endpoint }: Service): string | undefined {
  if (Spec.EndpointSpec?.Mode === 'dnsrr') return t('DNS round robin');
  const own = (Endpoint.VirtualIPs ?? []).filter(
    ({ NetworkID, Addr }) => Addr && !objects.networks.get(NetworkID)?.Ingress,
  );
  return own.length > 0 ? t('VIP {0}', own.map(({ Addr }) => Addr?.split('/')[0]).join(', ')) : undefined;
}

function updateWord(state: string): string {
  return state.replaceAll('_', ' ');
}

export function serviceIcon(model: ClusterModel, service: Service): RowIcon {
  const state = model.health.stateOf(service.ID);
  if (state?.kind === 'sick')
    return { name: service.UpdateStatus?.State.endsWith('paused') ? 'debug-pause' : 'error', color: colors.bad };
  if (isUpdating(service)) return { name: 'sync', color: colors.busy };
  if (needsAttention(model, service)) return { name: 'warning', color: colors.warn };
  // The icon shows the endpoint mode, since a narrow view truncates the description.
  const name = service.Spec.EndpointSpec?.Mode === 'dnsrr' ? 'list-unordered' : 'layers';
  if (state?.kind === 'changing') return { name, color: colors.busy };
  return { name, color: state?.kind === 'well' && state.wanted > 0 ? colors.good : colors.off };
}

export function networkName(model: ClusterModel, id: string): string {
  return model.objects.networks.get(id)?.Name ?? id;
}

export function serviceTooltip(model: ClusterModel, id: string): string {
  const service = model.objects.services.get(id);
  if (!service) return '';
  const { Spec, Endpoint, UpdateStatus } = service;
  const { ContainerSpec } = Spec.TaskTemplate;
  const isAssumed = model.assumed.has(ContainerSpec);
  const lines = [
    [t('Service'), service.ID],
    [t('Mode'), modeOf(service)],
    [t('Replicas'), replicasOf(model, service)],
    [t('Best node'), model.health.shortfallOfService(id)],
    [
      t('Max replicas per node'),
      Spec.TaskTemplate.Placement?.MaxReplicas ? String(Spec.TaskTemplate.Placement.MaxReplicas) : undefined,
    ],
    [t('Image'), ContainerSpec?.Image],
    [t('Ports'), portsOf(service)],
    [t('Endpoint mode'), Spec.EndpointSpec?.Mode ?? 'vip'],
    [t('Networks'), (Spec.TaskTemplate.Networks ?? []).map((net) => networkName(model, net.Target ?? '')).join(', ')],
    ...(Endpoint.VirtualIPs ?? []).map(
      (vip) => [t('VIP on {0}', networkName(model, vip.NetworkID)), vip.Addr] as const,
    ),
    [t('Update'), UpdateStatus && joinDescription(updateWord(UpdateStatus.State), UpdateStatus.Message)],
  ] as const;
  const broken = brokenHover(model.health.brokenConnectionsOf(service), !model.simulated);
  return broken + factsMarkdown(Spec.Name, lines, isAssumed ? assumedImageAdvice() : '');
}
