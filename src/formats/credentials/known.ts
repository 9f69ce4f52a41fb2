import type { Span } from './span';

/** The known values and names of a service, which decide what to hide in texts about that service. */
export interface CredentialContext {
  /** The hidden values of the service's spec. */
  readonly values: ReadonlySet<string>;
  /** Names of objects, images and variables, which stay readable. */
  readonly names: ReadonlySet<string>;
}

export const emptyCredentialContext: CredentialContext = { values: new Set(), names: new Set() };

/** The minimum length of a known value. Shorter values would also match ordinary words. */
const shortest = 4;

/** Returns the forms in which programs may print a value: line by line, URL-encoded or decoded, and JSON-escaped. */
export function spellingsOf(value: string): string[] {
  const lines = value.split('\n').map((line) => line.trim());
  const inUrl = value.replace(/[^\w.~-]/g, (sign) => (sign < '\x80' ? encodeURIComponent(sign) : sign));
  const decoded = value.replace(/%([2-7][\dA-F])/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  return [...lines, inUrl, decoded, JSON.stringify(value).slice(1, -1)].filter(({ length }) => length >= shortest);
}

/** Matches the fields of Engine API objects that hold a name or an ID. */
const naming = /^(?:Name|Image|Hostname|Aliases|Source|(?:Secret|Config)Name|com\.docker\.stack\.namespace|\w*I[Dd])$/;

/** Collects the names in Engine API objects, including variable names and the parts of image names. */
export function namesIn(data: unknown, names = new Set<string>(), key = ''): Set<string> {
  if (typeof data === 'string') {
    if (key === 'Env') names.add(/^[\w.-]*/.exec(data)![0]);
    else if (naming.test(key)) for (const part of data.split(/[/:@]/)) names.add(part);
  } else if (Array.isArray(data)) for (const item of data) namesIn(item, names, key);
  else if (data && typeof data === 'object')
    for (const [member, value] of Object.entries(data)) namesIn(value, names, member);
  return names;
}

/** Returns true if a span is a known name or lies within one. */
export function isInName(text: string, [start, end]: Span, { names }: CredentialContext): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 200), start), text.slice(end, end + 200)];
  const part = text.slice(start, end);
  return [
    part,
    /[\w-]*$/.exec(before)![0] + part + /^[\w-]*/.exec(after)![0],
    /[\w.-]*$/.exec(before)![0] + part + /^(?:[\w.-]*\w)?/.exec(after)![0],
  ].some((word) => names.has(word));
}

/** Yields the spans of known values. A short value of only letters doesn't match inside a longer word. */
export function* knownValues(text: string, { values }: CredentialContext): Generator<Span> {
  for (const value of values)
    for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + 1)) {
      const end = start + value.length;
      const isInWord = /^[a-z]{1,8}$/i.test(value) && /[a-z]/i.test((text[start - 1] ?? '') + (text[end] ?? ''));
      if (!isInWord) yield [start, end];
    }
}
