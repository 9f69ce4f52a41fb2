// Redacts quick fixes for printing: they must not repeat a credential, but must still produce the right file.
import { isRecord } from '../../formats/collections';
import type { CredentialContext } from '../../formats/credentials';
import { credentialContextOf, shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import type { TextEdit } from '../../problems/fix';
import type { SourceDocument } from '../yaml/source';

/** Converts a stack file's list or mapping to `NAME=value` strings. An invalid file may nest them. */
function pairsOf(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(pairsOf);
  if (!isRecord(value)) return [String(value ?? '')];

  return Object.entries(value).flatMap(([name, item]) => pairsOf(item).map((text) => `${name}=${text}`));
}

/** The mappings whose keys the user chooses, so that `test` or `image` is only a name there. */
const namedSections = new Set(['services', 'networks', 'volumes', 'secrets', 'configs']);

/**
 * Extracts the parts of a stack file that may hold credentials, in the Engine API's shapes. The file needn't be valid.
 */
function partsOf(value: unknown, key = ''): unknown {
  if (/^(?:environment|args)$/.test(key)) return { Env: pairsOf(value) };
  if (/^(?:command|entrypoint|test)$/.test(key)) return { Args: pairsOf(value) };
  if (/^(?:labels|options|driver_opts)$/.test(key))
    return { Labels: Object.fromEntries(pairsOf(value).map((pair) => [...pair.split(/=(.*)/s, 2), ''])) };
  if (key === 'image' && typeof value === 'string') return { Image: value };
  return Object.entries(typeof value === 'object' ? (value ?? {}) : {}).map(([name, part]) =>
    partsOf(part, namedSections.has(key) ? '' : name),
  );
}

const knownByFile = new WeakMap<SourceDocument, CredentialContext>();

function credentialsOf(document: SourceDocument): CredentialContext {
  const known = knownByFile.get(document) ?? credentialContextOf(partsOf(document.value));
  knownByFile.set(document, known);
  return known;
}

/** Returns a line of a stack file with its credentials hidden. */
export const redactedLine = (document: SourceDocument, line: string): string =>
  shownText(line, undefined, credentialsOf(document));

export const redactedTitle = (document: SourceDocument, title: Message): Message => ({
  ...title,
  values: title.values.map((value) => (typeof value === 'string' ? redactedLine(document, value) : value)),
});

/** Strips quotes, escapes, dollar signs and spaces, so that different spellings of a value compare equal. */
const lettersOf = (text: string): string => text.replace(/["'\\$\s]/g, '');

/** Splits an edit into smaller edits, so that the texts in `kept` stay in the file without being repeated. */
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

/** Returns a fix's edits without credentials. They are narrowed to avoid them, or dropped if that is impossible. */
export function redactedEdits(document: SourceDocument, edits: readonly TextEdit[]): TextEdit[] {
  const known = credentialsOf(document);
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
  return narrow.some(({ text }) => shownText(text, undefined, known) !== text) ? [] : narrow;
}
