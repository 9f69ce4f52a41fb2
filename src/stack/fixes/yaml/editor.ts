// The one editor of YAML files. A caller changes values, and gets the edits of the text.

import type { TextEdit } from '../../../problems/fix';
import { valueAt } from '../../checks/stack-view';
import { TemplateDocument } from '../../compose/placeholders';
import type { SourceDocument } from '../../yaml/source';
import type { Path, YamlValue } from '../../yaml/values';
import { isList, isMap, newMap } from '../../yaml/values';
import { applyEdits, fitEdits } from '../text-edits';
import type { Outline, Slot } from './outline';
import { readOutline } from './outline';
import { pathKey } from './printer';
import { Writer } from './writer';

/**
 * Values are those before interpolation. A change affects only its path: whoever shares an anchor with that path keeps
 * the old value. To change the anchor, change all of `findSharers`.
 */
export class YamlEditor {
  readonly #outline: Outline;
  readonly #origins = new Map<string, Slot>();
  /** The changes are all within this path. It is one service if possible, so that the others cost no time. */
  #scope: Path | undefined;
  #value: YamlValue = null;

  constructor(readonly document: SourceDocument) {
    this.#outline = readOutline(document);
  }

  get(path: Path): YamlValue | undefined {
    const scope = this.#scope;
    if (scope && startsWith(path, scope)) return valueAt([this.#value], [0, ...path.slice(scope.length)]);

    const root = scope && startsWith(scope, path) ? this.#wholeValue() : this.#outline.root.value;
    return valueAt([root], [0, ...path]);
  }

  /** Creates the mappings on the way. If the value comes from the path `from`, that place's comments go with it. */
  set(path: Path, value: YamlValue | undefined, from?: Path): void {
    if (!this.#scope) {
      const scope = path.length > 2 && this.#ownSlot(path.slice(0, 2)) ? path.slice(0, 2) : [];
      this.#value = this.get(scope) ?? null;
      this.#scope = scope;
    } else if (!startsWith(path.slice(0, -1), this.#scope)) {
      this.#value = this.#wholeValue();
      this.#scope = [];
    }
    this.#value = replaceAt(this.#value, path.slice(this.#scope.length), value) ?? null;

    const origin = from && this.#ownSlot(from);
    if (origin) this.#origins.set(pathKey(path), origin);
  }

  remove(path: Path): void {
    if (this.get(path) !== undefined) this.set(path, undefined);
  }

  append(list: Path, item: YamlValue, from?: Path): void {
    this.set([...list, this.items(list).length], item, from);
  }

  /** Does nothing if `to` is taken. */
  move(from: Path, to: Path): void {
    const value = this.get(from);
    if (value === undefined || this.get(to) !== undefined) return;

    this.set(to, value, from);
    this.remove(from);
  }

  /** Returns a list's items. As in Compose, a single value counts as a list of one. */
  items(list: Path): readonly YamlValue[] {
    return toItems(this.get(list));
  }

  findSharers(path: Path): Path[] {
    return this.#outline.findSharers(path);
  }

  edits(): TextEdit[] {
    if (!this.#scope) return [];

    const { root } = this.#outline;
    let writer = new Writer(this.#outline, this.#origins);
    writer.write(this.#ownSlot(this.#scope) ?? root, this.#scope, this.#value);

    if (writer.changedAnchors.size > 0 && this.#scope.length > 0) {
      writer = new Writer(this.#outline, this.#origins);
      writer.write(root, [], this.#wholeValue());
    }

    // In another tool's template, variables stand for its placeholders. They must not get into the text.
    const edits = writer.finish();
    const standIns = this.document instanceof TemplateDocument ? [...this.document.placeholders.keys()] : [];
    const hasStandIn = ({ text }: TextEdit) => standIns.some((name) => text.includes(`\${${name}}`));
    return edits.some(hasStandIn) ? [] : fitEdits(this.document.text, edits);
  }

  text(): string {
    return applyEdits(this.document.text, this.edits());
  }

  #wholeValue(): YamlValue {
    return replaceAt(this.#outline.root.value, this.#scope ?? [], this.#value) ?? null;
  }

  /** Returns the slot of a path that passes no alias and no merge. */
  #ownSlot(path: Path): Slot | undefined {
    const step = (slot: Slot | undefined, part: unknown) => slot && this.#outline.ownParts(slot).get(String(part));
    return path.reduce(step, this.#outline.root);
  }
}

export const startsWith = (path: Path, start: Path): boolean => start.every((part, index) => path[index] === part);

export function toItems(value: YamlValue | undefined): readonly YamlValue[] {
  if (value === undefined || value === null) return [];
  return isList(value) ? value : [value];
}

/** Returns a copy with another value at a path. Undefined removes the entry or item. */
function replaceAt(whole: YamlValue | undefined, path: Path, value: YamlValue | undefined): YamlValue | undefined {
  const [part, ...rest] = path;
  if (part === undefined) return value;

  if (typeof part === 'number') {
    const items = toItems(whole);
    const item = replaceAt(items[part], rest, value);
    return item === undefined ? items.toSpliced(part, 1) : items.toSpliced(part, 1, item);
  }

  const copy: Record<string, YamlValue> = Object.assign(newMap(), isMap(whole) ? whole : {});
  const entry = replaceAt(copy[part], rest, value);
  if (entry === undefined) delete copy[part];
  else copy[part] = entry;
  return copy;
}
