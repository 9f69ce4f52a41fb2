import { LineCounter } from 'yaml';
import { finish } from '../../formats/steps';
import { characterProblem } from './characters';
import type { Duplicate, Fault } from './meaning';
import { isMergeKey, Meaning, tooLarge } from './meaning';
import type { Entry, Mapping, Node } from './nodes';
import { readQuickly } from './quick';
import type { SyntaxProblem } from './syntax-problems';
import { syntaxProblem } from './syntax-problems';
import type { Parsed } from './thorough';
import { parsing } from './thorough';
import type { Path, Range, YamlValue } from './values';

/** Where something stands. */
export interface Located {
  readonly value: Range;
  /** Of a mapping's entry. */
  readonly key?: Range;
  /** The text of a scalar as it stands between its quotes; undefined for escapes, folded texts and all else. */
  readonly verbatim?: { readonly start: number; readonly text: string };
}

interface Child {
  readonly key?: Node;
  readonly value: Node | null;
  readonly siblings: number;
}

/** The entries of a mapping by name, and those that bring others. */
interface MapIndex {
  readonly entries: ReadonlyMap<string, Entry>;
  readonly merges: readonly Entry[];
}

/**
 * A YAML file, read as the docker command reads it, with the place of every value. Never throws: what is wrong is in
 * `problems`, and the rest is read as far as it can be.
 */
export class SourceDocument {
  /** The whole document; undefined when there is nothing in it. */
  readonly value: YamlValue | undefined;
  /** What Go's reader refuses; the first is what the docker command prints. */
  readonly problems: readonly SyntaxProblem[] = [];
  readonly #root: Node | null;
  readonly #meaning: Meaning;
  #thorough: SourceDocument | undefined;

  /** Without `parsed`, a text is read quickly, and thoroughly only where something is wrong. */
  constructor(
    readonly text: string,
    parsed?: Parsed,
  ) {
    const character = characterProblem(text);
    const quick = parsed || character ? undefined : readQuickly(text);
    if (quick) {
      const meaning = new Meaning(quick.root);
      // The thorough reader would take many seconds to find that the text is too large.
      const { faults, duplicates } = meaning;
      const isTooLarge = faults[0]?.message === tooLarge && faults.every(({ node }) => node?.range);
      if (duplicates.length === 0 && (faults.length === 0 || isTooLarge)) {
        this.#root = quick.root;
        this.#meaning = meaning;
        this.value = meaning.value;
        this.problems = faults.map(problemOf);
        return;
      }
    }
    const { root, errors } = parsed ?? finish(parsing(text));
    this.#root = root;
    this.#thorough = this;
    this.#meaning = new Meaning(root);
    this.value = this.#meaning.value;
    const syntax = character ?? syntaxProblem(errors, text);
    const faults = this.#meaning.faults.map(problemOf);
    this.problems = syntax ? [syntax] : [...faults, ...this.#inWords(this.#meaning.duplicates)];
  }

  /** Reads a text in small steps, for an editor that has other things to do in between. */
  static *reading(text: string): Generator<void, SourceDocument> {
    return new SourceDocument(text, yield* parsing(text));
  }

  /** Line and column of an offset, both from 1. */
  position(offset: number): { line: number; column: number } {
    const { line, col } = this.#lines().linePos(Math.min(offset, this.text.length));
    return { line: Math.max(1, line), column: Math.max(1, col) };
  }

  #counter: LineCounter | undefined;

  #lines(): LineCounter {
    if (!this.#counter) {
      this.#counter = new LineCounter();
      this.#counter.addNewLine(0);
      const ends = /\n|\r(?!\n)/g;
      while (ends.test(this.text)) this.#counter.addNewLine(ends.lastIndex);
    }
    return this.#counter;
  }

  /** Where the value at a path stands; its nearest parent when it is not in the text itself. */
  locate(path: Path): Located {
    let node = this.#root;
    let key: Node | undefined;
    for (const part of path) {
      const next = this.#child(node, part);
      if (!next) break;
      key = next.key;
      node = next.value;
      if (node === null) return { value: rangeOf(key ?? null), ...(key && { key: rangeOf(key) }) };
    }
    if (this.#thorough !== this && !(node?.range && (!key || key.range))) return this.#thoroughly().locate(path);
    return { value: rangeOf(node), ...(key && { key: rangeOf(key) }), verbatim: this.#verbatim(node) };
  }

  /** The same text as the thorough reader sees it, who knows every place. */
  #thoroughly(): SourceDocument {
    this.#thorough ??= new SourceDocument(this.text, finish(parsing(this.text)));
    return this.#thorough;
  }

  /**
   * Where a part of a text stands. Texts may be folded, escaped or indented in the file: the part is looked for by how often it
   * came before. The whole value, if it cannot be found.
   */
  locatePart(path: Path, value: string, offset: number, length: number): Range {
    const whole = this.locate(path).value;
    const part = value.slice(offset, offset + length);
    let at = whole.start - 1;
    for (let from = value.indexOf(part); from >= 0 && from <= offset; from = value.indexOf(part, from + 1)) {
      at = this.text.indexOf(part, at + 1);
      if (at < 0 || at + length > whole.end) return whole;
    }
    return part === '' ? whole : { start: at, end: at + length };
  }

  /** Whether a path leads to something that is written in this file. */
  has(path: Path): boolean {
    let node = this.#root;
    for (const part of path) {
      const next = this.#child(node, part);
      if (!next) return false;
      node = next.value;
    }
    return true;
  }

  /** Whether an entry or item is the only one of the mapping or list in which it is written. */
  isAlone(path: Path): boolean {
    let found: Child | undefined = { value: this.#root, siblings: 0 };
    for (const part of path) found = found && this.#child(found.value, part);
    return found?.siblings === 0;
  }

  #child(parent: Node | null, part: string | number): Child | undefined {
    const node = this.#target(parent);
    if (node?.kind === 'list') {
      const item = node.items[Number(part)];
      return item && { value: item, siblings: node.items.length - 1 };
    }
    if (node?.kind !== 'mapping') return undefined;
    const { entries, merges } = this.#indexOf(node);
    const own = part === '<<' ? merges[0] : entries.get(String(part));
    if (own) return { key: own.key, value: own.value, siblings: node.entries.length - 1 };
    for (const { value } of merges) {
      const merged = this.#target(value);
      for (const source of merged?.kind === 'list' ? merged.items : [merged]) {
        const found = this.#child(source, part);
        if (found) return found;
      }
    }
    return undefined;
  }

  readonly #indexes = new Map<Node, MapIndex>();

  #indexOf(node: Mapping): MapIndex {
    let index = this.#indexes.get(node);
    if (!index) {
      const entries = new Map<string, Entry>();
      for (const entry of node.entries) {
        if (entry.key.kind === 'scalar' && !isMergeKey(entry.key)) entries.set(entry.key.text, entry);
      }
      index = { entries, merges: node.entries.filter(({ key }) => isMergeKey(key)) };
      this.#indexes.set(node, index);
    }
    return index;
  }

  #target(node: Node | null): Node | null {
    return node?.kind === 'alias' ? (this.#meaning.targets.get(node) ?? null) : node;
  }

  #verbatim(node: Node | null): Located['verbatim'] {
    if (node?.kind !== 'scalar' || !node.range) return undefined;
    const start = node.range.start + (node.style === 'quoted' ? 1 : 0);
    return this.text.startsWith(node.text, start) ? { start, text: node.text } : undefined;
  }

  /** Go's reader goes on after a key that was there already, and tells of all of them at once. */
  #inWords(duplicates: readonly Duplicate[]): SyntaxProblem[] {
    const line = (node: Node) => this.position(rangeOf(node).start).line;
    const told = duplicates.map(
      ({ name, first, later }) =>
        `line ${line(later)}: mapping key ${JSON.stringify(name)} already defined at line ${line(first)}`,
    );
    const all = `yaml: unmarshal errors:${told.map((one) => `\n  ${one}`).join('')}`;
    return duplicates.map(({ later }, index) => {
      return { message: index === 0 ? all : told[index]!, kind: 'duplicate', ...rangeOf(later) };
    });
  }
}

const problemOf = ({ message, kind, node }: Fault): SyntaxProblem => ({ message, kind, ...rangeOf(node) });

function rangeOf(node: Node | null): Range {
  return node?.range ?? { start: 0, end: 0 };
}
