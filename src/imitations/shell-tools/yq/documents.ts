// Parses and edits YAML documents for yq, preserving their comments, quotes and number formats.

import type { Node, Scalar, ScalarTag, Tags } from 'yaml';
import { Document, isCollection, isMap as isMapping, isNode, isScalar, parse, parseAllDocuments } from 'yaml';
import { isRecord } from '../../../formats/collections';

/**
 * Makes numbers print as they were written, since `0440` and `1.10` mean something else without their zeros. `given`
 * has the source text of new numbers.
 */
const keepingNumbers =
  (given: ReadonlyMap<unknown, string>) =>
  (tags: Tags): Tags =>
    (tags as ScalarTag[]).map((tag) => {
      const stringify = ({ source, value }: Scalar): string =>
        source !== undefined && Object.is(parse(source), value) ? source : (given.get(value) ?? String(value));
      return /:(?:int|float)$/.test(tag.tag) ? { ...tag, stringify } : tag;
    });

/** Parses a text into YAML documents. An empty text yields one empty document. */
export function documentsOf(text: string, file: string, numbers: ReadonlyMap<unknown, string>): readonly Document[] {
  // Keep the zeros of a file mode or version such as `0440` or `1.10` when an edit moves it, unless the document also
  // has that number without them.
  const written = new Set(text.match(/(?<![\w.])\d+(?:\.\d+)?\b/g));
  const moved = (text.match(/(?<=: )(?:0\d{3}|\d+\.[1-9]+0+)(?=\s|$)/g) ?? [])
    .map((word) => [Number(word), word] as const)
    .filter(([number]) => !written.has(String(number)));
  const options = { merge: true, customTags: keepingNumbers(new Map([...moved, ...numbers])) };
  const all = parseAllDocuments(text, options);
  const [wrong] = all.flatMap(({ errors }) => errors);
  if (wrong) throw new Error(`bad file '${file}': ${wrong.message}`);
  return all.length > 0
    ? all
    : [Object.assign(new Document(undefined, options), { commentBefore: text.trim().replace(/^ *#/gm, '') })];
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Updates only the values that differ in a document, so that the others keep their comments and formatting. */
export function updateYamlValues(
  document: Document,
  path: readonly (number | string)[],
  old: unknown,
  now: unknown,
): void {
  if (isSame(old, now)) return;
  const node = document.getIn(path, true);
  if (now === undefined) document.deleteIn(path);
  else if (isRecord(old) && isRecord(now) && isMapping(node)) {
    for (const key of Object.keys({ ...old, ...now }))
      updateYamlValues(
        document,
        [...path, /^\d+$/.test(key) && node.has(Number(key)) ? Number(key) : key],
        old[key],
        now[key],
      );
    const order = Object.keys(now);
    if (
      !isSame(
        Object.keys(old).filter((key) => key in now),
        order.filter((key) => key in old),
      )
    )
      node.items.sort((a, b) => order.indexOf(String(a.key)) - order.indexOf(String(b.key)));
  } else if (Array.isArray(old) && Array.isArray(now) && isCollection(node)) {
    if (old.length === now.length)
      for (const at of old.keys()) updateYamlValues(document, [...path, at], old[at], now[at]);
    else {
      const known = new Map(old.map((one, at) => [JSON.stringify(one), node.items[at]]));
      node.items = now.map((one) => known.get(JSON.stringify(one)) ?? document.createNode(one));
    }
  } else document.setIn(path, typeof now === 'object' || path.length === 0 ? document.createNode(now) : now);
}

/** Formats a result as YAML. A value found at `path` in the document keeps its original formatting. */
export function yamlOf(
  document: Document,
  value: unknown,
  path: readonly unknown[] | undefined,
  indent: number,
): string {
  if (typeof value === 'string') return `${value}\n`;
  const node = path && document.getIn(path, true);
  if (isScalar(node) && node.source !== undefined) return `${node.source}\n`;
  const options = { indent, lineWidth: 0, flowCollectionPadding: false, verifyAliasOrder: path?.length === 0 };
  if (path?.length === 0) return document.toString(options);
  const part = Object.assign(new Document<Node>(), { schema: document.schema });
  part.contents = isNode(node) ? node : part.createNode(value);
  return part.toString(options);
}
