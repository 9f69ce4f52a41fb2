// A fix that is printed must not repeat a credential, and its edits must still give the right file.
import { isRecord } from '../../formats/collections';
import type { Known } from '../../formats/credentials';
import { knownFrom, shownText } from '../../formats/credentials';
import type { SourceDocument } from '../yaml/source';
import type { Fix, TextEdit } from './diagnostic';

/** A list or a map of a stack file as `NAME=value` texts. */
const pairsOf = (value: unknown): string[] =>
  isRecord(value) ? Object.entries(value).map((pair) => pair.join('=')) : [value].flat().map(String);

/** The parts of a stack file that may have credentials, in the Engine API's forms. The file needn't be valid. */
function partsOf(value: unknown, key = ''): unknown {
  if (/^(?:environment|args)$/.test(key)) return { Env: pairsOf(value) };
  if (/^(?:command|entrypoint|test)$/.test(key)) return { Args: pairsOf(value) };
  if (/^(?:labels|options|driver_opts)$/.test(key))
    return { Labels: Object.fromEntries(pairsOf(value).map((pair) => [...pair.split(/=(.*)/s, 2), ''])) };
  if (key === 'image') return { Image: value };
  return Object.entries(typeof value === 'object' ? (value ?? {}) : {}).map(([name, part]) => partsOf(part, name));
}

const knownByFile = new WeakMap<SourceDocument, Known>();

/** Quotes, escapes and doubled dollar signs don't make another value. */
const lettersOf = (text: string): string => text.replace(/["'\\$\s]/g, '');

/** Splits an edit into smaller ones around the words that it keeps. */
function narrowed(file: string, { start, end, text }: TextEdit, kept: readonly string[]): TextEdit[] {
  const old = file.slice(start, end);
  const word = kept.find((candidate) => old.includes(candidate) && text.includes(candidate));
  if (word === undefined) return old === text ? [] : [{ start, end, text }];
  const [from, to] = [start + old.indexOf(word), text.indexOf(word)];
  return [
    ...narrowed(file, { start, end: from, text: text.slice(0, to) }, kept),
    ...narrowed(file, { start: from + word.length, end, text: text.slice(to + word.length) }, kept),
  ];
}

/** A fix without credentials. Its edits leave them where they are; if that is impossible, it has none. */
export function shownFix(document: SourceDocument, fix: Fix): Fix {
  const { title, edits } = fix;
  const known = knownByFile.get(document) ?? knownFrom(partsOf(document.value));
  knownByFile.set(document, known);
  const secrets = [...known.values].filter((value) => !known.names.has(value)).map(lettersOf);
  const leaks = ({ text }: TextEdit): boolean => {
    const letters = lettersOf(text);
    const isPart = (secret: string) => letters.length >= 4 && secret.includes(letters);
    return (
      secrets.some((secret) => secret !== '' && (letters.includes(secret) || isPart(secret))) ||
      shownText(text) !== text
    );
  };
  const narrow = edits.flatMap((edit) => {
    if (!leaks(edit)) return [edit];
    const words = edit.text.match(/[^"'\\$\s]+/g) ?? [];
    return narrowed(
      document.text,
      edit,
      [...new Set(words)].sort((a, b) => b.length - a.length),
    );
  });
  const values = title.values.map((value) => (typeof value === 'string' ? shownText(value, undefined, known) : value));
  return {
    ...fix,
    title: { ...title, values },
    edits: narrow.some(({ text }) => shownText(text, undefined, known) !== text) ? [] : narrow,
  };
}
