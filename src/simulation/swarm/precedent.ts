// A precedent records how a real task fared, in a swarm copied from a real one. Simulated tasks with matching fields
// get that outcome, whatever their simulated program would do.
import type { ContainerSpec, Endpoint, Task } from '../../api';
import { sameSpec } from './orchestrator/spec-equality';

type Subject = Pick<Task, 'Spec' | 'NodeID'> & { readonly Endpoint?: Endpoint };

/** Returns a task's traits: the fields that may decide whether it runs. */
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
   * The task starts. `starts`: the node accepts the `Waived` settings. `healthy`: the health check passes too. `runs`:
   * a placeholder server also replaces the program, and if `Waived` is absent, every `NodeSetting` is ignored.
   */
  | { readonly Kind: 'starts' | 'healthy' | 'runs'; readonly Waived?: readonly NodeSetting[] };

/** The settings of a container that a real node may accept although the simulation refuses them. */
export type NodeSetting = 'LogConfig' | 'Sysctls' | 'Ulimits';

/** The outcome of those tasks of a service whose fields match `When`. Null stands for a field that isn't set. */
export type Precedent = Outcome & {
  readonly When: Readonly<Partial<Record<Trait, unknown>>>;
  /** True for a failure that the real swarm no longer tries, so that its cause may be gone. */
  readonly IsPast?: boolean;
};

/** Creates a precedent that applies to all tasks whose `shared` fields equal this task's. */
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
