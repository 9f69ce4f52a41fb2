// Finds credentials in URLs. People paste passwords into URLs unescaped, so a password may contain `@`, `/` and spaces.

import { isWordy } from './harmless';
import type { Span } from './span';

/** Matches a URL's user name, and captures the line after its colon up to the next URL. */
const afterUser = /:\/\/([^\s\0/:[]{0,200}):(?=((?:(?!:\/\/)[^\n\0]){1,500}))/g;

/**
 * Matches a URL's port and path where an `@` doesn't end a password, but belongs to a package scope, an image digest or
 * a query.
 */
const portAndPath = /^\d{1,5}(?:,|\/(?:[^\s@]*\/)?@|\/[^\s@]*(?:@sha256:|\?[\w-]+=))/;

/** Matches text that marks the end of a URL's host, after which an `@` can't be the end of a password. */
const afterAddress = /["'`](?![\w@])|[?&][\w-]+=|\/@|@sha256:|\.git@|:\d{1,5}\//;

/**
 * Returns the length of the password at the start of `rest`, or -1 if there is none, as when `user` is really a host.
 */
function passwordLength(user: string, rest: string): number {
  const mayBePort = /^(?:\d{1,5}\b|[${%])/.test(rest);
  if (portAndPath.test(rest) || (/^\d{1,5}\//.test(rest) && /^[^@]*\.[^@]*$|^localhost$/.test(user))) return -1;
  const first = (mayBePort ? /^(?:\d+ )?[^\s@]*@/ : /^(?! )[^\s@]*(?: +[^\s@]+){0,5} ?@/).exec(rest)?.[0].length;
  if (first === undefined) return -1;
  // The password may itself contain `@`, so the text after the first `@` is searched too, including the next word.
  const [tail] = /^(?:[\w-]* (?=[^\s@]+@))?\S*/.exec(rest.slice(first))!;
  return first + tail.split(afterAddress, 1)[0]!.lastIndexOf('@');
}

/** Yields the password of each URL, up to the last `@` before its host. */
export function* urlPasswords(text: string): Generator<Span> {
  for (const { 0: all, 1: user, 2: rest, index } of text.matchAll(afterUser)) {
    const length = passwordLength(user!, rest!);
    if (length > 0) yield [index + all.length, index + all.length + length];
  }
}

/** Yields generated tokens in the user, path and query of URLs, as in webhooks. */
export function* urlTokens(text: string): Generator<Span> {
  for (const url of text.matchAll(/:\/\/[^\s\0"'`]+/g))
    for (const { 0: token, index } of url[0].matchAll(/(?<=:\/\/)[\w-]{8,}(?=@)|(?<=[^/][/=:])(?<!sha256:)[\w-]{16,}/g))
      if (!isWordy(token)) yield [url.index + index, url.index + index + token.length];
}

/** Matches the schemes of common protocols, whose URLs start with a real host. */
const serverScheme =
  /^(?:https?|wss?|h2c|grpcs?|tcp|udp|tls|ssl|plaintext|s?ftp|ssh|ldaps?|smtps?|amqps?|mqtts?|nats|rediss?|mongodb|mysql2?|mariadb|postgres(?:ql)?|sqlserver)(?:\+|$)/i;

export const isServerScheme = (scheme: string): boolean => serverScheme.test(scheme);

/** Captures a URL's scheme, and the text from its host to its query. */
const schemeAndAddress = /(?<![\w+])([\w+]{1,30}):\/\/(?:[^\s\0/@]{0,200}@)?([\w.:/-]+)/g;
const hostWithPort = /^[\w.-]+:\d{1,5}(?:\/|$)/;
const addressPart = /[\w-]{8,}/g;

/** Yields the tokens that notification services put where other URLs have a host and a path: `slack://TOKEN/TOKEN`. */
export function* hostTokens(text: string): Generator<Span> {
  if (!text.includes('://')) return;

  for (const { 1: scheme = '', 2: address = '', 0: url, index } of text.matchAll(schemeAndAddress)) {
    if (isServerScheme(scheme) || address.startsWith('/') || hostWithPort.test(address)) continue;

    const start = index + url.length - address.length;
    for (const { 0: part, index: offset } of address.matchAll(addressPart))
      if (!isWordy(part)) yield [start + offset, start + offset + part.length];
  }
}
