import type { SourceDocument } from '../yaml/source';
import type { Path } from '../yaml/values';
import type { TextEdit } from './diagnostic';

const lineBefore = (text: string, offset: number): string => text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);

/** Moves an offset back over white space, since a block's range includes its final line break. */
function skipSpaceBefore(text: string, offset: number): number {
  let end = offset;
  while (/\s/.test(text[end - 1] ?? '')) end--;
  return end;
}

/** Returns true if an entry or item is in a YAML flow collection. */
function isInBrackets(document: SourceDocument, path: Path): boolean {
  const { key, value } = document.locate(path);
  const before = lineBefore(document.text, (key ?? value).start);
  if (!key) return !/^\s*-\s/.test(before) || before.includes('[');
  return /[{,]/.test(before) || document.text[document.locate(path.slice(0, -1)).value.start] === '{';
}

/** Quotes a string if needed, so that it is the same YAML scalar in flow and block style. */
export const scalar = (text: string): string =>
  /[,[\]{}#\n]|:(?: |$)|^[\s!&*|>'"%@`-]|\s$/.test(text) ? JSON.stringify(text) : text;

/** Replaces a value with a one-line value. A replaced block moves up onto its key's line. */
function valueEdit(text: string, start: number, end: number, value: string): TextEdit {
  if (lineBefore(text, start).trim() !== '') return { start, end, text: value };
  const above = skipSpaceBefore(text, start);
  return /^[^#]*:$/.test(lineBefore(text, above))
    ? { start: above, end, text: ` ${value}` }
    : { start, end, text: `  ${value}` };
}

/** Returns edits that delete an entry of a mapping or list, including any lines that hold nothing else. */
export function removalEdits(document: SourceDocument, path: Path): TextEdit[] {
  const { text } = document;
  const { key, value } = document.locate(path);
  const start = key?.start ?? value.start;
  const end = skipSpaceBefore(text, Math.max(value.end, key?.end ?? 0));
  if (isInBrackets(document, path)) {
    // In a flow collection, delete one adjacent comma together with the entry.
    const after = /^\s*,\s*/.exec(text.slice(end));
    const comma = skipSpaceBefore(text, start) - 1;
    if (after) return [{ start, end: end + after[0].length, text: '' }];
    return [{ start: text[comma] === ',' ? comma : start, end, text: '' }];
  }
  const before = lineBefore(text, start);
  if (document.isAlone(path))
    return [key ? valueEdit(text, start, end, '{}') : valueEdit(text, start - before.trimStart().length, end, '[]')];
  // If the deleted entry follows a list item's dash, the next entry moves up onto that line.
  if (key && before.trim() !== '') return [{ start, end: end + text.slice(end).search(/\S|$/), text: '' }];
  return [{ start: start - before.length, end: text.indexOf('\n', end) + 1 || text.length, text: '' }];
}

/** Returns edits that replace a value, including its quotes, with one line of YAML. */
export function replacementEdits(document: SourceDocument, path: Path, yaml: string): TextEdit[] {
  if (!document.has(path)) return [];
  const { text } = document;
  const { start, end } = document.locate(path).value;
  return [start === end ? { start, end, text: ` ${yaml} ` } : valueEdit(text, start, skipSpaceBefore(text, end), yaml)];
}

/** Returns edits that insert a mapping entry before the entry at `path`. */
export function entryBefore(document: SourceDocument, path: Path, entry: string): TextEdit[] {
  const { key } = document.locate(path);
  if (!key) return [];
  // An entry that comes from a YAML anchor is shared with other services, so the edit must not go there.
  const own = document.locate(path.slice(0, -1)).value.start;
  if (key.start < own) {
    const merge = [...path.slice(0, -1), '<<'];
    return document.has(merge) && path.at(-1) !== '<<' ? entryBefore(document, merge, entry) : [];
  }
  const gap = isInBrackets(document, path) ? ', ' : `\n${' '.repeat(lineBefore(document.text, key.start).length)}`;
  return [{ start: key.start, end: key.start, text: entry + gap }];
}

/** Returns edits that insert a list item before the item at `path`. */
export function itemBefore(document: SourceDocument, path: Path, item: string): TextEdit[] {
  const { start } = document.locate(path).value;
  const before = lineBefore(document.text, start);
  const list = document.locate(path.slice(0, -1));
  // A list that comes from an anchor is shared, so it isn't edited.
  if (start < list.value.start || start < document.locate(path.slice(0, 2)).key!.start) return [];
  if (document.text[list.value.start] === '[') return [{ start, end: start, text: `${item}, ` }];
  return /^\s*-\s+$/.test(before) ? [{ start, end: start, text: `${item}\n${before}` }] : [];
}

/** Returns edits that rename a mapping's key, or none if the new key already exists. */
export function renamingEdits(document: SourceDocument, path: Path, name: string): TextEdit[] {
  const { key } = document.locate(path);
  return key && !document.has([...path.slice(0, -1), name]) ? [{ ...key, text: name }] : [];
}

/** Returns edits that add an entry to a top-level section such as `networks`, creating the section if needed. */
export function declarationEdits(document: SourceDocument, section: string, entry: string): TextEdit[] {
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
  if (first === undefined) return replacementEdits(document, [section], `{${whole}}`);
  return entryBefore(document, [section, first], isInBrackets(document, [section, first]) ? whole : entry);
}

/** Converts edits to the file's line endings. Returns no edits if they would delete a variable or an anchor in use. */
export function adaptEdits({ text }: SourceDocument, edits: readonly TextEdit[]): TextEdit[] {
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
