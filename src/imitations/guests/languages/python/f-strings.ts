// Rewrites Python's f-strings into forms that MicroPython accepts.
import { pythonTokens } from './tokens';

/**
 * Rewrites one f-string field. MicroPython ends the expression at any colon outside `[...]`, can't format dates, and
 * can't group the digits of a float.
 */
function plainField(field: string, quote: string): string {
  let depth = 0;
  const end = [...field.matchAll(pythonTokens)].find(({ 0: token, index }) => {
    depth += Number(/^[([]$/.test(token)) - Number(/^[)\]]$/.test(token));
    return depth === 0 && /^(?::|![rs])/.test(field.slice(index, index + 2));
  })?.index;
  const [value, form] = [field.slice(0, end), field.slice(end ?? field.length)];
  if (value.trimEnd().endsWith('=')) return value + plainField(value.trimEnd().slice(0, -1) + (form || '!r'), quote);
  if (/^:%./.test(form)) return `{[(${value}).strftime(${quote}${form.slice(1)}${quote})][0]}`;
  const [, width, digits] = /^:([<>^]?\d*),\.(\d+)f$/.exec(form) ?? [];
  if (digits) return `{[_grouped(${value}, ${digits})][0]:${width!.replace(/^(?=\d)/, '>')}}`;
  // A stand-in object doesn't accept a numeric format, so the value goes through `_figure`.
  if (/^:[\d.,]*[f%]$/.test(form)) return `{[_figure((${value}))][0]${form}}`;
  return `{${value.includes(':') ? `[(${value})][0]${form}` : field}}`;
}

/** Rewrites the fields of an f-string, and doubles the backslashes if it is a raw string. */
const plainString = (text: string, isRaw: boolean): string =>
  text.replace(/\{\{|\{([^{}]+)\}|\\(?!["'])/g, (all, field?: string) => {
    if (field) return plainField(field, text.startsWith('"') ? "'" : '"');
    return isRaw && all === '\\' ? '\\\\' : all;
  });

/**
 * Rewrites all f-strings of a program for MicroPython. Also doubles the braces in adjacent plain strings, which
 * MicroPython would read as fields.
 */
export function withPlainFields(program: string): string {
  if (!/\b(?:f|fr|rf)["']/i.test(program)) return program;
  const parts = program.match(pythonTokens) ?? [];
  /** The token indexes of the plain strings in the current run of adjacent string literals. */
  let beside: number[] = [];
  let hasFields = false;
  let depth = 0;
  for (const [at, token] of [...parts, ''].entries()) {
    const prefix = parts[at - 1] ?? '';
    depth += Number(/^[([{]$/.test(token)) - Number(/^[)\]}]$/.test(token));
    const endsLine = depth === 0 && token.includes('\n') && prefix !== '\\';
    if (/^["']./s.test(token)) {
      if (!/^(?:f|fr|rf)$/i.test(prefix)) beside.push(at);
      else [parts[at - 1], parts[at], hasFields] = ['f', plainString(token, prefix.length > 1), true];
    } else if (endsLine || !/^(?:[\s#\\]|(?:[fr]|fr|rf)$)/i.test(token)) {
      for (const place of hasFields ? beside : []) parts[place] = parts[place]!.replace(/[{}]/g, '$&$&');
      [beside, hasFields] = [[], false];
    }
  }
  return parts.join('');
}
