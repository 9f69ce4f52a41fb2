// Edits that put labels under `deploy`, in the form and with the indentation that the file already has.
import type { TextEdit } from '../../stack/checks/diagnostic';
import { entryBefore, removalEdits, replacementEdits } from '../../stack/checks/edits';
import { valueAt } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { goText } from '../../stack/yaml/scalars';
import type { SourceDocument } from '../../stack/yaml/source';
import type { Path } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';
import { isRouteLabel } from './misplaced-routes';

type Form = 'list' | 'map';

export interface Label {
  readonly name: string;
  /** The value before interpolation. */
  readonly value: string;
  /** The label's lines in a block with their comments, without the block's indentation. */
  readonly lines?: { readonly form: Form; readonly texts: readonly string[] };
}

export interface WrittenLabel extends Label {
  readonly path: Path;
}

const lineEnd = /\r?\n/;
const commentLine = /^\s*#/;
const emptyLine = /^\s*(?:#|$)/;
const trailingComment = /\s+#[^'"]*$/;
const plainLabel = /^[\w.=-]+$/;

const lineStart = (text: string, offset: number): number => text.lastIndexOf('\n', offset - 1) + 1;
const indentOf = (line: string): number => line.search(/\S|$/);
const indented = (lines: readonly string[], width: number): string[] =>
  lines.map((line) => line && ' '.repeat(width) + line);

/** Returns the first character of a value: a bracket for flow style, or a star for an alias. */
const markOf = (document: SourceDocument, path: Path) => document.text[document.locate(path).value.start] ?? '';
const isFlow = (document: SourceDocument, path: Path): boolean => '[{'.includes(markOf(document, path));

/** Finds the whole lines of an entry or item in a block. `end` is before the last line's break. */
function linesOf(document: SourceDocument, path: Path) {
  const { text } = document;
  const { key, value } = document.locate(path);
  const start = lineStart(text, (key ?? value).start);
  const [first = '', ...later] = text.slice(start).split('\n');
  const indent = indentOf(first);

  // The items of a list may have the indentation of its key.
  const isInside = (line: string) => indentOf(line) > indent || (key !== undefined && line.startsWith('- ', indent));
  const outside = later.findIndex((line) => !emptyLine.test(line) && !isInside(line));
  const inside = outside < 0 ? later : later.slice(0, outside);
  const count = inside.findLastIndex((line) => line.trim() !== '' && isInside(line)) + 1;

  const whole = [first, ...inside.slice(0, count)].join('\n').replace(/\r$/, '');
  return { start, end: start + whole.length, indent };
}

/** Returns the lines of an entry or item with the comments above it, and the edit that deletes them. */
function cutLines(document: SourceDocument, path: Path): { texts: string[]; edit: TextEdit } {
  const { text } = document;
  const { end, indent, ...own } = linesOf(document, path);
  let { start } = own;
  while (start > 1 && commentLine.test(text.slice(lineStart(text, start - 1), start)))
    start = lineStart(text, start - 1);

  const texts = text.slice(start, end).split(lineEnd);
  const breakBefore = text[start - 2] === '\r' ? 2 : 1;
  return {
    texts: texts.map((line) => line.slice(Math.min(indent, indentOf(line)))),
    edit: { start: start - breakBefore, end, text: '' },
  };
}

/** Lists the labels or variables at a path, in either form. */
export function pairsAt({ raw }: StackSource, path: Path): WrittenLabel[] {
  const pairs = valueAt(raw, path);
  if (isMap(pairs))
    return Object.entries(pairs).map(([name, value]) => ({ name, value: goText(value ?? ''), path: [...path, name] }));

  return (isList(pairs) ? pairs : []).map((item, index) => {
    const [name = '', value = ''] = goText(item).split(/=(.*)/s);
    return { name, value, path: [...path, index] };
  });
}

const formAt = ({ raw }: StackSource, path: Path): Form => (isMap(valueAt(raw, path)) ? 'map' : 'list');

function inlineText({ name, value }: Label, form: Form): string {
  if (form === 'map') return `${name}: ${JSON.stringify(value)}`;

  const pair = `${name}=${value}`;
  return plainLabel.test(pair) ? pair : JSON.stringify(pair);
}

function blockLines(label: Label, form: Form): readonly string[] {
  const { form: oldForm, texts = [] } = label.lines ?? {};
  if (oldForm === form) return texts;

  const comment = texts.findLast((line) => !commentLine.test(line))?.match(trailingComment)?.[0] ?? '';
  const dash = form === 'list' ? '- ' : '';
  return [...texts.filter((line) => commentLine.test(line)), dash + inlineText(label, form) + comment];
}

function flowText(labels: readonly Label[], form: Form): string {
  const texts = labels.map((label) => inlineText(label, form)).join(', ');
  return form === 'list' ? `[${texts}]` : `{${texts}}`;
}

const appendedLines = (end: number, lines: readonly string[]): TextEdit[] => [
  { start: end, end, text: `\n${lines.join('\n')}` },
];

/** Returns the indentation of a block's entries or items. */
function innerIndent(document: SourceDocument, path: Path): number {
  const { start, end } = linesOf(document, path);
  const [, ...inner] = document.text.slice(start, end).split(lineEnd);
  return indentOf(inner.find((line) => !emptyLine.test(line)) ?? '');
}

/** Returns the number of spaces by which the file indents each level. */
const indentStep = (document: SourceDocument, service: Path): number =>
  Math.max(1, innerIndent(document, service) - linesOf(document, service).indent);

/** Gives a service without `deploy.labels` that entry, as the lines `block` or else as the one line `inline`. */
function newLabelsEdits(source: StackSource, service: Path, block: readonly string[], inline: string): TextEdit[] {
  const { document, raw } = source;
  const deploy = [...service, 'deploy'];
  const step = indentStep(document, service);
  const firstKey = (path: Path) => [...path, Object.keys(valueAt(raw, path) ?? {})[0] ?? ''];

  if (!document.has(deploy)) {
    if (isFlow(document, service)) return entryBefore(document, firstKey(service), `deploy: {labels: ${inline}}`);

    const lines = indented(['deploy:', ...indented(block, step)], innerIndent(document, service));
    return appendedLines(linesOf(document, service).end, lines);
  }

  if (Object.keys(valueAt(raw, deploy) ?? {}).length === 0)
    return replacementEdits(document, deploy, `{labels: ${inline}}`);
  if (isFlow(document, deploy)) return entryBefore(document, firstKey(deploy), `labels: ${inline}`);

  const { end, indent } = linesOf(document, deploy);
  if (markOf(document, deploy) !== '*') return appendedLines(end, indented(block, innerIndent(document, deploy)));

  // The alias becomes a merge, so that only this service gets the labels.
  const alias = document.locate(deploy).value;
  const merge = `<<: ${document.text.slice(alias.start, alias.end)}`;
  if (isFlow(document, service)) return [{ ...alias, text: `{${merge}, labels: ${inline}}` }];
  return [
    { start: alias.start - 1, end: alias.end, text: '' },
    ...appendedLines(end, indented([merge, ...block], indent + step)),
  ];
}

/** Adds labels to `deploy.labels`. A new entry gets the form `newForm`. */
export function addLabelEdits(source: StackSource, service: Path, labels: readonly Label[], newForm: Form = 'list') {
  const { document } = source;
  const path = [...service, 'deploy', 'labels'];
  if (!document.has(path)) {
    const lines = labels.flatMap((label) => blockLines(label, newForm));
    const block = ['labels:', ...indented(lines, indentStep(document, service))];
    return newLabelsEdits(source, service, block, flowText(labels, newForm));
  }

  const form = formAt(source, path);
  const present = pairsAt(source, path);
  if (present.length === 0 || markOf(document, path) === '*')
    return replacementEdits(document, path, flowText([...present, ...labels], form));

  if (isFlow(document, path)) {
    const start = document.locate(path).value.start + 1;
    return [{ start, end: start, text: `${flowText(labels, form).slice(1, -1)}, ` }];
  }

  const lines = labels.flatMap((label) => blockLines(label, form));
  return appendedLines(linesOf(document, path).end, indented(lines, innerIndent(document, path)));
}

/** Moves the labels that declare routes from a service's containers to `deploy.labels`. Other labels stay. */
export function moveLabelEdits(source: StackSource, service: Path): TextEdit[] {
  const { document } = source;
  const path = [...service, 'labels'];
  const form = formAt(source, path);
  const all = pairsAt(source, path);
  const moving = all.filter(({ name }) => isRouteLabel(name));
  const staying = all.filter(({ name }) => !isRouteLabel(name));
  const present = pairsAt(source, [...service, 'deploy', 'labels']);
  const isNew = ({ name }: Label) => !present.some((other) => other.name === name);
  const both = (removal: readonly TextEdit[], addition: readonly TextEdit[]) =>
    removal.length > 0 && addition.length > 0 ? [...removal, ...addition] : [];

  const isInBlock = !isFlow(document, service);
  if (isInBlock && staying.length === 0 && !document.has([...service, 'deploy', 'labels'])) {
    const { texts, edit } = cutLines(document, path);
    return both([edit], newLabelsEdits(source, service, texts, flowText(moving, form)));
  }

  if (!isInBlock || isFlow(document, path) || markOf(document, path) === '*') {
    const removal =
      staying.length > 0 ? replacementEdits(document, path, flowText(staying, form)) : removalEdits(document, path);
    return both(removal, addLabelEdits(source, service, moving.filter(isNew), form));
  }

  const cuts = moving.map((label) => ({ ...label, ...cutLines(document, label.path) }));
  const removal =
    staying.length > 0 ? cuts.map(({ edit }) => edit) : [keyLineCut(document, path), ...cuts.map(({ edit }) => edit)];
  const labels = cuts.filter(isNew).map((cut) => ({ ...cut, lines: { form, texts: cut.texts } }));
  return both(removal, addLabelEdits(source, service, labels, form));
}

/** Deletes the line `labels:`. A comment behind the key stays. */
function keyLineCut(document: SourceDocument, path: Path): TextEdit {
  const { text } = document;
  const { start, indent } = linesOf(document, path);
  const [line = ''] = text.slice(start).split(lineEnd, 1);
  if (line.includes('#')) return { start: start + indent, end: start + line.indexOf('#'), text: '' };

  return { start: start - (text[start - 2] === '\r' ? 2 : 1), end: start + line.length, text: '' };
}
