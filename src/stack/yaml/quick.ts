import type { Event, MappingEvent, ScalarEvent, SequenceEvent } from 'js-yaml';
import { COLLECTION_STYLE, EVENT_ID, getScalarValue, parseEvents, SCALAR_STYLE } from 'js-yaml';
import type { Entry, Node, Scalar } from './nodes';
import type { Range } from './values';

// Copy js-yaml's event constants once, because the library exports each one through a getter.
const { ALIAS, DOCUMENT, MAPPING, POP, SCALAR, SEQUENCE } = EVENT_ID;
const { DOUBLE_QUOTED, PLAIN, SINGLE_QUOTED } = SCALAR_STYLE;

/**
 * Parses valid YAML several times faster than `parseThoroughly`. Returns undefined if the text needs that slower
 * parser.
 */
export function readQuickly(text: string): { readonly root: Node | null } | undefined {
  // js-yaml treats a line of white space as empty, but libyaml treats a leading tab as the start of a token.
  if (/^ *\t/m.test(text)) return undefined;
  try {
    return { root: new TreeBuilder(text).root() };
  } catch {
    return undefined;
  }
}

/** Builds nodes from js-yaml's events. Throws if the result might differ from libyaml's. */
class TreeBuilder {
  readonly #events: readonly Event[];
  #next = 0;

  constructor(readonly text: string) {
    this.#events = parseEvents(text, {});
  }

  /** Returns the root of the first document. Later documents are ignored. */
  root(): Node | null {
    const document = this.#events[this.#next++];
    if (!document) return null;
    if (document.type !== DOCUMENT || document.directives.length > 0) throw new Error('directives');
    return this.#node(undefined);
  }

  /** Reads the next node. `after` is the end of its key, from which an empty value is located. */
  #node(after: number | undefined): Node {
    const event = this.#events[this.#next++]!;
    switch (event.type) {
      case SCALAR:
        return this.#scalar(event, after);
      case ALIAS: {
        const { anchorStart, anchorEnd } = event;
        const name = this.text.slice(anchorStart, anchorEnd);
        return { kind: 'alias', name, range: { start: anchorStart - 1, end: anchorEnd } };
      }
      case SEQUENCE: {
        const items: Node[] = [];
        while (!this.#ends()) items.push(this.#node(undefined));
        this.#checkBegin(event, after, items[0]);
        return { kind: 'list', items, range: this.#bracketed(event, items.at(-1)), anchor: this.#anchor(event) };
      }
      case MAPPING: {
        const entries: Entry[] = [];
        while (!this.#ends()) {
          const key = this.#node(undefined);
          // YAML limits a key to 1,024 characters before its colon, but js-yaml doesn't.
          if (!key.range || key.range.end - key.range.start > 1_000) throw new Error('a long key');
          entries.push({ key, value: this.#node(key.range.end) });
        }
        this.#checkBegin(event, after, entries[0]?.key);
        const range = this.#bracketed(event, entries.at(-1)?.value ?? undefined);
        return { kind: 'mapping', entries, range, anchor: this.#anchor(event) };
      }
      default:
        throw new Error('an end without a beginning');
    }
  }

  #ends(): boolean {
    if (this.#events[this.#next]?.type !== POP) return false;
    this.#next++;
    return true;
  }

  /**
   * Throws for `a: &b c: d`, which js-yaml accepts: after a key or anchor, a block collection must start on a new line.
   */
  #checkBegin(
    { anchorStart, anchorEnd, start, style }: SequenceEvent | MappingEvent,
    after = start,
    first?: Node,
  ): void {
    const from = anchorStart < 0 ? after : anchorEnd;
    if (style === COLLECTION_STYLE.FLOW || from === start) return;
    if (!/[\r\n]/.test(this.text.slice(from, first?.range?.start ?? start))) throw new Error('the same line');
  }

  #anchor(event: { readonly anchorStart: number; readonly anchorEnd: number; readonly tagStart: number }) {
    if (event.tagStart >= 0) throw new Error('tags');
    return event.anchorStart < 0 ? undefined : this.text.slice(event.anchorStart, event.anchorEnd);
  }

  #scalar(event: ScalarEvent, after: number | undefined): Scalar {
    const { style, valueStart, valueEnd } = event;
    const anchor = this.#anchor(event);
    const text = getScalarValue(this.text, event);
    if (style === PLAIN) {
      const range = valueStart < 0 ? this.#emptyRange(after, anchor) : { start: valueStart, end: valueEnd };
      return { kind: 'scalar', text, style: 'plain', range, anchor };
    }
    if (style === SINGLE_QUOTED || style === DOUBLE_QUOTED) {
      return { kind: 'scalar', text, style: 'quoted', range: { start: valueStart - 1, end: valueEnd + 1 }, anchor };
    }
    return { kind: 'scalar', text, style: 'block', range: undefined, anchor };
  }

  /**
   * Returns a flow collection's range. Returns undefined for a block collection, whose end depends on the comments
   * after it.
   */
  #bracketed({ start, style }: SequenceEvent | MappingEvent, last: Node | undefined): Range | undefined {
    if (style !== COLLECTION_STYLE.FLOW || !/[[{]/.test(this.text[start]!)) return undefined;
    const range = this.#through(closing, last ? last.range?.end : start + 1, start);
    // js-yaml ignores text after a closing bracket, so that is checked here.
    if (!range || !this.#through(afterBracket, range.end, start)) throw new Error('text behind brackets');
    return range;
  }

  /** Returns the range of a missing value: the position after the colon and its spaces. */
  #emptyRange(key: number | undefined, anchor: string | undefined): Range | undefined {
    const end = key === undefined || anchor !== undefined ? undefined : this.#through(colon, key, key)?.end;
    return end === undefined ? undefined : { start: end, end };
  }

  #through(pattern: RegExp, from: number | undefined, start: number): Range | undefined {
    if (from === undefined) return undefined;
    pattern.lastIndex = from;
    return pattern.test(this.text) ? { start, end: pattern.lastIndex } : undefined;
  }
}

const colon = /[ \t]*:[ \t]*/y;
const closing = /\s*,?\s*[\]}]/y;
const afterBracket = /[ \t]*(?:[\r\n,\]}:#]|$)/y;
