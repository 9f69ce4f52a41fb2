/**
 * A swarm object's `Meta.Version`: the raft index at the start of the transaction that last wrote the object (CTRL-15).
 */
export interface Version {
  readonly Index: number;
}

/** An RFC 3339 time with nine fractional digits, made by `timestamp()` of src/simulation/runtime; such strings sort by time. */
export type Timestamp = string;

/** A duration of the Engine API in nanoseconds. */
export type Nanoseconds = number;

export type Labels = Readonly<Record<string, string>>;

/** The fields that all swarm objects share (ORCH-1). */
export interface Meta {
  readonly ID: string;
  readonly Version: Version;
  readonly CreatedAt: Timestamp;
  readonly UpdatedAt: Timestamp;
}

export interface Annotations {
  readonly Name: string;
  readonly Labels: Labels;
}

/** A driver with its options, as in networks, volumes, logs and secrets. */
export interface Driver {
  readonly Name?: string;
  readonly Options?: Readonly<Record<string, string>>;
}

/** One kind of generic resource of a node or reservation (SCHED-12). */
export type GenericResource =
  | { readonly DiscreteResourceSpec: { readonly Kind: string; readonly Value: number } }
  | { readonly NamedResourceSpec: { readonly Kind: string; readonly Value: string } };

/** The upper limits on a task's resources. */
export interface Limit {
  readonly NanoCPUs?: number;
  readonly MemoryBytes?: number;
  readonly Pids?: number;
}

/** Resources that a node has, or that a task reserves. */
export interface Resources {
  readonly NanoCPUs?: number;
  readonly MemoryBytes?: number;
  readonly GenericResources?: readonly GenericResource[];
}

/** Builds an object with sorted keys, as Go writes a map into JSON. */
export function inKeyOrder<Value>(members: Iterable<readonly [key: string, value: Value]>): Record<string, Value> {
  return Object.fromEntries([...members].sort(([key], [other]) => (key < other ? -1 : key > other ? 1 : 0)));
}
