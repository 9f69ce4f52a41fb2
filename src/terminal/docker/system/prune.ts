import { compareNatural } from '../../../formats/natural';
import { humanSize } from '../../../formats/units';
import type { Handler } from '../cli';
import { pruneContainers } from '../container/lifecycle';
import { CliError } from '../errors';
import { pruneCache } from '../image/build-cache';
import { pruneImages } from '../image/store';
import { pruneNetworks } from '../network';
import { confirmed } from '../prompt';
import { pruneFilters } from '../prune';
import { pruneVolumes } from '../volume';

export const prune: Handler = async ({ cli, flags }) => {
  const all = flags.is('all');
  const volumes = flags.is('volumes');
  const given = flags.filters();
  if (volumes && given.until) throw new CliError('ERROR: The "until" filter is not supported with "--volumes"');
  const filters = await pruneFilters(cli, given);
  if (!flags.is('force') && !(await confirmed(cli, warning(all, volumes, filters)))) return 0;
  const images = { ...filters, dangling: [...(filters.dangling ?? []), String(!all)] };
  const parts = [
    () => pruneContainers(cli, filters),
    () => pruneNetworks(cli, filters),
    ...(volumes ? [() => pruneVolumes(cli, filters)] : []),
    () => pruneImages(cli, images),
    () => pruneCache(cli, filters, { all }),
  ];
  let total = 0;
  for (const part of parts) {
    const { text, bytes } = await part();
    if (text !== '') cli.out(`${text}\n`);
    total += bytes;
  }
  cli.out(`Total reclaimed space: ${humanSize(total)}\n`);
  return 0;
};

function warning(all: boolean, volumes: boolean, filters: Readonly<Record<string, readonly string[]>>): string {
  const what = [
    'all stopped containers',
    'all networks not used by at least one container',
    ...(volumes ? ['all anonymous volumes not used by at least one container'] : []),
    all ? 'all images without at least one container associated to them' : 'all dangling images',
    all ? 'all build cache' : 'unused build cache',
  ];
  const shown = ['label', 'label!', 'until']
    .flatMap((name) => (filters[name] ?? []).map((value) => `${name}=${value}`))
    .sort(compareNatural);
  const list = (lines: readonly string[]) => lines.map((line) => `\n  - ${line}`).join('');
  const only = shown.length > 0 ? `\n  Items to be pruned will be filtered with:${list(shown)}\n` : '';
  return `WARNING! This will remove:${list(what)}\n${only}\nAre you sure you want to continue?`;
}
