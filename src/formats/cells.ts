import { eastAsianWidth } from 'get-east-asian-width';

const invisible = /^[\p{Mn}\p{Me}\p{Cf}\p{Cc}]$/u;
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences consist of them
export const escapeSequences = /\x1b(?:\[[0-9;?]*[@-~]|\][^\x07\x1b]*(?:\x07|\x1b\\))/g;

/** Returns the number of terminal cells that a code point takes. Terminals count each code point separately. */
export function cellsOf(character: string): number {
  if (character === '\t') return 1;
  return invisible.test(character) ? 0 : eastAsianWidth(character.codePointAt(0)!);
}

/** Returns the number of terminal cells that a single line takes, ignoring escape sequences. */
export function lineCellWidth(text: string): number {
  let width = 0;
  for (const character of text.replace(escapeSequences, '')) width += cellsOf(character);
  return width;
}
