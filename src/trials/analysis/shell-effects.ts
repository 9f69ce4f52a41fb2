// Finds what the shell adds to a stack. It loads the stack again with other variables, so every way of passing one counts.
import { attempt } from '../../api/errors';
import { loadForDeployment } from '../../deploy/load/load';
import { definitionsKey } from '../../from-compose/definitions';
import type { ShellEffect, ShellEffects } from '../../rules/on-copy';
import type { Variables } from '../../stack/change/variable-uses';
import { listUses } from '../../stack/change/variable-uses';
import { changedFields } from '../../stack/compare/compare-stack';
import type { LoadedStack } from '../../stack/compose/load';
import type { VariableOrigins } from '../../stack/compose/origins';
import { scopedName } from '../../stack/convert/namespace';
import { wantedSpec } from '../../stack/convert/wanted-spec';
import type { ReadStack } from './read-stacks';

export async function findShellEffects(
  { stack, from }: ReadStack,
  loaded: LoadedStack,
  { values, asStated, elsewhere }: VariableOrigins,
): Promise<ShellEffects> {
  const names = loaded.sources.map(({ name }) => name);
  const load = async (env: Variables) => (await loadForDeployment(names, { ...from, env })).loaded.config;

  async function compareWith(other: Variables): Promise<ShellEffect[]> {
    const differing = Object.keys(values).filter((name) => values[name] !== other[name]);
    if (!mayUse(loaded, differing)) return [];

    // The deployment itself reports the files that can't be read.
    const [without, config] = await Promise.all([load(other), load(values)]).catch(() => []);
    if (!without || !config) return [];

    return Object.keys(config.services).flatMap((key) => {
      const compare = () =>
        changedFields(wantedSpec(key, without, stack), wantedSpec(key, config, stack), config, stack, new Map(), true);
      return (attempt(compare) ?? []).map((field) => ({ service: scopedName(stack, key), field, differing }));
    });
  }

  return { overFiles: await compareWith(asStated), ofSystem: await compareWith(elsewhere) };
}

/** A mount's `~` stands for `HOME`, and a converted stack computes its variables from others. */
function mayUse(loaded: LoadedStack, names: readonly string[]): boolean {
  const hasIndirectUse = loaded.sources.some(
    ({ raw, document }) => Object.hasOwn(raw, definitionsKey) || document.text.includes('~'),
  );
  return names.length > 0 && (hasIndirectUse || listUses(loaded).some(({ name }) => names.includes(name)));
}
