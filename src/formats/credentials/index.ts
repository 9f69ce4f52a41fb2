// Decides which values plans, diffs, diagnoses, snapshots and shared swarms may show. `docs/sharing.md` says what the rule can miss.

import { isHarmless, isWordy } from './harmless';
import { credentialsIn } from './in-text';
import { isCredentialOption, isNamedCredential } from './names';

/** Stands in the place of a credential. */
export const hiddenValue = '(hidden)';

/** Gives the text that replaces a credential. */
export type Hide = (credential: string, isInUrl?: boolean) => string;

const hidden: Hide = () => hiddenValue;

/** Whether a variable names a host, a user, a database or the like, in plain words. */
export const isNaming = (name: string, value: string): boolean =>
  /(?:database|db|host|name|user|interface)$/i.test(name) && value.length < 64 && isWordy(value);

/** A variable is hidden unless its value is plainly harmless and its name isn't a credential's. */
export function isHiddenVariable(name: string, value: string): boolean {
  const filled = value.replace(/\{\{ ?\.[A-Za-z.]+ ?\}\}/g, 'x');
  return isNamedCredential(name, value) || !(isHarmless(filled) || isNaming(name, filled));
}

/** `NAME=value`, without the value if that is hidden. */
export const shownVariable = (variable: string, hide = hidden): string =>
  variable.replace(/^([^=]*)=(.*)/s, (all, name, value) =>
    isHiddenVariable(name, value) ? `${name}=${hide(value)}` : all,
  );

/** Values with parts that a program needs: URLs, options, JSON, settings, references to variables, schedules, lists of ports. */
const structured =
  /:\/\/|@tcp\(|^--?[a-z]{2,}[ =-]|^--[a-z]+$|^-[DX]|^[{[]\s*["{]|\$\{?[A-Z_]{3,}\b|^[a-z_ .]{2,}=[^=]+[ ;,][\w .]+=|^(?:Server|Host|Data Source)=|^[\d*/,-]+(?: [\d*/,-]+){4,5}$|^(?:[\w.-]*:\d{2,5}(?:[ ,]+|$))+$/;

/** Variables that choose code, an image or a place. */
const choosing = /(?:^|_)(?:app|module|class|image|base|tag|version|dir|folder|file|path|email|hosts|args|opts)$/i;

/** The value of a variable for a swarm that must still run: a value with a structure keeps that and its plain words. */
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

/** A command line, a message or a line of a log without its credentials. */
export function shownText(text: string, hide = hidden): string {
  let shown = '';
  let at = 0;
  for (const [start, end] of credentialsIn(text)) {
    shown += text.slice(at, start) + hide(text.slice(start, end), text[end] === '@');
    at = end;
  }
  return shown + text.slice(at);
}

/** The words of a command without their credentials. `program` has the words before them, as an entrypoint. */
export const shownWords = (words: readonly string[], hide = hidden, program: readonly string[] = []): string[] =>
  shownText(['', ...program, ...words].map((word) => word.replaceAll('\0', '')).join('\0'), hide)
    .split('\0')
    .slice(program.length + 1);

/** The value of a label, or of an option of a driver, without its credentials. */
export function shownOption(name: string, value: string, hide = hidden): string {
  if (/(?:(?:basic|digest)_?auth|auth\.basic)(?:\.users)?$|\.users$/i.test(name) && value.includes(':'))
    return value.replace(/(?<=:)[^,]+/g, (password) => hide(password));
  return isCredentialOption(name, value) ? hide(value) : shownText(value, hide);
}

const isWords = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((one) => typeof one === 'string');

type Owner = Readonly<Record<string, unknown>>;

/** A member of an object of the Engine API without its credentials; undefined if it isn't a command, labels or options. */
export function shownMember(owner: Owner, key: string, hide = hidden): unknown {
  const value = owner[key];
  if (typeof value !== 'object' || value === null) return undefined;
  if (/^(?:args|cmd|command|entrypoint|test)$/i.test(key) && isWords(value)) {
    const program = /^(?:args|cmd)$/i.test(key) && (owner.Command ?? owner.Entrypoint);
    return shownWords(value, hide, isWords(program) ? program : []);
  }
  if (!/^(?:labels|options|driverOpts|config)$/i.test(key) || Array.isArray(value) || !isWords(Object.values(value)))
    return undefined;
  // Constraints compare the labels of nodes.
  const isNode = 'Availability' in owner || 'EngineVersion' in owner;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, isNode && isHarmless(one) ? one : shownOption(name, one, hide)]),
  );
}

/** Objects of the Engine API without the credentials in their variables, commands, health checks, labels, options and errors. */
export function withoutCredentials<T>(data: T, hide = hidden): T {
  if (Array.isArray(data)) return data.map((one) => withoutCredentials(one, hide)) as T;
  if (typeof data !== 'object' || data === null) return data;
  const shown = (key: string, value: unknown): unknown => {
    if (key === 'Env' && isWords(value)) return value.map((one) => shownVariable(one, hide));
    if (key === 'Err' && typeof value === 'string') return shownText(value, hide);
    return shownMember(data as Owner, key, hide) ?? withoutCredentials(value, hide);
  };
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, shown(key, value)])) as T;
}
