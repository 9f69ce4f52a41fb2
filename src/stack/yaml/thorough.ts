import type { Document, Pair, YAMLError, Node as YamlNode } from 'yaml';
import { Composer, isAlias, isMap, isScalar, isSeq, Lexer, Parser, YAMLParseError } from 'yaml';
import { isMark } from './lexemes';
import type { Node } from './nodes';
import { maxDepth, tooDeep } from './size';

export interface Parsed {
  readonly root: Node | null;
  readonly errors: readonly YAMLError[];
}

/** The failsafe schema leaves every scalar a string, so that Go's rules decide its type instead of the library's. */
const options = {
  schema: 'failsafe',
  merge: false,
  uniqueKeys: false,
  prettyErrors: false,
  logLevel: 'silent',
} as const;

/** Members of the `yaml` package's lexer that its types don't declare. */
type LexerInternals = { indentNext: number } & Record<
  'parseFlowCollection' | 'parseQuotedScalar',
  () => Generator<string, unknown>
>;

/** Returns a lexer that, like libyaml, allows any indentation inside quotes and brackets. */
function lenientLexer(): Lexer {
  const lexer = new Lexer();
  const inner = lexer as unknown as LexerInternals;
  for (const name of ['parseFlowCollection', 'parseQuotedScalar'] as const) {
    const parse = inner[name].bind(lexer);
    inner[name] = function* () {
      const { indentNext } = inner;
      inner.indentNext = 0;
      const next = yield* parse();
      inner.indentNext = indentNext;
      return next;
    };
  }
  return lexer;
}

/** Parses any text, however broken, with the position of every node. Yields regularly. */
export function* parseThoroughly(text: string): Generator<void, Parsed> {
  const strict = yield* parseWith(new Lexer(), text);
  if (strict.errors.length === 0) return strict;
  // If both lexers fail, the strict one's errors are used, since they locate an unclosed quote or bracket better.
  const lenient = yield* parseWith(lenientLexer(), text);
  return lenient.errors.length === 0 ? lenient : strict;
}

function* parseWith(lexer: Lexer, text: string): Generator<void, Parsed> {
  const parser = new Parser();
  const tokens = [];
  const tabs: YAMLError[] = [];
  let lexemes = 0;
  let offset = 0;
  let depth = 0;
  let quote = 0;
  let last = '\n';
  let isLineEmpty = true;
  let isInComments = false;
  // Works around the `yaml` package: it doesn't treat a lone carriage return as a line break, and it drops byte-order
  // marks after comments (as in concatenated files), which libyaml treats as letters.
  const known = text.replace(/\r(?!\n)/g, '\n').replace(/(?!^)\ufeff/g, innerMark);
  for (const lexeme of lexer.lex(known)) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    // The composer would run out of stack space. Besides the open collections, the stack has the document and a value.
    if (parser.stack.length > maxDepth + 2)
      return { root: null, errors: [new YAMLParseError([offset, offset + 1], 'RESOURCE_EXHAUSTION', tooDeep.text)] };
    // The `yaml` package treats a line of white space as empty, but for libyaml a tab outside brackets starts a token.
    if (lexeme === '[' || lexeme === '{') depth++;
    else if (lexeme === ']' || lexeme === '}') depth--;
    else if (depth === 0 && /^ *\t\s*$/.test(lexeme)) {
      // A comment may be indented with a tab only if it continues a comment on the line before.
      const isComment = known[offset + lexeme.length] === '#';
      if (isComment ? isLineEmpty && !isInComments : last === '\n')
        tabs.push(new YAMLParseError([offset, offset + lexeme.length], 'TAB_AS_INDENT', ''));
    }
    if (!isMark(lexeme)) {
      if (/\S/.test(lexeme)) isInComments = isLineEmpty && lexeme.startsWith('#');
      isLineEmpty = lexeme.endsWith('\n') || (isLineEmpty && !/\S/.test(lexeme));
    }
    if (/^["']/.test(lexeme)) quote = offset;
    if (!isMark(lexeme)) offset += lexeme.length;
    last = lexeme.at(-1) ?? last;
    if (++lexemes % 2_000 === 0) yield;
  }
  for (const token of parser.end()) tokens.push(token);
  yield;
  // Only a file's first document is read.
  const [document] = new Composer(options).compose(tokens, true, text.length);
  const { contents, errors: all } = document as Document;
  // Ignore the `yaml` package's error for a comment directly after a quote or bracket, which libyaml allows.
  const errors = all.filter(({ message }) => !message.startsWith('Comments must be separated'));
  // An unclosed quote is reported at its opening position.
  for (const error of errors) if (/quote/.test(error.message)) error.pos = [quote, quote + 1];
  errors.push(...tabs);
  errors.sort((a, b) => a.pos[0] - b.pos[0]);
  return { root: contents && nodeOf(contents), errors };
}

/** The placeholder for a byte-order mark inside a text. YAML excludes this character, so it can't occur otherwise. */
const innerMark = '\ufffe';

function nodeOf(node: YamlNode): Node {
  const [start, end] = node.range ?? [0, 0];
  const range = { start, end };
  if (isAlias(node)) return { kind: 'alias', range, name: node.source };
  if (isScalar(node)) {
    const { anchor, tag, type, value } = node;
    const style = type === 'PLAIN' ? 'plain' : type?.startsWith('QUOTE') ? 'quoted' : 'block';
    return {
      kind: 'scalar',
      range,
      anchor,
      tag,
      style,
      text: typeof value === 'string' ? value.replaceAll(innerMark, '\ufeff') : '',
    };
  }
  if (isSeq<YamlNode>(node)) return { kind: 'list', range, anchor: node.anchor, items: node.items.map(nodeOf) };
  const pairs = isMap(node) ? (node.items as Pair<YamlNode, YamlNode | null>[]) : [];
  const entries = pairs.map(({ key, value }) => ({ key: nodeOf(key), value: value && nodeOf(value) }));
  return { kind: 'mapping', range, anchor: node.anchor, entries };
}
