import type { Rect } from './arrangement';

/** The time that a task's box takes to reach its new position, in milliseconds. */
const glideTime = 420;
const fadeInTime = 500;
const fadeOutTime = 700;
const moveTime = 1_100;
/** With reduced motion, a static line marks a task's move for this many milliseconds. */
const staticMoveTime = 2_600;

interface AnimatedPosition {
  x: number;
  y: number;
  fromX: number;
  fromY: number;
  began: number;
  seen: number;
}

/** The box of a removed task, while it fades out. */
export interface FadingChip<T> {
  readonly what: T;
  readonly rect: Rect;
  readonly began: number;
}

/** The animation of a task's replacement on another node. */
export interface Move {
  /** The key of the replacement task. */
  readonly key: number;
  readonly from: Rect;
  readonly began: number;
}

/**
 * Animates the diagram's task boxes ("chips"). With reduced motion, they jump to their positions, and a static line
 * marks a move. Callers pass the time in milliseconds.
 */
export class Motion<T> {
  /** True if the user prefers reduced motion. */
  reduced = false;
  readonly #places = new Map<number, AnimatedPosition>();
  readonly #appearedAt = new Map<number, number>();
  #fadingChips: FadingChip<T>[] = [];
  #moves: Move[] = [];
  #frame = 0;
  #until = 0;

  /** Returns the current position of a task's box that is moving towards `x`, `y`. */
  place(key: number, x: number, y: number, now: number): { readonly x: number; readonly y: number } {
    const place = this.#places.get(key);
    if (!place || this.reduced) {
      if (place) Object.assign(place, { x, y, fromX: x, fromY: y, seen: this.#frame });
      else this.#places.set(key, { x, y, fromX: x, fromY: y, began: 0, seen: this.#frame });
      return { x, y };
    }
    place.seen = this.#frame;
    if (place.x !== x || place.y !== y) {
      const at = interpolate(place, now);
      Object.assign(place, { x, y, fromX: at.x, fromY: at.y, began: now });
      this.#until = Math.max(this.#until, now + glideTime);
    }
    return interpolate(place, now);
  }

  /** Returns the position at which a task's box was last placed, if any. */
  last(key: number): { readonly x: number; readonly y: number } | undefined {
    return this.#places.get(key);
  }

  /** Returns the opacity of a task's box that is fading in, from 0 to 1. */
  opacity(key: number, now: number): number {
    const born = this.#appearedAt.get(key);
    if (born === undefined) return 1;
    const age = (now - born) / fadeInTime;
    if (age >= 1 || this.reduced) {
      this.#appearedAt.delete(key);
      return 1;
    }
    return Math.max(0, age);
  }

  appear(key: number, now: number): void {
    if (this.reduced || this.#appearedAt.size > 400) return;
    this.#appearedAt.set(key, now);
    this.#until = Math.max(this.#until, now + fadeInTime);
  }

  leave(what: T, rect: Rect, now: number): void {
    if (this.reduced || this.#fadingChips.length > 200) return;
    this.#fadingChips.push({ what, rect, began: now });
    this.#until = Math.max(this.#until, now + fadeOutTime);
  }

  move(key: number, from: Rect, now: number): void {
    if (this.#moves.length > 60) return;
    this.#moves.push({ key, from, began: now });
    this.#until = Math.max(this.#until, now + (this.reduced ? staticMoveTime : moveTime));
  }

  /** Returns the task boxes that are fading out, with their remaining opacity. */
  fadingChips(now: number): { readonly fadingItem: FadingChip<T>; readonly left: number }[] {
    this.#fadingChips = this.#fadingChips.filter(({ began }) => now - began < fadeOutTime);
    return this.#fadingChips.map((fadingItem) => ({ fadingItem, left: 1 - (now - fadingItem.began) / fadeOutTime }));
  }

  /** Returns the moves with their progress from 0 to 1. With reduced motion, it is always 1. */
  moves(now: number): { readonly move: Move; readonly done: number; readonly left: number }[] {
    const lasts = this.reduced ? staticMoveTime : moveTime;
    this.#moves = this.#moves.filter(({ began }) => now - began < lasts);
    return this.#moves.map((move) => {
      const part = (now - move.began) / lasts;
      return { move, done: this.reduced ? 1 : easeOut(Math.min(1, part * 1.25)), left: Math.min(1, (1 - part) * 4) };
    });
  }

  /** Ends a frame, and periodically drops the positions of tasks that are no longer drawn. */
  endFrame(): void {
    if (this.#frame % 32 === 0) {
      for (const [key, { seen }] of this.#places) if (seen < this.#frame - 32) this.#places.delete(key);
    }
    this.#frame++;
  }

  /** Returns true while an animation needs more frames. */
  isMoving(now: number): boolean {
    return now < this.#until;
  }

  /** Cancels the animations, for example after a change of view. */
  clear(): void {
    this.#places.clear();
    this.#fadingChips = [];
    this.#moves = [];
  }
}

function interpolate(place: AnimatedPosition, now: number): { x: number; y: number } {
  const part = easeOut(Math.min(1, Math.max(0, (now - place.began) / glideTime)));
  return { x: place.fromX + (place.x - place.fromX) * part, y: place.fromY + (place.y - place.fromY) * part };
}

function easeOut(part: number): number {
  return 1 - (1 - part) ** 3;
}
