const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** Returns the value of a Go string literal, quoted or raw. */
export function parseGoString(literal: string): string {
  const inside = literal.slice(1, -1);
  if (literal.startsWith('`')) return inside;
  return inside.replace(
    /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3})|(.))/gs,
    (_whole, x?: string, u?: string, long?: string, octal?: string, one?: string) => {
      if (one !== undefined) return escapes[one] ?? one;
      return String.fromCodePoint(octal ? Number.parseInt(octal, 8) : Number.parseInt((x ?? u ?? long)!, 16));
    },
  );
}

/** Returns the code point of a Go character constant. */
export function parseGoRune(literal: string): number {
  return parseGoString(literal).codePointAt(0) ?? 0;
}

/** Quotes a string as Go's %q does. */
export function goQuote(text: string): string {
  return JSON.stringify(text)
    .replace(/\\u00([0-9a-f]{2})/g, '\\x$1')
    .replaceAll('\x7f', '\\x7f');
}

/** Returns the error message of Go's strconv for invalid text. `reader` is the function's name, such as `Atoi`. */
export function strconvError(reader: string, text: string, why = 'invalid syntax'): string {
  return `strconv.${reader}: parsing ${goQuote(text)}: ${why}`;
}
