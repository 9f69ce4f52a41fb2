import { humanSize } from '../../../formats/units';
import { DaemonError } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { inspectAll } from '../inspect';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';
import { toGoValue } from '../types/schema';
import { fullName, imagePath, parseImageOperand } from './names';
import { parsePlatform, platformQuery } from './platform';

export const inspect: Handler = async ({ cli, flags, operands }) => {
  const platform = platformQuery(flags.text('platform'));
  const api = await cli.api();
  await inspectAll(cli, operands, flags.text('format'), async (name) => {
    if (name === '') throw new CliError('Error: No such image: ');
    const raw = await api.text(`${imagePath(name)}/json`, { platform });
    const found = JSON.parse(raw);
    return { raw, value: toGoValue(found, 'image.InspectResponse', !('GraphDriver' in found)) };
  });
  return 0;
};

export const tag: Handler = async ({ cli, operands: [source = '', target = ''] }) => {
  const told = (name: string) => `Error parsing reference: ${JSON.stringify(name)} is not a valid repository/tag: `;
  parseImageOperand(source, told(source));
  const wanted = parseImageOperand(target, told(target));
  if (wanted.digest) throw new CliError('refusing to create a tag with a digest reference');
  const query = { repo: fullName(wanted.repository), tag: wanted.tag };
  await (await cli.api()).post(`${imagePath(source)}/tag`, { query });
  return 0;
};

interface Deleted {
  readonly Deleted?: string;
  readonly Untagged?: string;
}

export const remove: Handler = async ({ cli, flags, operands }) => {
  const force = flags.is('force');
  const platforms = flags.all('platform').map((one) => JSON.stringify(parsePlatform(one)));
  const api = await cli.api();
  const errors: CliError[] = [];
  for (const name of operands) {
    try {
      const query = { ...(force && { force: '1' }), ...(flags.is('no-prune') && { noprune: '1' }), platforms };
      for (const { Deleted, Untagged } of await api.delete<Deleted[]>(imagePath(name), query)) {
        cli.out(Deleted ? `Deleted: ${Deleted}\n` : `Untagged: ${Untagged}\n`);
      }
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(error);
    }
  }
  if (errors.length === 0) return 0;
  const message = errors.map((error) => error.message).join('\n');
  const onlyMissing = errors.every((error) => error instanceof DaemonError && error.httpStatus === 404);
  if (!force || !onlyMissing) throw new CliError(message);
  cli.error(`${message}\n`);
  return 0;
};

export async function pruneImages(cli: Cli, filters: Record<string, string[]>) {
  const report = await (await cli.api()).post<{
    readonly ImagesDeleted: readonly Deleted[] | null;
    readonly SpaceReclaimed: number;
  }>('/images/prune', { query: { filters } });
  const lines = (report.ImagesDeleted ?? []).map(({ Deleted, Untagged }) =>
    Untagged ? `untagged: ${Untagged}\n` : `deleted: ${Deleted}\n`,
  );
  if (lines.length === 0) return { text: '', bytes: 0 };
  return { text: `Deleted Images:\n${lines.join('')}`, bytes: report.SpaceReclaimed };
}

export const prune: Handler = async ({ cli, flags }) => {
  const all = flags.is('all');
  const given = flags.filters();
  const filters = await pruneFilters(cli, { ...given, dangling: [...(given.dangling ?? []), String(!all)] });
  const what = all ? 'all images without at least one container associated to them' : 'all dangling images';
  const warning = `WARNING! This will remove ${what}.\nAre you sure you want to continue?`;
  if (!flags.is('force') && !(await confirmed(cli, warning))) return 0;
  const { text, bytes } = await pruneImages(cli, filters);
  if (text !== '') cli.out(`${text}\n`);
  cli.out(`Total reclaimed space: ${humanSize(bytes)}\n`);
  return 0;
};
