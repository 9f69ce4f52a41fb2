// Measures how much sense an excerpt makes as a stack file.

import { isComposeOnlyEntry } from '../../checks/compose-only';
import { valueAt } from '../../checks/stack-view';
import { forbidden } from '../../compose/properties';
import { composeSchema, NEWEST } from '../../schema/compose-schema';
import { knownEntries } from '../../schema/lookup';
import type { SchemaError } from '../../schema/validate';
import { validate } from '../../schema/validate';
import { YamlEvaluator } from '../../yaml/evaluator';
import type { Node } from '../../yaml/nodes';
import { readQuickly } from '../../yaml/quick';
import type { Path, YamlMap } from '../../yaml/values';
import { isMap } from '../../yaml/values';
import type { Line } from './excerpt';

/** Something that Docker refuses, or that hardly anybody writes on purpose. */
export interface Flaw {
  /** The starts of its lines in the whole file. */
  readonly lines: readonly number[];
  /** Set if Docker refuses it. */
  readonly error?: SchemaError;
}

export interface Reading {
  readonly value: YamlMap;
  readonly flaws: readonly Flaw[];
  /** The lines of the keys that only Compose accepts. */
  readonly composeLines: readonly number[];
  readonly hasDuplicates: boolean;
  /** The number of keys that mean something to Docker or Compose where they stand. */
  readonly knownKeys: number;
  /** The path of the first key or item on each line, by the line's start. */
  readonly paths: ReadonlyMap<number, Path>;
}

const newest = `3.${NEWEST}`;
const anyService = ['services', 'any'];

/** The keys below which users choose the names, and whose lists have the form `NAME=value`. */
export const pairLists: ReadonlySet<unknown> = new Set(['environment', 'labels', 'args', 'sysctls']);
const commands: ReadonlySet<unknown> = new Set(['command', 'entrypoint', 'test']);
const pairOrName = /^[^\s:=]+=|^[\w.${}-]+$/;
/** A command may well take several lines, but none of them starts an item, and a flag stands alone in its item. */
const swallowedItem = /\n\s*- |^--\S+\s*\n\s*--/;
const objectName = /^[\w.${}-]+$/;

const isOfCompose = (parent: Path, key: string): boolean =>
  isComposeOnlyEntry(parent, key) || (parent.length === 2 && parent[0] === 'services' && Object.hasOwn(forbidden, key));

const isKnown = (parent: Path, key: string): boolean =>
  knownEntries(newest, parent).includes(key) || isOfCompose(parent, key);

export const isServiceKey = (key: string): boolean => isKnown(anyService, key);

/** True if the name of a service, network, volume, secret or config is more likely a key that has slipped there. */
export function isOddDeclaration(section: string, name: string): boolean {
  if (section === 'version' || !isKnown([], section)) return false;
  return !objectName.test(name) || isKnown(section === 'services' ? anyService : [], name);
}

export const joinLines = (lines: readonly Line[]): string => lines.map(({ text }) => text).join('\n');

/** Returns undefined if the lines aren't a mapping in valid YAML. Without `parsed`, only the quick parser tries. */
export function readExcerpt(lines: readonly Line[], parsed = readQuickly(joinLines(lines))?.root): Reading | undefined {
  const text = joinLines(lines);
  const root = parsed && dropAliases(parsed);
  const { value, faults, duplicates } = new YamlEvaluator(root ?? null);
  if (!root || !isMap(value) || faults.length > 0) return undefined;

  const survey = new Survey(text, lines);
  survey.visit(root, []);

  const flaws = [...survey.flaws, ...duplicates.map(({ later }): Flaw => ({ lines: survey.linesOf(later) }))];
  const composeLines: number[] = [];
  for (const error of validate(composeSchema(newest) ?? {}, value)) {
    const { kind, path, entry = '' } = error;
    const written = valueAt(value, path);
    // The next error has the details of a `oneOf`, and a variable may have any type.
    if (kind === 'oneOf' || (typeof written === 'string' && written.includes('$') && isOnOneLine(survey, path)))
      continue;

    const at = survey.linesAt(kind === 'unknown' ? [...path, entry] : path);
    if (kind === 'unknown' && isOfCompose(path, entry)) composeLines.push(...at);
    else flaws.push({ lines: at, error });
  }

  const { knownKeys, paths } = survey;
  return { value, flaws, composeLines, hasDuplicates: duplicates.length > 0, knownKeys, paths };
}

/** A text on the line below its key is more likely a list or a mapping that has lost its punctuation. */
const isOnOneLine = (survey: Survey, path: Path): boolean => survey.linesAt(path).length === 1;

function isOddKey(parent: Path, name: string): boolean {
  if (parent.length === 1) return isOddDeclaration(String(parent[0]), name);
  return pairLists.has(parent.at(-1)) && (name.endsWith(':') || isServiceKey(name));
}

/** An alias's anchor may be outside the excerpt. */
function dropAliases(node: Node): Node | undefined {
  if (node.kind === 'alias') return undefined;
  if (node.kind === 'scalar') return node;
  if (node.kind === 'list') return { ...node, items: node.items.flatMap((item) => dropAliases(item) ?? []) };

  const entries = node.entries.flatMap(({ key, value }) => {
    const rest = value && dropAliases(value);
    return rest === undefined ? [] : { key, value: rest };
  });
  return { ...node, entries };
}

/** Walks through the syntax tree of an excerpt. */
class Survey {
  readonly flaws: Flaw[] = [];
  readonly paths = new Map<number, Path>();
  knownKeys = 0;
  readonly #places = new Map<string, number[]>();
  /** The end of each line in the excerpt's text. */
  readonly #ends: number[] = [];

  constructor(
    private readonly text: string,
    private readonly lines: readonly Line[],
  ) {
    for (const line of lines) this.#ends.push((this.#ends.at(-1) ?? -1) + 1 + line.text.length);
  }

  /** Returns the lines of a path's key and of its value. */
  linesAt(path: Path): number[] {
    return this.#places.get(JSON.stringify(path)) ?? [];
  }

  /** Returns all lines of a scalar, and the first line of a list or mapping. */
  linesOf(node: Node | null | undefined): number[] {
    if (node?.kind === 'list') return this.linesOf(node.items[0]).slice(0, 1);
    if (node?.kind === 'mapping') return this.linesOf(node.entries[0]?.key);
    if (!node?.range) return [];

    const { start, end } = node.range;
    const first = this.#ends.findIndex((lineEnd) => lineEnd >= start);
    const last = this.#ends.findIndex((lineEnd) => lineEnd >= end);
    return this.lines.slice(first, last + 1).map((line) => line.start);
  }

  visit(node: Node, path: Path): void {
    if (node.kind === 'scalar' && this.#isOdd(node, path)) this.flaws.push({ lines: this.linesOf(node) });

    for (const [index, item] of node.kind === 'list' ? node.items.entries() : []) {
      this.#place([...path, index], this.linesOf(item));
      this.visit(item, [...path, index]);
    }

    for (const { key, value } of node.kind === 'mapping' ? node.entries : []) {
      const name = key.kind === 'scalar' ? key.text : '';
      this.#place([...path, name], [...new Set([...this.linesOf(key), ...this.linesOf(value)])]);

      if (isKnown(path, name)) this.knownKeys++;
      else if (isOddKey(path, name)) this.flaws.push({ lines: this.linesOf(key) });
      if (value) this.visit(value, [...path, name]);
    }
  }

  #place(path: Path, lines: number[]): void {
    this.#places.set(JSON.stringify(path), lines);

    const [first] = lines;
    if (first !== undefined && !this.paths.has(first)) this.paths.set(first, path);
  }

  /** True for a text that has swallowed the next line, and for a variable or label that has no `=`. */
  #isOdd({ text, range, style }: Node & { kind: 'scalar' }, path: Path): boolean {
    const written = style === 'plain' && range ? this.text.slice(range.start, range.end) : '';
    const isInList = typeof path.at(-1) === 'number';
    const key = path.at(isInList ? -2 : -1);

    if (commands.has(key)) return isInList && swallowedItem.test(written);
    return written.includes('\n') || (isInList && pairLists.has(key) && !pairOrName.test(text));
  }
}
