import type { Mount, Topology, VolumeAttachment } from '../../../api';
import type { StoredNode, StoredTask, StoredVolume } from '../objects';

/** A mount of type `cluster`: a volume of the swarm, by name or as `group:<name>`. */
export interface ClusterMount {
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
}

export function clusterMounts(mounts: readonly Mount[] | undefined): readonly ClusterMount[] {
  return (mounts ?? [])
    .filter(({ Type }) => Type === 'cluster')
    .map(({ Source = '', Target = '', ReadOnly = false }) => ({ source: Source, target: Target, readOnly: ReadOnly }));
}

interface Use {
  readonly nodeID: string;
  readonly readOnly: boolean;
}

/**
 * Tracks cluster volumes and the tasks that use them, for the Volumes filter (SCHED-10, SCHED-26, ORCH-130). A volume
 * counts only once its driver has given it an ID.
 */
export class VolumeSet {
  readonly #volumes = new Map<string, StoredVolume>();
  readonly #uses = new Map<string, Map<string, Use>>();

  put(volume: StoredVolume): void {
    if (volume.Info?.VolumeID) this.#volumes.set(volume.ID, volume);
    else this.#volumes.delete(volume.ID);
  }

  remove(id: string): void {
    this.#volumes.delete(id);
  }

  reserve(task: StoredTask): void {
    const mounts = clusterMounts(task.Spec.ContainerSpec?.Mounts);
    for (const { ID, Target } of task.Volumes ?? []) {
      let uses = this.#uses.get(ID);
      if (!uses) {
        uses = new Map();
        this.#uses.set(ID, uses);
      }
      const readOnly = mounts.find(({ target }) => target === Target)?.readOnly ?? false;
      uses.set(task.ID, { nodeID: task.NodeID ?? '', readOnly });
    }
  }

  release(task: StoredTask): void {
    for (const { ID } of task.Volumes ?? []) this.#uses.get(ID)?.delete(task.ID);
  }

  /** Chooses a volume for each mount on this node. Returns undefined if any mount has none. */
  choose(mounts: readonly ClusterMount[], node: StoredNode): readonly VolumeAttachment[] | undefined {
    const chosen: VolumeAttachment[] = [];
    for (const mount of mounts) {
      const volume = this.#candidates(mount.source).find(
        (candidate) => this.unfit(candidate, mount, node) === undefined,
      );
      if (!volume) return undefined;
      chosen.push({ ID: volume.ID, Source: mount.source, Target: mount.target });
    }
    return chosen;
  }

  /** Returns the reason why the first unsatisfiable mount has no volume, or undefined if all have one. */
  why(mounts: readonly ClusterMount[], node: StoredNode): string | undefined {
    for (const mount of mounts) {
      const candidates = this.#candidates(mount.source);
      if (candidates.length === 0) return `there is no volume ${mount.source}`;
      const reasons = candidates.map((candidate) => this.unfit(candidate, mount, node));
      if (reasons.every((reason) => reason !== undefined)) return reasons[0];
    }
    return undefined;
  }

  has(source: string): boolean {
    return this.#candidates(source).length > 0;
  }

  #candidates(source: string): readonly StoredVolume[] {
    const group = source.startsWith('group:') ? source.slice('group:'.length) : undefined;
    return [...this.#volumes.values()].filter(({ Spec }) =>
      group === undefined ? Spec.Name === source : Spec.Group === group,
    );
  }

  /**
   * Returns the reason why a node can't use a volume (availability, topology or access mode), or undefined if it can.
   */
  unfit(volume: StoredVolume, mount: ClusterMount, node: StoredNode): string | undefined {
    const { Name, Availability = 'active', AccessMode, Driver } = volume.Spec;
    if (volume.PendingDelete) return `${Name} is being deleted`;
    if (Availability !== 'active') return `${Name} has availability ${Availability}`;
    const csi = node.Description?.CSIInfo?.find(({ PluginName }) => PluginName === Driver.Name);
    const places = volume.Info?.AccessibleTopology ?? [];
    // A node that reports no topology can reach every volume.
    const own = csi?.AccessibleTopology;
    if (own && places.length > 0 && !places.some((place) => isWithin(own, place))) {
      return `${Name} is not accessible from this node`;
    }
    const uses = [...(this.#uses.get(volume.ID)?.values() ?? [])];
    if ((AccessMode?.Scope ?? 'single') === 'single' && uses.some(({ nodeID }) => nodeID !== node.ID)) {
      return `${Name} is used on another node`;
    }
    switch (AccessMode?.Sharing ?? 'none') {
      case 'none':
        return uses.length > 0 ? `${Name} is used by another task` : undefined;
      case 'readonly':
        return mount.readOnly ? undefined : `${Name} allows only read-only mounts`;
      case 'onewriter':
        return !mount.readOnly && uses.some(({ readOnly }) => !readOnly) ? `${Name} already has a writer` : undefined;
      default:
        return undefined;
    }
  }
}

/** Returns true if a node's topology has all segments of a volume's topology. */
function isWithin(own: Topology, place: Topology): boolean {
  return Object.entries(place.Segments ?? {}).every(([key, value]) => own.Segments?.[key] === value);
}
