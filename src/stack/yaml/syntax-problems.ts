import type { YAMLError } from 'yaml';

/** An error that Go's YAML parser reports, with that parser's message. */
export interface SyntaxProblem {
  readonly message: string;
  readonly kind: 'syntax' | 'duplicate' | 'key';
  readonly start: number;
  readonly end: number;
}

/**
 * Translates the `yaml` package's first error into libyaml's message, which the docker command prints. Later errors
 * follow from the first. The line number is libyaml's, which is often one too low.
 */
export function syntaxProblem(errors: readonly YAMLError[], text: string): SyntaxProblem | undefined {
  // Extra documents aren't an error, because only the first is read.
  const real = errors.filter((error) => error.code !== 'MULTIPLE_DOCS');
  const [first] = real;
  if (!first) return undefined;
  if (first.code === 'RESOURCE_EXHAUSTION')
    return { message: first.message, kind: 'syntax', start: first.pos[0], end: first.pos[1] };

  const multiline = real.find(({ code, pos }) => code === 'MULTILINE_IMPLICIT_KEY' && pos[0] <= first.pos[1]);
  const isClear = first.code === 'TAB_AS_INDENT' || isMisplacedDash(first);
  const { words, at } = libyamlMessage(isClear ? first : (multiline ?? first), text);
  const line = at === 0 ? '' : `line ${at}: `;
  const [from, end] = first.pos;
  const blanks = first.code === 'TAB_AS_INDENT' ? 0 : text.slice(from).search(/[^ ]|$/);
  const start = from + blanks;
  return { message: `yaml: ${line}${words}`, kind: 'syntax', start, end: Math.max(end, start + 1) };
}

/** Returns true if the error is a list's dash in the middle of a mapping. */
function isMisplacedDash({ code, message }: YAMLError): boolean {
  return code === 'BLOCK_AS_IMPLICIT_KEY' && message.startsWith('A block sequence');
}

/**
 * Returns libyaml's message and line for an error. Scanner errors count lines from 1, and parser errors name the line
 * before.
 */
function libyamlMessage(error: YAMLError, text: string): { words: string; at: number } {
  const [start, end] = error.pos;
  const scanned = (offset: number) => {
    const line = lineOf(text, offset);
    return line === 0 ? 0 : line + 1;
  };
  switch (error.code) {
    case 'TAB_AS_INDENT': {
      const scalar = plainScalarBefore(text, start);
      if (scalar === undefined) return { words: 'found character that cannot start any token', at: scanned(start) };
      return { words: 'found a tab character that violates indentation', at: scanned(scalar) || scanned(start) };
    }
    case 'BAD_SCALAR_START':
      return { words: 'found character that cannot start any token', at: scanned(start) };
    case 'BLOCK_AS_IMPLICIT_KEY':
      if (isMisplacedDash(error)) return blockError(text, start);
      return { words: 'mapping values are not allowed in this context', at: scanned(start) };
    case 'BLOCK_IN_FLOW':
      return { words: 'mapping values are not allowed in this context', at: scanned(start) };
    case 'MULTILINE_IMPLICIT_KEY':
      if (isOutdented(text, end)) return blockError(text, text.lastIndexOf('\n', end - 1) + 1);
      if (isKeyOfBlock(text, start)) return { words: "could not find expected ':'", at: lineOf(text, start) + 1 };
      return { words: 'mapping values are not allowed in this context', at: scanned(end) };
    case 'MISSING_CHAR':
      if (/quote/.test(error.message)) {
        return { words: 'found unexpected end of stream', at: scanned(start) || scanned(text.length) };
      }
      if (/flow/i.test(error.message)) return flowError(error, text);
      return { words: "could not find expected ':'", at: scanned(end) };
    case 'BAD_INDENT':
      if (/^Flow/.test(error.message)) return flowError(error, text);
      return blockError(text, start);
    case 'UNEXPECTED_TOKEN':
      // A bracket ends a plain scalar only inside a flow collection, as in `{a: ${H}}`.
      if (/^[^\s"'\]}][[{]$/.test(text.slice(start - 1, start + 1))) return flowError(error, text.slice(0, start));
      return blockError(text, start);
    case 'BAD_DQ_ESCAPE':
      return { words: 'found unknown escape character', at: scanned(start) };
    default:
      return blockError(text, start);
  }
}

/**
 * Returns the start of the plain scalar that the next line would continue, or undefined if the previous line doesn't
 * end in one.
 */
function plainScalarBefore(text: string, offset: number): number | undefined {
  const before = text.slice(0, offset).trimEnd();
  const start = before.lastIndexOf('\n') + 1;
  const [, key = '', value = ''] = /^(\s*(?:-\s+)*(?:[^\s#"'[{][^#]*?:\s+)?)(.*)$/.exec(before.slice(start)) ?? [];
  return value === '' || /^["'[{&*!|>#]|\s#|:$/.test(value) ? undefined : start + key.length;
}

/** Returns true if a token starts in the key column of an enclosing mapping, and so must be a key. */
function isKeyOfBlock(text: string, offset: number): boolean {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const blocks = openBlocks(text.slice(0, start).split('\n').slice(0, -1));
  return blocks.some(({ kind, column }) => kind === 'map' && column === offset - start);
}

/** Returns true if a line starts left of the preceding keys, in a column where no block is open. */
function isOutdented(text: string, offset: number): boolean {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const column = text.slice(start).search(/[^ ]/);
  const blocks = openBlocks(text.slice(0, start).split('\n').slice(0, -1));
  return (blocks.at(-1)?.column ?? 0) > column && !blocks.some((open) => open.column === column);
}

/** Returns libyaml's error for an unclosed flow collection. It names the line before the collection's start. */
function flowError(error: YAMLError, text: string): { words: string; at: number } {
  const isList = /sequence/i.test(error.message);
  const opened = text.lastIndexOf(isList ? '[' : '{', error.pos[0]);
  const words = `did not find expected ',' or '${isList ? ']' : '}'}'`;
  return { words, at: lineOf(text, opened) || lineOf(text, error.pos[0]) };
}

interface Block {
  readonly kind: 'list' | 'map';
  readonly column: number;
  readonly line: number;
}

/**
 * Returns libyaml's error for a token that fits no open block. It names the line before the innermost block's start.
 */
function blockError(text: string, offset: number): { words: string; at: number } {
  const at = offset + text.slice(offset).search(/\S|$/);
  const start = text.lastIndexOf('\n', at - 1) + 1;
  const lines = text.slice(0, start).split('\n').slice(0, -1);
  // The indentation of the line's first token decides which blocks are still open.
  const column = text.slice(start, at).search(/\S/);
  const blocks = openBlocks(lines).filter((open) => open.column <= (column < 0 ? at - start : column));
  if (column >= 0) addBlocks(text.slice(start, at), lines.length, blocks);
  const innermost = blocks.findLast((_, index) => !isIndentless(blocks, index));
  const words = innermost?.kind === 'list' ? "did not find expected '-' indicator" : 'did not find expected key';
  return { words, at: innermost?.line || lines.length };
}

/** Returns true for a list that isn't indented below its key. Such a list ends without an error. */
function isIndentless(blocks: readonly Block[], index: number): boolean {
  const own = blocks[index];
  return own?.kind === 'list' && blocks[index - 1]?.column === own.column;
}

function openBlocks(lines: readonly string[]): Block[] {
  const blocks: Block[] = [];
  for (const [number, line] of lines.entries()) addBlocks(line, number, blocks);
  return blocks;
}

/** Closes the blocks that a line ends, and opens the blocks that start on it. */
function addBlocks(line: string, number: number, blocks: Block[]): void {
  let column = line.search(/[^ ]/);
  if (column < 0 || line[column] === '#') return;
  const add = (kind: Block['kind']) => {
    while (blocks.length > 0 && blocks.at(-1)!.column > column) blocks.pop();
    if (kind === 'map' && isIndentless(blocks, blocks.length - 1) && blocks.at(-1)!.column === column) blocks.pop();
    const top = blocks.at(-1);
    if (top?.kind !== kind || top.column !== column) blocks.push({ kind, column, line: number });
  };
  for (let dash = /^-(\s+|$)/.exec(line.slice(column)); dash; dash = /^-(\s+|$)/.exec(line.slice(column))) {
    add('list');
    if (column + dash[0].length >= line.length) return;
    column += dash[0].length;
  }
  if (/^(?:"[^"]*"|'[^']*'|[^\s"'#[{][^#]*?)\s*:(?:\s|$)/.test(line.slice(column))) add('map');
}

/** Returns the zero-based line number of an offset. */
function lineOf(text: string, offset: number): number {
  let lines = 0;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
}
