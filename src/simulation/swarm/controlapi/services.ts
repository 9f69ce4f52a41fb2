import type { ServiceSpec } from '../../../api';
import { needsIngress, needsNoAllocation } from '../allocator';
import type { StoredService } from '../objects';
import { StatusError } from '../status-error';
import type { ControlAPIContext } from './context';
import { requireObject, versionForUpdate, writeTransaction } from './context';
import { checkPortConflicts } from './port-conflicts';
import { interpolateService } from './service-defaults';
import { checkTaskLimit } from './task-limit';
import { checkReferences, modeKind, validateNetworks, validateServiceSpec } from './validate-service';

/**
 * Creates a service; control loops add its tasks, ports and addresses later. `id` is set when restoring a backup.
 * Throws StatusError in the order of API-25.
 */
export function createService(context: ControlAPIContext, Spec: ServiceSpec, id?: string): StoredService {
  const { store, random, sim } = context;
  validateServiceSpec(Spec);
  validateNetworks(store, Spec);
  checkPortConflicts(store, Spec);
  checkIngress(context, Spec);
  checkReferences(store, Spec);
  checkTaskLimit(store, Spec);
  return writeTransaction(context, Spec.Name, (tx) =>
    tx.create('service', {
      ID: id ?? random.newObjectId('service'),
      Spec,
      SpecVersion: { Index: 0 },
      Endpoint: { Spec: {} },
      ...(needsNoAllocation(Spec) ? { Allocated: true } : {}),
      ...(isJob(Spec) ? { JobStatus: { JobIteration: { Index: 0 }, LastExecution: sim.timestamp } } : {}),
    }),
  );
}

/**
 * Updates a service if `version` is current (CTRL-16). A rollback validates `spec` but applies the previous spec
 * (API-28, ORCH-94, ORCH-95). A job starts a new iteration (ORCH-44).
 */
export function updateService(
  context: ControlAPIContext,
  serviceID: string,
  version: number,
  spec: ServiceSpec,
  { rollback = false }: { readonly rollback?: boolean } = {},
): StoredService {
  const { store, sim } = context;
  validateServiceSpec(spec);
  const stored = requireObject(context, 'service', serviceID);
  validateNetworks(store, spec);
  if (!same(spec.EndpointSpec, stored.Spec.EndpointSpec)) checkPortConflicts(store, spec, serviceID);
  checkNetworksMoved(stored.Spec, spec);
  checkReferences(store, spec);
  checkUnchanged(stored.Spec, spec);
  const Version = versionForUpdate(context, stored, version);
  const changed = rollback ? rolledBack(stored, sim.timestamp) : updated(stored, spec);
  checkIngress(context, changed.Spec);
  checkTaskLimit(store, changed.Spec, serviceID);
  return writeTransaction(context, spec.Name, (tx) =>
    tx.update('service', { ...withAllocation(changed, stored), ...nextIteration(changed, sim.timestamp), Version }),
  );
}

/** Deletes a service at once (ORCH-27). */
export function removeService(context: ControlAPIContext, serviceID: string): void {
  requireObject(context, 'service', serviceID);
  writeTransaction(context, serviceID, (tx) => tx.remove('service', serviceID));
}

function updated(stored: StoredService, Spec: ServiceSpec): StoredService {
  const { UpdateStatus: _, ...rest } = stored;
  return {
    ...rest,
    Spec,
    SpecVersion: stored.Version,
    PreviousSpec: stored.Spec,
    PreviousSpecVersion: stored.SpecVersion,
  };
}

function rolledBack(stored: StoredService, now: string): StoredService {
  if (!stored.PreviousSpec) {
    throw new StatusError('FailedPrecondition', `service ${stored.ID} does not have a previous spec`);
  }
  return {
    ...stored,
    Spec: stored.PreviousSpec,
    SpecVersion: stored.PreviousSpecVersion ?? { Index: 0 },
    PreviousSpec: stored.Spec,
    PreviousSpecVersion: stored.SpecVersion,
    UpdateStatus: { State: 'rollback_started', StartedAt: now, Message: 'manually requested rollback' },
  };
}

/** Marks a service as unallocated if its networks or ports changed and need allocation. */
function withAllocation(changed: StoredService, stored: StoredService): StoredService {
  const before = stored.Spec;
  const now = changed.Spec;
  if (
    same(before.EndpointSpec, now.EndpointSpec) &&
    same(before.TaskTemplate.Networks, now.TaskTemplate.Networks) &&
    same(before.Networks, now.Networks)
  ) {
    return changed;
  }
  const held = changed.Endpoint.Ports?.length || changed.Endpoint.VirtualIPs?.length;
  return { ...changed, Allocated: needsNoAllocation(now) && !held };
}

function nextIteration(service: StoredService, now: string): Pick<StoredService, 'JobStatus'> {
  if (!isJob(service.Spec)) return {};
  const Index = (service.JobStatus?.JobIteration.Index ?? 0) + 1;
  return { JobStatus: { JobIteration: { Index }, LastExecution: now } };
}

/** Throws if an update changes the service's mode or name (API-28). */
function checkUnchanged(before: ServiceSpec, now: ServiceSpec): void {
  if (modeKind(before.Mode) !== modeKind(now.Mode)) {
    throw new StatusError('Unimplemented', 'service mode change is not allowed');
  }
  if (before.Name !== now.Name) throw new StatusError('Unimplemented', 'renaming services is not supported');
}

/** Throws if an update changes the deprecated `Networks` field without the task template's networks (API-28). */
function checkNetworksMoved(before: ServiceSpec, now: ServiceSpec): void {
  if (!same(before.Networks, now.Networks) && same(before.TaskTemplate.Networks, now.TaskTemplate.Networks)) {
    throw new StatusError('Unimplemented', 'networks must be migrated to TaskSpec before being changed');
  }
}

/** Throws if a service has ingress ports but the ingress network is missing (ALLOC-20). */
function checkIngress({ store }: ControlAPIContext, spec: ServiceSpec): void {
  if (!needsIngress(spec)) return;
  for (const network of store.all('network')) if (network.Spec.Ingress) return;
  throw new StatusError('FailedPrecondition', 'service needs ingress network, but no ingress network is present');
}

function isJob(spec: ServiceSpec): boolean {
  return spec.Mode?.ReplicatedJob !== undefined || spec.Mode?.GlobalJob !== undefined;
}

/** Compares parts of specs deeply, ignoring key order and absent fields. An empty list counts as absent. */
function same(value: unknown, other: unknown): boolean {
  return canonical(value) === canonical(other);
}

function canonical(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? '' : `[${value.map(canonical).join(',')}]`;
  if (typeof value !== 'object' || value === null)
    return value === undefined || value === null ? '' : JSON.stringify(value);
  const members = Object.entries(value)
    .map(([key, member]) => [key, canonical(member)] as const)
    .filter(([, text]) => text !== '')
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return members.length === 0 ? '' : `{${members.map(([key, text]) => `${key}:${text}`).join(',')}}`;
}

/** Returns a service, with its defaults filled in if `insertDefaults` is set (API-31). */
export function getService(
  context: ControlAPIContext,
  id: string,
  options: { readonly insertDefaults?: boolean } = {},
): StoredService {
  const service = requireObject(context, 'service', id);
  return options.insertDefaults ? { ...service, Spec: interpolateService(service.Spec) } : service;
}
