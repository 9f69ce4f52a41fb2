import type { Rect } from './arrangement';

/** The milliseconds that a chip takes to reach its new position. */
const glide = 420;
const appearing = 500;
const leaving = 700;
const moving = 1_100;
/** With reduced motion, a static line marks a task's move for this many milliseconds. */
const still = 2_600;

interface Place {
  x: number;
  y: number;
  fromX: number;
  fromY: number;
  began: number;
  seen: number;
}

/** The chip of a removed task, while it fades out. */
export interface Leaver<T> {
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
 * Animates the diagram's chips. With reduced motion, chips jump to their positions, and a static line marks a move.
 * Callers pass the time in milliseconds.
 */
export class Motion<T> {
  /** True if the user prefers reduced motion. */
  reduced = false;
  readonly #places = new Map<number, Place>();
  readonly #born = new Map<number, number>();
  #leavers: Leaver<T>[] = [];
  #moves: Move[] = [];
  #frame = 0;
  #until = 0;

  /** Returns the current position of a chip that is heading for `x`, `y`. */
  place(key: number, x: number, y: number, now: number): { readonly x: number; readonly y: number } {
    const place = this.#places.get(key);
    if (!place || this.reduced) {
      if (place) Object.assign(place, { x, y, fromX: x, fromY: y, seen: this.#frame });
      else this.#places.set(key, { x, y, fromX: x, fromY: y, began: 0, seen: this.#frame });
      return { x, y };
    }
    place.seen = this.#frame;
    if (place.x !== x || place.y !== y) {
      const at = between(place, now);
      Object.assign(place, { x, y, fromX: at.x, fromY: at.y, began: now });
      this.#until = Math.max(this.#until, now + glide);
    }
    return between(place, now);
  }

  /** Returns the position at which a chip was last placed, if any. */
  last(key: number): { readonly x: number; readonly y: number } | undefined {
    return this.#places.get(key);
  }

  /** Returns the opacity of a chip that is fading in, from 0 to 1. */
  presence(key: number, now: number): number {
    const born = this.#born.get(key);
    if (born === undefined) return 1;
    const age = (now - born) / appearing;
    if (age >= 1 || this.reduced) {
      this.#born.delete(key);
      return 1;
    }
    return Math.max(0, age);
  }

  appear(key: number, now: number): void {
    if (this.reduced || this.#born.size > 400) return;
    this.#born.set(key, now);
    this.#until = Math.max(this.#until, now + appearing);
  }

  leave(what: T, rect: Rect, now: number): void {
    if (this.reduced || this.#leavers.length > 200) return;
    this.#leavers.push({ what, rect, began: now });
    this.#until = Math.max(this.#until, now + leaving);
  }

  move(key: number, from: Rect, now: number): void {
    if (this.#moves.length > 60) return;
    this.#moves.push({ key, from, began: now });
    this.#until = Math.max(this.#until, now + (this.reduced ? still : moving));
  }

  /** Returns the chips that are fading out, with their remaining opacity. */
  leavers(now: number): { readonly leaver: Leaver<T>; readonly left: number }[] {
    this.#leavers = this.#leavers.filter(({ began }) => now - began < leaving);
    return this.#leavers.map((leaver) => ({ leaver, left: 1 - (now - leaver.began) / leaving }));
  }

  /** Returns the moves with their progress from 0 to 1. With reduced motion, it is always 1. */
  moves(now: number): { readonly move: Move; readonly done: number; readonly left: number }[] {
    const lasts = this.reduced ? still : moving;
    this.#moves = this.#moves.filter(({ began }) => now - began < lasts);
    return this.#moves.map((move) => {
      const part = (now - move.began) / lasts;
      return { move, done: this.reduced ? 1 : ease(Math.min(1, part * 1.25)), left: Math.min(1, (1 - part) * 4) };
    });
  }

  /** Ends a frame, and periodically drops the positions of chips that are no longer drawn. */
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
    this.#leavers = [];
    this.#moves = [];
  }
}

function between(place: Place, now: number): { x: number; y: number } {
  const part = ease(Math.min(1, Math.max(0, (now - place.began) / glide)));
  return { x: place.fromX + (place.x - place.fromX) * part, y: place.fromY + (place.y - place.fromY) * part };
}

function ease(part: number): number {
  return 1 - (1 - part) ** 3;
}
