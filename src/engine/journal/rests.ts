import type { Micros } from '../../sim';
import { millisecond } from '../../sim';
import type { HostTimers } from '../pacer';

/** The longest time that work runs before it yields to the event loop. */
const slice: Micros = 4 * millisecond;
/** The pause between slices, in milliseconds, while no caller waits for the result. */
const pause = 16;

/** Splits long work into time slices, and yields to the event loop between them. */
export class Rests {
  readonly #host: HostTimers;
  readonly #isAwaited: () => boolean;
  #rested: Micros;
  /** The total time spent yielding. */
  left: Micros = 0;

  constructor(host: HostTimers, isAwaited: () => boolean = () => true) {
    this.#host = host;
    this.#isAwaited = isAwaited;
    this.#rested = host.now();
  }

  /** Yields to the event loop if the current time slice is used up. */
  async rest(): Promise<void> {
    const began = this.#host.now();
    if (began - this.#rested < slice) return;
    await new Promise<void>((resolve) => {
      this.#host.schedule(this.#isAwaited() ? 0 : pause, resolve);
    });
    this.#rested = this.#host.now();
    this.left += this.#rested - began;
  }
}
