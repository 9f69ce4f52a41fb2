/** A template error, with the message of Go's text/template. */
export class TemplateError extends Error {
  /** The output that the template produced before it failed. */
  written = '';
}

/** One token of a template. `at` is its offset in the text. */
export interface Token {
  readonly kind:
    | 'text'
    | 'open'
    | 'close'
    | 'field'
    | 'variable'
    | 'identifier'
    | 'dot'
    | 'number'
    | 'string'
    | 'char'
    | 'pipe'
    | 'paren'
    | 'declare'
    | 'assign'
    | 'comma'
    | 'space'
    | 'other'
    | 'error'
    | 'eof';
  readonly text: string;
  readonly at: number;
}

const words: readonly (readonly [Token['kind'], RegExp])[] = [
  ['space', /[ \t\r\n]+/y],
  ['field', /\.[\p{L}_][\p{L}\p{N}_]*/uy],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['number', /[+-]?(?:0[xX][0-9a-fA-F_]+|\.?\d[\d_]*(?:\.\d*)?(?:[eE][+-]?\d+)?)(?![\p{L}_])/uy],
  ['identifier', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['string', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['char', /'(?:[^'\\\n]|\\.)+'/y],
  ['declare', /:=/y],
  ['assign', /=/y],
  ['pipe', /\|/y],
  ['comma', /,/y],
  ['paren', /[()]/y],
  ['dot', /\./y],
  ['other', /[!#%&*/;<>?@[\\\]^{}~]/y],
];

/** Returns an offset's line (from 1) and column (in UTF-8 bytes, from 0), as Go counts them. */
export function lineAndColumnAt(text: string, at: number): { readonly line: number; readonly column: number } {
  const before = text.slice(0, at);
  const start = before.lastIndexOf('\n') + 1;
  return { line: before.split('\n').length, column: new TextEncoder().encode(before.slice(start)).length };
}

/**
 * Splits a template into tokens. Spaces inside actions are tokens, since `.A .B` and `.A.B` differ. A lexical error
 * becomes the last token, with the reason as its text: Go reports it only if the parser finds no earlier error.
 */
export function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  const fail = (at: number, why: string): Token[] => [...tokens, { kind: 'error', text: why, at }];
  let at = 0;
  let trim = false;
  while (at < text.length) {
    const open = text.indexOf('{{', at);
    const end = open < 0 ? text.length : open;
    let literal = text.slice(at, end);
    if (trim) literal = literal.replace(/^[ \t\r\n]+/, '');
    const trimsLeft = open >= 0 && /^-[ \t\r\n]/.test(text.slice(open + 2, open + 4));
    if (trimsLeft) literal = literal.replace(/[ \t\r\n]+$/, '');
    if (literal !== '') tokens.push({ kind: 'text', text: literal, at });
    if (open < 0) break;
    let inside = open + (trimsLeft ? 3 : 2);
    const comment = /[ \t\r\n]*\/\*/y;
    comment.lastIndex = inside;
    if (comment.test(text)) {
      const over = text.indexOf('*/', inside);
      if (over < 0) return fail(open, 'unclosed comment');
      const close = /\*\/([ \t\r\n]+-)?\}\}/y;
      close.lastIndex = over;
      const closed = close.exec(text);
      if (!closed) return fail(open, 'comment ends before closing delimiter');
      trim = closed[1] !== undefined;
      at = over + closed[0].length;
      continue;
    }
    tokens.push({ kind: 'open', text: '{{', at: open });
    let depth = 0;
    for (;;) {
      const close = /([ \t\r\n]+-)?\}\}/y;
      close.lastIndex = inside;
      const closed = close.exec(text);
      if (closed) {
        if (depth > 0) return fail(inside, 'unclosed left paren');
        tokens.push({ kind: 'close', text: '}}', at: inside });
        trim = closed[1] !== undefined;
        at = inside + closed[0].length;
        break;
      }
      if (inside >= text.length) return fail(inside, 'unclosed action');
      const word = nextWord(text, inside);
      if (!word) return fail(inside, badCharacter(text, inside));
      if (word.text === '(') depth++;
      if (word.text === ')' && --depth < 0) return fail(inside, 'unexpected right paren');
      inside += word.text.length;
      if (
        ['field', 'variable', 'identifier', 'dot'].includes(word.kind) &&
        /^[^ \t\r\n.,|:()]/.test(text.slice(inside)) &&
        !text.startsWith('}}', inside)
      )
        return fail(inside, `bad character ${codePointAt(text, inside)}`);
      tokens.push(word);
    }
  }
  tokens.push({ kind: 'eof', text: '', at: text.length });
  return tokens;
}

function nextWord(text: string, at: number): Token | undefined {
  for (const [kind, pattern] of words) {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (found) return { kind, text: found[0], at };
  }
  return undefined;
}

function badCharacter(text: string, at: number): string {
  const character = String.fromCodePoint(text.codePointAt(at)!);
  if (character === '"') return 'unterminated quoted string';
  if (character === '`') return 'unterminated raw quoted string';
  if (character === "'") return 'unterminated character constant';
  if (/[+\-0-9]/.test(character))
    return `bad number syntax: ${JSON.stringify(/^[+\-\p{L}\p{N}_.]+/u.exec(text.slice(at))?.[0] ?? character)}`;
  return character === ':' ? 'expected :=' : `unrecognized character in action: ${codePointAt(text, at)}`;
}

function codePointAt(text: string, at: number): string {
  const code = text.codePointAt(at)!;
  return `U+${code.toString(16).toUpperCase().padStart(4, '0')} '${String.fromCodePoint(code)}'`;
}
