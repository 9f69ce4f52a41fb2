import { bytesOf } from '../../formats/octets';
import { invalidByteIndex } from '../../formats/text';
import type { SyntaxProblem } from './syntax-problems';

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the ones that YAML excludes
const excluded = /[\0-\x08\x0B\x0C\x0E-\x1F\x7F-\x84\x86-\x9F\uFFFE\uFFFF]/;

/** Finds the first character for which Go's YAML parser refuses a whole file, and returns that parser's message. */
export function characterProblem(text: string): SyntaxProblem | undefined {
  const stray = invalidByteIndex(text) ?? Number.POSITIVE_INFINITY;
  const control = excluded.exec(text)?.index ?? Number.POSITIVE_INFINITY;
  const start = Math.min(stray, control);
  if (start === Number.POSITIVE_INFINITY) return undefined;
  const words =
    control < stray ? 'control characters are not allowed' : wrongOctets([...bytesOf(text.slice(start, start + 4))]);
  return { message: `yaml: ${words}`, kind: 'syntax', start, end: start + 1 };
}

/**
 * Returns libyaml's message for invalid UTF-8. It checks the leading byte, trailing bytes, length and value, in that
 * order.
 */
function wrongOctets([lead = 0, ...rest]: readonly number[]): string {
  const width =
    [0x00, 0xc0, 0xe0, 0xf0].findIndex((mark, index) => (lead & [0x80, 0xe0, 0xf0, 0xf8][index]!) === mark) + 1;
  if (width === 0) return 'invalid leading UTF-8 octet';
  if (rest.length < width - 1) return 'incomplete UTF-8 octet sequence';
  const trail = rest.slice(0, width - 1);
  if (trail.some((octet) => (octet & 0xc0) !== 0x80)) return 'invalid trailing UTF-8 octet';
  const value = trail.reduce((sum, octet) => (sum << 6) | (octet & 0x3f), lead & (0x7f >> width));
  return value >= [0, 0, 0x80, 0x800, 0x10000][width]!
    ? 'invalid Unicode character'
    : 'invalid length of a UTF-8 sequence';
}
