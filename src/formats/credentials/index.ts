// Decides which values plans, diffs, diagnoses, snapshots and shared swarms may show. `docs/sharing.md` lists the
// credentials that this rule can miss.

import { isStringArray } from '../collections';
import { isHarmless, isWordy } from './harmless';
import { credentialsIn } from './in-text';
import type { CredentialContext } from './known';
import { emptyCredentialContext, namesIn, spellingsOf } from './known';
import { isCredentialOption, isNamedCredential } from './names';
import type { Span } from './span';

export type { CredentialContext };
export { namesIn };

export const hiddenValue = '(hidden)';

/** Returns the text that replaces a credential. */
export type Hide = (credential: string, isInUrl?: boolean) => string;

const hidden: Hide = () => hiddenValue;

/** Returns true if a variable holds the plain name of a host, user, database or the like. */
export const holdsPlainName = (name: string, value: string): boolean =>
  /(?:database|db|host|name|user|interface)$/i.test(name) && value.length < 64 && isWordy(value);

/** Returns true if a variable must be hidden: its name suggests a credential, or its value isn't plainly harmless. */
export function isHiddenVariable(name: string, value: string): boolean {
  const filled = value.replace(/\{\{ ?\.[A-Za-z.]+ ?\}\}/g, 'x');
  return isNamedCredential(name, value) || !(isHarmless(filled) || holdsPlainName(name, filled));
}

/** Returns `NAME=value` with the value hidden if necessary. Also accepts a mistyped separator after the name. */
export const shownVariable = (variable: string, hide = hidden, known = emptyCredentialContext): string =>
  variable.replace(/^([^=:\s]*)(\s*[=:]|\s)(.*)/s, (all, name, sign, value) =>
    isHiddenVariable(name, value) || (known.values.has(value) && !known.names.has(value))
      ? name + sign + hide(value)
      : all,
  );

/**
 * Matches values whose structure a program needs: URLs, options, JSON, settings, variable references, schedules and
 * port lists.
 */
const structured =
  /:\/\/|@tcp\(|^--?[a-z]{2,}[ =-]|^--[a-z]+$|^-[DX]|^[{[]\s*["{]|\$\{?[A-Z_]{3,}\b|^[a-z_ .]{2,}=[^=]+[ ;,][\w .]+=|^(?:Server|Host|Data Source)=|^[\d*/,-]+(?: [\d*/,-]+){4,5}$|^(?:[\w.-]*:\d{2,5}(?:[ ,]+|$))+$/;

/** Matches names of variables that select code, an image or a location. */
const choosing = /(?:^|_)(?:app|module|class|image|base|tag|version|dir|folder|file|path|email|hosts|args|opts)$/i;

/**
 * Hides a variable's value for a swarm that must still run: a structured value keeps its structure and its plain words.
 */
export function runnableValue(name: string, value: string, hide: Hide): string {
  if (!isHiddenVariable(name, value)) return value;
  const isNamed = isNamedCredential(name, value);
  const hasParts = isNamed ? /dsn$/i.test(name) : structured.test(value) || choosing.test(name);
  if (!hasParts) return hide(value);
  return shownText(value, hide).replace(
    /(?<![\w+%~!#^-])[\w+%~!#^-]{6,}(?![\w+%~!#^-]|[\w.-]{0,200}=[^=]|":)/g,
    (word) => (isWordy(word) || /^-Xm[sx]\d+[kmg]$/i.test(word) ? word : hide(word)),
  );
}

export function replaceSpans(text: string, credentials: readonly Span[], hide: Hide): string {
  let shown = '';
  let at = 0;
  for (const [start, end] of credentials) {
    shown += text.slice(at, start) + hide(text.slice(start, end), text[end] === '@');
    at = end;
  }
  return shown + text.slice(at);
}

/** Returns a command line or message with its credentials hidden. */
export const shownText = (text: string, hide = hidden, known = emptyCredentialContext): string =>
  replaceSpans(text, credentialsIn(text, known), hide);

/** Matches terminal control sequences, also as escaped by JSON and Go. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern removes control sequences
const colours = /(?:\x1b|\\u001[bB]|\\x1[bB]|\\033)(?:\[[\d;:?]*[A-Za-z]|\(B)/g;

/** Matches a URL's user part after its password was hidden. */
const userPart = /(?<=:\/\/)(?:[^\s/:]{0,200}:\(hidden\)|[^\s/:?#"',@]{1,200})(?=@)/g;

/**
 * Returns a program's or engine's output without credentials. Drops colours first, as they may separate a name from its
 * value. Hides a URL's whole user part, as the name may be a token.
 */
export const shownOutput = (text: string, known = emptyCredentialContext): string =>
  shownText(text.replace(colours, ''), hidden, known).replace(userPart, hiddenValue);

/**
 * Returns a command's arguments with credentials hidden. `program` holds the preceding arguments, such as an
 * entrypoint.
 */
export function shownWords(
  words: readonly string[],
  hide = hidden,
  program: readonly string[] = [],
  known = emptyCredentialContext,
): string[] {
  const line = ['', ...program, ...words].map((word) => word.replaceAll('\0', '')).join('\0');
  return shownText(line, hide, known)
    .split('\0')
    .slice(program.length + 1);
}

/** Returns the value of a label or driver option with credentials hidden. */
export function shownOption(name: string, value: string, hide = hidden, known = emptyCredentialContext): string {
  if (/(?:(?:basic|digest)_?auth|auth\.basic)(?:\.users)?$|\.users$/i.test(name) && value.includes(':'))
    return value.replace(/(?<=:)[^,]+/g, (password) => hide(password));
  if (isCredentialOption(name, value)) return hide(value);
  const identifies =
    /^(?:com\.docker\.|image$)|(?:\b|_)(?:id|name|revision|commit|sha|hash|digest|checksum|version)$/i.test(name);
  return replaceSpans(value, credentialsIn(value, identifies ? emptyCredentialContext : known, !identifies), hide);
}

type Owner = Readonly<Record<string, unknown>>;

/**
 * Returns a field of an Engine API object with credentials hidden, or undefined if it isn't a command, labels or
 * options.
 */
export function shownMember(owner: Owner, key: string, hide = hidden, known = emptyCredentialContext): unknown {
  const value = owner[key];
  if (typeof value !== 'object' || value === null) return undefined;
  if (/^(?:args|cmd|command|entrypoint|test)$/i.test(key) && isStringArray(value)) {
    const program = /^(?:args|cmd)$/i.test(key) && (owner.Command ?? owner.Entrypoint);
    return shownWords(value, hide, isStringArray(program) ? program : [], known);
  }
  if (
    !/^(?:labels|options|driverOpts|config)$/i.test(key) ||
    Array.isArray(value) ||
    !isStringArray(Object.values(value))
  )
    return undefined;
  // Keep plain node labels readable, because constraints compare them.
  const isNode = 'Availability' in owner || 'EngineVersion' in owner;
  const isCompared = (name: string, text: string) =>
    isNode && (isHarmless(text) || (/^[\w.-]+$/.test(text) && !isCredentialOption(name, text)));
  return Object.fromEntries(
    Object.entries(value).map(([name, text]) => [
      name,
      isCompared(name, text) ? text : shownOption(name, text, hide, known),
    ]),
  );
}

/**
 * Copies data with credentials hidden. `knownOf` returns the context for an object and its children, or undefined to
 * inherit the outer one.
 */
function hideInData<T>(
  data: T,
  hide: Hide,
  outer: CredentialContext,
  knownOf?: (owner: Owner) => CredentialContext | undefined,
): T {
  if (Array.isArray(data)) return data.map((item) => hideInData(item, hide, outer, knownOf)) as T;
  if (typeof data !== 'object' || data === null) return data;
  const known = knownOf?.(data as Owner) ?? outer;
  const shown = (key: string, value: unknown): unknown => {
    if (key === 'Env' && isStringArray(value)) return value.map((variable) => shownVariable(variable, hide, known));
    if (key === 'Err' && typeof value === 'string') return shownText(value, hide, known);
    return shownMember(data as Owner, key, hide, known) ?? hideInData(value, hide, known, knownOf);
  };
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, shown(key, value)])) as T;
}

/** Collects the hidden values and the names in specs, and adds those of `others`. */
export function credentialContextOf(specs: unknown, others = emptyCredentialContext): CredentialContext {
  const found = new Set(others.values);
  const note = (credential: string): string => {
    found.add(credential);
    return credential;
  };
  const names = namesIn(specs, new Set(others.names));
  hideInData(specs, note, { ...emptyCredentialContext, names });
  // Also collects the password inside each hidden URL, because a log may print that password by itself.
  for (const value of [...found]) shownText(value, note);
  found.delete(hiddenValue);
  return { values: new Set([...found].flatMap(spellingsOf)), names };
}

/**
 * Copies Engine API objects, hiding the credentials in variables, commands, health checks, labels, options and errors.
 */
export const withoutCredentials = <T>(data: T, hide = hidden): T =>
  // Each task spec and service template is redacted with its own context, so that equal specs stay equal.
  hideInData(data, hide, emptyCredentialContext, (owner) =>
    'ContainerSpec' in owner || 'TaskTemplate' in owner || (owner.Status as Owner | undefined)?.Err
      ? credentialContextOf(owner)
      : undefined,
  );
