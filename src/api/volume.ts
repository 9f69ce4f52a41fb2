import type { Labels, Meta, Timestamp } from './common';

/** The location of a node or volume, such as `{zone: 'a'}`. */
export interface Topology {
  readonly Segments?: Labels;
}

/** The spec of a cluster volume in `POST /volumes/create` (API 1.42 and later). */
export interface ClusterVolumeSpec {
  /** Volumes of a group are interchangeable: a mount may name `group:<Group>`. */
  readonly Group?: string;
  readonly AccessMode?: {
    readonly Scope?: 'single' | 'multi';
    readonly Sharing?: 'none' | 'readonly' | 'onewriter' | 'all';
    readonly MountVolume?: { readonly FsType?: string; readonly MountFlags?: readonly string[] };
    readonly BlockVolume?: Readonly<Record<string, never>>;
  };
  readonly AccessibilityRequirements?: {
    readonly Requisite?: readonly Topology[];
    readonly Preferred?: readonly Topology[];
  };
  readonly CapacityRange?: { readonly RequiredBytes?: number; readonly LimitBytes?: number };
  readonly Secrets?: readonly { readonly Key: string; readonly Secret: string }[];
  readonly Availability?: 'active' | 'pause' | 'drain';
}

export type PublishState = 'pending-publish' | 'published' | 'pending-node-unpublish' | 'pending-controller-unpublish';

export interface PublishStatus {
  readonly NodeID: string;
  readonly State: PublishState;
  readonly PublishContext?: Labels;
}

export interface ClusterVolumeInfo {
  readonly CapacityBytes?: number;
  readonly VolumeContext?: Labels;
  readonly VolumeID?: string;
  readonly AccessibleTopology?: readonly Topology[];
}

/** The swarm-specific part of a volume, as the Engine API shows it. */
export interface ClusterVolume extends Meta {
  readonly Spec: ClusterVolumeSpec;
  readonly PublishStatus?: readonly PublishStatus[];
  readonly Info?: ClusterVolumeInfo;
}

export interface SwarmVolume {
  readonly ClusterVolume: ClusterVolume;
  readonly CreatedAt: Timestamp | string;
  readonly Driver: string;
  readonly Labels: Labels | null;
  readonly Mountpoint: string;
  readonly Name: string;
  readonly Options: Labels | null;
  readonly Scope: 'global';
}

export interface VolumeAttachment {
  readonly ID: string;
  readonly Source: string;
  readonly Target: string;
}

/** Returns true if mount options such as `addr=nfs,ro` make it read-only. The last `ro` or `rw` wins. */
export const hasReadOnlyOption = (options = ''): boolean =>
  options.split(',').findLast((word) => word === 'ro' || word === 'rw') === 'ro';

/** Returns the folder that a local volume's options mount: a bind on the same machine, or an NFS export of `host`. */
export function mountedFolder(
  options: Readonly<Record<string, string>> | null | undefined,
): { readonly path: string; readonly host?: string } | undefined {
  const { type = '', o = '', device = '' } = options ?? {};
  if (/(?:^|,)r?bind(?:,|$)/.test(o)) return { path: device };
  const [, server, path] = /^([^:]*):(\/.*)$/.exec(device) ?? [];
  const host = /(?:^|,)addr=([^,]+)/.exec(o)?.[1] ?? server;
  return /^nfs/.test(type) && host && path ? { path, host } : undefined;
}
