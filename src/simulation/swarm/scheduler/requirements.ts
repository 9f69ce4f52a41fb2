import type { Driver, GenericResource, NetworkAttachment, Platform } from '../../../api';
import type { Constraint } from '../constraint';
import { parseConstraints } from '../constraint';
import type { StoredTask } from '../objects';
import type { ClusterMount } from './volumes';
import { clusterMounts } from './volumes';

/** A plugin that a task needs on its node (SCHED-13). */
export interface PluginNeed {
  readonly type: 'Network' | 'Volume' | 'Log';
  readonly name: string;
}

/** A kind of generic resource and how many of it a task reserves. */
export interface GenericNeed {
  readonly kind: string;
  /** The reserved amount. Infinite for a reservation by name, which no node can satisfy. */
  readonly value: number;
}

/** The resources and ports that a task occupies on its node (SCHED-18). */
export interface Footprint {
  readonly nanoCPUs: number;
  readonly memoryBytes: number;
  readonly generic: readonly GenericNeed[];
  /** Host-mode ports with a published number, as `tcp/80` (SCHED-16). */
  readonly hostPorts: readonly string[];
}

export const noFootprint: Footprint = { nanoCPUs: 0, memoryBytes: 0, generic: [], hostPorts: [] };

/** The properties of a task that the filters and the ranking use. Tasks with equal requirements share one object. */
export interface Requirements {
  readonly footprint: Footprint;
  readonly plugins: readonly PluginNeed[];
  /** True if the plugin filter applies: the task has networks, a log driver or volume plugins (SCHED-13). */
  readonly usesPlugins: boolean;
  /** The parsed constraints. Empty if they are malformed (SCHED-14). */
  readonly constraints: readonly Constraint[];
  readonly platforms: readonly Platform[];
  readonly maxReplicas: number;
  readonly volumes: readonly ClusterMount[];
  /** Descriptors of the spread preferences, outermost first. */
  readonly preferences: readonly string[];
  /** A key shared by all tasks that suit the same nodes, ignoring the resources that other tasks hold. */
  readonly fixedKey: string;
  /**
   * A key shared by all tasks with the same scheduling outcome. Undefined if the outcome depends on the service's other
   * tasks.
   */
  readonly fateKey: string | undefined;
}

/** Returns the resources and ports that a task occupies, or the shared `noFootprint` if there are none. */
export function footprintOf(task: StoredTask): Footprint {
  const reservations = task.Spec.Resources?.Reservations;
  const ports = task.Endpoint?.Ports ?? task.Endpoint?.Spec?.Ports;
  const hostPorts = ports?.some((port) => port.PublishMode === 'host' && port.PublishedPort)
    ? ports
        .filter((port) => port.PublishMode === 'host' && port.PublishedPort)
        .map((port) => `${port.Protocol ?? 'tcp'}/${port.PublishedPort}`)
    : noFootprint.hostPorts;
  const nanoCPUs = reservations?.NanoCPUs ?? 0;
  const memoryBytes = reservations?.MemoryBytes ?? 0;
  const generic = reservations?.GenericResources?.length
    ? genericNeeds(reservations.GenericResources)
    : noFootprint.generic;
  if (nanoCPUs === 0 && memoryBytes === 0 && generic.length === 0 && hostPorts.length === 0) return noFootprint;
  return { nanoCPUs, memoryBytes, generic, hostPorts };
}

function genericNeeds(resources: readonly GenericResource[]): GenericNeed[] {
  return resources.map((resource) =>
    'DiscreteResourceSpec' in resource
      ? { kind: resource.DiscreteResourceSpec.Kind, value: resource.DiscreteResourceSpec.Value }
      : { kind: resource.NamedResourceSpec.Kind, value: Number.POSITIVE_INFINITY },
  );
}

const known = new Map<string, Requirements>();
/** The size limit of the cache of shared requirements. */
const knownAtMost = 10_000;

/** A cache of the last task read for each spec, with its requirements. */
const lastRead = new WeakMap<StoredTask['Spec'], { readonly task: StoredTask; readonly requirements: Requirements }>();

/**
 * Returns true if two tasks of one spec have the same ports and networks. Compares by reference, because tasks share
 * their unchanged parts.
 */
function isAlike(task: StoredTask, other: StoredTask): boolean {
  const [a = noAttachments, b = noAttachments] = [task.NetworksAttachments, other.NetworksAttachments];
  return (
    task.Endpoint === other.Endpoint &&
    a.length === b.length &&
    a.every(({ Network }, at) => Network === b[at]!.Network)
  );
}

export function requirementsOf(task: StoredTask): Requirements {
  if (!task.Spec.Placement && !task.NetworksAttachments) return readRequirements(task);
  const last = lastRead.get(task.Spec);
  if (last && isAlike(last.task, task)) return last.requirements;
  const requirements = readRequirements(task);
  lastRead.set(task.Spec, { task, requirements });
  return requirements;
}

function readRequirements(task: StoredTask): Requirements {
  const placement = task.Spec.Placement;
  const footprint = footprintOf(task);
  const plugins = pluginNeeds(task);
  const volumes = task.Spec.ContainerSpec?.Mounts?.length ? clusterMounts(task.Spec.ContainerSpec.Mounts) : noVolumes;
  if (!placement && footprint === noFootprint && plugins === noPlugins && volumes.length === 0) return noRequirements;
  const expressions = placement?.Constraints ?? [];
  const platforms = placement?.Platforms ?? [];
  const maxReplicas = placement?.MaxReplicas ?? 0;
  const preferences = (placement?.Preferences ?? []).flatMap(({ Spread }) => Spread?.SpreadDescriptor ?? []);
  const fixedKey = JSON.stringify([plugins, expressions, platforms]);
  const fateKey = footprint === noFootprint ? fixedKey : fixedKey + JSON.stringify(footprint);
  const key = `${fateKey}${maxReplicas}${preferences}${volumes.length > 0 ? JSON.stringify(volumes) : ''}`;
  const shared = known.get(key);
  if (shared) return shared;
  const requirements: Requirements = {
    footprint,
    plugins: plugins.needs,
    usesPlugins: plugins.enabled,
    constraints: readConstraints(expressions),
    platforms,
    maxReplicas,
    volumes,
    preferences,
    fixedKey,
    fateKey: maxReplicas > 0 || volumes.length > 0 ? undefined : fateKey,
  };
  if (known.size >= knownAtMost) known.clear();
  known.set(key, requirements);
  return requirements;
}

function readConstraints(expressions: readonly string[]): readonly Constraint[] {
  try {
    return parseConstraints(expressions);
  } catch {
    return []; // Malformed constraints are ignored (SCHED-14).
  }
}

interface PluginNeeds {
  readonly needs: readonly PluginNeed[];
  readonly enabled: boolean;
}

const noAttachments: readonly NetworkAttachment[] = [];
const noVolumes: readonly ClusterMount[] = [];
const noPlugins: PluginNeeds = { needs: [], enabled: false };

export const noRequirements: Requirements = {
  footprint: noFootprint,
  plugins: noPlugins.needs,
  usesPlugins: false,
  constraints: [],
  platforms: [],
  maxReplicas: 0,
  volumes: noVolumes,
  preferences: [],
  fixedKey: '',
  fateKey: '',
};

function pluginNeeds(task: StoredTask): PluginNeeds {
  const networks = task.NetworksAttachments;
  const mounts = task.Spec.ContainerSpec?.Mounts;
  const log: Driver | undefined = task.Spec.LogDriver;
  if (!networks?.length && !mounts?.length && !log) return noPlugins;
  const needs: PluginNeed[] = [];
  for (const mount of mounts ?? []) {
    const name = mount.Type === 'volume' ? mount.VolumeOptions?.DriverConfig?.Name : undefined;
    // Every engine has the local driver, even if it doesn't list it.
    if (name && name !== 'local') needs.push({ type: 'Volume', name });
  }
  const enabled = needs.length > 0 || (networks ?? []).length > 0 || log !== undefined;
  for (const { Network } of networks ?? []) {
    if (Network.DriverState?.Name) needs.push({ type: 'Network', name: Network.DriverState.Name });
  }
  if (log?.Name && log.Name !== 'none') needs.push({ type: 'Log', name: log.Name });
  return enabled ? { needs, enabled } : noPlugins;
}
