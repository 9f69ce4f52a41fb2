import type { ContainerSummary, PortSummary } from '../../../api';
import { joinHostPort } from '../../../formats/host-port';
import { parseReference } from '../../../formats/reference';
import { GoNil } from '../../../formats/template';
import { goQuote } from '../../../formats/template/literals';
import { humanSize } from '../../../formats/units';
import { ellipsis } from '../../../formats/width';
import { ago, goTime, labelText } from '../cells';
import type { Cli, Handler } from '../cli';
import type { Listing } from '../listing';
import { checkFormat, expandFormat, printRows } from '../listing';

export const containerListing: Listing = {
  type: '*formatter.ContainerContext',
  headers: {
    ID: 'CONTAINER ID',
    Names: 'NAMES',
    Image: 'IMAGE',
    Command: 'COMMAND',
    CreatedAt: 'CREATED AT',
    RunningFor: 'CREATED',
    Ports: 'PORTS',
    State: 'STATE',
    Status: 'STATUS',
    Size: 'SIZE',
    Labels: 'LABELS',
    Mounts: 'MOUNTS',
    LocalVolumes: 'LOCAL VOLUMES',
    Networks: 'NETWORKS',
    Platform: 'PLATFORM',
  },
  table: '{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}',
  raw: `container_id: {{.ID}}
image: {{.Image}}
command: {{.Command}}
created_at: {{.CreatedAt}}
state: {{- pad .State 1 0}}
status: {{- pad .Status 1 0}}
names: {{.Names}}
labels: {{- pad .Labels 1 0}}
ports: {{- pad .Ports 1 0}}
`,
  rawQuiet: 'container_id: {{.ID}}',
};

export const ps: Handler = async ({ cli, flags }) => {
  const quiet = flags.is('quiet');
  const configured = (await cli.settings()).psFormat;
  const given = flags.text('format');
  const chosen = given || (typeof configured === 'string' ? configured : '');
  if (given !== '' && quiet) {
    cli.error('WARNING: Ignoring custom format, because both --format and --quiet are set.\n');
  }
  const used = chosen === '' ? new Set<string>() : checkFormat(chosen, containerListing);
  const size = flags.is('size') || (!quiet && !flags.changed('size') && used.has('Size'));
  const last = flags.changed('last') ? flags.number('last') : -1;
  const limit = flags.is('latest') && last === -1 ? 1 : last;
  const api = await cli.api();
  const containers = await api.get<ContainerSummary[]>('/containers/json', {
    all: flags.is('all'),
    ...(limit > 0 && { limit }),
    size,
    filters: flags.filters(),
  });
  const rows = containers.map((one) => ({
    row: containerRow(cli, one, !flags.is('no-trunc')),
    labels: one.Labels,
  }));
  printRows(cli, containerListing, containerFormat(chosen, quiet, size), rows);
  return 0;
};

/** Returns the template for `docker ps`. With `size`, the raw and table formats also show sizes. */
export function containerFormat(chosen: string, quiet: boolean, size: boolean): string {
  const isTable = chosen === '' || chosen === 'table';
  if (quiet && chosen !== 'raw') return '{{.ID}}';
  const format = expandFormat(containerListing, isTable ? 'table' : chosen, quiet);
  if (!size || quiet) return format;
  if (isTable) return `${format}\t{{.Size}}`;
  return chosen === 'raw' ? `${format}size: {{.Size}}\\n` : format;
}

export function containerRow(cli: Cli, container: ContainerSummary, truncate: boolean) {
  const { SizeRw = 0, SizeRootFs = 0 } = container;
  const mounts = (container.Mounts ?? []) as readonly { Name?: string; Source?: string; Driver?: string }[];
  const size = () => {
    const own = humanSize(SizeRw, 3);
    return SizeRootFs > 0 ? `${own} (virtual ${humanSize(SizeRootFs, 3)})` : own;
  };
  return {
    ID: truncate ? container.Id.slice(0, 12) : container.Id,
    Names: namesOf(container, truncate),
    Image: imageOf(container, truncate),
    Command: goQuote(truncate ? ellipsis(container.Command, 20) : container.Command),
    CreatedAt: goTime(container.Created),
    RunningFor: ago(cli, container.Created),
    Ports: portsText(container.Ports ?? []),
    State: container.State,
    Status: container.Status,
    Size: size,
    Labels: labelText(container.Labels),
    Mounts: mounts
      .map(({ Name, Source = '' }) => Name || Source)
      .map((name) => (truncate ? ellipsis(name, 15) : name))
      .join(','),
    LocalVolumes: String(mounts.filter(({ Driver }) => Driver === 'local').length),
    Networks: Object.keys(container.NetworkSettings?.Networks ?? {}).join(','),
    Platform: new GoNil('*formatter.Platform'),
  };
}

function namesOf({ Names }: ContainerSummary, truncate: boolean): string {
  const names = Names.map((name) => name.slice(1));
  const own = truncate ? names.find((name) => !name.includes('/')) : undefined;
  return own ?? names.join(',');
}

function imageOf({ Image, ImageID }: ContainerSummary, truncate: boolean): string {
  if (Image === '') return '<no image>';
  if (!truncate) return Image;
  const short = (id: string) => id.replace(/^sha256:/, '').slice(0, 12);
  if (short(ImageID) === short(Image)) return short(ImageID);
  try {
    const { repository, tag, digest } = parseReference(Image);
    const tagged = Image.replace(/@.*/, '').lastIndexOf(':') > Image.lastIndexOf('/');
    return tagged && (tag !== undefined || digest === undefined) ? `${repository}:${tag}` : repository;
  } catch {
    return Image;
  }
}

/**
 * Formats a container's PORTS column: first the ports that keep their number, merged into ranges, then those published
 * on another number.
 */
function portsText(given: readonly PortSummary[]): string {
  const key = (port: PortSummary) => [port.PrivatePort, port.IP ?? '', port.PublicPort ?? 0, port.Type] as const;
  const ports = [...given].sort((one, other) => {
    const [left, right] = [key(one), key(other)];
    const place = left.findIndex((value, at) => value !== right[at]);
    return place < 0 ? 0 : left[place]! < right[place]! ? -1 : 1;
  });
  const groups = new Map<string, { first: number; last: number }>();
  const done: string[] = [];
  const changed: string[] = [];
  const text = (name: string, { first, last }: { readonly first: number; readonly last: number }) => {
    const [address, type] = name.split(' ') as [string, string];
    const range = first === last ? String(first) : `${first}-${last}`;
    return `${address === '' ? range : `${joinHostPort(address, range)}->${range}`}/${type}`;
  };
  for (const { IP = '', PrivatePort: port, PublicPort = 0, Type } of ports) {
    if (IP !== '' && PublicPort !== port) {
      changed.push(`${joinHostPort(IP, PublicPort)}->${port}/${Type}`);
      continue;
    }
    const name = `${IP} ${Type}`;
    const group = groups.get(name);
    if (group && port === group.last + 1) group.last = port;
    else {
      if (group) done.push(text(name, group));
      groups.set(name, { first: port, last: port });
    }
  }
  return [...done, ...[...groups].map(([name, group]) => text(name, group)), ...changed].join(', ');
}
