import type { ContainerSummary, ImageSummary } from '../../../api';
import { humanSize } from '../../../formats/units';
import { ago } from '../cells';
import type { Cli } from '../cli';
import type { Listing } from '../listing';
import type { VolumeAnswer } from '../volume';

/** One record of the build cache. */
export interface CacheRecord {
  readonly ID: string;
  readonly Type: string;
  readonly Parent?: string;
  readonly Parents?: readonly string[] | null;
  readonly Description?: string;
  readonly InUse: boolean;
  readonly Shared: boolean;
  readonly Size: number;
  readonly CreatedAt: string;
  readonly LastUsedAt?: string | null;
  readonly UsageCount: number;
}

/** The total disk usage of one kind of object. */
interface Usage {
  readonly Reclaimable?: number;
  readonly TotalSize?: number;
}

/** The response of `GET /system/df`. */
export interface DiskUsage {
  readonly LayersSize: number;
  readonly Images: readonly ImageSummary[] | null;
  readonly Containers: readonly ContainerSummary[] | null;
  readonly Volumes: readonly VolumeAnswer[] | null;
  readonly BuildCache: readonly CacheRecord[] | null;
  /** The totals for images, sent since API 1.52. */
  readonly ImageUsage?: Usage;
}

export const usageListing: Listing = {
  type: '*formatter.diskUsageImagesContext',
  headers: { Type: 'TYPE', TotalCount: 'TOTAL', Active: 'ACTIVE', Size: 'SIZE', Reclaimable: 'RECLAIMABLE' },
  table: '{{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}',
  raw: 'type: {{.Type}}\ntotal: {{.TotalCount}}\nactive: {{.Active}}\nsize: {{.Size}}\nreclaimable: {{.Reclaimable}}\n',
};

/** Formats the reclaimable bytes, with their percentage if the total is known. */
function reclaimable(free: number, total: number): string {
  return total > 0 ? `${humanSize(free)} (${Math.trunc((free * 100) / total)}%)` : humanSize(free);
}

const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0);

/** Returns the rows of `system df`: one each for images, containers, volumes and the build cache. */
export function usageRows({ LayersSize, Images, Containers, Volumes, BuildCache, ImageUsage }: DiskUsage) {
  const images = Images ?? [];
  const used = images.filter(
    ({ Containers: count, Size, SharedSize }) => count !== 0 && Size !== -1 && SharedSize !== -1,
  );
  const containers = Containers ?? [];
  const isActive = ({ State }: ContainerSummary) => ['running', 'paused', 'restarting'].includes(State);
  const own = (some: readonly ContainerSummary[]) => sum(some.map(({ SizeRw = 0 }) => SizeRw));
  const volumes = Volumes ?? [];
  const sized = volumes.filter(({ UsageData }) => UsageData && UsageData.Size !== -1);
  const cache = BuildCache ?? [];
  const cacheSize = builderSize(cache);
  const size = (some: readonly VolumeAnswer[]) => sum(some.map(({ UsageData }) => UsageData?.Size ?? 0));
  return [
    {
      Type: 'Images',
      TotalCount: String(images.length),
      Active: String(images.filter(({ Containers: count }) => count > 0).length),
      Size: humanSize(LayersSize),
      Reclaimable: reclaimable(
        ImageUsage ? (ImageUsage.Reclaimable ?? 0) : LayersSize - sum(used.map((one) => one.Size - one.SharedSize)),
        LayersSize,
      ),
    },
    {
      Type: 'Containers',
      TotalCount: String(containers.length),
      Active: String(containers.filter(isActive).length),
      Size: humanSize(own(containers)),
      Reclaimable: reclaimable(own(containers.filter((one) => !isActive(one))), own(containers)),
    },
    {
      Type: 'Local Volumes',
      TotalCount: String(volumes.length),
      Active: String(volumes.filter(({ UsageData }) => (UsageData?.RefCount ?? 0) > 0).length),
      Size: humanSize(size(sized)),
      Reclaimable: reclaimable(size(sized.filter(({ UsageData }) => UsageData?.RefCount === 0)), size(sized)),
    },
    {
      Type: 'Build Cache',
      TotalCount: String(cache.length),
      Active: String(cache.filter(({ InUse }) => InUse).length),
      Size: humanSize(cacheSize),
      Reclaimable: humanSize(cacheSize - sum(cache.filter((one) => one.InUse && !one.Shared).map((one) => one.Size))),
    },
  ];
}

export function builderSize(cache: readonly CacheRecord[]): number {
  return sum(cache.filter(({ Shared }) => !Shared).map(({ Size }) => Size));
}

export const cacheListing: Listing = {
  type: '*formatter.buildCacheContext',
  headers: {
    ID: 'CACHE ID',
    Parent: 'PARENT',
    CacheType: 'CACHE TYPE',
    Size: 'SIZE',
    CreatedSince: 'CREATED',
    LastUsedSince: 'LAST USED',
    UsageCount: 'USAGE',
    InUse: 'IN USE',
    Shared: 'SHARED',
    Description: 'DESCRIPTION',
  },
  raw: `build_cache_id: {{.ID}}
parent_id: {{.Parent}}
build_cache_type: {{.CacheType}}
description: {{.Description}}
created_at: {{.CreatedAt}}
created_since: {{.CreatedSince}}
last_used_at: {{.LastUsedAt}}
last_used_since: {{.LastUsedSince}}
usage_count: {{.UsageCount}}
in_use: {{.InUse}}
shared: {{.Shared}}
`,
  table: '{{.ID}}\t{{.CacheType}}\t{{.Size}}\t{{.CreatedSince}}\t{{.LastUsedSince}}\t{{.UsageCount}}\t{{.Shared}}',
};

/** Sorts build cache records least recently used first, then by ID. */
export function cacheOrder(one: CacheRecord, other: CacheRecord): number {
  const [left, right] = [one.LastUsedAt ?? '', other.LastUsedAt ?? ''];
  if (left !== right) return left < right ? -1 : 1;
  return one.ID < other.ID ? -1 : 1;
}

export function cacheRow(cli: Cli, record: CacheRecord, truncate: boolean) {
  const short = (id: string) => (truncate ? id.replace(/^sha256:/, '').slice(0, 12) : id);
  const { LastUsedAt } = record;
  return {
    ID: `${short(record.ID)}${record.InUse ? '*' : ''}`,
    Parent: short(record.Parents?.join(', ') || (record.Parent ?? '')),
    CacheType: record.Type,
    Description: record.Description ?? '',
    Size: humanSize(record.Size, 3),
    CreatedAt: record.CreatedAt,
    CreatedSince: ago(cli, record.CreatedAt),
    LastUsedAt: LastUsedAt ?? '',
    LastUsedSince: LastUsedAt ? ago(cli, LastUsedAt) : '',
    UsageCount: String(record.UsageCount),
    InUse: String(record.InUse),
    Shared: String(record.Shared),
  };
}
