import { say } from '../../formats/message';
import type { Lexeme } from './lexemes';
import { isScalarLexeme, lexemesOf } from './lexemes';
import type { SyntaxProblem } from './syntax-problems';

/** The most keys and values that a file may have, also after its aliases are expanded. */
export const maxValues = 400_000;
export const tooManyValues = 'the file has more than 400,000 keys and values, which is the limit. Split it';

/** The most characters that a file's aliases may repeat. Each user of an alias gets its whole text. */
export const maxRepeatedCharacters = 10_000_000;
export const tooMuchRepeated = say(
  'The aliases in this file repeat more than 10 million characters, which is Swarmscope’s limit. Put the long text into a config.',
);

/** The most lists and mappings that may stand in each other. Every reader of a value needs stack space for each. */
export const maxDepth = 200;
export const tooDeep = say('This value is nested more than 200 levels deep, which is Swarmscope’s limit.');

/** Blank lines and comments are no values, but the parsers need memory for them too. */
const maxLines = 2_000_000;
const tooManyLines = 'the file has more than 2 million lines outside its values, which is the limit';

type Types = ReadonlySet<Lexeme['type']>;
const valueStarts: Types = new Set(['alias', 'flow-seq-start', 'flow-map-start']);
/** Each of these belongs to a value of its own, even if that value is empty. */
const separators: Types = new Set(['comma', 'seq-item-ind', 'map-value-ind', 'explicit-key-ind']);

/**
 * Finds the place at which a text is surely too large, before a parser fills the memory with it. The evaluator counts
 * exactly, later. Yields regularly.
 */
export function* sizeProblem(text: string): Generator<void, SyntaxProblem | undefined> {
  if (!hasManySigns(text)) return undefined;

  const counts = new Map<string | null, number>();
  let steps = 0;
  for (const lexeme of lexemesOf(text)) {
    if (++steps % 2_000 === 0) yield;

    const kind = kindOf(lexeme);
    if (kind === 'space' || kind === 'comment') continue;

    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (kind === 'newline' && count > maxLines) return problemAt(lexeme, tooManyLines);
    if (kind !== 'newline' && count > maxValues) return problemAt(lexeme, tooManyValues);
  }
  return undefined;
}

/** A quick test that spares most large files the slow lexer: a parser's memory grows with the number of YAML's signs. */
function hasManySigns(text: string): boolean {
  if (text.length <= maxValues) return false;

  const sign = /[\r\n,:?[\]{}"'&*!|>-]/g;
  for (let count = 0; count <= maxValues; count++) if (!sign.test(text)) return false;
  return true;
}

function kindOf(lexeme: Lexeme): string | null {
  if (isScalarLexeme(lexeme) || valueStarts.has(lexeme.type)) return 'value';
  return separators.has(lexeme.type) ? 'separator' : lexeme.type;
}

const problemAt = ({ start, end }: Lexeme, message: string): SyntaxProblem => ({ message, kind: 'syntax', start, end });
