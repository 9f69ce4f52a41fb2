// Finds the comments that belong to an entry or item, so that an edit can keep them.
import type { Range } from '../../yaml/values';
import type { Outline, Slot } from './outline';
import { slotsWithin } from './outline';

export interface Comment extends Range {
  readonly text: string;
}

const comment = /#.*/g;

/** Returns the comments in a range. `slots` are those in it, whose keys and strings may contain a hash sign. */
export function findComments({ text }: Outline, { start, end }: Range, slots: readonly Slot[]): Comment[] {
  const strings = slots.flatMap(slotsWithin).flatMap((slot) => {
    // The header of a block of text may have a comment.
    const isBlock = slot.node.kind === 'scalar' && slot.node.style === 'block';
    const start = isBlock ? Math.min(text.indexOf('\n', slot.valueStart), slot.end) : slot.valueStart;
    const scalar = slot.node.kind === 'scalar' ? [{ start, end: slot.end }] : [];
    return slot.key ? [slot.key, ...scalar] : scalar;
  });

  return [...strings, { start: end, end }].flatMap((next, index) => {
    const from = strings[index - 1]?.end ?? start;
    const found = [...text.slice(from, next.start).matchAll(comment)];
    return found.map(({ 0: own, index: at }) => ({ text: own, start: from + at, end: from + at + own.length }));
  });
}

export const startsLine = (outline: Outline, offset: number): boolean =>
  outline.text.slice(outline.lineStart(offset), offset).trim() === '';

/** Returns the whole lines of a slot in a block, with the comments above it that have its indentation. */
export function linesWithHeading(outline: Outline, slot: Slot): Range {
  const heading = `${' '.repeat(outline.column(slot.start))}#`;

  let start = outline.lineStart(slot.start);
  while (start > 0 && outline.text.startsWith(heading, outline.lineStart(start - 1)))
    start = outline.lineStart(start - 1);
  return { start, end: outline.nextLine(slot.end) };
}
