import type { Endpoint, EndpointSpec, ServiceSpec } from '../../../api';
import { memoizeByObject } from '../../runtime/once';
import type { ControlContext } from '../control-loop';
import type { StoredService } from '../objects';
import type { NewObject, Writable } from '../store';
import { newStatus } from '../store';

const annotationsOf = memoizeByObject(({ Name, Labels }: ServiceSpec) => ({ Name, Labels: Labels ?? {} }));
const endpointOf = memoizeByObject((Spec: EndpointSpec): Endpoint => ({ Spec }));
const noEndpoint: Endpoint = {};
const noLabels = {};

/**
 * Builds a task from a service's current spec, with the state NEW and the desired state RUNNING (ORCH-16). Slots count
 * from 1; slot 0 is for tasks identified by their node. A job's task gets the current iteration.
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
  // Assign instead of spreading, so that tasks of the same shape share one V8 hidden class.
  if (slot > 0) task.Slot = slot;
  if (nodeID) task.NodeID = nodeID;
  if (logDriver) task.LogDriver = logDriver;
  if (service.JobStatus) task.JobIteration = { Index: service.JobStatus.JobIteration.Index };
  return task;
}
