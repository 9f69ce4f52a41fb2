import type { Cli } from './cli';
import { splitOnce } from './flags/lists';

/**
 * Adds the settings' `pruneFilters` to the given filters. A label filter from the settings is skipped if the command
 * line has its opposite.
 */
export async function pruneFilters(cli: Cli, given: Record<string, string[]>): Promise<Record<string, string[]>> {
  const filters = { ...given };
  for (const filter of (await cli.settings()).pruneFilters ?? []) {
    const [key, value] = splitOnce(filter, '=');
    if (value === undefined) continue;
    const opposite = key === 'label' ? 'label!' : key === 'label!' ? 'label' : undefined;
    if (opposite !== undefined && filters[opposite]?.includes(value)) continue;
    filters[key] = [...(filters[key] ?? []), value];
  }
  return filters;
}
