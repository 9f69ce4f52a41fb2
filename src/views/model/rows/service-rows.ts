import type { Node, Service, UpdateStatus } from '../../../api';
import type { ServiceState } from '../../../diagnosis';
import { formatMessage } from '../../../formats/message';
import { isRunning, isUpdating } from '../../../observation/observation';
import { shortList } from '../../../observation/swarm-problem';
import { withoutExitCount } from '../../../rules/tasks/failures';
import { brokenHover, brokenRowText } from '../../connections/broken';
import { assumedImageAdvice } from '../assumed-images';
import type { ClusterModel } from '../cluster-model';
import { formatPorts, portColumn } from '../forms/ports';
import { t } from '../l10n';
import { factsMarkdown } from '../markdown';
import { findMissingVariable } from '../required-variables';
import { canRollBack } from '../rollback';
import type { TaskCounts } from '../state-words';
import { countSteadyTasks, findShortCause, formatTaskCounts, isAllCompleted } from '../state-words';
import { termHovers } from '../terms';
import { connectionRows, connectionTooltip, firstQuestion, foldedConnectionRows } from './connection-rows';
import { taskContainers } from './container-rows';
import { imageText } from './image-text';
import { historyRow } from './node-rows';
import type { Row, RowIcon, RowSource } from './rows';
import { byName, colors, joinDescription } from './rows';
import { isEndedOrStopping } from './task-group';
import { sortTasks, steadyTaskRow, taskTooltip } from './task-rows';

/** The characters that fit in a row at the side bar's default width, besides the separator before the image. */
const rowWidth = 30;
/** A name above the first length is cut. A failing service keeps less of it, because its row also has the cause. */
const nameLengths = { longest: 23, failing: 15 };

/** A flat list of services, each with its connections and its tasks. Ended tasks are collapsed. */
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

    const service = this.#model.objects.services.get(row.object?.id ?? '');
    if (!service) return [];
    if (row.kind === 'connections') return foldedConnectionRows(this.#model, row, service);

    const past = row.kind === 'history';
    const tasks = this.#model.objects.tasksOfService(service.ID);
    const rows = sortTasks(
      this.#model,
      tasks.filter((task) => isEndedOrStopping(task) === past),
    ).map((task) => steadyTaskRow(this.#model, task, { under: row.id, parent: 'service' }));
    if (past) return rows;

    const old = tasks.filter(isEndedOrStopping).length;
    return [...connectionRows(this.#model, row, service), ...rows, ...(old > 0 ? [historyRow(row, old)] : [])];
  }

  tooltip(row: Row): string {
    if (row.connection) return connectionTooltip(this.#model, row.connection);
    if (row.kind === 'task') return taskTooltip(this.#model, row);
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

/** A new leader takes each node for unknown until it registers (ORCH-104). Its tasks run on, so they count too. */
function countTasks({ health, objects }: ClusterModel, id: string): ServiceState | undefined {
  const state = health.stateOf(id);
  const isUnknown = (node: Node | undefined) => node?.Status.State === 'unknown';
  if (!state || state.running >= state.wanted || !objects.nodes.values().some(isUnknown)) return state;

  const awaited = objects
    .tasksOfService(id)
    .filter((task) => isRunning(task) && isUnknown(objects.nodes.get(task.NodeID ?? '')));
  return { ...state, running: state.running + awaited.length };
}

/**
 * Counts a service's tasks on living nodes. The engine's own counts are only a fallback: they include dead nodes' tasks,
 * and don't count a node as desired while its task awaits a restart.
 */
export function serviceTaskCounts(model: ClusterModel, { ID, ServiceStatus }: Service): TaskCounts {
  const { survivors } = model;
  const { RunningTasks = 0, CompletedTasks = 0, DesiredTasks = 0 } = ServiceStatus ?? {};
  const counts = countTasks(model, ID) ?? { running: RunningTasks, completed: CompletedTasks, wanted: DesiredTasks };
  return survivors ? { ...counts, running: survivors.countOf(ID) } : counts;
}

/** Leaves out the tasks of a crash loop, so that a row stays the same from one restart to the next. */
export function steadyTaskCounts(model: ClusterModel, service: Service): TaskCounts {
  const counts = serviceTaskCounts(model, service);
  const state = countTasks(model, service.ID);
  return state && !model.survivors ? countSteadyTasks(state) : counts;
}

/** Counts a service's tasks that run on while all managers are off. */
export const survivorsText = (model: ClusterModel, service: Service): string | undefined =>
  model.survivors && !hasCompleted(model, service) ? t('{0} still running', replicasOf(model, service)) : undefined;

/** Returns true if all tasks of a service have completed their work. */
export const hasCompleted = (model: ClusterModel, service: Service): boolean =>
  isAllCompleted(serviceTaskCounts(model, service));

/** Formats a service's replicas as `2/3`, `1/2 (1 completed)` or `completed`. A completed task isn't missing. */
export const replicasOf = (model: ClusterModel, service: Service, counts = steadyTaskCounts(model, service)): string =>
  hasCompleted(model, service) ? t('completed') : formatTaskCounts(counts);

/** Formats a service's ports: ingress ports first, then host ports. */
export function portsOf({ Endpoint, Spec }: Service): string {
  const ports = Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? [];
  const onHosts = ports.filter(({ PublishMode }) => PublishMode === 'host');
  return [portColumn(ports), formatPorts(onHosts)].filter(Boolean).join(', ');
}

export const usesRoutingMesh = ({ Spec }: Service): boolean =>
  Spec.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode !== 'host') ?? false;

/** Cuts the middle out of a name that would push the count and the cause out of its row. The hover has all of it. */
function shortenName(name: string, fails: boolean): string {
  const kept = ((fails ? nameLengths.failing : nameLengths.longest) - 1) / 2;
  return name.length > nameLengths.longest ? `${name.slice(0, kept)}…${name.slice(-kept)}` : name;
}

/** Returns a service's row. `note` takes the place of the ports and the image. */
export function serviceRow(model: ClusterModel, service: Service, note?: string, name = service.Spec.Name): Row {
  const label = shortenName(name, needsAttention(model, service));
  const mode = modeOf(service);
  const broken = model.health.brokenConnectionsOf(service);
  const children = model.objects.countOfService(service.ID).all + model.health.connectionsOf(service).length;
  const words = [
    'service',
    mode.replace(' ', '-'),
    canRollBack(service) && 'previous',
    service.UpdateStatus?.State === 'paused' && 'paused',
    findMissingVariable(model, model.health.of(service.ID)) && 'lacks-variable',
    broken.some(({ mayBeRepaired }) => mayBeRepaired) && 'repairable',
  ];

  return {
    id: `service:${service.ID}`,
    kind: 'service',
    object: { type: 'service', id: service.ID, name: service.Spec.Name },
    label,
    dnsQuestion: firstQuestion(broken),
    description: serviceDescription(model, service, note, label),
    icon: serviceIcon(model, service),
    context: ` ${words.filter(Boolean).join(' ')} `,
    folding: children > 0 ? 'folded' : 'none',
  };
}

/** A failure comes first, and the count follows it only if tasks are missing. Other rows start with the count. */
function serviceDescription(model: ClusterModel, service: Service, note: string | undefined, label: string): string {
  const counts = steadyTaskCounts(model, service);
  const replicas = replicasOf(model, service, counts);
  const trouble = serviceTroubleText(model, service, true);
  const fails =
    model.health.stateOf(service.ID)?.kind === 'sick' || model.health.brokenConnectionsOf(service).length > 0;
  const survivors = survivorsText(model, service);
  if (!fails && survivors) return survivors;
  if (!fails && (trouble || note)) return joinDescription(replicas, trouble || note);
  if (!fails) {
    const facts = joinDescription(replicas, publishedPortsText(service));
    const room = rowWidth - label.length - facts.length;
    return joinDescription(facts, imageText(service.Spec.TaskTemplate.ContainerSpec?.Image ?? '', room));
  }

  return joinDescription(trouble, counts.running + counts.completed < counts.wanted && replicas);
}

function publishedPortsText({ Endpoint, Spec }: Service): string | undefined {
  const ports = Endpoint.Ports ?? Spec.EndpointSpec?.Ports ?? [];
  const published = new Set(ports.flatMap(({ PublishedPort }) => (PublishedPort ? String(PublishedPort) : [])));
  if (published.size === 0) return undefined;

  return published.size === 1 ? t('port {0}', shortList(published)) : t('ports {0}', shortList(published, 3));
}

/** Summarizes a service's problem or update. A normal start has no text, since the count and icon show it. */
export function serviceProblemText({ health }: ClusterModel, service: Service, isBrief = false): string | undefined {
  const state = health.stateOf(service.ID);
  const reason = state && findShortCause(service, state, health.of(service.ID));
  return reason && formatMessage(isBrief ? withoutExitCount(reason) : reason, t);
}

/** Summarizes a service's own problem and its broken connections. */
export function serviceTroubleText(model: ClusterModel, service: Service, isBrief = false): string {
  return joinDescription(
    serviceProblemText(model, service, isBrief),
    brokenRowText(model.health.brokenConnectionsOf(service)),
  );
}

/** The engine's message repeats the state. */
export const describeUpdate = ({ State, Message }: UpdateStatus): string => Message || State.replaceAll('_', ' ');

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
    [t('Update'), UpdateStatus && describeUpdate(UpdateStatus)],
  ] as const;
  const broken = brokenHover(model.health.brokenConnectionsOf(service), !model.simulated);
  const remarks = [isAssumed && assumedImageAdvice(), usesRoutingMesh(service) && termHovers.routingMesh()];
  const facts = factsMarkdown(Spec.Name, lines, remarks.filter(Boolean).join(' '));
  return broken ? `${broken}\n\n---\n\n${facts}` : facts;
}
