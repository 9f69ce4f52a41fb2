import { compareNatural } from '../../../formats/natural';
import { humanSize } from '../../../formats/units';
import { encodePathSegment } from '../api';
import { labelText } from '../cells';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { requireNameOrId } from '../names';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';
import { pairsToMap } from '../service/parts';
import { toGoValue } from '../types/schema';

/** A volume in an engine's response. */
export interface VolumeAnswer {
  readonly Name: string;
  readonly Driver: string;
  readonly Mountpoint: string;
  readonly Scope: string;
  readonly Labels?: Readonly<Record<string, string>> | null;
  readonly UsageData?: { readonly RefCount: number; readonly Size: number } | null;
  readonly ClusterVolume?: {
    readonly ID: string;
    readonly Version: { readonly Index: number };
    readonly Spec: { readonly Group?: string; readonly Availability?: string };
    readonly Info?: { readonly VolumeID?: string };
    readonly PublishStatus?: readonly unknown[];
  } | null;
}

export const volumeListing: Listing = {
  type: '*formatter.volumeContext',
  headers: {
    ID: 'ID',
    Name: 'VOLUME NAME',
    Group: 'GROUP',
    Driver: 'DRIVER',
    Scope: 'SCOPE',
    Availability: 'AVAILABILITY',
    Mountpoint: 'MOUNTPOINT',
    Labels: 'LABELS',
    Links: 'LINKS',
    Size: 'SIZE',
    Status: 'STATUS',
  },
  table: '{{.Driver}}\t{{.Name}}',
  quiet: '{{.Name}}',
  raw: 'name: {{.Name}}\\ndriver: {{.Driver}}\\n',
  rawQuiet: 'name: {{.Name}}',
};

export function volumeRow(volume: VolumeAnswer) {
  const { ClusterVolume: cluster, UsageData: usage } = volume;
  return {
    Name: volume.Name,
    Driver: volume.Driver,
    Scope: volume.Scope,
    Mountpoint: volume.Mountpoint,
    Labels: labelText(volume.Labels),
    Links: usage ? String(usage.RefCount) : 'N/A',
    Size: usage ? humanSize(usage.Size) : 'N/A',
    Group: cluster ? (cluster.Spec.Group ?? '') : 'N/A',
    Availability: cluster ? (cluster.Spec.Availability ?? '') : 'N/A',
    Status: clusterStatus(cluster),
  };
}

function clusterStatus(cluster: VolumeAnswer['ClusterVolume']): string {
  if (!cluster) return 'N/A';
  if (!cluster.Info?.VolumeID) return 'pending creation';
  const count = cluster.PublishStatus?.length ?? 0;
  return count === 0 ? 'created' : `in use (${count} node${count === 1 ? '' : 's'})`;
}

const list: Handler = async ({ cli, flags }) => {
  const api = await cli.api();
  const { Volumes } = await api.get<{ readonly Volumes: readonly VolumeAnswer[] | null }>('/volumes', {
    filters: flags.filters(),
  });
  const quiet = flags.is('quiet');
  const cluster = flags.is('cluster');
  const clusterFormat = quiet
    ? '{{.Name}}'
    : 'table {{.Name}}\t{{.Group}}\t{{.Driver}}\t{{.Availability}}\t{{.Status}}';
  const usual = expandFormat(volumeListing, await chosenFormat(cli, flags, 'volumesFormat'), quiet);
  const shown = (Volumes ?? []).filter((volume) => !cluster || volume.ClusterVolume);
  const sorted = [...shown].sort((one, other) => compareNatural(one.Name, other.Name));
  const rows = sorted.map((volume) => ({ row: volumeRow(volume), labels: volume.Labels }));
  printRows(cli, volumeListing, cluster ? clusterFormat : usual, rows);
  return 0;
};

const create: Handler = async ({ cli, flags, operands }) => {
  if (operands.length > 0 && flags.text('name') !== '') {
    const why = 'cannot specify a volume-name through both --name and as a positional arg';
    throw new CliError(`conflicting options: ${why}`);
  }
  const clustered = ['group', 'scope', 'sharing', 'availability', 'type', 'limit-bytes', 'required-bytes'];
  const body = {
    Name: operands[0] ?? flags.text('name'),
    Driver: flags.changed('driver') ? flags.text('driver') : 'local',
    DriverOpts: pairsToMap(flags.all('opt')),
    Labels: pairsToMap(flags.all('label')),
    ...(flags.anyChanged(...clustered) && { ClusterVolumeSpec: clusterSpec(flags) }),
  };
  const { Name } = await (await cli.api()).post<VolumeAnswer>('/volumes/create', { body });
  cli.out(`${Name}\n`);
  return 0;
};

function clusterSpec(flags: FlagValues) {
  const or = (name: string, usual: string) => (flags.changed(name) ? flags.text(name) : usual);
  const type = or('type', 'block');
  const places = (name: string) => flags.all(name).map((place) => ({ Segments: pairsToMap(place.split(',')) }));
  const secrets = flags
    .all('secret')
    .map((pair) => ({ Key: splitOnce(pair, '=')[0], Secret: splitOnce(pair, '=')[1] ?? '' }));
  return {
    Group: flags.text('group'),
    AccessMode: {
      Scope: or('scope', 'single'),
      Sharing: or('sharing', 'none'),
      ...(type === 'mount' && { MountVolume: {} }),
      ...(type === 'block' && { BlockVolume: {} }),
    },
    Availability: or('availability', 'active'),
    CapacityRange: { RequiredBytes: flags.number('required-bytes'), LimitBytes: flags.number('limit-bytes') },
    Secrets: secrets.sort((one, other) => (one.Key < other.Key ? -1 : 1)),
    AccessibilityRequirements: { Requisite: places('topology-required'), Preferred: places('topology-preferred') },
  };
}

const inspect: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  await inspectAll(cli, operands, flags.text('format'), async (name) => ({
    value: toGoValue(await api.get(`/volumes/${encodePathSegment(requireNameOrId('volume', name))}`), 'volume.Volume'),
  }));
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  return forEachCollectingErrors(operands, async (name) => {
    await api.delete(`/volumes/${encodePathSegment(requireNameOrId('volume', name))}`, { force: flags.is('force') });
    cli.out(`${name}\n`);
  });
};

const update: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const { ClusterVolume: cluster } = await api.get<VolumeAnswer>(
    `/volumes/${encodePathSegment(requireNameOrId('volume', operands[0]!))}`,
  );
  if (!cluster) throw new CliError('can only update cluster volumes');
  const Spec = { ...cluster.Spec, ...(flags.changed('availability') && { Availability: flags.text('availability') }) };
  await api.put(`/volumes/${encodePathSegment(cluster.ID)}`, {
    query: { version: cluster.Version.Index },
    body: { Spec },
  });
  return 0;
};

export async function pruneVolumes(cli: Cli, filters: Record<string, string[]>) {
  const report = await (await cli.api()).post<{
    readonly VolumesDeleted: readonly string[] | null;
    readonly SpaceReclaimed: number;
  }>('/volumes/prune', { query: { filters } });
  const deleted = report.VolumesDeleted ?? [];
  return {
    text: deleted.length > 0 ? `Deleted Volumes:\n${deleted.join('\n')}\n` : '',
    bytes: deleted.length > 0 ? report.SpaceReclaimed : 0,
  };
}

const prune: Handler = async ({ cli, flags }) => {
  const filters = await pruneFilters(cli, flags.filters());
  const { api } = await cli.kind();
  if (flags.is('all') && filters.all) {
    throw new CliError('conflicting options: cannot specify both --all and --filter all=1');
  }
  // Engines before API 1.42 also prune named volumes.
  const which = flags.is('all') || api < 42 ? 'all local' : 'anonymous local';
  const warning = `WARNING! This will remove ${which} volumes not used by at least one container.\nAre you sure you want to continue?`;
  if (!flags.is('force') && !(await confirmed(cli, warning))) return 0;
  const { text, bytes } = await pruneVolumes(cli, flags.is('all') ? { ...filters, all: ['true'] } : filters);
  if (text !== '') cli.out(`${text}\n`);
  cli.out(`Total reclaimed space: ${humanSize(bytes)}\n`);
  return 0;
};

export const volumeHandlers: Handlers = {
  'volume ls': list,
  'volume create': create,
  'volume inspect': inspect,
  'volume rm': remove,
  'volume update': update,
  'volume prune': prune,
};
