import { CST, Lexer } from 'yaml';
import type { Range } from './values';

export interface Lexeme extends Range {
  readonly type: CST.TokenType | null;
}

/** Splits a YAML text into its smallest parts. This builds no tree, and so needs no memory. */
export function* lexemesOf(text: string): Generator<Lexeme> {
  let start = 0;
  let isScalarNext = false;

  // The `yaml` package doesn't treat a lone carriage return as a line break.
  for (const source of new Lexer().lex(text.replace(loneReturn, '\n'))) {
    if (!isScalarNext && isMark(source)) {
      isScalarNext = source === CST.SCALAR;
      continue;
    }

    yield { type: isScalarNext ? 'scalar' : CST.tokenType(source), start, end: start + source.length };
    start += source.length;
    isScalarNext = false;
  }
}

const loneReturn = /\r(?!\n)/g;

/** Returns true for the lexer's control tokens, which consume no text: document start, flow end and scalar start. */
export const isMark = (lexeme: string) => lexeme === '\x02' || lexeme === '\x18' || lexeme === '\x1f';

export const isScalarLexeme = ({ type }: Lexeme): boolean =>
  type === 'scalar' || type === 'single-quoted-scalar' || type === 'double-quoted-scalar';
