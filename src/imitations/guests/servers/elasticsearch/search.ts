export interface Document {
  readonly version: number;
  readonly source: unknown;
}

/** The documents of an index, keyed by ID. */
export type Index = Record<string, Document>;

type Values = Readonly<Record<string, unknown>>;

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/**
 * Derives an Elasticsearch-style ID from a text, deterministically. Document IDs are shorter than the default length.
 */
export function elasticId(text: string, length = 22): string {
  let state = 2_166_136_261;
  const next = (value: number): number => {
    state = Math.imul(state ^ value, 16_777_619) >>> 0;
    return state;
  };
  for (const letter of text) next(letter.charCodeAt(0));
  return Array.from({ length }, (_, at) => letters[(next(at) >>> 8) % letters.length]).join('');
}

/** Formats JSON as Elasticsearch does for `?pretty`. */
export function elasticPrettyJson(value: unknown): string {
  const text = JSON.stringify(value, undefined, 2).replace(/^(\s*"(?:[^"\\]|\\.)*"):/gm, '$1 :');
  return `${text.replace(/\[\]/g, '[ ]').replace(/\{\}/g, '{ }')}\n`;
}

function valueAt(source: unknown, name: string): unknown {
  return name.split('.').reduce<unknown>((value, part) => (value as Values | undefined)?.[part], source);
}

const wordsOf = (value: unknown): readonly string[] =>
  String(value)
    .toLowerCase()
    .match(/[\p{L}\p{N}_]+/gu) ?? [];

/** Returns true if a document's field contains any word of the search text. */
function hasWord(source: unknown, name: string, wanted: unknown): boolean {
  const values = name === '*' ? Object.values(source as Values) : [valueAt(source, name.replace(/\.keyword$/, ''))];
  const words = new Set(values.flat().filter(Boolean).flatMap(wordsOf));
  return wordsOf(wanted).some((word) => words.has(word));
}

/** Returns true if a document matches a `?q=` query such as `field:word AND other:word`. */
const fitsText = (source: unknown, text: string): boolean =>
  text.split(/\s+AND\s+/).every((part) => {
    const [name = '', word] = part.split(/:(.*)/s);
    return part === '*' || part === '*:*' || hasWord(source, word === undefined ? '*' : name, word ?? name);
  });

/** Returns true if a document matches a query. Unknown query types match every document. */
function fits(source: unknown, query: Values): boolean {
  return Object.entries(query).every(([kind, value]) => {
    const fields = Object.entries((value ?? {}) as Values);
    const list = (one: unknown): readonly Values[] => [one ?? []].flat() as Values[];
    if (kind === 'match' || kind === 'term' || kind === 'match_phrase')
      return fields.every(([name, wanted]) => {
        const { query: text, value: exact } = (typeof wanted === 'object' && wanted !== null ? wanted : {}) as Values;
        return hasWord(source, name, text ?? exact ?? wanted);
      });
    if (kind === 'query_string') return fitsText(source, String((value as Values).query));
    if (kind !== 'bool') return true;
    const { must, filter, should, must_not: not } = value as Values;
    const any = list(should);
    return (
      [...list(must), ...list(filter)].every((one) => fits(source, one)) &&
      !list(not).some((one) => fits(source, one)) &&
      (any.length === 0 || any.some((one) => fits(source, one)))
    );
  });
}

/** Returns true if an index matches one of the names, which may contain `*`. An empty list matches every index. */
export const matchesIndex = (names: readonly string[], index: string): boolean =>
  names.length === 0 ||
  names.some((name) => new RegExp(`^${name.replace(/[^\w*]/g, '\\$&').replace(/\*+/g, '.*')}$`).test(index));

/**
 * Searches the named indices for documents that match `?q=` and the body's query. An empty list of names searches all
 * indices.
 */
export function search(
  indices: Readonly<Record<string, Index>>,
  names: readonly string[],
  parameters: ReadonlyMap<string, string>,
  body: string,
  isCount: boolean,
  major: number,
): unknown {
  const asked = (body.trim() === '' ? {} : JSON.parse(body)) as { readonly query?: Values; readonly size?: number };
  const found = Object.entries(indices)
    .filter(([index]) => matchesIndex(names, index))
    .flatMap(([index, documents]) => Object.entries(documents).map(([id, one]) => ({ index, id, ...one })))
    .filter(({ source }) => fits(source, asked.query ?? {}) && fitsText(source, parameters.get('q') ?? '*'));
  const _shards = { total: 1, successful: 1, skipped: 0, failed: 0 };
  if (isCount) return { count: found.length, _shards };
  const size = Number(parameters.get('size') ?? asked.size ?? 10);
  const hits = found.slice(0, size).map(({ index, id, source }) => ({
    _index: index,
    ...(major < 8 && { _type: '_doc' }),
    _id: id,
    _score: 1,
    _source: source,
  }));
  const total = major < 7 ? found.length : { value: found.length, relation: 'eq' };
  return { took: 2, timed_out: false, _shards, hits: { total, max_score: found.length > 0 ? 1 : null, hits } };
}
