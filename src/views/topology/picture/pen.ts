/** The diagram's drawing interface, for a canvas or an SVG file. Colours are CSS colours, and lengths are pixels. */
export interface Pen {
  box(x: number, y: number, width: number, height: number, style: BoxStyle): void;
  line(points: readonly (readonly [number, number])[], style: LineStyle): void;
  /** Draws an arc between two points, bent to the left by the fraction `bend` of its length. */
  arc(from: readonly [number, number], to: readonly [number, number], bend: number, style: LineStyle): void;
  /** Draws a curve down to another point, which starts and ends vertically. */
  verticalCurve(from: readonly [number, number], to: readonly [number, number], style: LineStyle): void;
  /** Draws an SVG path. */
  path(data: string, style: PathStyle): void;
  /** Draws the strokes of one object, so that an SVG can name it. */
  group(group: Group, draw: () => void): void;
  /** Draws an icon from `shapes`, `size` pixels wide and centred on a point. */
  shape(name: ShapeName, x: number, y: number, size: number, color: string): void;
  /** Draws a line of text, with an ellipsis after `width` pixels. `y` is its vertical centre. */
  text(text: string, x: number, y: number, width: number, style: TextStyle): void;
  /** Sets the opacity for further drawing, from 0 to 1. */
  setOpacity(alpha: number): void;
}

export interface BoxStyle {
  readonly fill?: string | undefined;
  readonly stroke?: string | undefined;
  readonly line?: number;
  readonly radius?: number;
  readonly dash?: boolean;
}

export interface LineStyle {
  readonly stroke: string;
  readonly line?: number;
  readonly dash?: boolean;
}

export interface PathStyle {
  readonly fill?: string;
  readonly stroke?: string;
  readonly line?: number;
  readonly dashes?: readonly number[];
}

export interface Group {
  readonly kind: string;
  readonly title?: string;
  readonly data: Readonly<Record<string, string | undefined>>;
}

export interface TextStyle {
  readonly color: string;
  /** The font size in pixels; 12 by default. */
  readonly size?: number;
  readonly bold?: boolean;
  readonly align?: 'left' | 'center' | 'right';
  /** The part of a long text to cut: the end, or the middle if names differ at the end. */
  readonly cut?: 'end' | 'middle';
}

export type ShapeName = keyof typeof shapes;

/**
 * Icons as SVG paths from -6 to 6, filled by the even-odd rule. Each state has its own shape, so colour isn't needed.
 */
export const shapes = {
  /** The icon of a running task is a full disc. */
  running: 'M-4.5 0A4.5 4.5 0 1 0 4.5 0A4.5 4.5 0 1 0-4.5 0Z',
  /** The icon of a new task is a ring. */
  new: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0Z',
  /** The icon of a starting task is a ring that fills by quarters. */
  quarter: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0ZM0 0V-3A3 3 0 0 1 3 0Z',
  half: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0ZM0-3A3 3 0 0 1 0 3Z',
  most: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0ZM0 0H-3A3 3 0 1 0 0-3Z',
  /** The icon of a task that waits for a node is an hourglass. */
  pending: 'M-4-5.5H4V-4.2L1 0L4 4.2V5.5H-4V4.2L-1 0L-4-4.2ZM-2.4-4.2L0-.9L2.4-4.2ZM-2.4 4.2H2.4L0 .9Z',
  /** The icon of a stopping task is a square in a ring. */
  stopping: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0ZM-1.7-1.7H1.7V1.7H-1.7Z',
  /** The icon of a failed task is a cross. */
  failed: 'M-4.6-3.2L-3.2-4.6L0-1.4L3.2-4.6L4.6-3.2L1.4 0L4.6 3.2L3.2 4.6L0 1.4L-3.2 4.6L-4.6 3.2L-1.4 0Z',
  /** The icon of a completed task is a tick. */
  complete: 'M-5 .4L-3.6-1L-1.6 1L3.6-4.2L5-2.8L-1.6 3.8Z',
  /** The icon of a shut-down task is a ring with a bar. */
  shutdown: 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0ZM-3.6 0A3.6 3.6 0 1 0 3.6 0A3.6 3.6 0 1 0-3.6 0ZM-3-.7H3V.7H-3Z',
  warning: 'M0-5.5L6 5H-6ZM-.7-2V2H.7V-2ZM-.7 2.8V4.2H.7V2.8Z',
  /** A triangle that fills the upper right corner of a task's box. */
  corner: 'M-5-3H3V5Z',
  leader: 'M0-5.6L1.65-1.9L5.7-1.5L2.65 1.2L3.5 5.2L0 3.1L-3.5 5.2L-2.65 1.2L-5.7-1.5L-1.65-1.9Z',
  manager: 'M0-5.4L5.4 0L0 5.4L-5.4 0ZM0-3L-3 0L0 3L3 0Z',
  lock: 'M-4-1H-3V-2.6A3 3 0 0 1 3-2.6V-1H4V5H-4ZM-1.7-1H1.7V-2.6A1.7 1.7 0 0 0-1.7-2.6Z',
  cube: 'M0-5.8L4.7-3.2L0-.6L-4.7-3.2ZM-5.1-2.4L-.45 .2V5.7L-5.1 3ZM5.1-2.4L.45 .2V5.7L5.1 3Z',
  fork: 'M-6-.7H-2.4L.4-4.1H3V-5.8L6-3.4L3-1V-2.7H1.1L-1.1 0L1.1 2.7H3V1L6 3.4L3 5.8V4.1H.4L-2.4 .7H-6Z',
  globe:
    'M-5.5 0A5.5 5.5 0 1 0 5.5 0A5.5 5.5 0 1 0-5.5 0ZM-1.7-.4Q-1.6-3 0-4.6Q1.6-3 1.7-.4ZM-1.7 .4Q-1.6 3 0 4.6Q1.6 3 1.7 .4ZM-4.7-.4Q-4.3-3.6-1.2-4.5Q-2.4-2.8-2.5-.4ZM4.7-.4Q4.3-3.6 1.2-4.5Q2.4-2.8 2.5-.4ZM-4.7 .4Q-4.3 3.6-1.2 4.5Q-2.4 2.8-2.5 .4ZM4.7 .4Q4.3 3.6 1.2 4.5Q2.4 2.8 2.5 .4Z',
  cloud: 'M-3 3.6A2.6 2.6 0 0 1-3.2-1.5A3.3 3.3 0 0 1 3.2-1A2.3 2.3 0 0 1 3.3 3.6Z',
  layers:
    'M0-5.6L5.8-2.6L0 .4L-5.8-2.6ZM-5.8 0L-4.5-.7L0 1.6L4.5-.7L5.8 0L0 3ZM-5.8 2.6L-4.5 1.9L0 4.2L4.5 1.9L5.8 2.6L0 5.6Z',
  chevron: 'M-5-1.8L-3.8-3L0 .8L3.8-3L5-1.8L0 3.2Z',
} as const;
