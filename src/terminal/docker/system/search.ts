import { ellipsis } from '../../../formats/width';
import type { Handler } from '../cli';
import type { Listing } from '../listing';
import { expandFormat, printRows } from '../listing';

interface Result {
  readonly name: string;
  readonly description: string;
  readonly star_count: number;
  readonly is_official: boolean;
}

const listing: Listing = {
  type: '*registry.searchContext',
  headers: { Name: 'NAME', Description: 'DESCRIPTION', StarCount: 'STARS', IsOfficial: 'OFFICIAL' },
  table: '{{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}',
};

export const search: Handler = async ({ cli, flags, operands }) => {
  const filters = flags.filters();
  if (filters['is-automated']) {
    cli.error(
      'WARNING: the "is-automated" filter is deprecated, and searching for "is-automated=true" will not yield any results in future.\n',
    );
  }
  const query = { term: operands[0]!, filters, limit: flags.number('limit') || undefined };
  const found = await (await cli.api()).get<Result[]>('/images/search', query);
  const format = expandFormat(listing, flags.text('format') || 'table', false);
  const words = /^json$|json \./.test(format) ? ['true', 'false'] : ['[OK]', ''];
  const rows = found.map((one) => {
    const text = one.description.replace(/[\r\n]/g, ' ');
    const Description = flags.is('no-trunc') ? text : ellipsis(text, 45);
    const IsOfficial = one.is_official ? words[0] : words[1];
    return { row: { Name: one.name, Description, StarCount: String(one.star_count), IsOfficial } };
  });
  printRows(cli, listing, format, rows);
  return 0;
};
