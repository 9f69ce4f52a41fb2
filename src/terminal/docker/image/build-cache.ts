import { humanSize } from '../../../formats/units';
import type { Cli, Handler } from '../cli';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';

interface PruneOptions {
  readonly all: boolean;
  /** The number of bytes of build cache to keep. */
  readonly keep?: number;
}

export async function pruneCache(cli: Cli, filters: Record<string, string[]>, { all, keep }: PruneOptions) {
  const report = await (await cli.api()).post<{
    readonly CachesDeleted?: readonly string[] | null;
    readonly SpaceReclaimed: number;
  }>('/build/prune', { query: { all, 'keep-storage': keep || undefined, filters } });
  const deleted = report.CachesDeleted ?? [];
  return {
    text: deleted.length > 0 ? `Deleted build cache objects:\n${deleted.join('\n')}\n` : '',
    bytes: report.SpaceReclaimed,
  };
}

/** Returns a handler for `docker builder prune`. `title` is printed before the reclaimed size on the last line. */
export const builderPruneHandler =
  (title: string): Handler =>
  async ({ cli, flags }) => {
    const filters = await pruneFilters(cli, flags.filters());
    const all = flags.is('all');
    const warning = `WARNING! This will remove all ${all ? '' : 'dangling '}build cache. Are you sure you want to continue?`;
    if (!flags.is('force') && !(await confirmed(cli, warning))) return 0;
    const { text, bytes } = await pruneCache(cli, filters, { all, keep: flags.number('keep-storage') });
    if (text !== '') cli.out(`${text}\n`);
    cli.out(`${title}${humanSize(bytes)}\n`);
    return 0;
  };

export const prune = builderPruneHandler('Total reclaimed space: ');
