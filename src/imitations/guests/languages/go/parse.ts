import { parser } from '@lezer/go';
import { Part } from '../runtime/syntax';

/**
 * Matches strings, comments, and two forms that the parser rejects: `true` or `false` at the end of a line, and `for
 * range`.
 */
const forms =
  /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`|\/\/.*|\/\*[\s\S]*?\*\/|\b(true|false)(?=[ \t\r]*(?:\/\/|\n))|\b(for) +range\b/g;

/** Parses a Go file into a syntax tree. */
export function parseGo(given: string): Part {
  const source = given.replace(forms, (text, truth, loop) => (truth ? `${text};` : loop ? 'for _ := range' : text));
  return new Part(parser.parse(source).topNode, source);
}
