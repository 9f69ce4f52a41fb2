import type { Micros, Simulation } from '../../runtime';
import { millisecond, second } from '../../runtime';

/** The host's clock and timers. Wall time is in microseconds, from any origin. */
export interface HostTimers {
  now(): Micros;
  /** Calls `run` once after a delay. Returns a function that cancels the call. */
  schedule(milliseconds: number, run: () => void): () => void;
  /** Resolves after a turn of the host's event loop, when all ready promise callbacks have run. */
  drain(): Promise<void>;
}

/** The longest time spent simulating before yielding to the event loop: about half a frame. */
const sliceTarget = 8 * millisecond;
/**
 * The longest time that a request waits for due events. If the host can't keep up, the request enters at an earlier
 * virtual time.
 */
const requestWaitLimit = 25 * millisecond;
/** The longest time that a read waits for due events. */
const readWaitLimit = 4 * millisecond;
/**
 * The number of events that run between a change and the next read, however slow the host is, so that a client of a
 * small cluster sees the change's effects.
 */
const eventsBeforeRead = 40;
/** The longest time for which consecutive reads may keep due events from running. */
const longestStandstill = 4 * sliceTarget;
/**
 * The maximum lag behind the wall clock that the virtual clock makes up. A larger lag, as after the host slept, is
 * dropped.
 */
const mostLag = 2 * second;
/** The host's longest timer delay, about 24 days. */
const longestWait = 2 ** 31 - 1;

/**
 * Maps wall time to virtual time, and is the only code that advances a live cluster's clock. It sleeps until the next
 * event, and sets no timer if there is none. All outside input goes through `enter` in order, at the current virtual
 * time and after all due events, so the same requests at the same times reproduce the cluster. Reads change nothing, so
 * `ask` needn't wait for all due events.
 */
export class Pacer {
  readonly #sim: Simulation;
  readonly #host: HostTimers;
  #speed: number;
  #paused: boolean;
  /** A wall time and the virtual time that corresponds to it. */
  #wallAnchor: Micros;
  #virtualAnchor: Micros;
  #cancelTimer: (() => void) | undefined;
  #queue: Promise<void> = Promise.resolve();
  #waiting = 0;
  /**
   * The virtual time that a restored cluster had reached in its previous run. The clock must reach it again before any
   * change is accepted, however long that takes.
   */
  #reached: Micros | undefined;
  /** The number of events that had run at the last `enter`. */
  #enteredAfter = 0;
  /** The wall time at which the last time slice of events ended. */
  #ranAt: Micros;
  #closed = false;
  /**
   * The number of requests that wait for the simulation. While there are any, promise callbacks are drained after each
   * event.
   */
  inFlight = 0;

  /** `speed` is in virtual seconds per wall second; 0 means as fast as possible. */
  constructor(sim: Simulation, host: HostTimers, options: { readonly speed?: number; readonly paused?: boolean } = {}) {
    this.#sim = sim;
    this.#host = host;
    this.#speed = options.speed ?? 1;
    this.#paused = options.paused ?? false;
    this.#wallAnchor = host.now();
    this.#ranAt = this.#wallAnchor;
    this.#virtualAnchor = sim.now;
  }

  get speed(): number {
    return this.#speed;
  }

  get paused(): boolean {
    return this.#paused;
  }

  /** True while any action is running or queued. */
  get isBusy(): boolean {
    return this.#waiting > 0;
  }

  /** Starts the clock. */
  start(): void {
    this.#anchor();
    this.#scheduleNext();
  }

  /** Changes the clock's speed, or pauses or resumes it. */
  set(change: { readonly speed?: number; readonly paused?: boolean }): void {
    this.#anchor();
    if (change.speed !== undefined) this.#speed = change.speed;
    if (change.paused !== undefined) this.#paused = change.paused;
    this.#anchor();
    this.#scheduleNext();
  }

  /** Stops the clock. Queued actions still run. */
  close(): void {
    this.#closed = true;
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  /** Queues `act` to run at the current virtual time. The queue doesn't wait for a promise that `act` returns. */
  enter<T>(act: () => T): Promise<T> {
    return this.#enqueue(async () => {
      await this.#advance(this.#present(), this.isBehind ? undefined : requestWaitLimit);
      this.#enteredAfter = this.#sim.executed;
      const result = act();
      if (this.inFlight > 0) await this.#host.drain();
      return result;
    });
  }

  /**
   * Queues a read-only action. While the clock runs, the action waits only briefly for due events, and may run between
   * two events with the same virtual time. While the clock is advanced explicitly, it waits for all due events, like
   * other actions.
   */
  ask<T>(act: () => T): Promise<T> {
    const asked = this.#host.now();
    const waited = () => {
      const now = this.#host.now();
      if (this.isBehind) return now - asked >= readWaitLimit;
      return (
        now - asked >= readWaitLimit &&
        this.#sim.executed - this.#enteredAfter >= eventsBeforeRead &&
        now - this.#ranAt < longestStandstill &&
        this.#speed > 0 &&
        !this.#paused
      );
    };
    return this.#enqueue(async () => {
      await this.#advance(this.#present(), requestWaitLimit, waited);
      const result = act();
      if (this.inFlight > 0) await this.#host.drain();
      return result;
    });
  }

  /**
   * Advances the clock to the present synchronously, if no event is due and nothing is queued. Otherwise returns false,
   * and the caller must use `enter`.
   */
  catchUp(): boolean {
    if (this.#waiting > 0) return false;
    const present = this.#present();
    const next = this.#sim.next;
    if (next !== undefined && next <= present) return false;
    this.#sim.runUntil(present);
    return true;
  }

  /** Advances the clock to the given virtual time, regardless of speed and pause. The time must not be in the past. */
  advanceTo(time: Micros): Promise<void> {
    return this.#enqueue(async () => {
      await this.#advance(time);
      this.#anchor();
    });
  }

  /** Catches up in the background to a time that the clock had reached before. Reads are answered meanwhile. */
  returnTo(time: Micros): void {
    this.#reached = time;
    this.#scheduleNext();
  }

  /** True while a restored cluster's clock is still catching up to the time that it had reached before. */
  get isBehind(): boolean {
    return this.#reached !== undefined && (this.#sim.now < this.#reached || this.#isDue(this.#reached));
  }

  #enqueue<T>(act: () => Promise<T>): Promise<T> {
    this.#waiting++;
    const result = this.#queue.then(act).finally(() => {
      this.#waiting--;
      this.#scheduleNext();
    });
    this.#queue = result.then(
      () => {},
      () => {},
    );
    return result;
  }

  /** Returns the virtual time that corresponds to the current wall time. */
  #present(): Micros {
    if (this.isBehind) return this.#reached!;
    if (this.#paused || this.#closed || this.#speed === 0) return this.#sim.now;
    const wall = this.#host.now();
    const virtual = this.#virtualAnchor + Math.floor((wall - this.#wallAnchor) * this.#speed);
    // Drop a lag that is too large: the host slept, or can't simulate this fast.
    const lag = virtual - this.#sim.now;
    const next = this.#sim.next;
    if (next !== undefined && next < virtual && lag > mostLag * Math.max(1, this.#speed)) {
      this.#wallAnchor = wall;
      this.#virtualAnchor = Math.max(next, this.#sim.now);
      return this.#virtualAnchor;
    }
    return Math.max(virtual, this.#sim.now);
  }

  #anchor(): void {
    this.#wallAnchor = this.#host.now();
    this.#virtualAnchor = this.#sim.now;
  }

  /**
   * Runs the events due by `time` in time slices, and sets the clock to `time`. After `longest` wall microseconds, it
   * stops early, once all events of the current virtual time have run. Once `mayEnd()` is true, it stops between any
   * two events.
   */
  async #advance(time: Micros, longest = Number.POSITIVE_INFINITY, mayEnd = () => false): Promise<void> {
    let until = time;
    const start = this.#host.now();
    let began = start;
    const mayGoOn = () => this.#host.now() - began < sliceTarget && !mayEnd();
    while (!(this.#isDue(until) && mayEnd())) {
      if (this.inFlight > 0) {
        if (!this.#sim.step(until)) break;
        await this.#host.drain();
      } else if (this.#sim.runSlice(until, mayGoOn)) break;
      if (mayGoOn()) continue;
      this.#ranAt = this.#host.now();
      if (mayEnd()) break;
      if (this.#ranAt - start > longest) until = this.#sim.now;
      await this.#yieldToHost();
      began = this.#host.now();
    }
    if (!this.#isDue(until)) this.#sim.runUntil(until);
    if (this.#reached === undefined || this.isBehind) return;
    this.#reached = undefined;
    this.#anchor();
  }

  #isDue(until: Micros): boolean {
    const { next } = this.#sim;
    return next !== undefined && next <= until;
  }

  /** Yields to the event loop. */
  #yieldToHost(): Promise<void> {
    return new Promise((resolve) => {
      this.#host.schedule(0, resolve);
    });
  }

  /** Sets the timer for the next event, if there is one and the clock is running. */
  #scheduleNext(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    const next = this.#sim.next;
    const { isBehind } = this;
    if (this.#closed || (this.#paused && !isBehind) || next === undefined || this.#waiting > 0) return;
    const wait =
      this.#speed === 0 || isBehind
        ? 0
        : (this.#wallAnchor + (next - this.#virtualAnchor) / this.#speed - this.#host.now()) / millisecond;
    this.#cancelTimer = this.#host.schedule(Math.min(Math.max(0, Math.ceil(wait)), longestWait), () => {
      this.#cancelTimer = undefined;
      void this.#enqueue(() => this.#wake());
    });
  }

  async #wake(): Promise<void> {
    const { isBehind } = this;
    if (this.#closed || (this.#paused && !isBehind)) return;
    // Stop early if another action is queued, since that action advances the clock further.
    if (this.#speed > 0 || isBehind) return this.#advance(this.#present(), requestWaitLimit, () => this.#waiting > 1);
    // At unlimited speed, run one time slice and then yield. Events with the same virtual time aren't split.
    const began = this.#host.now();
    while (this.#host.now() - began < sliceTarget) {
      const next = this.#sim.next;
      if (next === undefined) break;
      await this.#advance(next);
    }
  }
}
