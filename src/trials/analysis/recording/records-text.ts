// The section `recorded` of an images file. The rest of the file is the user's, and stays as it is written.
import type { Pair, ParsedNode } from 'yaml';
import { Document, isMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { ImageRecord } from '../../../client/registry/records';
import { isRecord } from '../../../formats/collections';

const section = 'recorded';
const heading = '# \'swarmscope images\' writes this section. Your own descriptions go under "images", and win.\n';
const style = { lineWidth: 0, flowCollectionPadding: false };

/** A new record for an image, or undefined to remove its record. */
export type RecordChanges = ReadonlyMap<string, ImageRecord | undefined>;

/** Returns the records of an images file. A damaged record counts as none, so that its image is read again. */
export function recordsIn(text: string): Map<string, ImageRecord> {
  const value: unknown = parse(text).toJS();
  const records = isRecord(value) && isRecord(value[section]) ? Object.entries(value[section]) : [];
  return new Map(records.filter((entry): entry is [string, ImageRecord] => isImageRecord(entry[1])));
}

function isImageRecord(value: unknown): value is ImageRecord {
  if (!isRecord(value) || !Array.isArray(value.platforms) || !isRecord(value.config)) return false;
  return [value.digest, value.platform, ...value.platforms].every((part) => typeof part === 'string');
}

/** Returns an images file with changed records. Throws if it isn't valid YAML. */
export function withRecords(text: string, changes: RecordChanges): string {
  const mapping = asMapping(text);
  const { contents } = parse(mapping);
  const isIndented = mapping[(contents?.range[0] ?? 0) - 1] === ' ';
  if (!isMap(contents) || contents.flow || isIndented) return changed(mapping, changes);

  const pair = contents.items.find(({ key }) => isScalar(key) && key.value === section);
  if (!pair) return withLines(mapping, `\n${heading}${changed(`${section}:`, changes)}`);

  const [start, end] = rangeOf(pair);
  return mapping.slice(0, start) + changed(mapping.slice(start, end), changes) + mapping.slice(end);
}

const documentEnd = /^\.\.\.\s*$(?![\s\S])/m;

/** Adds lines to the end of a YAML document. */
export function withLines(text: string, lines: string): string {
  const body = text.replace(documentEnd, '');
  return body === '' || body.endsWith('\n') ? body + lines : `${body}\n${lines}`;
}

function parse(text: string) {
  const document = parseDocument(text, { logLevel: 'error' });
  const [error] = document.errors;
  if (error) throw new Error(`not valid YAML: ${error.message}`);
  return document;
}

/** Puts a bare list of images under the key `images`. */
function asMapping(text: string): string {
  const { contents } = parse(text);
  if (isMap(contents)) return text;
  if (!isSeq(contents)) return withLines(text, 'images:\n');

  const start = text.lastIndexOf('\n', contents.range[0]) + 1;
  const list = text.slice(start);
  return `${text.slice(0, start)}images:\n${contents.flow ? list.replace(/^(?=.)/gm, '  ') : list}`;
}

function rangeOf({ key, value }: Pair<ParsedNode, ParsedNode | null>): [start: number, end: number] {
  return [key.range[0], (value ?? key).range[2]];
}

/** Changes the records in a YAML mapping. The other records keep their comments. */
function changed(text: string, changes: RecordChanges): string {
  const document: Document = parse(text);
  const found = document.get(section);
  const records = isMap(found) ? found : new Document({}).createNode({});
  document.set(section, records);

  for (const [image, record] of changes) {
    if (record) records.set(image, nodeOf(record, document));
    else records.delete(image);
  }

  records.flow = records.items.length === 0;
  records.items.sort((a, b) => (String(a.key) < String(b.key) ? -1 : 1));
  return document.toString(style);
}

const shortLists = ['platforms', 'Cmd', 'Entrypoint', 'ExposedPorts', 'Volumes', 'Test'];

function nodeOf(record: ImageRecord, document: Document) {
  const node = document.createNode(record, { aliasDuplicateObjects: false });
  visit(node, {
    Pair(_, { key, value }) {
      if (shortLists.includes(String(key)) && (isMap(value) || isSeq(value))) value.flow = true;
    },
  });
  return node;
}
