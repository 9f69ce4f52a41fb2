import type { Endpoint, EndpointSpec, ServiceSpec } from '../../api';
import { once } from '../../sim/once';
import type { ControlContext } from '../control-loop';
import type { StoredService } from '../objects';
import type { NewObject, Writable } from '../store';
import { newStatus } from '../store';

const annotationsOf = once(({ Name, Labels }: ServiceSpec) => ({ Name, Labels: Labels ?? {} }));
const endpointOf = once((Spec: EndpointSpec): Endpoint => ({ Spec }));
const noEndpoint: Endpoint = {};
const noLabels = {};

/**
 * A new task of a service with copies of what the service says now (ORCH-16): observed NEW, desired RUNNING.
 * Slots count from 1; 0 (or a node of its own) stands for tasks that are told apart by their node. A job's task gets
 * the present iteration.
 */
export function newTask(
  { store, sim, random }: ControlContext,
  service: StoredService,
  slot: number,
  nodeID?: string,
): NewObject<'task'> {
  const { Spec } = service;
  const logDriver = Spec.TaskTemplate.LogDriver ?? store.cluster?.Spec.TaskDefaults?.LogDriver;
  const drawn = random.objectId();
  const { given } = random;
  const task: Writable<NewObject<'task'>> = {
    ID: given.matters ? given.reuse(`task ${service.ID} ${slot || nodeID}`, drawn) : drawn,
    Labels: noLabels,
    ServiceAnnotations: annotationsOf(Spec),
    Spec: Spec.TaskTemplate,
    SpecVersion: service.SpecVersion,
    ServiceID: service.ID,
    Status: newStatus(sim.timestamp, 'new', 'created'),
    DesiredState: 'running',
    Endpoint: Spec.EndpointSpec ? endpointOf(Spec.EndpointSpec) : noEndpoint,
  };
  // Set, not spread: so tasks of the same form have one hidden class, not one each.
  if (slot > 0) task.Slot = slot;
  if (nodeID) task.NodeID = nodeID;
  if (logDriver) task.LogDriver = logDriver;
  if (service.JobStatus) task.JobIteration = { Index: service.JobStatus.JobIteration.Index };
  return task;
}
