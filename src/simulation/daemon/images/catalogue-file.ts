import { parseDocument, visit } from 'yaml';
import type { Description } from './description';
import { CatalogueError, readDescription } from './description';

/** Parses additions to the catalogue: a YAML list of images, or a mapping with `images`. Throws CatalogueError. */
export function parseCatalogue(text: string): readonly Description[] {
  let value: unknown;
  try {
    const document = parseDocument(text, { logLevel: 'error' });
    const [error] = document.errors;
    if (error) throw error;
    // Keep the source text of numbers: the tag `1.10` isn't 1.1.
    visit(document, {
      Scalar: (_, node) => {
        if (typeof node.value === 'number' && node.source !== String(node.value)) node.value = node.source;
      },
    });
    value = document.toJS();
  } catch (error) {
    throw new CatalogueError(`not valid YAML: ${(error as Error).message}`);
  }
  const list = value !== null && typeof value === 'object' && 'images' in value ? value.images : value;
  if (list === null || list === undefined) return [];
  if (!Array.isArray(list)) throw new CatalogueError('must be a list of images');
  return list.map((entry: unknown, index) => {
    const name = typeof entry === 'object' && entry !== null && 'name' in entry ? entry.name : undefined;
    return readDescription(entry, `image ${typeof name === 'string' ? name : index + 1}`);
  });
}
