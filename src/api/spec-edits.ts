// Returns a service's spec with a part replaced.

import type { ContainerSpec } from './container-spec';
import { incremented } from './exact-integers';
import type { ServiceSpec } from './service';
import type { TaskSpec } from './task';

export const withTask = (spec: ServiceSpec, change: Partial<TaskSpec>): ServiceSpec => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, ...change },
});

export const withContainer = (spec: ServiceSpec, change: Partial<ContainerSpec>): ServiceSpec =>
  withTask(spec, { ContainerSpec: { ...spec.TaskTemplate.ContainerSpec, ...change } });

/** Increments `ForceUpdate`, which makes every task outdated (ORCH-82). */
export const withForceUpdate = (spec: ServiceSpec): ServiceSpec =>
  withTask(spec, { ForceUpdate: incremented(spec.TaskTemplate.ForceUpdate) });
