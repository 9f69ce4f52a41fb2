import { encodePathSegment } from '../api';
import type { Handler, Handlers } from '../cli';
import type { Listing } from '../listing';
import { printRows } from '../listing';
import { requireNameOrId } from '../names';

const pathOf = (container: string) =>
  `/containers/${encodePathSegment(requireNameOrId('container', container))}/checkpoints`;

const create: Handler = async ({ cli, flags, operands: [container = '', name = ''] }) => {
  const body = {
    CheckpointID: name,
    CheckpointDir: flags.text('checkpoint-dir'),
    Exit: !flags.is('leave-running'),
  };
  await (await cli.api()).post(pathOf(container), { body });
  cli.out(`${name}\n`);
  return 0;
};

const listing: Listing = {
  type: '*checkpoint.checkpointContext',
  headers: { Name: 'CHECKPOINT NAME' },
  table: '{{.Name}}',
};

const list: Handler = async ({ cli, flags, operands: [container = ''] }) => {
  const query = { dir: flags.text('checkpoint-dir') };
  const found = await (await cli.api()).get<{ readonly Name: string }[] | null>(pathOf(container), query);
  const rows = (found ?? []).map(({ Name }) => ({ row: { Name } }));
  printRows(cli, listing, `table ${listing.table}`, rows);
  return 0;
};

const remove: Handler = async ({ cli, flags, operands: [container = '', name = ''] }) => {
  await (await cli.api()).delete(`${pathOf(container)}/${encodePathSegment(name)}`, {
    dir: flags.text('checkpoint-dir'),
  });
  return 0;
};

export const checkpointHandlers: Handlers = {
  'checkpoint create': create,
  'checkpoint ls': list,
  'checkpoint rm': remove,
};
