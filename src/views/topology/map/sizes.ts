// The sizes of the map's boxes and labels, which the layout and the drawing share.
import type { Arrow } from '../../../trials/connections/map/connection-map';
import type { FoldedBox } from './fold';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Font {
  readonly size: number;
  readonly bold?: boolean;
}

export type Measure = (text: string, font: Font) => number;

export const nameFont = { size: 13, bold: true };
export const hostFont = { size: 12 };
export const labelFont = { size: 11 };
export const stackFont = { size: 11, bold: true };

/** The room in a box before its name. */
export const iconRoom = 30;
export const labelIconRoom = 19;
/** The room for the number of a folded box's members. */
export const countRoom = 30;
/** The room around a stack's name, in the tab on its frame. */
export const tabRoom = 28;
export const framePadding = 10;
export const frameHead = 26;

const longestText = 32;

/** Cuts a long name in the middle, because names and addresses often differ only at their ends. */
export function shortened(text: string): string {
  const letters = [...text];
  if (letters.length <= longestText) return text;

  return [...letters.slice(0, longestText / 2 - 1), '…', ...letters.slice(-longestText / 2)].join('');
}

const narrowLetter = /[ijlftr.:\- ]/;
const wideLetter = /[mwMW@]|[^ -~]/;

/** Estimates a text's width generously, for a layout outside a browser. */
export const estimateWidth: Measure = (text, { size, bold }) => {
  let width = 0;
  for (const letter of text) {
    if (narrowLetter.test(letter)) width += 0.37;
    else width += wideLetter.test(letter) ? 1 : 0.63;
  }

  return width * size * (bold ? 1.1 : 1);
};

export const isOutside = ({ kind }: FoldedBox): boolean => kind === 'entrance' || kind === 'host';

/** The widths for a service's second line. They are fixed, so that a change of its replicas moves no box. */
const stateWidth = 66;
const sicknessWidth = 200;

export const tagFont = { size: 10 };
export const tagHeight = 15;
/** The height that a box gains for its networks. */
export const tagRowHeight = 17;
const tagMargin = 8;
const tagGap = 3;
const mostTags = 3;

interface PlacedTag {
  /** The network's name. The tag that counts the remaining networks has none. */
  readonly name?: string;
  readonly label: string;
  /** The distance from the box's left edge. */
  readonly left: number;
  readonly width: number;
}

export function placeTags({ networks = [] }: FoldedBox, measure: Measure): PlacedTag[] {
  const shown = networks.length > mostTags ? networks.slice(0, mostTags - 1) : networks;
  const rest = shown.length < networks.length ? [{ label: `+${networks.length - shown.length}` }] : [];

  let end = tagMargin;
  return [...shown, ...rest].map((tag) => {
    const label = shortened(tag.label);
    const left = end;
    const width = Math.ceil(measure(label, tagFont)) + 10;
    end += width + tagGap;
    return { ...tag, label, left, width };
  });
}

export function boxSize(box: FoldedBox, measure: Measure): Size {
  const { width, height } = sizeWithoutTags(box, measure);
  if (!box.networks) return { width, height };

  const last = placeTags(box, measure).at(-1);
  const tagsWidth = last ? last.left + last.width + tagMargin : iconRoom + stateWidth;
  return { width: Math.max(width, tagsWidth), height: height + tagRowHeight };
}

function sizeWithoutTags(box: FoldedBox, measure: Measure): Size {
  const text = measure(shortened(box.label), isOutside(box) ? hostFont : nameFont);
  if (box.state) {
    const unreadWidth = Math.min(sicknessWidth, measure(box.state.unread?.[0]?.text ?? '', labelFont));
    const secondLine = box.state.sickness ? sicknessWidth : Math.max(stateWidth, unreadWidth);
    return { width: Math.ceil(iconRoom + Math.max(text, secondLine) + 11), height: 38 };
  }

  const width = Math.ceil(iconRoom + text + 11 + (box.members ? countRoom : 0));
  return { width, height: isOutside(box) || box.members ? 28 : 34 };
}

/** Cuts off the end of a text that is wider than `width`. */
export function cutToWidth(text: string, width: number, font: Font, measure: Measure): string {
  if (measure(text, font) <= width) return text;

  const letters = [...text].slice(0, Math.ceil(width / 3));
  while (letters.length > 0 && measure(`${letters.join('')}…`, font) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** The room for the word that names an arrow's change. It is the same in every language. */
export const changeRoom = 50;

export function labelSize({ label, change }: Arrow, measure: Measure): Size {
  const width = labelIconRoom + measure(shortened(label), labelFont) + 6 + (change ? changeRoom : 0);
  return { width: Math.ceil(width), height: 18 };
}
