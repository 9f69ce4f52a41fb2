import type { Alias, Entry, Mapping, Node, Scalar } from './nodes';
import { resolvePlain } from './scalars';
import { maxDepth, maxRepeatedCharacters, maxValues, tooDeep, tooManyValues, tooMuchRepeated } from './size';
import type { SyntaxProblem } from './syntax-problems';
import type { YamlValue } from './values';
import { newMap } from './values';

/** Go's parser refuses a small file that expands hugely with these words. */
const excessiveAliasing = 'yaml: document contains excessive aliasing';
/** Go's parser lists each pair of equal keys, so the list grows with the square of their number. */
const maxDuplicates = 1_000;

export interface Duplicate {
  readonly name: string;
  readonly first: Node;
  readonly later: Node;
  /** All entries of their mapping. */
  readonly entries: readonly Entry[];
}

export interface EvaluationProblem {
  readonly message: string;
  readonly kind: SyntaxProblem['kind'];
  readonly node: Node | null;
}

/** Evaluates YAML nodes as Go's parser does: resolves anchors, merges and scalars, and collects the errors. */
export class YamlEvaluator {
  readonly value: YamlValue | undefined;
  readonly faults: EvaluationProblem[] = [];
  readonly duplicates: Duplicate[] = [];
  readonly targets = new Map<Alias, Node | undefined>();
  readonly #anchors = new Map<string, Node>();
  #steps = 0;
  #repeatedCharacters = 0;
  /** The outermost alias that is being read. */
  #alias: Alias | undefined;
  /** True once the file has exceeded a limit. Nothing is read after that. */
  isTooLarge = false;

  constructor(root: Node | null) {
    this.value = root === null ? undefined : this.#read(root);
  }

  /** Counts a node, and returns the message of the limit that it exceeds. */
  #count(node: Node | null): string | undefined {
    if (++this.#steps > maxValues) return this.targets.size > 0 ? excessiveAliasing : tooManyValues;
    if ((node?.kind === 'list' || node?.kind === 'mapping') && this.#open.size === maxDepth) return tooDeep.text;

    if (this.#alias && node?.kind === 'scalar') this.#repeatedCharacters += node.text.length;
    return this.#repeatedCharacters > maxRepeatedCharacters ? tooMuchRepeated.text : undefined;
  }

  #read(node: Node | null): YamlValue {
    const excess = this.isTooLarge ? undefined : this.#count(node);
    if (excess) {
      this.#report(excess, this.#alias ?? node);
      this.isTooLarge = true;
    }
    if (node === null || this.isTooLarge) return null;

    const { anchor } = node;
    if (anchor && !this.#anchors.has(anchor)) this.#anchors.set(anchor, node);
    if (node.kind === 'scalar') return readScalar(node);
    if (node.kind === 'alias') return this.#readAlias(node);
    this.#open.add(node);
    const value = node.kind === 'list' ? node.items.map((item) => this.#read(item)) : this.#readMap(node);
    this.#open.delete(node);
    if (anchor) this.#anchors.set(anchor, node);
    return value;
  }

  /** The mappings and lists currently being read. An alias to one of them would recurse forever. */
  readonly #open = new Set<Node>();

  #readAlias(alias: Alias): YamlValue {
    const target = this.#anchors.get(alias.name);
    this.targets.set(alias, target);
    if (!target) {
      this.#report(`yaml: unknown anchor '${alias.name}' referenced`, alias);
      return null;
    }
    if (this.#open.has(target)) {
      this.#report(`yaml: anchor '${alias.name}' value contains itself`, alias);
      return null;
    }

    const outer = this.#alias;
    this.#alias ??= alias;
    const value = this.#read(target);
    this.#alias = outer;
    return value;
  }

  #mappings = 0;

  #readMap({ entries }: Mapping): YamlValue {
    this.#mappings++;
    const map = newMap();
    const merges: (Node | null)[] = [];
    // Go's parser reports no further errors inside a mapping that has a duplicate key.
    const isDouble = this.#findDuplicates(entries);
    if (isDouble) this.#silenced++;
    for (const { key, value } of entries) {
      if (isMergeKey(key)) {
        merges.push(value);
        continue;
      }
      const name = this.#readKey(key);
      if (name !== undefined) map[name] = this.#read(value);
    }
    for (const merge of merges) this.#merge(map, merge);
    if (isDouble) this.#silenced--;
    this.#mappings--;
    return map;
  }

  #silenced = 0;

  #findDuplicates(entries: readonly Entry[]): boolean {
    const names = new Set<unknown>();
    for (const { key } of entries) names.add(key.kind === 'scalar' ? key.text : key);
    if (names.size === entries.length) return false;
    const scalars = entries.map(({ key }) => key).filter((key) => key.kind === 'scalar');
    const keys = Map.groupBy(scalars, ({ text }) => text);
    let found = false;
    for (const [name, same] of keys) {
      for (const [index, first] of same.entries()) {
        for (const later of same.slice(index + 1)) {
          found = true;
          if (this.#silenced > 0 || this.duplicates.length === maxDuplicates) return true;
          this.duplicates.push({ name, first, later, entries });
        }
      }
    }
    return found;
  }

  /** Reads a key. A non-string key is converted to a string and reported, since the docker command refuses it. */
  #readKey(key: Node): string | undefined {
    const value = this.#read(key);
    if (typeof value === 'string') return value;
    if (value !== null && typeof value === 'object') {
      this.#report('yaml: invalid map key', key);
      return undefined;
    }
    const top = this.#mappings === 1;
    this.#report(
      top ? 'top-level object must be a mapping' : 'json: unsupported type: map[interface {}]interface {}',
      key,
      'key',
    );
    return String(value);
  }

  /**
   * Applies a `<<` merge. The mapping's own entries win over merged ones, and an earlier source wins over a later one.
   */
  #merge(map: Record<string, YamlValue>, from: Node | null): void {
    const { length } = this.faults;
    const value = this.#read(from);
    // An alias without an anchor has an error already.
    if (this.faults.length > length) return;

    const sources = Array.isArray(value) ? (value as readonly YamlValue[]) : [value];
    for (const source of sources) {
      if (typeof source !== 'object' || source === null || Array.isArray(source)) {
        this.#report('yaml: map merge requires map or sequence of maps as the value', from);
        return;
      }
      for (const [key, entry] of Object.entries(source)) if (!(key in map)) map[key] = entry;
    }
  }

  #report(message: string, node: Node | null, kind: SyntaxProblem['kind'] = 'syntax'): void {
    // Nothing is read past the limit, so errors about later keys would be false.
    if (this.isTooLarge) return;
    if (this.#silenced === 0) this.faults.push({ message, kind, node });
  }
}

export function isMergeKey(key: Node): boolean {
  return key.kind === 'scalar' && key.text === '<<' && key.style === 'plain';
}

export function readScalar({ text, tag, style }: Scalar): YamlValue {
  const own = tag?.replace('tag:yaml.org,2002:', '');
  // With a tag that Go's parser doesn't know, a scalar stays a string: `!reset null` is "null".
  if (own === 'str' || own?.startsWith('!') || (style !== 'plain' && own === undefined)) return text;
  return resolvePlain(text);
}
