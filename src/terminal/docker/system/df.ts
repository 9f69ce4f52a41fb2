import { GoObject, GoStruct, Template, TemplateError } from '../../../formats/template';
import { humanSize } from '../../../formats/units';
import type { Cli, Handler } from '../cli';
import { containerFormat, containerListing, containerRow } from '../container/list';
import { CliError } from '../errors';
import { detailedImageRow, imageListing, withDigests } from '../image/list';
import type { Listing, Row } from '../listing';
import { expandFormat, printRows } from '../listing';
import { volumeListing, volumeRow } from '../volume';
import type { DiskUsage } from './disk-rows';
import { builderSize, cacheListing, cacheOrder, cacheRow, usageListing, usageRows } from './disk-rows';

export const df: Handler = async ({ cli, flags }) => {
  const usage = await (await cli.api()).get<DiskUsage>('/system/df');
  const chosen = flags.text('format') || 'table';
  if (!flags.is('verbose')) {
    const rows = usageRows(usage).map((row) => ({ row }));
    printRows(cli, usageListing, expandFormat(usageListing, chosen, false), rows);
    return 0;
  }
  const rows = detailedRows(cli, usage, chosen.startsWith('table'));
  if (chosen === 'table') printTables(cli, usage, rows);
  else printUsage(cli, chosen, rows);
  return 0;
};

/** The rows of `system df -v` for each kind of object, under the names that templates use. */
type DetailedRows = Readonly<Record<'Images' | 'Containers' | 'Volumes' | 'BuildCache', readonly Row[]>>;

function detailedRows(
  cli: Cli,
  { Images, Containers, Volumes, BuildCache }: DiskUsage,
  truncate: boolean,
): DetailedRows {
  return {
    Images: (Images ?? []).map((image) => detailedImageRow(cli, image, truncate)),
    // Omit the image's size from a container's row, where it would suggest that each container has its own copy.
    Containers: (Containers ?? []).map((one) => containerRow(cli, { ...one, SizeRootFs: 0 }, truncate)),
    Volumes: (Volumes ?? []).map(volumeRow),
    BuildCache: [...(BuildCache ?? [])].sort(cacheOrder).map((record) => cacheRow(cli, record, truncate)),
  };
}

/** The template for `--format raw`: each row in its list's raw format, preceded by a `type:` line. */
const rawUsage = [
  ['Images', 'Image', expandFormat(withDigests, 'raw', false)],
  ['Containers', 'Container', containerFormat('raw', false, true)],
  ['Volumes', 'Volume', expandFormat(volumeListing, 'raw', false)],
  ['BuildCache', 'Build Cache', expandFormat(cacheListing, 'raw', false)],
]
  .map(([name, type, format]) => `{{range .${name}}}type: ${type}\n${format}\n{{end -}}`)
  .join('\n');

/** Prints all disk usage through a single template, which loops over the rows itself. */
function printUsage(cli: Cli, chosen: string, rows: DetailedRows): void {
  const format = chosen === 'json' ? '{{json .}}' : chosen === 'raw' ? rawUsage : chosen.replace(/^table */, '');
  const names = Object.keys(listings) as (keyof DetailedRows)[];
  const fields = names.map((name) => ({ name, json: name, optional: false, embedded: false }));
  const values = names.map((name) => rows[name].map((row) => new GoObject(listings[name].type, row)));
  const text = format.replaceAll('\\t', '\t').replaceAll('\\n', '\n');
  try {
    cli.out(new Template(text).execute(new GoStruct('*formatter.diskUsageContext', fields, values)));
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    cli.out(error.written);
    throw new CliError(
      error.written === '' && error.message.includes('executing')
        ? error.message
        : `template parsing error: ${error.message}`,
    );
  }
}

const listings = {
  Images: imageListing,
  Containers: containerListing,
  Volumes: volumeListing,
  BuildCache: cacheListing,
} as const;

function printTables(cli: Cli, { BuildCache }: DiskUsage, rows: DetailedRows): void {
  const print = (title: string, listing: Listing, table: string, of: readonly Row[]) => {
    cli.out(`${title}\n\n`);
    printRows(
      cli,
      listing,
      `table ${table}`,
      of.map((row) => ({ row })),
    );
  };
  const image =
    '{{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}\t{{.Size}}\t{{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}';
  const container =
    '{{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}\t{{.RunningFor}}\t{{.Status}}\t{{.Names}}';
  print('Images space usage:', imageListing, image, rows.Images);
  print('\nContainers space usage:', containerListing, container, rows.Containers);
  print('\nLocal Volumes space usage:', volumeListing, '{{.Name}}\t{{.Links}}\t{{.Size}}', rows.Volumes);
  const size = humanSize(builderSize(BuildCache ?? []));
  print(`\nBuild cache usage: ${size}`, cacheListing, cacheListing.table, rows.BuildCache);
}
