import type { FilterName, Platform } from '../../../api';
import { formatCpus, formatSize } from '../../../formats/size';
import { constraintHolds, constraintText, failedConstraint } from '../constraint';
import type { StoredNode } from '../objects';
import type { NodeView } from './node-info';
import { freeCPUs, freeGeneric, freeMemory } from './node-info';
import type { PluginNeed, Requirements } from './requirements';

/** A scheduler filter, which decides whether a node suits a task (SCHED-10 to SCHED-17). */
export interface Filter {
  readonly name: FilterName;
  /** True if the filter reads only the node object, so its result holds until the node changes. */
  readonly fixed: boolean;
  enabled(task: Requirements): boolean;
  /**
   * Returns true if the node passes. `serviceTasks` counts the service's active tasks on the node. Call it only if the
   * filter is enabled.
   */
  check(task: Requirements, view: NodeView, serviceTasks: number): boolean;
  /** Describes the property that the filter checked, for users. */
  value(task: Requirements, view: NodeView, serviceTasks: number): string;
  /** Returns the engine's message for `count` nodes that failed the filter (SCHED-26). */
  explain(count: number): string;
}

function nodes(count: number): string {
  return count === 1 ? '1 node' : `${count} nodes`;
}

const ready: Filter = {
  name: 'Ready',
  fixed: true,
  enabled: () => true,
  check: (_, { node }) => node.Status.State === 'ready' && node.Spec.Availability === 'active',
  value: (_, { node }) =>
    node.Status.State === 'ready' ? `availability ${node.Spec.Availability}` : `state ${node.Status.State}`,
  explain: (count) => `${nodes(count)} not available for new tasks`,
};

const resource: Filter = {
  name: 'Resource',
  fixed: false,
  enabled: ({ footprint }) => footprint.nanoCPUs > 0 || footprint.memoryBytes > 0 || footprint.generic.length > 0,
  check: ({ footprint }, view) =>
    footprint.nanoCPUs <= freeCPUs(view) &&
    footprint.memoryBytes <= freeMemory(view) &&
    // A reservation of zero still requires the node to have that kind of resource.
    footprint.generic.every((need) => Math.max(1, need.value) <= freeGeneric(view, need.kind)),
  value: ({ footprint }, view) => {
    const described = view.node.Description?.Resources;
    const { nanoCPUs, memoryBytes, generic } = footprint;
    const parts: string[] = [];
    if (nanoCPUs > 0) {
      const free = `${formatCpus(freeCPUs(view))} of ${formatCpus(described?.NanoCPUs ?? 0)} CPUs free`;
      parts.push(nanoCPUs > freeCPUs(view) ? `${free}, ${formatCpus(nanoCPUs)} wanted` : free);
    }
    if (memoryBytes > 0) {
      const free = `${formatSize(freeMemory(view))} of ${formatSize(described?.MemoryBytes ?? 0)} memory free`;
      parts.push(memoryBytes > freeMemory(view) ? `${free}, ${formatSize(memoryBytes)} wanted` : free);
    }
    for (const { kind, value } of generic) {
      if (value === Number.POSITIVE_INFINITY) {
        parts.push(`${kind} can be reserved by number only, not by name`);
        continue;
      }
      const free = `${freeGeneric(view, kind)} ${kind} free`;
      parts.push(value > freeGeneric(view, kind) ? `${free}, ${value} wanted` : free);
    }
    return parts.join(', ');
  },
  explain: (count) => `insufficient resources on ${nodes(count)}`,
};

/** Returns the first required plugin that a node lacks, if any. */
export function missingPlugin(task: Requirements, node: StoredNode): PluginNeed | undefined {
  const engine = node.Description?.Engine;
  if (!engine) return undefined;
  const installed = engine.Plugins ?? [];
  return task.plugins.find(({ type, name }) => {
    // An engine that lists no log drivers doesn't report them, so assume that it has the driver.
    if (type === 'Log' && !installed.some((plugin) => plugin.Type === 'Log')) return false;
    return !installed.some(
      (plugin) => plugin.Type === type && (plugin.Name === name || plugin.Name === `${name}:latest`),
    );
  });
}

const plugin: Filter = {
  name: 'Plugin',
  fixed: true,
  enabled: ({ usesPlugins }) => usesPlugins,
  check: (task, { node }) => missingPlugin(task, node) === undefined,
  value: (task, { node }) => {
    const missing = missingPlugin(task, node);
    if (missing) return `no ${missing.type} plugin ${missing.name}`;
    return task.plugins.length === 0
      ? 'no plugin needed'
      : [...new Set(task.plugins.map(({ name }) => name))].join(', ');
  },
  explain: (count) => `missing plugin on ${nodes(count)}`,
};

const constraint: Filter = {
  name: 'Constraint',
  fixed: true,
  enabled: ({ constraints }) => constraints.length > 0,
  check: ({ constraints }, { node }) => constraints.every((candidate) => constraintHolds(candidate, node)),
  value: ({ constraints }, { node }) => {
    const failed = failedConstraint(constraints, node);
    if (!failed) return constraints.map(constraintText).join(', ');
    const { key } = failed.constraint;
    const found = failed.value === undefined ? 'there is no such key' : `${key} is "${failed.value}"`;
    return `${constraintText(failed.constraint)}: ${found}`;
  },
  explain: (count) => `scheduling constraints not satisfied on ${nodes(count)}`,
};

export function normalizeArchitecture(name: string | undefined): string {
  if (name === 'x86_64') return 'amd64';
  return name === 'aarch64' ? 'arm64' : (name ?? '');
}

function platformFits(wanted: Platform, own: Platform): boolean {
  return (
    (!wanted.Architecture || normalizeArchitecture(wanted.Architecture) === normalizeArchitecture(own.Architecture)) &&
    (!wanted.OS || wanted.OS === own.OS)
  );
}

const platform: Filter = {
  name: 'Platform',
  fixed: true,
  enabled: ({ platforms }) => platforms.length > 0,
  check: ({ platforms }, { node }) => {
    const own = node.Description?.Platform;
    return own !== undefined && platforms.some((wanted) => platformFits(wanted, own));
  },
  value: (_, { node }) => {
    const own = node.Description?.Platform;
    return own ? `${own.OS ?? ''}/${own.Architecture ?? ''}` : 'platform not known';
  },
  explain: (count) => `unsupported platform on ${nodes(count)}`,
};

const hostPort: Filter = {
  name: 'HostPort',
  fixed: false,
  enabled: ({ footprint }) => footprint.hostPorts.length > 0,
  check: ({ footprint }, view) => !footprint.hostPorts.some((port) => view.hostPorts.has(port)),
  value: ({ footprint }, view) => {
    const used = footprint.hostPorts.filter((port) => view.hostPorts.has(port));
    return used.length > 0 ? `${used.join(', ')} in use` : `${footprint.hostPorts.join(', ')} free`;
  },
  explain: (count) => `host-mode port already in use on ${nodes(count)}`,
};

const maxReplicas: Filter = {
  name: 'MaxReplicas',
  fixed: false,
  enabled: (task) => task.maxReplicas > 0,
  check: (task, _, serviceTasks) => serviceTasks < task.maxReplicas,
  value: (task, _, serviceTasks) => `${serviceTasks} of at most ${task.maxReplicas} tasks of the service`,
  explain: () => 'max replicas per node limit exceed',
};

const volumes: Filter = {
  name: 'Volumes',
  fixed: false,
  enabled: (task) => task.volumes.length > 0,
  check: (task, view) => view.volumes.why(task.volumes, view.node) === undefined,
  value: (task, view) =>
    view.volumes.why(task.volumes, view.node) ?? task.volumes.map(({ source }) => source).join(', '),
  explain: (count) => `cannot fulfill requested CSI volume mounts on ${nodes(count)}`,
};

/** All filters, in the order in which they are applied (SCHED-10). */
export const filters: readonly Filter[] = [
  ready,
  resource,
  plugin,
  constraint,
  platform,
  hostPort,
  maxReplicas,
  volumes,
];

export const fixedFilters = filters.filter((filter) => filter.fixed);
export const heldFilters = filters.filter((filter) => !filter.fixed);
