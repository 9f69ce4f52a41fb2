// Describes, as data, what a suggested fix would change, so that a copy of the swarm can try it.
import type { NodeSpec, ServiceSpec } from '../api';
import type { Message } from '../formats/message';

/** The changes of a service's spec that the fixes suggest. Without any, the spec is sent again. */
export interface SpecEdit {
  readonly isForced?: boolean;
  readonly addsConstraint?: string;
  readonly removesConstraint?: string;
  readonly maxReplicas?: number;
  readonly memoryLimit?: number;
  readonly image?: string;
  readonly stopsFirst?: boolean;
  readonly alwaysRestarts?: boolean;
}

/** A node's new availability, or the labels that it gains. */
export type NodeChange = Partial<Pick<NodeSpec, 'Availability' | 'Labels'>>;

export type RepairStep =
  | { readonly kind: 'update'; readonly edit: SpecEdit }
  | { readonly kind: 'rollback' }
  | { readonly kind: 'node'; readonly nodeID: string; readonly change: NodeChange };

/** A fix that moves or replaces the tasks of a service. */
export interface Repair {
  /** The service's name. */
  readonly service: string;
  readonly step: RepairStep;
  /** The fix without its commands, for the case that something is in their way. */
  readonly advice: Message;
}

export function editedSpec(spec: ServiceSpec, edit: SpecEdit): ServiceSpec {
  const { ContainerSpec, ForceUpdate = 0, Placement, Resources, RestartPolicy } = spec.TaskTemplate;
  const Constraints = (Placement?.Constraints ?? []).filter((constraint) => constraint !== edit.removesConstraint);
  if (edit.addsConstraint) Constraints.push(edit.addsConstraint);

  const TaskTemplate = {
    ...spec.TaskTemplate,
    Placement: { ...Placement, Constraints, MaxReplicas: edit.maxReplicas ?? Placement?.MaxReplicas },
  };
  if (edit.isForced) TaskTemplate.ForceUpdate = ForceUpdate + 1;
  if (edit.image) TaskTemplate.ContainerSpec = { ...ContainerSpec, Image: edit.image };
  if (edit.alwaysRestarts) TaskTemplate.RestartPolicy = { ...RestartPolicy, Condition: 'any' };
  if (edit.memoryLimit)
    TaskTemplate.Resources = { ...Resources, Limits: { ...Resources?.Limits, MemoryBytes: edit.memoryLimit } };
  if (!edit.stopsFirst) return { ...spec, TaskTemplate };

  const UpdateConfig = { Parallelism: 1, ...spec.UpdateConfig, Order: 'stop-first' } as const;
  return { ...spec, TaskTemplate, UpdateConfig };
}
