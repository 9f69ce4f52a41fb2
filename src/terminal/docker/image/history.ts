import { humanSize } from '../../../formats/units';
import { ellipsis } from '../../../formats/width';
import { ago } from '../cells';
import type { Cli, Handler } from '../cli';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';
import { imagePath } from './names';
import { platformQuery } from './platform';

interface Layer {
  readonly Id: string;
  /** The layer's creation time, in seconds since the epoch. */
  readonly Created: number;
  readonly CreatedBy: string;
  readonly Size: number;
  readonly Comment: string;
}

const listing = (created: string): Listing => ({
  type: '*image.historyContext',
  headers: {
    ID: 'IMAGE',
    CreatedSince: 'CREATED',
    CreatedAt: 'CREATED AT',
    CreatedBy: 'CREATED BY',
    Size: 'SIZE',
    Comment: 'COMMENT',
  },
  table: `{{.ID}}\t{{.${created}}}\t{{.CreatedBy}}\t{{.Size}}\t{{.Comment}}`,
});

/** The start of 2000, in seconds since the epoch. Earlier creation times are dummies from reproducible builds. */
const oldest = 946_684_800;

export const history: Handler = async ({ cli, flags, operands }) => {
  const human = !flags.changed('human') || flags.is('human');
  const platform = platformQuery(flags.text('platform'));
  const layers = await (await cli.api()).get<Layer[]>(`${imagePath(operands[0]!)}/history`, { platform });
  const wanted = listing(human ? 'CreatedSince' : 'CreatedAt');
  const format = expandFormat(wanted, flags.text('format') || 'table', flags.is('quiet'));
  const rows = layers.map((layer) => ({ row: rowOf(cli, layer, human, !flags.is('no-trunc')) }));
  printRows(cli, wanted, format, rows);
  return 0;
};

function rowOf(cli: Cli, layer: Layer, human: boolean, truncate: boolean) {
  const CreatedAt = `${new Date(layer.Created * 1_000).toISOString().slice(0, 19)}Z`;
  const by = layer.CreatedBy.replaceAll('\t', ' ');
  const since = layer.Created <= oldest ? 'N/A' : ago(cli, layer.Created);
  return {
    ID: truncate ? layer.Id.replace(/^sha256:/, '').slice(0, 12) : layer.Id,
    CreatedSince: human ? since : CreatedAt,
    CreatedAt,
    CreatedBy: truncate ? ellipsis(by, 45) : by,
    Size: human ? humanSize(layer.Size, 3) : String(layer.Size),
    Comment: layer.Comment,
  };
}
