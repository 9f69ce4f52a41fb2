import type { SourceDocument } from '../yaml/source';
import type { Path } from '../yaml/values';
import type { TextEdit } from './diagnostic';

/** The part of a line before an offset. */
const lineBefore = (text: string, offset: number): string => text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);

/** An offset without the white space before it. A block's range includes its last line end. */
function trimmed(text: string, offset: number): number {
  let end = offset;
  while (/\s/.test(text[end - 1] ?? '')) end--;
  return end;
}

/** Whether an entry or item stands within brackets. */
function isInBrackets(document: SourceDocument, path: Path): boolean {
  const { key, value } = document.locate(path);
  const before = lineBefore(document.text, (key ?? value).start);
  if (!key) return !/^\s*-\s/.test(before) || before.includes('[');
  return /[{,]/.test(before) || document.text[document.locate(path.slice(0, -1)).value.start] === '{';
}

/** A text as a scalar that means the same within brackets and outside of them. */
export const scalar = (text: string): string =>
  /[,[\]{}#\n]|:(?: |$)|^[\s!&*|>'"%@`-]|\s$/.test(text) ? JSON.stringify(text) : text;

/** Puts a value of one line in the place of another. The value of a block moves up behind its key. */
function valueEdit(text: string, start: number, end: number, value: string): TextEdit {
  if (lineBefore(text, start).trim() !== '') return { start, end, text: value };
  const above = trimmed(text, start);
  return /^[^#]*:$/.test(lineBefore(text, above))
    ? { start: above, end, text: ` ${value}` }
    : { start, end, text: `  ${value}` };
}

/** Deletes an entry of a mapping or list, with its whole lines where it has them for itself. */
export function removal(document: SourceDocument, path: Path): TextEdit[] {
  const { text } = document;
  const { key, value } = document.locate(path);
  const start = key?.start ?? value.start;
  const end = trimmed(text, Math.max(value.end, key?.end ?? 0));
  if (isInBrackets(document, path)) {
    // One comma goes with it.
    const after = /^\s*,\s*/.exec(text.slice(end));
    const comma = trimmed(text, start) - 1;
    if (after) return [{ start, end: end + after[0].length, text: '' }];
    return [{ start: text[comma] === ',' ? comma : start, end, text: '' }];
  }
  const before = lineBefore(text, start);
  if (document.isAlone(path))
    return [key ? valueEdit(text, start, end, '{}') : valueEdit(text, start - before.trimStart().length, end, '[]')];
  // The next entry moves up behind the dash.
  if (key && before.trim() !== '') return [{ start, end: end + text.slice(end).search(/\S|$/), text: '' }];
  return [{ start: start - before.length, end: text.indexOf('\n', end) + 1 || text.length, text: '' }];
}

/** Puts YAML of one line in the place of a value, quotes and all. */
export function replacement(document: SourceDocument, path: Path, yaml: string): TextEdit[] {
  if (!document.has(path)) return [];
  const { text } = document;
  const { start, end } = document.locate(path).value;
  return [start === end ? { start, end, text: ` ${yaml} ` } : valueEdit(text, start, trimmed(text, end), yaml)];
}

/** Adds an entry to a mapping, in front of another one. */
export function entryBefore(document: SourceDocument, path: Path, entry: string): TextEdit[] {
  const { key } = document.locate(path);
  if (!key) return [];
  // An entry from an anchor belongs to others as well.
  const own = document.locate(path.slice(0, -1)).value.start;
  if (key.start < own) {
    const merge = [...path.slice(0, -1), '<<'];
    return document.has(merge) && path.at(-1) !== '<<' ? entryBefore(document, merge, entry) : [];
  }
  const gap = isInBrackets(document, path) ? ', ' : `\n${' '.repeat(lineBefore(document.text, key.start).length)}`;
  return [{ start: key.start, end: key.start, text: entry + gap }];
}

/** Adds an item to a list, in front of another one. */
export function itemBefore(document: SourceDocument, path: Path, item: string): TextEdit[] {
  const { start } = document.locate(path).value;
  const before = lineBefore(document.text, start);
  const list = document.locate(path.slice(0, -1));
  // A list from an anchor belongs to others as well.
  if (start < list.value.start || start < document.locate(path.slice(0, 2)).key!.start) return [];
  if (document.text[list.value.start] === '[') return [{ start, end: start, text: `${item}, ` }];
  return /^\s*-\s+$/.test(before) ? [{ start, end: start, text: `${item}\n${before}` }] : [];
}

/** Gives an entry of a mapping another name, unless the mapping has that one. */
export function renaming(document: SourceDocument, path: Path, name: string): TextEdit[] {
  const { key } = document.locate(path);
  return key && !document.has([...path.slice(0, -1), name]) ? [{ ...key, text: name }] : [];
}

/** Adds an entry to a section at the top of the file (`networks`, `volumes` ...), and the section if there is none. */
export function declaration(document: SourceDocument, section: string, entry: string): TextEdit[] {
  const { text } = document;
  const whole = entry.replace(/:$/, ': {}');
  if (!document.has([section])) {
    const { start } = document.locate(['services']).key!;
    const isPlain = lineBefore(text, start) === '' && !/^(?:---|\.\.\.|\})/m.test(text.slice(start));
    if (!isPlain) return entryBefore(document, ['services'], `${section}: {${whole}}`);
    const gap = text.endsWith('\n') ? '' : '\n';
    return [{ start: text.length, end: text.length, text: `${gap}${section}:\n  ${entry}\n` }];
  }
  const [first] = Object.keys((document.value as Record<string, object | null>)[section] ?? {});
  if (first === undefined) return replacement(document, [section], `{${whole}}`);
  return entryBefore(document, [section, first], isInBrackets(document, [section, first]) ? whole : entry);
}

/** The edits with the file's own line ends; none if they would lose a variable, or an anchor that is in use. */
export function fitted({ text }: SourceDocument, edits: readonly TextEdit[]): TextEdit[] {
  const added = edits.map((edit) => edit.text).join('');
  const isRemoval = /^\s*(?:\{\}|\[\])?$/.test(added);
  for (const { start, end } of edits) {
    const old = text.slice(start, end);
    if (!isRemoval && /\$[\w{$]/.test(old) && !added.includes('$')) return [];
    if (old.match(/(?<=[\s[{,]&)[\w.-]+/g)?.some((anchor) => text.includes(`*${anchor}`, end))) return [];
  }
  const lineEnd = text[text.indexOf('\n') - 1] === '\r' ? '\r\n' : '\n';
  return edits.map((edit) => ({ ...edit, text: edit.text.replaceAll('\n', lineEnd) }));
}
