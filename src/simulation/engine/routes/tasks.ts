import { listFilters, taskStateOrder } from '../../../api';
import type { StoredTask } from '../../swarm/objects';
import { taskName } from '../../swarm/objects';
import { isTaskDirty } from '../../swarm/orchestrator/dirty';
import type { Store } from '../../swarm/store';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { projectTask } from '../projection/task';
import { taskProjectionCache } from '../projection/task-cache';
import type { FilterArgs } from '../router/filters';
import { anyPrefix, checkFilterKeys, isTrue, matchesFilter, matchLabels, parseFilters } from '../router/filters';
import type { NodeRoute } from './answers';
import { ok, reads } from './answers';
import { lookup } from './lookup';

export const taskRoutes: readonly NodeRoute[] = [
  reads('GET', '/tasks', list),
  reads('GET', '/tasks/{id}', ({ engine, params }) => {
    const { store } = engine.manager();
    return ok(projectTask(lookup(store, 'task', params.id!), engine.profile.clusterVolumes));
  }),
];

function list({ engine, query }: RouteContext<NodeEngine>) {
  const filters = parseFilters(query, engine.profile);
  const { store } = engine.manager();
  checkFilterKeys(filters, listFilters.tasks, engine.profile.oldWords);
  const services = (filters.get('service') ?? []).map((value) => lookup(store, 'service', value).ID);
  const nodes = (filters.get('node') ?? []).map((value) => lookup(store, 'node', value).ID);
  for (const state of filters.get('desired-state') ?? []) {
    if (!(state.toLowerCase() in taskStateOrder))
      throw new EngineError(500, `Invalid desired-state filter: '${state}'`);
  }
  const tasks: StoredTask[] = [];
  for (const task of candidates(store, services, nodes)) {
    if ((nodes.length === 0 || nodes.includes(task.NodeID ?? '')) && fits(store, filters, task)) tasks.push(task);
  }
  return { ...ok(taskProjectionCache(store).project(tasks, engine.profile.clusterVolumes)), lasting: true };
}

/** Yields the tasks to filter, from the narrowest index: by service, by node, or all. */
function* candidates(store: Store, services: readonly string[], nodes: readonly string[]): Iterable<StoredTask> {
  if (services.length > 0) for (const id of new Set(services)) yield* store.tasksOfService(id).values();
  else if (nodes.length > 0) for (const id of new Set(nodes)) yield* store.tasksOnNode(id).values();
  else yield* store.all('task');
}

function fits(store: Store, filters: FilterArgs, task: StoredTask): boolean {
  return (
    anyPrefix(filters, 'id', task.ID) &&
    (!filters.has('name') || anyPrefix(filters, 'name', taskName(task))) &&
    matchLabels(filters, 'label', task.ServiceAnnotations.Labels) &&
    matchesFilter(filters, 'desired-state', (state) => task.DesiredState === state.toLowerCase()) &&
    runtimeFits(filters, task) &&
    upToDateFits(store, filters, task)
  );
}

/** Applies the `runtime` filter. Network attachments are hidden unless they are requested (API-23). */
function runtimeFits(filters: FilterArgs, task: StoredTask): boolean {
  const runtime = task.Spec.NetworkAttachmentSpec ? 'attachment' : task.Spec.PluginSpec ? 'plugin' : 'container';
  const wanted = filters.get('runtime');
  return wanted && wanted.length > 0 ? wanted.includes(runtime) : runtime === 'container';
}

/**
 * Applies the `_up-to-date` filter: tasks that the current spec wouldn't replace (ORCH-80), including tasks from before
 * a scaling (API-111).
 */
function upToDateFits(store: Store, filters: FilterArgs, task: StoredTask): boolean {
  const wanted = filters.get('_up-to-date');
  if (!wanted?.some((value) => isTrue(value))) return true;
  const service = task.ServiceID ? store.get('service', task.ServiceID) : undefined;
  if (!service) return false;
  return !isTaskDirty(service, task, task.NodeID ? store.get('node', task.NodeID) : undefined);
}
