import type { LoadedStack } from '../compose/load';
import { SourceDocument } from '../yaml/source';
import { isMap } from '../yaml/values';
import { valueAt } from './stack-view';

/**
 * Common names of base stack files. A file with one of these names can override a file whose name is earlier in the
 * list.
 */
const usualBases = ['base', 'compose', 'docker-compose', 'docker-stack', 'stack'];

/**
 * Finds the base file that a file overrides, such as `stack.yml` for `stack.prod.yml`. Returns undefined for a complete
 * stack. `name` has no folder, and `readBeside` rejects if a file is missing.
 */
export async function baseFileOf(
  stack: LoadedStack,
  name: string,
  readBeside: (name: string) => Promise<string>,
): Promise<{ readonly name: string; readonly text: string; readonly document: SourceDocument } | undefined> {
  const stem = name.replace(/\.ya?ml$/, '');
  const has = (service: string, key: string) =>
    valueAt(stack.sources[0]!.raw, ['services', service, key]) !== undefined;
  const partial = Object.keys(stack.config.services).filter(
    (service) => /override/i.test(stem) || !(has(service, 'image') || has(service, 'extends')),
  );
  if (partial.length === 0) return undefined;
  // Compose accepts a service with only `build`, so then look for a base file only under a prefix of this file's name.
  const rank = partial.every((service) => has(service, 'build')) ? 0 : usualBases.indexOf(stem);
  const prefixes = [...stem.matchAll(/[._-]/g)].map(({ index }) => stem.slice(0, index)).reverse();
  const stems = new Set([
    ...prefixes.flatMap((prefix) => [prefix, `${prefix}.base`, `${prefix}-base`]),
    ...(rank < 0 ? usualBases : usualBases.slice(0, rank)),
  ]);
  stems.delete(stem);
  for (const candidate of [...stems].flatMap((base) => [`${base}.yml`, `${base}.yaml`])) {
    const text = await readBeside(candidate).catch(() => undefined);
    if (text === undefined) continue;
    const document = new SourceDocument(text);
    const { value } = document;
    const defines = (service: string) =>
      isMap(value) && ['image', 'build', 'extends'].some((key) => valueAt(value, ['services', service, key]));
    if (partial.some(defines)) return { name: candidate, text, document };
  }
  return undefined;
}
