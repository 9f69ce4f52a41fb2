import type { LabClock } from '../../api';
import { parseTimestamp } from '../../simulation/runtime';

/** Knows a swarm's time between two readings of its clock. */
export class SwarmTime {
  #clock: LabClock | undefined;
  #readAt = 0;
  /** Milliseconds by which a real engine's clock is ahead of this machine's. */
  #skew = 0;

  /** Only a simulation has one. */
  get clock(): LabClock | undefined {
    return this.#clock;
  }

  now(): string {
    const clock = this.#clock;
    if (!clock) return new Date(Date.now() + this.#skew).toISOString();
    if (clock.paused || clock.speed === 0) return clock.now;

    const passed = (Date.now() - this.#readAt) * clock.speed;
    return new Date(parseTimestamp(clock.now) / 1_000 + passed).toISOString();
  }

  /** Stores a simulation's clock. Returns true if its speed, its pause state or the displayed moment changed. */
  takeClock(clock: LabClock): boolean {
    const known = this.#clock;
    this.#clock = clock;
    this.#readAt = Date.now();
    return (
      clock.paused !== known?.paused ||
      clock.speed !== known.speed ||
      (clock.present && clock.now) !== (known.present && known.now)
    );
  }

  forgetClock(): void {
    this.#clock = undefined;
  }

  takeSystemTime(time: string): void {
    this.#skew = Date.parse(time) - Date.now() || 0;
  }
}
