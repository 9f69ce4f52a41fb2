// The f-strings of Python, in forms that MicroPython reads.
import { tokens } from './tokens';

/** The text in a field's braces. MicroPython ends a value at any colon outside of `[…]`, writes no date in a form, and groups no decimals. */
function plainField(field: string, quote: string): string {
  let depth = 0;
  const end = [...field.matchAll(tokens)].find(({ 0: token, index }) => {
    depth += Number(/^[([]$/.test(token)) - Number(/^[)\]]$/.test(token));
    return depth === 0 && /^(?::|![rs])/.test(field.slice(index, index + 2));
  })?.index;
  const [value, form] = [field.slice(0, end), field.slice(end ?? field.length)];
  if (value.trimEnd().endsWith('=')) return value + plainField(value.trimEnd().slice(0, -1) + (form || '!r'), quote);
  if (/^:%./.test(form)) return `{[(${value}).strftime(${quote}${form.slice(1)}${quote})][0]}`;
  const [, width, digits] = /^:([<>^]?\d*),\.(\d+)f$/.exec(form) ?? [];
  if (digits) return `{[_grouped(${value}, ${digits})][0]:${width!.replace(/^(?=\d)/, '>')}}`;
  // A stand-in takes no form for numbers.
  if (/^:[\d.,]*[f%]$/.test(form)) return `{[_figure((${value}))][0]${form}}`;
  return `{${value.includes(':') ? `[(${value})][0]${form}` : field}}`;
}

/** Rewrites the fields of an f-string, and doubles the backslashes of a raw one. */
const plainString = (text: string, isRaw: boolean): string =>
  text.replace(/\{\{|\{([^{}]+)\}|\\(?!["'])/g, (all, field?: string) => {
    if (field) return plainField(field, text.startsWith('"') ? "'" : '"');
    return isRaw && all === '\\' ? '\\\\' : all;
  });

/** A program whose f-strings MicroPython reads. It takes the braces of a string beside an f-string as fields, so those are doubled. */
export function withPlainFields(program: string): string {
  if (!/\b(?:f|fr|rf)["']/i.test(program)) return program;
  const parts = program.match(tokens) ?? [];
  /** The places of strings that follow each other, without the f-strings among them. */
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
