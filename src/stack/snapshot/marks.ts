// A plan fills a snapshot's hidden values from the stack file. A mark of one byte tells it when a value has changed.
import { hiddenValue } from '../../formats/credentials';
import { credentialsIn } from '../../formats/credentials/in-text';
import { emptyCredentialContext } from '../../formats/credentials/known';
import { contentOf } from '../../formats/octets';
import { fingerprint } from './fingerprint';

export const hiddenPart = /\(hidden\)(?:~[\da-f]{2})?/;

const mark = /(?<=\(hidden\)~)[\da-f]{2}/;

/** Without the name, further variables with the same value reveal no further bytes of its hash. */
const leadingName = /^[\w.-]+=/;

const markOf = (text: string): string => fingerprint(new TextEncoder().encode(text.replace(leadingName, ''))).slice(-2);

/** A text in which the rule for credentials has hidden something gets no mark. */
export const addMark = (shown: string, text: string): string =>
  text.includes(hiddenValue) ? shown : shown.replace(hiddenValue, `${hiddenValue}~${markOf(text)}`);

export const withoutMarks = (shown: string): string => shown.replace(new RegExp(hiddenPart, 'g'), hiddenValue);

/** A snapshot puts quotes around the hidden parts of a script. */
const wildcard = new RegExp(`'?${hiddenPart.source}'?`);

/**
 * Splits a text into the parts that `shown` has, and those that it hides between them. Returns undefined if the text
 * doesn't fit.
 */
export function findHiddenParts(shown: string, text: string): { open: string[]; hidden: string[] } | undefined {
  const open = shown.split(wildcard);
  const [first = '', ...others] = open;
  if (others.length === 0 || !text.startsWith(first)) return undefined;

  const hidden: string[] = [];
  let at = first.length;
  for (const [index, part] of others.entries()) {
    const found = index < others.length - 1 ? text.indexOf(part, at) : text.length - part.length;
    if (found < at || !text.startsWith(part, found)) return undefined;

    hidden.push(text.slice(at, found));
    at = found + part.length;
  }
  return { open, hidden };
}

/** True if `shown` was surely made from another text. */
export function contradictsMark(shown: string, text: string): boolean {
  const [found] = mark.exec(shown) ?? [];
  return found !== undefined && found !== markOf(text);
}

/**
 * Returns the first two bytes of a config's fingerprint, or undefined if the config contains a credential.
 * With the whole hash, a reader who knows the rest of the file could test guesses of its password.
 */
export function markConfig(bytes: Uint8Array): string | undefined {
  const hasCredential = credentialsIn(contentOf(bytes), emptyCredentialContext, false).length > 0;
  return hasCredential ? undefined : fingerprint(bytes).slice(0, 'sha256:'.length + 4);
}
