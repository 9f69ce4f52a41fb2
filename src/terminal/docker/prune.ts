import type { Cli } from './cli';
import { cut } from './flags/lists';

/** Filters of a prune with those that the settings add; a label that was given the other way round counts more. */
export async function pruneFilters(cli: Cli, given: Record<string, string[]>): Promise<Record<string, string[]>> {
  const filters = { ...given };
  for (const filter of (await cli.settings()).pruneFilters ?? []) {
    const [key, value] = cut(filter, '=');
    if (value === undefined) continue;
    const opposite = key === 'label' ? 'label!' : key === 'label!' ? 'label' : undefined;
    if (opposite !== undefined && filters[opposite]?.includes(value)) continue;
    filters[key] = [...(filters[key] ?? []), value];
  }
  return filters;
}
