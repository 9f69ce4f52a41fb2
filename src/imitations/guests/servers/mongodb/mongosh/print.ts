import { Callable, Host, isPlainDocument, toScriptString } from '../javascript/values';

/** The maximum length of an array or object that is printed on one line. */
const width = 80;

const special = (value: Readonly<Record<string, unknown>>, quote: string): string | undefined => {
  if (value.$oid !== undefined) return `ObjectId(${quote}${value.$oid}${quote})`;
  if (value.$date !== undefined) return `ISODate(${quote}${value.$date}${quote})`;
  return undefined;
};

/** Formats a value as `mongosh` does, and returns the text and its nesting depth. */
function shown(value: unknown, indent: number): { readonly text: string; readonly depth: number } {
  if (value instanceof Host || value instanceof Callable) return { text: toScriptString(value), depth: 0 };
  if (typeof value === 'string')
    return { text: `'${value.replaceAll('\\', '\\\\').replaceAll("'", "\\'").replaceAll('\n', '\\n')}'`, depth: 0 };
  const isList = Array.isArray(value);
  if (!isList && !isPlainDocument(value)) return { text: String(value), depth: 0 };
  const own = isList ? undefined : special(value, "'");
  if (own !== undefined) return { text: own, depth: 0 };
  const inner = Object.entries(value).map(([key, one]) => {
    const { text, depth } = shown(one, indent + 2);
    const name = /^[a-zA-Z_$][\w$]*$/.test(key) ? key : `'${key}'`;
    return { text: isList ? text : `${name}: ${text}`, depth };
  });
  const [begin, end] = isList ? '[]' : '{}';
  if (inner.length === 0) return { text: `${begin}${end}`, depth: 1 };
  const depth = 1 + Math.max(...inner.map((one) => one.depth));
  const texts = inner.map((one) => one.text);
  const size = texts.reduce((sum, text) => sum + text.length, 2 * texts.length + indent + 11);
  const isShort = depth <= 3 && size <= width && !texts.some((text) => text.includes('\n'));
  const gap = `\n${' '.repeat(indent)}`;
  return {
    text: isShort ? `${begin} ${texts.join(', ')} ${end}` : `${begin}${gap}  ${texts.join(`,${gap}  `)}${gap}${end}`,
    depth,
  };
}

/** Formats a value as the legacy `mongo` shell does. */
function written(value: unknown, indent: string): string {
  if (typeof value === 'string') return JSON.stringify(value);
  const isList = Array.isArray(value);
  if (!isList && !isPlainDocument(value))
    return value instanceof Host || value instanceof Callable ? toScriptString(value) : String(value);
  const own = isList ? undefined : special(value, '"');
  if (own !== undefined) return own;
  const inner = Object.entries(value).map(
    ([key, one]) => `${indent}\t${isList ? '' : `"${key}" : `}${written(one, `${indent}\t`)}`,
  );
  const [begin, end] = isList ? '[]' : '{}';
  return inner.length === 0 ? `${begin} ${end}` : `${begin}\n${inner.join(',\n')}\n${indent}${end}`;
}

/** Formats a statement's result for `mongosh` or the legacy shell. */
export function valueText(value: unknown, isModern: boolean): string {
  if (isModern) return shown(value, 0).text;
  const text = written(value, '');
  return text.length < width ? text.replace(/[\t\n]+/g, ' ') : text;
}
