// The task fields that precedents match. In a copy of a real swarm, a precedent records a real task's outcome, and
// overrides the simulation of its program.
import type { ContainerSpec, Endpoint, Task } from '../../api';
import { sameSpec } from './orchestrator/spec-equality';

type Subject = Pick<Task, 'Spec' | 'NodeID'> & { readonly Endpoint?: Endpoint };

/** Returns the parts of a task that may decide whether it runs. */
export const traitsOf = ({ Spec, NodeID, Endpoint }: Subject) => ({
  ...(Spec.ContainerSpec as ContainerSpec),
  ContainerSpec: Spec.ContainerSpec,
  Limits: Spec.Resources?.Limits,
  Constraints: Spec.Placement?.Constraints,
  Networks: Spec.Networks,
  LogDriver: Spec.LogDriver,
  Ports: Endpoint?.Spec?.Ports?.filter(({ PublishMode }) => PublishMode === 'host'),
  NodeID,
});

export type Trait = keyof ReturnType<typeof traitsOf>;

export type Outcome =
  /** The node rejects the task, or its container never starts. */
  | { readonly Kind: 'rejected' | 'failed'; readonly Err: string }
  /** The task's program exits right after starting. */
  | { readonly Kind: 'exits'; readonly ExitCode: number }
  /**
   * `starts`: the node accepts the `Waived` settings. `healthy`: the health check passes too. `runs`: a plain server
   * also replaces the program; without `Waived`, that server has none of these settings.
   */
  | { readonly Kind: 'starts' | 'healthy' | 'runs'; readonly Waived?: readonly NodeSetting[] };

/** The settings of a container that a real node may accept although the simulation refuses them. */
export type NodeSetting = 'LogConfig' | 'Sysctls' | 'Ulimits';

/** The outcome of a service's tasks that have these traits. Null stands for a trait that isn't set. */
export type Precedent = Outcome & { readonly When: Readonly<Partial<Record<Trait, unknown>>> };

/** Creates a precedent for all tasks that have the same `shared` traits as this task. */
export function precedentOf(task: Subject, shared: readonly Trait[], outcome: Outcome): Precedent {
  const traits = traitsOf(task);
  return { ...outcome, When: Object.fromEntries(shared.map((name) => [name, traits[name] ?? null])) };
}

export function precedentFor(task: Subject, precedents: readonly Precedent[] | undefined): Precedent | undefined {
  if (!precedents?.length) return undefined;
  const traits = traitsOf(task);
  return precedents.find(({ When }) =>
    Object.entries(When).every(([name, value]) => sameSpec(value, traits[name as Trait])),
  );
}

export const isFailure = ({ Kind }: Outcome): boolean => Kind === 'rejected' || Kind === 'failed' || Kind === 'exits';
