import { parser } from '@lezer/go';
import { Part } from '../runtime/syntax';

/** Texts and comments, and the two forms that the parser refuses: `true` or `false` at a line's end, and `for range`. */
const forms =
  /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`|\/\/.*|\/\*[\s\S]*?\*\/|\b(true|false)(?=[ \t\r]*(?:\/\/|\n))|\b(for) +range\b/g;

/** The tree of a file in Go. */
export function parsed(given: string): Part {
  const source = given.replace(forms, (text, truth, loop) => (truth ? `${text};` : loop ? 'for _ := range' : text));
  return new Part(parser.parse(source).topNode, source);
}
